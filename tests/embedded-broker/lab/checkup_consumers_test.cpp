// The check-up's rules about consumers, with planted mistakes and with correct clients that look similar.
#include "tests/embedded-broker/lab/checkup_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>

class CheckupConsumersTest : public QObject {
    Q_OBJECT
    using Rig = tests::CheckupRig;
    using Kind = Rig::Kind;
    using Offset = broker::Offset;

    static void join(Rig& rig, const Rig::Client& client) {
        rig.see(client, {.kind = Kind::Member, .name = "billing"});
    }
    static void fetch(Rig& rig, const Rig::Client& client, Offset from, Offset next, bool mayBeAborted = false) {
        rig.see(client,
                {.kind = Kind::Delivered, .connection = 1, .from = from, .next = next, .mayBeAborted = mayBeAborted});
    }
    static void commit(Rig& rig, const Rig::Client& client, Offset before, Offset offset, bool byMember = true) {
        rig.see(client, {.kind = Kind::Committed,
                         .correlationId = static_cast<std::int32_t>(offset),
                         .from = before,
                         .next = offset,
                         .name = "billing",
                         .byMember = byMember});
    }
    /// The library fetches and sends heartbeats for this long.
    static void poll(Rig& rig, const Rig::Client& client, int seconds) {
        for (int i = 0; i < seconds; ++i, rig.now += 1000) {
            join(rig, client);
            rig.see(client, {.kind = Kind::Polled});
        }
    }
    /// The consumer receives 0 to 9 and 20 to 29, and commits 30.
    static void jump(Rig& rig, const Rig::Client& client) {
        join(rig, client);
        fetch(rig, client, 0, 10);
        commit(rig, client, -1, 10);
        fetch(rig, client, 20, 30);
        commit(rig, client, 10, 30);
    }
    static void rebalance(Rig& rig, const std::vector<std::string>& causes) {
        for (const auto& cause : causes)
            rig.entry({{"kind", "rebalance"},
                       {"group", "billing"},
                       {"generation", rig.now},
                       {"cause", cause},
                       {"client", "worker"},
                       {"text", cause}});
    }

private slots:
    void findsSkippedMessages() {
        Rig rig;
        rig.holes = {10, 19};
        jump(rig, rig.client("worker"));
        fetch(rig, rig.client("other"), 0, 30);
        const auto finding = rig.finding("skipped");
        QCOMPARE(finding.level, Rig::Level::Error);
        QCOMPARE(finding.title, "billing skipped 8 messages");
        QCOMPARE(finding.evidence.at(0).offsets.at(0), 11);
        rig.entry({{"kind", "snapshot"}, {"rewound", true}});
        QCOMPARE(rig.finding("skipped").title, finding.title);
    }

    void fetchesOfAnotherGroupProveNothing() {
        Rig rig;
        const auto client = rig.client("rdkafka");
        jump(rig, client);
        rig.see(client, {.kind = Kind::Member, .name = "audit"});
        rig.see(client, {.kind = Kind::Resumed, .next = -1, .name = "audit"});
        QCOMPARE(rig.level("skipped"), "error");
        fetch(rig, client, 0, 30);
        QCOMPARE(rig.level("skipped"), "unknown");
    }

    void findsACommitAheadOfTheFetches() {
        Rig rig;
        const auto client = rig.client("worker");
        fetch(rig, client, 0, 10);
        commit(rig, client, -1, 11, false);
        QCOMPARE(rig.finding("skipped").title, "billing skipped 1 message");
    }

    void gapsWithoutMessagesAreNoSkips() {
        Rig rig;
        rig.holes = {10, 11, 12, 13, 19};
        rig.aborted = {14, 15, 16, 17, 18};
        jump(rig, rig.client("worker"));
        QCOMPARE(rig.level("skipped"), "passed");
    }

    void resetsAreNoSkips() {
        Rig retention;
        retention.logStart = 15;
        jump(retention, retention.client("worker"));
        QCOMPARE(retention.level("skipped"), "passed");

        Rig rig;
        const auto client = rig.client("rdkafka");
        fetch(rig, client, 0, 10);
        rig.see(client, {.kind = Kind::Listed, .next = 20});
        fetch(rig, client, 20, 30);
        commit(rig, client, -1, 30);
        rig.see(client, {.kind = Kind::Closed, .connection = 1});
        commit(rig, client, 30, 500, false);
        commit(rig, rig.client("admin", 8), 500, 600, false);
        fetch(rig, client, 600, 610);
        commit(rig, client, 600, 610);
        QCOMPARE(rig.level("skipped"), "passed");
    }

