#include "ui/trace/story_view.h"

#include "models/base/moment.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QHeaderView>
#include <QHelpEvent>
#include <QMenu>
#include <QPainter>
#include <QToolTip>

namespace ui::trace {
namespace {

using namespace Qt::StringLiterals;

constexpr int kStepTop = 12, kStepLine = 20, kStepMark = 26, kStepIcon = 14;
constexpr int kStepTimeWidth = 124, kNarrowTimeWidth = 108, kNarrowStory = 480;

std::pair<QString, theme::Tone> markOf(const StoryView::Row& row) {
    using enum models::trace::Step::Kind;
    if (!row.line.waitingGroup.isEmpty())
        return {u"clock"_s, theme::Tone::Neutral};
    switch (row.kind) {
    case Message:
        break;
    case Tombstone:
        return {u"minus"_s, theme::Tone::Neutral};
    case Duplicate:
        return {u"copy"_s, theme::Tone::Warn};
    case Retry:
        return {u"refresh"_s, theme::Tone::Warn};
    case DeadLetter:
        return {u"warning"_s, theme::Tone::Bad};
    case SentBack:
        return {u"back"_s, theme::Tone::Accent};
    case SentAgain:
        return {u"send"_s, theme::Tone::Accent};
    case Withheld:
        return {u"masked"_s, theme::Tone::Warn};
    }
    return {u"message"_s, theme::Tone::Neutral};
}

} // namespace

StoryView::StoryView(QWidget* parent)
    : PlainTableView(tr("Timeline"), tableOf({}, {}), {}, u"detail"_s, parent) {
    setNarrow({}, {});
    horizontalHeader()->hide();
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    fitRows();
}

models::PlainTable StoryView::tableOf(const models::trace::Story& story, const QList<Row>& rows) {
    models::PlainTable table{{{u"number"_s, tr("No.")},
                              {u"time"_s, tr("Time")},
                              {u"step"_s, tr("Step")},
                              {u"topic"_s, tr("Topic")},
                              {u"partition"_s, tr("Partition")},
                              {u"offset"_s, tr("Offset")},
                              {u"read"_s, tr("Read by")},
                              {u"matched"_s, tr("Found in")},
                              {u"detail"_s, tr("Details")}}};
    for (const auto& row : rows) {
        const auto& step = story.steps[row.line.step];
        const bool isStep = row.line.waitingGroup.isEmpty();
        const bool isTimed = isStep && step.isTimed && step.timeMs >= 0;
        table.rows.append({QString::number(table.rows.size()),
                           {models::idCell(table.rows.size() + 1),
                            {isTimed ? models::momentText(step.timeMs) : row.line.time},
                            {row.line.title},
                            {step.hit.topic},
                            models::idCell(step.hit.record.partition),
                            models::idCell(step.hit.record.offset),
                            {isStep ? step.readBy.join(u", ") : QString()},
                            {isStep ? step.hit.places.join(u", ") : QString()},
                            {row.line.detail}}});
    }
    return table;
}

void StoryView::setStory(const QList<Row>& rows, const models::PlainTable& table) {
    m_story = rows;
    setRows(table);
    viewport()->update();
}

void StoryView::fitRows() {
    verticalHeader()->setDefaultSectionSize(theme::scaled(this, 2 * kStepTop + 3 * kStepLine));
}

void StoryView::changeEvent(QEvent* event) {
    PlainTableView::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        fitRows();
}

void StoryView::resizeEvent(QResizeEvent* event) {
    PlainTableView::resizeEvent(event);
    scrollTo(currentIndex());
}

QRect StoryView::rowRect(int row) const {
    return {0, rowViewportPosition(row), viewport()->width(), rowHeight(row)};
}

/// The link ends the row's last line, where it leaves the title its room.
QRect StoryView::linkRect(int row) const {
    if (row < 0 || row >= m_story.size() || m_story[row].link.isEmpty())
        return {};
    const QRect whole = rowRect(row);
    const int width = theme::textWidth(theme::of(this).font(theme::Face::SmallMedium), m_story[row].link) + 1;
    return {whole.width() - theme::kPad - width, whole.top() + theme::scaled(this, kStepTop + 2 * kStepLine), width,
            theme::scaled(this, kStepLine)};
}

void StoryView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    const int rows = std::min(model()->rowCount(), static_cast<int>(m_story.size()));
    for (int row = std::max(0, rowAt(0)); row < rows && rowViewportPosition(row) < viewport()->height(); ++row)
        paintRow(painter, row);
    if (hasFocus())
        theme::drawFocusRing(
            &painter,
            (currentIndex().isValid() ? rowRect(currentIndex().row()) : viewport()->rect()).adjusted(2, 2, -2, -2),
            theme::of(this), 3);
}

