#include "ui/clusters/cluster_row.h"

#include "models/base/format.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/short_names.h"
#include "ui/widgets/table_delegate.h"

#include <QMouseEvent>
#include <QPainter>
#include <cmath>

namespace ui::clusters {

using namespace Qt::StringLiterals;
using shell::Piece;
using shell::PieceLine;
using theme::Face;
using theme::Tone;

namespace {

constexpr int kRowMargin = 12;
constexpr int kButtonMargin = 7; ///< The buttons line up with those of the problems.
constexpr int kWideRowMin = 1060;
constexpr int kMarkWidth = 17; ///< A cluster's mark with the gap after it.

QString shownText(const RowFigure& figure) {
    return figure.text.isEmpty() ? u"–"_s : figure.text;
}

Face faceOf(const RowFigure& figure) {
    return figure.tone == Tone::Neutral ? Face::Text : Face::Strong;
}

/// Calls `take` with the first and the last index of each run of values that are all unknown or all known.
void forEachRun(const QList<double>& values, const std::function<void(qsizetype, qsizetype)>& take) {
    qsizetype first = 0;
    for (qsizetype i = 1; i <= values.size(); ++i)
        if (i == values.size() || std::isnan(values[i]) != std::isnan(values[first]))
            take(std::exchange(first, i), i - 1);
}

void hatch(QPainter& painter, const QRectF& box, const QColor& color) {
    constexpr int kPitch = 5;
    painter.save();
    painter.setClipRect(box);
    painter.setPen(QPen(color, 1));
    for (int x = qRound(box.left() - box.height()); x < box.right(); x += kPitch)
        painter.drawLine(QPointF(x, box.bottom()), QPointF(x + box.height(), box.top()));
    painter.restore();
}

} // namespace

Columns::Columns(const QWidget* row)
    : isNarrow(row->width() < theme::scaled(row, kWideRowMin)) {
    constexpr double kNarrowRowMin = 760;
    const double scale = std::min(theme::of(row).textScale, row->width() / kNarrowRowMin);
    int end = row->width() - kRowMargin;
    const auto takeLast = [&](int width, int gapBefore) {
        const int scaledWidth = qRound(width * scale);
        const QRect cell(end - scaledWidth, 0, scaledWidth, row->height());
        end = cell.left() - qRound(gapBefore * scale);
        return cell;
    };
    review = takeLast(96, 4);
    disk = takeLast(isNarrow ? 96 : 120, 12);
    behind = takeLast(isNarrow ? 96 : 170, isNarrow ? 24 : 28);
    rate = takeLast(72, isNarrow ? 12 : 4);
    if (!isNarrow)
        spark = takeLast(140, 16);
    name = QRect(kRowMargin, 0, qRound((isNarrow ? 160 : 200) * scale), row->height());
    state = QRect(QPoint(name.right() + kRowMargin, 0), QPoint(end, row->height() - 1));
}

ClusterRow::ClusterRow(QAction* open, QWidget* parent)
    : Button(open, theme::ButtonKind::Quiet, parent)
    , m_remedy(new Button(widgets::localAction(this, {}, [this] { emit remedyWanted(m_facts.remedy); }),
                          theme::ButtonKind::Normal, this)) {
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
    m_remedy->setCursor(Qt::ArrowCursor);
    m_remedy->hide();
    for (auto& doubt : m_doubts)
        doubt = new widgets::Doubt(this);
}

void ClusterRow::setFacts(const ClusterFacts& facts, const QStringList& allNames) {
    m_allNames = allNames;
    if (std::exchange(m_facts, facts) == facts)
        return;
    action()->setText(shell::plainMenuText(facts.name));
    setAccessibleName(facts.name);
    setAccessibleDescription(description());
    setToolTip(shell::plainToolTip(facts.name + u": "_s + accessibleDescription()));
    if (facts.remedy == Remedy::None && m_remedy->hasFocus())
        setFocus(Qt::OtherFocusReason);
    m_remedy->action()->setText(textOf(facts.remedy));
    m_remedy->setAccessibleDescription(facts.name);
    m_remedy->setVisible(facts.remedy != Remedy::None);
    placeParts();
    update();
}

QString ClusterRow::description() const {
    const bool hasLabels = m_facts.answers && m_facts.standing == ClusterFacts::Standing::Troubled;
    QStringList parts{tr("%1.").arg(m_facts.kind), hasLabels ? tr("Problems: %1.").arg(m_facts.state) : m_facts.state};
    const auto add = [&parts](const QString& sentence, const RowFigure& figure) {
        if (!figure.text.isEmpty())
            parts.append(
                sentence.arg(figure.subject.isEmpty() ? figure.text : tr("%1 (%2)").arg(figure.text, figure.subject)));
    };
    add(tr("Traffic: %1."), m_facts.traffic);
    add(tr("Most behind: %1."), m_facts.behind);
    add(tr("Fullest disk: %1."), m_facts.disk);
    add(tr("Review: %1."), m_facts.review);
    return parts.join(u' ');
}

void ClusterRow::setTraffic(const QList<double>& rates) {
    double highest = 0;
    for (const double rate : rates)
        highest = std::fmax(highest, rate);
    m_traffic = rates;
    for (double& value : m_traffic)
        value /= highest > 0 ? highest : 1;
    update();
}

QWidget* ClusterRow::followInTabOrder(QWidget* before) {
    for (QWidget* part :
         std::initializer_list<QWidget*>{this, m_doubts[0], m_doubts[1], m_doubts[2], m_remedy, m_doubts[3]})
        setTabOrder(std::exchange(before, part), part);
    return before;
}

QSize ClusterRow::sizeHint() const {
    const int line = theme::of(this).rowHeight();
    return {100, Columns(this).isNarrow ? line + 16 : 2 * line + 8};
}

QRect ClusterRow::mirrored(const QRect& box) const {
    return QStyle::visualRect(layoutDirection(), rect(), box);
}

QRect ClusterRow::lineOf(const QRect& cell, int line, bool hasTwo) const {
    const int lineHeight = theme::of(this).rowHeight() - 7;
    const int top = hasTwo ? height() / 2 + (line - 1) * lineHeight : (height() - lineHeight) / 2;
    return mirrored({cell.left(), top, cell.width(), lineHeight});
}

void ClusterRow::resizeEvent(QResizeEvent* event) {
    Button::resizeEvent(event);
    if (height() != sizeHint().height())
        updateGeometry();
    placeParts();
}

void ClusterRow::mousePressEvent(QMouseEvent* event) {
    const bool isOnReview = !m_facts.review.text.isEmpty() && mirrored(Columns(this).review).contains(event->pos());
    if (isOnReview && event->button() == Qt::LeftButton)
        emit reviewWanted();
    else
        Button::mousePressEvent(event);
}

void ClusterRow::placeParts() {
    const Columns columns(this);
    const QSize size = m_remedy->sizeHint().expandedTo({theme::scaled(this, 84), 0});
    const int end = m_facts.review.text.isEmpty() ? width() - kButtonMargin : columns.review.left() - theme::kGap;
    m_remedy->setGeometry(mirrored({QPoint(end - size.width(), (height() - size.height()) / 2), size}));
    placeDoubt(0, m_facts.traffic, columns.rate, Qt::AlignTrailing);
    placeDoubt(1, m_facts.behind, columns.behind, Qt::AlignLeading);
    placeDoubt(2, m_facts.disk, columns.disk, Qt::AlignLeading);
    placeDoubt(3, m_facts.review, columns.review, Qt::AlignTrailing);
}

void ClusterRow::placeDoubt(std::size_t index, const RowFigure& figure, const QRect& cell, Qt::Alignment alignment) {
    const QRect line = lineOf(cell, 0, !Columns(this).isNarrow && !figure.subject.isEmpty());
    const int textWidth = theme::textWidth(theme::of(this).font(faceOf(figure)), shownText(figure));
    const QRect text =
        QStyle::alignedRect(layoutDirection(), alignment, {std::min(textWidth, line.width()), line.height()}, line);
    m_doubts.at(index)->mark(text, figure.text.isEmpty() ? tr("Unknown") : figure.text, figure.doubt);
}

void ClusterRow::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    const Columns columns(this);
    QPainter painter(this);
    painter.setLayoutDirection(layoutDirection());
    if (underMouse())
        theme::drawBox(&painter, rect().adjusted(3, 3, -3, -2), theme::mix(t.ink, t.panel, 0.04), {});
    painter.fillRect(QRect(0, 0, width(), 1), t.line);
    paintName(painter, columns);
    paintState(painter, columns.state);
    if (m_facts.standing < ClusterFacts::Standing::NotConnected) {
        const auto isFree = [this](const QRect& cell) {
            return m_remedy->isHidden() || mirrored(m_remedy->geometry()).left() > cell.left() + 2 * kRowMargin;
        };
        paintSpark(painter, columns.spark);
        paintFigure(painter, m_facts.traffic, columns.rate, Qt::AlignTrailing);
        if (isFree(columns.behind))
            paintFigure(painter, m_facts.behind, columns.behind, Qt::AlignLeading);
        if (isFree(columns.disk))
            paintFigure(painter, m_facts.disk, columns.disk, Qt::AlignLeading);
        if (m_remedy->isHidden() || !m_facts.review.text.isEmpty())
            paintFigure(painter, m_facts.review, columns.review, Qt::AlignTrailing);
        paintDiskBar(painter, columns.disk);
    }
    if (hasFocus())
        theme::drawFocusRing(&painter, rect().adjusted(3, 3, -3, -2), t);
}

