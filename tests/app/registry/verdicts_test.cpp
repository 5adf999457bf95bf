// Holds what the workbench says about readers against the local registry's compatibility check, over every pair of a
// list of schemas. JSON is written with ` for ".
#include "app/registry/schema_language.h"
#include "models/registry/parsed_schema.h"
#include "models/registry/schema_changes.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>

using models::registry::Outcome;
using models::registry::Readers;
using namespace Qt::StringLiterals;

class VerdictsTest : public QObject {
    Q_OBJECT
    struct Judged {
        bool isRefused;   ///< By the registry.
        Outcome backward; ///< For the reader.
        Outcome forward;  ///< For the writer, if it had to read the reader's messages.
        QString pair;
    };

    /// Puts each of the types, whose separator is |, into the frame.
    static QList<Judged> judgeAll(const QString& type, const QString& frame, const QString& types) {
        QList<std::pair<app::registry::SchemaPointer, models::registry::ParsedSchemaPointer>> all;
        for (const auto& each : types.split(u'|')) {
            const QByteArray text = frame.arg(each).replace(u'`', u'"').toUtf8();
            const auto theirs = app::registry::parseSchema(type.toStdString(), text.toStdString(), {}, true);
            const auto ours = models::registry::parseVersion({{}, 1, 1, {type, text, {}}}, {});
            if (!theirs || !ours->tree)
                qFatal("%s is no schema: %s", text.constData(), qPrintable(ours->problem));
            all.append({*theirs, ours});
        }
        QList<Judged> judged;
        for (const auto& [theirReader, reader] : all) {
            for (const auto& [theirWriter, writer] : all) {
                const auto changes = models::registry::compareVersions(*writer->tree, *reader->tree);
                const auto reversed = models::registry::compareVersions(*reader->tree, *writer->tree);
                judged.append(
                    {!theirReader->cannotRead(*theirWriter).empty(), verdictFor(Readers::New, changes, 1, 2).outcome,
                     verdictFor(Readers::Old, changes, 1, 2).outcome,
                     QString::fromUtf8(reader->version.schema.text + " reads " + writer->version.schema.text)});
                // It does not matter which of two versions came first.
                if (verdictFor(Readers::Old, reversed, 1, 2).outcome != judged.last().backward ||
                    (reader == writer && !changes.changes.isEmpty()))
                    QTest::qFail(qPrintable(u"inconsistent: "_s + judged.last().pair), __FILE__, __LINE__);
            }
        }
        return judged;
    }

private slots:
    void avroFailsExactlyWhereTheRegistryRefuses() {
        const QString types =
            u"`null`|`int`|`long`|`float`|`double`|`string`|`bytes`|[`null`,`int`]|[`long`,`null`]|[`int`,`string`]|"
            "[`long`,`int`]|{`type`:`long`,`logicalType`:`timestamp-millis`}|"
            "{`type`:`bytes`,`logicalType`:`decimal`,`precision`:4,`scale`:2}|"
            "{`type`:`array`,`items`:`int`}|{`type`:`array`,`items`:[`null`,`long`]}|{`type`:`map`,`values`:`int`}|"
            "{`type`:`fixed`,`name`:`F`,`size`:4}|{`type`:`fixed`,`name`:`F`,`size`:8}|"
            "{`type`:`enum`,`name`:`E`,`symbols`:[`A`]}|{`type`:`enum`,`name`:`x.E`,`symbols`:[`B`,`A`]}|"
            "{`type`:`enum`,`name`:`E`,`symbols`:[`A`],`default`:`A`}|"
            "{`type`:`enum`,`name`:`G`,`aliases`:[`E`],`symbols`:[`A`]}|`R`|[`null`,`R`]|"
            "{`type`:`record`,`name`:`S`,`fields`:[]}|"
            "{`type`:`record`,`name`:`S`,`fields`:[{`name`:`a`,`type`:`int`}]}|"
            "{`type`:`record`,`name`:`S`,`fields`:[{`name`:`a`,`type`:`long`,`default`:0}]}|"
            "{`type`:`record`,`name`:`S`,`fields`:[{`name`:`b`,`type`:`int`,`aliases`:[`a`]}]}|"
            "{`type`:`record`,`name`:`S`,`fields`:[{`name`:`a`,`type`:`string`,`aliases`:[`b`]}]}|"
            "{`type`:`record`,`name`:`S`,`fields`:[{`name`:`a`,`type`:`int`},{`name`:`b`,`type`:`string`,`aliases`:[`a`"
            "]}]}|"
            "[`null`,{`type`:`record`,`name`:`T`,`aliases`:[`S`],`fields`:[{`name`:`a`,`type`:`int`}]}]|"
            "[{`type`:`record`,`name`:`S`,`fields`:[]},{`type`:`record`,`name`:`T`,`fields`:[{`name`:`r`,`type`:`R`}]}]"_s;
        for (const auto& each :
             judgeAll(u"AVRO"_s, u"{`type`:`record`,`name`:`R`,`fields`:[{`name`:`f`,`type`:%1}]}"_s, types))
            QVERIFY2((each.backward == Outcome::Fails) == each.isRefused, qPrintable(each.pair));
    }

