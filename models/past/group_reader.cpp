#include "models/past/group_reader.h"

#include "models/past/group_span.h"
#include "models/past/offsets_walk.h"
#include "models/past/passing_error.h"
#include "models/past/shared_walk.h"
#include "models/past/span_end.h"
#include "models/past/text.h"

#include <atomic>

namespace models::past {

using namespace Qt::StringLiterals;

namespace {

/// A time that no span covers. The spans that it meets give its offsets, and the state at its ends.
struct Hole {
    GroupSpan bounds = {};
    std::optional<GroupState> before = {};
    std::optional<GroupState> after = {};
};

/// The newest part of [fromMs, toMs) that is not covered.
std::optional<Hole> newestHole(const QList<GroupSpan>& spans, qint64 fromMs, qint64 toMs) {
    Hole hole{{.fromMs = fromMs, .toMs = toMs, .fromOffset = -1, .toOffset = -1}};
    auto& bounds = hole.bounds;
    for (auto span = spans.crbegin(); span != spans.crend() && bounds.fromMs < bounds.toMs; ++span) {
        if (span->fromMs > bounds.toMs || span->toMs < bounds.fromMs)
            continue;
        if (span->toMs < bounds.toMs) {
            bounds.fromMs = span->toMs;
            bounds.fromOffset = span->toOffset;
            hole.before = stateAtEnd(*span);
            break;
        }
        bounds.toMs = span->fromMs;
        bounds.toOffset = span->fromOffset;
        hole.after = stateAtStart(*span);
    }
    return bounds.fromMs < bounds.toMs ? std::optional(hole) : std::nullopt;
}

GroupState stateOf(const wire::PresentGroup& present, qint64 timeMs) {
    GroupState state{.hasAllPartitions = true};
    const bool isShare = present.description.type == u"share";
    for (const auto& each : present.offsets) {
        if (each.error)
            state.unknownPartitions.insert(each.partition);
        else if (!isShare)
            state.commits.insert(each.partition, {timeMs, each.offset, each.leaderEpoch});
    }
    // In a classic rebalance, the coordinator lists members that it has not written yet.
    if (present.description.state.endsWith(u"Rebalance"))
        return state;
    state.members.emplace();
    for (const auto& member : present.description.members)
        state.members->insert(member.memberId,
                              {member.memberId, member.instanceId, member.clientId, member.host, member.assignment});
    return state;
}

bool hasTrace(const GroupLog& log) {
    return std::ranges::any_of(
        log.spans, [](const GroupSpan& span) { return !span.commits.isEmpty() || !span.members.isEmpty(); });
}

/// The logs in each partition of __consumer_offsets. The partitions have the order of their first logs.
QList<QList<GroupLog*>> logsByPartition(QList<GroupLog>& logs, qsizetype partitionCount) {
    QList<QList<GroupLog*>> sorted;
    QHash<int, qsizetype> places;
    for (GroupLog& log : logs) {
        const int partition = offsetsPartitionOf(log.group, partitionCount);
        if (!places.contains(partition)) {
            places.insert(partition, sorted.size());
            sorted.emplaceBack();
        }
        sorted[places[partition]].append(&log);
    }
    return sorted;
}

class OffsetsTopicReader final : public GroupReader {
public:
    explicit OffsetsTopicReader(std::shared_ptr<wire::OffsetsTopic> topic)
        : m_topic(std::move(topic)) {}

