#pragma once
// A dotted underline that marks a doubt about the text beneath it. Pointing at it or focusing it shows the reason, and
// screen readers speak the reason.

#include <QWidget>

class QTableView;

namespace ui::widgets {

/// It is transparent, and passes clicks on to its parent. The owner gives it the geometry of the text.
class Doubt : public QWidget {
    Q_OBJECT
public:
    /// `subject` is the text that is in doubt, and `reason` consists of whole sentences.
    Doubt(const QString& subject, const QString& reason, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
};

/// Marks the title of a column, and follows it as the table changes.
Doubt* doubtColumn(QTableView* table, int column, const QString& reason);

} // namespace ui::widgets
