#pragma once
// Where each provider's API is, and how a request to it is authenticated. Only RestClient uses it. Thread-safe.

#include "models/http/client.h"
#include "models/providers/account.h"
#include "models/tokens/aws_credentials.h"
#include "models/tokens/token_source.h"

namespace models::providers {

class ApiLogin {
public:
    /// Checks the settings, and sends nothing. The errors are those of RestClient::open().
    static Result<std::shared_ptr<ApiLogin>> of(const client::ClientConfig& config);

    [[nodiscard]] Provider provider() const { return m_provider; }
    [[nodiscard]] QString urlOf(const QString& path) const;
    /// The header lines that authenticate the request. It may first fetch a token, credentials or the server's time.
    Result<QByteArrayList> headersFor(const http::Request& request, const http::Limits& limits);
    /// Forgets the token or the server's time if the response blames it. Returns whether another attempt may succeed.
    bool renewAfter(const http::Response& response);
    /// Replaces the secrets that a provider may have quoted.
    [[nodiscard]] QString withoutSecrets(QString text) const;

private:
    ApiLogin(Provider provider, client::ClientConfig config);
    Result<void> locate();
    Result<QByteArrayList> signForOvh(const http::Request& request, const http::Limits& limits);
    Result<QByteArrayList> signForAws(const http::Request& request, const http::Limits& limits);
    [[nodiscard]] QByteArray value(QLatin1String name) const { return valueOf(m_config, name).toUtf8(); }

    const Provider m_provider;
    const client::ClientConfig m_config;
    QString m_url;
    QString m_dataUrl;
    std::unique_ptr<tokens::TokenSource> m_oauth;

    mutable std::mutex m_mutex;          ///< Guards the members below. It is never held during a request.
    std::optional<qint64> m_clockOffset; ///< By how many seconds OVHcloud's clock is ahead of ours.
    tokens::Token m_token;
    tokens::AwsCredentials m_aws;
};

} // namespace models::providers
