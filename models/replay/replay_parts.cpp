// Carries out a plan: it readies the target, and then runs one replay for each topic.

#include "models/replay/forget_run.h"
#include "models/replay/message_selection.h"
#include "models/replay/plan_memory.h"
#include "models/replay/replay_run.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"

#include <QElapsedTimer>

namespace models::replay {
namespace {

/// Finds the messages that the plan did not count, and creates what the target lacks.
Result<void> getReady(const client::ApprovedPlan& approved, Prepared& part, ReplayStore& store, ReplayControl& control,
                      QStringList& notes) {
    Order& order = part.order;
    if (order.needsSelection) {
        const auto selection = TRY(selectMessages(order, control));
        order.ranges = selection.ranges;
        order.needsSelection = false;
        order.decided.undecoded = selection.undecoded;
        notes += selection.warnings;
    }
    if (!order.replaces.isEmpty())
        TRY(removeReplaced(approved, order, store));
    if (!part.schemas.used.isEmpty()) {
        const auto copied =
            TRY(SchemaCopier(order, &approved).copy(part.schemas.used, part.schemas.withEarlierVersions));
        order.decided.newSubjects = copied.newSubjects;
        for (const auto& each : std::as_const(part.schemas.used))
            order.decided.schemaIds.append(each.storedText());
        order.decided.schemaIds.removeDuplicates();
        notes += copied.warnings;
    }
    return part.newTopic ? createTargetTopic(approved, part, control) : Result<void>();
}

/// Stores the parts that are new before any of them runs, so that an interruption forgets no topic.
Result<void> storeTogether(QList<Prepared>& parts, ReplayStore& store) {
    QList<std::pair<Order, bool>> added;
    for (const auto& part : std::as_const(parts))
        if (!part.earlier)
            added.append({part.order, part.transactional});
    TRY(store.addStopped(added));
    for (auto& part : parts)
        if (!part.earlier)
            part.earlier = TRY(store.find(part.order.id));
    return {};
}

void addTally(Tally& sum, const Tally& more) {
    sum.sent += more.sent;
    sum.bytes += more.bytes;
    sum.repeatedMax += more.repeatedMax;
}

} // namespace

ReplayContext::ReplayContext(std::shared_ptr<store::Database> database)
    : store(std::move(database))
    , memory(std::make_shared<PlanMemory>()) {}

Result<Report> run(const client::ApprovedPlan& approved, operations::Context& context, QList<Prepared> parts,
                   ReplayStore& store, ReplayControl& control) {
    QElapsedTimer elapsed;
    elapsed.start();
    Report total;
    total.replayId = parts.first().order.id;
    total.finished = total.transactional = total.isConfirmed = true;
    control.setRate(parts.first().order.messagesPerSecond);
    for (auto& part : parts)
        if (!part.done())
            TRY(getReady(approved, part, store, control, total.notes));
    const bool several = parts.size() > 1;
    if (several)
        TRY(storeTogether(parts, store));

    Progress others;
    for (const auto& part : std::as_const(parts))
        others.offsetsTotal += part.order.offsetCount();
    QStringList ids;
    for (auto& part : parts) {
        ids << part.order.id;
        total.transactional = total.transactional && part.transactional;
        const bool isFinished =
            part.done() || (several && part.earlier->state == ReplayState::Stopped && part.offsetsLeft() == 0);
        if (several && (isFinished || control.stopping())) {
            total.finished = total.finished && isFinished;
            total.isConfirmed = false; // This run has not looked at that topic.
            total.leftOut += part.leftOut();
            addTally(total.tally, part.earlier->tally);
        } else {
            part.order.messagesPerSecond = control.rate();
            const auto report = TRY(runTopic(approved, context, part, store, control, others));
            total.finished = total.finished && report.finished;
            total.isConfirmed = total.isConfirmed && report.isConfirmed;
            total.mayRepeatOthers = total.mayRepeatOthers || report.mayRepeatOthers;
            total.sentNow += report.sentNow;
            total.result = report.result;
            total.notes += report.notes;
            total.leftOut += report.leftOut;
            total.arrivals.insert(report.arrivals);
            addTally(total.tally, report.tally);
            if (!part.order.decided.openEnds.isEmpty()) // The run may have extended the ranges.
                if (const auto stored = TRY(store.find(part.order.id)))
                    part.order.ranges = stored->ranges;
        }
        total.ranges.insert(part.order.sourceTopic, part.order.ranges);
        others.tally = total.tally;
        others.offsetsDone += part.order.offsetCount();
    }
    // Until now a finished topic counted as stopped, so that the same request would not send it again.
    if (total.finished && !parts.first().order.decided.group.isEmpty())
        TRY(store.setDone(ids));
    if (!total.transactional && total.tally.repeatedMax > 0)
        total.notes.append(
            Text::tr("Some messages may be out of order, because sending was interrupted or ran without idempotence."));
    qint64 placed = 0;
    for (const auto& arrival : std::as_const(total.arrivals))
        placed += arrival.count;
    if (placed != total.tally.sent && parts.first().order.canBeReadAgain())
        total.arrivals.clear();
    total.notes.removeDuplicates();
    total.elapsedMs = elapsed.elapsed();
    return total;
}

} // namespace models::replay
