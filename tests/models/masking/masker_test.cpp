#include "tests/models/masking/masking_rig.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using tests::framed;
using tests::MaskingRig;
using tests::quotedJson;

class MaskerTest : public QObject {
    Q_OBJECT

    static models::serdes::SchemaPointer proto(const QByteArray& text) {
        return models::serdes::parseProtobuf({{}, quotedJson(text)}).value();
    }

private slots:
    void json_data() {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QByteArray>("original");
        QTest::addColumn<QByteArray>("masked");
        const auto row = [](const char* name, const char* rules, const char* original, const char* masked) {
            QTest::newRow(name) << QString::fromUtf8(rules) << quotedJson(original) << quotedJson(masked);
        };
        row("hide", "value.a=hide", "{ `a` : `x`, `b`:1.50 }", "{ `a` : `********`, `b`:1.50 }");
        row("last four", "value.a=last4", "{`a`:[`DE0012344417`,`1234`,998877]}", "{`a`:[`********4417`,`****`,8877]}");
        row("remove the first", "value.a=remove", "{`a`:{`x`:1},`b`:2}", "{`b`:2}");
        row("remove all", "value.a=remove", "{`a`:1,`a`:2}", "{}");
        row("a name twice", "value.a=hide", "{`a`:5,`b`:2,`a`:true}", "{`a`:0,`b`:2,`a`:false}");
        row("an escaped name", "value.a=remove", "{`b`:2,`\\u0061`:`x`}", "{`b`:2}");
        row("a forgotten [*]", "value.a.b=hide", "{`a`:[{`b`:1},{`c`:1}]}", "{`a`:[{`b`:0},{`c`:1}]}");
        row("one element", "value.a[1]=remove", "{`a`:[1,2,3]}", "{`a`:[1,3]}");
        row("one value for a list", "value.a[*]=hide", "{`a`:7}", "{`a`:0}");
        row("the longer path wins", "value.a.b=last4 value.a=hide", "{`a`:{`b`:12345,`c`:1}}",
            "{`a`:{`b`:2345,`c`:0}}");
        row("all but one field", "value=hide value.a.b=show", "{`a`:{`b`:`x`,`c`:1}}", "{`a`:{`b`:`x`,`c`:0}}");
        row("nothing of a removed group", "value.a=remove value.a.b=show", "{`a`:{`b`:1},`c`:2}", "{`c`:2}");
        row("a repeat", "value.a=last4", "{`b`:[1,{`c`:`DE124417`}],`a`:`DE124417`}",
            "{`b`:[1,{`c`:`****4417`}],`a`:`****4417`}");
        row("a repeat in a text", "value.a=remove", "{`a`:`Ada King`,`b`:`Dear Ada King,`}", "{`b`:`Dear ********,`}");
        row("an escaped repeat", "value.a=hide", "{`a`:`Ada King`,`b`:`\\u0041da King`}",
            "{`a`:`********`,`b`:`********`}");
        row("a repeat in base64", "value.a=hide", "{`a`:`secret`,`b`:`eyJhIjoic2VjcmV0In0=`}",
            "{`a`:`********`,`b`:`********`}");
        row("a repeated number", "value.a=hide", "{`a`:14291,`b`:14291,`c`:142910,`d`:`A-14291`,`e`:`A-114291`}",
            "{`a`:0,`b`:0,`c`:142910,`d`:`A-0`,`e`:`A-114291`}");
        row("a repeat in a token", "value.a=hide", "{`a`:`secret`,`b`:`x.W3siYSI6InNlY3JldCJ9XQ.y`}",
            "{`a`:`********`,`b`:`********`}");
        row("a repeat as a name", "value.a=hide", "{`a`:`a@b.test`,`b`:{`a@b.test`:1}}", "withheld");
        row("a word that is a name", "value.a=hide", "{`a`:`email`,`email`:1}", "{`a`:`********`,`email`:1}");
        row("a part of a word", "value.a=hide", "{`a`:`Frank`,`b`:`Frankfurt`}", "{`a`:`********`,`b`:`Frankfurt`}");
        row("another spelling", "value.a=hide", "{`a`:85000,`b`:85000.0}", "{`a`:0,`b`:0}");
        row("a repeat that is shown", "value.a=hide value.b=show", "{`a`:`secret`,`b`:[`secret`]}",
            "{`a`:`********`,`b`:[`secret`]}");
        row("a repeat in Connect's JSON", "value.a=hide", "{`schema`:null,`payload`:{`a`:`secret`,`b`:`secret`}}",
            "{`schema`:null,`payload`:{`a`:`********`,`b`:`********`}}");
        row("a wrapped value", "value.a=hide", "eyJhIjoic2VjcmV0In0=", "eyJhIjoiKioqKioqKioifQ==");
        row("whole text", "value=hide", "a secret", "********");
        row("cut off", "value.a=hide", "{`a`:`secret`,`b`:", "withheld");
        row("two documents", "value.a=hide", "{`b`:1}{`a`:`secret`}", "withheld");
        row("text", "value.a=hide", "a,secret", "withheld");
        row("XML", "value.a=hide", "<a>secret</a>", "withheld");
        row("JSON in a string", "value.a.b=hide", "{`a`:`{\\`b\\`:1}`}", "{`a`:`{\\`b\\`:0}`}");
        row("damaged JSON in a string", "value.a.b=hide", "{`a`:`{\\`b\\`:1`}", "withheld");
        row("damaged gzip in a field", "value.a.b=hide", "{`a`:`H4sIAAAAAAAA`}", "withheld");
        row("a CloudEvent's binary data", "value.data.b=hide", "{`data_base64`:`AgRhYg==`}", "withheld");
        row("JSON quoted twice", "value.a.b=hide", "{`a`:`\\`{}\\``}", "withheld");
        row("JSON as base64", "value.a.b=hide", "{`a`:`eyJiIjoxfQ==`}", "{`a`:`eyJiIjowfQ==`}");
        row("a CloudEvent's data as base64", "value.data.b=hide", "{`data_base64`:`H4sIAAAA`}", "withheld");
        row("all of it", "value.data=hide", "{`data_base64`:`H4sIAAAA`}", "{`data_base64`:`********`}");
        row("with a rule of its own", "value.data.b=hide value.data_base64=remove", "{`data_base64`:`H4sIAAAA`}", "{}");
        row("beside a rule", "value.subject=hide", "{`data_base64`:`H4sIAAAA`}", "{`data_base64`:`H4sIAAAA`}");
        row("in a batch", "value[*].data.b=hide", "[{`data_base64`:`H4sIAAAA`}]", "withheld");
        row("in Connect's JSON", "value.data.b=hide", "{`schema`:null,`payload`:{`data_base64`:`H4sI`}}", "withheld");
        row("Connect without a schema", "value.a=hide", "{`schema`:null,`payload`:{`a`:`secret`}}",
            "{`schema`:null,`payload`:{`a`:`********`}}");
        row("Connect's payload first", "value.a=hide", "{`payload`:{`a`:`secret`},`schema`:{`type`:`struct`}}",
            "{`payload`:{`a`:`********`},`schema`:{`type`:`struct`}}");
        row("a payload with siblings", "value.a=hide", "{`schema`:`v1`,`payload`:{`a`:`secret`},`n`:1}",
            "{`schema`:`v1`,`payload`:{`a`:`********`},`n`:1}");
        row("data under the name schema", "value=hide", "{`schema`:{`owner`:`secret`},`payload`:{`a`:2}}",
            "{`schema`:{`owner`:`********`},`payload`:{`a`:0}}");
        row("no envelope", "value=hide", "{`schema`:`v1`,`payload`:2}", "{`schema`:`********`,`payload`:0}");
        row("Connect", "value.a=remove value.d=hide",
            "{`schema`:{`fields`:[{`field`:`a`,`optional`:true},{`field`:`d`,`type`:`bytes`,`name`:"
            "`org.apache.kafka.connect.data.Decimal`}]},`payload`:{`a`:`secret`,`d`:`MDk=`}}",
            "{`schema`:{`fields`:[{`field`:`a`,`optional`:true},{`field`:`d`,`type`:`bytes`,`name`:"
            "`org.apache.kafka.connect.data.Decimal`}]},`payload`:{`a`:null,`d`:`AA==`}}");
    }
    void json() {
        QFETCH(QString, rules);
        QFETCH(QByteArray, original);
        QFETCH(QByteArray, masked);
        QCOMPARE(MaskingRig(rules).bytes(original), masked);
    }

