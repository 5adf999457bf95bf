#include "models/activity/group_replay.h"

#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/diagnosis/judge.h"
#include "models/problems/kind_details.h"
#include "models/session/recorder.h"

#include <algorithm>

namespace models::activity {

using namespace Qt::StringLiterals;
using problems::Problem;

namespace {

/// The recorder takes a longer time between two readings for a break.
constexpr qint64 kReadingsApartMaxMs = 25'000;
/// It counts each partition, and bounds the time that a replay takes.
constexpr qint64 kReadingsMax = 4'000'000;

/// Regular readings, which are closer in the last minutes, and one at each moment at which something happened.
QList<qint64> readingTimes(const past::GroupSpan& span, const QList<PartitionPast>& partitions, qint64 fromMs,
                           qint64 toMs, qint64 readings) {
    constexpr qint64 kYoungMs = 10 * series::kMinuteMs, kPauseMinMs = 45'000;
    const qint64 affordable = std::max<qint64>(1, readings / std::max<qint64>(1, partitions.size()));
    const auto stepFor = [affordable](qint64 spanMs, qint64 leastMs) {
        return std::clamp(series::roundedUp(spanMs / affordable, leastMs), leastMs, kReadingsApartMaxMs);
    };
    QList<qint64> timesMs{fromMs, toMs};
    const qint64 oldStepMs = stepFor(toMs - fromMs, 5000), youngStepMs = stepFor(kYoungMs, 1000);
    for (qint64 timeMs = series::roundedDown(fromMs, oldStepMs); timeMs < toMs;)
        timesMs.append(timeMs += toMs - timeMs > kYoungMs ? oldStepMs : youngStepMs);

    QList<qint64> momentsMs = span.rebalancesMs;
    for (const auto& change : span.members)
        momentsMs << change.timeMs - 1 << change.timeMs; // The first shows who made the last commit.
    for (const auto& partition : partitions) {
        const auto& commits = partition.commits();
        for (qsizetype i = 1; i < commits.size(); ++i) {
            const qint64 nextMs = i + 1 < commits.size() ? commits[i + 1].timeMs : toMs;
            if (commits[i].offset < commits[i - 1].offset || commits[i].timeMs - commits[i - 1].timeMs >= kPauseMinMs)
                momentsMs << commits[i].timeMs - 1 << commits[i].timeMs;
            else if (nextMs - commits[i].timeMs >= kPauseMinMs)
                momentsMs << commits[i].timeMs;
        }
    }
    const auto tidy = [&](QList<qint64>& list) {
        list.removeIf([&](qint64 timeMs) { return timeMs < fromMs || timeMs > toMs; });
        std::ranges::sort(list);
        list.erase(std::unique(list.begin(), list.end()), list.end());
    };
    tidy(momentsMs);
    timesMs += momentsMs.last(std::min<qint64>(momentsMs.size(), affordable));
    tidy(timesMs);
    return timesMs;
}

/// Who had which partition, from one reading to the next.
class Membership {
public:
    Membership(const past::GroupLog& log, const past::GroupSpan& span)
        : m_span(span)
        , m_hasProtocol(log.hasProtocol) {}

    void advanceTo(qint64 timeMs, session::Group& group) {
        const qsizetype changesBefore = m_nextChange;
        for (; m_nextChange < m_span.members.size() && m_span.members[m_nextChange].timeMs <= timeMs; ++m_nextChange) {
            const past::MemberChange& change = m_span.members[m_nextChange];
            if (change.hasLeft)
                m_members.remove(change.member.memberId);
            else
                m_members.insert(change.member.memberId, change.member);
        }
        const bool isUnknown = m_hasProtocol && timeMs < m_span.membersKnownFromMs;
        if (std::exchange(m_isUnknown, isUnknown) != isUnknown || m_nextChange != changesBefore) {
            m_owners.clear();
            for (const auto& member : std::as_const(m_members))
                for (const auto& partition : member.assignment)
                    m_owners.insert(partition, member.memberId);
            group.members = m_members.values();
            if (isUnknown)
                group.members.append({kUnknownMemberId.toString(), {}, {}, {}, {}});
        }
        const qsizetype rebalances =
            std::ranges::upper_bound(m_span.rebalancesMs, timeMs) - m_span.rebalancesMs.begin();
        const bool hasRebalanced = std::exchange(m_rebalances, rebalances) < rebalances;
        group.state = hasRebalanced ? u"CompletingRebalance"_s : QString();
    }

