#pragma once
// Adds, changes or removes one alert rule.

#include "models/alerts/monitor.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

namespace ui::alerts {

class RuleEditor : public widgets::Dialog {
    Q_OBJECT
public:
    /// `existing`: the rule to edit; none = a new one.
    RuleEditor(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow,
               const std::optional<models::alerts::Rule>& existing, QWidget* near);

private:
    enum Scope { OneName, AllNames, MatchingNames };
    [[nodiscard]] models::alerts::Kind kind() const;
    [[nodiscard]] models::Result<models::alerts::Rule> wanted() const;
    [[nodiscard]] QString noteFor(const models::alerts::Rule& rule) const;
    /// The groups or the topics, whichever the chosen kind watches.
    [[nodiscard]] const QStringList& names() const;
    void fill(const models::alerts::Rule& rule);
    void check();

    QStringList m_takenIds;
    QStringList m_groupNames; ///< the groups that the cluster listed when the dialog opened
    QStringList m_topicNames;
    QFormLayout* m_form;
    QComboBox* m_kind;
    QComboBox* m_scope;
    widgets::ChoiceBox* m_group;
    widgets::ChoiceBox* m_topic;
    QLineEdit* m_pattern;
    QLineEdit* m_threshold;
    QLineEdit* m_duration;
    widgets::PlainLabel* m_note;
    QAction* m_save;
};

} // namespace ui::alerts
