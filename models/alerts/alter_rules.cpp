// `alert set`, `alert add-recommended` and `alert remove`.

#include "models/alerts/alert_changes.h"
#include "models/alerts/alert_operations.h"
#include "models/alerts/rule_duration.h"
#include "models/alerts/text.h"
#include "models/base/moment.h"

#include <QJsonArray>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

bool hasSameCondition(const Rule& one, const Rule& other) {
    return one.unit == other.unit && one.limit == other.limit && one.forMs == other.forMs;
}

} // namespace

operations::ChangeType AlterRules::type() {
    return {.kinds = {{u"AlterAlertRules"_s, Text::tr("Change alert rules")}}, .needs = kAlertNeeds};
}

Result<AlterRules> AlterRules::fromJson(const QJsonObject& json) {
    AlterRules read;
    for (const auto& [name, rules] : {std::pair(u"set"_s, &read.set), std::pair(u"remove"_s, &read.remove)})
        for (const auto& rule : json[name].toArray())
            rules->append(TRY(ruleFromJson(rule.toObject())));
    return read;
}

QJsonObject AlterRules::toJson() const {
    const auto array = [](const QList<Rule>& rules) {
        QJsonArray all;
        for (const auto& rule : rules)
            all.append(ruleToJson(rule));
        return all;
    };
    return {{u"kind"_s, u"AlterAlertRules"_s}, {u"set"_s, array(set)}, {u"remove"_s, array(remove)}};
}

QList<QStringList> AlterRules::commands() const {
    QList<QStringList> all;
    for (const auto& rule : set) {
        auto words = QStringList{u"alert"_s, u"set"_s} + ruleWords(rule);
        if (rule.spec().hasLimit())
            words << u"--limit"_s << typedLimit(rule).remove(u' ');
        all.append(words << u"--for"_s << typedDuration(rule.forMs).remove(u' '));
    }
    for (const auto& rule : remove)
        all.append(QStringList{u"alert"_s, u"remove"_s} + ruleWords(rule));
    return all;
}

Result<operations::Plan> AlterRules::plan(operations::Context& context) const {
    const auto stored = TRY(storedRules(context));
    const QString& cluster = context.cluster().name;
    operations::Plan plan;
    plan.title = Text::tr("Change the alert rules of %1").arg(cluster);
    AlterRules undo;
    QStringList facts;
    for (const bool removes : {false, true})
        for (const auto& rule : removes ? remove : set) {
            const auto* found = findRule(stored, rule);
            if (found == nullptr && removes)
                return fail(ErrorCode::NotFound, titleOf(rule),
                            Text::tr("there is no such rule; see samsa alert list"));
            if (found != nullptr && !removes && hasSameCondition(*found, rule))
                continue;
            const Rule before = found != nullptr ? *found : rule;
            (found != nullptr ? undo.set : undo.remove).append(before);
            const QString name = fingerprintNameOf(rule);
            facts.append(found != nullptr ? u"%1 %2 %3"_s.arg(name, typedLimit(before)).arg(before.forMs) : name);
            plan.lines.append({titleOf(rule), found != nullptr ? conditionOf(before) : QString(),
                               removes ? QString() : conditionOf(rule)});
        }
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("the rules are already set like this"));
    plan.action = Text::tr("Change rules");
    plan.doneText = Text::tr("Changed the alert rules of %1").arg(cluster);
    plan.headline = Text::tr("%n alert rule(s) will change.", nullptr, static_cast<int>(plan.lines.size()));
    plan.target = plan.lines.size() == 1 ? plan.lines.first().what
                                         : Text::tr("%n rule(s)", nullptr, static_cast<int>(plan.lines.size()));
    plan.details = {Text::tr("The cluster is not changed.")};
    for (const auto& rule : set)
        if (const QString delay = delayText(rule); !delay.isEmpty() && !plan.consequences.contains(delay))
            plan.consequences.append(delay);
    plan.expectation = operations::fingerprint(facts);
    plan.undo = undo;
    plan.undoText = Text::tr("Undo restores the previous rules.");
    return plan;
}

