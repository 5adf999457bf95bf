#include "models/alerts/connect_checks.h"

#include "models/alerts/text.h"
#include "models/base/task.h"
#include "models/connect/connect_queries.h"
#include "models/session/cluster_session.h"

#include <QDateTime>

namespace models::alerts {

namespace {
/// An older result, such as one from before the computer slept, proves nothing.
constexpr qint64 kConnectResultMsMax = 90'000;
} // namespace

ConnectChecks::~ConnectChecks() {
    stop();
}

void ConnectChecks::stop() {
    if (m_clusters)
        m_clusters->cancel();
    m_clusters.reset();
    m_result.reset();
    m_isRunning = false;
}

void ConnectChecks::poll(const session::ClusterSession& session, bool isNeeded) {
    // Settings that are incomplete, or that were refused as unsafe, must not reach a worker.
    const bool isUsable = session.state() != session::SessionState::Idle &&
                          session.stateError().code != ErrorCode::Locked &&
                          (session.state() != session::SessionState::Failed || session.handle() != nullptr);
    if (!isNeeded || !isUsable || session.config().client != m_config)
        stop();
    if (!isNeeded || !isUsable || m_isRunning)
        return;
    if (m_result && std::abs(QDateTime::currentMSecsSinceEpoch() - m_finishedMs) < m_interval.count())
        return;
    if (!m_clusters) {
        m_config = session.config().client;
        m_clusters = std::make_shared<connect::ConnectClusters>(m_config);
    }
    m_isRunning = true;
    task::run(
        this,
        [clusters = m_clusters] {
            const auto backends = std::make_shared<operations::Backends>();
            backends->provide<connect::ConnectClusters>(
                [clusters]() -> Result<std::shared_ptr<connect::ConnectClusters>> { return clusters; });
            operations::Context context({}, backends);
            return std::make_shared<const Result<connect::ConnectorList>>(connect::readConnectors(context));
        },
        [this, asked = std::weak_ptr(m_clusters)](const std::shared_ptr<const Result<connect::ConnectorList>>& result) {
            if (!m_clusters || asked.lock() != m_clusters)
                return;
            m_result = result;
            m_finishedMs = QDateTime::currentMSecsSinceEpoch();
            m_isRunning = false;
        },
        task::Lane::Blocking);
}

Reading ConnectChecks::reading(const Rule& rule) const {
    if (!m_clusters)
        return unknownReading(Text::tr("Not connected"));
    if (m_clusters->clusters().isEmpty())
        return unknownReading(Text::tr("This connection has no Connect cluster"));
    if (!m_result || std::abs(QDateTime::currentMSecsSinceEpoch() - m_finishedMs) > kConnectResultMsMax)
        return {std::nullopt, Text::tr("Waiting for Kafka Connect"), true};
    return failedTasksReading(rule, *m_result);
}

Reading failedTasksReading(const Rule& rule, const Result<connect::ConnectorList>& list) {
    if (!list)
        return unknownReading(list.error().why);
    int count = 0;
    QStringList names;
    for (const auto& connector : list->connectors) {
        if (connector.staleSinceMs != 0 || connector.state > connect::State::Degraded)
            continue;
        count += std::max(connector.countTasks(connect::State::Failed), 1);
        names.append(connector.name);
    }
    const auto silent =
        std::ranges::find_if(list->clusters, [](const connect::ClusterReport& each) { return each.error.has_value(); });
    if (silent != list->clusters.end() && !rule.isViolatedBy(count))
        return unknownReading(silent->error->why);
    return {count,
            count == 0 ? Text::tr("No connector task has failed")
                       : Text::tr("%Ln failed task(s) in %1", nullptr, count).arg(someOf(names)),
            false, silent == list->clusters.end() ? Certainty() : Certainty::atLeast(list->certainty.reason)};
}

} // namespace models::alerts
