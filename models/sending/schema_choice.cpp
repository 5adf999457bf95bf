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

} // namespace models::sending
