#include "ui/changes/operator_notice.h"

#include "models/changes/operator_check.h"
#include "ui/changes/save_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QApplication>
#include <QClipboard>
#include <algorithm>

namespace ui::changes {
namespace {

constexpr qsizetype kCommandLinesMax = 15;

QWidget* kubectlCommandView(const QString& command, QWidget* parent) {
    auto* view = new widgets::CodeEditor(widgets::Syntax::Plain, parent);
    view->setReadOnly(true);
    view->setAccessibleName(OperatorNotice::tr("The kubectl command"));
    view->setText(command);
    const auto lines = static_cast<int>(std::min(command.count(u'\n') + 1, kCommandLinesMax));
    // The editor spaces its lines widely, and its margins and a scroll bar need room, too.
    view->setFixedHeight((lines + 2) * view->fontMetrics().lineSpacing() * 5 / 4);
    return view;
}

} // namespace

OperatorNotice::OperatorNotice(const models::operations::Plan& plan, QWidget* parent)
    : QWidget(parent) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    const auto say = [this, column](const QString& text, theme::Face face, theme::Ink ink) {
        auto* label = new widgets::PlainLabel(text, this, face, ink);
        label->setWordWrap(true);
        column->addWidget(label);
        return label;
    };
    for (const auto& warning : models::changes::operatorWarnings(plan))
        say(warning, theme::Face::Medium, theme::Ink::Warn);
    if (!models::changes::isKubectlCommand(plan.command))
        return;
    say(tr("To make the change last, run this instead:"), theme::Face::Text, theme::Ink::Primary);
    column->addWidget(kubectlCommandView(plan.command, this));
    auto* buttons = new widgets::FlowLayout(8);
    column->addLayout(buttons);
    auto* outcome = say({}, theme::Face::Small, theme::Ink::Secondary);
    outcome->hide();
    column->addWidget(widgets::hairline(this));

    const auto report = [outcome](bool succeeded, const QString& sentence) {
        outcome->setInk(succeeded ? theme::Ink::Secondary : theme::Ink::Bad);
        outcome->setText(sentence);
        outcome->show();
    };
    const auto addButton = [this, buttons](const QString& text, const std::function<void()>& run) {
        auto* action = widgets::localAction(this, text, run);
        buttons->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, this))->small());
    };
    addButton(tr("Copy command"), [report, command = plan.command] {
        QApplication::clipboard()->setText(command + u'\n');
        report(true, tr("Copied the command."));
    });
    const QString resources = models::changes::resourcesIn(plan.command);
    if (resources.isEmpty())
        return;
    addButton(tr("Copy YAML"), [report, resources] {
        QApplication::clipboard()->setText(resources);
        report(true, tr("Copied the YAML."));
    });
    addButton(tr("Save YAML\u2026"), [this, report, resources] {
        saveText(this, tr("Save the resources"), QStringLiteral("resources.yaml"), resources, report);
    });
}

} // namespace ui::changes
