// Edits against JSON Schema: each draft's rules, only the faults that an edit adds, and no input that ends the process.
#include "models/serdes/json_schema.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using namespace models::serdes;
using namespace tests;

namespace {

/// The tests write JSON with single quotes.
QByteArray doubleQuoted(QByteArray text) {
    return text.replace('\'', '"');
}

JsonValue valueOfJson(const QByteArray& text) {
    JsonValue value;
    if (!readJson(doubleQuoted(text), &value))
        qFatal("not JSON: %s", text.constData());
    return value;
}

SchemaCheck checked(const QByteArray& schema, const QByteArray& value, const QByteArray& original = {},
                    const QList<SchemaText>& references = {}) {
    const JsonValue before = original.isEmpty() ? JsonValue() : valueOfJson(original);
    return JsonSchema({}, doubleQuoted(schema), references)
        .check(valueOfJson(value), original.isEmpty() ? nullptr : &before);
}

/// Makes small schemas and values from a few words, so that they often refer to each other and often make no sense.
class RandomJson {
public:
    QByteArray value(int depth) {
        const int kind = m_random.bounded(depth > 0 ? 4 : 2);
        if (kind < 2)
            return pick({"null", "true", "0", "-1", "2", "0.5", "1e999", "123456789012345678901234567890", "''", "'a'",
                         "'#'", "'('", "'integer'"});
        QByteArrayList parts;
        for (int left = m_random.bounded(3); left > 0; --left)
            parts << (kind == 2 ? QByteArray() : pick({"'a':", "'b':"})) + value(depth - 1);
        return kind == 2 ? '[' + parts.join(',') + ']' : '{' + parts.join(',') + '}';
    }
    QByteArray schema(int depth) {
        if (depth == 0)
            return pick({"true", "false", "{}", "{'type':'string'}"});
        QByteArrayList parts;
        for (int left = m_random.bounded(1, 4); left > 0; --left)
            parts << keyword(depth - 1);
        return '{' + parts.join(',') + '}';
    }

private:
    QByteArray pick(std::initializer_list<const char*> words) {
        return words.begin()[m_random.bounded(static_cast<int>(words.size()))];
    }
    QByteArray keyword(int depth) {
        const int kind = m_random.bounded(10);
        if (kind < 3) {
            const auto name = pick({"'not':", "'if':", "'else':", "'items':", "'contains':", "'additionalProperties':",
                                    "'unevaluatedProperties':", "'unevaluatedItems':", "'propertyNames':"});
            return name + schema(depth);
        }
        if (kind < 5) {
            const auto name = pick({"'allOf':[", "'anyOf':[", "'oneOf':[", "'prefixItems':[", "'items':["});
            const auto first = schema(depth);
            return name + first + ',' + schema(depth) + ']';
        }
        if (kind < 7) {
            const auto name = pick({"'properties'", "'patternProperties'", "'dependencies'", "'$defs'", "'other'"});
            return name + ":{'a':" + schema(depth) + '}';
        }
        if (kind < 9)
            return pick({"'$ref':'#'", "'$ref':'#/$defs/a'", "'$ref':'#/other/a'", "'$dynamicRef':'#a'",
                         "'$dynamicAnchor':'a'", "'$recursiveRef':'#'", "'$id':'x/'", "'type':'object'", "'minimum':1",
                         "'multipleOf':0.3", "'required':['a']", "'pattern':'(?=a)'", "'uniqueItems':true",
                         "'$schema':'http://json-schema.org/draft-06/schema#'"});
        const auto name = pick({"'type':", "'enum':", "'required':", "'multipleOf':", "'pattern':", "'$ref':", "'$id':",
                                "'$schema':", "'maximum':", "'exclusiveMinimum':", "'properties':", "'minLength':"});
        return name + value(1);
    }
    QRandomGenerator m_random{2020};
};

} // namespace

