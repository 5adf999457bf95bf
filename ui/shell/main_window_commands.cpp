// The window's own actions, its menus, and the places that it gives to the palette.
#include "ui/shell/about_dialog.h"
#include "ui/shell/main_window.h"
#include "ui/shell/manual_link.h"
#include "ui/shell/page_keys.h"
#include "ui/shell/task_list.h"

#include <QMenu>
#include <QMenuBar>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

/// Adds the actions group by group. With `skipUnavailable`, a group in which nothing can be done is left out.
void addGroups(QMenu* menu, const QList<Action*>& actions, const QString& id, bool skipUnavailable = false) {
    QMap<std::pair<int, int>, QList<QAction*>> groups;
    for (Action* action : actions)
        if (action->spec().menu == id) // A page's menu also separates looking, changing and deleting.
            groups[{id.isEmpty() ? static_cast<int>(action->safety()) : 0, action->spec().group}].append(action);
    menu->setToolTipsVisible(true);
    for (const auto& group : std::as_const(groups)) {
        if (skipUnavailable && std::ranges::none_of(group, &QAction::isEnabled))
            continue;
        if (!menu->isEmpty())
            menu->addSeparator();
        menu->addActions(group);
    }
}

/// Whether an earlier page of the family has the same title.
bool repeatsSubTab(const PageRegistry& pages, const PageSpec& spec) {
    const auto family = pages.subTabsOf(spec.kind);
    const auto first =
        std::ranges::find(family, spec.subTab.title, [](const auto* each) { return each->subTab.title; });
    return first != family.end() && *first != &spec;
}

/// Whether a topic's page has something to show. One that counts things, such as dead letters, must have some.
bool hasContent(const PageSpec& spec, const QString& cluster, const QString& topic) {
    return !topic.isEmpty() && (!spec.subTab.count || !spec.subTab.count(cluster, topic).text.isEmpty());
}

} // namespace

void MainWindow::makeGoActions() {
    const auto add = [this](const QString& id, const QString& text, const QKeySequence& key, int group,
                            const std::function<void()>& run, const QString& icon = {}) {
        return m_actions.add(
            {.id = id, .text = text, .key = key, .icon = icon, .menu = u"go"_s, .run = run, .group = group}, this);
    };
    add(
        u"go.palette"_s, tr("Find anything"), Qt::CTRL | Qt::Key_K, 0, [this] { m_palette->open(place().kind); },
        u"search"_s);
    add(u"go.commands"_s, tr("All commands"), Qt::CTRL | Qt::SHIFT | Qt::Key_P, 0,
        [this] { m_palette->open(place().kind, u">"_s); });
    add(
        u"go.back"_s, tr("Back"), Qt::ALT | Qt::Key_Left, 1, [this] { step(-1); }, u"back"_s)
        ->setRefusal(tr("There is no previous page"));
    add(
        u"go.forward"_s, tr("Forward"), Qt::ALT | Qt::Key_Right, 1, [this] { step(1); }, u"forward"_s)
        ->setRefusal(tr("There is no next page"));
    const auto addPlace = [this](const PageSpec& spec, const QString& menu) {
        const auto run = [this, kind = spec.kind] {
            const QString cluster = place().cluster;
            const PageSpec* wanted = m_pages.find(kind);
            const PageSpec* listed = wanted->title.isEmpty() ? nullptr : m_pages.listedPageOf(*wanted, cluster);
            if (!cluster.isEmpty() || kind == m_commands.pageWithoutCluster)
                go({cluster, listed != nullptr ? listed->kind : kind, {}, {}});
            else
                notify({tr("Choose a cluster first."), theme::Tone::Info});
        };
        m_actions.add({.id = u"go.place."_s + spec.kind,
                       .text = tr("Go to %1").arg(spec.name()),
                       .icon = spec.icon,
                       .menu = menu,
                       .run = run,
                       .group = 2},
                      this);
    };
    if (m_pages.find(kAllClusters) != nullptr)
        add(
            u"go.place."_s + kAllClusters, tr("All clusters"), Qt::CTRL | Qt::SHIFT | Qt::Key_M, 2,
            [this] { go({{}, kAllClusters, {}, {}}); }, u"overview"_s);
    for (const PageSpec* spec : m_pages.sidebarEntries())
        addPlace(*spec, u"go"_s);
    assignPageKeys(m_actions, m_pages, {});
    for (const PageSpec& spec : m_pages.entries())
        if (spec.title.isEmpty() && !spec.subTab.title.isEmpty() && spec.subTab.family != kTopicFamily &&
            !repeatsSubTab(m_pages, spec))
            addPlace(spec, spec.isListed ? u"go"_s : u"none"_s); // A page may be opened to set it up.
    add(u"go.sidebar"_s, tr("Focus the sidebar"), Qt::ALT | Qt::Key_0, 3, [this] {
        setDrawerOpen(true);
        m_sidebar->list()->setFocus(Qt::ShortcutFocusReason);
    });
    add(u"go.page"_s, tr("Focus the page"), Qt::Key_F6, 3, [this] {
        setDrawerOpen(false);
        focusPage();
    });
    add(
        u"go.copyLink"_s, tr("Copy link to this page"), Qt::CTRL | Qt::SHIFT | Qt::Key_L, 4,
        [this] { copy((page() != nullptr ? page()->link() : place()).toText(), tr("a link to this page")); },
        u"copy"_s);
}

