// Walking, blanking and listing frames.
#include "embedded-broker/inspect/frame_text.h"
#include "embedded-broker/inspect/traffic.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/messages/describe_configs_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/sasl_authenticate_request.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <nlohmann/json.hpp>
#include <random>

class TrafficTest : public QObject {
    Q_OBJECT
    using Frame = broker::inspect::CapturedFrame;
    using Event = broker::inspect::TrafficEvent;

    static std::string flat(const broker::Payload& payload) {
        std::string bytes;
        for (const auto& part : payload.parts())
            bytes += std::get<broker::Slice>(part).text();
        return bytes;
    }

    static std::string produceRequest(std::int16_t version, const std::string& value = "hunter2") {
        broker::protocol::RecordBatchBuilder builder;
        for (int i = 0; i < 6; ++i)
            builder.append(1, broker::asBytes("hunter2"), broker::asBytes(value));
        broker::protocol::ProduceRequest request;
        request.acks = -1;
        request.topicData.emplace_back().name = "shop.orders";
        auto& partition = request.topicData[0].partitionData.emplace_back();
        partition.index = 4;
        partition.records = builder.build();
        return flat(encodeRequest(request, version, 3, "checkout"));
    }

    static std::string produceResponse(std::int16_t version, std::int16_t error = 0) {
        broker::protocol::ProduceResponse response;
        auto& partition = response.responses.emplace_back().partitionResponses.emplace_back();
        partition.errorCode = error;
        partition.currentLeader.leaderId = 2;
        return flat(encodeResponse(response, version, 3));
    }

    /// Captures a request, or the response of `apiKey`, and sends it through JSON.
    static Frame capture(const std::string& frame, bool payloads = false, std::int16_t apiKey = -1,
                         std::int16_t version = 0) {
        const auto bytes = broker::asBytes(frame);
        const auto fields =
            apiKey < 0 ? broker::protocol::walkRequest(bytes) : broker::protocol::walkResponse(bytes, apiKey, version);
        return broker::inspect::capturedFrameFrom(toJson(broker::inspect::captureFrame(bytes, fields, payloads)));
    }

    static bool liesWithin(const nlohmann::json& fields, std::size_t from, std::size_t to) {
        return std::ranges::all_of(fields, [&](const nlohmann::json& field) {
            const std::size_t position = field.at("position");
            const std::size_t end = position + field.at("length").get<std::size_t>();
            return position >= from && end <= to &&
                   (!field.contains("fields") || liesWithin(field.at("fields"), position, end));
        });
    }

private slots:
    void walksEveryVersion() {
        for (std::int16_t version = 3; version <= 13; ++version) {
            const std::string frame = produceRequest(version);
            const auto root = broker::protocol::walkRequest(broker::asBytes(frame));
            QVERIFY(root);
            QCOMPARE(root->length, frame.size());
            QCOMPARE((*root)["header"]["client_id"].text(), "checkout");
            QCOMPARE(frame.substr((*root)["acks"].position, (*root)["acks"].length), "\xff\xff");
            QCOMPARE((*root)["topic_data"].fields.at(0)["name"].isNull, version == 13);

            const std::string answer = produceResponse(version);
            const auto response = broker::protocol::walkResponse(broker::asBytes(answer), 0, version);
            QVERIFY(response);
            const auto& partition = (*response)["responses"].fields.at(0)["partition_responses"].fields.at(0);
            QCOMPARE(partition["current_leader"]["leader_id"].number, version >= 10 ? 2 : 0);
        }
    }