    [[nodiscard]] QString ownerOf(const client::TopicPartition& partition) const {
        return m_owners.value(partition, m_isUnknown ? kUnknownMemberId.toString() : QString());
    }

private:
    const past::GroupSpan& m_span;
    bool m_hasProtocol;
    qsizetype m_nextChange = 0;
    qsizetype m_rebalances = std::numeric_limits<qsizetype>::max();
    bool m_isUnknown = false;
    QMap<QString, client::GroupMember> m_members;
    QHash<client::TopicPartition, QString> m_owners;
};

void dropBefore(timeline::Trail& trail, qint64 timeMs) {
    trail.points.erase(trail.points.begin(),
                       std::ranges::lower_bound(trail.points, timeMs, {}, &timeline::Trail::Point::timeMs));
}

/// Where the end is not known, the recorder is told that the group has read everything. This takes back what follows
/// from that, and the steps that may not have been reading.
void removeGuesses(timeline::Progress& progress, const PartitionPast& partition, qint64 nowMs) {
    constexpr qint64 kReadingMs = 60'000;
    const auto& steps = partition.doubtfulSteps();
    if (const auto later = std::ranges::upper_bound(steps, nowMs, {}, &std::pair<qint64, qint64>::second);
        later != steps.begin())
        dropBefore(progress.commits, std::prev(later)->second);
    // A group that was reading a backlog when the ends became known has not been seen to keep up.
    const qint64 knownMs = partition.endsKnownSinceMs(nowMs);
    const past::Commit* commit = partition.commitAt(knownMs);
    if (progress.clearMs < knownMs && commit != nullptr && knownMs - commit->timeMs < kReadingMs)
        progress.clearMs = 0;
}

/// The proven ends in [fromMs, toMs].
timeline::Trail pastEndsOf(const PartitionPast& partition, qint64 fromMs, qint64 toMs) {
    constexpr qsizetype kUnthinnedMax = 48;
    timeline::Trail ends;
    for (const auto& [timeMs, offset] : partition.provenEnds().points)
        if (timeMs >= fromMs && timeMs <= toMs && !partition.isMisdatedAt(timeMs))
            ends.note(timeMs, offset);
    ends.thin(kUnthinnedMax);
    return ends;
}

class Player {
public:
    Player(const past::GroupLog& log, const past::GroupSpan& span, const QList<PartitionPast>& partitions)
        : m_partitions(partitions)
        , m_membership(log, span)
        , m_ends(partitions.size()) {
        m_group.id = log.group;
        m_group.type = log.isShare ? u"share"_s : QString();
        m_group.hasProtocol = log.hasProtocol;
        m_recorder.expectEveryMember();
    }

    void read(qint64 timeMs) {
        m_membership.advanceTo(timeMs, m_group);
        m_group.partitions.clear();
        m_group.lag = 0;
        for (qsizetype i = 0; i < m_partitions.size(); ++i)
            readPartition(m_partitions[i], m_ends[i], timeMs);
        m_recorder.noteGroup(m_group, {timeMs});
        // The record forgets old departures and jumps, so they are gathered as they come.
        const timeline::GroupRecord& record = *m_recorder.timeline().groupOf(m_group.id);
        const auto departure = std::ranges::lower_bound(record.departed, timeMs, {}, &timeline::Member::leftMs);
        std::copy(departure, record.departed.end(), std::back_inserter(m_departed));
        const auto jump = std::ranges::lower_bound(record.jumps, timeMs, {}, &timeline::Jump::timeMs);
        std::copy(jump, record.jumps.end(), std::back_inserter(m_jumps));
    }

