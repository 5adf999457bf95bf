#pragma once
// The small controls of the Compose page.

#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <optional>

namespace ui::compose {

inline constexpr int kFieldWidth = 420; ///< Of the topic, of the key with its format, and of a header.
inline constexpr int kFormMargin = 12;

/// A list of choices with a label inside its frame.
class LabeledChoice : public widgets::ChoiceBox {
public:
    static constexpr int kFitsChoice = 0;

    /// `name` is for screen readers. `width` is the preferred one.
    LabeledChoice(const QString& name, int width, theme::Face face, QWidget* parent);
    void setLabel(const QString& label);
    void setChoices(const QStringList& choices, qsizetype current);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_label;
    int m_width;
    theme::Face m_face;
};

/// A whole number that is not negative. An empty field is 0.
class NumberField : public QLineEdit {
    Q_OBJECT
public:
    NumberField(const QString& label, const QString& unit, qint64 maximum, QWidget* parent);
    /// While the user types, a text that means the same number stays as it is.
    void setNumber(qint64 number);
    /// Why the text is not a number, or an empty string. The field keeps its last number meanwhile.
    [[nodiscard]] QString problem() const;
    void setGroupsDigits(bool on) { m_groupsDigits = on; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void numberEdited(qint64 number);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    [[nodiscard]] std::optional<qint64> number() const;
    [[nodiscard]] int widthOf(const QString& text) const;
    void rewrite();
    void fitMargins();

    QString m_label, m_unit;
    qint64 m_number = 0;
    bool m_groupsDigits = true;
};

/// A quiet button that opens a menu, which is filled each time.
class MenuButton : public widgets::Button {
public:
    MenuButton(const QString& text, const std::function<void(QMenu*)>& fill, QWidget* parent);

protected:
    void initStyleOption(QStyleOptionButton* option) const override;

private:
    void showChoices(const std::function<void(QMenu*)>& fill);
};

/// The title of something that folds away, with a note on what is in it. Its owner shows and hides that.
class Fold : public QWidget {
    Q_OBJECT
public:
    Fold(const QString& title, QWidget* parent);
    void setNote(const QString& note, theme::Ink ink = theme::Ink::Secondary);
    void setOpen(bool isOpen);
    [[nodiscard]] bool isOpen() const { return m_isOpen; }

signals:
    void toggled(bool isOpen);

private:
    void showState();

    widgets::Button* m_button;
    widgets::PlainLabel* m_note;
    bool m_isOpen = false;
};

/// A small grey remark beside a field. It gives way in a narrow window.
widgets::PlainLabel* fieldNote(const QString& objectName, QWidget* parent);
/// A row of fields without margins.
QHBoxLayout* fieldRow(QWidget* owner = nullptr);

} // namespace ui::compose
