#pragma once
// What one cluster knows about the MirrorMaker flows into it and out of it.

#include "models/base/certainty.h"
#include "models/operations/context.h"

namespace models::mirrors {

/// How a flow names its copies.
enum class Policy {
    Unknown,
    Default,  ///< The source's alias, the separator and the topic: "east.orders".
    Identity, ///< A copy has the name of its original.
};

struct MirroredTopic {
    QString source; ///< The name on the source cluster.
    QString target; ///< The name on the target cluster. Empty on the source, which cannot see it.
    bool operator==(const MirroredTopic&) const = default;
};

struct MirrorFlow {
    enum class Direction { In, Out };
    enum class State {
        Unknown, ///< No copied heartbeat can be read. This is always so on the source.
        Copying, ///< A recent heartbeat has arrived.
        Behind,  ///< MirrorMaker is running, but the newest heartbeat that it copied is old.
        Silent,  ///< No recent heartbeat has arrived, and nothing shows that MirrorMaker is running.
    };

    Direction direction = Direction::In;
    QString source = {}; ///< MirrorMaker's alias of the source. This cluster's own alias is empty if it is not known.
    QString target = {};
    Policy policy = Policy::Unknown;
    QString separator = QStringLiteral(".");

    State state = State::Unknown;
    /// The age of the newest copied heartbeat. It is unknown if the flow is silent.
    Figure delayMs = {};
    qint64 lastHeartbeatMs = -1; ///< When that heartbeat was written on the source.

    QList<MirroredTopic> topics = {}; ///< Sorted by source name, without MirrorMaker's own topics.
    Certainty topicsCertainty = {};   ///< AtLeast if the flow may copy more topics.

    // MirrorMaker's topics on this cluster. Each is empty if there is none.
    QString heartbeatsTopic = {};
    QString checkpointsTopic = {};
    QString offsetSyncsTopic = {};

    [[nodiscard]] bool isInbound() const { return direction == Direction::In; }
    /// The alias of the other cluster. It is never empty.
    [[nodiscard]] const QString& remote() const { return isInbound() ? source : target; }
    /// The name of one of `topics` on this cluster.
    [[nodiscard]] const QString& localName(const MirroredTopic& topic) const {
        return isInbound() ? topic.target : topic.source;
    }
    /// What the copy of a source topic is called. An unknown policy counts as the default one.
    [[nodiscard]] QString copyName(const QString& topic) const {
        return policy == Policy::Identity ? topic : source + separator + topic;
    }
    /// The reverse of copyName().
    [[nodiscard]] QString originalName(const QString& copy) const {
        const QString prefix = copyName({});
        return copy.startsWith(prefix) ? copy.mid(prefix.size()) : copy;
    }
    bool operator==(const MirrorFlow&) const = default;
};

struct MirrorFlows {
    QList<MirrorFlow> flows = {}; ///< The inbound flows and then the outbound ones, each sorted by remote().
    Certainty certainty = {};     ///< AtLeast if a topic that may prove another flow could not be read.
    QString alias = {};           ///< What MirrorMaker calls this cluster. Empty if that is not known.
    QStringList peers = {};       ///< The other clusters that heartbeats on this one name. They prove no flow.
};

/// Finds the flows that MirrorMaker's topics on this cluster prove. It blocks. On a cluster without such topics it only
/// needs changes::metadataOf(); otherwise it reads a bounded number of messages from the end of each of them.
Result<MirrorFlows> findFlows(operations::Context& context);
/// The flow with this remote alias, or the only flow if `alias` is empty. An inbound flow comes before an outbound one.
Result<MirrorFlow> chooseFlow(const MirrorFlows& found, const QString& alias, bool inboundOnly);

} // namespace models::mirrors
