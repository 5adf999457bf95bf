#pragma once
// Messages on their way to one topic, as a command or a form describes them to admit() (admission.h). A value.

#include "models/sending/topic_profile.h"

#include <functional>

namespace models::sending {

/// `partition` is the one that the message asks for, or -1.
using MessageVisitor = std::function<void(const client::Record& record, int partition)>;

struct Transfer {
    enum class Origin {
        Form,  ///< The user has typed them, or Samsa generates them.
        Lines, ///< Samsa makes them of the text of a pipe or a file.
        File,  ///< An imported file has them as they are to be stored.
        SameCluster,
        OtherCluster,
    };
    /// The topic that the messages are copied from.
    struct Source {
        client::ClientConfig config = {};
        QString topic = {};
        QString topicId = {};
        KeySample keys = {};
        qint64 messageBytesMax = -1;
        QString codec = {};           ///< That of its batches, as in compression.type. It may be empty.
        bool isWithinCluster = false; ///< It is not merely a clone of the target's cluster.
    };

    // Where they go.
    client::ClientConfig config = {};
    TopicProfile target = {};
    PartitionerChoice partitioner = {};
    bool byKey = true;         ///< The partitioner places at least some of the messages.
    int highestPartition = -1; ///< Of those that the messages ask for.

    // Where they come from.
    Origin origin = Origin::Form;
    Source source = {};
    bool isStream = false;  ///< No message is known yet. `messages` then describes what they will look like.
    bool isResumed = false; ///< An earlier run has sent some of them.

    // What they are like.
    MessageSummary messages = {};
    bool isSample = false;              ///< `messages` covers only some of them.
    std::optional<QByteArray> key = {}; ///< Set if there is only one message.
    /// Shows the messages in their order. admit() calls it only if `messages` does not tell enough.
    std::function<Result<void>(const MessageVisitor&)> visit = {};
    bool visitsAll = false;
    bool hasTimestamps = false; ///< They have their own, instead of the time of sending.
    bool areEncoded = false;    ///< Samsa has encoded the messages of a file, so their schema IDs are the target's.
    bool encodesKeys = false;   ///< Samsa has chosen the bytes of the keys, by the latest or a given schema.
    bool areEdited = false;     ///< Samsa has written changed fields into stored messages.
    bool areMasked = false;     ///< They are masked on their way, or marked as masked.

    // What the user wants.
    /// With Check, an ID that means another schema on the target is a blocker. With Copy, IDs are not looked at.
    SchemaIds schemaIds = SchemaIds::Keep;
    bool wantsTextValues = false; ///< The user has chosen the format, instead of leaving it to the topic.
    /// Their schemas, partitions and tombstones do not matter, as for a dead letter. Limits and masks still do.
    bool checksOnlyLimits = false;
    /// It is false if the caller leaves out keys that have newer values, or if the user wants to replace those.
    bool checksNewerValues = true;

    [[nodiscard]] bool isCopy() const { return origin != Origin::Form && origin != Origin::Lines; }
};

} // namespace models::sending
