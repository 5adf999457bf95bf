// What `--expect` concludes from made-up results and observations, and what waivers do to it.
#include "app/cli/expectation_check.h"
#include "embedded-broker/cluster/checkup_verdict.h"
#include "tests/support/test_registry.h"

#include <QTest>

class LabVerdictTest : public QObject {
    Q_OBJECT
    using Json = nlohmann::json;

    /// Each letter is the ID of a message. The orders were stored after 1, 2 and 3 s.
    struct Story {
        std::string orders = "abc";
        std::string payments = "ac";
        std::string expectation = "orders -> payments";
        broker::Offset committed = 3;
        app::cli::Results results = {.topics = {"orders", "payments"}, .reader = "billing"};
        Json timeline = Json::array();
        Json client = {{"client", {"billing", "librdkafka", "2.16.0", 7, "python", "127.0.0.1", 0}},
                       {"groups", Json::array({"billing"})},
                       {"abortsMs", Json::array()}};
        Json activity = {{"nowMs", 72'000}, {"complete", true}, {"delivered", Json::parse("[[0, 0, 3]]")}};

        void hit(int fault, const char* verb, int atMs) {
            timeline.push_back({{"fault", fault}, {"verb", verb}, {"phase", "hit"}, {"text", verb}, {"atMs", atMs}});
        }

        /// The findings that fail a run.
        Json errors(const std::vector<std::string>& waivers = {}) {
            std::string rows;
            for (const int side : {0, 1})
                for (int offset = 0; const char id : side == 0 ? orders : payments)
                    rows += Json{{"side", side}, {"p", 0}, {"o", offset++}, {"id", std::string(1, id)}}.dump() + '\n';
            const auto parsed = app::cli::parseExpectation(expectation).value();
            results.comparison = compare(parsed, rows, app::cli::Offsets{{0, committed}});
            activity["clients"] = Json::array({client});
            const auto storedAt = [](const app::cli::MessagePlace& place) { // The results follow at 1 s and 3.5 s.
                return (place.offset + 1) * 1000 + (place.partition.topic == "orders" ? 0 : place.offset * 1500);
            };
            Json findings = findingsOf(parsed, results, {timeline, activity, activity, storedAt});
            broker::cluster::CheckupVerdict::from({{"waive", waivers}}).value().apply(findings);
            std::erase_if(findings.get_ref<Json::array_t&>(),
                          [](const Json& each) { return each.at("level") != "error"; });
            return findings;
        }

        /// The only error, as text.
        QByteArray error(const char* rule) {
            const Json all = errors();
            return all.size() == 1 && all[0].at("rule") == rule ? QByteArray::fromStdString(all.dump()) : QByteArray();
        }
    };

private slots:
    void messagesBeyondTheCommitAreStalledAndNotLost() {
        Story story{.payments = "a", .committed = 1};
        story.hit(4, "disconnect", 1500);
        story.client["lastRequest"] = {{"api", "AddOffsetsToTxn"}, {"atMs", 2000}};
        story.client["transaction"] = {
            {"ids", Json::array({"pay-1"})}, {"api", "AddOffsetsToTxn"}, {"atMs", 2000}, {"open", true}};
        const QByteArray error = story.error("stalled");
        for (const char* part : {"2 of 3 messages", "(b, c)\"", "billing sent AddOffsetsToTxn", "for 70 s",
                                 "pay-1 was left open at AddOffsetsToTxn, after fault 4", "metadata.recovery.strategy"})
            QVERIFY2(error.contains(part), part);
        QVERIFY(story.errors({"stalled"}).empty() && story.errors({"lost:billing"}).empty());

        story.client["client"][1] = "apache-kafka-java";
        QVERIFY(story.errors().size() == 1 && !story.errors()[0].contains("fix"));
        story.committed = 2;
        QCOMPARE(story.errors().size(), 2U);
        QVERIFY(story.errors()[0].at("title") == "payments has no result for 1 of 3 messages in orders");
    }

    void aStallIsBlamedOnAnAbortOnlyIfNobodyWentBack() {
        Story story{.payments = "a", .committed = 1};
        story.client["transaction"] = {
            {"ids", Json::array({"pay"})}, {"api", "EndTxn"}, {"atMs", 5000}, {"open", false}};
        story.client["abortsMs"] = Json::array({4000});
        QVERIFY(story.error("stalled").contains("seek back"));
        story.activity["wentBackMs"] = 4100;
        QVERIFY(story.errors().size() == 1 && !story.errors()[0].contains("fix"));
    }

    void adviceFollowsTheEvidence() {
        Story story;
        QVERIFY(story.error("lost").contains("flush before"));
        story.hit(1, "crash", 2200);
        QVERIFY(story.error("lost").contains("only after its result was acknowledged"));
        story.hit(2, "error", 2500);
        story.client["abortsMs"] = {9000};
        QVERIFY(story.error("lost").contains("after fault 1"));
        story.client["abortsMs"] = {2600};
        QVERIFY(story.error("lost").contains("seek back") && story.error("lost").contains("after fault 2"));
        story.activity["delivered"] = Json::parse("[[0, 0, 1], [0, 2, 3]]");
        QVERIFY(story.error("lost").contains("never delivered"));
        story.activity["complete"] = false;
        QVERIFY(story.errors().size() == 1 && !story.errors()[0].contains("fix"));
        story.activity["starts"]["billing"] = Json::parse("[[0, 2]]");
        QVERIFY(story.error("lost").contains("auto.offset.reset=earliest"));
    }

    void whatCannotBeProvedFailsUnlessItIsWaived() {
        Story repeated{.orders = "aab", .payments = "aab"};
        QVERIFY(repeated.error("unproved").contains("not unique in 2 messages"));
        QVERIFY(repeated.errors({"unproved"}).empty() && repeated.errors({"unproved:other"}).size() == 1);

        Story story{.payments = "abc"};
        QVERIFY(story.errors().empty());
        story.results.groupBehind = "shipping";
        QVERIFY(story.error("unproved").contains("The group shipping") && story.errors({"unproved:shipping"}).empty());
        QVERIFY(story.error("unproved").contains("second results") && story.errors({"doubled"}).empty());
        story.results.groupBehind.clear();
        story.results.trimmed = {"payments"};
        QVERIFY(story.error("unproved").contains("second results"));
        story.expectation += " at least once";
        QVERIFY(story.errors().empty());
        story.results.trimmed = {"orders"};
        QVERIFY(story.error("unproved").contains("lacks results"));
    }

    void onlyTheGroupsThatLeadToAnOutputCount() {
        const Json groups = Json::parse(R"({"audit": {"offsets": []}, "billing": {"offsets": [["orders", 0, 3]]},
                                            "shipping": {"offsets": []}})");
        const app::cli::ServiceGroups services{{"audit", {"orders"}}, {"shipping", {"payments"}}};
        Json clients = Json::array();
        const auto addProcess = [&clients](int pid, const char* group, const char* written) {
            const Json info{"client", "librdkafka", "2.16.0", pid, "python", "127.0.0.1", 0};
            clients.push_back({{"client", info}, {"groups", Json::array({group})}});
            clients.push_back({{"client", info}, {"groups", Json::array()}, {"writtenTopics", Json::array({written})}});
        };
        const auto working = [&](const char* expectation) {
            const Json kept = app::cli::workingGroups(app::cli::parseExpectation(expectation).value(), groups, services,
                                                      Json{{"clients", clients}});
            std::string names;
            for (const auto& each : kept.items())
                names += each.key() + ' ';
            return names;
        };
        addProcess(7, "audit", "log");
        addProcess(8, "shipping", "parcels");
        QCOMPARE(working("orders -> payments"), "audit billing shipping ");
        QCOMPARE(working("orders -> parcels"), "audit billing shipping ");
        addProcess(9, "billing", "payments");
        QCOMPARE(working("orders -> payments"), "billing ");
        QCOMPARE(working("orders -> parcels"), "billing shipping ");
    }

    void onlyWholeKeysNeedNotBeDecoded() {
        const auto problem = [](const char* expectation, const std::string& errors) {
            return problemOf(app::cli::parseExpectation(expectation).value(), 3, errors);
        };
        const std::string gap = "samsa: the result is incomplete: 1 message of b could not be decoded (why)\n";
        QCOMPARE(problem("a -> b", "samsa: a note\n" + gap), "");
        QVERIFY(problem("a -> b by key=id", gap).contains("could not be decoded"));
        QVERIFY(problem("a -> b", gap + "samsa: the result is incomplete: a is held back\n").ends_with("held back"));
    }
};

SAMSA_TEST(LabVerdictTest)
#include "lab_verdict_test.moc"
