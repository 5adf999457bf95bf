#include "ui/widgets/code_editor.h"

#include "ui/theme/text_line.h"
#include "ui/widgets/code_editor_parts.h"

#include <QMimeData>
#include <QPainter>
#include <QScrollBar>

namespace ui::widgets {

namespace {

constexpr qsizetype kShownTextMax = 4 << 20;
constexpr qsizetype kShownLineMax = 64 << 10; ///< Qt needs minutes to lay out a line of megabytes.
constexpr qsizetype kUnderlinedMax = 100;
constexpr int kBarMargin = 4;
constexpr int kFocusRingOverlap = 1; ///< The ring is wider than the frame, and the current line must not cover it.
constexpr int kFieldMargin = 7;

/// An editor whose lines have no numbers has no gutter, and looks like any other field.
bool hasGutter(const QList<int>& lineNumbers) {
    return lineNumbers.isEmpty() || std::ranges::any_of(lineNumbers, [](int number) { return number > 0; });
}

bool isTooLongForEditor(const QString& text) {
    if (text.size() > kShownTextMax)
        return true;
    for (qsizetype begin = 0; begin + kShownLineMax < text.size();) {
        const qsizetype end = text.indexOf(u'\n', begin);
        if (end < 0 || end - begin > kShownLineMax)
            return true;
        begin = end + 1;
    }
    return false;
}

} // namespace

CodeEditor::CodeEditor(Syntax syntax, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_syntax(syntax)
    , m_gutter(new EditorGutter([this](QPainter& painter) { paintGutter(painter); }, this))
    , m_bar(new ProblemBar([this] { applyFix(); }, viewport())) {
    auto* content = new QTextDocument(this);
    m_layout = new EditorLayout(content);
    content->setDocumentLayout(m_layout);
    setDocument(content);
    setLineWrapMode(NoWrap);
    setTabChangesFocus(true);
    setLayoutDirection(Qt::LeftToRight);
    applyTheme();
    connect(this, &QPlainTextEdit::blockCountChanged, this, [this] { fitGutter(); });
    connect(this, &QPlainTextEdit::textChanged, this, [this] { onTextChanged(); });
    connect(this, &QPlainTextEdit::updateRequest, this, [this] {
        m_gutter->update();
        placeBar();
    });
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        explainProblem();
        viewport()->update();
        m_gutter->update();
    });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { closeCompletion(); });
}

CodeEditor::~CodeEditor() {
    disconnect(this, nullptr, this, nullptr);
    verticalScrollBar()->disconnect(this);
    delete m_completions;
}

void CodeEditor::setSyntax(Syntax syntax) {
    if (std::exchange(m_syntax, syntax) == syntax)
        return;
    ++m_colorGeneration;
    viewport()->update();
}

void CodeEditor::setMarksPlaceholders(bool on) {
    if (std::exchange(m_marksPlaceholders, on) == on)
        return;
    ++m_colorGeneration;
    viewport()->update();
}

void CodeEditor::setLineNumbers(const QList<int>& numbers) {
    m_lineNumbers = numbers;
    fitGutter();
    m_gutter->update();
}