    void whatWasNotSeenIsNoSkip() {
        Rig midStream;
        auto old = midStream.client("worker");
        old.sinceMs = Rig::kStartMs - 1;
        commit(midStream, old, 10, 50);
        QCOMPARE(midStream.level("skipped"), "absent");
        fetch(midStream, old, 80, 90);
        commit(midStream, old, 50, 90);
        QCOMPARE(midStream.level("skipped"), "passed");

        Rig killed;
        jump(killed, killed.client("worker"));
        killed.checkup.brokerDown(1, killed.now + 100);
        QCOMPARE(killed.level("skipped"), "unknown");

        Rig container;
        jump(container, container.client("worker", 0));
        QCOMPARE(container.level("skipped"), "unknown");

        Rig halfKnown;
        fetch(halfKnown, halfKnown.client("worker", 0), 50, 60);
        commit(halfKnown, halfKnown.client("worker"), 0, 60, false);
        QCOMPARE(halfKnown.level("skipped"), "unknown");

        Rig leaderless;
        leaderless.hasLeader = false;
        jump(leaderless, leaderless.client("worker"));
        QCOMPARE(leaderless.level("skipped"), "unknown");
    }

    void linksTransactionalCommitsByProcess() {
        Rig rig;
        const auto consumer = rig.client("consumer");
        const auto producer = rig.client("producer");
        fetch(rig, consumer, 0, 10);
        rig.see(producer, {.kind = Kind::Committed, .from = 0, .next = 10, .name = "billing", .inTransaction = true});
        QCOMPARE(rig.level("skipped"), "passed");
        rig.see(producer, {.kind = Kind::Committed, .from = 10, .next = 12, .name = "billing", .inTransaction = true});
        QCOMPARE(rig.level("skipped"), "error");
    }

    /// Two members take turns, brokers die with their last observations, and the rest arrive in any order.
    void correctConsumersSurviveChaos() {
        for (unsigned seed = 0; seed < 40; ++seed) {
            std::mt19937 random(seed);
            Rig rig;
            rig.logEnd = rig.stableEnd = 100'000;
            const std::array members{rig.client("a", 7), rig.client("b", 8)};
            std::array<std::deque<std::pair<Rig::Client, Rig::Observation>>, 3> unsent; // By broker.
            std::size_t member = 0;
            std::size_t leader = 0;
            Offset position = 0;
            Offset committed = -1;
            for (int step = 0; step < 200; ++step) {
                rig.now += 100;
                const auto choice = random() % 20;
                if (choice == 0) { // A rebalance.
                    member = 1 - member;
                    position = std::max<Offset>(committed, 0);
                } else if (choice == 1) {
                    std::erase_if(unsent[leader],
                                  [&rig](const auto& each) { return each.second.atMs > rig.now - 1000; });
                    rig.checkup.brokerDown(1, rig.now + 300);
                    leader = 1 - leader;
                } else if (choice < 12) {
                    const Offset from = std::exchange(position, position + static_cast<Offset>(random() % 20));
                    unsent[leader].push_back(
                        {members[member], {.kind = Kind::Delivered, .atMs = rig.now, .from = from, .next = position}});
                } else {
                    unsent[2].push_back({members[member],
                                         {.kind = Kind::Committed,
                                          .atMs = rig.now,
                                          .correlationId = step,
                                          .from = std::exchange(committed, position),
                                          .next = position,
                                          .name = "billing",
                                          .byMember = true}});
                }
            }
            while (!std::ranges::all_of(unsent, [](const auto& queue) { return queue.empty(); })) {
                if (auto& queue = unsent[random() % 3]; !queue.empty()) {
                    rig.see(queue.front().first, queue.front().second);
                    queue.pop_front();
                }
            }
            QVERIFY(rig.level("skipped") != "absent");
            for (const auto& finding : rig.findings())
                QVERIFY2(finding.level > Rig::Level::Warning, (std::to_string(seed) + ": " + finding.title).c_str());
        }
    }

