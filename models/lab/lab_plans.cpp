#include "models/lab/lab_plans.h"

#include "embedded-broker/faults/rule.h"
#include "models/base/format.h"
#include "models/lab/engine_sentences.h"
#include "models/lab/lab_access.h"
#include "models/lab/lab_text.h"
#include "models/localcluster/broker_action.h"
#include "models/localcluster/reset_rule.h"

#include <QJsonArray>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

using operations::Plan;
using operations::Safety;

Result<qint64> wholeNumberOf(const QString& word, const QString& what) {
    bool isNumber = false;
    const qint64 number = word.toLongLong(&isNumber);
    if (!isNumber || number < 0)
        return fail(ErrorCode::Invalid, what, LabText::tr("'%1' is not a whole number").arg(word));
    return number;
}

/// The brokers that a fault stops, for a moment or until it is healed.
QList<int> brokersStoppedBy(const QJsonObject& fault) {
    QList<int> brokers;
    if (QStringList{u"kill"_s, u"pause"_s, u"restart"_s}.contains(fault[u"verb"].toString()))
        for (const QJsonValue id : fault[u"brokers"].toArray())
            brokers.append(id.toInt());
    return brokers;
}

Result<Plan> planFault(const LabAction& action, const LabCall& call, const operations::Context& context) {
    const auto fault = TRY(callLab(action.cluster, u"check-fault"_s, call.arguments));
    Plan plan;
    plan.title = translated(Phrase::Fault, fault[u"title"].toString());
    plan.action = LabText::tr("Add fault");
    plan.doneText = fault[u"lasting"].toBool() ? LabText::tr("Added a fault") : LabText::tr("Caused a fault");
    plan.headline = LabText::tr("The cluster will get this fault: %1.").arg(plan.title);
    plan.target = action.words.join(u' ');
    plan.lines.append(
        {LabText::tr("fault"), {}, plan.title, translated(Phrase::Conditions, fault[u"detail"].toString())});
    plan.undoText = fault[u"lasting"].toBool() ? LabText::tr("Heal the fault to end it.")
                                               : LabText::tr("To go back, rewind to a snapshot.");
    if (fault[u"destroys"].toBool()) {
        plan.safety = Safety::Disruptive;
        plan.losses.append(LabText::tr("Messages that only the leader has are lost."));
    }
    if (const auto stopped = brokersStoppedBy(fault); !stopped.isEmpty() && !action.isPreviewed) {
        localcluster::previewStop(action.cluster, stopped, context, plan);
        LabAction previewed = action;
        previewed.isPreviewed = true;
        plan.change = previewed;
    }
    return plan;
}

Result<Plan> planHeal(const LabAction& action, const LabCall& call) {
    const auto state = TRY(callLab(action.cluster, u"faults"_s));
    const QJsonValue id = call.arguments[u"id"];
    Plan plan;
    QStringList known;
    for (const QJsonValue fault : state[u"faults"].toArray()) {
        known.append(QString::number(fault[u"id"].toInteger()));
        if (id.isUndefined() || fault[u"id"] == id)
            plan.lines.append(
                {LabText::tr("fault %1").arg(known.last()), translated(Phrase::Fault, fault[u"title"].toString()), {}});
    }
    if (plan.lines.isEmpty() && !id.isUndefined())
        return fail(ErrorCode::NotFound, LabText::tr("fault %1").arg(id.toInteger()),
                    known.isEmpty() ? LabText::tr("the cluster has no faults")
                                    : LabText::tr("there is no such fault; choose one of %1").arg(known.join(u", ")));
    if (id.isUndefined() && state[u"script"].isObject())
        plan.consequences.append(LabText::tr("The running script stops."));
    else if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, action.cluster, LabText::tr("the cluster has no faults"));
    plan.title = id.isUndefined() ? LabText::tr("Heal all faults") : LabText::tr("Heal fault %1").arg(id.toInteger());
    plan.action = LabText::tr("Heal");
    plan.headline =
        id.isUndefined() ? LabText::tr("All faults will end.") : LabText::tr("Fault %1 will end.").arg(id.toInteger());
    plan.doneText =
        id.isUndefined() ? LabText::tr("Healed all faults") : LabText::tr("Healed fault %1").arg(id.toInteger());
    plan.undoText = LabText::tr("Add the fault again to bring it back.");
    return plan;
}

