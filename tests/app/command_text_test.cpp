// The text that the generated commands read and print, with input that a real broker does not produce on demand.
#include "app/commands/completion.h"
#include "app/commands/help.h"
#include "app/commands/plan_text.h"
#include "app/commands/printing.h"
#include "app/commands/syntax.h"
#include "app/commands/table_text.h"
#include "models/changes/batch_change.h"
#include "models/operations/harm.h"
#include "models/workbench/all_operations.h"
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

    /// A plan with three sentences, which leaves its table seven lines.
    static models::operations::Plan planWithRows(int count) {
        models::operations::Plan plan;
        plan.title = u"Change"_s;
        plan.headline = u"It will change."_s;
        plan.undoText = u"Cannot be undone."_s;
        for (int i = 0; i < count; ++i)
            plan.lines.append({u"row-%1"_s.arg(i), u"a"_s, u"b"_s});
        return plan;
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
                 u"Delete\nAssumption: It is empty.\nAffects billing: It is running.\nWarning: It is written to.\n"
                 "Cannot be undone.\n"_s);
    }

    void aBatchNamesItsReadersAndProducersOnce() {
        using Kind = models::operations::Affected::Kind;
        auto plan = planWithRows(0);
        plan.warnings = {u"orders: 1 group reads it: billing"_s, u"orders: It is written to."_s};
        plan.affected = {{Kind::Group, u"billing"_s, u"orders: It is running."_s, true, u"1 group reads it: billing"_s},
                         {Kind::Producers, u"Producers"_s, u"orders: They write."_s, true, u"It is written to."_s}};
        QCOMPARE(app::commands::planText(plan, {}),
                 u"Change\nIt will change.\nAffects billing: orders: It is running.\n"
                 "Warning: orders: It is written to.\nCannot be undone.\n"_s);
    }

    void aShortPlanLeavesOutOnlyWhatIsRoutine() {
        auto plan = planWithRows(1);
        plan.lines.append(models::operations::routine({u"size"_s, {}, u"12 B"_s}));
        plan.consequences = {u"Consumers notice."_s};
        plan.details = {u"A detail."_s};
        plan.command = u"kafka-configs.sh --alter"_s;
        QCOMPARE(app::commands::planText(plan, {.key = {}, .name = u"dev"_s}),
                 u"Change (cluster dev)\nIt will change.\n  row-0  a -> b\nConsumers notice.\nCannot be undone.\n"_s);
        const QString whole = app::commands::planText(plan, {}, true);
        for (const auto& text : {u"12 B"_s, plan.details.first(), plan.command})
            QVERIFY2(whole.contains(text), qPrintable(whole));
    }

    void aPlanNamesAProductionCluster() {
        models::operations::ClusterInfo cluster{.key = {}, .name = u"prod"_s};
        cluster.production = true;
        QVERIFY(app::commands::planText(planWithRows(0), cluster).startsWith(u"Change (production cluster prod)\n"));
    }

    void aLongTableIsCutAndCounted() {
        QVERIFY(app::commands::planText(planWithRows(7), {}).contains(u"row-6"));
        const QString text = app::commands::planText(planWithRows(8), {});
        QCOMPARE(text.count(u'\n'), app::commands::kPlanLinesMax);
        QVERIFY2(text.contains(u"row-5  a -> b\n  and 2 more (--details shows all)\n"), qPrintable(text));
        QVERIFY(app::commands::planText(planWithRows(8), {}, true).contains(u"row-7"));
    }

    void aCutTableKeepsEssentialRowsAndPrefersRemovals() {
        auto plan = planWithRows(20);
        plan.lines[17].after.clear();
        plan.lines[19] = models::operations::essential(plan.lines[19]);
        const QString text = app::commands::planText(plan, {});
        QCOMPARE(text.count(u'\n'), app::commands::kPlanLinesMax);
        for (const auto& row : {u"row-3 "_s, u"row-17 "_s, u"row-19 "_s, u"and 14 more"_s})
            QVERIFY2(text.contains(row), qPrintable(text));
    }

    void aShortPlanHidesNoSentenceThatMatters() {
        using namespace models::operations;
        auto plan = planWithRows(20);
        QStringList expected;
        for (int i = 0; i < 12; ++i) {
            const QString number = QString::number(i);
            plan.harms.append({HarmKind::Expiry, u"Harm %1."_s.arg(number)});
            plan.losses.append(u"Loss %1."_s.arg(number));
            plan.warnings.append(u"Doubt %1."_s.arg(number));
            plan.consequences.append(u"Count %1 is unknown."_s.arg(number));
            plan.affected.append({Affected::Kind::Group, u"harmed-"_s + number, u"It loses."_s, true});
            plan.affected.append({Affected::Kind::Group, u"idle-"_s + number, u"It has no members."_s});
            expected << u"HARM (--allow expiry): Harm %1.\n"_s.arg(number) << u"DATA LOSS: Loss %1.\n"_s.arg(number)
                     << u"Warning: Doubt %1.\n"_s.arg(number) << plan.consequences.last()
                     << u"Affects harmed-%1: It loses.\n"_s.arg(number) << u" idle-%1"_s.arg(number);
        }
        const QString text = app::commands::planText(plan, {});
        for (const auto& each : std::as_const(expected))
            QVERIFY2(text.contains(each), qPrintable(each));
        QVERIFY2(text.contains(u"and 19 more") && text.endsWith(u"Cannot be undone.\n"), qPrintable(text));
    }

    void aHeadlineThatStatesTheLossIsMarkedAsOne() {
        auto plan = planWithRows(0);
        plan.losses = {u"The topic will go."_s};
        plan.headline = u"The topic will go. You can undo this."_s;
        plan.undoText = u"Undo brings it back."_s;
        QCOMPARE(app::commands::planText(plan, {}),
                 u"Change\nDATA LOSS: The topic will go. You can undo this.\nUndo brings it back.\n"_s);
    }

    void aResultNamesItsUndoInTheSameLine() {
        auto plan = planWithRows(0);
        plan.doneText = u"Changed orders"_s;
        plan.target = u"orders"_s;
        const models::operations::ClusterInfo dev{.key = {}, .name = u"dev"_s, .commandOptions = {u"-c"_s, u"dev"_s}};
        QCOMPARE(app::commands::resultText(plan, {12, u"a=1"_s, true}, dev), u"Changed orders: a=1\n"_s);
        plan.undo = models::changes::makeBatch({});
        QCOMPARE(app::commands::resultText(plan, {12, u"a=1"_s, true}, dev),
                 u"Changed orders: a=1 (to undo it: samsa undo 12 -c dev)\n"_s);
        QVERIFY(app::commands::resultText(plan, {12, {}, true, {u"b was left out."_s}}, dev)
                    .startsWith(u"Change: incomplete. b was left out."));
    }

    void theHelpShowsOneWayForEachJob() {
        const auto& registry = models::workbench::allOperations();
        QVERIFY(app::commands::nounHelp(registry, u"topic"_s).contains(u"\n  create "));
        for (const auto& verb : {u"send"_s, u"search"_s, u"query"_s})
            QVERIFY(!app::commands::nounHelp(registry, u"topic"_s).contains(u"\n  %1 "_s.arg(verb)));
        const QString commands = app::commands::commandsHelp(registry);
        QVERIFY(!commands.contains(u"samsa message"));
        for (const auto& operation : registry.operations())
            if (const QString instead = app::commands::listedInstead(operation.id); !instead.isEmpty())
                QVERIFY2(commands.contains(u"\n  samsa %1 "_s.arg(instead)), qPrintable(operation.id));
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
