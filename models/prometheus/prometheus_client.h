#pragma once
// Speaks Prometheus's HTTP API, which Thanos, Mimir and VictoriaMetrics also have. Calls block. Each has its own HTTP
// connection, so any number of threads can use one client. Making a client touches neither a file nor the network.

#include "embedded-broker/platform/descriptor.h"
#include "models/http/endpoint.h"
#include "models/operations/context.h"
#include "models/prometheus/selector.h"
#include "models/series/traces.h"

#include <QJsonValue>
#include <atomic>

namespace models::prometheus {

using Labels = QMap<QString, QString>;
using Deadline = std::chrono::steady_clock::time_point;

struct LabelledValues {
    Labels labels;
    QList<double> values; ///< One for each moment of the grid; kGap where there is none.
};

struct Matrix {
    QList<LabelledValues> series = {};
    QString warning = {}; ///< The server says so if, for example, a part of its storage did not answer.
};

class PrometheusClient {
public:
    explicit PrometheusClient(client::ClientConfig config);
    ~PrometheusClient();
    PrometheusClient(const PrometheusClient&) = delete;
    PrometheusClient& operator=(const PrometheusClient&) = delete;

    /// The connection's selector.
    [[nodiscard]] Result<Selector> selector() const;
    /// The names of the metrics that have a series like `match` at some time of the grid.
    Result<QStringList> metricNames(const QString& match, const series::TimeGrid& grid, Deadline deadline);
    Result<Matrix> query(const QString& expression, const series::TimeGrid& grid, Deadline deadline);

    /// Ends the running calls, and makes later ones fail.
    void cancel() const;

private:
    /// Returns the whole answer, whose status is "success". It tries the other addresses if one is unreachable.
    Result<QJsonValue> get(const QString& pathAndQuery, Deadline deadline);

    const client::ClientConfig m_config;
    const platform::Flag m_cancelled;
    std::once_flag m_endpointRead;
    http::Endpoint m_endpoint;
    std::atomic<qsizetype> m_current = 0;
};

/// Unsupported if the connection names no server.
Result<PrometheusClient*> clientOf(const operations::Context& context);
void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config);

} // namespace models::prometheus
