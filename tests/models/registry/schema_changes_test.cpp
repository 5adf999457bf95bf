// What changes do to readers, the table of fields, the form's edits and the list of subjects. JSON is written with `
// for ".
#include "models/registry/schema_changes.h"
#include "models/registry/schema_edits.h"
#include "models/registry/schema_fields.h"
#include "models/registry/subject_list.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::registry;
using namespace Qt::StringLiterals;

class SchemaChangesTest : public QObject {
    Q_OBJECT
    static SchemaDraft draft(const char* type, QByteArray text) {
        return {QString::fromLatin1(type), text.replace('`', '"'), {}};
    }
    static SchemaDraft avro(const QByteArray& fields) {
        return draft("AVRO", "{`type`:`record`,`name`:`shop.Order`,`fields`:[" + fields + "]}");
    }
    static SchemaDraft proto(const QByteArray& fields) {
        return draft("PROTOBUF", "syntax = `proto3`; message Order { " + fields + " }");
    }
    static SchemaDraft json(const QByteArray& keywords) { return draft("JSON", "{`type`:`object`," + keywords + "}"); }
    static auto treeOf(const SchemaDraft& schema, const QList<models::serdes::SchemaText>& references = {}) {
        const auto parsed = parseVersion({{}, 1, 1, schema}, references);
        if (!parsed->tree)
            qFatal("%s: %s", schema.text.constData(), qPrintable(parsed->problem));
        return parsed->tree;
    }
    /// "kind path|old readers|new readers" for each change. A mark before an effect tells an outcome other than Reads.
    static QString told(const SchemaChanges& changes) {
        const auto marked = [](const Effect& effect) {
            return QStringList{{}, u"~"_s, u"?"_s, u"#"_s, u"!"_s}.at(static_cast<int>(effect.outcome)) + effect.text;
        };
        QStringList lines;
        for (const auto& each : changes.changes)
            lines.append(u"%1 %2|%3|%4"_s.arg(changeKindText(each.kind), each.path, marked(each.oldReaders),
                                              marked(each.newReaders)));
        return lines.join(u'\n');
    }
    static SchemaDraft edited(SchemaDraft schema, const SchemaEdit& edit) {
        schema.text =
            QString::fromUtf8(schema.text).replace(edit.begin, edit.end - edit.begin, edit.replacement).toUtf8();
        return schema;
    }

private slots:
    void effects_data() {
        QTest::addColumn<SchemaDraft>("before");
        QTest::addColumn<SchemaDraft>("after");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const SchemaDraft& before, const SchemaDraft& after,
                            const char* expected) {
            QTest::newRow(name) << before << after << QString::fromUtf8(expected);
        };
        const auto field = [](const QByteArray& type) { return avro("{`name`:`f`,`type`:" + type + "}"); };
        const auto symbols = [&](const QByteArray& rest) {
            return field("{`type`:`enum`,`name`:`E`,`symbols`:" + rest + "}");
        };
        row("no default", avro(""), field("`int`"), "added f|ignore it|!fail, because it has no default");
        row("removed", field("[`null`,`int`],`default`:null"), avro(""), "removed f|get its default, null|ignore it");
        row("symbol", symbols("[`A`]"), symbols("[`A`,`B`]"), "changed f|!fail on B|are not affected");
        row("enum default", symbols("[`A`],`default`:`A`"), symbols("[`A`,`B`],`default`:`A`"),
            "changed f|read B as A|are not affected");
        row("alias", field("`int`"), avro("{`name`:`g`,`aliases`:[`f`],`type`:`int`}"),
            "renamed g|!fail, because it has no default|find it by its alias");
        row("promotion", field("`int`"), field("`long`"), "changed f|!fail on long|read it");
        row("unit", field("{`type`:`long`,`logicalType`:`timestamp-millis`}"),
            field("{`type`:`long`,`logicalType`:`timestamp-micros`}"),
            "changed f|#mistake it for timestamp-millis|#mistake it for timestamp-micros");
        const QByteArray millis = "`io.debezium.time.Timestamp`", micros = "`io.debezium.time.MicroTimestamp`";
        const char* otherUnit =
            "changed f|#mistake it for io.debezium.time.Timestamp|#mistake it for io.debezium.time.MicroTimestamp";
        const auto connectLong = [&](const QByteArray& name) {
            return field("{`type`:`long`,`connect.name`:" + name + "}");
        };
        row("Debezium's unit", connectLong(millis), connectLong(micros), otherUnit);
        row("Debezium's unit under Connect's name", connectLong(millis),
            connectLong("`org.apache.kafka.connect.data.Timestamp`,`logicalType`:`timestamp-millis`"),
            "changed f|read it|read it");
        const auto titled = [](const QByteArray& title) -> QByteArray {
            return "`properties`:{`f`:{`oneOf`:[{`type`:`null`},{`type`:`integer`,`title`:" + title + "}]}}";
        };
        row("Debezium's unit in JSON", json(titled(millis)), json(titled(micros)), otherUnit);
        const QByteArray opaque = "`not`:{`required`:[`g`]},";
        row("Debezium's unit beside not", json(opaque + titled(millis)), json(opaque + titled(micros)),
            "changed |?may fail; Samsa cannot tell|?may fail; Samsa cannot tell\n"
            "changed f|?may fail; Samsa cannot tell|?may fail; Samsa cannot tell");
        const auto decimal = [](const QByteArray& scale) -> QByteArray {
            return "`org.apache.kafka.connect.data.Decimal`,`connect.parameters`:{`scale`:`" + scale + "`}}";
        };
        const char* otherScale = "changed f|#mistake it for org.apache.kafka.connect.data.Decimal with scale 2"
                                 "|#mistake it for org.apache.kafka.connect.data.Decimal with scale 4";
        const QByteArray inAvro = "{`type`:`bytes`,`connect.name`:",
                         inJson = "`properties`:{`f`:{`type`:`string`,`title`:";
        row("Connect's scale", field(inAvro + decimal("2")), field(inAvro + decimal("4")), otherScale);
        row("Connect's scale in JSON", json(inJson + decimal("2") + "}"), json(inJson + decimal("4") + "}"),
            otherScale);
        const QByteArray next = "{`name`:`next`,`type`:{`type`:`array`,`items`:`Order`}}";
        row("recursion", avro(next), avro(next + ",{`name`:`n`,`type`:`int`,`default`:1}"),
            "added n|ignore it|get its default, 1");
        const auto named = [&](const QByteArray& rest) {
            return field("{`type`:`fixed`,`size`:1,`name`:" + rest + "}");
        };
        row("namespace", named("`a.F`"), named("`b.F`,`aliases`:[`a.F`]"),
            "changed f|?may fail, depending on their library|read it");
        row("bytes", field("`string`"), field("{`type`:`bytes`,`logicalType`:`decimal`,`precision`:4}"),
            "changed f|?fail unless the bytes are UTF-8|?take any value for decimal(4,0)");
        row("invalid default", avro(""), field("`string`,`default`:null"),
            "added f|ignore it|!fail, because its default does not fit its type");
        row("default of a later branch", avro(""), field("[`string`,`null`],`default`:null"),
            "added f|ignore it|?may fail, because its default is not of the union's first type");

