#pragma once
// The parts of a CodeEditor. Nothing else uses them.

#include "ui/widgets/code_editor.h"

#include <QListWidget>
#include <QTextBlock>
#include <QTextLayout>

namespace ui::widgets {

class Button;

/// The colors of one line. `inComment` says that it begins within a Protobuf block comment.
QList<QTextLayout::FormatRange> colorsOfLine(const QString& line, Syntax syntax, bool marksPlaceholders, bool inComment,
                                             const theme::Theme& theme);
/// It looks back a limited number of lines, so that painting never depends on the length of the text.
bool beginsInComment(const QTextBlock& line);

/// Adds space between the lines, and a gap for the ProblemBar under one of them.
class EditorLayout : public QPlainTextDocumentLayout {
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;
    [[nodiscard]] QRectF blockBoundingRect(const QTextBlock& block) const override;
    void setGap(int line, int height);
    [[nodiscard]] int gapLine() const { return m_gapLine; }

    static constexpr int kLeading = 4;

private:
    int m_gapLine = -1;
    int m_gapHeight = 0;
};

class EditorGutter : public QWidget {
public:
    EditorGutter(std::function<void(QPainter&)> paint, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::function<void(QPainter&)> m_paint;
};

/// A problem's sentences and the button of its fix.
class ProblemBar : public QWidget {
public:
    ProblemBar(std::function<void()> fix, QWidget* parent);
    void setProblem(const TextProblem& problem, bool canFix);
    [[nodiscard]] int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    /// Returns the height of the text.
    int layOut(QTextLayout& layout, int width) const;
    void placeButton();

    TextProblem m_problem;
    QAction* m_fix;
    Button* m_button;
};

/// It lies over the window and never takes the focus. The editor passes keys on to it.
class CompletionList : public QListWidget {
public:
    CompletionList(std::function<void()> accept, QWidget* window);
    /// `cursor` is in the window's coordinates.
    void offer(const QList<Completion>& completions, const QRect& cursor);
    [[nodiscard]] TextEdit currentEdit() const { return m_offered.value(currentRow()).edit; }

protected:
    bool event(QEvent* event) override;

private:
    QList<Completion> m_offered;
};

} // namespace ui::widgets
