// Tabs own their pages and state, protect work in progress, and return after a restart.
#include "tests/support/test_registry.h"
#include "tests/ui/shell/shell_rig.h"
#include "ui/shell/tab_strip.h"
#include "ui/theme/style.h"

#include <QFile>
#include <QTimer>

using namespace Qt::StringLiterals;

class TabsTest : public QObject {
    Q_OBJECT
    using Rig = tests::ShellRig;

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void tabsShareNeitherPagesNorKeysNorHistory() {
        Rig rig;
        rig.window->go(Rig::at("dev", "overview"));
        rig.window->go(Rig::at("dev", "messages", "orders"));
        auto* first = rig.page();
        rig.window->goInNewTab(Rig::at("dev", "messages", "payments"));
        auto* second = rig.page();
        QVERIFY(first != second && !first->isVisible());
        rig.press(Qt::Key_D);
        QCOMPARE(std::pair(first->runs, second->runs), std::pair(0, 1));
        QVERIFY(!rig.actions->find(u"go.back"_s)->isEnabled());
        rig.press(Qt::Key_1);
        QCOMPARE(rig.actions->find(u"messages.do"_s)->parent(), first);
        QCOMPARE(first->opens, 1);
        QVERIFY(rig.actions->find(u"go.back"_s)->isEnabled());
        rig.press(Qt::Key_Tab);
        QCOMPARE(rig.page(), second);
        rig.press(Qt::Key_Tab, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(rig.page(), first);
        QCOMPARE(rig.actions->problems(), QStringList());
    }

    void tabsAreGroupedByCluster() {
        Rig rig;
        rig.window->go(Rig::at("dev", "messages", "a"));
        rig.window->go(Rig::at("prod", "messages", "b")); // Another cluster gets a tab of its own.
        rig.window->goInNewTab(Rig::at("dev", "messages", "c"));
        QCOMPARE(rig.titles(), QStringList({u"a"_s, u"c"_s, u"b"_s}));
        rig.run("tab.moveForward");
        QCOMPARE(rig.titles(), QStringList({u"a"_s, u"c"_s, u"b"_s}));
        rig.run("tab.moveBack");
        QCOMPARE(rig.titles(), QStringList({u"c"_s, u"a"_s, u"b"_s}));
        rig.window->showCluster(u"prod"_s);
        QCOMPARE(rig.window->place().name, u"b"_s);
        rig.window->closeTabsOf(u"prod"_s);
        rig.window->closeTabsOf(u"dev"_s);
        QCOMPARE(rig.titles(), QStringList{u"welcome"_s});
    }

    void aPageCanMoveItsTabToAnotherCluster() {
        Rig rig;
        rig.window->go(Rig::at("prod", "messages", "orders"));
        rig.page()->context().setTabState(u"messages.columns"_s, 3);
        rig.window->go(Rig::at("prod", "copy", "orders"));
        rig.page()->context().go(Rig::at("dev", "copy", "orders"));
        QCOMPARE(rig.window->tabs().size(), 1);
        QCOMPARE(rig.window->currentTab()->cluster(), u"dev"_s);
        QVERIFY(!rig.window->tabState(u"messages.columns"_s).isValid());
    }

    void workInProgressIsNeverReplaced() {
        Rig rig;
        rig.window->go(Rig::at("dev", "overview"));
        rig.window->go(Rig::at("dev", "send", "orders"));
        auto* draft = rig.page();
        draft->type(u"{}"_s);
        QTest::mouseClick(rig.button(u"Copy"_s), Qt::LeftButton);
        QCOMPARE(rig.window->place().kind, u"copy"_s);
        rig.window->go(Rig::at("dev", "send"));
        QCOMPARE(rig.page(), draft);
        QCOMPARE(rig.window->tabs().size(), 1);
        for (const auto& place : {Rig::at("dev", "send", "payments"), Rig::at("dev", "messages", "orders")}) {
            rig.press(Qt::Key_1);
            rig.window->go(place);
            QCOMPARE(rig.window->place(), place);
            QVERIFY(rig.window->currentTab() != rig.window->tabs().first());
        }
        QCOMPARE(draft->opens, 1);
    }

    void closingADraftAsksAndCanBeUndone() {
        Rig rig;
        rig.window->go(Rig::at("dev", "overview"));
        rig.window->goInNewTab(Rig::at("dev", "send", "orders"));
        rig.page()->type(u"mine"_s);
        auto& context = rig.page()->context();
        rig.press(Qt::Key_W);
        QCOMPARE(rig.window->tabs().size(), 2);
        rig.button(u"Close tab"_s)->click();
        QCOMPARE(rig.window->tabs().size(), 1);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        context.go(Rig::at("dev", "messages", "orders")); // A task's notice may still use it.
        QCOMPARE(rig.titles(), QStringList{u"orders"_s});
        rig.press(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(rig.page()->draft(), u"mine"_s);
    }

    void theMouseOpensMovesAndClosesTabs() {
        Rig rig;
        rig.window->go(Rig::at("dev", "messages", "orders"));
        QTest::mouseClick(rig.button(u"Partitions"_s), Qt::LeftButton, Qt::ControlModifier);
        QCOMPARE(rig.window->tabs().size(), 2);
        QCOMPARE(rig.window->place(), Rig::at("dev", "partitions", "orders"));
        auto* strip = rig.window->findChild<ui::shell::TabStrip*>();
        QTest::mousePress(strip, Qt::LeftButton, {}, strip->tabRect(1).center());
        QTest::mouseMove(strip, strip->tabRect(0).center());
        QTest::mouseRelease(strip, Qt::LeftButton, {}, strip->tabRect(0).center());
        QCOMPARE(rig.window->tabs().first()->location().kind, u"partitions"_s);
        QTest::mouseClick(strip, Qt::MiddleButton, {}, strip->tabRect(0).center());
        QCOMPARE(rig.window->tabs().size(), 1);
        QCOMPARE(rig.window->place().kind, u"messages"_s);
    }

    void restoredTabsAreLazyAndHiddenOnesDoNotTick() {
        Rig rig;
        rig.window->go(Rig::at("dev", "send", "orders"));
        rig.page()->type(u"mine"_s);
        for (int i = 0; i < 19; ++i)
            rig.window->goInNewTab(Rig::at("prod", "messages", qPrintable(QString::number(i))));
        const QStringList titles = rig.titles();
        rig.restart();
        QCOMPARE(rig.titles(), titles);
        QCOMPARE(rig.pagesMade, 1);
        QCOMPARE(rig.window->place().name, u"18"_s);
        QCOMPARE(rig.window->tabs().first()->label().note, u"draft"_s);
        for (auto* tab : QList(rig.window->tabs()))
            rig.window->showTab(tab);
        auto* hidden = rig.page();
        rig.press(Qt::Key_1);
        QCOMPARE(rig.page()->draft(), u"mine"_s);
        const int ticks = hidden->ticks;
        QTRY_VERIFY(rig.page()->ticks >= 2);
        QCOMPARE(hidden->ticks, ticks);
        for (auto* tab : rig.window->tabs())
            QCOMPARE(static_cast<QTimer*>(tab->tickSource())->isActive(), tab == rig.window->currentTab());
    }

    void queriesOfProductionStayOffTheDisk() {
        Rig rig;
        rig.window->go(Rig::at("prod", "messages", "orders", "planted-before"));
        rig.window->go(Rig::at("prod", "messages", "orders", "planted-now"));
        auto copy = Rig::at("dev", "copy", "orders", "planted-in-copy");
        copy.view.insert(u"source"_s, u"prod"_s);
        rig.window->go(copy);
        rig.window->goInNewTab(Rig::at("dev", "messages", "orders", "harmless"));
        rig.restart();
        QFile file(rig.path());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(!file.readAll().contains("planted"));
        QCOMPARE(rig.window->place(), Rig::at("dev", "messages", "orders", "harmless"));
        QCOMPARE(rig.window->tabs().first()->location(), Rig::at("prod", "messages", "orders"));
    }

    void aFileFromBeforeTabsOpensAsOneTab() {
        Rig rig;
        rig.quit();
        QFile file(rig.path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"version":1,"view/local:dev":{"messages/columns":7},"window":{"maximized":false,)"
                   R"("place":"samsa:local%3Adev/topics/orders?partition=3","size":"1200x700","theme":"dark"}})");
        file.close();
        rig.start();
        rig.restart(); // Nothing is lost by quitting before a tab has been shown.
        QCOMPARE(rig.window->tabs().size(), 1);
        QCOMPARE(rig.window->place().toText(), u"samsa:local%3Adev/partitions/orders?selected=orders-3"_s);
        QCOMPARE(rig.window->state(Rig::at("local:dev", "messages"), u"columns"_s).toInt(), 7);
        QCOMPARE(ui::shell::Preferences::load(*rig.state).theme, u"dark"_s);
        QVERIFY(!QFile::exists(rig.path() + u".aside"_s));
    }

    void aDraftOutlivesAClusterThatCannotBeFound() {
        Rig rig;
        rig.window->go(Rig::at("dev", "overview"));
        rig.window->goInNewTab(Rig::at("dev", "send", "orders"));
        rig.page()->type(u"mine"_s);
        rig.missingCluster = u"dev"_s;
        rig.restart();
        rig.window->closeOrphanedTabs([](const QString&) { return false; });
        QCOMPARE(rig.window->tabs().size(), 1);
        QVERIFY(rig.page() == nullptr);
        rig.missingCluster = u"missing"_s;
        rig.restart();
        QCOMPARE(rig.page()->draft(), u"mine"_s);
    }

    void aLinkOpensInAMatchingOrNewTab() {
        Rig rig;
        rig.window->go(Rig::at("dev", "partitions", "orders"));
        rig.window->openLink(Rig::at("dev", "messages", "payments"));
        rig.window->openLink(Rig::at("dev", "partitions", "orders"));
        QCOMPARE(rig.window->tabs().size(), 2);
        QCOMPARE(rig.window->currentTab(), rig.window->tabs().first());
        rig.window->openLink(Rig::at("missing", "overview"));
        QCOMPARE(rig.window->tabs().size(), 2);
    }
};

SAMSA_TEST(TabsTest)
#include "tabs_test.moc"
