// How a message differs from those before it, and that ordinary variety is no difference.
#include "models/messages/message_difference.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class MessageDifferenceTest : public QObject {
    Q_OBJECT
    const serdes::Decoder m_decoder;

    static client::Record message(const std::optional<QByteArray>& value, qint64 offset = 20) {
        client::Record record;
        record.offset = offset;
        record.key = "C-1";
        record.value = value;
        return record;
    }
    /// Orders with an optional note, totals with and without decimals, and a map whose names vary.
    static QList<client::Record> orders() {
        QList<client::Record> all;
        for (int i = 0; i < 20; ++i)
            all.append(message(uR"({"total":%1,"items":[{"quantity":%2}],"tags":{"t%2":1}%3})"_s
                                   .arg(i % 2 == 0 ? u"12.5"_s : u"7"_s, QString::number(i),
                                        i % 4 == 0 ? uR"(,"note":"gift")"_s : QString())
                                   .toUtf8(),
                               i));
        return all;
    }
    static constexpr auto kUsual = R"({"total":3,"items":[],"tags":{"new":1}})";

private slots:
    void namesTheDifference_data() {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("summary");
        const auto row = [](const char* name, const QByteArray& value, const char* kind, const char* summary) {
            QTest::newRow(name) << value << QString::fromUtf8(kind) << QString::fromUtf8(summary);
        };
        row("type", R"({"total":"12,90","items":[],"tags":{}})", "field-type",
            "Here total is text. In the 20 messages before it, total is a number.");
        row("fraction", R"({"total":1,"items":[{"quantity":1},{"quantity":0.5}],"tags":{}})", "field-type",
            "Here items[*].quantity is a decimal number. In the 20 messages before it, items[*].quantity is a whole "
            "number.");
        row("optional", R"({"total":1,"items":[],"tags":{},"note":null})", "field-type",
            "Here note is null. In 5 of the 20 messages before it, note is text.");
        row("missing", R"({"total":1,"tags":{}})", "field-missing",
            "It lacks the field items. In the 20 messages before it, items is always there.");
        row("added", R"({"total":1,"items":[],"tags":{},"coupon":{"id":1}})", "field-added",
            "It has the new field coupon. In the 20 messages before it, there is no such field.");
        row("cut", QByteArray(kUsual).chopped(3), "format",
            "Its value is malformed JSON. In the 20 messages before it, the value is JSON.");
        row("text", "1;49,90;damaged", "format",
            "Its value is plain text. In the 20 messages before it, the value is JSON.");
        row("empty", QByteArray(""), "format", "Its value is empty. In the 20 messages before it, the value is JSON.");
        row("tombstone", QByteArray(), "tombstone",
            "It is a tombstone: its value is null. In the 20 messages before it, the value is never null.");
        row("large", QByteArray(R"({"total":1,"items":[],"tags":{},"note":"x"})").replace('x', QByteArray(50000, 'x')),
            "size", "It is much larger, at 50");
    }
    void namesTheDifference() {
        QFETCH(QByteArray, value);
        QFETCH(QString, kind);
        QFETCH(QString, summary);
        const auto difference = messages::differenceOf(message(value.isNull() ? std::nullopt : std::optional(value)),
                                                       orders(), {}, m_decoder);
        QVERIFY2(difference.summary.startsWith(summary), qPrintable(difference.summary));
        QCOMPARE(difference.found.size(), 1);
        QCOMPARE(toId(difference.found.first().kind), kind);
    }

    void pointsAtTheField() {
        const auto difference = messages::differenceOf(
            message(R"({"total":1,"items":[{"quantity":1},{"quantity":"two"}],"tags":{}})"), orders(), {}, m_decoder);
        QCOMPARE(difference.found.value(0).path, (QStringList{u"value"_s, u"items"_s, u"1"_s, u"quantity"_s}));
    }

    void namesAnotherSchema() {
        const auto framed = [](char id) { return message(QByteArray("\0\0\0\0", 4) + id + kUsual); };
        const auto difference = messages::differenceOf(framed(9), {framed(7), framed(7)}, {}, m_decoder);
        QCOMPARE(difference.summary, u"It was written with schema 9. In the 2 messages before it, the schema is 7."_s);
    }

    void namesAValueThatTheTopicsDecoderRejects() {
        const serdes::Decoder json({serdes::Format::Json});
        QCOMPARE(messages::differenceOf(message("oops"), orders(), {}, json).summary,
                 u"Its value cannot be decoded. In the 20 messages before it, the value is JSON."_s);
    }

    void saysSoIfNothingDiffers() {
        const auto same = messages::differenceOf(message(kUsual), orders(), {message(kUsual, 21)}, m_decoder);
        QVERIFY(same.found.isEmpty() && same.laterOffset < 0);
        QVERIFY2(same.summary.startsWith(u"Samsa found no difference from the 20 "), qPrintable(same.summary));
        const auto first = messages::differenceOf(message(kUsual), {}, {}, m_decoder);
        QCOMPARE(first.summary, u"There are no earlier messages to compare it with."_s);
        const auto tombstone = messages::differenceOf(message({}), orders() << message({}), {}, m_decoder);
        QVERIFY(tombstone.found.isEmpty());
    }

    void looksAtTheRestOfABatch() {
        const auto difference =
            messages::differenceOf(message(kUsual), orders(), {message(kUsual, 21), message("oops", 22)}, m_decoder);
        QVERIFY(difference.found.isEmpty());
        QCOMPARE(difference.laterOffset, 22);
    }

    void noticesThatTheConsumerMayHaveCommittedTheBadMessage() {
        const auto difference = messages::differenceOf(message(kUsual, 21), orders() << message("oops"), {}, m_decoder);
        QVERIFY(difference.found.isEmpty());
        QCOMPARE(difference.previousOffset, 20);
    }

    void aWithheldMessageIsNoTombstone() {
        client::Record withheld;
        withheld.mask = std::make_shared<client::MaskNote>(client::MaskNote{{}, u"It is not JSON."_s});
        QCOMPARE(messages::differenceOf(withheld, orders(), {}, m_decoder).found.value(0).kind,
                 messages::Difference::Kind::Undecodable);
        const auto unknown = messages::differenceOf(withheld, {withheld}, {}, m_decoder);
        QVERIFY2(unknown.found.isEmpty() && unknown.summary.startsWith(u"It was not compared"),
                 qPrintable(unknown.summary));
    }
};

SAMSA_TEST(MessageDifferenceTest)
#include "message_difference_test.moc"
