#pragma once
// A connector's tasks and lag, why it has failed and what can be done about that, and its main settings.

#include "models/connect/connect_queries.h"
#include "ui/changes/change_flow.h"

class QComboBox;
class QFormLayout;

namespace models::changes {
class Poller;
}
namespace models::session {
class ClusterSession;
}
namespace ui::charts {
class TimeChart;
}
namespace ui::widgets {
class Button;
class PlainLabel;
class PlainTableView;
} // namespace ui::widgets

namespace ui::connect {

/// The lag of a sink's consumer group. The cell is empty for a source.
models::PlainCell lagCellOf(const models::session::ClusterSession& session,
                            const models::connect::Connector& connector);

class StatusView : public QWidget {
    Q_OBJECT
public:
    StatusView(shell::PageContext& context, models::session::ClusterSession* session, changes::ChangeFlow* flow,
               QWidget* parent);

    /// Unless `isDescribed`, the details come from a list, whose settings are not safe to show.
    void showDetails(const models::connect::ConnectorDetails& details, bool isDescribed);
    /// A failure is examined only once. After this call, the next showDetails() examines it again.
    void forgetDiagnosis();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeTasks();
    QWidget* makeExplanation();
    QWidget* makeSettings();
    void fit();
    void showTasks();
    void showSettings();
    void diagnose();
    void explain();
    void explainFailure(const QString& trace, int task);
    /// The selected task if it has failed, or else the first failure. The task is -1 for the connector itself.
    [[nodiscard]] std::pair<int, QString> shownFailure() const;
    [[nodiscard]] std::optional<models::connect::Suspect> suspect() const;
    void showMessage();
    void skipMessage();
    void showTrace();
    void openDeadLetters();

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    changes::ChangeFlow* m_flow;
    models::changes::Poller* m_diagnoser;
    models::connect::ConnectorDetails m_details;
    bool m_isDescribed = false;
    QStringList m_diagnosed; ///< Identifies the failure that was examined.
    std::optional<models::connect::Diagnosis> m_diagnosis;
    QString m_diagnosisProblem;

    widgets::PlainTableView* m_tasks = nullptr;
    charts::TimeChart* m_lag = nullptr;
    widgets::PlainLabel* m_heading = nullptr;
    widgets::PlainLabel* m_cause = nullptr;
    widgets::PlainLabel* m_summary = nullptr;
    widgets::PlainLabel* m_warnings = nullptr;
    QComboBox* m_suspects = nullptr;
    widgets::Button* m_showMessage = nullptr;
    widgets::Button* m_skip = nullptr;
    widgets::Button* m_trace = nullptr;
    widgets::Button* m_deadLetters = nullptr;
    QWidget* m_settings = nullptr;
    QFormLayout* m_settingsForm = nullptr;
    QList<std::pair<QString, QString>> m_shownSettings;
};

} // namespace ui::connect
