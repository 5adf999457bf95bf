#include "models/replay/run/target_watch.h"

#include "models/replay/run/replay_position.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <thread>

namespace models::replay {
namespace {

constexpr std::chrono::milliseconds kComparisonInterval{500};
/// A broker may hear of a new topic a moment late, so a difference counts only if it is seen this often.
constexpr int kLooksMax = 3;
constexpr std::chrono::milliseconds kPauseBetweenLooks{300};

QList<client::OffsetQuery> endQueries(const QString& topic, qsizetype partitions) {
    QList<client::OffsetQuery> queries;
    for (int partition = 0; partition < partitions; ++partition)
        queries.append({.partition = {topic, partition}});
    return queries;
}

EndOffsets endsAmong(const QList<client::OffsetResult>& answers, const QString& topic, qsizetype partitions) {
    EndOffsets ends(partitions, -1);
    for (const auto& answer : answers)
        if (!answer.error && answer.partition.topic == topic && answer.partition.partition < partitions)
            ends[answer.partition.partition] = answer.offset;
    return ends;
}

bool areOtherTopics(const QString& topicId, const QString& otherId) {
    return !topicId.isEmpty() && !otherId.isEmpty() && topicId != otherId;
}

Result<std::optional<TargetPosition>> positionInTarget(const StoredReplay& earlier, const Prepared& prepared) {
    QList<client::TopicPartition> partitions;
    for (int partition = 0; partition < prepared.target.partitions; ++partition)
        partitions.append({earlier.targetTopic, partition});
    const auto offsets = TRY(wire::AdminClient(prepared.order.target).stableCommitted(groupOf(earlier.id), partitions));
    return fromCommitted(offsets, earlier.targetTopic);
}

/// A run that was at work when its topic was created again may have written to the new one. Kafka deletes committed
/// offsets with their topic, so a transactional run has done that only if it has a position.
bool mayHaveWrittenToNewTopic(const StoredReplay& earlier, const Prepared& prepared) {
    if (earlier.state == ReplayState::Done || earlier.state == ReplayState::Stopped)
        return false;
    if (!earlier.transactional)
        return true;
    const auto position = positionInTarget(earlier, prepared);
    return !position || position->has_value();
}

/// Whether the topic's retention cannot have deleted a message with this timestamp yet.
bool isStillRetained(const TargetFacts& target, qint64 timestampMs) {
    if (target.configs.isEmpty())
        return false;
    if (!target.configs.value(QStringLiteral("cleanup.policy")).contains(u"delete"))
        return true; // Compaction leaves the start offsets as they are.
    const qint64 retentionMs = target.configs.value(QStringLiteral("retention.ms")).toLongLong();
    return target.configs.value(QStringLiteral("retention.bytes")).toLongLong() < 0 &&
           (retentionMs < 0 || QDateTime::currentMSecsSinceEpoch() - timestampMs < retentionMs);
}

/// Whether all messages of a finished run were deleted on purpose. Messages that may have expired do not count.
bool wasPurged(const StoredReplay& earlier, const CopyDecisions& decided, const Prepared& prepared) {
    return earlier.state == ReplayState::Done && earlier.tally.sent > 0 &&
           isStillRetained(prepared.target, decided.newestMs) &&
           TargetMarks::fromText(decided.targetMarks).showTotalDeletion(startOffsetsOfTarget(prepared));
}

} // namespace

EndOffsets startOffsetsOfTarget(const Prepared& prepared) {
    const QString& topic = prepared.order.targetTopic;
    auto queries = endQueries(topic, prepared.target.partitions);
    for (auto& query : queries)
        query.at = client::OffsetAt::Earliest;
    const auto answers = wire::AdminClient(prepared.order.target).offsetsQuickly(queries);
    return endsAmong(answers.value_or(QList<client::OffsetResult>()), topic, prepared.target.partitions);
}

TargetWatch::TargetWatch(Prepared& prepared)
    : m_prepared(prepared) {
    const Order& order = prepared.order;
    if (!prepared.goesBack())
        m_topicIds.insert(order.targetTopic, prepared.newTopic ? order.decided.targetTopicId : prepared.target.topicId);
    for (const auto& [topic, facts] : prepared.originals.asKeyValueRange())
        m_topicIds.insert(topic, facts.topicId);
}

void TargetWatch::askForStart() {
    m_cluster.emplace(m_prepared.order.target);
    const Order& order = m_prepared.order;
    if (m_prepared.earlier && !order.decided.targetMarks.isEmpty())
        m_marks.insert(order.targetTopic, TargetMarks::fromText(order.decided.targetMarks));
    else
        m_start = wire::sideBySide([this] { return look(); });
}

void TargetWatch::start(qint64 sent) {
    m_due.setRemainingTime(kComparisonInterval);
    if (!m_start.valid())
        return;
    const auto seen = m_start.get().value_or(SeenTopics());
    for (const auto& [topic, each] : seen.asKeyValueRange())
        m_marks.insert(topic, {.start = each.ends, .latest = {}, .sentAtStart = sent});
    remember(seen);
}

Result<TargetWatch::SeenTopics> TargetWatch::look() {
    const auto metadata = TRY(m_cluster->metadata());
    SeenTopics seen;
    QList<client::OffsetQuery> queries;
    for (const auto& topic : metadata.topics) {
        if (!m_topicIds.contains(topic.name))
            continue;
        seen.insert(topic.name, {topic.topicId, EndOffsets(topic.partitions.size(), -1)});
        queries += endQueries(topic.name, topic.partitions.size());
    }
    const auto answers = m_cluster->offsetsQuickly(queries).value_or(QList<client::OffsetResult>());
    for (auto it = seen.begin(); it != seen.end(); ++it)
        it->ends = endsAmong(answers, it.key(), it->ends.size());
    return seen;
}

Result<void> TargetWatch::judgeTopics(const SeenTopics& seen, qint64 sent) const {
    for (const auto& [topic, topicId] : m_topicIds.asKeyValueRange()) {
        const QString what = Text::tr("send to %1").arg(topic);
        const auto now = seen.constFind(topic);
        if (now == seen.cend() || areOtherTopics(topicId, now->topicId))
            return fail(ErrorCode::ChangedMeanwhile, what,
                        Text::tr("the topic was deleted after sending began, and what had arrived is gone"));
        // Dead letters go to several topics, and Samsa does not count them by topic.
        if (m_marks.value(topic).showLoss(now->ends, m_prepared.goesBack() ? 0 : sent))
            return fail(ErrorCode::ChangedMeanwhile, what,
                        Text::tr("the topic was rewound or truncated, and has lost messages that had arrived"));
    }
    return {};
}

void TargetWatch::remember(const SeenTopics& seen) {
    for (const auto& [topic, each] : seen.asKeyValueRange())
        m_marks[topic].raise(each.ends);
    if (Order& order = m_prepared.order; !m_prepared.goesBack() && m_marks.contains(order.targetTopic))
        order.decided.targetMarks = m_marks.value(order.targetTopic).toText();
}

Result<bool> TargetWatch::compare(qint64 sent, const client::Arrivals& arrivals) {
    for (const auto& [place, arrival] : arrivals.asKeyValueRange()) {
        EndOffsets acknowledged(place.partition + 1, -1);
        acknowledged.last() = arrival.last + 1;
        m_marks[place.topic].raise(acknowledged);
    }
    for (int looks = 1;; ++looks) {
        const auto seen = look();
        m_due.setRemainingTime(kComparisonInterval);
        if (!seen)
            return false;
        const auto judged = judgeTopics(*seen, sent);
        if (judged) {
            remember(*seen);
            return std::ranges::all_of(m_topicIds.keys(), [&](const QString& topic) {
                return areKnown(m_marks.value(topic).start) && areKnown(seen->value(topic).ends);
            });
        }
        m_hasFoundLoss = looks == kLooksMax;
        if (m_hasFoundLoss)
            return std::unexpected(judged.error());
        std::this_thread::sleep_for(kPauseBetweenLooks);
    }
}

Result<void> TargetWatch::compareIfDue(qint64 sent) {
    if (m_due.hasExpired())
        TRY(compare(sent));
    return {};
}

EarlierMessages findEarlierMessages(StoredReplay& earlier, const Prepared& prepared) {
    using enum EarlierMessages;
    const TargetFacts& target = prepared.target;
    if (!target.exists)
        return Gone;
    Order stored;
    if (!readStored(earlier.options, stored))
        return Kept;
    if (areOtherTopics(stored.decided.targetTopicId, target.topicId))
        return mayHaveWrittenToNewTopic(earlier, prepared) ? Unclear : Gone;
    if (stored.decided.targetMarks.isEmpty())
        return Kept;
    auto marks = TargetMarks::fromText(stored.decided.targetMarks);
    const auto answers =
        wire::AdminClient(prepared.order.target).offsetsQuickly(endQueries(earlier.targetTopic, target.partitions));
    const auto ends =
        endsAmong(answers.value_or(QList<client::OffsetResult>()), earlier.targetTopic, target.partitions);
    if (!marks.showLoss(ends, earlier.tally.sent))
        return wasPurged(earlier, stored.decided, prepared) ? Unclear : Kept;
    if (marks.showTotalLoss(ends))
        return Gone;
    // A rewind takes the position back with the messages. A truncation does not.
    const auto position =
        earlier.transactional ? positionInTarget(earlier, prepared).value_or(std::nullopt) : std::nullopt;
    marks.latest = ends;
    if (!position || position->tally.sent >= earlier.tally.sent || marks.showLoss(ends, position->tally.sent))
        return Unclear;
    if (earlier.state == ReplayState::Done) // A new run of the same name takes up the position.
        return Gone;
    stored.decided.targetMarks = marks.toText();
    earlier.options = toStored(stored);
    earlier.positions = position->positions;
    earlier.tally.sent = position->tally.sent;
    return Kept;
}

} // namespace models::replay