    void judge(qint64 timeMs) {
        const timeline::Timeline& timeline = m_recorder.timeline();
        m_judge.judge({timeline, m_problems, timeMs}, {.groups = {m_group}}, [&](const QString& group) {
            diagnosis::History history = m_inquirer.historyOf(timeline, group, &m_group);
            for (diagnosis::PartitionHistory& each : history.partitions) {
                const PartitionPast& partition = pastOf(each.partition);
                removeGuesses(each, partition, timeMs);
                dropBefore(each.log.ends, partition.endsKnownSinceMs(timeMs));
            }
            auto found = std::make_shared<const diagnosis::Diagnosis>(diagnosis::diagnose(history));
            if (const diagnosis::Finding& finding = found->progress(); finding.cause == diagnosis::Cause::Harmless)
                m_usualPauseMs = std::max(m_usualPauseMs, finding.figures[u"intervalMs"].toInteger());
            return found;
        });
    }

    Replayed finish(qint64 fromMs, qint64 toMs) {
        const session::Recording recording = m_recorder.take();
        Replayed replayed{.fromMs = fromMs, .record = *recording.timeline->groupOf(m_group.id)};
        for (const auto& [key, piece] : recording.measurements)
            if (key.quantity == series::Quantity::ReadPerSecond)
                series::appendPiece(replayed.read[key], piece);
        timeline::GroupState whole = replayed.record;
        whole.departed = m_departed;
        whole.jumps = m_jumps;
        replayed.changes = changesOf(whole);
        replayed.problems = problemsIn(fromMs, toMs);
        for (auto& progress : replayed.record.partitions) {
            removeGuesses(progress, pastOf(progress.partition), toMs);
            progress.pastEnds = pastEndsOf(pastOf(progress.partition), fromMs, toMs);
        }
        addLosses(replayed.record, fromMs, toMs);
        replayed.record.departed.removeIf([](const auto& member) { return member.id == kUnknownMemberId; });
        return replayed;
    }

private:
    [[nodiscard]] const PartitionPast& pastOf(const client::TopicPartition& partition) const {
        return *std::ranges::lower_bound(m_partitions, partition, std::less(), &PartitionPast::name);
    }

    /// A partition is left out while its commit is not known. Nothing was committed in it then, so nothing was read.
    void readPartition(const PartitionPast& partition, qint64& end, qint64 timeMs) {
        const past::Commit* commit = partition.commitAt(timeMs);
        const client::TopicPartition name = partition.name();
        const QString owner = m_membership.ownerOf(name);
        if (commit == nullptr || commit->offset < 0)
            end = 0; // The topic may have been recreated.
        if (commit == nullptr || (commit->offset < 0 && (owner.isEmpty() || owner == kUnknownMemberId)))
            return;
        end = std::max({end, partition.cautiousEndAt(timeMs), commit->offset});
        m_recorder.noteEnd(name, {}, end, {timeMs});
        session::GroupPartition& seen = m_group.partitions.emplaceBack();
        seen.partition = name;
        seen.committed = commit->offset;
        seen.leaderEpoch = commit->leaderEpoch;
        seen.begin = 0;
        seen.end = end;
        seen.lag = end - seen.position();
        seen.memberId = owner;
        if (!partition.isExact() || commit->offset < 0)
            seen.lagCertainty.kind = Certainty::Kind::AtMost;
        m_group.lag += seen.lag;
    }

    /// The recorder cannot find them, because it is not told where the logs began.
    void addLosses(timeline::GroupRecord& record, qint64 fromMs, qint64 toMs) const {
        for (const PartitionPast& partition : m_partitions)
            for (const timeline::Jump& loss : partition.losses())
                if (loss.timeMs > fromMs && loss.timeMs <= toMs)
                    record.jumps.append(loss);
        std::ranges::stable_sort(record.jumps, {}, &timeline::Jump::timeMs);
    }

