#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/error_table.h"
#include "embedded-broker/faults/words.h"
#include "embedded-broker/protocol/api_table.h"
#include "tests/support/test_registry.h"

#include <QTest>

namespace {

broker::Result<broker::faults::Rule> ruleOfLine(std::string_view line) {
    return broker::faults::parseRule(broker::faults::splitWords(line).value());
}

} // namespace

class FaultRuleTest : public QObject {
    Q_OBJECT

    using Ids = std::vector<broker::NodeId>;

private slots:
    void everyExampleOfTheCatalogParses() {
        const auto& verbs = broker::faults::verbs();
        QCOMPARE(verbs.size(), static_cast<std::size_t>(broker::faults::Verb::Crash) + 1);
        for (const auto& verb : verbs) {
            QVERIFY(!verb.examples.empty() && verb.usage.starts_with(verb.name) && verb.help.ends_with('.'));
            for (const auto& option : verb.options)
                QCOMPARE(std::ranges::count(broker::faults::options(), option, &broker::faults::OptionHelp::name), 1);
            for (const auto& example : verb.examples) {
                const auto rule = ruleOfLine(example);
                QVERIFY2(rule, rule ? "" : rule.error().message.c_str());
                QCOMPARE(verbs[static_cast<std::size_t>(rule->verb)].name, verb.name);
            }
        }
    }

    void readsOptionsAnywhereAndInBothSpellings() {
        const auto rule =
            ruleOfLine("hold --nth=3 offsetcommit --client 'shop *' 1.5s --pid 7 --user=User:anna --broker "
                       "3,1,3 --topic=a* --partition 0 --group g --times 2 --chance 2% --for 4m")
                .value();
        const broker::faults::Selector selector{"shop *", 7, "anna", {1, 3}, "a*", 0, "g"};
        const broker::faults::Trigger trigger{3, 2, 0.02, broker::seconds(240)};
        QVERIFY(rule.selector == selector);
        QVERIFY(rule.trigger == trigger);
        QCOMPARE(rule.api.value(), 8);
        QCOMPARE(broker::toMs(rule.duration), 1500);
    }

    void readsTheWordsOfEachVerb() {
        const auto cut = ruleOfLine("cut 1 3,2 --one-way").value();
        QVERIFY(cut.nodes == Ids{1} && cut.peers == (Ids{2, 3}) && cut.oneWay);
        QVERIFY(ruleOfLine("cut 3")->peers.empty());
        QCOMPARE(ruleOfLine("bandwidth 1.5MB/s")->bytesPerSecond, 1'500'000);
        QCOMPARE(ruleOfLine("bandwidth 2KiB/s 1 2")->bytesPerSecond, 2048);
        QCOMPARE(ruleOfLine("disk 2 full")->disk, broker::faults::DiskFault::Full);
        QCOMPARE(broker::toMs(ruleOfLine("loading g 5s")->trigger.lasts), 5000);
        const auto move = ruleOfLine("move-leader a.b:12 --to 2").value();
        QVERIFY(move.partition == (broker::TopicPartition{"a.b", 12}) && move.peers == Ids{2});
        const auto evict = ruleOfLine("evict -- --g m").value();
        QVERIFY(evict.name == "--g" && evict.member == "m");
        QVERIFY(!isLasting(ruleOfLine("disconnect --client a").value()));
        QVERIFY(isKeptByBrokers(ruleOfLine("disconnect --times 2").value()));
        QVERIFY(isKeptByBrokers(ruleOfLine("disconnect Fetch").value()));
        QVERIFY(isLasting(ruleOfLine("kill 1").value()) && !isKeptByBrokers(ruleOfLine("kill 1").value()));
    }

