#include "ui/topics/selection_panel.h"

#include "ui/shell/pieces.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"

#include <QBoxLayout>

#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using theme::Face;
using theme::Ink;
using widgets::DoubtedLabel;
using widgets::PlainLabel;

namespace {

constexpr int kPanelWidth = 244;
constexpr int kPanelMargin = 13;
constexpr qsizetype kGroupsNamedMax = 10;

QString waitingGroupsText(const QStringList& groups) {
    if (groups.isEmpty())
        return {};
    QStringList names = groups.mid(0, kGroupsNamedMax);
    if (groups.size() > names.size())
        names.append(u"…"_s);
    return SelectionPanel::tr("Not yet read by %1").arg(names.join(u", "));
}

} // namespace

SelectionPanel::SelectionPanel(const Actions& actions, QWidget* parent)
    : QWidget(parent)
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_title(new PlainLabel({}, this, Face::Strong))
    , m_clear((new widgets::Button(actions.clear, tr("Clear"), theme::ButtonKind::Quiet, this))->small())
    , m_time(new PlainLabel({}, this, Face::Small, Ink::Secondary))
    , m_amount(new DoubtedLabel(this, Face::Title))
    , m_weekBefore(new PlainLabel({}, this, Face::Small, Ink::Secondary))
    , m_readBy(new DoubtedLabel(this, Face::Text, Ink::Secondary)) {
    setAccessibleName(tr("Selected period"));
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    m_layout->setContentsMargins(kPanelMargin, 7, kPanelMargin, kPanelMargin);
    for (auto* label : QList<PlainLabel*>{m_title, m_time, m_amount, m_weekBefore, m_readBy})
        label->shrinkable()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto keepsRoom = m_clear->sizePolicy();
    keepsRoom.setRetainSizeWhenHidden(true);
    m_clear->setSizePolicy(keepsRoom);

    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_clear);
    auto* words = new QVBoxLayout;
    words->setSpacing(3);
    words->addLayout(head);
    for (auto* label : QList<PlainLabel*>{m_time, m_amount, m_weekBefore, m_readBy})
        words->addWidget(label);
    words->addStretch(1);
    m_layout->addLayout(words, 1);

    auto* buttons = new QVBoxLayout;
    buttons->setSpacing(6);
    buttons->setAlignment(Qt::AlignVCenter);
    for (auto* button : {new widgets::Button(actions.open, theme::ButtonKind::Primary, this),
                         new widgets::Button(actions.sendAgain, theme::ButtonKind::Normal, this)}) {
        button->setSizePolicy(QSizePolicy::MinimumExpanding, QSizePolicy::Fixed);
        buttons->addWidget(button);
    }
    m_layout->addLayout(buttons);
    setNarrow(false);
}

void SelectionPanel::setNarrow(bool isNarrow) {
    m_layout->setDirection(isNarrow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_layout->setSpacing(isNarrow ? 2 * theme::kPad : 6);
    setMinimumWidth(isNarrow ? 0 : theme::scaled(this, kPanelWidth));
}

void SelectionPanel::describe(const TopicActivity* activity, const Steps& selection,
                              const models::session::GroupsSnapshot* groups) {
    m_title->setText(selection.isEmpty() ? tr("Whole period") : tr("Selected"));
    m_clear->setVisible(!selection.isEmpty());
    if (activity == nullptr) {
        m_time->clear();
        m_amount->hide();
        m_weekBefore->hide();
        showReaders({});
        return;
    }
    const Steps steps = selection.isEmpty() ? allSteps(*activity) : selection;
    m_time->setText(timeText(*activity, steps));
    showAmount(*activity, steps);
    // The total is said once. A label without a text keeps its room, so that nothing moves while the user drags.
    const bool showsAmount =
        !selection.isEmpty() || (!activity->headlineHasTotal && amountOf(*activity, steps).messages > 0);
    const auto hasWeekBefore = [](const models::activity::ActivityStep& step) { return step.weekBefore > 0; };
    m_amount->setVisible(showsAmount);
    m_weekBefore->setVisible(showsAmount && std::ranges::any_of(activity->steps, hasWeekBefore));
    showReaders(groups != nullptr ? readBy(*activity, steps, *groups) : ReadBy());
}

void SelectionPanel::showAmount(const TopicActivity& activity, const Steps& steps) {
    const Amount amount = amountOf(activity, steps);
    QStringList doubts = doubtsOf(activity, steps);
    if (amount.isApproximate && amount.messages > 0)
        doubts.append(tr("The list selects messages by timestamp, so it may show fewer."));
    const Amount shown = amount.messages > 0 ? Amount{.messages = amount.messages} : amount;
    m_amount->set(shown.title(), doubts.join(u' '));
    m_weekBefore->setText(weekBeforeText(activity, steps));
}

void SelectionPanel::showReaders(const ReadBy& read) {
    m_readBy->set(read.text.isEmpty() ? QString() : tr("Read by %1").arg(read.text),
                  read.exceptsNewest && read.waiting.isEmpty()
                      ? tr("Some messages from the last minute are still unread.")
                      : QString());
    m_readBy->setToolTip(shell::plainToolTip(waitingGroupsText(read.waiting)));
}

} // namespace ui::topics
