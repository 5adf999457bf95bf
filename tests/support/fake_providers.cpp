#include "tests/support/fake_providers.h"

#include "tests/support/fake_providers_listings.h"
#include "tests/support/loopback.h"

#include <QJsonDocument>
#include <QUrl>
#include <QUrlQuery>
#include <set>
#include <thread>
#include <unistd.h>

namespace tests {

using namespace Qt::StringLiterals;

namespace {

bool receiveMore(int fd, QByteArray& buffer) {
    char piece[4096];
    const auto got = ::recv(fd, piece, sizeof piece, 0);
    if (got > 0)
        buffer.append(piece, got);
    return got > 0;
}

/// Takes one request out of the buffer. Returns nothing when the client has left.
std::optional<FakeRequest> receiveRequest(int fd, QByteArray& buffer) {
    while (!buffer.contains("\r\n\r\n"))
        if (!receiveMore(fd, buffer) || buffer.front() < 'A') // It is TLS or Kafka's protocol.
            return std::nullopt;
    const qsizetype headSize = buffer.indexOf("\r\n\r\n") + 4;
    const auto lines = buffer.left(headSize - 4).split('\n');
    FakeRequest request{lines.first().split(' ').value(0), lines.first().split(' ').value(1)};
    for (const auto& line : lines.mid(1))
        request.headers.insert(line.left(line.indexOf(':')).toLower(), line.mid(line.indexOf(':') + 1).trimmed());
    const qsizetype bodySize = request.headers.value("content-length").toLongLong();
    while (buffer.size() < headSize + bodySize)
        if (!receiveMore(fd, buffer))
            return std::nullopt;
    request.body = buffer.mid(headSize, bodySize);
    buffer.remove(0, headSize + bodySize);
    request.json = QJsonDocument::fromJson(request.body).object();
    const QString target = QString::fromUtf8(request.target);
    request.path = target.section(u'?', 0, 0);
    for (const auto& [name, value] : QUrlQuery(target.section(u'?', 1)).queryItems(QUrl::FullyDecoded))
        request.query.insert(name, value);
    return request;
}

QByteArray responseBytes(const FakeReply& reply) {
    QByteArray body;
    if (!reply.json.isUndefined())
        body = QJsonDocument(QJsonArray{reply.json}).toJson(QJsonDocument::Compact).mid(1).chopped(1);
    QByteArrayList lines{"HTTP/1.1 " + QByteArray::number(reply.status) + " Fake", "Content-Type: application/json",
                         "Content-Length: " + QByteArray::number(body.size())};
    return (lines + reply.headers).join("\r\n") + "\r\n\r\n" + body;
}

bool fitsPattern(const QStringList& pattern, FakeRequest& request) {
    const QStringList segments = request.path.split(u'/');
    if (segments.size() != pattern.size())
        return false;
    request.named.clear();
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        if (pattern[i].startsWith(u'{'))
            request.named.insert(pattern[i].mid(1).chopped(1), QUrl::fromPercentEncoding(segments[i].toUtf8()));
        else if (pattern[i] != segments[i])
            return false;
    }
    return true;
}

bool requestContains(const FakeRequest& request, const QString& match) {
    return QString(QString::fromLatin1(request.method) + u' ' + request.path).contains(match);
}

} // namespace

struct FakeProvider::Private {
    struct Route {
        QByteArray method;
        QStringList pattern;
        Handler handler;
    };
    struct Failure {
        QString match;
        FakeReply reply;
        int times = 0;
        bool afterHandling = false;
    };

    Provider provider = Provider::Heroku;
    LoopbackPort listener = listenOnLoopback();
    std::thread acceptor;
    std::vector<std::thread> connections;

    std::recursive_mutex mutex; ///< Guards the members below.
    std::set<int> open;
    QList<Route> routes;
    QList<Failure> failures;
    QList<FakeRequest> requests;
    QString servers = u"127.0.0.1:%1"_s.arg(listener.port);
    QString prefix;
    std::optional<Certificates> certificates;
    bool expired = false;

