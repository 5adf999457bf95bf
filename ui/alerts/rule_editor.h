#pragma once
// Adds, changes or removes one alert rule. Its fields follow the row of the chosen kind of problem.

#include "models/alerts/monitor.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

class QStringListModel;

namespace ui::alerts {

class RuleEditor : public widgets::Dialog {
    Q_OBJECT
public:
    /// Without `existing`, it adds a rule.
    RuleEditor(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow,
               const std::optional<models::alerts::Rule>& existing, QWidget* near);

private:
    void makeFields();
    void makeChoices(changes::ChangeFlow& flow, const std::optional<models::alerts::Rule>& existing);
    /// The default rule of the chosen kind.
    [[nodiscard]] models::alerts::Rule chosen() const;
    [[nodiscard]] models::Result<models::alerts::Rule> wanted() const;
    [[nodiscard]] QString noteFor(const models::alerts::Rule& rule) const;
    void fill(const models::alerts::Rule& rule);
    void check();

    QStringList m_takenIds;
    QStringList m_groupNames; ///< Those that the cluster listed when the dialog opened.
    QStringList m_topicNames;
    QStringListModel* m_names; ///< The groups or the topics, whichever the chosen kind is about.
    QFormLayout* m_form;
    QComboBox* m_kind;
    QLineEdit* m_pattern;
    QLineEdit* m_limit;
    QLineEdit* m_duration;
    widgets::PlainLabel* m_note;
    QAction* m_save = nullptr;
};

} // namespace ui::alerts