void StoryView::paintRow(QPainter& painter, int row) const {
    using theme::Face;
    const theme::Theme& t = theme::of(this);
    const auto& line = m_story[row].line;
    const QRect whole = rowRect(row);
    const auto px = [this](int length) { return theme::scaled(this, length); };
    const auto placed = [&](const QRect& box) { return QStyle::visualRect(layoutDirection(), whole, box); };
    const auto lineAt = [&](int number, int left, int right) {
        return QRect(left, whole.top() + px(kStepTop + number * kStepLine), right - left, px(kStepLine));
    };
    // It draws as much of the text as fits, and takes that room from `box`.
    const auto draw = [&](QRect& box, const QString& text, Face face, const QColor& ink,
                          Qt::Alignment side = Qt::AlignLeading) {
        if (text.isEmpty() || box.width() < px(kStepMark))
            return;
        const QString shown = theme::elided(t.font(face), models::format::inOrder(text.left(300).simplified()),
                                            Qt::ElideRight, box.width());
        painter.setPen(ink);
        theme::drawLine(&painter, t.font(face), placed(box), side | Qt::AlignVCenter, shown);
        box.setLeft(box.left() + theme::textWidth(t.font(face), shown) + theme::kGap);
    };
    if (selectionModel()->isRowSelected(row))
        painter.fillRect(whole, t.select);

    const int timeWidth = whole.width() < px(kNarrowStory) ? kNarrowTimeWidth : kStepTimeWidth;
    int number = 0;
    for (const QString& text : {line.time, line.day, line.delay})
        if (QRect box = lineAt(number, 4, px(timeWidth)); !text.isEmpty()) {
            const bool isClock = number++ == 0 && text.front().isDigit();
            draw(box, text, isClock ? Face::Mono : Face::Small, isClock ? t.ink : t.ink2, Qt::AlignTrailing);
        }

    const QRect mark(px(timeWidth + 12), whole.top() + px(kStepTop + (kStepLine - kStepMark) / 2), px(kStepMark),
                     px(kStepMark));
    const int railTop = row == 0 ? mark.center().y() : whole.top();
    const int railEnd = row + 1 == m_story.size() ? mark.center().y() : whole.bottom() + 1;
    painter.fillRect(placed({mark.center().x(), railTop, 2, railEnd - railTop}), t.line);
    const auto [icon, tone] = markOf(m_story[row]);
    const bool isPlain = tone == theme::Tone::Neutral;
    painter.setPen(
        QPen(isPlain ? t.line2 : t.toneInk(tone), 1, line.waitingGroup.isEmpty() ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(isPlain ? t.panel : t.toneBg(tone));
    painter.drawEllipse(QRectF(placed(mark)).adjusted(0.5, 0.5, -0.5, -0.5));
    theme::drawIcon(&painter,
                    QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, {px(kStepIcon), px(kStepIcon)}, placed(mark)),
                    icon, isPlain ? t.ink2 : t.toneInk(tone));

    const int left = mark.right() + px(14), right = whole.width() - theme::kPad;
    QRect box = lineAt(0, left, right);
    draw(box, line.title, Face::Strong, t.ink);
    draw(box, line.place, Face::Small, t.ink2);
    box = lineAt(1, left, right);
    draw(box, line.detail, line.detailIsData ? Face::Mono : Face::Text, t.ink2);
    QRect link = linkRect(row);
    box = lineAt(line.detail.isEmpty() ? 1 : 2, left, link.isNull() ? right : link.left() - theme::kGap);
    if (!line.readers.isEmpty()) {
        theme::drawIcon(&painter, placed({box.left(), box.center().y() - px(5), px(12), px(12)}), u"check"_s, t.good);
        box.setLeft(box.left() + px(16));
        draw(box, line.readers, Face::Small, t.ink2);
        box.setLeft(box.left() + theme::kGap);
    }
    if (theme::textWidth(t.font(Face::Small), line.foundIn) <= box.width() || line.readers.isEmpty())
        draw(box, line.foundIn, Face::Small, t.ink3);
    draw(link, m_story[row].link, Face::SmallMedium, t.accent);
}

bool StoryView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const auto line = m_story.value(rowAt(help->y())).line;
        QStringList parts{line.title, line.place, line.detail, line.readers, line.foundIn};
        parts.removeAll(QString());
        const QString text =
            models::format::inOrder(parts.join(u'\n').left(2000)).toHtmlEscaped().replace(u'\n', u"<br>"_s);
        QToolTip::showText(help->globalPos(), text.isEmpty() ? text : u"<span>%1</span>"_s.arg(text), this);
        return true;
    }
    if (event->type() == QEvent::MouseMove || event->type() == QEvent::MouseButtonRelease) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        const int row = rowAt(mouse->pos().y());
        const bool isOnLink =
            linkRect(row).contains(QStyle::visualPos(layoutDirection(), viewport()->rect(), mouse->pos()));
        viewport()->setCursor(isOnLink ? Qt::PointingHandCursor : Qt::ArrowCursor);
        if (isOnLink && mouse->button() == Qt::LeftButton)
            emit linkChosen(row);
    }
    return PlainTableView::viewportEvent(event);
}

/// A story has one order and no columns to choose, so a table's menu would offer too much.
void StoryView::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const int row = byKey ? currentIndex().row() : rowAt(event->pos().y());
    if (row < 0 || row >= m_story.size())
        return;
    QMenu menu(this);
    menu.addAction(tr("Open in Messages"), this, [this, row] { emit rowActivated(QString::number(row)); });
    if (!m_story[row].link.isEmpty())
        menu.addAction(m_story[row].link, this, [this, row] { emit linkChosen(row); });
    menu.addAction(tr("Copy"), this, [this] { copy(); });
    menu.exec(byKey ? viewport()->mapToGlobal(rowRect(row).center()) : event->globalPos());
}

} // namespace ui::trace
