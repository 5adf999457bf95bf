#include "ui/compose/part_editor.h"

#include "models/base/format.h"
#include "ui/compose/composer.h"
#include "ui/theme/bidi_warning.h"

namespace ui::compose {

using models::compose::Problem;

namespace {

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
    setFrameShape(QFrame::NoFrame);
    setLineWrapMode(WidgetWidth); // Indenting a message of one line would change its bytes.
    viewport()->setAutoFillBackground(false);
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
    }
    const QStringView start = QStringView(wanted).left(64).trimmed();
    const bool isJson = part.format == PartFormat::Schema || part.format == PartFormat::Edited ||
                        (part.format == PartFormat::Text && (start.startsWith(u'{') || start.startsWith(u'[')));
    setSyntax(isJson ? widgets::Syntax::Json : widgets::Syntax::Plain);
    setMarksPlaceholders(part.format != PartFormat::Base64);
    setReadOnly(m_composer->isReadingOriginal() && !m_composer->draft().origin);

    if (part.format == PartFormat::Null)
        setPlaceholderText(m_ofKey ? tr("The key is null. Type to give the message a key.")
                                   : tr("The value is null, so the message is a tombstone. Type to give it a value."));
    else if (!usesText(part))
        setPlaceholderText(tr("The key is %1 of each message. Type to write it yourself.").arg(part.field));
    else if (isTooLongToShow() || part.format == PartFormat::Base64)
        setPlaceholderText({});
    else
        setPlaceholderText(tr("Write text or JSON. Type {{ for a placeholder."));
    if (m_composer->isChecked())
        showProblems();
}

void PartEditor::showProblems() {
    const auto& part = m_composer->draft().part(m_ofKey);
    const auto destination = m_composer->destination();
    const bool ignoresSchema =
        part.format == PartFormat::Text && destination && !destination->profile.part(m_ofKey).subject.isEmpty();
    QList<widgets::TextProblem> shown;
    for (const auto& problem : m_composer->check().problems) {
        if (problem.place != (m_ofKey ? Problem::Place::Key : Problem::Place::Value))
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

} // namespace ui::compose
