#include "models/activity/group_past.h"

#include "models/activity/group_replay.h"
#include "models/activity/misdated_times.h"
#include "models/activity/text.h"
#include "models/past/arrivals.h"

#include <algorithm>

namespace models::activity {

using series::Doubt;
using series::Piece;
using series::Quantity;
using series::Reconstruction;
using series::Scope;
using series::Source;

namespace {

/// The doubt that applies at that time, or null.
const Doubt* doubtAt(const QList<Doubt>& doubts, qint64 timeMs) {
    const auto found = std::ranges::upper_bound(doubts, timeMs, {}, &Doubt::toMs);
    return found != doubts.end() && found->fromMs <= timeMs ? &*found : nullptr;
}

void appendDoubt(QList<Doubt>& doubts, const Doubt& doubt) {
    if (!doubts.isEmpty() && doubts.last().toMs == doubt.fromMs && doubts.last().isUnknown == doubt.isUnknown &&
        doubts.last().reason == doubt.reason)
        doubts.last().toMs = doubt.toMs;
    else
        doubts.append(doubt);
}

/// Sorted by name. A topic that has been deleted, or is hidden from the login, may have a log without ends.
std::vector<PartitionEvidence> evidenceIn(const past::GroupSpan& span, const GroupEvidence& evidence) {
    std::vector<PartitionEvidence> partitions;
    for (auto name = span.commits.keyBegin(); name != span.commits.keyEnd(); ++name) {
        const auto log = evidence.topics.constFind(name->topic);
        const timeline::Log* watched = evidence.watched != nullptr ? evidence.watched->logOf(*name) : nullptr;
        if (log != evidence.topics.cend() && name->partition >= 0)
            partitions.push_back({*log, name->partition, span, watched != nullptr ? watched->ends : timeline::Trail()});
    }
    return partitions;
}

QList<PartitionPast> partitionsIn(const past::GroupSpan& span, const GroupEvidence& evidence,
                                  const QSet<QString>& inexactTopics) {
    QList<PartitionPast> partitions;
    for (const PartitionEvidence& each : evidenceIn(span, evidence))
        partitions.append({each, evidence.period.stepMs, !inexactTopics.contains(each.log.topic)});
    return partitions;
}

bool beginsBehind(const PartitionEvidence& partition, qint64 timeMs) {
    const QList<past::Commit> commits = partition.commits();
    const auto next = std::ranges::upper_bound(commits, timeMs, {}, &past::Commit::timeMs);
    return next != commits.begin() && std::prev(next)->offset >= 0 &&
           past::endAt(partition.log, partition.partition, timeMs) > std::prev(next)->offset;
}

/// The lag and the time behind at one boundary. They are -1 where they are not known.
struct Levels {
    qint64 lag = -1;
    qint64 behindMs = -1;
    QString reason = {}; ///< Why the lag is unknown, or only approximate.
};

Levels levelsAt(const QList<PartitionPast>& partitions, qint64 timeMs, qint64 stepMs, const Reconstruction& written) {
    const Doubt* doubt = doubtAt(written.doubts, timeMs);
    // A doubt about the arrivals of a step may concern only its other boundary.
    if (doubt != nullptr && (doubt->reason == past::whyUnconfirmed() || doubt->reason == past::whyMisdated()))
        doubt = nullptr;
    Levels levels{0, 0, doubt != nullptr ? doubt->reason : QString()};
    qint64 expired = 0;
    bool hasCommit = false;
    for (const PartitionPast& partition : partitions) {
        const past::Commit* commit = partition.commitAt(timeMs);
        if (commit == nullptr)
            return {.reason = Text::tr("the commits before that time were not found")};
        if (commit->offset < 0) {
            if (partition.cautiousEndAt(timeMs) > 0)
                levels.reason = Text::tr("the group had not committed in every partition");
            continue;
        }
        const auto lag = partition.lagAt(timeMs);
        if (!lag)
            return {.reason = doubt != nullptr ? doubt->reason
                                               : Text::tr("the messages' timestamps do not tell when they arrived")};
        const auto behindMs = partition.behindMsAt(timeMs, stepMs);
        hasCommit = true;
        expired += partition.mayHaveExpiredAt(timeMs);
        if (levels.reason.isEmpty() && partition.isUnconfirmedAt(timeMs))
            levels.reason = past::whyUnconfirmed();
        levels.lag += *lag;
        levels.behindMs = behindMs && levels.behindMs >= 0 ? std::max(levels.behindMs, *behindMs) : -1;
    }
    if (expired > 0) {
        constexpr qint64 kNegligibleShares = 10;
        levels.reason = Text::tr("unread messages may have been deleted by then");
        if (expired * kNegligibleShares > levels.lag)
            return {.reason = levels.reason};
    }
    return hasCommit ? levels : Levels{.reason = Text::tr("the group had no committed offsets")};
}

/// Joins the values at the boundaries by short pieces, so that a chart draws a slope.
Reconstruction levelSeries(const QList<qint64>& timesMs, const QList<Levels>& levels, qint64 Levels::* value) {
    constexpr qint64 kPartsOfStep = 3;
    Reconstruction series;
    for (qsizetype i = 0; i + 1 < timesMs.size(); ++i) {
        const qint64 first = levels[i].*value, last = levels[i + 1].*value, spanMs = timesMs[i + 1] - timesMs[i];
        QString reason = levels[first < 0 || (last >= 0 && !levels[i].reason.isEmpty()) ? i : i + 1].reason;
        const bool isUnknown = first < 0 || last < 0;
        if (isUnknown && reason.isEmpty())
            reason = Text::tr("the oldest unread message is older than the period");
        if (!reason.isEmpty())
            appendDoubt(series.doubts, {timesMs[i], timesMs[i + 1], isUnknown, reason});
        const qint64 parts = isUnknown ? 0 : std::min(kPartsOfStep, spanMs);
        for (qint64 part = 0; part < parts; ++part) {
            const double share = (static_cast<double>(part) + 0.5) / static_cast<double>(parts);
            Piece piece = Piece::ofLevel(timesMs[i] + spanMs * part / parts, timesMs[i] + spanMs * (part + 1) / parts,
                                         std::lerp(static_cast<double>(first), static_cast<double>(last), share));
            piece.source = reason.isEmpty() ? Source::Reconstructed : Source::Approximate;
            series::appendPiece(series.pieces, piece);
        }
    }
    return series;
}

class GroupPastBuilder {
public:
    explicit GroupPastBuilder(const GroupEvidence& evidence)
        : m_evidence(evidence)
        , m_log(evidence.group)
        , m_topics(evidence.topics)
        , m_timesMs(evidence.period.boundaries())
        , m_past{.group = m_log.group, .period = evidence.period, .whyUnknown = m_log.whyUnknown} {
        if (m_past.whyUnknown.isEmpty())
            m_past.whyUnknown = Text::tr("the group's commits of that time have not been read");
        m_past.mayKnowMoreLater =
            m_log.mayKnowMoreLater ||
            std::ranges::any_of(m_topics, [](const past::TopicLog& topic) { return past::mayKnowMoreLater(topic); });
        m_levels.fill({.reason = m_past.whyUnknown}, m_timesMs.size());
    }

