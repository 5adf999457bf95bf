#include "models/compose/destination.h"

#include "models/compose/editing.h"
#include "models/compose/field_guess.h"
#include "models/compose/text.h"
#include "models/messages/topic_decoding.h"
#include "models/registry/registry.h"
#include "models/serdes/editable.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

/// The headers that a decoder may need to find an edited part's schema.
QList<DraftHeader> schemaHeadersOf(const Draft& draft, bool ofKey) {
    QList<DraftHeader> headers = draft.headers;
    headers.removeIf([ofKey](const DraftHeader& header) {
        return !serdes::isSchemaHeader(header.name.toUtf8(), ofKey) && header.name != u"content-type";
    });
    return headers;
}

bool needsSameWriter(const Draft& a, const Draft& b, bool ofKey) {
    const DraftPart &first = a.part(ofKey), &second = b.part(ofKey);
    const auto needsWriter = [](const DraftPart& part) {
        return part.format == PartFormat::Schema || part.format == PartFormat::Edited;
    };
    if (first.format != second.format || !needsWriter(first))
        return !needsWriter(first) && !needsWriter(second);
    if (first.format == PartFormat::Schema)
        return first.schema == second.schema;
    return first.original == second.original && first.reading == second.reading && a.origin == b.origin &&
           schemaHeadersOf(a, ofKey) == schemaHeadersOf(b, ofKey);
}

PartWriter editedWriter(const client::ClientConfig& config, const Draft& draft, bool ofKey) {
    const DraftPart& part = draft.part(ofKey);
    client::Record record;
    (ofKey ? record.key : record.value) = part.original;
    for (const auto& header : schemaHeadersOf(draft, ofKey)) {
        const QByteArray text = header.text.toUtf8();
        record.headers.append(
            {header.name.toUtf8(), header.format == PartFormat::Base64 ? QByteArray::fromBase64(text) : text});
    }
    const serdes::Decoder decoder(part.reading, registry::Registry::of(config),
                                  draft.origin ? draft.origin->topic : draft.topic);
    const messages::PartOf stored(record, ofKey);
    PartWriter writer;
    auto editable = std::make_shared<const serdes::Editable>(
        serdes::Editable::open(decoder, stored.part(), serdes::SchemaSource::Wait::Yes));
    if (!editable->hasFields()) {
        writer.error = Error{ErrorCode::Unsupported, Text::tr("read the original message"), editable->why()};
        return writer;
    }
    writer.title = editable->title();
    writer.editable = std::move(editable);
    serdes::NullSink nothing;
    const auto read = decoder.tell(stored.part(), nothing, serdes::SchemaSource::Wait::Yes, nullptr);
    const QString message = QString::fromUtf8(QByteArrayView(read.variant));
    if (read.schema)
        writer.encoder =
            serdes::Encoder::make(read.schema, {.placement = serdes::IdPlacement::None, .message = message})
                .value_or(nullptr);
    writer.outline = writer.encoder ? writer.encoder->outline() : nullptr;
    return writer;
}

PartWriter loadWriter(const client::ClientConfig& config, const Draft& draft, const sending::TopicProfile& profile,
                      bool ofKey) {
    const DraftPart& part = draft.part(ofKey);
    if (part.format == PartFormat::Edited)
        return editedWriter(config, draft, ofKey);
    if (part.format != PartFormat::Schema)
        return {};
    const auto loaded = sending::loadSchema(config, profile, part.schema, ofKey);
    if (!loaded)
        return {.error = loaded.error()};
    return {
        .schema = *loaded, .title = loaded->title(), .outline = loaded->encoder->outline(), .encoder = loaded->encoder};
}

DestinationPointer makeDestination(const client::ClientConfig& config, const Draft& draft,
                                   const sending::TopicProfile& profile, const Destination* previous) {
    constexpr qint64 kMillisecondsPerDay = 86'400'000;
    auto made = std::make_shared<Destination>();
    made->profile = profile;
    made->loadedFor = draft;
    made->todayMs = QDateTime::currentMSecsSinceEpoch() / kMillisecondsPerDay * kMillisecondsPerDay;
    made->partitioner = sending::choosePartitioner({}, config, profile.newest.keys);
    for (const bool ofKey : {false, true}) {
        const bool isKnown =
            previous != nullptr && !previous->part(ofKey).error && needsSameWriter(previous->loadedFor, draft, ofKey);
        (ofKey ? made->key : made->value) = isKnown ? previous->part(ofKey) : loadWriter(config, draft, profile, ofKey);
    }
    return made;
}

} // namespace

sending::PartitionerChoice Destination::partitionerFor(const Draft& draft) const {
    return draft.partitioner ? sending::PartitionerChoice{draft.partitioner, true, partitioner.detection} : partitioner;
}

bool Destination::covers(const Draft& draft) const {
    return draft.topic == profile.topic && needsSameWriter(loadedFor, draft, false) &&
           needsSameWriter(loadedFor, draft, true);
}

Result<DestinationPointer> loadDestination(const client::ClientConfig& config, const Draft& draft,
                                           const DestinationPointer& previous) {
    if (previous && previous->profile.topic == draft.topic && !previous->profile.registryError &&
        !previous->profile.newest.error)
        return makeDestination(config, draft, previous->profile, previous.get());
    return makeDestination(config, draft, TRY(sending::profileTopic(config, draft.topic)), nullptr);
}

DestinationPointer loadDestination(const client::ClientConfig& config, const Draft& draft,
                                   const sending::TopicProfile& profile) {
    return makeDestination(config, draft, profile, nullptr);
}

void chooseKey(Draft& draft, const Destination& destination, const QString& generated) {
    using Of = serdes::OutlineType::Kind;
    const auto& value = destination.value.outline;
    const auto& key = destination.key.outline;
    const std::string field = value ? keyFieldOf(*value) : std::string();
    bool fits = !field.empty();
    if (fits && key) {
        int type = key->soleAlternative(key->root);
        if (type >= 0 && key->at(type).fields.size() == 1)
            type = key->soleAlternative(key->at(type).fields.front().type);
        const auto wanted = type < 0 ? Of::Any : key->at(type).kind;
        fits = (wanted == Of::Text && key->at(type).pattern.empty()) ||
               wanted == value->at(value->typeOfChild(value->root, field, nullptr)).kind;
    }
    if (draft.key.format != PartFormat::Schema)
        draft.key.format = fits || destination.profile.isCompacted() ? PartFormat::Text : PartFormat::Null;
    if (fits)
        draft.key.field = u"value."_s + QString::fromStdString(field);
    if (draft.key.format == PartFormat::Schema)
        draft.key.text = generated;
    else if (!fits && draft.key.format == PartFormat::Text)
        draft.key.text = u"{{uuid}}"_s;
}

Result<StartedDraft> startDraft(const client::ClientConfig& config, const QString& topic) {
    const auto profile = TRY(sending::profileTopic(config, topic));
    Draft draft{.topic = topic, .seed = newSeed()};
    for (const bool ofKey : {false, true})
        if (const QString& subject = profile.part(ofKey).subject; !subject.isEmpty())
            draft.part(ofKey) = {.format = PartFormat::Schema, .schema = {subject}};
    const auto destination = loadDestination(config, draft, profile);
    draft.value.text = sampleText(destination->value);
    chooseKey(draft, *destination, sampleText(destination->key));
    return StartedDraft{draft, destination};
}

} // namespace models::compose
