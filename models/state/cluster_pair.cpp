#include "models/state/cluster_pair.h"

#include "models/access/names.h"
#include "models/mirrors/mirror_topics.h"
#include "models/mirrors/other_clusters.h"

namespace models::state {
namespace {

using OptionalFlow = std::optional<mirrors::MirrorFlow>;

OptionalFlow flowBetween(const mirrors::MirrorFlows& ofSender, const QString& senderName,
                         const mirrors::MirrorFlows& ofReceiver) {
    const QString alias = ofSender.alias.isEmpty() ? senderName : ofSender.alias;
    for (const auto& flow : ofReceiver.flows)
        if (flow.isInbound() && flow.source == alias)
            return flow;
    return std::nullopt;
}

OptionalFlow ifRenaming(const OptionalFlow& flow) {
    return flow && flow->policy == mirrors::Policy::Default ? flow : std::nullopt;
}

bool holdsData(const QString& name) {
    client::TopicState topic;
    topic.name = name;
    return mirrors::isDataTopic(topic);
}

QString counterpartOf(const QString& name, const OptionalFlow& inbound, const OptionalFlow& outbound) {
    if (inbound && name.startsWith(inbound->copyName({})))
        return inbound->originalName(name);
    if (outbound)
        return outbound->copyName(name);
    return inbound ? QString() : name;
}

bool areComparable(const QString& name, const QString& counterpart) {
    return !counterpart.isEmpty() && holdsData(name) && holdsData(counterpart);
}

} // namespace

bool namesTopics(const client::AclRule& rule) {
    return rule.resource == client::AclResource::Topic && !access::isWildcard(rule);
}

QString ClusterPair::onTarget(const QString& topicOfSource) const {
    return counterpartOf(topicOfSource, toSource, toTarget);
}

QString ClusterPair::onSource(const QString& topicOfTarget) const {
    return counterpartOf(topicOfTarget, toTarget, toSource);
}

ClusterState ClusterPair::declaredBy(ClusterState ofSource) const {
    ofSource.prefixes.clear();
    if (ofSource.topics) {
        const auto topics = std::exchange(*ofSource.topics, {});
        for (const auto& [name, topic] : topics.asKeyValueRange())
            if (const QString other = onTarget(name); areComparable(name, other))
                ofSource.topics->insert(other, topic);
    }
    if (ofSource.acls) {
        for (auto& rule : *ofSource.acls)
            if (namesTopics(rule))
                rule.name = onTarget(rule.name);
        ofSource.acls->removeIf([](const client::AclRule& rule) { return rule.name.isEmpty(); });
    }
    if (ofSource.schemas && ofSource.schemas->subjects)
        countReferencedVersions(*ofSource.schemas->subjects);
    return ofSource;
}

void ClusterPair::leaveOutUnpaired(ClusterState& ofTarget) const {
    if (ofTarget.topics)
        ofTarget.topics->removeIf(
            [this](const auto& each) { return !areComparable(each.key(), onSource(each.key())); });
    if (ofTarget.acls)
        ofTarget.acls->removeIf(
            [this](const client::AclRule& rule) { return namesTopics(rule) && onSource(rule.name).isEmpty(); });
}

Result<ClusterPair> pairWith(operations::Context& target, const QString& source, bool sameNames) {
    ClusterPair pair{TRY(mirrors::connectOther(target, source))};
    const auto ofTarget = TRY(mirrors::findFlows(target));
    const auto ofSource = TRY(mirrors::findFlows(pair.source));
    const auto toTarget = flowBetween(ofSource, pair.source.cluster().name, ofTarget);
    const auto toSource = flowBetween(ofTarget, target.cluster().name, ofSource);
    pair.isMirrored = toTarget || toSource;
    pair.hasRenamedCopies = ifRenaming(toTarget) || ifRenaming(toSource);
    if (!sameNames) {
        pair.toTarget = ifRenaming(toTarget);
        pair.toSource = ifRenaming(toSource);
    }
    return pair;
}

} // namespace models::state
