#pragma once
// A form for a LabAction. Unlike a ChangeForm, its button applies a safe action without showing a plan.

#include "ui/widgets/dialog.h"

class QFormLayout;
class QLineEdit;

namespace ui::lab {

class LabForm : public widgets::Dialog {
    Q_OBJECT
public:
    LabForm(const QString& title, const QString& text, QWidget* parent);

    QLineEdit* addLine(const QString& label, const QString& placeholder, const QString& text = {});
    /// After `submit`, the form waits until it is dismissed or showProblem() is called.
    void openWith(const QString& button, const std::function<void()>& submit);
    /// An empty text removes the problem.
    virtual void showProblem(const QString& text);

protected:
    void allowSubmit();

private:
    QFormLayout* m_form = nullptr;
    widgets::PlainLabel* m_problem = nullptr;
    QAction* m_submit = nullptr;
};

} // namespace ui::lab