    void namesWhatIsWrong_data() {
        QTest::addColumn<QString>("said");
        const std::initializer_list<std::pair<const char*, const char*>> rows{
            {" ", "needs a verb: cut, delay"},
            {"brake 1", "'brake' is not a fault; choose cut, delay"},
            {"cut", "needs brokers or clients"},
            {"cut 1 1,2", "broker 1 is on both sides"},
            {"cut 1,", "'1,' is not a list of brokers"},
            {"cut 1 2 3", "'3' is one word too many"},
            {"cut 1 --client a", "--client applies to clients"},
            {"cut 1 --nth 2", "'--nth' is not an option of cut, which takes --client"},
            {"cut 1 --one-way=no", "--one-way takes no value"},
            {"cut --client samsa", "Samsa's own clients"},
            {"cut --client --for 1s", "--client needs a value"},
            {"delay 200", "'200' is not a duration"},
            {"delay 0ms", "must be from 1ms"},
            {"delay -1s", "'-1s' is not a duration"},
            {"delay 99999999999999999999d", "too long"},
            {"delay 1s --one-way", "only between brokers"},
            {"delay 1s 1 2 --chance 0.5", "--chance applies to clients"},
            {"delay 1s --chance 0", "above 0"},
            {"delay 1s --chance 50", "at most 1"},
            {"delay 1s --seed 1", "only with --chance"},
            {"delay 1s --nth 0", "--nth must be a whole number from 1"},
            {"delay 1s --for 1s --for 2s", "--for is given twice"},
            {"bandwidth 1MB", "'1MB' is not a rate"},
            {"error Produce", "needs an error code"},
            {"error CreateTopics REQUEST_TIMED_OUT --unrealistic", "choose Produce, Fetch"},
            {"error Produce NONE", "'NONE' is not one of Kafka's errors"},
            {"error Produce NOT_COORDINATOR", "add --unrealistic, or choose CONCURRENT_TRANSACTIONS"},
            {"error Fetch FETCH_SESSION_ID_NOT_FOUND", "cannot imitate how Kafka answers Fetch"},
            {"error JoinGroup MEMBER_ID_REQUIRED", "cannot imitate how Kafka answers JoinGroup"},
            {"error Produce NOT_ENOUGH_REPLICAS --after", "after it has taken effect"},
            {"error Fetch NOT_LEADER_OR_FOLLOWER --after", "--after does not apply to Fetch"},
            {"lose-response Producer", "'Producer' is not an API"},
            {"lose-response Fetch --group g", "--group needs an API whose requests name a group"},
            {"lose-response Produce --topic a:0", "name a partition with --partition"},
            {"disconnect --topic a", "--topic needs an API"},
            {"disk 2 broken", "choose slow, full or fail"},
            {"disk 2 slow", "needs a duration"},
            {"move-leader orders", "write TOPIC:PARTITION"},
            {"move-leader orders:-1", "the partition must be"},
            {"rebalance g --for 1s", "which takes no options"},
            {"evict g", "needs a member"},
            {"kill 1,2", "'1,2' is not a broker"},
        };
        for (const auto& [line, said] : rows)
            QTest::newRow(line) << QString::fromUtf8(said);
    }

    void namesWhatIsWrong() {
        QFETCH(QString, said);
        const auto rule = ruleOfLine(QTest::currentDataTag());
        QVERIFY(!rule);
        QVERIFY(rule.error().code == broker::ErrorCode::InvalidArgument);
        QVERIFY2(QString::fromStdString(rule.error().message).contains(said), rule.error().message.c_str());
    }

    void errorsAgreeWithTheLog() {
        const auto takesEffect = [](const std::string& words) {
            return ruleOfLine("error " + words).value().timing == broker::faults::ErrorTiming::After;
        };
        QVERIFY(!takesEffect("Produce NOT_ENOUGH_REPLICAS"));
        QVERIFY(takesEffect("Produce NOT_ENOUGH_REPLICAS_AFTER_APPEND"));
        QVERIFY(takesEffect("produce request_timed_out"));
        QVERIFY(!takesEffect("Produce 6"));
        QVERIFY(takesEffect("Produce 6 --after"));
        QVERIFY(takesEffect("EndTxn COORDINATOR_NOT_AVAILABLE --after"));
        QVERIFY(!takesEffect("Produce NOT_COORDINATOR --unrealistic"));
        QVERIFY(needsAcksAll(ruleOfLine("error Produce NOT_ENOUGH_REPLICAS").value()));
        QVERIFY(!needsAcksAll(ruleOfLine("error Produce NOT_ENOUGH_REPLICAS --unrealistic").value()));
        QVERIFY(!needsAcksAll(ruleOfLine("error ListOffsets REQUEST_TIMED_OUT").value()));
        for (const auto& row : broker::faults::errorTable()) {
            const std::string api(broker::protocol::apiName(static_cast<std::int16_t>(row.api)));
            for (const auto error : row.instead)
                QVERIFY(!takesEffect(api + ' ' + std::string(name(error))));
            for (const auto error : row.after)
                QVERIFY(takesEffect(api + ' ' + std::string(name(error)) + " --after"));
        }
    }

