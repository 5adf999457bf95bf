#include "ui/compose/part_editor.h"

#include "models/base/format.h"
#include "ui/compose/composer.h"
#include "ui/theme/bidi_warning.h"

#include <QKeyEvent>
#include <QTextBlock>

namespace ui::compose {

using models::compose::Problem;

namespace {

constexpr int kKeyHeightMax = 150;
constexpr int kKeyWidthMin = 160;
constexpr int kKeyTextMargin = 2;

bool usesText(const DraftPart& part) {
    return part.format != PartFormat::Null && (part.field.isEmpty() || part.format == PartFormat::Base64);
}

widgets::TextEdit editOf(qsizetype begin, qsizetype end, const QString& text) {
    return {static_cast<int>(begin), static_cast<int>(end - begin), text};
}

} // namespace

PartEditor::PartEditor(Composer* composer, bool ofKey, QWidget* parent)
    : CodeEditor(widgets::Syntax::Plain, parent)
    , m_composer(composer)
    , m_ofKey(ofKey) {
    setAccessibleName(ofKey ? tr("Key") : tr("Value"));
    setLineWrapMode(WidgetWidth); // Indenting a message of one line would change its bytes.
    setCompleter([this](const QString& text, int position) { return completions(text, position); });
    connect(this, &QPlainTextEdit::textChanged, composer, [this] { takeText(); });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
}

void PartEditor::takeText() {
    const QString typed = m_isShowing ? QString() : text();
    if (m_isShowing || typed == m_editorText)
        return;
    m_draftText = m_editorText = typed;
    m_composer->edit([this, &typed](Draft& draft) {
        auto& part = draft.part(m_ofKey);
        part.text = typed;
        part.field.clear();
        if (part.format == PartFormat::Null)
            part.format = PartFormat::Text;
        if (m_ofKey && part.format == PartFormat::Text && typed.isEmpty()) // A key of zero bytes has to be chosen.
            part.format = PartFormat::Null;
    });
}

void PartEditor::refresh() {
    const auto& part = m_composer->draft().part(m_ofKey);
    const QString wanted = usesText(part) ? part.text : QString();
    const bool isOtherDraft = std::exchange(m_draftNumber, m_composer->draftNumber()) != m_composer->draftNumber();
    if (isOtherDraft || wanted != m_draftText) {
        m_isShowing = true;
        isOtherDraft || m_draftText.isEmpty() || wanted.isEmpty() ? setText(wanted) : replaceText(wanted);
        m_isShowing = false;
        m_draftText = wanted;
        m_editorText = text();
        if (m_ofKey && m_composer->current().isBlank) // What the user types replaces the sample.
            selectAll();
    }
    const QStringView start = QStringView(wanted).left(64).trimmed();
    const bool isJson = part.format == PartFormat::Schema || part.format == PartFormat::Edited ||
                        (part.format == PartFormat::Text && (start.startsWith(u'{') || start.startsWith(u'[')));
    setSyntax(isJson ? widgets::Syntax::Json : widgets::Syntax::Plain);
    setMarksPlaceholders(part.format != PartFormat::Base64);
    setReadOnly(m_composer->isReadingOriginal() && !m_composer->draft().origin);
    setPlaceholderText(hint());
    if (m_composer->isChecked())
        showProblems();
}

QString PartEditor::hint() const {
    const auto& part = m_composer->draft().part(m_ofKey);
    if (isTooLongToShow() || part.format == PartFormat::Base64)
        return {};
    if (!m_ofKey)
        return tr("Write text or JSON. Type {{ for a placeholder.");
    if (part.format == PartFormat::Null)
        return tr("Type a key");
    return usesText(part) ? tr("An empty key") : tr("Type a key, or keep %1").arg(part.field);
}

void PartEditor::showProblems() {
    const auto& part = m_composer->draft().part(m_ofKey);
    const auto destination = m_composer->destination();
    const bool ignoresSchema =
        part.format == PartFormat::Text && destination && !destination->profile.part(m_ofKey).subject.isEmpty();
    QList<widgets::TextProblem> shown;
    for (const auto& problem : m_composer->check().problems) {
        if (problem.place != (m_ofKey ? Problem::Place::Key : Problem::Place::Value) || part.format == PartFormat::Null)
            continue;
        widgets::TextProblem one{static_cast<int>(problem.begin), static_cast<int>(problem.end - problem.begin),
                                 problem.text, problem.advice,
                                 problem.isWarning ? theme::Tone::Warn : theme::Tone::Bad};
        if (problem.fix) {
            one.fixTitle = problem.fix->title;
            one.fix = editOf(problem.fix->begin, problem.fix->end, problem.fix->replacement);
        } else if (ignoresSchema && problem.isWarning && problem.line == 0) {
            one.fixTitle = tr("Use the schema");
            one.runFix = [this] { m_composer->chooseSchema(m_ofKey, {}); };
        }
        shown.append(one);
    }
    if (const qsizetype turn = models::format::firstTurn(m_editorText); turn >= 0)
        shown.append({static_cast<int>(turn), 1, theme::turnedText(m_editorText), {}, theme::Tone::Warn});
    setProblems(shown);
}

QList<widgets::Completion> PartEditor::completions(const QString& text, int position) const {
    if (m_composer->draft().part(m_ofKey).format == PartFormat::Base64)
        return {};
    const auto destination = m_composer->destination();
    const auto writer = destination ? destination->part(m_ofKey) : models::compose::PartWriter();
    QList<widgets::Completion> all;
    for (const auto& found : models::compose::completionsAt(text, position, writer))
        if (QStringView(text).mid(found.begin, found.end - found.begin) != found.insertion)
            all.append({found.label, found.detail, editOf(found.begin, found.end, found.insertion)});
    return all;
}

KeyEditor::KeyEditor(Composer* composer, QWidget* parent)
    : PartEditor(composer, true, parent) {
    setLineNumbers({0});
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(composer, &Composer::changed, this, [this] { fitHeight(); });
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] { fitHeight(); }); // It picks the problem.
    fitHeight();
}

