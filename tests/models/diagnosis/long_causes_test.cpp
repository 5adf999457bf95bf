// Plots that last from minutes to hours. Beside the cause, they check that a verdict stays once it has been reached.
#include "models/base/format.h"
#include "tests/models/diagnosis/plot.h"
#include "tests/support/test_registry.h"

#include <cmath>
#include <numbers>

using namespace models::diagnosis;
using namespace Qt::StringLiterals;
using test::Plot;
using test::Scene;
using test::startUsual;

namespace {

#define SAID_ONLY(scene, cause) QCOMPARE((scene).verdicts.join(u' '), QStringLiteral(cause))

/// One consumer has read its partitions for a minute, and has just blocked at a message in the first.
void startBlocked(Scene& scene, int partitions) {
    scene.addPartitions(QList<double>(partitions, 10));
    scene.addMembers({100});
    scene.watch(60);
    scene.consumers[0].blocks = true;
    scene.partitions[0].poison = scene.partitions[0].end;
}

void restartAfter(Scene& scene, int awaySeconds, int lifeSeconds) {
    scene.stop(0);
    scene.watch(awaySeconds);
    scene.start(0);
    scene.watch(lifeSeconds);
}

void startJob(Scene& scene) {
    scene.addPartitions({1, 1});
    scene.addMembers({100});
    scene.stop(0);
}

/// The consumer that startBlocked() has blocked gets on twice, for less time than `fail` takes, and then blocks again.
void failAgainAndAgain(Scene& scene, const std::function<void()>& fail) {
    for (int i = 0; i < 2; ++i) {
        fail();
        scene.partitions[0].poison = -1;
        for (int passed = 0; passed < 420; passed += 5) {
            const QString reason = scene.watch(5).first().figures[u"reason"].toString();
            QVERIFY2(reason != u"periodic" && reason != u"commits-rarely", qPrintable(scene.last.headline()));
        }
        scene.partitions[0].poison = scene.partitions[0].end;
    }
    scene.forgetVerdicts();
    scene.watch(70);
}

void runHourly(Scene& scene, int hours) {
    for (int hour = 0; hour < hours; ++hour)
        restartAfter(scene, 3500, 100);
    scene.stop(0);
}

double swing(const Scene& scene, double periodSeconds) {
    return std::sin(2 * std::numbers::pi * static_cast<double>(scene.nowMs - Scene::kStartMs) / 1000 / periodSeconds);
}

/// Each partition gets between 5 and 15 messages a second.
void watchWaves(Scene& scene, int seconds, double periodSeconds) {
    for (int passed = 0; passed < seconds; passed += 3) {
        scene.setRates(10 + 5 * swing(scene, periodSeconds));
        scene.watch(3);
    }
}

/// The verdict, its start and its forecast must not follow the waves.
void fallBehindInWaves(Scene& scene, const std::function<void(int seconds)>& watch, int settleSeconds) {
    scene.replies.retention.insert(u"orders"_s, {true, 3'600'000, -1});
    const double speed = std::exchange(scene.consumers[0].speed, 1000);
    scene.watch(420);
    scene.consumers[0].speed = speed;
    watch(settleSeconds);
    scene.forgetVerdicts();
    const qint64 sinceMs = scene.last.first().sinceMs, expiryMs = scene.last.expiry.earliestMs;
    for (int step = 0; step < 100; ++step) {
        watch(24);
        SAID_ONLY(scene, "too-slow");
        QVERIFY(sinceMs > 0);
        QCOMPARE_LE(std::abs(scene.last.first().sinceMs - sinceMs), 240'000);
        QCOMPARE(scene.last.catchUp.kind, Estimate::Kind::Never);
        QVERIFY2(scene.last.expiry.earliestMs > expiryMs / 2 && scene.last.expiry.earliestMs < 2 * expiryMs,
                 qPrintable(scene.last.expiry.text));
    }
}

const Plot kLoops[] = {
    {"it crashes at a message, with a growing back-off", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         const qint64 blockedMs = s.nowMs;
         s.watch(5);
         for (const int seconds : {10, 20, 20})
             restartAfter(s, seconds, 6);
         QVERIFY(s.alarms.keys() == QStringList{u"stuck"_s});
         s.forgetVerdicts();
         for (const int seconds : {80, 160, 300, 300, 300})
             restartAfter(s, seconds, 6);
         s.stop(0);
         s.watch(200);
         SAID_ONLY(s, "stuck");
         QVERIFY(std::abs(s.last.first().sinceMs - blockedMs) < 12'000);
         QVERIFY(s.last.first().crashesAtMessage && s.last.first().next.command.contains(u"skip"));
     },
     19},
    {"it crashes, and all its partitions stop", "stuck",
     [](Scene& s) {
         startBlocked(s, 3);
         for (int i = 0; i < 8; ++i)
             restartAfter(s, 10, 8);
         QVERIFY(!s.last.first().crashesAtMessage && !s.last.first().next.command.contains(u"skip"));
     }},
    {"after the bad message is skipped, no other one is blamed", "stuck",
     [](Scene& s) {
         startBlocked(s, 2);
         for (int i = 0; i < 8; ++i)
             restartAfter(s, 10, 8);
         s.stop(0);
         s.watch(20);
         s.partitions[0].committed = ++s.partitions[0].position;
         s.partitions[0].poison = s.partitions[0].position;
         for (int i = 0; i < 4; ++i)
             QVERIFY(!s.watch(10).first().crashesAtMessage);
         for (int i = 0; i < 8; ++i) {
             restartAfter(s, 10, 8);
             QVERIFY(!s.last.first().crashesAtMessage);
         }
     }},
    {"it exceeds max.poll.interval.ms again and again", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         s.watch(70);
         s.forgetVerdicts();
         s.watch(230);
         for (int i = 0; i < 4; ++i)
             restartAfter(s, 120, 300);
         SAID_ONLY(s, "stuck");
         QVERIFY(!s.last.first().crashesAtMessage && s.last.first().next.text.contains(u"max.poll"));
     }},
    {"a crash loop continues while Samsa sleeps", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         for (const int seconds : {10, 20, 40, 80})
             restartAfter(s, seconds, 6);
         s.stop(0);
         s.prelude(3600);
         restartAfter(s, 200, 6);
         restartAfter(s, 300, 6);
     }},
    {"a crash loop ends permanently", "no-members",
     [](Scene& s) {
         startBlocked(s, 1);
         for (int i = 0; i < 5; ++i)
             restartAfter(s, 10, 8);
         s.stop(0);
         s.watch(370);
         s.forgetVerdicts();
         s.watch(10);
     }},
    {"it keeps restarting, but gets on", "rebalancing",
     [](Scene& s) {
         startUsual(s, {200});
         s.watch(60);
         for (int i = 0; i < 10; ++i)
             restartAfter(s, 15, 40);
     }},
    {"a deployment stops all members for a minute", "calm",
     [](Scene& s) {
         startUsual(s, {100});
         for (int i = 0; i < 3; ++i) {
             s.watch(600);
             restartAfter(s, 60, 200);
         }
     }},
    {"the member that has just left may return", "unknown",
     [](Scene& s) {
         startUsual(s, {100});
         s.watch(6);
         s.stop(0);
         QVERIFY(s.watch(35).headline().contains(u"restarting"));
     }},
};

