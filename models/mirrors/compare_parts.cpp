#include "models/mirrors/compare_parts.h"

#include "models/access/names.h"
#include "models/changes/cluster_reads.h"
#include "models/mirrors/mirror_topics.h"
#include "models/mirrors/text.h"
#include "models/registry/subject_client.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"

#include <QJsonDocument>
#include <set>

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

using operations::Context;

QString unreadableOn(const Context& cluster, const Error& error) {
    return Text::tr("%1 did not answer this (%2)").arg(cluster.cluster().name, error.toString());
}

PartComparison notCompared(const Context& cluster, const Error& error) {
    return {{}, Certainty::unknown(unreadableOn(cluster, error))};
}

/// After such an error, asking about each of the other topics or subjects would only repeat the wait.
bool endsComparison(const Error& error) {
    return error.code != ErrorCode::NotAuthorized && error.code != ErrorCode::NotFound;
}

/// The name that a topic has on the other side. It is empty for a topic that no flow should copy.
QString counterpartOf(const QString& name, const std::optional<MirrorFlow>& inbound,
                      const std::optional<MirrorFlow>& outbound) {
    if (inbound && name.startsWith(inbound->copyName({})))
        return inbound->originalName(name);
    return outbound ? outbound->copyName(name) : inbound ? QString() : name;
}

struct TopicPair {
    std::optional<client::TopicState> here = {};
    std::optional<client::TopicState> there = {};
};

struct PairedTopics {
    QMap<QString, TopicPair> topics = {}; ///< By the name on this cluster.
    Certainty certainty = {};
};

PairedTopics pairTopics(ClusterPair& pair) {
    PairedTopics paired;
    for (const bool isHere : {true, false}) {
        Context& cluster = isHere ? pair.here : pair.there;
        const auto metadata = changes::metadataOf(cluster);
        if (!metadata)
            return {{}, Certainty::unknown(unreadableOn(cluster, metadata.error()))};
        if (const Certainty visible = changes::topicVisibility(cluster); !visible.isExact())
            paired.certainty = Certainty::atLeast(Text::tr("on %1, %2").arg(cluster.cluster().name, visible.reason));
        for (const auto& topic : metadata->topics) {
            client::TopicState other;
            other.name = isHere ? counterpartOf(topic.name, pair.toHere, pair.toThere)
                                : counterpartOf(topic.name, pair.toThere, pair.toHere);
            if (other.name.isEmpty() || !isDataTopic(topic) || !isDataTopic(other))
                continue;
            auto& entry = paired.topics[isHere ? topic.name : other.name];
            (isHere ? entry.here : entry.there) = topic;
            if (topic.error)
                paired.certainty = Certainty::atLeast(unreadableOn(cluster, *topic.error));
        }
    }
    return paired;
}

/// A partition that is being moved has extra replicas, so the lowest count is the topic's.
qsizetype replicasOf(const client::TopicState& topic) {
    qsizetype fewest = 0;
    for (const auto& partition : topic.partitions)
        fewest = fewest == 0 ? partition.replicas.size() : std::min(fewest, partition.replicas.size());
    return fewest;
}

void addIfDifferent(PartComparison& result, const Difference& candidate) {
    if (candidate.here != candidate.there)
        result.differences.append(candidate);
}

/// `defaults` collects what neither topic sets itself, so that a different default is reported only once.
void compareEntries(const QString& topic, const QList<client::ConfigEntry>& here,
                    const QList<client::ConfigEntry>& there, QMap<QString, Difference>& defaults,
                    PartComparison& result) {
    QMap<QString, std::array<const client::ConfigEntry*, 2>> entries;
    for (const auto& entry : here)
        entries[entry.name][0] = &entry;
    for (const auto& entry : there)
        entries[entry.name][1] = &entry;
    const auto isSet = [](const auto* entry) { return entry && entry->source == client::ConfigSource::Topic; };
    const auto valueOf = [](const auto* entry) { return entry ? entry->value.value_or(QString()) : QString(); };
    for (const auto& [name, both] : std::as_const(entries).asKeyValueRange()) {
        if (name.endsWith(u".replication.throttled.replicas")) // They name one cluster's brokers.
            continue;
        if (std::ranges::any_of(both, [&isSet](const auto* entry) { return isSet(entry) && entry->sensitive; }))
            result.certainty = Certainty::atLeast(Text::tr("the value of %1 is hidden").arg(name));
        else if (std::ranges::any_of(both, isSet))
            addIfDifferent(result, {topic, name, valueOf(both[0]), valueOf(both[1])});
        else if (both[0] && both[1] && !defaults.contains(name))
            defaults.insert(name, {Text::tr("(default)"), name, valueOf(both[0]), valueOf(both[1])});
    }
}