    void addWritten(QList<client::TopicPartition> partitions) {
        partitions.removeIf([this](const auto& each) { return !m_topics.contains(each.topic); });
        if (!partitions.isEmpty())
            m_written = past::writtenIn(m_topics, partitions, m_past.period);
        m_past.series.insert(timeline::Timeline::writtenKey(m_log.group), m_written);
        for (const past::TopicLog& topic : m_topics) {
            const Reconstruction written = past::writtenIn(m_topics, past::partitionsOf(topic), m_past.period);
            m_past.series.insert(timeline::Timeline::writtenKey(m_log.group, topic.topic), written);
            // Timestamps that are out of order make a count approximate too, but each offset is still a message.
            if (topic.isTransactional || topic.hasGaps || topic.facts.isCompacted.value_or(true))
                m_inexactTopics.insert(topic.topic);
        }
    }

    /// Spans come oldest first.
    void addSpan(const past::GroupSpan& span, qint64 fromMs, qint64 readings) {
        fromMs = std::max(fromMs, span.fromMs);
        const qint64 toMs = std::min(m_past.period.toMs, span.toMs);
        if (toMs <= fromMs)
            return;
        const QList<PartitionPast> partitions = partitionsIn(span, m_evidence, m_inexactTopics);
        for (qsizetype i = 0; i < m_timesMs.size() && !m_log.isShare; ++i) {
            if (m_timesMs[i] < fromMs || m_timesMs[i] > toMs)
                continue;
            Levels& levels = m_levels[i] = levelsAt(partitions, m_timesMs[i], m_past.period.stepMs, m_written);
            if (levels.reason.isEmpty() && m_timesMs[i] < m_log.thinnedToMs)
                levels.reason = Text::tr("Samsa has kept only some of the commits of that time");
        }

        const Replayed replayed = replaySpan(m_log, span, partitions, fromMs, toMs, readings);
        endOpenProblem(fromMs);
        m_past.replayed.append({replayed.fromMs, toMs});
        m_past.changes += replayed.changes;
        for (const problems::Problem& problem : replayed.problems) {
            const qint64 notBeforeMs = m_past.problems.isEmpty() ? fromMs : m_past.problems.last().endMs;
            m_past.problems.append(problem);
            if (problem.kind != problems::Problem::Kind::Behind)
                continue;
            if (!problem.beganEarlier)
                dateSlowness(m_past.problems.last(), partitions, notBeforeMs);
            joinAcrossLosses(partitions);
        }
        m_past.record = replayed.record;
        for (const auto& [key, pieces] : replayed.read.asKeyValueRange())
            m_read[key] += pieces;
        for (const PartitionPast& partition : partitions) {
            m_doubtfulSteps += partition.doubtfulSteps();
            for (const past::Commit& commit : partition.commits())
                m_stepsWithCommits.insert(series::roundedDown(commit.timeMs, m_past.period.stepMs));
        }
    }

