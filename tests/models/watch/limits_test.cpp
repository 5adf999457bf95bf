// The problems that a limit defines, and what the log tells a rule about them.
#include "tests/models/watch/watched_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class LimitsTest : public QObject {
    Q_OBJECT
    using Cluster = tests::WatchedCluster;
    using Kind = Cluster::Kind;
    using Subscription = models::problems::Subscription;
    using Unit = models::problems::Unit;
    static constexpr qint64 kHourMs = 3'600'000, kDayMs = 24 * kHourMs;

    static qint64 sinceMs(const Cluster& cluster, const Subscription& rule, const QString& subject = {}) {
        const auto* problem = cluster.log().find(rule.kind, subject);
        return problem != nullptr ? cluster.log().concernsSinceMs(rule, *problem) : 0;
    }
    static QString whyUnchecked(const Cluster& cluster, const Subscription& rule) {
        return cluster.log().whyUnchecked(rule).value_or(models::problems::Unchecked()).reason;
    }
    static void fillDisk(Cluster& cluster, qint64 percent) {
        using Disks = QList<models::wire::DiskUsage>;
        cluster.checks.disks = {{{u"1"_s, Disks{{u"/a"_s, false, 100, 90}}},
                                 {u"2"_s, Disks{{u"/a"_s, false, 100, 99}, {u"/b"_s, false, 100, 100 - percent}}}}};
    }

