#include "ui/overview/happened_card.h"

#include "models/base/time_zone.h"
#include "models/inventory/change_words.h"
#include "models/problems/problem_log.h"
#include "models/problems/time_bounds.h"
#include "models/series/past_view.h"
#include "ui/charts/time_axis.h"
#include "ui/overview/problem_lane.h"
#include "ui/overview/sentences.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/many.h"

#include <QEvent>
#include <QGridLayout>

namespace ui::overview {

using models::problems::roundedUpToMinute;
using models::timeline::ClusterChange;
using widgets::PlainLabel;

namespace {

/// The watched time is known to this part of the period.
constexpr int kWatchedColumns = 500;
/// A sentence of two lines keeps this distance from the lines between rows.
constexpr int kRowPadding = 3;

/// The columns of the grid. Those between them are gaps.
enum HappenedColumn { KindColumn = 1, WhatColumn = 3, UndoColumn = 5, WhenColumn = 7, HappenedColumnCount = 9 };

/// "13:12–13:18", or one time if both lie in the same minute.
QString timesText(qint64 fromMs, qint64 toMs, qint64 nowMs) {
    QString start = timeText(fromMs, nowMs);
    if (start == timeText(toMs, nowMs))
        return start;
    return QStringLiteral("%1\u2013%2").arg(start, timeText(toMs, fromMs));
}

/// The time for which the problem's label was true.
QString timesText(const models::problems::Problem& problem, qint64 nowMs) {
    const qint64 toMs = problem.endedEarlier ? roundedUpToMinute(problem.endMs) : problem.endMs;
    const qint64 fromMs = problem.kindBeganEarlier() ? roundedUpToMinute(problem.kindSinceMs()) : problem.kindSinceMs();
    return timesText(std::min(fromMs, toMs), toMs, nowMs);
}

QString timesText(const ClusterChange& change, qint64 nowMs) {
    const bool isInOneMinute = timeText(change.fromMs, nowMs) == timeText(change.toMs, nowMs);
    return timesText(change.fromMs, isInOneMinute ? change.toMs : roundedUpToMinute(change.toMs), nowMs);
}

qint64 sortTimeOf(const models::problems::Problem& problem) {
    return problem.kindSinceMs();
}

qint64 sortTimeOf(const ClusterChange& change) {
    return change.toMs;
}

ProblemLane::Bar barOf(const models::problems::Problem& problem) {
    return {{problem.startMs, problem.endMs}, lastedText(problem.startMs, problem.endMs)};
}

ProblemLane::Bar barOf(const ClusterChange& change) {
    return {{change.fromMs, change.toMs}, models::inventory::authorOf(change), true};
}

} // namespace

HappenedCard::HappenedCard(const models::problems::ProblemLog* log, const models::series::MetricsStore* store,
                           const charts::TimeAxis* axis, QAction* allEvents, QWidget* parent)
    : Card(tr("What happened"), {}, parent)
    , m_log(log)
    , m_axis(axis)
    , m_past(new models::series::PastView(store, this))
    , m_table(new QWidget(this))
    , m_grid(new QGridLayout)
    , m_lane(new ProblemLane(m_table))
    , m_empty(new widgets::DoubtedLabel(this, theme::Face::Text, theme::Ink::Secondary)) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
    auto* more = widgets::localAction(this, {}, [this] {
        m_rowsMax = m_entries.size() > m_rowsMax ? m_rowsMax + kRowsMore : kRowsAtFirst;
        refreshRows();
    });
    m_more = (new widgets::Button(more, theme::ButtonKind::Quiet, this))->small();
    head()->addWidget(m_more);
    head()->addWidget((new widgets::Button(allEvents, theme::ButtonKind::Quiet, this))->small());
    head()->setContentsMargins(13, 0, 7, 0);
    m_grid->setHorizontalSpacing(0);
    m_grid->setVerticalSpacing(kRowPadding);
    for (const auto& [column, gapBefore] : {std::pair(KindColumn, 13),
                                            {WhatColumn, theme::kPad},
                                            {UndoColumn, theme::kGap},
                                            {WhenColumn, theme::kGap},
                                            {HappenedColumnCount, 13}})
        m_grid->setColumnMinimumWidth(column - 1, gapBefore);
    m_grid->setColumnMinimumWidth(KindColumn, kLabelWidthMin);
    m_grid->setColumnStretch(WhatColumn, 1);
    auto* rows = new QVBoxLayout(m_table);
    rows->setContentsMargins({});
    rows->addLayout(m_grid);
    m_table->installEventFilter(this);
    body()->setContentsMargins(1, 6, 1, 6);
    body()->setSpacing(5);
    body()->addWidget(m_table);
    auto* indented = new QHBoxLayout;
    indented->setContentsMargins(13, 0, 13, 0);
    indented->addWidget(m_empty);
    body()->addLayout(indented);
    connect(m_past, &models::series::PastView::loaded, this, &HappenedCard::refresh);
    refreshRows();
}

