#pragma once
// The connection to a schema registry that Registry and SubjectClient send their requests through. It fails over
// between the configured addresses, repeats a request while the registry is busy, and words the failures that all
// requests share. One thread at a time.

#include "models/http/client.h"
#include "models/registry/registry_config.h"

namespace models::registry {

class RegistryConnection {
public:
    using Clock = std::chrono::steady_clock;
    struct Request {
        QString url = {}; ///< appended to the registry's address, unless it is an address itself
        const char* method = "GET";
        QByteArray body = {};
        /// A change may have been applied even if it failed, so it is only repeated after HTTP 429.
        bool isChange = false;
    };

    /// Reads certificate files. `cancelFd` becomes readable to end a request or a wait. The wait before a repetition
    /// starts at `firstRetry` and doubles, unless the registry names one in Retry-After.
    RegistryConnection(const client::ClientConfig& connection, std::chrono::milliseconds answerTimeout,
                       std::chrono::milliseconds firstRetry, int cancelFd);

    /// Returns the last response, whatever its status. The `why` of an error is a translated sentence.
    Result<http::Response> send(const Request& request, Clock::time_point deadline);
    /// Explains a response that does not answer the request: a redirect, a refusal, or a busy or failing registry.
    /// `what` names what was asked for.
    [[nodiscard]] std::optional<Error> failureOf(const http::Response& response, const QString& what) const;
    [[nodiscard]] Error notARegistry(const http::Response& response, const QString& what) const;

    [[nodiscard]] bool isConfigured() const { return !m_http.endpoint().isEmpty(); }
    /// The address that answered last.
    [[nodiscard]] QString address() const { return m_http.endpoint().urls.value(m_current); }
    [[nodiscard]] QString host() const;
    /// Apicurio's address without the path of its Confluent-compatible API. Empty for other registries.
    [[nodiscard]] QString apicurioAddress() const;

private:
    Result<http::Response> sendToAnyAddress(const Request& request, Clock::time_point deadline);

    const std::chrono::milliseconds m_answerTimeout, m_firstRetry;
    const int m_cancelFd;
    http::Client m_http;
    qsizetype m_current = 0;
};

} // namespace models::registry
