#include "models/masking/mask_changes.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/masking/earlier_copies.h"
#include "models/masking/managed_rules.h"
#include "models/masking/masker.h"
#include "models/masking/repeated_keys.h"
#include "models/masking/text.h"
#include "models/masking/topic_sample.h"
#include "models/operations/operation.h"
#include "models/registry/registry.h"
#include "models/store/database.h"

#include <ranges>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

const Rule* ruleForSamePlace(const QList<Rule>& rules, const Rule& wanted) {
    const auto found = std::ranges::find_if(
        rules, [&wanted](const Rule& rule) { return rule.topic == wanted.topic && rule.field == wanted.field; });
    return found != rules.end() ? &*found : nullptr;
}

/// For each place, the rule that counts.
QList<Rule> currentRules(const ManagedRules& managed) {
    QList<Rule> rules;
    for (const auto& each : managed.saved | std::views::reverse)
        if (ruleForSamePlace(rules, each.rule) == nullptr)
            rules.append(each.rule);
    return rules;
}

/// Checks and respells the rules, and keeps the last one for each place.
Result<QList<Rule>> normalized(const QList<Rule>& rules) {
    QList<Rule> checked;
    for (auto rule = rules.crbegin(); rule != rules.crend(); ++rule)
        if (const Rule parsed = TRY(parseRule(rule->topic, toText(*rule))); !ruleForSamePlace(checked, parsed))
            checked.prepend(parsed);
    return checked;
}

QList<QStringList> maskCommands(const QString& verb, const QList<Rule>& rules) {
    QList<QStringList> commands;
    for (const auto& rule : rules) {
        if (commands.isEmpty() || commands.last()[2] != rule.topic)
            commands.append(QStringList{u"mask"_s, verb, rule.topic});
        commands.last().append(verb == u"add" ? toText(rule) : rule.field);
    }
    return commands;
}

QString placesOf(const QList<Rule>& rules) {
    return rules.size() == 1 ? Text::tr("%1 in %2").arg(rules[0].field, rules[0].topic)
                             : Text::tr("%n field(s)", nullptr, static_cast<int>(rules.size()));
}

/// The first few of the existing topics that a rule's name or pattern matches.
QStringList topicsToSample(const ManagedRules& managed, const Rule& rule) {
    constexpr qsizetype kTopicsMax = 5;
    QStringList names;
    if (managed.metadata)
        for (const auto& topic : managed.metadata->topics)
            if (topic.name == rule.topic || (matchesGlob(rule.topic, topic.name, true) && !topic.internal))
                names.append(topic.name);
    names.sort();
    return names.mid(0, kTopicsMax);
}

/// The fields of the topic's keys that repeat a value which `rules` mask.
QStringList keysRepeating(const client::ClientConfig& config, const QList<client::Record>& sample, QList<Rule> rules,
                          const QString& topic) {
    if (sample.isEmpty())
        return {};
    for (auto& rule : rules) // A pseudonym would need the cluster's secret.
        rule.method = rule.method == Method::Show ? Method::Show : Method::Hide;
    const auto decoder = std::make_shared<serdes::Decoder>(serdes::Choice(), registry::Registry::of(config), topic);
    return findKeyRepeats(sample, Masks{rules}, topic, decoder, decoder).fields;
}