    void countsRedeliveriesPerFault() {
        Rig rig;
        const auto first = rig.client("worker");
        const auto second = rig.client("worker", 8);
        join(rig, first);
        join(rig, second);
        fetch(rig, first, 0, 50);
        QCOMPARE(rig.level("redelivered"), "absent");
        rig.fault("once");
        fetch(rig, second, 19, 60);
        QCOMPARE(rig.level("redelivered"), "info");
        QCOMPARE(rig.finding("redelivered").evidence.at(0).text, "31 messages after fault 1");
    }

    void commitEachNeedsABacklog() {
        const auto levelOf = [](Offset commits, bool backlog) {
            Rig rig;
            const auto client = rig.client("worker");
            for (Offset offset = 0; offset < commits; ++offset) {
                fetch(rig, client, backlog ? 0 : offset, backlog ? commits : offset + 1);
                commit(rig, client, offset, offset + 1);
            }
            return rig.level("commit-each");
        };
        QCOMPARE(levelOf(100, true), "warning");
        QCOMPARE(levelOf(99, true), "passed");
        QCOMPARE(levelOf(300, false), "passed");
    }

    void waitsForTheOutcomeOfATransaction() {
        for (const bool aborts : {false, true}) {
            Rig rig;
            rig.stableEnd = 5;
            fetch(rig, rig.client("worker"), 0, 10, true);
            QCOMPARE(rig.level("reads-aborted"), "unknown");
            rig.stableEnd = 1000;
            if (aborts)
                rig.aborted = {5, 6, 7, 20};
            QCOMPARE(rig.level("reads-aborted"), aborts ? "warning" : "passed");
            QCOMPARE(rig.finding("reads-aborted").title == "worker received 3 aborted messages", aborts);
        }
    }

    void stuckCountsFromTheEndOfTheFault() {
        for (const bool lag : {false, true}) {
            Rig rig;
            rig.logEnd = lag ? 20 : 10;
            const auto client = rig.client("worker");
            const auto idle = [&](int seconds) {
                for (int i = 0; i < seconds; ++i, rig.now += 1000)
                    join(rig, client);
            };
            fetch(rig, client, 0, 10);
            commit(rig, client, -1, 10);
            rig.fault("start");
            idle(100);
            QCOMPARE(rig.level("stuck"), "absent");
            rig.fault("end");
            idle(55);
            QCOMPARE(rig.level("stuck"), lag ? "unknown" : "absent");
            idle(10);
            QCOMPARE(rig.level("stuck"), lag ? "error" : "absent");
            rig.see(client, {.kind = Kind::Polled});
            QCOMPARE(rig.level("stuck"), "passed");
        }
    }

    void aShortPauseWithLagHasNotPassed() {
        for (const bool lag : {false, true}) {
            Rig rig;
            rig.logEnd = lag ? 100 : 10;
            const auto client = rig.client("worker");
            fetch(rig, client, 0, 10);
            commit(rig, client, -1, 10);
            for (int i = 0; i < 20; ++i, rig.now += 1000)
                join(rig, client);
            QCOMPARE(rig.level("stuck"), lag ? "unknown" : "passed");
        }
    }

    void lagWithoutACommitIsStuckAlthoughTheLibraryFetches() {
        for (const bool hasCommitted : {true, false}) {
            Rig rig;
            const auto client = rig.client("worker");
            join(rig, client);
            rig.see(client, {.kind = Kind::Resumed, .name = "billing"});
            fetch(rig, client, 0, 100);
            if (hasCommitted)
                commit(rig, client, -1, 10);
            poll(rig, client, 10);
            QCOMPARE(rig.level("stuck"), "passed");
            poll(rig, client, 20);
            QCOMPARE(rig.level("stuck"), hasCommitted ? "unknown" : "passed");
            rig.fault("once");
            poll(rig, client, 55);
            QCOMPARE(rig.level("stuck"), hasCommitted ? "unknown" : "passed");
            poll(rig, client, 10);
            QCOMPARE(rig.level("stuck"), hasCommitted ? "error" : "warning");
            QCOMPARE(rig.finding("stuck").evidence.at(0).offsets, std::vector<Offset>{hasCommitted ? 10 : 0});
            commit(rig, client, hasCommitted ? 10 : -1, 11);
            QCOMPARE(rig.level("stuck"), "passed");
        }
    }

