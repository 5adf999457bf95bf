#include "models/access/evaluator.h"

#include "embedded-broker/security/authorizer.h"
#include "embedded-broker/security/host_range.h"
#include "models/access/engine_acls.h"
#include "models/base/names.h"

#include <QSet>
#include <algorithm>
#include <cstring>
#include <mutex>
#include <set>

namespace models::access {

namespace security = broker::security;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;

namespace {

constexpr std::string_view kUnnamedHost = "-";

using RulesByPrincipal = QHash<QString, QList<int>>;

void addTo(security::AclSet& acls, security::Acl acl) {
    broker::Uuid id;
    const std::size_t number = acls.size();
    std::memcpy(id.bytes.data(), &number, sizeof number);
    acls.add(id, std::move(acl));
}

bool hasGlobs(const AclRule& rule) {
    return rule.isGlob && ((hasWildcards(rule.principal) && rule.principal != kAnyUser) ||
                           (hasWildcards(rule.name) && !isWildcard(rule)));
}

/// The bits that the addresses of a subnet share. A single address has more than any subnet.
int sharedBits(const QString& host) {
    constexpr int kOfOneAddress = 129;
    return host == kWildcard ? 0 : host.contains(u'/') ? host.section(u'/', 1).toInt() : kOfOneAddress;
}

/// One question in the engine's terms, and the ACLs that may decide it.
class Request {
public:
    Request(const Question& question, const AuthorizerSettings& settings)
        : m_question(question)
        , m_settings(settings)
        , m_principal(question.principal.toStdString())
        , m_host(security::hostAsKafkaWritesIt(question.host.section(u'/', 0, 0).toStdString())
                     .value_or(std::string(kUnnamedHost)))
        , m_name(question.name.toStdString()) {}

    /// The rule must cover the resource.
    void add(const AclRule& rule) {
        auto acl = forEngine(rule);
        if (hasGlobs(rule)) { // The engine knows no such wildcards, so it gets what they stand for here.
            acl.resourceName = m_name;
            acl.patternType = security::PatternType::Literal;
            if (matchesGlob(rule.principal, m_question.principal))
                acl.principal = m_principal;
        }
        // A subnet is asked about by its first address, which must not meet the ACLs for only a part of the subnet.
        if ((security::isHostRange(acl.host) && !m_settings.honorsSubnets) ||
            sharedBits(rule.host) > sharedBits(m_question.host))
            acl.host.clear();
        addTo(m_acls, std::move(acl));
    }

