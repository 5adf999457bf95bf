#pragma once
// The plan beside a form: how many messages go from where to where, the steps, and what to watch out for.

#include "models/replay/facts.h"
#include "ui/widgets/card.h"

namespace ui::replay {

/// How many messages a plan sends.
struct PlannedCount {
    qint64 messages = 0; ///< Exact, or else an upper bound.
    bool isExact = true;
    std::optional<qint64> guess = {}; ///< From the first messages, if a filter was not applied to all.
    qint64 bytes = 0;                 ///< An estimate, or -1.
};
PlannedCount countOf(const QList<models::replay::Prepared>& parts);

class PlanCard : public widgets::Card {
    Q_OBJECT
public:
    explicit PlanCard(QWidget* parent = nullptr);

    /// `refusal` says why the plan cannot be applied, unless the findings do. The other texts are cluster names.
    void showPlan(const QList<models::replay::Prepared>& parts, const QString& source, const QString& target,
                  const QString& refusal);
    /// Shows a sentence in place of a plan.
    void showReason(const QString& reason, theme::Ink ink);
    /// What is shown no longer describes the form. `note` says what happens next.
    void markOutdated(const QString& note);
    /// Below the plan, for progress and buttons.
    [[nodiscard]] QVBoxLayout* footer() const { return m_footer; }

private:
    void clear();
    QVBoxLayout* addBlock();
    void addHeadline(const QList<models::replay::Prepared>& parts, const QString& source, const QString& target);
    void addSteps(const QList<models::replay::Prepared>& parts, const QString& source, const QString& target);
    void addStep(QVBoxLayout* block, const QString& title, const QString& detail);
    void addRemark(QVBoxLayout* block, const QString& icon, theme::Ink ink, const QString& text);

    QScrollArea* m_scroll;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_footer;
    int m_steps = 0;
};

} // namespace ui::replay
