// The page on made-up snapshots, with a stand-in for Connect.
#include "models/connect/connect_client.h"
#include "models/flow/flow_feed.h"
#include "models/problems/problem_log.h"
#include "tests/models/flow/made_up_cluster.h"
#include "tests/support/fake_connect.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/operation_rig.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "ui/flow/flow_page.h"
#include "ui/flow/map_view.h"
#include "ui/flow/wording.h"
#include "ui/theme/style.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/table_view.h"

#include <QBoxLayout>
#include <QLabel>
#include <QTest>

using namespace Qt::StringLiterals;

class FlowPageTest : public QObject {
    Q_OBJECT
    using FlowPage = ui::flow::FlowPage;

    /// The order of the members is that in which they depend on each other.
    struct Stage {
        tests::FakeConnect worker;
        tests::OperationRig rig;
        models::changes::ChangeService changes{rig.target(), rig.audit.get()};
        models::session::ClusterSession session{{.key = u"c"_s, .name = u"staging"_s, .client = {}}};
        tests::FakePageContext context;
        QString shownConnector;
        QWidget window;
    };
    std::unique_ptr<Stage> m_stage;
    FlowPage* m_page = nullptr;

    static tests::MadeUpCluster shop() {
        tests::MadeUpCluster cluster;
        cluster.addTopic(u"shop.orders"_s, 100, 420);
        cluster.addTopic(u"shop.payments"_s, 100, 380);
        cluster.addGroup(u"billing"_s, {u"shop.orders"_s, u"shop.payments"_s}, 3);
        cluster.addFallingGroup(u"warehouse"_s, u"shop.orders"_s);
        return cluster;
    }
    void fill(const tests::MadeUpCluster& cluster) {
        models::session::SessionFiller::setState(m_stage->session, models::session::SessionState::Connected);
        models::session::SessionFiller::show(m_stage->session, {}, cluster.topics, cluster.groups, 1);
        m_stage->session.problems()->clear();
        for (const auto& problem : cluster.problems)
            m_stage->session.problems()->report(problem, QDateTime::currentMSecsSinceEpoch());
        emit models::flow::FlowFeed::of(&m_stage->session, &m_stage->changes)->changed();
    }
    void open(FlowPage::Mode mode = FlowPage::Mode::Map, const QString& name = {},
              const QMap<QString, QString>& view = {}) {
        const auto details = [this](QWidget* parent) {
            return ui::flow::ConnectorDetails{
                new QWidget(parent), [this](const QString&, const QString& shown) { m_stage->shownConnector = shown; },
                [](const std::function<void()>&) {}};
        };
        m_page = new FlowPage(mode, m_stage->context, &m_stage->session, &m_stage->changes, details, &m_stage->window);
        m_stage->window.layout()->addWidget(m_page);
        m_page->open({u"c"_s, FlowPage::kindOf(mode), name, view});
        m_stage->window.show();
        m_page->show();
    }
    void addConnect() {
        m_stage->rig.cluster.config.set(u"connect.main.url"_s, m_stage->worker.url());
        models::connect::provideBackends(*m_stage->rig.backends, m_stage->rig.cluster.config);
    }
    [[nodiscard]] ui::flow::MapView* map() const { return m_page->findChild<ui::flow::MapView*>(); }
    [[nodiscard]] bool shows(const QString& id) const { return map()->scene().graph.indexOf(id) >= 0; }
    [[nodiscard]] QString selected() const { return m_page->location().view.value(u"select"_s); }
    [[nodiscard]] QPoint centerOf(const QString& id) const {
        return map()->rectOf(map()->scene().graph.indexOf(id)).center().toPoint();
    }
    [[nodiscard]] bool says(const QString& text) const {
        return std::ranges::any_of(m_page->findChildren<QLabel*>(), [&text](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    [[nodiscard]] QString pills() const {
        QStringList texts;
        for (const auto& pill : m_page->header().pills)
            texts << pill.text;
        return texts.join(u'|');
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        m_stage = std::make_unique<Stage>();
        m_stage->rig.connected = false; // Only Connect is asked.
        new QVBoxLayout(&m_stage->window);
        m_stage->window.resize(1240, 800);
    }
    void cleanup() {
        QCOMPARE(m_stage->context.registry.problems(), QStringList());
        m_stage.reset();
    }

    void saysWhyItShowsNothing() {
        models::session::SessionFiller::setState(m_stage->session, models::session::SessionState::Connecting);
        open();
        QVERIFY(says(u"Loading the flow"_s));
        QVERIFY(!m_stage->context.registry.find(u"flow.export"_s)->isEnabled());
        fill({});
        QVERIFY(says(u"No topics yet"_s));
        auto cluster = shop();
        cluster.groups.groups.removeLast();
        fill(cluster);
        m_page->open({u"c"_s, u"flow"_s, u"gone"_s, {}});
        QVERIFY(says(u"Nothing matches"_s));
        m_page->open({u"c"_s, u"flow"_s, {}, {{u"only"_s, u"problems"_s}}});
        QVERIFY(says(u"No problems found"_s) && !says(u"so far"_s));
        cluster.groups.completeness = models::Certainty::atLeast(u"broker 2 has not listed its groups"_s);
        fill(cluster);
        QVERIFY(says(u"Not everything could be checked"_s) && says(u"broker 2 has not listed"_s));
    }

    void followsEdgesByKeyboardAndOpensTheSelection() {
        fill(shop());
        open();
        QCOMPARE(pills(), u"warehouse: falling behind"_s);
        QTest::mouseClick(map()->viewport(), Qt::LeftButton, {}, centerOf(u"group:warehouse"_s));
        QCOMPARE(selected(), u"group:warehouse"_s);
        QTest::keyClick(map(), Qt::Key_Left);
        QCOMPARE(selected(), u"topic:shop.orders"_s);
        QVERIFY(map()->accessibleDescription().contains(u"Read by billing, warehouse"));
        const QString table =
            m_page->findChild<ui::widgets::TableView*>()->textOf(ui::widgets::TableView::Format::Tsv, false);
        QVERIFY2(table.contains(u"group billing is assigned") && !table.contains(u"/s"), qPrintable(table));
        QTest::keyClick(map(), Qt::Key_Return);
        QCOMPARE(m_stage->context.went.toText(), u"samsa:c/messages/shop.orders"_s);
        QTest::keyClick(map(), Qt::Key_Left);
        QCOMPARE(selected(), u"unknown:shop.orders"_s);
        QVERIFY(!m_stage->context.registry.find(u"flow.open"_s)->isEnabled());
        QTest::keyClick(map(), Qt::Key_Escape);
        QCOMPARE(selected(), QString());
    }

    void staysStillWhileFiguresAndStatesChange() {
        fill(shop());
        open();
        const auto before = map()->scene().layout;
        auto cluster = shop();
        cluster.topics.topics[0].messagesPerSecond = 0;
        cluster.topics.topics[1].offline = 1;
        cluster.groups.groups[0].lag = 123'456'789;
        fill(cluster);
        QVERIFY(pills().contains(u"shop.payments has offline partitions"));
        QVERIFY(map()->scene().layout == before);
    }

    void keepsFilterAndSelectionBetweenMapAndList() {
        fill(shop());
        open();
        auto* search = m_page->findChild<ui::widgets::SearchField*>();
        QTest::keyClicks(search, u"ware"_s);
        QTest::keyClick(search, Qt::Key_Return);
        QCOMPARE(m_page->location().toText(), u"samsa:c/flow?find=ware&select=group%3Awarehouse"_s);
        QVERIFY(shows(u"topic:shop.orders"_s) && !shows(u"group:billing"_s));
        m_page->hide();
        open(FlowPage::Mode::List);
        QCOMPARE(m_page->location().toText(), u"samsa:c/flow-list?find=ware&select=group%3Awarehouse"_s);
        for (const auto* table : m_page->findChildren<ui::widgets::TableView*>())
            QCOMPARE(table->shownCount(), table->currentKey() == u"group:warehouse" ? 2 : 1);
    }

    void doesNotWaitForConnectAndNamesItWhenItFails() {
        m_stage->worker.addSink(u"search"_s, u"shop.orders"_s);
        m_stage->worker.failTask(u"search"_s, 0, tests::FakeConnect::jsonTrace());
        addConnect();
        fill(shop());
        open(FlowPage::Mode::Map, {}, {{u"select"_s, u"connector:main/search"_s}});
        QVERIFY(shows(u"group:billing"_s) && !shows(u"connector:main/search"_s));
        QVERIFY(m_page->status().contains(u"Still reading: Connect"_s));
        QTRY_VERIFY_WITH_TIMEOUT(shows(u"connector:main/search"_s), 30'000);
        QCOMPARE(m_stage->shownConnector, u"search"_s);
        QVERIFY(pills().startsWith(u"search has a failed task"));

        m_stage->worker.setTrouble(tests::FakeConnect::Trouble::Unreachable);
        m_stage->context.registry.find(u"flow.again"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(pills().contains(u"Connect: last read"), 30'000);
        QVERIFY(shows(u"connector:main/search"_s) && says(u"may be out of date"_s));
    }

    void opensALargeClusterOnAPartAndSaysSo() {
        tests::MadeUpCluster cluster = shop();
        for (int i = 0; i < 2000; ++i)
            cluster.addTopic(u"topic-%1"_s.arg(i));
        fill(cluster);
        open();
        QTRY_VERIFY_WITH_TIMEOUT(says(u"Left out"_s), 30'000);
        QCOMPARE(map()->scene().graph.nodes.size(), 6);
    }

    void zoomsAndExports() {
        fill(shop());
        open();
        m_stage->context.registry.find(u"flow.in"_s)->trigger();
        QVERIFY(map()->zoom() > 1);
        QTest::mouseClick(map()->viewport(), Qt::LeftButton, {}, centerOf(u"group:billing"_s));
        QCOMPARE(selected(), u"group:billing"_s);

        const QString path = m_stage->rig.directory.filePath(u"flow.png"_s);
        m_page->exportPicture(path);
        QTRY_COMPARE_WITH_TIMEOUT(m_stage->context.notices.size(), 1, 30'000);
        QVERIFY(QImage(path).width() > 2 * map()->scene().layout.size.width());
        m_page->exportPicture(path + u"/below-a-file.png"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_stage->context.notices.last().startsWith(u"Could not save"), 30'000);
    }

    void neverLabelsAnUnknownRateAsZero() {
        QCOMPARE(ui::flow::labelOf({}), QStringList());
        QCOMPARE(ui::flow::labelOf({.rate = 0, .lag = {12, models::Certainty::atLeast({})}}),
                 QStringList({u"0/s"_s, u"lag 12"_s}));
        const models::flow::Graph graph{{{.id = u"topic:t"_s}, {.id = u"group:g"_s}}, {}};
        const models::flow::Edge edge{.to = 1, .lag = {12, models::Certainty::atLeast(u"a leader is down"_s)}};
        QVERIFY(ui::flow::describe(graph, edge).contains(u"a leader is down"));
    }
};

SAMSA_TEST(FlowPageTest)
#include "flow_page_test.moc"
