// Every way to wrap a payload meets everything that reads or changes one.
#include "models/messages/record_cells.h"
#include "models/messages/topic_decoding.h"
#include "models/replay/edits.h"
#include "models/search/condition_for.h"
#include "models/search/pattern.h"
#include "models/serdes/decoder_program.h"
#include "models/sql/json_fields.h"
#include "tests/models/masking/masking_rig.h"
#include "tests/models/search/message.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class PayloadsTest : public QObject {
    Q_OBJECT
    using Decoder = models::serdes::Decoder;
    using Record = models::client::Record;
    using Kind = models::search::PatternKind;
    using enum models::serdes::Wrapping;
    static constexpr char kOrder[] = "{\"id\": \"A-1042\", \"email\": \"buyer@example.org\"}";

    QTemporaryDir m_folder;
    QByteArray m_home = qgetenv("SAMSA_HOME");

    static QByteArray wrapped(std::vector<models::serdes::Wrapping> layers, const std::string& bytes = kOrder) {
        return QByteArray::fromStdString(*models::serdes::Unwrapped{std::move(layers)}.wrapped(bytes));
    }
    /// "1 found, 0 unread"
    static QString search(Kind kind, const QString& text, const Record& record,
                          const std::shared_ptr<const Decoder>& decoder) {
        tests::Message message{.value = record.value->toStdString()};
        for (const auto& header : record.headers)
            message.headers.emplace_back(header.name.toStdString(), header.value->toStdString());
        auto pattern = models::search::Pattern::make(kind, text).value();
        pattern.setDecoders({std::make_shared<Decoder>(), decoder, std::make_shared<models::serdes::Unread>()});
        int found = 0;
        // The first value of a batch must not speak for the second.
        const tests::EncodedMessages batch(
            {{.value = decoder->hasProgram() || !record.headers.isEmpty() ? "" : "{}"}, message}, 0);
        (void)models::search::Matcher(pattern).search(batch.batch(), [&found](const auto&) { ++found; });
        return u"%1 found, %2 unread"_s.arg(found).arg(pattern.decoders().unread->count());
    }
    static QString cell(const Record& record, const QString& path, const std::shared_ptr<const Decoder>& decoder) {
        return models::messages::RecordCells(record, {.decoders = {{}, decoder}}).at({.path = path.split(u'.')}).text;
    }
    QStringList python(const QByteArray& source) {
        QFile file(m_folder.filePath(u"my decoder %1.py"_s.arg(qHash(source))));
        if (!file.open(QIODevice::WriteOnly) || file.write(source) < 0 || !file.flush())
            qFatal("cannot write the program");
        return models::serdes::approveProgram(u"python3 \"%1\""_s.arg(file.fileName())).value();
    }
    static QByteArray exampleOfTheManual() {
        QFile manual(QStringLiteral(SAMSA_DOCS "/decoding.md"));
        return manual.open(QIODevice::ReadOnly)
                   ? QString::fromUtf8(manual.readAll()).section(u"```python\n"_s, 1).section(u"```"_s, 0, 0).toUtf8()
                   : QByteArray();
    }

