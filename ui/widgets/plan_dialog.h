#pragma once
// Shows what a change will do: the values before and after, its effects in words, the equivalent commands, and a name
// to type if it does harm. It knows nothing about Kafka; ui/changes/plan_view.h fills it from a plan.

#include "ui/widgets/dialog.h"

#include <QStringList>

class QLineEdit;

namespace ui::widgets {

struct PlanLine {
    QString what, before, after; ///< empty before = new, empty after = goes
    QString note = {};           ///< what it comes to
};
struct PlanText {
    QString title;       ///< "Delete topic orders"
    QString target;      ///< "orders-dev"
    QList<PlanLine> lines;
    QStringList consequences;
    QStringList warnings;
    QString command;     ///< empty = none
    QString undo;        ///< how, or why not
    QString typeToConfirm; ///< empty = one click
    QString doText;      ///< "Delete topic"
    bool destructive = false;
    std::function<void()> showLog = {}; ///< goes to the audit log, which the dialog speaks of; the dialog closes first
    QString samsaCommand = {};
    QStringList losses = {};           ///< Sentences about data that is gone afterwards.
    QStringList assumptions = {};      ///< Sentences about what is checked again before the change is applied.
    QString changed = {};              ///< Why this plan replaces the one that the user approved.
    std::function<void()> unlock = {}; ///< Offered while the plan is locked. The dialog stays open.
};

class PlanDialog : public Dialog {
    Q_OBJECT
public:
    PlanDialog(const PlanText& plan, QWidget* near);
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
    enum class State { Open, Busy, Outdated };
    [[nodiscard]] bool canApply() const;
    PlainLabel* addText(const QString& text, theme::Ink ink, theme::Face face = theme::Face::Text);
    void addCommand(const QString& title, const QString& command);
    QString m_type;
    State m_state = State::Open;
    QLineEdit* m_name = nullptr;
    QAction* m_do = nullptr;
    QWidget* m_lock;
    PlainLabel* m_lockText;
    PlainLabel* m_problem;
};

} // namespace ui::widgets
