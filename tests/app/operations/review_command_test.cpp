// `samsa review` on a real cluster, as a script would use it.
#include "models/workbench/workbench.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class ReviewCommandTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    static constexpr qint64 kHourMs = 3'600'000, kDayMs = 24 * kHourMs;
    std::unique_ptr<tests::ClusterHome> m_home;
    models::client::ClientConfig m_config;

    static tests::Outcome samsa(const QString& line, const QString& cluster = u"-c dev"_s) {
        return tests::samsa(u"%1 %2 --yes --json"_s.arg(line, cluster).split(u' '));
    }
    static bool eventually(const std::function<bool()>& step) {
        bool done = false;
        return QTest::qWaitFor([&] { return done = done || step(); }, kWaitMs);
    }
    static QMap<QString, QJsonObject> consumerFindings(const tests::Outcome& review) {
        QMap<QString, QJsonObject> all;
        for (const auto findings = review.json().value(u"findings").toArray(); const QJsonValue finding : findings)
            if (finding[u"area"].toString() == u"consumers")
                all.insert(finding[u"id"].toString(), finding.toObject());
        return all;
    }
    /// Makes a topic with four messages of this age and a new one, and a stopped group that has read the first.
    static void plant(const QString& group, const QString& retention, qint64 ageMs, const QString& cluster = u"dev"_s) {
        const QString named = u"-c "_s + cluster;
        const QString topic = group + u"-input"_s;
        QCOMPARE(samsa(u"topic create %1 --partitions 1 --set retention.ms=%2"_s.arg(topic, retention), named).code, 0);
        tests::RawClients clients(models::workbench::Workbench({u"test"_s}).open({cluster}).value()->info().config);
        for (const qint64 age : {ageMs + kHourMs, ageMs, ageMs, ageMs, qint64{0}})
            QVERIFY(eventually([&] { return clients.produce(topic, QDateTime::currentMSecsSinceEpoch() - age, 10); }));
        QVERIFY(eventually(
            [&] { return samsa(u"group reset %1 --topic %2 --to-offset 1"_s.arg(group, topic), named).code == 0; }));
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        const auto started =
            tests::samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts()).split(u' '));
        QVERIFY2(started.code == 0, started.err.constData());
        m_config = models::workbench::Workbench({u"test"_s}).open({u"dev"_s}).value()->info().config;
        const auto fresh = samsa(u"review"_s);
        QCOMPARE(fresh.code, 0);
        QCOMPARE(fresh.json().value(u"findings"), QJsonValue(QJsonArray()));
        plant(u"ledger"_s, u"7d"_s, 164 * kHourMs);
        plant(u"nightly"_s, u"7d"_s, 20 * kHourMs);
        plant(u"monthly"_s, u"90d"_s, 25 * kDayMs);
        plant(u"retired"_s, u"365d"_s, 100 * kDayMs);
    }
    void cleanupTestCase() { m_home.reset(); }

    void itFindsTheRisksAndNotTheirLookAlikes() {
        const auto review = samsa(u"review"_s);
        QCOMPARE(review.code, 3);
        const auto findings = consumerFindings(review);
        QCOMPARE(findings.keys(), (QStringList{u"abandoned-group"_s, u"retention-overtakes-group:ledger"_s}));
        QCOMPARE(findings.first().value(u"subjects").toArray(), QJsonArray{u"retired"_s});
        QCOMPARE(findings.last().value(u"severity").toString(), u"severe"_s);
        QCOMPARE(findings.last().value(u"sentence").toString(),
                 u"ledger has unread messages in ledger-input that reach the retention limit in about 4 h."_s);
        const auto text = tests::samsa(u"review -c dev"_s.split(u' '));
        QCOMPARE(text.code, 3);
        QVERIFY2(text.out.startsWith("Severe") && text.out.contains("samsa finding fix abandoned-group -c dev"),
                 text.out);
    }

    void anAcceptedFindingEndsWithZero_data() {
        QTest::addColumn<QString>("cluster");
        QTest::newRow("a name") << u"-c dev"_s;
        QTest::newRow("an address") << u"-b %1"_s.arg(m_config.bootstrapServers);
    }
    void anAcceptedFindingEndsWithZero() {
        QFETCH(QString, cluster);
        QCOMPARE(samsa(u"review"_s, cluster).code, 3);
        QCOMPARE(samsa(u"finding accept retention-overtakes-group --reason known"_s, cluster).code, 0);
        const auto review = samsa(u"review"_s, cluster);
        QCOMPARE(review.code, 0);
        QCOMPARE(consumerFindings(review).last().value(u"reason").toString(), u"known"_s);
        QCOMPARE(samsa(u"finding reopen retention-overtakes-group:ledger"_s, cluster).code, 0);
        QCOMPARE(samsa(u"review"_s, cluster).code, 3);
    }

    /// It needs another profile, because this one knows the address as that of its local cluster.
    void anAddressSharesTheAcceptancesOfItsConnection() {
        const QTemporaryDir otherHome;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, otherHome.path());
        const auto codeOf = [&environment](const QString& line) {
            return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), {}, environment).code;
        };
        const QString& servers = m_config.bootstrapServers;
        QCOMPARE(codeOf(u"connection add prod --production --yes --servers "_s + servers), 0);
        QCOMPARE(codeOf(u"review -b "_s + servers), 3);
        QCOMPARE(codeOf(u"finding accept retention-overtakes-group --reason known --yes -b "_s + servers), 0);
        // Single replicas are severe too, because this profile does not know that the cluster is local.
        QCOMPARE(codeOf(u"review -c prod"_s), 3);
        QCOMPARE(codeOf(u"finding accept single-replica --reason known --yes -b "_s + servers), 0);
        QCOMPARE(codeOf(u"review -c prod"_s), 0);
    }

    void whatTheLoginMayNotReadIsNoSuccess() {
        const auto port = tests::ClusterHome::freePorts();
        QCOMPARE(tests::samsa(u"cluster up shut --brokers 1 --secure --port %1"_s.arg(port).split(u' ')).code, 0);
        const QString admin = u"-c shut"_s;
        const QString alice =
            u"-F %1/clusters/shut/security/alice.properties -b localhost:%2"_s.arg(m_home->path()).arg(port);
        QCOMPARE(samsa(u"review"_s, admin).code, 0);
        const auto blind = samsa(u"review"_s, alice);
        QCOMPARE(blind.json().value(u"findings"), QJsonValue(QJsonArray()));
        QCOMPARE(blind.code, 3);

        // She may now describe everything, but read no message.
        plant(u"ledger"_s, u"7d"_s, 164 * kHourMs, u"shut"_s);
        for (const auto& rights :
             {u"--topic * --on-cluster --operation DescribeConfigs"_s, u"--group * --operation Describe"_s,
              u"--on-cluster --operation Describe"_s, u"--topic * --operation Describe"_s})
            QCOMPARE(samsa(u"acl add alice "_s + rights, admin).code, 0);
        QVERIFY(eventually([&] { return !consumerFindings(samsa(u"review"_s, alice)).isEmpty(); }));
        const auto described = samsa(u"review"_s, alice);
        QCOMPARE(consumerFindings(described).first().value(u"severity").toString(), u"severe"_s);
        QVERIFY2(described.out.contains("may not read __consumer_offsets"), described.out);
    }

    void eachPrintedCommandFixesItsFindingAndCanBeUndone() {
        const auto findings = consumerFindings(samsa(u"review"_s));
        for (const auto& [id, finding] : findings.asKeyValueRange()) {
            const auto isFound = [id = id] { return consumerFindings(samsa(u"review"_s)).contains(id); };
            QString command = finding.value(u"command").toString().section(u' ', 1, -3);
            if (id == u"abandoned-group") { // The group has only just committed, so it may return.
                QCOMPARE(samsa(command).code, 3);
                command += u" --allow skipping"_s;
            }
            const auto fixed = samsa(command);
            QVERIFY2(fixed.code == 0, fixed.out + fixed.err);
            QVERIFY(eventually([&] { return !isFound(); }));
            const auto undone = samsa(u"undo"_s);
            QVERIFY2(undone.code == 0, undone.out + undone.err);
            QVERIFY(eventually(isFound));
        }
    }
};

SAMSA_TEST(ReviewCommandTest)
#include "review_command_test.moc"