void KeyEditor::setPreferredWidth(int width) {
    if (std::exchange(m_preferredWidth, width) != width)
        updateGeometry();
}

QSize KeyEditor::sizeHint() const {
    return {std::max(m_preferredWidth, kKeyWidthMin), minimumHeight()};
}

QSize KeyEditor::minimumSizeHint() const {
    return {kKeyWidthMin, minimumHeight()};
}

void KeyEditor::fitHeight() {
    const int heightMax = theme::scaled(this, kKeyHeightMax);
    qreal needed = viewportMargins().top() + 2 * frameWidth() + document()->documentMargin();
    for (auto block = document()->begin(); block.isValid() && needed <= heightMax; block = block.next())
        needed += blockBoundingRect(block).height();
    setVerticalScrollBarPolicy(needed > heightMax ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff);
    setFixedHeight(std::clamp(qRound(needed), theme::scaled(this, theme::kFieldHeight), heightMax));
}

void KeyEditor::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) &&
                         !event->modifiers().testAnyFlags(Qt::ShiftModifier | Qt::AltModifier);
    const QString start = text().trimmed().left(2);
    const bool isJson = start.startsWith(u'{') && start != u"{{";
    if (isEnter && !isJson && completions(text(), textCursor().position()).isEmpty())
        return event->ignore();
    PartEditor::keyPressEvent(event);
}

void KeyEditor::resizeEvent(QResizeEvent* event) {
    PartEditor::resizeEvent(event);
    fitHeight();
}

void KeyEditor::showEvent(QShowEvent* event) {
    PartEditor::showEvent(event);
    document()->setDocumentMargin(kKeyTextMargin); // The style has given it the margin of a large editor.
    fitHeight();
}

} // namespace ui::compose