class JsonSchemaTest : public QObject {
    Q_OBJECT
private slots:
    void rules_data() {
        QTest::addColumn<QByteArray>("schema");
        QTest::addColumn<QByteArray>("valid");
        QTest::addColumn<QByteArray>("invalid");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char* name, const char* schema, const char* valid, const char* invalid,
                            const char* fault) {
            QTest::newRow(name) << QByteArray(schema) << QByteArray(valid) << QByteArray(invalid)
                                << QString::fromUtf8(fault);
        };
        row("draft 4",
            "{'$schema':'http://json-schema.org/draft-04/"
            "schema#','type':'integer','minimum':0,'exclusiveMinimum':true}",
            "1", "0", "It must be a whole number above 0.");
        row("draft 4, inferred", "{'type':'integer','minimum':0,'exclusiveMinimum':true}", "1", "0",
            "It must be a whole number above 0.");
        row("draft 7 ignores prefixItems",
            "{'$schema':'https://json-schema.org/draft-07/schema','prefixItems':[{}],'items':false}", "[]", "[1]",
            "The schema does not allow [0].");
        row("2020-12", "{'$schema':'https://json-schema.org/draft/2020-12/schema#','prefixItems':[{}],'items':false}",
            "[1]", "[1,2]", "The schema does not allow [1].");
        row("an anchor", "{'properties':{'n':{'$ref':'#count'}},'$defs':{'c':{'$anchor':'count','required':['x']}}}",
            "{'n':{'x':1}}", "{'n':{}}", "n.x is missing.");
        row("its own ID",
            "{'$id':'urn:a:b','properties':{'n':{'required':['x']},'p':{'$ref':'urn:a:b#/properties/n'}}}",
            "{'p':{'x':1}}", "{'p':{}}", "p.x is missing.");
        row("cents", "{'type':'number','multipleOf':0.01}", "19.99", "19.991",
            "It must be a number that is a multiple of 0.01.");
        row("beyond a double", "{'type':'integer','multipleOf':2}", "123456789012345678901234567890",
            "9007199254740993", "It must be a whole number that is a multiple of 2.");
        row("a map's values", "{'additionalProperties':{'type':'integer'}}", "{'a':1}", "{'a':'1'}",
            "a must be a whole number.");
        row("unevaluated", "{'properties':{'a':{}},'unevaluatedProperties':false}", "{'a':1}", "{'a':1,'b':1}",
            "The schema does not allow b.");
        row("dependencies", "{'dependencies':{'a':['b']}}", "{'a':1,'b':1}", "{'a':1}", "b is missing.");
        row("nullable", "{'oneOf':[{'type':'null'},{'type':'object','properties':{'a':{'type':'integer'}}}]}", "null",
            "{'a':true}", "a must be a whole number.");
        row("the root beside patternProperties",
            "{'type':'object','patternProperties':{'^x':{'type':'integer'}},'properties':{'a':{'$ref':'#'}}}",
            "{'a':{}}", "{'a':1}", "a must be an object.");
        row("content is an annotation", "{'type':'string','contentEncoding':'binary'}", "'x'", "1",
            "It must be text in quotes.");
    }
    void rules() {
        QFETCH(QByteArray, schema);
        QFETCH(QByteArray, valid);
        QFETCH(QByteArray, invalid);
        QFETCH(QString, fault);
        const auto good = checked(schema, valid);
        QCOMPARE(good.fault + good.unchecked, QString());
        QCOMPARE(checked(schema, invalid).fault, fault);
    }

    void anyTwoValuesCanBeCompared() {
        QCOMPARE(checked("{'const':123456789012345678901234567890}", "'a'").fault,
                 u"It must be 123456789012345678901234567890."_qs);
        QVERIFY(!checked("{'enum':['a']}", "1e30").fault.isEmpty());
        const auto nested = [](const char* leaf) { return QByteArray(100, '[') + leaf + QByteArray(100, ']'); };
        const auto different = checked("{'uniqueItems':true}", '[' + nested("1") + ',' + nested("2") + ",1e30,'a']");
        QCOMPARE(different.fault + different.unchecked, QString());
        QVERIFY(!checked("{'uniqueItems':true}", '[' + nested("1") + ',' + nested("1.0") + ']').fault.isEmpty());
    }

    void patternsAreEcmaScript() {
        const std::vector<std::array<QByteArray, 3>> cases{
            {"^[a-zäöü]{1,4}$", "müde", "müder"},
            {R"(^\\p{L}+$)", "Łódź", "a1"},
            {R"(^\\p{Script=Greek}\\p{Letter}$)", "αa", "aa"},
            {R"(^(?<year>\\d{4})$)", "2026", "٢٠٢٦"},
            {R"(^\\s$)", "\\u00a0", "a"},
            {R"(^[\\S]$)", "ä", "\\u2003"},
            {"^.$", "😀", "\\r"},
            {"^[^]$", "\\n", ""},
            {R"(^\\u00e4\\ud83d\\ude00\\u{41}\\cJ\\/$)", "ä😀A\\n/", "a"},
            {R"(^[\\w-.[]+$)", "a-.[", ","},
            {"^a$", "a", "a\\n"},
            {"^[A-Z]*$", QByteArray(200'000, 'A'), QByteArray(200'000, 'A') + '!'}};
        for (const auto& [pattern, match, other] : cases) {
            const QByteArray schema = "{'pattern':'" + pattern + "'}";
            const auto good = checked(schema, '"' + match + '"');
            QVERIFY2(good.fault.isEmpty() && good.unchecked.isEmpty(), pattern.constData());
            QVERIFY2(!checked(schema, '"' + other + '"').fault.isEmpty(), pattern.constData());
        }
    }

    void aPatternThatCannotRunCostsOnlyItself() {
        const QByteArray schema = "{'properties':{'n':{'type':'integer','minimum':0},'a':{'pattern':'^(?!x)'},"
                                  R"('b':{'not':{'pattern':'(a)\\1'}}},)"
                                  "'patternProperties':{'^(?=z)':{'type':'null'}},'additionalProperties':false}";
        const auto good = checked(schema, "{'a':'y','b':'y','n':1,'z':null}");
        QCOMPARE(good.fault, QString());
        QVERIFY2(good.unchecked.contains(u"pattern ^(?!x)"), qPrintable(good.unchecked));
        QCOMPARE(checked(schema, "{'a':'y','n':-5}").fault, u"n must be a whole number of at least 0."_qs);
    }

    void onlyAddedFaultsCount() {
        const QByteArray schema = "{'required':['id','n'],'additionalProperties':false,'properties':{'id':{},"
                                  "'n':{'type':'integer','minimum':0},'m':{'type':'integer'},"
                                  "'list':{'anyOf':[{'type':'null'},{'items':{'type':'integer'}}]}}}";
        const QByteArray original = "{'n':-1,'m':1,'extra':1,'list':[1,'x']}";
        const auto fault = [&](const char* edited) { return checked(schema, edited, original).fault; };
        QCOMPARE(fault("{'n':-1,'m':2,'extra':1,'list':[1,'x']}"), QString());
        QCOMPARE(fault("{'n':-1,'m':1,'extra':1,'list':['x']}"), QString());
        QCOMPARE(fault("{'n':-2}"), u"n must be a whole number of at least 0."_qs);
        QCOMPARE(fault("{'m':1}"), u"n is missing."_qs);
        QCOMPARE(fault("{'n':-1,'extra':1,'more':1}"), u"The schema does not allow more."_qs);
        QCOMPARE(fault("{'n':-1,'list':['y','x']}"), u"list[0] must be a whole number."_qs);
    }

    void referencesComeFromTheRegistryOnly() {
        const QList<SchemaText> references{{u"../common/money.json"_qs, doubleQuoted("{'required':['cents']}")}};
        for (const QByteArray id : {"", "'$id':'https://example.org/shop/order.json',"})
            QCOMPARE(
                checked('{' + id + "'properties':{'a':{'$ref':'../common/money.json'}}}", "{'a':{}}", {}, references)
                    .fault,
                u"a.cents is missing."_qs);
        const auto missing = checked("{'$ref':'https://example.org/other.json'}", "1", {}, references);
        QVERIFY2(missing.unchecked.contains(u"refers to https://example.org/other.json"),
                 qPrintable(missing.unchecked));
    }

    void whatCannotBeCheckedIsSaid_data() {
        QTest::addColumn<QByteArray>("schema");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* name, const QByteArray& schema, const QByteArray& value, const char* reason) {
            QTest::newRow(name) << schema << value << QString::fromLatin1(reason);
        };
        const QByteArray draft7 = "{'$schema':'http://json-schema.org/draft-07/schema#',";
        QByteArray doubling = "{'$ref':'#/$defs/0','$defs':{'60':{'type':'null'}", numbers = "[0";
        for (int i = 0; i < 60; ++i) {
            const QByteArray next = "{'$ref':'#/$defs/" + QByteArray::number(i + 1) + "'}";
            doubling += ",'" + QByteArray::number(i) + "':{'anyOf':[" + next + ',' + next + "]}";
        }
        for (int i = 1; i < 50'000; ++i)
            numbers += ',' + QByteArray::number(i);
        row("not JSON", "{", "1", "not a valid schema");
        row("draft 3's required", "{'required':true}", "{}", "not a valid schema");
        row("an unknown draft", "{'$schema':'https://example.org/meta'}", "1", "example.org/meta");
        row("a draft without a host", "{'$schema':'http://:80/schema'}", "1", "http://:80/schema has no host");
        row("a draft with only a user", "{'$schema':'http://user@'}", "1", "has no host");
        row("a reference with only a scheme", "{'$ref':'http://[]#a'}", "1", "has no host");
        row("an ID without a host", "{'$id':'http://:80','items':{'$ref':'b'}}", "1", "not a valid schema");
        row("a cycle", "{'allOf':[{'$ref':'#'}]}", "1", "cycle");
        row("a cycle while compiling",
            draft7 + "'$ref':'#/x/b','x':{'a':{'items':{'$ref':'#/x/a'}},'b':{'$ref':'#/x/a'}}}", "1", "cycle");
        row("exponential", doubling + "}}", "1", "too long");
        row("quadratic", "{'uniqueItems':true}", numbers + ']', "too long");
    }
    void whatCannotBeCheckedIsSaid() {
        QFETCH(QByteArray, schema);
        QFETCH(QByteArray, value);
        QFETCH(QString, reason);
        const auto check = checked(schema, value);
        QCOMPARE(check.fault, QString());
        QVERIFY2(check.unchecked.contains(reason), qPrintable(check.unchecked));
    }

    void anEditSaysThatItWasNotChecked() {
        for (const SchemaPointer& schema : {SchemaPointer(jsonSchema(R"({"$ref":"gone.json"})")), SchemaPointer()}) {
            QString unchecked;
            QCOMPARE(openWith(schema, framed(R"({"n":1})")).write(uR"({"n":2})"_qs, &unchecked).value_or(QByteArray()),
                     framed(R"({"n":2})"));
            QVERIFY2(unchecked.startsWith(u"The edit was not checked"), qPrintable(unchecked));
        }
    }

    /// Whatever the schema is, the check returns, an unchanged value has no new fault, and "not" inverts the verdict.
    void randomSchemas() {
        RandomJson random;
        int refused = 0, accepted = 0;
        for (int round = 0; round < 400; ++round) {
            const QByteArray schema = random.schema(2), value = random.value(3);
            const QByteArray both = schema + " with " + value;
            const auto check = checked(schema, value);
            if (!check.unchecked.isEmpty())
                continue;
            ++(check.fault.isEmpty() ? accepted : refused);
            QVERIFY2(checked(schema, value, value).fault.isEmpty(), both.constData());
            if (schema.contains("'#") || schema.contains("'$ref") || schema.contains("$schema"))
                continue; // these mean something else below another root
            const auto inverse = checked("{'not':" + schema + '}', value);
            QVERIFY2(inverse.unchecked.isEmpty() && inverse.fault.isEmpty() != check.fault.isEmpty(), both.constData());
        }
        QVERIFY(refused > 30 && accepted > 30);
    }
};

SAMSA_TEST(JsonSchemaTest)
#include "json_schema_test.moc"