/// A rule with a mistyped field masks nothing, so the plan says whether the newest messages have each field.
/// It also says which keys will be masked, and returns their fields by topic.
QMap<QString, QStringList> checkFields(const client::ClientConfig& config, const ManagedRules& managed,
                                       const QList<Rule>& rules, operations::Plan& plan) {
    QMap<QString, QList<client::Record>> samples;
    for (const auto& rule : rules) {
        qsizetype lacking = 0;
        bool isFound = false;
        for (const auto& topic : topicsToSample(managed, rule)) {
            if (!samples.contains(topic))
                samples.insert(topic, sampleTopic(config, topic).value_or(QList<client::Record>()));
            const auto sample = samples.value(topic);
            const auto decoder =
                std::make_shared<serdes::Decoder>(serdes::Choice(), registry::Registry::of(config), topic);
            Masker masker(Masks{{Rule{topic, rule.field, Method::Hide}}}, topic, decoder, decoder);
            isFound = std::ranges::any_of(sample, [&](const client::Record& record) {
                lacking += masker.mask(record) ? 1 : 0;
                return masker.hits().value(0) > 0;
            });
            if (isFound)
                break;
        }
        if (!isFound && lacking > 0)
            plan.warnings.append(Text::tr("No message in a sample of %1 has %2. If the name is mistyped, this rule "
                                          "masks nothing.")
                                     .arg(format::count(lacking), placesOf({rule})));
        else if (!isFound)
            plan.consequences.append(
                Text::tr("Samsa could not check that messages have %1, so check its spelling.").arg(placesOf({rule})));
    }
    QMap<QString, QStringList> repeats;
    for (const auto& [topic, sample] : samples.asKeyValueRange())
        if (const auto fields = keysRepeating(config, sample, currentRules(managed) + rules, topic);
            !fields.isEmpty()) {
            repeats.insert(topic, fields);
            plan.consequences.append(
                Text::tr("The keys of %1 repeat a masked field, so all of them get pseudonyms.").arg(topic));
        }
    return repeats;
}

Result<operations::Plan> planRules(const operations::Context& context, const QList<Rule>& toAdd,
                                   const QList<Rule>& toRemove) {
    const auto managed = TRY(managedRules(context, RuleUse::Change));
    const auto own = currentRules(managed);
    auto wanted = TRY(normalized(toAdd));
    const auto unwanted = TRY(normalized(toRemove));
    operations::Plan plan;
    for (const auto& rule : TRY(normalized(TRY(rulesForEarlierCopies(context, managed, own, wanted)))))
        if (ruleForSamePlace(wanted, rule) == nullptr && ruleForSamePlace(unwanted, rule) == nullptr) {
            wanted.append(rule);
            plan.consequences.append(
                Text::tr("%1 holds copies from an earlier replay, so it is masked too.").arg(rule.topic));
        }
    plan.consequences.removeDuplicates();
    QList<Rule> added;
    QList<Rule> removed;
    AddMasks undo;
    QStringList facts;
    QStringList topics;
    const auto note = [&](const Rule& rule, const Rule* before, const QString& after) {
        plan.lines.append({placesOf({rule}), before != nullptr ? toTitle(before->method) : QString(), after});
        facts << rule.topic << rule.field << (before != nullptr ? toId(before->method) : QString());
        topics.append(rule.topic);
        if (before != nullptr)
            undo.rules.append(*before);
        else
            undo.removed.append(rule);
    };
    for (const auto& rule : wanted) {
        if (own.contains(rule))
            continue;
        added.append(rule);
        note(rule, ruleForSamePlace(own, rule), toTitle(rule.method));
    }
    for (const auto& rule : unwanted) {
        const auto* before = ruleForSamePlace(own, rule);
        if (before == nullptr)
            return fail(ErrorCode::NotFound, placesOf({rule}),
                        Text::tr("%1 has no such rule; samsa mask list shows its rules").arg(context.cluster().name));
        const auto isOfEarlierCluster = [&](const SavedRule& each) {
            return each.owner != managed.owners.own && isOwnerOfId(each.owner) && each.rule == *before;
        };
        if (std::ranges::any_of(managed.saved, isOfEarlierCluster))
            return fail(ErrorCode::Unreachable, placesOf({rule}),
                        Text::tr("Samsa does not know yet which cluster %1 leads to; connect to it first")
                            .arg(context.cluster().name));
        removed.append(*before);
        note(rule, before, {});
    }
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, placesOf(wanted), Text::tr("it is already masked in this way"));

    topics.removeDuplicates();
    plan.target = topics.join(u", ");
    plan.expectation = operations::fingerprint(facts);
    if (added.isEmpty()) {
        plan.change = RemoveMasks{removed};
        plan.title = Text::tr("Stop masking %1").arg(placesOf(removed));
        plan.action = Text::tr("Stop masking");
        plan.doneText = Text::tr("Stopped masking %1").arg(placesOf(removed));
        plan.headline = Text::tr("Samsa will stop masking %1.").arg(placesOf(removed));
    } else {
        plan.title = Text::tr("Mask %1").arg(placesOf(added));
        plan.action = Text::tr("Mask");
        plan.doneText = Text::tr("Masked %1").arg(placesOf(added));
        plan.headline = Text::tr("Samsa will apply the new masking rules to %1.").arg(placesOf(added));
        plan.details = {
            Text::tr("Lists, exports, copies to other clusters, commands and assistants get masked values."),
            Text::tr("Messages in which the field cannot be found for certain are withheld."),
            Text::tr("Dead-letter and retry topics that are named after the topic are masked, too, as is any dead "
                     "letter whose headers name it.")};
        plan.change = AddMasks{added, removed, checkFields(context.cluster().config, managed, added, plan)};
    }
    plan.details.append(Text::tr("The rules are kept on this computer. The cluster is not changed."));
    const bool shows = std::ranges::count(added, Method::Show, &Rule::method) > 0;
    if (!undo.rules.isEmpty() || shows) {
        plan.safety = operations::Safety::Disruptive;
        plan.warnings.append(
            shows               ? Text::tr("The fields that are left visible show their originals, also to assistants.")
            : removed.isEmpty() ? Text::tr("This replaces a rule, and the new method may show more.")
                                : Text::tr("Originals will be visible, also to assistants."));
    }
    plan.undo = undo.rules.isEmpty() ? operations::Change(RemoveMasks{undo.removed}) : operations::Change(undo);
    plan.undoText = Text::tr("Undo restores the rules as they are now.");
    return plan;
}

