#pragma once
// A form that leads to a plan. It keeps what was entered until the plan is applied or cancelled.

#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QFormLayout;
class QLineEdit;

namespace ui::changes {

class ChangeForm : public widgets::Dialog {
    Q_OBJECT
public:
    using Outcome = models::Result<models::operations::Change>;
    ChangeForm(const QString& title, const QString& text, ChangeFlow* flow, QWidget* near);

    QLineEdit* addLine(const QString& label, const QString& placeholder, const QString& text = {});
    QComboBox* addChoices(const QString& label, const QStringList& choices);
    void addField(const QString& label, QWidget* field);
    void setFieldVisible(QWidget* field, bool visible);
    /// Opens it. `read` turns the fields into a change, or says in a sentence what is wrong with them.
    void ask(const std::function<Outcome()>& read, const std::function<void()>& done = {});
    static std::unexpected<models::Error> wrong(const QString& sentence);

protected:
    /// Opens it. `submit` starts to plan; the form waits until the plan is shown or showProblem() is called.
    void openWith(const std::function<void()>& submit);
    void showProblem(const models::Error& error);
    [[nodiscard]] ChangeFlow* flow() const { return m_flow; }

private:
    void stopWaiting(const QString& problem);

    ChangeFlow* m_flow;
    QAction* m_submit = nullptr;
    QFormLayout* m_form;
};

} // namespace ui::changes