void HappenedCard::refresh() {
    using models::series::Quantity;
    const Stretch period{m_axis->fromMs(), m_axis->toMs()};
    const models::series::SeriesKey traffic{Quantity::MessagesPerSecond, models::series::Scope::Cluster, {}};
    m_past->want({traffic}, period.fromMs, period.toMs, kWatchedColumns);
    if (!m_past->isLoading()) // Otherwise the time that is still on disk would look unwatched.
        m_watched = watchedStretches(m_past->ownCut(traffic, period.fromMs, period.toMs, kWatchedColumns));
    const auto entries = entriesIn(period);
    const qint64 todayMs = models::zone::at(models::zone::today(), QTime(0, 0)).toMSecsSinceEpoch();
    if (entries != m_entries || todayMs != m_todayMs) {
        m_entries = entries;
        m_todayMs = todayMs;
        refreshRows();
    }
    if (!m_past->isLoading() && !m_log->isReading())
        m_empty->set(tr("No earlier problems."), doubtAboutPeriod(period, m_watched, m_reconstructed));
    refreshLane();
}

QList<HappenedCard::Entry> HappenedCard::entriesIn(const Stretch& period) const {
    QList<Entry> entries;
    for (const models::problems::Problem& problem : m_log->ended(period.fromMs, period.toMs))
        entries.append(problem);
    if (m_changes)
        for (const ClusterChange& change : *m_changes)
            if (change.toMs >= period.fromMs && (change.fromMs < period.toMs || m_axis->isLive()))
                entries.append(change);
    std::ranges::stable_sort(entries, std::greater(), [](const Entry& entry) {
        return std::visit([](const auto& each) { return sortTimeOf(each); }, entry);
    });
    return entries;
}

void HappenedCard::setNames(const shell::ClusterNames& names) {
    m_names = names;
    refreshRows();
}

void HappenedCard::alignWith(const QRect& plot) {
    m_plot = plot;
    refreshLane();
}

bool HappenedCard::eventFilter(QObject* watched, QEvent* event) {
    // The table's layout has handled these events before they arrive here.
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        refreshLane();
    return Card::eventFilter(watched, event);
}

void HappenedCard::addRow() {
    auto* undo = widgets::localAction(this, tr("Undo\u2026"), [this, index = m_rows.size()] {
        const Entry entry = m_entries.value(index);
        if (const auto* change = std::get_if<ClusterChange>(&entry))
            emit undoWanted(*change);
    });
    const Row row{widgets::hairline(m_table), new PlainLabel({}, m_table), new shell::SentenceLabel(m_table),
                  (new widgets::Button(undo, theme::ButtonKind::Normal, m_table))->small(),
                  new widgets::DoubtedLabel(m_table, theme::Face::Text, theme::Ink::Secondary)};
    row.label->setElide(Qt::ElideNone);
    row.times->setElide(Qt::ElideNone);
    row.times->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    const int top = 2 * static_cast<int>(m_rows.size());
    m_grid->addWidget(row.line, top, 0, 1, HappenedColumnCount);
    m_grid->addWidget(row.label, top + 1, KindColumn);
    m_grid->addWidget(row.sentence, top + 1, WhatColumn);
    m_grid->addWidget(row.undo, top + 1, UndoColumn);
    m_grid->addWidget(row.times, top + 1, WhenColumn);
    m_rows.append(row);
}

