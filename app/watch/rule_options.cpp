#include "app/watch/rule_options.h"

#include "models/base/moment.h"
#include "models/connect/connect_settings.h"

#include <QDateTime>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;
using operations::Arguments;
using problems::KindSpec;

namespace {

auto badRuleOption(const QString& name, const QString& why) {
    return fail(ErrorCode::Invalid, u"--"_s + name, why);
}

/// Splits at the last '=', because a group's name may contain one. Without any, the name is empty.
std::pair<QString, QString> nameAndValue(const QString& text) {
    const auto at = text.lastIndexOf(u'=');
    return {text.left(std::max<qsizetype>(at, 0)), text.mid(at + 1)};
}

/// Some kinds have an option of their own, such as --stalled GROUP.
bool hasOwnOption(const Arguments& given, const KindSpec& spec) {
    return spec.takesPattern() && given.has(nameOf(spec.kind));
}

bool needsLimit(const KindSpec& spec) {
    return spec.takesPattern() && spec.limit.role == problems::LimitSpec::Role::Defines;
}

Result<Rule> ruleOfArgument(const KindSpec& spec, const QString& argument) {
    const QString name = nameOf(spec.kind);
    if (!needsLimit(spec)) {
        if (argument.isEmpty())
            return badRuleOption(name, u"expected a %1 or a pattern, such as 'etl-*'"_s.arg(subjectWordOf(spec.kind)));
        return defaultRule(spec.kind, argument);
    }
    const auto [pattern, limit] = nameAndValue(argument);
    const auto rule = withLimit(defaultRule(spec.kind, pattern), limit);
    if (pattern.isEmpty() || !rule)
        return badRuleOption(name, u"expected GROUP=LIMIT, such as billing=10000 or billing=5min"_s);
    return rule;
}

Result<QList<Rule>> addedRules(const Arguments& given) {
    QList<Rule> rules;
    for (const KindSpec& spec : problems::allKinds()) {
        if (!hasOwnOption(given, spec))
            continue;
        for (const auto& argument : given.texts(nameOf(spec.kind))) {
            const Rule rule = TRY(ruleOfArgument(spec, argument));
            if (std::ranges::count(rules, rule.id(), &Rule::id) > 0)
                return badRuleOption(nameOf(spec.kind), u"'%1' is given twice"_s.arg(rule.pattern));
            rules.append(rule);
        }
    }
    return rules;
}

/// The rules of one kind that --only names. None of them rests, because the user has asked for it.
Result<QList<Rule>> rulesNamed(const QString& name, QList<Rule> saved, const Arguments& given,
                               const client::ClientConfig& config) {
    const auto kind = problems::problemKindOf(name);
    if (!kind)
        return badRuleOption(u"only"_s, u"there is no alert named '%1'; see samsa watch --help"_s.arg(name));
    const KindSpec& spec = problems::specOf(*kind);
    if (spec.recommended == KindSpec::Recommended::WithConnect && connect::connectClustersOf(config).isEmpty())
        return badRuleOption(
            u"only"_s, u"%1 needs a Connect cluster: add one to the connection, or use --connect URL"_s.arg(name));
    if (hasOwnOption(given, spec))
        return {};
    saved.removeIf([&kind](const Rule& rule) { return rule.kind != *kind; });
    if (saved.isEmpty() && needsLimit(spec))
        return badRuleOption(u"only"_s, u"%1 needs --%1 GROUP=LIMIT"_s.arg(name));
    for (Rule& rule : saved)
        rule.isRecommended = false;
    return saved.isEmpty() ? QList{defaultRule(*kind)} : saved;
}

void putRules(QList<Rule>& rules, const QList<Rule>& newer) {
    rules.removeIf([&newer](const Rule& rule) { return std::ranges::count(newer, rule.id(), &Rule::id) > 0; });
    rules += newer;
}

bool namesRule(const QString& name, const Rule& rule) {
    return name.isEmpty() || name == rule.id() || name == nameOf(rule.kind);
}

/// Calls `apply` for each argument of the option that names the rule, in their order.
Result<void> applyToRule(const Arguments& given, const QString& option, Rule& rule,
                         const std::function<Result<void>(Rule&, const QString&)>& apply) {
    for (const auto& argument : given.texts(option)) {
        const auto [name, value] = nameAndValue(argument);
        if (!namesRule(name, rule))
            continue;
        if (const auto applied = apply(rule, value); !applied)
            return badRuleOption(option, u"'%1' is not valid for %2. %3"_s.arg(value, rule.id(), applied.error().why));
    }
    return {};
}

Result<void> setRuleLimit(Rule& rule, const QString& text) {
    rule = TRY(withLimit(rule, text));
    rule.isRecommended = false;
    return {};
}

Result<void> setRuleDuration(Rule& rule, const QString& text) {
    rule.forMs = TRY(parseDuration(text));
    return {};
}

Result<void> muteRule(qint64 nowMs, Rule& rule, const QString& text) {
    const qint64 forMs = TRY(parseDuration(text));
    rule.mutedUntilMs = forMs > 0 ? nowMs + forMs : 0;
    return {};
}

QStringList adjustingOptions() {
    return {u"limit"_s, u"for"_s, u"mute"_s};
}

/// A saved mute that lasts longer stays.
Result<Rule> adjustedRule(const Arguments& given, const Rule& saved, qint64 nowMs) {
    Rule rule = saved;
    TRY(applyToRule(given, u"limit"_s, rule, setRuleLimit));
    TRY(applyToRule(given, u"for"_s, rule, setRuleDuration));
    TRY(applyToRule(given, u"mute"_s, rule, std::bind_front(muteRule, nowMs)));
    rule.mutedUntilMs = std::max(rule.mutedUntilMs, saved.mutedUntilMs);
    return rule;
}

Result<void> checkAdjustedNames(const Arguments& given, const QList<Rule>& rules) {
    for (const QString& option : adjustingOptions()) {
        for (const auto& argument : given.texts(option)) {
            const QString name = nameAndValue(argument).first;
            if (std::ranges::none_of(rules, std::bind_front(namesRule, name)))
                return badRuleOption(option, u"'%1' is not among the alerts being watched"_s.arg(name));
        }
    }
    return {};
}

bool choosesRules(const Arguments& given) {
    return given.has(u"only"_s) || std::ranges::any_of(problems::allKinds(), std::bind_front(hasOwnOption, given));
}

} // namespace

