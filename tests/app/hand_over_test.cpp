// Real `samsa watch` processes, the window's services and the window's program share one profile and one webhook.
#include "models/problems/problem_log.h"
#include "models/workbench/services.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/real_desktop.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;

class HandOverTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    static inline const QString kDev = u"local:dev"_s;
    static inline const QString kPassword = u"the password of the vault"_s;

    /// A running `samsa watch`.
    class Command {
    public:
        explicit Command(const QString& options) {
            m_process.start(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(u"watch "_s + options));
        }
        ~Command() { kill(); }
        void kill() {
            m_process.kill();
            m_process.waitForFinished(kWaitMs);
        }
        /// The statuses that it has printed for this alert.
        QStringList statuses(const QString& cluster = u"dev"_s, const QString& alert = u"brokers-down"_s) {
            QStringList all;
            for (const auto& line : (m_out += m_process.readAllStandardOutput()).split('\n'))
                if (const auto event = QJsonDocument::fromJson(line);
                    event[u"alert"] == alert && event[u"cluster"] == cluster)
                    all.append(event[u"status"].toString());
            return all;
        }
        /// Whether a line of --state has shown a muted alert.
        bool showsMute() {
            for (const auto& line : (m_out += m_process.readAllStandardOutput()).split('\n'))
                for (const auto& alert : QJsonDocument::fromJson(line)[u"alerts"].toArray())
                    if (alert.toObject().value(u"status") == u"muted"_s)
                        return true;
            return false;
        }
        bool signal(const QString& name) {
            return tests::run(u"sh"_s, {u"-c"_s, u"kill -s %1 %2"_s.arg(name).arg(m_process.processId())}).code == 0;
        }
        bool hasSaid(const char* text) { return (m_err += m_process.readAllStandardError()).contains(text); }

    private:
        QProcess m_process;
        QByteArray m_out;
        QByteArray m_err;
    };

    static bool succeeds(const QString& line, const QByteArray& input = {}) {
        const auto outcome = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(line), input);
        if (outcome.code != 0)
            qWarning("%s", outcome.err.constData());
        return outcome.code == 0;
    }
    static QString watchedBy() {
        return tests::samsa(u"watch --status -c dev"_s.split(u' ')).json()[u"watchedBy"].toString();
    }
    static QStringList statusesOf(const tests::WebhookServer& webhook) {
        QStringList statuses;
        for (const auto& post : webhook.posts())
            if (post[u"alert"] == u"brokers-down"_s)
                statuses.append(post[u"status"].toString());
        return statuses;
    }
    static bool startDevWithoutRules(const tests::ClusterHome& home) {
        qunsetenv("SAMSA_BROKER");
        QFile password(home.path() + u"/password"_s);
        qputenv("SAMSA_VAULT_PASSWORD_FILE", password.fileName().toUtf8());
        return password.open(QIODevice::WriteOnly) && password.write(kPassword.toUtf8()) > 0 && password.flush() &&
               succeeds(u"cluster up dev --port %1"_s.arg(tests::ClusterHome::freePorts()));
    }
    static bool startDev(const tests::ClusterHome& home) {
        return startDevWithoutRules(home) && succeeds(u"alert set brokers-down --for 0 -c dev --yes"_s);
    }
    static bool saveWebhook(const tests::WebhookServer& webhook) {
        return succeeds(u"webhook set --url-file - -c dev --yes"_s, webhook.url().toUtf8());
    }

