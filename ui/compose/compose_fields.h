#pragma once
// The small controls of the Compose page. Its fields carry their labels inside their frames.

#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"

#include <QTabBar>
#include <optional>

namespace ui::compose {

class LabeledChoice : public widgets::ChoiceBox {
public:
    /// An empty `label` shows none. `width` is the preferred one.
    LabeledChoice(const QString& label, int width, theme::Face face, QWidget* parent);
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

/// Tabs with a small note after their titles, such as "Headers 2".
class NotedTabs : public QTabBar {
public:
    explicit NotedTabs(QWidget* parent);
    void setNote(int index, const QString& note, bool isWrong);

protected:
    [[nodiscard]] QSize tabSizeHint(int index) const override;
    [[nodiscard]] QSize minimumTabSizeHint(int index) const override;
    void paintEvent(QPaintEvent* event) override;
};

/// The row at the top of a card.
QHBoxLayout* cardHead(widgets::Card* card);

} // namespace ui::compose
