// The window's parts, and what they show of the current tab.
#include "ui/shell/main_window.h"

#include "models/base/time_zone.h"
#include "ui/shell/header_bar.h"
#include "ui/shell/page_keys.h"
#include "ui/shell/pieces.h"
#include "ui/shell/status_bar.h"
#include "ui/shell/tab_strip.h"
#include "ui/shell/window_input.h"
#include "ui/widgets/notice_bar.h"
#include "ui/widgets/state_view.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QPainter>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

void pressButtonOfNotice(const Page& page) {
    for (const auto* state : page.findChildren<widgets::StateView*>())
        if (auto* button = state->findChild<widgets::Button*>(); button != nullptr && button->isVisible())
            return button->click();
}

class TopBar : public QWidget {
public:
    explicit TopBar(QWidget* parent)
        : QWidget(parent) {
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    QSize sizeHint() const override { return {200, theme::of(this).rowHeight() + 10}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        QPainter painter(this);
        painter.fillRect(rect(), t.sunken);
        painter.fillRect(QRect(0, height() - 1, width(), 1), t.line);
    }
};

QBoxLayout* tightLayout(QBoxLayout::Direction direction, QWidget* parent) {
    auto* layout = new QBoxLayout(direction, parent);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    return layout;
}

} // namespace

MainWindow::MainWindow(ActionRegistry& actions, const PageRegistry& pages, WindowState& state, models::JobRunner* jobs,
                       WindowCommands commands)
    : m_actions(actions)
    , m_pages(pages)
    , m_state(state)
    , m_jobs(jobs)
    , m_commands(std::move(commands))
    , m_tasks(new TaskList(jobs, this))
    , m_input(new WindowInput(this))
    , m_tick(new QTimer(this))
    , m_saveTimer(new QTimer(this)) {
    setWindowTitle(u"Samsa"_s);
    setMinimumSize(800, 520);
    if (!models::zone::set(Preferences::load(state).timeZone))
        models::zone::set({});
    makeGoActions();
    makeTabActions();
    makeProgramActions();
    makeTopicActions();
    makeWidgets();
    refreshTopicActions({});
#ifdef Q_OS_MACOS
    QTimer::singleShot(0, this, &MainWindow::makeMenuBar); // By then, the window has a tab.
#endif
    m_tick->setInterval(250);
    m_saveTimer->setSingleShot(true);
    m_saveTimer->setInterval(200);
    connect(m_saveTimer, &QTimer::timeout, this, &MainWindow::saveTabs);
    connect(&state, &WindowState::saveFailed, this, [this](const QString& why) {
        notify({tr("Samsa cannot save your tabs, drafts and preferences (%1). If you close the window now, their "
                   "latest changes are lost.")
                    .arg(why),
                theme::Tone::Bad});
    });
    connect(m_tasks, &TaskList::finished, this, [this](Notice outcome) {
        if (outcome.cluster != place().cluster) // The user must hear of it, whichever cluster is shown.
            outcome.cluster.clear();
        notify(outcome);
    });
    connect(m_input, &WindowInput::altTapped, this, [this] {
        if (!isCovered())
            showMenu();
    });
    connect(m_input, &WindowInput::historyWanted, this, [this](int by) {
        if (!isCovered())
            step(by);
    });
    connect(m_input, &WindowInput::pressed, this, [this](const QWidget* widget) {
        if (widget != m_drawerButton && !m_sidebar->isAncestorOf(widget))
            setDrawerOpen(false);
    });
    connect(qApp, &QApplication::focusChanged, this, &MainWindow::rescueFocus);
    restoreGeometryState();
    restoreTabs();
}

MainWindow::~MainWindow() {
    qApp->disconnect(this);
    m_sidebar->setFootActions({});
    delete m_input;
    m_body->removeEventFilter(this);
    m_header->show({});
    for (Tab* tab : m_tabs.all()) {
        tab->disconnect(this);
        tab->releasePages();
    }
    delete m_stack; // The pages go before the tabs that they use, and may still write their state.
    saveTabs();
}

