#pragma once
// One limit of a query: a label, a value and a remove button. A click or Enter edits it, and Delete removes it.

#include <QAbstractButton>

namespace ui::query {

class Chip : public QAbstractButton {
    Q_OBJECT
public:
    /// `isObvious` means that the value makes sense without the label, which a narrow bar then drops.
    Chip(const QString& label, const QString& value, bool isObvious, QWidget* parent);
    void setCompact(bool compact);
    [[nodiscard]] QSize sizeHint() const override;

signals:
    void removed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] int labelWidth() const;

    QString m_label;
    bool m_isObvious;
    bool m_compact = false;
    QAbstractButton* m_remove;
};

} // namespace ui::query