    /// The judge looks only now and then, but the commits tell exactly when a standstill ended.
    void dateEnd(Problem& problem) const {
        constexpr qint64 kNoticedWithinMs = 3 * series::kMinuteMs;
        qint64 resumedMs = 0;
        for (const auto& partition : std::as_const(problem.partitions))
            resumedMs = std::max(resumedMs, pastOf(partition).resumedMs(problem.startMs, problem.endMs));
        if (resumedMs > 0 && problem.endMs - resumedMs <= kNoticedWithinMs)
            problem.seenMs = problem.endMs = resumedMs;
    }

    /// A lag that was already growing when the ends became known began at an earlier time.
    [[nodiscard]] bool beganInHole(const Problem& problem) const {
        constexpr qint64 kFirstReadingsMs = 2 * kReadingsApartMaxMs;
        return std::ranges::any_of(problem.partitions, [&](const client::TopicPartition& partition) {
            return pastOf(partition).endsKnownSinceMs(problem.startMs - kFirstReadingsMs) == 0;
        });
    }

    [[nodiscard]] bool mayHaveLost(const Problem& problem) const {
        return std::ranges::any_of(problem.partitions, [&](const client::TopicPartition& partition) {
            return pastOf(partition).mayHaveLostIn(problem.startMs, problem.endMs);
        });
    }

    [[nodiscard]] QList<Problem> problemsIn(qint64 fromMs, qint64 toMs) const {
        QList<Problem> problems = m_problems.ended(fromMs, toMs + 1);
        std::ranges::reverse(problems);
        problems += m_problems.open();
        for (Problem& problem : problems) {
            problem.isReconstructed = true;
            if (problem.isOpen())
                problem.endMs = std::exchange(problem.recoveringSinceMs, 0);
            if (problem.kind == Problem::Kind::Behind)
                problem.beganEarlier = problem.beganEarlier || beganInHole(problem);
            else if (problem.kind != Problem::Kind::Rebalancing && !problem.isOpen())
                dateEnd(problem);
            if (problem.kind == Problem::Kind::Stopped && mayHaveLost(problem))
                problem.cause = problems::details::kBeyondRetention.toString();
        }
        // The first pauses of a job looked like problems until its rhythm had shown.
        problems.removeIf([this](const Problem& problem) {
            const bool isPause = problem.kind == Problem::Kind::Stopped || problem.beganEarlier;
            return isPause && !problem.isOpen() && problem.seenMs - problem.startMs <= m_usualPauseMs * 5 / 4;
        });
        return problems;
    }

    const QList<PartitionPast>& m_partitions;
    Membership m_membership;
    QList<qint64> m_ends; ///< One for each partition.
    session::Group m_group;
    session::Recorder m_recorder;
    diagnosis::Inquirer m_inquirer;
    diagnosis::ProgressJudge m_judge;
    problems::ProblemLog m_problems;
    QList<timeline::Member> m_departed;
    QList<timeline::Jump> m_jumps;
    qint64 m_usualPauseMs = 0;
};

} // namespace

Replayed replaySpan(const past::GroupLog& log, const past::GroupSpan& span, const QList<PartitionPast>& partitions,
                    qint64 fromMs, qint64 toMs, qint64 readings) {
    constexpr qint64 kJudgedApartMaxMs = 60'000;
    const qint64 count = std::max<qint64>(1, partitions.size());
    fromMs = std::max(fromMs, toMs - kReadingsMax / count * kReadingsApartMaxMs);
    const qint64 judgedApartMs = std::min((toMs - fromMs) * count / (readings / 4), kJudgedApartMaxMs);
    Player player(log, span, partitions);
    qint64 judgedMs = 0;
    for (const qint64 timeMs : readingTimes(span, partitions, fromMs, toMs, readings)) {
        player.read(timeMs);
        if (timeMs - judgedMs >= judgedApartMs || timeMs == toMs)
            player.judge(judgedMs = timeMs);
    }
    return player.finish(fromMs, toMs);
}

} // namespace models::activity