    GroupPast finish() {
        if (!m_past.replayed.isEmpty() && m_past.replayed.last().second < m_past.period.toMs)
            endOpenProblem(m_past.period.toMs);
        m_past.series.insert({Quantity::Lag, Scope::Group, m_log.group},
                             levelSeries(m_timesMs, m_levels, &Levels::lag));
        m_past.series.insert({Quantity::TimeBehind, Scope::Group, m_log.group},
                             levelSeries(m_timesMs, m_levels, &Levels::behindMs));
        for (const Levels& levels : std::as_const(m_levels))
            m_past.lags.append(levels.lag);
        // This adds the line if it is missing, because it has doubts even without pieces.
        const series::Pieces& read = m_read[{Quantity::ReadPerSecond, Scope::Group, m_log.group}];
        std::ranges::copy_if(m_timesMs, std::back_inserter(m_past.readBurstsMs),
                             [&read](qint64 timeMs) { return hasBurstAt(read, timeMs); });
        for (const auto& [key, pieces] : m_read.asKeyValueRange())
            m_past.series.insert(key, readSeries(pieces));
        return m_past;
    }

private:
    /// The replay sees a lag only once it is longer than a step, but the exact lags at the boundaries show it earlier.
    [[nodiscard]] qint64 growthStartMs(const QList<PartitionPast>& partitions, qint64 startMs,
                                       qint64 notBeforeMs) const {
        constexpr qint64 kInFlightMs = 10'000;
        const auto leftMessagesUnread = [&](qint64 timeMs) {
            return std::ranges::any_of(partitions, [&](const PartitionPast& each) {
                const auto behindMs = each.behindMsAt(timeMs, m_past.period.stepMs);
                return behindMs && timeMs - *behindMs < each.commitAt(timeMs)->timeMs - kInFlightMs;
            });
        };
        const auto rises = [this](qsizetype i) {
            return i >= 0 && i + 1 < m_levels.size() && m_levels[i].lag >= 0 && m_levels[i].lag < m_levels[i + 1].lag;
        };
        for (qsizetype i = std::ranges::upper_bound(m_timesMs, startMs) - m_timesMs.begin() - 1;
             rises(i - 1) && rises(i) && m_timesMs[i] >= notBeforeMs && leftMessagesUnread(m_timesMs[i]); --i)
            startMs = m_timesMs[i];
        return startMs;
    }

    /// The boundaries tell in which step the lag began to grow, and the commits tell when in that step.
    void dateSlowness(problems::Problem& problem, const QList<PartitionPast>& partitions, qint64 notBeforeMs) const {
        const qint64 roughMs = growthStartMs(partitions, problem.startMs, notBeforeMs);
        std::optional<qint64> startMs;
        for (const PartitionPast& partition : partitions) {
            const auto ownMs =
                problem.partitions.contains(partition.name()) ? partition.fellBehindMs(roughMs) : std::nullopt;
            if (ownMs && *ownMs >= notBeforeMs && *ownMs < problem.seenMs)
                startMs = std::min(*ownMs, startMs.value_or(*ownMs));
        }
        problem.startMs = startMs.value_or(roughMs);
        // The lag of an overtaken group only seems to begin with the oldest message that remains.
        problem.beganEarlier = !startMs && firstLossMs(problem, partitions) > 0;
    }

