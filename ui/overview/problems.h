#pragma once
// Decides what needs attention in a cluster, and words it. The overview and the sidebar both show the result. Pure.

#include "models/alerts/watched_rule.h"
#include "models/connect/connect_queries.h"
#include "models/deadletters/waiting_letters.h"
#include "models/diagnosis/diagnosis.h"
#include "models/problems/problem.h"
#include "models/store/backup_notes.h"
#include "ui/overview/broker_facts.h"
#include "ui/shell/problem.h"

namespace ui::shell {
struct SidebarCluster;
}

namespace ui::overview {

using Record = models::problems::Problem;

/// What is known about a cluster. A part that is null or has no value has not been checked.
struct Evidence {
    QString cluster;          ///< Its key.
    qint64 silentSinceMs = 0; ///< The time of its last answer if it has stopped answering, and otherwise 0.
    const models::session::BrokersSnapshot* brokers = nullptr;
    const models::session::TopicsSnapshot* topics = nullptr;
    const models::session::GroupsSnapshot* groups = nullptr;
    std::optional<models::localcluster::LocalCluster> local = {}; ///< A remote cluster has none.
    std::optional<models::connect::ConnectorList> connectors = {};
    std::optional<QList<models::deadletters::WaitingLetters>> letters = {};
    std::optional<QList<models::store::BackupNote>> backups = {};
    std::optional<QMap<QString, models::alerts::WatchedRule>> alerts = {};
    QList<Record> records = {}; ///< The open ones of the cluster's ProblemLog, oldest first.
    qint64 nowMs = 0;
    /// Returns the diagnosis of one of `groups`, which is never null.
    std::function<std::shared_ptr<const models::diagnosis::Diagnosis>(const QString& group)> diagnosisOf = {};
};

struct Attention {
    QList<shell::Problem> problems;           ///< The worst comes first. More than two of one kind are folded into one.
    QStringList unchecked;                    ///< Where problems may be hiding, such as "partitions".
    QStringList reasons;                      ///< Sentences that say why, as far as that is known.
    std::optional<shell::Problem> muted = {}; ///< One row for all muted problems, which are not among `problems`.
    bool isHealthMuted = false;               ///< Brokers or partitions have problems, and all of those are muted.
    bool isChecking = false;                  ///< Groups are still being read, or have lag and no verdict yet.
    bool operator==(const Attention&) const = default;
};

Attention assess(const Evidence& evidence);
/// Gives the sidebar the problems to count, and makes the cluster's mark no better than the worst of them. Muted
/// problems of brokers and partitions make it gray.
void showProblems(shell::SidebarCluster& row, const Attention& attention);

/// Whether a connector has failed or has failed tasks, according to an answer that is not stale.
bool hasFailed(const models::connect::Connector& connector);
/// Whether a backup has failed, or is missing, damaged or incomplete.
bool hasFailed(const models::store::BackupNote& note);

/// The place of a problem that a local broker's command solves has that command and the broker's ID in its view. Only
/// the problem's button runs the command; a link to the place never does.
inline const QString kProblemCommand = QStringLiteral("command"), kProblemBroker = QStringLiteral("broker");

} // namespace ui::overview
