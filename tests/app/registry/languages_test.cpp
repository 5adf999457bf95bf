// Who can read whose data: Avro's rules of schema resolution, what is checked of Protobuf and JSON Schema, and how
// schemas are written down.
#include "app/registry/schema_language.h"
#include "app/registry/subjects.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace app::registry;

namespace {

std::string record(const std::string& fields, const std::string& name = "Order") {
    // moc takes a raw string with a lone quote for one that does not end.
    return "{\"type\":\"record\",\"name\":\"" + name + "\",\"namespace\":\"shop\",\"fields\":[" + fields + "]}";
}

QString reasons(const std::string& type, const std::string& reader, const std::string& writer) {
    const auto now = parseSchema(type, reader, {}, true), before = parseSchema(type, writer, {}, true);
    if (!now || !before)
        return QStringLiteral("not a schema: ") +
               QString::fromStdString(now ? before.error().message : now.error().message);
    QStringList all;
    for (const auto& reason : (*now)->cannotRead(**before))
        all.append(QString::fromStdString(reason));
    return all.join(u'\n');
}

} // namespace

class LanguagesTest : public QObject {
    Q_OBJECT
private slots:
    void readersAndWriters_data() {
        QTest::addColumn<std::string>("type");
        QTest::addColumn<std::string>("reader");
        QTest::addColumn<std::string>("writer");
        QTest::addColumn<QString>("reason"); // a part of it; empty: it can read
        const auto avro = [](const char* name, const std::string& reader, const std::string& writer,
                             const char* reason = "") {
            QTest::newRow(name) << std::string("AVRO") << reader << writer << QString::fromLatin1(reason);
        };
        const std::string id = R"({"name":"id","type":"int"})";
        avro("the same", record(id), record(id));
        avro("a field is gone", record(id), record(id + R"(,{"name":"city","type":"string"})"));
        avro("a field with a default", record(id + R"(,{"name":"city","type":"string","default":""})"), record(id));
        avro("a field without one", record(id + R"(,{"name":"city","type":"string"})"), record(id),
             "city: the field is missing from shop.Order");
        avro("a field by its alias", record(R"({"name":"number","type":"int","aliases":["id"]})"), record(id));
        avro("int is read as long", R"("long")", R"("int")");
        avro("int is read as double", R"("double")", R"("int")");
        avro("long is not read as int", R"("int")", R"("long")", "int cannot read long");
        avro("double is not read as float", R"("float")", R"("double")", "float cannot read double");
        avro("text and bytes", R"("string")", R"("bytes")");
        avro("into a union", R"(["null","string"])", R"("string")");
        avro("out of a union", R"("string")", R"(["null","string"])", "string cannot read null");
        avro("a smaller union", R"(["null","int"])", R"(["null","string"])",
             "no type of the union [null, int] can read string");
        avro("more symbols", R"({"type":"enum","name":"E","symbols":["A","B"]})",
             R"({"type":"enum","name":"E","symbols":["A"]})");
        avro("fewer symbols", R"({"type":"enum","name":"E","symbols":["A"]})",
             R"({"type":"enum","name":"E","symbols":["A","B"]})", "lacks B");
        avro("fewer symbols with a default", R"({"type":"enum","name":"E","symbols":["A"],"default":"A"})",
             R"({"type":"enum","name":"E","symbols":["A","B"]})");
        avro("another size", R"({"type":"fixed","name":"F","size":4})", R"({"type":"fixed","name":"F","size":8})",
             "4 bytes, not 8");
        avro("another name", record(id, "Bill"), record(id), "the name shop.Bill does not match shop.Order");
        avro("another namespace", R"({"type":"record","name":"Order","namespace":"store","fields":[]})", record(id));
        avro("an alias says what it was",
             R"({"type":"record","name":"Bill","namespace":"shop","aliases":["Order"],"fields":[]})", record(id));
        avro("items", R"({"type":"array","items":"int"})", R"({"type":"array","items":"string"})",
             "[]: int cannot read string");
        const std::string tree = record(R"({"name":"next","type":["null","Order"]},)" + id);
        avro("a type within itself", tree, tree);
        avro("worse within itself", record(R"({"name":"next","type":["null","Order"]},{"name":"id","type":"string"})"),
             tree, "id: string cannot read int");

        const auto protobuf = [](const char* name, const std::string& reader, const std::string& writer,
                                 const char* reason = "") {
            const std::string head = "syntax = \"proto3\"; package shop; ";
            QTest::newRow(name) << std::string("PROTOBUF") << head + reader << head + writer
                                << QString::fromLatin1(reason);
        };
        protobuf("a new field", "message A { int32 id = 1; string city = 2; }", "message A { int32 id = 1; }");
        protobuf("a field is gone, Protobuf", "message A { }", "message A { int32 id = 1; }");
        protobuf("numbers of one kind", "message A { int64 id = 1; }", "message A { int32 id = 1; }");
        protobuf("numbers of two kinds", "message A { sint32 id = 1; }", "message A { int32 id = 1; }",
                 "the field id of A (number 1) changed from int32 to sint32");
        protobuf("a message is gone", "message A { }", "message A { } message B { }", "the message B was removed");
        protobuf("fields in a oneof", "message A { oneof one { int32 a = 1; int32 b = 2; } }",
                 "message A { int32 a = 1; int32 b = 2; }", "keeps only one of them");
        protobuf("a map", "message A { map<string, int32> m = 1; }", "message A { map<string, string> m = 1; }",
                 "changed from string to int32");
        const std::string twoOneofs = "message A { oneof x { int32 a = 1; } oneof y { int32 b = 2; } }";
        const std::string oneOneof = "message A { oneof x { int32 a = 1; int32 b = 2; } }";
        protobuf("two oneofs are merged", oneOneof, twoOneofs, "keeps only one of them");
        protobuf("a oneof is split", twoOneofs, oneOneof);
        protobuf("a oneof is renamed", "message A { oneof z { int32 a = 1; int32 b = 2; } }", oneOneof);
        protobuf("a renamed oneof loses a field", "message A { oneof z { int32 a = 1; } }", oneOneof, "b was removed");
        protobuf("a whole oneof is removed", "message A { }", oneOneof);
        QTest::newRow("another package") << std::string("PROTOBUF") << std::string("package store; message A { }")
                                         << std::string("package shop; message A { }")
                                         << QStringLiteral("package changed");
        QTest::newRow("a number becomes required")
            << std::string("PROTOBUF") << std::string("message A { required int32 a = 1; }")
            << std::string("message A { optional int32 a = 1; }") << QStringLiteral("optional and required");

        const auto json = [](const char* name, const std::string& reader, const std::string& writer,
                             const char* reason = "") {
            QTest::newRow(name) << std::string("JSON") << reader << writer << QString::fromLatin1(reason);
        };
        const std::string closed =
            R"({"type":"object","additionalProperties":false,"properties":{"id":{"type":"integer"}}})";
        json("the same, JSON", closed, closed);
        json(
            "a new property of a closed object",
            R"({"type":"object","additionalProperties":false,"properties":{"id":{"type":"integer"},"city":{"type":"string"}}})",
            closed);
        json("a new property of an open one",
             R"({"type":"object","properties":{"id":{"type":"integer"},"city":{"type":"string"}}})",
             R"({"type":"object","properties":{"id":{"type":"integer"}}})", "city");
        json(
            "newly required",
            R"({"type":"object","additionalProperties":false,"required":["id"],"properties":{"id":{"type":"integer"}}})",
            closed, "is now required");
        json("allOf to oneOf", R"({"oneOf":[{"minLength":1},{"maxLength":9}]})",
             R"({"allOf":[{"minLength":1},{"maxLength":9}]})", "several alternatives");
        json("a list of types to the same oneOf", R"({"oneOf":[{"type":"string"},{"type":"null"}]})",
             R"({"type":["string","null"]})");
        json("wider type", R"({"type":"number"})", R"({"type":"integer"})");
        json("narrower type", R"({"type":"integer"})", R"({"type":"number"})", "number is no longer allowed");
        json("a lower limit", R"({"type":"string","maxLength":5})", R"({"type":"string","maxLength":9})",
             "maxLength is 5, previously 9");
        json("fewer values", R"({"enum":["a"]})", R"({"enum":["a","b"]})", "\"b\" is no longer allowed");
        json("by reference", R"({"$ref":"#/definitions/a","definitions":{"a":{"type":"string"}}})",
             R"({"type":"integer"})", "integer is no longer allowed");
        json("by a reference with escapes",
             R"({"$ref":"#/definitions/Box%3Ca~1b%3E","definitions":{"Box<a/b>":{"type":"string"}}})",
             R"({"type":"integer"})", "integer is no longer allowed");
        json("additionalItems restricts only a tuple", R"({"items":{"type":"string"}})", R"({"additionalItems":false})",
             "any type was allowed before");
        json("within itself", R"({"type":"object","additionalProperties":false,"properties":{"next":{"$ref":"#/"}}})",
             "{\"type\":\"object\",\"additionalProperties\":false,\"properties\":{\"next\":{\"$ref\":\"#/\"}}}");
    }
    void readersAndWriters() {
        QFETCH(std::string, type);
        QFETCH(std::string, reader);
        QFETCH(std::string, writer);
        QFETCH(QString, reason);
        const QString said = reasons(type, reader, writer);
        QVERIFY2(reason.isEmpty() ? said.isEmpty() : said.contains(reason), qPrintable(said));
    }