/// Returns nothing if the cluster has no authorizer.
Result<std::optional<QList<client::AclRule>>> aclsOf(Context& cluster) {
    auto* admin = TRY(cluster.backend<wire::AdminClient>());
    const auto rules = admin->access().acls(std::chrono::seconds(15));
    if (rules)
        return *rules;
    if (rules.error().kafkaCode == wire::kSecurityDisabled)
        return std::nullopt;
    return std::unexpected(rules.error());
}

/// Spacing does not matter in a schema that is JSON.
QByteArray comparableText(const registry::SchemaDraft& schema) {
    const auto json = QJsonDocument::fromJson(schema.text);
    return json.isNull() ? schema.text.trimmed() : json.toJson(QJsonDocument::Compact);
}

struct SubjectState {
    registry::SchemaVersion latest = {};
    QString level = {};
};

Result<SubjectState> readSubject(registry::SubjectClient& client, const QString& subject) {
    SubjectState state{TRY(client.version(subject, -1, false))};
    state.level = TRY(client.level(subject));
    return state;
}

void compareSubject(const QString& subject, const SubjectState& here, const SubjectState& there,
                    PartComparison& result) {
    const auto &left = here.latest, &right = there.latest;
    const auto versionText = [](const registry::SchemaVersion& each) {
        return Text::tr("%1, version %2").arg(each.schema.type).arg(each.version);
    };
    if (left.schema.type != right.schema.type || left.schema.references != right.schema.references ||
        comparableText(left.schema) != comparableText(right.schema)) {
        result.differences.append({subject, Text::tr("newest schema"), versionText(left), versionText(right)});
    } else {
        addIfDifferent(result, {subject, Text::tr("newest version"), QString::number(left.version),
                                QString::number(right.version)});
        // Copied messages keep the source's ID, so they cannot be read with another one.
        addIfDifferent(result, {subject, Text::tr("schema ID"), QString::number(left.id), QString::number(right.id)});
    }
    addIfDifferent(result, {subject, Text::tr("compatibility"), here.level, there.level});
}

} // namespace

PartComparison compareTopics(ClusterPair& pair) {
    const auto paired = pairTopics(pair);
    PartComparison result{{}, paired.certainty};
    for (const auto& [name, topic] : paired.topics.asKeyValueRange()) {
        if (!topic.here || !topic.there) {
            result.differences.append({topic.here ? name : topic.there->name, Text::tr("topic"),
                                       topic.here ? changes::sized(*topic.here) : QString(),
                                       topic.there ? changes::sized(*topic.there) : QString()});
        } else if (!topic.here->error && !topic.there->error) {
            addIfDifferent(result, {name, Text::tr("partitions"), QString::number(topic.here->partitions.size()),
                                    QString::number(topic.there->partitions.size())});
            addIfDifferent(result, {name, Text::tr("replicas"), QString::number(replicasOf(*topic.here)),
                                    QString::number(replicasOf(*topic.there))});
        }
    }
    return result;
}

PartComparison compareSettings(ClusterPair& pair) {
    const auto paired = pairTopics(pair);
    PartComparison result{{}, paired.certainty};
    QMap<QString, Difference> defaults;
    for (const auto& [name, topic] : paired.topics.asKeyValueRange()) {
        if (!topic.here || !topic.there)
            continue;
        const auto here = changes::settingsOf(pair.here, {client::ResourceKind::Topic, name});
        const auto there = changes::settingsOf(pair.there, {client::ResourceKind::Topic, topic.there->name});
        if (here && there) {
            compareEntries(name, *here, *there, defaults, result);
            continue;
        }
        const Error& error = here ? there.error() : here.error();
        result.certainty = Certainty::atLeast(unreadableOn(here ? pair.there : pair.here, error));
        if (endsComparison(error))
            break;
    }
    for (const auto& candidate : std::as_const(defaults))
        addIfDifferent(result, candidate);
    return result;
}

