#include "ui/shell/header_bar.h"

#include "ui/shell/pieces.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QPainter>

namespace ui::shell {

namespace {

constexpr int kHeaderSpacing = 8;
constexpr int kShortestTitle = 110;
constexpr qsizetype kCommandsMax = 2;
/// Beside this many sub-tabs, a header below the roomy width has one command, whichever sub-tab is open.
constexpr qsizetype kManySubTabs = 5;
constexpr int kRoomyHeaderWidth = 1000;

bool isDeletion(const Action* action) {
    return action != nullptr && action->safety() == Safety::Destructive;
}

bool isUrgent(const Pill& pill) {
    return pill.tone == theme::Tone::Bad || pill.tone == theme::Tone::Warn || pill.tone == theme::Tone::Accent;
}

/// The actions that get a button: the last two that are not quiet.
QList<Action*> commandsOf(const PageHeader& header) {
    QList<Action*> commands = header.actions;
    commands.removeIf([&header](Action* action) {
        return action == nullptr || !action->isVisible() || header.quiet.contains(action);
    });
    while (!commands.isEmpty() && (commands.size() > kCommandsMax || isDeletion(commands.first())))
        commands.removeFirst();
    return commands;
}

} // namespace

class HeaderBar::SubTabButton : public widgets::Button {
public:
    SubTabButton(QAction* action, QWidget* parent)
        : Button(action, theme::ButtonKind::Quiet, parent) {
        setAttribute(Qt::WA_Hover);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    }
    void set(const HeaderSubTab& tab) {
        m_tab = tab;
        action()->setText(tab.title);
        setToolTip(plainToolTip(tab.countDoubt));
        const QString state = tab.current ? HeaderBar::tr("Current page") : tab.count;
        setAccessibleDescription(tab.countDoubt.isEmpty() ? state : state + QStringLiteral(". ") + tab.countDoubt);
        updateGeometry();
        update();
    }
    QSize sizeHint() const override { return {line(true).width(theme::of(this)), theme::of(this).rowHeight()}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        QPainter painter(this);
        line(m_tab.current).paint(&painter, rect(), layoutDirection(), t);
        if (m_tab.current || underMouse())
            painter.fillRect(QRect(8, height() - 2, width() - 16, 2), m_tab.current ? t.accent : t.line);
        if (hasFocus())
            theme::drawFocusRing(&painter, rect().adjusted(0, 6, 0, -6), t);
    }

private:
    [[nodiscard]] PieceLine line(bool strong) const {
        const auto& t = theme::of(this);
        return {{Piece::text(m_tab.title, strong ? theme::Face::Medium : theme::Face::Text,
                             strong || underMouse() ? t.ink : t.ink2),
                 Piece::figure(m_tab.count, t.ink3, !m_tab.countDoubt.isEmpty())},
                4,
                8};
    }
    HeaderSubTab m_tab;
};

HeaderBar::HeaderBar(QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(theme::kPad, 0, theme::kPageGap, 1);
    layout->setSpacing(kHeaderSpacing);
    m_crumbAction = widgets::localAction(this, QString(), [this] { emit locationChosen(m_crumbLocation); });
    m_crumb = new widgets::Button(m_crumbAction, theme::ButtonKind::Quiet, this);
    m_crumb->setProperty("samsaLeft", true);
    m_slash = new widgets::PlainLabel(QStringLiteral("/"), this, theme::Face::Text, theme::Ink::Tertiary);
    m_title = (new widgets::PlainLabel({}, this, theme::Face::Title))->shrinkable();
    m_title->setElide(Qt::ElideMiddle); // names of one cluster begin alike
    m_pillArea = new QWidget(this);
    auto* pills = new QHBoxLayout(m_pillArea);
    pills->setContentsMargins(0, 0, 0, 0);
    pills->setSpacing(kHeaderSpacing);
    m_toolLayout = new QHBoxLayout;
    m_actionLayout = new QHBoxLayout;
    m_actionLayout->setSpacing(kHeaderSpacing);
    layout->addWidget(m_crumb);
    layout->addWidget(m_slash);
    layout->addWidget(m_title);
    m_subTabLayout = new QHBoxLayout;
    m_subTabLayout->setSpacing(0);
    m_subTabLayout->setContentsMargins(6, 0, 0, 0);
    layout->addLayout(m_subTabLayout);
    layout->addWidget(m_pillArea);
    layout->addStretch(1);
    layout->addLayout(m_toolLayout);
    layout->addLayout(m_actionLayout);
    auto* openMore = widgets::localAction(this, tr("More"), [this] { showMore(); });
    const auto more = [](const theme::Theme& t, bool hovered) {
        const QColor ink = hovered ? t.ink : t.ink2;
        return PieceLine{
            {Piece::text(tr("More"), theme::Face::Medium, ink), Piece::icon(QStringLiteral("chevron-down"), ink, 12)}};
    };
    m_moreButton = new FlatButton(openMore, more, this);
    m_moreButton->hide();
    m_actionLayout->addWidget(m_moreButton);
}

QSize HeaderBar::sizeHint() const {
    return {200, theme::of(this).rowHeight() + 16};
}

bool HeaderBar::hasSubTabFocus() const {
    return std::ranges::any_of(m_subTabButtons, &QWidget::hasFocus);
}

QList<Action*> HeaderBar::buttonCommands() const {
    QList<Action*> commands;
    for (const auto* button : m_buttons)
        if (!button->isHidden())
            commands.append(qobject_cast<Action*>(button->action()));
    return commands;
}

QList<Action*> HeaderBar::moreCommands() const {
    const QList<Action*> buttons = buttonCommands();
    QList<Action*> commands;
    QList<Action*> deletions;
    for (Action* action : m_shown)
        if (action == nullptr || (action->isVisible() && !buttons.contains(action)))
            (isDeletion(action) ? deletions : commands).append(action);
    return commands << nullptr << deletions;
}

void HeaderBar::showMore() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("More"));
    menu->setToolTipsVisible(true);
    for (qsizetype i = 0; i < m_pillCount; ++i) {
        if (!m_pills[i]->isHidden())
            continue;
        const Location place = m_pillLocations[i];
        menu->addAction(plainMenuText(m_pills[i]->text()), this, [this, place] { emit locationChosen(place); })
            ->setEnabled(!place.isEmpty());
    }
    menu->addSeparator();
    for (const auto* button : m_subTabButtons)
        if (button->isHidden())
            menu->addAction(button->action());
    menu->addSeparator();
    for (Action* action : moreCommands()) {
        if (action != nullptr)
            menu->addAction(action);
        else
            menu->addSeparator();
    }
    // It ends where the button does, so that it stays within the window.
    const int left = isRightToLeft() ? menu->sizeHint().width() : m_moreButton->width() - menu->sizeHint().width();
    menu->popup(m_moreButton->mapToGlobal(QPoint(left, m_moreButton->height() + 2)));
}