    void describesRules() {
        const std::initializer_list<std::array<std::string, 3>> rows{
            {"cut 3 1,2", "Cut broker 3 from 1 and 2", "Both ways, until healed"},
            {"cut --client a --broker 2 --one-way", "Cut a from broker 2", "Responses only, until healed"},
            {"delay 200ms --client warehouse --for 210s", "Delay warehouse by 200 ms", "Every request, for 3 min 30 s"},
            {"lose-response Produce --broker 1 --client checkout --chance 0.02", "Lose Produce responses",
             "From broker 1 to checkout, 1 in 50"},
            {"hold EndTxn 5s --nth 12", "Hold EndTxn requests for 5 s", "Only the 12th request"},
            {"bandwidth 1MB/s 1 2 --one-way", "Limit traffic from broker 1 to 2 to 1 MB/s",
             "Only data from broker 1, until healed"},
            {"move-leader orders:0 --to 2", "Move the leader of orders-0 to broker 2", "Once"},
        };
        for (const auto& [line, title, detail] : rows) {
            QCOMPARE(titleOf(ruleOfLine(line).value()), title);
            QCOMPARE(detailOf(ruleOfLine(line).value()), detail);
        }
        QCOMPARE(startTextOf(ruleOfLine("lose-response Produce --client checkout").value()),
                 std::string("Started dropping Produce responses to checkout"));
    }

    void matchesGlobs() {
        using broker::faults::matchesGlob;
        QVERIFY(matchesGlob("", "a") && matchesGlob("*", "") && matchesGlob("a*b*c", "abxbxc"));
        QVERIFY(matchesGlob("caf?", "café") && matchesGlob("[a]", "[a]"));
        QVERIFY(!matchesGlob("a", "ab") && !matchesGlob("a?", "a") && !matchesGlob("*b", "bba"));
        QVERIFY(!matchesGlob("*a*a*a*a*a*a*a*a*a*a*a*a*b", std::string(5000, 'a')));
    }

    void exemptsOnlySamsasOwnClients() {
        using broker::faults::isSamsaClient;
        QVERIFY(isSamsaClient("samsa") && isSamsaClient("samsa-registry"));
        QVERIFY(!isSamsaClient("samsa-demo") && !isSamsaClient("") && !isSamsaClient("samsara"));
    }

    void randomWordsAreRefusedOrSurviveQuoting() {
        broker::faults::Words pool{"",     "--",  "#", "\"", "'",    "a b", "\\", "\\\"",
                                   "1e9s", "nan", ":", "\n", "\xFF", "=",   "0"};
        for (const auto& verb : broker::faults::verbs())
            for (const auto& example : verb.examples)
                std::ranges::copy(broker::faults::splitWords(example).value(), std::back_inserter(pool));
        for (const auto& option : broker::faults::options())
            pool.push_back("--" + option.name);
        const auto random = broker::makeSeededRandom(1);
        const auto any = [&random](const auto& list) { return list[random->below(list.size())]; };
        int accepted = 0;
        for (int round = 0; round < 5000; ++round) {
            auto words = broker::faults::splitWords(any(any(broker::faults::verbs()).examples)).value();
            words[random->below(words.size())] = any(pool);
            for (auto more = random->below(3); more > 0; --more)
                words.push_back(any(pool));
            const auto rule = broker::faults::parseRule(words);
            if (!rule) {
                QVERIFY(rule.error().code == broker::ErrorCode::InvalidArgument && !rule.error().message.empty());
                continue;
            }
            ++accepted;
            QVERIFY(!titleOf(*rule).empty() && !detailOf(*rule).empty());
            QVERIFY(broker::faults::splitWords(broker::faults::joinWords(words)).value() == words);
        }
        QVERIFY(accepted > 100);
    }
};

SAMSA_TEST(FaultRuleTest)
#include "fault_rule_test.moc"
