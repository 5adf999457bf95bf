#include "app/watch/lone_watch.h"

#include "app/common/terminal.h"
#include "app/watch/rule_options.h"
#include "models/masking/saved_masks.h"
#include "models/series/metrics_store.h"
#include "models/store/state_paths.h"
#include "models/watch/watcher.h"
#include "models/workbench/shared_history.h"
#include "models/workbench/watch_lock.h"

#include <QFileInfo>

namespace app::watch {

using namespace models;

namespace {

/// It is null if the user has no profile, which a command must not create just to read it.
std::shared_ptr<store::Database> existingDatabase() {
    const QString path = store::databasePath();
    return store::mayHoldProfile(path) ? store::Database::open(path).value_or(nullptr) : nullptr;
}

Result<alerts::StoredAlerts> storedAlertsOf(store::Database* database, const operations::ClusterInfo& cluster) {
    if (database == nullptr)
        return alerts::StoredAlerts();
    const auto read = [&cluster](store::Connection& connection) { return alerts::readAlerts(connection, cluster.key); };
    return database->run<alerts::StoredAlerts>(read).result();
}

bool isWatchedByAnother(const QString& key) {
    return workbench::WatchLock(key).othersPriority() != workbench::WatchLock::Priority::None;
}

/// Leaves out the announcements of rules to which this run gives another limit.
QList<alerts::Announcement> announcementsOf(const QList<alerts::Rule>& rules, const alerts::StoredAlerts& stored,
                                            const client::ClientConfig& config) {
    const QList<alerts::Rule> saved = stored.rulesFor(config);
    QList<alerts::Announcement> announcements = stored.announcements;
    announcements.removeIf([&](const alerts::Announcement& announced) {
        const auto own = std::ranges::find(rules, announced.rule.id(), &alerts::Rule::id);
        return own == rules.end() || std::ranges::count(saved, own->subscription(), &alerts::Rule::subscription) == 0;
    });
    return announcements;
}

} // namespace

Result<void> checkRuleOptions(const operations::ClusterInfo& cluster, const Arguments& given) {
    const auto stored = TRY(storedAlertsOf(existingDatabase().get(), cluster));
    TRY(rulesOf(given, watchedRules(stored, cluster.config), cluster.config));
    return {};
}

LoneWatch::LoneWatch(const session::SessionConfig& config)
    : m_session(config) {
    // Nothing draws charts here, and their series would grow to 400 kB for each group.
    QObject::connect(m_session.metrics(), &series::MetricsStore::sampled, m_session.metrics(),
                     &series::MetricsStore::clear);
}

Result<std::unique_ptr<LoneWatch>> LoneWatch::start(workbench::Cluster& cluster, const QString& name,
                                                    const Arguments& given) {
    const auto info = cluster.info();
    const auto database = existingDatabase();
    const auto stored = TRY(storedAlertsOf(database.get(), info));
    const auto rules = TRY(rulesOf(given, watchedRules(stored, info.config), info.config));
    if (stored.webhook && !rules.isEmpty() && !given.has(QStringLiteral("once")))
        common::printToStderr(QStringLiteral(
            "This run has rules or connection settings of its own, so it posts nothing to the saved webhook."));
    const auto* source = TRY(cluster.backend<masking::MaskSource>());
    const masking::Masks masks = source->load(true);

    auto watch = std::make_unique<LoneWatch>(
        session::SessionConfig{.key = info.key, .name = name, .client = info.config, .readOnly = true});
    // What a running watcher has recorded may no longer be visible in the cluster, such as a loss that a group has
    // passed.
    if (given.has(QStringLiteral("once")) && QFileInfo::exists(store::historyPath()) && isWatchedByAnother(info.key)) {
        watch->m_session.setWritesHistory(false);
        watch->m_session.setHistory(workbench::sharedHistory().value_or(nullptr));
        watch->m_monitor.adopt(announcementsOf(rules, stored, info.config));
    }
    for (const auto& rule : rules)
        watch->m_monitor.set(rule);
    new models::watch::Watcher(&watch->m_session, {.alerts = &watch->m_monitor, .database = database, .masks = [masks] {
                                                       return std::optional(masks);
                                                   }});
    watch->m_session.connectToCluster();
    if (const auto& error = watch->m_session.stateError(); watch->m_session.state() == session::SessionState::Failed)
        return fail(ErrorCode::Unreachable, error.what, error.why); // It would not try again.
    return watch;
}

} // namespace app::watch