    /// In each row, `wide` reads what `narrow` wrote, and `narrow` does not read what `wide` wrote.
    void jsonSchemasWiden_data() {
        QTest::addColumn<std::string>("narrow");
        QTest::addColumn<std::string>("wide");
        const auto row = [](const char* name, std::string narrow, std::string wide) {
            std::ranges::replace(narrow, '`', '"');
            std::ranges::replace(wide, '`', '"');
            QTest::newRow(name) << narrow << wide;
        };
        const std::string text = "{`type`:`string`}", whole = "{`type`:`integer`}", number = "{`type`:`number`}";
        row("additionalItems", "{`items`:[" + text + "],`additionalItems`:false}", "{`items`:[" + text + "]}");
        row("additionalItems alone", "{`additionalItems`:" + whole + "}", "{`additionalItems`:" + number + "}");
        row("prefixItems", "{`prefixItems`:[" + whole + "]}", "{`prefixItems`:[" + number + "]}");
        row("an open tuple", "{`prefixItems`:[" + text + "," + text + "]}", "{`prefixItems`:[" + text + "]}");
        row("a closed tuple", "{`prefixItems`:[" + text + "],`items`:false}",
            "{`prefixItems`:[" + text + "," + text + "],`items`:false}");
        row("a tuple becomes a list", "{`prefixItems`:[" + whole + "],`items`:false}", "{`items`:" + number + "}");
        row("unevaluatedItems", "{`prefixItems`:[" + text + "],`unevaluatedItems`:false}",
            "{`prefixItems`:[" + text + "," + whole + "],`unevaluatedItems`:false}");
        row("minContains", "{`contains`:" + text + ",`minContains`:3}", "{`contains`:" + text + ",`minContains`:2}");
        row("maxContains", "{`contains`:" + text + ",`maxContains`:3}", "{`contains`:" + text + "}");
        row("multipleOf", "{`multipleOf`:6}", "{`multipleOf`:3}");
        row("multipleOf a fraction", "{`multipleOf`:0.3}", "{`multipleOf`:0.1}");
        row("draft 4's exclusiveMinimum", "{`minimum`:0,`exclusiveMinimum`:true}", "{`minimum`:0}");
        row("allOf to anyOf", "{`allOf`:[" + text + "]}", "{`anyOf`:[" + whole + "," + text + "]}");
        row("oneOf to anyOf", "{`oneOf`:[" + whole + "," + number + "]}", "{`anyOf`:[" + whole + "," + number + "]}");
        row("allOf loses a part", "{`allOf`:[" + text + ",{`maxLength`:4}]}", text);
        row("a list of types to oneOf", "{`type`:[`string`,`null`],`maxLength`:4}",
            "{`oneOf`:[{`type`:`null`}," + text + "]}");
        const std::string choice = "`oneOf`:[{`required`:[`a`]},{`required`:[`b`]}]";
        row("beside oneOf", "{`properties`:{`a`:" + whole + "}," + choice + "}",
            "{`properties`:{`a`:" + number + "}," + choice + "}");
        row("within oneOf", "{`type`:`object`,`oneOf`:[{`maxProperties`:1}]}",
            "{`type`:`object`,`oneOf`:[{`maxProperties`:2}]}");
        const std::string a = "`properties`:{`a`:" + text + "}",
                          ab = "`properties`:{`a`:" + text + ",`b`:" + text + "}";
        row("unevaluatedProperties", "{" + a + ",`unevaluatedProperties`:false}",
            "{" + ab + ",`unevaluatedProperties`:false}");
        row("unevaluatedProperties over allOf", "{`allOf`:[{" + a + "}],`unevaluatedProperties`:false}",
            "{`allOf`:[{" + ab + "}],`unevaluatedProperties`:false}");
        const std::string patterns = "`patternProperties`:{`^n_`:" + number + "},`additionalProperties`:false";
        row("a property under a pattern", "{`properties`:{`n_1`:" + whole + "}," + patterns + "}",
            "{" + patterns + "}");
        row("not", "{`not`:" + number + "}", "{`not`:" + whole + "}");
        row("dependencies", "{`dependencies`:{`a`:[`b`,`c`]}}", "{`dependentRequired`:{`a`:[`b`]}}");
        row("dependentSchemas", "{`dependentSchemas`:{`a`:{`minProperties`:3}}}",
            "{`dependentSchemas`:{`a`:{`minProperties`:2}}}");
        const std::string head =
            "{`$schema`:`https://json-schema.org/draft/2020-12/schema`,`$defs`:{`t`:" + text + "},`$ref`:`#/$defs/t`";
        row("beside $ref", head + ",`maxLength`:4}", head + "}");
    }
    void jsonSchemasWiden() {
        QFETCH(std::string, narrow);
        QFETCH(std::string, wide);
        QCOMPARE(reasons("JSON", narrow, narrow), QString());
        QCOMPARE(reasons("JSON", wide, wide), QString());
        QCOMPARE(reasons("JSON", wide, narrow), QString());
        QVERIFY(!reasons("JSON", narrow, wide).isEmpty());
    }

