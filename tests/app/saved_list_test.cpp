// The Saved list in the real window and on the command line. kcat says what has arrived.
#include "models/replay/selection.h"
#include "models/saved/item_file.h"
#include "models/saved/item_store.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "ui/compose/part_editor.h"
#include "ui/shell/saved_places.h"
#include "ui/shell/tab.h"

#include <QListWidget>

using namespace Qt::StringLiterals;

class SavedListTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;

    static QString openShop(Rig& rig) {
        const QString key = rig.startCluster(u"shop"_s);
        rig.openWindow();
        rig.createTopic(key, u"orders"_s, 1, "A-1\t{\"n\":1}\nA-2\t{\"n\":2}\n007\t{\"n\":3}\n12\t{\"n\":4}\n");
        rig.createTopic(key, u"copies"_s, 1);
        UNTIL(rig.services().masks(key)->isLoaded());
        rig.main().go({key, u"topics"_s, {}, {}});
        return key;
    }
    static void restart(Rig& rig) {
        rig.restart();
        rig.main().resize(1440, 900); // It was fitted to the small screen of the test.
    }
    static void put(Rig& rig, const QString& key, const QString& yaml) {
        REQUIRE(putItem(*rig.services().database, key, models::saved::fromYaml(yaml).value()).has_value());
    }
    static QStringList sidebarRows(Rig& rig) {
        QStringList rows;
        for (const auto* list : rig.main().findChildren<QListView*>())
            for (int row = 0; list->accessibleName() == u"Pages and topics" && row < list->model()->rowCount(); ++row)
                rows.append(list->model()->index(row, 0).data().toString());
        return rows.contains(u"Saved") ? rows.mid(rows.indexOf(u"Saved") + 1) : QStringList();
    }
    static void press(Rig& rig, const QString& text) {
        tests::waitUntil(text, [&]() -> QPushButton* {
            auto* button = rig.desk().dialog() != nullptr ? tests::Desk::button(rig.desk().dialog(), text) : nullptr;
            return button != nullptr && button->isEnabled() ? button : nullptr;
        })->click();
    }
    static void startSaving(Rig& rig) {
        rig.main().activateWindow();
        UNTIL(rig.main().isActiveWindow());
        QTest::keyClick(&rig.main(), Qt::Key_S, Qt::ControlModifier);
        UNTIL(rig.desk().dialog());
    }
    static void saveAs(Rig& rig, const QString& name) {
        rig.type(u"Name"_s, name);
        press(rig, u"Save"_s);
        UNTIL(sidebarRows(rig).contains(name));
    }
    static QByteArray contentOf(Rig& rig, const QString& key, const QString& topic) {
        return rig.kcat(key, {u"-Cqe"_s, u"-t"_s, topic, u"-f"_s, u"%k=%s "_s}).trimmed();
    }
    static tests::Outcome runItem(const QString& name, const QString& options, const QString& cluster = u"shop"_s) {
        return tests::samsa(QStringList{u"saved"_s, u"run"_s, u"-c"_s, cluster, name} +
                            options.split(u' ', Qt::SkipEmptyParts));
    }

