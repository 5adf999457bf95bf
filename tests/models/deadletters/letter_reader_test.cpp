// What is shown of a dead letter under masking rules, and which topics are taken for dead-letter topics.
#include "models/deadletters/dead_letter_topics.h"
#include "models/deadletters/letter_reader.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::deadletters;
using namespace Qt::StringLiterals;

class LetterReaderTest : public QObject {
    Q_OBJECT
    static client::Record failedOrder(const QByteArray& value) {
        client::Record record;
        record.key = "o-1"_ba;
        record.value = value;
        record.headers = {{"__connect.errors.topic", "orders"_ba},
                          {"__connect.errors.exception.class.name", "BadAddress"_ba},
                          {"__connect.errors.exception.message", "ada@example.org bounced"_ba},
                          {"__connect.errors.exception.stacktrace", "BadAddress: ada@example.org"_ba}};
        return record;
    }
    static LetterSource maskedBy(const QString& topic) {
        return {u"orders.DLT"_s, {{{topic, u"value.email"_s, masking::Method::Hide}}, QByteArray(32, 'k')}};
    }

private slots:
    void rulesOfEitherTopicMaskThePayloadAndTheError() {
        const auto record = failedOrder("{\"email\":\"ada@example.org\",\"total\":942}");
        for (const auto& topic : {u"orders"_s, u"orders.DLT"_s, u"unrelated"_s}) {
            LetterReader reader(maskedBy(topic));
            const auto shown = reader.read(record).value();
            const auto payload = reader.payloadOf(shown.record);
            QVERIFY2(payload.text.contains(u"942") && shown.failure.message.endsWith(u" bounced"),
                     qPrintable(payload.text));
            for (const auto& text : {payload.text, shown.failure.message, shown.failure.stackTrace})
                QCOMPARE(text.contains(u"ada@"), topic == u"unrelated");
        }
    }

    void aLetterWithoutTheMaskedFieldLosesItsErrorTexts() {
        for (const char* value : {"{\"total\":942}", "{\"email\":null}"}) {
            LetterReader reader(maskedBy(u"orders"_s));
            const auto shown = reader.read(failedOrder(value)).value();
            QCOMPARE(shown.failure.exception, u"BadAddress"_s);
            QCOMPARE(shown.failure.message, u"********"_s);
            QCOMPARE(shown.failure.stackTrace, u"********"_s);
        }
    }

    void aLetterThatCannotBeMaskedKeepsOnlyItsOrigin() {
        LetterReader reader(maskedBy(u"orders"_s));
        const auto shown = reader.read(failedOrder("{\"email\":\"ada@example.org")).value();
        QCOMPARE(shown.failure.topic, u"orders"_s);
        QCOMPARE(shown.failure.exception, u"BadAddress"_s);
        QVERIFY(shown.failure.message.isEmpty() && shown.failure.stackTrace.isEmpty() && !shown.record.key);
        const auto payload = reader.payloadOf(shown.record);
        QVERIFY(payload.text.isEmpty() && payload.note.contains(u"withheld"));
    }

    void unknownRulesWithholdEverything() {
        LetterReader reader({u"orders.DLT"_s, {.problem = u"The database is locked."_s}});
        QVERIFY(!reader.read(failedOrder("{}")));
        QCOMPARE(reader.withheldCount(), 1);
    }

    void deadLetterTopicsAreFoundByName() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"dead-letter-topic-orders"_s, u"orders"_s, u"orders-retry-5000"_s, u"orders.DLT"_s,
                                 u"orders.eu.DLT"_s, u"old-orders-dlq"_s}) {
            topics.topics.emplaceBack().name = name;
            topics.topics.last().messages = 10;
        }
        QCOMPARE(failureTopicsOf(topics, u"orders"_s),
                 (QStringList{u"dead-letter-topic-orders"_s, u"orders.DLT"_s, u"orders-retry-5000"_s}));
        QCOMPARE(deadLetterCount(topics, u"orders"_s).value, 20);
        QCOMPARE(deadLetterCount(topics, u"orders.DLT"_s).value, 10);
        QCOMPARE(deadLetterCount(topics, u"orders"_s, {{u"orders.DLT"_s, {9, {}}}}).value, 19);
        QVERIFY(isNamedForFailures(u"orders-retry-5000"_s) && !isNamedForFailures(u"handlt"_s));
    }
};

SAMSA_TEST(LetterReaderTest)
#include "letter_reader_test.moc"
