#include "ui/charts/chart_legend.h"

#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QEvent>
#include <QPainter>

namespace ui::charts {
namespace {
constexpr int kDash = 10;
constexpr int kDashGap = 6;
constexpr int kEntryGap = 18;
constexpr int kNameMax = 170, kNameMin = 130; ///< A name that is cut further cannot be recognized.
} // namespace

ChartLegend::ChartLegend(QWidget* parent) : QWidget(parent) { setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); }

void ChartLegend::setEntries(const QStringList& names, const QVector<int>& colours) {
    if (names == m_names && colours == m_colours)
        return;
    m_names = names;
    m_colours = colours;
    setToolTip(names.join(QStringLiteral(", ")).toHtmlEscaped());
    setAccessibleName(tr("Lines: %1").arg(names.join(QStringLiteral(", "))));
    updateGeometry();
    update();
}

int ChartLegend::widthOf(const QString& name, int most) const {
    return kDash + kDashGap + std::min(most, theme::textWidth(theme::of(this).font(theme::Face::Small), name) + 1);
}

int ChartLegend::widthAt(int most) const {
    int width = 0;
    for (const auto& name : m_names)
        width += widthOf(name, most) + (width > 0 ? kEntryGap : 0);
    return width;
}

QSize ChartLegend::sizeHint() const {
    return {widthAt(kNameMax), std::max(20, QFontMetrics(theme::of(this).font(theme::Face::Small)).height())};
}

QSize ChartLegend::minimumSizeHint() const {
    return {std::min(sizeHint().width(), 130), sizeHint().height()};
}

void ChartLegend::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    const QFont font = t.font(theme::Face::Small);
    // Left to right from where the last one ends at the right edge, whatever the direction of the language: the chart's time does too.
    qsizetype shown = m_names.size();
    int most = kNameMax;
    while (most > kNameMin && widthAt(most) > width())
        most -= 4;
    int used = widthAt(most);
    const auto more = [&] { return tr("and %1 more").arg(m_names.size() - shown); };
    while (shown > 0 && used + (shown < m_names.size() ? kEntryGap + theme::textWidth(font, more()) : 0) > width())
        used -= widthOf(m_names[--shown], most) + kEntryGap;
    if (shown == 0 && !m_names.isEmpty()) { // one name says more than "and 4 more"
        shown = 1;
        const int counted = m_names.size() > 1 ? kEntryGap + theme::textWidth(font, more()) : 0;
        most = std::max(0, width() - counted - kDash - kDashGap);
        used = widthOf(m_names.first(), most);
    }
    const int rest = shown < m_names.size() ? theme::textWidth(font, more()) : 0;
    int x = width() - std::max(0, used) - (rest > 0 ? rest + (shown > 0 ? kEntryGap : 0) : 0);
    for (qsizetype i = 0; i < shown; ++i) {
        const int wide = widthOf(m_names[i], most);
        const QColor colour = t.series[static_cast<std::size_t>(m_colours.value(i)) % t.series.size()];
        theme::drawBox(&painter, QRectF(x, height() / 2.0 - 1.5, kDash, 3), colour, {}, 1.5);
        painter.setPen(t.ink2);
        theme::drawLine(&painter, font, QRect(x + kDash + kDashGap, 0, wide - kDash - kDashGap, height()),
                        Qt::AlignVCenter | Qt::AlignLeft,
                        theme::elided(font, m_names[i], Qt::ElideMiddle, wide - kDash - kDashGap));
        x += wide + kEntryGap;
    }
    if (rest > 0) {
        painter.setPen(t.ink3);
        theme::drawLine(&painter, font, QRect(x, 0, rest + 1, height()), Qt::AlignVCenter | Qt::AlignLeft, more());
    }
}

bool ChartLegend::event(QEvent* event) {
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        updateGeometry();
    return QWidget::event(event);
}

} // namespace ui::charts
