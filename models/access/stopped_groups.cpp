#include "models/access/stopped_groups.h"

#include "models/access/access_reads.h"
#include "models/access/acl_admission.h"
#include "models/access/broker_security.h"
#include "models/access/text.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/wire/admin_client.h"

#include <future>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using operations::Plan;

namespace {

constexpr qsizetype kGroupsAskedAtOnce = 32;

bool mayConsume(const Evaluator& evaluator, const Question& question) {
    static const QList<AclOperation> needed{AclOperation::Read, AclOperation::Describe};
    return evaluator.allowed(question, needed) == needed;
}

bool mayJoinFromSomewhere(const Evaluator& evaluator, const QString& principal, const QString& group) {
    const Decision decision = evaluator.decide({principal, {}, AclResource::Group, group}, AclOperation::Read);
    return decision.verdict == Verdict::Allowed || !decision.hostsThatDiffer.isEmpty();
}

/// The groups that may have members, and that one of the suspects may have joined.
Result<QStringList> groupsAtStake(const Evaluator& evaluator, const QStringList& suspects, wire::AdminClient& admin) {
    const bool isAnyone = suspects.contains(kAnyUser);
    const auto groups = TRY(admin.groups());
    QStringList ids;
    for (const auto& group : groups) {
        const auto mayJoin = [&](const QString& each) { return mayJoinFromSomewhere(evaluator, each, group.id); };
        const QString state = group.state.toLower();
        if (state != u"empty" && state != u"dead" && (isAnyone || std::ranges::any_of(suspects, mayJoin)))
            ids.append(group.id);
    }
    return ids;
}

/// A group that is rebalancing has no assignment, so its commits have to say what it reads.
QList<GroupWork> readWorkOf(const client::GroupDescription& group, operations::Context& context) {
    QList<GroupWork> all = workOf(group);
    if (all.isEmpty() || !std::ranges::all_of(all, [](const GroupWork& work) { return work.topics.isEmpty(); }))
        return all;
    QStringList topics;
    for (const auto& offset :
         changes::groupOffsets(context, group.id, group.type == u"share").value_or(QList<client::CommittedOffset>()))
        topics.append(offset.partition.topic);
    topics.removeDuplicates();
    for (auto& work : all)
        work.topics = topics;
    return all;
}

/// The work of each running group. What cannot be read becomes a warning.
QList<QList<GroupWork>> readRunningWork(const Evaluator& evaluator, const QStringList& suspects,
                                        operations::Context& context, Plan& plan) {
    const auto admin = context.backend<wire::AdminClient>();
    const auto ids = admin ? groupsAtStake(evaluator, suspects, **admin) : std::unexpected(admin.error());
    QString gap = ids ? changes::groupVisibility(context).reason : ids.error().why;
    QList<QList<GroupWork>> all;
    for (qsizetype first = 0; ids && first < ids->size(); first += kGroupsAskedAtOnce) {
        std::vector<std::future<Result<client::GroupDescription>>> answers;
        for (const auto& id : ids->mid(first, kGroupsAskedAtOnce))
            answers.push_back(std::async(std::launch::async, [client = *admin, id] { return client->group(id); }));
        for (auto& answer : answers)
            if (const auto group = answer.get())
                all.append(readWorkOf(*group, context));
            else
                gap = group.error().why;
    }
    if (!gap.isEmpty())
        plan.warnings.append(Text::tr("Samsa could not check all running groups: %1.").arg(gap));
    return all;
}

/// Whether the principal can no longer write one of the internal topics of the group's Streams application.
bool losesOwnTopic(const Evaluator& before, const Evaluator& after, const QString& principal, const GroupWork& work,
                   const QStringList& streamsTopics) {
    const QString prefix = work.group + u'-';
    return std::ranges::any_of(streamsTopics, [&](const QString& topic) {
        const Question question{principal, work.host, AclResource::Topic, topic};
        return topic.startsWith(prefix) && before.allows(question, AclOperation::Write) &&
               !after.allows(question, AclOperation::Write);
    });
}

/// Says under which logins the group stops. It is empty if the change takes nothing from any of them.
QString effectOnGroup(const Evaluator& before, const Evaluator& after, const QList<GroupWork>& all,
                      const QStringList& streamsTopics) {
    QStringList losing;
    QStringList keeping;
    for (const auto& work : all) {
        QStringList principals = principalsFor(before, work);
        if (principals.contains(kAnyUser)) { // A new ACL may single out one of those that had none.
            principals += after.principalsOn(AclResource::Group, work.group);
            for (const auto& topic : work.topics)
                principals += after.principalsOn(AclResource::Topic, topic);
        }
        for (const auto& principal : std::as_const(principals)) {
            if (!mayDo(before, principal, work))
                continue;
            const bool stops =
                !mayDo(after, principal, work) || losesOwnTopic(before, after, principal, work, streamsTopics);
            (stops ? losing : keeping).append(principal);
        }
    }
    if (losing.isEmpty())
        return {};
    losing.removeDuplicates();
    keeping.removeDuplicates();
    keeping.removeIf([&losing](const QString& principal) { return losing.contains(principal); });
    if (keeping.isEmpty())
        return Text::tr("It is running and will stop, unless it logs in as a super user.");
    if (losing.contains(kAnyUser))
        return Text::tr("It is running and will stop, unless it logs in as a super user or as %1.")
            .arg(shown(changes::someOf(keeping)));
    return Text::tr("It is running, and will stop if it logs in as %1.").arg(shown(changes::someOf(losing)));
}

/// Assumes that the brokers allow everyone where no ACL exists, unless they have said otherwise.
Evaluator openUnlessKnown(const Evaluator& evaluator) {
    AuthorizerSettings settings = evaluator.settings();
    if (settings.allowsEveryone)
        return evaluator;
    settings.allowsEveryone = true;
    return Evaluator(evaluator.rules(), settings);
}

/// `effects` has a sentence for each group.
void addStoppedGroups(const QMap<QString, QString>& effects, Plan& plan) {
    if (effects.isEmpty())
        return;
    const QString warning =
        Text::tr("This can stop %n running group(s): %1.", nullptr, static_cast<int>(effects.size()))
            .arg(shown(changes::someOf(effects.keys())));
    plan.warnings.append(warning);
    for (const auto& [group, effect] : effects.asKeyValueRange())
        plan.affected.append({operations::Affected::Kind::Group, shown(group), effect, true, warning});
    plan.safety = std::max(plan.safety, operations::Safety::Disruptive);
}

} // namespace

