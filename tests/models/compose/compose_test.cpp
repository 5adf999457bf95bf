// Placeholders, problems with their fixes, completion and previews.
#include "models/compose/draft_source.h"
#include "models/compose/send_command.h"
#include "models/messages/message_export.h"
#include "models/serdes/editable.h"
#include "tests/models/compose/offline_destination.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

using namespace models;
using namespace models::compose;
using namespace tests;
using namespace Qt::StringLiterals;

class ComposeTest : public QObject {
    Q_OBJECT
    const serdes::SchemaPointer m_order = avroOrder();
    const Destination m_avro = destinationWith(m_order);
    const Destination m_plain = destinationWith(nullptr);

    static QByteArrayList valuesOf(Draft draft, const Destination& destination, int count) {
        draft.count = count;
        QByteArrayList values;
        for (const auto& row : previewDraft(draft, destination, count).rows)
            values.append(row.record ? row.record->value.value_or("null") : row.problem.toUtf8());
        return values;
    }
    static QString fixed(QString text, const Problem& problem) {
        return problem.fix
                   ? text.replace(problem.fix->begin, problem.fix->end - problem.fix->begin, problem.fix->replacement)
                   : text;
    }

private slots:
    void aPlaceholderGivesWhatItSays_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("pattern");
        const auto row = [](const char* text, const char* pattern) {
            QTest::newRow(text) << QByteArray(text) << QString::fromUtf8(quotesOf(pattern));
        };
        row("{{integer -1..1}}", "-1|0|1");
        row("{{decimal -0.5..0.5}}", "-?0\\.[0-5]\\d");
        row("{{decimal 1.000..2}}", "[12]\\.\\d{3}");
        row("{{pick A 'B C'}}", "A|B C");
        row("{{uuid}}", "[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");
        row("{{email}}", "[a-z.0-9]+@example\\.com");
        row("{{name}}", "[A-Z][a-z]+ [A-Z][a-z]+");
        row("{{now}}", "\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z");
        row("{{now -2h millis}}", "\\d{13}");
        row("{{past 2d date}}", "2025-11-2[45]");
        row("{{future 1d date}}", "2025-11-27");
        row("{{pattern ^(ab|c)[A-F]{3}}}", "(ab|c)[A-F]{3}");
        row("{{hex 5}} {{bytes 3}}", "[0-9a-f]{5} \\S{4}");
        row("{{{{name}} {{{integer 7..7}}}", "\\{\\{name\\}\\} \\{7\\}");
        row("{ 'a' : {{word}},'b':'\\n{{boolean}}', 'c':{{boolean}}, '{{pick k}}':{{pick 1}}}",
            "\\{ 'a' : '[a-z]+','b':'\\\\n(true|false)', 'c':(true|false), 'k':1\\}");
    }
    void aPlaceholderGivesWhatItSays() {
        QFETCH(QByteArray, text);
        QFETCH(QString, pattern);
        const auto values = valuesOf(draftWith(text, PartFormat::Text), m_plain, 50);
        QCOMPARE(values.size(), 50);
        const QRegularExpression whole(QRegularExpression::anchoredPattern(pattern));
        for (const auto& value : values)
            QVERIFY2(whole.match(QString::fromUtf8(value)).hasMatch(), value.constData());
    }

    void everyListedExampleIsValid() {
        for (const auto& each : placeholders())
            QVERIFY2(checkDraft(draftWith(each.example.toUtf8(), PartFormat::Text), m_plain).isEmpty(),
                     qPrintable(each.example));
    }

    void aSeedRepeatsItsMessagesAndSkipContinuesThem() {
        Draft draft = draftWith("{{sequence 10 5}} {{cycle a b}} {{uuid}}", PartFormat::Text);
        const auto first = valuesOf(draft, m_plain, 4);
        QVERIFY(first[0].startsWith("10 a ") && first[3].startsWith("25 b "));
        QCOMPARE(valuesOf(Draft::fromJson(draft.toJson()), m_plain, 4), first);
        draft.skip = 2;
        QCOMPARE(valuesOf(draft, m_plain, 2), first.sliced(2));
        draft.seed = 2;
        QVERIFY(valuesOf(draft, m_plain, 2) != first.sliced(2));
    }

    void aSequenceDoesNotWrapAround() {
        const Draft up = draftWith("{{sequence 9223372036854775807}}", PartFormat::Text);
        QCOMPARE(valuesOf(up, m_plain, 2), (QByteArrayList{"9223372036854775807", "9223372036854775808"}));
        const Draft down = draftWith("{{sequence -9223372036854775807 -9223372036854775807}}", PartFormat::Text);
        QCOMPARE(valuesOf(down, m_plain, 12).last(), "-110680464442257309684");

        const auto longs = destinationWith(*serdes::parseAvro(R"("long")"));
        Draft draft = draftWith("{{sequence 9223372036854775000}}");
        draft.count = 808;
        QCOMPARE(checkDraft(draft, longs).value(0).text, QString());
        draft.count = 809;
        QCOMPARE(checkDraft(draft, longs).size(), 1);
    }

    void thePreviewShowsKeysPartitionsAndWhatVaries() {
        Draft draft =
            draftWith("{'orderId':'A-{{sequence 1000}}','status':'PAID','total':{{decimal 5..5}},"
                      "'placedAt':'2026-01-02T03:04:05Z','customer':{'shop.Customer':{'email':'a@example.com'}},"
                      "'items':[{'sku':{{integer 3..3}},'quantity':'{{integer 2..2}}'}]}");
        draft.key = {.field = u"value.orderId"_s};
        draft.headers = {{u"n"_s, u"{{sequence}}"_s}, {u"none"_s, {}, PartFormat::Null}};
        draft.partitioner = client::Partitioner::Crc32;
        draft.count = 1000;
        const auto preview = previewDraft(draft, m_avro, 3);
        QCOMPARE(preview.columns.join(u' '), u"orderId total items[0].sku items[0].quantity headers.n"_s);
        const auto& row = preview.rows.at(2);
        QCOMPARE(row.key.text, u"A-1002"_s);
        QCOMPARE(row.partition, client::partitionOfKey(client::Partitioner::Crc32, "A-1002", 6));
        QCOMPARE(row.cells.at(1).text, u"5.000"_s);
        QVERIFY(row.record->value->startsWith(QByteArray("\0\0\0\0\7", 5)));
        QCOMPARE(row.record->headers, (QList<client::Header>{{"n", "3"}, {"none", std::nullopt}}));
        QCOMPARE(decodedValue(m_order, *row.record),
                 quotesOf("{'orderId':'A-1002','status':'PAID','total':5.000,'placedAt':'2026-01-02T03:04:05.000Z',"
                          "'customer':{'email':'a@example.com','age':30},'items':[{'sku':'3','quantity':2}]}"));
    }

    void aWrongSymbolIsExplainedWhereItIs() {
        const Draft draft = draftWith("{\n'orderId':'Z\xc3\xbcrich',\n'status':'PAYED','total':1}");
        const auto problem = checkDraft(draft, m_avro).value(0);
        QCOMPARE(problem.sentence(), u"PAYED is not an OrderStatus. Use PLACED, PAID, SHIPPED or CANCELLED."_s);
        QCOMPARE(problem.line, 3);
        QCOMPARE(draft.value.text.mid(problem.begin, problem.end - problem.begin), u"\"PAYED\""_s);
        QCOMPARE(problem.fix.value().title, u"Change to PAID"_s);
        const auto preview = previewDraft(draft, m_avro, 1);
        QCOMPARE(preview.columns, QStringList{u"status"_s});
        QVERIFY(preview.rows.at(0).cells.at(0).isWrong && !preview.rows.at(0).record);
    }

    void aFixRemovesItsProblem_data() {
        QTest::addColumn<QByteArray>("text");
        for (const char* text :
             {"{'orderId':'a','status':'{{pick PAID PLACED SHIPPED SHIPED}}','total':1}",
              "{'order_id':'a','status':'PAID','total':1}", "{'orderId':'a',\n 'status':'PAID'}",
              "{'orderId':12,'status':'PAID','total':1}", "{'orderId':'{{uid}}','status':'PAID','total':1}",
              "{'orderId':'a','status':'PAID','total':1,'items':[{'sku':'s','quantity':'2'}]}"})
            QTest::newRow(text) << QByteArray(text);
    }
    void aFixRemovesItsProblem() {
        QFETCH(QByteArray, text);
        Draft draft = draftWith(text);
        const auto problems = checkDraft(draft, m_avro);
        QCOMPARE(problems.size(), 1);
        draft.value.text = fixed(draft.value.text, problems.first());
        QCOMPARE(checkDraft(draft, m_avro).value(0).text, QString());
    }

    void allFaultsAndTheEndsOfRangesAreFound() {
        QCOMPARE(checkDraft(draftWith("{'orderId':1,'status':'X','total':'y','other':1}"), m_avro).size(), 4);
        const auto rare =
            checkDraft(draftWith("{'orderId':'a','status':'PAID','total':{{integer 1..1000000}}}"), m_avro);
        QVERIFY2(rare.value(0).text.contains(u"not 1000000"), qPrintable(rare.value(0).text));
    }

    void plainTextForATopicWithASchemaIsAWarning() {
        const auto problems = checkDraft(draftWith("{'a':1}", PartFormat::Text), m_avro);
        QCOMPARE(problems.size(), 1);
        QVERIFY(problems.first().isWarning && problems.first().advice.contains(u"orders-value"));
        QVERIFY(checkDraft(draftWith("{'a':1", PartFormat::Text), m_plain).value(0).isWarning);
        QVERIFY(!checkDraft(draftWith("{'a':1"), m_avro).at(0).isWarning);
    }

    void completionFollowsTheSchema_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("labels");
        QTest::addColumn<QByteArray>("completed");
        const auto row = [](const char* text, const char* labels, const char* completed) {
            QTest::newRow(text) << quotesOf(text) << QString::fromUtf8(labels) << quotesOf(completed);
        };
        row("{'orderId':'{{uuid}}', |, 'total':1}", "status placedAt customer items",
            "{'orderId':'{{uuid}}', 'status': , 'total':1}");
        row("{'st|': 1}", "status", "{'status': 1}");
        row("{'status':'p|", "PLACED PAID", "{'status':'PLACED'");
        row("{'items':[{},{q|", "quantity", "{'items':[{},{'quantity': ");
        row("{'orderId':'{{uu|'}", "{{uuid}}", "{'orderId':'{{uuid}}'}");
        row("{'customer':{'email':'{{em|'}}", "{{email}}", "{'customer':{'email':'{{email}}'}}");
        row("{'orderId':'a' |", "", "{'orderId':'a' ");
    }
    void completionFollowsTheSchema() {
        QFETCH(QByteArray, text);
        QFETCH(QString, labels);
        QFETCH(QByteArray, completed);
        QString typed = QString::fromUtf8(text).remove(u'|');
        const auto found = completionsAt(typed, text.indexOf('|'), m_avro.value);
        QStringList all;
        for (const auto& each : found)
            all.append(each.label);
        QCOMPARE(all.join(u' '), labels);
        if (!found.isEmpty())
            typed.replace(found.first().begin, found.first().end - found.first().begin, found.first().insertion);
        QCOMPARE(typed.toUtf8(), completed);
    }

    void formattingKeepsPlaceholders() {
        QCOMPARE(formatText(QString::fromUtf8(quotesOf("{'a':{{pick 'x y' 2}},'b':[1.50,{}]}"))).value().toUtf8(),
                 quotesOf("{\n  'a': {{pick 'x y' 2}},\n  'b': [\n    1.50,\n    {}\n  ]\n}"));
        QVERIFY(!formatText(u"{a"_s));
    }

    void aStoredMessageIsSentAgainByteForByte() {
        const auto decoder =
            std::make_shared<const serdes::Decoder>(serdes::Choice(), std::make_shared<OneSchema>(m_order));
        auto record = previewDraft(draftWith("{'orderId':'{{{{x}}','status':'PAID','total':1}"), m_avro, 1)
                          .rows.at(0)
                          .record.value();
        record.key = "{{k}}\\{{";
        record.partition = 2;
        record.headers = {{"cr", "a\r\n"}, {"empty", QByteArray("")}, {"null", std::nullopt}};
        Draft draft = draftOf(u"orders"_s, record, {u"orders"_s, 2, 9}, {nullptr, decoder});
        QCOMPARE(Draft::fromJson(draft.toJson()), draft);
        QCOMPARE(draft.value.format, PartFormat::Edited);
        Destination destination = m_avro;
        destination.value.editable = std::make_shared<const serdes::Editable>(
            serdes::Editable::open(*decoder, {record.value->toStdString()}, serdes::SchemaSource::Wait::Yes));
        QCOMPARE(previewDraft(draft, destination, 1).rows.at(0).record.value(), record);
        draft.value.text.replace(u"PAID"_s, u"PAYED"_s);
        QCOMPARE(checkDraft(draft, destination).at(0).fix.value().title, u"Change to PAID"_s);
    }

    void onlyTheCommandForTheUserHasTheContent() {
        Draft draft = draftWith("{'orderId':'secret-{{uuid}}',\n  'status':'PAID','total':1}");
        draft.key = {.text = u"secret"_s};
        draft.headers = {{u"h"_s, u"secret"_s}};
        const auto change = sendDraft({draft});
        QVERIFY(!change.commands().first().join(u' ').contains(u"secret"));
        QVERIFY(!QJsonDocument(change.toJson()).toJson().contains("secret"));
        const QString command =
            sendCommand(draft, m_avro, {.key = {}, .name = {}, .commandOptions = {u"-c"_s, u"dev"_s}}).value();
        QVERIFY2(command.startsWith(u"samsa send -c dev --topic orders --seed 1 ") && command.count(u"secret"_s) == 3 &&
                     !command.contains(u'\n'),
                 qPrintable(command));
    }

    /// Whatever is typed, every position stays inside the text, and escaped text is sent as it is.
    void randomTextsDoNoHarm() {
        const QByteArrayList parts =
            QByteArray("{{|}}|{|}|[|]|'|:|,| |\\|\n|..|-|9|1e9|\xc3\xa4|\xf0\x9f\x99\x82|any|pick |integer |decimal |"
                       "pattern |past |(|)|*|{2}|{{any}}|'status':|'items':[|'customer':{|null")
                .split('|');
        QRandomGenerator random(25);
        for (int round = 0; round < 3000; ++round) {
            QByteArray bytes;
            for (int count = random.bounded(1, 14); count > 0; --count)
                bytes += parts[random.bounded(parts.size())];
            Draft draft = draftWith(bytes, round % 2 == 0 ? PartFormat::Schema : PartFormat::Text);
            const QString text = draft.value.text;
            const auto isInside = [&text](const auto& range) {
                return range.begin >= 0 && range.begin <= range.end && range.end <= text.size();
            };
            for (const auto& problem : checkDraft(draft, m_avro))
                QVERIFY2(isInside(problem) && (!problem.fix || isInside(*problem.fix)) && !problem.text.isEmpty(),
                         bytes.constData());
            for (const auto& completion : completionsAt(text, random.bounded(text.size() + 1), m_avro.value))
                QVERIFY2(isInside(completion), bytes.constData());
            if (const auto formatted = formatText(text))
                QCOMPARE(formatText(*formatted), formatted);
            draft.value = {PartFormat::Text, escapePlaceholders(text)};
            QCOMPARE(valuesOf(draft, m_plain, 1), QByteArrayList{text.toUtf8()});
        }
    }
};

SAMSA_TEST(ComposeTest)
#include "compose_test.moc"