    Result<void> read(GroupLog& log, qint64 fromMs, qint64 toMs, Budget& budget) override {
        log.whyUnknown.clear();
        log.mayKnowMoreLater = false;
        if (m_isCancelled)
            return fail(ErrorCode::Cancelled, {}, Text::tr("cancelled"));
        toMs = std::min(toMs, m_topic->nowMs());
        turnTo(log.group);
        if (m_topic->nowMs() - m_silentMs > kFreshMs)
            m_whySilent.clear();
        if (m_presentMs < 0 && m_whySilent.isEmpty())
            if (const auto asked = askCoordinator(budget); !asked)
                TRY(noteSilence(asked.error(), budget));
        if (m_present && exists()) {
            log.isShare = m_present->description.type == u"share";
            log.hasProtocol = m_present->hasProtocol;
        }
        if (m_whyClosed.isEmpty())
            if (const auto done = readHoles(log, fromMs, toMs, budget); !done)
                TRY(explain(done.error(), log, budget));
        if (log.isShare)
            for (auto& span : log.spans)
                span.commits.clear();
        log.mayKnowMoreLater = !m_whySilent.isEmpty();
        if (log.mayKnowMoreLater)
            log.whyUnknown = m_whySilent;
        if (!m_whyClosed.isEmpty())
            log.whyUnknown = m_whyClosed;
        if (m_present && !exists() && !hasTrace(log) && !log.mayKnowMoreLater) {
            m_presentMs = -1;
            return fail(ErrorCode::NotFound, log.group, Text::tr("there is no such group"));
        }
        if (log.isShare && log.whyUnknown.isEmpty())
            log.whyUnknown = Text::tr("Kafka does not keep a share group's progress in __consumer_offsets");
        return {};
    }

    Result<void> readAll(QList<GroupLog>& logs, const QHash<QString, wire::PresentGroup>& present, qint64 fromMs,
                         qint64 toMs, Budget& budget) override {
        constexpr qint64 kShares = 2; // Most partitions need less than their share, and the first ones matter most.
        const auto walk = std::make_shared<SharedWalk>(m_topic, present, budget.spent);
        OffsetsTopicReader reader(walk);
        reader.m_whyClosed = m_whyClosed;
        reader.m_topicNames = m_topicNames;
        const auto layout = m_whyClosed.isEmpty() ? walk->layout() : wire::OffsetsTopicLayout();
        auto partitions = logsByPartition(logs, std::max<qsizetype>(1, layout ? layout->leaders.size() : 0));
        for (; !partitions.isEmpty(); partitions.removeFirst()) {
            walk->beginPartition();
            const qint64 shareBytes = budget.left().bytes * kShares / (partitions.size() + kShares - 1);
            for (GroupLog* log : std::as_const(partitions.first())) {
                if (m_isCancelled)
                    return fail(ErrorCode::Cancelled, {}, Text::tr("cancelled"));
                // With the same limit, each group goes as far back as the first one did.
                Budget own{{budget.left().requests, std::min(shareBytes, walk->keptBytes() + budget.left().bytes)}};
                if (auto done = reader.read(*log, fromMs, toMs, own); !done && done.error().code != ErrorCode::NotFound)
                    return done;
                budget.hasRunOut = budget.hasRunOut || own.hasRunOut;
            }
        }
        m_whyClosed = reader.m_whyClosed;
        m_topicNames = reader.m_topicNames;
        return {};
    }

    Result<QList<client::TopicPartition>> partitionsOf(const QString& group, Budget& budget) override {
        turnTo(group);
        budget.spent.requests += kCoordinatorRequests;
        m_whySilent.clear();
        m_isEndChecked = false;
        QList<client::TopicPartition> partitions;
        const auto present = m_topic->group(group);
        if (!present) {
            TRY(noteSilence(present.error(), budget));
            return partitions;
        }
        m_present = *present;
        m_presentMs = m_topic->nowMs();
        for (const auto& each : std::as_const(m_present->offsets))
            if (each.offset >= 0)
                partitions.append(each.partition);
        for (const auto& member : std::as_const(m_present->description.members))
            partitions += member.assignment;
        std::sort(partitions.begin(), partitions.end());
        partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
        return partitions;
    }

