#pragma once
// The selected dead letter: why it failed, its payload and its stack trace.

#include "models/deadletters/letter_reader.h"
#include "ui/widgets/card.h"

class QPlainTextEdit;

namespace ui::widgets {
class CodeEditor;
class StateStack;
} // namespace ui::widgets

namespace ui::deadletters {

class LetterDetails : public widgets::Card {
    Q_OBJECT
public:
    LetterDetails(QAction* copyTrace, QWidget* parent);

    /// Removes the letter, and says why none is shown.
    void showNone(const QString& title, const QString& text);
    void showLoading();
    void showLetter(const models::deadletters::DeadLetter& letter, const models::deadletters::Payload& payload);
    /// The exception, its message and the stack trace. It is empty if no letter is shown.
    [[nodiscard]] QString traceText() const;

private:
    void setTexts(const models::deadletters::DeadLetter& letter, const models::deadletters::Payload& payload);

    widgets::StateStack* m_stack;
    widgets::PlainLabel* m_exception;
    widgets::PlainLabel* m_said;
    widgets::PlainLabel* m_facts;
    widgets::PlainLabel* m_payloadNote;
    widgets::CodeEditor* m_payload;
    QPlainTextEdit* m_trace;
};

} // namespace ui::deadletters
