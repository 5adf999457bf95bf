#include "ui/compose/compose_fields.h"

#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/number_box.h"

#include <QAbstractItemView>
#include <QFocusEvent>
#include <QMenu>
#include <QStylePainter>

namespace ui::compose {

namespace {

constexpr int kLabelGap = 6;
constexpr int kChoiceRoomMin = 110;
constexpr int kChoiceFrame = 44; ///< The padding and the arrow.
constexpr int kFittedChoiceMin = 84, kFittedChoiceMax = 300;
constexpr int kNumberLengthMax = 18;
constexpr Qt::Alignment kLeadingMiddle = Qt::AlignLeading | Qt::AlignVCenter;

/// Draws `text` at the leading edge of `room`, and takes that part away from it.
void drawLeading(QPainter& painter, const QWidget* widget, QRect& room, const QString& text, theme::Face face,
                 const QColor& color) {
    if (text.isEmpty() || room.width() <= 0)
        return;
    const QFont font = theme::of(widget).font(face);
    const QString shown = theme::elided(font, text, Qt::ElideMiddle, room.width());
    painter.setPen(color);
    theme::drawLine(&painter, font, room, kLeadingMiddle, shown);
    const int used = theme::textWidth(font, shown) + kLabelGap;
    widget->isRightToLeft() ? room.setRight(room.right() - used) : room.setLeft(room.left() + used);
}

} // namespace

LabeledChoice::LabeledChoice(const QString& name, int width, theme::Face face, QWidget* parent)
    : ChoiceBox(parent)
    , m_width(width)
    , m_face(face) {
    setAccessibleName(name);
    setMaxVisibleItems(20);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void LabeledChoice::setLabel(const QString& label) {
    if (std::exchange(m_label, label) == label)
        return;
    updateGeometry();
    update();
}

void LabeledChoice::setChoices(const QStringList& choices, qsizetype current) {
    updateGeometry(); // The user may have taken a choice of another width.
    if (choices == this->choices() && current == currentIndex())
        return;
    ChoiceBox::setChoices(choices);
    setCurrentIndex(static_cast<int>(current));
    setToolTip(currentText().toHtmlEscaped());
    if (const auto longest = std::ranges::max_element(choices, {}, &QString::size); longest != choices.end())
        view()->setMinimumWidth(std::min(640, fontMetrics().horizontalAdvance(*longest) + 3 * theme::kPad));
}

QSize LabeledChoice::sizeHint() const {
    const int label = m_label.isEmpty() ? 0 : fontMetrics().horizontalAdvance(m_label) + kLabelGap;
    const int fitted = label + theme::textWidth(theme::of(this).font(m_face), currentText()) + kChoiceFrame;
    const int width = m_width == kFitsChoice
                          ? std::clamp(fitted, kFittedChoiceMin, theme::scaled(this, kFittedChoiceMax))
                          : theme::scaled(this, m_width);
    return {width, ChoiceBox::sizeHint().height()};
}

QSize LabeledChoice::minimumSizeHint() const {
    return {std::min(sizeHint().width(), theme::scaled(this, 180)), sizeHint().height()};
}

void LabeledChoice::paintEvent(QPaintEvent*) {
    const auto& theme = theme::of(this);
    QStylePainter painter(this);
    QStyleOptionComboBox option;
    initStyleOption(&option);
    painter.drawComplexControl(QStyle::CC_ComboBox, option);
    QRect room = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
    // The label gives way to a short choice. A long name is cut instead.
    const int choice = std::min(theme::textWidth(theme.font(m_face), currentText()), kChoiceRoomMin);
    if (theme::textWidth(theme.font(theme::Face::Text), m_label) + kLabelGap + choice <= room.width())
        drawLeading(painter, this, room, m_label, theme::Face::Text, theme.ink3);
    drawLeading(painter, this, room, currentText(), m_face, isEnabled() ? theme.ink : theme.ink3);
}

NumberField::NumberField(const QString& label, const QString& unit, qint64 maximum, QWidget* parent)
    : QLineEdit(parent)
    , m_label(label)
    , m_unit(unit) {
    setAccessibleName(label);
    setAccessibleDescription(unit);
    setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    // There is no validator, because refusing a separator would join the digits around it.
    setMaxLength(kNumberLengthMax);
    connect(this, &QLineEdit::textEdited, this, [this, maximum] {
        if (const auto typed = number()) {
            m_number = std::min(*typed, maximum);
            if (m_number != *typed)
                rewrite();
        }
        emit numberEdited(m_number);
    });
    connect(this, &QLineEdit::textChanged, this, [this] {
        fitMargins();
        widgets::setFieldState(this, number() ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    });
}

std::optional<qint64> NumberField::number() const {
    return text().trimmed().isEmpty() ? 0 : widgets::wholeNumber(text());
}

QString NumberField::problem() const {
    return number() ? QString() : tr("%1 must be a whole number.").arg(m_label);
}

void NumberField::setNumber(qint64 number) {
    const bool isNew = std::exchange(m_number, number) != number;
    if (isNew || (text().isEmpty() && !hasFocus()))
        rewrite();
}

// The digits are not grouped during editing, or one more digit would turn "1,000" into a fraction.
void NumberField::rewrite() {
    QString digits = QString::number(m_number);
    for (qsizetype at = digits.size() - 3; m_groupsDigits && !hasFocus() && at > 0; at -= 3)
        digits.insert(at, QLocale().groupSeparator());
    if (m_number == 0 && !placeholderText().isEmpty())
        digits.clear();
    if (digits != text())
        setText(digits);
}

void NumberField::focusInEvent(QFocusEvent* event) {
    if (number())
        rewrite();
    QLineEdit::focusInEvent(event);
}

void NumberField::focusOutEvent(QFocusEvent* event) {
    QLineEdit::focusOutEvent(event);
    if (number() && event->reason() != Qt::PopupFocusReason)
        rewrite();
}

int NumberField::widthOf(const QString& text) const {
    return text.isEmpty() ? 0 : theme::textWidth(theme::of(this).font(theme::Face::Text), text) + kLabelGap;
}

QSize NumberField::sizeHint() const {
    const int digits = std::max(widthOf(QStringLiteral("1,000,000")), widthOf(placeholderText()));
    return {widthOf(m_label) + digits + widthOf(m_unit) + 20, QLineEdit::sizeHint().height()};
}

void NumberField::fitMargins() {
    const int label = widthOf(m_label), unit = text().isEmpty() ? 0 : widthOf(m_unit);
    setTextMargins(isRightToLeft() ? unit : label, 0, isRightToLeft() ? label : unit, 0);
}

void NumberField::resizeEvent(QResizeEvent* event) {
    fitMargins();
    QLineEdit::resizeEvent(event);
}

void NumberField::paintEvent(QPaintEvent* event) {
    QLineEdit::paintEvent(event);
    const auto& theme = theme::of(this);
    QPainter painter(this);
    painter.setPen(theme.ink3);
    const QRect room = rect().adjusted(10, 0, -10, 0);
    theme::drawLine(&painter, theme.font(theme::Face::Text), room, kLeadingMiddle, m_label);
    if (!text().isEmpty())
        theme::drawLine(&painter, theme.font(theme::Face::Text), room, Qt::AlignTrailing | Qt::AlignVCenter, m_unit);
}

MenuButton::MenuButton(const QString& text, const std::function<void(QMenu*)>& fill, QWidget* parent)
    : Button(widgets::localAction(parent, text, [this, fill] { showChoices(fill); }), theme::ButtonKind::Quiet,
             parent) {}

void MenuButton::initStyleOption(QStyleOptionButton* option) const {
    Button::initStyleOption(option);
    option->features |= QStyleOptionButton::HasMenu;
}

void MenuButton::showChoices(const std::function<void(QMenu*)>& fill) {
    auto* choices = new QMenu(this);
    choices->setAttribute(Qt::WA_DeleteOnClose);
    choices->setAccessibleName(text());
    choices->setToolTipsVisible(true);
    fill(choices);
    choices->popup(mapToGlobal(rect().bottomLeft() + QPoint(0, 2)));
}

Fold::Fold(const QString& title, QWidget* parent)
    : QWidget(parent)
    , m_button(new widgets::Button(widgets::localAction(this, title, [this] { setOpen(!m_isOpen); }),
                                   theme::ButtonKind::Quiet, this))
    , m_note(fieldNote({}, this)) {
    auto* row = fieldRow(this);
    row->setSpacing(2);
    row->addWidget(m_button);
    row->addWidget(m_note, 1);
    showState();
}

void Fold::setNote(const QString& note, theme::Ink ink) {
    m_note->setText(note);
    m_note->setInk(ink);
}

void Fold::setOpen(bool isOpen) {
    if (std::exchange(m_isOpen, isOpen) == isOpen)
        return;
    showState();
    emit toggled(isOpen);
}

void Fold::showState() {
    m_button->setIcon(theme::icon(m_isOpen ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right")));
    m_button->setAccessibleDescription(m_isOpen ? tr("Expanded") : tr("Collapsed"));
}

widgets::PlainLabel* fieldNote(const QString& objectName, QWidget* parent) {
    auto* note = (new widgets::PlainLabel({}, parent, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    note->setObjectName(objectName);
    return note;
}

QHBoxLayout* fieldRow(QWidget* owner) {
    auto* row = new QHBoxLayout(owner);
    row->setContentsMargins({});
    row->setSpacing(theme::kGap);
    return row;
}

} // namespace ui::compose
