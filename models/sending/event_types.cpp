#include "models/sending/event_types.h"

#include "models/sending/text.h"
#include "models/serdes/encoder.h"

using namespace Qt::StringLiterals;

namespace models::sending {
namespace {

SchemaChoice withEventType(SchemaChoice choice, const EventType& type) {
    choice.subject = type.subject;
    if (choice.message.isEmpty())
        choice.message = type.message;
    return choice;
}

bool fitsEncoder(const QByteArray& json, const serdes::Encoder& encoder) {
    std::string encoded;
    const auto value = serdes::readForOutline(json, *encoder.outline(), true, nullptr);
    return value && !encoder.write(*value, encoded);
}

} // namespace

QList<EventType> eventTypesFor(const PartProfile& part, const SchemaChoice& choice) {
    QList<EventType> types = part.eventTypes;
    types.removeIf([&choice](const EventType& type) {
        const bool hasSubject = choice.subject.isEmpty() || type.subject == choice.subject;
        const bool hasMessage =
            choice.message.isEmpty() || type.message == choice.message || type.message.endsWith(u'.' + choice.message);
        return !hasSubject || !hasMessage;
    });
    return types;
}

QString askForEventType(const QString& topic, const QList<EventType>& types, bool ofKey) {
    QStringList subjects, messages;
    for (const auto& type : types) {
        subjects << type.subject;
        messages << type.message;
    }
    subjects.removeDuplicates();
    const QString prefix = ofKey ? u"--key-"_s : u"--"_s;
    if (subjects.size() > 1)
        return Text::tr("%1 has several event types, so choose one of these subjects (%2subject): %3")
            .arg(topic, prefix, subjects.join(u", "));
    return Text::tr("%1 has several event types, so choose one of these Protobuf messages (%2message): %3")
        .arg(topic, prefix, messages.join(u", "));
}

Result<SchemaChoice> chooseEventType(const client::ClientConfig& config, const TopicProfile& profile,
                                     const SchemaChoice& choice, bool ofKey, const std::optional<QByteArray>& json) {
    const QList<EventType> open = eventTypesFor(profile.part(ofKey), choice);
    if (open.size() <= 1)
        return choice;
    QList<EventType> fitting;
    for (const auto& type : json ? open : QList<EventType>()) {
        const auto schema = loadSchema(config, profile, withEventType(choice, type), ofKey);
        if (!schema || fitsEncoder(*json, *schema->encoder)) // A schema that cannot be loaded may fit as well.
            fitting.append(type);
    }
    if (fitting.size() == 1)
        return withEventType(choice, fitting.first());
    return fail(ErrorCode::Invalid, {}, askForEventType(profile.topic, fitting.isEmpty() ? open : fitting, ofKey));
}

} // namespace models::sending
