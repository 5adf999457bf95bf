#pragma once
// A form with its plan beside it. The plan is outdated from the moment the form changes, and is made again when the
// typing pauses. The button applies exactly the plan that is shown, and the result then takes the plan's place.

#include "models/replay/send_messages.h"
#include "ui/sending/replay_task.h"
#include "ui/sending/replay_tools.h"
#include "ui/shell/page.h"

class QProgressBar;
class QSpinBox;
class QTimer;
class QVBoxLayout;

namespace ui::widgets {
class Button;
class PlainLabel;
} // namespace ui::widgets

namespace ui::sending {
class PlanCard;
}

namespace ui::replay {

class ReplayPage : public shell::Page {
    Q_OBJECT
public:
    ~ReplayPage() override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] bool isRunning() const { return m_task && !m_task->outcome; }
    /// What the button would apply. Null while there is no plan, or an outdated one.
    [[nodiscard]] const models::operations::Plan* shownPlan() const { return m_plan ? &*m_plan : nullptr; }

protected:
    /// `cluster` is the target. `kind` is the page's kind, with which its actions' IDs begin.
    ReplayPage(shell::PageContext& context, sending::ReplayTools tools, QString cluster, QString kind, QWidget* parent);

    /// What the form says now, without the target's settings; or a sentence about what it lacks.
    [[nodiscard]] virtual std::expected<models::replay::SendMessages, QString> change() const = 0;
    /// Brings the form in step with the clusters. It is called often, and returns a text that differs whenever
    /// something that the plan depends on does.
    virtual QString followClusters() = 0;
    /// The parts are empty while there is no plan.
    virtual void showPlanned(const QList<models::replay::Prepared>& parts) = 0;

    /// Adds a titled section to the form. The layout's widget is its parentWidget().
    QVBoxLayout* addSection(const QString& title);
    /// Shows or hides a whole section.
    static void showSection(const QVBoxLayout* section, bool shown);
    shell::Action* addAction(const QString& name, const QString& text, const QString& explanation,
                             const std::function<void()>& run, const QKeySequence& key = {},
                             shell::Safety safety = shell::Safety::Harmless);
    /// Drops the plan and the last result. Call it after every change by the user.
    void formEdited();
    /// Drops the plan, because something else has changed.
    void replan();
    /// Call it once all sections exist. The rate follows this field during a run, and the field stays usable.
    void finishForm(QSpinBox* rate);

    [[nodiscard]] const sending::ReplayTools& tools() const { return m_tools; }
    [[nodiscard]] const QString& cluster() const { return m_cluster; }
    [[nodiscard]] sending::Endpoint target() const { return m_tools.endpoint(m_cluster); }

    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeActions();
    void makeFooter();
    void tick();
    [[nodiscard]] std::expected<models::replay::SendMessages, QString> wholeChange() const;
    void plan();
    void takePlan(const models::Result<models::operations::Plan>& plan, const models::replay::SendMessages& asked);
    void tryFirst();
    void confirm(const models::operations::Plan& plan);
    void begin(const models::operations::Plan& plan);
    void end();
    void showResult();
    void leaveResult();
    void openArrival();
    void showCommand();
    void showState();
    [[nodiscard]] QString applyText() const;

    const sending::ReplayTools m_tools;
    const QString m_cluster;
    const QString m_kind;
    QVBoxLayout* m_sections = nullptr;
    QSpinBox* m_rate = nullptr;
    QList<QPointer<QWidget>> m_disabled; ///< The controls that a run has turned off.
    sending::PlanCard* m_card;
    QTimer* m_delay;
    QProgressBar* m_bar = nullptr;
    widgets::PlainLabel* m_result = nullptr;
    shell::Action *m_apply = nullptr, *m_try = nullptr, *m_count = nullptr, *m_pause = nullptr, *m_stop = nullptr;
    shell::Action *m_plain = nullptr, *m_command = nullptr, *m_arrival = nullptr, *m_again = nullptr;
    widgets::Button* m_arrivalButton = nullptr;

    quint64 m_revision = 0; ///< A plan for an earlier one is dropped.
    QString m_clusterState;
    bool m_needsPlan = true;
    std::shared_ptr<models::replay::ReplayContext> m_planning; ///< Of the one plan that is being made.
    std::optional<models::operations::Plan> m_plan;
    QList<models::replay::Prepared> m_parts;
    QString m_refusal; ///< Why there is no plan.
    bool m_countsAll = false;
    bool m_withoutTransactions = false;
    bool m_plainOffered = false;
    std::shared_ptr<sending::ReplayTask> m_task;     ///< Until its end has been shown.
    std::shared_ptr<sending::ReplayTask> m_finished; ///< While its result is shown.
    QStringList m_resultShown;
    QMap<QString, QList<models::replay::Range>> m_tried; ///< By source topic: what "Try 10 first" has sent.
    quint64 m_edits = 0, m_taskEdits = 0;                ///< They differ if the form was replaced during the run.
};

} // namespace ui::replay