void ClusterRow::paintName(QPainter& painter, const Columns& columns) const {
    const auto& t = theme::of(this);
    PieceLine name{
        {Piece::mark(m_facts.key), Piece::text({}, Face::Strong, t.ink), Piece::icon(m_facts.lockIcon, t.ink2, 12)},
        8,
        0};
    const int room = columns.name.width() - name.width(t) - name.gap - 1;
    name.pieces[1].value = widgets::elidedApart(m_facts.name, m_allNames, t.font(Face::Strong), room);
    name.paint(&painter, lineOf(columns.name, 0, !columns.isNarrow), layoutDirection(), t);
    if (columns.isNarrow)
        return;
    const PieceLine kind{{Piece::text(m_facts.kind, Face::Small, t.ink2, 1)}, 0, 0};
    kind.paint(&painter, lineOf(columns.name.adjusted(kMarkWidth, 0, 0, 0), 1, true), layoutDirection(), t);
}

void ClusterRow::paintState(QPainter& painter, QRect cell) const {
    const auto& t = theme::of(this);
    const int icon = theme::scaled(this, 15);
    theme::drawIcon(&painter, mirrored({cell.left(), 0, icon, height()}), m_facts.icon, t.toneInk(m_facts.tone));
    cell.setLeft(cell.left() + icon + theme::kGap);
    const QFont font = t.font(Face::Text);
    const QString text = models::format::inOrder(m_facts.state);
    // A long sentence breaks after the last word that fits.
    qsizetype end = text.size();
    if (theme::textWidth(font, text) > cell.width()) {
        const qsizetype fitting = theme::elided(font, text, Qt::ElideRight, cell.width()).size() - 1;
        const qsizetype space = text.left(fitting + 1).lastIndexOf(u' ');
        end = space > fitting / 2 ? space : std::max<qsizetype>(0, fitting);
    }
    const bool hasTwo = end < text.size();
    painter.setPen(m_facts.standing < ClusterFacts::Standing::NotConnected ? t.ink : t.ink2);
    theme::drawLine(&painter, font, lineOf(cell, 0, hasTwo), Qt::AlignVCenter | Qt::AlignLeading, text.left(end));
    theme::drawLine(&painter, font, lineOf(cell, 1, hasTwo), Qt::AlignVCenter | Qt::AlignLeading,
                    theme::elided(font, text.mid(end).trimmed(), Qt::ElideRight, cell.width()));
}