    void cancel() override {
        m_isCancelled = true;
        m_topic->cancel();
    }

private:
    static constexpr int kCoordinatorRequests = 6;
    static constexpr qint64 kClockErrorMs = 60'000;
    static constexpr qint64 kFreshMs = 10'000;
    static constexpr qint64 kLookBackBytesMin = 4 << 20;
    static constexpr qint64 kLookBackBytesMax = 16 << 20;

    void turnTo(const QString& group) {
        if (std::exchange(m_group, group) == group)
            return;
        m_present.reset();
        m_walk.reset();
        m_presentMs = -1;
        m_whySilent.clear();
        m_isEndChecked = false;
    }

    [[nodiscard]] bool exists() const {
        return m_present->description.state != u"Dead" || !m_present->offsets.isEmpty();
    }

    /// A login that may not describe the group may still read its records.
    Result<void> askCoordinator(Budget& budget) {
        budget.spent.requests += kCoordinatorRequests;
        auto present = m_topic->group(m_group);
        if (!present && !present.error().isRefusal())
            return std::unexpected(present.error());
        m_present = present ? std::optional(std::move(*present)) : std::nullopt;
        m_presentMs = m_topic->nowMs();
        return {};
    }

    /// Fails with the error, unless it may pass and another broker answers.
    Result<void> noteSilence(const Error& error, Budget& budget) {
        if (!isPassing(error))
            return std::unexpected(error);
        ++budget.spent.requests;
        if (const auto layout = m_topic->layout();
            !layout && (isPassing(layout.error()) || layout.error().code == ErrorCode::Cancelled))
            return std::unexpected(layout.error());
        m_whySilent = Text::tr("the group's coordinator does not answer (%1)").arg(error.why);
        m_silentMs = m_topic->nowMs();
        return {};
    }

    /// Turns a refusal into a reason. One that will not change is remembered, so that it is not provoked again.
    Result<void> explain(const Error& error, GroupLog& log, Budget& budget) {
        if (isPassing(error))
            return noteSilence(error, budget);
        switch (error.code) {
        case ErrorCode::NotAuthorized:
            m_whyClosed = Text::tr("this login is not allowed to read __consumer_offsets");
            return {};
        case ErrorCode::Unsupported:
            m_whyClosed = Text::tr("Samsa cannot read __consumer_offsets over this connection (%1)").arg(error.why);
            return {};
        case ErrorCode::NotFound:
            log.whyUnknown = Text::tr("this cluster does not show __consumer_offsets to its clients");
            return {};
        case ErrorCode::Refused:
        case ErrorCode::Invalid:
        case ErrorCode::Corrupt:
            log.whyUnknown = Text::tr("the broker did not return __consumer_offsets (%1)").arg(error.why);
            return {};
        default:
            return std::unexpected(error);
        }
    }

    static QString whyForeign() { return Text::tr("this cluster does not store groups the way Apache Kafka does"); }

    static void runOut(GroupLog& log, Budget& budget) {
        budget.hasRunOut = true;
        log.whyUnknown = Text::tr("reading that far back would exceed the limit for one view");
    }

    Result<void> readHoles(GroupLog& log, qint64 fromMs, qint64 toMs, Budget& budget) {
        ++budget.spent.requests;
        m_layout = TRY(m_topic->layout());
        if (m_layout.clusterId.startsWith(u"redpanda.")) {
            m_whyClosed = whyForeign();
            return {};
        }
        m_partition = offsetsPartitionOf(m_group, m_layout.leaders.size());
        const QString source = u"%1/%2/%3"_s.arg(m_layout.clusterId, m_layout.topicId, QString::number(m_partition));
        if (!log.source.isEmpty() && log.source != source)
            log.spans.clear();
        log.source = source;
        if (std::exchange(m_source, source) != source)
            m_walk.reset();
        if (!m_whySilent.isEmpty()) // The coordinator is also the partition's leader.
            return {};
        for (qint64 untilMs = toMs; untilMs > fromMs && log.whyUnknown.isEmpty();) {
            auto hole = newestHole(log.spans, fromMs, untilMs);
            const bool isSpent = budget.left().requests == 0 || budget.left().bytes == 0;
            if (!hole && (m_isEndChecked || log.spans.isEmpty() || isSpent))
                break;
            if (isSpent) {
                runOut(log, budget);
                break;
            }
            if (!hole) { // Reading a hole would have checked the last span on the way.
                budget.spent.requests += 3;
                const auto positions = TRY(m_topic->positions(m_partition, {log.spans.last().toMs}));
                TRY(correctLastSpan(log, positions, budget));
                continue;
            }
            const bool fits = TRY(readHole(log, *hole, budget));
            untilMs = fits ? hole->bounds.fromMs : toMs;
        }
        return {};
    }