        const auto proto2 = [](const QByteArray& text) { return draft("PROTOBUF", "syntax = `proto2`;" + text); };
        row("default and syntax", proto2("message Order { optional int32 a = 1 [default = 7]; }"),
            proto("int32 a = 1;"),
            "changed a|read it|read it\nchanged a|~assume 7 if it is unset|~assume 0 if it is unset");
        const QByteArray required = "message M { required E e = 1; }";
        row("required enum", proto2(required + "enum E { A = 0; }"), proto2(required + "enum E { A = 0; B = 1; }"),
            "changed e|!fail on B|are not affected");
        row("required number", proto2(required + "enum E { A = 0; }"), proto2("message M { required int32 e = 1; }"),
            "changed e|!fail on other values|read it");
        row("reused value", proto("enum E { A = 0; PAID = 1; } E e = 1;"),
            proto("enum E { A = 0; LOST = 1; } E e = 1;"), "changed e|?read LOST as PAID|?read PAID as LOST");
        row("map", proto("map<int32, int32> a = 1;"),
            proto("message E { int32 key = 1; int32 value = 2; } repeated E a = 1;"),
            "changed a|~keep only one entry for each key|read it");
        row("renamed message", proto2("message A { optional int32 a = 1; }"), proto2("message B {}"),
            "renamed |?fail if they look the type up by its name|?fail if they look the type up by its name\n"
            "removed a|get its default, 0|ignore it");
        row("helper first", proto2("message M {}"), proto2("message H {} message M { optional H h = 1; }"),
            "added H|?fail if producers send this type|are not affected\nadded M.h|ignore it|find it unset");
        row("another order", proto2("message A {} message B {}"), proto2("message B {} message A {}"),
            "changed |?may fail if producers send the first type|?may fail if producers send the first type");
        const QByteArray cycle = "message M {} message A { optional B b = 1; } message B { optional A a = 1;";
        row("cycle", proto2(cycle + "}"), proto2(cycle + "required bool x = 2; }"),
            "added A.b.x|ignore it|!fail, because it is required");
        row("only enums", proto2("enum E { A = 0; }"), proto2("enum E { A = 1; }"),
            "changed |?may fail; Samsa cannot tell|?may fail; Samsa cannot tell");
        row("rename", proto("int32 a = 1;"), proto("int32 b = 1;"),
            "renamed b|find it by its number|find it by its number");
        row("renumber", proto("int32 a = 1;"), proto("int32 a = 2;"),
            "changed a|#do not get its value|#do not get its value");
        row("wider", proto("int32 a = 1;"), proto("int64 a = 1;"),
            "changed a|~get wrong numbers beyond the range of int32|read it");
        row("reserved", proto("reserved 1 to 3;"), proto("int32 a = 3;"),
            "added a|ignore it|?may get a removed field's value");
        row("oneof", proto("oneof o { int32 a = 1; }"), proto("oneof o { int32 a = 1; bool b = 2; }"),
            "added b|~find o unset|get its default, false");
        row("value", proto("enum E { A = 0; } E e = 1;"), proto("enum E { A = 0; B = 1; } E e = 1;"),
            "changed e|~get only a number for B|are not affected");

