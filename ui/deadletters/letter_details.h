#pragma once
// Why the selected dead letter failed. The message itself is in the inspector below, unless the stack trace is shown.

#include "models/deadletters/dead_letter.h"
#include "ui/widgets/card.h"

class QPlainTextEdit;

namespace ui::deadletters {

class LetterDetails : public widgets::Card {
    Q_OBJECT
public:
    LetterDetails(QAction* copyTrace, QWidget* parent);

    void showLetter(const models::deadletters::DeadLetter& letter);
    [[nodiscard]] bool showsTrace() const;
    /// The exception, its message and the stack trace. It is empty if no letter is shown.
    [[nodiscard]] QString traceText() const;

signals:
    void partChosen();

private:
    widgets::PlainLabel* m_exception;
    widgets::PlainLabel* m_said;
    widgets::PlainLabel* m_facts;
    QPlainTextEdit* m_trace;
};

} // namespace ui::deadletters