const Plot kRhythms[] = {
    {"a job runs every hour", "harmless",
     [](Scene& s) {
         startJob(s);
         s.prelude(3000);
         restartAfter(s, 500, 100); // Samsa sees only the end of the first pause.
         s.forgetVerdicts();
         runHourly(s, 2);
         s.watch(1800);
         QCOMPARE(s.last.first().figures[u"reason"].toString(), u"periodic"_s);
     }},
    {"a job runs while Samsa sleeps", "harmless",
     [](Scene& s) {
         startJob(s);
         runHourly(s, 1);
         s.forgetVerdicts();
         s.prelude(3500);
         s.start(0);
         s.prelude(100);
         s.stop(0);
         s.prelude(2000);
         restartAfter(s, 1500, 100);
         s.stop(0);
         s.watch(3000);
     }},
    {"a job misses its run", "no-members",
     [](Scene& s) {
         startJob(s);
         runHourly(s, 2);
         s.forgetVerdicts();
         s.watch(3900);
         QVERIFY(s.alarms.isEmpty());
         QVERIFY(s.watch(900).headline().contains(u"overdue"));
     }},
    {"it commits every ten minutes", "harmless",
     [](Scene& s) {
         s.addPartitions({2, 2});
         s.addMembers({100, 100}, 600'000);
         s.prelude(1200);
         s.watch(610);
         s.forgetVerdicts();
         s.watch(4000);
     }},
    {"an outage is no rhythm", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         s.watch(900);
         s.partitions[0].poison = -1;
         s.watch(300);
         s.forgetVerdicts();
         s.partitions[0].poison = s.partitions[0].end;
         s.watch(70);
     }},
    {"crash loops are no rhythm", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         failAgainAndAgain(s, [&s] {
             for (int i = 0; i < 24; ++i)
                 restartAfter(s, 12, 8);
         });
     }},
    {"stalls are no rhythm", "stuck",
     [](Scene& s) {
         startBlocked(s, 1);
         failAgainAndAgain(s, [&s] { s.watch(480); });
     }},
    {"a member stays, and reads for five minutes in every twenty", "harmless",
     [](Scene& s) {
         s.addPartitions({2});
         s.addMembers({100});
         for (int i = 0; i < 5; ++i) {
             s.consumers[0].speed = 100;
             s.watch(300);
             s.forgetVerdicts();
             s.consumers[0].speed = 0;
             s.watch(900);
         }
     }},
    {"rare messages are no rhythm", "no-members",
     [](Scene& s) {
         s.addPartitions({0});
         s.addMembers({100});
         for (int i = 0; i < 4; ++i) {
             s.write(0, 10);
             s.watch(900);
         }
         s.stop(0);
         s.write(0, 10);
         s.watch(80);
     }},
    {"a retry topic delays its waves by five minutes", "harmless",
     [](Scene& s) {
         s.addPartitions({10, 10}, u"orders-retry"_s);
         s.addMembers({100});
         s.consumers[0].delayMs = 300'000;
         watchWaves(s, 3600, 420);
     }},
    {"a retry topic gets a message now and then", "calm",
     [](Scene& s) {
         s.addPartitions({10});
         s.addPartitions({0.01, 0.01}, u"orders-retry"_s);
         s.addMembers({100});
         s.consumers.append({u"retrier"_s, {1, 2}});
         s.consumers[0].partitions = {0};
         s.consumers[1].delayMs = 300'000;
         s.watch(5400);
     }},
    {"a topic of any name is delayed", "harmless",
     [](Scene& s) {
         s.addPartitions({10, 10});
         s.addMembers({100});
         s.consumers[0].delayMs = 120'000;
         s.prelude(200);
         s.watch(400);
         s.setRates(0);
         s.watch(200);
         watchWaves(s, 1800, 300);
     }},
    {"the consumer of a retry topic stalls", "stuck",
     [](Scene& s) {
         s.addPartitions({10}, u"orders-retry"_s);
         s.addMembers({100});
         s.consumers[0].delayMs = 300'000;
         s.watch(900);
         s.consumers[0].speed = 0;
         s.watch(70);
     }},
    {"a sink commits a partition when its file is full", "harmless",
     [](Scene& s) {
         s.addPartitions({50, 0.2});
         s.addMembers({1000}, 10'000);
         s.consumers[0].fileSize = 300;
         s.watch(60);
         s.forgetVerdicts();
         s.watch(1000);
     },
     18},
};