QString CodeEditor::text() const {
    return m_hidden ? *m_hidden : document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

void CodeEditor::setText(const QString& text) {
    closeCompletion();
    m_problems.clear();
    m_problemRanges.clear();
    underlineProblems();
    m_hidden = isTooLongForEditor(text) ? std::optional(text) : std::nullopt;
    setPlainText(m_hidden ? QString() : text);
    explainProblem();
}

void CodeEditor::replaceText(const QString& text) {
    if (m_hidden || isTooLongForEditor(text))
        return setText(text);
    setProblems({});
    apply({0, document()->characterCount() - 1, text});
    moveCursor(QTextCursor::Start);
}

void CodeEditor::apply(const TextEdit& edit) {
    if (m_hidden || isReadOnly())
        return;
    const int end = document()->characterCount() - 1;
    QTextCursor cursor(document());
    cursor.setPosition(std::clamp(edit.from, 0, end));
    cursor.setPosition(std::clamp(edit.from + edit.length, 0, end), QTextCursor::KeepAnchor);
    cursor.beginEditBlock();
    cursor.insertText(edit.text);
    cursor.endEditBlock();
    setTextCursor(cursor);
}

void CodeEditor::insertFromMimeData(const QMimeData* source) {
    if (isReadOnly())
        return;
    const QString added = source->text();
    const QString before = m_hidden ? QString() : text();
    const QString after = before.left(textCursor().selectionStart()) + added + before.mid(textCursor().selectionEnd());
    if (m_hidden || isTooLongForEditor(after))
        setText(after);
    else
        QPlainTextEdit::insertFromMimeData(source);
    emit pasted();
}

void CodeEditor::onTextChanged() {
    if (m_hidden && !document()->isEmpty()) // Something was written over it, for example by an input method.
        m_hidden.reset();
    m_problemsAreCurrent = false;
    explainProblem();
}

void CodeEditor::setProblems(const QList<TextProblem>& problems) {
    m_problems = problems.mid(0, kUnderlinedMax);
    m_problemsAreCurrent = true;
    m_problemRanges.clear();
    const int end = document()->characterCount() - 1;
    for (const auto& problem : std::as_const(m_problems)) {
        QTextCursor range(document());
        range.setPosition(std::clamp(problem.from + problem.length, 0, end));
        range.setPosition(std::clamp(problem.from, 0, end), QTextCursor::KeepAnchor);
        m_problemRanges.append(range);
    }
    underlineProblems();
    explainProblem();
    m_gutter->update();
}

void CodeEditor::underlineProblems() {
    QList<QTextEdit::ExtraSelection> marks;
    for (qsizetype i = 0; i < m_problems.size(); ++i) {
        QTextEdit::ExtraSelection mark{m_problemRanges[i], {}};
        mark.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        mark.format.setUnderlineColor(theme::of(this).toneInk(m_problems[i].tone));
        marks.append(mark);
    }
    setExtraSelections(marks);
}

int CodeEditor::problemToExplain() const {
    const QTextCursor cursor = textCursor();
    int onLine = -1;
    for (int i = 0; i < m_problemRanges.size(); ++i) {
        if (m_problemRanges[i].position() == cursor.position())
            return i;
        if (onLine < 0 && m_problemRanges[i].block() == cursor.block())
            onLine = i;
    }
    return onLine >= 0 || m_problems.isEmpty() ? onLine : 0;
}

void CodeEditor::explainProblem() {
    const int index = problemToExplain();
    if (m_hidden) {
        const QString size = locale().toString(m_hidden->size());
        m_bar->setProblem(
            {.headline = index < 0 ? tr("This text is too long to edit here.") : m_problems[index].headline,
             .advice = tr("All of its %1 characters are kept.").arg(size),
             .tone = index < 0 ? theme::Tone::Info : m_problems[index].tone,
             .fixTitle = isReadOnly() ? QString() : tr("Clear")},
            true);
    } else if (index >= 0) {
        m_bar->setProblem(m_problems[index], m_problemsAreCurrent && !isReadOnly());
    } else {
        setAccessibleDescription({});
        m_layout->setGap(-1, 0);
        m_bar->hide();
        return;
    }
    setAccessibleDescription(m_bar->accessibleName());
    const int width = std::max(0, viewport()->width() - theme::kPad - 12);
    m_bar->resize(width, m_bar->heightForWidth(width));
    m_layout->setGap(m_hidden ? 0 : m_problemRanges[index].blockNumber(), m_bar->height() + 2 * kBarMargin);
    placeBar();
}

void CodeEditor::placeBar() {
    if (m_layout->gapLine() < 0)
        return;
    bool inSight = false;
    forEachVisibleLine([&](const QTextBlock& block, const QRect& row) {
        if (block.blockNumber() != m_layout->gapLine())
            return;
        m_bar->move(theme::kPad, row.bottom() + 1 + kBarMargin);
        inSight = true;
    });
    m_bar->setVisible(inSight);
}

void CodeEditor::applyFix() {
    const int index = problemToExplain();
    if (isReadOnly())
        return;
    setFocus(Qt::OtherFocusReason);
    if (m_hidden)
        return setText({});
    if (index < 0 || !m_problemsAreCurrent || m_problems[index].fixTitle.isEmpty())
        return;
    const TextProblem problem = m_problems[index]; // The fix may replace the problems.
    problem.runFix ? problem.runFix() : apply(problem.fix);
}

void CodeEditor::goToNextProblem() {
    if (m_problemRanges.isEmpty())
        return;
    QList<int> positions;
    for (const auto& range : std::as_const(m_problemRanges))
        positions.append(range.position());
    std::ranges::sort(positions);
    QTextCursor cursor = textCursor();
    const auto next = std::ranges::upper_bound(positions, cursor.position());
    cursor.setPosition(next == positions.end() ? positions.first() : *next);
    setTextCursor(cursor);
    centerCursor();
    setFocus(Qt::OtherFocusReason);
}

void CodeEditor::forEachVisibleLine(const std::function<void(const QTextBlock&, const QRect&)>& visit) {
    QTextBlock block = firstVisibleBlock();
    qreal top = block.isValid() ? blockBoundingGeometry(block).translated(contentOffset()).top() : 0;
    for (; block.isValid() && top <= viewport()->height(); block = block.next()) {
        const qreal height = blockBoundingRect(block).height();
        const int text = qRound(block.layout()->boundingRect().height());
        visit(block,
              QRect(0, qRound(top) - EditorLayout::kLeading / 2, viewport()->width(), text + EditorLayout::kLeading));
        top += height;
    }
}

// Only lines that are painted get colors, so the cost does not grow with the text.
void CodeEditor::colorLine(QTextBlock block) {
    const QString line = block.text();
    const bool inComment = (m_syntax == Syntax::Protobuf || m_syntax == Syntax::Sql) && beginsInComment(block);
    const auto stamp = static_cast<int>(qHashMulti(m_colorGeneration, line, inComment, block.revision()) & 0x7fffffff);
    if (block.userState() == stamp)
        return;
    block.setUserState(stamp);
    block.layout()->setFormats(colorsOfLine(line, m_syntax, m_marksPlaceholders, inComment, theme::of(this)));
    document()->markContentsDirty(block.position(), block.length());
}

void CodeEditor::paintEvent(QPaintEvent* event) {
    QRect current;
    forEachVisibleLine([&](const QTextBlock& block, const QRect& row) {
        colorLine(block);
        if (hasFocus() && block == textCursor().block())
            current = row;
    });
    if (!current.isNull() && hasGutter(m_lineNumbers))
        QPainter(viewport())
            .fillRect(current.intersected(viewport()->rect().adjusted(0, 0, -kFocusRingOverlap, 0)),
                      theme::of(this).sunken);
    QPlainTextEdit::paintEvent(event);
}

void CodeEditor::paintGutter(QPainter& painter) {
    const auto& theme = theme::of(this);
    const QFont plain = theme.font(theme::Face::MonoSmall);
    QFont bold = plain;
    bold.setBold(true);
    forEachVisibleLine([&](const QTextBlock& block, const QRect& row) {
        const QRect box(0, row.top(), m_gutter->width(), row.height());
        if (hasFocus() && block == textCursor().block())
            painter.fillRect(box.adjusted(kFocusRingOverlap, 0, 0, 0), theme.sunken);
        const auto problem = std::ranges::find(std::as_const(m_problemRanges), block, &QTextCursor::block);
        const bool marked = problem != m_problemRanges.cend();
        painter.setPen(marked ? theme.toneInk(m_problems.at(problem - m_problemRanges.cbegin()).tone) : theme.ink3);
        const int number = m_lineNumbers.isEmpty() ? block.blockNumber() + 1 : m_lineNumbers.value(block.blockNumber());
        const int firstLine = box.height() / std::max(1, block.lineCount());
        if (number > 0)
            theme::drawLine(&painter, marked ? bold : plain, QRect(0, box.top(), box.width() - theme::kGap, firstLine),
                            Qt::AlignRight | Qt::AlignVCenter, QString::number(number));
    });
}

void CodeEditor::fitGutter() {
    const QString widest(std::max<qsizetype>(3, QString::number(blockCount()).size()), u'0');
    const int numbers = theme::textWidth(theme::of(this).font(theme::Face::MonoSmall), widest) + 2 * theme::kGap;
    const int width = hasGutter(m_lineNumbers) ? numbers : kFieldMargin;
    m_gutter->setVisible(hasGutter(m_lineNumbers));
    if (const QMargins margins(width, EditorLayout::kLeading, 0, 0); viewportMargins() != margins)
        setViewportMargins(margins);
    const QRect text = viewport()->geometry();
    m_gutter->setGeometry(text.left() - width, text.top(), width, text.height());
}

void CodeEditor::applyTheme() {
    ++m_colorGeneration;
    setFont(theme::of(this).font(theme::Face::Mono));
    document()->setDefaultFont(font());
    setTabStopDistance(4 * QFontMetricsF(font()).horizontalAdvance(u' '));
    fitGutter();
    if (!m_problems.isEmpty())
        underlineProblems();
}

void CodeEditor::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    fitGutter();
    explainProblem();
    closeCompletion();
}

void CodeEditor::changeEvent(QEvent* event) {
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::PaletteChange)
        applyTheme();
}

void CodeEditor::hideEvent(QHideEvent* event) {
    closeCompletion();
    QPlainTextEdit::hideEvent(event);
}

void CodeEditor::focusInEvent(QFocusEvent* event) {
    QPlainTextEdit::focusInEvent(event);
    viewport()->update();
    m_gutter->update();
}

void CodeEditor::focusOutEvent(QFocusEvent* event) {
    closeCompletion();
    QPlainTextEdit::focusOutEvent(event);
    viewport()->update();
    m_gutter->update();
}

} // namespace ui::widgets