    /// `positions` ends with the offset after the last span's end. Returns whether the span had to change.
    Result<bool> correctLastSpan(GroupLog& log, const wire::OffsetsTopicPositions& positions, Budget& budget) {
        const bool hasChanged = TRY(correctEnd(log.spans, m_topic, filter(), positions, budget));
        m_isEndChecked = !hasChanged;
        if (hasChanged)
            m_walk.reset();
        return hasChanged;
    }

    [[nodiscard]] wire::GroupRecordFilter filter() const {
        return {m_group, m_partition, static_cast<int>(m_layout.leaders.size())};
    }

    /// Returns false if it has corrected the last span instead.
    Result<bool> readHole(GroupLog& log, Hole hole, Budget& budget) {
        auto& bounds = hole.bounds;
        const bool continuesKnown = hole.before && hole.before->hasAllPartitions && hole.before->members;
        const bool needsPresent = !hole.after && !continuesKnown && m_present;
        // The coordinator's answer must date from within the records that are read, so it is asked before the end.
        if (needsPresent && m_presentMs < std::max(bounds.fromMs + kClockErrorMs, m_topic->nowMs() - kFreshMs))
            TRY(askCoordinator(budget));
        QList<qint64> timesMs{bounds.fromMs, bounds.toMs};
        if (!log.spans.isEmpty())
            timesMs.append(log.spans.last().toMs);
        budget.spent.requests += 2 + timesMs.size();
        const auto positions = TRY(m_topic->positions(m_partition, timesMs));
        if (!log.spans.isEmpty() && TRY(correctLastSpan(log, positions, budget)))
            return false;
        if (bounds.toOffset < 0)
            bounds.toOffset = positions.offsets[1];
        if (bounds.fromOffset < 0)
            bounds.fromOffset = positions.offsets[0];
        bounds.fromOffset = std::min(bounds.fromOffset, bounds.toOffset);

        if (!m_walk)
            m_walk.emplace(m_topic, filter());
        const qint64 tailBytesMax = std::min(lookBackBytes(bounds), budget.left().bytes / 4);
        const bool usesPresent =
            needsPresent && m_present && m_walk->bytesOf(positions.end - bounds.toOffset) <= tailBytesMax;
        if (usesPresent)
            hole.after = stateOf(*m_present, bounds.fromMs);
        m_walk->endAt(usesPresent ? positions.end : bounds.toOffset);
        m_reachesEnd = m_walk->found().to == positions.end;
        m_isEndChecked = true;
        TRY(readSpan(log, hole, positions.begin, budget));
        return true;
    }

    [[nodiscard]] qint64 lookBackBytes(const GroupSpan& bounds) const {
        return std::clamp(m_walk->bytesOf(bounds.toOffset - bounds.fromOffset), kLookBackBytesMin, kLookBackBytesMax);
    }