void HeaderBar::showSubTabs(const QList<HeaderSubTab>& subTabs) {
    m_subTabs = subTabs;
    while (m_subTabButtons.size() > subTabs.size()) {
        auto* button = m_subTabButtons.takeLast();
        button->hide();
        button->deleteLater();
    }
    while (m_subTabButtons.size() < subTabs.size()) {
        auto* action = widgets::localAction(
            this, {}, [this, i = m_subTabButtons.size()] { emit subTabChosen(m_subTabs.value(i).kind); });
        auto* button = new SubTabButton(action, this);
        action->setParent(button);
        setTabOrder(m_subTabButtons.isEmpty() ? m_crumb : m_subTabButtons.last(), button);
        m_subTabButtons.append(button);
        m_subTabLayout->addWidget(button);
    }
    for (qsizetype i = 0; i < subTabs.size(); ++i)
        m_subTabButtons[i]->set(subTabs[i]);
}

void HeaderBar::showTools(QWidget* tools) {
    if (m_tools == tools)
        return;
    const QPointer<QWidget> earlier = std::exchange(m_tools, tools);
    const QPointer<QWidget> owner = std::exchange(m_toolsOwner, tools != nullptr ? tools->parentWidget() : nullptr);
    if (tools != nullptr) {
        m_toolLayout->addWidget(tools);
        tools->show();
    }
    if (!earlier)
        return;
    m_toolLayout->removeWidget(earlier);
    earlier->hide(); // That may move the focus, and so show the header again before it returns.
    if (earlier && owner && earlier != m_tools)
        earlier->setParent(owner);
}

static int widthOfTools(const PageHeader& header) {
    return header.tools != nullptr ? header.tools->minimumSizeHint().width() : 0;
}

static QStringList textsOf(const QList<Action*>& actions) {
    QStringList texts;
    for (const auto* action : actions)
        texts.append(action == nullptr || !action->isVisible() ? QString() : action->text());
    return texts;
}