    [[nodiscard]] bool isAllowedBy(const security::Authorizer& authorizer, AclOperation operation) const {
        return authorizer.authorize(m_acls, m_principal, m_host, forEngine(operation), forEngine(m_question.resource),
                                    m_name);
    }

private:
    const Question& m_question;
    const AuthorizerSettings& m_settings;
    std::string m_principal;
    std::string m_host;
    std::string m_name;
    security::AclSet m_acls;
};

/// Whether this ACL alone allows the request, or denies it to someone who may otherwise do everything.
bool applies(const AclRule& rule, const Question& question, AclOperation operation,
             const AuthorizerSettings& settings) {
    Request request(question, settings);
    request.add(rule);
    const bool denies = rule.permission == AclPermission::Deny;
    if (denies)
        request.add(
            {question.resource, kWildcard, AclPattern::Literal, question.principal, kWildcard, AclOperation::All});
    return request.isAllowedBy(security::Authorizer(security::Authorizer::Options()), operation) != denies;
}

std::optional<Question> clusterQuestionFor(const Question& question, AclOperation operation) {
    if (!isAlsoGrantedOnCluster(question.resource, operation))
        return std::nullopt;
    return Question{question.principal, question.host, AclResource::Cluster, kClusterName};
}

auto narrowness(const AclRule& rule, AclOperation operation) {
    const int pattern = isWildcard(rule) ? 0 : rule.pattern == AclPattern::Prefixed ? 1 : 2;
    const int how = rule.operation == operation ? 2 : rule.operation == AclOperation::All ? 1 : 0;
    return std::tuple(pattern, rule.name.size(), rule.principal != kAnyUser, how, rule.host != kWildcard);
}

QList<int> sortedPlaces(QList<int> places) {
    std::ranges::sort(places);
    return places;
}

QList<int> rulesFor(const RulesByPrincipal& rules, const QString& principal) {
    return principal == kAnyUser ? rules.value(kAnyUser) : rules.value(principal) + rules.value(kAnyUser);
}

bool globNames(const AclRule& rule, const QString& principal) {
    return rule.principal == kAnyUser || matchesGlob(rule.principal, principal);
}

} // namespace

bool includes(const AclRule& rule, AclOperation asked) {
    static const auto included = [] {
        QList<AclOperation> operations{AclOperation::All};
        for (const auto resource : resourceTypes())
            operations += operationsOf(resource);
        std::set<std::tuple<AclPermission, AclOperation, AclOperation>> all;
        for (const auto permission : {AclPermission::Allow, AclPermission::Deny})
            for (const auto written : std::as_const(operations))
                for (const auto each : std::as_const(operations))
                    if (applies(
                            {.name = kWildcard, .principal = kAnyUser, .operation = written, .permission = permission},
                            {kAnyUser, {}, AclResource::Topic, kWildcard}, each, {}))
                        all.emplace(permission, written, each);
        return all;
    }();
    return included.contains({rule.permission, rule.operation, asked});
}

struct Evaluator::Index {
    std::once_flag isFilled;
    security::Authorizer authorizer{security::Authorizer::Options()};
    security::AclSet patterns; ///< Each resource pattern once.
    std::map<security::Acl, RulesByPrincipal> byPattern;
    RulesByPrincipal byPrincipal;
    QList<int> globs; ///< The rules with a provider's wildcards, which the other members leave out.

    void fill(const QList<AclRule>& rules, const AuthorizerSettings& settings) {
        security::Authorizer::Options options{{}, settings.allowsEveryone.value_or(false)};
        for (const auto& principal : settings.superUsers)
            options.superUsers.insert(principal.toStdString());
        authorizer = security::Authorizer(std::move(options));
        for (int i = 0; i < rules.size(); ++i) {
            const AclRule& rule = rules[i];
            if (hasGlobs(rule)) {
                globs.append(i);
                continue;
            }
            const auto [entry, isNew] = byPattern.try_emplace(patternForEngine(rule));
            if (isNew)
                addTo(patterns, entry->first);
            entry->second[rule.principal].append(i);
            byPrincipal[rule.principal].append(i);
        }
    }