void ClusterRow::paintSpark(QPainter& painter, const QRect& cell) const {
    if (cell.isEmpty() || m_traffic.size() < 2)
        return;
    const auto& t = theme::of(this);
    const int margin = (height() - t.rowHeight()) / 2;
    const QRectF box = mirrored(cell.adjusted(0, margin, 0, -margin));
    const auto xOf = [&](qsizetype index) {
        const auto last = static_cast<double>(m_traffic.size() - 1);
        return box.left() + box.width() * std::clamp(static_cast<double>(index), 0.0, last) / last;
    };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    forEachRun(m_traffic, [&](qsizetype first, qsizetype last) {
        if (std::isnan(m_traffic[first]))
            return hatch(painter, {QPointF(xOf(first - 1), box.top()), QPointF(xOf(last + 1), box.bottom())}, t.line);
        QPolygonF area{{xOf(last), box.bottom()}, {xOf(first), box.bottom()}};
        for (qsizetype i = first; i <= last; ++i)
            area.append({xOf(i), box.bottom() - box.height() * m_traffic[i]});
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme::mix(t.series[0], t.panel, 0.12));
        painter.drawPolygon(area);
    });
    painter.restore();
    widgets::drawSpark(&painter, box, m_traffic, t.series[0]);
}

void ClusterRow::paintFigure(QPainter& painter, const RowFigure& figure, const QRect& cell,
                             Qt::Alignment alignment) const {
    const auto& t = theme::of(this);
    const bool hasTwo = !Columns(this).isNarrow && !figure.subject.isEmpty();
    const QFont font = t.font(faceOf(figure));
    const QColor plain = figure.text.isEmpty() ? t.ink2 : t.ink;
    painter.setPen(figure.tone == Tone::Neutral ? plain : t.toneInk(figure.tone));
    theme::drawLine(&painter, font, lineOf(cell, 0, hasTwo), Qt::AlignVCenter | alignment,
                    theme::elided(font, shownText(figure), Qt::ElideRight, cell.width()));
    if (!hasTwo)
        return;
    const QFont noteFont = t.font(Face::Small);
    painter.setPen(t.ink2);
    theme::drawLine(&painter, noteFont, lineOf(cell, 1, true), Qt::AlignVCenter | alignment,
                    theme::elided(noteFont, models::format::inOrder(figure.subject), Qt::ElideMiddle, cell.width()));
}

void ClusterRow::paintDiskBar(QPainter& painter, const QRect& cell) const {
    if (m_facts.disk.text.isEmpty())
        return;
    constexpr int kBarHeight = 5;
    const auto& t = theme::of(this);
    const int start = theme::textWidth(t.font(Face::Strong), models::format::percent(1)) + 4;
    const QRect line = lineOf(cell.adjusted(start, 0, -theme::kGap, 0), 0, !Columns(this).isNarrow);
    const QRect track(line.left(), line.center().y() - 1, line.width(), kBarHeight);
    const QSize used(std::max(kBarHeight, qRound(track.width() * m_facts.diskShare)), kBarHeight);
    theme::drawBox(&painter, track, t.line, {}, kBarHeight / 2.0);
    theme::drawBox(&painter, QStyle::alignedRect(layoutDirection(), Qt::AlignLeading, used, track),
                   m_facts.disk.tone == Tone::Neutral ? t.ink3 : t.toneInk(m_facts.disk.tone), {}, kBarHeight / 2.0);
}

} // namespace ui::clusters
