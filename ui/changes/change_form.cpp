#include "ui/changes/change_form.h"

#include "ui/shell/error_text.h"
#include "ui/widgets/fields.h"

#include <QFormLayout>

namespace ui::changes {

ChangeForm::ChangeForm(const QString& title, const QString& text, ChangeFlow* flow, QWidget* near)
    : Dialog(title, text, near)
    , m_flow(flow)
    , m_form(widgets::formLayout()) {
    body()->addLayout(m_form);
    connect(flow, &QObject::destroyed, this, &QObject::deleteLater);
}

void ChangeForm::addField(const QString& label, QWidget* field) {
    field->setAccessibleName(label);
    m_form->addRow(label, field);
}

QLineEdit* ChangeForm::addLine(const QString& label, const QString& placeholder, const QString& text) {
    auto* line = new QLineEdit(text, this);
    line->setPlaceholderText(placeholder);
    addField(label, line);
    return line;
}

QComboBox* ChangeForm::addChoices(const QString& label, const QStringList& choices) {
    auto* box = new QComboBox(this);
    box->addItems(choices);
    addField(label, box);
    return box;
}

void ChangeForm::setFieldVisible(QWidget* field, bool visible) {
    m_form->setRowVisible(field, visible);
}

std::unexpected<models::Error> ChangeForm::wrong(const QString& sentence) {
    return models::fail(models::ErrorCode::Invalid, {}, sentence);
}

void ChangeForm::ask(const std::function<Outcome()>& read, const std::function<void()>& done) {
    openWith([this, read, done] {
        const auto change = read();
        if (!change)
            return showProblem(change.error());
        m_flow->startFrom(this, *change, [this](const models::Error& error) { showProblem(error); }, done);
    });
}

void ChangeForm::openWith(const std::function<void()>& submit) {
    connect(this, &Dialog::resumed, this, [this] { stopWaiting({}); });
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_submit = addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this, submit] {
        m_submit->setEnabled(false);
        setFooterText(tr("Planning…"));
        submit();
    });
    open();
}

void ChangeForm::showProblem(const models::Error& error) {
    stopWaiting(shell::whatFailed(error));
}

void ChangeForm::stopWaiting(const QString& problem) {
    setProblem(problem);
    m_submit->setEnabled(true);
    setFooterText({});
}

} // namespace ui::changes
