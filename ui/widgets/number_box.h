#pragma once
// Whole numbers as people type them. Qt's own spin box drops separators, so that "1,5" becomes 15.

#include <QSpinBox>
#include <optional>

namespace ui::widgets {

/// Reads "1500", "1 500", or "1,500" with the locale's group separator. Anything else gives nothing, such as "1,5".
std::optional<qint64> wholeNumber(const QString& text, const QLocale& locale = QLocale());

/// It marks a text that is not a whole number, and ignores Enter until the text is corrected. When it loses the focus,
/// it shows its last valid value again.
class NumberBox : public QSpinBox {
public:
    explicit NumberBox(QWidget* parent);

protected:
    QValidator::State validate(QString& text, int& position) const override;
    [[nodiscard]] int valueFromText(const QString& text) const override;
    void fixup(QString&) const override {}
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] QString withoutAffixes(QString text) const;
    [[nodiscard]] bool isMistyped(const QString& text) const;
};

} // namespace ui::widgets
