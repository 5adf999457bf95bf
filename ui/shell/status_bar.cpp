#include "ui/shell/status_bar.h"

#include "models/base/time_zone.h"
#include "ui/shell/pieces.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/label.h"

#include <QHBoxLayout>
#include <QPainter>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTasksShownMax = 2;
constexpr int kDividerGap = 7;
constexpr int kStatusWidthMin = 320;

PieceLine taskLine(const TaskRow& row, const theme::Theme& t, bool hovered) {
    const QColor ink = hovered ? t.ink : t.ink2;
    const auto words = [&](const QString& text, int most) {
        return Piece::text(theme::elided(t.font(theme::Face::Small), text, Qt::ElideMiddle, most), theme::Face::Small,
                           ink);
    };
    PieceLine line{{words(row.title, 210),
                    {.kind = Piece::Kind::Progress, .size = 56, .share = row.progress.share},
                    words(row.progress.text, 150)},
                   6,
                   4};
    if (!row.cluster.isEmpty())
        line.pieces.prepend(Piece::mark(row.cluster));
    return line;
}

} // namespace

StatusBar::StatusBar(const TaskList& tasks, QAction* showTasks, QAction* preferences, QWidget* parent)
    : QWidget(parent)
    , m_tasks(tasks) {
    using theme::Face;
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(theme::kPad, 1, theme::kGap, 0);
    layout->setSpacing(0);
    m_parts = (new widgets::PlainLabel({}, this, Face::Small, theme::Ink::Secondary))->shrinkable();
    m_parts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(m_parts, 1);
    for (int i = 0; i < kTasksShownMax; ++i) {
        const auto progress = [this, i](const theme::Theme& t, bool hovered) {
            return taskLine(m_tasks.running().value(i), t, hovered);
        };
        const auto cross = [](const theme::Theme& t, bool hovered) {
            return PieceLine{{Piece::icon(u"close"_s, hovered ? t.bad : t.ink2, 12)}, 0, 4};
        };
        const auto stop = [this, i] {
            if (const TaskRow row = m_tasks.running().value(i); row.stop)
                row.stop();
        };
        m_taskButtons.append(TaskButtons{
            new FlatButton(widgets::localAction(this, {}, [showTasks] { showTasks->trigger(); }), progress, this),
            new FlatButton(widgets::localAction(this, {}, stop), cross, this)});
        layout->addWidget(m_taskButtons.last().progress);
        layout->addWidget(m_taskButtons.last().stop);
        layout->addSpacing(2 * kDividerGap);
    }
    const auto count = [this](const theme::Theme& t, bool) {
        const int waiting = m_tasks.waitingCount();
        const int all = static_cast<int>(m_tasks.running().size()) + waiting;
        const QString text =
            all == waiting ? tr("%n unfinished task(s)", nullptr, all) : tr("%n task(s)", nullptr, all);
        return PieceLine{
            {Piece::text(text, Face::Small, waiting > 0 ? t.warn : t.ink), Piece::icon(u"chevron-up"_s, t.ink, 12)},
            4,
            6};
    };
    m_count = new FlatButton(showTasks, count, this);
    layout->addWidget(m_count);
    layout->addSpacing(2 * kDividerGap);
    const auto zone = [this](const theme::Theme& t, bool hovered) {
        return PieceLine{{Piece::text(m_zone->text(), Face::Small, hovered ? t.ink : t.ink2)}};
    };
    m_zone = new FlatButton(widgets::localAction(this, {}, [preferences] { preferences->trigger(); }), zone, this);
    layout->addWidget(m_zone);
    connect(&tasks, &TaskList::changed, this, &StatusBar::showTasks);
    refreshZone();
}

QSize StatusBar::sizeHint() const {
    return {200, std::max(theme::of(this).rowHeight(), theme::scaled(this, 24) + 2)}; // A notice must fit into it.
}

void StatusBar::setParts(const QStringList& parts) {
    const QString text = parts.join(u"   ·   "_s);
    if (m_parts->text() != text)
        m_parts->setText(text);
}

void StatusBar::refreshZone() {
    const QString id = models::zone::id();
    m_zone->action()->setText(id.isEmpty() ? tr("Local time") : id);
    m_zone->action()->setToolTip(tr("Times are shown and typed in this zone. Click to change it."));
    m_zone->refresh();
    showTasks();
}

void StatusBar::showTasks() {
    const QList<TaskRow>& rows = m_tasks.running();
    m_count->setVisible(!rows.isEmpty() || m_tasks.waitingCount() > 0);
    m_count->refresh();
    int end = theme::kGap + m_zone->sizeHint().width() + kDividerGap;
    if (!m_count->isHidden())
        end += m_count->sizeHint().width() + 2 * kDividerGap;
    for (int i = 0; i < kTasksShownMax; ++i) {
        const auto [progress, stop] = m_taskButtons[i];
        const TaskRow row = rows.value(i);
        // The texts change all the time, so the window's width decides whether a second task is shown.
        const bool shown = i < rows.size() && (i == 0 || width() >= kStatusWidthMin + 1000 * theme::of(this).textScale);
        progress->action()->setText(plainMenuText(row.title));
        progress->action()->setToolTip(plainToolTip(row.title));
        progress->setAccessibleDescription(row.progress.text);
        progress->setVisible(shown);
        progress->refresh();
        stop->action()->setText(tr("Stop: %1").arg(plainMenuText(row.title)));
        stop->action()->setToolTip(plainToolTip(tr("Stop: %1").arg(row.title)));
        stop->setVisible(shown && row.stop != nullptr);
        if (shown)
            end += progress->sizeHint().width() + stop->sizeHint().width() + 2 * kDividerGap;
    }
    update();
    emit endWidthChanged(end);
}

void StatusBar::avoid(const QRect& floating) {
    m_floating = floating;
    makeRoom();
}

void StatusBar::makeRoom() {
    const QRect parts = m_parts->geometry().translated(pos());
    const bool rtl = layoutDirection() == Qt::RightToLeft;
    const int overlap = theme::kGap + (rtl ? m_floating.right() - parts.left() : parts.right() - m_floating.left());
    const int covered = m_floating.isEmpty() ? 0 : std::clamp(overlap, 0, parts.width());
    m_parts->setContentsMargins(rtl ? covered : 0, 0, rtl ? 0 : covered, 0);
}

void StatusBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    showTasks();
    layout()->activate();
    makeRoom();
}

void StatusBar::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.panel);
    painter.fillRect(QRect(0, 0, width(), 1), t.line);
    if (m_count->isHidden())
        return;
    for (const FlatButton* next : {m_taskButtons.last().progress, m_count, m_zone}) {
        if (next->isHidden() || (next == m_count && m_tasks.running().isEmpty()))
            continue;
        const int x =
            layoutDirection() == Qt::RightToLeft ? next->geometry().right() + kDividerGap : next->x() - kDividerGap;
        painter.fillRect(QRect(x, (height() - 13) / 2, 1, 14), t.line);
    }
}

} // namespace ui::shell