    FakeReply handle(const FakeProvider& fake, FakeRequest& request) {
        if (auto refused = listings::checkLogin(fake, request, expired))
            return *refused;
        for (const auto& route : std::as_const(routes))
            if (route.method == request.method && fitsPattern(route.pattern, request))
                return route.handler(request);
        return fake.refusal(404, u"The requested API endpoint was not found."_s);
    }

    FakeReply replyTo(const FakeProvider& fake, FakeRequest request) {
        const std::lock_guard lock(mutex);
        if (provider == Provider::Ovh && request.path.startsWith(u"/1.0/"))
            request.path.remove(0, 4);
        requests.append(request);
        for (auto& failure : failures) {
            if (failure.times == 0 || !requestContains(request, failure.match))
                continue;
            --failure.times;
            if (failure.afterHandling)
                handle(fake, request);
            return failure.reply;
        }
        return handle(fake, request);
    }

    void serve(const FakeProvider& fake, int fd) {
        QByteArray buffer;
        while (const auto request = receiveRequest(fd, buffer)) {
            auto reply = replyTo(fake, *request);
            if (provider == Provider::Ovh && reply.status == 200 && reply.json.isUndefined())
                reply.json = QJsonValue::Null; // OVHcloud's own client rejects an empty body.
            if (reply.status == FakeReply::kClose)
                break;
            if (reply.status == FakeReply::kHang)
                continue;
            const QByteArray bytes = responseBytes(reply);
            ::send(fd, bytes.constData(), static_cast<std::size_t>(bytes.size()), MSG_NOSIGNAL);
        }
        const std::lock_guard lock(mutex);
        open.erase(fd);
        ::close(fd);
    }
};

FakeProvider::FakeProvider(Provider provider)
    : m_private(std::make_unique<Private>()) {
    m_private->provider = provider;
    listings::addRoutes(*this);
    m_private->acceptor = std::thread([this] {
        for (int fd = 0; (fd = ::accept4(m_private->listener.fd, nullptr, nullptr, SOCK_CLOEXEC)) >= 0;) {
            const auto held = lock();
            m_private->open.insert(fd);
            m_private->connections.emplace_back([this, fd] { m_private->serve(*this, fd); });
        }
    });
}

FakeProvider::~FakeProvider() {
    stop();
}

void FakeProvider::stop() {
    if (!m_private->acceptor.joinable())
        return;
    ::shutdown(m_private->listener.fd, SHUT_RDWR);
    m_private->acceptor.join();
    ::close(m_private->listener.fd);
    {
        const auto held = lock();
        for (const int fd : m_private->open)
            ::shutdown(fd, SHUT_RDWR);
    }
    for (auto& connection : m_private->connections)
        connection.join();
}

std::unique_lock<std::recursive_mutex> FakeProvider::lock() const {
    return std::unique_lock(m_private->mutex);
}

FakeProvider::Provider FakeProvider::provider() const {
    return m_private->provider;
}

QString FakeProvider::url() const {
    return u"http://127.0.0.1:%1"_s.arg(m_private->listener.port) +
           (provider() == Provider::Ovh ? u"/1.0"_s : QString());
}

models::client::ClientConfig FakeProvider::signIn() const {
    namespace names = models::providers::setting;
    models::client::ClientConfig config;
    config.set(names::kName, providerId(provider()));
    config.set(names::kUrl, url());
    if (provider() == Provider::Heroku || provider() == Provider::Aiven) {
        config.set(names::kToken, kToken);
        return config;
    }
    config.set(names::kKey, kKey);
    config.set(names::kSecret, kSecret);
    if (provider() == Provider::Ovh)
        config.set(names::kConsumerKey, kConsumerKey);
    if (provider() != Provider::Confluent)
        config.set(names::kRegion, provider() == Provider::Ovh ? u"ovh-eu"_s : u"eu-west-1"_s);
    return config;
}