void HappenedCard::fill(const Row& row, const models::problems::Problem& problem) {
    row.label->setText(labelOf(problem));
    row.sentence->set(sentenceOf(problem), namesOf(problem), m_names);
    row.undo->hide();
    row.times->set(timesText(problem, m_todayMs), doubtAboutTimes(problem));
    row.times->setToolTip(
        problem.hasChangedKind()
            ? tr("It followed another problem, which began at %1.").arg(timeText(problem.startMs, m_todayMs))
            : QString());
}

void HappenedCard::fill(const Row& row, const ClusterChange& change) {
    namespace inventory = models::inventory;
    const QString sentence = inventory::sentenceOf(change);
    row.label->setText(inventory::labelOf(change));
    row.sentence->set(sentence, inventory::namesOf(change), m_names);
    row.undo->setVisible(change.canUndo);
    row.undo->setAccessibleDescription(sentence);
    row.times->set(timesText(change, m_todayMs), doubtAboutTimes(change, m_todayMs));
    row.times->setToolTip(inventory::originOf(change, m_todayMs));
}

void HappenedCard::refreshRows() {
    const qsizetype shown = std::min(m_entries.size(), m_rowsMax);
    while (m_rows.size() < shown)
        addRow();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows[i];
        for (auto* part : std::initializer_list<QWidget*>{row.line, row.label, row.sentence, row.times})
            part->setVisible(i < shown);
        row.label->setMinimumHeight(theme::of(this).rowHeight() - 1 - 2 * kRowPadding);
        if (i < shown)
            std::visit([&](const auto& each) { fill(row, each); }, std::as_const(m_entries)[i]);
        else
            row.undo->hide();
    }
    m_table->setVisible(shown > 0);
    m_empty->setVisible(shown == 0);
    const int more = widgets::many(std::min(m_entries.size() - shown, kRowsMore));
    m_more->action()->setText(more > 0 ? tr("Show %1 more").arg(more) : tr("Show fewer"));
    m_more->setVisible(m_entries.size() > kRowsAtFirst);
}

void HappenedCard::refreshLane() {
    const bool hasLane = m_plot.width() > 0 && 2 * m_plot.width() < width();
    const bool isMirrored = layoutDirection() == Qt::RightToLeft;
    // The lane ends with the plot on the side of the sentences, which get the room of the chart's scale.
    const QRect plot = m_plot.translated(-x() - m_table->x(), 0);
    const int toPlotEdge = isMirrored ? plot.right() : m_table->width() - plot.left();
    const int laneWidth = hasLane ? std::clamp(toPlotEdge, 0, m_table->width() / 2) : 0;
    const QMargins margins(isMirrored ? laneWidth : 0, 0, isMirrored ? 0 : laneWidth,
                           hasLane ? m_lane->axisHeight() + kRowPadding : 0);
    if (m_table->contentsMargins() != margins)
        m_table->setContentsMargins(margins);
    m_lane->setVisible(hasLane);
    if (!hasLane || m_table->isHidden())
        return;
    m_lane->setGeometry(isMirrored ? 0 : m_table->width() - laneWidth, 0, laneWidth, m_table->height());
    const int laneLeft = x() + m_table->x() + m_lane->x();
    ProblemLane::Content content{m_axis->fromMs(), m_axis->toMs(), m_plot.left() - laneLeft, m_plot.width()};
    for (qsizetype i = 0; i < std::min(m_entries.size(), m_rowsMax); ++i) {
        const QRect row = m_rows[i].line->geometry().united(m_rows[i].label->geometry());
        auto& bar = content.bars.emplaceBack(std::visit([](const auto& each) { return barOf(each); }, m_entries.at(i)));
        bar.rowTop = row.top();
        bar.rowHeight = row.height() + kRowPadding;
    }
    content.watched = m_watched;
    content.reconstructed = charts::without(m_reconstructed, m_watched);
    m_lane->setContent(content);
}

} // namespace ui::overview
