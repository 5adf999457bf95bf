// Checking arguments, reading files as text, and answers as JSON.
#include "models/operations/operation.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>

using namespace models;
using namespace models::operations;
using namespace Qt::StringLiterals;

class OperationTest : public QObject {
    Q_OBJECT
private slots:
    void badArgumentsAreNamed_data() {
        QTest::addColumn<QStringList>("given");
        QTest::addColumn<QString>("error");
        QTest::newRow("fine") << QStringList{u"topic=a"_s, u"mode=fast"_s} << QString();
        QTest::newRow("missing") << QStringList() << u"TOPIC: a value is required"_s;
        QTest::newRow("empty") << QStringList{u"topic="_s} << u"TOPIC: a value is required"_s;
        QTest::newRow("twice") << QStringList{u"topic=a"_s, u"topic=b"_s} << u"TOPIC: only one value is allowed"_s;
        QTest::newRow("unknown") << QStringList{u"topic=a"_s, u"x=1"_s} << u"--x: topic try has no such option"_s;
        QTest::newRow("text") << QStringList{u"topic=a"_s, u"count=3x"_s} << u"--count: \"3x\" is not a whole number"_s;
        QTest::newRow("huge") << QStringList{u"topic=a"_s, u"count=4294967297"_s}
                              << u"--count: 4294967297 is out of range"_s;
        QTest::newRow("choice") << QStringList{u"topic=a"_s, u"mode=x"_s}
                                << u"--mode: \"x\" is not one of fast, slow"_s;
    }
    void badArgumentsAreNamed() {
        QFETCH(QStringList, given);
        QFETCH(QString, error);
        const Operation operation{
            .id = u"topic try"_s,
            .title = {},
            .parameters = {{.name = u"topic"_s, .positional = true, .required = true},
                           {.name = u"count"_s, .type = Parameter::Type::Integer, .defaultValue = u"7"_s},
                           {.name = u"mode"_s, .choices = {u"fast"_s, u"slow"_s}}}};
        Arguments arguments;
        for (const auto& pair : given)
            arguments.add(pair.section(u'=', 0, 0), pair.section(u'=', 1));
        const auto checked = check(operation, arguments);
        QCOMPARE(checked ? QString() : checked.error().toString(), error);
        if (checked)
            QCOMPARE(checked->integer(u"count"_s), 7);
    }

    void aFileIsReadInTheEncodingThatIsNamed() {
        Arguments arguments;
        arguments.addBytes(u"file"_s, QByteArray::fromHex("7b80e9"));
        arguments.add(u"@file"_s, u"a.json"_s);
        QCOMPARE(arguments.fileText(u"file"_s).error().toString(),
                 u"a.json: line 1 is not UTF-8 text; save the file as UTF-8"_s);
        arguments.add(u"encoding"_s, u"Windows-1252"_s);
        QCOMPARE(arguments.fileText(u"file"_s).value_or(QString()), u"{\u20ac\u00e9"_s);
    }

    void unknownValuesAreNullInJson() {
        QCOMPARE(toJson(countCell(-1)), QJsonValue());
        QCOMPARE(toJson(timeCell(0)), QJsonValue());
        QCOMPARE(toJson(nullCell()), QJsonValue());
        QCOMPARE(toJson(bytesCell(4'100'000)), QJsonValue(4'100'000));
        QCOMPARE(toJson(flagCell(false)), QJsonValue(false));
        QCOMPARE(toJson(listCell(QList<int>{1, 2})), QJsonValue(QJsonArray{1, 2}));
        const auto partial = figureCell({866, Certainty::atLeast(u"a part is hidden"_s)});
        QCOMPARE(partial.text, u"\u2265 866"_s);
        QCOMPARE(toJson(partial)[u"certainty"].toString(), u"at-least"_s);
    }

    void anAnswerSaysHowCompleteItIs() {
        const PlainTable table{{{u"name"_s, u"Name"_s}}, {{u"a"_s, {{u"a"_s}}}}};
        const auto json = toJson(Answer{{{u"topics"_s, {}, table, Certainty::atLeast(u"some are hidden"_s)},
                                         {.id = u"topic"_s, .title = {}, .table = table, .isRecord = true}}});
        QCOMPARE(json[u"topics"][0][u"name"].toString(), u"a"_s);
        QCOMPARE(json[u"topic"][u"name"].toString(), u"a"_s);
        QCOMPARE(json[u"certainty"][u"topics"][u"certainty"].toString(), u"at-least"_s);
        QCOMPARE(json[u"certainty"][u"topic"][u"certainty"].toString(), u"exact"_s);
    }

    void titlesOfKindsOutliveTheirRegistry() {
        auto registry = std::make_unique<Registry>();
        const Registry kinds = registry->kindsOnly();
        registry->addKinds({{u"Later"_s, u"Added later"_s}});
        registry.reset();
        QCOMPARE(kinds.titleOfKind(u"Later"_s), u"Added later"_s);
        QCOMPARE(kinds.titleOfKind(u"Other"_s), u"Other"_s);
        QVERIFY(kinds.changeFromJson({{u"kind"_s, u"Later"_s}}).error().code == ErrorCode::Corrupt);
    }
};

SAMSA_TEST(OperationTest)
#include "operation_test.moc"
