// A cluster's rules over time: durations, silences, gaps and restarts.
#include "models/alerts/alert_changes.h"
#include "models/alerts/saved_webhook.h"
#include "models/secrets/secret_client.h"
#include "models/session/cluster_view.h"
#include "tests/support/operation_rig.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"

#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;
using session::SessionFiller;
using session::SessionState;

namespace models::alerts {
void registerOperations(operations::Registry& registry);
}

class MonitorTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::shared_ptr<store::Database> m_database;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<secrets::SecretService> m_secrets;
    std::unique_ptr<Monitor> m_monitor;
    SavedWebhook* m_webhook = nullptr;
    qint64 m_nowMs = 1'800'000'000'000;
    QStringList m_reported;

    void restart() {
        m_monitor.reset();
        m_secrets = std::make_unique<secrets::SecretService>(nullptr, m_dir->filePath(u"vault"_s), nullptr,
                                                             secrets::KdfCost{14});
        m_monitor = std::make_unique<Monitor>(m_session.get(), m_database);
        m_monitor->setClock([this] { return m_nowMs; });
        m_webhook = new SavedWebhook(*m_monitor, *m_secrets);
        connect(m_monitor.get(), &Monitor::failed, this, [](const Error& error) { QFAIL(qPrintable(error.why)); });
        connect(m_monitor.get(), &Monitor::reported, this, [this](const Event& event) {
            m_reported.append((event.delivery == Delivery::Silenced ? u"(%1)"_s : u"%1"_s).arg(nameOf(event.status)));
        });
        QTRY_VERIFY_WITH_TIMEOUT(m_monitor->isLoaded(), kWaitMs);
    }
    void saveWebhook(const Webhook& webhook, secrets::SecretStorage storage) {
        tests::OperationRig rig;
        rig.provide(m_database);
        rig.provide(std::make_shared<secrets::SecretClient>(nullptr, m_secrets->vaultPath(),
                                                            [] { return Result<QByteArray>("password"); }));
        m_webhook->keepInMemory(webhook);
        QVERIFY(rig.run(SetWebhook{webhook, storage}));
        m_monitor->alertStore().reload();
        QTRY_VERIFY_WITH_TIMEOUT(m_monitor->webhookSender().webhook().value_or(Webhook()).url == webhook.url, kWaitMs);
    }
    /// One partition with replicas on brokers 1 to 3.
    void show(const QList<int>& up, const QList<int>& inSync = {1}, const QList<int>& adding = {}) {
        client::ClusterMetadata metadata;
        for (const int id : up)
            metadata.brokers.append({id, {}, 0, {}});
        metadata.topics.append({u"orders"_s, {}, false, {{0, inSync.value(0, -1), {1, 2, 3}, inSync}}, {}});
        wire::Reassignment move;
        move.partition = {u"orders"_s, 0};
        move.adding = adding;
        session::ClusterView view;
        view.setMetadata(metadata, m_nowMs);
        view.setReassignments({move});
        for (const int id : up)
            view.evidence().noteRequest(id, nullptr, m_nowMs);
        view.evidence().noteQuorumNotVisible(u"the cluster has none"_s);
        view.evidence().update(m_nowMs, m_nowMs);
        SessionFiller::show(*m_session, view.brokers(0), view.topics(0), {}, m_nowMs);
    }
    /// What has been reported by then, with silenced events in brackets.
    QString after(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            m_nowMs += 1000;
            m_monitor->evaluate();
        }
        return std::exchange(m_reported, {}).join(u' ');
    }