void MainWindow::makeTabActions() {
    const auto add = [this](const QString& id, const QString& text, const QKeySequence& key, int group,
                            const std::function<void()>& run) {
        return m_actions.add({.id = u"tab."_s + id,
                              .text = text,
                              .key = key,
                              .menu = group < 0 ? u"none"_s : u"tabs"_s,
                              .run = run,
                              .group = group},
                             this);
    };
    const auto cycle = [this](int by) {
        if (!tabs().isEmpty())
            showTab(
                tabs()[(std::max<qsizetype>(0, tabs().indexOf(currentTab())) + by + tabs().size()) % tabs().size()]);
    };
    const auto shift = [this](int by) {
        m_tabs.move(currentTab(), tabs().indexOf(currentTab()) + by);
        refreshStrip();
        scheduleSave();
    };
    const auto cycleSubTabs = [this](int by) {
        PageHeader header = page() != nullptr ? page()->header() : PageHeader();
        const auto family = applyFamily(header, place());
        if (family.isEmpty())
            return;
        const auto at = std::ranges::find(family, m_pages.find(place().kind)->subTab.position,
                                          [](const PageSpec* spec) { return spec->subTab.position; });
        showSubTab(family[(at - family.begin() + by + family.size()) % family.size()]->kind);
    };
    add(u"new"_s, tr("New tab"), Qt::CTRL | Qt::Key_T, 0, [this] { newTab(); });
    add(u"duplicate"_s, tr("Open this page in a new tab"), {}, 0,
        [this] { page() != nullptr ? goInNewTab(place()) : newTab(); });
    add(u"reopen"_s, tr("Reopen closed tab"), Qt::CTRL | Qt::SHIFT | Qt::Key_T, 0,
        [this] { showTab(m_tabs.reopen()); });
    add(u"next"_s, tr("Next tab"), Qt::CTRL | Qt::Key_Tab, 1, [cycle] { cycle(1); });
    add(u"previous"_s, tr("Previous tab"), Qt::CTRL | Qt::SHIFT | Qt::Key_Tab, 1, [cycle] { cycle(-1); });

    add(u"nextPage"_s, tr("Next sub-tab"), Qt::CTRL | Qt::Key_PageDown, 1, [cycleSubTabs] { cycleSubTabs(1); });
    add(u"previousPage"_s, tr("Previous sub-tab"), Qt::CTRL | Qt::Key_PageUp, 1, [cycleSubTabs] { cycleSubTabs(-1); });
    add(u"moveBack"_s, tr("Move tab left"), Qt::CTRL | Qt::SHIFT | Qt::Key_PageUp, 2, [shift] { shift(-1); });
    add(u"moveForward"_s, tr("Move tab right"), Qt::CTRL | Qt::SHIFT | Qt::Key_PageDown, 2, [shift] { shift(1); });
    add(u"close"_s, tr("Close tab"), Qt::CTRL | Qt::Key_W, 3, [this] { closeTab(currentTab()); });
    for (int number = 1; number <= 9; ++number)
        add(u"show.%1"_s.arg(number), number == 9 ? tr("Show the last tab") : tr("Show tab %1").arg(number),
            QKeySequence(u"Ctrl+%1"_s.arg(number)), -1,
            [this, number] { showTab(tabs().value(number == 9 ? tabs().size() - 1 : number - 1)); });
}