    void aReferenceWithinAReferenceMeansItsOwnDocument() {
        const auto with = [](const std::string& type) {
            const std::string money =
                "{\"$ref\":\"#/$defs/a\",\"$defs\":{\"a\":{\"items\":{\"$ref\":\"#/$defs/b\"}},\"b\":{\"type\":\"" +
                type + "\"}}}";
            return parseJson(R"({"$ref":"money.json"})", {{"money.json", money}}).value();
        };
        QVERIFY(with("number")->cannotRead(*with("integer")).empty());
        QVERIFY(!with("integer")->cannotRead(*with("number")).empty());
    }

    void whatIsNoSchemaIsNamed_data() {
        QTest::addColumn<std::string>("type");
        QTest::addColumn<std::string>("text");
        QTest::addColumn<QString>("reason");
        QTest::newRow("not JSON") << std::string("AVRO") << std::string("{") << QStringLiteral("not JSON");
        QTest::newRow("no such type") << std::string("AVRO") << record(R"({"name":"a","type":"strin"})")
                                      << QStringLiteral("\"strin\" is not a defined name");
        QTest::newRow("twice") << std::string("AVRO")
                               << record(R"({"name":"a","type":"int"},{"name":"a","type":"int"})")
                               << QStringLiteral("the field a of shop.Order is defined twice");
        QTest::newRow("default") << std::string("AVRO") << record(R"({"name":"a","type":"int","default":"x"})")
                                 << QStringLiteral("is not a valid int");
        QTest::newRow("union in a union")
            << std::string("AVRO") << std::string(R"(["null",["int"]])") << QStringLiteral("contain another union");
        QTest::newRow("import") << std::string("PROTOBUF")
                                << std::string("syntax = \"proto3\"; import \"a.proto\"; message A { }")
                                << QStringLiteral("a.proto");
        QTest::newRow("proto") << std::string("PROTOBUF") << std::string("message {") << QStringLiteral("line 1");
        QTest::newRow("type of JSON") << std::string("JSON") << std::string(R"({"type":"text"})")
                                      << QStringLiteral("\"text\" is not a JSON type");
        QTest::newRow("deep") << std::string("AVRO") << std::string(100'000, '[')
                              << QStringLiteral("nested too deeply");
    }
    void whatIsNoSchemaIsNamed() {
        QFETCH(std::string, type);
        QFETCH(std::string, text);
        QFETCH(QString, reason);
        const auto schema = parseSchema(type, text, {}, true);
        QVERIFY(!schema);
        QVERIFY2(QString::fromStdString(schema.error().message).contains(reason), schema.error().message.c_str());
    }

    void avroIsWrittenAsAvroWritesIt() {
        const auto schema = parseAvro(R"({ "fields": [ {"type": {"type": "string"}, "name": "id", "doc": "number"},
            {"name": "last", "type": ["null", "shop.Order"], "default": null} ], "namespace": "shop", "type": "record", "name": "Order" })",
                                      {}, true);
        QVERIFY(schema);
        QCOMPARE(
            (*schema)->text(),
            std::string(
                R"({"type":"record","name":"Order","namespace":"shop","fields":[{"name":"id","type":"string","doc":"number"},{"name":"last","type":["null","Order"],"default":null}]})"));
    }

    void protobufHasTwoForms() {
        const std::string text =
            "syntax = \"proto3\";\npackage shop;\n// A comment.\nmessage Order { int64 id = 1; }\n";
        const auto schema = parseProtobuf(text, {});
        QVERIFY(schema);
        QCOMPARE((*schema)->text(), text);
        const auto again = parseProtobuf((*schema)->formatted("serialized"), {});
        QVERIFY(again);
        QCOMPARE((*again)->identity(), (*schema)->identity());
        QVERIFY((*again)->text().find("message Order {") != std::string::npos);
    }

    /// The bytes that Confluent's registry writes and reads.
    void recordsAreThoseOfConfluent() {
        Subjects subjects;
        subjects.apply(
            {R"({"keytype":"SCHEMA","subject":"orders-value","version":1,"magic":1})",
             R"({"subject":"orders-value","version":1,"id":4,"md5":"uHl4","schema":"string","deleted":false})"});
        subjects.apply(
            {R"({"keytype":"SCHEMA","subject":"orders-value","version":2,"magic":1})",
             R"({"subject":"orders-value","version":2,"id":5,"schemaType":"JSON","schema":"{}","deleted":false})"});
        subjects.apply({R"({"keytype":"CONFIG","subject":null,"magic":0})", R"({"compatibilityLevel":"FULL"})"});
        subjects.apply({R"({"keytype":"NOOP","magic":0})", {}});
        subjects.apply({"what is this", "garbage"});
        QCOMPARE(subjects.find("orders-value", 2)->type, std::string("JSON"));
        QCOMPARE(subjects.lastId("."), 5);
        QCOMPARE(subjects.config("").at("compatibilityLevel").get<std::string>(), std::string("FULL"));
        const auto entry = Subjects::schemaEntry("orders-value", *subjects.find("orders-value", 1));
        QCOMPARE(entry.key, std::string(R"({"keytype":"SCHEMA","subject":"orders-value","version":1,"magic":1})"));
        QCOMPARE(*entry.value,
                 std::string(R"({"subject":"orders-value","version":1,"id":4,"schema":"string","deleted":false})"));
        subjects.apply(Subjects::deletedEntry("orders-value", 1));
        QVERIFY(subjects.find("orders-value", 1)->deleted && !subjects.find("orders-value", 2)->deleted);
        subjects.apply(Subjects::removedEntry("orders-value", 1));
        QVERIFY(!subjects.find("orders-value", 1));
        QVERIFY(subjects.versionsWithId(".", 4).empty());
        QCOMPARE(Subjects::configEntry("", {}).key, std::string(R"({"keytype":"CONFIG","subject":null,"magic":0})"));
    }

    void bracketsInTextsMakeUpForNoOthers() {
        std::string deep;
        for (int i = 0; i < 3000; ++i)
            deep += "[\"]\",";
        QVERIFY(isTooDeep(deep));
        QVERIFY(!isTooDeep("[\"\\\"[\", {}]"));
    }

    void contextsCountForThemselves() {
        QCOMPARE(contextOf(":.staging:orders"), std::string(".staging"));
        QCOMPARE(contextOf("orders"), std::string("."));
        QCOMPARE(plainSubject(":.:orders"), std::string("orders"));
        QCOMPARE(resolveSubject(":.staging:orders", "address"), std::string(":.staging:address"));
    }
};

SAMSA_TEST(LanguagesTest)
#include "languages_test.moc"
