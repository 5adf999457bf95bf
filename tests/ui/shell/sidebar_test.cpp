// The sidebar's topics, counts and foot, and what the header adds to the pages of a topic.
#include "tests/support/test_registry.h"
#include "tests/ui/shell/shell_rig.h"
#include "ui/shell/header_bar.h"
#include "ui/shell/problem_badge.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/short_names.h"

#include <QApplication>
#include <QListView>
#include <QMenu>
#include <QScrollBar>

using namespace Qt::StringLiterals;

class SidebarTest : public QObject {
    Q_OBJECT
    using Rig = tests::ShellRig;
    using Tone = ui::theme::Tone;
    std::unique_ptr<Rig> m_rig;
    QStringList m_existing;
    QList<ui::shell::Problem> m_problems;

    /// Ten entries, as many as a cluster can have.
    void showClusters() {
        m_rig->window->setTopicSource([this](const QString&, QStringList wanted) {
            wanted.removeIf([this](const QString& name) { return !m_existing.contains(name); });
            return wanted;
        });
        auto sections = m_rig->window->sections();
        for (auto& cluster : sections.first().clusters) {
            cluster.problems = m_problems;
            cluster.places.clear();
            for (const auto* entry : m_rig->pages.sidebarEntries())
                cluster.places.append({{cluster.key, entry->kind, {}, {}}, entry->title, {}, entry->section});
        }
        m_rig->window->setSidebar(sections);
    }
    [[nodiscard]] QListView* list() const {
        return qobject_cast<QListView*>(m_rig->window->findChild<ui::shell::Sidebar*>()->list());
    }
    [[nodiscard]] QModelIndex row(const QString& text) const {
        return list()
            ->model()
            ->match(list()->model()->index(0, 0), Qt::DisplayRole, text, 1, Qt::MatchExactly)
            .value(0);
    }
    [[nodiscard]] QString spoken(const QString& text) const {
        return row(text).data(Qt::AccessibleTextRole).toString();
    }
    [[nodiscard]] QString topics() const { return m_rig->window->listedTopics().join(u' '); }
    void open(const QString& topic) { m_rig->window->go({u"dev"_s, u"messages"_s, topic, {}}); }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        using namespace ui::shell;
        m_rig = std::make_unique<Rig>();
        m_rig->quit();
        m_rig->pages = {};
        const auto add = [this](PageSpec spec) {
            spec.make = [kind = spec.kind](PageContext& context, const QString&, QWidget* parent) -> Page* {
                return new tests::RecordingPage(context, kind, parent);
            };
            m_rig->pages.add(spec);
        };
        int number = 0;
        for (const QString& title :
             u"Overview Topics Groups SQL Schemas Connectors Access Cluster History Lab"_s.split(u' '))
            add({.kind = title.toLower(),
                 .title = title,
                 .make = {},
                 .section = static_cast<Section>(number++ / 4),
                 .subTab = {title == u"Groups" ? u"groups"_s : QString(), u"All"_s},
                 .topicLink = {u"Give access…"_s, title == u"Access", u"grant"_s, true}});
        add({.kind = u"transactions"_s, .title = {}, .make = {}, .subTab = {u"groups"_s, u"Transactions"_s, 1}});
        for (const QString& title : {u"Messages"_s, u"Settings"_s})
            add({.kind = title.toLower(),
                 .title = {},
                 .make = {},
                 .about = kAboutTopic,
                 .requiresName = true,
                 .subTab = {kTopicFamily, title, number++}});
        add({.kind = u"send"_s,
             .title = {},
             .make = {},
             .about = kAboutTopic,
             .requiresName = true,
             .subTab = {u"send"_s, u"Compose"_s, 0},
             .topicLink = {u"Send…"_s, true}});
        add({.kind = u"import"_s,
             .title = {},
             .make = {},
             .about = kAboutTopic,
             .subTab = {u"send"_s, u"Import"_s, 1}});
        add({.kind = kAllClusters, .title = {}, .make = {}});
        m_existing = u"a b c d e f g h i j k l"_s.split(u' ');
        m_problems.clear();
        m_rig->start();
        showClusters();
        m_rig->window->go(Rig::at("dev", "overview"));
    }
    void cleanup() { m_rig.reset(); }

    void pinnedTopicsComeBeforeRecentOnes() {
        open(u"k"_s);
        auto* pin = m_rig->actions->find(u"topic.pin"_s);
        QVERIFY(m_rig->window->findChild<ui::shell::HeaderBar*>()->moreCommands().contains(pin));
        pin->trigger();
        QCOMPARE(pin->text(), u"Unpin"_s);
        for (const QString& topic : u"a b c d e f g missing"_s.split(u' '))
            open(topic);
        QCOMPARE(topics(), u"k c d e f g"_s);
        QTest::mouseClick(list()->viewport(), Qt::LeftButton, {}, list()->visualRect(row(u"d"_s)).center());
        QCOMPARE(m_rig->window->place(), Rig::at("dev", "messages", "d"));
        QCOMPARE(topics(), u"k c d e f g"_s);

        m_rig->restart();
        showClusters();
        QCOMPARE(topics(), u"k c d e f g"_s);
        m_rig->window->go(Rig::at("prod", "overview"));
        QCOMPARE(topics(), QString());
    }

    void aDeletedTopicLeaves() {
        open(u"a"_s);
        m_rig->run("topic.pin");
        open(u"b"_s);
        m_existing = {u"c"_s};
        showClusters();
        QCOMPARE(topics(), QString());
        QVERIFY(m_rig->button(u"Send…"_s) == nullptr);
    }

    void theFavoritesOfTheListAreThePins() {
        m_rig->window->setState(Rig::at("dev", "topics"), u"favorites"_s, QStringList{u"c"_s, u"b"_s});
        QCOMPARE(topics(), u"b c"_s);
        emit list() -> customContextMenuRequested(list()->visualRect(row(u"b"_s)).center());
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr);
        QCOMPARE(menu->actions().first()->text(), u"Unpin"_s);
        menu->actions().first()->trigger();
        menu->close();
        QCOMPARE(m_rig->window->state(Rig::at("dev", "topics"), u"favorites"_s).toStringList(), QStringList{u"c"_s});
    }

    void problemsAreCountedWhereTheyLead() {
        const auto problem = [](Tone tone, const ui::shell::Location& place, const QString& badge) {
            return ui::shell::Problem{tone, {}, {}, {}, 0, {}, place, badge};
        };
        m_problems = {problem(Tone::Warn, Rig::at("dev", "transactions"), u"1 hanging"_s),
                      problem(Tone::Warn, Rig::at("dev", "settings", "e"), u"12 failed"_s),
                      problem(Tone::Bad, Rig::at("dev", "groups", "billing"), u"1 stalled"_s)};
        showClusters();
        QCOMPARE(spoken(u"Overview"_s), u"Overview, 3 problem(s)"_s);
        QCOMPARE(spoken(u"Groups"_s), u"Groups, 1 stalled"_s);
        QCOMPARE(spoken(u"e"_s), u"e, 12 failed"_s);
        QCOMPARE(spoken(u"Topics"_s), u"Topics"_s);
    }

    void aBadgeGivesItsDoubtOnDemand() {
        ui::shell::Problem letters{Tone::Warn, {}, u"Some failed."_s, {}, 0, {}, Rig::at("dev", "settings", "e")};
        letters.badge = u"12 failed"_s;
        letters.badgeDoubt = u"There may be fewer."_s;
        m_problems = {letters};
        showClusters();
        QCOMPARE(spoken(u"e"_s), u"e, 12 failed"_s);
        QCOMPARE(row(u"e"_s).data(Qt::AccessibleDescriptionRole).toString(), u"Some failed. There may be fewer."_s);
    }

    void aBadgeOpensWhatItCounts() {
        const auto problem = [](const ui::shell::Location& place, const QString& badge) {
            return ui::shell::Problem{Tone::Warn, {}, {}, {}, 0, {}, place, badge};
        };
        const auto click = [this](const QString& text, bool onBadge) {
            const QRect box = list()->visualRect(row(text));
            QTest::mouseClick(list()->viewport(), Qt::LeftButton, {},
                              {onBadge ? box.right() - 20 : box.left() + 40, box.bottom() - 8});
            return m_rig->window->place();
        };
        m_problems = {problem(Rig::at("dev", "settings", "e"), u"12 failed"_s),
                      problem(Rig::at("dev", "groups", "billing"), u"2 stalled"_s),
                      problem(Rig::at("dev", "groups", "shipping"), u"2 stalled"_s)};
        showClusters();
        QCOMPARE(click(u"e"_s, true), Rig::at("dev", "settings", "e"));
        QCOMPARE(click(u"e"_s, false), Rig::at("dev", "messages", "e"));
        QCOMPARE(click(u"Groups"_s, true), Rig::at("dev", "overview"));
    }

    void tabsAndTheSwitcherCountProblems() {
        const auto problem = [](Tone tone) { return ui::shell::Problem{tone, {}, {}, {}, 0, {}, {}}; };
        m_problems = {problem(Tone::Warn), problem(Tone::Bad)};
        QCOMPARE(ui::shell::ProblemBadge::of(m_problems), (ui::shell::ProblemBadge{2, Tone::Bad}));
        showClusters();
        QVERIFY(std::ranges::any_of(m_rig->window->findChildren<QWidget*>(), [](const QWidget* each) {
            return each->isVisible() && each->accessibleName() == u"Tabs of dev, 2 problem(s)";
        }));
        auto* switcher = m_rig->button(u"Switch cluster"_s);
        QVERIFY(switcher->accessibleDescription().endsWith(u"2 problem(s) in other clusters"));
        switcher->click();
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr);
        QCOMPARE(menu->actions().at(0)->text(), u"All clusters\t4 problem(s)"_s);
        QCOMPARE(menu->actions().at(2)->text(), u"dev\t2 problem(s)"_s);
        menu->actions().first()->trigger();
        menu->close();
        QCOMPARE(m_rig->window->place().toText(), u"samsa:/clusters"_s);
        QCOMPARE(spoken(u"Overview"_s), u"Overview, 4 problem(s)"_s);
    }

    void theTabOfAllClustersStaysWhenItLeadsToOne() {
        m_rig->run("go.place.clusters");
        QTest::mouseClick(list()->viewport(), Qt::LeftButton, {}, list()->visualRect(row(u"prod"_s)).center());
        QCOMPARE(m_rig->window->place(), Rig::at("prod", "overview"));
        m_rig->run("go.place.clusters");
        m_rig->page()->context().go(Rig::at("dev", "groups", "billing"));
        QCOMPARE(m_rig->titles(), (QStringList{u"overview"_s, u"billing"_s, u"clusters"_s, u"overview"_s}));
    }

    void namesAreNotCutWhereTheyDiffer_data() {
        QTest::addColumn<QString>("names");
        QTest::newRow("the last word") << u"acme.orders.checkout-completed.v1 acme.orders.checkout-abandoned.v1"_s;
        QTest::newRow("the last letter") << u"acme.orders.checkout-completed.v1 acme.orders.checkout-completed.v2"_s;
        QTest::newRow("one is the start of another") << u"acme.orders.checkout-done acme.orders.checkout-done.DLT"_s;
        QTest::newRow("no words")
            << u"AcmeOrdersCheckoutCompletedEventsOfEurope AcmeOrdersCheckoutAbandonedEventsOfEurope"_s;
        QTest::newRow("at both ends")
            << u"eu.acme.orders.checkout.v1 eu.acme.orders.checkout.v2 us.acme.orders.checkout.v1"_s;
    }
    void namesAreNotCutWhereTheyDiffer() {
        QFETCH(QString, names);
        constexpr int kWidth = 130;
        const QFont font = ui::theme::of(list()).font(ui::theme::Face::Text);
        const QStringList all = names.split(u' ');
        QStringList shown;
        for (const QString& name : all) {
            shown.append(ui::widgets::elidedApart(name, all, font, kWidth));
            QVERIFY2(ui::theme::textWidth(font, shown.last()) <= kWidth, qPrintable(shown.last()));
        }
        QVERIFY2(shown.removeDuplicates() == 0, qPrintable(shown.join(u' ')));
    }

    void everyPageOfATopicLightsItsRow() {
        for (const char* kind : {"settings", "send"}) {
            m_rig->window->go(Rig::at("dev", kind, "b"));
            QCOMPARE(list()->currentIndex(), row(u"b"_s));
        }
        m_rig->window->go(Rig::at("dev", "import"));
        QCOMPARE(list()->currentIndex(), row(u"Topics"_s));
    }

    void aTopicOffersToSendAndToGiveAccess() {
        m_rig->window->go(Rig::at("dev", "import", "a"));
        m_rig->window->go(Rig::at("dev", "messages", "b", "needle"));
        m_rig->button(u"Send…"_s)->click();
        QCOMPARE(m_rig->window->place(), Rig::at("dev", "send", "b"));
        m_rig->button(u"Import"_s)->click();
        QCOMPARE(m_rig->window->place(), Rig::at("dev", "import", "b"));
        m_rig->button(u"b"_s)->click();
        QCOMPARE(m_rig->window->place(), Rig::at("dev", "messages", "b", "needle"));
        auto* grant = m_rig->actions->find(u"topic.access"_s);
        QTRY_VERIFY(m_rig->window->findChild<ui::shell::HeaderBar*>()->moreCommands().contains(grant));
        QVERIFY(m_rig->button(u"Give access…"_s) == nullptr);
        grant->trigger();
        QCOMPARE(m_rig->window->place().toText(), u"samsa:dev/access?grant=b"_s);
        QVERIFY(!m_rig->actions->find(u"topic.send"_s)->isEnabled());
    }

    void oneThingOfAListHasNoneOfItsSubTabs() {
        m_rig->window->go(Rig::at("dev", "groups"));
        QVERIFY(m_rig->button(u"Transactions"_s) != nullptr);
        m_rig->page()->crumb = u"Groups"_s;
        m_rig->window->go(Rig::at("dev", "groups", "billing"));
        QVERIFY(m_rig->button(u"Transactions"_s) == nullptr);
    }

    void itFitsALowWindowWithItsFoot() {
        QAction stories(u"Sample stories"_s), pause(u"Pause sample data"_s);
        int pauses = 0;
        connect(&pause, &QAction::triggered, this, [&pauses] { ++pauses; });
        m_rig->window->setFootActions(
            [&](const QString& cluster) { return cluster == u"dev" ? QList{&stories, &pause} : QList<QAction*>(); });
        m_rig->window->setState(Rig::at("dev", "topics"), u"favorites"_s, m_existing);
        QTRY_COMPARE(m_rig->window->listedTopics(), m_existing);
        open(u"l"_s);
        m_rig->window->resize(1024, 700);
        QTRY_COMPARE(topics(), u"a b c d e f l"_s);
        QTRY_COMPARE(list()->verticalScrollBar()->maximum(), 0);
        stories.setData(u"2 of 5"_s);
        QCOMPARE(m_rig->button(stories.text())->accessibleDescription(), u"2 of 5"_s);
        m_rig->button(pause.text())->click();
        QCOMPARE(pauses, 1);
        m_rig->window->go(Rig::at("prod", "overview"));
        QVERIFY(m_rig->button(pause.text()) == nullptr);
    }
};

SAMSA_TEST(SidebarTest)
#include "sidebar_test.moc"
