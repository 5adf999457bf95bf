#pragma once
// The connectors of all Connect clusters of a connection. Each cluster is polled by itself, so that a slow one delays
// no other. A cluster that stops answering keeps its last connectors, marked as stale.

#include "models/changes/poller.h"
#include "models/connect/connect_queries.h"
#include "ui/shell/page_registry.h"

namespace ui::connect {

/// An answer that is older than this is shown with its age. The longest pause between two polls is half as long.
inline constexpr int kFreshMs = 30'000;

/// "does not answer", "is slow", "is rebalancing" and so on, after the name of a Connect cluster.
QString troubleText(const QString& cluster, const models::Error& error);

class ConnectorFeed : public QObject {
    Q_OBJECT
public:
    struct Source {
        models::connect::ConnectCluster cluster;
        QList<models::connect::Connector> connectors = {};
        qint64 answeredMs = 0; ///< It is 0 until the first answer.
        std::optional<models::Error> error = {};
        QString warning = {}; ///< Such as that its workers belong to another Kafka cluster.
    };

    ConnectorFeed(models::changes::ChangeService* changes, QObject* parent);

    /// Starts over if the clusters differ from the current ones.
    void setClusters(const QList<models::connect::ConnectCluster>& clusters);
    void poll();
    void refresh();
    void release();

    [[nodiscard]] const QList<Source>& sources() const { return m_sources; }
    /// Whether every cluster has answered its last request.
    [[nodiscard]] bool isComplete() const;
    /// The connectors with a failure, among the clusters that answer.
    [[nodiscard]] int failedCount() const;
    /// "1 failed", the number of connectors, or an empty text if neither is known.
    [[nodiscard]] shell::PageCount pageCount() const;
    /// An empty `cluster` means any. The pointer is valid until the next changed().
    [[nodiscard]] const models::connect::Connector* find(const QString& cluster, const QString& name) const;

signals:
    void changed();

private:
    void take(qsizetype index, const models::operations::Answer& answer);
    void checkWorker(qsizetype index);

    models::changes::ChangeService* m_changes;
    QList<Source> m_sources;
    QList<models::changes::Poller*> m_pollers; ///< One for each source.
};

} // namespace ui::connect