void MainWindow::makeWidgets() {
    auto* center = new QWidget(this);
    QWidget* top = makeTopBar(center);
    m_body = new QWidget(center);
    QList<QAction*> additions;
    for (const QString& id : {u"file.addConnection"_s, u"file.startCluster"_s, u"file.startDemo"_s})
        if (Action* action = m_actions.find(id))
            additions.append(action);
    // placeSidebar() positions it, because a drawer covers the page.
    m_sidebar = new Sidebar(m_pages, m_state, additions, m_actions.find(u"go.palette"_s), m_body);
    m_lockBand = new Band(Band::Look::Solid, m_body);
    m_header = new HeaderBar(m_body);
    m_connectionBand = new Band(Band::Look::Tinted, m_body);
    m_stack = new QStackedWidget(m_body);
    m_stack->addWidget(new QWidget(m_stack));
    m_status = new StatusBar(*m_tasks, m_actions.find(u"view.jobs"_s), m_actions.find(u"file.preferences"_s), center);
    auto* main = tightLayout(QBoxLayout::TopToBottom, m_body);
    main->addWidget(m_lockBand);
    main->addWidget(m_header);
    main->addWidget(m_connectionBand);
    main->addWidget(m_stack, 1);
    auto* whole = tightLayout(QBoxLayout::TopToBottom, center);
    whole->addWidget(top);
    whole->addWidget(m_body, 1);
    whole->addWidget(m_status);
    setCentralWidget(center);
    m_body->installEventFilter(this);

    m_notice = new widgets::NoticeBar(center, m_status);
    connect(m_notice, &widgets::NoticeBar::placed, m_status, &StatusBar::avoid);
    connect(m_status, &StatusBar::endWidthChanged, m_notice, &widgets::NoticeBar::setEndMargin);
    m_palette = new Palette(m_actions, this);
    m_palette->addSource([this](const QString&, int) { return placesForPalette(); });
    for (const PageSpec& spec : m_pages.entries())
        for (const PageCommand& command : spec.commands)
            m_palette->setKeywords(command.id, command.keywords);
    connect(m_palette, &Palette::chosen, this, &MainWindow::go);
    // Another page of the topic that is shown opens as it was left, with its search.
    const auto choose = [this](const Location& target) {
        const bool isSubTab = !target.name.isEmpty() && target.name == place().name && target.view.isEmpty() &&
                              m_pages.familyOf(target.kind) == kTopicFamily && !m_pages.topicOf(place()).isEmpty();
        isSubTab ? showSubTab(target.kind) : go(target);
    };
    connect(m_sidebar, &Sidebar::chosen, this, choose);
    connect(m_sidebar, &Sidebar::pinsChanged, this, &MainWindow::refreshHeader);
    connect(m_sidebar, &Sidebar::clusterChosen, this, &MainWindow::showCluster);
    connect(m_header, &HeaderBar::locationChosen, this, choose);
    connect(m_header, &HeaderBar::subTabChosen, this, &MainWindow::showSubTab);
    connect(m_strip, &TabStrip::chosen, this, [this](int index) { showTab(tabs().value(index)); });
    connect(m_strip, &TabStrip::closeWanted, this, [this](int index) { closeTab(tabs().value(index)); });
    connect(m_strip, &TabStrip::menuWanted, this,
            [this](int index, const QPoint& at) { showTabMenu(tabs().value(index), at); });
    connect(m_strip, &TabStrip::moved, this, [this](int from, int to) {
        m_tabs.move(tabs().value(from), to);
        refreshStrip();
        scheduleSave();
    });
}

QWidget* MainWindow::makeTopBar(QWidget* parent) {
    using theme::Face;
    auto* top = new TopBar(parent);
    m_brand = new QWidget(top);
    const auto drawer = [](const theme::Theme& t, bool) {
        return PieceLine{{Piece::icon(u"sidebar"_s, t.ink2, 16)}, 0, 6};
    };
    m_drawerButton = new FlatButton(widgets::localAction(this, tr("Sidebar"), [this] { setDrawerOpen(!m_drawerOpen); }),
                                    drawer, m_brand);
    const auto brand = [](const theme::Theme& t, bool hovered) {
        return PieceLine{{Piece::icon(u"beetle"_s, t.accent, 20), Piece::text(u"Samsa"_s, Face::Strong, t.ink),
                          Piece::icon(u"chevron-down"_s, hovered ? t.ink : t.ink2, 12)},
                         6,
                         6};
    };
    auto* menuButton = new FlatButton(m_actions.find(u"view.menu"_s), brand, m_brand);
    menuButton->setTinted(false);
    m_menuButton = menuButton;
    m_menuButton->setMinimumHeight(26);
    auto* left = tightLayout(QBoxLayout::LeftToRight, m_brand);
    left->setContentsMargins(theme::kGap, 0, theme::kGap, 0);
    left->addWidget(m_drawerButton);
    left->addWidget(m_menuButton);
    left->addStretch(1);
    m_strip = new TabStrip(m_actions.find(u"tab.new"_s), top);
    auto* row = tightLayout(QBoxLayout::LeftToRight, top);
    row->addWidget(m_brand);
    row->addWidget(m_strip, 1);
    row->addSpacing(4);
    return top;
}

