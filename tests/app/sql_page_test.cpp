// The SQL page in the real window. tests/compatibility/clients/python/sql_check.py checks the answers themselves.
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "ui/messages/cell_text.h"
#include "ui/shell/palette.h"
#include "ui/sql/result_chart.h"
#include "ui/sql/sql_words.h"
#include "ui/widgets/table_view.h"
#include <QClipboard>
#include <QMenu>
#include <QPushButton>
#include <QTimer>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

class SqlPageTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;

    static QString openPage(Rig& rig) {
        const QString key = rig.startCluster(u"shop"_s);
        rig.openWindow();
        rig.createTopic(key, u"orders"_s, 1,
                        "a\t{\"total\":10,\"email\":\"one@example.org\"}\nb\t{\"total\":-2.5}\nc\t{\"total\":9}\n");
        UNTIL(rig.services().masks(key)->isLoaded());
        rig.main().go({key, u"sql"_s, {}, {}});
        return key;
    }
    static ui::widgets::CodeEditor* editor(Rig& rig) { return rig.find<ui::widgets::CodeEditor>(u"Query"_s); }
    static void run(Rig& rig, const QString& sql) {
        editor(rig)->setText(sql);
        rig.trigger(u"sql.run"_s);
    }
    static ui::widgets::TableView* table(Rig& rig) { return rig.find<ui::widgets::TableView>(u"Result"_s); }
    /// Opens the menu of the current cell by keyboard, and chooses an entry.
    static void chooseForCell(QAbstractScrollArea* grid, const QString& entry) {
        bool found = false;
        QTimer::singleShot(0, grid, [&] {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            for (auto* action : menu->actions())
                if (action->text() == entry && !std::exchange(found, true))
                    action->trigger();
            menu->close();
        });
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
        QApplication::sendEvent(grid->viewport(), &event);
        REQUIRE(found);
    }
    static QStringList shownRow(Rig& rig, int row) {
        const auto* rows = table(rig)->model();
        QStringList cells;
        for (int column = 0; column < rows->columnCount(); ++column)
            cells.append(rows->index(row, column).data().toString());
        return cells;
    }
    /// The value of a field in the inspector, or nothing.
    static QString inspected(Rig& rig, const QString& field) {
        const auto* tree = rig.all<QTreeWidget>(u"Fields"_s).value(0);
        const auto* item = tree != nullptr ? tree->findItems(field, Qt::MatchRecursive).value(0) : nullptr;
        return item != nullptr ? item->text(1) : QString();
    }
    static QString offered(const QString& sql) {
        const auto offers = ui::sql::completions(sql, static_cast<int>(sql.size()), {u"order"_s, u"shop.orders"_s},
                                                 {u"total"_s, u"unit price"_s});
        return offers.isEmpty() ? QString()
                                : QString(sql).replace(offers[0].edit.from, offers[0].edit.length, offers[0].edit.text);
    }