    /// When the run of losses began that led up to the present start of the logs, or 0 without one.
    static qint64 firstLossMs(const problems::Problem& problem, const QList<PartitionPast>& partitions) {
        qint64 firstMs = 0;
        for (const PartitionPast& partition : partitions)
            if (const auto losses = partition.losses();
                !losses.isEmpty() && problem.partitions.contains(partition.name()))
                firstMs = std::min(losses.first().timeMs, firstMs > 0 ? firstMs : losses.first().timeMs);
        return firstMs;
    }

    /// A group that lost messages all the time between its last two problems has never caught up.
    void joinAcrossLosses(const QList<PartitionPast>& partitions) {
        if (m_past.problems.size() < 2)
            return;
        const problems::Problem later = m_past.problems.last();
        problems::Problem& earlier = m_past.problems[m_past.problems.size() - 2];
        const qint64 lossMs = firstLossMs(later, partitions);
        if (!later.beganEarlier || earlier.kind != later.kind || lossMs == 0 ||
            lossMs > earlier.endMs + series::kMinuteMs)
            return;
        earlier.seenMs = later.seenMs;
        earlier.endMs = later.endMs;
        earlier.endedEarlier = later.endedEarlier;
        m_past.problems.removeLast();
    }

    /// Nothing is known from the end of the last span until this time.
    void endOpenProblem(qint64 timeMs) {
        if (m_past.problems.isEmpty() || !m_past.problems.last().isOpen())
            return;
        m_past.problems.last().endMs = timeMs;
        m_past.problems.last().endedEarlier = true;
    }

    [[nodiscard]] bool isDoubtful(qint64 fromMs, qint64 toMs) const {
        constexpr qint64 kReadingLateMs = 25'000;
        return std::ranges::any_of(m_doubtfulSteps, [&](const auto& step) {
            return step.first < toMs && fromMs < step.second + kReadingLateMs;
        });
    }

    [[nodiscard]] QString whyReadIsUnknown(qint64 fromMs, qint64 toMs) const {
        const qint64 middleMs = std::midpoint(fromMs, toMs);
        const auto contains = [middleMs](const auto& time) { return time.first <= middleMs && middleMs < time.second; };
        if (m_log.isShare || std::ranges::none_of(m_past.replayed, contains))
            return m_past.whyUnknown;
        if (isDoubtful(fromMs, toMs))
            return Text::tr("the group passed messages that may have expired unread");
        return Text::tr("the commits from that time do not show how much was read");
    }

    /// Steps with equal amounts have merged into one piece, and a part of a piece is not exact. So this separates those
    /// that have commits of their own.
    [[nodiscard]] series::Pieces separateSteps(const series::Pieces& pieces) const {
        const qint64 stepMs = m_past.period.stepMs;
        series::Pieces parts;
        for (const Piece& piece : pieces) {
            qint64 fromMs = piece.startMs;
            for (qint64 cutMs = series::roundedUp(fromMs + 1, stepMs); cutMs < piece.endMs; cutMs += stepMs) {
                if (piece.amount > 0 && m_stepsWithCommits.contains(cutMs - stepMs) &&
                    m_stepsWithCommits.contains(cutMs))
                    parts.append(series::partOf(piece, std::exchange(fromMs, cutMs), cutMs));
            }
            parts.append(series::partOf(piece, fromMs, piece.endMs));
        }
        return parts;
    }

    [[nodiscard]] series::Pieces inSteps(const series::Pieces& pieces, qint64 fromMs, qint64 toMs) const {
        series::Pieces parts;
        for (const Piece& piece : series::overlapping(pieces, fromMs, toMs))
            parts.append(series::partOf(piece, fromMs, toMs));
        series::thin(parts, m_past.period.stepMs, m_past.period.toMs);
        return separateSteps(parts);
    }

    /// A short wait for a commit goes with that commit. Only a long one shows that nothing was read.
    [[nodiscard]] series::Pieces withoutDoubtfulSteps(const series::Pieces& pieces) const {
        series::Pieces kept;
        bool followsDoubtfulWait = false;
        for (const Piece& piece : pieces) {
            const bool isPause = piece.amount == 0 && piece.endMs - piece.startMs >= kCommitPauseMinMs;
            const bool isDropped = !isPause && (followsDoubtfulWait || isDoubtful(piece.startMs, piece.endMs));
            followsDoubtfulWait = isDropped && piece.amount == 0;
            if (!isDropped)
                kept.append(piece);
        }
        return kept;
    }

