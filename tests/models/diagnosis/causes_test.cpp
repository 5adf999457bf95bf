// Simulated groups, each of which is watched for a few minutes.
#include "tests/models/diagnosis/plot.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::diagnosis;
using namespace Qt::StringLiterals;
using test::Plot;
using test::Scene;
using test::startUsual;

namespace {

void setQuota(Scene& scene, const QString& type, const QString& name, double bytesPerSecond) {
    scene.replies.quotas = {{{{type, name}}, {{u"consumer_byte_rate"_s, bytesPerSecond}}}};
}

const Plot kTroubles[] = {
    {"the last member leaves", "no-members",
     [](Scene& s) {
         startUsual(s, {100});
         s.watch(20);
         s.consumers.clear();
         s.watch(80);
     }},
    {"a killed member keeps its partitions for a session", "no-members",
     [](Scene& s) {
         startUsual(s, {100});
         s.watch(30);
         s.consumers[0].speed = 0;
         s.watch(45);
         s.consumers.clear();
         s.watch(80);
     }},
    {"a message of a stopped group is skipped", "no-members",
     [](Scene& s) {
         s.addPartitions({10, 10});
         s.watch(40);
         ++s.partitions[0].committed;
         s.watch(2);
     }},
    {"a topic has no owner", "no-members",
     [](Scene& s) {
         startUsual(s, {100});
         s.addPartitions({1}, u"returns"_s);
         s.watch(40);
     }},
    {"a slow group has left a topic", "too-slow no-members",
     [](Scene& s) {
         startUsual(s, {30});
         s.addPartitions({1}, u"returns"_s);
         s.watch(70);
     }},
    {"one partition is paused", "stuck",
     [](Scene& s) {
         startUsual(s, {100, 100, 100});
         s.partitions[1].poison = s.partitions[1].end;
         s.watch(60);
     }},
    {"a member blocks while Samsa watches", "stuck",
     [](Scene& s) {
         startUsual(s, {100});
         s.watch(30);
         s.consumers[0].blocks = true;
         s.partitions[1].poison = s.partitions[1].end;
         s.watch(65);
     }},
    {"a member blocked before, and the others commit", "stuck slow-member",
     [](Scene& s) {
         startUsual(s, {100, 0, 100});
         s.watch(60);
     }},
    {"the only member blocked before", "stuck harmless",
     [](Scene& s) {
         startUsual(s, {0});
         s.watch(170);
     }},
    {"a message makes the member crash", "stuck",
     [](Scene& s) {
         startUsual(s, {0});
         for (int i = 0; i < 6; ++i, ++s.consumers[0].restarts)
             s.watch(10);
     }},
    {"one partition is paused, and it commits every 30 s", "stuck",
     [](Scene& s) {
         startUsual(s, {100}, 30'000);
         s.partitions[1].poison = s.partitions[1].end;
         s.watch(180);
     }},
    {"one member is slow", "slow-member",
     [](Scene& s) {
         startUsual(s, {100, 12, 100});
         s.watch(60);
     }},
    {"a slow member stays in one partition for a minute", "slow-member",
     [](Scene& s) {
         startUsual(s, {100, 5, 100});
         s.consumers[1].batch = 300;
         s.prelude(100);
         s.watch(200);
     }},
    {"two of three members are slow", "slow-member",
     [](Scene& s) {
         startUsual(s, {10, 10, 100});
         s.watch(60);
     }},
    {"one partition is hot", "hot-partition",
     [](Scene& s) {
         s.addPartitions({5, 5, 60, 5, 5, 5});
         s.addMembers({30, 30, 30});
         s.prelude(20);
         s.watch(60);
     }},
    {"one partition is hot, and all members are too slow", "hot-partition too-slow",
     [](Scene& s) {
         s.addPartitions({10, 10, 60, 10, 10, 10});
         s.addMembers({8, 8, 8});
         s.prelude(20);
         s.watch(60);
     }},
    {"a busy topic beside a quiet one is not hot", "too-slow",
     [](Scene& s) {
         s.addPartitions({30, 30});
         s.addPartitions({1, 1, 1, 1}, u"returns"_s);
         s.addMembers({15, 15});
         s.prelude(20);
         s.watch(60);
     }},
    {"producers write more", "surge",
     [](Scene& s) {
         startUsual(s, {30, 30, 30});
         s.watch(30);
         s.setRates(30);
         s.watch(60);
     }},
    {"producers start", "too-slow",
     [](Scene& s) {
         startUsual(s, {30, 30, 30});
         s.setRates(0);
         s.watch(30);
         s.setRates(30);
         s.watch(60);
     }},
    {"all members are too slow", "too-slow",
     [](Scene& s) {
         startUsual(s, {13, 14, 15});
         s.watch(60);
     }},
    {"all members slow down", "too-slow",
     [](Scene& s) {
         startUsual(s, {100, 100, 100});
         s.watch(30);
         for (auto& each : s.consumers)
             each.speed = 8;
         s.watch(60);
     }},
    {"too slow, and it commits every 30 s", "too-slow",
     [](Scene& s) {
         startUsual(s, {10, 10, 10}, 30'000);
         s.watch(150);
     }},
    {"one member has twice the partitions", "too-slow slow-member",
     [](Scene& s) {
         startUsual(s, {14, 14, 14, 14, 14});
         s.watch(60);
     }},
    {"two members have twice the partitions", "too-slow",
     [](Scene& s) {
         startUsual(s, {14, 14, 14, 14});
         s.watch(60);
     }},
    {"a member keeps restarting", "rebalancing",
     [](Scene& s) {
         startUsual(s, {100, 100, 100});
         for (int i = 0; i < 4; ++i, ++s.consumers[1].restarts)
             s.watch(15);
     }},
    {"a static member has died", "stuck no-members",
     [](Scene& s) {
         startUsual(s, {100});
         s.isStatic = true;
         s.watch(30);
         s.consumers[0].speed = 0;
         s.watch(65);
     }},
    {"a rebalance does not end", "rebalancing",
     [](Scene& s) {
         startUsual(s, {100});
         s.state = u"PreparingRebalance"_s;
         s.watch(60);
     }},
    {"a transaction stays open", "open-transaction",
     [](Scene& s) {
         startUsual(s, {100});
         s.partitions[3].transaction = s.partitions[3].end;
         s.watch(60);
     }},
    {"a partition is offline", "unavailable",
     [](Scene& s) {
         startUsual(s, {100});
         s.partitions[3].isOffline = true;
         s.watch(20);
     }},
    {"the coordinator is down", "unavailable",
     [](Scene& s) {
         startUsual(s, {100});
         s.watch(30);
         s.isCoordinatorDown = true;
         s.consumers[0].speed = 0;
         s.watch(90);
     }},
    {"the cluster does not place groups as Kafka does", "none",
     [](Scene& s) {
         startUsual(s, {100});
         s.coordinator = 1;
         s.watch(30);
         s.isCoordinatorDown = true;
         s.watch(90);
     }},
    {"it reads at its quota", "throttled",
     [](Scene& s) {
         startUsual(s, {30});
         setQuota(s, u"client-id"_s, u"member-1"_s, 30'000);
         s.watch(60);
     }},
    {"it reads at the quota of some user", "throttled",
     [](Scene& s) {
         startUsual(s, {30});
         setQuota(s, u"user"_s, u"billing"_s, 30'000);
         s.watch(60);
     }},
    {"six client IDs share their user's quota", "throttled",
     [](Scene& s) {
         startUsual(s, QList<double>(6, 5));
         setQuota(s, u"user"_s, u"billing"_s, 30'000);
         s.watch(60);
     }},
    {"they share it, and commit in long pauses", "throttled",
     [](Scene& s) {
         startUsual(s, QList<double>(6, 5), 20'000);
         s.consumers[0].commitMs = 100'000;
         setQuota(s, u"user"_s, u"billing"_s, 30'000);
         s.watch(180);
     }},
    {"a partition is stuck beside a hot one of its member", "stuck hot-partition",
     [](Scene& s) {
         s.addPartitions({60, 2, 2, 2});
         s.addMembers({30});
         s.prelude(120);
         s.partitions[1].poison = s.partitions[1].end;
         s.watch(60);
     }},
    {"a quiet partition waits while a busy one moves", "stuck harmless",
     [](Scene& s) {
         s.addPartitions({50, 0.2});
         s.addMembers({100});
         s.write(1, 5);
         s.partitions[1].poison = 1;
         s.watch(60);
     }},
    {"it reads at half of a quota that is too small", "throttled too-slow",
     [](Scene& s) {
         startUsual(s, {15});
         setQuota(s, u"client-id"_s, u"member-1"_s, 30'000);
         s.watch(60);
     }},
    {"it reads far below a quota that would do", "too-slow",
     [](Scene& s) {
         startUsual(s, {10});
         setQuota(s, u"client-id"_s, u"member-1"_s, 100'000);
         s.watch(60);
     }},
    {"a share group is too slow", "too-slow",
     [](Scene& s) {
         s.type = u"share"_s;
         startUsual(s, {5, 20}, 1000);
         s.watch(60);
     }},
    {"a share group stops acknowledging", "stuck",
     [](Scene& s) {
         s.type = u"share"_s;
         startUsual(s, {100, 100}, 1000);
         s.watch(30);
         s.consumers[0].runs = s.consumers[1].runs = false;
         QVERIFY(s.watch(70).first().next.kind == NextStep::Kind::None);
     }},
    {"a job without members is too slow", "too-slow",
     [](Scene& s) {
         startUsual(s, {20});
         s.hasProtocol = s.consumers[0].joins = false;
         s.watch(60);
     }},
};

const Plot kCalms[] = {
    {"it keeps up", "none",
     [](Scene& s) {
         startUsual(s, {100, 100});
         s.watch(120);
     }},
    {"it commits once a minute", "harmless",
     [](Scene& s) {
         startUsual(s, {100}, 60'000);
         s.watch(400);
     }},
    {"members commit once a minute on a sparse topic", "calm",
     [](Scene& s) {
         startUsual(s, {100, 100, 100}, 60'000);
         s.setRates(0.03);
         s.watch(900);
     }},
    {"it was idle, and commits once a minute", "calm",
     [](Scene& s) {
         s.addPartitions({0, 0});
         s.addMembers({100}, 60'000);
         s.watch(200);
         s.setRates(1);
         s.watch(300);
     }},
    {"it commits every two minutes, did so just after a message, and was then idle", "calm",
     [](Scene& s) {
         s.addPartitions({0, 0});
         s.addMembers({100}, 120'000);
         s.consumers[0].nextCommitMs = s.nowMs + 40'000;
         s.watch(30);
         s.write(0, 5);
         s.watch(255);
         s.setRates(1);
         s.watch(400);
     }},
    {"it commits every five minutes, and was idle for half an hour", "calm",
     [](Scene& s) {
         s.addPartitions({1, 1});
         s.addMembers({100}, 300'000);
         s.watch(1000);
         s.setRates(0);
         s.watch(1800);
         s.forgetVerdicts();
         s.setRates(1);
         s.watch(700);
     }},
    {"it commits every two minutes", "calm",
     [](Scene& s) {
         startUsual(s, {100, 100}, 120'000);
         s.watch(600);
     }},
    {"a job without members commits once a minute", "harmless",
     [](Scene& s) {
         startUsual(s, {100}, 60'000);
         s.hasProtocol = s.consumers[0].joins = false;
         s.watch(400);
     }},
    {"bursts arrive at once", "calm",
     [](Scene& s) {
         startUsual(s, {50});
         s.setRates(1);
         s.consumers[0].batch = 500;
         for (int i = 0; i < 4; ++i) {
             s.watch(70);
             for (int partition = 0; partition < 6; ++partition)
                 s.write(partition, 400);
         }
     },
     12},
    {"bursts last 20 s", "calm",
     [](Scene& s) {
         startUsual(s, {100});
         for (int i = 0; i < 8; ++i) {
             s.setRates(i % 2 == 0 ? 35 : 1);
             s.watch(i % 2 == 0 ? 20 : 40);
         }
     }},
    {"a message follows an old marker", "none",
     [](Scene& s) {
         s.addPartitions({0, 10});
         s.addMembers({100});
         s.write(0, 1);
         s.partitions[0].markers = 1;
         s.watch(200);
         s.write(0, 2);
         s.watch(20);
     }},
    {"it works through an old backlog, partition by partition", "harmless",
     [](Scene& s) {
         startUsual(s, {150});
         s.consumers[0].batch = 1000;
         for (int partition = 0; partition < 6; ++partition)
             s.write(partition, 5000);
         s.watch(200);
     }},
    {"its offsets are reset", "harmless",
     [](Scene& s) {
         startUsual(s, {80});
         s.prelude(200);
         s.watch(20);
         for (auto& each : s.partitions)
             each.position = each.committed = 0;
         s.watch(10);
     }},
    {"a deployment replaces each member", "calm",
     [](Scene& s) {
         startUsual(s, {100, 100, 100});
         for (auto& each : s.consumers) {
             s.watch(10);
             each.joins = false;
             each.speed = 0;
             s.watch(8);
             each.joins = true;
             each.speed = 100;
             ++each.restarts;
         }
         s.watch(30);
     }},
    {"it stays a minute behind", "unknown",
     [](Scene& s) {
         s.addPartitions({10});
         s.addMembers({10});
         s.write(0, 600);
         s.watch(200);
     }},
    {"nobody runs, and messages have only just arrived", "unknown",
     [](Scene& s) {
         s.addPartitions({10});
         s.watch(5);
     }},
    {"it drains one partition for minutes before the next", "harmless",
     [](Scene& s) {
         startUsual(s, {150});
         s.consumers[0].batch = 100'000;
         for (int partition = 0; partition < 6; ++partition)
             s.write(partition, 30'000);
         s.watch(180);
     }},
    {"nobody runs, and nothing waits", "none",
     [](Scene& s) {
         s.addPartitions({0});
         s.watch(60);
     }},
};

} // namespace

class CausesTest : public QObject {
    Q_OBJECT

private slots:
    void isNamedWithoutFalseAlarms_data() { test::addPlots({kTroubles, kCalms}); }
    void isNamedWithoutFalseAlarms() { test::playPlot(0, 3); }
};

SAMSA_TEST(CausesTest)
#include "causes_test.moc"
