// A cluster's rules over time: durations, muting, restarts, hand-overs, and what is stored.
#include "models/alerts/alert_changes.h"
#include "models/alerts/saved_webhook.h"
#include "models/problems/problem_log.h"
#include "models/secrets/secret_client.h"
#include "models/session/cluster_view.h"
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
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
    using Kind = problems::Problem::Kind;
    static constexpr int kWaitMs = 60'000;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::shared_ptr<store::Database> m_database;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<secrets::SecretService> m_secrets;
    std::unique_ptr<Monitor> m_monitor;
    watch::Watcher* m_watcher = nullptr;
    SavedWebhook* m_webhook = nullptr;
    qint64 m_nowMs = 1'800'000'000'000;
    QStringList m_reported;

    void restart() {
        m_monitor.reset();
        m_secrets = std::make_unique<secrets::SecretService>(nullptr, m_dir->filePath(u"vault"_s), nullptr,
                                                             secrets::KdfCost{14});
        m_monitor = std::make_unique<Monitor>(m_session.get(), m_database);
        connect(m_watcher, &watch::Watcher::judged, m_monitor.get(), &Monitor::evaluate);
        m_webhook = new SavedWebhook(*m_monitor, *m_secrets);
        connect(m_monitor.get(), &Monitor::failed, this, [](const Error& error) { QFAIL(qPrintable(error.why)); });
        connect(m_monitor.get(), &Monitor::reported, this,
                [this](const Event& event) { m_reported.append(nameOf(event.status)); });
        QTRY_VERIFY_WITH_TIMEOUT(m_monitor->isLoaded(), kWaitMs);
    }
    /// Forgets all records of problems, as a process does that has no history.db.
    void makeSession() {
        m_monitor.reset();
        m_session = std::make_unique<session::ClusterSession>(session::SessionConfig{u"c-1"_s, u"payments"_s, {}});
        SessionFiller::setState(*m_session, SessionState::Connected);
        m_watcher = new watch::Watcher(
            m_session.get(), {.clock = [this] { return m_nowMs; }, .checks = [] { return watch::CheckResults(); }});
    }
    static bool reload(Monitor& monitor) {
        QSignalSpy reloaded(&monitor.alertStore(), &AlertStore::reloaded);
        monitor.alertStore().reload();
        return reloaded.wait(kWaitMs);
    }
    /// Opens a database that had this version of the schema when `rows` were added.
    void upgradeFrom(int version, const QList<const char*>& rows) {
        const QString path = m_dir->filePath(u"old.db"_s);
        auto schema = store::migrations();
        schema.removeIf([version](const store::Migration& step) { return step.version > version; });
        const auto insert = [&rows](store::Connection& connection) -> Result<void> {
            for (const char* sql : rows)
                TRY(connection.execute(sql));
            return {};
        };
        const auto inserted = store::Database::open(path, schema).value()->run<void>(insert).result();
        QVERIFY(inserted);
        m_database = store::Database::open(path).value();
        restart();
    }
    [[nodiscard]] Rule ruleOf(const QString& id) const { return m_monitor->rules().value(id).rule; }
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
    /// Lets the time pass, and returns what was reported.
    QString after(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            m_nowMs += 1000;
            m_watcher->judge();
        }
        return std::exchange(m_reported, {}).join(u' ');
    }

