#include "ui/charts/time_chart.h"

#include "models/base/format.h"
#include "ui/charts/chart_legend.h"
#include "ui/charts/chart_scene.h"
#include "ui/charts/chart_table.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/short_names.h"

#include <QContextMenuEvent>
#include <QDateTime>
#include <QMenu>
#include <QPainter>
#include <QSet>
#include <algorithm>
#include <cmath>
#include <utility>

namespace ui::charts {

namespace {

using models::series::isOthersKey;

constexpr qint64 kDescribeEveryMs = 10'000;
constexpr qint64 kCutAtLeastEveryMs = 10'000; ///< A long period moves rarely, but gets new values.
constexpr int kScrollPx = 3;                  ///< A live chart moves by this much at a time,
constexpr qint64 kScrollMsMin = 2000;         ///< and not more often than this.

bool isNamedByEntity(const ChartLine& line) {
    using models::series::Scope;
    return (line.key.scope == Scope::Topic || line.key.scope == Scope::Group) && line.name == line.key.entity;
}

widgets::ShortNames shortNamesOf(const QList<ChartLine>& lines) {
    QStringList names;
    for (const auto& line : lines)
        if (isNamedByEntity(line))
            names.append(line.name);
    return widgets::ShortNames(names);
}

/// A topic or group gets the same color at every start, unless another line has it. Gray, the last, is taken last.
int freeColourFor(const ChartLine& line, const QSet<int>& taken) {
    constexpr int kClearColors = 4; // Olive is left for lines whose color is taken.
    constexpr int kGray = 5;
    const int preferred = isNamedByEntity(line) ? qChecksum(line.name.toUtf8()) % kClearColors : 0;
    for (int tried = 0; tried < kGray; ++tried)
        if (const int colour = (preferred + tried) % kGray; !taken.contains(colour))
            return colour;
    return kGray;
}

/// A commit is seen up to a poll late, so narrow columns would draw steady reading as a zigzag.
int columnsOfLines(const QList<ChartLine>& lines, qint64 spanMs, int widthPx) {
    constexpr qint64 kReadingColumnMs = 30'000, kColumnsMin = 4;
    const auto isReading = [](const ChartLine& line) {
        return line.key.quantity == models::series::Quantity::ReadPerSecond;
    };
    const int columns = columnsFor(spanMs, widthPx);
    if (std::ranges::none_of(lines, isReading))
        return columns;
    return static_cast<int>(std::clamp<qint64>(spanMs / kReadingColumnMs, kColumnsMin, columns));
}

} // namespace

TimeChart::TimeChart(const QString& title, Unit unit, const models::series::MetricsStore* store, TimeAxis* axis,
                     QWidget* parent)
    : QWidget(parent)
    , m_title(title)
    , m_unit(unit)
    , m_store(store)
    , m_past(new models::series::PastView(store, this))
    , m_axis(axis)
    , m_plot(new ChartPlot(this))
    , m_axisDoubt(new widgets::Doubt(this, widgets::Doubt::Line::None))
    , m_legend(new ChartLegend(this))
    , m_scene(std::make_unique<ChartScene>())
    , m_emptyText(tr("No data yet")) {
    m_legend->hide(); // until a card takes it
    setFocusPolicy(Qt::StrongFocus);
    widgets::setAccessibleRole(this, QAccessible::Chart);
    setMouseTracking(true);
    setAccessibleName(title);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_plot->setOverlay([this](QPainter* painter) { paintOver(painter); });
    connect(m_plot, &ChartPlot::laidOut, this, [this] {
        if (m_axis)
            m_axisDoubt->mark(dottedAxisRect(*m_plot, *m_scene), tr("Time axis"),
                              doubtOfAxis(m_scene->coverage, m_axis->nowMs()));
    });
    connect(axis, &TimeAxis::moved, this, &TimeChart::follow);
    connect(store, &models::series::MetricsStore::sampled, this, [this] {
        if (!m_legend->visibleRegion().isEmpty() && !window()->isMinimized())
            showValues();
    });
    connect(store, &models::series::MetricsStore::markAdded, this, [this] { m_cutMs = 0; });
    connect(m_past, &models::series::PastView::loaded, this, [this] {
        emit tracesChanged();
        refresh();
    });
    connect(axis, &TimeAxis::liveChanged, this, [this] { m_cutMs = 0; });
    connect(axis, &TimeAxis::cursorMoved, this, [this] {
        if (!isVisible())
            return;
        showValues();
        m_plot->updateOverlay();
    });
    makeActions();
}

TimeChart::~TimeChart() = default;

void TimeChart::makeActions() {
    const auto add = [this](const QString& text, std::function<void()> run) { m_actions.append(widgets::localAction(this, text, std::move(run))); };
    add(tr("Show as table"), [this] { showAsTable(); });
    add(tr("Pause or resume live view"), [this] { m_axis->setLive(!m_axis->isLive()); });
    add(tr("Back to live"), [this] { m_axis->reset(); });
    add(tr("Zoom in"), [this] { m_axis->zoom(0.5, m_axis->toMs()); });
    add(tr("Zoom out"), [this] { m_axis->zoom(2, m_axis->toMs()); });
    add(tr("Save as image…"), [this] { saveAs(Format::Png); });
    add(tr("Save as CSV…"), [this] { saveAs(Format::Csv); });
    m_actions[0]->setShortcut(QKeySequence(Qt::Key_T));
    m_actions[1]->setShortcut(QKeySequence(Qt::Key_Space));
    m_actions[2]->setShortcut(QKeySequence(Qt::Key_Home));
    m_actions[3]->setShortcut(QKeySequence(Qt::Key_Plus));
    m_actions[4]->setShortcut(QKeySequence(Qt::Key_Minus));
    m_actions[5]->setShortcut(QKeySequence(Qt::Key_P));
    m_actions[6]->setShortcut(QKeySequence(Qt::Key_C));
}

void TimeChart::setTitle(const QString& title, Unit unit) {
    m_title = title;
    m_unit = unit;
    setAccessibleName(title);
    m_describedMs = 0;
    refresh();
}

void TimeChart::setLines(const QList<ChartLine>& lines, const QList<models::series::SeriesKey>& leftOut) {
    if (lines == m_lines && leftOut == m_leftOut)
        return;
    m_leftOut = leftOut;
    assignColours(std::exchange(m_lines, lines));
    refresh();
    if (!isVisible())
        showValues(); // The legend needs its height before it is shown.
}

void TimeChart::assignColours(const QList<ChartLine>& before) {
    const auto wasShown = [&before](const ChartLine& line) {
        return std::any_of(before.begin(), before.end(),
                           [&line](const ChartLine& one) { return one.name == line.name; });
    };
    QSet<int> taken;
    for (const bool shown :
         {true, false}) { // who comes back has its colour again, unless somebody who is there took it meanwhile
        for (const auto& line : std::as_const(m_lines)) {
            const auto known = m_colours.constFind(line.name);
            if (known == m_colours.cend() || wasShown(line) != shown)
                continue;
            if (taken.contains(*known))
                m_colours.erase(known);
            else
                taken.insert(*known);
        }
    }
    auto byEntity = m_lines; // Their order follows the traffic, which must not decide who gets a contested color.
    std::ranges::stable_sort(byEntity, {}, [](const ChartLine& line) { return line.key.entity; });
    for (const auto& line : std::as_const(byEntity)) {
        if (m_colours.contains(line.name))
            continue;
        const int colour = isOthersKey(line.key) ? kOthersColour : line.colour.value_or(freeColourFor(line, taken));
        m_colours.insert(line.name, colour);
        taken.insert(colour);
    }
}

void TimeChart::setMarks(const QList<models::series::Mark>& marks) {
    if (areSameMarks(marks, m_marks))
        return;
    m_marks = marks;
    refresh();
}

void TimeChart::setStacking(Stacking stacking) {
    m_stacking = stacking;
    m_plot->setStacked(stacking != Stacking::Upper);
}

void TimeChart::setReadingPast(bool isReading) {
    if (std::exchange(m_isReadingPast, isReading) != isReading)
        refresh();
}

Stretch TimeChart::drawnTime() const {
    return m_scene->time;
}

const QList<LineCoverage>& TimeChart::coverage() const {
    return m_scene->coverage;
}

QRect TimeChart::plotRect() const {
    return m_plot->plotRect();
}

QWidget* TimeChart::legend(int linesReserved) {
    m_hasLegend = true;
    m_legend->reserve(linesReserved);
    m_legend->setVisible(true);
    return m_legend;
}

QWidget* TimeChart::inlineLegend() {
    m_legend->setInline();
    m_legend->setVisible(true);
    return m_legend;
}

QString TimeChart::namesNote() const {
    const QString pattern = shortNamesOf(m_lines).pattern();
    return pattern.isEmpty() ? QString() : tr("Full names: %1").arg(pattern);
}

QWidget* TimeChart::menuButton() {
    auto* open = widgets::localAction(this, tr("Chart options"), [] {});
    auto* button = (new widgets::Button(open, QStringLiteral("\u22ef"), theme::ButtonKind::Quiet, this))->small();
    connect(open, &QAction::triggered, button, [this, button] {
        QMenu menu(this);
        menu.addActions(m_actions);
        menu.exec(button->mapToGlobal(QPoint(0, button->height() + 2)));
    });
    return button;
}

void TimeChart::setEmptyText(const QString& text) {
    if (text == m_emptyText)
        return;
    m_emptyText = text;
    if (m_scene->known.isEmpty())
        refresh();
}

void TimeChart::showTraces(models::series::TraceReader reader) {
    m_showsTraces = true;
    m_past->readOnlyFrom(std::move(reader));
    emit tracesChanged();
    refresh();
}

Stretch TimeChart::shownTime() const {
    qint64 toMs = m_axis->toMs();
    if (m_axis->isLive()) {
        const qint64 scrollMs = std::max(kScrollMsMin, m_axis->spanMs() * kScrollPx / std::max(1, width()));
        toMs = models::series::roundedDown(toMs + scrollMs - 1, scrollMs);
    }
    return {toMs - m_axis->spanMs(), toMs};
}

void TimeChart::follow() {
    if (!isVisible())
        return;
    const qint64 nowMs = m_axis->nowMs();
    const bool hasNewSamples = m_store->revision() != m_cutRevision;
    const bool isCutDue = shownTime() != m_scene->time || std::abs(nowMs - m_cutMs) >= kCutAtLeastEveryMs ||
                          (hasNewSamples && m_scene->known.isEmpty());
    if (isCutDue && m_plot->isInSight())
        refresh();
}

void TimeChart::refresh() {
    if (!m_axis || !(isVisible() || m_forPicture))
        return;
    m_cutMs = m_axis->nowMs();
    m_cutRevision = m_store->revision();
    const Stretch time = shownTime();
    const int columns = columnsOfLines(m_lines, m_axis->spanMs(), width());
    QList<models::series::SeriesKey> keys;
    for (const auto& line : std::as_const(m_lines))
        keys.append(line.key);
    m_past->want(keys + m_leftOut, time.fromMs, time.toMs, columns);
    if (const QString note = m_past->outsideNote(keys, time.fromMs, time.toMs); note != m_sourceNote) {
        m_sourceNote = note;
        m_describedMs = 0;
        emit sourceNoteChanged();
    }
    if (ChartScene scene = cutScene(time, columns); !scene.looksLike(*m_scene, size())) {
        *m_scene = std::move(scene);
        m_plot->setScale(m_scene->scale, m_unit);
        m_plot->setTime(time.fromMs, time.toMs);
        m_plot->setHeadroom(m_scene->headroom());
        m_plot->setLines(m_scene->lines);
        m_plot->draw();
        emit drawn();
    }
    showValues();
    if (std::abs(m_cutMs - m_describedMs) > kDescribeEveryMs) {
        m_describedMs = m_cutMs;
        setAccessibleDescription(QString(summary() + u' ' + m_sourceNote).trimmed());
    }
}

QString TimeChart::shortNameOf(const ChartLine& line) const {
    return m_forPicture ? line.name : shortNamesOf(m_lines).of(line.name);
}

void TimeChart::showValues() {
    if (!m_axis)
        return;
    const bool hasCursor = m_scene->time.contains(m_axis->cursorMs()) && !m_forPicture && !m_legend->isInline();
    const qint64 timeMs = hasCursor ? m_axis->cursorMs() : m_scene->time.toMs;
    const auto shortNames = m_forPicture ? widgets::ShortNames() : shortNamesOf(m_lines);
    QList<ChartLegend::Entry> entries;
    for (const auto& line : std::as_const(m_lines)) {
        const qsizetype i = entries.size();
        const PresentValue shown = m_axis->isLive() && !hasCursor
                                       ? presentValueOf(line)
                                       : PresentValue{drawnValueAt(m_scene->lines.value(i).points, timeMs)};
        QString doubt = m_scene->doubts.value(i);
        if (shown.isReconstructed)
            doubt = QString(tr("This is the last reconstructed value.") + u' ' + doubt).trimmed();
        entries.append({shortNames.of(line.name), line.name, colourOf(line.name), valueText(shown.value, m_unit),
                        m_forPicture ? QString() : doubt});
    }
    m_legend->setEntries(entries);
}

QString TimeChart::summary() const {
    QStringList parts;
    for (const auto& line : m_lines) {
        double highest = models::series::kGap;
        for (const auto& bucket : m_past->cut(line.key, m_axis->fromMs(), m_axis->toMs(),
                                              columnsOfLines(m_lines, m_axis->spanMs(), width())))
            highest = std::isnan(highest) ? bucket.max : std::isnan(bucket.max) ? highest : std::max(highest, bucket.max);
        if (std::isnan(highest))
            continue;
        const PresentValue present = presentValueOf(line);
        const QString now =
            valueText(present.value, m_unit, present.isReconstructed ? Origin::Approximate : Origin::Watched);
        parts.append(tr("%1 now %2, highest %3").arg(line.name, now, valueText(highest, m_unit)));
    }
    const QString span = models::format::duration(m_axis->spanMs());
    if (parts.isEmpty())
        return tr("%1: no data for the last %2.").arg(m_title, span);
    const QString times = m_axis->isLive() ? tr("the last %1").arg(span)
                                           : tr("%1 to %2").arg(momentLabel(m_axis->fromMs(), m_axis->nowMs()), momentLabel(m_axis->toMs(), m_axis->nowMs()));
    return tr("%1 in %2: %3.").arg(m_title, times, parts.join(QStringLiteral("; ")));
}

void TimeChart::showAsTable() {
    QStringList names;
    for (const auto& line : m_lines)
        names.append(line.name);
    showChartTable(m_title, QString(summary() + u' ' + m_sourceNote).trimmed(), names, m_unit, rows(), this);
}

// ---------------------------------------------------------------------------------------------------------------------
// Painting

void TimeChart::paintOver(QPainter* painter) {
    paintScene(painter, *m_plot, *m_scene);
    if (m_forPicture || !m_axis)
        return;
    paintCursor(painter, *m_plot, *m_scene, m_axis->cursorMs(), m_axis->nowMs(), !m_hasLegend,
                underMouse() || hasFocus());
    if (theme::showsFocus(this)) {
        painter->setPen(QPen(theme::of(this).accent, theme::kFocusRing));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(m_plot->rect()).adjusted(1, 1, -1, -1), theme::kControlRadius, theme::kControlRadius);
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// Pointer and keys

void TimeChart::resizeEvent(QResizeEvent* event) {
    m_plot->setGeometry(rect());
    QWidget::resizeEvent(event);
    m_scene->time = {}; // Any change may be a pixel now.
    refresh();
}

void TimeChart::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void TimeChart::wheelEvent(QWheelEvent* event) {
    const double steps = event->angleDelta().y() / 120.0;
    // Without Control the wheel belongs to the page that scrolls, as long as the chart does not have the keyboard.
    if (steps == 0 || (!hasFocus() && !(event->modifiers() & Qt::ControlModifier))) {
        event->ignore();
        return;
    }
    m_axis->zoom(std::pow(0.8, steps), m_plot->timeAt(event->position().x()));
    event->accept();
}

void TimeChart::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return;
    setFocus(Qt::MouseFocusReason);
    m_dragFrom = event->position();
    m_dragging = false;
}

void TimeChart::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons() & Qt::LeftButton) {
        const double moved = event->position().x() - m_dragFrom.x();
        if (!m_dragging && std::abs(moved) < 4)
            return;
        m_dragging = true;
        setCursor(Qt::ClosedHandCursor);
        m_axis->pan(-static_cast<qint64>(moved / std::max(1, m_plot->plotRect().width()) * static_cast<double>(m_axis->spanMs())));
        m_dragFrom = event->position();
        return;
    }
    const QRect plot = m_plot->plotRect();
    const double x = event->position().x();
    m_axis->setCursor(x >= plot.left() && x <= plot.right() ? m_plot->timeAt(x) : -1);
}

