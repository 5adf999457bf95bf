// What keys and clicks do in a CodeEditor: indentation and completion.
#include "ui/widgets/code_editor_parts.h"

#include <QKeyEvent>

namespace ui::widgets {

namespace {

constexpr int kIndentWidth = 2;
constexpr int kCompletedTextMax = 256 << 10; ///< Longer texts are completed only on request.
constexpr qsizetype kCompletionsMax = 200;

bool isEnterKey(const QKeyEvent& key) {
    return key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
}

bool isTabKey(const QKeyEvent& key) {
    return (key.key() == Qt::Key_Tab || key.key() == Qt::Key_Backtab) &&
           !key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier);
}

int indentationOf(const QString& line) {
    return static_cast<int>(std::ranges::find_if(line, [](QChar c) { return c != u' ' && c != u'\t'; }) - line.begin());
}

QMouseEvent movedTo(const QMouseEvent& event, const QPointF& position) {
    return {event.type(), position, event.globalPosition(), event.button(), event.buttons(), event.modifiers()};
}

} // namespace

bool CodeEditor::isCompleting() const {
    return m_completions && !m_completions->isHidden();
}

bool CodeEditor::selectsSeveralLines() const {
    const QTextCursor cursor = textCursor();
    return document()->findBlock(cursor.selectionStart()) != document()->findBlock(cursor.selectionEnd());
}

bool CodeEditor::handles(const QKeyEvent& key) const {
    if (isReadOnly())
        return false;
    if (isTabKey(key))
        return selectsSeveralLines() || (isCompleting() && key.key() == Qt::Key_Tab);
    if (key.modifiers() == Qt::ControlModifier)
        return key.key() == Qt::Key_Space || key.key() == Qt::Key_BracketLeft || key.key() == Qt::Key_BracketRight;
    return key.key() == Qt::Key_F8 || (isEnterKey(key) && key.modifiers().testFlag(Qt::AltModifier)) ||
           (key.key() == Qt::Key_Escape && isCompleting());
}

bool CodeEditor::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        if (handles(*key)) {
            key->accept();
            if (event->type() == QEvent::KeyPress)
                keyPressEvent(key);
            return true;
        }
    }
    return QPlainTextEdit::event(event);
}

bool CodeEditor::steerCompletion(const QKeyEvent& key) {
    if (!isCompleting() || key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier))
        return false;
    const int count = m_completions->count();
    if (key.key() == Qt::Key_Down || key.key() == Qt::Key_Up) {
        m_completions->setCurrentRow((m_completions->currentRow() + (key.key() == Qt::Key_Down ? 1 : count - 1)) %
                                     count);
        return true;
    }
    const bool accepts = isEnterKey(key) || key.key() == Qt::Key_Tab;
    if (!accepts && key.key() != Qt::Key_Escape)
        return false;
    closeCompletion();
    if (accepts)
        apply(m_completions->currentEdit());
    return true;
}

void CodeEditor::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool control = event->modifiers().testFlag(Qt::ControlModifier);
    if (isReadOnly())
        return QPlainTextEdit::keyPressEvent(event);
    if (steerCompletion(*event) || key == Qt::Key_Shift)
        return;
    const bool wasCompleting = isCompleting();
    closeCompletion();
    if (key == Qt::Key_F8)
        return goToNextProblem();
    if (isEnterKey(*event) && event->modifiers().testFlag(Qt::AltModifier))
        return applyFix();
    if ((isEnterKey(*event) && control) || (m_hidden && !event->matches(QKeySequence::Paste)))
        return event->ignore();
    if (control && key == Qt::Key_Space)
        return complete();
    if (handles(*event))
        return indent(key == Qt::Key_BracketRight || (key == Qt::Key_Tab && event->modifiers() == Qt::NoModifier));
    if (isEnterKey(*event))
        return breakLine();

    const QString typed = event->text();
    if (m_syntax != Syntax::Plain && (typed == u"}" || typed == u"]") && !textCursor().hasSelection() &&
        textCursor().block().text().trimmed().isEmpty())
        indent(false);
    QPlainTextEdit::keyPressEvent(event);
    // After a single brace or a closing quote, the next key is often Enter, which must not accept a completion.
    const QString before = textCursor().block().text().left(textCursor().positionInBlock());
    const bool startsWord = (typed == u"{" && before.endsWith(u"{{")) ||
                            (typed == u"\"" && before.count(u'"') % 2 == 1) ||
                            (!typed.isEmpty() && (typed.back().isLetterOrNumber() || typed == u"_"));
    if ((startsWord || (wasCompleting && key == Qt::Key_Backspace)) &&
        document()->characterCount() <= kCompletedTextMax)
        complete();
}

