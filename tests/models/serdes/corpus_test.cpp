// Messages that other people's serializers wrote, in every framing, and what went wrong with them elsewhere.
#include "models/base/text_conversion.h"
#include "models/serdes/editable.h"
#include "models/serdes/json_text.h"
#include "models/serdes/value_text.h"
#include "tests/models/serdes/corpus.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using namespace models::serdes;
using namespace tests;
using models::convertText;
using models::kTextEncodings;
using Wait = SchemaSource::Wait;

class CorpusTest : public QObject {
    Q_OBJECT
    const Corpus m_corpus;
    std::shared_ptr<CorpusSource> m_source = std::make_shared<CorpusSource>(m_corpus);

    std::shared_ptr<Decoder> decoderOf(const CorpusCase& one) {
        Choice choice;
        if (!one.file.isEmpty())
            choice.schemaFile = QStringLiteral(SAMSA_CORPUS "/") + one.file;
        return std::make_shared<Decoder>(choice, m_source, one.topic);
    }
    const CorpusCase& named(const char* name) {
        for (const auto& one : m_corpus.cases)
            if (one.name == QLatin1String(name))
                return one;
        qFatal("no such message");
    }
    static const JsonNode* child(const JsonNode& of, const char* name) {
        for (const auto& node : of.children)
            if (node.name == QLatin1String(name))
                return &node;
        return nullptr;
    }

private slots:
    void everyMessage_data() {
        QTest::addColumn<int>("index");
        for (int i = 0; i < m_corpus.cases.size(); ++i)
            QTest::newRow(qPrintable(m_corpus.cases[i].name)) << i;
    }
    void everyMessage() {
        QFETCH(int, index);
        const auto& one = m_corpus.cases[index];
        const auto headers = one.views();
        const Part part{one.view(), one.ofKey, headers, one.messageKey};
        const auto decoder = decoderOf(one);
        std::string json;
        const auto written = decoder->write(part, json, false, Wait::Yes);
        QCOMPARE(formatName(written.format), one.format);
        if (!one.expect) {
            QVERIFY2(written.problem.contains(one.problem), qPrintable(written.problem));
            QVERIFY(!written.hasTree);
            return;
        }
        if (written.format == Format::Json)
            json = part.bytes.substr(static_cast<std::size_t>(written.begin));
        QCOMPARE(QByteArray::fromStdString(json), *one.expect);
        // The same as a tree: every value has its place in the message.
        const auto reading = decoder->read(part);
        QVERIFY(reading.hasTree && !reading.isCut);
        QVERIFY2(reading.title().contains(one.title), qPrintable(reading.title()));
        const std::function<void(const JsonNode&)> check = [&](const JsonNode& node) {
            QVERIFY(node.begin >= 0 && node.begin <= node.end && node.end <= one.bytes.size());
            for (const auto& inner : node.children) {
                QVERIFY(inner.isDefault || (inner.begin >= node.begin && inner.end <= node.end));
                check(inner);
            }
        };
        check(reading.root);
    }

    void fieldsKnowTheirBytes() {
        const auto& one = named("a reference to another schema");
        const auto reading = decoderOf(one)->read({one.view()});
        const auto* name = child(*child(reading.root, "customer"), "name");
        QCOMPARE(one.bytes.sliced(name->begin, name->end - name->begin), QByteArray("\x08"
                                                                                    "anna"));
        QCOMPARE(name->text, QStringLiteral("\"anna\""));
        QCOMPARE(child(reading.root, "total")->text, QStringLiteral("612"));
        QVERIFY2(reading.title().contains(QStringLiteral("schema 6, shop.Order")), qPrintable(reading.title()));
    }

    void defaultsAreMarked() {
        const auto& one = named("defaults that are not written");
        const auto reading = decoderOf(one)->read({one.view()});
        QVERIFY(child(reading.root, "state")->isDefault);
        QCOMPARE(child(reading.root, "state")->text, QStringLiteral("NEW"));
        QVERIFY(child(reading.root, "maybe") == nullptr &&
                child(reading.root, "customer") == nullptr); // they say themselves whether they are there
    }

    void whatIsMissingIsSaid() {
        Decoder alone;
        const QByteArray bytes("\0\0\0\0\7\2\2a", 8);
        const std::string_view view(bytes.constData(), 8);
        QVERIFY(alone.read({view}).problem.contains(QStringLiteral("schema 7")));
        Choice choice;
        choice.schemaFile = QStringLiteral("/no/such.avsc");
        QVERIFY(Decoder(choice).read({view}).problem.contains(QStringLiteral("such.avsc")));
        QVERIFY(parseAvro("{\"type\":\"record\",\"name\":\"A\",\"fields\":[{\"name\":\"b\",\"type\":\"c.B\"}]}")
                    .error()
                    .why.contains(QStringLiteral("c.B")));
    }

