// The Schemas page on a local cluster with its registry: a user adds a field, and learns which consumers a change
// breaks.
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "ui/widgets/code_editor.h"

using namespace Qt::StringLiterals;

class SchemasWindowTest : public QObject {
    Q_OBJECT
private slots:
    void aChangeNamesTheConsumersThatItMayBreak() {
        tests::WorkspaceRig::attempt([](tests::WorkspaceRig& rig) {
            const QString cluster = rig.startCluster(u"dev"_s);
            const auto run = [](const QString& command) {
                const auto outcome = tests::samsa(command.split(u' '));
                if (outcome.code != 0)
                    throw tests::Stuck{command + u": "_s + QString::fromUtf8(outcome.err)};
                return outcome;
            };
            run(u"cluster up dev --registry"_s);
            run(u"schema add orders-value -c dev --yes --text {`type`:`record`,`name`:`Order`,`fields`:[{`name`:"
                "`channel`,`type`:{`type`:`enum`,`name`:`Channel`,`symbols`:[`WEB`,`SHOP`]}}]}"_s.replace(u'`', u'"'));
            rig.openWindow();
            rig.createTopic(cluster, u"orders"_s, 1, QByteArray("a\t\0\0\0\0\1\2\nb\tplain\n", 17));
            run(u"group reset billing --topic orders --to-earliest -c dev --yes"_s);

            tests::CountingUser user(rig.desk());
            rig.main().go({cluster, u"schemas"_s, {}, {}});
            user.row("Fields", u"channel.*WEB, SHOP"_s);
            // The only field is required and has no default.
            QVERIFY(rig.find<ui::widgets::TableView>(u"Fields"_s)->isColumnHidden(2));
            QVERIFY(rig.find<ui::widgets::TableView>(u"Fields"_s)->isColumnHidden(4)); // Every field is in version 1.
            user.row("Versions", u"First version.*50"_s);
            user.row("Used by", u"billing.*Reads orders"_s);

            user.press(u"New version…"_s);
            UNTIL(rig.find<QLineEdit>(u"Name of the new field"_s)->hasFocus());
            user.enter("Name of the new field", u"note"_s);
            user.row("Changes", u"added.note.*ignore it.get its default, null"_s);
            user.read(u"Version 1 can read every message written with version 2"_s);
            QVERIFY(!user.text().contains(u"may break"));
            auto* editor = rig.find<ui::widgets::CodeEditor>(u"Schema"_s);
            editor->replaceText(editor->text().replace(u"\"SHOP\""_s, u"\"SHOP\", \"APP\""_s));
            user.row("Changes", u"channel.*fail on APP"_s);
            user.read(u"may break 1 consumer group.*\n.*billing"_s);
            user.press(u"Show the plan"_s);
            user.read(u"Version 1 cannot read some messages written with version 2"_s);
            user.read(u"may break consumer groups that read orders: billing"_s);
            user.confirm();

            user.row("Fields", u"note.*added in 2"_s);
            user.read(u"From version 1 to 2"_s);
            QCOMPARE(rig.main().page()->location().view.value(u"right"_s), u"2"_s);
            const QJsonObject answer = run(u"schema diff orders-value -c dev --json"_s).json();
            QCOMPARE(answer[u"changes"_s][0][u"oldOutcome"_s].toString(), u"fails"_s);
            run(u"schema set-compatibility FULL --subject orders-value -c dev --yes"_s);
            // The page notices other clients' changes.
            user.read(u"^Full$"_s);
            UNTIL(!user.text().contains(u"does not check this direction"));
            user.press(u"Find messages with APP"_s);
            QCOMPARE(rig.main().place().name, u"orders"_s);
            QCOMPARE(rig.main().place().view.value(u"where"_s), u"value.channel == \"APP\""_s);
        });
    }
};

SAMSA_TEST(SchemasWindowTest)
#include "schemas_window_test.moc"
