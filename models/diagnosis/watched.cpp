#include "models/diagnosis/watched.h"

#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/rare_commits.h"
#include "models/diagnosis/text.h"
#include "models/operations/context.h"
#include "models/problems/watched_problems.h"
#include "models/series/history.h"

namespace models::diagnosis {

using problems::Problem;

namespace {

Cause causeOfRecord(const Problem& problem) {
    if (problem.cause == problems::details::kNoCommits)
        return Cause::Stuck;
    for (auto cause = Cause::NoMembers; cause < Cause::Expired; cause = Cause(std::to_underlying(cause) + 1)) {
        if (nameOf(cause) == problem.cause)
            return cause;
    }
    return Cause::Unknown;
}

void addRecordedProgress(Diagnosis& diagnosis, const Problem& problem) {
    const Cause cause = causeOfRecord(problem);
    if (diagnosis.progress().cause != Cause::Unknown || cause == Cause::Unknown || problem.recoveringSinceMs > 0)
        return;
    const qint64 sinceMs = problem.kindBeganEarlier() ? 0 : problem.kindSinceMs();
    QList<client::TopicPartition> undecided;
    for (PartitionVerdict& verdict : diagnosis.partitions) {
        if (verdict.cause != Cause::Unknown || !problem.partitions.contains(verdict.partition))
            continue;
        verdict = {verdict.partition, cause, labelOf(problem).toLower(), sinceMs};
        undecided.append(verdict.partition);
    }
    if (undecided.isEmpty())
        return;
    diagnosis.findings[diagnosis.cause() == Cause::Expired ? 1 : 0] = {
        .cause = cause,
        .sentence = sentenceOf(problem),
        .evidence = Text::tr("A Samsa that has watched the group for longer has recorded this problem."),
        .next = {.text = Text::tr("Check the members' logs.")},
        .sinceMs = sinceMs,
        .partitions = undecided};
}

/// The lag of a slow group falls whenever it loses messages, so a short look may take that for its start.
void addRecordedStart(Diagnosis& diagnosis, const Problem& problem) {
    Finding& finding = diagnosis.findings[diagnosis.cause() == Cause::Expired ? 1 : 0];
    const bool isSlow = finding.cause >= Cause::SlowMember && finding.cause <= Cause::TooSlow;
    if (isSlow && problem.kind == Problem::Kind::Behind && problem.recoveringSinceMs == 0 &&
        problem.kindSinceMs() < finding.sinceMs)
        finding.sinceMs = problem.kindBeganEarlier() ? 0 : problem.kindSinceMs();
}

} // namespace

QList<Problem> watchedProblems(const operations::Context& context, const QString& clusterId, qint64 nowMs) {
    const auto history = context.backend<series::History>();
    return history ? problems::readWatchedProblems(**history, context.cluster().key, clusterId, nowMs)
                   : QList<Problem>();
}

void addWatchedProblems(Diagnosis& diagnosis, const QList<Problem>& watched) {
    for (const Problem& problem : watched) {
        if (problem.subject != diagnosis.group)
            continue;
        if (problem.isOfProgress()) {
            addRecordedProgress(diagnosis, problem);
            addRecordedStart(diagnosis, problem);
        } else if (problem.kind == Problem::Kind::Expired) {
            addRecordedLoss(diagnosis, problem);
        }
    }
}

} // namespace models::diagnosis
