// What the registry client asks for, and what it does with a registry that is busy, refuses, redirects or pages.
#include "models/registry/registry.h"
#include "models/registry/subject_catalog.h"
#include "models/registry/subject_client.h"
#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>
#include <QUrl>
#include <QUrlQuery>

using namespace models;
using namespace models::registry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using tests::HttpServer;

namespace {

const Timeouts kQuickRetries{.answer = 60s, .schema = 60s, .afterFailure = 600s, .firstRetry = 1ms};

QUrl targetOf(const std::string& request) {
    return QUrl(QString::fromStdString(request).section(u' ', 1, 1));
}
QString parameter(const QUrl& target, const QString& name) {
    return QUrlQuery(target).queryItemValue(name, QUrl::FullyDecoded);
}
std::string withHeader(std::string reply, const std::string& header) {
    return reply.insert(reply.find("\r\n"), "\r\n" + header);
}
std::string notFound() {
    return HttpServer::reply(404, R"({"error_code":40403})");
}

/// Replies with an Avro record that has one field. If `type` is not "int", it is referenced under a subject of its
/// name.
std::string recordReply(const QString& name, const QString& field, const QString& type = u"int"_s,
                        const QString& subject = {}) {
    const QJsonObject record{{u"type"_s, u"record"_s},
                             {u"name"_s, name},
                             {u"fields"_s, QJsonArray{QJsonObject{{u"name"_s, field}, {u"type"_s, type}}}}};
    QJsonObject reply{{u"schema"_s, QString::fromUtf8(QJsonDocument(record).toJson())}};
    if (type != u"int")
        reply[u"references"_s] = QJsonArray{QJsonObject{{u"name"_s, type}, {u"subject"_s, type}, {u"version"_s, 1}}};
    if (!subject.isEmpty())
        reply[u"subject"_s] = subject;
    return HttpServer::reply(200, QJsonDocument(reply).toJson().toStdString());
}

client::ClientConfig connectionTo(const HttpServer& server, const QString& path = {}) {
    client::ClientConfig config;
    config.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(server.port()) + path);
    config.set(u"basic.auth.user.info"_s, u"app:sesame"_s);
    return config;
}

serdes::Lookup fetch(Registry& registry, int number) {
    return registry.find({.kind = serdes::SchemaId::Kind::Number, .number = number}, serdes::SchemaSource::Wait::Yes);
}

/// Decodes the number 7 under schema ID 1.
std::string decoded(const std::shared_ptr<Registry>& registry, const QString& topic, bool isKey = false) {
    std::string json;
    serdes::Decoder({}, registry, topic)
        .write({std::string_view("\0\0\0\0\1\x0e", 6), isKey}, json, false, serdes::SchemaSource::Wait::Yes);
    return json;
}

} // namespace

class RequestsTest : public QObject {
    Q_OBJECT
private slots:
    void theCatalogNoticesOtherClientsAndAFailedRegistry() {
        std::atomic<bool> hasSubject{false}, fails{false};
        const HttpServer server([&](const std::string& request) {
            if (fails)
                return HttpServer::reply(400, "{}");
            if (targetOf(request).path() != u"/subjects")
                return notFound();
            return HttpServer::reply(200, hasSubject ? R"(["a"])" : "[]");
        });
        SubjectCatalog catalog;
        catalog.open(connectionTo(server));
        QTRY_COMPARE(catalog.state(), SubjectCatalog::State::Known);
        hasSubject = true;
        catalog.checkForChanges();
        QTRY_COMPARE(catalog.subjects().size(), 1);
        fails = true;
        catalog.checkForChanges();
        QTRY_VERIFY(catalog.isStale());
        QCOMPARE(catalog.state(), SubjectCatalog::State::Known);
    }

    void anIdIsCachedPerSubject() {
        const HttpServer server([](const std::string& request) {
            const QString subject = parameter(targetOf(request), u"subject"_s);
            if (subject == u"strict-value")
                return notFound();
            return recordReply(u"A"_s, subject == u"orders-value" ? u"total"_s
                                       : subject == u"orders-key" ? u"id"_s
                                                                  : u"cents"_s);
        });
        const auto registry = std::make_shared<Registry>(connectionTo(server), kQuickRetries);
        for (int round = 0; round < 2; ++round) {
            QCOMPARE(decoded(registry, u"payments"_s), R"({"cents":7})");
            QCOMPARE(decoded(registry, u"orders"_s), R"({"total":7})");
            QCOMPARE(decoded(registry, u"orders"_s, true), R"({"id":7})");
        }
        QCOMPARE(server.requests.load(), 3);
        QCOMPARE(decoded(registry, u"strict"_s), R"({"cents":7})");
    }

    void referencesAreInTheirParentsContext_data() {
        QTest::addColumn<QString>("subject");
        QTest::newRow("the reply names the subject") << u":.staging:orders-value"_s;
        QTest::newRow("it does not") << QString();
    }
    void referencesAreInTheirParentsContext() {
        QFETCH(QString, subject);
        const HttpServer server([&](const std::string& request) {
            const QString path = targetOf(request).path();
            if (path == u"/schemas/ids/1")
                return recordReply(u"Order"_s, u"line"_s, u"Line"_s, subject);
            if (path == u"/schemas/ids/1/versions")
                return HttpServer::reply(200, R"([{"subject":":.staging:orders-value","version":1}])");
            if (path == u"/subjects/:.staging:Line/versions/1")
                return recordReply(u"Line"_s, u"price"_s, u"Price"_s);
            return path == u"/subjects/:.staging:Price/versions/1" ? recordReply(u"Price"_s, u"cents"_s) : notFound();
        });
        QCOMPARE(decoded(std::make_shared<Registry>(connectionTo(server), kQuickRetries), u"orders"_s),
                 R"({"line":{"price":{"cents":7}}})");
    }

