#include "models/activity/past_handover.h"

#include "models/activity/past_jobs.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

#include <numeric>

namespace models::activity {

using problems::Problem;

namespace {

/// If this computer's clock is ahead, both the commits and the messages seem to have stopped some time ago.
bool mayRestOnWrongClock(const Problem& problem, const timeline::GroupRecord& record) {
    return problem.isOpen() && problem.kind == Problem::Kind::Stalled &&
           std::ranges::none_of(record.partitions, [&problem](const timeline::Progress& progress) {
               return progress.pastEnds.stillSinceMs() > std::midpoint(problem.startMs, problem.seenMs);
           });
}

} // namespace

void PastHandover::add(const GroupPast& part, bool isLast, const timeline::Timeline& watched) {
    Waiting& waiting = m_waiting[part.group];
    const bool reachesWatched = part.period.toMs >= watched.resumedMs;
    if (reachesWatched)
        waiting.record = std::make_shared<const timeline::GroupRecord>(part.record);
    if (!isLast)
        return;
    for (const Problem& problem : part.problems) {
        if (reachesWatched && mayRestOnWrongClock(problem, part.record))
            waiting.doubtfulStall = problem;
        else
            waiting.problems.append(problem);
    }
}

void PastHandover::settle(session::ClusterSession& session) {
    constexpr qint64 kConfirmedWithinMs = 5 * series::kMinuteMs;
    const auto timeline = session.timeline();
    problems::ProblemLog& log = *session.problems();
    for (auto all = std::exchange(m_waiting, {}); const auto& [id, waiting] : all.asKeyValueRange()) {
        const timeline::GroupRecord* record = timeline->groupOf(id);
        if (record == nullptr)
            continue;
        const qint64 sinceMs = watchedSinceMs(*timeline, id);
        if (waiting.record && sinceMs > 0 && timeline->nowMs - sinceMs >= kSettledMs)
            session.takePast(std::exchange(waiting.record, nullptr));
        if (auto& stall = waiting.doubtfulStall; stall && log.find(Problem::Kind::Stalled, id) != nullptr)
            waiting.problems.append(*std::exchange(stall, std::nullopt));
        else if (stall && record->nowMs - stall->seenMs >= kConfirmedWithinMs)
            stall.reset();
        recordProblems(waiting.problems, log, record->nowMs);
        if (waiting.record || waiting.doubtfulStall || !waiting.problems.isEmpty())
            m_waiting.insert(id, waiting);
    }
}

qint64 watchedSinceMs(const timeline::Timeline& timeline, const QString& group) {
    const timeline::GroupRecord* record = timeline.groupOf(group);
    const bool isSeen = record != nullptr && record->fromMs > 0 && record->nowMs >= timeline.resumedMs;
    return isSeen ? std::max(record->resumedMs, timeline.resumedMs) : 0;
}

} // namespace models::activity
