// ACLs that allow more than a client needs. Kafka does not say who reads or writes, so the fix grants Read only for the
// groups that the principal's own ACLs name, and never Write. It waits until every other client has an ACL.
#include "models/access/alter_acls.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/review/access_facts.h"
#include "models/review/text.h"

#include <set>

namespace models::review {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using client::AclRule;

namespace {

/// A topic that was written within this time may have a running producer.
constexpr qint64 kProducerRunsMs = 24LL * 3'600'000;
/// Nobody can review a longer list of replacements, so such a finding gets no fix.
constexpr std::size_t kReplacementsMax = 500;

QStringList topicsBeingWritten(const Facts& facts) {
    QStringList topics;
    for (const auto& topic : facts.metadata.topics) {
        const Figure lastWrite = facts.uses.value(topic.name).lastWriteMs;
        if (ownerOfTopic(topic.name) != TopicOwner::Kafka &&
            (!lastWrite.certainty.isExact() || facts.nowMs - lastWrite.value < kProducerRunsMs))
            topics.append(topic.name);
    }
    topics.sort();
    return topics;
}

struct Replacement {
    std::set<AclRule> rules = {};
    QStringList unclaimed = {}; ///< The topics and groups whose clients may have nothing but the broad ACLs.
};

/// Works out what has to stay allowed when wide ACLs go.
class Narrowing {
public:
    Narrowing(const Facts& facts, const AccessFacts& acls, const QList<AclRule>& narrowRules)
        : m_acls(acls)
        , m_narrow(narrowRules, acls.evaluator().settings())
        , m_written(topicsBeingWritten(facts))
        , m_withoutWriter(m_written) {
        m_withoutWriter.removeIf([this](const QString& topic) { return hasWriter(topic); });
        for (const auto& work : acls.work(true))
            noteReaders(work);
    }

    /// `wide` are the broad ACLs of one principal.
    [[nodiscard]] Replacement replacementOf(const QList<AclRule>& wide) const {
        Replacement replacement;
        for (const auto& rule : wide) {
            keepHarmlessOperations(rule, replacement.rules);
            if (access::includes(rule, AclOperation::Read) && m_acls.isWide(with(rule, AclOperation::Read)))
                keepReads(rule, replacement);
            if (access::includes(rule, AclOperation::Write) && rule.resource == AclResource::Topic)
                replacement.unclaimed +=
                    access::namesCoveredBy(rule, rule.principal == access::kAnyUser ? m_written : m_withoutWriter);
        }
        replacement.unclaimed.removeDuplicates();
        return replacement;
    }

private:
    /// What a principal may be reading.
    struct Reading {
        access::GroupWork work;
        bool isOwn = false; ///< Whether one of its ACLs names the group.
    };

    static AclRule with(AclRule rule, AclOperation operation) {
        rule.operation = operation;
        return rule;
    }

    [[nodiscard]] bool hasWriter(const QString& topic) const {
        return std::ranges::any_of(m_narrow.relevantRules({{}, {}, AclResource::Topic, topic}), [this](int place) {
            const AclRule& rule = m_narrow.rules()[place];
            return rule.permission == client::AclPermission::Allow && !access::isWildcard(rule) &&
                   access::includes(rule, AclOperation::Write);
        });
    }

    void noteReaders(const access::GroupWork& work) {
        const auto& all = m_acls.evaluator();
        const QStringList possible = access::principalsFor(all, work);
        QStringList owners = possible;
        owners.removeIf([&](const QString& principal) {
            const int place =
                all.decide({principal, work.host, AclResource::Group, work.group}, AclOperation::Read).rule;
            return place < 0 || all.rules()[place].principal != principal || access::isWildcard(all.rules()[place]);
        });
        const auto isAdministrator = [this](const QString& principal) { return m_acls.isAdministrator(principal); };
        if (owners.isEmpty() && !std::ranges::all_of(access::principalsFor(m_narrow, work), isAdministrator))
            return; // The ACLs that stay let some client do this work.
        for (const auto& principal : owners.isEmpty() ? possible : owners)
            m_readings[principal].append({work, !owners.isEmpty()});
    }

    void keepHarmlessOperations(const AclRule& rule, std::set<AclRule>& kept) const {
        using enum AclOperation;
        for (const auto operation : {Read, Describe, DescribeConfigs, IdempotentWrite})
            if (rule.operation == All && access::operationsOf(rule.resource).contains(operation) &&
                !m_acls.isWide(with(rule, operation)))
                kept.insert(with(rule, operation));
    }

    void keepReads(const AclRule& wide, Replacement& replacement) const {
        for (const auto& principal :
             wide.principal == access::kAnyUser ? m_readings.keys() : QStringList{wide.principal})
            for (const auto& reading : m_readings.value(principal)) {
                keepRead(wide, {principal, wide.host, AclResource::Group, reading.work.group}, reading, replacement);
                for (const auto& topic : reading.work.topics)
                    keepRead(wide, {principal, wide.host, AclResource::Topic, topic}, reading, replacement);
            }
    }