void CodeEditor::breakLine() {
    QTextCursor cursor = textCursor();
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    const QString line = cursor.block().text();
    const QString before = line.left(cursor.positionInBlock());
    const QString after = line.mid(cursor.positionInBlock()).trimmed();
    const QString newLine = u'\n' + (m_syntax == Syntax::Plain ? QString() : before.left(indentationOf(before)));
    const bool opens =
        m_syntax != Syntax::Plain && (before.trimmed().endsWith(u'{') || before.trimmed().endsWith(u'['));
    cursor.insertText(opens ? newLine + QString(kIndentWidth, u' ') : newLine);
    const int position = cursor.position();
    if (opens && (after.startsWith(u'}') || after.startsWith(u']')))
        cursor.insertText(newLine);
    cursor.endEditBlock();
    cursor.setPosition(position);
    setTextCursor(cursor);
}

void CodeEditor::indent(bool deeper) {
    const QTextCursor selection = textCursor();
    const QTextBlock last = document()->findBlock(selection.selectionEnd() - (selection.hasSelection() ? 1 : 0));
    QTextCursor cursor(document());
    cursor.beginEditBlock();
    for (auto block = document()->findBlock(selection.selectionStart()); block.isValid(); block = block.next()) {
        cursor.setPosition(block.position());
        if (deeper) {
            cursor.insertText(QString(kIndentWidth, u' '));
        } else {
            cursor.setPosition(block.position() + std::min(kIndentWidth, indentationOf(block.text())),
                               QTextCursor::KeepAnchor);
            cursor.removeSelectedText();
        }
        if (block == last)
            break;
    }
    cursor.endEditBlock();
}

void CodeEditor::complete() {
    const auto found = m_completer ? m_completer(text(), textCursor().position()) : QList<Completion>();
    if (found.isEmpty())
        return;
    if (m_completions && m_completions->parentWidget() != window())
        delete m_completions;
    if (!m_completions) {
        const auto accept = [this] {
            closeCompletion();
            apply(m_completions->currentEdit());
            setFocus(Qt::OtherFocusReason);
        };
        m_completions = new CompletionList(accept, window());
    }
    QTextCursor start = textCursor();
    start.setPosition(std::clamp(found.first().edit.from, start.block().position(), start.position()));
    const QRect place = cursorRect(start);
    m_completions->offer(found.mid(0, kCompletionsMax), {viewport()->mapTo(window(), place.topLeft()), place.size()});
}

void CodeEditor::closeCompletion() {
    if (m_completions)
        m_completions->hide();
}

// Qt takes a click in the space between two lines for a click at the end of the upper one.
QPointF CodeEditor::ontoLine(const QPointF& position) const {
    const QPoint lower = position.toPoint() + QPoint(0, EditorLayout::kLeading / 2);
    const QRect line = cursorRect(cursorForPosition(lower));
    const bool near = std::abs(position.y() - line.center().y()) <= line.height();
    return near ? QPointF(position.x(), line.center().y()) : position;
}

void CodeEditor::mousePressEvent(QMouseEvent* event) {
    closeCompletion();
    auto moved = movedTo(*event, ontoLine(event->position()));
    QPlainTextEdit::mousePressEvent(&moved);
}

void CodeEditor::mouseMoveEvent(QMouseEvent* event) {
    auto moved = movedTo(*event, ontoLine(event->position()));
    QPlainTextEdit::mouseMoveEvent(&moved);
}

void CodeEditor::mouseDoubleClickEvent(QMouseEvent* event) {
    auto moved = movedTo(*event, ontoLine(event->position()));
    QPlainTextEdit::mouseDoubleClickEvent(&moved);
}

} // namespace ui::widgets
