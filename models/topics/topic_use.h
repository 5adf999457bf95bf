#pragma once
// How topics are used: when each was last written, which groups read it, and what format its values have. The window's
// list, `topic list` and the review all ask useOf(). Its results hold nothing of a message's content.

#include "models/topics/topic_contents.h"

namespace models::session {
struct GroupsSnapshot;
}
namespace models::wire {
struct AllGroups;
}

namespace models::topics {

/// A group reads a topic if it has an offset in it, or a member that is assigned one of its partitions. Kafka does not
/// tell about consumers without a group.
struct Readers {
    QHash<QString, QStringList> byTopic = {}; ///< The IDs of each topic are sorted.
    /// An empty list means that no group reads the topic only if this is exact.
    Certainty certainty = {Certainty::Kind::Unknown};
};
Readers readersIn(const wire::AllGroups& groups);
Readers readersIn(const session::GroupsSnapshot& groups);

struct TopicUse {
    TopicContents contents = {}; ///< With each partition's newest timestamp, and without sizes.
    /// The highest timestamp of its messages, or 0 if it was never written. It is AtLeast if a partition could not be
    /// read, and unknown if all messages have been deleted.
    Figure lastWriteMs = {};
    QStringList readers = {};
    Certainty readerCertainty = {Certainty::Kind::Unknown};
    /// Of the newest values, such as "JSON" or "Avro". It is empty and exact if the topic has no messages.
    QString format = {};
    Certainty formatCertainty = {Certainty::Kind::Unknown};
    bool operator==(const TopicUse&) const = default;
};

/// A clause if a partition's newest timestamp cannot be the time of a write, and otherwise an empty text.
QString whyNoTimeOfWrite(qint64 newestMs, qint64 nowMs);

struct UseRequest {
    std::optional<Readers> readers = {}; ///< A caller that already knows the groups spares their requests.
    bool readsFormats = true;            ///< That takes a few messages of each topic, and the right to read them.
};

/// Returns an entry for each topic, by name. It blocks, and asks each broker about many topics at once. What cannot be
/// read is unknown, with the reason.
QHash<QString, TopicUse> useOf(operations::Context& context, const TopicList& topics, const UseRequest& request = {});

} // namespace models::topics
