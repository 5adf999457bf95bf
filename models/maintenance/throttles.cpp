#include "models/maintenance/throttles.h"

#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttle_notes.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <thread>

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

using ChangesByName = QMap<QString, QList<client::ConfigChange>>;

Throttles settingsFrom(const wire::MaintenanceClient::Configs& configs, const QStringList& names,
                       client::ConfigSource source) {
    Throttles all;
    for (const auto& [resource, entries] : configs.asKeyValueRange())
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.source == source && names.contains(entry.name))
                all[resource].insert(entry.name, entry.value.value_or(QString()));
    return all;
}

std::optional<QString> settingIn(const Throttles& throttles, const QString& resource, const QString& name) {
    const auto settings = throttles.value(resource);
    return settings.contains(name) ? std::optional(settings.value(name)) : std::nullopt;
}

/// Adds the moving replicas to their topics' lists, and appends what it added to `own`.
Result<ChangesByName> listReplicas(operations::Context& context, const client::OngoingMoves& moves,
                                   QList<ThrottleSetting>& own) {
    QMap<QString, QMap<QString, QStringList>> wanted;
    for (const auto& [partition, move] : moves.asKeyValueRange())
        for (const int id : move.from + move.to)
            wanted[partition.topic][move.from.contains(id) ? kLeaderReplicas : kFollowerReplicas].append(
                u"%1:%2"_s.arg(partition.partition).arg(id));
    // Other partitions of these topics may be throttled already, and must stay so.
    const auto present = TRY(topicThrottles(context, wanted.keys()));
    ChangesByName changes;
    for (const auto& [topic, settings] : std::as_const(wanted).asKeyValueRange())
        for (const auto& [name, replicas] : settings.asKeyValueRange()) {
            auto all = present.value(topic).value(name).split(u',', Qt::SkipEmptyParts);
            all.removeDuplicates();
            const auto listed = all.size();
            all += replicas;
            all.removeDuplicates();
            if (all.contains(u"*") || all.size() == listed)
                continue;
            changes[topic].append({client::ConfigChange::Op::Set, name, all.join(u',')});
            own.append({{client::ResourceKind::Topic, topic}, name, all.mid(listed).join(u','), {}});
        }
    return changes;
}

/// Brokers learn of a setting a moment after the controller has accepted it. A move that starts before that is not
/// throttled at first, and a cleanup would find nothing to remove.
void awaitThrottle(operations::Context& context, const QList<ThrottleSetting>& own) {
    for (const int pauseMs : {0, 20, 80, 300, 1000}) {
        std::this_thread::sleep_for(std::chrono::milliseconds(pauseMs));
        const auto found = leftoverOf(context, own);
        if (!found || found->present.size() == found->checked.size())
            return;
    }
}

} // namespace

Result<BrokerThrottles> brokerThrottles(operations::Context& context, const QList<client::Node>& brokers) {
    const QStringList names{kLeaderThrottle, kFollowerThrottle};
    auto* cluster = TRY(maintenanceOf(context));
    const auto configs = cluster->brokerConfigs(brokers, names);
    for (const auto& [id, entries] : configs.asKeyValueRange())
        if (!entries)
            return fail(entries.error().code, Text::tr("read the throttle of broker %1").arg(id),
                        Text::tr("broker %1 did not report its throttle (%2)").arg(id, entries.error().why),
                        entries.error().kafkaCode);
    return BrokerThrottles{settingsFrom(configs, names, client::ConfigSource::DynamicBroker),
                           settingsFrom(configs, names, client::ConfigSource::DynamicDefaultBroker)};
}

Result<Throttles> topicThrottles(operations::Context& context, const QStringList& topics) {
    const QStringList names{kLeaderReplicas, kFollowerReplicas};
    auto* cluster = TRY(maintenanceOf(context));
    return settingsFrom(TRY(cluster->topicConfigs(topics, names)), names, client::ConfigSource::Topic);
}

QList<client::Node> brokersOf(const client::OngoingMoves& moves, const client::ClusterMetadata& metadata) {
    QSet<int> ids;
    for (const auto& move : moves)
        for (const int id : move.from + move.to)
            ids.insert(id);
    auto brokers = metadata.brokers;
    brokers.removeIf([&ids](const client::Node& node) { return !ids.contains(node.id); });
    return brokers;
}

QString rateText(const std::optional<QString>& rate) {
    if (!rate)
        return Text::tr("no throttle");
    return rate->isEmpty() ? Text::tr("throttled") : format::byteRate(rate->toDouble());
}

