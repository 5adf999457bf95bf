#include "ui/deadletters/letter_details.h"

#include "models/base/format.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QPlainTextEdit>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
namespace format = models::format;

namespace {

constexpr qsizetype kTraceMax = 200'000; ///< In characters.
constexpr qsizetype kSaidMax = 600;
constexpr int kTabSpaces = 4;
constexpr int kTextHeightMin = 48;

QPlainTextEdit* readOnlyText(const QString& name, QWidget* parent) {
    auto* text = new QPlainTextEdit(parent);
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    text->setLineWrapMode(QPlainTextEdit::NoWrap);
    text->setAccessibleName(name);
    text->setMinimumHeight(kTextHeightMin);
    widgets::setMono(text);
    text->setTabStopDistance(kTabSpaces *
                             QFontMetricsF(theme::of(parent).font(theme::Face::Mono)).horizontalAdvance(u' '));
    return text;
}

} // namespace

LetterDetails::LetterDetails(QAction* copyTrace, QWidget* parent)
    : Card(tr("Why it failed"), {}, parent) {
    head()->addWidget((new widgets::Button(copyTrace, tr("Copy"), theme::ButtonKind::Quiet, this))->small());
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    const auto label = [content, column](const QString& name, theme::Face face, theme::Ink ink, int lines) {
        auto* made = new widgets::PlainLabel({}, content, face, ink);
        made->setAccessibleName(name);
        column->addWidget(lines > 1 ? made->lines(lines) : made->shrinkable());
        return made;
    };
    m_exception = label(tr("Exception"), theme::Face::Mono, theme::Ink::Primary, 1);
    m_exception->setElide(Qt::ElideLeft); // The class's name follows its package.
    m_said = label(tr("Error message"), theme::Face::Text, theme::Ink::Primary, 2);
    m_facts = label({}, theme::Face::Small, theme::Ink::Secondary, 2);
    auto* choice = new widgets::SegmentedChoice({tr("Payload"), tr("Stack trace")}, content);
    choice->setAccessibleName(tr("Part of the dead letter"));
    m_payloadNote = (new widgets::PlainLabel({}, content, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    auto* bar = new QHBoxLayout;
    bar->addWidget(choice);
    bar->addWidget(m_payloadNote, 1);
    bar->addStretch();
    column->addLayout(bar);
    auto* texts = new QStackedWidget(content);
    m_payload = new widgets::CodeEditor(widgets::Syntax::Plain, texts);
    m_payload->setReadOnly(true);
    m_payload->setAccessibleName(tr("Payload"));
    m_payload->setMinimumHeight(kTextHeightMin);
    m_trace = readOnlyText(tr("Stack trace"), texts);
    texts->addWidget(m_payload);
    texts->addWidget(m_trace);
    column->addWidget(texts, 1);
    connect(choice, &widgets::SegmentedChoice::chosen, this, [this, texts](int index) {
        texts->setCurrentIndex(index);
        m_payloadNote->setVisible(index == 0);
    });
    m_stack = new widgets::StateStack(content, this);
    body()->addWidget(m_stack, 1);
}

void LetterDetails::showNone(const QString& title, const QString& text) {
    setTexts({}, {});
    m_stack->state()->showEmpty(title, text, nullptr, u"message"_s);
    m_stack->showState();
}

/// The fields stay in place but empty, so that the card does not flicker while the user moves through the list.
void LetterDetails::showLoading() {
    showLetter({}, {{}, tr("Reading the message…")});
}

void LetterDetails::showLetter(const models::deadletters::DeadLetter& letter,
                               const models::deadletters::Payload& payload) {
    setTexts(letter, payload);
    m_stack->showContent();
}

QString LetterDetails::traceText() const {
    return QStringList{m_exception->text(), m_said->text(), m_trace->toPlainText()}.join(u'\n').trimmed();
}

void LetterDetails::setTexts(const models::deadletters::DeadLetter& letter,
                             const models::deadletters::Payload& payload) {
    m_exception->setText(models::serdes::safeText(letter.exception));
    const QString said = models::serdes::safeText(letter.message, true);
    m_said->setText(said.size() <= kSaidMax ? said : said.left(kSaidMax) + QChar(0x2026));
    m_said->setToolTip(said.size() <= kSaidMax ? QString() : said.left(20 * kSaidMax).toHtmlEscaped());
    QStringList facts;
    if (!letter.topic.isEmpty()) {
        facts << tr("From %1").arg(models::serdes::safeText(letter.topic));
        if (letter.partition >= 0)
            facts << tr("partition %1").arg(letter.partition);
        if (letter.offset >= 0)
            facts << tr("offset %1").arg(format::count(letter.offset));
        if (letter.timestampMs > 0)
            facts << format::dateTime(letter.timestampMs);
        if (!letter.connector.isEmpty())
            facts << tr("connector %1").arg(models::serdes::safeText(letter.connector));
        else if (!letter.group.isEmpty())
            facts << tr("consumer group %1").arg(models::serdes::safeText(letter.group));
        if (letter.attempts > 0)
            facts << tr("%n attempt(s)", nullptr, letter.attempts);
        facts << tr("written by %1").arg(models::deadletters::nameOf(letter.source));
    }
    m_facts->setText(facts.join(QStringLiteral(", ")));
    m_trace->setPlainText(models::serdes::safeText(letter.stackTrace.left(kTraceMax), true));
    m_trace->setPlaceholderText(letter.topic.isEmpty() ? QString() : tr("There is no stack trace to show."));
    const bool isJson = payload.text.startsWith(u'{') || payload.text.startsWith(u'[');
    m_payload->setSyntax(isJson ? widgets::Syntax::Json : widgets::Syntax::Plain);
    m_payload->setText(payload.text);
    m_payload->setPlaceholderText(payload.note);
    m_payloadNote->setText(payload.text.isEmpty() ? QString() : payload.note);
}

} // namespace ui::deadletters
