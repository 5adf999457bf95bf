#include "ui/connect/setting_field.h"

#include "models/connect/secret_masking.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QEvent>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;

namespace {

constexpr int kValueLengthMax = 1 << 20;
constexpr int kNoteLengthMax = 160;

QString firstSentenceOf(const QString& documentation) {
    const QString text = documentation.simplified();
    const qsizetype end = text.indexOf(u". ");
    const QString sentence = end < 0 ? text : text.left(end + 1);
    return sentence.size() > kNoteLengthMax ? sentence.left(kNoteLengthMax) + u'…' : sentence;
}

} // namespace

SettingField::SettingField(const QString& name, bool hasChoices, QWidget* parent)
    : QWidget(parent)
    , m_title((new widgets::PlainLabel(name, this, theme::Face::Medium))->shrinkable())
    , m_key((new widgets::PlainLabel(name, this, theme::Face::MonoSmall, theme::Ink::Secondary))->shrinkable())
    , m_note(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    if (hasChoices) {
        m_choices = new QComboBox(this);
        m_choices->setEditable(true);
        m_choices->setInsertPolicy(QComboBox::NoInsert);
        m_choices->setCompleter(nullptr);
        m_choices->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        m_choices->setFocusPolicy(Qt::StrongFocus);
        m_choices->setAccessibleName(name);
        m_choices->installEventFilter(this);
        m_line = m_choices->lineEdit();
        connect(m_choices, &QComboBox::textActivated, this, [this](const QString& text) {
            takeEdit(text);
            commit();
        });
    } else {
        m_line = new QLineEdit(this);
    }
    m_line->setAccessibleName(name);
    m_line->setMaxLength(kValueLengthMax);
    connect(m_line, &QLineEdit::textEdited, this, &SettingField::takeEdit);
    connect(m_line, &QLineEdit::editingFinished, this, &SettingField::commit);
    m_note->setWordWrap(true);

    auto* head = new QHBoxLayout;
    head->addWidget(m_title);
    head->addStretch(1);
    head->addWidget(m_key);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(3);
    layout->addLayout(head);
    layout->addWidget(input());
    layout->addWidget(m_note);
}

QStringList SettingField::choicesOf(const Setting& setting) {
    if (setting.secret)
        return {};
    return setting.recommended.isEmpty() && setting.type == u"BOOLEAN" ? QStringList{u"true"_s, u"false"_s}
                                                                       : setting.recommended;
}

QWidget* SettingField::input() const {
    return m_choices != nullptr ? static_cast<QWidget*>(m_choices) : m_line;
}

void SettingField::setSetting(const Setting& setting, const QString& warning) {
    if (setting == m_setting && warning == m_warning)
        return;
    if (m_choices != nullptr && choicesOf(setting) != choicesOf(m_setting)) {
        const QString text = m_line->text();
        m_choices->clear();
        m_choices->addItems(choicesOf(setting));
        m_choices->setCurrentIndex(m_choices->findText(text));
        m_line->setText(text);
    }
    m_setting = setting;
    m_warning = warning;
    const bool hasTitle = !setting.displayName.isEmpty() && setting.displayName != setting.name;
    m_title->setText(hasTitle ? setting.displayName : setting.name);
    m_key->setVisible(hasTitle);
    const bool hasErrors = !setting.errors.isEmpty();
    m_note->setText(hasErrors            ? setting.errors.join(u' ')
                    : !warning.isEmpty() ? warning
                                         : firstSentenceOf(setting.documentation));
    m_note->setInk(hasErrors ? theme::Ink::Bad : warning.isEmpty() ? theme::Ink::Secondary : theme::Ink::Warn);
    m_note->setVisible(!m_note->text().isEmpty());
    widgets::setFieldState(input(), hasErrors ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
    input()->setAccessibleDescription(m_note->text());
    setToolTip(setting.documentation.isEmpty() ? QString()
                                               : u"<span>%1</span>"_s.arg(setting.documentation.toHtmlEscaped()));
}

void SettingField::setValue(const QString& value) {
    const bool isHidden = m_setting.secret && !isReference(value);
    m_line->setEchoMode(isHidden ? QLineEdit::Password : QLineEdit::Normal);
    m_line->setPlaceholderText(value == kMask ? tr("Unchanged") : m_setting.defaultValue);
    // A password inside a URL becomes a mask only after the user has finished typing it.
    const QString text = value == kMask ? QString() : value;
    if ((m_isEdited && hasMask(value)) || m_line->text() == text)
        return;
    if (m_choices != nullptr)
        m_choices->setCurrentIndex(m_choices->findText(text));
    m_line->setText(text);
    m_line->setCursorPosition(0);
}

void SettingField::takeEdit(const QString& text) {
    m_isEdited = true;
    emit edited(text);
}

void SettingField::commit() {
    if (std::exchange(m_isEdited, false))
        emit committed();
}

/// The wheel scrolls the form. It must not change the values that pass under the pointer.
bool SettingField::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::Wheel)
        return QWidget::eventFilter(watched, event);
    event->ignore();
    return true;
}

} // namespace ui::connect