    /// The rules of each pattern that covers the resource.
    [[nodiscard]] QList<RulesByPrincipal> covering(const QList<AclRule>& rules, AclResource resource,
                                                   const QString& name) const {
        QList<RulesByPrincipal> found;
        patterns.forResource(forEngine(resource), name.toStdString(), [&](const security::Acl& pattern) {
            found.append(byPattern.at(pattern));
            return true;
        });
        for (const int i : globs)
            if (covers(rules[i], resource, name))
                found.emplaceBack().insert(rules[i].principal, {i});
        return found;
    }
};

Evaluator::Evaluator(QList<AclRule> rules, AuthorizerSettings settings)
    : m_rules(std::move(rules))
    , m_settings(std::move(settings))
    , m_index(std::make_shared<Index>()) {}

const Evaluator::Index& Evaluator::index() const {
    std::call_once(m_index->isFilled, [this] { m_index->fill(m_rules, m_settings); });
    return *m_index;
}

QList<int> Evaluator::about(const Question& question) const {
    QList<int> found;
    for (const auto& rules : index().covering(m_rules, question.resource, question.name)) {
        const int first = rules.begin()->first();
        if (!hasGlobs(m_rules[first]))
            found += rulesFor(rules, question.principal);
        else if (globNames(m_rules[first], question.principal))
            found.append(first);
    }
    return sortedPlaces(found);
}

QList<int> Evaluator::relevantRules(const Question& question) const {
    QList<int> found;
    if (question.name.isEmpty() && question.principal.isEmpty()) {
        for (int i = 0; i < m_rules.size(); ++i)
            found.append(i);
    } else if (question.name.isEmpty()) {
        found = rulesFor(index().byPrincipal, question.principal);
        std::ranges::copy_if(index().globs, std::back_inserter(found),
                             [&](int i) { return globNames(m_rules[i], question.principal); });
    } else if (question.principal.isEmpty()) {
        for (const auto& rules : index().covering(m_rules, question.resource, question.name))
            for (const auto& places : rules)
                found += places;
    } else {
        found = about(question);
    }
    return sortedPlaces(found);
}

QList<AclOperation> Evaluator::allowed(const Question& question, const QList<AclOperation>& operations) const {
    Request request(question, m_settings);
    const QList<int> candidates = about(question);
    for (const int i : candidates)
        request.add(m_rules[i]);
    if (candidates.isEmpty() &&
        m_settings.allowsEveryone.value_or(false)) // Someone else's ACL closes the resource, too.
        for (const auto& rules : index().covering(m_rules, question.resource, question.name))
            request.add(m_rules[rules.begin()->first()]);
    QList<AclOperation> found;
    for (const auto operation : operations) {
        const auto onCluster = clusterQuestionFor(question, operation);
        if (request.isAllowedBy(index().authorizer, operation) || (onCluster && allows(*onCluster, operation)))
            found.append(operation);
    }
    return found;
}

bool Evaluator::allows(const Question& question, AclOperation operation) const {
    return !allowed(question, {operation}).isEmpty();
}

QStringList Evaluator::hostsThatDiffer(Question question, AclOperation operation, bool isAllowed) const {
    QStringList hosts;
    for (const int i : about(question))
        hosts.append(m_rules[i].host);
    hosts.removeDuplicates();
    hosts.removeIf([&](const QString& host) {
        question.host = host;
        return host == kWildcard || allows(question, operation) == isAllowed;
    });
    hosts.sort();
    return hosts;
}

Decision Evaluator::decide(const Question& question, AclOperation operation) const {
    if (const auto onCluster = clusterQuestionFor(question, operation); onCluster && allows(*onCluster, operation))
        return decide(*onCluster, operation);
    const bool isAllowed = allows(question, operation);
    QList<int> allowing;
    QList<int> denying;
    for (const int i : m_settings.superUsers.contains(question.principal) ? QList<int>() : about(question))
        if (applies(m_rules[i], question, operation, m_settings))
            (m_rules[i].permission == AclPermission::Deny ? denying : allowing).append(i);

    Decision decision;
    decision.operation = operation;
    decision.verdict = isAllowed ? Verdict::Allowed : denying.isEmpty() ? Verdict::NoRule : Verdict::Denied;
    if (const auto& deciding = isAllowed ? allowing : denying; !deciding.isEmpty()) {
        decision.rule = std::ranges::max(deciding, {}, [&](int i) { return narrowness(m_rules[i], operation); });
        const AclOperation written = m_rules[decision.rule].operation;
        decision.implied = written != operation && written != AclOperation::All;
    }
    if (!isAllowed)
        decision.overruled = allowing;
    if (question.host.isEmpty())
        decision.hostsThatDiffer = hostsThatDiffer(question, operation, isAllowed);
    return decision;
}

QList<Decision> Evaluator::decideAll(const Question& question) const {
    QList<Decision> all;
    for (const auto operation : operationsOf(question.resource))
        all.append(decide(question, operation));
    return all;
}

QStringList Evaluator::principalsOn(AclResource resource, const QString& name) const {
    QStringList all;
    for (const auto& rules : index().covering(m_rules, resource, name))
        all += rules.keys();
    all.removeDuplicates();
    all.sort();
    return all;
}

bool Evaluator::nothingWritten(AclResource resource, const QString& name) const {
    return index().covering(m_rules, resource, name).isEmpty();
}

QStringList Evaluator::principals() const {
    QSet<QString> named;
    for (const auto& rule : m_rules)
        named.insert(rule.principal);
    QStringList all = named.values();
    all.sort();
    return all;
}

} // namespace models::access