    void aNewMessageAfterALongRestIsNotLate() {
        Rig rig;
        rig.holes = {10}; // A transaction's marker, which the commit does not cover.
        rig.logEnd = 11;
        const auto client = rig.client("worker");
        join(rig, client);
        fetch(rig, client, 0, 11);
        commit(rig, client, -1, 10);
        poll(rig, client, 100);
        QCOMPARE(rig.level("stuck"), "passed");
        rig.logEnd = 12;
        fetch(rig, client, 11, 12);
        poll(rig, client, 3);
        QCOMPARE(rig.level("stuck"), "passed");
        poll(rig, client, 60);
        QCOMPARE(rig.level("stuck"), "error");
    }

    void aMemberThatNeverLearnsItsOffsetsIsStuck() {
        Rig rig;
        const auto client = rig.client("worker");
        join(rig, client);
        rig.see(client, {.kind = Kind::Resuming, .name = "billing"});
        for (int i = 0; i < 65; ++i, rig.now += 1000)
            join(rig, client);
        QCOMPARE(rig.level("stuck"), "error");
    }

    void onlyProducersAndConsumersAreClientsToCheck() {
        Rig rig;
        for (const Kind kind : {Kind::Listed, Kind::Resumed, Kind::Closed})
            rig.see(rig.client("admin"), {.kind = kind, .name = kind == Kind::Resumed ? "billing" : ""});
        QVERIFY(!rig.checkup.sawClient());
        rig.see(rig.client("worker"), {.kind = Kind::Polled});
        QVERIFY(rig.checkup.sawClient());
        rig.checkup.restart(rig.now);
        QVERIFY(!rig.checkup.sawClient());
    }

    void activityTellsWhereAGroupWithoutOffsetsStarted() {
        Rig rig;
        const auto client = rig.client("worker");
        join(rig, client);
        rig.see(client, {.kind = Kind::Resumed, .name = "billing"});
        fetch(rig, client, 40, 50);
        const auto activity = rig.checkup.activity("orders", rig.now);
        QCOMPARE(activity.at("starts").dump(), "{\"billing\":[[0,40]]}");
        QCOMPARE(activity.at("delivered").dump(), "[[0,40,50]]");
    }

    void retryingOneMessageForEverIsStuck() {
        Rig rig;
        const auto client = rig.client("worker");
        const auto retry = [&](int seconds) {
            for (int i = 0; i < seconds; ++i, rig.now += 1000) {
                join(rig, client);
                fetch(rig, client, 10, 50);
                fetch(rig, client, 50, 100);
                commit(rig, client, 11, 11);
            }
        };
        retry(2);
        QCOMPARE(rig.level("stuck"), "passed");
        retry(20);
        QCOMPARE(rig.level("stuck"), "unknown");
        rig.fault("once");
        retry(50);
        QCOMPARE(rig.level("stuck"), "unknown");
        retry(15);
        QCOMPARE(rig.level("stuck"), "error");
        QCOMPARE(rig.finding("stuck").group, "billing");
        QCOMPARE(rig.finding("stuck").evidence.at(0).offsets, std::vector<Offset>{10});
        commit(rig, client, 11, 12);
        QCOMPARE(rig.level("stuck"), "passed");
    }

    void aGroupThatWasStuckBeforeTheStartHasNotPassed_data() {
        QTest::addColumn<QString>("behavior");
        for (const char* behavior : {"retries", "fetches ahead", "fetches nothing"})
            QTest::newRow(behavior) << QString::fromLatin1(behavior);
    }

    void aGroupThatWasStuckBeforeTheStartHasNotPassed() {
        QFETCH(const QString, behavior);
        Rig rig;
        auto client = rig.client("worker");
        client.sinceMs = Rig::kStartMs - 60'000;
        for (Offset second = 0; second < 90; ++second, rig.now += 1000) {
            join(rig, client);
            if (behavior == u"retries")
                fetch(rig, client, 10, 50);
            else if (behavior == u"fetches ahead")
                fetch(rig, client, 10 + second, 11 + second);
        }
        QCOMPARE(rig.level("stuck"), "unknown");
        QCOMPARE(rig.finding("stuck").group, "billing");
    }

    void rereadingATopicIsNoError() {
        for (const bool forTheGroup : {false, true}) {
            Rig rig;
            const auto client = rig.client("worker");
            for (int i = 0; i < 100; ++i, rig.now += 1000) {
                join(rig, client);
                fetch(rig, client, 0, 100);
                if (forTheGroup)
                    commit(rig, client, 100, 100);
            }
            QCOMPARE(rig.level("stuck"), forTheGroup ? "unknown" : "passed");
        }
    }

