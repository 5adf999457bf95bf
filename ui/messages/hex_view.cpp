#include "ui/messages/hex_view.h"

#include "ui/theme/keyboard_use.h"
#include "ui/theme/text_line.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"

#include <QPainter>
#include <QScrollBar>

namespace ui::messages {

HexView::HexView(QWidget* parent)
    : QAbstractScrollArea(parent) {
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    widgets::setAccessibleRole(this, QAccessible::StaticText);
    setAccessibleName(tr("Bytes of the value"));
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
}

int HexView::bytesPerLine() const {
    constexpr int kMost = 16, kOffsetDigits = 8;
    const int digits =
        viewport()->width() / theme::textWidth(theme::of(this).font(theme::Face::Mono), QStringLiteral("0"));
    return digits >= kOffsetDigits + 4 * kMost ? kMost : digits >= kOffsetDigits + 2 * kMost ? kMost / 2 : kMost / 4;
}

int HexView::lineHeight() const {
    return QFontMetrics(theme::of(this).font(theme::Face::Mono)).height() + 5;
}

void HexView::setBytes(const QByteArray& bytes) {
    m_bytes = bytes;
    m_begin = m_end = 0;
    verticalScrollBar()->setValue(0);
    fit();
    viewport()->update();
}

void HexView::light(qsizetype begin, qsizetype end) {
    m_begin = begin;
    m_end = end;
    const int line = int(begin / bytesPerLine());
    const int first = verticalScrollBar()->value();
    const int lines = viewport()->height() / lineHeight();
    if (end > begin && (line < first || line >= first + lines))
        verticalScrollBar()->setValue(qMax(0, line - lines / 3));
    viewport()->update();
}

void HexView::fit() {
    const int lines = int((m_bytes.size() + bytesPerLine() - 1) / bytesPerLine());
    const int shown = qMax(1, viewport()->height() / lineHeight());
    verticalScrollBar()->setRange(0, qMax(0, lines - shown));
    verticalScrollBar()->setPageStep(shown);
}

void HexView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    fit();
}

void HexView::paintEvent(QPaintEvent*) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), theme.panel);
    const QFont font = theme.font(theme::Face::Mono);
    const int digit = theme::textWidth(font, QStringLiteral("0"));
    const int height = lineHeight();
    const int hexX = std::max(6, static_cast<int>(QString::number(m_bytes.size(), 16).size()) + 1) * digit;
    const int textX = hexX + bytesPerLine() * 3 * digit + digit;
    for (int y = 0, line = verticalScrollBar()->value(); y < viewport()->height(); y += height, ++line) {
        const qsizetype at = qsizetype(line) * bytesPerLine();
        if (at >= m_bytes.size())
            break;
        painter.setPen(theme.ink3);
        theme::drawCells(&painter, font, QRect(0, y, hexX, height), digit,
                         QStringLiteral("%1").arg(at, 4, 16, QLatin1Char('0')));
        const auto bytes = QByteArrayView(m_bytes).sliced(at, std::min<qsizetype>(bytesPerLine(), m_bytes.size() - at));
        const QString hex = QString::fromLatin1(bytes.toByteArray().toHex(' '));
        QString text;
        for (const char byte : bytes)
            text += byte >= 0x20 && byte < 0x7F ? QLatin1Char(byte) : QLatin1Char('.');
        const auto put = [&](qsizetype from, qsizetype to, bool lit) {
            if (to <= from)
                return;
            const int left = static_cast<int>(from), count = static_cast<int>(to - from);
            const QRect hexes(hexX + left * 3 * digit, y, count * 3 * digit, height),
                letters(textX + left * digit, y, count * digit, height);
            if (lit) {
                painter.fillRect(hexes.adjusted(-digit / 2, 1, -digit / 2, -1), theme.accentBg);
                painter.fillRect(letters.adjusted(0, 1, 0, -1), theme.accentBg);
            }
            painter.setPen(lit ? theme.accent : theme.ink);
            theme::drawCells(&painter, font, hexes, digit, hex.mid(from * 3, (to - from) * 3));
            painter.setPen(lit ? theme.accent : theme.ink2);
            theme::drawCells(&painter, font, letters, digit, text.mid(from, to - from));
        };
        const qsizetype litFrom = std::clamp<qsizetype>(m_begin - at, 0, bytes.size()),
                        litTo = std::clamp<qsizetype>(m_end - at, litFrom, bytes.size());
        put(0, litFrom, false);
        put(litFrom, litTo, true);
        put(litTo, bytes.size(), false);
    }
    if (theme::showsFocus(this)) {
        painter.setPen(QPen(theme.accent, theme::kFocusRing));
        painter.drawRect(viewport()->rect().adjusted(1, 1, -1, -1));
    }
}

} // namespace ui::messages
