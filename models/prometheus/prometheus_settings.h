#pragma once
// The Prometheus server that watches a connection's cluster. Its settings are "prometheus.url", the other names of
// models/client/endpoint_settings.h after the same prefix, and "prometheus.selector".

#include "models/client/client_config.h"

namespace models::prometheus {

inline constexpr QLatin1String kUrlSetting("prometheus.url");
/// Label matchers that pick this cluster's series from a server that holds several clusters, such as
/// namespace="kafka",strimzi_io_cluster="prod". It may be empty.
inline constexpr QLatin1String kSelectorSetting("prometheus.selector");

/// Whether the connection names a server. It touches neither a file nor the network.
bool isConfigured(const client::ClientConfig& config);

/// Returns the matchers as PromQL writes them between braces. It accepts them with or without the braces, and values
/// without quotes, as in job=kafka. An empty text is valid. The error's `why` is a translated sentence.
Result<QString> parseSelector(const QString& text);

struct ServerReport {
    /// False if the server answers but the charts cannot use it, because it has no metrics of Kafka or because the
    /// selector matches several clusters.
    bool usable = false;
    QString seen = {}; ///< A translated sentence.
    QString next = {}; ///< What to do if it is not usable.
};

/// Asks the server what it has about this cluster. It blocks, for about ten seconds at most. The error's code is
/// AuthenticationFailed, NotAuthorized or TlsFailed where one of them applies.
Result<ServerReport> testServer(const client::ClientConfig& config);

} // namespace models::prometheus
