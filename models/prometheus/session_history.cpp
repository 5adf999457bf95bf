#include "models/prometheus/session_history.h"

#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/read_measure.h"
#include "models/series/trace_loader.h"
#include "models/session/cluster_session.h"

namespace models::prometheus {
namespace {

class SessionHistory : public series::OutsideHistory {
public:
    explicit SessionHistory(session::ClusterSession* session)
        : OutsideHistory(session->metrics())
        , m_session(session) {}

    quint64 generation() override {
        const auto& config = m_session->config().client;
        if (!isConfigured(config))
            return 0;
        if (config != m_config) {
            m_config = config;
            ++m_generation;
        }
        return m_generation;
    }

    /// Samsa's bytes are growth on disk, which is not what brokers count as bytes in, so they get no history.
    /// Neither do a group's rates and its time behind, which no known exporter measures as Samsa does.
    [[nodiscard]] series::TraceReader readerOf(const QList<series::SeriesKey>& keys) const override {
        const auto quantity = keys.first().quantity;
        if (quantity != series::Quantity::MessagesPerSecond && quantity != series::Quantity::Lag)
            return {};
        Question question{quantity == series::Quantity::Lag ? Measure::Lag : Measure::MessagesIn, keys.first().scope};
        if (!scopesOf(question.measure).contains(question.scope))
            return {};
        for (const auto& key : keys)
            question.names.append(key.entity);
        return prometheus::readerOf(m_config, question);
    }

private:
    const session::ClusterSession* m_session;
    client::ClientConfig m_config;
    quint64 m_generation = 0;
};

} // namespace

void attachHistory(session::ClusterSession* session) {
    new SessionHistory(session); // The session's store owns it.
}

} // namespace models::prometheus