models::client::ClientConfig FakeProvider::config() const {
    namespace names = models::providers::setting;
    auto config = signIn();
    config.bootstrapServers = servers();
    config.set(names::kProject, project());
    config.set(names::kCluster, cluster());
    if (!prefix().isEmpty())
        config.set(names::kPrefix, prefix());
    return config;
}

QString FakeProvider::project() const {
    switch (provider()) {
    case Provider::Ovh:
        return u"5c1e0f3a9b7d4e2f8a6c0b1d3e5f7a90"_s;
    case Provider::Confluent:
        return u"env-shop1"_s;
    case Provider::Msk:
        return {};
    default:
        return u"shop"_s;
    }
}

QString FakeProvider::cluster() const {
    switch (provider()) {
    case Provider::Aiven:
        return u"orders"_s;
    case Provider::Confluent:
        return u"lkc-orders"_s;
    case Provider::Msk:
        return u"arn:aws:kafka:eu-west-1:123456789012:cluster/orders/0b7c1d52-6e0a-4f3b-9c11-2d8e5a7f4c60-2"_s;
    default:
        return u"0b7c1d52-6e0a-4f3b-9c11-2d8e5a7f4c60"_s;
    }
}

void FakeProvider::setServers(const QString& hostAndPort) {
    const auto held = lock();
    m_private->servers = hostAndPort;
}

QString FakeProvider::servers() const {
    const auto held = lock();
    return m_private->servers;
}

void FakeProvider::setPrefix(const QString& prefix) {
    const auto held = lock();
    m_private->prefix = prefix;
}

QString FakeProvider::prefix() const {
    const auto held = lock();
    return m_private->prefix;
}

void FakeProvider::setCertificates(const Certificates& certificates) {
    const auto held = lock();
    m_private->certificates = certificates;
}

FakeProvider::Certificates FakeProvider::certificates() const {
    const auto held = lock();
    return m_private->certificates ? *m_private->certificates : listings::generatedCertificates();
}

void FakeProvider::route(const char* method, const char* pattern, Handler handler) {
    const auto held = lock();
    m_private->routes.prepend({method, QString::fromLatin1(pattern).split(u'/'), std::move(handler)});
}

FakeReply FakeProvider::refusal(int status, const QString& message) const {
    QJsonObject body{{u"message"_s, message}};
    switch (provider()) {
    case Provider::Heroku:
        body.insert(u"id"_s,
                    QMap<int, QString>{
                        {401, u"unauthorized"_s}, {403, u"forbidden"_s}, {404, u"not_found"_s}, {429, u"rate_limit"_s}}
                        .value(status, u"bad_request"_s));
        break;
    case Provider::Aiven:
        body.insert(u"errors"_s, QJsonArray{QJsonObject{{u"message"_s, message}, {u"status"_s, status}}});
        break;
    case Provider::Confluent:
        body = {{u"errors"_s, QJsonArray{QJsonObject{{u"status"_s, QString::number(status)}, {u"detail"_s, message}}}}};
        break;
    case Provider::Ovh:
        if (status == 403)
            body.insert(u"errorCode"_s, u"NOT_GRANTED_CALL"_s);
        break;
    case Provider::Msk:
        break;
    }
    return {status, body};
}

void FakeProvider::failNext(const QString& match, const FakeReply& reply, int times, bool afterHandling) {
    const auto held = lock();
    m_private->failures.append({match, reply, times, afterHandling});
}

void FakeProvider::expireLogin() {
    const auto held = lock();
    m_private->expired = true;
}

QList<FakeRequest> FakeProvider::requests(const QString& match) const {
    const auto held = lock();
    auto found = m_private->requests;
    found.removeIf([&match](const FakeRequest& request) { return !requestContains(request, match); });
    return found;
}

} // namespace tests
