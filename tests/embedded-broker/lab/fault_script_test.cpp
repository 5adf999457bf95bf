#include "embedded-broker/faults/chaos.h"
#include "embedded-broker/faults/schedule.h"
#include "embedded-broker/faults/words.h"
#include "tests/support/test_registry.h"

#include <QStringEncoder>
#include <QTest>

namespace {

std::string stepsInWords(std::string_view script) {
    const auto steps = broker::faults::parseScript(script);
    if (!steps)
        return steps.error().message;
    std::string text;
    for (const auto& step : *steps)
        text += std::to_string(step.line) + ' ' + describeStep(step) + '\n';
    return text;
}

/// A healthy cluster as Samsa creates it, with one topic and one group.
broker::faults::ClusterView healthyView(int brokers, int replicas, int minIsr) {
    broker::faults::ClusterView view{.groups = {"billing"},
                                     .isWhole = true,
                                     .internalReplicas = std::min(brokers, 3),
                                     .internalMinIsr = brokers >= 3 ? 2 : 1};
    std::vector<broker::NodeId> ids;
    for (int id = 1; id <= brokers; ++id) {
        view.brokers.push_back({id, id <= (brokers >= 3 ? 3 : 1)});
        if (id <= replicas)
            ids.push_back(id);
    }
    view.partitions.push_back({{"orders", 0}, 1, ids, ids, minIsr});
    return view;
}

bool isOutageRule(const broker::faults::Rule& rule) {
    return rule.verb == broker::faults::Verb::Cut || rule.verb >= broker::faults::Verb::Kill;
}

/// The brokers that chaos takes away over many seeds.
std::set<broker::NodeId> chaosVictims(const broker::faults::ClusterView& view) {
    std::set<broker::NodeId> victims;
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
        broker::faults::ChaosPlan plan(seed);
        for (int turn = 0; turn < 50; ++turn)
            if (const auto rule = chaosRule(plan.next(), view); isOutageRule(rule))
                victims.insert(rule.nodes.at(0));
    }
    return victims;
}

} // namespace

class FaultScriptTest : public QObject {
    Q_OBJECT

private slots:
    void readsEveryKindOfLine() {
        QCOMPARE(stepsInWords("# A comment\n\nlike-kafka\n  at 1.5s\tkill 2 # why\nat 5s start 2\n"
                              "every 2s..6s move-leader orders:0\nevery 5s heal\n"
                              "when group 'a #b' stable cut --client c#1 --for 3s\nresume 1\nlike-kafka off"),
                 std::string("3 At the start: Behave like Kafka\n"
                             "4 At 1.5 s: Kill broker 2 (until healed)\n"
                             "5 At 5 s: Start broker 2\n"
                             "6 Every 2 s to 6 s: Move the leader of orders-0\n"
                             "7 Every 5 s: Heal the script's faults\n"
                             "8 When group a #b is stable: Cut c#1 from the cluster (both ways, for 3 s)\n"
                             "9 At the start: Resume broker 1\n"
                             "10 At the start: Stop behaving like Kafka\n"));
    }

    void aCountOfOneIsSaid() {
        QCOMPARE(stepsInWords("at 5s lose-response Produce --times 1"),
                 std::string("1 At 5 s: Lose Produce responses (once)\n"));
    }

    void errorsNameTheLine() {
        const std::initializer_list<std::pair<std::string, std::string>> rows{
            {"at", "needs a time"},
            {"at 5 kill 1", "'5' is not a duration"},
            {"at 5s", "a fault must follow"},
            {"every 6s..2s restart 1", "shorter time"},
            {"every 0s restart 1", "too often"},
            {"when group g empty kill 1", "when group GROUP stable"},
            {"rebalance 'g", "not closed"},
            {"heal 1", "takes no more words"},
            {"start", "needs one broker"},
            {"like-kafka please", "like-kafka off"},
            {"after 5s kill 1", "may begin with at, every or when"},
            {"rebalance \xFF", "UTF-8"},
        };
        for (const auto& [line, said] : rows) {
            const auto text = stepsInWords("kill 1\r\n\r\n" + line + "\r\nkill 2");
            QVERIFY2(text.starts_with("line 3: ") && text.contains(said), text.c_str());
        }
        std::string many;
        for (std::size_t i = 0; i <= broker::faults::kScriptStepsMax; ++i)
            many += "heal\n";
        QVERIFY(stepsInWords(many).starts_with("line 10001: a script has at most"));
    }

