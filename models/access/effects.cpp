#include "models/access/effects.h"

#include "models/access/text.h"

#include <QMap>
#include <QSet>
#include <algorithm>
#include <map>
#include <set>

namespace models::access {

using client::AclOperation;
using client::AclResource;
using client::AclRule;

namespace {

/// Questions asked at most; a rule for everybody about everything on a large cluster is judged by a part of it.
constexpr int kQuestionsMax = 400'000;

/// The rules that only one of the two lists has.
QList<AclRule> difference(QList<AclRule> before, QList<AclRule> after) {
    QList<AclRule> all;
    std::sort(before.begin(), before.end());
    std::sort(after.begin(), after.end());
    std::set_symmetric_difference(before.begin(), before.end(), after.begin(), after.end(), std::back_inserter(all));
    return all;
}

/// No topic has a star in its name, so nobody gains or loses anything by such a rule.
bool namesNoTopic(const AclRule& rule) {
    return rule.resource == AclResource::Topic && rule.name.contains(u'*') && !isWildcard(rule) && !rule.isGlob;
}

/// What is asked about one principal and one type of resource.
struct Reach {
    QSet<QString> names;
    QSet<QString> hosts; ///< An empty one stands for all.
    std::set<AclOperation> operations;

    void unite(const Reach& other) {
        names.unite(other.names);
        hosts.unite(other.hosts);
        operations.insert(other.operations.begin(), other.operations.end());
    }
};

/// What the touched rules about one type of resource can change, by the principal that they name.
QHash<QString, Reach> reachOf(const QList<AclRule>& touched, AclResource resource, QStringList existing) {
    for (const auto& rule : touched)
        if (rule.pattern == client::AclPattern::Literal && !isWildcard(rule))
            existing.append(rule.name);
    existing.sort();
    existing.removeDuplicates();
    QHash<QString, Reach> all;
    for (const auto& rule : touched) {
        Reach& reach = all[rule.principal];
        const QStringList covered = namesCoveredBy(rule, existing);
        for (const auto& name : covered)
            reach.names.insert(name);
        // Kafka lists no transactional IDs, and groups come and go. Such a pattern stands for its own names.
        if (covered.isEmpty())
            reach.names.insert(isWildcard(rule) ? rule.name : QString(rule.name + u'*'));
        reach.hosts.insert(rule.host == kWildcard ? QString() : rule.host);
        for (const auto operation : operationsOf(resource))
            if (!reach.operations.contains(operation) && includes(rule, operation))
                reach.operations.insert(operation);
    }
    return all;
}

class EffectFinder {
public:
    EffectFinder(const Evaluator& before, const Evaluator& after, const KnownNames& known)
        : m_before(before)
        , m_after(after)
        , m_known(known) {}

    /// `touched` are the added and removed rules about this type of resource.
    void compare(AclResource resource, const QList<AclRule>& touched) {
        auto reaches = reachOf(touched, resource, m_known.of(resource));
        const auto principals = principalsToAsk(reaches.keys());
        const Reach ofEveryone = reaches.value(kAnyUser);
        if (m_before.settings().allowsEveryone.value_or(false))
            addOpenedAndClosed(resource, reaches);
        for (const auto& principal : principals.contains(kAnyUser) ? principals : principals + QStringList{kAnyUser}) {
            Reach reach = reaches.value(principal);
            reach.unite(ofEveryone);
            compareFor({principal, {}, resource, {}}, reach);
        }
    }

    [[nodiscard]] QList<Effect> effects() const {
        QList<Effect> all = m_effects;
        if (!m_unasked.isEmpty())
            all.append(
                {{}, AclOperation::Unknown, AclResource::Topic, {}, static_cast<int>(m_unasked.size()), false, {}});
        return all;
    }

private:
    /// Those with rules of their own come first, because the others fare as everybody does.
    [[nodiscard]] QStringList principalsToAsk(QStringList all) const {
        const QStringList named = m_before.principals() + m_after.principals();
        if (all.contains(kAnyUser))
            all += named + m_known.principals;
        all.removeDuplicates();
        all.sort();
        const QSet<QString> ruled(named.begin(), named.end());
        std::stable_partition(all.begin(), all.end(), [&ruled](const QString& one) { return ruled.contains(one); });
        return all;
    }

    /// The first and the last ACL of a resource change every operation, for its principal and for all others.
    void addOpenedAndClosed(AclResource resource, QHash<QString, Reach>& reaches) const {
        const auto operations = operationsOf(resource);
        Reach ofOthers;
        for (auto& reach : reaches) {
            Reach changed{reach.names, {QString()}, {operations.begin(), operations.end()}};
            changed.names.removeIf([&](const QString& name) {
                return m_before.nothingWritten(resource, name) == m_after.nothingWritten(resource, name);
            });
            if (changed.names.isEmpty())
                continue;
            reach.unite(changed);
            ofOthers.unite(changed);
        }
        reaches[kAnyUser].unite(ofOthers);
    }

    /// A change for all hosts may show only from those to which the principal's other ACLs are limited.
    [[nodiscard]] QStringList hostsToAsk(const QString& principal, QSet<QString> hosts) const {
        if (hosts.contains(QString()))
            for (const int i : m_after.relevantRules({principal, {}, AclResource::Topic, {}}))
                if (const QString& host = m_after.rules()[i].host; host != kWildcard)
                    hosts.insert(host);
        QStringList all = hosts.values();
        all.sort();
        return all;
    }

