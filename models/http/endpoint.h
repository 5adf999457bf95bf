#pragma once
// How to reach an HTTP service. models/client/endpoint_settings.h reads one from the settings of a connection.

#include "models/network/route.h"

#include <QByteArrayList>
#include <QStringList>
#include <chrono>
#include <functional>

namespace models::http {

struct Limits {
    std::chrono::steady_clock::time_point deadline;
    int cancelFd = -1; ///< The request ends as soon as this descriptor is readable.
    qsizetype responseBytesMax = 256 << 10;
};

/// Certificate authorities that are trusted in addition to the system's.
struct Authorities {
    QByteArray pem = {};
    QString directory = {}; ///< It holds certificates under OpenSSL's hashed names.
};

struct Tls {
    Authorities authorities = {};
    QByteArray certificate = {}; ///< The client's certificate, in PEM.
    QByteArray key = {};
    QString keyPassword = {};
    bool checkHostName = true;
    QString problem = {}; ///< Why one of the files could not be read. Requests over TLS then fail with this reason.
};

/// Returns a bearer token. If `rejected` is not empty, the service has just refused that token.
using FetchToken = std::function<Result<QByteArray>(const Limits& limits, const QByteArray& rejected)>;

struct Endpoint {
    QStringList urls = {}; ///< The service's addresses, without a final slash.
    /// The first of `fetchToken`, `token` and `user` that is set is the login.
    FetchToken fetchToken = {};
    QString token = {};
    QString user = {};
    QString password = {};
    QByteArrayList headers = {}; ///< Valid "Name: value" lines that go with every request.
    Tls tls = {};
    network::Route route = {}; ///< A direct route uses the environment's proxy settings.
    /// Refuses plain HTTP unless it goes to this computer, and then uses neither the route nor a proxy.
    bool confidential = false;

    [[nodiscard]] bool isEmpty() const { return urls.isEmpty(); }
    [[nodiscard]] bool hasLogin() const { return fetchToken || !token.isEmpty() || !user.isEmpty(); }
};

/// Whether this is a valid http:// or https:// URL.
bool isUrl(const QString& url);
/// One spelling of an address: without a login, a query, the default port or a final slash.
QString plainUrl(const QString& url);
/// Whether nobody else can read what is sent there: it uses HTTPS, or HTTP to this computer.
bool isSafeUrl(const QString& url);

} // namespace models::http