    void encodingsAndLineEndsMakeNoDifference() {
        const QString script = QString::fromUtf8("# größe\nat 1s rebalance 'grüße 😀'\n\nkill 2\n");
        const auto expected = stepsInWords(script.toStdString());
        QVERIFY(expected.contains("Rebalance grüße 😀\n4 "));
        for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE})
            for (const char* end : {"\n", "\r\n", "\r"}) {
                const QString text = QString(script).replace(u'\n', QLatin1String(end));
                QStringEncoder encoder(encoding, QStringEncoder::Flag::WriteBom);
                const QByteArray bytes = encoder.encode(text);
                QCOMPARE(stepsInWords(bytes.toStdString()), expected);
            }
        const QByteArray unmarked = QStringEncoder(QStringEncoder::Utf16LE).encode(QStringView(u"kill 2\n"));
        QVERIFY(stepsInWords(unmarked.toStdString()).starts_with("line 1: this is not UTF-8 text"));
    }

    void damagedScriptsAreRefusedOrReadBackTheSame() {
        const std::string whole = "at 1s cut 1 2,3 --for=2s\nevery 1s..2s evict \"a \\\" b\" 'c' # d\n"
                                  "when group g stable error Produce 19 --chance 1/3\n";
        const auto random = broker::makeSeededRandom(2);
        int accepted = 0;
        for (int round = 0; round < 3000; ++round) {
            std::string script = whole;
            for (auto changes = random->between(1, 2); changes > 0; --changes)
                script[random->below(script.size())] =
                    random->below(2) == 0 ? static_cast<char>(random->below(256)) : whole[random->below(whole.size())];
            const auto steps = broker::faults::parseScript(script);
            if (!steps) {
                QVERIFY(steps.error().message.starts_with("line "));
                continue;
            }
            ++accepted;
            for (const auto& step : *steps)
                QCOMPARE(describeStep(broker::faults::parseScript(step.text).value().at(0)), describeStep(step));
        }
        QVERIFY(accepted > 50);
    }

    void durationsAreWrittenExactly() {
        for (const std::int64_t ms : {0, 1, 999, 1000, 1001, 1010, 1100, 4350, 86'400'001})
            QCOMPARE(broker::toMs(
                         broker::faults::parseDuration(broker::faults::durationWord(broker::milliseconds(ms))).value()),
                     ms);
    }

    void oneSeedGivesOneSchedule() {
        const auto steps = broker::faults::parseScript("delay 1s\nevery 2s..6s delay 1s --chance 0.5\nat 3s kill 1\n"
                                                       "when group g stable heal\nat 3s start 1\nrestart 2")
                               .value();
        const auto play = [&steps](std::uint64_t seed) {
            broker::faults::Schedule schedule(steps, seed);
            std::map<std::int64_t, std::vector<std::size_t>> played;
            for (int i = 0; i < 100; ++i) {
                const auto due = schedule.take();
                played[broker::toMs(due.at)] = due.steps;
            }
            return played;
        };
        const auto played = play(7);
        QVERIFY(played == play(7) && played != play(8));
        QVERIFY(played.at(0) == std::vector<std::size_t>{5});
        QVERIFY(played.at(3000) == (std::vector<std::size_t>{2, 4}));
        std::int64_t last = 0;
        for (const auto& [at, due] : played) {
            if (due.front() != 1)
                continue;
            QVERIFY(at - last >= 2000 && at - last <= 6000);
            last = at;
        }
        QVERIFY(last > 190'000);

        // The words that are written down carry the seed of the draws.
        const auto rule = broker::faults::Schedule(steps, 7).seededRule(steps[1], broker::seconds(2));
        QVERIFY(rule.trigger.seed && broker::faults::parseRule(rule.words)->trigger == rule.trigger);
        QVERIFY(rule.words != broker::faults::Schedule(steps, 8).seededRule(steps[1], broker::seconds(2)).words);
    }

    void chaosBeginsSoonEndsItsFaultsAndRests() {
        const auto view = healthyView(3, 3, 2);
        std::set<broker::faults::Verb> verbs;
        for (std::uint64_t seed = 0; seed < 30; ++seed) {
            broker::faults::ChaosPlan plan(seed);
            broker::faults::ChaosPlan again(seed);
            broker::Duration allEnded{};
            bool afterOutage = false;
            for (int count = 0; count < 60; ++count) {
                const auto turn = plan.next();
                QVERIFY(turn == again.next());
                QVERIFY(count > 0 || turn.at == broker::Duration{});
                QVERIFY(count > 5 || turn.at <= broker::seconds(6));
                const auto rule = chaosRule(turn, view);
                verbs.insert(rule.verb);
                QVERIFY(!isLasting(rule) || rule.trigger.lasts != broker::Duration{});
                QVERIFY(!rule.unrealistic && rule.disk == broker::faults::DiskFault::Slow);
                QVERIFY(!afterOutage || turn.at >= allEnded + broker::seconds(4));
                afterOutage = isOutageRule(rule);
                allEnded = std::max(allEnded, turn.at + rule.trigger.lasts);
            }
        }
        using Verb = broker::faults::Verb;
        for (const Verb verb : {Verb::Kill, Verb::Pause, Verb::Cut, Verb::Restart, Verb::MoveLeader, Verb::Rebalance,
                                Verb::LoseResponse, Verb::Error})
            QVERIFY(verbs.contains(verb));
        for (const Verb verb : {Verb::LoseUnreplicated, Verb::Fence, Verb::ExpireTransaction, Verb::Evict})
            QVERIFY(!verbs.contains(verb));
        QVERIFY(broker::faults::ChaosPlan(1).next() != broker::faults::ChaosPlan(2).next());
    }

    void onlyTimesWithoutAwaitServicesCountFromTheStartOfServices() {
        const auto counts = [](const char* text) {
            return broker::faults::countsFromServiceStart(broker::faults::parseScript(text).value());
        };
        QVERIFY(counts("like-kafka\nat 2s kill 1") && counts("delay 1s --for 2s"));
        QVERIFY(!counts("await-services\nat 2s kill 1  # fault 3") && !counts("crash billing Fetch"));
        QVERIFY(!broker::faults::parseScript("at 1s await-services"));
    }

    void chaosKeepsTheQuorumAndTheMinimumOfReplicas() {
        using Victims = std::set<broker::NodeId>;
        QVERIFY(chaosVictims(healthyView(3, 3, 2)) == (Victims{1, 2, 3}));
        QVERIFY(chaosVictims(healthyView(1, 1, 1)).empty());
        QVERIFY(chaosVictims(healthyView(2, 2, 1)) == Victims{2}); // Broker 1 is the whole quorum.
        QVERIFY(chaosVictims(healthyView(3, 1, 1)) == (Victims{2, 3}));
        QVERIFY(chaosVictims(healthyView(3, 2, 2)) == Victims{3});
        QVERIFY(chaosVictims(healthyView(3, 3, 3)).empty());
        auto view = healthyView(3, 3, 2);
        view.partitions[0].isr = {1, 2};
        QVERIFY(chaosVictims(view).empty());
        view = healthyView(3, 3, 2);
        view.internalReplicas = 1;
        QVERIFY(chaosVictims(view).empty());
        view = healthyView(3, 3, 2);
        view.isWhole = false;
        QVERIFY(chaosVictims(view).empty());
    }
};

SAMSA_TEST(FaultScriptTest)
#include "fault_script_test.moc"
