#include "ui/query/chip.h"

#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

namespace ui::query {
namespace {

constexpr int kChipInset = 8, kChipLabelGap = 5, kRemoveWidth = 22, kRemoveIcon = 12;

class RemoveButton : public QAbstractButton {
public:
    explicit RemoveButton(QWidget* parent)
        : QAbstractButton(parent) {
        setFocusPolicy(Qt::NoFocus);
        setAttribute(Qt::WA_Hover);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const theme::Theme& theme = theme::of(this);
        QPainter painter(this);
        if (underMouse())
            theme::drawBox(&painter, rect().adjusted(2, 2, -2, -2), theme::mix(theme.ink, theme.chipBg, 0.12), {}, 4);
        theme::drawIcon(&painter,
                        QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, {kRemoveIcon, kRemoveIcon}, rect()),
                        QStringLiteral("close"), theme.ink2);
    }
};

} // namespace

Chip::Chip(const QString& label, const QString& value, bool isObvious, QWidget* parent)
    : QAbstractButton(parent)
    , m_label(label)
    , m_isObvious(isObvious)
    , m_remove(new RemoveButton(this)) {
    setText(value);
    setShortcut({}); // An ampersand in the value is not a mnemonic.
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(label.isEmpty() ? value : tr("%1: %2").arg(label, value));
    setAccessibleDescription(tr("Enter edits this filter, and Delete removes it."));
    setToolTip(accessibleName().toHtmlEscaped());
    m_remove->setAccessibleName(tr("Remove %1").arg(accessibleName()));
    connect(m_remove, &QAbstractButton::clicked, this, &Chip::removed);
}

void Chip::setCompact(bool compact) {
    m_compact = compact;
    update();
}

int Chip::labelWidth() const {
    if (m_label.isEmpty() || (m_compact && m_isObvious))
        return 0;
    return theme::textWidth(theme::of(this).font(theme::Face::Small), m_label) + kChipLabelGap;
}

QSize Chip::sizeHint() const {
    const QFont font = theme::of(this).font(theme::Face::SmallMedium);
    return {kChipInset + labelWidth() + theme::textWidth(font, text()) + 1 + kRemoveWidth,
            std::max(theme::kChipHeight, QFontMetrics(font).height() + 4)};
}

void Chip::resizeEvent(QResizeEvent*) {
    m_remove->setGeometry(
        QStyle::visualRect(layoutDirection(), rect(), {width() - kRemoveWidth, 0, kRemoveWidth, height()}));
}

void Chip::paintEvent(QPaintEvent*) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(this);
    theme::drawBox(&painter, rect(), underMouse() ? theme::mix(theme.accent, theme.chipBg, 0.1) : theme.chipBg, {},
                   theme::kChipRadius);
    const auto draw = [&](theme::Face face, const QColor& color, int left, int room, const QString& words) {
        painter.setPen(color);
        theme::drawLine(
            &painter, theme.font(face), QStyle::visualRect(layoutDirection(), rect(), {left, 0, room, height()}),
            Qt::AlignLeading | Qt::AlignVCenter, theme::elided(theme.font(face), words, Qt::ElideMiddle, room));
    };
    const int label = labelWidth();
    if (label > 0)
        draw(theme::Face::Small, theme.ink2, kChipInset, label, m_label);
    draw(theme::Face::SmallMedium, theme.ink, kChipInset + label, width() - kChipInset - label - kRemoveWidth, text());
    if (hasFocus())
        theme::drawFocusRing(&painter, rect(), theme, theme::kChipRadius);
}

void Chip::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Delete || event->key() == Qt::Key_Backspace)
        emit removed();
    else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace ui::query
