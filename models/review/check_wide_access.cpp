// ACLs that allow more than a client needs. The fix replaces them with ACLs for what clients may be using: Kafka does
// not say who reads or writes, so that is whatever the principal could be doing.
#include "models/access/alter_acls.h"
#include "models/base/names.h"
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

/// Works out what has to stay allowed when wide ACLs go.
class Narrowing {
public:
    Narrowing(const Facts& facts, const AccessFacts& acls, const QList<AclRule>& narrowRules)
        : m_acls(acls)
        , m_narrow(narrowRules, acls.evaluator().settings())
        , m_written(topicsBeingWritten(facts)) {
        for (const auto& work : acls.work(true))
            for (const auto& principal : access::principalsFor(acls.evaluator(), work)) {
                m_read[principal].insert({AclResource::Group, work.group});
                for (const auto& topic : work.topics)
                    m_read[principal].insert({AclResource::Topic, topic});
            }
    }

    /// `wide` are the broad ACLs of one principal. It returns nothing if no short list can replace them.
    [[nodiscard]] std::optional<QList<AclRule>> replacementsOf(const QList<AclRule>& wide) const {
        std::set<AclRule> kept;
        for (const auto& rule : wide) {
            keepHarmlessOperations(rule, kept);
            if (access::includes(rule, AclOperation::Read) && m_acls.isWide(with(rule, AclOperation::Read)))
                keepReads(rule, kept);
            if (access::includes(rule, AclOperation::Write) && rule.resource == AclResource::Topic &&
                !keepWrites(rule, kept))
                return std::nullopt;
        }
        return kept.size() > kReplacementsMax ? std::nullopt : std::optional(QList<AclRule>(kept.begin(), kept.end()));
    }

private:
    static AclRule with(AclRule rule, AclOperation operation) {
        rule.operation = operation;
        return rule;
    }

    void keep(const AclRule& wide, const QString& principal, const QString& name, AclOperation operation,
              std::set<AclRule>& kept) const {
        const access::Question question{principal, wide.host, wide.resource, name};
        const auto decision = m_narrow.decide(question, operation);
        if (decision.rule < 0) // An ACL that stays neither allows nor denies it.
            kept.insert({wide.resource, name, client::AclPattern::Literal, principal, wide.host, operation});
    }

    void keepHarmlessOperations(const AclRule& rule, std::set<AclRule>& kept) const {
        using enum AclOperation;
        for (const auto operation : {Read, Describe, DescribeConfigs, IdempotentWrite})
            if (rule.operation == All && access::operationsOf(rule.resource).contains(operation) &&
                !m_acls.isWide(with(rule, operation)))
                kept.insert(with(rule, operation));
    }

    void keepReads(const AclRule& rule, std::set<AclRule>& kept) const {
        for (const auto& principal : rule.principal == access::kAnyUser ? m_read.keys() : QStringList{rule.principal})
            for (const auto& [resource, name] : m_read.value(principal))
                if (access::covers(rule, resource, name))
                    keep(rule, principal, name, AclOperation::Read, kept);
    }

    /// Returns false if anyone may be the producer of a topic, so that only another broad ACL would keep it running.
    bool keepWrites(const AclRule& rule, std::set<AclRule>& kept) const {
        for (const auto& topic : access::namesCoveredBy(rule, m_written)) {
            const bool isForAnyone = m_acls.isWide(
                {.name = topic, .principal = rule.principal, .host = rule.host, .operation = AclOperation::Write});
            if (isForAnyone || kept.size() > kReplacementsMax)
                return false;
            keep(rule, rule.principal, topic, AclOperation::Write, kept);
        }
        return true;
    }

    const AccessFacts& m_acls;
    access::Evaluator m_narrow; ///< It lacks the broad ACLs of all principals.
    QStringList m_written;
    QHash<QString, std::set<std::pair<AclResource, QString>>> m_read; ///< What each principal may be reading.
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

Fix narrowingFix(const QList<AclRule>& wide, const std::optional<QList<AclRule>>& replacements) {
    if (!replacements)
        return {Text::tr("Give each client the ACLs for its own topics, and then delete the broad ones. Kafka does not "
                         "say which clients rely on them.")};
    const auto count = static_cast<int>(replacements->size());
    return {count == 0 ? Text::tr("Delete the broad ACLs.")
                       : Text::tr("Replace the broad ACLs with %n narrower one(s), for what groups read and for each "
                                  "topic that anyone wrote to in the last day.",
                                  nullptr, count),
            Text::tr("Narrow access"), access::AlterAcls{*replacements, wide}};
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
            finding.fix = withLockoutOfUnseenClients(
                acls.unlessOpening(narrowingFix(own, seesAllClients ? narrowing.replacementsOf(own) : std::nullopt)));
        checked.findings.append(finding);
    }
    return checked;
}

} // namespace models::review