private slots:
    void init() {
        qunsetenv("SAMSA_WEBHOOK_URL");
        qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:"); // Secrets go to the vault.
    }

    void eachAlertIsPostedOnceWhoeverIsInCharge() {
        const tests::ClusterHome home;
        const tests::WebhookServer webhook;
        QVERIFY(startDev(home) && saveWebhook(webhook));
        Command first(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(first.statuses(), QStringList{u"ok"_s}, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!first.statuses(u"dev"_s, u"offline"_s).isEmpty(), kWaitMs); // It is recommended.
        Command second(u"--all --state --state-interval 1s"_s);
        QTRY_VERIFY_WITH_TIMEOUT(second.hasSaid("Another Samsa is in charge") && !second.statuses().isEmpty(), kWaitMs);
        QVERIFY(succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(second.statuses().contains(u"firing"), kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(tests::samsa(u"alert history -c dev --json"_s.split(u' ')).out.contains("\"sent\""),
                                 kWaitMs);
        first.kill();
        const QJsonObject problem = webhook.posts().first()[u"problem"].toObject();

        // A window that cannot post leaves the cluster to the command, and still shows its problem.
        auto window = std::make_unique<models::workbench::Services>();
        auto* log = window->session(kDev)->problems();
        const auto brokerDown = [&log] { return log->find(models::problems::Problem::Kind::BrokerDown, u"2"_s); };
        const auto showsTheSameRecord = [&] {
            return brokerDown() != nullptr &&
                   QString::number(brokerDown()->id) == problem[u"id"].toVariant().toString();
        };
        QTRY_VERIFY_WITH_TIMEOUT(showsTheSameRecord() && !window->alerts(kDev)->isInCharge(), kWaitMs);
        QCOMPARE(watchedBy(), u"command");
        window->secrets->unlockVault(kPassword, this, [](const models::Result<void>&) {});
        QTRY_VERIFY_WITH_TIMEOUT(window->alerts(kDev)->isInCharge() && showsTheSameRecord(), kWaitMs);
        QCOMPARE(watchedBy(), u"window");
        log->mute({brokerDown()->id}, models::problems::Problem::kUntilItChanges);
        QTRY_VERIFY_WITH_TIMEOUT(second.showsMute(), kWaitMs);
        window.reset();

        QVERIFY(succeeds(u"cluster restart dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(statusesOf(webhook).contains(u"resolved"), kWaitMs);
        QCOMPARE(statusesOf(webhook), (QStringList{u"firing"_s, u"resolved"_s}));
        const QJsonObject ended = webhook.posts().last()[u"problem"].toObject();
        QCOMPARE(ended[u"id"], problem[u"id"]);
        QCOMPARE(ended[u"start"], problem[u"start"]);
        QTRY_COMPARE_WITH_TIMEOUT(second.statuses(), (QStringList{u"ok"_s, u"firing"_s, u"resolved"_s}), kWaitMs);
        second.kill();

        // The next window has the record that the command ended, with the muting of the last window.
        window = std::make_unique<models::workbench::Services>();
        log = window->session(kDev)->problems();
        const auto record = [&log] { return log->findEnded(models::problems::Problem::Kind::BrokerDown, u"2"_s); };
        QTRY_VERIFY_WITH_TIMEOUT(record() != nullptr, kWaitMs);
        QCOMPARE(record()->mutedUntilMs, models::problems::Problem::kUntilItChanges);
    }

    void aKillLosesNoAlertThatWaitsForTheWebhook() {
        const tests::ClusterHome home;
        const tests::WebhookServer webhook({"HTTP/1.1 503 Busy\r\nRetry-After: 600\r\nContent-Length: 0\r\n\r\n"});
        QVERIFY(startDev(home));
        Command first(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(first.statuses(), QStringList{u"ok"_s}, kWaitMs);
        // The running command follows a new vault, a new webhook and a new rule.
        QVERIFY(saveWebhook(webhook) && succeeds(u"alert set rebalancing --group billing -c dev --yes"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!first.statuses(u"dev"_s, u"rebalancing"_s).isEmpty(), kWaitMs);
        QVERIFY(succeeds(u"alert remove rebalancing --group billing -c dev --yes"_s) &&
                succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(first.hasSaid("HTTP 503"), kWaitMs);
        first.kill();

        const Command second(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(webhook.posts().size(), 2, kWaitMs);
        QCOMPARE(webhook.posts().last(), webhook.posts().first());
    }

    void twoCommandsPostOnceToTheirOwnWebhookAndFindNewConnections() {
        const tests::ClusterHome home;
        const tests::WebhookServer webhook;
        QVERIFY(startDev(home));
        qputenv("SAMSA_WEBHOOK_URL", webhook.url().toUtf8());
        Command first(u"--all"_s);
        Command second(u"--all"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!first.statuses().isEmpty() && !second.statuses().isEmpty(), kWaitMs);
        QVERIFY(succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(first.statuses().contains(u"firing") && second.statuses().contains(u"firing"),
                                 kWaitMs);

        const QString servers = models::localcluster::LocalClusterService().cluster(u"dev"_s)->bootstrapServers;
        QVERIFY(succeeds(u"connection add far --servers %1 --yes"_s.arg(servers)));
        QTRY_VERIFY_WITH_TIMEOUT(!first.statuses(u"far"_s, u"unreachable"_s).isEmpty(), kWaitMs);
        const auto isOfDev = [](const QJsonObject& post) { return post[u"cluster"] == u"dev"_s; };
        QTRY_COMPARE_WITH_TIMEOUT(std::ranges::count_if(webhook.posts(), isOfDev), 1, kWaitMs);
    }

    void anAdjustedRunPostsTheRecommendedRulesToTheSavedWebhook() {
        const tests::ClusterHome home;
        const tests::WebhookServer webhook;
        QVERIFY(startDevWithoutRules(home) && saveWebhook(webhook));
        QCOMPARE(tests::samsa(u"watch -c dev --mute lag=1h"_s.split(u' ')).code, 2);
        Command command(u"-c dev --for brokers-down=0 --mute 1h --mute brokers-down=0"_s);
        QTRY_COMPARE_WITH_TIMEOUT(command.statuses(), QStringList{u"ok"_s}, kWaitMs);
        QVERIFY(succeeds(u"cluster kill dev 2"_s));
        QTRY_COMPARE_WITH_TIMEOUT(statusesOf(webhook), QStringList{u"firing"_s}, kWaitMs);
        QVERIFY(succeeds(u"alert remove brokers-down -c dev --yes"_s));
        QTRY_VERIFY_WITH_TIMEOUT(command.statuses().contains(u"resolved"), kWaitMs);
        QVERIFY(!tests::samsa(u"alert list -c dev --json"_s.split(u' ')).out.contains("brokers-down"));
    }

    void aCommandsOwnWebhookGetsWhatFiresWhenItTakesOver() {
        const tests::ClusterHome home;
        const tests::WebhookServer webhook({"HTTP/1.1 503 Busy\r\nRetry-After: 600\r\nContent-Length: 0\r\n\r\n"});
        QVERIFY(startDev(home));
        qputenv("SAMSA_WEBHOOK_URL", webhook.url().toUtf8());
        Command first(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(first.statuses(), QStringList{u"ok"_s}, kWaitMs);
        Command second(u"-c dev"_s);
        QVERIFY(succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(first.hasSaid("HTTP 503") && second.statuses().contains(u"firing"), kWaitMs);
        first.kill();
        QTRY_COMPARE_WITH_TIMEOUT(statusesOf(webhook), QStringList(2, u"firing"_s), kWaitMs);
        second.kill();
        const Command third(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(statusesOf(webhook), QStringList(3, u"firing"_s), kWaitMs);
    }

    void aSuspendedCommandIsReplacedAndRepeatsNothing() {
#ifdef Q_OS_WIN
        QSKIP("Windows has no signal that suspends a process.");
#endif
        const tests::ClusterHome home;
        const tests::WebhookServer saved;
        const tests::WebhookServer own;
        QVERIFY(startDev(home) && saveWebhook(saved));
        qputenv("SAMSA_WEBHOOK_URL", own.url().toUtf8());
        Command first(u"-c dev"_s);
        QTRY_COMPARE_WITH_TIMEOUT(first.statuses(), QStringList{u"ok"_s}, kWaitMs);
        Command second(u"-c dev"_s);
        QTRY_VERIFY_WITH_TIMEOUT(second.hasSaid("Another Samsa is in charge") && !second.statuses().isEmpty(), kWaitMs);
        QVERIFY(first.signal(u"STOP"_s) && succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!statusesOf(saved).isEmpty() && !statusesOf(own).isEmpty(), kWaitMs);

        QVERIFY(first.signal(u"CONT"_s));
        QTRY_VERIFY_WITH_TIMEOUT(first.hasSaid("Another Samsa is in charge"), kWaitMs);
        QVERIFY(succeeds(u"cluster restart dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(first.statuses().contains(u"resolved"), kWaitMs);
        for (const auto* webhook : {&saved, &own})
            QTRY_COMPARE_WITH_TIMEOUT(statusesOf(*webhook), (QStringList{u"firing"_s, u"resolved"_s}), kWaitMs);
    }

    void theWindowsProgramKeepsWatching() {
        tests::RealDesktop desktop(QStringLiteral(SAMSA_TEST_PROGRAM));
        const tests::ClusterHome home;
        qputenv("SAMSA_HOME", desktop.environment().value(u"SAMSA_HOME"_s).toUtf8());
        QVERIFY(startDev(home));
        QVERIFY2(desktop.start({u"samsa:local%3Adev/alerts"_s}), qPrintable(desktop.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(watchedBy(), u"window", kWaitMs);
        desktop.key(u"ctrl+q"_s);
        QVERIFY2(
            desktop.wait(u"the question"_s, [](const auto& sight) { return sight.over() == u"Keep watching dev?"; }),
            qPrintable(desktop.problem()));
        desktop.key(u"ctrl+Return"_s);
        QTRY_COMPARE_WITH_TIMEOUT(watchedBy(), u"background", kWaitMs);
        QVERIFY(succeeds(u"cluster kill dev 2"_s));
        QTRY_VERIFY_WITH_TIMEOUT(tests::samsa(u"alert history -c dev --json"_s.split(u' ')).out.contains("\"firing\""),
                                 kWaitMs);

        // A second start opens a window in the same process, which then closes without the question.
        QCOMPARE(tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), {}, {}, desktop.environment()).code, 0);
        QVERIFY2(desktop.wait(
                     u"the window"_s, [](const auto& sight) { return sight.isActive(); }, kWaitMs),
                 qPrintable(desktop.problem()));
        QCOMPARE(watchedBy(), u"window");
        desktop.key(u"ctrl+q"_s);
        QTRY_COMPARE_WITH_TIMEOUT(watchedBy(), u"background", kWaitMs);
        QVERIFY(succeeds(u"watch --stop"_s));
        QCOMPARE(watchedBy(), QString());
        QVERIFY2(desktop.terminate(), qPrintable(desktop.problem()));
    }
};

SAMSA_TEST(HandOverTest)
#include "hand_over_test.moc"