const Plot kWaves[] = {
    {"it falls behind in waves of traffic", "too-slow",
     [](Scene& s) {
         startUsual(s, {54});
         fallBehindInWaves(s, [&s](int seconds) { watchWaves(s, seconds, 240); }, 750);
     }},
    {"it falls behind, and its speed comes in waves too", "too-slow",
     [](Scene& s) {
         startUsual(s, {55}, 1000);
         const auto watch = [&s](int seconds) {
             for (int passed = 0; passed < seconds; passed += 2) {
                 s.setRates(10 + 2 * swing(s, 45));
                 s.consumers[0].speed = 55 - 25 * swing(s, 60);
                 s.watch(2);
             }
         };
         fallBehindInWaves(s, watch, 300);
     }},
    {"it works off each wave", "calm",
     [](Scene& s) {
         startUsual(s, {66});
         watchWaves(s, 600, 600);
         s.forgetVerdicts();
         watchWaves(s, 3600, 600);
     }},
    {"the first wave comes after a calm time", "calm",
     [](Scene& s) {
         startUsual(s, {66});
         s.watch(300);
         watchWaves(s, 1500, 300);
     },
     17},
    {"the traffic rises after a calm time, and stays", "surge",
     [](Scene& s) {
         startUsual(s, {66});
         s.watch(300);
         s.setRates(30);
         s.watch(120);
     }},
    {"it works off an outage in waves", "harmless",
     [](Scene& s) {
         startUsual(s, {70});
         s.watch(60);
         restartAfter(s, 600, 1);
         watchWaves(s, 480, 240);
         s.forgetVerdicts();
         watchWaves(s, 1500, 240);
     }},
    {"it is only a little too slow", "too-slow",
     [](Scene& s) {
         startUsual(s, {58});
         s.watch(900);
         s.forgetVerdicts();
         s.watch(3000);
         SAID_ONLY(s, "too-slow");
     },
     4},
};

/// Producers write two messages a second, and the topic keeps them for three minutes.
void startOvertaken(Scene& scene) {
    scene.addPartitions({2});
    scene.addMembers({0.5});
    scene.retentionMs = 180'000;
}

void staysTooSlowAndLosing(Scene& scene, int seconds) {
    for (int passed = 0; passed < seconds; passed += 10) {
        const Diagnosis& found = scene.watch(10);
        QCOMPARE(scene.causes().join(u' '), u"expired too-slow"_s);
        QVERIFY(found.headline().contains(u"too slow, and has lost messages"));
        QCOMPARE(found.catchUp.kind, Estimate::Kind::Never);
        QVERIFY2(std::abs(found.readPerSecond - 0.5) < 0.25, qPrintable(QString::number(found.readPerSecond)));
    }
}

