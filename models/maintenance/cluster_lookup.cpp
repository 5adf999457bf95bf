#include "models/maintenance/cluster_lookup.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

QSet<QString> topicNamesIn(const client::ClusterMetadata& metadata) {
    QSet<QString> names;
    for (const auto& topic : metadata.topics)
        names.insert(topic.name);
    return names;
}

Result<ReplicaLayout> readLayout(operations::Context& context) {
    auto* cluster = TRY(maintenanceOf(context));
    ReplicaLayout layout;
    layout.moves = TRY(cluster->moves());
    layout.metadata = TRY(changes::metadataOf(context));
    layout.directories = cluster->logDirectories(layout.metadata.brokers, std::nullopt);
    layout.metadata.brokers.removeIf([&layout](const client::Node& node) {
        const auto answer = layout.directories.value(node.id);
        return !answer && isSilence(answer.error());
    });
    const auto visible = topicNamesIn(layout.metadata);
    for (const auto& [id, answer] : std::as_const(layout.directories).asKeyValueRange()) {
        if (!answer)
            continue;
        auto& hidden = layout.hidden[id];
        for (const auto& directory : *answer)
            for (const auto& [partition, replica] : directory.replicas.asKeyValueRange())
                if (!replica.future && !visible.contains(partition.topic)) {
                    ++hidden.replicas;
                    hidden.bytes += replica.bytes;
                }
    }
    return layout;
}

} // namespace

Result<wire::MaintenanceClient*> maintenanceOf(operations::Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return &admin->maintenance();
}

bool isListed(const client::ClusterMetadata& metadata, int broker) {
    return std::ranges::count(metadata.brokers, broker, &client::Node::id) > 0;
}

bool isSilence(const Error& error) {
    using enum ErrorCode;
    return error.code == TimedOut || error.code == Unreachable || error.code == TlsFailed ||
           error.code == AuthenticationFailed || error.code == Cancelled;
}

Result<ReplicaLayout> layoutOf(operations::Context& context) {
    return context.once(u"replica-layout"_s, [&context] { return readLayout(context); });
}

Result<void> requireAllReplicasVisible(operations::Context& context, const QString& what, int broker) {
    const auto layout = TRY(layoutOf(context));
    int hidden = 0;
    for (const auto& [id, each] : layout.hidden.asKeyValueRange())
        hidden += broker < 0 || id == broker ? each.replicas : 0;
    const bool compared = broker >= 0 ? layout.hidden.contains(broker)
                                      : !layout.hidden.isEmpty() && layout.hidden.size() == layout.directories.size();
    if (compared && hidden == 0)
        return {};
    // A topic that was just deleted is also missing from the metadata, and a broker that is down shows nothing.
    const Certainty visibility = changes::topicVisibility(context);
    if (visibility.isExact())
        return {};
    const QString finding =
        hidden == 0 ? Text::tr("some replicas may be hidden because %1").arg(visibility.reason)
        : broker < 0
            ? Text::tr("the log directories hold %Ln replica(s) of topics that this login cannot see", nullptr, hidden)
            : Text::tr("broker %1 holds %Ln replica(s) of topics that this login cannot see", nullptr, hidden)
                  .arg(broker);
    return fail(ErrorCode::NotAuthorized, what,
                Text::tr("%1; use a login that may describe all topics, or name the topics to move").arg(finding));
}

void warnOfHiddenTopics(operations::Context& context, operations::Plan& plan) {
    if (const Certainty visibility = changes::topicVisibility(context); !visibility.isExact())
        plan.warnings.append(Text::tr("This plan may leave out some topics because %1.").arg(visibility.reason));
}

Result<void> requireTopics(const client::ClusterMetadata& metadata, const QStringList& topics, const QString& what) {
    const auto visible = topicNamesIn(metadata);
    for (const auto& topic : topics)
        if (!visible.contains(topic))
            return fail(ErrorCode::NotFound, what,
                        Text::tr("there is no topic %1, or this login cannot see it").arg(topic));
    return {};
}

void assumeTopicsOf(const QList<client::TopicPartition>& partitions, const client::ClusterMetadata& metadata,
                    operations::Plan& plan) {
    QSet<QString> names;
    for (const auto& partition : partitions)
        names.insert(partition.topic);
    for (const auto& topic : metadata.topics)
        if (names.contains(topic.name))
            plan.assumptions.append(changes::assumeSameTopic(topic));
    if (names.size() == 1)
        plan.subject = partitions.first().topic;
}

} // namespace models::maintenance