Result<QString> applyRules(const operations::Context& context, const QList<Rule>& added, const QList<Rule>& removed,
                           const QMap<QString, QStringList>& repeatingKeys) {
    auto* database = TRY(context.backend<store::Database>());
    const auto owners = TRY(managedRules(context, RuleUse::Continue)).owners;
    TRY(saveRules(*database, owners.own, added, removed));
    for (const auto& other : owners.others)
        if (!isOwnerOfId(other))
            TRY(saveRules(*database, other, {}, removed));
    for (const auto& [topic, fields] : repeatingKeys.asKeyValueRange())
        TRY(saveKeyRepeats(*database, owners.own, topic, fields));
    return QString();
}

Result<operations::Verified> verifyRules(const operations::Context& context, const QList<Rule>& added,
                                         const QList<Rule>& removed) {
    const auto own = currentRules(TRY(managedRules(context, RuleUse::Continue)));
    const QString count = Text::tr("%n rule(s)", nullptr, static_cast<int>(own.size()));
    return operations::Verified{
        own.size() > added.size() ? Text::tr("%1 in all").arg(count) : count,
        std::ranges::all_of(added, [&own](const Rule& rule) { return own.contains(rule); }) &&
            std::ranges::none_of(removed, [&own](const Rule& rule) { return ruleForSamePlace(own, rule) != nullptr; })};
}

Result<QList<Rule>> rulesOfArguments(const operations::Arguments& arguments) {
    QList<Rule> rules;
    for (const auto& field : arguments.texts(u"field"_s))
        rules.append(TRY(parseRule(arguments.text(u"topic"_s), field)));
    return rules;
}

} // namespace

operations::ChangeType AddMasks::type() {
    return {.kinds = {{u"AddMasks"_s, Text::tr("Add masking rules")}}, .needs = {.savedSettings = true}};
}

Result<AddMasks> AddMasks::fromJson(const QJsonObject& json) {
    AddMasks read{TRY(rulesFromJson(json[u"rules"].toArray()))};
    read.removed = TRY(rulesFromJson(json[u"removed"].toArray()));
    return read;
}

