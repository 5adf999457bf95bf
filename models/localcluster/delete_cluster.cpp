#include "models/localcluster/delete_cluster.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/localcluster/engine_types.h"
#include "models/localcluster/local_control.h"
#include "models/localcluster/reset_rule.h"
#include "models/localcluster/text.h"
#include "models/operations/operation.h"
#include "models/wire/admin_client.h"

namespace models::localcluster {

using namespace Qt::StringLiterals;

namespace {

struct Contents {
    int topics = 0;
    qint64 messages = 0; ///< At most this many, because compaction and transactions leave gaps in the offsets.
};

Result<Contents> contentsOf(operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    Contents contents;
    QList<client::OffsetQuery> queries;
    for (const auto& topic : metadata.topics) {
        if (topic.internal)
            continue;
        ++contents.topics;
        for (const auto& partition : topic.partitions)
            queries.append(client::OffsetQuery{{topic.name, partition.partition}});
    }
    if (queries.isEmpty())
        return contents;
    auto* admin = TRY(context.backend<wire::AdminClient>());
    // The starts are read first, so that the difference is an upper bound.
    for (const auto at : {client::OffsetAt::Earliest, client::OffsetAt::Latest}) {
        for (auto& query : queries)
            query.at = at;
        const auto offsets = TRY(admin->offsets(queries));
        for (const auto& offset : offsets) {
            if (offset.error)
                return std::unexpected(*offset.error);
            contents.messages += at == client::OffsetAt::Latest ? offset.offset : -offset.offset;
        }
    }
    return contents;
}

void addLosses(operations::Plan& plan, operations::Context& context, const LocalCluster& now) {
    // A cluster with a broker down could keep the plan waiting, and its counts would be incomplete.
    const auto contents = now.serving() ? contentsOf(context) : fail(ErrorCode::Unreachable, now.name, {});
    if (contents) {
        plan.losses.append(
            Text::tr("%n topic(s) will be permanently deleted (messages: up to %1).", nullptr, contents->topics)
                .arg(format::count(contents->messages)));
        // Only emptiness is assumed: a cluster must be deletable while a program keeps writing to it.
        if (contents->messages == 0)
            plan.assumptions.append(changes::assumeMessageCount(now.name, 0));
    } else {
        plan.losses.append(Text::tr("All its topics and messages will be permanently deleted."));
    }
    plan.losses.append(Text::tr("Its consumer groups, schemas and quotas will be deleted, too, as will the users, ACLs "
                                "and settings that were added while it was running."));
}

bool resetKeepsSnapshot(const operations::Context& context, const QString& cluster) {
    const auto rule = context.backend<ResetRule>();
    return rule && (*rule)->mayKeepContent(context) && door::canUndoReset(cluster.toStdString());
}

QString undoOfReset() {
    return Text::tr("To undo it, rewind the cluster to the snapshot %1.").arg(QLatin1String(door::kBeforeResetTag));
}

} // namespace

operations::ChangeType DeleteCluster::type() {
    return {.kinds = {{u"DeleteCluster"_s, Text::tr("Delete cluster")}, {u"ResetCluster"_s, Text::tr("Reset cluster")}},
            .needs = {.localCluster = true}};
}

QString DeleteCluster::auditKind() const {
    return dataOnly ? u"ResetCluster"_s : u"DeleteCluster"_s;
}

Result<DeleteCluster> DeleteCluster::fromJson(const QJsonObject& json) {
    DeleteCluster read{json[u"cluster"].toString(), json[u"kind"].toString() == u"ResetCluster"};
    if (read.cluster.isEmpty())
        return fail(ErrorCode::Corrupt, read.auditKind(), Text::tr("the stored change is incomplete"));
    return read;
}

QJsonObject DeleteCluster::toJson() const {
    return {{u"kind"_s, auditKind()}, {u"cluster"_s, cluster}};
}

QList<QStringList> DeleteCluster::commands() const {
    return {dataOnly ? QStringList{u"cluster"_s, u"reset"_s, cluster}
                     : QStringList{u"cluster"_s, u"down"_s, cluster, u"--delete"_s}};
}

Result<operations::Plan> DeleteCluster::plan(operations::Context& context) const {
    auto* control = TRY(context.backend<LocalControl>());
    const auto now = TRY(control->status(cluster));
    operations::Plan plan;
    plan.title = (dataOnly ? Text::tr("Delete the data of %1") : Text::tr("Delete the cluster %1")).arg(cluster);
    plan.doneText = (dataOnly ? Text::tr("Deleted the data of %1") : Text::tr("Deleted the cluster %1")).arg(cluster);
    const bool isKept = dataOnly && resetKeepsSnapshot(context, cluster);
    plan.headline = (isKept     ? Text::tr("%1 will be emptied, and its data kept as a snapshot.")
                     : dataOnly ? Text::tr("All data of %1 will be permanently deleted.")
                                : Text::tr("The cluster %1 and all its data will be permanently deleted."))
                        .arg(cluster);
    plan.action = Text::tr("Delete");
    plan.target = plan.subject = cluster;
    plan.safety = operations::Safety::Destructive;
    plan.hasSteps = true;
    plan.undoText = isKept ? undoOfReset() : Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint({isKept ? u"kept"_s : u"lost"_s});
    plan.lines.append({dataOnly ? Text::tr("data") : Text::tr("cluster"), now.dataDirectory, {}});
    plan.assumptions.append({u"cluster-id:"_s + cluster, now.clusterId,
                             Text::tr("Nobody has deleted the data of %1 since this plan was made.").arg(cluster),
                             Text::tr("%1 was deleted or reset, and holds other data now").arg(cluster)});

    if (!isKept)
        addLosses(plan, context, now);
    if (dataOnly)
        plan.consequences.append(now.secure
                                     ? Text::tr("It keeps its name, its ports, the settings that it starts with, its "
                                                "certificates and the users that it was created with.")
                                     : Text::tr("It keeps its name, its ports and the settings that it starts with."));
    if (const auto programs = now.up ? now.connectedPrograms() : QStringList(); !programs.isEmpty())
        plan.warnings.append(Text::tr("Connected now: %1.").arg(programs.join(u", "_s)));
    return plan;
}

Result<QString> DeleteCluster::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* control = TRY(context.backend<LocalControl>());
    if (!dataOnly) {
        TRY(control->remove(approved, cluster));
        return QString();
    }
    return TRY(control->reset(approved, cluster, resetKeepsSnapshot(context, cluster))) ? undoOfReset() : QString();
}

Result<operations::Verified> DeleteCluster::verify(const operations::Plan& plan, operations::Context& context) const {
    auto* control = TRY(context.backend<LocalControl>());
    const auto now = control->status(cluster);
    if (!now && (dataOnly || now.error().code != ErrorCode::NotFound))
        return std::unexpected(now.error());
    if (!now)
        return operations::Verified{Text::tr("%1 is gone").arg(cluster), true};
    // Deleting the data gives the cluster a new ID.
    if (dataOnly && now->clusterId != plan.assumptions.value(0).value)
        return operations::Verified{Text::tr("%1 is empty").arg(cluster), true};
    return operations::Verified{Text::tr("%1 still has its data").arg(cluster), false};
}

void declareDeleteCluster(operations::Registry& registry) {
    registry.addChange<DeleteCluster>();
}

} // namespace models::localcluster