void MainWindow::makeProgramActions() {
    const auto add = [this](ActionSpec spec) { return m_actions.add(std::move(spec), this); };
    Action* addConnection = add({.id = u"file.addConnection"_s,
                                 .text = tr("Add a connection"),
                                 .key = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_N),
                                 .icon = u"plus"_s,
                                 .menu = u"main"_s,
                                 .run = m_commands.addConnection});
    Action* startCluster = add({.id = u"file.startCluster"_s,
                                .text = tr("Start a local cluster"),
                                .key = QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_N),
                                .icon = u"play"_s,
                                .menu = u"main"_s,
                                .run = m_commands.startCluster});
    if (!m_commands.addConnection)
        addConnection->setRefusal(tr("Connections cannot be added here"));
    if (!m_commands.startCluster)
        startCluster->setRefusal(tr("Local clusters cannot be started here"));
    if (m_commands.startDemo)
        add({.id = u"file.startDemo"_s,
             .text = tr("Try it with sample data"),
             .menu = u"main"_s,
             .explanation = tr("Start a local cluster with sample topics, groups and live messages"),
             .run = m_commands.startDemo});
    const auto showPreferences = [this] {
        auto* dialog = new PreferencesDialog(Preferences::load(m_state), this);
        connect(dialog, &PreferencesDialog::changed, this, &MainWindow::applyPreferences);
        dialog->open();
    };
    add({.id = u"file.preferences"_s,
         .text = tr("Preferences…"),
         .key = QKeySequence(Qt::CTRL | Qt::Key_Comma),
         .icon = u"settings"_s,
         .menu = u"main"_s,
         .explanation = tr("Time zone, text size, theme and language"),
         .run = showPreferences,
         .group = 8});
    add({.id = u"help.keys"_s,
         .text = tr("Keyboard shortcuts"),
         .key = QKeySequence(Qt::Key_Question),
         .menu = u"main"_s,
         .run = [this] { (new KeysDialog(m_actions, place().kind, this))->open(); },
         .group = 8});
    add({.id = u"help.show"_s,
         .text = tr("Help"),
         .key = QKeySequence(Qt::Key_F1),
         .icon = u"manual"_s,
         .menu = u"main"_s,
         .explanation = tr("Open the manual at what this page shows"),
         .run = [this] { showManual(*this, manualAbout(place().kind)); },
         .group = 8});
    add({.id = u"help.about"_s,
         .text = tr("About Samsa"),
         .menu = u"main"_s,
         .run = [this] { showAbout(this); },
         .group = 8});
    add({.id = u"file.quit"_s,
         .text = tr("Quit"),
         .key = QKeySequence(Qt::CTRL | Qt::Key_Q),
         .menu = u"main"_s,
         .run = [this] { close(); },
         .group = 9});
    const auto switchTheme = [this] {
        Preferences preferences = Preferences::load(m_state);
        preferences.theme = theme::of(this).dark() ? u"light"_s : u"dark"_s;
        applyPreferences(preferences);
    };
    add({.id = u"view.theme"_s,
         .text = tr("Switch between light and dark"),
         .key = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_D),
         .menu = u"view"_s,
         .run = switchTheme});
    add({.id = u"view.fullScreen"_s,
         .text = tr("Full screen"),
         .key = QKeySequence(Qt::Key_F11),
         .menu = u"view"_s,
         .run = [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); }});
    add({.id = u"view.jobs"_s,
         .text = tr("Running tasks"),
         .key = QKeySequence(Qt::CTRL | Qt::Key_J),
         .icon = u"jobs"_s,
         .menu = u"view"_s,
         .run = [this] { (new JobsDialog(m_jobs, m_tasks->forDialog(), this))->open(); },
         .group = 1});
    add({.id = u"view.menu"_s,
         .text = tr("Samsa menu"),
         .key = QKeySequence(Qt::Key_F10),
         .menu = u"none"_s,
         .run = [this] { showMenu(); }});
}

QList<std::pair<QString, QString>> MainWindow::submenus() {
    return {{QString(), tr("&Page")},
            {u"tabs"_s, tr("&Tabs")},
            {u"go"_s, tr("&Go")},
            {u"cluster"_s, tr("&Cluster")},
            {u"view"_s, tr("&View")}};
}

void MainWindow::makeMenuBar() {
    m_actions.find(u"file.preferences"_s)->setMenuRole(QAction::PreferencesRole);
    m_actions.find(u"file.quit"_s)->setMenuRole(QAction::QuitRole);
    m_actions.find(u"help.about"_s)->setMenuRole(QAction::AboutRole);
    auto menus = submenus();
    menus.prepend({u"main"_s, tr("&File")});
    for (const auto& [id, title] : std::as_const(menus)) {
        QMenu* menu = menuBar()->addMenu(title);
        // While it is closed it is empty, because it would keep the keys of a hidden page alive.
        const auto empty = [menu] {
            menu->clear();
            menu->addAction(u"…"_s)->setEnabled(false); // A Mac hides a menu without entries.
        };
        const auto fill = [this, menu, key = id] {
            menu->clear();
            addGroups(menu, m_actions.actionsIn(place().kind), key);
        };
        connect(menu, &QMenu::aboutToShow, this, fill);
        if (id == u"main") { // Its commands apply everywhere, and the application's menu takes three of them.
            fill();
        } else {
            empty();
            connect(menu, &QMenu::aboutToHide, this, empty, Qt::QueuedConnection);
        }
    }
}

