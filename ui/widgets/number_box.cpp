#include "ui/widgets/number_box.h"

#include "ui/widgets/fields.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpression>

namespace ui::widgets {

std::optional<qint64> wholeNumber(const QString& text, const QLocale& locale) {
    static const QRegularExpression form(QStringLiteral("^(?:[0-9]+|[1-9][0-9]{0,2}(?: [0-9]{3})+)$"));
    // The normalization turns full-width digits and no-break spaces into plain ones.
    QString number =
        text.normalized(QString::NormalizationForm_KC).trimmed().replace(locale.groupSeparator(), QStringLiteral(" "));
    if (!form.match(number).hasMatch())
        return {};
    bool fits = false;
    const qint64 value = number.remove(u' ').toLongLong(&fits);
    return fits ? std::optional(value) : std::nullopt;
}

NumberBox::NumberBox(QWidget* parent)
    : QSpinBox(parent) {
    const auto mark = [this] { setFieldState(this, isMistyped(text()) ? FieldState::Invalid : FieldState::Neutral); };
    connect(lineEdit(), &QLineEdit::textEdited, this, mark);
    connect(this, &QSpinBox::valueChanged, this, mark);
    connect(this, &QSpinBox::editingFinished, this, mark);
}

QString NumberBox::withoutAffixes(QString text) const {
    if (text.startsWith(prefix()))
        text.remove(0, prefix().size());
    if (text.endsWith(suffix()))
        text.chop(suffix().size());
    return text.trimmed();
}

bool NumberBox::isMistyped(const QString& text) const {
    const QString number = withoutAffixes(text);
    return !number.isEmpty() && number.front().isDigit() && text != specialValueText() &&
           !wholeNumber(number, locale());
}

QValidator::State NumberBox::validate(QString& text, int& position) const {
    // Refusing the separator alone would join the digits around it.
    if (isMistyped(text))
        return QValidator::Intermediate;
    const auto number = wholeNumber(withoutAffixes(text), locale());
    if (number && *number >= minimum() && *number <= maximum()) {
        text = prefix() + withoutAffixes(text) + suffix();
        return QValidator::Acceptable;
    }
    return QSpinBox::validate(text, position);
}

int NumberBox::valueFromText(const QString& text) const {
    const auto number = wholeNumber(withoutAffixes(text), locale());
    return number && *number <= maximum() ? static_cast<int>(*number) : QSpinBox::valueFromText(text);
}

void NumberBox::keyPressEvent(QKeyEvent* event) {
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && isMistyped(text()))
        return event->accept();
    QSpinBox::keyPressEvent(event);
}

} // namespace ui::widgets
