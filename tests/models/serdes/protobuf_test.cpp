// Protobuf's editions, Apicurio's ways to name a type, and the imports that are built in.
#include "models/protobuf/protobuf_file.h"
#include "models/serdes/value_writer.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::serdes;
using namespace tests;

namespace {

bool isValidFile(const QByteArray& text) {
    return models::protobuf::ProtobufFile::parse(text.toStdString(), {}).has_value();
}

} // namespace

class ProtobufTest : public QObject {
    Q_OBJECT
    const QByteArray m_stock = R"(// The descriptor below is what protoc makes of this file.
        edition = "2023";
        package shop;
        option features.field_presence = IMPLICIT;
        message Stock {
          int32 count = 1 [features.field_presence = EXPLICIT, default = 5];
          int32 plain = 2;
          repeated int32 packed = 3;
          repeated int32 expanded = 4 [features = { repeated_field_encoding: EXPANDED }];
          Bin bin = 5 [features.message_encoding = DELIMITED];
          map<string, int32> totals = 6;
          reserved old, older;
          extensions 100 to 199;
        }
        message Bin { string row = 1; })";
    const QByteArray m_stockDescriptor =
        "CghlZC5wcm90bxIEc2hvcCKbAgoFU3RvY2sSHgoFY291bnQYASABKAU6ATVCBaoBAggBUgVjb3VudBIUCgVwbGFpbhgCIAEoBVIFcGxhaW4SFg"
        "oGcGFja2VkGAMgAygFUgZwYWNrZWQSIQoIZXhwYW5kZWQYBCADKAVCBaoBAhgCUghleHBhbmRlZBIiCgNiaW4YBSABKAsyCS5zaG9wLkJpbkIF"
        "qgECKAJSA2JpbhIvCgZ0b3RhbHMYBiADKAsyFy5zaG9wLlN0b2NrLlRvdGFsc0VudHJ5UgZ0b3RhbHMaOQoLVG90YWxzRW50cnkSEAoDa2V5GA"
        "EgASgJUgNrZXkSFAoFdmFsdWUYAiABKAVSBXZhbHVlOgI4ASoFCGQQyAFSA29sZFIFb2xkZXIiFwoDQmluEhAKA3JvdxgBIAEoCVIDcm93QgWS"
        "AwIIAmIIZWRpdGlvbnNw6Ac=";

    static SchemaPointer parsed(const QByteArray& text, const QList<SchemaText>& imports = {}) {
        const auto schema = parseProtobuf({{}, text}, imports);
        if (!schema)
            qFatal("%s", qPrintable(schema.error().why));
        return *schema;
    }
    /// With the index of the file's first message.
    static Editable opened(const SchemaPointer& schema, const char* hex) {
        return openWith(schema, framed('\0' + QByteArray::fromHex(hex)));
    }