void MainWindow::showMenu() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Samsa menu"));
    const QList<Action*> available = m_actions.actionsIn(place().kind);
    for (const auto& [id, title] : submenus()) {
        QMenu* submenu = menu->addMenu(title);
        addGroups(submenu, available, id, id == u"cluster");
        submenu->setEnabled(!submenu->isEmpty());
    }
    addGroups(menu, available, u"main"_s, true);
    menu->popup(m_menuButton->mapToGlobal(QPoint(0, m_menuButton->height() + 2)));
}

void MainWindow::showTabMenu(Tab* tab, const QPoint& globalPosition) {
    QList<Tab*> others = tabs();
    others.removeIf([this, tab](const Tab* other) {
        return other == tab || other->cluster() != tab->cluster() || !other->workInProgress().isEmpty() ||
               !m_unsavedWork(*other).isEmpty();
    });
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tab->label().title);
    menu->addAction(tr("Open this page in a new tab"), this, [this, tab] { goInNewTab(tab->location()); });
    menu->addAction(tr("Copy link"), this, [this, tab] { copy(tab->location().toText(), tr("a link to this page")); });
    menu->addSeparator();
    menu->addAction(tr("Close tab"), this, [this, tab] { closeTab(tab); });
    menu->addAction(tr("Close the cluster's other tabs"), this, [this, others] { removeTabs(others); })
        ->setEnabled(!others.isEmpty());
    menu->addAction(m_actions.find(u"tab.reopen"_s));
    menu->popup(globalPosition);
}

QList<PaletteItem> MainWindow::placesForPalette() {
    const Location here = place();
    const bool onTopic = m_pages.familyOf(here.kind) == kTopicFamily;
    QList<PaletteItem> own, clusters, others;
    for (const auto& section : sections()) {
        for (const auto& cluster : section.clusters) {
            auto& items = cluster.key == here.cluster ? own : others;
            const QString where = cluster.nameWithRole();
            for (const PageSpec* spec : m_pages.sidebarEntries())
                items.append({.kind = tr("Go"),
                              .text = spec->title,
                              .note = where,
                              .location = {cluster.key, spec->kind, {}, {}},
                              .keywords = spec->keywords});
            for (const PageSpec& spec : m_pages.entries()) {
                if (spec.subTab.title.isEmpty() || spec.subTab.title == spec.title || repeatsSubTab(m_pages, spec))
                    continue;
                const bool ofTopic = spec.subTab.family == kTopicFamily;
                const QString name = ofTopic && onTopic && cluster.key == here.cluster ? here.name : QString();
                if (ofTopic && spec.requiresName && !hasContent(spec, cluster.key, name))
                    continue; // topicLinks() offers the page for the topics that suit it.
                const PageSpec* entry = m_pages.sidebarEntryOf(spec.kind);
                const QString parent = ofTopic || entry == nullptr ? name : entry->title;
                // The keywords of a topic's pages are offered together with a topic.
                const bool hasKeywords = spec.title.isEmpty() && !ofTopic;
                items.append({.kind = tr("Go"),
                              .text = spec.subTab.title,
                              .note = parent.isEmpty() ? where : u"%1 · %2"_s.arg(parent, where),
                              .location = {cluster.key, spec.kind, name, {}},
                              .keywords = hasKeywords ? spec.keywords : QString()});
            }
            clusters.append(
                {.kind = tr("Cluster"), .text = cluster.name, .note = cluster.note, .run = [this, key = cluster.key] {
                     showCluster(key);
                 }});
        }
    }
    for (Tab* tab : tabs()) {
        const SidebarCluster* cluster = m_sidebar->cluster(tab->cluster());
        if (tab != currentTab())
            (tab->cluster() == here.cluster ? own : others)
                .append({.kind = tr("Tab"),
                         .text = tab->label().title,
                         .note = cluster != nullptr ? cluster->name : QString(),
                         .run = [this, tab] { showTab(tab); }});
    }
    for (auto& item : others)
        item.isElsewhere = !here.cluster.isEmpty();
    return own + clusters + others;
}

} // namespace ui::shell
