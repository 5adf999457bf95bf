#pragma once
// All that a draft needs from the cluster. It is loaded on a worker. After that, checking, completing and previewing
// (editing.h, preview.h) ask nobody.
//
//     if (!destination || !destination->covers(draft))
//         destination = loadDestination(config, draft, destination);   // on a worker
//     const auto problems = checkDraft(draft, *destination);

#include "models/compose/draft.h"
#include "models/sending/topic_profile.h"

namespace models::serdes {
class Editable;
struct Outline;
} // namespace models::serdes

namespace models::compose {

/// How the key, or the value, is written.
struct PartWriter {
    std::optional<sending::LoadedSchema> schema = {};      ///< For PartFormat::Schema.
    std::shared_ptr<const serdes::Editable> editable = {}; ///< For PartFormat::Edited.
    std::optional<Error> error = {};                       ///< Why it could not be loaded. checkDraft() reports it.
    QString title = {}; ///< "Avro, schema ID 14". It is empty for the formats that need nothing.
    /// The fields and types of its schema; null if it has none.
    std::shared_ptr<const serdes::Outline> outline = {};
    std::shared_ptr<const serdes::Encoder> encoder = {}; ///< Set whenever `outline` is.
};

/// Immutable; any thread.
struct Destination {
    sending::TopicProfile profile = {};
    PartWriter key = {}, value = {};
    sending::PartitionerChoice partitioner = {}; ///< For a draft that names none.
    qint64 todayMs = 0; ///< The last midnight in UTC. Random times count from it, so a seed repeats them all day.
    Draft loadedFor = {};

    [[nodiscard]] const PartWriter& part(bool ofKey) const { return ofKey ? key : value; }
    [[nodiscard]] sending::PartitionerChoice partitionerFor(const Draft& draft) const;
    /// Whether the draft still has the topic and the schemas for which this was loaded.
    [[nodiscard]] bool covers(const Draft& draft) const;
};
using DestinationPointer = std::shared_ptr<const Destination>;

/// Fails only if the brokers do not answer or have no such topic. `previous` saves reading the same topic again; leave
/// it out to refresh.
Result<DestinationPointer> loadDestination(const client::ClientConfig& config, const Draft& draft,
                                           const DestinationPointer& previous = {});
/// The same with a profile that is known already.
DestinationPointer loadDestination(const client::ClientConfig& config, const Draft& draft,
                                   const sending::TopicProfile& profile);

/// Gives a draft without a key the likeliest one: the value's ID field, or else `generated` if the key has a schema,
/// or else a UUID if the topic is compacted.
void chooseKey(Draft& draft, const Destination& destination, const QString& generated);

struct StartedDraft {
    Draft draft;
    DestinationPointer destination;
};
/// A new draft for a topic. If the topic has subjects, they are chosen and the texts are samples. If the value has an
/// ID field, it is the key. It blocks.
Result<StartedDraft> startDraft(const client::ClientConfig& config, const QString& topic);

} // namespace models::compose
