#pragma once
// A dotted underline that marks a doubt about the text above it. Pointing at it or focusing it shows the reason, and
// screen readers speak the reason. It is the only mark for doubts: a page adds neither signs nor footnotes.
//
// For a label, use DoubtedLabel. For a cell, let the model answer models::kDoubtRole. For a painted figure, give a
// Doubt the rectangle of its text.

#include "ui/widgets/label.h"

class QTableView;

namespace ui::widgets {

/// It is transparent, and passes clicks on to its parent. It is hidden while it has no reason.
class Doubt : public QWidget {
    Q_OBJECT
public:
    /// Something that is dotted already, such as a time axis, needs no line.
    enum class Line { Dotted, None };
    explicit Doubt(QWidget* parent, Line line = Line::Dotted);

    /// `text` is where the parent shows `subject`, and `reason` consists of whole sentences.
    void mark(const QRect& text, const QString& subject, const QString& reason);

protected:
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    Line m_line;
    QRect m_text; ///< In its own coordinates.
};

/// A label whose text, or a part of it, can be in doubt.
class DoubtedLabel : public PlainLabel {
    Q_OBJECT
public:
    DoubtedLabel(QWidget* parent, theme::Face face, theme::Ink ink = theme::Ink::Primary);
    /// Without a reason, it is a plain label. Without `part`, the whole text is marked.
    void set(const QString& text, const QString& reason = {}, const QString& part = {});

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void placeDoubt();

    theme::Face m_textFace;
    QString m_reason;
    QString m_part;
    Doubt* m_doubt;
};

/// Draws the underline along the bottom of `text`.
void drawDoubtLine(QPainter* painter, const QRect& text, const theme::Theme& theme);
/// Marks the title of a column, and follows it as the table changes.
Doubt* doubtColumn(QTableView* table, int column, const QString& reason);
/// Shows the doubts of the current row to someone who has come there by keyboard.
void showDoubtsOfCurrentRow(QTableView* table);

} // namespace ui::widgets