Result<QList<RateDecision>> decideRates(operations::Context& context, const ThrottleRequest& request) {
    const auto brokers = brokersOf(request.moves, TRY(changes::metadataOf(context)));
    const auto rates = TRY(brokerThrottles(context, brokers));
    const auto notes = TRY(throttleNotesOf(context));
    QList<RateDecision> decisions;
    for (const auto& node : brokers)
        for (const auto& name : {kLeaderThrottle, kFollowerThrottle}) {
            const client::ConfigResource resource{client::ResourceKind::Broker, QString::number(node.id)};
            const auto set = settingIn(rates.set, resource.name, name);
            const auto inherited = settingIn(rates.inherited, resource.name, name);
            RateDecision decision{node.id, name, set, set ? set : inherited, set ? set : inherited, {}};
            const auto note = std::ranges::find_if(notes.own, [&](const ThrottleSetting& each) {
                return each.resource == resource && each.name == name && set && (set->isEmpty() || *set == each.ours);
            });
            if (note != notes.own.end()) {
                decision.present = note->ours;
                decision.theirs = note->before.isEmpty() ? inherited : std::optional(note->before);
            }
            // Without other moves, a rate of Samsa's is only a leftover.
            const auto limit = request.othersMoving || notes.held ? decision.present : decision.theirs;
            decision.kept =
                !request.replace && limit && (limit->isEmpty() || limit->toLongLong() < request.bytesPerSecond);
            decision.after = decision.kept ? *limit : QString::number(request.bytesPerSecond);
            decisions.append(decision);
        }
    return decisions;
}

Result<void> throttleAndStart(const client::ApprovedPlan& approved, operations::Context& context,
                              const ThrottleRequest& request, const std::function<Result<void>()>& start) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    auto* database = TRY(context.backend<store::Database>());
    QList<ThrottleSetting> own;
    const auto lists = TRY(listReplicas(context, request.moves, own));
    ChangesByName rates;
    const auto decisions = TRY(decideRates(context, request));
    for (const auto& each : decisions) {
        const bool isOurs = each.present != each.theirs;
        if (each.after.isEmpty() || (each.after == each.present && !isOurs))
            continue;
        const QString id = QString::number(each.broker);
        rates[id].append({client::ConfigChange::Op::Set, each.name, each.after});
        // Somebody else's unrevealed rate could not be restored, so that broker is left for the user to clean up.
        if (!each.set || !each.present->isEmpty())
            own.append(
                {{client::ResourceKind::Broker, id}, each.name, each.after, each.set ? *each.present : QString()});
    }
    const QString key = context.cluster().key;
    TRY(holdThrottleNotes(*database, key, own).result());
    const auto release = qScopeGuard([&] { releaseThrottleNotes(*database, key, own).waitForFinished(); });
    // The rates come first, because they are what the Brokers page notices if the rest fails.
    for (const auto& [id, changes] : std::as_const(rates).asKeyValueRange())
        TRY(asStep(id == rates.firstKey(), admin->alterConfigs(approved, {client::ResourceKind::Broker, id}, changes)));
    TRY(asSteps(rates.isEmpty(), admin->maintenance().alterTopics(approved, lists)));
    awaitThrottle(context, own);
    return asSteps(false, start());
}

QString cleanupSentence(const operations::Context& context) {
    const QString when = context.cluster().production
                             ? Text::tr("Samsa's window removes the throttle when the moves end, but only while the "
                                        "cluster is unlocked. If it is locked again by then, or the window is closed, "
                                        "the throttle stays until you unlock the cluster in the window.")
                             : Text::tr("Samsa's window removes the throttle when the moves end. If the window is "
                                        "closed or the cluster is locked by then, the throttle stays until the window "
                                        "can change the cluster again.");
    return when + u' ' + Text::tr("You can also remove it yourself (samsa partition throttle --remove).");
}

Result<Leftover> leftoverOf(operations::Context& context, const QList<ThrottleSetting>& own) {
    QSet<QString> brokerIds, topicNames;
    for (const auto& each : own)
        (each.resource.kind == client::ResourceKind::Topic ? topicNames : brokerIds).insert(each.resource.name);
    auto nodes = TRY(changes::metadataOf(context)).brokers;
    nodes.removeIf([&brokerIds](const client::Node& node) { return !brokerIds.contains(QString::number(node.id)); });
    const auto brokers = TRY(brokerThrottles(context, nodes)).set;
    const auto topics = TRY(topicThrottles(context, topicNames.values()));
    Leftover leftover;
    for (const auto& each : own) {
        const bool ofTopic = each.resource.kind == client::ResourceKind::Topic;
        if (!ofTopic && std::ranges::count(nodes, each.resource.name.toInt(), &client::Node::id) == 0)
            continue;
        leftover.checked.append(each);
        const auto now = settingIn(ofTopic ? topics : brokers, each.resource.name, each.name);
        if (!now)
            continue;
        QString after = each.before;
        if (ofTopic) {
            const auto added = each.ours.split(u',');
            const QSet<QString> ours(added.begin(), added.end());
            auto replicas = now->split(u',');
            if (replicas.removeIf([&ours](const QString& replica) { return ours.contains(replica); }) == 0)
                continue;
            after = replicas.join(u',');
        } else if (!now->isEmpty() && (*now != each.ours || *now == after)) { // Older releases hide the rate.
            continue;
        }
        leftover.present.append(each);
        (ofTopic ? leftover.topics : leftover.brokers)[each.resource.name].append(
            {after.isEmpty() ? client::ConfigChange::Op::Reset : client::ConfigChange::Op::Set, each.name, after});
    }
    return leftover;
}

} // namespace models::maintenance