private slots:
    void initTestCase() { qputenv("SAMSA_HOME", m_folder.path().toUtf8()); }
    void cleanupTestCase() { qputenv("SAMSA_HOME", m_home); }

    void everyFormIsReadSearchedMaskedAndEdited_data() {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("place"); // As the tree shows it.
        QTest::addColumn<QByteArray>("contentType");
        QTest::addColumn<QStringList>("program");
        const auto row = [](const char* name, const QByteArray& value, const char* place, const char* type = "",
                            const QStringList& program = {}) {
            QTest::newRow(name) << value << QString::fromLatin1(place) << QByteArray(type) << program;
        };
        const QByteArray size(1, sizeof kOrder - 1);
        row("gzip", wrapped({Gzip}), "value");
        row("a string in a field", "{\"body\":" + wrapped({JsonString}) + '}', "value.body");
        row("base64 in a field",
            "{\"pad\":\"" + QByteArray(150, 'x') + "\",\"body\":\"" + wrapped({Base64}) + "\",\"n\":\"" +
                QByteArray(99, 'x') + "\"}",
            "value.body");
        row("Gson's base64", "{\"body\":\"" + wrapped({Base64}).replace("=", "\\u003d") + "\"}", "value.body");
        row("base64 of indented JSON", "{\"body\":\"" + wrapped({Base64}, std::string("\n ") + kOrder) + "\"}",
            "value.body");
        row("zlib in a field", "{\"body\":\"" + wrapped({Base64, Zlib}) + "\"}", "value.body");
        row("base64url", "{\"body\":\"" + wrapped({Base64Url, Gzip}) + "\"}", "value.body");
        row("gzip in a field", "{\"body\":\"" + wrapped({Base64, Gzip}) + "\"}", "value.body");
        row("zstd in a field of gzip", wrapped({Gzip}, "{\"body\":\"" + wrapped({Base64, Zstd}).toStdString() + "\"}"),
            "value.body");
        row("a field in a field",
            "{\"a\":" + wrapped({JsonString}, "{\"b\":\"" + wrapped({Base64}).toStdString() + "\"}") + '}',
            "value.a.b");
        row("a CloudEvent as JSON", "{\"specversion\":\"1.0\",\"data_base64\":\"" + wrapped({Base64}) + "\"}",
            "value.data_base64");
        row("a CloudEvent as Protobuf",
            "\x0a\x01"
            "1\x1a\x03"
            "1.0\x32" +
                size + kOrder,
            "value.binary_data", "application/cloudevents+protobuf");
        row("a CloudEvent as Avro",
            QByteArray("\x02\x04id\x06\x02"
                       "1\0\0",
                       9) +
                char(2 * size[0]) + kOrder,
            "value.data", "application/cloudevents+avro; charset=x");
        const auto program = python(exampleOfTheManual());
        const auto acme = std::make_shared<models::serdes::DecoderProgram>(program)->open({"x"}, {}).encode(kOrder);
        row("the manual's program", QByteArray::fromStdString(acme.value()), "value", "", program);
        row("a program for JSON", "{\"hex\":\"" + QByteArray(kOrder).toHex() + "\"}", "value", "",
            python("import base64, json, sys\n"
                   "for line in sys.stdin:\n"
                   "    request = json.loads(line)\n"
                   "    data = base64.b64decode(request[\"data\"])\n"
                   "    data = bytes.fromhex(json.loads(data)[\"hex\"]) if request[\"op\"] == \"decode\" else "
                   "json.dumps({\"hex\": data.hex()}).encode()\n"
                   "    print(json.dumps({\"id\": request[\"id\"], \"data\": base64.b64encode(data).decode()}), "
                   "flush=True)\n"));
    }
    void everyFormIsReadSearchedMaskedAndEdited() {
        QFETCH(QByteArray, value);
        QFETCH(QString, place);
        QFETCH(QByteArray, contentType);
        QFETCH(QStringList, program);
        const auto decoder = std::make_shared<const Decoder>(models::serdes::Choice{.program = program});
        Record record = tests::withValue(value);
        if (!contentType.isEmpty())
            record.headers = {{"content-type", contentType}};
        const QString typed = place.contains(u"data") ? u"value.data"_s : place;
        const QString once = u"1 found, 0 unread"_s;

        bool pending = false;
        QCOMPARE(models::messages::fieldText(record, QString(place + u".id"_s).split(u'.'), *decoder, &pending),
                 u"A-1042"_s);
        QCOMPARE(cell(record, place + u".id"_s, decoder), u"A-1042"_s);
        QCOMPARE(models::search::conditionForField(record, {.decoders = {{}, decoder}},
                                                   QString(place + u".id"_s).split(u'.')),
                 place + u".id == \"A-1042\""_s);
        QCOMPARE(search(Kind::Text, u"A-1042"_s, record, decoder), once);
        QCOMPARE(search(Kind::Regex, u"A-1.42"_s, record, decoder), once);
        QCOMPARE(search(Kind::Text, u"A-1043"_s, record, decoder), u"0 found, 0 unread"_s);
        QCOMPARE(search(Kind::Condition, u"%1.id == \"A-1042\" && %1.other == null"_s.arg(typed), record, decoder),
                 once);

        std::string json;
        if (!decoder->write(models::messages::PartOf(record, false).part(), json, false).hasTree)
            json = value.toStdString();
        models::sql::JsonFields fields;
        const auto path = models::sql::stepsOfSelector(u'$' + typed.mid(5) + u".id"_s);
        QCOMPARE(fields.at(json, *path, false).value().value.bytes, "A-1042");

        const auto masked = models::masking::Masker(tests::masksOf(typed + u".email=hide"_s), u"orders"_s, {}, decoder)
                                .maskOrWithhold(record);
        QCOMPARE(cell(masked, place + u".email"_s, decoder) + cell(masked, place + u".id"_s, decoder),
                 u"********A-1042"_s);

        const models::replay::Edits edits{.list = {{.place = typed + u".id"_s, .text = u"B-7"_s, .with = {}}},
                                          .key = {},
                                          .value = decoder->choice(),
                                          .registry = {}};
        const auto edited = models::replay::Editor::open(edits, {}).value()->edit(record).value().record;
        QCOMPARE(cell(edited, place + u".id"_s, decoder) + cell(edited, place + u".email"_s, decoder),
                 u"B-7buyer@example.org"_s);
        QCOMPARE(edited.value->left(2), value.left(2));
        auto replacing = edits;
        replacing.list = {{models::replay::Edit::Kind::Replace, u"value"_s, u"buyer"_s, u"seller"_s}};
        const auto replaced = models::replay::Editor::open(replacing, {}).value()->edit(record).value().record;
        QCOMPARE(cell(replaced, typed + u".email"_s, decoder), u"seller@example.org"_s);
    }

    void aNameLeadsPastEnvelopesWrappingsAndFramings_data() {
        QTest::addColumn<QByteArray>("value");
        const QByteArray confluent("\0\0\0\0\7", 5);
        const std::string envelope = R"({"schema":{"type":"struct"},"payload":)" + std::string(kOrder) + '}';
        QTest::newRow("an envelope") << QByteArray::fromStdString(envelope);
        QTest::newRow("an envelope in gzip") << wrapped({Gzip}, envelope);
        QTest::newRow("a schema's name") << QByteArray(R"({"schema":"v1","payload":)" + QByteArray(kOrder) + '}');
        QTest::newRow("gzip behind an ID") << QByteArray(confluent + wrapped({Gzip}));
        QTest::newRow("base64 behind an ID") << QByteArray(confluent + wrapped({Base64, Zstd}));
        QTest::newRow("Glue's zlib") << QByteArray("\3\5" + QByteArray(16, 'g') + wrapped({Zlib}));
    }
    void aNameLeadsPastEnvelopesWrappingsAndFramings() {
        QFETCH(QByteArray, value);
        const auto decoder = std::make_shared<const Decoder>();
        const Record record = tests::withValue(value);
        QCOMPARE(cell(record, u"value.id"_s, decoder), u"A-1042"_s);
        QCOMPARE(search(Kind::Condition, u"id == 'A-1042'"_s, record, decoder), u"1 found, 0 unread"_s);
        const models::replay::Edits edits{
            .list = {{.place = u"id"_s, .text = u"B-7"_s, .with = {}}}, .key = {}, .value = {}, .registry = {}};
        const auto edited = models::replay::Editor::open(edits, {}).value()->edit(record).value().record;
        QCOMPARE(cell(edited, u"value.id"_s, decoder), u"B-7"_s);
        QCOMPARE(edited.value->left(6), value.left(6));
        // A message whose schema cannot be had is withheld.
        const auto masked =
            models::masking::Masker(tests::masksOf(u"email=hide"_s), u"orders"_s, {}, decoder).maskOrWithhold(record);
        QCOMPARE(cell(masked, u"value.email"_s, decoder), value[0] <= '\3' ? u"(withheld)"_s : u"********"_s);
    }

    void aTextIsFoundInABinaryHeader() {
        const auto decoder = std::make_shared<const Decoder>();
        Record record = tests::withValue("{}");
        const QString uuid = u"00112233-4455-6677-8899-aabbccddeeff"_s;
        record.headers = {{"order", QByteArray::fromHex("0000000000001267")},
                          {"id", QByteArray::fromHex(uuid.toLatin1())}};
        for (const auto& text : {u"4711"_s, uuid})
            QCOMPARE(search(Kind::Text, text, record, decoder), u"1 found, 0 unread"_s);
        QCOMPARE(search(Kind::Text, u"4712"_s, record, decoder), u"0 found, 0 unread"_s);
        QCOMPARE(search(Kind::Condition, u"headers.id == '%1'"_s.arg(uuid), record, decoder), u"1 found, 0 unread"_s);
    }

    void anEncodedFieldIsNoticedAtEveryPlace() {
        QList<QByteArray> fields{wrapped({Base64, Gzip}), wrapped({Base64, Zlib}), wrapped({Base64, Zstd}),
                                 "data_base64\""};
        for (const char* start : {"", " ", "  ", "\n", "\n ", "\r\n", "\xef\xbb\xbf", "[", "[ ", "[\n", "[1,"})
            fields << wrapped({Base64}, std::string(start) + kOrder);
        for (const auto& field : std::as_const(fields))
            for (std::size_t at = 0; at < 70; ++at)
                QVERIFY2(models::serdes::mayHaveEncodedField(std::string(at, ' ') + '"' + field.toStdString() + '"' +
                                                             std::string(70, ' ')),
                         field.data());
        QVERIFY(!models::serdes::mayHaveEncodedField(
            "{\"City\":\"Wyoming, USA\",\"eye\":\"77001234-aaaa\",\"ICAO\":\"KLAX\",\"n\":\"e64\"}"));
    }

    void aMaskedValueIsAlsoMaskedInsideAPackedField() {
        const Record record =
            tests::withValue("{\"mail\":\"buyer@example.org\",\"copy\":\"" + wrapped({Base64, Gzip}) + "\"}");
        tests::MaskingRig rig(u"value.mail=hide"_s);
        QCOMPARE(cell(rig.masker.maskOrWithhold(record), u"value.copy.email"_s, rig.decoder), u"********"_s);
    }

    void whatCannotBeMaskedInsideIsWithheld() {
        for (const QByteArray& body :
             {QByteArray("\xef\xbb\xbf" + QByteArray(kOrder)).toBase64(), wrapped({Base64, Base64}),
              wrapped({Base64, JsonString}), "<email>buyer@example.org</email>"_ba.toBase64(),
              "{\"email\": NaN}"_ba.toBase64()})
            QCOMPARE(tests::MaskingRig(u"value.body.email"_s).bytes("{\"body\":\"" + body + "\"}"), "withheld");
        const QByteArray repeated = "{\"body\":\"" + wrapped({Base64}) + "\",\"to\":\"buyer@example.org\"}";
        QCOMPARE(tests::MaskingRig(u"value.body=hide"_s).fields(repeated), "{`body`:`********`,`to`:`********`}");
        QCOMPARE(tests::MaskingRig(u"value.text_data.a=hide"_s).fields("{\"data\":{\"a\":1}}"), "{`data`:{`a`:0}}");
    }

    void anEventKeepsItsFormAndADamagedFieldStopsAnEdit() {
        const auto edited = [](const models::replay::Edit& edit, const QByteArray& value) {
            models::replay::Edits edits;
            edits.list = {edit};
            const auto made = models::replay::Editor::open(edits, {}).value()->edit(tests::withValue(value));
            return made ? *made->record.value : made.error().toUtf8();
        };
        using Edit = models::replay::Edit;
        const QByteArray event = "{\"data_base64\":\"" + wrapped({Base64}) + "\"}";
        QCOMPARE(edited({Edit::Kind::Set, u"value.data"_s, u"[1]"_s, {}}, event), "{\"data_base64\":\"WzFd\"}");
        QCOMPARE(edited({Edit::Kind::Remove, u"value.data"_s, {}, {}}, event), "{}");
        QVERIFY(
            edited({Edit::Kind::Remove, u"value.a.email"_s, {}, {}}, "{\"a\":\"H4sIAAAAAAAA\"}").contains("damaged"));
    }

    void aProgramCannotMixUpMessagesOrStorePlainText() {
        const QByteArray echo = "import sys\nfor line in sys.stdin: print(line.strip(), flush=True)";
        const auto twice = std::make_shared<models::serdes::DecoderProgram>(
            python("import time\nline = input()\nwhile True: print(line, flush=True); time.sleep(0.3)"));
        twice->open({"first"}, {});
        QVERIFY(twice->open({"second"}, {}).bytes != "first");
        QCOMPARE(
            std::make_shared<models::serdes::DecoderProgram>(python(echo))->open({"x"}, {}).wrapped("y").value_or(""),
            "y");
        const auto oneWay = std::make_shared<models::serdes::DecoderProgram>(
            python(exampleOfTheManual().replace("b\"ACME\" + bz2.compress(data)", "data")));
        QVERIFY(!oneWay->open({"x"}, {}).encode(kOrder));
    }

    void aFieldThatCannotBeOpenedIsReported() {
        const auto decoder = std::make_shared<const Decoder>();
        const Record cut = tests::withValue("{\"body\":\"" + wrapped({Gzip}).chopped(9).toBase64() + "\"}");
        QCOMPARE(search(Kind::Text, u"A-1042"_s, cut, decoder), u"0 found, 1 unread"_s);
        QCOMPARE(search(Kind::Condition, u"value.body.id == \"A-1042\""_s, cut, decoder), u"0 found, 1 unread"_s);
        // The fields of a message share one limit.
        const QByteArray large = '"' + wrapped({Base64, Zstd}, std::string(40 << 20, 'x')) + "\",";
        QCOMPARE(search(Kind::Text, u"A-1042"_s, tests::withValue('[' + large.repeated(500) + "1]"), decoder),
                 u"0 found, 1 unread"_s);
        const Record text = tests::withValue("{\"data_base64\":\"" + QByteArray("order A-1042").toBase64() + "\"}");
        QCOMPARE(search(Kind::Text, u"A-1042"_s, text, decoder), u"1 found, 0 unread"_s);
    }

    void aProgramThatFailsGivesAReason_data() {
        QTest::addColumn<QByteArray>("source");
        QTest::addColumn<QString>("reason");
        QTest::newRow("a crash") << "input(); raise KeyError('no key 7')"_ba
                                 << u"ended without an answer.\nKeyError: 'no key 7'"_s;
        QTest::newRow("other output") << "input(); print('hello', flush=True); input()"_ba << u"one line of JSON"_s;
        QTest::newRow("an error") << "while input(): print('{\"id\": 1, \"error\": \"wrong key\"}', flush=True)"_ba
                                  << u"an error.\nwrong key"_s;
        QTest::newRow("a flood") << "while True: print('x' * 999999, end='')"_ba << u"more than 64 MB"_s;
    }
    void aProgramThatFailsGivesAReason() {
        QFETCH(QByteArray, source);
        QFETCH(QString, reason);
        const auto decoder = std::make_shared<const Decoder>(models::serdes::Choice{.program = python(source)});
        const QString problem = decoder->read({"secret"}).problem;
        QVERIFY2(problem.contains(reason), qPrintable(problem));
        models::serdes::Unread unread;
        unread.add(problem);
        QVERIFY(!unread.reasons().first().first.contains(u"key"));
        QCOMPARE(search(Kind::Text, u"x"_s, tests::withValue("{}"), decoder), u"0 found, 1 unread"_s);
        const auto masked = models::masking::Masker(tests::masksOf(u"value.a"_s), u"orders"_s, {}, decoder)
                                .mask(tests::withValue("{}"));
        QVERIFY(!masked && !masked.error().contains(u"key"));
    }

    void aProgramThatHangsIsGivenUp() {
        const auto program = std::make_shared<models::serdes::DecoderProgram>(python("import time; time.sleep(99)"),
                                                                              std::chrono::milliseconds(100));
        for (int i = 0; i < 100'000; ++i) // Waiting for each would exceed the test's time limit.
            QVERIFY(program->open({"x"}, {}).problem.contains(u"did not answer in time"));
    }

    void aProgramFromElsewhereDoesNotRun() {
        const QString trace = m_folder.filePath(u"has run"_s);
        const auto choice =
            models::serdes::Choice::fromJson(models::serdes::Choice{.program = {u"touch"_s, trace}}.toJson());
        QVERIFY(Decoder(choice).read({"x"}).problem.contains(u"was not chosen on this computer"));
        QVERIFY(!QFile::exists(trace));
        QVERIFY(!models::serdes::approveProgram(u"no-such-program"_s) && !models::serdes::approveProgram(u" "_s));
        const QStringList program = python("pass");
        QCOMPARE(models::serdes::approveProgram(models::serdes::commandText(program)).value(), program);
    }
};

SAMSA_TEST(PayloadsTest)
#include "payloads_test.moc"