private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_database = store::Database::open(m_dir->filePath(u"samsa.db"_s)).value();
        makeSession();
        restart();
    }
    void cleanup() {
        m_monitor.reset();
        m_database.reset();
        m_reported.clear();
    }

    void aSecondBrokerDownIsReportedToo() {
        m_monitor->set(defaultRule(Kind::BrokerDown));
        show({1, 2});
        QCOMPARE(after(59), u"");
        QCOMPARE(after(600), u"firing");
        show({1});
        QCOMPARE(after(600), u"firing");
        QCOMPARE(m_monitor->history().events().first().subject, u"2");
        show({1, 2, 3});
        const qint64 endMs = m_nowMs;
        QCOMPARE(after(60), u"resolved resolved");
        const auto record = *m_session->problems()->findEnded(Kind::BrokerDown, u"2"_s);
        const Event event = m_monitor->history().events().first();
        QCOMPARE(event.problem, record);
        QCOMPARE(QDateTime::fromString(toJson(event)[u"problem"][u"end"].toString(), Qt::ISODateWithMs),
                 QDateTime::fromMSecsSinceEpoch(endMs));
        QVERIFY(payloadOf(event, PayloadFormat::Slack).contains("It ended at"));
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
        for (const auto kind : {Kind::Unreachable, Kind::BrokerDown, Kind::Offline})
            m_monitor->set(defaultRule(kind));
        show({1, 2});
        QCOMPARE(after(60), u"firing");
        SessionFiller::setState(*m_session, SessionState::Stale);
        show({1, 2, 3});
        QCOMPARE(after(600), u"firing");
        QCOMPARE(m_monitor->count(Status::Ok), 0);
        SessionFiller::setState(*m_session, SessionState::Connected);
        QCOMPARE(after(60), u"resolved resolved");
    }

    void aRuleThatCannotBeCheckedSaysSoOnce() {
        show({1, 2, 3});
        m_monitor->set(defaultRule(Kind::Stalled, u"misspelled"_s));
        QCOMPARE(after(299), u"");
        QCOMPARE(after(900), u"unknown");
        restart();
        QCOMPARE(after(900), u"");
    }

    void aMutedBrokerDoesNotAlert() {
        m_monitor->set(defaultRule(Kind::BrokerDown));
        show({1, 2});
        QCOMPARE(after(5), u"");
        m_session->problems()->mute({m_session->problems()->find(Kind::BrokerDown, u"3"_s)->id}, m_nowMs + 600'000);
        QCOMPARE(after(599), u"");
        QCOMPARE(m_monitor->count(Status::Muted), 1);
        QCOMPARE(after(1), u"firing");
    }

    void mutingAheadOfTimeDefersWhatIsStillTrueAfterwards() {
        auto rule = defaultRule(Kind::BrokerDown);
        const auto muteFor = [&](qint64 seconds) {
            rule.mutedUntilMs = m_nowMs + seconds * 1000;
            m_monitor->set(rule);
        };
        muteFor(100);
        show({1, 2});
        QCOMPARE(after(90), u"");
        QVERIFY(m_session->problems()->find(Kind::BrokerDown, u"3"_s)->isMuted(m_nowMs));
        show({1, 2, 3});
        QCOMPARE(after(600), u"");

        muteFor(100);
        show({1, 2});
        QCOMPARE(after(60), u"");
        restart();
        QCOMPARE(after(39), u"");
        QCOMPARE(after(600), u"firing");

        muteFor(1000); // Whoever heard of the problem also hears of its end.
        show({1, 2, 3});
        QCOMPARE(after(600), u"resolved");
    }

    void aHandOverAnnouncesNothingTwiceAndLosesNoEnd() {
        m_monitor->set(defaultRule(Kind::BrokerDown));
        Monitor other(m_session.get(), m_database);
        other.setInCharge(false);
        connect(m_watcher, &watch::Watcher::judged, &other, &Monitor::evaluate);
        connect(&other, &Monitor::reported, this,
                [this](const Event& event) { m_reported.append(u"other:"_s + nameOf(event.status)); });
        QTRY_VERIFY_WITH_TIMEOUT(other.isLoaded(), kWaitMs);
        show({1, 2});
        QCOMPARE(after(90), u"firing");
        QCOMPARE(other.count(Status::Firing), 1);

        m_monitor->setInCharge(false);
        other.setInCharge(true);
        QCOMPARE(after(90), u""); // It has yet to read what was announced.
        QVERIFY(reload(other));
        QCOMPARE(after(0), u"other:firing"); // It passes on the stored event, and makes none of its own.
        QCOMPARE(after(90), u"");
        QCOMPARE(other.history().events().size(), 1);

        other.setInCharge(false);
        show({1, 2, 3});
        QCOMPARE(after(90), u"");
        m_monitor->setInCharge(true);
        QVERIFY(reload(*m_monitor));
        QCOMPARE(after(90), u"resolved");
        QVERIFY(reload(other));
        QCOMPARE(other.history().events().size(), 2);
    }

    void anAlertOutlivesItsRecord() {
        m_monitor->set(defaultRule(Kind::BrokerDown));
        show({1});
        QCOMPARE(after(90), u"firing firing");
        makeSession();
        restart();
        QCOMPARE(after(90), u"");
        show({1, 2});
        QCOMPARE(after(90), u"resolved");
        QVERIFY(m_monitor->history().events().first().problem->endedEarlier);
        show({1, 2, 3});
        QCOMPARE(after(90), u"resolved");
    }

    void theNextProcessPostsWhatWasNotDelivered() {
        const tests::WebhookServer server;
        m_monitor->webhookSender().setWebhook(Webhook());
        m_monitor->set(defaultRule(Kind::BrokerDown));
        show({1, 2});
        QCOMPARE(after(90), u"firing");
        const QJsonObject waiting = toJson(m_monitor->history().events().first());
        restart();
        m_monitor->webhookSender().setWebhook(Webhook{PayloadFormat::Json, server.url()});
        QCOMPARE(after(1), u"");
        QTRY_COMPARE_WITH_TIMEOUT(m_monitor->history().events().first().delivery, Delivery::Sent, kWaitMs);
        QCOMPARE(server.posts(), QList{waiting});
    }

    void theNewestEventsSurviveARestart() {
        QList<Event> added;
        for (int i = 0; i <= kHistoryEventsMax; ++i) {
            added.append(
                makeEvent({}, defaultRule(Kind::Lag, u"billing"_s), Status::Firing, QString::number(i), m_nowMs));
            added.last().delivery = Delivery::Queued;
        }
        m_monitor->history().add(added, {});
        restart();
        QCOMPARE(m_monitor->history().events().size(), kHistoryEventsMax);
        QCOMPARE(m_monitor->history().events().last(), added[1]);
    }

    void aProductionConnectionHasTheRecommendedRulesUntilTheyAreRemoved() {
        QVERIFY(m_monitor->rules().isEmpty());
        const auto connectToProduction = [](store::Connection& connection) {
            return connection.execute("INSERT INTO connection VALUES('c-1', 0, 'payments', '', '{}', '', 1, 0)");
        };
        QVERIFY(m_database->run<void>(connectToProduction).result() && reload(*m_monitor));
        for (const auto& id : {u"brokers-down"_s, u"stalled:*"_s, u"stopped:*"_s, u"expired:*"_s, u"dead-letters:*"_s})
            QVERIFY2(m_monitor->rules().contains(id), qPrintable(id));
        QVERIFY(!m_monitor->rules().contains(u"certificate"_s));
        const qsizetype count = m_monitor->rules().size();
        m_monitor->removeRule(u"stopped:*"_s);
        restart();
        QCOMPARE(m_monitor->rules().size(), count - 1);
    }

    void lagAlertsOfTheOldestDatabaseAreMigrated() {
        upgradeFrom(6, {"INSERT INTO lag_alert VALUES('c-1', 'a', 'seconds', 42, 7000, NULL), "
                        "('c-1', 'b', 'messages', 9, 0, 1234), ('c-2', 'c', 'messages', 1, 0, NULL)"});
        QCOMPARE(m_monitor->rules().size(), 2);
        QCOMPARE(ruleOf(u"lag:a"_s), (Rule{Kind::Lag, u"a"_s, problems::Unit::Seconds, 42, 7000}));
        QCOMPARE(ruleOf(u"lag:b"_s), (Rule{Kind::Lag, u"b"_s, problems::Unit::Messages, 9, 0}));
    }

    void rulesSilencesAndHistoryAreMigrated() {
        upgradeFrom(
            16,
            {"INSERT INTO connection VALUES('c-1', 0, 'payments', '', '{}', '', 1, 0)",
             "INSERT INTO alert_rule VALUES('c-1', 'brokers-down', '', 'brokers', 0, 60000, 1234, 0, 0, ''), "
             "('c-1', 'offline', '', 'partitions', 2, 0, NULL, 1900000000000, 3, ''), "
             "('c-1', 'silent', 'orders', 'topics', 0, 300000, NULL, 0, 2, ''), "
             "('c-1', 'lag', '', 'seconds', 42, 7000, NULL, 0, 3, 'etl-*'), "
             "('c-1', 'lag', 'etl-a', 'seconds', 42, 7000, NULL, 0, 0, 'etl-*')",
             "INSERT INTO alert_event VALUES(1, 'c-1', 'one', 5, 'lag', 'etl-a', 0, 'behind', 4, '', 'etl-*'), "
             "(2, 'c-1', 'two', 6, 'silent', 'orders', 2, 'not listed', 1, '', '')",
             "INSERT INTO alert_webhook VALUES('c-1', 1, 'vault', 0, 0)",
             "INSERT INTO audit(started_ms, cluster_key, cluster_name, kind, target, before, after, command, outcome, "
             "detail, actor, undo) VALUES(1, 'c-1', '', 'AlterAlertRules', '', '', '', '', 'done', '', '', "
             "json_object('set', json_array(json_object('alert', 'disk', 'group', '', 'pattern', ''))))"});
        QCOMPARE(ruleOf(u"lag:etl-*"_s), (Rule{Kind::Lag, u"etl-*"_s, problems::Unit::Seconds, 42, 7000}));
        QCOMPARE(ruleOf(u"offline"_s), (Rule{Kind::Offline, {}, problems::Unit::Partitions, 2, 0, 1'900'000'000'000}));
        QCOMPARE(ruleOf(u"silent:orders"_s), defaultRule(Kind::Silent, u"orders"_s));
        QVERIFY(m_monitor->rules().contains(u"stalled:*"_s) && !m_monitor->rules().contains(u"disk"_s));
        QVERIFY(!m_monitor->rules().contains(u"lag:etl-a"_s));
        const auto old = m_monitor->history().events();
        QCOMPARE(old.size(), 2);
        QCOMPARE(old[0].alertKey(), u"silent:orders/orders");
        QCOMPARE(old[0].delivery, Delivery::Muted);
        QCOMPARE(old[1].alertKey(), u"lag:etl-*/etl-a");
        QCOMPARE(old[1].text, u"behind");
        QCOMPARE(m_monitor->webhookSender().webhook(), (Webhook{PayloadFormat::Slack, {}}));

        // The brokers that were announced as down are not announced again, and their ends are.
        const auto statusesOfBrokers = [this] {
            QStringList statuses;
            for (const Event& event : m_monitor->history().events())
                if (event.rule.kind == Kind::BrokerDown)
                    statuses.append(nameOf(event.status));
            return statuses.join(u' ');
        };
        show({1});
        after(90);
        QCOMPARE(statusesOfBrokers(), u"");
        show({1, 2, 3});
        after(90);
        QCOMPARE(statusesOfBrokers(), u"resolved resolved");
    }

    void anOlderEntryOfTheAuditLogStillNamesItsRule() {
        const QJsonObject rule{{u"alert"_s, u"lag"_s},    {u"group"_s, u"billing"_s}, {u"pattern"_s, QString()},
                               {u"unit"_s, u"seconds"_s}, {u"threshold"_s, 42},       {u"forMs"_s, 7000}};
        QCOMPARE(ruleFromJson(rule).value(), (Rule{Kind::Lag, u"billing"_s, problems::Unit::Seconds, 42, 7000}));
    }

    void heartbeatsAreSentOnlyWhileWatchingAndNeverRetried() {
        const tests::WebhookServer server({tests::HttpServer::reply(503, {})});
        const auto& sender = m_monitor->webhookSender();
        saveWebhook({PayloadFormat::Json, server.url(), {}, 60'000}, secrets::SecretStorage::Session);
        QTRY_VERIFY_WITH_TIMEOUT(sender.webhook().has_value(), kWaitMs);
        m_monitor->set(defaultRule(Kind::Unreachable));
        m_watcher->judge();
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
        const auto follow = [this] { return reload(*m_monitor); };
        show({1, 2});
        QVERIFY(rig.run("alert set", {{"alert", "brokers-down"}, {"for", "5s"}}) && follow());
        QCOMPARE(after(5), u"firing");
        QVERIFY(follow()); // The monitor's own write has been made by then.
        QVERIFY(rig.plan("alert set", {{"alert", "brokers-down"}}).error().code == ErrorCode::NothingToDo);
        QCOMPARE(rig.plan("alert set", {{"alert", "lag"}}).error().what, u"--group");

        QVERIFY(rig.run("alert mute", {{"until", "2099-01-01T08:00"}}) && follow());
        show({1});
        QCOMPARE(after(60), u"");
        QCOMPARE(m_monitor->count(Status::Muted), 1);
        QVERIFY(rig.run("alert unmute", {{"alert", "brokers-down"}}) && follow());
        QCOMPARE(after(1), u"firing");
        QVERIFY(rig.run("alert remove", {{"alert", "brokers-down"}}) && follow());
        QVERIFY(m_monitor->rules().isEmpty());
        QVERIFY(rig.undo() && follow());
        QCOMPARE(m_monitor->rules().value(u"brokers-down"_s).rule.forMs, 5000);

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
        m_monitor->set(defaultRule(Kind::BrokerDown));
        show({1, 2});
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
