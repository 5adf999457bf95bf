#pragma once
// Sets a group's lag alert from the group's own page.

#include "models/alerts/monitor.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::groups {

/// The rule on the lag of this very group, or null.
const models::alerts::WatchedRule* lagRuleOf(const models::alerts::Monitor& alerts, const QString& group);

class AlertDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `now` is a sentence for the footer, which says how far behind the group is.
    AlertDialog(const models::alerts::Monitor* alerts, changes::ChangeFlow& flow, const QString& group,
                const QString& now, QWidget* near);

private:
    [[nodiscard]] models::Result<models::alerts::Rule> wanted() const;
    void check();
    QString m_group;
    QLineEdit* m_threshold;
    QComboBox* m_measure;
    QLineEdit* m_length;
    widgets::PlainLabel* m_validationLabel;
    QAction* m_save;
};

} // namespace ui::groups
