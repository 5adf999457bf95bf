#pragma once
// The editor for JSON, Protobuf, SQL and plain text, with colors, line numbers, indentation, completion, and problems
// that are explained under their line. Positions count UTF-16 units of text().
//
// Tab moves the focus, unless it accepts a completion or several lines are selected. Ctrl+] and Ctrl+[ indent,
// Ctrl+Space completes, F8 goes to the next problem and Alt+Enter applies its fix.

#include "ui/theme/theme.h"

#include <QPlainTextEdit>
#include <QPointer>
#include <functional>
#include <optional>

namespace ui::widgets {

class CompletionList;
class EditorGutter;
class EditorLayout;
class ProblemBar;

enum class Syntax { Plain, Json, Protobuf, Sql };

struct TextEdit {
    int from = 0;
    int length = 0;
    QString text;
};

struct TextProblem {
    int from = 0;
    int length = 0;      ///< Nothing is underlined if this is 0.
    QString headline;    ///< "PAYED is not an OrderStatus."
    QString advice = {}; ///< "Use PLACED or PAID."
    theme::Tone tone = theme::Tone::Bad;
    QString fixTitle = {}; ///< "Change to PAID". If it is empty, there is no fix.
    TextEdit fix = {};
    std::function<void()> runFix = {}; ///< If set, it runs instead of `fix`.
};

struct Completion {
    QString label;
    QString detail;
    TextEdit edit;
};

class CodeEditor : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit CodeEditor(Syntax syntax, QWidget* parent = nullptr);
    ~CodeEditor() override;

    void setSyntax(Syntax syntax);
    [[nodiscard]] Syntax syntax() const { return m_syntax; }
    /// Whether {{placeholders}} are marked.
    void setMarksPlaceholders(bool on);
    /// Shows these numbers instead of 1, 2, 3, and none for a 0. It is for a side of a comparison.
    void setLineNumbers(const QList<int>& numbers);

    /// Use these instead of toPlainText() and setPlainText(). They keep no-break spaces and texts that are too long.
    [[nodiscard]] QString text() const;
    void setText(const QString& text);
    /// Like setText(), but the user can undo it.
    void replaceText(const QString& text);
    void apply(const TextEdit& edit);
    /// A text that cannot be laid out in time is not shown. text() still returns all of it.
    [[nodiscard]] bool isTooLongToShow() const { return m_hidden.has_value(); }

    /// The problems of the current text. They follow later edits, but their fixes end with the first one.
    void setProblems(const QList<TextProblem>& problems);
    [[nodiscard]] const QList<TextProblem>& problems() const { return m_problems; }
    void goToNextProblem();

    using Completer = std::function<QList<Completion>(const QString& text, int position)>;
    /// It is called while the user types, so it must be quick.
    void setCompleter(Completer completer) { m_completer = std::move(completer); }

signals:
    void pasted();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    void applyTheme();
    void fitGutter();
    void forEachVisibleLine(const std::function<void(const QTextBlock&, const QRect& row)>& visit);
    void paintGutter(QPainter& painter);
    void colorLine(QTextBlock block);
    void onTextChanged();
    void underlineProblems();
    [[nodiscard]] int problemToExplain() const;
    void explainProblem();
    void placeBar();
    void applyFix();
    // code_editor_keys.cpp
    [[nodiscard]] bool handles(const QKeyEvent& key) const;
    [[nodiscard]] bool isCompleting() const;
    [[nodiscard]] bool selectsSeveralLines() const;
    [[nodiscard]] QPointF ontoLine(const QPointF& position) const;
    bool steerCompletion(const QKeyEvent& key);
    void breakLine();
    void indent(bool deeper);
    void complete();
    void closeCompletion();

    Syntax m_syntax;
    bool m_marksPlaceholders = false;
    uint m_colorGeneration = 0;
    EditorLayout* m_layout;
    EditorGutter* m_gutter;
    ProblemBar* m_bar;
    QList<int> m_lineNumbers;
    std::optional<QString> m_hidden;
    QList<TextProblem> m_problems;
    QList<QTextCursor> m_problemRanges; ///< One for each problem.
    bool m_problemsAreCurrent = true;
    Completer m_completer;
    QPointer<CompletionList> m_completions;
};

} // namespace ui::widgets