    void avroStaysValid() {
        const auto schema =
            models::serdes::parseAvro(
                quotedJson("{`type`:`record`,`name`:`R`,`fields`:[{`name`:`a`,`type`:[`string`,`null`]},{`name`:`b`,`"
                           "type`:`string`},"
                           "{`name`:`e`,`type`:{`type`:`enum`,`name`:`E`,`symbols`:[`X`,`Y`]}},{`name`:`d`,`type`:{`"
                           "type`:`int`,"
                           "`logicalType`:`date`}},{`name`:`l`,`type`:{`type`:`array`,`items`:`string`}}]}"))
                .value();
        // The array is one block that states its size.
        const QByteArray message = framed(QByteArray::fromHex("00 0261 0262 02 c801 03 08 0278 0279 00"));
        QCOMPARE(
            MaskingRig(u"value.a=remove value.b=remove value.e value.d=hide value.l[1]=hide"_s, schema).fields(message),
            "{`a`:null,`b`:``,`e`:`X`,`d`:`1970-01-01`,`l`:[`x`,`********`]}");
        QCOMPARE(MaskingRig(u"value.l=remove"_s, schema).fields(message),
                 "{`a`:`a`,`b`:`b`,`e`:`Y`,`d`:`1970-04-11`,`l`:[]}");
        QCOMPARE(MaskingRig(u"value.a"_s).bytes(message), "withheld"); // There is no registry.
        QCOMPARE(MaskingRig(u"value.a"_s, schema).bytes(message.chopped(1)), "withheld");
    }

