#pragma once
// Sets a group's lag alert from the group's own page.

#include "models/base/error.h"
#include "models/groups/alert_service.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::groups {

class AlertDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `now`: how it stands, in words, for the foot.
    AlertDialog(const models::groups::AlertService* alerts, changes::ChangeFlow& flow, const QString& group,
                const QString& now, QWidget* near);

private:
    [[nodiscard]] models::Result<models::groups::LagRule> wanted() const;
    void check();
    QString m_group;
    QLineEdit* m_threshold;
    QComboBox* m_measure;
    QLineEdit* m_length;
    widgets::PlainLabel* m_validationLabel;
    QAction* m_save;
};

} // namespace ui::groups
