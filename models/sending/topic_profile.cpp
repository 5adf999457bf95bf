#include "models/sending/topic_profile.h"

#include "models/changes/cluster_reads.h"
#include "models/messages/topic_decoding.h"
#include "models/providers/provider_admin.h"
#include "models/registry/registry.h"
#include "models/registry/subject_client.h"
#include "models/sending/contract_rules.h"
#include "models/sending/event_types.h"
#include "models/sending/sampling.h"
#include "models/sending/text.h"
#include "models/wire/admin_client.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace models::sending {
namespace {

constexpr std::chrono::seconds kProfileRegistryTimeout{5};
constexpr int kProfiledSchemasMax = 32;

/// Returns nothing if the part names no schema, or names it in a way that Samsa cannot write.
std::optional<serdes::IdPlacement> placementOf(const serdes::Part& part) {
    using Id = serdes::SchemaId::Kind;
    using Place = serdes::IdPlacement;
    const auto framing = serdes::framingOf(part);
    if (framing.id.kind == Id::Guid)
        return framing.inHeaders ? Place::GuidHeader : Place::GuidPrefix;
    if (framing.id.kind == Id::GlobalId)
        return framing.inHeaders ? Place::ApicurioHeader : Place::ApicurioPrefix;
    if (framing.id.kind != Id::Number)
        return std::nullopt;
    if (!framing.inHeaders)
        return Place::Prefix;
    return framing.payload.where == serdes::Payload::Indexes::Header ? Place::IdHeader : Place::ApicurioContentHeader;
}

/// Counts how the sampled keys, or values, name their schemas.
struct PlacementTally {
    struct Use {
        qint64 count = 0;
        client::Record newest;
        std::map<serdes::SchemaId, QList<client::Record>> byId;
    };
    bool ofKey = false;
    std::map<serdes::IdPlacement, Use> uses = {};
    qint64 withoutId = 0;

