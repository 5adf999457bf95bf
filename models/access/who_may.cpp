#include "models/access/who_may.h"

#include "models/access/engine_acls.h"
#include "models/access/sentences.h"
#include "models/access/text.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"

#include <QMap>
#include <QSet>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;

namespace {

/// No real name has this character, so only prefixes and wildcards cover a name that ends with it.
constexpr QChar kStandIn = u'\x01';

QString someAskedNames(const QStringList& names) {
    QStringList texts;
    std::ranges::transform(names, std::back_inserter(texts), askedNameText);
    return changes::someOf(texts);
}

QStringList principalsToList(const Evaluator& evaluator, const Question& question, AclOperation operation) {
    if (!question.principal.isEmpty())
        return {question.principal};
    QStringList all = evaluator.principalsOn(question.resource, question.name);
    if (all.isEmpty())
        all.append(kAnyUser);
    if (isAlsoGrantedOnCluster(question.resource, operation))
        all += evaluator.principalsOn(client::AclResource::Cluster, kClusterName) << kAnyUser;
    all += evaluator.settings().superUsers;
    all.removeDuplicates();
    return all;
}

/// On which names one principal is allowed an operation.
struct Share {
    QStringList allowed;
    QStringList refused;
    bool dependsOnHost = false;
};

QMap<QString, Share> sharesOf(const QList<Access>& all) {
    QMap<QString, Share> shares;
    for (const auto& [principal, decision, names] : all) {
        Share& share = shares[principal];
        const bool dependsOnHost = !decision.hostsThatDiffer.isEmpty();
        (decision.verdict == Verdict::Allowed || dependsOnHost ? share.allowed : share.refused) += names;
        share.dependsOnHost = share.dependsOnHost || dependsOnHost;
    }
    return shares;
}

/// "User:a (only orders; from some hosts)". `total` is the number of names that were asked about.
QString holderText(const QString& principal, QStringList names, qsizetype total, bool dependsOnHost) {
    const QString who = principal == kAnyUser ? Text::tr("everyone") : shown(principal);
    names.sort();
    QStringList limits;
    if (names.size() < total)
        limits.append(Text::tr("only %1").arg(someAskedNames(names)));
    if (dependsOnHost)
        limits.append(Text::tr("from some hosts"));
    return limits.isEmpty() ? who : u"%1 (%2)"_s.arg(who, limits.join(u"; "_s));
}

QString holdersText(const QList<Access>& all, qsizetype total) {
    const auto shares = sharesOf(all);
    const QStringList open = shares.value(kAnyUser).allowed;
    const QSet<QString> openToEveryone(open.begin(), open.end());
    QStringList allowed;
    QStringList excepted;
    for (const auto& [principal, share] : shares.asKeyValueRange()) {
        if (!share.allowed.isEmpty())
            allowed.append(holderText(principal, share.allowed, total, share.dependsOnHost));
        QStringList refused = share.refused;
        refused.removeIf([&openToEveryone](const QString& name) { return !openToEveryone.contains(name); });
        if (!refused.isEmpty())
            excepted.append(holderText(principal, refused, open.size(), false));
    }
    const QString who = allowed.isEmpty() ? Text::tr("nobody") : firstNames(allowed);
    return excepted.isEmpty() ? who : Text::tr("%1, but not %2").arg(who, firstNames(excepted));
}

} // namespace

bool mayBePattern(const QString& name) {
    return name.contains(u'*') || (!name.isEmpty() && QStringView(u"._-").contains(name.back()));
}

