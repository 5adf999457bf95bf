#pragma once
// "Why": the evidence for each cause of a group's lag, and the next step.

#include "models/diagnosis/diagnosis.h"
#include "ui/shell/location.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class Button;
}

namespace ui::groups {

class CauseCard : public widgets::Card {
    Q_OBJECT
public:
    explicit CauseCard(QWidget* parent = nullptr);
    /// It repeats neither `headline` nor a next step, and hides itself if nothing else is left to say.
    void showFindings(const QList<models::diagnosis::Finding>& findings, const QString& headline);

signals:
    /// The user has pressed the button of this finding's next step.
    void stepChosen(const models::diagnosis::Finding& finding);

private:
    struct Row {
        widgets::PlainLabel* sentence = nullptr;
        widgets::PlainLabel* evidence = nullptr;
        widgets::PlainLabel* step = nullptr;
        widgets::Button* button = nullptr;
    };
    void addRow();

    QVBoxLayout* m_column;
    QList<Row> m_rows; ///< One for each of m_findings. The rest are hidden.
    QList<models::diagnosis::Finding> m_findings;
};

/// The page on which the finding's next step is taken. It is empty if that is the group's own page.
shell::Location placeOfStep(const QString& cluster, const models::diagnosis::Finding& finding);

} // namespace ui::groups