PartComparison compareAcls(ClusterPair& pair) {
    const auto here = aclsOf(pair.here);
    if (!here)
        return notCompared(pair.here, here.error());
    const auto there = aclsOf(pair.there);
    if (!there)
        return notCompared(pair.there, there.error());
    PartComparison result;
    const auto onOrOff = [](bool on) { return on ? Text::tr("on") : Text::tr("off"); };
    addIfDifferent(result, {Text::tr("(cluster)"), Text::tr("authorizer"), onOrOff(here->has_value()),
                            onOrOff(there->has_value())});
    for (const bool isHere : {true, false}) {
        const auto rules = (isHere ? *here : *there).value_or(QList<client::AclRule>());
        const auto list = (isHere ? *there : *here).value_or(QList<client::AclRule>());
        const std::set<client::AclRule> others(list.begin(), list.end());
        for (const auto& rule : rules) {
            client::AclRule expected = rule;
            if (rule.resource == client::AclResource::Topic && !access::isWildcard(rule))
                expected.name = isHere ? counterpartOf(rule.name, pair.toHere, pair.toThere)
                                       : counterpartOf(rule.name, pair.toThere, pair.toHere);
            if (!expected.name.isEmpty() && !others.contains(expected))
                result.differences.append({rule.principal, access::sentenceOf(rule),
                                           isHere ? Text::tr("present") : QString(),
                                           isHere ? QString() : Text::tr("present")});
        }
    }
    return result;
}

PartComparison compareSchemas(ClusterPair& pair) {
    const std::array clusters{&pair.here, &pair.there};
    std::array<registry::SubjectClient*, 2> clients{};
    for (std::size_t side = 0; side < 2; ++side) {
        const auto client = clusters[side]->backend<registry::SubjectClient>();
        if (!client)
            return notCompared(*clusters[side], client.error());
        clients[side] = *client;
    }
    if (!clients[0]->isNamed() && !clients[1]->isNamed())
        return {};
    PartComparison result;
    QMap<QString, std::array<bool, 2>> subjects;
    std::array<QString, 2> levels;
    for (std::size_t side = 0; side < 2; ++side) {
        const QString& name = clusters[side]->cluster().name;
        if (!clients[side]->isNamed())
            return {{}, Certainty::unknown(Text::tr("%1 names no schema registry").arg(name))};
        const auto listed = clients[side]->subjects(false);
        const auto level = listed ? clients[side]->level({}) : std::unexpected(listed.error());
        if (!level)
            return notCompared(*clusters[side], level.error());
        levels[side] = *level;
        if (listed->mayBeIncomplete)
            result.certainty = Certainty::atLeast(Text::tr("the registry of %1 does not list all subjects").arg(name));
        for (const auto& subject : listed->names)
            subjects[subject][side] = true;
    }
    addIfDifferent(result, {Text::tr("(default)"), Text::tr("compatibility"), levels[0], levels[1]});
    for (const auto& [subject, exists] : std::as_const(subjects).asKeyValueRange()) {
        if (!exists[0] || !exists[1]) {
            result.differences.append({subject, Text::tr("subject"), exists[0] ? Text::tr("present") : QString(),
                                       exists[1] ? Text::tr("present") : QString()});
            continue;
        }
        const auto here = readSubject(*clients[0], subject), there = readSubject(*clients[1], subject);
        if (here && there) {
            compareSubject(subject, *here, *there, result);
            continue;
        }
        const Error& error = here ? there.error() : here.error();
        result.certainty = Certainty::atLeast(unreadableOn(here ? pair.there : pair.here, error));
        if (endsComparison(error))
            break;
    }
    return result;
}

} // namespace models::mirrors