private slots:
    void aQueryIsSavedAndAsksForItsValueTomorrow() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            rig.main().go({key, u"sql"_s, {}, {{u"sql"_s, u"SELECT n FROM orders WHERE key = 'A-1'"_s}}});
            startSaving(rig);
            rig.choose(u"Ask each time for"_s, u"A value instead"_s);
            saveAs(rig, u"One order"_s);
            rig.main().go({key, u"topics"_s, {}, {}});
            restart(rig);
            UNTIL(sidebarRows(rig) == QStringList{u"One order"_s});
            QCOMPARE(rig.main().palette().itemsFor(u"one order"_s, {}).first().text, u"One order"_s);
            rig.connectTo(key);
            UNTIL(rig.services().masks(key)->isLoaded());
            tests::CountingUser(rig.desk()).open(u"One order"_s);
            UNTIL(rig.desk().dialog());
            rig.type(u"id"_s, u"A-2"_s);
            press(rig, u"Run"_s);
            UNTIL(rig.find<ui::widgets::TableView>(u"Result"_s)->model()->index(0, 0).data() == u"2"_s);
            QCOMPARE(runItem(u"One order"_s, u"--value id=007 --json"_s).out, "{\"n\":3}\n");
            QCOMPARE(runItem(u"One order"_s, u"--value id=12 --json"_s).out, "{\"n\":4}\n");
            QCOMPARE(runItem(u"One order"_s, u"--value id=1.2e1 --json"_s).out, "");
            REQUIRE(runItem(u"One ordr"_s, u"--format csv"_s).err.contains("this cluster has: One order"));
            QCOMPARE(runItem(u"One order"_s, u"--value id='OR'1'='1 --json"_s).out, "");
            REQUIRE(runItem(u"One order"_s, {}).err.contains("--value id="));

            rig.main().go({key, ui::shell::kSaved, u"One order"_s, {{u"do"_s, u"rename"_s}}});
            rig.type(u"Name"_s, u"Order"_s);
            press(rig, u"Rename"_s);
            UNTIL(sidebarRows(rig) == QStringList{u"Order"_s});
            rig.main().go({key, ui::shell::kSaved, u"Order"_s, {{u"do"_s, u"delete"_s}}});
            press(rig, u"Delete"_s);
            UNTIL(sidebarRows(rig).isEmpty());
        });
    }

    void searchesOfAnEarlierVersionJoinAListThatStaysShort() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            QVariantMap searches;
            for (int number = 10; number < 40; ++number)
                searches.insert(u"Search %1"_s.arg(number),
                                QVariantMap{{u"topic"_s, u"orders"_s}, {u"text"_s, u"A-2"_s}});
            const ui::shell::Location messages{key, u"messages"_s, {}, {}};
            rig.main().setState(messages, u"search.saved"_s, searches);
            restart(rig);
            UNTIL(rig.main().state(messages, u"search.saved"_s).toMap().isEmpty() && sidebarRows(rig).size() == 5);
            tests::CountingUser(rig.desk()).open(u"Saved"_s);
            UNTIL(rig.desk().dialog());
            QCOMPARE(rig.find<QListWidget>(u"Saved"_s)->count(), 30);
            rig.type(u"Filter"_s, u"10"_s);
            press(rig, u"Open"_s);
            UNTIL(rig.main().place().view.value(u"text"_s) == u"A-2" && sidebarRows(rig).contains(u"Search 10"));
            QCOMPARE(runItem(u"Search 10"_s, u"--count"_s).out, "1\n");
            put(rig, key, u"{kind: search, name: any, topics: orders, asks: [id], text: '${id}'}"_s);
            QCOMPARE(runItem(u"any"_s, u"--count --value id=a-"_s).out, "2\n");
            QCOMPARE(runItem(u"any"_s, u"--count --value=id=a-1\n007"_s).out, "2\n");
        });
    }

    void aSetGrowsAndIsSentOnlyAfterItsPlan() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            rig.main().go({key, ui::shell::kSaved, {}, {{u"topic"_s, u"orders"_s}, {u"offsets"_s, u"0:0-1"_s}}});
            UNTIL(rig.desk().dialog());
            rig.choose(u"Ask each time for"_s, u"A value instead of “A-1”"_s);
            saveAs(rig, u"Smoke"_s);
            rig.main().go({key, u"send"_s, u"copies"_s, {}});
            rig.find<ui::compose::PartEditor>(u"Value"_s)->replaceText(u"first"_s);
            startSaving(rig);
            rig.choose(u"Save to"_s, u"The end of"_s);
            press(rig, u"Save"_s);
            UNTIL(rig.main().currentTab()->workInProgress().isEmpty() && !rig.desk().dialog());
            rig.find<ui::compose::PartEditor>(u"Value"_s)->replaceText(u"last"_s);
            startSaving(rig);
            press(rig, u"Save"_s); // It replaces the message that it came from.
            UNTIL(!rig.desk().dialog());

            const QByteArray before = contentOf(rig, key, u"orders"_s);
            tests::CountingUser(rig.desk()).open(u"Smoke"_s);
            UNTIL(rig.desk().dialog());
            rig.type(u"id"_s, u"B-9"_s);
            press(rig, u"Send…"_s);
            UNTIL(qobject_cast<ui::widgets::PlanDialog*>(rig.desk().dialog()));
            QCOMPARE(contentOf(rig, key, u"orders"_s), before);
            press(rig, u"Send 3 messages"_s);
            UNTIL(contentOf(rig, key, u"copies"_s) == "=last");
            QCOMPARE(contentOf(rig, key, u"orders"_s), QByteArray(before + " B-9={\"n\":1} A-2={\"n\":2}"));
            QCOMPARE(runItem(u"Smoke"_s, u"--value id=C"_s).code, 3);
            QCOMPARE(runItem(u"Smoke"_s, u"--value id=C --yes"_s).code, 0);
            QCOMPARE(contentOf(rig, key, u"copies"_s), "=last =last");

            REQUIRE(tests::samsa(u"mask add orders value.n -c shop --yes"_s.split(u' ')).code == 0);
            UNTIL(rig.services().masks(key)->current().appliesTo(u"orders"_s));
            rig.main().go({key, ui::shell::kSaved, {}, {{u"topic"_s, u"orders"_s}, {u"offsets"_s, u"0:0"_s}}});
            UNTIL(rig.text().contains(u"cannot be saved as a set"));
        });
    }

    void aRepairOfASelectionNeverMeansTheWholeTopic() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            const auto sendAgain = [&](qint64 offset) {
                const QString name = rig.services().selections.put({u"orders"_s, u"1"_s, {{0, offset, offset + 1}}, 1});
                rig.main().goInNewTab({key, u"copy"_s, u"orders"_s, {{u"selection"_s, name}}});
            };
            sendAgain(0);
            rig.type(u"To topic"_s, u"copies"_s);
            tests::Desk::button(rig.main().page(), u"Add a change"_s)->click();
            rig.type(u"Path"_s, u"value.n"_s);
            rig.type(u"New value"_s, u"9"_s);
            startSaving(rig);
            saveAs(rig, u"Nine"_s);

            rig.main().goInNewTab({key, u"topics"_s, {}, {}});
            rig.main().go({key, ui::shell::kSaved, u"Nine"_s, {}});
            UNTIL(rig.main().place().kind == u"copy" && rig.action(u"copy.apply"_s)->refusal().contains(u"selection"));
            sendAgain(1);
            rig.main().go({key, ui::shell::kSaved, u"Nine"_s, {}});
            UNTIL(rig.find<QLineEdit>(u"New value"_s)->text() == u"9" && rig.action(u"copy.apply"_s)->isEnabled());
            QCOMPARE(contentOf(rig, key, u"copies"_s), "");

            REQUIRE(runItem(u"Nine"_s, u"--yes"_s).err.contains("--offsets"));
            QCOMPARE(runItem(u"Nine"_s, u"--offsets 0:1 --yes"_s).code, 0);
            QCOMPARE(contentOf(rig, key, u"copies"_s), "A-2={\"n\":9}");
        });
    }

    void aSavedRepairOfDeadLettersOpensItsPlan() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            rig.createTopic(key, u"copies.DLT"_s, 1);
            rig.kcat(key, u"-P -t copies.DLT -k D -H kafka_dlt-original-topic=copies"_s.split(u' '), "{\"n\":-1}\n");
            put(rig, key,
                u"{kind: repair, name: Fix, topics: copies.DLT, to-original: true, chosen: true, "
                "edits: [{set: value.n, text: '1'}]}"_s);
            rig.main().go({key, ui::shell::kSaved, u"Fix"_s, {}});
            UNTIL(rig.text().contains(u"value.n = 1"));
            startSaving(rig);
            saveAs(rig, u"Fix again"_s);
            QCOMPARE(runItem(u"Fix again"_s, u"--yes"_s).code, 2);
            QCOMPARE(contentOf(rig, key, u"copies"_s), "");
            QCOMPARE(runItem(u"Fix again"_s, u"--open --yes"_s).code, 0);
            QCOMPARE(contentOf(rig, key, u"copies"_s), "D={\"n\":1}");
        });
    }

    void quittingSaysWhereUnsavedWorkIs() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            REQUIRE(tests::samsa(u"mask add orders value.n -c shop --yes"_s.split(u' ')).code == 0);
            UNTIL(rig.services().masks(key)->current().appliesTo(u"orders"_s));
            rig.main().goInNewTab({key, u"sql"_s, {}, {{u"sql"_s, u"SELECT 'mine'"_s}}});
            auto* tab = rig.main().currentTab();
            REQUIRE(tab->visit({key, u"topics"_s, {}, {}}, false));
            REQUIRE(!rig.main().close() && rig.text().contains(u"To see it, go back in the tab"));
            press(rig, u"Keep Samsa open"_s);
            tab->step(-1);
            QCOMPARE(tab->location().view.value(u"sql"_s), u"SELECT 'mine'"_s);
            rig.main().closeTab(tab);
            press(rig, u"Close tab"_s);
        });
    }

    void anUnsavedQueryOnAMaskedClusterIsNotDroppedUnasked() {
        Rig::attempt([](Rig& rig) {
            const QString key = openShop(rig);
            REQUIRE(tests::samsa(u"mask add orders value.n -c shop --yes"_s.split(u' ')).code == 0);
            UNTIL(rig.services().masks(key)->current().appliesTo(u"orders"_s));
            rig.main().goInNewTab({key, u"sql"_s, {}, {{u"sql"_s, u"SELECT 'mine'"_s}}});
            auto* tab = rig.main().currentTab();
            REQUIRE(!rig.main().close() && rig.text().contains(u"has a query that is not saved"));
            press(rig, u"Keep Samsa open"_s);
            rig.main().closeTab(tab);
            press(rig, u"Keep it open"_s);

            put(rig, key, u"{kind: query, name: Other, sql: SELECT 2}"_s);
            rig.main().go({key, ui::shell::kSaved, u"Other"_s, {}});
            UNTIL(rig.main().currentTab() != tab && rig.main().currentTab()->workInProgress().isEmpty());
            rig.main().closeTab(rig.main().currentTab());
            REQUIRE(!rig.desk().dialog());
            rig.main().showTab(tab);
            QCOMPARE(tab->location().view.value(u"sql"_s), u"SELECT 'mine'"_s);
            startSaving(rig);
            saveAs(rig, u"Mine"_s);
            rig.main().closeTab(tab);
            REQUIRE(!rig.desk().dialog() && !rig.main().tabs().contains(tab));
        });
    }
};

SAMSA_TEST(SavedListTest)
#include "saved_list_test.moc"
