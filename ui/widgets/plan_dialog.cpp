#include "ui/widgets/plan_dialog.h"

#include "ui/widgets/button.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QGridLayout>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

namespace ui::widgets {

namespace {

constexpr qsizetype kLinesMax = 100; ///< The dialog scrolls, but nobody reads more than this.
constexpr qsizetype kLinesFirstMax = 12;
constexpr qsizetype kAssumptionsMax = 4;
constexpr int kPlanNameWidth = 140;

QGridLayout* planGrid(const PlanText& plan, QWidget* parent) {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(4);
    const auto add = [&](const QString& text, int row, int column, theme::Face face, theme::Ink ink) {
        auto* label = new PlainLabel(text, parent, face, ink);
        if (column == 0) // A long value must not take the room of the names.
            label->setMinimumWidth(std::min(label->sizeHint().width(), kPlanNameWidth));
        grid->addWidget(label, row, column);
    };
    // Something new has no values before, and a column of dashes would say nothing.
    const bool isNew = std::ranges::all_of(plan.lines, [](const PlanLine& line) { return line.before.isEmpty(); });
    add(PlanDialog::tr("What"), 0, 0, theme::Face::SmallMedium, theme::Ink::Tertiary);
    if (!isNew)
        add(PlanDialog::tr("Now"), 0, 1, theme::Face::SmallMedium, theme::Ink::Tertiary);
    add(isNew ? PlanDialog::tr("New") : PlanDialog::tr("After"), 0, 2, theme::Face::SmallMedium, theme::Ink::Tertiary);
    const bool harmless = !plan.destructive && plan.losses.isEmpty() && plan.warnings.isEmpty();
    const auto newInk = harmless ? theme::Ink::Good : theme::Ink::Primary;
    int row = 1;
    for (const auto& line : plan.lines.mid(0, kLinesMax)) {
        add(line.what, row, 0, theme::Face::Mono, theme::Ink::Primary);
        if (!isNew)
            add(line.before.isEmpty() ? QStringLiteral("\u2013") : line.before, row, 1, theme::Face::Mono,
                theme::Ink::Secondary);
        add(line.after.isEmpty() ? PlanDialog::tr("removed") : line.after, row, 2, theme::Face::Mono,
            line.after.isEmpty() ? theme::Ink::Bad : newInk);
        if (!line.note.isEmpty())
            add(line.note, row, 3, theme::Face::Text, theme::Ink::Secondary);
        ++row;
    }
    if (const auto more = static_cast<int>(plan.lines.size() - kLinesMax); more > 0)
        add(PlanDialog::tr("and %n more", nullptr, more), row, 0, theme::Face::Small, theme::Ink::Secondary);
    grid->setColumnStretch(3, 1);
    return grid;
}

QString assumptionsText(const QStringList& assumptions) {
    QStringList shown = assumptions.mid(0, kAssumptionsMax);
    if (const auto more = static_cast<int>(assumptions.size() - kAssumptionsMax); more > 0)
        shown.append(PlanDialog::tr("(%n more)", nullptr, more));
    return PlanDialog::tr("Checked again before applying: %1").arg(shown.join(u' '));
}

void scrollPlanTo(const PlanDialog* dialog, QWidget* widget) {
    if (auto* area = dialog->findChild<QScrollArea*>())
        area->ensureWidgetVisible(widget);
}

} // namespace

PlanDialog::PlanDialog(const PlanText& plan, QWidget* near)
    : Dialog(plan.title,
             plan.target.isEmpty() ? tr("Nothing has been changed yet.")
                                   : tr("On %1. Nothing has been changed yet.").arg(plan.target),
             near)
    , m_type(plan.typeToConfirm)
    , m_lock(new QWidget(this))
    , m_lockText(new PlainLabel({}, m_lock, theme::Face::Medium, theme::Ink::Info)) {
    auto* lockRow = new QHBoxLayout(m_lock);
    lockRow->setContentsMargins({});
    m_lockText->setWordWrap(true);
    lockRow->addWidget(m_lockText, 1);
    if (plan.unlock)
        lockRow->addWidget(
            new Button(localAction(this, tr("Unlock\u2026"), plan.unlock), theme::ButtonKind::Normal, m_lock));
    m_lock->hide();
    body()->addWidget(m_lock);
    if (!plan.changed.isEmpty())
        addText(plan.changed, theme::Ink::Warn, theme::Face::Medium);

    const bool linesLast = plan.lines.size() > kLinesFirstMax; // A long list would push the warnings out of sight.
    if (!plan.lines.isEmpty() && !linesLast)
        body()->addLayout(planGrid(plan, this));
    for (const auto& text : plan.losses)
        addText(text, theme::Ink::Bad, theme::Face::Strong);
    for (const auto& text : plan.consequences)
        addText(text, theme::Ink::Primary);
    for (const auto& text : plan.warnings)
        addText(text, theme::Ink::Warn);
    if (!plan.undo.isEmpty())
        addText(plan.undo, theme::Ink::Secondary);
    if (!plan.assumptions.isEmpty())
        addText(assumptionsText(plan.assumptions), theme::Ink::Secondary, theme::Face::Small);
    if (!m_type.isEmpty()) {
        const QString prompt = tr("Type \u201c%1\u201d to confirm.").arg(m_type);
        addText(prompt, theme::Ink::Primary);
        m_name = new QLineEdit(this);
        m_name->setAccessibleName(prompt);
        setMono(m_name);
        connect(m_name, &QLineEdit::textChanged, this, [this] { m_do->setEnabled(canApply()); });
        connect(m_name, &QLineEdit::textEdited, this, [this] { scrollPlanTo(this, m_name); });
        body()->addWidget(m_name);
    }
    m_problem = addText({}, theme::Ink::Bad);
    m_problem->hide();
    // The commands of a batch are long, and would push the name field out of sight.
    addCommand(tr("With the samsa command"), plan.samsaCommand);
    if (plan.command != plan.samsaCommand)
        addCommand(plan.samsaCommand.isEmpty()        ? tr("Command-line equivalent")
                   : plan.command.startsWith(u"curl") ? tr("With curl")
                                                      : tr("With Kafka's tools"),
                   plan.command);
    if (linesLast)
        body()->addLayout(planGrid(plan, this));
    body()->addStretch(1);

    setFooterText(tr("Will be recorded in the audit log."));
    if (plan.showLog)
        addChoice(tr("Audit log"), theme::ButtonKind::Quiet, [this, show = plan.showLog] {
            dismiss();
            show();
        });
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_do = addChoice(plan.doText, plan.destructive ? theme::ButtonKind::Danger : theme::ButtonKind::Primary, [this] {
        if (canApply())
            emit approved();
    });
    m_do->setEnabled(canApply());
}

PlainLabel* PlanDialog::addText(const QString& text, theme::Ink ink, theme::Face face) {
    auto* label = new PlainLabel(text, this, face, ink);
    label->setWordWrap(true);
    body()->addWidget(label);
    return label;
}

void PlanDialog::addCommand(const QString& title, const QString& command) {
    if (command.isEmpty())
        return;
    body()->addWidget(new PlainLabel(title, this, theme::Face::Small, theme::Ink::Secondary));
    body()->addWidget(new CommandBox(command, this));
}

bool PlanDialog::canApply() const {
    return m_state == State::Open && m_lockText->text().isEmpty() && (m_name == nullptr || m_name->text() == m_type);
}

void PlanDialog::setBusy(const QString& text) {
    m_state = State::Busy;
    m_problem->hide();
    m_do->setEnabled(false);
    setFooterText(text);
}

void PlanDialog::setFailed(const QString& reason) {
    m_state = State::Open;
    m_problem->setText(reason);
    m_problem->show();
    m_do->setEnabled(canApply());
    setFooterText(tr("Nothing was changed."));
}

void PlanDialog::setOutdated(const QString& reason) {
    setFailed(reason);
    m_state = State::Outdated;
    m_do->setEnabled(false);
}

void PlanDialog::setLocked(const QString& reason) {
    if (reason == m_lockText->text())
        return;
    m_lockText->setText(reason);
    m_lock->setVisible(!reason.isEmpty());
    m_do->setEnabled(canApply());
}

} // namespace ui::widgets