    void aStormIsNeitherAStartNorAFault() {
        const auto levelOf = [](const std::vector<std::string>& causes, bool fault = false) {
            Rig rig;
            if (fault)
                rig.fault("once");
            rebalance(rig, causes);
            return rig.level("rebalance-storm");
        };
        QCOMPARE(levelOf({"joined", "left", "joined", "left", "joined"}), "warning");
        QCOMPARE(levelOf({"joined", "left", "joined", "left", "joined"}, true), "passed");
        QCOMPARE(levelOf(std::vector<std::string>(5, "subscription")), "warning");
        QCOMPARE(levelOf(std::vector<std::string>(9, "metadata")), "passed");
        std::vector<std::string> startAndStop;
        for (int i = 0; i < 12; ++i)
            startAndStop.insert(startAndStop.end(), {i < 6 ? "joined" : "left", "stable", "rejoined", "stable"});
        QCOMPARE(levelOf(startAndStop), "passed");
    }

    void blamesRemovalsOnTheClientOnlyWithoutAFault() {
        for (const auto& [cause, rule] : {std::pair("poll-timeout", "slow-poll"), {"session-timeout", "no-close"}}) {
            Rig rig;
            join(rig, rig.client("worker", 7, "kgo"));
            rig.fault("once");
            rig.now += 45'000;
            rebalance(rig, {cause});
            QCOMPARE(rig.level(rule), "unknown");
            rig.now += 45'000;
            rebalance(rig, {cause});
            QCOMPARE(rig.level(rule), "warning");
            QCOMPARE(rig.finding(rule).client, "worker@7");
        }
        Rig rig;
        rig.entry({{"kind", "rebalance"}, {"group", "billing"}, {"cause", "session-timeout"}, {"instance", "one"}});
        QCOMPARE(rig.level("no-close"), "absent");
    }

    void aProcessThatComesBackAfterItsSessionWasSlow() {
        for (const auto& [pid, slow, unclosed] : {std::tuple(7, "warning", "absent"), {8, "passed", "warning"}}) {
            Rig rig;
            join(rig, rig.client("worker", 7, "kafkajs"));
            rig.now += 6000;
            rebalance(rig, {"session-timeout"});
            rig.now += 4000;
            join(rig, rig.client("worker", pid, "kafkajs"));
            rebalance(rig, {"joined"});
            QCOMPARE(rig.level("slow-poll"), slow);
            QCOMPARE(rig.level("no-close"), unclosed);
        }
    }

    void aProcessThatRejoinsBeforeItsOldSessionEndsHasNotVanished() {
        for (const auto& [pid, unclosed] : {std::pair(7, "absent"), {8, "warning"}}) {
            Rig rig;
            join(rig, rig.client("worker", 7));
            rig.now += 40'000;
            join(rig, rig.client("worker", pid));
            rebalance(rig, {"joined"});
            rig.now += 5000;
            rebalance(rig, {"session-timeout"});
            join(rig, rig.client("worker", pid));
            QCOMPARE(rig.level("no-close"), unclosed);
            QCOMPARE(rig.level("slow-poll"), "passed");
        }
    }

    void aSnapshotExcusesFromTheStartOfItsPause() {
        Rig rig;
        join(rig, rig.client("worker"));
        rig.entry({{"kind", "pause"}, {"phase", "start"}});
        rig.now += 90'000;
        rebalance(rig, {"session-timeout"});
        QCOMPARE(rig.level("no-close"), "unknown");
        QVERIFY(rig.finding("no-close").detail.ends_with("The cause may be a snapshot."));
        rig.entry({{"kind", "pause"}, {"phase", "end"}});
        rig.now += 90'000;
        rebalance(rig, {"session-timeout"});
        QCOMPARE(rig.level("no-close"), "warning");
    }

    void countsWhatDoesNotFit() {
        Rig rig;
        for (std::int32_t pid = 1; pid <= 10'005; ++pid)
            rig.checkup.observe(rig.client("kcat", pid), {.kind = Kind::Polled, .atMs = rig.now});
        QCOMPARE(rig.checkup.dropped(), 5);
        rig.checkup.restart(rig.now);
        QCOMPARE(rig.checkup.dropped(), 0);
    }
};

SAMSA_TEST(CheckupConsumersTest)
#include "checkup_consumers_test.moc"
