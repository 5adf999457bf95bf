#include "ui/flow/scope_chip.h"

#include "ui/flow/wording.h"
#include "ui/theme/icons.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/text_line.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

namespace ui::flow {

namespace {

constexpr int kChipPadding = 9;
constexpr int kChipCross = 12;
constexpr int kChipSpace = 5;
constexpr int kChipNameMax = 240;

} // namespace

ScopeChip::ScopeChip(QWidget* parent)
    : QAbstractButton(parent)
    , m_label(Wording::tr("Connected to")) {
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setToolTip(Wording::tr("Remove this filter"));
}

void ScopeChip::setName(const QString& name) {
    if (std::exchange(m_name, name) == name)
        return;
    setAccessibleName(Wording::tr("Remove the filter: connected to %1").arg(name));
    updateGeometry();
    update();
}

QSize ScopeChip::sizeHint() const {
    const theme::Theme& theme = theme::of(this);
    const int name = std::min(theme::textWidth(theme.font(theme::Face::Strong), m_name) + 1, kChipNameMax);
    return {2 * kChipPadding + theme::textWidth(theme.font(theme::Face::Text), m_label) + 2 * kChipSpace + name +
                kChipCross,
            std::max(theme::kControlHeight, theme.rowHeight())};
}

QSize ScopeChip::minimumSizeHint() const {
    return sizeHint().boundedTo({200, QWIDGETSIZE_MAX});
}

void ScopeChip::paintEvent(QPaintEvent*) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(theme::showsFocus(this) ? QPen(theme.accent, theme::kFocusRing) : QPen(Qt::NoPen));
    painter.setBrush(theme.chipBg);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), theme::kControlRadius, theme::kControlRadius);

    const auto part = [this](int left, int width, int height) {
        return QStyle::visualRect(layoutDirection(), rect(), {left, (this->height() - height) / 2, width, height});
    };
    const QFont text = theme.font(theme::Face::Text);
    const QFont strong = theme.font(theme::Face::Strong);
    const int nameLeft = kChipPadding + theme::textWidth(text, m_label) + kChipSpace;
    const int crossLeft = width() - kChipPadding - kChipCross;
    const int nameWidth = crossLeft - kChipSpace - nameLeft;
    const auto alignment = Qt::AlignLeading | Qt::AlignVCenter;
    painter.setPen(theme.ink2);
    theme::drawLine(&painter, text, part(kChipPadding, nameLeft - kChipPadding, height()), alignment, m_label);
    painter.setPen(theme.ink);
    theme::drawLine(&painter, strong, part(nameLeft, nameWidth, height()), alignment,
                    theme::elided(strong, m_name, Qt::ElideMiddle, nameWidth));
    theme::drawIcon(&painter, part(crossLeft, kChipCross, kChipCross), QStringLiteral("close"), theme.ink2);
}

void ScopeChip::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Delete || key == Qt::Key_Backspace)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace ui::flow
