// TLS, routes and OAuth are tested through their users, in tests/models/registry and tests/models/tokens.
#include "models/client/endpoint_settings.h"
#include "models/http/client.h"
#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <poll.h>
#include <sys/eventfd.h>

using namespace models;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using tests::HttpServer;

class HttpClientTest : public QObject {
    Q_OBJECT
    static http::Limits within(std::chrono::milliseconds time = 30s) {
        return {std::chrono::steady_clock::now() + time};
    }
    static QString urlOf(const HttpServer& server) { return QString::fromStdString(server.url()); }
    static std::string echo(const std::string& request) { return HttpServer::reply(200, request); }

private slots:
    void aRequestKeepsNothingOfThePreviousOne() {
        const HttpServer server(echo);
        http::Client client({.user = u"me"_s, .password = u"pw"_s, .headers = {"X-Test: 1"}});
        const auto put = client.send({urlOf(server), "PUT", "first-body"}, within());
        QVERIFY(put && put->body.startsWith("PUT ") && put->body.endsWith("first-body"));
        const auto get = client.send({urlOf(server)}, within());
        QVERIFY(get && get->body.startsWith("GET ") && !get->body.contains("first-body"));
        QVERIFY(get->body.contains("X-Test: 1") && get->body.contains("Basic " + QByteArray("me:pw").toBase64()));
    }

    /// The server reads a second request on its first connection, and closes that without an answer.
    void aChangeIsNeverSentTwice() {
        const auto [listener, port] = tests::listenOnLoopback();
        std::atomic<int> changes = 0;
        std::jthread server([listener, &changes] {
            for (int fd = 0; (fd = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0; ::close(fd)) {
                std::array<char, 4096> request{};
                pollfd next[] = {{fd, POLLIN, 0}, {listener, POLLIN, 0}};
                while (::poll(next, 2, -1) > 0 && next[0].revents != 0 && ::recv(fd, request.data(), 4096, 0) > 0) {
                    if (request[0] == 'P') {
                        ++changes;
                        break;
                    }
                    const std::string_view answer = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
                    ::send(fd, answer.data(), answer.size(), MSG_NOSIGNAL);
                }
            }
        });
        const QString url = u"http://127.0.0.1:%1/"_s.arg(port);
        http::Client client({});
        const bool wasRead = client.send({url}, within()).has_value();
        const bool wasAnswered = client.send({url, "POST"}, within()).has_value();
        ::shutdown(listener, SHUT_RDWR);
        server.join();
        ::close(listener);
        QVERIFY(wasRead && !wasAnswered);
        QCOMPARE(changes.load(), 1);
    }

    void aRedirectIsReportedAndNotFollowed() {
        const HttpServer other(echo);
        const HttpServer server([&other](const std::string&) {
            return "HTTP/1.1 307 Moved\r\nLocation: " + other.url() + "\r\nRetry-After: 7\r\nContent-Length: 0\r\n\r\n";
        });
        const auto response = http::Client({.token = u"secret"_s}).send({urlOf(server)}, within());
        QVERIFY(response && response->status == 307 && response->retryAfter == 7s);
        QCOMPARE(response->redirect, urlOf(other));
        QCOMPARE(other.requests.load(), 0);
    }

    void aResponseOverTheLimitIsRefused() {
        const HttpServer server([](const std::string&) { return HttpServer::reply(200, std::string(1000, 'x')); });
        http::Client client({});
        auto limits = within();
        limits.responseBytesMax = 999;
        const auto refused = client.send({urlOf(server)}, limits);
        QVERIFY(!refused && refused.error().code == ErrorCode::Corrupt);
        limits.responseBytesMax = 1000;
        const auto whole = client.send({urlOf(server)}, limits);
        QVERIFY(whole && whole->body.size() == 1000);
    }

    void aSilentServerEndsInATimeoutThatNamesOnlyTheHost() {
        const HttpServer server([](const std::string&) { return std::string(); });
        const auto response = http::Client({}).send({urlOf(server)}, within(50ms));
        QVERIFY(!response && response.error().code == ErrorCode::TimedOut);
        QCOMPARE(response.error().what, u"127.0.0.1"_s);
    }

    void aRequestCanBeCancelled() {
        auto limits = within();
        limits.cancelFd = ::eventfd(0, EFD_CLOEXEC);
        const auto closeIt = qScopeGuard([fd = limits.cancelFd] { ::close(fd); });
        const HttpServer server([fd = limits.cancelFd](const std::string&) {
            ::eventfd_write(fd, 1);
            return std::string();
        });
        const auto response = http::Client({}).send({urlOf(server)}, limits);
        QVERIFY(!response && response.error().code == ErrorCode::Cancelled);
    }

    void aRejectedTokenIsRenewedOnce() {
        const HttpServer server([](const std::string& request) { return HttpServer::reply(401, request); });
        QByteArrayList rejections;
        const auto fetch = [&rejections](const http::Limits&, const QByteArray& rejected) -> Result<QByteArray> {
            rejections.append(rejected);
            return "token" + QByteArray::number(rejections.size());
        };
        const auto response = http::Client({.fetchToken = fetch}).send({urlOf(server)}, within());
        QVERIFY(response && response->status == 401 && response->body.contains("Bearer token2"));
        QCOMPARE(rejections, (QByteArrayList{"", "token1"}));
    }

    void confidentialRequestsNeedASafeUrl() {
        const HttpServer server(echo);
        http::Client client({.confidential = true});
        QVERIFY(client.send({urlOf(server)}, within()));
        const auto refused = client.send({urlOf(server).replace(u"http:"_s, u"ftp:"_s)}, within());
        QVERIFY(!refused && refused.error().code == ErrorCode::Invalid);
        QVERIFY(!http::isSafeUrl(u"http://example.org/"_s));
        QCOMPARE(server.requests.load(), 1);
    }

    void anotherServiceNeedsOnlyAPrefix() {
        const HttpServer server(echo);
        constexpr client::Service kOther{QLatin1String("other.")};
        client::ClientConfig config;
        config.set(u"basic.auth.user.info"_s, u"registry:secret"_s);
        config.set(u"bearer.auth.token"_s, u"registry-token"_s);
        QVERIFY(client::endpointOf(config, kOther).isEmpty());
        config.set(u"other.url"_s, urlOf(server) + u'/');
        QVERIFY(!client::endpointOf(config, kOther).hasLogin());

        config.set(u"other.basic.auth.user.info"_s, u"own:pw"_s);
        const auto endpoint = client::endpointOf(config, kOther);
        QCOMPARE(endpoint.urls, QStringList{urlOf(server)});
        const auto response = http::Client(endpoint).send({endpoint.urls.first()}, within());
        QVERIFY(response && response->body.contains("Basic " + QByteArray("own:pw").toBase64()));
    }
};

SAMSA_TEST(HttpClientTest)
#include "client_test.moc"
