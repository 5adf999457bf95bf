#include "models/registry/schema_diff.h"
#include "tests/support/test_registry.h"

#include <QSet>
#include <QTest>

using namespace models::registry;
using namespace Qt::StringLiterals;
using State = DiffLine::State;

class SchemaDiffTest : public QObject {
    Q_OBJECT
private slots:
    void jsonIsIndentedAndNothingElse() {
        const SchemaDraft schema{
            u"AVRO"_s,
            R"({"type":"record","name":"A","fields":[{"name":"a","type":["null","int"],"default":9007199254740993},{"name":"b","type":"string","doc":"a, {b}: [c]"}],"x":[]})",
            {}};
        QCOMPARE(readable(schema), uR"({
  "type": "record",
  "name": "A",
  "fields": [
    {
      "name": "a",
      "type": [
        "null",
        "int"
      ],
      "default": 9007199254740993
    },
    {
      "name": "b",
      "type": "string",
      "doc": "a, {b}: [c]"
    }
  ],
  "x": []
})"_s);
        QCOMPARE(readable({u"JSON"_s, "{\"a\":\"\\\"{\\\"\"}", {}}), u"{\n  \"a\": \"\\\"{\\\"\"\n}"_s);
        QCOMPARE(readable({u"PROTOBUF"_s, "message A {\n}", {}}), u"message A {\n}"_s);
    }

    void linesStandBesideEachOther() {
        const auto lines = sideBySide(u"a\nb\nc\nd"_s, u"a\nx\nc\ny\nd"_s);
        QCOMPARE(lines, (QList<DiffLine>{{State::Same, u"a"_s, u"a"_s},
                                         {State::Changed, u"b"_s, u"x"_s},
                                         {State::Same, u"c"_s, u"c"_s},
                                         {State::Added, {}, u"y"_s},
                                         {State::Same, u"d"_s, u"d"_s}}));
        for (const auto& line : sideBySide(u"a\nb"_s, u"a\nb"_s))
            QCOMPARE(line.state, State::Same);
        QCOMPARE(sideBySide(u"a\nb"_s, u"b"_s).first().state, State::Removed);
    }

    void longSchemasKeepEveryLine() {
        QStringList before, after;
        for (int field = 0; field < 4000; ++field) {
            before << u"old %1"_s.arg(field);
            after << (field % 2 == 0 ? before.last() : u"new %1"_s.arg(field));
        }
        QStringList left, right;
        for (const auto& line : sideBySide(before.join(u'\n'), after.join(u'\n'))) {
            if (line.state != State::Added)
                left << line.left;
            if (line.state != State::Removed)
                right << line.right;
        }
        QCOMPARE(left, before);
        QCOMPARE(right, after);
    }

    void aSubjectTellsItsTopic() {
        const QSet<QString> topics{u"orders"_s, u"orders-eu"_s};
        const auto topic = [&](const QString& subject) {
            return topicOfSubject(subject, [&](const QString& name) { return topics.contains(name); });
        };
        QCOMPARE(topic(u"orders-value"_s), u"orders"_s);
        QCOMPARE(topic(u"orders-eu-key"_s), u"orders-eu"_s);
        QCOMPARE(topic(u"orders-shop.Order"_s), u"orders"_s);
        QCOMPARE(topic(u":.staging:orders-value"_s), u"orders"_s);
        QCOMPARE(topic(u"shop.Order"_s), QString());
        QCOMPARE(topic(u"-value"_s), QString());
    }
};

SAMSA_TEST(SchemaDiffTest)
#include "schema_diff_test.moc"
