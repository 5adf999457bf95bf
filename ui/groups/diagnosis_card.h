#pragma once
// The head of a group's page: the cause, its evidence and the next step, beside the lag and the forecast.

#include "models/diagnosis/diagnosis.h"
#include "ui/shell/location.h"
#include "ui/widgets/card.h"

class QAction;

namespace ui::widgets {
class Button;
}

namespace ui::groups {

class DiagnosisCard : public widgets::Card {
    Q_OBJECT
public:
    explicit DiagnosisCard(QWidget* parent = nullptr);
    void showDiagnosis(const models::diagnosis::Diagnosis& diagnosis, const QString& headline);

signals:
    /// The user has pressed the button of this finding's next step.
    void stepChosen(const models::diagnosis::Finding& finding);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct FigureLabels {
        widgets::PlainLabel* value = nullptr;
        widgets::PlainLabel* detail = nullptr;
    };
    struct StepRow {
        QWidget* row = nullptr;
        widgets::PlainLabel* text = nullptr;
        widgets::Button* button = nullptr;
    };
    FigureLabels addFigure(const QString& title);
    void addStepRow();

    QBoxLayout* m_halves;
    QVBoxLayout* m_words;
    QHBoxLayout* m_figures;
    widgets::PlainLabel* m_headline;
    widgets::PlainLabel* m_evidence;
    QList<StepRow> m_steps; ///< One for each of m_findings: the next step, then the other causes. The rest are hidden.
    FigureLabels m_lag, m_catchUp, m_expiry;
    QList<models::diagnosis::Finding> m_findings;
};

/// The page on which the finding's next step is taken. It is empty if that is the group's own page.
shell::Location placeOfStep(const QString& cluster, const models::diagnosis::Finding& finding);

} // namespace ui::groups
