#pragma once
// Compares a cluster with a state file. It shows the drift, or the file's mistakes with their lines.

#include "models/changes/poller.h"
#include "models/state/apply_state.h"
#include "ui/state/wording.h"

#include <QWidget>

class QCheckBox;

namespace ui::widgets {
class Card;
class PlainLabel;
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::state {

class CompareView : public QWidget {
    Q_OBJECT
public:
    CompareView(models::changes::ChangeService* changes, QAction* open, QAction* reload, QWidget* parent);

    [[nodiscard]] const QString& path() const { return m_path; }
    /// Another file never inherits the choice to delete.
    void setPath(const QString& path);
    /// Drops the comparison that is shown, because it no longer fits the choices.
    void invalidate();
    /// Reads the file and the cluster.
    void load(const models::state::Scope& scope);
    /// Why nothing can be applied now, or an empty text.
    [[nodiscard]] const QString& refusal() const { return m_refusal; }
    /// Applies the content that was compared, whatever the file holds by now. It is empty while there is a refusal.
    [[nodiscard]] const models::operations::Change& change() const { return m_change; }
    [[nodiscard]] const Findings& findings() const { return m_findings; }

signals:
    void choicesChanged();
    void compared();

private:
    void showAnswer(const models::operations::Answer& answer);
    void showFailure(const models::Error& error);
    void showDrift(const models::operations::Answer& answer, const models::state::Drift& drift);
    void showSelectedDifference();
    [[nodiscard]] QString fileName() const;

    models::changes::ChangeService* m_changes;
    QAction* m_open;
    QAction* m_reload;
    models::changes::Poller* m_query;
    widgets::PlainLabel* m_file;
    QCheckBox* m_prune;
    widgets::Card* m_inspector = nullptr;
    widgets::PlainLabel* m_difference = nullptr;
    widgets::PlainLabel* m_values = nullptr;
    widgets::PlainTableView* m_drift = nullptr;
    widgets::PlainTableView* m_mistakes = nullptr;
    widgets::StateStack* m_stack = nullptr;
    QString m_path;
    QString m_refusal;
    models::state::Scope m_scope;
    QList<models::state::Difference> m_differences;
    Findings m_findings;
    models::operations::Change m_change;
};

} // namespace ui::state