    void keepsBatchHeadersAndBlanksRecords() {
        const std::string frame = produceRequest(10);
        const Frame blanked = capture(frame);
        QCOMPARE(blanked.restore().size(), frame.size());
        QVERIFY(!blanked.restore().contains("hunter2") && !blanked.hasPayloads);
        const broker::inspect::DecodedFrame decoded(blanked, 0, 10, false);
        QCOMPARE(decoded.summary(), "shop.orders partition 4, 6 records");
        QVERIFY(decoded.toJson().dump().contains("1 batch, 6 records, not compressed"));

        const Frame whole = capture(frame, true);
        QCOMPARE(whole.restore(), frame);
        QVERIFY(broker::inspect::DecodedFrame(whole, 0, 10, false).toJson().at("fields").dump().contains("hunter2"));
        QVERIFY(!capture(produceRequest(10, std::string(300'000, 'x')), true).hasPayloads);
        QVERIFY(!capture(produceRequest(10, std::string(800'000, 'x'))).problem.empty());
    }

    void neverCapturesSecrets() {
        broker::protocol::SaslAuthenticateRequest login;
        login.authBytes = broker::Slice::copy("admin hunter2");
        login.unknownTaggedFields.push_back({7, broker::Slice::copy("hunter2")});
        broker::protocol::IncrementalAlterConfigsRequest alter;
        alter.resources.emplace_back().configs.emplace_back().value = "hunter2";
        broker::protocol::DescribeConfigsResponse described;
        auto& configs = described.results.emplace_back().configs;
        configs.resize(3);
        configs[0].isSensitive = true;
        configs[0].synonyms.emplace_back().value = configs[0].value = configs[1].value = "hunter2";
        configs[1].name = "ssl.key.password";
        configs[2].value = "compact";
        const std::string loginFrame = flat(encodeRequest(login, 2, 1, "a"));
        const Frame configFrame = capture(flat(encodeResponse(described, 4, 1)), true, 32, 4);
        QVERIFY(configFrame.kept.contains("compact"));
        for (const auto& frame :
             {capture(loginFrame + "hunter2", true), capture(flat(encodeRequest(alter, 1, 1, "a")), true), configFrame})
            QVERIFY(frame.problem.empty() && !frame.restore().contains("hunter2"));
        const Frame cut = capture(loginFrame.substr(0, loginFrame.size() - 1));
        QVERIFY(!cut.problem.empty() && cut.kept.empty());
    }

    void survivesDamagedFrames() {
        std::mt19937 random(26);
        const std::array seeds{produceRequest(8), produceRequest(13), produceResponse(10), std::string(120, '\0'),
                               std::string(120, '\1')};
        const auto& apis = broker::protocol::apiTable();
        std::set<std::int16_t> walked;
        for (std::size_t round = 0; round < 2500; ++round) {
            const std::size_t seed = round % seeds.size();
            std::string frame = seeds[seed];
            for (auto flips = random() % 4; flips > 0; --flips)
                frame[random() % frame.size()] = static_cast<char>(random() % 2 == 0 ? random() % 4 : random());
            frame.resize(random() % 8 == 0 ? random() % frame.size() : frame.size());
            const auto& api = apis[seed < 3 ? 0 : random() % apis.size()];
            const auto version = static_cast<std::int16_t>(seed == 2 ? 10 : random() % (api.maxVersion + 1U));
            const Frame captured = capture(frame, random() % 2 == 0, seed < 2 ? std::int16_t{-1} : api.key, version);
            const broker::inspect::DecodedFrame decoded(captured, api.key, version, seed >= 2);
            const auto json = decoded.toJson();
            QVERIFY(liesWithin(json.at("fields"), 0, frame.size()));
            QVERIFY(decoded.summary().size() < 10'000);
            if (!captured.problem.empty())
                continue;
            QCOMPARE(captured.restore().size(), frame.size());
            walked.insert(api.key);
        }
        QVERIFY(walked.size() > apis.size() / 2);
    }

    void listsWhatChangedAndCountsDrops() {
        broker::inspect::Traffic traffic({.exchanges = 4});
        broker::inspect::ClientInfo client{.name = "checkout", .pid = 7};
        std::int64_t cursor = 0;
        const auto news = [&] {
            const auto list = traffic.list(cursor, 10, [](const auto&, const auto&) { return true; });
            cursor = list.at("next");
            return list.at("exchanges");
        };
        const auto send = [&](std::uint64_t connection) {
            traffic.add(client, {.connection = connection, .version = 10, .frame = capture(produceRequest(10))});
        };
        const auto answer = [&](std::uint64_t connection, bool lost, std::int16_t error = 0) {
            traffic.add(client, {.kind = Event::Kind::Response,
                                 .connection = connection,
                                 .fault = lost ? 3 : 0,
                                 .isLost = lost,
                                 .frame = capture(produceResponse(10, error), false, 0, 10)});
        };
        send(1);
        QVERIFY(news().at(0).at("result") == "Waiting");
        QVERIFY(news().empty());
        answer(1, true);
        traffic.add(client, {.kind = Event::Kind::Closed, .atMs = 1000, .connection = 1, .byBroker = true});
        client.sinceMs = 1104;
        send(2);
        answer(2, false);
        traffic.markDuplicate({{"shop.orders", 4}, {1, 0, 20'412}, {2, 0, 20'418}, "Set enable.idempotence=true"});
        const auto rows = news();
        QCOMPARE(rows.size(), 3U);
        QVERIFY(rows[0].at("result") == "Response lost" && rows[0].at("fault") == 3);
        QVERIFY(rows[1].at("summary") == "Closed by the broker, reopened after 104 ms");
        QVERIFY(rows[2].at("result") == "OK, stored twice" && rows[2].at("first") == 1);
        QVERIFY(rows[2].at("note").get<std::string>().contains("20,412 and 20,418"));

        send(3);
        answer(3, false, 19);
        send(4);
        const auto newest = traffic.list(std::nullopt, 2, [](const auto&, const auto&) { return true; });
        QVERIFY(newest.at("exchanges").at(0).at("result") == "NOT_ENOUGH_REPLICAS");
        QVERIFY(newest.at("captured") == 4 && newest.at("dropped") == 1);
        QVERIFY(!traffic.describe(1));
        QVERIFY(traffic.describe(3)->contains("response"));
    }
};

SAMSA_TEST(TrafficTest)
#include "traffic_test.moc"
