// The headers that each framework puts on a message that failed.
#include "models/deadletters/originals.h"
#include "models/deadletters/value_likeness.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::deadletters;
using namespace Qt::StringLiterals;

namespace {

using Headers = QList<client::Header>;

QByteArray hex(const char* digits) {
    return QByteArray::fromHex(digits);
}

bool allAreRemoved(const Headers& headers) {
    return std::ranges::all_of(headers, [](const client::Header& header) { return isFailureHeader(header.name); });
}

} // namespace

class DeadLetterTest : public QObject {
    Q_OBJECT
private slots:
    void springCloudStream() {
        const Headers headers{{"x-original-topic", "orders"_ba},
                              {"x-original-partition", hex("00000002")},
                              {"x-original-offset", hex("0000000000000107")},
                              {"x-original-timestamp", hex("00000000000003e8")},
                              {"x-original-timestamp-type", "CreateTime"_ba},
                              {"x-exception-fqcn", "a.Failure"_ba},
                              {"x-exception-message", "negative total"_ba},
                              {"x-exception-stacktrace", "at a.B"_ba}};
        const DeadLetter expected{.source = DeadLetter::Source::SpringCloudStream,
                                  .topic = u"orders"_s,
                                  .partition = 2,
                                  .offset = 263,
                                  .timestampMs = 1000,
                                  .group = {},
                                  .connector = {},
                                  .exception = u"a.Failure"_s,
                                  .message = u"negative total"_s,
                                  .stackTrace = u"at a.B"_s};
        QVERIFY(deadLetterOf(headers) == expected);
        QVERIFY(allAreRemoved(headers));
    }

    void digitsUnderSpringsNamesAreDigits() {
        const auto letter = deadLetterOf({{"x-original-topic", "orders"_ba}, {"x-original-offset", "1234"_ba}});
        QVERIFY(letter);
        QCOMPARE(letter->offset, 1234);
    }

    void smallRye() {
        const Headers headers{
            {"dead-letter-topic", "orders"_ba},        {"dead-letter-partition", "2"_ba},
            {"dead-letter-offset", "1234"_ba},         {"dead-letter-exception-class-name", "a.Wrapper"_ba},
            {"dead-letter-reason", "failed"_ba},       {"dead-letter-cause-class-name", "a.Cause"_ba},
            {"dead-letter-cause", "negative total"_ba}};
        const DeadLetter expected{.source = DeadLetter::Source::SmallRye,
                                  .topic = u"orders"_s,
                                  .partition = 2,
                                  .offset = 1234,
                                  .group = {},
                                  .connector = {},
                                  .exception = u"a.Cause"_s,
                                  .message = u"failed\nnegative total"_s,
                                  .stackTrace = {}};
        QVERIFY(deadLetterOf(headers) == expected);
        QVERIFY(allAreRemoved(headers));
    }

    void anApplicationKeepsHeadersWithTheSamePrefix() {
        for (const char* name : {"x-original-url", "x-exception-policy", "dead-letter-owner"})
            QVERIFY2(!isFailureHeader(name), name);
    }

    void aShareGroupsLetterStandsInOnlyWithItsRecord() {
        client::Record record;
        record.headers = {{"__dlq.errors.topic", "orders"_ba},     {"__dlq.errors.partition", "2"_ba},
                          {"__dlq.errors.offset", "7"_ba},         {"__dlq.errors.group", "workers"_ba},
                          {"__dlq.errors.delivery.count", "5"_ba}, {"__dlq.errors.message", "rejected"_ba}};
        const DeadLetter expected{.source = DeadLetter::Source::ShareGroup,
                                  .topic = u"orders"_s,
                                  .partition = 2,
                                  .offset = 7,
                                  .group = u"workers"_s,
                                  .connector = {},
                                  .exception = {},
                                  .message = u"rejected"_s,
                                  .stackTrace = {},
                                  .attempts = 5};
        QVERIFY(deadLetterOf(record.headers) == expected);
        QVERIFY(allAreRemoved(record.headers));
        QVERIFY((RestoredLetter{record, expected}.hasNothingToSend()));
        record.key = "a copied tombstone";
        QVERIFY((RestoredLetter{record, expected}.hasNothingToSend()));
        record.key.reset();
        record.value = "a copied value";
        QVERIFY(!(RestoredLetter{record, expected}.hasNothingToSend()));
    }