void TimeChart::mouseReleaseEvent(QMouseEvent*) {
    m_dragging = false;
    unsetCursor();
}

void TimeChart::mouseDoubleClickEvent(QMouseEvent*) { m_axis->reset(); }

void TimeChart::leaveEvent(QEvent* event) {
    m_axis->setCursor(-1);
    QWidget::leaveEvent(event);
}

void TimeChart::moveCursor(int steps) {
    const qint64 step = std::max(m_scene->stepMs, m_axis->spanMs() / 100);
    const qint64 from = m_axis->cursorMs() < 0 ? m_axis->toMs() - step : m_axis->cursorMs() + steps * step;
    m_axis->setCursor(std::clamp(from, m_axis->fromMs(), m_axis->toMs()));
}

void TimeChart::keyPressEvent(QKeyEvent* event) {
    const bool shift = event->modifiers() & Qt::ShiftModifier;
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) {
        QWidget::keyPressEvent(event);
        return;
    }
    switch (event->key()) {
    case Qt::Key_Space: m_axis->setLive(!m_axis->isLive()); return;
    case Qt::Key_Home: m_axis->reset(); return;
    case Qt::Key_Plus:
    case Qt::Key_Equal: m_axis->zoom(0.5, m_axis->toMs()); return;
    case Qt::Key_Minus: m_axis->zoom(2, m_axis->toMs()); return;
    case Qt::Key_Left: shift ? m_axis->pan(-m_axis->spanMs() / 10) : moveCursor(-1); return;
    case Qt::Key_Right: shift ? m_axis->pan(m_axis->spanMs() / 10) : moveCursor(1); return;
    case Qt::Key_T: showAsTable(); return;
    case Qt::Key_P: saveAs(Format::Png); return;
    case Qt::Key_C: saveAs(Format::Csv); return;
    case Qt::Key_Escape:
        if (m_axis->cursorMs() >= 0) {
            m_axis->setCursor(-1);
            return;
        }
        break;
    default: break;
    }
    QWidget::keyPressEvent(event);
}

void TimeChart::contextMenuEvent(QContextMenuEvent* event) {
    QMenu menu(this);
    menu.addActions(m_actions);
    menu.exec(event->globalPos());
}

void TimeChart::focusInEvent(QFocusEvent* event) {
    QWidget::focusInEvent(event);
    m_plot->updateOverlay();
}

void TimeChart::focusOutEvent(QFocusEvent* event) {
    QWidget::focusOutEvent(event);
    m_axis->setCursor(-1);
    m_plot->updateOverlay();
}

} // namespace ui::charts
