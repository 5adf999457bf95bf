#include "ui/topics/activity_card.h"

#include "ui/topics/activity_chart.h"
#include "ui/topics/partition_strips.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QDateTime>
#include <QGridLayout>
#include <QPainter>

namespace ui::topics {

using theme::Face;
using theme::Ink;
using widgets::PlainLabel;

namespace {

constexpr int kTextMargin = 13;
constexpr int kStripsHeadHeight = 36;
enum GridRow { ChartRow, NarrowPanelRow, StripsHeadRow, StripsRow };

} // namespace

ActivityCard::ActivityCard(const SelectionPanel::Actions& actions, QAction* showKeys, QWidget* parent)
    : Card(parent)
    , m_grid(new QGridLayout)
    , m_chart(new ActivityChart(this))
    , m_panel(new SelectionPanel(actions, this))
    , m_strips(new PartitionStrips(this))
    , m_figures(new StripFigures(this)) {
    m_stripsHead = makeStripsHead(showKeys);
    m_grid->setSpacing(0);
    m_grid->setColumnStretch(0, 1);
    m_grid->addWidget(m_chart, ChartRow, 0, Qt::AlignTop);
    m_grid->addWidget(m_panel, ChartRow, 1);
    m_grid->addWidget(m_stripsHead, StripsHeadRow, 0);
    m_grid->addWidget(m_strips, StripsRow, 0, Qt::AlignBottom);
    m_grid->addWidget(m_figures, StripsHeadRow, 1, 2, 1);
    body()->setContentsMargins(1, 1, 1, 1);
    body()->addLayout(m_grid);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    connect(m_chart, &StepPlot::selected, this, &ActivityCard::select);
    connect(m_strips, &StepPlot::selected, this, [this](const charts::Stretch& time) {
        m_chart->setFocus(Qt::MouseFocusReason); // The chart has the keys.
        select(time);
    });
    connect(m_chart, &ActivityChart::activated, actions.open, &QAction::trigger);
    setActivity(nullptr, nullptr);
}

QWidget* ActivityCard::makeStripsHead(QAction* showKeys) {
    auto* head = new QWidget(this);
    head->setFixedHeight(theme::scaled(this, kStripsHeadHeight));
    m_skew = (new PlainLabel({}, head, Face::Small, Ink::Secondary))->shrinkable();
    m_skew->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_keys = (new widgets::Button(showKeys, tr("Show its keys"), theme::ButtonKind::Quiet, head))->small();
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(kTextMargin, 0, theme::kGap, 0);
    row->setSpacing(theme::kGap);
    row->addWidget(new PlainLabel(tr("By partition"), head, Face::Strong));
    row->addWidget(m_skew, 1);
    row->addWidget(m_keys);
    return head;
}

void ActivityCard::setNarrow(bool isNarrow) {
    if (std::exchange(m_isNarrow, isNarrow) == isNarrow)
        return;
    m_grid->removeWidget(m_panel);
    if (isNarrow)
        m_grid->addWidget(m_panel, NarrowPanelRow, 0, 1, 2);
    else
        m_grid->addWidget(m_panel, ChartRow, 1);
    m_panel->setNarrow(isNarrow);
    m_figures->setNarrow(isNarrow);
    update();
}

void ActivityCard::setActivity(const std::shared_ptr<const TopicActivity>& activity,
                               const std::shared_ptr<const models::session::GroupsSnapshot>& groups) {
    m_activity = activity;
    m_groups = groups;
    showSelection();
    showStrips();
}

void ActivityCard::select(const charts::Stretch& time) {
    if (std::exchange(m_selection, time) == time)
        return;
    showSelection();
    emit selectionChanged();
}

Steps ActivityCard::selection() const {
    return m_activity ? stepsIn(*m_activity, m_selection) : Steps();
}

void ActivityCard::showSelection() {
    m_chart->setActivity(m_activity, m_selection);
    m_strips->setActivity(m_activity, m_selection);
    m_panel->describe(m_activity.get(), selection(), m_groups.get());
}

void ActivityCard::showStrips() {
    QList<Strip> strips = m_activity ? stripsOf(*m_activity, allSteps(*m_activity)) : QList<Strip>();
    if (strips.size() < 2 || busiestOf(strips) == nullptr) // They would add nothing to the bars.
        strips.clear();
    const auto skewed = std::ranges::find_if(std::as_const(strips), &Strip::isSkewed);
    m_skewedPartition = skewed != strips.cend() ? skewed->partition : -1;
    m_keys->setVisible(m_skewedPartition >= 0);
    m_strips->setStrips(strips);
    if (!strips.isEmpty()) {
        m_skew->setText(skewText(strips, m_activity->partitions.size()));
        m_figures->setStrips(*m_activity, strips, QDateTime::currentMSecsSinceEpoch());
    }
    for (QWidget* widget : std::initializer_list<QWidget*>{m_stripsHead, m_strips, m_figures})
        widget->setVisible(!strips.isEmpty());
    const int labelWidth = std::max(m_chart->labelWidth(), m_strips->labelWidth());
    m_chart->setLabelWidth(labelWidth);
    m_strips->setLabelWidth(labelWidth);
}

void ActivityCard::paintEvent(QPaintEvent* event) {
    Card::paintEvent(event);
    QPainter painter(this);
    const QColor line = theme::of(this).line;
    if (m_isNarrow)
        painter.fillRect(1, m_panel->y(), width() - 2, 1, line);
    else
        painter.fillRect(isRightToLeft() ? m_panel->geometry().right() : m_panel->x(), 1, 1, height() - 2, line);
    if (m_stripsHead->isVisible())
        painter.fillRect(1, m_stripsHead->y(), width() - 2, 1, line);
}

} // namespace ui::topics