    void protobufHidesNothingBehindTheDecoder() {
        const auto schema = proto("syntax=`proto3`; message M { string user_name=1; map<string,string> m=2; }");
        MaskingRig rig(u"value.userName=hide value.m=hide"_s, schema);
        const QByteArray start = framed(QByteArray(1, '\0'));
        const QByteArray twice = rig.bytes(start + "\x0a\x05"
                                                   "first"
                                                   "\x0a\x04"
                                                   "last");
        QCOMPARE(twice, start + "\x0a\x08********\x0a\x08********");
        const QByteArray entry = rig.bytes(start + "\x12\x0f\x0a\x03key\x12\x03old\x12\x03new");
        QVERIFY(entry.contains("********") && !entry.contains("key") && !entry.contains("old") &&
                !entry.contains("new"));
        QCOMPARE(rig.bytes(start + "\x0a\x01x\x1a\x06secret"), "withheld");

        // A message of the second type that lacks its indexes is no map entry of the first.
        const auto two = proto("syntax=`proto3`; message O { map<string,string> m=1; } message P { string mail=1; }");
        QCOMPARE(MaskingRig(u"value.mail"_s, two).bytes(framed(QByteArray("\x0a\x0d") + "ada@mail.test")), "withheld");

        const auto old = proto("syntax=`proto2`; message M { required string a=1; optional string b=2; }");
        QCOMPARE(MaskingRig(u"value=remove"_s, old).bytes(start + "\x0a\x01x\x12\x01y"),
                 start + QByteArray("\x0a\0", 2));
    }

