// The list, the panel and their actions, on a stand-in worker. Kafka is down throughout.
#include "tests/support/fake_connect.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connect/connect_window.h"
#include "tests/ui/walk/faults.h"
#include "tests/ui/walk/in_german.h"
#include "tests/ui/walk/long_english.h"
#include "ui/connect/page_specs.h"
#include "ui/widgets/fields.h"

using namespace Qt::StringLiterals;
using tests::ConnectWindow;
using tests::FakeConnect;

class ConnectorsPageTest : public QObject {
    Q_OBJECT
    tests::RefusingPort m_kafka;

    static void showTab(ConnectWindow& window, int index) {
        EVENTUALLY(window.named<ui::widgets::SegmentedChoice>(u"Details of the connector"_s));
        auto* tabs = window.named<ui::widgets::SegmentedChoice>(u"Details of the connector"_s);
        tabs->setCurrent(index);
        emit tabs->chosen(index);
    }
    static QString sidebarCount(ConnectWindow& window) {
        return ui::connect::pageSpecs(*window.services).first().count(window.key).text;
    }

    /// Kafka refuses connections here, and the banner says so once the session has noticed.
    static QString bannerAboutWorkers(ConnectWindow& window) {
        const QString outage =
            u"The states may be old, because Kafka does not answer. Kafka Connect keeps them there."_s;
        return window.main().page()->banner().text.remove(outage).trimmed();
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void troubleComesFirstAndARestartRepairsIt() {
        FakeConnect worker;
        worker.addSink(u"archive"_s, u"orders"_s);
        worker.addSink(u"search"_s, u"orders"_s);
        worker.failTask(u"search"_s, 0, FakeConnect::jsonTrace());
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        EVENTUALLY(window.rows() == 2);
        QCOMPARE(window.cell(0, 0), u"search"_s);
        QCOMPARE(window.cell(0, 1), u"Failed"_s); // The worker calls it RUNNING.
        QCOMPARE(sidebarCount(window), u"1 failed"_s);
        EVENTUALLY(window.shows(u"Why task 0 failed"_s) && window.shows(u"oops"_s));
        QCOMPARE(window.main().page()->link().name, u"search"_s);
        QCOMPARE(window.main().page()->header().pills.value(0).place, window.main().page()->link());

        STEP(window.click(u"Stack trace"_s));
        QVERIFY(window.named<ui::widgets::CodeEditor>(u"Stack trace"_s)->text().contains(u"Caused by"));
        STEP(window.click(u"Close"_s));
        STEP(window.click(u"Restart failed tasks"_s));
        STEP(window.approve());
        QCOMPARE(worker.failedTasks(u"search"_s), 0);
        EVENTUALLY(sidebarCount(window) == u"2");
        EVENTUALLY(!window.action("connectors.restartFailed")->isEnabled());
        QCOMPARE(window.main().actions().problems(), QStringList());
    }

    void aBulkActionTakesTheFilteredRowsThatItFits() {
        FakeConnect worker;
        for (const auto& name : {u"eu-a"_s, u"eu-b"_s, u"eu-c"_s, u"us-a"_s})
            worker.addSink(name, u"orders"_s);
        worker.setState(u"eu-c"_s, u"STOPPED"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        window.go({}, {{u"filter"_s, u"eu-"_s}});
        EVENTUALLY(window.rows() == 3);
        window.table()->selectAll();
        QVERIFY(!window.action("connectors.edit")->isEnabled());
        STEP(window.click(u"Pause"_s));
        STEP(window.approve());
        QStringList states;
        for (const auto& name : worker.names())
            states.append(worker.state(name));
        QCOMPARE(states.join(u' '), u"PAUSED PAUSED STOPPED RUNNING"_s);

        STEP(window.run("connectors.delete"));
        STEP(window.approve());
        QCOMPARE(worker.names(), QStringList{u"us-a"_s});
    }

    void sixHundredConnectorsTakeOneRequest() {
        FakeConnect worker;
        worker.addMany(600);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        EVENTUALLY(window.rows() == 600);
        QCOMPARE(window.cell(11, 1) + window.cell(12, 1), u"FailedRunning"_s);
        EVENTUALLY(window.table()->currentKey() == u"main/connector-0048");
        for (int i = 0; i < 100; ++i)
            QTest::keyClick(window.table(), Qt::Key_Down);
        // Only the connector that was selected at first may have been asked about.
        const auto single = worker.requests().filter(u"/connectors/"_s);
        QCOMPARE(single.filter(u"connector-0048"_s), single);
    }

    void aWorkerInTroubleKeepsItsRowsAndSaysTheirAge_data() {
        QTest::addColumn<int>("trouble");
        QTest::addColumn<QString>("words");
        QTest::newRow("unreachable") << static_cast<int>(FakeConnect::Trouble::Unreachable) << u"is unreachable"_s;
        QTest::newRow("rebalancing") << static_cast<int>(FakeConnect::Trouble::Rebalancing) << u"is rebalancing"_s;
    }
    void aWorkerInTroubleKeepsItsRowsAndSaysTheirAge() {
        QFETCH(int, trouble);
        QFETCH(QString, words);
        FakeConnect worker;
        worker.addSink(u"archive"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        EVENTUALLY(window.cell(0, 1) == u"Running");
        worker.setTrouble(static_cast<FakeConnect::Trouble>(trouble));
        STEP(window.run("connectors.again"));
        EVENTUALLY(window.main().page()->banner().text.contains(words));
        QVERIFY(window.main().page()->banner().text.endsWith(u" ago."));
        QCOMPARE(window.cell(0, 1), u"Was running"_s);
        QCOMPARE(sidebarCount(window), QString());
        worker.setTrouble(FakeConnect::Trouble::None);
        STEP(window.run("connectors.again"));
        EVENTUALLY(window.cell(0, 1) == u"Running" && bannerAboutWorkers(window).isEmpty());
    }

    void aSlowWorkerHoldsUpNothingElse() {
        FakeConnect slow;
        FakeConnect quick;
        slow.setTrouble(FakeConnect::Trouble::Slow);
        quick.addSink(u"archive"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"a-slow"_s, slow.url()}, {u"quick"_s, quick.url()}});
        EVENTUALLY(window.rows() == 1);
        QCOMPARE(sidebarCount(window), QString()); // One connector is not known to be all of them.
        STEP(window.click(u"Pause"_s));
        STEP(window.approve());
        QCOMPARE(quick.state(u"archive"_s), u"PAUSED"_s);
        // The first request to the slow worker is still waiting, so nothing above was queued behind it.
        QCOMPARE(bannerAboutWorkers(window), u"Connect a-slow has not answered yet."_s);
    }

    void aCountOfFailuresIsInDoubtUntilEveryWorkerHasAnswered() {
        FakeConnect slow;
        FakeConnect quick;
        slow.setTrouble(FakeConnect::Trouble::Slow);
        quick.addSink(u"archive"_s, u"orders"_s);
        quick.failTask(u"archive"_s, 0, FakeConnect::jsonTrace());
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"a-slow"_s, slow.url()}, {u"quick"_s, quick.url()}});
        EVENTUALLY(sidebarCount(window) == u"1 failed");
        QCOMPARE(ui::connect::pageSpecs(*window.services).first().count(window.key).doubt,
                 u"The true figure may be higher because a Connect cluster has not answered."_s);
    }

    void aLinkSelectsItsConnectorOrSaysThatItIsGone() {
        FakeConnect first;
        FakeConnect second;
        first.addSink(u"same"_s, u"orders"_s);
        second.addSink(u"same"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"eu"_s, first.url()}, {u"us"_s, second.url()}});
        window.go(u"same"_s, {{u"connect"_s, u"us"_s}});
        EVENTUALLY(window.table() && window.table()->currentKey() == u"us/same");
        window.go(u"gone"_s, {{u"connect"_s, u"us"_s}});
        EVENTUALLY(window.shows(u"The connector does not exist"_s));
        QVERIFY(!window.action("connectors.delete")->isEnabled());
    }

    void offsetsAreEditedAndReset() {
        FakeConnect worker;
        worker.addSink(u"archive"_s, u"orders"_s);
        worker.setSinkOffset(u"archive"_s, u"orders"_s, 0, 17);
        worker.addSource(u"lines"_s, u"orders"_s);
        worker.setOffsets(u"lines"_s, {QJsonObject{{u"partition"_s, QJsonObject{{u"filename"_s, u"a"_s}}},
                                                   {u"offset"_s, QJsonObject{{u"position"_s, 120}}}}});
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        STEP(showTab(window, 2));
        EVENTUALLY(window.cell(0, 1, u"Offsets"_s) == u"17");
        STEP(window.click(u"Edit offsets…"_s));
        STEP(window.type(u"Offset"_s, u"-3"_s));
        STEP(window.click(u"Show the plan"_s));
        QVERIFY(window.shows(u"whole numbers"_s));
        STEP(window.type(u"Offset"_s, u"5"_s));
        STEP(window.click(u"Show the plan"_s));
        STEP(window.approve());
        QCOMPARE(worker.sinkOffset(u"archive"_s, u"orders"_s, 0), 5);
        QCOMPARE(worker.state(u"archive"_s), u"RUNNING"_s);

        window.go(u"lines"_s);
        EVENTUALLY(window.cell(0, 1, u"Offsets"_s).contains(u"120"));
        STEP(window.click(u"Edit offsets…"_s));
        auto* text = window.named<ui::widgets::CodeEditor>(u"Offsets as JSON"_s);
        text->setText(text->text().replace(u"120"_s, u"60"_s));
        STEP(window.click(u"Show the plan"_s));
        STEP(window.approve());
        EVENTUALLY(window.cell(0, 1, u"Offsets"_s).contains(u"60"));
        STEP(window.click(u"Reset all…"_s));
        STEP(window.approve());
        QVERIFY(worker.offsets(u"lines"_s).isEmpty());
    }

    void pluginsLeadToTheEditorAndLogLevelsAreSet() {
        FakeConnect worker;
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        EVENTUALLY(window.shows(u"No connectors yet"_s));
        STEP(window.run("connectors.loggers"));
        EVENTUALLY(window.rows(u"Loggers"_s) > 0);
        STEP(window.type(u"Logger"_s, u"io.debezium"_s));
        STEP(window.click(u"Show the plan"_s));
        STEP(window.approve());
        QCOMPARE(worker.logLevel(u"io.debezium"_s), u"DEBUG"_s);

        STEP(window.run("connectors.plugins"));
        EVENTUALLY(window.rows(u"Plugins"_s) > 0);
        window.table(u"Plugins"_s)->setFilterText(u"FileStreamSink"_s);
        window.table(u"Plugins"_s)->selectRow(0);
        STEP(window.click(u"New connector"_s));
        EVENTUALLY(window.line(u"file"_s));
        QVERIFY(window.json()->text().contains(QLatin1String(FakeConnect::kSinkClass)));
    }

    void confluentCloudExplainsWhatItLacks() {
        FakeConnect cloud(FakeConnect::Flavor::ConfluentCloud);
        cloud.addSink(u"archive"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"cloud"_s, cloud.url()}});
        STEP(window.click(u"Pause"_s));
        STEP(window.approve());
        QCOMPARE(cloud.state(u"archive"_s), u"PAUSED"_s);
        for (const char* id : {"connectors.stop", "connectors.loggers"})
            QVERIFY2(window.action(id)->refusal().startsWith(u"Confluent Cloud"), id);
    }

    void aLockedClusterOnlyShowsThePlan() {
        FakeConnect worker;
        worker.addSink(u"archive"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}}, true);
        STEP(window.click(u"Pause"_s));
        EVENTUALLY(window.plan());
        emit window.plan()->approved(); // Its button is disabled, and the pipeline refuses as well.
        EVENTUALLY(!window.services->audit->newest(window.key, 1).result()->isEmpty());
        QCOMPARE(worker.state(u"archive"_s), u"RUNNING"_s);
    }

    void theConnectionDialogAddsAndTestsConnectClusters() {
        FakeConnect open;
        FakeConnect guarded;
        guarded.requireLogin(u"ops"_s, u"right"_s);
        open.addSink(u"archive"_s, u"orders"_s);
        guarded.addSink(u"search"_s, u"orders"_s);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {});
        STEP(window.click(u"Set up Kafka Connect…"_s));
        QVERIFY(!window.line(u"Connect user"_s));
        STEP(window.type(u"Kafka Connect"_s, open.url()));
        STEP(window.click(u"Add a Connect cluster"_s));
        STEP(window.type(u"Kafka Connect 2"_s, guarded.url()));
        QTRY_COMPARE(QApplication::focusWidget(), window.line(u"Kafka Connect 2"_s));
        QTest::keyClick(window.line(u"Kafka Connect 2"_s), Qt::Key_Tab);
        QCOMPARE(window.main().focusWidget()->accessibleName(), u"Connect 2 name"_s);
        STEP(window.type(u"ksqlDB"_s, open.url()));
        STEP(window.click(u"Test"_s));
        EVENTUALLY(window.shows(u"does not answer as ksqlDB does"_s));
        EVENTUALLY(window.shows(u"Version 4.3.1 answers."_s) &&
                   window.shows(u"Check the login for Kafka Connect connect-2"_s));
        window.picture(u"connection"_s);
        STEP(window.type(u"Connect 2 user"_s, u"ops"_s));
        STEP(window.type(u"Connect 2 password"_s, u"right"_s));
        auto* place = window.named<QComboBox>(u"Save passwords"_s);
        place->setCurrentIndex(place->count() - 1);
        STEP(window.click(u"Connect"_s));
        EVENTUALLY(
            window.services->session(window.key)->config().client.secrets.values().join(u' ').contains(u"right"));
        window.go();
        EVENTUALLY(window.rows() == 2);
    }

    void everyViewFitsItsWindow_data() {
        QTest::addColumn<bool>("isLong");
        QTest::addColumn<QSize>("size");
        QTest::newRow("large") << false << QSize(1440, 900);
        QTest::newRow("small") << true << QSize(1024, 640);
        QTest::newRow("German") << false << QSize(1024, 640);
    }
    void everyViewFitsItsWindow() {
        QFETCH(bool, isLong);
        QFETCH(QSize, size);
        QTranslator english;
        tests::LongEnglish longer(&english);
        if (isLong)
            QCoreApplication::installTranslator(&longer);
        std::optional<tests::InGerman> german;
        if (QTest::currentDataTag() == "German"_L1)
            german.emplace();
        const QString name =
            u"<b>orders</b>-to-the-search-index-of-the-european-warehouse-with-a-long-name"_s.remove(u'/');
        FakeConnect worker;
        worker.addMany(20);
        worker.addSink(name, u"orders.enriched"_s);
        worker.failTask(name, 0, FakeConnect::jsonTrace());
        worker.setSinkOffset(name, u"orders.enriched"_s, 4, 771'204);
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.main().resize(size);
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        QStringList faults;
        const auto look = [&](const QString& what) {
            for (int turn = 0; turn < 5; ++turn) // Each level of layouts takes a turn.
                QCoreApplication::processEvents();
            QWidget* root = window.dialog() ? static_cast<QWidget*>(window.dialog()) : &window.main();
            for (const auto& fault : tests::layoutFaults(root, {name}) + tests::nameFaults(root))
                faults.append(what + u": "_s + fault);
            window.picture(what + u'-' + QLatin1String(QTest::currentDataTag()));
        };
        EVENTUALLY(window.shows(u"oops"_s) && !worker.requests().filter(u"/topics"_s).isEmpty());
        auto* tabs = window.main().page()->findChild<ui::widgets::SegmentedChoice*>();
        for (const int index : {1, 2, 0}) {
            tabs->setCurrent(index);
            emit tabs->chosen(index);
            look(u"panel%1"_s.arg(index));
        }
        for (const char* id : {"connectors.plugins", "connectors.loggers"}) {
            STEP(window.run(id));
            EVENTUALLY(window.dialog()->findChild<ui::widgets::TableView*>()->shownCount() > 0);
            look(QLatin1String(id));
            window.dialog()->dismiss();
        }
        STEP(window.run("connectors.edit"));
        EVENTUALLY(window.main().page()->header().pills.value(0).tone == ui::theme::Tone::Good);
        look(u"editor"_s);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

SAMSA_TEST(ConnectorsPageTest)
#include "connectors_page_test.moc"
