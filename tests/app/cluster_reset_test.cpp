// The verbs of `samsa cluster` that destroy data: what the lock refuses, and what can be undone.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;

class ClusterResetTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    QString m_servers;

    static tests::Outcome typed(const QString& line) { return tests::samsa(QProcess::splitCommand(line)); }
    static bool hasMessage() { return typed(u"search -c dev -t orders --where offset>=0"_s).out.contains("paid"); }
    static bool hasSnapshot() { return typed(u"cluster snapshots dev"_s).out.contains("before-reset"); }

private slots:
    void init() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"localhost:%1"_s.arg(port);
        QCOMPARE(typed(u"cluster up dev --brokers 1 --topic orders:1 --port %1"_s.arg(port)).code, 0);
        QCOMPARE(typed(u"send -c dev -t orders --yes paid"_s).code, 0);
    }
    void cleanup() { m_home.reset(); }

    void aResetCanBeUndone() {
        const auto reset = typed(u"cluster reset dev"_s);
        QVERIFY2(reset.code == 0 && reset.err.contains("samsa cluster rewind dev before-reset"), reset.err);
        QVERIFY(!hasMessage());
        const auto rewind = typed(u"cluster rewind dev before-reset --yes"_s);
        QVERIFY2(rewind.code == 0, rewind.err);
        QVERIFY(hasMessage());
    }

    void aLargeClusterKeepsNoSnapshot() {
        QCOMPARE(typed(u"cluster reset dev"_s).code, 0);
        QVERIFY(hasSnapshot());
        QFile large(m_home->path() + u"/clusters/dev/node-1/data/large"_s);
        QVERIFY(large.open(QIODevice::WriteOnly) && large.resize(100'000'001));
        QCOMPARE(typed(u"cluster reset dev"_s).code, 0);
        QVERIFY(!hasSnapshot()); // The earlier one would pass for this reset's.
    }

    void aMaskedClusterKeepsNoSnapshot() {
        QCOMPARE(typed(u"mask add orders value.email -c dev --yes"_s).code, 0);
        QCOMPARE(typed(u"cluster down dev"_s).code, 0);
        QCOMPARE(typed(u"cluster reset dev"_s).code, 0);
        QVERIFY(!hasSnapshot());
    }

    void aMaskedClusterKeepsNothingOfARewind() {
        const auto isKept = [] { return typed(u"cluster snapshots dev"_s).out.contains("before-rewind"); };
        QCOMPARE(typed(u"cluster snapshot dev mine"_s).code, 0);
        QCOMPARE(typed(u"cluster rewind dev mine"_s).code, 0);
        QVERIFY(isKept());
        QCOMPARE(typed(u"mask add orders value.email -c dev --yes"_s).code, 0);
        QVERIFY(!isKept());
        QCOMPARE(typed(u"cluster rewind dev mine"_s).code, 0);
        QVERIFY(!isKept());
    }

    void protectingAClusterErasesItsSnapshot_data() {
        QTest::addColumn<QString>("line");
        QTest::newRow("masked") << u"mask add orders value.email -c dev --yes"_s;
        QTest::newRow("production") << u"connection add shop --production --yes --servers SERVERS"_s;
    }

    void protectingAClusterErasesItsSnapshot() {
        QFETCH(QString, line);
        QCOMPARE(typed(u"cluster snapshot dev mine"_s).code, 0);
        QCOMPARE(typed(u"cluster reset dev"_s).code, 0);
        QVERIFY(hasSnapshot());
        const auto change = typed(line.replace(u"SERVERS"_s, m_servers));
        QVERIFY2(change.code == 0 && (change.out + change.err).contains("no longer be undone"),
                 change.out + change.err);
        QVERIFY(!hasSnapshot() && typed(u"cluster snapshots dev"_s).out.contains("mine"));
    }

    void theLockIsHonoured_data() {
        QTest::addColumn<bool>("isProduction");
        QTest::newRow("production") << true;
        QTest::newRow("read-only") << false;
    }
    void theLockIsHonoured() {
        QFETCH(bool, isProduction);
        QCOMPARE(typed(u"connection add shop --secrets none --yes --servers %1 %2"_s.arg(
                           m_servers, isProduction ? u"--production"_s : u"--read-only"_s))
                     .code,
                 0);
        for (const auto& state : {u"down"_s, u"up"_s}) {
            QCOMPARE(typed(u"cluster %1 dev"_s.arg(state)).code, 0);
            for (const auto& line :
                 {u"reset dev --yes"_s, u"reset dev --unlock dev"_s, u"down dev --delete --yes"_s,
                  u"down --all --delete"_s, u"replace-disk dev 1"_s, u"up dev --set log.retention.ms=1"_s}) {
                const auto refused = typed(u"cluster "_s + line);
                QVERIFY2(refused.code == 3 && refused.err.contains("--unlock shop"), line.toUtf8() + refused.err);
            }
        }
        QVERIFY(hasMessage());
        QCOMPARE(typed(u"cluster reset dev --unlock shop"_s).code, 0);
        QVERIFY(!hasMessage());
        QCOMPARE(hasSnapshot(), !isProduction);
        QCOMPARE(typed(u"cluster down dev --delete"_s).code, 3); // The lock outlives the cluster's old ID.
        QCOMPARE(typed(u"cluster down dev --delete --unlock shop"_s).code, 0);
        QVERIFY(!QFile::exists(m_home->path() + u"/clusters/dev"_s));
    }
};

SAMSA_TEST(ClusterResetTest)
#include "cluster_reset_test.moc"