Result<Plan> planLikeKafka(const LabAction& action, const LabCall& call) {
    const bool on = call.arguments[u"on"].toBool();
    if (TRY(callLab(action.cluster, u"faults"_s))[u"likeKafka"].toBool() == on)
        return fail(ErrorCode::NothingToDo, action.cluster,
                    on ? LabText::tr("the cluster already fails like Apache Kafka")
                       : LabText::tr("the cluster already recovers quickly"));
    const QString slow = LabText::tr("like Apache Kafka");
    const QString quick = LabText::tr("quick");
    Plan plan;
    plan.title = plan.action = on ? LabText::tr("Fail like Apache Kafka") : LabText::tr("Recover quickly");
    plan.headline = on ? LabText::tr("The cluster will take as long as Apache Kafka to recover from a failure.")
                       : LabText::tr("The cluster will recover quickly from a failure.");
    plan.doneText =
        on ? LabText::tr("The cluster now fails like Apache Kafka") : LabText::tr("The cluster now recovers quickly");
    plan.lines.append({LabText::tr("recovery"), on ? quick : slow, on ? slow : quick});
    plan.undo = LabAction{action.kind, action.cluster, {on ? u"off"_s : u"on"_s}};
    plan.undoText = LabText::tr("Switch it back.");
    return plan;
}

Result<Plan> planChaos(const LabAction& action, const LabCall& call) {
    const bool isScript = !action.script.isEmpty();
    const auto checked = TRY(callLab(action.cluster, isScript ? u"check-script"_s : u"faults"_s, call.arguments));
    Plan plan;
    plan.title = plan.action = isScript ? LabText::tr("Run a fault script") : LabText::tr("Run chaos");
    plan.doneText = isScript ? LabText::tr("Started the script") : LabText::tr("Started chaos");
    plan.headline = isScript ? LabText::tr("The script will cause faults in the cluster.")
                             : LabText::tr("Random faults will disturb the cluster.");
    for (const QJsonValue step : checked[u"lines"].toArray())
        plan.lines.append(
            {LabText::tr("step %1").arg(plan.lines.size() + 1), {}, translated(Phrase::Step, step.toString())});
    if (!isScript)
        plan.consequences.append(LabText::tr("Faults that a correct application survives follow each other."));
    plan.undoText = LabText::tr("Heal all faults to stop it.");
    if (action.script.contains(u"lose-unreplicated")) {
        plan.safety = Safety::Disruptive;
        plan.losses.append(LabText::tr("Messages that only a leader has may be lost."));
    }
    return plan;
}

QString snapshotText(const QJsonValue& snapshot) {
    return LabText::tr("%1, taken %2")
        .arg(format::bytes(snapshot[u"bytes"].toInteger()), format::dayAndClock(snapshot[u"atMs"].toInteger()));
}

/// The plan is about this snapshot, and not about a later one with the same tag.
operations::Assumption sameSnapshot(const QJsonValue& snapshot) {
    const QString tag = snapshot[u"tag"].toString();
    return {u"snapshot:"_s + tag, QString::number(snapshot[u"atMs"].toInteger()),
            LabText::tr("The snapshot %1 is not replaced meanwhile.").arg(tag),
            LabText::tr("the snapshot %1 was replaced").arg(tag)};
}

