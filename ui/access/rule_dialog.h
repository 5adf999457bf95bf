#pragma once
// The form for single ACLs. It says in words what it would add, and asks for a plan.

#include "models/access/acl_admission.h"
#include "models/access/alter_acls.h"
#include "models/access/effects.h"
#include "models/operations/change.h"
#include "ui/widgets/dialog.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
class SegmentedChoice;
} // namespace ui::widgets

namespace ui::access {

class PatternField;

class RuleDialog : public widgets::Dialog {
    Q_OBJECT
public:
    struct Facts {
        QString cluster;
        QList<models::client::AclRule> rules; ///< that are there
        models::access::KnownNames known;
        QStringList principals; ///< offered
        /// It admits whatever only the brokers can judge, which the plan then does.
        models::access::AclDialect dialect = {.honorsSubnets = true};
    };
    /// `edited`: the rule that the new ones take the place of; without one, rules are added, and the form begins with `start`.
    RuleDialog(const Facts& facts, const std::optional<models::client::AclRule>& edited, const models::client::AclRule& start, QWidget* near);

signals:
    void requested(const models::access::AlterAcls& change);

private:
    void makeForm();
    void makeOperations();
    void fill(const models::client::AclRule& rule);
    void resourceChanged();
    void check();
    [[nodiscard]] QString host() const;
    [[nodiscard]] QList<models::client::AclRule> wanted() const;
    [[nodiscard]] QString problem(const QList<models::client::AclRule>& rules) const;

    Facts m_facts;
    std::optional<models::client::AclRule> m_edited;
    QFormLayout* m_form;
    QLineEdit* m_principal;
    widgets::SegmentedChoice* m_permission;
    QComboBox* m_resource;
    PatternField* m_name;
    QWidget* m_operations;
    QList<std::pair<models::client::AclOperation, QCheckBox*>> m_checks;
    QLineEdit* m_host;
    widgets::PlainLabel* m_summary;
    widgets::PlainLabel* m_problem;
    QAction* m_do;
};

} // namespace ui::access