    void add(const client::Record& record) {
        if (!(ofKey ? record.key : record.value))
            return;
        const messages::PartOf part(record, ofKey);
        if (const auto placement = placementOf(part.part())) {
            auto& use = uses[*placement];
            if (use.count++ == 0 || record.timestampMs >= use.newest.timestampMs)
                use.newest = record;
            use.byId[serdes::framingOf(part.part()).id].append(record);
        } else {
            ++withoutId;
        }
    }
};

/// Of subjects with the same schema, one that is named after the topic is the likeliest.
QString likeliestSubject(const QStringList& subjects, const QString& topic) {
    for (const auto& subject : subjects)
        if (registry::topicOfSubject(subject, [&topic](const QString& name) { return name == topic; }) == topic)
            return subject;
    return subjects.value(0);
}

/// Not every registry can say which subjects have a schema. Serializers may also name the subject after the record.
QString subjectOfSchema(const client::ClientConfig& config, const serdes::SchemaId& id, const QString& record,
                        const QString& topic, const QString& own, registry::SubjectClient& subjects) {
    if (const QStringList known = registry::fetchSubjectsOf(config, id, own); !known.isEmpty())
        return likeliestSubject(known, topic);
    for (const QString& subject : {QString(topic + u'-' + record), record})
        if (!record.isEmpty() && subjects.versions(subject, false))
            return subject;
    return {};
}

/// The event types of the sampled keys or values. `subjectOf` returns nothing for a schema that has no subject.
QList<EventType> eventTypesOf(const PlacementTally::Use& use, bool ofKey, const serdes::Decoder& decoder,
                              const std::function<QString(const serdes::SchemaId&, const QString&)>& subjectOf) {
    QList<EventType> types;
    for (const auto& [id, records] : use.byId | std::views::take(kProfiledSchemasMax)) {
        QStringList seen;
        for (const auto& record : records) {
            serdes::NullSink nothing;
            const messages::PartOf part(record, ofKey);
            const auto read = decoder.tell(part.part(), nothing, serdes::SchemaSource::Wait::Yes, nullptr);
            if (!read.schema || read.guessed)
                continue;
            const bool isProtobuf = read.format == serdes::Format::Protobuf;
            const QString name = isProtobuf ? QString::fromUtf8(QByteArrayView(read.variant)) : read.schema->name();
            if (seen.contains(name))
                continue;
            seen.append(name);
            const EventType type{subjectOf(id, name), isProtobuf ? name : QString()};
            if (!type.subject.isEmpty() && !types.contains(type))
                types.append(type);
            if (!isProtobuf) // Only a Protobuf schema has several types under one ID.
                break;
        }
    }
    std::ranges::sort(types, {}, [](const EventType& type) { return std::pair(type.subject, type.message); });
    return types.size() > 1 ? types : QList<EventType>();
}

void profilePart(const client::ClientConfig& config, const PlacementTally& tally, registry::SubjectClient& subjects,
                 TopicProfile& profile) {
    auto& part = tally.ofKey ? profile.key : profile.value;
    const QString own = profile.topic + (tally.ofKey ? u"-key"_s : u"-value"_s);
    if (const auto versions = subjects.versions(own, false))
        part.subject = own;
    else if (versions.error().code != ErrorCode::NotFound)
        profile.registryError = versions.error();
    const auto commonest = std::ranges::max_element(tally.uses, {}, [](const auto& use) { return use.second.count; });
    if (commonest == tally.uses.end() || profile.registryError)
        return;
    // Other binary data, such as a 64-bit number, can start like an ID. It counts only if it fits that schema.
    const messages::PartOf example(commonest->second.newest, tally.ofKey);
    serdes::NullSink nothing;
    const serdes::Decoder decoder({}, std::make_shared<registry::Registry>(config), profile.topic);
    const auto read = decoder.tell(example.part(), nothing, serdes::SchemaSource::Wait::Yes, nullptr);
    if ((!read.schema || read.guessed) && !serdes::framingOf(example.part()).inHeaders)
        return;
    part.placement = commonest->first;
    part.isPlacementSeen = true;
    if (read.schema && read.format == serdes::Format::Protobuf)
        part.message = QString::fromUtf8(QByteArrayView(read.variant));
    if (read.schema && part.subject.isEmpty() && commonest->second.count > tally.withoutId)
        part.subject = subjectOfSchema(config, read.id, part.message.isEmpty() ? read.schema->name() : part.message,
                                       profile.topic, own, subjects);
    if (part.subject.isEmpty())
        return;
    const auto subjectOf = [&](const serdes::SchemaId& id, const QString& record) {
        const bool isKnown = part.subject == own || id == read.id;
        return isKnown ? part.subject : subjectOfSchema(config, id, record, profile.topic, own, subjects);
    };
    if (part.subject != own || read.format == serdes::Format::Protobuf)
        part.eventTypes = eventTypesOf(commonest->second, tally.ofKey, decoder, subjectOf);
}

QString languageOf(serdes::SchemaKind kind) {
    return kind == serdes::SchemaKind::Avro   ? u"Avro"_s
           : kind == serdes::SchemaKind::Json ? u"JSON Schema"_s
                                              : u"Protobuf"_s;
}

TargetSample sampleWith(const client::ClientConfig& config, const QString& topic, int partitionCount,
                        const RecordVisitor& visit) {
    TargetSample sample{.keys = {partitionCount}};
    const auto read = sampleNewest(config, topic, partitionCount, [&](const client::Record& record) {
        sample.messages.add(record);
        sample.keys.add(record);
        sample.newestMs[record.partition] = std::max(sample.newestMs.value(record.partition), record.timestampMs);
        visit(record);
    });
    if (!read)
        sample.error = read.error();
    return sample;
}

} // namespace

TargetSample sampleTarget(const client::ClientConfig& config, const QString& topic, int partitionCount) {
    return sampleWith(config, topic, partitionCount, [](const client::Record&) {});
}

QMap<QString, QString> settingsOf(const Result<QList<client::ConfigEntry>>& entries) {
    QMap<QString, QString> values;
    for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
        if (entry.value)
            values.insert(entry.name, *entry.value);
    return values;
}

std::optional<qint64> TopicProfile::number(const QString& setting) const {
    bool isNumber = false;
    const qint64 parsed = settings.value(setting).toLongLong(&isNumber);
    return isNumber ? std::optional(parsed) : std::nullopt;
}

std::optional<qint64> TopicProfile::messageBytesMax() const {
    return number(u"max.message.bytes"_s);
}

bool TopicProfile::isCompacted() const {
    return settings.value(u"cleanup.policy"_s).contains(u"compact");
}

bool TopicProfile::mayBeCompacted() const {
    return isCompacted() || !settings.contains(u"cleanup.policy"_s);
}

QString TopicProfile::whyNeedsKeys() const {
    return isCompacted() ? Text::tr("%1 is compacted, so each message needs a key.").arg(topic) : QString();
}

QString TopicProfile::whyLacksPartition(int partition) const {
    return partition < partitionCount ? QString() : Text::tr("%1 has no partition %2.").arg(topic).arg(partition);
}

