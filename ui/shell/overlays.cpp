#include "ui/shell/overlays.h"

#include "models/base/job.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"

#include <QGridLayout>
#include <QProgressBar>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::shell {

namespace {

/// Rows in the body of the dialog, which scrolls.
QVBoxLayout* rowsIn(widgets::Dialog* dialog) {
    auto* rows = new QVBoxLayout;
    dialog->body()->addLayout(rows, 1);
    return rows;
}

} // namespace

KeysDialog::KeysDialog(const ActionRegistry& actions, const QString& context, QWidget* near)
    : Dialog(tr("Keyboard shortcuts"),
             tr("Available here. You can also find each command by name with %1.")
                 .arg(QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText)),
             near) {
    auto* rows = rowsIn(this);
    rows->setSpacing(4);
    for (const bool here : {true, false}) {
        bool first = true;
        for (const Action* action : actions.actionsIn(context)) {
            if (action->spec().key.isEmpty() || action->spec().context.isEmpty() == here)
                continue;
            if (first) {
                auto* head = new widgets::PlainLabel(here ? tr("On this page") : tr("Everywhere"), this, theme::Face::SmallMedium, theme::Ink::Tertiary);
                head->setMinimumHeight(28);
                rows->addWidget(head);
                first = false;
            }
            auto* row = new QHBoxLayout;
            row->addWidget(new widgets::PlainLabel(action->text(), this), 1);
            row->addWidget(new widgets::KeyCap(action->spec().key.toString(QKeySequence::NativeText).replace(u'+', u' '), this));
            rows->addLayout(row);
        }
    }
    auto* head = new widgets::PlainLabel(tr("In tables and lists"), this, theme::Face::SmallMedium, theme::Ink::Tertiary);
    head->setMinimumHeight(28);
    rows->addWidget(head);
    for (const auto& [what, keys] :
         {std::pair(tr("Open the row"), tr("Enter")), std::pair(tr("Copy the rows"), tr("Ctrl C")),
          std::pair(tr("Row menu: copy as, sort, export, columns"), tr("Menu")),
          std::pair(tr("Move to the next control"), tr("Tab"))}) {
        auto* row = new QHBoxLayout;
        row->addWidget(new widgets::PlainLabel(what, this), 1);
        row->addWidget(new widgets::KeyCap(keys, this));
        rows->addLayout(row);
    }
    rows->addStretch(1);
    addChoice(tr("Close"), theme::ButtonKind::Normal, [this] { dismiss(); });
    setPanelSize({560, 620});
}

JobsDialog::JobsDialog(models::JobRunner* jobs, const QList<Task>& tasks, QWidget* near)
    : Dialog(tr("Running tasks"), tr("These tasks continue in the background while you work."), near) {
    m_rows = rowsIn(this);
    m_rows->setSpacing(12);
    if (jobs) {
        for (auto it = jobs->jobs().rbegin(); it != jobs->jobs().rend(); ++it)
            if (std::ranges::find(tasks, (*it)->title(), &Task::title) == tasks.end())
                addRow(*it);
        connect(jobs, &models::JobRunner::jobAdded, this, &JobsDialog::addRow);
    }
    for (const auto& task : tasks)
        addTask(task);
    if (tasks.isEmpty() && (!jobs || jobs->jobs().isEmpty()))
        m_rows->addWidget(new widgets::PlainLabel(tr("No tasks."), this, theme::Face::Text, theme::Ink::Secondary));
    m_rows->addStretch(1);
    addChoice(tr("Close"), theme::ButtonKind::Normal, [this] { dismiss(); });
    setPanelSize({560, 420});
}

void JobsDialog::addTask(const Task& task) {
    auto* box = new QWidget(this);
    auto* down = new QVBoxLayout(box);
    down->setSpacing(4);
    auto* line = new QHBoxLayout;
    line->addWidget((new widgets::PlainLabel(task.title, box, theme::Face::Medium))->shrinkable(), 1);
    line->addWidget(new widgets::PillLabel(task.state, task.tone, box));
    down->addLayout(line);
    auto* bar = new QProgressBar(box);
    bar->setTextVisible(false);
    bar->setAccessibleName(task.title);
    bar->setVisible(task.progress != nullptr);
    down->addWidget(bar);
    auto* detail = new widgets::PlainLabel({}, box, theme::Face::Small, theme::Ink::Secondary);
    detail->setWordWrap(true);
    down->addWidget(detail);
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    for (const auto& [text, run] : task.choices) {
        auto* action = widgets::localAction(box, text, [this, run = run] {
            dismiss();
            run();
        });
        row->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, box))->small());
    }
    row->addStretch(1);
    down->addLayout(row);
    m_rows->addWidget(box);
    auto* timer = new QTimer(box);
    const auto update = [task, box, detail, bar] {
        const TaskProgress progress = task.progress ? task.progress() : TaskProgress{};
        detail->setText(task.detail ? task.detail() : progress.text);
        bar->setRange(0, progress.share < 0 ? 0 : 1000);
        bar->setValue(qRound(1000 * progress.share));
        if (progress.finished)
            box->hide();
    };
    update();
    connect(timer, &QTimer::timeout, box, update);
    timer->start(500);
}

void JobsDialog::addRow(models::Job* job) {
    auto* box = new QWidget(this);
    auto* down = new QVBoxLayout(box);
    down->setSpacing(4);
    auto* line = new QHBoxLayout;
    auto* state = new widgets::PillLabel({}, theme::Tone::Neutral, box);
    auto* cancel = widgets::localAction(box, tr("Cancel"), [job = QPointer<models::Job>(job)] {
        if (job)
            job->cancel();
    });
    line->addWidget(new widgets::PlainLabel(job->title(), box, theme::Face::Medium), 1);
    line->addWidget(state);
    auto* button = (new widgets::Button(cancel, theme::ButtonKind::Quiet, box))->small();
    line->addWidget(button);
    auto* progress = new QProgressBar(box);
    progress->setTextVisible(false);
    auto* detail = new widgets::PlainLabel({}, box, theme::Face::Small, theme::Ink::Secondary);
    down->addLayout(line);
    down->addWidget(progress);
    down->addWidget(detail);
    m_rows->insertWidget(0, box);
    const auto show = [job, state, button, progress, detail] {
        using State = models::Job::State;
        switch (job->state()) {
        case State::Queued:
            state->set(tr("waiting"), theme::Tone::Neutral);
            break;
        case State::Running:
            state->set(tr("running"), theme::Tone::Info);
            break;
        case State::Finished: state->set(tr("done"), theme::Tone::Good); break;
        case State::Failed: state->set(tr("failed"), theme::Tone::Bad); break;
        case State::Cancelled: state->set(tr("cancelled"), theme::Tone::Neutral); break;
        }
        button->setVisible(!job->isOver());
        progress->setVisible(!job->isOver());
        // QProgressBar counts in int; a share is enough.
        progress->setRange(0, job->total() > 0 ? 1000 : 0);
        if (job->total() > 0)
            progress->setValue(static_cast<int>(1000.0 * static_cast<double>(job->done()) / static_cast<double>(job->total())));
        detail->setText(job->state() == State::Failed ? errorText(job->error()).reason : job->detail());
        detail->setVisible(!detail->text().isEmpty());
    };
    show();
    connect(job, &models::Job::changed, box, show);
    connect(job, &QObject::destroyed, box, &QObject::deleteLater);
}

} // namespace ui::shell