void MainWindow::focusPage() {
    if (page() == nullptr)
        return;
    // A page that still waits for its cluster holds the focus itself, and refreshHeader() passes it on later.
    QWidget* first = page()->firstFocus();
    (first != nullptr && first->isVisible() ? first : page())->setFocus(Qt::OtherFocusReason);
}

void MainWindow::rescueFocus(const QWidget* before, QWidget* now) {
    // When the focused control is hidden or disabled, Qt hands the focus to the next one, wherever that is.
    // A dialog whose opener has gone leaves it nowhere.
    if (before == nullptr || before->window() != this || (before->isVisible() && before->isEnabled()))
        return;
    QTimer::singleShot(0, this, [this, heir = QPointer(now)] {
        const QWidget* focus = focusWidget();
        if (page() == nullptr || isCovered())
            return;
        if (focus == nullptr || !focus->isVisible() ||
            (focus == heir && !page()->isAncestorOf(focus) && !m_header->isAncestorOf(focus)))
            focusPage();
    });
}

void MainWindow::refreshBands() {
    const QString cluster = page() != nullptr ? currentTab()->cluster() : QString();
    m_lockBand->setContent(m_lockSource && !cluster.isEmpty() ? m_lockSource(cluster) : BandContent{});
    const PageSpec* spec = cluster.isEmpty() ? nullptr : m_pages.find(place().kind);
    BandContent second =
        m_connectionSource && spec != nullptr && spec->needsConnection ? m_connectionSource(cluster) : BandContent{};
    if (second.lead.isEmpty() && page() != nullptr) {
        const Pill own = page()->banner();
        second = {own.text, {}, own.tone, u"info"_s};
    }
    m_connectionBand->setContent(second);
}

void MainWindow::notify(const Notice& notice) {
    m_noticeText = notice.text;
    m_noticeCluster = notice.cluster;
    m_noticeTab = nullptr;
    m_notice->tell(notice.text, notice.tone, notice.actionText, notice.action);
    if (!notice.link.isEmpty() && !(notice.link.sameLocation(place()) && notice.link.view.isEmpty()))
        m_notice->offerLink(notice.linkText, [this, link = notice.link] { go(link); });
    QTimer::singleShot(0, m_tasks, &TaskList::refresh); // It may announce a task that waits.
}

void MainWindow::withdrawNotice(const QString& text) {
    if (text == m_noticeText)
        m_notice->hide();
}

void MainWindow::copy(const QString& text, const QString& what) {
    QApplication::clipboard()->setText(text);
    notify({tr("Copied %1").arg(what), theme::Tone::Good});
}

QVariant MainWindow::state(const Location& place, const QString& key) const {
    return m_state.value(u"view/"_s + place.cluster, place.kind + u'/' + key);
}

void MainWindow::setState(const Location& place, const QString& key, const QVariant& value) {
    m_state.setValue(u"view/"_s + place.cluster, place.kind + u'/' + key, value);
    if (place.kind == kTopicList) // The list of topics pins them, too.
        m_sidebar->refresh();
}

QVariant MainWindow::tabState(const QString& key) const {
    return currentTab() != nullptr ? currentTab()->tabState(key) : QVariant();
}

void MainWindow::setTabState(const QString& key, const QVariant& value) {
    if (currentTab() != nullptr)
        currentTab()->setTabState(key, value);
}

void MainWindow::addTask(RunningTask task) {
    m_tasks->add(std::move(task));
}

void MainWindow::setTasks(std::function<QList<Task>()> tasks) {
    m_tasks->setWaiting(std::move(tasks));
}

QObject* MainWindow::tickSource() {
    if (!m_tick->isActive()) // Pages use their tab's timer, so this one runs only on request.
        m_tick->start();
    return m_tick;
}

void MainWindow::onTick(QWidget* receiver, std::function<void()> f) {
    connect(static_cast<QTimer*>(tickSource()), &QTimer::timeout, receiver, [receiver, f = std::move(f)] {
        if (receiver->isVisible() && !receiver->window()->isMinimized())
            f();
    });
}

void MainWindow::setSidebar(const QList<SidebarSection>& sections) {
    const bool hasChanged = sections != m_sidebar->sections();
    m_sidebar->setSections(sections); // Its topics and its foot may have changed in any case.
    if (hasChanged) {
        assignClusterColors();
        assignPageKeys(m_actions, m_pages, place().cluster);
        refreshStrip();
    }
    refreshHeader(); // The counts of the sub-tabs and the bands come from the same sources.
}

