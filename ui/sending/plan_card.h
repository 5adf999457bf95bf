#pragma once
// The card beside a form. It shows the plan, and after a run its result.

#include "ui/theme/theme.h"
#include "ui/widgets/card.h"
#include "ui/widgets/plan_body.h"

namespace ui::sending {

class PlanCard : public widgets::Card {
    Q_OBJECT
public:
    explicit PlanCard(QWidget* parent = nullptr);

    void showPlan(const widgets::PlanText& plan);
    void showResult(const widgets::PlanText& result);
    /// Shows a sentence in place of a plan.
    void showReason(const QString& reason, theme::Ink ink);
    /// What is shown no longer describes the form. `note` says what happens next.
    void markOutdated(const QString& note);
    /// Permanently shows `body` in place of a plan's text. The card owns it.
    void replaceBody(QWidget* body);
    /// Below the plan, for progress and buttons.
    [[nodiscard]] QVBoxLayout* footer() const { return m_footer; }

private:
    QScrollArea* m_scroll;
    widgets::PlanBody* m_body;
    widgets::PlainLabel* m_reason;
    QVBoxLayout* m_footer;
};

} // namespace ui::sending