    void anOriginalIsProvenByItsTimeAndKey() {
        const auto message = [](const QByteArray& key, const char* value, qint64 timestampMs) {
            client::Record record;
            record.key = key;
            record.value = value;
            record.timestampMs = timestampMs;
            return record;
        };
        const auto original = message("k-1", "{\"a\":1,\"b\":2}", 100);
        const char* const half = "{\"a\":1}";
        DeadLetter failure;
        failure.timestampMs = 100;
        for (const auto& key : {"k-1"_ba, "\"k-1\""_ba, "\"ay0x\""_ba})
            QVERIFY(isOriginalOf(original, message(key, half, 200), failure));
        QVERIFY(!isOriginalOf(original, message("k-2", half, 200), failure));
        const auto order = message("k-1", "{\"id\":1,\"sum\":2,\"state\":\"new\"}", 100);
        QVERIFY(isOriginalOf(order, message("k-1", "{\"id\":1,\"sum\":2,\"state\":\"busy\"}", 200), failure));
        QVERIFY(!isOriginalOf(order, message("k-1", "{\"id\":2,\"sum\":3,\"state\":\"new\"}", 200), failure));
        failure.timestampMs = 99;
        QVERIFY(!isOriginalOf(original, message("k-1", half, 200), failure));
        failure.timestampMs = client::kUnknown;
        QVERIFY(isOriginalOf(original, message("k-1", half, 200), failure));
        QVERIFY(!isOriginalOf(original, message("k-1", half, 99), failure));
        failure.source = DeadLetter::Source::Connect;
        QVERIFY(isOriginalOf(original, message("k-1", half, 200), failure));
        QVERIFY(!isOriginalOf(original, message("k-1", "{\"a\":2}", 200), failure));
        QVERIFY(!isOriginalOf(original, message("k-1", "\1", 200), failure));
        QVERIFY(isOriginalOf(original, message("k-1", "\1", 100), failure));
    }

    void valuesMayDifferOnlyAsAClassChangesThem() {
        using enum Likeness;
        const std::tuple<const char*, const char*, Likeness> cases[] = {
            {"{\"n\":6}", "{\"n\":4}", Different},
            {"{\"n\":6}", "{\"n\":0}", Different},
            {"m6", "m4", Different},
            {"{\"n\":6}", "{broken", Different},
            {"{\"id\":9007199254740993}", "{\"id\":9007199254740992}", Different},
            {"{\"a\":[{\"n\":1}]}", "{\"a\":[{\"n\":2}]}", Different},
            {"{\"at\":\"2024-01-01T10:00:01Z\"}", "{\"at\":\"2024-01-01T10:00:02Z\"}", Different},
            {"{\"n\":6}", "\"eyJuIjo0fQ==\"", Different},
            {"{\"n\":4}", "\"eyJuIjo0fQ==\"", Identical},
            {"{\"n\":4}", "\"{\\\"n\\\":4}\"", Identical},
            {"{\"n\":4,\"lost\":1}", "{\"n\":4.0,\"lost\":null,\"added\":0}", Agreeing},
            {"{\"n\":\"4.50\"}", "{\"n\":4.5}", Agreeing},
            {"{\"n\":4,\"f\":0.123456789}", "{\"n\":4,\"f\":0.12345679}", Agreeing},
            {"{\"n\":4,\"set\":[\"b\",\"a\"]}", "{\"n\":4,\"set\":[\"a\",\"b\"]}", Agreeing},
            {"{\"at\":\"2024-01-01T10:00:00Z\"}", "{\"at\":\"2024-01-01T10:00:00.000+00:00\"}", Unknown},
            {"{\"at\":\"2024-01-01\"}", "{\"at\":[2024,1,1]}", Unknown},
            {"{\"at\":1704103200500}", "{\"at\":1704103200.5}", Unknown},
            {"\1\2", "\1\3", Unknown},
        };
        for (const auto& [original, ofLetter, expected] : cases)
            QVERIFY2(likenessOf(original, ofLetter) == expected, ofLetter);
    }

