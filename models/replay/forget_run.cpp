#include "models/replay/forget_run.h"

#include "models/changes/cluster_reads.h"
#include "models/operations/operation.h"
#include "models/replay/replay_history.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

/// Otherwise it would hold consumers up until it times out, which is also all that a failure here costs.
void abortOpenTransaction(const client::ApprovedPlan& approved, wire::AdminClient& cluster, const QString& id) {
    const auto metadata = cluster.metadata();
    if (!metadata)
        return;
    const auto open = cluster.maintenance().transactions(metadata->brokers, {});
    for (const auto& transaction : open.items)
        if (transaction.id == groupOf(id))
            (void)cluster.maintenance().fenceProducer(approved, transaction);
}

Result<void> removeFromTarget(const client::ApprovedPlan& approved, wire::AdminClient& cluster,
                              const StoredReplay& replay) {
    if (!replay.transactional)
        return {};
    if (replay.state == ReplayState::Running || replay.state == ReplayState::Failed)
        abortOpenTransaction(approved, cluster, replay.id);
    const auto deleted = cluster.deleteGroup(approved, groupOf(replay.id));
    return deleted || deleted.error().code == ErrorCode::NotFound ? Result<void>() : deleted;
}

} // namespace

Result<QList<StoredReplay>> unfinishedRun(ReplayStore& store, const QString& id) {
    auto all = TRY(interrupted(store));
    const auto named = std::ranges::find(all, id, &StoredReplay::id);
    if (named == all.end())
        return fail(ErrorCode::NotFound, id,
                    isWorkedAt(store, id) ? Text::tr("another process is running it")
                                          : Text::tr("there is no such unfinished run"));
    all.removeIf([copy = copyOf(*named)](const StoredReplay& each) { return copyOf(each) != copy; });
    std::ranges::reverse(all);
    return all;
}

Result<bool> isTargetOf(const StoredReplay& replay, operations::Context& context) {
    if (replay.targetServers == context.cluster().config.bootstrapServers)
        return true;
    const auto metadata = TRY(changes::metadataOf(context));
    const auto* topic = topicIn(metadata, replay.targetTopic);
    const QString topicId = fromStored(replay.options).value_or(StoredOptions()).decided.targetTopicId;
    return topic != nullptr && !topicId.isEmpty() && topic->topicId == topicId;
}

Result<std::shared_ptr<store::Database>> databaseOf(const operations::Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    return std::shared_ptr<store::Database>(std::make_shared<operations::Context>(context), database);
}

Result<void> removeReplaced(const client::ApprovedPlan& approved, const Order& order, ReplayStore& store) {
    const auto replaced = TRY(store.find(order.replaces));
    if (!replaced)
        return {};
    if (isWorkedAt(store, replaced->id))
        return fail(ErrorCode::Busy, Text::tr("replay %1").arg(replaced->id),
                    Text::tr("another process is running it"));
    wire::AdminClient cluster(order.target);
    if (replaced->id != order.id) {
        (void)removeFromTarget(approved, cluster, *replaced); // A group that stays behind disturbs nobody.
        return forget(store, replaced->id);
    }
    // After a clean restart, a position under this name is valid: another computer may have started over already.
    if (order.restart == Order::Restart::MayRepeat)
        TRY(removeFromTarget(approved, cluster, *replaced));
    return store.remove(replaced->id);
}

operations::ChangeType ForgetRun::type() {
    return {{{u"ForgetRun"_s, Text::tr("Forget an unfinished run")}}, {.kafka = true}};
}

QJsonObject ForgetRun::toJson() const {
    return {{u"kind"_s, u"ForgetRun"_s}, {u"id"_s, id}};
}

Result<ForgetRun> ForgetRun::fromJson(const QJsonObject& json) {
    return ForgetRun{json[u"id"].toString()};
}

QList<QStringList> ForgetRun::commands() const {
    return {{u"run"_s, u"forget"_s, id}};
}

Result<operations::Plan> ForgetRun::plan(operations::Context& context) const {
    ReplayStore store(TRY(databaseOf(context)));
    const auto parts = TRY(unfinishedRun(store, id));
    operations::Plan plan;
    plan.title = Text::tr("Forget run %1").arg(id);
    plan.action = Text::tr("Forget");
    plan.doneText = Text::tr("Forgot run %1").arg(id);
    plan.target = id;
    plan.headline = Text::tr("The rest of %1 will not be sent. What has arrived stays.").arg(id);
    plan.undoText = Text::tr("Cannot be undone: a new run would start from the beginning.");
    QStringList facts;
    for (const auto& part : parts) {
        facts << part.id << QString::number(part.updatedMs);
        plan.lines.append({Text::tr("arrived in %1").arg(part.targetTopic), {}, topics::messagesText(part.tally.sent)});
        if (QFile::exists(store.inputPath(part.id)))
            plan.losses << Text::tr("The input that Samsa has kept for it will be deleted.");
        if (!part.transactional)
            continue;
        if (TRY(isTargetOf(part, context)))
            plan.consequences
                << Text::tr("The group %1, which holds its position, will be deleted.").arg(groupOf(part.id));
        else
            plan.warnings << Text::tr("It sent to another cluster (%1), where the group %2 stays until it expires.")
                                 .arg(part.targetServers, groupOf(part.id));
    }
    plan.expectation = operations::fingerprint(facts);
    return plan;
}

Result<QString> ForgetRun::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    ReplayStore store(TRY(databaseOf(context)));
    auto* cluster = TRY(context.backend<wire::AdminClient>());
    const auto parts = TRY(unfinishedRun(store, id));
    for (const auto& part : parts) {
        const bool isTarget = TRY(isTargetOf(part, context));
        TRY(forget(store, part.id));
        if (const auto removed = isTarget ? removeFromTarget(approved, *cluster, part) : Result<void>(); !removed)
            context.noteLeftOut(Text::tr("The group %1 could not be deleted (%2), so it stays until it expires.")
                                    .arg(groupOf(part.id), removed.error().why));
    }
    return QString();
}

Result<operations::Verified> ForgetRun::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(ReplayStore(TRY(databaseOf(context))).find(id));
    return operations::Verified{{}, !stored || stored->state == ReplayState::Done};
}

void declareForgetRun(operations::Registry& registry) {
    registry.addChange<ForgetRun>();
    registry.add(
        {.id = u"run forget"_s,
         .title = Text::tr("Forget an unfinished replay or import"),
         .description = Text::tr("What has arrived stays. Name the cluster that it sent to, so that Samsa can delete "
                                 "the group that holds its position."),
         .parameters = {{.name = u"id"_s,
                         .help = Text::tr("An ID that 'samsa run list' shows."),
                         .positional = true,
                         .required = true}},
         .examples = {{u"ticket-4711"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             return ForgetRun{arguments.text(u"id"_s)};
         }});
}

} // namespace models::replay
