#pragma once
// Reads the settings of topics from a connection's provider, for pages. Thread-safe.

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <mutex>

namespace models::providers {

class RestAdmin;

class TopicSettingsReader {
public:
    /// It does nothing until the first read.
    explicit TopicSettingsReader(client::ClientConfig config)
        : m_config(std::move(config)) {}

    [[nodiscard]] const client::ClientConfig& config() const { return m_config; }
    /// Blocks. The answer may be a few seconds old, unless this process has changed something since.
    Result<QList<client::ConfigEntry>> read(const QString& topic);
    void cancel();

private:
    const client::ClientConfig m_config;
    std::mutex m_mutex; ///< Guards the members below.
    std::shared_ptr<RestAdmin> m_admin;
    bool m_cancelled = false;
};

} // namespace models::providers