    void protobufIsMaskedAsItIsMerged_data() {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QByteArray>("hex");
        QTest::addColumn<QByteArray>("shown");
        const auto row = [](const char* rules, const char* hex, const char* shown) {
            QTest::newRow(rules) << QString::fromLatin1(rules) << QByteArray(hex) << QByteArray(shown);
        };
        const char* const list = "0a06 614062632e64 1203 0a0178 1208 0a06 614062632e64";
        row("value.mail=hide", list, "`to`:[`x`,`********`]");
        row("value.p.to[1]=hide", list, "`to`:[`x`,`********`]");
        row("value.m[*].to=hide", "1a0e 1202 1007 1208 0a06 614062632e64", "`to`:[`********`],`n`:7");
        row("value.x.mail=hide", "220d 0a0150 1208 0a06 614062632e64 2203 0a014d", "`mail`:`********`");
        row("value.mail=remove", "0a06 614062632e64 2a08 0a06 614062632e64 3009", "`k`:9");
        row("value.p.to=hide", "0a06 614062632e64 0a0178 1208 0a06 614062632e64", "`mail`:`x`");
        row("value.*.to=hide", "0a06 614062632e64 0a0178 1208 0a06 614062632e64", "`mail`:`x`");
        row("value.k=remove", "2a02 1007 3009 2a03 0a0178", "`q`:{`to`:[`x`],`n`:0}");
    }
    void protobufIsMaskedAsItIsMerged() {
        QFETCH(QString, rules);
        QFETCH(QByteArray, hex);
        QFETCH(QByteArray, shown);
        MaskingRig rig(rules, proto("syntax=`proto3`; import `google/protobuf/any.proto`; "
                                    "message M { string mail=1; P p=2; map<bool,P> m=3; google.protobuf.Any x=4; "
                                    "oneof o { P q=5; int32 k=6; } } "
                                    "message P { repeated string to=1; int32 n=2; }"));
        const QByteArray message = framed(QByteArray::fromHex("00" + hex));
        QVERIFY2(rig.fields(message).contains(shown), rig.fields(message).constData());
        QVERIFY(!rig.bytes(message).contains("a@bc.d"));
    }

    void aJsonSchemaIsMet() {
        const auto schema = models::serdes::jsonSchema(quotedJson(
            "{`type`:`object`,`required`:[`mail`,`note`],`properties`:{`mail`:{`type`:`string`,`format`:`email`},"
            "`note`:{`type`:[`string`,`null`]},`age`:{`type`:`integer`,`minimum`:18},`tier`:{`$ref`:`#/definitions/t`},"
            "`id`:{`type`:`string`,`pattern`:`^cust-[0-9]{4}$`},`odd`:{`not`:{`const`:0}}},"
            "`definitions`:{`t`:{`enum`:[`gold`,`basic`]}}}"));
        MaskingRig rig(u"value.mail=remove value.note=remove value.age=hide value.tier value.id=hide value.odd=hide"_s,
                       schema);
        QCOMPARE(
            rig.fields(framed(quotedJson("{`mail`:`a@b.test`,`note`:`n`,`age`:40,`tier`:`gold`,`id`:`cust-1234`}"))),
            "{`mail`:`hidden@example.com`,`note`:null,`age`:18,`tier`:`basic`,`id`:`cust-0000`}");
        QCOMPARE(rig.fields(framed(quotedJson("{`mail`:`a@b.test`,`note`:`n`,`odd`:1}"))), "withheld");
    }

    void aCompressedPayloadIsMaskedInside() {
        QTemporaryFile file(QDir::tempPath() + u"/XXXXXX.avsc"_s);
        QVERIFY(file.open());
        file.write(quotedJson("{`type`:`record`,`name`:`R`,`fields`:[{`name`:`a`,`type`:`string`}]}"));
        file.close();
        const auto decoder = std::make_shared<models::serdes::Decoder>(
            models::serdes::Choice{.schemaFile = file.fileName(), .message = {}});
        models::masking::Masker masker(tests::masksOf(u"value.a=hide"_s), u"orders"_s, decoder, decoder);
        const QByteArray glue = "\3\5" + QByteArray(16, 'g');
        const auto masked = masker.mask(tests::withValue(glue + qCompress("\x0csecret").sliced(4)));
        QVERIFY(masked);
        QCOMPARE(*masked->value, glue + qCompress("\x10********").sliced(4));
    }

    void aKeyJoinsWithAFieldInAnyFormat() {
        MaskingRig rig(u"key value.id"_s);
        auto record = tests::withValue(quotedJson("{`id`:14291}"));
        record.key = "14291";
        const auto masked = rig.masker.mask(record).value();
        QVERIFY(masked.key != record.key);
        const QByteArray expected = "{`id`:" + *masked.key + '}';
        QCOMPARE(masked.value, quotedJson(expected));
        QCOMPARE(rig.fields(QByteArray::fromHex("81a26964cd37d3")), expected); // MessagePack
        QCOMPARE(rig.fields(QByteArray::fromHex("a16269641937d3")), expected); // CBOR
        record.key = QByteArray::fromHex("00000000000037d3");
        record.value.reset();
        const auto tombstone = rig.masker.mask(record).value();
        QCOMPARE(tombstone.key->toHex().toLongLong(nullptr, 16), masked.key->toLongLong());
        QVERIFY(!tombstone.value);
        QCOMPARE(rig.masker.hits(), (QList<qint64>{2, 3}));
    }

