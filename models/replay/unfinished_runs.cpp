// `samsa run list` and `samsa run continue`.

#include "models/operations/operation.h"
#include "models/replay/edits.h"
#include "models/replay/forget_run.h"
#include "models/replay/piped_input.h"
#include "models/replay/replay_command.h"
#include "models/replay/replay_history.h"
#include "models/replay/resume.h"
#include "models/replay/send_messages.h"
#include "models/replay/text.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

PlainCell runStateCell(ReplayState state) {
    if (state == ReplayState::Running)
        return {.text = Text::tr("interrupted"), .json = u"interrupted"_s};
    return {.text = state == ReplayState::Failed ? Text::tr("failed") : Text::tr("stopped"), .json = toString(state)};
}

Result<operations::Answer> listRuns(const operations::Arguments&, operations::Context& context) {
    ReplayStore store(TRY(databaseOf(context)));
    operations::Section runs{.id = u"runs"_s,
                             .title = Text::tr("Unfinished runs"),
                             .table = {{{u"id"_s, Text::tr("ID")},
                                        {u"state"_s, Text::tr("State")},
                                        {u"from"_s, Text::tr("From")},
                                        {u"to"_s, Text::tr("To")},
                                        {u"servers"_s, Text::tr("Cluster")},
                                        {u"sent"_s, Text::tr("Arrived"), true},
                                        {u"updated"_s, Text::tr("Last active")}}},
                             .emptyText = Text::tr("No replay or import is unfinished.")};
    const auto all = TRY(interrupted(store));
    for (const auto& run : all) {
        const qint64 sent = run.tally.sent;
        const Figure arrived{sent, run.state == ReplayState::Stopped
                                       ? Certainty()
                                       : Certainty::atLeast(Text::tr("the run did not end in an orderly way"))};
        runs.table.rows.append(
            {run.id,
             {PlainCell{run.id}, runStateCell(run.state), PlainCell{run.sourceTopic},
              PlainCell{run.edits && run.edits->toOriginal ? Text::tr("the original topics") : run.targetTopic},
              PlainCell{run.targetServers}, operations::figureCell(arrived), operations::timeCell(run.updatedMs)}});
    }
    return operations::Answer{{runs}};
}

/// An operation opens only one cluster, so a copy between two is continued by the command that this error names.
Result<Order> needsBothClusters(Order order, const StoredReplay& stored, const operations::Context& context) {
    TRY(restoreOptions(order));
    order.named = true;
    order.options.allTopics.clear();
    operations::ClusterInfo source{.key = stored.sourceServers, .name = stored.sourceServers};
    source.config.bootstrapServers = stored.sourceServers;
    return fail(ErrorCode::Refused, Text::tr("continue replay %1").arg(order.id),
                Text::tr("it copies from another cluster. Repeat its command, or run: %1")
                    .arg(replayCommand(order, source, context.cluster(), Literals::Shown, {})));
}

Result<Order> orderToContinue(const StoredReplay& stored, ReplayStore& store, operations::Context& context) {
    const QString what = Text::tr("continue replay %1").arg(stored.id);
    if (!TRY(isTargetOf(stored, context)))
        return fail(ErrorCode::Refused, what, Text::tr("it sends to another cluster (%1)").arg(stored.targetServers));
    Order order = orderToResume(stored);
    order.target = context.cluster().config;
    if (isPipedInput(stored.sourceServers)) {
        order.file = store.inputPath(stored.id);
        if (!QFile::exists(order.file))
            return fail(ErrorCode::Refused, what, howToContinuePiped(stored, store));
    } else if (!stored.isOfFile()) {
        if (stored.sourceServers != stored.targetServers)
            return needsBothClusters(order, stored, context);
        order.source = order.target;
    }
    return order;
}

Result<operations::Change> continueRun(const operations::Arguments& arguments, operations::Context& context) {
    SendMessages change{{}, std::make_shared<ReplayContext>(TRY(databaseOf(context)))};
    auto& store = change.progress->store;
    const auto parts = TRY(unfinishedRun(store, arguments.text(u"id"_s)));
    for (const auto& stored : parts)
        change.further.append(TRY(orderToContinue(stored, store, context)));
    change.order = change.further.takeFirst();
    if (arguments.has(u"rate"_s))
        change.order.messagesPerSecond = std::max(0, arguments.integer(u"rate"_s));
    if (change.order.file.isEmpty()) {
        change.source = context.cluster();
        change.sourceBackends = std::make_shared<operations::Backends>();
        change.sourceBackends->provide<masking::Masks>([context]() -> Result<std::shared_ptr<masking::Masks>> {
            return std::make_shared<masking::Masks>(*TRY(context.backend<masking::Masks>()));
        });
    }
    return change;
}

} // namespace

void declareUnfinishedRuns(operations::Registry& registry) {
    registry.add({.id = u"run list"_s,
                  .title = Text::tr("List unfinished replays and imports"),
                  .description = Text::tr("These are the runs of this computer that were stopped, interrupted or have "
                                          "failed, on any cluster."),
                  .needs = {},
                  .examples = {{}},
                  .query = listRuns,
                  .forAssistants = false});
    registry.add(
        {.id = u"run continue"_s,
         .title = Text::tr("Continue an unfinished replay or import"),
         .description = Text::tr("Name the cluster that it sends to. It keeps the options that it began with."),
         .parameters = {{.name = u"id"_s,
                         .help = Text::tr("An ID that 'samsa run list' shows."),
                         .positional = true,
                         .required = true},
                        {.name = u"rate"_s,
                         .type = operations::Parameter::Type::Integer,
                         .help = Text::tr("Another limit of messages per second, or 0 for none.")}},
         .examples = {{u"ticket-4711"_s}},
         .change = continueRun,
         .forAssistants = false});
}

} // namespace models::replay