Result<Plan> planSnapshot(const LabAction& action) {
    const QString tag = action.words.value(0);
    QJsonValue existing;
    QStringList tags;
    for (const QJsonValue snapshot : TRY(callLab(action.cluster, u"snapshots"_s))[u"snapshots"].toArray()) {
        tags.append(snapshot[u"tag"].toString());
        if (tags.last() == tag)
            existing = snapshot;
    }
    const QString what = LabText::tr("snapshot %1").arg(tag);
    Plan plan;
    plan.subject = plan.target = tag;
    if (action.kind == LabAction::Kind::Snapshot) {
        if (existing.isObject())
            return fail(ErrorCode::AlreadyExists, what, LabText::tr("it exists; delete it, or choose another tag"));
        TRY(callLab(action.cluster, u"snapshot"_s, {{u"tag"_s, tag}, {u"dryRun"_s, true}}));
        plan.title = LabText::tr("Take the snapshot %1").arg(tag);
        plan.action = LabText::tr("Take snapshot");
        plan.doneText = LabText::tr("Took the snapshot %1").arg(tag);
        plan.headline = LabText::tr("The cluster will be saved as the snapshot %1.").arg(tag);
        plan.lines.append({what, {}, LabText::tr("the cluster as it is now")});
        plan.consequences.append(LabText::tr("The brokers pause while their files are copied."));
        plan.undo = LabAction{LabAction::Kind::DeleteSnapshot, action.cluster, {tag}};
        plan.undoText = LabText::tr("Delete the snapshot.");
        return plan;
    }
    if (!existing.isObject())
        return fail(ErrorCode::NotFound, what,
                    tags.isEmpty() ? LabText::tr("the cluster has no snapshots")
                                   : LabText::tr("there is no such snapshot; choose one of %1").arg(tags.join(u", ")));
    plan.title = LabText::tr("Delete the snapshot %1").arg(tag);
    plan.action = LabText::tr("Delete snapshot");
    plan.doneText = LabText::tr("Deleted the snapshot %1").arg(tag);
    plan.headline = LabText::tr("The snapshot %1 will be permanently deleted.").arg(tag);
    plan.lines.append({what, snapshotText(existing), {}});
    plan.assumptions.append(sameSnapshot(existing));
    plan.losses.append(LabText::tr("The cluster can no longer be rewound to it. Forks of it are not affected."));
    plan.safety = Safety::Destructive;
    plan.undoText = LabText::tr("A deleted snapshot cannot be restored.");
    return plan;
}

bool mayKeepContent(operations::Context& context) {
    const auto rule = context.backend<localcluster::ResetRule>();
    return rule && (*rule)->mayKeepContent(context);
}

Result<Plan> planRewindOrFork(const LabAction& action, LabCall call) {
    call.arguments.insert(u"dryRun"_s, true);
    const auto found = TRY(callLab(action.cluster, call.name, call.arguments));
    const QString tag = action.words.value(0);
    Plan plan;
    if (action.kind == LabAction::Kind::Fork) {
        plan.target = action.words.value(1);
        plan.title = LabText::tr("Fork %1@%2 as %3").arg(action.cluster, tag, plan.target);
        plan.action = LabText::tr("Fork");
        plan.doneText = LabText::tr("Started the fork %1").arg(plan.target);
        plan.headline = LabText::tr("The new cluster %1 will start from the snapshot %2.").arg(plan.target, tag);
        plan.lines.append({LabText::tr("cluster %1").arg(plan.target), {}, LabText::tr("a copy of %1").arg(tag)});
        plan.consequences.append(LabText::tr("The fork gets ports of its own, and runs until it is stopped."));
        plan.undoText = LabText::tr("Delete the new cluster to remove it.");
        return plan;
    }
    plan.title = LabText::tr("Rewind %1 to %2").arg(action.cluster, tag);
    plan.action = LabText::tr("Rewind");
    plan.doneText = LabText::tr("Rewound %1 to %2").arg(action.cluster, tag);
    plan.headline = LabText::tr("%1 will go back to the snapshot %2.").arg(action.cluster, tag);
    plan.lines.append({LabText::tr("data"), LabText::tr("as it is now"), snapshotText(found[u"snapshot"])});
    plan.assumptions.append(sameSnapshot(found[u"snapshot"]));
    plan.losses.append(LabText::tr("Messages, offsets, topics, schemas and ACLs from after the snapshot are removed."));
    plan.consequences.append(LabText::tr("The brokers restart, open transactions are aborted and groups rebalance."));
    for (const QJsonValue client : found[u"restart"].toArray())
        plan.warnings.append(LabText::tr("Restart %1 afterwards: %2")
                                 .arg(translated(Phrase::RestartedClient, client[u"client"].toString()),
                                      translated(Phrase::RestartReason, client[u"why"].toString())));
    if (!found[u"unheard"].toArray().isEmpty())
        plan.warnings.append(LabText::tr("The clients of %1 could not be checked. Some of them may need a restart.")
                                 .arg(brokerListText(found[u"unheard"])));
    plan.safety = Safety::Disruptive;
    plan.undoText = found[u"kept"].isString()
                        ? LabText::tr("To undo it, rewind to the snapshot %1.").arg(found[u"kept"].toString())
                        : LabText::tr("To keep the present state, take a snapshot first.");
    return plan;
}