    void headersLoseWhatTheyRepeat() {
        auto record = tests::withValue(quotedJson("{`mail`:`ada@mail.test`}"));
        record.headers = {{"kafka_dlt-exception-message", "no account for ada@mail.test."},
                          {"serialized", "\xac\xed ada@mail.test"},
                          {"trace-id", "45fe"},
                          {"source", "web"}};
        const auto masked = MaskingRig(u"value.mail=remove headers.trace-id=remove"_s).masker.mask(record).value();
        QCOMPARE(masked.headers.size(), 2);
        QCOMPARE(*masked.headers[0].value, "no account for ********.");
        QCOMPARE(*masked.headers[1].value, "web");
        QCOMPARE(masked.mask->fields, (QStringList{u"value.mail"_s, u"headers.trace-id"_s,
                                                   u"headers.kafka_dlt-exception-message"_s, u"headers.serialized"_s}));

        record.headers = {{"reply-topic", "to.ada@mail.test"}, {"kafka_dlt-original-topic", "ada@mail.test"}};
        const auto topics = MaskingRig(u"value.mail=hide"_s).masker.mask(record).value().headers;
        QCOMPARE(*topics[0].value, "to.********");
        QCOMPARE(*topics[1].value, "ada@mail.test");
    }

    void aHeaderCannotUncoverWhatItsTopicMasks() {
        using models::masking::Method;
        auto record = tests::withValue(quotedJson("{`a`:{`b`:1,`c`:2},`d`:3}"));
        record.headers = {{"x-original-topic", "orders"}};
        const auto maskedWith = [&record](const QString& ofOrders, const QList<models::masking::Rule>& others) {
            auto masks = tests::masksOf(ofOrders);
            masks.rules = others + masks.rules;
            return *models::masking::Masker(masks, u"rejects"_s, {}, {}).mask(record)->value;
        };
        QCOMPARE(maskedWith(u"value.a=hide value.a.b=show"_s, {{u"rejects"_s, u"value.d"_s, Method::Hide}}),
                 quotedJson("{`a`:{`b`:1,`c`:0},`d`:0}"));
        QCOMPARE(maskedWith(u"value.a.b=show"_s, {{u"rejects"_s, u"value.a"_s, Method::Hide}}),
                 quotedJson("{`a`:{`b`:0,`c`:0},`d`:3}"));
        QCOMPARE(maskedWith(u"value.d=show"_s, {{u"*"_s, u"value.d"_s, Method::Hide}}),
                 quotedJson("{`a`:{`b`:1,`c`:2},`d`:0}"));
    }

    void keysValuesAndHeadersLoseWhatAnotherOneRepeats() {
        auto record = tests::withValue(quotedJson("{`mail`:`ada@mail.test`}"));
        record.key = "ada@mail.test";
        const auto keyed = MaskingRig(u"value.mail=hide"_s).masker.mask(record).value();
        QCOMPARE(keyed.key, MaskingRig(u"key=pseudonym"_s).masker.mask(record).value().key);
        QCOMPARE(keyed.mask->fields, (QStringList{u"value.mail"_s, u"key"_s}));

        record.value = "Write to ada@mail.test today.";
        QCOMPARE(*MaskingRig(u"key=hide"_s).masker.mask(record).value().value, "Write to ******** today.");
        auto other = record;
        other.value = "<a>ada@mail.test</a>";
        other.headers = {{"ada@mail.test", "1"}, {"token", "YWRhQG1haWwudGVzdA=="}};
        const auto ofXml = MaskingRig(u"key=hide"_s).masker.mask(other).value();
        QVERIFY(ofXml.value == "<a>********</a>" && ofXml.headers.isEmpty());
        other = tests::withValue(quotedJson("{`type`:`order`}"));
        other.key = "order-88213";
        QCOMPARE(MaskingRig(u"value=hide"_s).masker.mask(other).value().key, other.key);

        record.headers = {{"user", "ada@mail.test"}, {"error", "no ada@mail.test"}};
        const auto headed = MaskingRig(u"headers.user=remove"_s).masker.mask(record).value();
        QCOMPARE(*headed.value, "Write to ******** today.");
        QCOMPARE(*headed.headers.at(0).value, "no ********");
    }

