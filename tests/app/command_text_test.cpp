// The text that the generated commands read and print, with input that a real broker does not produce on demand.
#include "app/commands/completion.h"
#include "app/commands/plan_text.h"
#include "app/commands/printing.h"
#include "app/commands/syntax.h"
#include "app/commands/table_text.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class CommandTextTest : public QObject {
    Q_OBJECT

    static models::operations::Section groups(const QStringList& names) {
        models::operations::Section section{.id = u"groups"_s,
                                            .title = u"Groups"_s,
                                            .table = {{{u"name"_s, u"Name"_s}, {u"lag"_s, u"Lag"_s, true}}},
                                            .emptyText = u"There are no groups."_s};
        for (const auto& name : names)
            section.table.rows.append({name, {{name}, models::idCell(name.size() * 5)}});
        return section;
    }

private slots:
    void columnsAreAligned() {
        QCOMPARE(app::commands::answerText({{groups({u"a"_s, u"注文"_s, u"billing"_s})}, {u"A note."_s}}),
                 u"NAME     LAG\na          5\n注文      10\nbilling   35\n\nA note.\n"_s);
    }

    void headingsBreakOnlyIfThatMakesTheTableFit() {
        auto section = groups({u"a"_s});
        section.table.columns.last().title = u"First offset"_s;
        const auto on = [&section](int columns) {
            return app::commands::answerText({{section}}, app::commands::Screen{columns});
        };
        QCOMPARE(on(18), u"NAME  FIRST OFFSET\na                5\n"_s);
        QCOMPARE(on(17), u"       FIRST\nNAME  OFFSET\na          5\n"_s);
        QCOMPARE(on(11), on(18));
    }

    void aPlanListsWhoIsAffectedAndWhatItAssumes() {
        using Kind = models::operations::Affected::Kind;
        models::operations::Plan plan;
        plan.title = u"Delete"_s;
        plan.warnings = {u"It is written to."_s};
        plan.affected = {{Kind::Group, u"billing"_s, u"It is running."_s},
                         {Kind::Producers, u"Producers"_s, u"They write."_s, true, plan.warnings.first()}};
        plan.assumptions = {{u"key"_s, u"value"_s, u"It is empty."_s, {}}};
        plan.undoText = u"Cannot be undone."_s;
        QVERIFY(!app::commands::planText(plan, {}).contains(u"It is empty."));
        QCOMPARE(app::commands::planText(plan, {}, true),
                 u"Delete\n\nWho is affected:\n  billing  It is running.\n\nThis plan assumes:\n  It is empty.\n\n"
                 "Warning: It is written to.\n\nCannot be undone.\n"_s);
    }

    void oneHugeCellDoesNotPadTheOthers() {
        const QString text = app::commands::answerText({{groups({QString(10'000, u'x'), u"a"_s, u"b"_s})}});
        QVERIFY(text.contains(QString(10'000, u'x')) && text.size() < 10'100);
    }

    void anIncompleteListNeverClaimsToBeEmpty() {
        auto section = groups({});
        QCOMPARE(app::commands::answerText({{section}}), u"There are no groups.\n"_s);
        section.certainty = models::Certainty::atLeast(u"broker 2 does not answer"_s);
        QCOMPARE(app::commands::answerText({{section}}),
                 u"Nothing was seen.\nThis may be incomplete: broker 2 does not answer.\n"_s);
    }

    void aBrokerCannotControlTheTerminal() {
        const QString hostile = u"a\x1b[2J\r\u009b\u202e\x7f"_s;
        auto record = groups({hostile});
        record.isRecord = true;
        record.certainty = models::Certainty::unknown(hostile);
        models::operations::Plan plan;
        plan.title = plan.undoText = hostile;
        plan.headline = hostile + u'.';
        plan.affected = {{{}, hostile, hostile}};
        plan.lines = {{hostile, hostile, u"new"_s, hostile}};
        plan.warnings = plan.losses = plan.consequences = plan.details = {hostile};
        const QJsonObject json{{hostile, hostile}};
        for (const auto& text :
             {app::commands::answerText({{groups({hostile}), record}, {hostile}}),
              app::commands::planText(plan, {u"key"_s, hostile}, true), app::commands::jsonText(json)})
            for (const QChar character : text)
                QVERIFY2(character == u'\n' || character.isPrint(), qPrintable(text));
        QCOMPARE(QJsonDocument::fromJson(app::commands::jsonText(json).toUtf8()).object(), json);
    }

    void aPlanPrintsEachSentenceOnce() {
        models::operations::Plan plan;
        plan.headline = u"The topic will go."_s;
        plan.affected = {{{}, u"billing"_s, u"It is running."_s, true}};
        plan.details = {u"Keep a copy (--keep-copy)."_s};
        for (const QStringList& losses : {QStringList(), QStringList{plan.headline}}) {
            plan.losses = losses;
            for (const auto& text : {app::commands::planText(plan, {}, true), app::commands::jsonText(toJson(plan))})
                QVERIFY2(text.contains(plan.headline) && text.contains(u"It is running.") &&
                             text.contains(plan.details.first()),
                         qPrintable(text));
            QCOMPARE(app::commands::planText(plan, {}).count(plan.headline), 1);
            QVERIFY(!app::commands::planText(plan, {}).contains(plan.details.first()));
        }
    }

    void valuesArriveAsTheyWereTyped() {
        app::commands::Syntax syntax{u"topic send"_s};
        syntax.addParameter({.name = u"topics"_s, .positional = true, .repeated = true});
        syntax.addParameter({.name = u"value"_s});
        syntax.addClusterOptions();
        const auto parsed = parse(syntax, {"[a,b]", "-1", "--value", "-\xff=", "-cdev", "", "--", "--value"});
        QCOMPARE(parsed.problem, QString());
        QCOMPARE(parsed.own.texts(u"topics"_s), (QStringList{u"[a,b]"_s, u"-1"_s, QString(), u"--value"_s}));
        QCOMPARE(parsed.own.bytes(u"value"_s), "-\xff=");
        QCOMPARE(parsed.address().name, u"dev");
    }

    void aCompletedNameStaysText() {
        const QByteArray rest = " $(echo x) `y` \\ \"q\" 'z' *;!~#\xc3\xa9";
        for (const QByteArray quote : {"", "'", "\""}) {
            const QByteArray start = "printf %s " + quote + 'a';
            const QByteArray line = start + continuation(app::commands::splitLine(start), rest) + quote;
            QCOMPARE(tests::run(u"bash"_s, {u"-c"_s, QString::fromUtf8(line)}).out, 'a' + rest);
            QCOMPARE(app::commands::splitLine(line).words.last(), 'a' + rest);
        }
    }
};

SAMSA_TEST(CommandTextTest)
#include "command_text_test.moc"