/// Pages tell several times a second that something may be another way, and mostly nothing is here: to fit everything
/// into the line costs more than all else.
bool HeaderBar::shows(const PageHeader& header) const {
    if (header.actions.size() != m_shown.size() || m_primary != header.primary || m_tools != header.tools ||
        header.quiet.size() != m_quiet.size() || m_textScale != theme::of(this).textScale ||
        m_toolsWidth != widthOfTools(header))
        return false;
    for (qsizetype i = 0; i < m_shown.size(); ++i)
        if (m_shown[i] != header.actions[i])
            return false;
    for (qsizetype i = 0; i < m_quiet.size(); ++i)
        if (m_quiet[i] != header.quiet[i])
            return false;
    return header.title == m_last.title && header.crumb == m_last.crumb &&
           header.crumbLocation == m_last.crumbLocation && header.pills == m_last.pills &&
           textsOf(header.actions) == m_buttonTexts;
}

void HeaderBar::show(const PageHeader& header, const QList<HeaderSubTab>& subTabs) {
    if (shows(header) && subTabs == m_subTabs)
        return;
    showSubTabs(subTabs);
    m_last = {header.title, header.crumb, header.crumbLocation, header.pills};
    m_buttonTexts = textsOf(header.actions);
    m_textScale = theme::of(this).textScale;
    m_toolsWidth = widthOfTools(header);
    const bool crumb = !header.crumb.isEmpty();
    m_crumbAction->setText(header.crumb);
    m_crumbLocation = header.crumbLocation;
    m_crumb->setVisible(crumb);
    m_slash->setVisible(crumb);
    layout()->setContentsMargins(crumb ? theme::kPad - 8 : theme::kPad, 0, theme::kPageGap, 1);
    m_title->setText(header.title);
    while (m_pills.size() < header.pills.size()) {
        auto* pill = new widgets::PillLabel({}, theme::Tone::Neutral, m_pillArea);
        connect(pill, &widgets::PillLabel::pressed, this,
                [this, i = m_pills.size()] { emit locationChosen(Location(m_pillLocations.value(i))); });
        m_pills.append(pill);
        m_pillArea->layout()->addWidget(pill);
    }
    // The last pills are the first to go in a narrow window, so warnings and actions come first.
    QList<Pill> pills = header.pills;
    std::ranges::stable_partition(pills, isUrgent);
    m_hasUrgentPill = std::ranges::any_of(pills, isUrgent);
    m_pillLocations.clear();
    for (qsizetype i = 0; i < m_pills.size(); ++i) {
        if (i < pills.size()) {
            m_pillLocations.append(pills[i].place);
            m_pills[i]->set(pills[i].text, pills[i].tone);
            m_pills[i]->setLink(!pills[i].place.isEmpty());
            m_pills[i]->setToolTip(pills[i].toolTip.isEmpty()
                                       ? QString()
                                       : QStringLiteral("<span>%1</span>").arg(pills[i].toolTip.toHtmlEscaped()));
        }
    }
    m_pillCount = header.pills.size();
    showTools(header.tools);
    m_shown = {header.actions.begin(), header.actions.end()};
    m_quiet = {header.quiet.begin(), header.quiet.end()};
    m_primary = header.primary;
    showButtons(commandsOf(header));
    fit();
}

void HeaderBar::showButtons(const QList<Action*>& commands) {
    // The buttons are replaced only when the commands change, so they keep the focus while pills change.
    if (!std::ranges::equal(m_buttons, commands, {}, &widgets::Button::action,
                            [](QAction* action) { return action; })) {
        for (auto* button : std::exchange(m_buttons, {})) { // A click on one of them may have led here.
            m_actionLayout->removeWidget(button);
            button->hide();
            button->setText({});
            button->deleteLater();
        }
        for (Action* action : commands) {
            m_buttons.append(new widgets::Button(action, theme::ButtonKind::Normal, this));
            m_actionLayout->addWidget(m_buttons.last());
        }
    }
    QWidget* before = m_moreButton;
    setTabOrder(m_subTabButtons.isEmpty() ? m_crumb : m_subTabButtons.last(), before);
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const auto kind = isDeletion(commands[i]) ? theme::ButtonKind::Danger : theme::ButtonKind::Normal;
        m_buttons[i]->setKind(commands[i] == m_primary ? theme::ButtonKind::Primary : kind);
        setTabOrder(std::exchange(before, m_buttons[i]), m_buttons[i]);
    }
}

int HeaderBar::widthOfButtons() const {
    int all = 0;
    for (const auto* button : m_buttons)
        if (!button->isHidden())
            all += button->sizeHint().width() + kHeaderSpacing;
    return all + (m_moreButton->isHidden() ? 0 : m_moreButton->sizeHint().width() + kHeaderSpacing);
}