QStringList namesAskedAbout(const Evaluator& evaluator, const Question& question, const QStringList& existing) {
    const QString& asked = question.name;
    if (!mayBePattern(asked) || existing.contains(asked))
        return {asked};
    QStringList names = existing;
    const QString glob = asked.contains(u'*') ? asked : QString(asked + u'*');
    // A prefix followed by the pattern's ending is a name that both of them may cover.
    const QString ending = glob.sliced(glob.indexOf(u'*')).replace(u'*', kStandIn);
    for (const auto& rule : evaluator.rules())
        if (rule.resource == question.resource && !rule.name.contains(u'*'))
            names.append(rule.pattern == client::AclPattern::Prefixed ? QString(rule.name + ending) : rule.name);
    names.removeIf([&glob](const QString& name) { return !matchesGlob(glob, name, true); });
    if (glob != asked && (names.isEmpty() || names.contains(asked)))
        return {asked};
    names.sort();
    names.append(QString(glob).replace(u'*', kStandIn));
    names.removeDuplicates();
    std::stable_partition(names.begin(), names.end(), [](const QString& name) { return !name.contains(kStandIn); });
    return names;
}

QString askedNameText(const QString& name) {
    return name.contains(kStandIn) ? Text::tr("new names in %1").arg(shown(QString(name).replace(kStandIn, u'*')))
                                   : shown(name);
}

QList<int> rulesAbout(const Evaluator& evaluator, Question question, const QStringList& names) {
    QSet<int> found;
    for (const auto& name : names + QStringList{question.name}) {
        question.name = name;
        for (const int rule : evaluator.relevantRules(question))
            found.insert(rule);
    }
    QList<int> all = found.values();
    std::ranges::sort(all);
    return all;
}

QList<Access> accessTo(const Evaluator& evaluator, Question question, const QStringList& names,
                       AclOperation operation) {
    const bool listsAll = question.principal.isEmpty();
    QMap<std::tuple<QString, int, Verdict, QStringList>, Access> byAnswer;
    for (const auto& name : names) {
        question.name = name;
        for (const auto& principal : principalsToList(evaluator, question, operation)) {
            const Decision decision = evaluator.decide({principal, question.host, question.resource, name}, operation);
            if (listsAll && decision.verdict == Verdict::NoRule && decision.hostsThatDiffer.isEmpty())
                continue;
            Access& access = byAnswer[{principal, decision.rule, decision.verdict, decision.hostsThatDiffer}];
            access.principal = principal;
            access.decision = decision;
            access.names.append(name);
        }
    }
    return byAnswer.values();
}

Access leastAccessTo(const Evaluator& evaluator, const Question& question, const QStringList& names,
                     AclOperation operation) {
    const auto all = accessTo(evaluator, question, names, operation);
    const auto refused =
        std::ranges::find_if(all, [](const Access& each) { return each.decision.verdict != Verdict::Allowed; });
    return refused != all.end() ? *refused : all.first();
}

QString whetherMay(const Evaluator& evaluator, const Question& question, const QStringList& names,
                   AclOperation operation) {
    const auto all = accessTo(evaluator, question, names, operation);
    constexpr qsizetype kAnswersMax = 6;
    QStringList lines;
    for (const auto& each : all.mid(0, kAnswersMax)) {
        const Question part{question.principal, question.host, question.resource, {}};
        lines.append(all.size() == 1
                         ? sentenceFor(evaluator, question, each.decision)
                         : u"%1: %2"_s.arg(someAskedNames(each.names), sentenceFor(evaluator, part, each.decision)));
    }
    if (const auto more = static_cast<int>(all.size() - kAnswersMax); more > 0)
        lines.append(Text::tr("The other names fall into %n more case(s).", nullptr, more));
    if (!evaluator.settings().superUsers.contains(question.principal))
        lines.append(noAclCaveat(evaluator, question.resource, names));
    return lines.join(u'\n').trimmed();
}

QString whoMay(const Evaluator& evaluator, const Question& question, const QStringList& names) {
    auto operations = operationsOf(question.resource);
    if (operations.contains(AclOperation::Read) || operations.contains(AclOperation::Write))
        operations.removeIf([](auto each) { return each != AclOperation::Read && each != AclOperation::Write; });
    QStringList lines;
    for (const auto operation : std::as_const(operations))
        lines.append(
            Text::tr("%1: %2", "operation, principals")
                .arg(nameOf(operation), holdersText(accessTo(evaluator, question, names, operation), names.size())));
    lines.append(noAclCaveat(evaluator, question.resource, names));
    return lines.join(u'\n').trimmed();
}

} // namespace models::access
