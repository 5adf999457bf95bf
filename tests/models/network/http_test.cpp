// libcurl over a route, as httpProxy says.
#include "models/network/dial.h"

#include "models/http/client.h"
#include "tests/models/network/fake_ssh.h"
#include "tests/support/http_server.h"
#include "tests/support/socks_server.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <curl/curl.h>

using namespace models::network;
using tests::HttpServer;

class HttpTest : public QObject {
    Q_OBJECT

    /// "hello", or what went wrong.
    static QByteArray fetched(const Route& route) {
        const auto proxy = httpProxy(route, std::chrono::steady_clock::now() + std::chrono::minutes(1));
        if (!proxy)
            return proxy.error().toString().toUtf8();
        const std::unique_ptr<CURL, decltype(&::curl_easy_cleanup)> easy(::curl_easy_init(), ::curl_easy_cleanup);
        QByteArray body;
        char reason[CURL_ERROR_SIZE] = "";
        ::curl_easy_setopt(easy.get(), CURLOPT_URL, "http://registry.far:8081/subjects");
        ::curl_easy_setopt(easy.get(), CURLOPT_PROXY, proxy->url.constData());
        ::curl_easy_setopt(easy.get(), CURLOPT_NOPROXY, "");
        ::curl_easy_setopt(easy.get(), CURLOPT_PROXYUSERNAME, proxy->user.constData());
        ::curl_easy_setopt(easy.get(), CURLOPT_PROXYPASSWORD, proxy->password.constData());
        ::curl_easy_setopt(easy.get(), CURLOPT_ERRORBUFFER, reason);
        ::curl_easy_setopt(easy.get(), CURLOPT_WRITEDATA, &body);
        ::curl_easy_setopt(
            easy.get(), CURLOPT_WRITEFUNCTION, +[](char* data, std::size_t, std::size_t count, void* to) {
                static_cast<QByteArray*>(to)->append(data, static_cast<qsizetype>(count));
                return count;
            });
        return ::curl_easy_perform(easy.get()) == CURLE_OK ? body : QByteArray(reason);
    }

private slots:
    void throughAProxy() {
        HttpServer server([](const std::string&) { return HttpServer::reply(200, "hello"); });
        tests::SocksServer proxy;
        proxy.user = "me";
        proxy.password = "p:@ss";
        proxy.names = {{"registry.far", server.port()}};
        const auto text = QStringLiteral("socks5://me:p%3A%40ss@127.0.0.1:") + QString::number(proxy.port());
        QCOMPARE(fetched(Route::parse(text).value()), QByteArray("hello"));
        QCOMPARE(proxy.asked(), (std::vector<std::string>{"registry.far:8081"}));
    }

    void throughSsh() {
        HttpServer server([](const std::string&) { return HttpServer::reply(200, "hello"); });
        const tests::FakeSsh ssh("registry.far=" + QByteArray::number(server.port()));
        QCOMPARE(fetched(Route::parse(QStringLiteral("ssh://works")).value()), QByteArray("hello"));
        QCOMPARE(ssh.calls().size(), 1);

        // The client has to keep ssh's socket open until libcurl has connected to it.
        models::http::Client client({.route = Route::parse(QStringLiteral("ssh://works")).value()});
        const auto response = client.send({QStringLiteral("http://registry.far:8081/subjects")},
                                          {std::chrono::steady_clock::now() + std::chrono::minutes(1)});
        QCOMPARE(response ? response->body : response.error().toString().toUtf8(), QByteArray("hello"));
    }
};

SAMSA_TEST(HttpTest)
#include "http_test.moc"
