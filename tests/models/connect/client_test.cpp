#include "models/connect/secret_masking.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
#include "tests/models/connect/connect_rig.h"
#include "tests/support/test_registry.h"

#include <future>

using namespace models;
using namespace models::connect;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using tests::codeOf;
using tests::FakeConnect;

class ConnectClientTest : public QObject {
    Q_OBJECT
private slots:
    void sixHundredConnectorsTakeOneRequest() {
        tests::ConnectRig rig;
        rig.worker.addMany(600);
        const auto list = rig.list();
        VERIFY_RESULT(list);
        QCOMPARE(rig.worker.requests(), QStringList{u"GET /connectors?expand=status&expand=info"_s});
        QCOMPARE(list->connectors.size(), 600);
        QCOMPARE(list->connectors[0].name, u"connector-0048");
        QVERIFY(list->connectors[11].state == State::Failed && list->connectors[11].ownState == State::Running);
        QCOMPARE(list->connectors[12].name, u"connector-0000");
    }

    void aSilentClusterMakesTheListPartialAndTheAlertUnknown() {
        tests::ConnectRig rig;
        FakeConnect other;
        rig.set(u"connect.other.url"_s, other.url());
        rig.worker.addSink(u"a"_s, u"t"_s);
        other.addSink(u"b"_s, u"t"_s);
        // The number of failed connectors that a fresh look finds, or -1 if it finds none and cannot check them all.
        const auto alerted = [&rig] {
            constexpr auto kKind = problems::Problem::Kind::ConnectorFailed;
            watch::CheckResults checked{.connectors = rig.list().value()};
            session::ClusterSession session({u"c-1"_s, u"payments"_s, {}});
            const watch::Watcher watcher(&session, {.checks = [&checked] { return checked; }});
            const qsizetype failed = session.problems()->open(kKind).size();
            return failed > 0 || session.problems()->unchecked(kKind).isEmpty() ? failed : -1;
        };
        other.setTrouble(FakeConnect::Trouble::Unreachable);
        auto list = rig.list().value();
        QCOMPARE(list.connectors.size(), 1);
        QVERIFY(list.certainty.kind == Certainty::Kind::AtLeast && list.clusters[1].error);
        QCOMPARE(alerted(), -1);

        other.setTrouble(FakeConnect::Trouble::None);
        QCOMPARE(alerted(), 0);
        other.failTask(u"b"_s, 0, FakeConnect::jsonTrace());
        QCOMPARE(alerted(), 1);
        other.setTrouble(FakeConnect::Trouble::ServerError);
        list = rig.list().value();
        QVERIFY(list.certainty.kind == Certainty::Kind::Stale);
        QVERIFY(list.connectors[0].staleSinceMs > 0 && list.connectors[1].staleSinceMs == 0);
        QCOMPARE(alerted(), -1);
        rig.worker.failConnector(u"a"_s, u"java.lang.Error"_s);
        QCOMPARE(alerted(), 1);
    }

    void troubleIsRepeatedAndThenNamed() {
        tests::ConnectRig rig;
        for (const auto trouble :
             {FakeConnect::Trouble::Conflict, FakeConnect::Trouble::Rebalancing, FakeConnect::Trouble::RateLimited}) {
            rig.worker.setTrouble(trouble, 2);
            QCOMPARE(codeOf(rig.client().connectors()), u"ok");
            rig.worker.setTrouble(trouble);
            QCOMPARE(codeOf(rig.client().connectors()), u"Busy");
        }
        rig.worker.setTrouble(FakeConnect::Trouble::ServerError);
        QVERIFY(!rig.client().connectors().error().why.contains(u"<html"));

        rig.worker.setTrouble(FakeConnect::Trouble::Slow);
        rig.worker.clearRequests();
        auto waiting = std::async(std::launch::async, [&rig] { return rig.client().connectors(); });
        QTRY_COMPARE(rig.worker.requestCount(), 1);
        rig.client().cancel();
        QCOMPARE(codeOf(waiting.get()), u"Cancelled");
        rig.set(u"connect.main.url"_s, rig.worker.url(), 50ms);
        QCOMPARE(codeOf(rig.client().connectors()), u"TimedOut");
    }

