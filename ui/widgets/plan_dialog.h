#pragma once
// Asks the user to approve a plan. plan_body.h draws the plan and declares its text; the dialog adds the cluster, the
// lock, a check box for each harm, a name to type if data is lost, and the buttons.

#include "ui/widgets/dialog.h"

#include <memory>

namespace ui::widgets {

struct PlanText;

class PlanDialog : public Dialog {
    Q_OBJECT
public:
    PlanDialog(const PlanText& plan, QWidget* near);
    ~PlanDialog() override;
    /// While the change is being made: choices off, `text` in the foot.
    void setBusy(const QString& text);
    /// It did not work: says why, choices on again.
    void setFailed(const QString& reason);
    /// The plan can never be applied, because it is out of date and no new one could be made.
    void setOutdated(const QString& reason);
    /// While `reason` is not empty, the dialog shows it and the plan is only a preview.
    void setLocked(const QString& reason);

signals:
    void approved();

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

} // namespace ui::widgets