    /// A type that holds itself without a way out, and arrays of nothing: no end in the schema, and an end here.
    void endlessTypesEnd() {
        const auto itself =
            parseAvro("{\"type\":\"record\",\"name\":\"A\",\"fields\":[{\"name\":\"a\",\"type\":\"A\"}]}");
        QVERIFY(itself.has_value());
        NullSink nobody;
        JsonNode root;
        QCOMPARE((*itself)->walk({.bytes = "x"}, nobody).kind, Fault::Kind::Depth);
        const auto nothings = parseAvro("{\"type\":\"array\",\"items\":\"null\"}");
        const char many[] = "\xfe\xff\xff\xff\xff\xff\xff\xff\x7f\0"; // some 2^62 of them
        std::string json;
        JsonWriter writer(json, JsonWriter::Style::Line, 1000);
        QCOMPARE((*nothings)->walk({.bytes = {many, 10}}, writer).kind, Fault::Kind::Count);
    }

    void connectIsListedByItsPayload() {
        bool pending = true;
        QVERIFY(Decoder()
                    .preview({named("Debezium in Connect's JSON").view()}, 80, &pending)
                    .startsWith(u"{\"before\":{\"price\":4.82"));
    }

    void xmlHasLimitsAndSaysSo() {
        const auto problemOf = [](const QByteArray& xml) { return Decoder().read({xml.toStdString()}).problem; };
        QVERIFY(problemOf(R"(<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>)").contains(u"declares entities"));
        QCOMPARE(problemOf(QByteArray("<a>").repeated(400) + QByteArray("</a>").repeated(400)), QString());
        QVERIFY(problemOf(QByteArray("<a>").repeated(100'000)).contains(u"500 levels"));
        QVERIFY(problemOf("<a>" + QByteArray("<b/>").repeated(1'000'001) + "</a>").contains(u"elements"));
        QVERIFY(problemOf("<!DOCTYPE a [" + QByteArray("<!ATTLIST b c CDATA 'd'>").repeated(20'000) + "]><a>" +
                          QByteArray("<b/>").repeated(10'000) + "</a>")
                    .contains(u"attributes"));
        const auto& one = named("XML");
        const auto reading = Decoder().read({one.view()});
        const auto* city = reading.root.child(u"order")->child(u"city");
        QCOMPARE(one.bytes.sliced(city->begin, city->end - city->begin), "<city>Zürich &amp; more</city>");
    }

    void textIsWrittenBackInItsEncoding() {
        const Choice ebcdic{Format::Encoded, {}, {}, u"IBM037"_qs};
        QCOMPARE(Choice::fromJson(ebcdic.toJson()), ebcdic);
        const auto was = Editable::open(Decoder(ebcdic), {"\xC8\xC9"}, Wait::No);
        QCOMPARE(was.value().text, "HI");
        QCOMPARE(was.write(JsonValue::string("A1")).value_or("refused"), "\xC1\xF1");
        QVERIFY(was.write(JsonValue::string("東京")).error().contains(u"IBM037"));
        for (const char* encoding : kTextEncodings)
            QVERIFY2(convertText("a", "UTF-8", encoding), encoding);
    }

    void cborNumbersAreEditedExactly() {
        const auto was = Editable::open(Decoder(), {named("exact numbers in CBOR").view()}, Wait::No);
        for (const char* digits : {"13.70", "0", "-1", "-0.05", "99999999999999999999999", "-18446744073709551617"}) {
            JsonValue now = was.value();
            for (auto& member : now.children)
                member.text = digits;
            const auto bytes = was.write(now).value().toStdString();
            QVERIFY2(same(Editable::open(Decoder(), {bytes}, Wait::No).value(), now), digits);
        }
    }

    void damagedSchemasAreUsedOrRefusedWithAReason() {
        QRandomGenerator random(11);
        for (const auto& name : {u"shop.proto"_qs, u"shop.desc"_qs, u"order.avsc"_qs}) {
            QFile file(QStringLiteral(SAMSA_CORPUS "/") + name);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const auto whole = file.readAll();
            for (int round = 0; round < 500; ++round) {
                auto text = whole;
                text[random.bounded(text.size())] = whole[random.bounded(whole.size())];
                const auto schema = name.endsWith(u"proto")  ? parseProtobuf({{}, text})
                                    : name.endsWith(u"desc") ? parseDescriptorSet(text)
                                                             : parseAvro(text);
                QVERIFY(schema || !schema.error().why.isEmpty());
                std::string json;
                if (JsonWriter writer(json, JsonWriter::Style::Line); schema)
                    (void)(*schema)->walk({.bytes = named("Protobuf with a descriptor set").view()}, writer);
            }
        }
    }

    void choicesAreKept() {
        Choice choice{Format::Protobuf, QStringLiteral("/a/b.proto"), QStringLiteral("shop.Order")};
        QCOMPARE(Choice::fromJson(choice.toJson()), choice);
        QCOMPARE(Choice::fromJson({{QStringLiteral("format"), QStringLiteral("of tomorrow")}}), Choice());
    }

    void anotherMessageOfTheFile() {
        Choice choice;
        choice.schemaFile = QStringLiteral(SAMSA_CORPUS "/shop.desc");
        choice.message = QStringLiteral("shop.Refund");
        std::string json;
        const auto reading = Decoder(choice).write({std::string_view("\x08\x05", 2)}, json, false);
        QCOMPARE(QByteArray::fromStdString(json), QByteArray("{\"order\":5,\"why\":\"\"}"));
        QVERIFY(reading.types.contains(QStringLiteral("shop.Order.Line")));
    }

    /// A .proto file finds what it imports in the folders above, as protoc does with -I.
    void importsAreFoundBesideTheFile() {
        QTemporaryDir folder;
        QVERIFY(QDir(folder.path()).mkpath(QStringLiteral("shop/orders")));
        QVERIFY(QFile::copy(QStringLiteral(SAMSA_CORPUS "/customer.proto"),
                            folder.filePath(QStringLiteral("shop/customer.proto"))));
        const QString path = folder.filePath(QStringLiteral("shop/orders/order.proto"));
        QVERIFY(QFile::copy(QStringLiteral(SAMSA_CORPUS "/shop.proto"), path));
        const auto& one = named("Protobuf with a descriptor set");
        Choice choice;
        choice.schemaFile = path;
        std::string json;
        QVERIFY(Decoder(choice).write({one.view()}, json, false).hasTree);
        QCOMPARE(QByteArray::fromStdString(json), *one.expect);
    }

    void compressedJsonFromGlueIsReadWithASchemaFile() {
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("order.json")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"type":"object","properties":{}})");
        file.close();
        Choice choice;
        choice.schemaFile = file.fileName();
        for (const int blanks : {0, 1000}) {
            const QByteArray bytes =
                "\3\5" + QByteArray(16, 'i') + qCompress(QByteArray(blanks, ' ') + R"({"a":1})").sliced(4);
            std::string json;
            Decoder(choice).write({bytes.toStdString()}, json, false);
            QCOMPARE(json, R"({"a":1})");
        }
    }

    /// Whatever is done to a message: it is read or refused, in time that its length allows.
    void damagedMessagesAreHarmless() {
        QRandomGenerator random(7);
        for (int round = 0; round < 12000; ++round) {
            auto one = m_corpus.cases[random.bounded(static_cast<int>(m_corpus.cases.size()))];
            for (int change = random.bounded(4); change >= 0; --change) {
                auto& bytes = one.headers.isEmpty() || random.bounded(2) == 0 ? one.bytes : one.headers.last().second;
                if (bytes.isEmpty())
                    continue;
                const auto at = random.bounded(static_cast<int>(bytes.size()));
                switch (random.bounded(4)) {
                case 0:
                    bytes[at] = static_cast<char>(random.bounded(256));
                    break;
                case 1:
                    bytes.truncate(at + 1);
                    break;
                case 2:
                    bytes.insert(at, static_cast<char>(random.bounded(256)));
                    break;
                default:
                    bytes[at] = static_cast<char>(bytes[at] ^ (1 << random.bounded(8)));
                    break;
                }
            }
            const auto headers = one.views();
            const Part part{one.view(), one.ofKey, headers, one.messageKey};
            // Every decoder also gets messages that were meant for another.
            Choice forced{kFormats[random.bounded(static_cast<int>(std::size(kFormats)))], {}, {}};
            if (forced.format == Format::Automatic)
                forced = {Format::Encoded,
                          {},
                          {},
                          QLatin1String(kTextEncodings[random.bounded(static_cast<quint32>(kTextEncodings.size()))])};
            const auto decoder = round % 3 == 0 ? std::make_shared<Decoder>(forced, m_source) : decoderOf(one);
            const auto reading = decoder->read(part, 500);
            if (const auto was = Editable::open(*decoder, part, Wait::Yes);
                was.hasFields() && !was.value().children.empty()) {
                JsonValue now = was.value();
                now.children[random.bounded(static_cast<quint32>(now.children.size()))].text += '1';
                const auto bytes = was.write(now);
                QVERIFY2(bytes || !bytes.error().isEmpty(), qPrintable(one.name));
            }
            const std::function<void(const JsonNode&)> check = [&](const JsonNode& node) {
                QVERIFY2(node.begin >= 0 && node.begin <= node.end && node.end <= one.bytes.size(),
                         qPrintable(one.name));
                for (const QChar c : node.text)
                    QVERIFY(c.unicode() >= 0x20);
                for (const auto& inner : node.children)
                    check(inner);
            };
            check(reading.root);
            std::string json;
            if (decoder->write(part, json, false).hasTree)
                QVERIFY2(QJsonDocument::fromJson('[' + QByteArray::fromStdString(json) + ']').isArray() ||
                             json.size() > 1000,
                         json.c_str());
        }
    }
};

SAMSA_TEST(CorpusTest)
#include "corpus_test.moc"
