// The lab's pages on a lab with prepared answers: what they show, what they ask, and which actions they start.
#include "models/base/language.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/local_filler.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/ui/lab/fake_lab.h"
#include "ui/lab/checkup_page.h"
#include "ui/lab/cluster_map.h"
#include "ui/lab/experiments_page.h"
#include "ui/lab/fault_dialog.h"
#include "ui/lab/list_pages.h"
#include "ui/lab/metadata_log_page.h"
#include "ui/lab/page_specs.h"
#include "ui/lab/scripts_page.h"
#include "ui/lab/traffic_page.h"
#include "ui/shell/cluster_notice.h"
#include "ui/theme/style.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/table_view.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace ui::lab;
using models::lab::LabAction;
using tests::FakeLab;
using ui::widgets::TableView;

static void loadPageTranslations() {
    Q_INIT_RESOURCE(samsa_translations);
}

class LabPagesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<models::workbench::Services> m_services;
    std::unique_ptr<tests::FakePageContext> m_context;
    std::unique_ptr<QWidget> m_window;
    std::shared_ptr<FakeLab> m_fake;
    LabTools m_tools;
    LabPage* m_page = nullptr;
    QList<LabAction> m_actions;

    void showCluster(int brokers, bool up = true, const QString& engine = u"samsa"_s) {
        models::localcluster::LocalCluster cluster;
        cluster.name = u"dev"_s;
        cluster.engine = engine;
        cluster.up = up;
        for (int id = 1; id <= brokers; ++id) {
            cluster.nodes.append(models::localcluster::LocalNode());
            cluster.nodes.last().id = id;
            cluster.nodes.last().state = models::localcluster::NodeState::Running;
        }
        models::localcluster::LocalFiller::show(m_services->local, cluster);
    }
    void settle() {
        m_page->poll();
        for (int round = 0; round < 3; ++round) {
            QTRY_VERIFY_WITH_TIMEOUT(!m_tools.lab->isBusy(), 60'000);
            QCoreApplication::processEvents();
        }
    }
    template <class T, class... Kind>
    T* open(const std::shared_ptr<FakeLab>& fake, const QString& name = {}, const Kind&... kind) {
        m_fake = fake;
        m_tools.lab->setCaller(FakeLab::callerOf(fake));
        auto* page = new T(kind..., *m_context, m_tools, m_window.get());
        m_page = page;
        m_window->layout()->addWidget(page);
        page->open({u"local:dev"_s, u"page"_s, name, {}});
        m_window->show();
        settle();
        return page;
    }
    template <class T = QWidget>
    T* named(const QString& name) const {
        for (auto* widget : m_window->findChildren<T*>())
            if (widget->isVisible() && widget->accessibleName() == name)
                return widget;
        return nullptr;
    }
    [[nodiscard]] bool says(const QString& text) const {
        return std::ranges::any_of(m_window->findChildren<QWidget*>(), [&text](const QWidget* widget) {
            const auto* label = qobject_cast<const QLabel*>(widget);
            return widget->isVisible() && (label != nullptr ? label->text() : widget->accessibleName()).contains(text);
        });
    }
    void press(const QString& name) {
        auto* button = named<QAbstractButton>(name);
        QVERIFY2(button && button->isEnabled(), qPrintable(name));
        button->click();
        settle();
    }
    /// What the table shows, and what an export of it says.
    static std::pair<QString, QString> shownAndExported(const TableView* table) {
        const auto cells = [rows = table->model()] {
            QStringList all;
            for (int row = 0; row < rows->rowCount(); ++row)
                for (int column = 0; column < rows->columnCount(); ++column)
                    all.append(rows->index(row, column).data().toString());
            return all.join(u'|');
        };
        const QString shown = cells();
        const models::language::InEnglish english;
        return {shown, cells()};
    }
    [[nodiscard]] bool started(LabAction::Kind kind, const QString& words) {
        const auto action = m_actions.isEmpty() ? LabAction() : m_actions.takeFirst();
        if (action.words.join(u' ') != words)
            qWarning() << "the words were" << action.words;
        return action.kind == kind && action.cluster == u"dev" && action.words.join(u' ') == words;
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("SAMSA_HOME", m_home->path().toLocal8Bit());
        m_services = std::make_unique<models::workbench::Services>();
        showCluster(3, false);
        auto* session = m_services->session(u"local:dev"_s);
        models::session::SessionFiller::setState(*session, models::session::SessionState::Connecting);
        showCluster(3);
        m_tools = {session, m_services->changes(session->key()), labOf(*m_services, session), &m_services->local};
        m_tools.makeBytesView = [](QWidget* parent) {
            return BytesView{new QWidget(parent), [](const QByteArray&) {}, [](qsizetype, qsizetype) {}};
        };
        m_tools.intercept = [this](const LabAction& action) { m_actions.append(action); };
        m_actions.clear();
        m_context = std::make_unique<tests::FakePageContext>();
        m_window = std::make_unique<QWidget>();
        new QVBoxLayout(m_window.get());
        m_window->resize(1240, 800);
    }
    void cleanup() {
        QCOMPARE(m_context->registry.problems(), QStringList());
        m_window.reset();
        m_services.reset();
    }

    void saysWhyItShowsNothing() {
        open<ExperimentsPage>(FakeLab::failing());
        QVERIFY(says(u"The lab of dev does not answer"_s));
        showCluster(3, false);
        QVERIFY(says(u"dev is stopped"_s));
        QVERIFY(!m_context->registry.find(u"experiments.snapshot"_s)->isEnabled());
        showCluster(3, true, u"apache"_s);
        QVERIFY(says(u"runs Apache Kafka"_s));
    }

    void aHiddenPagePollsNothing() {
        open<TrafficPage>(FakeLab::untouched())->hide();
        const auto fresh = FakeLab::untouched();
        m_tools.lab->setCaller(FakeLab::callerOf(fresh));
        m_page->open({u"local:dev"_s, u"page"_s, u"other"_s, {}});
        settle();
        QVERIFY(fresh->calls(u"traffic"_s).isEmpty() && fresh->calls(u"clients"_s).isEmpty());
        m_page->show();
        settle();
        QCOMPARE(fresh->calls(u"traffic"_s).value(0)[u"client"].toString(), u"other"_s);
    }

    void gapsAndOldAnswersAreMarked() {
        const auto fake = FakeLab::busy(2, u"checkout"_s);
        fake->setText(u"checkup"_s, u"{'dropped': 7, 'unheard': [2]}"_s);
        open<ExperimentsPage>(fake);
        QVERIFY(says(u"Broker 2 did not answer. 7 observation"_s));
        fake->set(u"faults"_s, models::fail(models::ErrorCode::TimedOut, {}, u"late"_s));
        m_tools.lab->refresh(LabPage::Part::Faults);
        settle();
        QList<ui::shell::Pill> pills{{u"fine"_s, ui::theme::Tone::Good}};
        ui::shell::qualify(pills, m_page->certainty(), false);
        QVERIFY(pills.first().text.startsWith(u"not updated since") && pills.last().tone != ui::theme::Tone::Good);
        QVERIFY(says(u"Cut broker 3 from 1 and 2"_s) && says(u"Out of date"_s));
    }

    void buttonsStartTheirActions() {
        open<ExperimentsPage>(FakeLab::busy(2, u"checkout"_s));
        QVERIFY(!says(u"Try the lab"_s));
        press(u"Heal fault 2"_s);
        QVERIFY(started(LabAction::Kind::Heal, u"2"_s));
        press(u"Rewind to before-cut"_s);
        QVERIFY(started(LabAction::Kind::Rewind, u"before-cut"_s));
        press(u"Advance the clock by 8 days"_s);
        QVERIFY(started(LabAction::Kind::Advance, u"8d"_s));
        press(u"Take snapshot"_s);
        QTest::keyClicks(named<QLineEdit>(u"Tag"_s), u"x"_s);
        const QString tag = named<QLineEdit>(u"Tag"_s)->text();
        QTest::keyClick(named<QLineEdit>(u"Tag"_s), Qt::Key_Return);
        QVERIFY(started(LabAction::Kind::Snapshot, tag));
    }

    void theMapFitsAnyCluster() {
        for (const int clients : {0, 1, 50}) {
            open<CheckupPage>(FakeLab::busy(clients, u"zebra"_s), {}, u"kind%1"_s.arg(clients));
            m_tools.lab->refresh(LabPage::Part::Faults);
            settle();
            for (int brokers = 1; brokers <= 9; ++brokers) {
                showCluster(brokers);
                const auto& known = m_tools.lab->content();
                const QRect room(0, 0, 490, 232);
                const auto items = layOutMap(
                    {m_services->local.cluster(u"dev"_s)->nodes, nullptr, known.clients, known.faults, {}, true, 0},
                    room.size(), ui::theme::of(nullptr));
                QRegion taken;
                qsizetype represented = 0;
                for (const auto& item : items) {
                    QVERIFY(item.kind == MapItem::Kind::Link || (room.contains(item.box) && item.box.width() >= 40));
                    QVERIFY(!taken.intersects(item.box));
                    taken += item.box;
                    represented += item.clients.size();
                }
                QCOMPARE(represented, clients);
                QCOMPARE(std::ranges::count(items, MapItem::Kind::Broker, &MapItem::kind), brokers);
                // The client with a fault sorts last, and is shown all the same.
                QCOMPARE(std::ranges::count(items, u"Responses lost"_s, &MapItem::label), std::min(clients, 1));
            }
        }
    }

    void aClickOrAKeyOnTheMapAddsAFaultThere() {
        open<ExperimentsPage>(FakeLab::busy(1, u"checkout"_s));
        auto* map = m_page->findChild<ClusterMap*>();
        const auto link = *std::ranges::find(map->items(), u"link 1 2"_s, &MapItem::key);
        QTest::mouseClick(map, Qt::LeftButton, {}, link.path.pointAtPercent(0.5).toPoint());
        settle();
        QTest::keyClicks(named<QLineEdit>(u"Ends after"_s), u"7s"_s);
        settle();
        QCOMPARE(m_fake->calls(u"check-fault"_s).last()[u"words"].toArray().last().toString(), u"7s"_s);
        QTest::keyClick(m_window->findChild<FaultDialog*>(), Qt::Key_Return);
        QVERIFY(started(LabAction::Kind::Fault, u"cut 1 2 --for 7s"_s));
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);

        m_fake->set(u"check-fault"_s, models::fail(models::ErrorCode::Invalid, {}, u"There is no such request"_s));
        for (int i = 0; i < 5; ++i)
            QTest::keyClick(map, Qt::Key_Up);
        QTest::keyClick(map, Qt::Key_Return);
        settle();
        QCOMPARE(m_window->findChild<FaultDialog*>()->words().join(u' '),
                 u"lose-response Produce --client checkout --times 1"_s);
        QVERIFY(says(u"There is no such request"_s));

        auto* dialog = m_window->findChild<FaultDialog*>();
        const auto inputs = [dialog] {
            QStringList names;
            for (const auto* line : dialog->findChildren<QLineEdit*>())
                if (line->isVisible() && !line->isReadOnly())
                    names.append(line->accessibleName());
            return names.join(u", ");
        };
        QCOMPARE(inputs(), u"Request, Client ID, Ends after, Number of hits"_s);
        QVERIFY(says(u"as slow and strict as Kafka"_s));
        for (auto* button : dialog->findChildren<QAbstractButton*>())
            if (button->text() == u"More options")
                button->click();
        QVERIFY2(inputs().contains(u"Process") && inputs().contains(u"Chance"), qPrintable(inputs()));
    }

    void theGuideTakesASnapshotBeforeItLosesAResponse() {
        const auto fake = FakeLab::untouched();
        fake->setText(u"clients"_s, u"{'clients': [{'key': 'k', 'name': 'checkout'}]}"_s);
        open<ExperimentsPage>(fake);
        QVERIFY(!named(u"Rewind to before the fault"_s)->isEnabled());
        press(u"Lose a response"_s);
        QVERIFY(started(LabAction::Kind::Snapshot, u"first-experiment"_s));
        QVERIFY(started(LabAction::Kind::Fault, u"lose-response Produce --times 1 --client checkout"_s));
        press(u"Hide"_s);
        QVERIFY(!says(u"Try the lab"_s));
    }

    void theTimelineIsFiltered() {
        open<ExperimentsPage>(FakeLab::busy(1, u"checkout"_s));
        QCOMPARE(named<TableView>(u"Timeline"_s)->shownCount(), 4);
        m_tools.lab->refresh(LabPage::Part::Timeline);
        settle();
        QCOMPARE(m_fake->calls(u"timeline"_s).last()[u"after"].toInt(), 4);
        QTest::keyClick(named(u"Kinds of events"_s), Qt::Key_Right);
        QCOMPARE(named<TableView>(u"Timeline"_s)->shownCount(), 1);
        QCOMPARE(m_page->location().view.value(u"events"_s), u"1"_s);
    }

    void evidenceLeadsToMessagesAndTraffic() {
        open<CheckupPage>(FakeLab::busy(2, u"checkout"_s), {}, u"checkup"_s);
        QVERIFY(says(u"Error: 4 batches from checkout"_s));
        press(u"Show the messages"_s);
        QCOMPARE(m_context->went,
                 (ui::shell::Location{u"local:dev"_s,
                                      u"messages"_s,
                                      u"orders"_s,
                                      {{u"partition"_s, u"4"_s}, {u"where"_s, u"offset == 412 or offset == 418"_s}}}));
        press(u"Show the client's traffic"_s);
        QCOMPARE(m_context->went.name, u"checkout"_s);
        m_page->open({u"local:dev"_s, u"checkup"_s, u"app1"_s, {}});
        QCOMPARE(named<TableView>(u"Check-up"_s)->shownCount(), 1);
    }

    void aStalledGroupKeepsItsCheckFromPassing() {
        const auto fake = FakeLab::untouched();
        fake->setText(u"checkup"_s,
                      u"{'findings': [{'rule': 'stuck', 'level': 'passed', 'title': 'No group is stuck'}]}"_s);
        open<CheckupPage>(fake, {}, u"checkup"_s);
        QVERIFY(says(u"No group is stuck"_s));
        m_tools.lab->setStalledGroups({u"accounting"_s});
        QVERIFY(says(u"a stalled group: accounting"_s) && !says(u"No group is stuck"_s));
        m_tools.lab->setStalledGroups({});
        QVERIFY(says(u"No group is stuck"_s));
    }

    void aScriptIsOpenedCheckedAndRun() {
        auto* page = open<ScriptsPage>(FakeLab::untouched());
        QFile file(m_home->filePath(u"a.faults"_s));
        const std::u16string text = u"\uFEFFat 1s kill 2\r\nat 2s kil 3\r\n";
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(reinterpret_cast<const char*>(text.data()), static_cast<qint64>(text.size()) * 2);
        file.close();
        m_fake->set(u"check-script"_s, models::fail(models::ErrorCode::Invalid, {}, u"line 2: there is no verb kil"_s));
        page->openFile(file.fileName());
        auto* editor = page->findChild<ui::widgets::CodeEditor*>();
        QTRY_COMPARE_WITH_TIMEOUT(editor->problems().size(), 1, 60'000);
        QCOMPARE(editor->text().mid(editor->problems()[0].from, editor->problems()[0].length), u"at 2s kil 3"_s);
        auto* run = m_context->registry.find(u"fault-scripts.run"_s);
        QVERIFY(!run->isEnabled() && page->workInProgress().isEmpty());
        m_fake->setText(u"check-script"_s, u"{'lines': ['Kill broker 2']}"_s);
        editor->replaceText(u"at 1s kill 2"_s);
        settle();
        QCOMPARE(m_context->keptInTab.value(u"fault-scripts.draft"_s).toString(), u"at 1s kill 2"_s);
        named<QLineEdit>(u"Seed"_s)->setText(u"42"_s);
        run->trigger();
        QCOMPARE(m_actions.value(0).script, u"at 1s kill 2"_s);
        QVERIFY(started(LabAction::Kind::Chaos, u"42"_s));
    }

    void aDuplicateLeadsToItsFirstRequest() {
        open<TrafficPage>(FakeLab::busy(1, u"checkout"_s));
        auto* table = named<TableView>(u"Requests"_s);
        QTest::keyClick(named(u"Which requests"_s), Qt::Key_Right);
        QCOMPARE(table->shownCount(), 2);
        table->selectKey(u"3"_s);
        settle();
        QTest::keyClick(named(u"Request: view"_s), Qt::Key_Right);
        QCOMPARE(named<ui::widgets::CodeEditor>(u"Request: JSON"_s)->text().simplified(),
                 u"{ \"acks\": -1, \"topics\": [ { \"name\": \"orders\" } ] }"_s);
        press(u"Show both copies"_s);
        QCOMPARE(m_context->went.name, u"orders"_s);
        press(u"Go to the first request"_s);
        QCOMPARE(table->currentKey(), u"2"_s);
        m_context->registry.find(u"traffic.clear"_s)->trigger();
        const auto asked = m_fake->calls(u"traffic"_s).size();
        QTRY_VERIFY_WITH_TIMEOUT((m_page->poll(), m_fake->calls(u"traffic"_s).size() > asked), 60'000);
        settle();
        QCOMPARE(table->shownCount(), 0);
        QCOMPARE(m_fake->calls(u"traffic"_s).last()[u"after"].toInt(), 3);
        QCOMPARE(m_fake->calls(u"traffic"_s).last()[u"payloads"], QJsonValue(false));
    }

    void theKeyboardStartsAtTheNewestRequest() {
        open<TrafficPage>(FakeLab::busy(1, u"checkout"_s));
        auto* table = named<TableView>(u"Requests"_s);
        QFocusEvent focus(QEvent::FocusIn, Qt::TabFocusReason);
        QCoreApplication::sendEvent(table, &focus);
        QVERIFY(table->selectedKeys().isEmpty());
        QTest::keyClick(table, Qt::Key_Down);
        QCOMPARE(table->currentIndex().row(), 2);
        QCOMPARE(table->selectedKeys().size(), 1);
    }

    void aFullListKeepsItsErrors() {
        const auto fake = FakeLab::untouched();
        QJsonArray exchanges;
        for (int id = 1; id <= TrafficPage::kExchangesMax + 10; ++id)
            exchanges.append(QJsonObject{{u"id"_s, id}, {u"correlationId"_s, id}, {u"isError"_s, id == 2}});
        fake->set(u"traffic"_s, QJsonObject{{u"exchanges"_s, exchanges}});
        open<TrafficPage>(fake);
        auto* table = named<TableView>(u"Requests"_s);
        QTRY_COMPARE_WITH_TIMEOUT(table->shownCount(), TrafficPage::kExchangesMax, 60'000);
        QTest::keyClick(named(u"Which requests"_s), Qt::Key_Right);
        QTRY_COMPARE_WITH_TIMEOUT(table->shownCount(), 1, 60'000);
        QVERIFY(fake->calls(u"exchange"_s).isEmpty());
    }

    void maskingRulesWithholdKeysAndValues() {
        const auto withRule = [] {
            models::masking::Masks masks;
            masks.rules.append(models::masking::Rule());
            return masks;
        };
        auto* masks = new models::masking::ClusterMasks(u"local:dev"_s, u"dev"_s, withRule, nullptr, m_services.get());
        QTRY_VERIFY_WITH_TIMEOUT(masks->isLoaded(), 60'000);
        m_tools.masks = masks;
        open<TrafficPage>(FakeLab::busy(1, u"checkout"_s));
        QVERIFY(!named(u"Capture keys and values"_s)->isEnabled());
        named<TableView>(u"Requests"_s)->selectKey(u"1"_s);
        settle();
        QVERIFY(says(u"is withheld"_s) && named(u"Request: fields"_s) == nullptr);
    }

    void requestsAreShownAndFilteredInGerman() {
        loadPageTranslations();
        const models::language::Translation german(u"de"_s);
        const auto fake = FakeLab::busy(1, u"checkout"_s);
        fake->setText(u"exchange"_s, u"{'request': {'fields': [{'name': 'keys and values', 'note': 'not captured'}, "
                                     "{'name': 'topic_id', 'value': 'AAAB', 'note': 'empty'}]}}"_s);
        auto* page = open<TrafficPage>(fake);
        auto* table = page->findChild<TableView*>();
        table->setFilterText(u"antwort verloren"_s);
        QTRY_COMPARE_WITH_TIMEOUT(table->shownCount(), 1, 60'000);
        const auto [shown, exported] = shownAndExported(table);
        QVERIFY2(shown.contains(u"|orders (Partition 4), 6 Records|Antwort verloren, Störung 2|"), qPrintable(shown));
        QVERIFY2(exported.contains(u"|orders partition 4, 6 records|Response lost, fault 2|"), qPrintable(exported));
        table->selectKey(u"2"_s);
        settle();
        const auto* fields = page->findChild<QTreeWidget*>();
        QCOMPARE(fields->topLevelItemCount(), 2);
        QCOMPARE(fields->topLevelItem(0)->text(0), u"Keys und Werte"_s);
        QCOMPARE(fields->topLevelItem(0)->data(1, Qt::AccessibleTextRole).toString(), u"nicht aufgezeichnet"_s);
        QCOMPARE(fields->topLevelItem(1)->data(1, Qt::AccessibleTextRole).toString(), u"AAAB empty"_s);
        table->setFilterText({});
        QVERIFY(table->selectKey(u"3"_s));
        settle();
        QVERIFY(says(u"aber die Antwort ging verloren. Setzen Sie enable.idempotence=true."_s));
    }

    void theMetadataLogKeepsTheRecordInTheInspector() {
        open<MetadataLogPage>(FakeLab::busy(1, u"checkout"_s));
        QVERIFY(says(u"Latest: Topic orders was created"_s));
        const auto* records = named<ui::widgets::CodeEditor>(u"Records of the event"_s);
        QVERIFY(records && records->text().contains(u"topicId: qFcY62yzTNiQyHmdmz_Dcw"));
    }

    void theMetadataLogFollowsItsNewestEvent() {
        const auto fake = FakeLab::busy(1, u"checkout"_s);
        const auto* table = open<MetadataLogPage>(fake)->findChild<TableView*>();
        fake->setText(u"metadata-log"_s,
                      u"{'records': [{'offset': 8, 'type': 'Control', 'text': 'control: leader change'}]}"_s);
        QTRY_VERIFY_WITH_TIMEOUT((settle(), table->shownCount() > 1), 20'000);
        QTRY_COMPARE(table->currentIndex().row(), 0);
    }

    void theMetadataLogIsShownInGerman() {
        loadPageTranslations();
        const models::language::Translation german(u"de"_s);
        const auto fake = FakeLab::untouched();
        fake->setText(u"metadata-log"_s, u"{'partial': 'The batch at offset 3 is damaged.', 'records': "
                                         "[{'offset': 0, 'type': 'Control', 'text': 'control: snapshot header'}]}"_s);
        auto* page = open<MetadataLogPage>(fake);
        const auto [shown, exported] = shownAndExported(page->findChild<TableView*>());
        QCOMPARE(shown, u"|Control-Record: Snapshot-Anfang|1|0|Control-Record"_s);
        QCOMPARE(exported, u"|control: snapshot header|1|0|Control"_s);
        QCOMPARE(page->certainty().reason, u"Der Batch an Offset 3 ist beschädigt."_s);
    }

    void errorsAreShownInChinese() {
        loadPageTranslations();
        const models::language::Translation chinese(u"zh_CN"_s);
        const auto fake = FakeLab::untouched();
        fake->set(u"faults"_s, models::fail(models::ErrorCode::Refused, {}, u"broker 2 is paused"_s));
        fake->set(u"check-script"_s, models::fail(models::ErrorCode::Invalid, {},
                                                  u"line 2: '' is not a broker; write its ID, such as 2"_s));
        auto* page = open<ScriptsPage>(fake);
        QCOMPARE(m_tools.lab->error(models::lab::LabState::Part::Faults).value().why, u"Broker 2 已暂停"_s);
        const auto problems = page->findChild<ui::widgets::CodeEditor*>()->problems();
        QCOMPARE(problems.size(), 1);
        QCOMPARE(problems[0].headline, u"“”不是 Broker"_s);
        QCOMPARE(problems[0].advice, u"请写出其 ID，例如 2"_s);
    }

    void aBatchLeadsToItsMessages() {
        open<SegmentsPage>(FakeLab::busy(1, u"checkout"_s), u"orders"_s);
        QCOMPARE(m_fake->calls(u"batches"_s).value(0)[u"from"].toInt(), 400);
        auto* batches = named<TableView>(u"Batches"_s);
        QTest::keyClick(batches, Qt::Key_Down);
        QTest::keyClick(batches, Qt::Key_Return);
        QCOMPARE(m_context->went.view.value(u"offset"_s), u"412"_s);
    }
};

SAMSA_TEST(LabPagesTest)
#include "lab_pages_test.moc"