    Result<void> readSpan(GroupLog& log, Hole& hole, qint64 logStart, Budget& budget) {
        constexpr qint64 kMarginOffsets = 500; // They usually hold the last commits before the span.
        auto& bounds = hole.bounds;
        const auto& found = m_walk->found();
        // A search by time lands just after a gap. Only the record before proves that there is none.
        const qint64 needed = hole.before ? bounds.fromOffset : std::max<qint64>(0, bounds.fromOffset - 1);
        const qint64 margin = hole.before ? 0 : kMarginOffsets;
        if (found.from > needed) {
            if (const auto done = m_walk->readWholeTo(std::max(logStart, needed - margin), budget); !done) {
                const auto settled = settleTransactions(found.records);
                if (beginAtWhole(hole) && isOwnPartition(log) && unnamedTopics(settled).isEmpty())
                    insertSpan(log.spans, spanOf(bounds, evidenceOf(hole, settled)));
                return done;
            }
        }
        if (found.wholeFrom > needed) {
            if (found.readableFrom == found.wholeFrom)
                log.whyUnknown = Text::tr("Samsa cannot decode a record in __consumer_offsets");
            else if (m_walk->hasGap() || found.from <= logStart)
                log.whyUnknown = Text::tr("Kafka no longer has those commits");
            else
                runOut(log, budget);
            if (!beginAtWhole(hole))
                return {};
        }
        auto span = TRY(lookBack(hole, logStart, budget));
        if (!isOwnPartition(log)) {
            log.whyUnknown = whyForeign();
            return {};
        }
        if (!m_present || !exists())
            log.isShare = log.isShare || std::ranges::any_of(found.records, &wire::GroupRecord::isShare);
        insertSpan(log.spans, std::move(span));
        m_walk->endAt(bounds.fromOffset);
        return {};
    }

    /// Shrinks the hole to the part that was read without a gap. Returns false if nothing is left.
    bool beginAtWhole(Hole& hole) const {
        const auto& found = m_walk->found();
        hole.before.reset();
        hole.bounds.fromOffset = found.wholeFrom;
        // Entries of `fromMs` would count as the state before. The span must not meet the one before the gap.
        hole.bounds.fromMs = std::max(hole.bounds.fromMs + 1, found.wholeFromMs - 1);
        return found.wholeFrom < hole.bounds.toOffset && hole.bounds.fromMs < hole.bounds.toMs;
    }

    /// Reads earlier records until the state at the span's start is known, or that has cost enough. Compaction keeps
    /// only the last record of a key, so one that is found beyond a gap is the last before the span.
    Result<GroupSpan> lookBack(const Hole& hole, qint64 logStart, Budget& budget) {
        constexpr qint64 kFirstStepBytes = 256 << 10;
        const auto& found = m_walk->found();
        const auto& bounds = hole.bounds;
        qint64 bytesLeft = lookBackBytes(bounds);
        if (!m_walk->hasGap())
            bytesLeft -= m_walk->bytesOf(std::max<qint64>(0, bounds.fromOffset - found.from));
        for (qint64 stepBytes = kFirstStepBytes;; stepBytes *= 4) {
            const auto settled = settleTransactions(found.records);
            TRY(learnTopicNames(settled, budget));
            auto span = spanOf(bounds, evidenceOf(hole, settled));
            const bool lacksTransaction = !m_walk->hasGap() && !settled.looseMarkers.isEmpty() &&
                                          settled.looseMarkers.last() >= bounds.fromOffset;
            const bool isEnough = (hole.before || isStartKnown(span)) && !lacksTransaction;
            const qint64 spentBefore = budget.spent.bytes;
            stepBytes = std::min(stepBytes, bytesLeft);
            if (isEnough || stepBytes < kFirstStepBytes || !TRY(m_walk->step(logStart, stepBytes, budget)))
                return span;
            bytesLeft -= std::max<qint64>(budget.spent.bytes - spentBefore, kFirstStepBytes / 4);
        }
    }

    [[nodiscard]] QSet<QString> unnamedTopics(const SettledRecords& settled) const {
        QSet<QString> ids;
        for (const auto& record : settled.records)
            if (record.kind == wire::GroupRecord::Kind::Assignment)
                for (const auto& partition : record.members.first().assignment)
                    if (!m_topicNames.contains(partition.topic))
                        ids.insert(partition.topic);
        return ids;
    }