Result<Plan> planSweep(const LabAction& action, const LabCall& call) {
    const qint64 aheadMs = TRY(callLab(action.cluster, u"clock"_s))[u"aheadMs"].toInteger();
    Plan plan;
    plan.safety = Safety::Disruptive;
    plan.undoText = LabText::tr("Only a rewind to an earlier snapshot brings the data back.");
    if (action.kind == LabAction::Kind::Compact) {
        plan.subject = plan.target = action.words.value(0);
        plan.title = LabText::tr("Compact %1 now").arg(plan.target);
        plan.action = LabText::tr("Compact now");
        plan.doneText = LabText::tr("Compacted %1").arg(plan.target);
        plan.headline = LabText::tr("%1 will be compacted now.").arg(plan.target);
        plan.losses.append(LabText::tr("Messages are removed if a later one has the same key."));
        plan.consequences = {LabText::tr("The active segments are closed, and the dirty ratio is ignored."),
                             LabText::tr("min.compaction.lag.ms and delete.retention.ms still apply.")};
        return plan;
    }
    const qint64 ms = call.arguments[u"ms"].toInteger();
    plan.title = LabText::tr("Age the data by %1").arg(format::duration(ms));
    plan.action = LabText::tr("Advance the clock");
    plan.doneText = LabText::tr("Aged the data by %1").arg(format::duration(ms));
    plan.headline = LabText::tr("The cluster will treat its data as %1 older.").arg(format::duration(ms));
    plan.lines.append(
        {LabText::tr("aged by"), aheadMs > 0 ? format::duration(aheadMs) : QString(), format::duration(aheadMs + ms)});
    plan.losses.append(
        LabText::tr("Messages, offsets and transactional IDs that outlive their retention are deleted."));
    plan.consequences.append(LabText::tr("Timestamps do not change, and clients keep real time."));
    return plan;
}

Result<Plan> planOfKind(const LabAction& action, const LabCall& call, const operations::Context& context) {
    using Kind = LabAction::Kind;
    switch (action.kind) {
    case Kind::Fault:
        return planFault(action, call, context);
    case Kind::Heal:
        return planHeal(action, call);
    case Kind::LikeKafka:
        return planLikeKafka(action, call);
    case Kind::Chaos:
        return planChaos(action, call);
    case Kind::Snapshot:
    case Kind::DeleteSnapshot:
        return planSnapshot(action);
    case Kind::Rewind:
    case Kind::Fork:
        return planRewindOrFork(action, call);
    case Kind::Advance:
    case Kind::Compact:
        break;
    }
    return planSweep(action, call);
}

} // namespace

Result<QString> labClusterOf(const operations::Context& context) {
    const auto& cluster = context.cluster();
    if (!cluster.local)
        return fail(ErrorCode::Refused, cluster.name,
                    LabText::tr("the lab works only on local clusters; 'samsa cluster list' shows them"));
    return cluster.name;
}

Result<qint64> millisecondsOf(const QString& duration) {
    const auto parsed = broker::faults::parseDuration(duration.toStdString());
    if (!parsed)
        return fail(ErrorCode::Invalid, {},
                    translated(Phrase::Refusal, QString::fromStdString(parsed.error().message)));
    return broker::toMs(*parsed);
}