    void readsFailOverAndLoginsStayWithTheirCluster() {
        tests::ConnectRig rig;
        FakeConnect broken;
        FakeConnect other;
        broken.setTrouble(FakeConnect::Trouble::Unreachable);
        rig.worker.requireLogin(u"app"_s, u"hunter"_s);
        rig.set(u"connect.main.url"_s, broken.url() + u',' + rig.worker.url());
        QCOMPARE(codeOf(rig.client().worker()), u"AuthenticationFailed");
        rig.set(u"connect.main.basic.auth.user.info"_s, u"app:hunter"_s);
        rig.set(u"basic.auth.user.info"_s, u"registry:hunter"_s);
        rig.set(u"connect.other.url"_s, other.url());
        QVERIFY(rig.list().value().certainty.isExact());
        QVERIFY(other.requestCount() > 0 && !other.received().contains("Authorization"));
        QCOMPARE(codeOf(rig.query("connector plugins")), u"Invalid");
        other.addSink(u"a"_s, u"t"_s);
        QVERIFY(rig.plan(DeleteConnector{u"other"_s, u"a"_s}).value().consequences.first().contains(u"cluster other"));
        QCOMPARE(codeOf(rig.query("connector plugins", {{"connect", "http://127.0.0.1:1"}})), u"NotFound");
    }

    void noAnswerContainsASecret_data() {
        QTest::addColumn<QString>("version");
        QTest::newRow("current") << u"4.3.1"_s;
        QTest::newRow("without plugin definitions") << u"2.8.0"_s;
    }
    void noAnswerContainsASecret() {
        QFETCH(QString, version);
        tests::ConnectRig rig;
        rig.worker.setVersion(version);
        rig.addDatabase();
        rig.worker.failTask(u"shop"_s, 0, u"java.sql.SQLException: hunter-by-name, hunter-by-type, hunter-in-url"_s);
        for (const char* id : {"connector list", "connector describe", "connector diagnose", "connector validate"}) {
            const auto answer =
                QByteArray(id).endsWith("list") ? rig.query(id) : rig.query(id, {{"connector", "shop"}});
            VERIFY_RESULT(answer);
            const QByteArray json = QJsonDocument(toJson(*answer)).toJson();
            QVERIFY2(!json.contains("hunter"), json.constData());
        }
        QCOMPARE(rig.client().describe(u"shop"_s).value().config.value(u"database.handshake"_s), kMask);
        QVERIFY(!rig.worker.received().contains("********"));
    }

    void validationHidesResolvedReferencesAndFindsTypos() {
        tests::ConnectRig rig;
        auto config = tests::ConnectRig::databaseConfig();
        config.insert({{u"database.port"_s, u"${file:/a:b}"_s},
                       {u"database.hostnmae"_s, u"x"_s},
                       {u"producer.override.acks"_s, u"1"_s},
                       {u"database.password"_s, kMask}});
        const auto validation = rig.client().validate(config);
        VERIFY_RESULT(validation);
        QCOMPARE(validation->unknown, Config({{u"database.hostnmae"_s, u"database.hostname"_s}}));
        QCOMPARE(validation->errorCount(), 2);
        for (const auto& setting : validation->settings)
            QVERIFY(!setting.errors.join(u' ').contains(QLatin1String(FakeConnect::kResolvedSecret)));
        QVERIFY(!rig.worker.received().contains("********"));
        QCOMPARE(codeOf(rig.client().validate({})), u"Invalid");
        QCOMPARE(codeOf(rig.client().validate({{u"connector.class"_s, u"Missing"_s}})), u"Invalid");
    }

    void topicsIncludeThoseThatTheWorkerOmits() {
        tests::ConnectRig rig;
        rig.worker.addSink(u"a b?"_s, u"orders, refunds"_s, {{u"errors.deadletterqueue.topic.name"_s, u"dead"_s}});
        rig.worker.setActiveTopics(u"a b?"_s, {u"orders"_s, u"former"_s});
        const auto details =
            std::any_cast<ConnectorDetails>(rig.query("connector describe", {{"connector", "a b?"}}).value().detail);
        QCOMPARE(details.topics.topics, QStringList({u"former"_s, u"orders"_s, u"refunds"_s}));
        QCOMPARE(details.topics.deadLetterTopic, u"dead");
        QCOMPARE(details.connector.group(), u"connect-a b?");
        QCOMPARE(codeOf(rig.client().describe(u"missing"_s)), u"NotFound");
    }
};

SAMSA_TEST(ConnectClientTest)
#include "client_test.moc"