    Result<void> learnTopicNames(const SettledRecords& settled, Budget& budget) {
        const auto ids = unnamedTopics(settled);
        if (ids.isEmpty())
            return {};
        ++budget.spent.requests;
        const auto names = TRY(m_topic->topicNames());
        m_topicNames.insert(names);
        for (const auto& id : ids)
            m_topicNames.insert(id, names.value(id));
        return {};
    }

    /// The topics for which an ID or a subtopology stands. A deleted topic has no name any more.
    [[nodiscard]] QStringList topicsOf(wire::GroupRecord::Kind kind, const QString& id) const {
        if (const QString name = m_topicNames.value(id); kind == wire::GroupRecord::Kind::Assignment)
            return name.isEmpty() ? QStringList() : QStringList{name};
        if (m_present)
            for (const auto& subtopology : m_present->description.topology)
                if (subtopology.id == id)
                    return subtopology.reads;
        return {};
    }

    [[nodiscard]] SpanEvidence evidenceOf(const Hole& hole, const SettledRecords& settled) const {
        using Kind = wire::GroupRecord::Kind;
        SpanEvidence evidence{settled.records, m_walk->found().wholeFrom == 0, hole.before,
                              hole.after.value_or(GroupState())};
        for (auto& record : evidence.records) {
            if (record.kind != Kind::Assignment && record.kind != Kind::Tasks)
                continue;
            auto& assignment = record.members.first().assignment;
            for (const auto& partition : std::exchange(assignment, {}))
                for (const auto& topic : topicsOf(record.kind, partition.topic))
                    assignment.append({topic, partition.partition});
            std::sort(assignment.begin(), assignment.end());
        }
        return evidence;
    }

    /// Whether finding no records here means that the group wrote none. Other products place groups differently.
    [[nodiscard]] bool isOwnPartition(const GroupLog& log) const {
        const auto& found = m_walk->found();
        if (hasTrace(log) || std::ranges::any_of(found.records, [](const auto& each) { return !each.group.isEmpty(); }))
            return true;
        if (found.hasMisplaced)
            return false;
        if (!m_present)
            return true;
        const bool lacksCommits = found.from == 0 && found.readableFrom < 0 && !m_walk->hasGap() && !log.isShare &&
                                  !m_present->offsets.isEmpty() && m_reachesEnd;
        return !lacksCommits && m_present->description.coordinator.id == m_layout.leaders[m_partition];
    }

    const std::shared_ptr<wire::OffsetsTopic> m_topic;
    std::atomic<bool> m_isCancelled = false;
    QString m_whyClosed; ///< Why no group can be read.
    wire::OffsetsTopicLayout m_layout;
    QHash<QString, QString> m_topicNames; ///< By ID.

    // These are about the group that was read last.
    QString m_group;
    QString m_source;
    int m_partition = 0;
    QString m_whySilent; ///< It is kept for a moment, so that the parts of one view do not each wait for a timeout.
    qint64 m_silentMs = 0;
    bool m_isEndChecked = false; ///< The last span has been compared with the cluster.
    std::optional<wire::PresentGroup> m_present;
    qint64 m_presentMs = -1;           ///< When the coordinator was last asked.
    bool m_reachesEnd = false;         ///< The walk began at the partition's end.
    std::optional<OffsetsWalk> m_walk; ///< It keeps the records before the last span for the next call.
};

} // namespace

std::shared_ptr<GroupReader> GroupReader::open(const client::ClientConfig& config) {
    return over(wire::OffsetsTopic::open(config));
}

std::shared_ptr<GroupReader> GroupReader::over(std::shared_ptr<wire::OffsetsTopic> topic) {
    return std::make_shared<OffsetsTopicReader>(std::move(topic));
}

} // namespace models::past
