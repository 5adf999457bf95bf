#include "app/commands/unfinished_import.h"

#include "app/common/terminal.h"
#include "models/operations/shell_text.h"
#include "models/replay/piped_input.h"
#include "models/replay/replay_command.h"
#include "models/replay/replay_history.h"

#include <QFile>

namespace app::commands {

using namespace Qt::StringLiterals;
namespace replay = models::replay;

void keepPipedInput(replay::ReplayContext& context, bool isQuiet) {
    const auto& prepared = context.parts.constFirst();
    if (!replay::isPipedInput(prepared.order.file))
        return;
    if (const auto kept = replay::keepInput(prepared, context.store); !kept)
        common::printToStderr(
            u"warning: if this import is interrupted, it continues only with input that begins with the same lines (%1)"_s
                .arg(kept.error().toString()));
    else if (!isQuiet && prepared.order.storesContent)
        common::printToStderr(
            u"until everything has arrived, the input is kept in %1"_s.arg(context.store.inputPath(prepared.order.id)));
}

UnfinishedImport settleImport(replay::ReplayContext& context, const models::operations::ClusterInfo& target,
                              const QStringList& unlock, const QList<models::operations::HarmKind>& allowed,
                              const models::Error* failure) {
    using models::ErrorCode;
    const auto& prepared = context.parts.constFirst();
    replay::Order order = prepared.order;
    auto& store = context.store;
    const QString kept = store.inputPath(order.id);
    const auto found = store.find(order.id);
    if (order.file.isEmpty() || replay::isWorkedAt(store, order.id))
        return {};
    if (found && !*found)
        store.removeInput(order.id);
    if (!found || !*found || (*found)->state == replay::ReplayState::Done)
        return {};

    const bool asksTarget =
        failure != nullptr && failure->code != ErrorCode::Unreachable && failure->code != ErrorCode::TimedOut;
    const auto arrived = asksTarget ? replay::arrivedLines(**found, order.target) : replay::arrivedLines(**found);
    UnfinishedImport unfinished{
        .arrived = describe(arrived, prepared.source.file.format.framing),
        .json = {{u"linesArrived"_s, arrived.count}, {u"moreMayHaveArrived"_s, !arrived.isExact}}};
    if (failure != nullptr && failure->code == ErrorCode::ChangedMeanwhile)
        unfinished = {}; // The lines may be other ones by now, or gone from the target.
    if (!replay::isPipedInput(order.file))
        return unfinished;
    if (arrived.isNothing() && !order.named) { // The pipe can run again, and a failing script leaves no copies behind.
        (void)replay::forget(store, order.id);
    } else if (QFile::exists(kept)) {
        order.file = kept;
        QString command = replay::replayCommand(order, target, target, replay::Literals::Shown, allowed);
        for (const auto& name : unlock)
            command += u' ' + models::operations::shellLine({u"--unlock"_s, name});
        unfinished.advice =
            u"do not run the pipe again; its input is kept for %1 days, and this continues it:\n  %2"_s.arg(
                QString::number(replay::kInputKeptDays), command);
        unfinished.json.insert(u"keptInput"_s, kept);
    } else {
        unfinished.advice =
            u"the input is not kept; this import continues with input that begins with the same lines"_s;
    }
    return unfinished;
}

} // namespace app::commands