void MainWindow::assignClusterColors() {
    std::array<int, theme::kClusterColors> uses{};
    QList<const SidebarCluster*> uncolored;
    for (const auto& section : sections()) {
        for (const auto& cluster : section.clusters) {
            const QVariant saved = m_state.value(u"colors"_s, cluster.key);
            if (!saved.isValid() || saved.toInt() < 0 || saved.toInt() >= theme::kClusterColors) {
                uncolored.append(&cluster);
                continue;
            }
            theme::setClusterColor(cluster.key, saved.toInt());
            ++uses[saved.toUInt()];
        }
    }
    for (const SidebarCluster* cluster : uncolored) {
        // Among the least used colors, production takes magenta first and other clusters take it last.
        const auto cost = [&uses, cluster](std::size_t color) {
            return std::pair(uses[color], (color == 1) != cluster->production);
        };
        std::size_t least = 0;
        for (std::size_t color = 1; color < uses.size(); ++color)
            least = cost(color) < cost(least) ? color : least;
        ++uses[least];
        const int index = static_cast<int>(least);
        theme::setClusterColor(cluster->key, index);
        m_state.setValue(u"colors"_s, cluster->key, index);
    }
}

void MainWindow::applyPreferences(const Preferences& preferences) {
    preferences.save(m_state);
    models::zone::set(preferences.timeZone);
    if (m_commands.setAppearance)
        m_commands.setAppearance(preferences);
    m_status->refreshZone();
    refreshHeader();
    update();
}

bool MainWindow::isCovered() const {
    return m_palette->isVisible() ||
           std::ranges::any_of(findChildren<widgets::Dialog*>(Qt::FindDirectChildrenOnly), &QWidget::isVisible);
}

bool MainWindow::event(QEvent* event) {
    const bool handled = QMainWindow::event(event);
    // The constructor adds children before it has initialized all members.
    if (event->type() == QEvent::ChildAdded || !m_restored)
        return handled;
    switch (event->type()) {
    case QEvent::Move:
        fitToScreen();
        [[fallthrough]];
    case QEvent::Resize:
        rememberGeometry();
        break;
    case QEvent::KeyPress: // A page that shows only a notice has the focus itself.
        if (const int key = static_cast<QKeyEvent*>(event)->key();
            (key == Qt::Key_Return || key == Qt::Key_Enter) && page() != nullptr && page()->hasFocus())
            pressButtonOfNotice(*page());
        break;
    case QEvent::ActivationChange:
        fitToScreen();
        break;
    case QEvent::WindowStateChange:
        rememberGeometry();
        if (currentTab() != nullptr)
            currentTab()->setTicking(!isMinimized());
        break;
    default:
        break;
    }
    return handled;
}

bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    const auto type = event->type();
    if (watched == m_body &&
        (type == QEvent::Resize || type == QEvent::FontChange || type == QEvent::LayoutDirectionChange))
        placeSidebar();
    return QMainWindow::eventFilter(watched, event);
}

void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && m_drawerOpen)
        setDrawerOpen(false);
    else
        QMainWindow::keyPressEvent(event);
}

void MainWindow::closeNow() {
    m_closingNow = true;
    close();
}

bool MainWindow::confirmQuit() {
    if (m_quitQuestion && m_quitQuestion->isVisible())
        return false;
    const QStringList unfinished = m_tasks->unfinished();
    if (unfinished.isEmpty())
        return !m_mayClose || m_mayClose();
    const int count = static_cast<int>(unfinished.size());
    const QString consequence =
        tr("Quitting stops all running tasks. What they have already sent or changed is not undone.");
    auto* dialog = new widgets::Dialog(tr("Quit with %n running task(s)?", nullptr, count),
                                       unfinished.mid(0, 8).join(u'\n') + u"\n\n"_s + consequence, this);
    m_quitQuestion = dialog;
    dialog->addChoice(tr("Stop and quit"), theme::ButtonKind::Normal, [this, dialog] {
        dialog->dismiss();
        if (!m_mayClose || m_mayClose())
            closeNow();
    });
    dialog->addChoice(tr("Keep Samsa open"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
    return false;
}

void MainWindow::closeEvent(QCloseEvent* event) {
    const bool wasFailing = m_state.isFailing();
    saveTabs();
    m_state.saveNow();
    // The window stays open once, so that the user can read why nothing was saved.
    const bool hasNewFailure = m_state.isFailing() && !wasFailing;
    if (!m_closingNow && !qApp->isSavingSession() && (hasNewFailure || !confirmQuit())) {
        event->ignore();
        return;
    }
    m_tasks->stopAll();
    event->accept();
    QApplication::quit();
}

} // namespace ui::shell