bool hasOwnRules(const Arguments& given) {
    return choosesRules(given) || given.has(u"no-alerts"_s) || given.has(u"once"_s);
}

QList<Rule> watchedRules(StoredAlerts stored, const client::ClientConfig& config) {
    stored.isProduction = true;
    return stored.rulesFor(config);
}

Adjustment adjustmentOf(const Arguments& given) {
    if (std::ranges::none_of(adjustingOptions(), [&given](const QString& option) { return given.has(option); }))
        return {};
    return [given, startMs = QDateTime::currentMSecsSinceEpoch()](const Rule& rule) {
        return adjustedRule(given, rule, startMs).value_or(rule);
    };
}

Result<QList<Rule>> rulesOf(const Arguments& given, const QList<Rule>& watched, const client::ClientConfig& config) {
    const bool isOnce = given.has(u"once"_s);
    QList<Rule> rules;
    if (given.has(u"no-alerts"_s)) {
        if (choosesRules(given))
            return badRuleOption(u"no-alerts"_s, u"it cannot be combined with options that choose rules"_s);
    } else if (!given.has(u"only"_s)) {
        rules = watched;
    }
    for (const auto& name : given.texts(u"only"_s)) {
        const auto named = TRY(rulesNamed(name, watched, given, config));
        putRules(rules, named);
    }
    const auto added = TRY(addedRules(given));
    putRules(rules, added);
    TRY(checkAdjustedNames(given, rules));
    for (Rule& rule : rules) {
        rule = TRY(adjustedRule(given, rule, QDateTime::currentMSecsSinceEpoch()));
        rule.forMs = isOnce ? 0 : rule.forMs;
    }
    return rules;
}

} // namespace app::watch