    void keepRead(const AclRule& wide, const access::Question& read, const Reading& reading,
                  Replacement& replacement) const {
        if (!access::covers(wide, read.resource, read.name) || m_narrow.decide(read, AclOperation::Read).rule >= 0)
            return; // The broad ACL does not allow it, or one that stays decides.
        if (reading.isOwn)
            replacement.rules.insert(
                {read.resource, read.name, client::AclPattern::Literal, read.principal, read.host, AclOperation::Read});
        else
            replacement.unclaimed.append(reading.work.group);
    }

    const AccessFacts& m_acls;
    access::Evaluator m_narrow; ///< It lacks the broad ACLs of all principals.
    QStringList m_written;
    QStringList m_withoutWriter;              ///< The written topics that no ACL for writing names.
    QMap<QString, QList<Reading>> m_readings; ///< By principal.
};

/// "every right on every Topic", "Write on Topic orders, and 2 more broad permissions"
QString wideRightsText(const QList<AclRule>& wide) {
    const AclRule& worst = *std::ranges::min_element(wide, {}, [](const AclRule& rule) {
        return std::tuple(rule.operation != AclOperation::All, rule.operation == AclOperation::Read, rule.resource);
    });
    const QString text = worst.operation == AclOperation::All
                             ? Text::tr("every right on %1").arg(access::resourceText(worst))
                             : Text::tr("%1 on %2").arg(access::nameOf(worst.operation), access::resourceText(worst));
    return wide.size() == 1
               ? text
               : Text::tr("%1, and %n more broad permission(s)", nullptr, static_cast<int>(wide.size() - 1)).arg(text);
}

Fix narrowingFix(const QList<AclRule>& wide, const std::optional<Replacement>& replacement) {
    if (!replacement || replacement->rules.size() > kReplacementsMax)
        return {Text::tr("Give each client the ACLs for its own topics, and then delete the broad ones. Kafka does not "
                         "say which clients rely on them.")};
    if (!replacement->unclaimed.isEmpty())
        return {Text::tr("Give the clients of %1 their own ACLs, and then delete the broad ones. Kafka does not say "
                         "who these clients are.")
                    .arg(access::shown(changes::someOf(replacement->unclaimed)))};
    const QList<AclRule> rules(replacement->rules.begin(), replacement->rules.end());
    return {rules.isEmpty() ? Text::tr("Delete the broad ACLs.")
                            : Text::tr("Replace the broad ACLs with %n narrower one(s), without Write.", nullptr,
                                       static_cast<int>(rules.size())),
            Text::tr("Narrow access"), access::AlterAcls{rules, wide}};
}

/// Brokers that lose ClusterAction can neither replicate nor reach the controller.
bool brokersMayRelyOn(const QList<AclRule>& wide, const AccessFacts& acls) {
    return std::ranges::any_of(wide, [&acls](const AclRule& rule) {
        return rule.resource == AclResource::Cluster && access::includes(rule, AclOperation::ClusterAction) &&
               acls.mayBeBroker(rule.principal);
    });
}

Finding wideFinding(const QString& principal, const QList<AclRule>& wide, const AccessFacts& acls) {
    const bool isEveryone = principal == access::kAnyUser;
    const bool onlyReads = std::ranges::count(wide, AclOperation::Read, &AclRule::operation) == wide.size();
    Finding finding{.key = principal, .subjects = subjectsOfAcls(wide)};
    finding.severity = isEveryone ? Severity::Severe : onlyReads ? Severity::Minor : Severity::Moderate;
    finding.sentence = isEveryone ? Text::tr("Every user has %1.").arg(wideRightsText(wide))
                                  : Text::tr("%1 has %2.").arg(access::shown(principal), wideRightsText(wide));
    finding.evidence.headline = onlyReads
                                    ? Text::tr("One leaked login would expose every topic, including future ones.")
                                    : Text::tr("One mistake or leaked login could harm data that belongs to others.");
    finding.evidence.table = aclTable(wide);
    if (!isEveryone && !acls.security().superUsers) {
        finding.certainty = Certainty::atMost(Text::tr("the brokers do not say whether it is a super user anyway"));
        finding.doubted = access::shown(principal);
    }
    return finding;
}

} // namespace

Result<Checked> findWideAccess(const Facts& facts) {
    if (!facts.acls)
        return std::unexpected(facts.acls.error());
    const AccessFacts acls(facts);
    QMap<QString, QList<AclRule>> wide;
    QList<AclRule> narrow;
    for (const auto& rule : *facts.acls)
        (acls.isWide(rule) ? wide[rule.principal] : narrow).append(rule);
    Checked checked;
    if (wide.isEmpty())
        return checked;
    const Narrowing narrowing(facts, acls, narrow);
    const bool seesAllClients = facts.groups && facts.groupVisibility.isExact() && facts.topicVisibility.isExact();
    for (const auto& [principal, own] : wide.asKeyValueRange()) {
        Finding finding = wideFinding(principal, own, acls);
        if (brokersMayRelyOn(own, acls))
            finding.fix = {Text::tr("Make sure that the brokers do not rely on these ACLs, and then narrow them. "
                                    "Brokers that lose ClusterAction stop replicating.")};
        else
            finding.fix = withLockoutOfUnseenClients(acls.unlessOpening(
                narrowingFix(own, seesAllClients ? std::optional(narrowing.replacementOf(own)) : std::nullopt)));
        checked.findings.append(finding);
    }
    return checked;
}

} // namespace models::review
