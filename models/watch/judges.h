#pragma once
// The judges that need no memory. In each round, a judge reports the problems that it sees and the subjects that are
// fine, and tells the log what it cannot check. The judges of a group's progress and losses and of silent topics are in
// models/diagnosis/judge.h, because they also judge the reconstructed past.

#include "models/localcluster/local_cluster.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/watch/check_results.h"

namespace models::diagnosis {
class ProgressJudge;
}

namespace models::watch {

struct FullestDisk;

/// What the judges read and write in one round.
struct Round {
    const session::ClusterSession& session;
    problems::ProblemLog& log;
    const CheckResults& checks;
    std::optional<localcluster::LocalCluster> local = {}; ///< Only a running local cluster has it.
    qint64 nowMs = 0;
    qint64 wokeMs = 0; ///< The time of the first round after the last sleep, or 0.
};

/// The connection, the quorum and the partitions.
void judgeCluster(const Round& round);
/// Brokers that are down, and what the supervisor of a local cluster reports.
void judgeBrokers(const Round& round);
void judgeDisks(const Round& round);
void judgeCertificates(const Round& round);
void judgeConnectors(const Round& round);
void judgeDeadLetters(const Round& round);
void judgeBackups(const Round& round);
void judgeLag(const Round& round);
/// Says what the judges of models/diagnosis cannot tell about groups and topics.
void noteUnjudgedGroups(const Round& round, const diagnosis::ProgressJudge& progress);
void noteUnjudgedTopics(const Round& round);
/// Ends the problems of groups and topics that have been deleted.
void endOrphanedProblems(const Round& round);

FullestDisk fullestOf(const PerBroker<wire::DiskUsage>& brokers);

// What the judges share.

/// Why the session's snapshots prove nothing now. It returns nothing while the cluster answers.
std::optional<problems::Unchecked> whyNotConnected(const session::ClusterSession& session, qint64 nowMs);
/// The first answer has yet to arrive.
problems::Unchecked awaitedAnswer();
/// Whether Samsa has only just begun to watch the cluster again. What is there now began at some time during the break.
bool isAfterBreak(const Round& round);
/// Whether the round before could not check this kind, so that a problem which is there now may be older.
bool isFirstLook(const Round& round, problems::Problem::Kind kind);
/// Rules on groups or topics are unknown while their name or pattern matches none that the cluster lists.
QList<problems::Unchecked> unmatchedRules(const Round& round, problems::Problem::Kind kind);

/// The limits that decide whether a subject has a problem: those of the rules, or else the usual one if the kind has
/// that without a rule.
QList<problems::Subscription> limitsOf(const Round& round, problems::Problem::Kind kind);
/// Reports `measured` as a problem if it exceeds one of the limits that match it, and as fine if it has cleared them
/// all.
void reportAgainstLimits(const Round& round, const problems::Problem& measured,
                         const QList<problems::Subscription>& limits);
/// Reports the open problems of a kind as fine, except those of `subjects`.
void reportOthersFine(const Round& round, problems::Problem::Kind kind, const QSet<QString>& subjects);

} // namespace models::watch