const Plot kJumps[] = {
    {"retention overtakes a slow consumer again and again", "expired too-slow",
     [](Scene& s) {
         startOvertaken(s);
         s.watch(400);
         staysTooSlowAndLosing(s, 2400);
         // What it read between its last commit and a deletion cannot be told from what it lost. Nor can a first
         // loss that is as small as one of its commits, because a poll may find two commits.
         constexpr qint64 kCommitMax = 3;
         const qint64 counted = s.last.first().figures[u"lost"].toInteger();
         QCOMPARE_GE(counted, s.lost - kCommitMax);
         QCOMPARE_LE(counted, s.lost * 11 / 10);
         const QString since = models::format::dayAndClock(s.last.first().sinceMs, false);
         QVERIFY2(s.last.headline().contains(since), qPrintable(s.last.headline()));
     }},
    {"retention goes on overtaking it while Samsa sleeps", "expired too-slow",
     [](Scene& s) {
         startOvertaken(s);
         s.watch(600);
         s.prelude(200);
         for (int i = 0; i < 30; ++i)
             QVERIFY(s.watch(1).progress().cause != Cause::Harmless && s.last.readPerSecond < 1);
         staysTooSlowAndLosing(s, 600);
         QVERIFY(s.last.headline().contains(u"perhaps more earlier"));
     }},
    {"retention has been overtaking it since before Samsa watched", "expired too-slow",
     [](Scene& s) {
         startOvertaken(s);
         s.prelude(610);
         s.watch(90);
         staysTooSlowAndLosing(s, 300);
         QVERIFY(s.last.headline().contains(u"perhaps more earlier"));
     }},
    {"producers write more while retention overtakes it", "expired too-slow",
     [](Scene& s) {
         startOvertaken(s);
         s.watch(900);
         s.setRates(6);
         staysTooSlowAndLosing(s, 300);
     }},
    {"a consumer that was overtaken becomes faster", "expired",
     [](Scene& s) {
         startOvertaken(s);
         s.watch(610);
         s.consumers[0].speed = 5;
         QCOMPARE(s.watch(60).progress().cause, Cause::Harmless);
         QVERIFY(s.last.progress().next.text.isEmpty());
         s.watch(200);
         s.forgetVerdicts();
     }},
    {"retention overtakes a slow consumer, which resumes at the end", "expired",
     [](Scene& s) {
         s.addPartitions({20});
         s.addMembers({2});
         s.watch(100);
         Scene::Partition& log = s.partitions[0];
         const qint64 lost = 1000 - log.committed;
         log.begin = 1000;
         log.committed = log.position = log.end;
         s.consumers[0].speed = 100;
         s.forgetVerdicts();
         s.watch(600);
         SAID_ONLY(s, "expired");
         QVERIFY(std::abs(s.last.first().figures[u"lost"].toInteger() - lost) < 20);
         QCOMPARE(s.last.expiry.kind, Estimate::Kind::Already);
         QCOMPARE(s.last.progress().cause, Cause::None);
     }},
    {"a loss is not reported for ever", "none",
     [](Scene& s) {
         s.addPartitions({20});
         s.addMembers({2});
         s.watch(100);
         s.partitions[0].begin = 1000;
         s.partitions[0].committed = s.partitions[0].position = s.partitions[0].end;
         s.consumers[0].speed = 100;
         s.watch(910);
         s.forgetVerdicts();
     }},
    {"retention deletes what a stopped group has not read", "expired no-members",
     [](Scene& s) {
         s.addPartitions({10});
         s.prelude(100);
         s.partitions[0].begin = 500;
         QCOMPARE(s.watch(2).cause(), Cause::Expired);
         s.watch(30);
     }},
    {"a skip is named", "none",
     [](Scene& s) {
         s.addPartitions({0});
         s.write(0, 500);
         s.watch(10);
         s.partitions[0].committed = 500;
         s.watch(10);
         QVERIFY(s.last.headline().contains(u"skipped") && s.last.first().evidence.contains(u"forward by 500"));
         QVERIFY(s.last.first().evidence.contains(u"-0, the group's offsets were moved"));
     }},
};

} // namespace

class LongCausesTest : public QObject {
    Q_OBJECT

private slots:
    void isNamedAndStays_data() { test::addPlots({kLoops, kRhythms, kWaves, kJumps}); }
    void isNamedAndStays() { test::playPlot(1, 2); }
};

SAMSA_TEST(LongCausesTest)
#include "long_causes_test.moc"