private slots:
    void namesAreCompletedAsTheQueryNeedsThem() {
        QCOMPARE(offered(u"SELECT * FROM sh"_s), u"SELECT * FROM \"shop.orders\""_s);
        QCOMPARE(offered(u"FROM a JOIN or"_s), u"FROM a JOIN \"order\""_s);
        QCOMPARE(offered(u"FROM latest('sh"_s), u"FROM latest('shop.orders'"_s);
        QCOMPARE(offered(u"SELECT o.un"_s), u"SELECT o.\"unit price\""_s);
        QCOMPARE(offered(u"WHERE a = 'to"_s), QString());
        QCOMPARE(ui::sql::parametersIn(u"SELECT :a, '14:00', \":b\" -- :c\n, :a, :d"_s), (QStringList{u"a"_s, u"d"_s}));
    }

    void decimalsLineUpAndKeepEveryDigit() {
        const auto written = [](const QStringList& all) {
            ui::messages::NumberColumn column;
            for (const auto& each : all)
                column.measure(each);
            QStringList texts;
            for (const auto& each : all)
                texts.append(column.text(each));
            return texts.join(u'|');
        };
        QCOMPARE(written({u"1960004"_s, u"-1029595.1"_s, u"0.25"_s}), u"1,960,004.00|-1,029,595.10|0.25"_s);
        QCOMPARE(written({u"2027"_s, u"18446744073709551615"_s}), u"2027|18446744073709551615"_s);
        QCOMPARE(written({u"1"_s, u"0.123456"_s, u"1e+30"_s, u"01067"_s}), u"1       |0.123456|1e+30|01067"_s);
    }

    void cellsAreWordedButExportedAsTheyAre() {
        Rig::attempt([](Rig& rig) {
            openPage(rig);
            run(rig, u"SELECT timestamp, total, email FROM orders ORDER BY offset"_s);
            const QStringList exported = table(rig)->textOf(ui::widgets::TableView::Format::Csv, false).split(u'\n');
            const qint64 sent = exported[3].section(u',', 0, 0).toLongLong();
            QCOMPARE(exported[3].trimmed(), u"%1,9,"_s.arg(sent));
            REQUIRE(shownRow(rig, 2)[0].contains(models::format::clock(sent, false)));
            QCOMPARE(shownRow(rig, 2).sliced(1), (QStringList{u"9.00"_s, u"NULL"_s}));

            table(rig)->selectRow(1);
            UNTIL(inspected(rig, u"total"_s) == u"-2.5" && rig.text().contains(u"orders, partition 0, offset 1,"));
            run(rig, u"SELECT sum(total) FROM orders"_s);
            table(rig)->selectRow(0);
            REQUIRE(rig.all<QWidget>(u"Selected message"_s).isEmpty() && !rig.action(u"sql.open"_s)->isEnabled());
        });
    }

    void aResultOffersOnlyTheButtonsThatApply() {
        Rig::attempt([](Rig& rig) {
            const auto offers = [&rig](const QString& button) { return !rig.all<QWidget>(button).isEmpty(); };
            openPage(rig);
            UNTIL(rig.text().contains(u"Query your topics"));
            REQUIRE(!offers(u"Export…"_s) && !offers(u"Chart"_s) && !offers(u"Send all again…"_s));
            run(rig, u"SELECT sum(total) FROM orders"_s);
            UNTIL(offers(u"Export…"_s));
            REQUIRE(!offers(u"Send all again…"_s));
        });
    }

    void aColumnThatIsPastedIntoAParameterIsAList() {
        Rig::attempt([](Rig& rig) {
            openPage(rig);
            editor(rig)->setText(u"SELECT sum(total) FROM orders WHERE key IN :keys"_s);
            const auto paste = [&rig](const QString& text) {
                QGuiApplication::clipboard()->setText(text);
                QTest::keySequence(rig.find<QLineEdit>(u":keys"_s), QKeySequence::Paste);
            };
            paste(u"a\tpaid\nc\tnew\n"_s);
            UNTIL(rig.text().contains(u"several columns"));
            paste(u"a\r\nc\r\nz\r\n"_s);
            rig.trigger(u"sql.run"_s);
            UNTIL(shownRow(rig, 0) == QStringList{u"19"_s});

            const auto place = rig.main().page()->location();
            rig.main().go({place.cluster, u"sql"_s, {}, {{u"sql"_s, u"SELECT 1"_s}}});
            rig.main().go(place);
            UNTIL(rig.find<QLineEdit>(u":keys"_s)->accessibleDescription() == u"3 pasted: a, c, z");
        });
    }

    void theTreeHasTypedFieldsAndInsertsTheirNames() {
        Rig::attempt([](Rig& rig) {
            rig.createTopic(openPage(rig), u"shop.prices"_s, 1, "a\t{\"unit price\":3}\n");
            auto* tree = rig.find<QTreeWidget>(u"Topics and their fields"_s);
            const auto choose = [tree](const QString& name) {
                UNTIL(!tree->findItems(name, Qt::MatchRecursive).isEmpty());
                tree->setCurrentItem(tree->findItems(name, Qt::MatchRecursive).first());
                QTest::keyClick(tree, Qt::Key_Return);
            };
            choose(u"shop.prices"_s);
            QCOMPARE(editor(rig)->text(), u"SELECT * FROM \"shop.prices\" LIMIT 100"_s);
            REQUIRE(editor(rig)->find(u"*"_s, QTextDocument::FindBackward));
            choose(u"unit price"_s);
            QCOMPARE(tree->currentItem()->data(0, Qt::AccessibleDescriptionRole).toString(), u"integer"_s);
            REQUIRE(tree->findItems(u"total"_s, Qt::MatchRecursive).isEmpty()); // Nobody has asked for orders.
            rig.trigger(u"sql.run"_s);
            QCOMPARE(shownRow(rig, 0), QStringList{u"3"_s});
            rig.type(u"Topic or field"_s, u"total"_s);
            UNTIL(!tree->findItems(u"total"_s, Qt::MatchRecursive).isEmpty());
        });
    }

    void aResultIsSortedSummedAndLeadsToItsMessage() {
        Rig::attempt([](Rig& rig) {
            openPage(rig);
            editor(rig)->setText(u"SELECT partition, offset, total FROM orders WHERE total < :most"_s);
            rig.type(u":most"_s, u"100"_s);
            rig.trigger(u"sql.run"_s);
            table(rig)->sortByColumn(2, Qt::AscendingOrder);
            QCOMPARE(table(rig)->textOf(ui::widgets::TableView::Format::Csv, false).simplified(),
                     u"partition,offset,total 0,1,-2.5 0,2,9 0,0,10"_s);
            table(rig)->selectAll();
            QCOMPARE(rig.main().page()->status().last(), u"sum of total: 16.5"_s);
            table(rig)->selectRow(0);
            rig.trigger(u"sql.open"_s);
            UNTIL(rig.main().place().kind == u"messages" && rig.text().contains(u"Partition 0, offset 1,"));
        });
    }

    void countsAndSumsGetTheirOwnAxes() {
        models::PlainTable rows;
        for (const auto& amounts : {QList{12, 90'000, 30}, QList{7, -41'000, 9}}) {
            rows.rows.emplace_back();
            for (const int amount : amounts)
                rows.rows.last().cells.append(models::idCell(amount));
        }
        QCOMPARE(ui::sql::ResultChart::groupByScale(rows, {0, 1, 2}), (QList<QList<qsizetype>>{{0, 2}, {1}}));
    }

    void aResultIsFilteredChartedAndReplayedWithoutDuplicates() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            rig.createTopic(key, u"again"_s, 1);
            rig.kcat(key, {u"-P"_s, u"-K\t"_s, u"-t"_s, u"orders"_s}, "d\t{\"total\":10}\n");
            run(rig, u"SELECT partition, offset, total FROM orders"_s);
            table(rig)->setCurrentIndex(table(rig)->model()->index(2, 2));
            rig.trigger(u"sql.chart"_s);
            auto* chart = rig.find<ui::sql::ResultChart>(u"Chart of the result"_s);
            const QImage before = chart->grab().toImage();
            chooseForCell(table(rig), u"Leave out total = 9.00"_s);
            UNTIL(table(rig)->shownCount() == 3 && rig.text().contains(u"3 rows with total ≠ 9.00"));
            UNTIL(chart->grab().toImage() != before);

            rig.trigger(u"sql.replay"_s);
            UNTIL(rig.text().contains(u"3 messages of a query"));
            rig.type(u"Leave out duplicates by"_s, u"value.total"_s);
            rig.type(u"To topic"_s, u"again"_s);
            UNTIL(rig.text().contains(u"1 duplicate by value.total will be left out"));
            UNTIL(rig.action(u"copy.apply"_s)->isEnabled());
            rig.trigger(u"copy.apply"_s);
            UNTIL(rig.kcat(key, {u"-Ceq"_s, u"-t"_s, u"again"_s, u"-f"_s, u"%k"_s}) == "ab");
        });
    }

    void examplesAndThePaletteLeadToAnAnswer() {
        Rig::attempt([](Rig& rig) {
            openPage(rig);
            for (const auto& [question, sql] : ui::sql::exampleQueries({u"orders"_s})) {
                run(rig, sql);
                table(rig);
            }
            rig.main().go(rig.main().palette().itemsFor(u"O-4711"_s, u"sql"_s).first().location);
            UNTIL(rig.text().contains(u"Searched 1 topic at"));
        });
    }

    void theListOfMessagesSumsAndFiltersFromACell() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            rig.main().go({key, u"messages"_s, u"orders"_s, {}});
            UNTIL(rig.list()->window()->rowCount() == 3);
            emit rig.list()->fieldColumnToggled({u"value"_s, u"total"_s});
            rig.list()->selectAll();
            UNTIL(rig.main().page()->status().contains(u"sum of total: 16.5"));
            rig.list()->chooseRow(1);
            REQUIRE(!rig.main().page()->status().join(u' ').contains(u"sum"));
            rig.list()->setCurrentColumn(ui::messages::MessageView::kFirstFieldColumn);
            UNTIL(rig.list()->cellText(1, ui::messages::MessageView::kFirstFieldColumn) == u"-2.5");
            chooseForCell(rig.list(), u"Show only total = -2.5"_s);
            UNTIL(rig.main().place().view.value(u"where"_s) == u"value.total == -2.5");
        });
    }

    void aTraceMarksItsStepsAndOffersOtherIds() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            rig.createTopic(key, u"paid"_s, 1,
                            "o-7\t{\"paymentId\":\"p-123\"}\no-7\t{\"paymentId\":\"p-123\"}\no-77\t{}\n");
            rig.createTopic(key, u"paid.DLT"_s, 1, "x\t{\"order\":\"o-7\"}\n");
            REQUIRE(tests::samsa(u"group reset billing --topic paid --to-offset 1 -c shop --yes"_s.split(u' ')).code ==
                    0);
            const auto* session = rig.services().session(key);
            UNTIL(session->groups() && session->groups()->find(u"billing"_s) &&
                  !session->groups()->groups.first().partitions.isEmpty());
            rig.main().go({key, u"trace"_s, {}, {{u"text"_s, u"o-7"_s}, {u"do"_s, u"run"_s}}});
            const auto* steps = rig.find<ui::widgets::TableView>(u"Timeline"_s);
            QStringList told;
            for (const auto& line :
                 steps->textOf(ui::widgets::TableView::Format::Tsv, false).split(u'\n', Qt::SkipEmptyParts).sliced(1))
                told.append(line.section(u'\t', 2, 7).replace(u'\t', u'|'));
            QCOMPARE(told, (QStringList{u"paid|paid|0|0|billing|key"_s, u"Duplicate|paid|0|1||key"_s,
                                        u"Dead letter|paid.DLT|0|0||value.order"_s,
                                        u"Not yet read by billing|paid|0|1||"_s}));
            UNTIL(rig.text().contains(u"Became a dead letter in paid.DLT.") &&
                  rig.text().contains(u"artition 0, offset 0"));
            const auto buttons = rig.main().page()->findChildren<QPushButton*>();
            (*std::ranges::find(buttons, u"paymentId p-123"_s, &QPushButton::text))->click();
            UNTIL(rig.find<ui::widgets::TableView>(u"Timeline"_s)->shownCount() == 3);
        });
    }

    void aTraceKnowsWhatWasSentBack() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            rig.createTopic(key, u"orders.DLT"_s, 1);
            rig.kcat(key,
                     u"-P -K\t -t orders.DLT -H __connect.errors.topic=orders -H __connect.errors.partition=0 "
                     "-H __connect.errors.offset=2 -H __connect.errors.connector.name=billing"_s.split(u' '),
                     "c\t{\"total\":9}\n");
            const QString since = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
            REQUIRE(tests::samsa(u"replay -c shop -t orders.DLT --to-original"_s.split(u' ')).code == 0);
            rig.main().go({key, u"trace"_s, {}, {{u"text"_s, u"c"_s}, {u"do"_s, u"run"_s}}});
            UNTIL(rig.text().contains(u"Failed in billing, sent again "));
            const auto rows = tests::CountingUser(rig.desk()).rows("Timeline");
            REQUIRE(rows.size() == 3 && rows.last().contains(u"|Sent again|orders|0|3|"));
            UNTIL(rig.text().contains(u"artition 0, offset 3"));

            // The copy has kept the timestamp of its dead letter, but it was written after this time.
            rig.main().go({key, u"trace"_s, {}, {{u"text"_s, u"c"_s}, {u"since"_s, since}, {u"do"_s, u"run"_s}}});
            UNTIL(rig.text().contains(u"Sent again to orders "));
        });
    }

    void aProfileCountsValuesAndLeadsToThem() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            rig.createTopic(key, u"visits"_s, 1,
                            QByteArray("a\t{\"from\":\"DE\"}\n").repeated(3) + "b\t{\"from\":\"FR\"}\nc\t{}\n");
            rig.main().go({key, u"profile"_s, u"visits"_s, {{u"field"_s, u"value.from"_s}}});
            auto* values = rig.find<ui::widgets::TableView>(u"Most frequent values"_s);
            QCOMPARE(values->textOf(ui::widgets::TableView::Format::Csv, false).simplified(),
                     u"Value,Count DE,3 FR,1"_s);
            REQUIRE(rig.text().contains(u"All committed messages were read: 5"));
            const QStringList fields = tests::CountingUser(rig.desk()).rows("Fields");
            REQUIRE(fields.last().startsWith(u"value.from|text|") && fields.filter(u"value|object"_s).isEmpty());
            emit values->rowActivated(u"\"DE\""_s);
            UNTIL(rig.main().place().kind == u"messages" && rig.list()->window()->rowCount() == 3);

            const auto sample = tests::samsa(u"topic profile visits --sample 2 -c shop --json"_s.split(u' ')).json();
            QCOMPARE(sample[u"certainty"_s][u"fields"][u"certainty"].toString(), u"at-least"_s);
            QCOMPARE(sample[u"fields"_s][2][u"nullShare"].toDouble(), 0.5);

            // Each ID comes three times, and there are more of them than a field keeps.
            QByteArray lines;
            for (int i = 0; i < 3 * 2001; ++i)
                lines += "k\t{\"id\":" + QByteArray::number(i % 2001) + ",\"n\":" + (i > 0 ? "1" : "\"1\"") + "}\n";
            rig.createTopic(key, u"many"_s, 1, lines);
            const auto profile = [](const QString& options) {
                return tests::samsa((u"topic profile many -c shop --json "_s + options).split(u' ')).json();
            };
            QCOMPARE(profile(u"--field value.id"_s)[u"values"_s][0][u"count"][u"value"].toInt(), 3);
            QCOMPARE(profile(u"--field value.n"_s)[u"values"_s][1][u"value"].toString(), u"\"1\""_s);
        });
    }

    void mistakesLimitsAndStopsAreShown() {
        Rig::attempt([](Rig& rig) {
            openPage(rig);
            run(rig, u"SELECT NULL AS a, 'NULL' AS b"_s);
            QCOMPARE(table(rig)->textOf(ui::widgets::TableView::Format::Csv, false).simplified(), u"a,b ,NULL"_s);
            run(rig, u"SELECT 'ä', totl FROM orders"_s);
            UNTIL(editor(rig)->problems().size() == 1);
            QCOMPARE(editor(rig)->text().mid(editor(rig)->problems()[0].from, editor(rig)->problems()[0].length),
                     u"totl"_s);
            REQUIRE(rig.text().contains(u"Perhaps you mean total."));
            const QString endless =
                u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT %1 FROM n"_s;
            run(rig, endless.arg(u"i"));
            UNTIL(rig.text().contains(u"more rows than"));
            REQUIRE(!rig.main().page()->certainty().isExact());
            run(rig, endless.arg(u"max(i)"));
            rig.trigger(u"sql.stop"_s);
            UNTIL(rig.text().contains(u"was stopped"));
        });
    }

    void aNewMaskRemovesTheRowsAndKeepsTheQueryOffTheDisk() {
        Rig::attempt([](Rig& rig) {
            const QString key = openPage(rig);
            const QString sql = u"SELECT email FROM orders WHERE email = 'one@example.org'"_s;
            run(rig, sql);
            UNTIL(table(rig)->shownCount() == 1);
            table(rig)->selectRow(0);
            UNTIL(inspected(rig, u"email"_s).contains(u"one@example.org"));
            REQUIRE(tests::samsa(u"mask add orders value.email -c shop --yes"_s.split(u' ')).code == 0);
            UNTIL(rig.text().contains(u"The rows were removed"));
            REQUIRE(inspected(rig, u"email"_s).isEmpty());
            run(rig, u"SELECT total FROM orders"_s);
            table(rig)->selectRow(0);
            UNTIL(!inspected(rig, u"email"_s).isEmpty());
            REQUIRE(!inspected(rig, u"email"_s).contains(u"one@"));
            run(rig, sql);
            UNTIL(table(rig)->shownCount() == 0);
            rig.restart();
            QFile saved(rig.path(u"window.json"_s));
            REQUIRE(saved.open(QIODevice::ReadOnly) && !saved.readAll().contains("one@example"));
        });
    }
};

SAMSA_TEST(SqlPageTest)
#include "sql_page_test.moc"
