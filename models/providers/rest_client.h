#pragma once
// Calls a provider's REST API with the provider.* settings of a connection. It logs in, retries, pages and turns
// refusals into errors that say what to do. All calls block. Thread-safe.
//
//     auto rest = TRY(RestClient::open(config));
//     const auto topics = TRY(rest->call({.path = rest->clusterPath() + u"/topic"_s, .what = tr("list topics")}));
//
// The login goes only to the API's own address: redirects are not followed, and neither are links to other hosts.
// No error contains a secret.

#include "models/client/approved_plan.h"
#include "models/providers/account.h"

#include <QByteArrayList>
#include <QJsonArray>
#include <QJsonObject>
#include <chrono>
#include <memory>

namespace models::providers {

/// Percent-encodes a name so that it is one segment of a path, or one value of a query.
QString encoded(const QString& name);

/// Anything but a GET needs a permit.
struct Method {
    Method() = default;
    Method(const client::ApprovedPlan&, const char* verb)
        : name(verb) {}
    const char* const name = "GET";
};

struct Call {
    Method method = {};
    /// Percent-encoded, with its query. It follows the API's address, which ends in "/1.0" only at OVHcloud:
    /// "/apps/a/config-vars", "/v1/project", "/cloud/project". At Heroku, "/data/..." goes to the Data API.
    QString path;
    QJsonValue body = QJsonValue::Undefined; ///< An object or an array.
    QString what = {};                       ///< The `what` of errors: "create topic orders".
    /// Whether sending it twice does no harm. A GET always counts as repeatable. Other calls are sent again only
    /// after a response which proves that nothing was done, such as 429. If their outcome is unknown, the error says
    /// so.
    bool repeatable = false;
    QByteArrayList headers = {}; ///< Further "Name: value" lines.
};

struct Reply {
    int status = 0;
    QJsonValue json = {}; ///< Null if the body is empty, or is not JSON in a refusal.
    QString message = {}; ///< The provider's own words in a refusal, shortened and without secrets.
    std::chrono::seconds retryAfter{0};
    QByteArray nextRange = {}; ///< Heroku's Next-Range header.
    [[nodiscard]] bool ok() const { return status >= 200 && status < 300; }
};

struct Timing {
    std::chrono::milliseconds call{60'000};    ///< For one call, with its retries.
    std::chrono::milliseconds attempt{30'000}; ///< For one request.
    std::chrono::milliseconds firstRetry{250}; ///< It doubles each time, unless Retry-After asks for more.
    int attemptsMax = 5;
};

class RestClient {
public:
    /// Sends nothing. Unsupported if the settings name no provider, AuthenticationFailed if they have no login, and
    /// Invalid if an address or region cannot be used.
    static Result<std::shared_ptr<RestClient>> open(const client::ClientConfig& config, Timing timing = {});
    ~RestClient();
    RestClient(const RestClient&) = delete;
    RestClient& operator=(const RestClient&) = delete;

    [[nodiscard]] Provider provider() const;
    /// Where the connection's cluster is: "/data/kafka/v0/clusters/ID" at Heroku, "/v1/project/P/service/S" at Aiven,
    /// and "/cloud/project/P/database/kafka/ID" at OVHcloud.
    [[nodiscard]] QString clusterPath() const;
    /// The address to which a path is sent, for a plan's equivalent command.
    [[nodiscard]] QString urlOf(const QString& path) const;

    /// Returns the body of a 2xx response, and errorOf() any other.
    Result<QJsonValue> call(const Call& call);
    /// Returns the last response whatever its status. It retries after 429, and repeatable calls also after 500, 502,
    /// 503, 504 and network failures. 501, which Aiven sends while it creates a topic, is left to the caller.
    Result<Reply> send(const Call& call);
    /// 401 is AuthenticationFailed, 403 NotAuthorized (or AuthenticationFailed if the login has expired), 404 and 410
    /// NotFound, 409 AlreadyExists, 400 and 422 Invalid, 429 Busy, 501 Unsupported, other 5xx Unreachable, and the rest
    /// Refused.
    [[nodiscard]] Error errorOf(const Call& call, const Reply& reply) const;
    /// Reads all pages of a list. `member` names the array in each page, or is empty if the page is the array.
    /// Corrupt if it is missing: a list is never silently empty or cut short.
    Result<QJsonArray> list(const Call& call, const QString& member = {});

    /// Waits between two polls. Cancelled as soon as cancel() is called.
    Result<void> pause(std::chrono::milliseconds time);
    /// Ends all calls that are waiting, and makes later ones fail.
    void cancel();

private:
    struct Private;
    explicit RestClient(std::unique_ptr<Private> state);
    const std::unique_ptr<Private> m_private;
};

} // namespace models::providers