private slots:
    void lagIsAProblemOnlyOverTheLimitOfARule() {
        Cluster cluster;
        auto& billing = cluster.addGroup(u"billing"_s, 50'000);
        cluster.run();
        QVERIFY(cluster.log().open().isEmpty());
        const Subscription any{u"any"_s, Kind::Lag, u"*"_s, Unit::Messages, 10'000};
        const Subscription late{u"late"_s, Kind::Lag, u"billing"_s, Unit::Seconds, 300};
        billing.unreadSinceMs = cluster.nowMs - 290'000;
        cluster.run();
        cluster.log().setSubscriptions({any, late});
        const qint64 startMs = cluster.nowMs;
        QCOMPARE(sinceMs(cluster, any, u"billing"_s), startMs);
        QCOMPARE(sinceMs(cluster, late, u"billing"_s), 0);
        cluster.run(20);
        QCOMPARE(sinceMs(cluster, any, u"billing"_s), startMs);
        QCOMPARE(sinceMs(cluster, late, u"billing"_s), startMs + 10'000);
        QCOMPARE(cluster.sentences(), {u"Group billing is 5 min 11 s behind."_s});

        billing.unreadSinceMs = cluster.nowMs;
        billing.lag = 9000; // A lag that hovers around its limit is one problem.
        cluster.run(60);
        QCOMPARE(sinceMs(cluster, any, u"billing"_s), startMs);
        QCOMPARE(sinceMs(cluster, late, u"billing"_s), 0);
        billing.lag = 8000;
        cluster.run(31);
        QCOMPARE(cluster.log().findEnded(Kind::Lag, u"billing"_s)->endMs, cluster.nowMs - 30'000);
    }

    void aLagThatDipsHasNotBeenOverItsLimitAllAlong() {
        Cluster cluster;
        const Subscription rule{u"lag"_s, Kind::Lag, u"billing"_s, Unit::Messages, 100};
        cluster.log().setSubscriptions({rule});
        auto& billing = cluster.addGroup(u"billing"_s, 0);
        for (const qint64 lag : {500, 0, 500}) {
            billing.lag = lag;
            cluster.run();
        }
        QCOMPARE(sinceMs(cluster, rule, u"billing"_s), cluster.nowMs);
        cluster.log().setSubscriptions({});
        QVERIFY(cluster.log().open().isEmpty());
    }

    void anIncompleteLagCanExceedALimitButNeverMeetIt() {
        Cluster cluster;
        const Subscription rule{u"lag"_s, Kind::Lag, u"bill*"_s, Unit::Messages, 100};
        cluster.log().setSubscriptions({rule});
        cluster.run();
        QCOMPARE(whyUnchecked(cluster, rule), u"no group matches bill*"_s);
        auto& billing = cluster.addGroup(u"billing"_s, 500);
        billing.lagCertainty = models::Certainty::atLeast(u"broker 2 does not answer"_s);
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"Group billing is at least 500 messages behind."_s});
        billing.lag = 0;
        cluster.run(120);
        QCOMPARE(cluster.log().open().value(0).recoveringSinceMs, 0);
        QCOMPARE(whyUnchecked(cluster, rule), u"broker 2 does not answer"_s);
    }

    void anOldTimestampThatIsInDoubtExceedsNoLimit() {
        Cluster cluster;
        const Subscription rule{u"lag"_s, Kind::Lag, u"billing"_s, Unit::Seconds, 120};
        cluster.log().setSubscriptions({rule});
        auto& billing = cluster.addGroup(u"billing"_s, 5);
        auto& partition = billing.partitions.emplaceBack();
        partition.committed = partition.lag = 5;
        billing.unreadSinceMs = partition.unreadSinceMs = cluster.nowMs - kHourMs;
        partition.unreadAtMost = true;
        cluster.run();
        QVERIFY(cluster.log().open().isEmpty());
        QVERIFY(cluster.log().whyUnchecked(rule).value_or(models::problems::Unchecked()).isAwaited);
        billing.partitions.first().unreadAtMost = false;
        cluster.run();
        QVERIFY(sinceMs(cluster, rule, u"billing"_s) > 0);
    }

    void aGroupThatIsStalledAndOverItsLimitHasOneRow() {
        Cluster cluster;
        cluster.log().setSubscriptions({{u"lag"_s, Kind::Lag, u"*"_s, Unit::Messages, 100}});
        cluster.addGroup(u"billing"_s, 500);
        cluster.run();
        cluster.log().report({.kind = Kind::Stalled, .subject = u"billing"_s}, cluster.nowMs);
        QCOMPARE(cluster.attention().count(), 1);
        QCOMPARE(cluster.attention().problems[0].repeated, {cluster.log().find(Kind::Lag, u"billing"_s)->id});
    }

    void aLimitOnACountOnlyDecidesWhetherTheRuleIsConcerned() {
        Cluster cluster;
        const Subscription many{u"many"_s, Kind::UnderReplicated, {}, Unit::Partitions, 2};
        const Subscription twoDown{u"down"_s, Kind::BrokerDown, {}, Unit::Brokers, 1};
        cluster.log().setSubscriptions({many, twoDown});
        cluster.topics.underReplicated = 2;
        cluster.brokers.brokers[0].state = models::session::BrokerState::Down;
        cluster.run(5);
        QCOMPARE(cluster.log().open().size(), 2);
        QCOMPARE(sinceMs(cluster, many) + sinceMs(cluster, twoDown, u"1"_s), 0);
        cluster.topics.underReplicated = 3;
        cluster.brokers.brokers[1].state = models::session::BrokerState::Down;
        cluster.run();
        QCOMPARE(sinceMs(cluster, many), cluster.nowMs);
        QCOMPARE(sinceMs(cluster, twoDown, u"1"_s), cluster.nowMs);
    }

    void aDiskHasTheUsualLimitUntilARuleSetsAnother() {
        Cluster cluster;
        fillDisk(cluster, 86);
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"Broker 2 is 86% full, with 14 B free in /b."_s});
        QVERIFY(cluster.watcher.fullestDisk() == models::watch::FullestDisk(u"2"_s, {86, {}}));
        fillDisk(cluster, 84);
        cluster.run(30);
        QCOMPARE(cluster.log().open().value(0).recoveringSinceMs, 0);
        cluster.log().setSubscriptions({{u"disk"_s, Kind::Disk, {}, Unit::Percent, 90}});
        cluster.run(11);
        QVERIFY(cluster.log().open().isEmpty());
    }

    void theDiskOfThisComputerNeedsARule() {
        Cluster cluster;
        cluster.brokers.brokers[1].host = u"127.0.0.1"_s;
        fillDisk(cluster, 99);
        cluster.run();
        QVERIFY(cluster.log().open().isEmpty());
        cluster.log().setSubscriptions({{u"disk"_s, Kind::Disk, {}, Unit::Percent, 90}});
        QVERIFY(cluster.attention().state == models::watch::ClusterState::Severe);
    }

    void aDiskThatCannotBeReadIsUnknown() {
        Cluster cluster;
        const Subscription rule{u"disk"_s, Kind::Disk, {}, Unit::Percent, 85};
        fillDisk(cluster, 10);
        cluster.checks.disks->last().second = models::fail(models::ErrorCode::NotAuthorized, {}, {});
        cluster.run();
        QVERIFY(cluster.attention().state == models::watch::ClusterState::Fine);
        QVERIFY(cluster.watcher.fullestDisk().percent.certainty.kind == models::Certainty::Kind::AtLeast);
        cluster.log().setSubscriptions({rule});
        QCOMPARE(whyUnchecked(cluster, rule), u"this login needs the Describe permission on the cluster"_s);
        QCOMPARE(cluster.attention().unchecked, {u"1 alert(s)"_s});
    }

    void aCertificateIsAProblemUntilEveryBrokerHasANewOne() {
        using Chain = QList<models::wire::CertificateExpiry>;
        Cluster cluster;
        const Chain old{{u"CN=kafka"_s, cluster.nowMs + 3 * kDayMs}},
            renewed{{u"CN=kafka"_s, cluster.nowMs + 90 * kDayMs}};
        cluster.checks.certificates = {{{u"1"_s, renewed}, {u"2"_s, old}}};
        cluster.run();
        QVERIFY(cluster.sentences().value(0).startsWith(u"The certificate CN=kafka of broker 2 expires on 2027-01-1"));
        cluster.checks.certificates->last().second = models::fail(models::ErrorCode::Unreachable, {}, u"it is down"_s);
        cluster.run(30);
        QCOMPARE(cluster.log().open().size(), 1);
        cluster.checks.certificates->last().second = renewed;
        cluster.run(11);
        QVERIFY(cluster.log().open().isEmpty());

        cluster.checks.certificates = {{{u"1"_s, Chain{{u"CN=me"_s, cluster.nowMs - kDayMs, true}}}}};
        cluster.run();
        QVERIFY(cluster.sentences().value(0).startsWith(u"The client certificate expired on"));
        QVERIFY(cluster.attention().problems[0].isSevere);
    }

    void aBackupIsOverdueOnlyByARule() {
        Cluster cluster;
        const Subscription rule{u"backup"_s, Kind::Backup, {}, Unit::Hours, 26};
        cluster.run();
        QCOMPARE(whyUnchecked(cluster, rule), u"no backup of this cluster was made on this computer"_s);
        cluster.checks.backups = {{{.place = u"/a"_s, .topics = {u"*"_s}, .savedMs = cluster.nowMs, .hasFailed = true},
                                   {.place = u"/b"_s, .topics = {u"*"_s}, .savedMs = cluster.nowMs - 30 * kHourMs},
                                   {.place = u"/restored-from"_s}}};
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"The last backup to /a failed."_s});
        cluster.log().setSubscriptions({rule});
        QCOMPARE(cluster.sentences().value(1), u"The last backup to /b is 30 h old."_s);
        QCOMPARE(sinceMs(cluster, rule, u"/a"_s), 0);
        QCOMPARE(sinceMs(cluster, rule, u"/b"_s), cluster.nowMs);
    }
};

SAMSA_TEST(LimitsTest)
#include "limits_test.moc"