    void aBusyRegistryIsAskedAgain_data() {
        QTest::addColumn<int>("status");
        for (const int status : {408, 429, 500, 502, 503, 504})
            QTest::addRow("%d", status) << status;
    }
    void aBusyRegistryIsAskedAgain() {
        QFETCH(int, status);
        std::atomic<int> failures{3};
        const HttpServer server([&](const std::string&) {
            return failures-- > 0 ? HttpServer::reply(status, "<html>") : recordReply(u"A"_s, u"a"_s);
        });
        Registry registry(connectionTo(server), kQuickRetries);
        QVERIFY(fetch(registry, 1).schema);
        failures = 3;
        QVERIFY(SubjectClient(connectionTo(server), 60s, 1ms).version(u"a"_s, 1, false));
        failures = 100;
        const QString problem = fetch(registry, 2).problem;
        QVERIFY2(problem.contains(u"HTTP %1"_s.arg(status)) && !problem.contains(u"not a schema registry"),
                 qPrintable(problem));
        QCOMPARE(server.requests.load(), 12);
        failures = 0; // a server error may concern one schema, but a busy registry is left alone for a while
        QCOMPARE(fetch(registry, 3).schema != nullptr, status == 500);
    }

    void retryAfterIsHonoured() {
        std::atomic<int> seconds{1};
        const HttpServer server([&](const std::string&) {
            const int wait = seconds.exchange(0);
            return wait == 0 ? recordReply(u"A"_s, u"a"_s)
                             : withHeader(HttpServer::reply(429, "{}"), "Retry-After: " + std::to_string(wait));
        });
        auto timeouts = kQuickRetries;
        timeouts.afterFailure = 0s;
        Registry registry(connectionTo(server), timeouts);
        QElapsedTimer timer;
        timer.start();
        QVERIFY(fetch(registry, 1).schema);
        QVERIFY(timer.elapsed() >= 1000);
        seconds = 500; // longer than anybody waits for a schema
        QVERIFY(fetch(registry, 2).problem.contains(u"busy"));
        QVERIFY(fetch(registry, 3).problem.contains(u"busy"));
        QCOMPARE(server.requests.load(), 3);
    }

    void aRefusalConcernsOneSchema() {
        const HttpServer server([](const std::string& request) {
            return request.contains("/ids/1?") ? HttpServer::reply(403, "{}") : recordReply(u"A"_s, u"a"_s);
        });
        Registry registry(connectionTo(server), kQuickRetries);
        const QString problem = fetch(registry, 1).problem;
        QVERIFY2(problem.contains(u"schema 1, HTTP 403"), qPrintable(problem));
        QVERIFY(fetch(registry, 2).schema);
    }

    void onlyAMissingLoginIsCalledOne() {
        const HttpServer server([](const std::string& request) {
            return HttpServer::reply(request.contains("/ids/1?") ? 403 : 401, "{}");
        });
        client::ClientConfig anonymous;
        anonymous.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(server.port()));
        Registry registry(anonymous, kQuickRetries);
        const QString denied = fetch(registry, 1).problem;
        QVERIFY2(denied.contains(u"denied access (") && !denied.contains(u"needs a login"), qPrintable(denied));
        QVERIFY(fetch(registry, 2).problem.contains(u"needs a login"));
    }

    void aRedirectIsNamedAndNotFollowed() {
        const HttpServer other([](const std::string&) { return notFound(); });
        const HttpServer server([&](const std::string&) {
            return withHeader(HttpServer::reply(302, ""), "Location: " + other.url() + "?state=secret");
        });
        Registry registry(connectionTo(server), kQuickRetries);
        for (const QString& problem :
             {fetch(registry, 1).problem, SubjectClient(connectionTo(server)).subjects(false).error().why})
            QVERIFY2(problem.contains(QString::fromStdString(other.url())) && !problem.contains(u"secret"),
                     qPrintable(problem));
        QCOMPARE(other.requests.load(), 0);
    }

    void subjectsArePaged_data() {
        QTest::addColumn<int>("limit");
        QTest::addColumn<bool>("pages");
        QTest::addColumn<int>("listed");
        QTest::newRow("Apicurio 3") << 1000 << true << 2300;
        QTest::newRow("a lower limit") << 400 << true << 2300;
        QTest::newRow("Apicurio 2") << 1000 << false << 1000;
    }
    void subjectsArePaged() {
        QFETCH(int, limit);
        QFETCH(bool, pages);
        QFETCH(int, listed);
        const HttpServer server([&](const std::string& request) {
            const int offset = pages ? parameter(targetOf(request), u"offset"_s).toInt() : 0;
            QJsonArray names;
            for (int i = offset; i < std::min(offset + limit, 2300); ++i)
                names.append(u"subject-%1"_s.arg(i));
            return HttpServer::reply(200, QJsonDocument(names).toJson().toStdString());
        });
        const auto subjects = SubjectClient(connectionTo(server, u"/apis/ccompat/v7"_s)).subjects(true).value();
        QCOMPARE(subjects.names.size(), listed);
        QCOMPARE(subjects.mayBeIncomplete, !pages);
    }

    void schemasWithoutSubjectsAreNoList() {
        const HttpServer server([](const std::string&) { return HttpServer::reply(200, R"([{"schema":"{}"}])"); });
        const auto latest = SubjectClient(connectionTo(server)).latest(0, 500);
        QVERIFY(!latest && latest.error().code == ErrorCode::Unsupported);
    }
};

SAMSA_TEST(RequestsTest)
#include "requests_test.moc"
