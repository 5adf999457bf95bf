#include "ui/connect/connector_feed.h"
#include "models/base/certainty.h"
#include "models/base/format.h"
#include "ui/connect/connector_actions.h"

#include <QDateTime>

namespace ui::connect {

using namespace models::connect;
using models::ErrorCode;
using models::changes::Poller;
using models::operations::Answer;

QString troubleText(const QString& cluster, const models::Error& error) {
    const QString name =
        cluster.isEmpty() ? ConnectorFeed::tr("Connect") : ConnectorFeed::tr("Connect %1").arg(cluster);
    switch (error.code) {
    case ErrorCode::Unreachable:
        return ConnectorFeed::tr("%1 is unreachable").arg(name);
    case ErrorCode::TimedOut:
        return ConnectorFeed::tr("%1 is slow to answer").arg(name);
    case ErrorCode::Busy:
        return ConnectorFeed::tr("%1 is rebalancing or busy").arg(name);
    case ErrorCode::AuthenticationFailed:
    case ErrorCode::NotAuthorized:
        return ConnectorFeed::tr("%1 refused the login").arg(name);
    default:
        return ConnectorFeed::tr("%1 could not be read").arg(name);
    }
}

ConnectorFeed::ConnectorFeed(models::changes::ChangeService* changes, QObject* parent)
    : QObject(parent)
    , m_changes(changes) {}

void ConnectorFeed::setClusters(const QList<ConnectCluster>& clusters) {
    if (std::ranges::equal(clusters, m_sources, {}, {}, &Source::cluster))
        return;
    qDeleteAll(std::exchange(m_pollers, {}));
    m_sources.clear();
    for (const auto& cluster : clusters) {
        const qsizetype index = m_sources.size();
        auto* poller = new Poller(m_changes, listQuery(cluster.name), {}, this, kNeedsConnect);
        connect(poller, &Poller::answered, this, [this, index](const Answer& answer) { take(index, answer); });
        connect(poller, &Poller::finished, this, [this, index, poller] {
            Source& source = m_sources[index];
            if (poller->error())
                source.error = poller->error();
            if (source.error)
                for (auto& connector : source.connectors)
                    connector.staleSinceMs = source.answeredMs;
            emit changed();
        });
        m_sources.append({cluster});
        m_pollers.append(poller);
    }
    emit changed();
}

void ConnectorFeed::take(qsizetype index, const Answer& answer) {
    const auto& list = std::any_cast<const ConnectorList&>(answer.detail);
    const auto report = list.clusters.value(0);
    Source& source = m_sources[index];
    const bool wasAnswering = source.answeredMs > 0 && !source.error;
    source.error = report.error;
    if (report.answeredMs >= source.answeredMs || !report.error) {
        source.connectors = list.connectors;
        source.answeredMs = report.answeredMs;
    }
    if (!wasAnswering && !source.error)
        checkWorker(index);
}

void ConnectorFeed::checkWorker(qsizetype index) {
    auto* once =
        new Poller(m_changes, workersQuery(m_sources[index].cluster.name), {}, m_pollers[index], kNeedsConnect);
    connect(once, &Poller::answered, this, [this, index](const Answer& answer) {
        const QString warning = std::any_cast<const QList<WorkerReport>&>(answer.detail).value(0).warning;
        if (std::exchange(m_sources[index].warning, warning) != warning)
            emit changed();
    });
    connect(once, &Poller::finished, once, &QObject::deleteLater);
    once->poll();
}

void ConnectorFeed::poll() {
    std::ranges::for_each(m_pollers, &Poller::poll);
}

void ConnectorFeed::refresh() {
    std::ranges::for_each(m_pollers, &Poller::refresh);
}

void ConnectorFeed::release() {
    std::ranges::for_each(m_pollers, &Poller::release);
}

bool ConnectorFeed::isComplete() const {
    return std::ranges::all_of(m_sources, [](const Source& source) { return source.answeredMs > 0 && !source.error; });
}

int ConnectorFeed::failedCount() const {
    int failed = 0;
    for (const auto& source : m_sources)
        if (!source.error)
            failed += static_cast<int>(std::ranges::count_if(source.connectors, ConnectorActions::hasFailure));
    return failed;
}

shell::PageCount ConnectorFeed::pageCount() const {
    if (const int failed = failedCount(); failed > 0) {
        const auto certainty =
            isComplete() ? models::Certainty() : models::Certainty::atLeast(tr("a Connect cluster has not answered"));
        return {tr("%1 failed").arg(failed), models::explanation(certainty)};
    }
    qsizetype count = 0;
    for (const auto& source : m_sources)
        count += source.connectors.size();
    return isComplete() && count > 0 ? models::format::count(count) : QString();
}

const Connector* ConnectorFeed::find(const QString& cluster, const QString& name) const {
    for (const auto& source : m_sources) {
        if (!cluster.isEmpty() && source.cluster.name != cluster)
            continue;
        if (const auto found = std::ranges::find(source.connectors, name, &Connector::name);
            found != source.connectors.end())
            return &*found;
    }
    return nullptr;
}

} // namespace ui::connect