    void compareFor(Question question, const Reach& reach) {
        QStringList names = reach.names.values();
        names.sort();
        auto operations = operationsOf(question.resource);
        operations.removeIf([&reach](AclOperation each) { return !reach.operations.contains(each); });
        std::set<std::pair<QString, AclOperation>> everywhere;
        for (const auto& host : hostsToAsk(question.principal, reach.hosts)) {
            m_asked += names.size() * operations.size();
            if (m_asked > kQuestionsMax && !names.isEmpty()) {
                m_unasked.insert(question.principal);
                return;
            }
            question.host = host;
            keep(effectsFromHost(question, names, operations, everywhere));
        }
    }

    using EffectsByKind = std::map<std::pair<qsizetype, bool>, Effect>; ///< By the operation's place, and loss.

    /// `everywhere` collects what changes for all hosts, which is not said again for a single one.
    EffectsByKind effectsFromHost(Question question, const QStringList& names, const QList<AclOperation>& operations,
                                  std::set<std::pair<QString, AclOperation>>& everywhere) const {
        EffectsByKind found;
        for (const auto& name : names) {
            question.name = name;
            const auto could = m_before.allowed(question, operations);
            const auto can = m_after.allowed(question, operations);
            for (const auto operation : operations) {
                const bool gained = can.contains(operation);
                if (could.contains(operation) == gained || everywhere.contains({name, operation}))
                    continue;
                if (question.host.isEmpty())
                    everywhere.insert({name, operation});
                const Effect empty{question.principal, operation, question.resource, {}, 0, gained, question.host};
                Effect& effect = found.try_emplace({operations.indexOf(operation), !gained}, empty).first->second;
                if (++effect.count <= Effect::kNamesMax)
                    effect.names.append(name);
            }
        }
        return found;
    }

    /// Leaves out an operation that comes or goes with one that includes it, as Describe does with Read.
    void keep(const EffectsByKind& found) {
        for (const auto& entry : found) {
            const Effect& effect = entry.second;
            const auto saysIt = [&effect](const auto& each) {
                const Effect& other = each.second;
                return other.operation != effect.operation && other.gained == effect.gained &&
                       other.count == effect.count && other.names == effect.names &&
                       includes({.name = {}, .principal = {}, .operation = other.operation}, effect.operation);
            };
            if (std::ranges::none_of(found, saysIt))
                m_effects.append(effect);
        }
    }

    const Evaluator& m_before;
    const Evaluator& m_after;
    const KnownNames& m_known;
    QList<Effect> m_effects;
    QSet<QString> m_unasked;
    qsizetype m_asked = 0;
};

} // namespace

QStringList KnownNames::of(AclResource resource) const {
    return resource == AclResource::Topic ? topics : resource == AclResource::Group ? groups : QStringList();
}

QList<Effect> effectsOf(const QList<AclRule>& before, const QList<AclRule>& after, const KnownNames& known,
                        const AuthorizerSettings& settings) {
    QMap<AclResource, QList<AclRule>> touched;
    for (const auto& rule : difference(before, after))
        if (!namesNoTopic(rule))
            touched[rule.resource].append(rule);
    const Evaluator old(before, settings);
    const Evaluator fresh(after, settings);
    EffectFinder finder(old, fresh, known);
    for (const auto& [resource, rules] : touched.asKeyValueRange())
        finder.compare(resource, rules);
    return finder.effects();
}

QStringList sentencesOf(const QList<Effect>& effects, int countMax) {
    // The operations of one principal on the same things in one sentence.
    struct Group {
        Effect first;
        QStringList operations;
    };
    QList<Group> groups;
    std::map<std::tuple<QString, AclResource, bool, QString, int, QStringList>, qsizetype> places;
    int unasked = 0;
    for (const auto& effect : effects) {
        if (effect.principal.isEmpty()) {
            unasked = effect.count;
            continue;
        }
        const auto [place, isNew] = places.try_emplace(
            {effect.principal, effect.resource, effect.gained, effect.host, effect.count, effect.names}, groups.size());
        if (isNew)
            groups.append({effect, {}});
        groups[place->second].operations.append(nameOf(effect.operation));
    }
    QStringList all;
    for (const auto& group : groups) {
        if (all.size() >= countMax) {
            all.append(Text::tr("and %n more such change(s)", nullptr, static_cast<int>(groups.size() - all.size())));
            break;
        }
        const auto& effect = group.first;
        QString what = effect.resource == AclResource::Cluster ? Text::tr("on the cluster") : Text::tr("on %1 %2", "Topic, names").arg(nameOf(effect.resource), shown(effect.names.join(QStringLiteral(", "))));
        if (effect.count > effect.names.size())
            what += Text::tr(" and %n more", nullptr, effect.count - static_cast<int>(effect.names.size()));
        if (!effect.host.isEmpty())
            what += Text::tr(" from %1").arg(shown(effect.host));
        const QString pattern = effect.gained ? Text::tr("%1 gets %2 %3.", "principal, operations, on what") : Text::tr("%1 loses %2 %3.", "principal, operations, on what");
        all.append(pattern.arg(shown(effect.principal), group.operations.join(QStringLiteral(", ")), what));
    }
    if (unasked > 0)
        all.append(Text::tr("Not checked for %n principal(s): too many names match.", nullptr, unasked));
    return all;
}

} // namespace models::access