QList<GroupWork> workOf(const client::GroupDescription& group) {
    QList<GroupWork> all;
    for (const auto& member : group.members) {
        GroupWork work{group.id, clientAddress(member.host.section(u'/', -1)).value_or(QString()), {}};
        for (const auto& partition : member.assignment)
            work.topics.append(partition.topic);
        for (const auto& subtopology : group.topology)
            work.topics += subtopology.reads;
        work.topics.removeDuplicates();
        work.topics.sort();
        if (!all.contains(work))
            all.append(work);
    }
    // A member without partitions only stands by for the others.
    if (const auto isIdle = [](const GroupWork& work) { return work.topics.isEmpty(); };
        !std::ranges::all_of(all, isIdle))
        all.removeIf(isIdle);
    return all;
}

bool mayDo(const Evaluator& evaluator, const QString& principal, const GroupWork& work) {
    return mayConsume(evaluator, {principal, work.host, AclResource::Group, work.group}) &&
           std::ranges::all_of(work.topics, [&](const QString& topic) {
               return mayConsume(evaluator, {principal, work.host, AclResource::Topic, topic});
           });
}

QStringList principalsFor(const Evaluator& evaluator, const GroupWork& work) {
    QStringList all = evaluator.principalsOn(AclResource::Group, work.group);
    if (all.isEmpty() || all.contains(kAnyUser)) { // Anyone may be in the group.
        all.append(kAnyUser);
        for (const auto& topic : work.topics)
            all += evaluator.principalsOn(AclResource::Topic, topic);
    }
    all.removeDuplicates();
    all.removeIf([&](const QString& principal) {
        return evaluator.settings().superUsers.contains(principal) || !mayDo(evaluator, principal, work);
    });
    return all;
}

void noteStoppedGroups(const Evaluator& before, const Evaluator& after, const QStringList& suspects,
                       operations::Context& context, Plan& plan) {
    const Evaluator openBefore = openUnlessKnown(before);
    const Evaluator openAfter = openUnlessKnown(after);
    QStringList streamsTopics;
    for (const auto& topic : changes::metadataOf(context).value_or(client::ClusterMetadata()).topics)
        if (changes::hasStreamsSuffix(topic.name))
            streamsTopics.append(topic.name);
    QMap<QString, QString> effects;
    for (const auto& work : readRunningWork(openBefore, suspects, context, plan)) {
        QString effect = effectOnGroup(before, after, work, streamsTopics);
        if (effect.isEmpty() && !before.settings().allowsEveryone)
            effect = effectOnGroup(openBefore, openAfter, work, streamsTopics);
        if (!effect.isEmpty())
            effects.insert(work.first().group, effect);
    }
    addStoppedGroups(effects, plan);
}

void noteGroupsOfUser(const QString& user, operations::Context& context, Plan& plan) {
    const QString principal = u"User:"_s + user;
    const auto evaluator = context.once(u"access/evaluator"_s, [&context] {
        const auto rules = readAcls(context).value_or(QList<client::AclRule>());
        return rules.isEmpty() ? Evaluator()
                               : openUnlessKnown(Evaluator(
                                     rules, readAuthorizerSettings(context, rules).value_or(AuthorizerSettings())));
    });
    if (!evaluator.principals().contains(principal)) // Nothing connects the user to a group.
        return;
    QMap<QString, QString> effects;
    for (const auto& all : readRunningWork(evaluator, {principal}, context, plan))
        for (const auto& work : all)
            if (principalsFor(evaluator, work).contains(principal))
                effects.insert(work.group,
                               Text::tr("It is running. If it logs in as %1, it will stop when it next connects.")
                                   .arg(shown(user)));
    addStoppedGroups(effects, plan);
}

} // namespace models::access