private slots:
    void anUnknownFieldInAMapEntryIsNotItsValue() {
        const auto schema = parsed("syntax = 'proto3'; message A { map<string, int32> m = 1; }");
        QCOMPARE(fieldsOf(opened(schema, "0a07 0a016b 1005 1801")), R"({"m":{"k":5}})");
    }

    /// The expected bytes are those of Google's Python runtime.
    void editionsKeepTheirFeatures() {
        const auto descriptor = QByteArray::fromBase64(m_stockDescriptor);
        std::string set = "\x0a";
        appendVarint(set, static_cast<std::uint64_t>(descriptor.size()));
        const auto fromSet = parseDescriptorSet(QByteArray::fromStdString(set) + descriptor);
        QVERIFY(fromSet);
        const char* json =
            R"({"count":0,"plain":0,"packed":[1,2],"expanded":[1,2],"bin":{"row":"a"},"totals":{"x":1}})";
        const QByteArray bytes = "08001a020102200120022b0a01612c32050a01781001";
        for (const auto& schema : {parsed(m_stock), parsed(m_stockDescriptor), SchemaPointer(*fromSet)}) {
            QCOMPARE(fieldsOf(opened(schema, "")), R"({"plain":0,"packed":[],"expanded":[],"totals":{}})");
            QCOMPARE(fieldsOf(opened(schema, bytes.constData())), json);
            QCOMPARE(payloadAfterEdit(opened(schema, "08031004"), json), "00" + bytes);
        }
        QVERIFY(isValidFile(m_stock));
        QVERIFY(isValidFile(m_stockDescriptor));
    }

    void editionsHavePresenceByDefault() {
        const auto schema = parsed(R"(edition = "2024"; import option "mine.proto";
            import "google/protobuf/cpp_features.proto"; option features.(pb.cpp).string_type = VIEW;
            export message Stock { int32 count = 1; bool reserved = 2; local enum Kind { A = 0; } })");
        QCOMPARE(fieldsOf(opened(schema, "0805")), R"({"count":5})");
        QCOMPARE(payloadAfterEdit(opened(schema, "0805"), R"({"count":0})"), "000800");
        const auto broken = parseProtobuf({{}, "edition = \"2023\";\n/* two\nlines */\nmessage { }"});
        QVERIFY(!broken && broken.error().why.startsWith(u"line 4"));
    }

    void proto3CanImportAnEdition() {
        const auto schema = parsed(R"(syntax = "proto3"; import "state.proto";
            message Order { State state = 1; optional int32 n = 2; repeated int32 list = 3; })",
                                   {{u"state.proto"_qs, R"(edition = "2023"; enum State { NEW = 0; PAID = 1; })"}});
        QCOMPARE(fieldsOf(opened(schema, "")), R"({"state":"NEW","list":[]})");
        QCOMPARE(payloadAfterEdit(opened(schema, "0801"), R"({"state":"NEW","n":0,"list":[1]})"), "0010001a0101");
    }

    void apicurioNamesTheTypeByItsShortName() {
        const auto schema = parsed(R"(syntax = "proto3"; package shop;
            message Address { string city = 1; int32 zip = 2; int32 floor = 3; message Order { string x = 1; } }
            message Order { string id = 1; int32 total = 2; })");
        const QByteArray order = "\n\3A-1\20\364\3", ref = "\7\n\5Order", json = R"({"id":"A-1","total":500})";
        const auto withHeader = [&schema](const QByteArray& bytes, std::string_view type) {
            const std::array<HeaderView, 2> headers{
                {{"apicurio.value.contentId", {"\0\0\0\0\0\0\0\7", 8}}, {"apicurio.protobuf.type", type}}};
            return openWith(schema, bytes, headers);
        };
        QCOMPARE(fieldsOf(withHeader(order, "Order")), json);
        QCOMPARE(fieldsOf(withHeader(ref + order, "Order")), json);
        QCOMPARE(fieldsOf(openWith(schema, framed(ref + order))), json);
        QCOMPARE(fieldsOf(openWith(schema, framed(ref + "\2\2" + order))), json); // message indexes follow
        QCOMPARE(payloadAfterEdit(openWith(schema, framed(ref + order)), R"({"id":"A-1","total":1})"),
                 (ref + "\n\3A-1\20\1").toHex());
        // Another type is never taken for the named one, even where it fits better.
        QCOMPARE(fieldsOf(withHeader(order + "\30\1", "Order")), R"({"id":"A-1","total":500,"3":1})");
        QVERIFY(fieldsOf(withHeader(order, "Refund")).startsWith("The data does not match"));
    }

    void allOfGoogleTypeIsBuiltIn() {
        for (const QByteArray pair :
             {"calendar_period CalendarPeriod", "color Color", "date Date", "datetime DateTime", "dayofweek DayOfWeek",
              "decimal Decimal", "expr Expr", "fraction Fraction", "interval Interval", "latlng LatLng",
              "localized_text LocalizedText", "money Money", "month Month", "phone_number PhoneNumber",
              "postal_address PostalAddress", "quaternion Quaternion", "timeofday TimeOfDay"}) {
            const auto names = pair.split(' ');
            QVERIFY2(isValidFile(R"(syntax = "proto3"; import "google/type/)" + names[0] +
                                 R"(.proto"; message M { google.type.)" + names[1] + " a = 1; }"),
                     pair.constData());
        }
    }

    void deepNestingIsRefused() {
        constexpr int kLevels = 300'000;
        const QByteArray head = R"(syntax = "proto3"; import "google/protobuf/descriptor.proto";
            message R { R r = 1; } extend google.protobuf.FileOptions { R o = 50000; } )";
        const auto many = [](const char* text) { return QByteArray(text).repeated(kLevels); };
        QVERIFY(!isValidFile(head + "// " + many("}") + '\n' + many("message A {") + many("}")));
        QVERIFY(!isValidFile(head + "option (o) = {" + many("r<") + many(">") + "};"));
        QVERIFY(!isValidFile(head + "unknown {" + many("{{}}")));
        QVERIFY(isValidFile(head + "// " + many("{")));
    }

    void anEditionMayFollowAByteOrderMark() {
        const auto schema = parsed("\xEF\xBB\xBF"
                                   R"(edition = "2023"; message M { int32 a = 1; })");
        QCOMPARE(fieldsOf(opened(schema, "0803")), R"({"a":3})");
    }

    void debeziumDecimals() {
        const auto schema = parsed(R"(syntax = "proto3"; message Row { VariableScaleDecimal amount = 1;
            message VariableScaleDecimal { int32 scale = 1; bytes value = 2; } })");
        const auto was = opened(schema, "0a070802120301e240");
        QCOMPARE(fieldsOf(was), R"({"amount":1234.56})");
        QCOMPARE(payloadAfterEdit(was, R"({"amount":0.125})"), "000a05080312017d");
    }
};

SAMSA_TEST(ProtobufTest)
#include "protobuf_test.moc"
