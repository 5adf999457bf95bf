#include "ui/charts/chart_legend.h"

#include "models/base/format.h"
#include "ui/charts/chart_plot.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace ui::charts {
namespace {

constexpr int kDashWidth = 10;
constexpr int kNameIndent = 16;
constexpr int kLegendColumnGap = 32;
constexpr int kLegendValueRoom = 80;

} // namespace

ChartLegend::ChartLegend(QWidget* parent)
    : QWidget(parent) {
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setLayoutDirection(Qt::LeftToRight); // Time runs that way in every language.
}

void ChartLegend::setEntries(const QList<Entry>& entries) {
    if (entries == m_entries)
        return;
    const bool hasSameNames = std::ranges::equal(entries, m_entries, {}, &Entry::name, &Entry::name);
    m_entries = entries;
    placeDoubts();
    update();
    if (hasSameNames)
        return;
    QStringList names;
    for (const auto& entry : entries)
        names.append(entry.wholeName);
    setAccessibleName(tr("Lines: %1").arg(names.join(QStringLiteral(", "))));
    updateGeometry();
}

void ChartLegend::placeDoubts() {
    const QFont font = theme::of(this).font(theme::Face::SmallMedium);
    for (qsizetype i = 0; i < std::max(m_entries.size(), m_doubts.size()); ++i) {
        const Entry entry = m_entries.value(i);
        while (!entry.doubt.isEmpty() && m_doubts.size() <= i)
            m_doubts.append(new widgets::Doubt(this));
        if (i >= m_doubts.size())
            continue;
        QRect value = entry.doubt.isEmpty() ? QRect() : rectOf(i).adjusted(0, 0, 0, -2);
        value.setLeft(value.right() + 1 - theme::textWidth(font, entry.value));
        m_doubts[i]->mark(value, entry.wholeName, entry.doubt);
    }
}

void ChartLegend::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    placeDoubts();
    updateGeometry();
}

int ChartLegend::columnCount() const {
    const bool fitsThree = 3 * wantedColumnWidth() + 2 * kLegendColumnGap <= width();
    return fitsThree ? 3 : 2;
}

void ChartLegend::reserve(int entries) {
    m_reserved = entries;
    updateGeometry();
}

int ChartLegend::rowHeight() const {
    return QFontMetrics(theme::of(this).font(theme::Face::Small)).height() + 5;
}

/// It does not depend on the values, so that nothing moves when they change.
int ChartLegend::wantedColumnWidth() const {
    constexpr int kNameRoomMin = 40;
    const QFont font = theme::of(this).font(theme::Face::Small);
    int names = theme::scaled(this, kNameRoomMin);
    for (const auto& entry : m_entries)
        names = std::max(names, theme::textWidth(font, entry.name));
    return kNameIndent + names + theme::scaled(this, kLegendValueRoom);
}

int ChartLegend::inlineWidthOf(const Entry& entry) const {
    const theme::Theme& t = theme::of(this);
    return kNameIndent + theme::textWidth(t.font(theme::Face::Small), entry.name) + theme::kGap + 1 +
           theme::textWidth(t.font(theme::Face::SmallMedium), entry.value);
}

QRect ChartLegend::rectOf(qsizetype entry) const {
    if (m_isInline) { // The row ends at the right edge, and the widget has room for the widest values.
        int left = width() + theme::kPad;
        for (const Entry& each : m_entries.mid(entry))
            left -= inlineWidthOf(each) + theme::kPad;
        return {left, 0, inlineWidthOf(m_entries[entry]), height()};
    }
    const int columns = columnCount();
    const auto rows = (m_entries.size() + columns - 1) / columns;
    const int room = m_entries.size() == 1 ? width() : (width() - (columns - 1) * kLegendColumnGap) / columns;
    // A value stays near its name in a wide chart.
    const int column = std::min(room, wantedColumnWidth() + kLegendColumnGap);
    return {static_cast<int>(entry / rows) * (column + kLegendColumnGap), static_cast<int>(entry % rows) * rowHeight(),
            column, rowHeight()};
}

QSize ChartLegend::sizeHint() const {
    if (m_isInline)
        return {static_cast<int>(m_entries.size()) * wantedColumnWidth(), rowHeight()};
    const int width = m_entries.size() > 1 ? 2 * wantedColumnWidth() + kLegendColumnGap : wantedColumnWidth();
    const auto entries = static_cast<int>(std::max(m_entries.size(), m_reserved));
    return {width, (entries + columnCount() - 1) / columnCount() * rowHeight()};
}

QSize ChartLegend::minimumSizeHint() const {
    return m_isInline ? sizeHint() : QSize(theme::scaled(this, 180), sizeHint().height());
}

void ChartLegend::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    painter.setLayoutDirection(layoutDirection()); // A painter starts with the direction of the application.
    const QFont nameFont = t.font(theme::Face::Small);
    const QFont valueFont = t.font(theme::Face::SmallMedium);
    for (qsizetype i = 0; i < m_entries.size(); ++i) {
        const Entry& entry = m_entries[i];
        const QRect box = rectOf(i);
        theme::drawBox(&painter, QRectF(box.left(), box.center().y() - 0.5, kDashWidth, 3), lineColour(t, entry.colour),
                       {}, 1.5);
        painter.setPen(t.ink);
        theme::drawLine(&painter, valueFont, box, Qt::AlignVCenter | Qt::AlignRight, entry.value);
        const QRect name = box.adjusted(kNameIndent, 0, -theme::textWidth(valueFont, entry.value) - theme::kGap, 0);
        painter.setPen(entry.colour == kOthersColour ? t.ink3 : t.ink2);
        theme::drawLine(&painter, nameFont, name, Qt::AlignVCenter | Qt::AlignLeft,
                        theme::elided(nameFont, models::format::inOrder(entry.name), Qt::ElideMiddle, name.width()));
    }
}

bool ChartLegend::event(QEvent* event) {
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        updateGeometry();
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    for (qsizetype i = 0; i < m_entries.size(); ++i) {
        if (!rectOf(i).contains(help->pos()))
            continue;
        const QString name = models::format::inOrder(m_entries[i].wholeName).toHtmlEscaped();
        QToolTip::showText(help->globalPos(), QStringLiteral("<nobr>%1</nobr>").arg(name), this, rectOf(i));
    }
    return true;
}

} // namespace ui::charts