Result<TopicProfile> profileTopic(const client::ClientConfig& config, const QString& topic, bool mayBeNew) {
    const auto admin = providers::openAdmin(config);
    const auto metadata = TRY(admin->metadata());
    const auto* state = changes::topicIn(metadata, topic);
    const bool exists = state != nullptr && !state->partitions.isEmpty();
    if (!exists && !mayBeNew)
        return fail(ErrorCode::NotFound, Text::tr("send to %1").arg(topic),
                    Text::tr("there is no such topic, or this login is not allowed to describe it"));
    TopicProfile profile{.topic = topic, .partitionCount = exists ? static_cast<int>(state->partitions.size()) : 0};
    profile.settings = settingsOf(admin->configs({client::ResourceKind::Topic, topic}));

    PlacementTally keys{true}, values{false};
    if (exists)
        profile.newest = sampleWith(config, topic, profile.partitionCount, [&](const client::Record& record) {
            keys.add(record);
            values.add(record);
        });

    registry::SubjectClient subjects(config, kProfileRegistryTimeout);
    profile.hasRegistry = subjects.isNamed();
    for (const auto* tally : {&values, &keys})
        if (profile.hasRegistry && !profile.registryError)
            profilePart(config, *tally, subjects, profile);
    if (!profile.key.isPlacementSeen) // One producer writes both parts, usually in the same way.
        profile.key.placement = profile.value.placement;
    return profile;
}

Result<QStringList> listSubjects(const client::ClientConfig& config) {
    registry::SubjectClient subjects(config, kProfileRegistryTimeout);
    return subjects.isNamed() ? TRY(subjects.subjects(false)).names : QStringList();
}

QString LoadedSchema::title() const {
    return Text::tr("%1, schema ID %2").arg(language).arg(id);
}

QString LoadedSchema::description() const {
    return Text::tr("%1, %2 version %3, schema ID %4, %5")
        .arg(choice.message.isEmpty() ? language : QString(language + u' ' + choice.message), choice.subject,
             QString::number(choice.version), QString::number(id),
             serdes::toTitle(choice.placement.value_or(serdes::IdPlacement::Prefix)));
}

Result<LoadedSchema> loadSchema(const client::ClientConfig& config, const TopicProfile& profile,
                                const SchemaChoice& choice, bool ofKey) {
    const auto& usual = profile.part(ofKey);
    const QString what =
        (ofKey ? Text::tr("find the schema of the keys of %1") : Text::tr("find the schema of the values of %1"))
            .arg(profile.topic);
    if (!profile.hasRegistry)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("the connection has no schema registry; add one to it (or use --registry)"));
    LoadedSchema loaded{.choice = choice};
    auto& chosen = loaded.choice;
    const QList<EventType> types = eventTypesFor(usual, choice);
    if (types.size() > 1)
        loaded.question = askForEventType(profile.topic, types, ofKey);
    const EventType likely = types.size() == 1 ? types.first() : EventType{usual.subject, usual.message};
    if (chosen.subject.isEmpty())
        chosen.subject = likely.subject;
    if (chosen.subject.isEmpty() && profile.registryError)
        return fail(profile.registryError->code, what, profile.registryError->why);
    if (chosen.subject.isEmpty())
        return fail(ErrorCode::NotFound, what,
                    Text::tr("the schema registry has no subject %1, so choose a subject")
                        .arg(profile.topic + (ofKey ? u"-key"_s : u"-value"_s)));
    if (!chosen.placement && profile.newest.error)
        loaded.findings.append({Finding::Level::Warning,
                                Text::tr("Samsa could not read the newest messages of %1 (%2), so it assumes that they "
                                         "have their schema ID before the data.")
                                    .arg(profile.topic, profile.newest.error->why)});
    chosen.placement = chosen.placement.value_or(usual.placement);
    const bool needsGlobalId = chosen.placement == serdes::IdPlacement::ApicurioPrefix ||
                               chosen.placement == serdes::IdPlacement::ApicurioHeader;
    const auto fetched = TRY(registry::fetchWritableSchema(config, chosen.subject, chosen.version, needsGlobalId));
    loaded.messages = serdes::messageTypesOf(*fetched.schema);
    if (chosen.message.isEmpty() && loaded.messages.contains(likely.message))
        chosen.message = likely.message;
    const auto encoder = serdes::Encoder::make(fetched.schema, {fetched.ids, *chosen.placement, chosen.message, ofKey});
    if (!encoder)
        return fail(encoder.error().code, Text::tr("subject %1").arg(chosen.subject), encoder.error().why);
    loaded.encoder = *encoder;
    chosen.message = loaded.encoder->message();
    chosen.version = fetched.version;
    loaded.id = static_cast<int>(fetched.ids.number);
    loaded.language = languageOf(fetched.schema->kind());
    registry::SubjectClient subjects(config, kProfileRegistryTimeout);
    loaded.versions = subjects.versions(chosen.subject, false).value_or(QList<int>{fetched.version});
    if (fetched.hasRules)
        loaded.findings += checkContractRules(TRY(subjects.version(chosen.subject, fetched.version, false)));
    return loaded;
}

} // namespace models::sending