Result<LabCall> callOf(const LabAction& action, operations::Context& context) {
    using Kind = LabAction::Kind;
    const QString first = action.words.value(0);
    QJsonObject arguments;
    switch (action.kind) {
    case Kind::Fault:
        return LabCall{u"fault"_s, {{u"words"_s, QJsonArray::fromStringList(action.words)}}};
    case Kind::Heal:
        if (!first.isEmpty())
            arguments.insert(u"id"_s, TRY(wholeNumberOf(first, LabText::tr("the fault's ID"))));
        return LabCall{u"heal"_s, arguments};
    case Kind::LikeKafka:
        return LabCall{u"like-kafka"_s, {{u"on"_s, first == u"on"}}};
    case Kind::Chaos:
        if (!first.isEmpty())
            arguments.insert(u"seed"_s, TRY(wholeNumberOf(first, LabText::tr("the seed"))));
        if (!action.script.isEmpty())
            arguments.insert(u"text"_s, action.script);
        return LabCall{u"script"_s, arguments};
    case Kind::Snapshot:
        return LabCall{u"snapshot"_s, {{u"tag"_s, first}}};
    case Kind::DeleteSnapshot:
        return LabCall{u"delete-snapshot"_s, {{u"tag"_s, first}}};
    case Kind::Rewind:
        return LabCall{u"rewind"_s, {{u"tag"_s, first}, {u"keep"_s, mayKeepContent(context)}}};
    case Kind::Fork:
        return LabCall{u"fork"_s, {{u"tag"_s, first}, {u"name"_s, action.words.value(1)}}};
    case Kind::Advance:
        arguments.insert(u"ms"_s, TRY(millisecondsOf(first)));
        return LabCall{u"advance"_s, arguments};
    case Kind::Compact:
        break;
    }
    return LabCall{u"compact"_s, {{u"topic"_s, first}}};
}

Result<Plan> planLabAction(const LabAction& action, operations::Context& context) {
    const auto call = TRY(callOf(action, context));
    Plan plan = TRY(planOfKind(action, call, context));
    if (plan.target.isEmpty())
        plan.target = action.cluster;
    plan.expectation = operations::fingerprint(QStringList{u"lab"_s, action.cluster, call.name} + action.words);
    return plan;
}

QString brokerListText(const QJsonValue& brokers) {
    QStringList ids;
    for (const QJsonValue id : brokers.toArray())
        ids.append(QString::number(id.toInteger()));
    return (ids.size() == 1 ? LabText::tr("broker %1") : LabText::tr("brokers %1"))
        .arg(QLocale().createSeparatedList(ids));
}

QString outcomeOf(const LabAction& action, const QJsonObject& result) {
    using Kind = LabAction::Kind;
    QStringList parts;
    if (action.kind == Kind::Fault) {
        const QString title = result[u"text"].isString() ? translated(Phrase::Event, result[u"text"].toString())
                                                         : translated(Phrase::Fault, result[u"title"].toString());
        parts.append(result[u"lasting"].toBool()
                         ? LabText::tr("%1 (fault %2)").arg(title, QString::number(result[u"id"].toInteger()))
                         : title);
    } else if (action.kind == Kind::Chaos) {
        parts.append(LabText::tr("seed %1").arg(result[u"seed"].toInteger()));
    } else if (action.kind == Kind::Snapshot) {
        parts.append(format::bytes(result[u"bytes"].toInteger()));
    } else if (action.kind == Kind::Fork) {
        parts.append(result[u"bootstrapServers"].toString());
    } else if (action.kind == Kind::Compact) {
        parts.append(LabText::tr("its replicas went from %1 to %2")
                         .arg(format::bytes(result[u"bytesBefore"].toInteger()),
                              format::bytes(result[u"bytesAfter"].toInteger())));
    }
    if (const auto emptied = result[u"emptied"].toVariant().toStringList(); !emptied.isEmpty())
        parts.append(LabText::tr("these partitions had lost their files, and are empty: %1")
                         .arg(QLocale().createSeparatedList(emptied)));
    QStringList clients;
    for (const QJsonValue client : result[u"restart"].toArray())
        clients.append(translated(Phrase::RestartedClient, client[u"client"].toString()));
    if (!clients.isEmpty())
        parts.append(LabText::tr("restart %1").arg(QLocale().createSeparatedList(clients)));
    if (!result[u"unheard"].toArray().isEmpty()) {
        const QString text = action.kind == Kind::Rewind ? LabText::tr("the clients of %1 could not be checked")
                                                         : LabText::tr("it is not complete on %1");
        parts.append(text.arg(brokerListText(result[u"unheard"])));
    }
    return parts.join(u"; ");
}

} // namespace models::lab