    /// The line ends at the last commit, as a watched one does, so the time after that has no doubt.
    [[nodiscard]] Reconstruction readSeries(const series::Pieces& replayed) const {
        const past::Period& period = m_past.period;
        const series::Pieces pieces = withoutDoubtfulSteps(replayed);
        Reconstruction series;
        qint64 untilMs = period.fromMs;
        const auto noteHoleBefore = [&](qint64 timeMs) {
            if (timeMs - untilMs >= period.stepMs / 2)
                appendDoubt(series.doubts, {untilMs, timeMs, true, whyReadIsUnknown(untilMs, timeMs)});
        };
        for (const Piece& piece : series::overlapping(pieces, period.fromMs, period.toMs)) {
            Piece part = series::partOf(piece, period.fromMs, period.toMs);
            part.source = Source::Reconstructed;
            noteHoleBefore(part.startMs);
            series.pieces.append(part);
            untilMs = part.endMs;
        }
        if (series.pieces.isEmpty() || m_past.replayed.last().second < period.toMs)
            noteHoleBefore(period.toMs);
        if (period.fromMs % period.stepMs == 0) {
            // What was read in a break must not be mixed with what was watched in the same step.
            const series::Pieces whole = std::exchange(series.pieces, {});
            qint64 fromMs = period.fromMs;
            for (const qint64 edgeMs : m_evidence.watchedEdgesMs)
                series.pieces += inSteps(whole, std::exchange(fromMs, edgeMs), edgeMs);
            series.pieces += inSteps(whole, fromMs, period.toMs);
        }
        return series;
    }

    const GroupEvidence& m_evidence;
    const past::GroupLog& m_log;
    const past::TopicLogs& m_topics;
    QList<qint64> m_timesMs;
    GroupPast m_past;
    QList<Levels> m_levels; ///< One for each time.
    Reconstruction m_written;
    QSet<QString> m_inexactTopics;
    series::PiecesByKey m_read;
    QList<std::pair<qint64, qint64>> m_doubtfulSteps;
    QSet<qint64> m_stepsWithCommits; ///< By their starts.
};

} // namespace

void addQuestions(const GroupEvidence& evidence, OpenQuestions& questions) {
    constexpr int kDoublingsMax = 12; // They date the messages that were already waiting when the period began.
    const past::Period& period = evidence.period;
    for (const past::GroupSpan& span : evidence.group.spans)
        for (const PartitionEvidence& each : evidenceIn(span, evidence)) {
            const client::TopicPartition partition{each.log.topic, each.partition};
            auto [timesMs, offsets] = pauseQuestions(each, period.fromMs, std::min(period.toMs, span.toMs));
            timesMs += past::datingTimes(each.log, each.partition, evidence.group);
            for (int doubling = beginsBehind(each, period.fromMs) ? 0 : kDoublingsMax; doubling < kDoublingsMax;)
                timesMs.append(period.fromMs - (period.stepMs << doubling++));
            if (!timesMs.isEmpty())
                questions.lookups[partition] += timesMs;
            for (const qint64 offset : std::as_const(offsets))
                questions.samples.append({partition, offset});
        }
}

GroupPast replayGroup(const GroupEvidence& evidence, const QList<client::TopicPartition>& partitions, qint64 readings) {
    past::TopicLogs topics = evidence.topics;
    for (past::TopicLog& log : topics)
        past::noteArrivals(log, {.watched = evidence.watched, .readers = {evidence.group}});
    const GroupEvidence dated{evidence.group, topics, evidence.period, evidence.watched, evidence.watchedEdgesMs};
    GroupPastBuilder builder(dated);
    builder.addWritten(partitions);
    for (const past::GroupSpan& span : evidence.group.spans)
        builder.addSpan(span, evidence.period.fromMs - kLeadInMs, readings);
    return builder.finish();
}

timeline::GroupRecord replayMembers(const past::GroupLog& group, qint64 fromMs, qint64 toMs) {
    constexpr qint64 kReadings = 10'000;
    if (group.spans.isEmpty())
        return {};
    const past::GroupSpan& span = group.spans.last();
    const past::Period period{std::max(fromMs, span.fromMs), std::min(toMs, span.toMs), series::kMinuteMs};
    if (period.toMs <= period.fromMs)
        return {};
    past::TopicLogs withoutEnds;
    for (auto name = span.commits.keyBegin(); name != span.commits.keyEnd(); ++name)
        withoutEnds[name->topic].topic = name->topic;
    const QList<PartitionPast> partitions = partitionsIn(span, {group, withoutEnds, period}, {});
    return replaySpan(group, span, partitions, period.fromMs, period.toMs, kReadings).record;
}

} // namespace models::activity