private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_database = store::Database::open(m_dir->filePath(u"samsa.db"_s)).value();
        m_session = std::make_unique<session::ClusterSession>(session::SessionConfig{u"c-1"_s, u"payments"_s, {}});
        SessionFiller::setState(*m_session, SessionState::Connected);
        restart();
    }
    void cleanup() {
        m_monitor.reset();
        m_database.reset();
        m_reported.clear();
    }

    void aSecondBrokerDownIsReportedToo() {
        m_monitor->set(defaultRule(Kind::BrokersDown));
        show({1, 2});
        QCOMPARE(after(59), u"");
        QCOMPARE(after(600), u"firing");
        show({1});
        QCOMPARE(after(600), u"firing");
        QCOMPARE(m_monitor->history().events().first().text, u"Brokers 2, 3 are down");
        show({1, 2, 3});
        QCOMPARE(after(30), u"resolved");
    }

    void aReassignmentIsNotDamage() {
        m_monitor->set(defaultRule(Kind::UnderReplicated));
        m_monitor->set(defaultRule(Kind::Offline));
        show({1, 2, 3}, {1, 2}, {3});
        QCOMPARE(after(600), u"");
        show({1, 2, 3}, {1}, {3});
        QCOMPARE(after(600), u"firing");
        show({3}, {}, {3});
        QCOMPARE(after(600), u"firing");
        QCOMPARE(m_monitor->count(Status::Firing), 2);
    }

    void nothingIsFineWhileTheClusterIsUnreachable() {
        for (const auto kind : {Kind::Unreachable, Kind::BrokersDown, Kind::Offline})
            m_monitor->set(defaultRule(kind));
        show({1, 2});
        QCOMPARE(after(60), u"firing");
        SessionFiller::setState(*m_session, SessionState::Stale);
        show({1, 2, 3});
        QCOMPARE(after(600), u"firing");
        QCOMPARE(m_monitor->count(Status::Ok), 0);
        SessionFiller::setState(*m_session, SessionState::Connected);
        QCOMPARE(after(30), u"resolved resolved");
    }

    void aRuleThatCannotBeCheckedSaysSoOnce() {
        show({1, 2, 3});
        m_monitor->set({u"misspelled"_s});
        QCOMPARE(after(299), u"");
        QCOMPARE(after(900), u"unknown");
    }

    void aSilenceDefersWhatIsStillTrueAfterIt() {
        const auto rule = defaultRule(Kind::BrokersDown);
        m_monitor->set(rule);
        m_monitor->silence(rule.id(), m_nowMs + 100'000);
        show({1, 2});
        QCOMPARE(after(60), u"(firing)");
        show({1, 2, 3});
        QCOMPARE(after(600), u"(resolved)");

        m_monitor->silence(rule.id(), m_nowMs + 100'000);
        show({1, 2});
        QCOMPARE(after(60), u"(firing)");
        restart();
        QCOMPARE(after(39), u"");
        QCOMPARE(after(600), u"firing");

        m_monitor->silence(rule.id(), m_nowMs + 100'000);
        show({1, 2, 3});
        QCOMPARE(after(600), u"(resolved) resolved");
    }

    void theNewestEventsSurviveARestart() {
        QVERIFY(
            m_database->run<void>([](store::Connection& c) { return c.execute("PRAGMA synchronous=OFF"); }).result());
        for (int i = 0; i <= kHistoryEventsMax; ++i) {
            auto event = makeEvent({}, {u"billing"_s}, Status::Firing, i, QString::number(i), m_nowMs);
            event.delivery = Delivery::Queued;
            m_monitor->history().add(event);
        }
        restart();
        const auto events = m_monitor->history().events();
        QCOMPARE(events.size(), kHistoryEventsMax);
        QCOMPARE(events.last().text, u"1");
        QCOMPARE(events.last().rule.id(), u"lag:billing");
        QCOMPARE(events.last().delivery, Delivery::Failed);
    }

    void lagAlertsOfAnOlderDatabaseAreMigrated() {
        const QString path = m_dir->filePath(u"old.db"_s);
        auto schema = store::migrations();
        schema.removeIf([](const store::Migration& step) { return step.version > 6; });
        const auto insert = [](store::Connection& c) {
            return c.execute("INSERT INTO lag_alert VALUES('c-1', 'a', 'seconds', 42, 7000, NULL), "
                             "('c-1', 'b', 'messages', 9, 0, 1234), ('c-2', 'c', 'messages', 1, 0, NULL)");
        };
        QVERIFY(store::Database::open(path, schema).value()->run<void>(insert).result());
        m_database = store::Database::open(path).value();
        restart();
        const auto rules = m_monitor->rules().values();
        QCOMPARE(rules.size(), 2);
        QCOMPARE(rules[0].alert.rule(), (Rule{u"a"_s, Rule::Measure::Seconds, 42, 7000}));
        QCOMPARE(rules[0].notified, Status::Ok);
        QCOMPARE(rules[1].alert.rule(), (Rule{u"b"_s, Rule::Measure::Messages, 9, 0}));
        QCOMPARE(rules[1].alert.sinceMs(), 1234);
        QCOMPARE(rules[1].notified, Status::Firing);
    }

    void heartbeatsAreSentOnlyWhileWatchingAndNeverRetried() {
        const tests::WebhookServer server({tests::HttpServer::reply(503, {})});
        const auto& sender = m_monitor->webhookSender();
        saveWebhook({PayloadFormat::Json, server.url(), {}, 60'000}, secrets::SecretStorage::Session);
        QTRY_VERIFY_WITH_TIMEOUT(sender.webhook().has_value(), kWaitMs);
        m_monitor->set(defaultRule(Kind::Unreachable));
        QCOMPARE(sender.queuedCount(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(sender.queuedCount(), 0, kWaitMs);
        QCOMPARE(server.posts().size(), 1);
        after(59);
        QCOMPARE(sender.queuedCount(), 0);
        after(1);
        QTRY_COMPARE_WITH_TIMEOUT(sender.queuedCount(), 0, kWaitMs);
        QCOMPARE(server.posts().size(), 2);
        QCOMPARE(server.posts().last().value(u"status").toString(), u"heartbeat");
        SessionFiller::setState(*m_session, SessionState::Idle);
        after(600);
        QCOMPARE(sender.queuedCount(), 0);
        QVERIFY(m_monitor->history().events().isEmpty());
        restart();
        QCOMPARE(m_webhook->entry()->heartbeatMs, 60'000);
    }

    void anOpenWindowFollowsTheCommands() {
        tests::OperationRig rig;
        rig.locked = true;
        rig.provide(m_database);
        alerts::registerOperations(rig.registry);
        const auto follow = [this] {
            QSignalSpy reloaded(&m_monitor->alertStore(), &AlertStore::reloaded);
            m_monitor->alertStore().reload();
            return reloaded.wait(kWaitMs);
        };
        show({1});
        QVERIFY(rig.run("alert set", {{"alert", "brokers-down"}, {"for", "5s"}}) && follow());
        QCOMPARE(after(5), u"firing");
        QVERIFY(follow()); // The monitor's own write has been made by then.
        QVERIFY(rig.plan("alert set", {{"alert", "brokers-down"}}).error().code == ErrorCode::NothingToDo);
        QCOMPARE(rig.plan("alert set", {{"alert", "lag"}}).error().what, u"--group");

        QVERIFY(rig.run("alert silence", {{"until", "2099-01-01T08:00"}}) && follow());
        QCOMPARE(m_monitor->count(Status::Firing), 1);
        show({1, 2, 3});
        QCOMPARE(after(5), u"(resolved)");
        QVERIFY(rig.run("alert remove", {{"alert", "brokers-down"}}) && follow());
        QVERIFY(m_monitor->rules().isEmpty());
        QVERIFY(rig.undo() && follow());
        QCOMPARE(m_monitor->rules().value(u"brokers-down"_s).alert.rule().forMs, 5000);

        bool isOpen = false;
        m_secrets->createVault(u"password"_s, this, [&isOpen](const Result<void>& made) { isOpen = made.has_value(); });
        QTRY_VERIFY_WITH_TIMEOUT(isOpen, kWaitMs);
        rig.provide(std::make_shared<secrets::SecretClient>(nullptr, m_secrets->vaultPath(),
                                                            [] { return Result<QByteArray>("password"); }));
        for (const auto& url : {u"http://localhost:1/first"_s, u"http://localhost:1/second"_s}) {
            QVERIFY(rig.run("webhook set", {{"url", url}}) && follow());
            QTRY_COMPARE_WITH_TIMEOUT(m_monitor->webhookSender().webhook()->url, url, kWaitMs);
        }
        QVERIFY(rig.run("webhook remove", {}) && follow());
        QVERIFY(!m_monitor->webhookSender().webhook());
    }

    void theUrlIsOnlyInTheVaultAndEventsWaitForIt() {
        const tests::WebhookServer server;
        int done = 0;
        const auto count = [&done](const Result<void>& result) { done += result ? 1 : 0; };
        m_secrets->createVault(u"password"_s, this, count);
        QTRY_COMPARE_WITH_TIMEOUT(done, 1, kWaitMs);
        saveWebhook({PayloadFormat::Slack, server.url(), {u"X-Key: s3cret-key"_s}}, secrets::SecretStorage::Vault);
        restart();
        QVERIFY(m_webhook->waitsForVault() && !m_webhook->problem().isEmpty());
        m_monitor->set(defaultRule(Kind::BrokersDown));
        show({1});
        QCOMPARE(after(60), u"firing");
        m_secrets->unlockVault(u"password"_s, this, count);
        QTRY_COMPARE_WITH_TIMEOUT(m_monitor->history().events().first().delivery, Delivery::Sent, kWaitMs);
        QVERIFY(server.posts().first().contains(u"blocks") && m_webhook->problem().isEmpty());
        QVERIFY(server.lastHead().contains("\r\nX-Key: s3cret-key\r\n"));
        restart();
        QCOMPARE(m_monitor->history().events().first().delivery, Delivery::Sent);
        for (const auto& entry : QDir(m_dir->path()).entryInfoList(QDir::Files)) {
            QFile file(entry.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains("s3cret"));
        }
        m_webhook->remove();
        restart();
        QVERIFY(!m_webhook->entry());
    }
};

SAMSA_TEST(MonitorTest)
#include "monitor_test.moc"
