#pragma once
// Answers Prometheus's scrapes on a thread of its own, from the observation that it was given last. It never asks the
// cluster, and never waits for the thread that does.

#include "app/watch/exposition.h"
#include "app/watch/options.h"

#include <QDeadlineTimer>
#include <mutex>

namespace app::common {
class HttpListener;
}
namespace models::alerts {
class Monitor;
}

namespace app::watch {

Observation observationOf(const models::alerts::Monitor& monitor);

class MetricsServer {
public:
    /// The main thread can be held up, for example by a full pipe. Its last observation then stops counting.
    static constexpr std::chrono::milliseconds kObservationLifetime{15'000};

    MetricsServer();
    ~MetricsServer();
    MetricsServer(const MetricsServer&) = delete;
    MetricsServer& operator=(const MetricsServer&) = delete;

    models::Result<void> listen(const MetricsSettings& settings);
    void publish(Observation observation, std::chrono::milliseconds lifetime = kObservationLifetime);
    /// What a scrape gets now. Any thread.
    [[nodiscard]] Exposition exposition() const;

private:
    QMap<QString, QString> m_labels;
    mutable std::mutex m_mutex; ///< Guards the two members below.
    Observation m_observation;
    QDeadlineTimer m_expiry;
    std::unique_ptr<common::HttpListener> m_listener;
};

} // namespace app::watch
