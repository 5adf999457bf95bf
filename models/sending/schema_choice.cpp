#include "models/sending/schema_choice.h"

#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace models::sending {

QJsonObject toJson(const SchemaChoice& choice) {
    QJsonObject json;
    if (!choice.subject.isEmpty())
        json.insert(u"subject", choice.subject);
    if (choice.version >= 0)
        json.insert(u"version", choice.version);
    if (!choice.message.isEmpty())
        json.insert(u"message", choice.message);
    if (choice.placement)
        json.insert(u"framing", serdes::toId(*choice.placement));
    return json;
}

SchemaChoice schemaChoiceFromJson(const QJsonObject& json) {
    return {json[u"subject"].toString(), json[u"version"].toInt(-1), json[u"message"].toString(),
            serdes::idPlacementFromId(json[u"framing"].toString())};
}

QStringList toOptions(const SchemaChoice& choice, bool ofKey) {
    QStringList words;
    const auto add = [&](QStringView name, const QString& value) {
        if (!value.isEmpty())
            words << (ofKey ? u"--key-"_s : u"--"_s).append(name) << value;
    };
    add(u"subject", choice.subject);
    add(u"version", choice.version >= 0 ? QString::number(choice.version) : QString());
    add(u"message", choice.message);
    add(u"framing", choice.placement ? serdes::toId(*choice.placement) : QString());
    return words;
}

} // namespace models::sending