        const QByteArray closed = "`additionalProperties`:false", a = "`properties`:{`a`:{`type`:`string`}}";
        row("closed", json(closed), json(closed + "," + a),
            "added a|!fail, because additionalProperties forbids it|are not affected");
        row("open", json("`title`:`x`"), json(a),
            "added a|ignore it|!fail if a message uses this name for something else");
        row("required", json(a), json(a + ",`required`:[`a`]"), "changed a|are not affected|!fail if it is missing");
        row("bound", draft("JSON", "{`type`:`integer`,`minimum`:1}"),
            draft("JSON", "{`type`:`integer`,`exclusiveMinimum`:0}"), "changed |are not affected|are not affected");
        row("pattern", draft("JSON", "{`type`:`string`}"), draft("JSON", "{`type`:`string`,`pattern`:`a`}"),
            "changed |are not affected|?may fail; Samsa cannot tell");
        const auto hidden = [](const QByteArray& target) {
            return json("`not`:{`$ref`:`#/$defs/x`},`$defs`:{`x`:" + target + "}");
        };
        row("behind not", hidden("{`required`:[`a`]}"), hidden("{`required`:[`b`]}"),
            "changed |?may fail; Samsa cannot tell|?may fail; Samsa cannot tell");
        row("only a title", hidden("{`title`:`a`}"), hidden("{`title`:`b`}"), "");
        const char* unknown = "changed |?may fail; Samsa cannot tell|?may fail; Samsa cannot tell";
        const QByteArray dependent = "`dependentRequired`:{`a`:[`b`]},`$schema`:`https://json-schema.org/";
        row("draft", json(dependent + "draft-07/schema`"), json(dependent + "draft/2020-12/schema`"), unknown);
        row("enum and const", draft("JSON", "{`const`:1,`enum`:[1]}"), draft("JSON", "{`const`:1,`enum`:[2]}"),
            unknown);
        row("equal numbers", draft("JSON", "{`enum`:[1]}"), draft("JSON", "{`enum`:[1.0]}"), "");
        row("a value twice", draft("JSON", "{`enum`:[true,true]}"), draft("JSON", "{`type`:`boolean`}"),
            "changed |!fail on other values|are not affected");
        row("language", avro(""), proto(""), "changed |!fail on every message|!fail on every message");
    }
    void effects() {
        QFETCH(SchemaDraft, before);
        QFETCH(SchemaDraft, after);
        QTEST(told(compareVersions(*treeOf(before), *treeOf(after))), "expected");
    }

    void theAdviceForANewPropertyNamesTheLenientPolicy() {
        const auto found =
            compareVersions(*treeOf(json("`title`:`x`")), *treeOf(json("`properties`:{`a`:{`type`:`string`}}")));
        QCOMPARE(found.changes.size(), 1);
        QVERIFY(found.changes.first().advice.contains(u"compatibilityPolicy is LENIENT"_s));
    }

    void aChangedReferenceIsFollowed() {
        const auto compare = [](const SchemaDraft& schema, const QString& name, const SchemaDraft& before,
                                const SchemaDraft& after) {
            return told(compareVersions(*treeOf(schema, {{name, before.text}}), *treeOf(schema, {{name, after.text}})));
        };
        QCOMPARE(compare(draft("AVRO", "{`type`:`array`,`items`:`shop.Order`}"), u"shop.Order"_s,
                         avro("{`name`:`n`,`type`:`int`}"), avro("{`name`:`n`,`type`:`long`}")),
                 u"changed [].n|!fail on long|read it"_s);
        QCOMPARE(compare(draft("PROTOBUF", "syntax = `proto3`; import `o.proto`; message A { Order o = 1; }"),
                         u"o.proto"_s, proto(""), proto("bool b = 1;")),
                 u"added o.b|ignore it|get its default, false"_s);
        QCOMPARE(compare(json("`properties`:{`o`:{`$ref`:`o.json`}}"), u"o.json"_s, draft("JSON", "{`type`:`integer`}"),
                         draft("JSON", "{`type`:`number`}")),
                 u"changed o|!fail on number|read it"_s);
        QVERIFY(parseVersion({{}, 1, 1, avro("{`name`:`m`,`type`:`Money`}")}, {})->problem.contains(u"shop.Money"));
    }

    /// Each level has two fields of the next one, so the last is reached by 2^40 paths.
    void aComparisonThatStopsEarlySaysSo() {
        const auto nested = [](const QByteArray& last) {
            QByteArray text = "syntax = `proto3`;";
            for (int i = 0; i < 40; ++i)
                text += u"message M%1 { M%2 a = 1; M%2 b = 2; }"_s.arg(i).arg(i + 1).toUtf8();
            return treeOf(draft("PROTOBUF", text + "message M40 {" + last + "}"));
        };
        QVERIFY(!compareVersions(*nested(""), *nested("")).isIncomplete);
        QCOMPARE(verdictFor(Readers::New, compareVersions(*nested(""), *nested("bool x = 1;")), 1, 2).outcome,
                 Outcome::Unknown);
    }

    void aWideSchemaIsComparedInFull() {
        const auto wide = [](const char* type) {
            QByteArrayList fields;
            for (int i = 0; i < 600; ++i)
                fields.append("{`name`:`f" + QByteArray::number(i) + "`,`type`:`" + type + "`}");
            return treeOf(avro(fields.join(',')));
        };
        const auto changes = compareVersions(*wide("int"), *wide("long"));
        QCOMPARE(verdictFor(Readers::New, changes, 1, 2).outcome, Outcome::Reads);
        QVERIFY(verdictFor(Readers::Old, changes, 1, 2).detail.startsWith(u"This concerns “f0”, “f1”"));
    }

    void aJsonSchemaIsNamedByItsTitle() {
        QCOMPARE(parseVersion({{}, 1, 1, json("`title`:`Refund`")}, {})->title, u"Refund"_s);
    }

    void fieldsKnowTheirAge() {
        const QByteArray id = "{`name`:`id`,`type`:`int`},", self = "{`name`:`next`,`type`:[`null`,`Order`]}";
        const QList<NumberedTree> history{
            {3, treeOf(avro("{`name`:`id`,`type`:`long`},{`name`:`new`,`type`:`int`}," + self))},
            {2, treeOf(avro(id + self))},
            {1, treeOf(avro(id.chopped(1)))}};
        const auto rows = listFields(history, true, {u"next"_s});
        QCOMPARE(rows.size(), 3);
        QCOMPARE(std::pair(rows[0].age, rows[0].version), std::pair(FieldRow::Age::Changed, 3));
        QCOMPARE(rows[1].age, FieldRow::Age::Added);
        QCOMPARE(std::pair(rows[2].age, rows[2].version), std::pair(FieldRow::Age::Since, 2));
        QCOMPARE(rows[2].type, u"shop.Order or null"_s);
        QCOMPARE(listFields(history.first(2), false, {})[2].age, FieldRow::Age::SinceOrEarlier);
        QCOMPARE(listFields(history, true, {u"next.next"_s}).last().path, u"next.next.next"_s);
    }

    void anAddedFieldLetsTheNewVersionReadOldMessages() {
        for (const auto& before : {avro(""), avro("{`name`:`a`,`doc`:`größe`,`type`:`int`}"),
                                   proto("int32 a = 1; reserved 2 to 4; // 9 }\n"),
                                   json("`additionalProperties`:false,`properties`:{`a`:true}")}) {
            const SchemaDraft after = edited(before, addOptionalField(before, u"note"_s, u"string"_s).value());
            const auto changes = compareVersions(*treeOf(before), *treeOf(after));
            QCOMPARE(changesSummary(changes), u"Added “note”"_s);
            QCOMPARE(verdictFor(Readers::New, changes, 1, 2).outcome, Outcome::Reads);
            QVERIFY(!addOptionalField(after, u"note"_s, u"string"_s));
            QVERIFY(!addOptionalField(before, u"a b"_s, u"string"_s));
        }
    }

    void aFieldWithoutADefaultBecomesOptional() {
        for (const QByteArray type : {"`int`", "[`int`,`null`]", "{`type`:`array`,`items`:`int`}"}) {
            const SchemaDraft after = avro("{`name`:`a`,`doc`:`größe`,`type`:" + type + "}");
            const auto field = compareVersions(*treeOf(avro("")), *treeOf(after)).changes.first().lacksDefault.value();
            QCOMPARE(told(compareVersions(*treeOf(avro("")),
                                          *treeOf(edited(after, makeOptional(after.text, field).value())))),
                     u"added a|ignore it|get its default, null"_s);
        }
    }

    void subjectsAreGroupedAndFound() {
        const QList<SubjectFacts> subjects{{u"carts-value"_s,
                                            false,
                                            u"PROTOBUF"_s,
                                            1,
                                            7,
                                            0,
                                            {},
                                            fieldNamesIn(proto("map<string, int32> shipTo = 1;"))},
                                           {u"gone-value"_s, true, {}},
                                           {u"money"_s, false, u"JSON"_s, 1, 8},
                                           {u"orders-value"_s,
                                            false,
                                            u"AVRO"_s,
                                            2,
                                            9,
                                            1,
                                            {u"money"_s},
                                            fieldNamesIn(avro("{`name`:`shipTo`,`type`:`int`}"))}};
        const auto found = [&](const SubjectSearch& search) {
            QStringList lines;
            for (const auto& each : listSubjectsByUse(subjects, topicsOfSubjects(subjects, {u"orders"_s}, {}), search))
                lines.append(u"%1 %2 %3"_s.arg(static_cast<int>(each.use)).arg(each.name, each.match).trimmed());
            return lines.join(u'|');
        };
        QCOMPARE(found({.includesDeleted = true}), u"0 orders-value|1 money|2 carts-value|4 gone-value"_s);
        QCOMPARE(found({u"shipto"_s}), u"0 orders-value shipTo|2 carts-value shipTo"_s);
        QCOMPARE(found({u"8"_s}), u"1 money ID 8"_s);
        QCOMPARE(found({u"3"_s, false, {{u"orders-value"_s, 1}}}), u"0 orders-value ID 3"_s);
        QCOMPARE(listSubjectsByUse(subjects, std::nullopt, {u"carts"_s}).first().use, ListedSubject::Use::NotKnown);
    }
};

SAMSA_TEST(SchemaChangesTest)
#include "schema_changes_test.moc"
