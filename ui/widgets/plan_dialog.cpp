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
constexpr QMargins kPinnedMargins{22, 12, 22, 0};

QGridLayout* planGrid(const PlanText& plan, const QList<PlanLine>& lines, QWidget* parent) {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(4);
    const auto add = [&](const QString& text, int row, int column, theme::Face face, theme::Ink ink) {
        auto* label = new PlainLabel(text, parent, face, ink);
        if (column < 2) // A long value must not take the room of the names and the old values.
            label->setMinimumWidth(std::min(label->sizeHint().width(), kPlanNameWidth));
        grid->addWidget(label, row, column);
    };
    // Something new has no values before, and a column of dashes would say nothing.
    const bool isNew = std::ranges::all_of(lines, [](const PlanLine& line) { return line.before.isEmpty(); });
    add(PlanDialog::tr("What"), 0, 0, theme::Face::SmallMedium, theme::Ink::Tertiary);
    if (!isNew)
        add(PlanDialog::tr("Now"), 0, 1, theme::Face::SmallMedium, theme::Ink::Tertiary);
    add(isNew ? PlanDialog::tr("New") : PlanDialog::tr("After"), 0, 2, theme::Face::SmallMedium, theme::Ink::Tertiary);
    const bool harmless = !plan.destructive && plan.losses.isEmpty() && plan.warnings.isEmpty();
    const auto newInk = harmless ? theme::Ink::Good : theme::Ink::Primary;
    int row = 1;
    for (const auto& line : lines.mid(0, kLinesMax)) {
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
    if (const auto more = static_cast<int>(lines.size() - kLinesMax); more > 0)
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

    // The facts come first. A long list continues at the end, because it would push the warnings out of sight.
    if (!plan.lines.isEmpty())
        body()->addLayout(planGrid(plan, plan.lines.mid(0, kLinesFirstMax), this));
    const auto laterLines = plan.lines.mid(kLinesFirstMax);
    if (!laterLines.isEmpty())
        addText(tr("The list continues below with %n more line(s).", nullptr, static_cast<int>(laterLines.size())),
                theme::Ink::Secondary, theme::Face::Small);
    for (const auto& text : plan.losses)
        addText(text, theme::Ink::Bad, theme::Face::Strong);
    for (const auto& text : plan.warnings)
        addText(text, theme::Ink::Warn);
    for (const auto& text : plan.consequences)
        addText(text, theme::Ink::Primary);
    if (!plan.undo.isEmpty())
        addText(plan.undo, theme::Ink::Secondary);
    if (!plan.assumptions.isEmpty())
        addText(assumptionsText(plan.assumptions), theme::Ink::Secondary, theme::Face::Small);
    if (!laterLines.isEmpty())
        body()->addLayout(planGrid(plan, laterLines, this));
    addCommand(tr("With the samsa command"), plan.samsaCommand);
    if (plan.command != plan.samsaCommand)
        addCommand(plan.samsaCommand.isEmpty()        ? tr("Command-line equivalent")
                   : plan.command.startsWith(u"curl") ? tr("With curl")
                                                      : tr("With Kafka's tools"),
                   plan.command);
    body()->addStretch(1);

    // The name field and a failure stay beside the buttons while the plan scrolls.
    auto* area = findChild<QScrollArea*>();
    auto* panel = qobject_cast<QBoxLayout*>(area->parentWidget()->layout());
    const int below = panel->indexOf(area) + 2; // A line follows the plan.
    m_problem = new PlainLabel({}, this, theme::Face::Text, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    m_problem->setContentsMargins(kPinnedMargins);
    m_problem->hide();
    panel->insertWidget(below, m_problem);
    if (!m_type.isEmpty()) {
        auto* prompt = new PlainLabel(tr("Type \u201c%1\u201d to confirm.").arg(m_type), this);
        prompt->setWordWrap(true);
        m_name = new QLineEdit(this);
        m_name->setAccessibleName(prompt->text());
        setMono(m_name);
        connect(m_name, &QLineEdit::textChanged, this, [this] { m_do->setEnabled(canApply()); });
        auto* row = new QHBoxLayout;
        row->setContentsMargins(kPinnedMargins);
        row->setSpacing(theme::kGap);
        row->addWidget(prompt, 1);
        row->addWidget(m_name, 1);
        panel->insertLayout(below, row);
    }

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
