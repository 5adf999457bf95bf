#include "ui/sending/replay_task.h"

#include "models/base/format.h"
#include "models/changes/outcome_text.h"
#include "models/replay/send_messages.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"

#include <QCoreApplication>
#include <QPointer>

namespace ui::sending {
namespace {

namespace format = models::format;
using Phase = models::replay::Progress::Phase;

struct TaskText {
    Q_DECLARE_TR_FUNCTIONS(ReplayTask)
};

/// "2,000/s (1.2 MB/s)": the current rate of messages, and of bytes at their average size.
QString speedText(const models::replay::Progress& progress) {
    const double size =
        static_cast<double>(progress.tally.bytes) / static_cast<double>(std::max<qint64>(1, progress.tally.sent));
    return QStringLiteral("%1 (%2)").arg(format::rate(progress.perSecond), format::byteRate(progress.perSecond * size));
}

bool hadNothingToSend(const models::replay::Report& report) {
    return report.finished && report.tally.sent == 0 && report.leftOut.isEmpty();
}

QString reportText(const models::replay::Report& report) {
    if (hadNothingToSend(report))
        return deliveryText(report);
    const int count = widgets::many(report.tally.sent);
    const QString amount = report.finished || !report.leftOut.isEmpty()
                               ? TaskText::tr("%1 message(s) arrived, %2, in %3.", nullptr, count)
                                     .arg(format::count(report.tally.sent), format::bytes(report.tally.bytes),
                                          format::duration(report.elapsedMs))
                               : TaskText::tr("Stopped after %1 message(s). You can continue it.", nullptr, count)
                                     .arg(format::count(report.tally.sent));
    return amount + u' ' + deliveryText(report);
}

QString failureText(const models::Error& error, const models::replay::Progress& last) {
    if (error.code == models::ErrorCode::Cancelled && last.tally.sent == 0)
        return TaskText::tr("Stopped. Nothing was sent.");
    if (last.noTransactions)
        return TaskText::tr("%1 Nothing was sent. You can send without transactions: no message is lost, but after a "
                            "crash some may arrive twice.")
            .arg(shell::whatFailed(error));
    if (last.replayId.isEmpty())
        return TaskText::tr("%1 Nothing was sent.").arg(shell::whatFailed(error));
    if (!models::replay::mayPassByItself(error))
        return shell::whatFailed(error);
    return TaskText::tr("%1 What has arrived stays, and you can continue from there.").arg(shell::whatFailed(error));
}

shell::TaskProgress statusOf(const ReplayTask& task) {
    if (!task.outcome) {
        const auto progress = task.context->control.progress();
        const QString sent = format::count(progress.tally.sent);
        return {.share = task.share(),
                .text = progress.phase == Phase::Paused     ? TaskText::tr("paused after %1").arg(sent)
                        : progress.phase == Phase::Waiting  ? TaskText::tr("waiting")
                        : progress.phase == Phase::Starting ? TaskText::tr("starting")
                                                            : TaskText::tr("%1 arrived").arg(sent)};
    }
    const auto& outcome = *task.outcome;
    if (!outcome)
        return {.finished = true,
                .outcome = {task.text(), outcome.error().code == models::ErrorCode::Cancelled ? theme::Tone::Neutral
                                                                                              : theme::Tone::Bad}};
    if (task.isIncomplete())
        return {.share = task.share(),
                .finished = true,
                .outcome = {models::changes::outcomeText(task.plan, *outcome), theme::Tone::Warn}};
    // Dead letters that have arrived may still fail again.
    const bool isSuccess =
        task.isFinished() && !std::ranges::any_of(task.context->parts, &models::replay::Prepared::goesBack);
    return {.share = 1,
            .finished = true,
            .outcome = {
                TaskText::tr("%1: %2").arg(task.isFinished() ? task.plan.doneText : task.plan.title, outcome->verified),
                task.mayHaveRepeated() ? theme::Tone::Warn
                : isSuccess            ? theme::Tone::Good
                                       : theme::Tone::Neutral}};
}

} // namespace

QString deliveryText(const models::replay::Report& report) {
    if (hadNothingToSend(report))
        return (QStringList{TaskText::tr("Nothing was left to send.")} + report.notes).join(u' ');
    QStringList sentences;
    if (!report.leftOut.isEmpty() || !report.isConfirmed) {
        sentences += report.leftOut;
        if (!report.isConfirmed && report.finished)
            sentences << TaskText::tr("The brokers have acknowledged them, but Samsa could not compare them with the "
                                      "target.");
        if (report.tally.repeatedMax > 0)
            sentences << TaskText::tr("Up to %1 may have arrived twice.").arg(format::count(report.tally.repeatedMax));
    } else if (report.tally.repeatedMax > 0)
        sentences << TaskText::tr("None is missing. Up to %1 may have arrived twice.")
                         .arg(format::count(report.tally.repeatedMax));
    else if (report.mayRepeatOthers)
        sentences << TaskText::tr("None is missing.");
    else if (report.transactional)
        sentences << TaskText::tr("Each arrived once, for consumers with isolation.level=read_committed.");
    else
        sentences << TaskText::tr("None is missing, and none was sent twice.");
    return (sentences + report.notes).join(u' ');
}

double ReplayTask::share() const {
    const auto progress = context->control.progress();
    return progress.offsetsTotal > 0
               ? static_cast<double>(progress.offsetsDone) / static_cast<double>(progress.offsetsTotal)
               : -1;
}

QString ReplayTask::text() const {
    const auto progress = context->control.progress();
    if (outcome)
        return *outcome ? reportText(*context->report) : failureText(outcome->error(), progress);
    const int count = widgets::many(progress.tally.sent);
    const QString sent = format::count(progress.tally.sent), bytes = format::bytes(progress.tally.bytes);
    switch (progress.phase) {
    case Phase::Starting:
        return progress.waitingFor.isEmpty() ? TaskText::tr("Starting…") : progress.waitingFor;
    case Phase::Waiting:
        return (progress.noTransactions ? TaskText::tr("Waiting to retry: %1. Nothing has been sent yet.")
                                        : TaskText::tr("Waiting to retry: %1"))
            .arg(progress.waitingFor);
    case Phase::Paused:
        return TaskText::tr("Paused after %1 message(s), %2.", nullptr, count).arg(sent, bytes);
    default:
        return TaskText::tr("%1 message(s) arrived, %2, %3, %4 of the range.", nullptr, count)
            .arg(sent, bytes, speedText(progress), format::percent(std::max(0.0, share())));
    }
}

std::shared_ptr<ReplayTask> startReplayTask(models::changes::ChangeService* service,
                                            const models::operations::Plan& plan, shell::PageContext& context,
                                            const std::function<void()>& ended,
                                            const std::function<bool(const ReplayTask&)>& isShown) {
    auto task =
        std::make_shared<ReplayTask>(plan, plan.change.as<models::replay::SendMessages>()->progress, std::nullopt);
    service->apply(plan, service, [task, ended](const models::Result<models::changes::Applied>& outcome) {
        task->outcome = outcome;
        if (ended)
            ended();
    });
    const auto progress = [task, isShown, guard = QPointer(service)] {
        if (!guard && !task->outcome)
            task->outcome = models::fail(models::ErrorCode::Unreachable, task->plan.title,
                                         TaskText::tr("its connection was removed"));
        auto status = statusOf(*task);
        if (status.finished && isShown && isShown(*task))
            status.outcome.text.clear();
        return status;
    };
    context.addTask({service->clusterKey(), plan.title, progress, [task] { task->context->control.stop(); }});
    return task;
}

} // namespace ui::sending
