#include "ui/compose/compose_fields.h"

#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/number_box.h"

#include <QAbstractItemView>
#include <QFocusEvent>
#include <QHBoxLayout>
#include <QStylePainter>

namespace ui::compose {

namespace {

constexpr int kLabelGap = 6;
constexpr int kCardHeadHeight = 36;
constexpr int kChoiceRoomMin = 110;
constexpr int kTabNoteMax = 130;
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

LabeledChoice::LabeledChoice(const QString& label, int width, theme::Face face, QWidget* parent)
    : ChoiceBox(parent)
    , m_width(width)
    , m_face(face) {
    setLabel(label);
    setMaxVisibleItems(20);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void LabeledChoice::setLabel(const QString& label) {
    m_label = label;
    setAccessibleName(label);
    update();
}

void LabeledChoice::setChoices(const QStringList& choices, qsizetype current) {
    const bool isSame = choices == this->choices();
    if (isSame && current == currentIndex())
        return;
    ChoiceBox::setChoices(choices);
    setCurrentIndex(static_cast<int>(current));
    setToolTip(currentText().toHtmlEscaped());
    if (const auto longest = std::ranges::max_element(choices, {}, &QString::size); longest != choices.end())
        view()->setMinimumWidth(std::min(640, fontMetrics().horizontalAdvance(*longest) + 3 * theme::kPad));
}

QSize LabeledChoice::sizeHint() const {
    return {qRound(m_width * theme::of(this).textScale), ChoiceBox::sizeHint().height()};
}

QSize LabeledChoice::minimumSizeHint() const {
    return {std::min(m_width, 104), sizeHint().height()};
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

NotedTabs::NotedTabs(QWidget* parent)
    : QTabBar(parent) {
    setDrawBase(false);
    setExpanding(false);
    setUsesScrollButtons(false);
}

void NotedTabs::setNote(int index, const QString& note, bool isWrong) {
    if (tabWhatsThis(index) == note && tabData(index).toBool() == isWrong)
        return;
    setTabWhatsThis(index, note);
    setTabData(index, isWrong);
    setTabText(index, tabText(index)); // It makes the bar ask for the sizes again.
}

QSize NotedTabs::minimumTabSizeHint(int index) const {
    const auto& theme = theme::of(this);
    return {theme::textWidth(theme.font(theme::Face::Medium), tabText(index)) + theme::kPad,
            std::max(kCardHeadHeight, theme.rowHeight() + theme::kGap)};
}

QSize NotedTabs::tabSizeHint(int index) const {
    const int note = theme::textWidth(theme::of(this).font(theme::Face::MonoSmall), tabWhatsThis(index));
    return minimumTabSizeHint(index) + QSize(note > 0 ? std::min(note, kTabNoteMax) + kLabelGap : 0, 0);
}

void NotedTabs::paintEvent(QPaintEvent*) {
    const auto& theme = theme::of(this);
    QPainter painter(this);
    for (int index = 0; index < count(); ++index) {
        if (!isTabVisible(index))
            continue;
        const bool isCurrent = index == currentIndex();
        QRect room = tabRect(index).adjusted(theme::kGap, 0, -theme::kGap, 0);
        if (isCurrent)
            painter.fillRect(QRect(room.left(), room.bottom() - 1, room.width(), 2), theme.accent);
        if (isCurrent && hasFocus())
            theme::drawFocusRing(&painter, tabRect(index).adjusted(2, 4, -2, -4), theme, 4);
        const bool isWrong = tabData(index).toBool();
        const QColor ink = isCurrent ? theme.ink : theme.ink2;
        drawLeading(painter, this, room, tabText(index), isCurrent ? theme::Face::Medium : theme::Face::Text,
                    isWrong && !isCurrent ? theme.bad : ink);
        drawLeading(painter, this, room, tabWhatsThis(index), theme::Face::MonoSmall, theme.ink3);
    }
}

QHBoxLayout* cardHead(widgets::Card* card) {
    auto* head = new QHBoxLayout;
    head->setContentsMargins(12, 0, theme::kGap, 0);
    head->setSpacing(theme::kGap);
    head->addStrut(kCardHeadHeight);
    card->body()->setContentsMargins(1, 1, 1, 4);
    card->body()->setSpacing(0);
    card->body()->addLayout(head);
    return head;
}

} // namespace ui::compose
