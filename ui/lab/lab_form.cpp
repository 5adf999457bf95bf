#include "ui/lab/lab_form.h"

#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFormLayout>

namespace ui::lab {

LabForm::LabForm(const QString& title, const QString& text, QWidget* parent)
    : Dialog(title, text, parent) {}

QLineEdit* LabForm::addLine(const QString& label, const QString& placeholder, const QString& text) {
    if (m_form == nullptr) {
        m_form = widgets::formLayout();
        body()->addLayout(m_form);
    }
    auto* line = new QLineEdit(text, this);
    line->setPlaceholderText(placeholder);
    line->setAccessibleName(label);
    m_form->addRow(label, line);
    return line;
}

void LabForm::openWith(const QString& button, const std::function<void()>& submit) {
    m_problem = new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    m_problem->hide();
    body()->addWidget(m_problem);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_submit = addChoice(button, theme::ButtonKind::Primary, [this, submit] {
        m_submit->setEnabled(false);
        submit();
    });
    connect(this, &Dialog::resumed, this, &LabForm::allowSubmit);
    open();
}

void LabForm::showProblem(const QString& text) {
    m_problem->setText(text);
    m_problem->setVisible(!text.isEmpty());
    allowSubmit();
}

void LabForm::allowSubmit() {
    m_submit->setEnabled(true);
}

} // namespace ui::lab