    void theLastFrameworkCountsExceptAfterRetries() {
        const client::Header spring{"kafka_dlt-original-topic", "x"_ba}, connect{"__connect.errors.topic", "y"_ba};
        QCOMPARE(deadLetterOf({spring, connect}).value().topic, u"y"_s);
        QCOMPARE(deadLetterOf({connect, spring}).value().topic, u"x"_s);
        const client::Header retried{"delayed-retry-topic", "x"_ba};
        QCOMPARE(deadLetterOf({retried, connect}).value().topic, u"y"_s);
        QCOMPARE(deadLetterOf({retried, {"dead-letter-topic", "x_retry_2000"_ba}}).value().topic, u"x"_s);
    }

    void karafkasPipedMessagesAreNoLetters() {
        Headers headers{{"original_topic", "orders"_ba}, {"original_consumer_group", "app"_ba}};
        QVERIFY(!deadLetterOf(headers));
        headers.append({"original_key", "k"_ba});
        QVERIFY(deadLetterOf(headers));
    }

    void theFirstOriginalCountsAfterRetries() {
        const auto spring = deadLetterOf({{"kafka_original-topic", "orders"_ba},
                                          {"kafka_original-offset", hex("0000000000000107")},
                                          {"kafka_dlt-original-topic", "orders-retry-1"_ba},
                                          {"kafka_dlt-original-offset", hex("0000000000000002")}});
        QCOMPARE(spring.value().topic, u"orders"_s);
        QCOMPARE(spring->offset, 263);
        const Headers headers{{"delayed-retry-exception-class-name", "a.Latest"_ba},
                              {"delayed-retry-topic", "orders_retry_2000"_ba},
                              {"delayed-retry-offset", "2"_ba},
                              {"delayed-retry-exception-class-name", "a.First"_ba},
                              {"delayed-retry-topic", "orders"_ba},
                              {"delayed-retry-offset", "263"_ba},
                              {"deserialization-failure-value-data", "{"_ba}};
        const auto quarkus = deadLetterOf(headers);
        QCOMPARE(quarkus.value().topic, u"orders"_s);
        QCOMPARE(quarkus->offset, 263);
        QCOMPARE(quarkus->exception, u"a.Latest"_s);
        QVERIFY(allAreRemoved(headers));
    }

    void commonNamesCountOnlyWithTheFrameworksOwnHeader() {
        for (const auto& [prefix, proof] : {std::pair("source_"_ba, "source_attempts"_ba),
                                            std::pair("x-source-"_ba, "x-source-consumer-group-id"_ba)}) {
            Headers headers{
                {prefix + "topic", "orders"_ba}, {prefix + "offset", "7"_ba}, {prefix + "system", "web"_ba}};
            QVERIFY(!deadLetterOf(headers));
            QVERIFY(client::failureHeadersOf(headers).isEmpty());
            headers.append({proof, "3"_ba});
            QCOMPARE(deadLetterOf(headers).value().offset, 7);
            client::removeFailureHeaders(headers);
            QVERIFY((headers == Headers{{prefix + "system", "web"_ba}}));
        }
    }

    void springDescribesABadKeyUnderOtherNames() {
        for (const auto& prefix : {"kafka_dlt-"_ba, "kafka_"_ba}) {
            const Headers headers{{prefix + "original-topic", "orders"_ba},
                                  {prefix + "key-exception-fqcn", "a.BadKey"_ba},
                                  {prefix + "key-exception-message", "not a UUID"_ba},
                                  {prefix + "key-exception-stacktrace", "at a.B"_ba}};
            const auto letter = deadLetterOf(headers);
            QVERIFY(letter);
            QCOMPARE(letter->exception, u"a.BadKey"_s);
            QCOMPARE(letter->message, u"not a UUID"_s);
            QCOMPARE(letter->stackTrace, u"at a.B"_s);
            QVERIFY(allAreRemoved(headers));
        }
    }

    void springCountsTheNextAttempt() {
        Headers headers{{"kafka_original-topic", "orders"_ba}};
        QCOMPARE(deadLetterOf(headers).value().attempts, 0);
        for (const char* next : {"00000002", "00000003", "00000004"})
            headers.append({"retry_topic-attempts", hex(next)});
        QCOMPARE(deadLetterOf(headers).value().attempts, 3);
    }
};

SAMSA_TEST(DeadLetterTest)
#include "dead_letter_test.moc"
