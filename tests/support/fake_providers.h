#pragma once
// A stand-in for a provider's REST API on loopback, built from its documentation. It checks the login as the provider
// does, words its errors like the provider, and serves the routes with which clusters are listed and connections are
// made (fake_providers_listings.cpp). A subclass adds the routes that change a cluster:
//
//     FakeAiven::FakeAiven() : FakeProvider(Provider::Aiven) {
//         route("GET", "/v1/project/{project}/service/{service}/topic", [this](const FakeRequest&) { ... });
//     }
//     FakeAiven::~FakeAiven() { stop(); }

#include "models/providers/account.h"

#include <QJsonArray>
#include <QJsonObject>
#include <functional>
#include <memory>
#include <mutex>

namespace tests {

struct FakeRequest {
    QByteArray method;
    QByteArray target = {};                    ///< The path and the query, as they were sent.
    QString path = {};                         ///< Still percent-encoded, and without OVHcloud's "/1.0".
    QMap<QString, QString> query = {};         ///< Decoded.
    QMap<QByteArray, QByteArray> headers = {}; ///< By their names in lower case.
    QByteArray body = {};
    QJsonObject json = {};             ///< The body, if it is an object.
    QMap<QString, QString> named = {}; ///< The decoded segments that the route's pattern has in braces.
};

struct FakeReply {
    static constexpr int kHang = -1;  ///< A status: nothing is sent until the client leaves.
    static constexpr int kClose = -2; ///< A status: the connection is closed without a response.
    int status = 200;
    QJsonValue json = QJsonValue::Undefined; ///< Undefined sends an empty body.
    QByteArrayList headers = {};             ///< "Retry-After: 1"
};

class FakeProvider {
public:
    using Provider = models::providers::Provider;
    using Handler = std::function<FakeReply(const FakeRequest&)>;

    /// The logins that it accepts.
    static constexpr QLatin1String kToken{"fake-token-4711"};
    static constexpr QLatin1String kKey{"FAKEKEY"};
    static constexpr QLatin1String kSecret{"fake-secret-0815"};
    static constexpr QLatin1String kConsumerKey{"fake-consumer-2342"};

    explicit FakeProvider(Provider provider);
    virtual ~FakeProvider();
    FakeProvider(const FakeProvider&) = delete;
    FakeProvider& operator=(const FakeProvider&) = delete;

    [[nodiscard]] Provider provider() const;
    /// The value of provider.url. At Heroku it serves both APIs; at OVHcloud it ends in "/1.0".
    [[nodiscard]] QString url() const;
    /// The provider.* settings that sign in.
    [[nodiscard]] models::client::ClientConfig signIn() const;
    /// The same with provider.project and provider.cluster of the main cluster, and with servers().
    [[nodiscard]] models::client::ClientConfig config() const;
    /// The IDs of the main cluster, whose name is "orders". Heroku's app and Aiven's project are "shop".
    [[nodiscard]] QString project() const;
    [[nodiscard]] QString cluster() const;

    /// The bootstrap server that the listings report, such as that of a test's broker. The default is "127.0.0.1:9".
    void setServers(const QString& hostAndPort);
    [[nodiscard]] QString servers() const;
    /// Heroku's KAFKA_PREFIX, which is empty by default.
    void setPrefix(const QString& prefix);
    [[nodiscard]] QString prefix() const;
    /// The PEM texts that the listings hand out. By default they are generated.
    struct Certificates {
        QString authority;
        QString certificate;
        QString key;
    };
    void setCertificates(const Certificates& certificates);
    [[nodiscard]] Certificates certificates() const;

    /// Adds a route, which takes precedence over older ones. Handlers run one at a time, after the login was checked.
    /// A request whose {project}, {app}, {service} or {cluster} is unknown still reaches the handler.
    void route(const char* method, const char* pattern, Handler handler);
    /// An error with the body that this provider would send.
    [[nodiscard]] FakeReply refusal(int status, const QString& message) const;
    /// Sends `reply` to the next `times` requests whose "METHOD path" contains `match`. With `afterHandling`, the
    /// request takes effect first, as if its response had been lost.
    void failNext(const QString& match, const FakeReply& reply, int times = 1, bool afterHandling = false);
    /// From now on, every login is refused as expired.
    void expireLogin();
    /// All requests, oldest first, whose "METHOD path" contains `match`.
    [[nodiscard]] QList<FakeRequest> requests(const QString& match = {}) const;

    /// Aiven's object "service" of the main cluster, for a subclass whose route adds its own "users" and "acl".
    [[nodiscard]] QJsonObject aivenService(bool withSecrets) const;

protected:
    /// Held while a handler runs. A subclass takes it in its own accessors. It is recursive.
    [[nodiscard]] std::unique_lock<std::recursive_mutex> lock() const;
    /// Ends the server's threads. The destructor of a subclass calls it first.
    void stop();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace tests
