#include "ui/topics/selection_panel.h"

#include "models/base/format.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>

namespace ui::topics {

using namespace Qt::StringLiterals;
using theme::Face;
using theme::Ink;
using widgets::PlainLabel;

namespace {

constexpr int kPanelWidth = 244;
constexpr int kPanelMargin = 13;
constexpr qsizetype kGroupsNamedMax = 10;

PlainLabel* cutLabel(QWidget* parent, Face face, Ink ink) {
    auto* label = (new PlainLabel({}, parent, face, ink))->shrinkable();
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    return label;
}

void setKeepsRoom(QWidget* widget, bool keepsRoom) {
    auto policy = widget->sizePolicy();
    policy.setRetainSizeWhenHidden(keepsRoom);
    widget->setSizePolicy(policy);
}

QVBoxLayout* addColumn(QBoxLayout* layout, int spacing) {
    auto* column = new QVBoxLayout;
    column->setSpacing(spacing);
    layout->addLayout(column, 1);
    return column;
}

Face largestFaceFor(const QWidget* panel, const QString& text) {
    const int room = theme::scaled(panel, kPanelWidth) - 2 * kPanelMargin;
    for (const Face face : {Face::Figure, Face::Title}) {
        if (theme::textWidth(theme::of(panel).font(face), text) + 2 <= room)
            return face;
    }
    return Face::Strong;
}

QString readByExplanation(const ReadBy& read) {
    if (read.waiting.isEmpty() && read.exceptsNewest)
        return SelectionPanel::tr("These groups have committed all of the messages, except some of the last minute.");
    if (read.waiting.isEmpty())
        return SelectionPanel::tr("These groups have committed offsets past the messages.");
    QStringList names = read.waiting.mid(0, kGroupsNamedMax);
    if (read.waiting.size() > names.size())
        names.append(u"…"_s);
    return SelectionPanel::tr("These groups have not committed past all of the messages: %1").arg(names.join(u", "));
}

} // namespace

SelectionPanel::SelectionPanel(const Actions& actions, QWidget* parent)
    : QWidget(parent)
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_title(cutLabel(this, Face::Strong, Ink::Primary))
    , m_clear((new widgets::Button(actions.clear, tr("Clear"), theme::ButtonKind::Quiet, this))->small())
    , m_time(cutLabel(this, Face::Small, Ink::Secondary))
    , m_amount(cutLabel(this, Face::Figure, Ink::Primary))
    , m_weekBefore(cutLabel(this, Face::Small, Ink::Secondary))
    , m_arrivals(new PlainLabel(
          tr("This counts messages by when they arrived. The list selects them by timestamp, so it may show fewer."),
          this, Face::Small, Ink::Secondary)) {
    setAccessibleName(tr("Selected period"));
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    m_layout->setContentsMargins(kPanelMargin, 7, kPanelMargin, kPanelMargin);
    setKeepsRoom(m_clear, true);

    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_clear);
    auto* amount = addColumn(m_layout, 0);
    amount->addLayout(head);
    amount->addWidget(m_time);
    amount->addSpacing(4);
    amount->addWidget(m_amount);
    amount->addWidget(m_weekBefore);

    auto* lines = addColumn(m_layout, 3);
    m_lines = {addLine(lines), addLine(lines), addLine(lines)};

    auto* buttons = addColumn(m_layout, 6);
    m_arrivals->setWordWrap(true);
    m_arrivals->setMaximumWidth(theme::scaled(this, kPanelWidth) - 2 * kPanelMargin);
    buttons->addWidget(m_arrivals);
    for (auto* button : {new widgets::Button(actions.open, theme::ButtonKind::Primary, this),
                         new widgets::Button(actions.sendAgain, theme::ButtonKind::Normal, this)}) {
        button->setSizePolicy(QSizePolicy::MinimumExpanding, QSizePolicy::Fixed);
        buttons->addWidget(button);
    }
    for (auto* column : {amount, lines, buttons})
        column->setAlignment(Qt::AlignVCenter);
    setNarrow(false);
}

SelectionPanel::Line SelectionPanel::addLine(QBoxLayout* column) {
    const Line line{cutLabel(this, Face::Text, Ink::Secondary), (new PlainLabel({}, this))->shrinkable()};
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    row->addWidget(line.name, 1);
    row->addWidget(line.value);
    column->addLayout(row);
    return line;
}

void SelectionPanel::Line::set(const QString& nameText, const QString& valueText, const QString& explanation) const {
    name->setText(valueText.isEmpty() ? QString() : nameText);
    value->setText(valueText);
    value->setToolTip(explanation.isEmpty() ? QString() : u"<span>%1</span>"_s.arg(explanation.toHtmlEscaped()));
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
    // Nothing may move while the user drags.
    setKeepsRoom(m_arrivals, activity != nullptr && amountOf(*activity, allSteps(*activity)).isApproximate);
    if (activity == nullptr) {
        m_arrivals->hide();
        for (auto* label : {m_time, m_weekBefore})
            label->clear();
        m_amount->setText(models::format::count(-1));
        for (const Line& line : std::as_const(m_lines))
            line.set({}, {});
        return;
    }
    const Steps steps = selection.isEmpty() ? allSteps(*activity) : selection;
    const Amount amount = amountOf(*activity, steps);
    m_arrivals->setVisible(amount.isApproximate);
    m_time->setText(timeText(*activity, steps));
    m_amount->setMinimumHeight(QFontMetrics(theme::of(this).font(Face::Figure)).height());
    m_amount->setFace(largestFaceFor(this, amount.title()));
    m_amount->setText(amount.title());
    m_weekBefore->setText(weekBeforeText(*activity, steps));

    Amount busiestStep{.isApproximate = amount.isApproximate, .isPartial = amount.isPartial};
    for (qsizetype step = steps.first; step < steps.last; ++step)
        busiestStep.messages = std::max(busiestStep.messages, activity->steps[step].messages);
    const bool hasBusiestStep = busiestStep.messages > 0 && steps.last - steps.first > 1;
    m_lines[0].set(tr("Busiest %1").arg(models::format::duration(activity->period.stepMs)),
                   hasBusiestStep ? busiestStep.shortText() : QString());

    const QList<Strip> strips = stripsOf(*activity, steps);
    if (const Strip* busiest = busiestOf(strips); busiest != nullptr && strips.size() > 1)
        m_lines[1].set(tr("In partition %1").arg(busiest->partition), busiest->amount.shortText(),
                       tr("This partition got the most messages."));
    else
        m_lines[1].set({}, {});

    const ReadBy read = groups != nullptr ? readBy(*activity, steps, *groups) : ReadBy();
    m_lines[2].set(read.exceptsNewest ? tr("Nearly all read by") : tr("Already read by"), read.text,
                   read.text.isEmpty() ? QString() : readByExplanation(read));
}

} // namespace ui::topics