Result<QString> AlterRules::apply(const client::ApprovedPlan&, operations::Context& context) const {
    TRY(writeAlerts(context, [this](store::Connection& connection, const QString& key) -> Result<void> {
        const auto stored = TRY(readAlerts(connection, key));
        for (Rule rule : set) {
            const auto* found = findRule(stored.rows, rule);
            rule.mutedUntilMs = found != nullptr ? found->mutedUntilMs : 0;
            TRY(writeRule(connection, key, rule));
        }
        for (const auto& rule : remove)
            TRY(deleteRule(connection, key, rule));
        return {};
    }));
    return QString();
}

Result<operations::Verified> AlterRules::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(storedRules(context));
    const auto isStored = [&stored](const Rule& rule) { return findRule(stored, rule) != nullptr; };
    return operations::Verified{Text::tr("it has %n rule(s)", nullptr, static_cast<int>(stored.size())),
                                std::ranges::all_of(set, isStored) && std::ranges::none_of(remove, isStored)};
}

namespace {

QString limitHelp() {
    QStringList units;
    for (const problems::KindSpec& spec : problems::allKinds()) {
        if (!spec.hasLimit())
            continue;
        const QString text = spec.limit.mayBeSeconds ? Text::tr("%1 in %2 or as a time") : Text::tr("%1 in %2");
        units.append(text.arg(nameOf(spec.kind), nameOf(spec.limit.unit)));
    }
    return Text::tr("The limit: %1.").arg(units.join(u", "_s));
}

Result<operations::Change> ruleToSet(const operations::Arguments& arguments, const operations::Context& context) {
    Rule rule = TRY(namedRule(arguments));
    const auto stored = TRY(storedRules(context));
    if (const auto* found = findRule(stored, rule))
        rule = *found;
    rule.isRecommended = false;
    if (arguments.has(u"limit"_s))
        rule = TRY(withLimit(rule, arguments.text(u"limit"_s)));
    if (arguments.has(u"for"_s))
        rule.forMs = TRY(parseDuration(arguments.text(u"for"_s)));
    return operations::Change(AlterRules{.set = {rule}});
}

Result<operations::Change> missingRules(const operations::Arguments&, const operations::Context& context) {
    const auto stored = TRY(storedRules(context));
    auto rules = recommendedRules(context.cluster().config);
    rules.removeIf([&stored](const Rule& rule) { return findRule(stored, rule) != nullptr; });
    return operations::Change(AlterRules{.set = rules});
}

Result<operations::Change> ruleToRemove(const operations::Arguments& arguments, const operations::Context&) {
    const Rule rule = TRY(namedRule(arguments));
    return operations::Change(AlterRules{.remove = {rule}});
}

} // namespace

void declareAlterRules(operations::Registry& registry) {
    registry.addChange<AlterRules>();
    auto settings = ruleParameters(true);
    settings.append({.name = u"limit"_s, .help = limitHelp()});
    settings.append({.name = u"for"_s, .help = Text::tr("How long the problem must last, such as 2min.")});
    registry.add(
        {.id = u"alert set"_s,
         .title = Text::tr("Add or change an alert rule"),
         .description = Text::tr("Options that you leave out keep their values, or get their defaults in a new rule."),
         .parameters = settings,
         .needs = kAlertNeeds,
         .examples = {{u"lag"_s, u"--group"_s, u"billing"_s, u"--limit"_s, u"5min"_s},
                      {u"disk"_s, u"--limit"_s, u"90"_s, u"--for"_s, u"10min"_s}},
         .change = ruleToSet,
         .forAssistants = false});
    registry.add({.id = u"alert add-recommended"_s,
                  .title = Text::tr("Add the recommended alert rules that a cluster lacks"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .change = missingRules,
                  .forAssistants = false});
    registry.add({.id = u"alert remove"_s,
                  .title = Text::tr("Remove an alert rule"),
                  .parameters = ruleParameters(true),
                  .needs = kAlertNeeds,
                  .examples = {{u"disk"_s}, {u"lag"_s, u"--group"_s, u"billing"_s}},
                  .change = ruleToRemove,
                  .forAssistants = false});
}

} // namespace models::alerts