    /// The registry also refuses some changes that harm only the other direction, such as a required field that goes.
    void protobufIsNeverHarmlessWhereTheRegistryRefuses() {
        const QString proto3 = u"|int32 a=1;|int64 a=1;|uint32 a=1;|bool a=1;|sint32 a=1;|sint64 a=1;|fixed32 a=1;|"
                               "sfixed32 a=1;|fixed64 a=1;|float a=1;|double a=1;|string a=1;|bytes a=1;|E a=1;|M a=1;|"
                               "optional int32 a=1;|repeated int32 a=1;|repeated string a=1;|repeated M a=1;|"
                               "map<string,int32> a=1;|map<string,string> a=1;|int32 renamed=1;|int32 a=1; int32 b=2;|"
                               "oneof o {int32 a=1;}|oneof o {int32 a=1; int32 b=2;}|"
                               "oneof o {int32 a=1;} oneof p {int32 b=2;}"_s;
        const QString proto2 =
            u"|required int32 a=1;|optional int32 a=1;|repeated int32 a=1;|required string a=1;|optional string a=1;"_s;
        const QRegularExpression becomesRequiredString(u"required string.* reads .*optional string"_s);
        const QString frame = u"syntax=`proto%1`; message M {%2} enum E {Z=0;}"_s;
        for (const auto& each :
             judgeAll(u"PROTOBUF"_s, frame.arg(3), proto3) + judgeAll(u"PROTOBUF"_s, frame.arg(2), proto2)) {
            if (each.isRefused)
                QVERIFY2(std::max(each.backward, each.forward) != Outcome::Reads, qPrintable(each.pair));
            else if (!each.pair.contains(becomesRequiredString))
                QVERIFY2(!isBreaking(each.backward), qPrintable(each.pair));
            else // Like Confluent's, the registry accepts any change of a string's label.
                QVERIFY2(each.backward == Outcome::Fails, qPrintable(each.pair));
        }
    }

    void jsonSchemaAgreesWhereverItCanTell() {
        const QString types =
            u"true|false|{}|{`type`:`string`}|{`type`:`integer`}|{`type`:`number`}|{`type`:[`string`,`null`]}|"
            "{`oneOf`:[{`type`:`null`},{`type`:`string`}]}|{`type`:`string`,`maxLength`:4}|"
            "{`type`:`string`,`minLength`:1,`maxLength`:9}|{`type`:`string`,`pattern`:`^a`}|"
            "{`type`:`number`,`minimum`:1}|{`type`:`number`,`minimum`:2,`maximum`:5}|{`type`:`number`,`multipleOf`:2}|"
            "{`enum`:[`a`]}|{`type`:`string`,`enum`:[`a`,`b`]}|{`const`:1}|{`type`:`array`}|"
            "{`type`:`array`,`items`:{`type`:`integer`}}|{`type`:`array`,`items`:{`type`:`number`},`maxItems`:3}|"
            "{`type`:`object`}|{`type`:`object`,`additionalProperties`:false}|"
            "{`type`:`object`,`additionalProperties`:{`type`:`integer`}}|"
            "{`type`:`object`,`properties`:{`a`:{`type`:`number`}}}|"
            "{`type`:`object`,`properties`:{`a`:{`type`:`integer`}},`additionalProperties`:false}|"
            "{`type`:`object`,`properties`:{`a`:{`type`:`integer`}},`required`:[`a`],`additionalProperties`:false}|"
            "{`type`:`object`,`properties`:{`a`:{`type`:`integer`},`b`:{`$ref`:`#`}},`additionalProperties`:false}|"
            "{`$ref`:`#`}|{`not`:{`type`:`string`}}|{`allOf`:[{`type`:`string`},{`maxLength`:4}]}|"
            "{`anyOf`:[{`type`:`string`,`maxLength`:2},{`type`:`string`,`minLength`:5}]}"_s;
        int decided = 0;
        const auto all = judgeAll(u"JSON"_s, u"{`type`:`object`,`properties`:{`f`:%1}}"_s, types);
        for (const auto& each : all) {
            if (each.backward == Outcome::Unknown)
                continue;
            ++decided;
            QVERIFY2((each.backward == Outcome::Fails) == each.isRefused, qPrintable(each.pair));
        }
        QVERIFY(decided > all.size() * 2 / 3);
    }
};

SAMSA_TEST(VerdictsTest)
#include "verdicts_test.moc"