/// Commands that do not fit go into More, from the left. The last one may shorten the title, and a primary one stays.
void HeaderBar::fitButtons(int room, int spareOfTitle) {
    for (auto* button : m_buttons)
        button->setVisible(button->action() != nullptr && button->action()->isVisible());
    m_moreButton->setVisible(std::ranges::any_of(moreCommands(), [](const Action* each) { return each != nullptr; }));
    const bool isCrowded = m_subTabs.size() >= kManySubTabs && width() < theme::scaled(this, kRoomyHeaderWidth);
    bool isFirst = true;
    for (auto* button : m_buttons) {
        const bool isLast = button == m_buttons.last();
        const bool fits = isLast ? widthOfButtons() <= room + spareOfTitle : !isCrowded && widthOfButtons() <= room;
        const bool leadsWithDeletion = isFirst && isDeletion(qobject_cast<Action*>(button->action()));
        if (leadsWithDeletion || (!fits && button->action() != m_primary)) {
            button->hide();
            m_moreButton->show();
        }
        isFirst = isFirst && button->isHidden();
    }
}

void HeaderBar::fit() {
    m_fittedToolsWidth = m_tools ? m_tools->sizeHint().width() : 0;
    int titleWidth = std::min(m_title->sizeHint().width(), m_crumb->isHidden() ? 280 : 180);
    int room = width() - theme::kPad - theme::kPageGap - titleWidth - 4 * kHeaderSpacing;
    for (const auto* button : m_subTabButtons)
        room -= button->sizeHint().width();
    if (m_crumb->isVisibleTo(this))
        room -= m_crumb->sizeHint().width() + m_slash->sizeHint().width() + 20;
    if (m_tools)
        room -= std::max(m_tools->minimumSizeHint().width(),
                         std::min(theme::scaled(this, 160), m_tools->sizeHint().width())) +
                kHeaderSpacing;
    const int pill = m_pillCount > 0 ? m_pills.first()->sizeHint().width() + kHeaderSpacing : 0;
    const int spareOfTitle = std::max(0, titleWidth - kShortestTitle);
    // A warning displaces commands, but only if it then fits.
    const bool reservesPill =
        m_hasUrgentPill && m_moreButton->sizeHint().width() + kHeaderSpacing + pill <= room + spareOfTitle;
    const int roomForButtons = room - (reservesPill ? pill : 0);
    fitButtons(roomForButtons, spareOfTitle);
    // Then the title gets shorter, and at last the sub-tabs go into the menu, from the end.
    const int cut = std::clamp(widthOfButtons() - roomForButtons, 0, spareOfTitle);
    titleWidth -= cut;
    room += cut;
    m_title->setMinimumWidth(titleWidth);
    for (qsizetype i = m_subTabs.size() - 1; i >= 0; --i) {
        const bool shown = m_subTabs[i].current || widthOfButtons() <= room;
        m_subTabButtons[i]->setVisible(shown);
        if (!shown) {
            room += m_subTabButtons[i]->sizeHint().width();
            m_moreButton->show();
        }
    }
    int widthOfPills = 0;
    for (const auto* each : m_pills.first(m_pillCount))
        widthOfPills += each->sizeHint().width() + kHeaderSpacing;
    if (widthOfButtons() + widthOfPills > room && m_pillCount > 1 && m_moreButton->isHidden()) {
        m_moreButton->show();
        m_moreButton->setVisible(widthOfButtons() + pill <= room); // It must not displace the most important pill.
    }
    room -= widthOfButtons();
    // A narrow window drops whole pills, the last ones first: a word cut in half says nothing. What they said is in the
    // menu and in the title's tooltip.
    QStringList dropped;
    bool fits = true;
    for (qsizetype i = 0; i < m_pills.size(); ++i) {
        const int needed = m_pills[i]->sizeHint().width() + kHeaderSpacing;
        fits = fits && needed <= room;
        const bool shown = i < m_pillCount && fits;
        m_pills[i]->setVisible(shown);
        room -= shown ? needed : 0;
        if (i < m_pillCount && !shown)
            dropped.append(m_pills[i]->text());
    }
    m_title->setToolTip(dropped.isEmpty() ? QString() : QStringLiteral("<span>%1</span>").arg(dropped.join(QStringLiteral("; ")).toHtmlEscaped()));
    m_title->setAccessibleDescription(dropped.join(QStringLiteral("; ")));
}

bool HeaderBar::event(QEvent* event) {
    // Tools can grow by themselves, as the choice of a period does when it names a time.
    if (event->type() == QEvent::LayoutRequest && m_tools && m_tools->sizeHint().width() != m_fittedToolsWidth)
        fit();
    return QWidget::event(event);
}

void HeaderBar::resizeEvent(QResizeEvent*) {
    fit();
}

void HeaderBar::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        fit();
}

void HeaderBar::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.panel);
    painter.fillRect(QRect(0, height() - 1, width(), 1), t.line);
}

} // namespace ui::shell
