#include "models/replay/replay_history.h"

#include "embedded-broker/platform/process.h"
#include "models/replay/facts.h"
#include "models/replay/request_text.h"

#include <QLockFile>
#include <algorithm>

namespace models::replay {
namespace {

constexpr int kExaminedMax = 200;
const QString kForgotten = QStringLiteral("forgotten");

/// What a replay has sent, in order.
QList<Range> sentRangesOf(const StoredReplay& replay) {
    if (replay.state != ReplayState::Done || replay.detail == kForgotten)
        return without(replay.ranges, leftOf(replay.ranges, replay.positions));
    return replay.ranges;
}

qint64 overlap(const StoredReplay& earlier, const Order& order) {
    qint64 offsets = order.offsetCount();
    for (const auto& range : without(order.ranges, sentRangesOf(earlier)))
        offsets -= range.until - range.first;
    return offsets;
}

/// Whether the source or the target has been created again since, so that nothing of the replay can be repeated.
bool usedEarlierTopics(const StoredReplay& earlier, const Order& order) {
    const CopyDecisions then = fromStored(earlier.options).value_or(StoredOptions()).decided;
    const auto differ = [](const QString& a, const QString& b) { return !a.isEmpty() && !b.isEmpty() && a != b; };
    return differ(then.sourceTopicId, order.decided.sourceTopicId) ||
           differ(then.targetTopicId, order.decided.targetTopicId);
}

/// The request knows the clusters whatever they are called, and a file by its content; another range of a topic is
/// found by the names.
bool isSimilar(const StoredReplay& earlier, const Order& order) {
    if (digestOf(earlier.request) == digestOf(order.request))
        return true;
    return order.file.isEmpty() && earlier.sourceServers == order.source.bootstrapServers &&
           earlier.sourceTopic == order.sourceTopic && earlier.targetServers == order.target.bootstrapServers &&
           earlier.targetTopic == order.targetTopic;
}

} // namespace

bool isWorkedAt(const ReplayStore& store, const QString& id) {
    // The lock is only inspected, because a replay that begins at this moment must be able to take it.
    qint64 pid = 0;
    QString host, program;
    return QLockFile(store.lockPath(id)).getLockInfo(&pid, &host, &program) &&
           platform::isRunning(static_cast<platform::Pid>(pid));
}

QString copyOf(const StoredReplay& replay) {
    const auto stored = fromStored(replay.options);
    return stored && !stored->decided.group.isEmpty() ? stored->decided.group : replay.id;
}

Result<QList<StoredReplay>> interrupted(ReplayStore& store) {
    const auto newest = store.newest(kExaminedMax, true); // messages that were sent back one by one are many, and done
    if (!newest)
        return newest;
    // The topics of one copy are offered together, including those that it has not reached.
    QSet<QString> begun, busy;
    for (const auto& replay : *newest) {
        if (replay.tally.sent > 0 || replay.state == ReplayState::Running)
            begun.insert(copyOf(replay));
        if (isWorkedAt(store, replay.id))
            busy.insert(copyOf(replay));
    }
    QList<StoredReplay> found;
    for (const auto& replay : *newest) {
        if (const QString copy = copyOf(replay); !begun.contains(copy) || busy.contains(copy))
            continue;
        const auto whole = TRY(store.find(replay.id));
        if (whole)
            found.append(*whole);
    }
    return found;
}

Result<void> forget(ReplayStore& store, const QString& id) {
    return store.setState(id, ReplayState::Done, kForgotten);
}

bool isForgotten(const StoredReplay& replay) {
    return replay.state == ReplayState::Done && replay.detail == kForgotten;
}

std::optional<formats::ImportOptions> readingOf(const StoredReplay& replay) {
    const auto request = readImportRequest(replay.request);
    return request ? std::optional(request->reading) : std::nullopt;
}

Result<std::optional<SentBefore>> sentBefore(ReplayStore& store, const Order& order) {
    const auto newest = TRY(store.newest(kExaminedMax));
    std::optional<SentBefore> before;
    for (const auto& replay : newest) {
        const bool isRestarted = replay.id == order.replaces && order.restart != Order::Restart::None;
        const bool isItself = replay.id == order.id && !isForgotten(replay);
        if (isRestarted || isItself || replay.tally.sent == 0 || !isSimilar(replay, order) ||
            usedEarlierTopics(replay, order))
            continue;
        const auto whole = TRY(store.find(replay.id));
        if (const qint64 offsets = whole ? overlap(*whole, order) : 0; offsets > 0) {
            if (!before)
                before = {replay.id, replay.updatedMs, 0};
            before->offsets = std::min(before->offsets + offsets, std::max(offsets, order.offsetCount()));
        }
    }
    return before;
}

} // namespace models::replay