    void avroAndProtobufLoseWhatTheyRepeat() {
        const auto avro =
            models::serdes::parseAvro(quotedJson("{`type`:`record`,`name`:`R`,`fields`:[{`name`:`a`,`type`:`long`},{`"
                                                 "name`:`b`,`type`:[`null`,`long`]},{`name`:`c`,`type`:`string`}]}"))
                .value();
        QCOMPARE(
            MaskingRig(u"value.a=hide"_s, avro).bytes(framed(QByteArray::fromHex("a6df01 02a6df01 0e") + "A-14291")),
            framed(QByteArray::fromHex("00 0200 06") + "A-0"));
        const auto schema = proto("syntax=`proto3`; message R { string a=1; repeated string b=2; }");
        QCOMPARE(MaskingRig(u"value.a=remove"_s, schema)
                     .bytes(framed(QByteArray::fromHex("00 0a06") + "secret\x12\x01x\x12\x06secret")),
                 framed(QByteArray::fromHex("00 1201") + "x\x12\x08********"));
    }

    void headersLoseTheDatesAndSymbolsThatTheyRepeat() {
        const auto schema =
            models::serdes::parseAvro(
                quotedJson(
                    "{`type`:`record`,`name`:`R`,`fields`:[{`name`:`d`,`type`:{`type`:`int`,`logicalType`:`date`}},"
                    "{`name`:`t`,`type`:{`type`:`long`,`logicalType`:`timestamp-millis`}},"
                    "{`name`:`e`,`type`:{`type`:`enum`,`name`:`E`,`symbols`:[`HEALTHY`,`DIABETIC`]}}]}"))
                .value();
        auto record = tests::withValue(framed(QByteArray::fromHex("c801 a0e2bc55 02")));
        record.headers = {
            {"trace", "1970-04-11, 1970-01-02T00:53:46.768Z, 1970-01-02 00:53, 89626768, DIABETIC, 896267680"}};
        QCOMPARE(*MaskingRig(u"value=hide"_s, schema).masker.mask(record).value().headers[0].value,
                 "1970-01-01, 1970-01-01T00:00:00.768Z, 1970-01-01 00:00, 0, HEALTHY, 896267680");
    }

    void manyTimesLeaveRoomForOtherValues() {
        const auto schema =
            models::serdes::parseAvro(
                quotedJson("{`type`:`record`,`name`:`R`,`fields`:[{`name`:`t`,`type`:{`type`:`array`,`items`:"
                           "{`type`:`long`,`logicalType`:`timestamp-millis`}}},{`name`:`m`,`type`:`string`}]}"))
                .value();
        auto record = tests::withValue(
            framed(QByteArray::fromHex("78" + QByteArray("a0e2bc55").repeated(60) + "00 0c") + "secret"));
        record.headers = {{"who", "secret"}};
        QCOMPARE(*MaskingRig(u"value=hide"_s, schema).masker.mask(record).value().headers[0].value, "********");
    }

    void unknownRulesWithholdEverything() {
        models::masking::Masker masker({.problem = u"the file is damaged"_s}, u"any"_s, nullptr, nullptr);
        auto record = tests::withValue("secret");
        record.key = "secret";
        record.headers = {{"a", "secret"}};
        const auto withheld = masker.maskOrWithhold(record);
        QVERIFY(masker.isActive() && !withheld.key && !withheld.value && withheld.headers.isEmpty());
        QVERIFY(withheld.mask->withheld.contains(u"the file is damaged"));
    }
};

SAMSA_TEST(MaskerTest)
#include "masker_test.moc"