QJsonObject AddMasks::toJson() const {
    return {{u"kind"_s, u"AddMasks"_s}, {u"rules"_s, masking::toJson(rules)}, {u"removed"_s, masking::toJson(removed)}};
}

QList<QStringList> AddMasks::commands() const {
    return maskCommands(u"add"_s, rules) + maskCommands(u"remove"_s, removed);
}

Result<operations::Plan> AddMasks::plan(operations::Context& context) const {
    return planRules(context, rules, removed);
}

Result<QString> AddMasks::apply(const client::ApprovedPlan&, operations::Context& context) const {
    return applyRules(context, rules, removed, repeatingKeys);
}

Result<operations::Verified> AddMasks::verify(const operations::Plan&, operations::Context& context) const {
    return verifyRules(context, rules, removed);
}

operations::ChangeType RemoveMasks::type() {
    return {.kinds = {{u"RemoveMasks"_s, Text::tr("Remove masking rules")}}, .needs = {.savedSettings = true}};
}

Result<RemoveMasks> RemoveMasks::fromJson(const QJsonObject& json) {
    return RemoveMasks{TRY(rulesFromJson(json[u"rules"].toArray()))};
}

QJsonObject RemoveMasks::toJson() const {
    return {{u"kind"_s, u"RemoveMasks"_s}, {u"rules"_s, masking::toJson(rules)}};
}

QList<QStringList> RemoveMasks::commands() const {
    return maskCommands(u"remove"_s, rules);
}

Result<operations::Plan> RemoveMasks::plan(operations::Context& context) const {
    return planRules(context, {}, rules);
}

Result<QString> RemoveMasks::apply(const client::ApprovedPlan&, operations::Context& context) const {
    return applyRules(context, {}, rules, {});
}

Result<operations::Verified> RemoveMasks::verify(const operations::Plan&, operations::Context& context) const {
    return verifyRules(context, {}, rules);
}

void declareMaskChanges(operations::Registry& registry) {
    using operations::Arguments;
    using operations::Change;
    using operations::Parameter;
    const Parameter topic{.name = u"topic"_s,
                          .help = Text::tr("The topic. A * matches any text."),
                          .positional = true,
                          .required = true,
                          .completion = Parameter::Names::Topics};
    const auto fields = [](const QString& help) {
        return Parameter{.name = u"field"_s, .help = help, .positional = true, .required = true, .repeated = true};
    };
    registry.addChange<AddMasks>();
    registry.addChange<RemoveMasks>();
    // Assistants cannot add rules either, because a new rule can replace a stricter one.
    registry.add(
        {.id = u"mask add"_s,
         .title = Text::tr("Mask fields of a topic's messages"),
         .description = Text::tr("The rules are kept on this computer, so a locked cluster can get them too."),
         .parameters =
             {topic, fields(Text::tr(
                         "A field such as value.customer.email. Append =last4, =hide or "
                         "=remove if it should not get a pseudonym. =show leaves a field of a masked group visible."))},
         .needs = {.savedSettings = true},
         .examples = {{u"orders"_s, u"value.email"_s, u"value.iban=last4"_s},
                      {u"shop.*"_s, u"headers.authorization=remove"_s}},
         .change = [](const Arguments& arguments, operations::Context&) -> Result<Change> {
             return Change(AddMasks{TRY(rulesOfArguments(arguments))});
         },
         .forAssistants = false});
    registry.add({.id = u"mask remove"_s,
                  .title = Text::tr("Stop masking fields"),
                  .parameters = {topic, fields(Text::tr("The field of a rule, as `samsa mask list` shows it."))},
                  .needs = {.savedSettings = true},
                  .examples = {{u"orders"_s, u"value.email"_s}},
                  .change = [](const Arguments& arguments, operations::Context&) -> Result<Change> {
                      return Change(RemoveMasks{TRY(rulesOfArguments(arguments))});
                  },
                  .forAssistants = false});
}

} // namespace models::masking
