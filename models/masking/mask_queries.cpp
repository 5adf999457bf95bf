// `mask list` and `mask suggest`.
#include "models/masking/managed_rules.h"
#include "models/masking/text.h"
#include "models/masking/topic_sample.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

PlainCell methodCell(Method method) {
    return {.text = toTitle(method), .json = toId(method)};
}

Result<Masks> knownMasks(const operations::Context& context) {
    const auto* source = TRY(context.backend<MaskSource>());
    auto masks = source->load(true);
    if (!masks.problem.isEmpty())
        return fail(ErrorCode::Storage, Text::tr("read the masking rules"), masks.problem);
    return masks;
}

Result<operations::Answer> listMasks(const operations::Arguments& arguments, operations::Context& context) {
    const auto managed = TRY(managedRules(context, RuleUse::List));
    operations::Section section{
        u"rules"_s, Text::tr("Masking rules"),
        PlainTable{
            {{u"topic"_s, Text::tr("Topic")}, {u"field"_s, Text::tr("Field")}, {u"method"_s, Text::tr("Method")}}}};
    section.emptyText = Text::tr("No field is masked.");
    for (const auto& [owner, rule] : managed.saved)
        if (!arguments.has(u"topic"_s) || Masks{{rule}}.appliesTo(arguments.text(u"topic"_s)))
            section.table.rows.append(
                {QString::number(section.table.rows.size()), {{rule.topic}, {rule.field}, methodCell(rule.method)}});
    const auto all = TRY(readRules(*TRY(context.backend<store::Database>())));
    if (!isOwnerOfId(managed.owners.own) && !managed.metadata && all.size() > managed.saved.size())
        section.certainty = Certainty::atLeast(Text::tr("Samsa has not learned the cluster's ID yet"));
    return operations::Answer{{section}};
}

Result<operations::Answer> suggestMasks(const operations::Arguments& arguments, operations::Context& context) {
    const QString topic = arguments.text(u"topic"_s);
    const auto masks = TRY(knownMasks(context));
    const auto found = TRY(suggestForTopic(context.cluster().config, masks, topic));
    operations::Section section{
        u"suggestions"_s, Text::tr("Suggested rules"),
        PlainTable{
            {{u"field"_s, Text::tr("Field")}, {u"method"_s, Text::tr("Method")}, {u"reason"_s, Text::tr("Reason")}}}};
    section.emptyText = Text::tr("No unmasked field of the sample looks personal.");
    QStringList command{u"samsa"_s, u"mask"_s, u"add"_s, topic};
    for (const auto& [rule, reason] : found.suggestions) {
        section.table.rows.append({rule.field, {{rule.field}, methodCell(rule.method), {reason}}});
        command.append(toText(rule));
    }
    if (found.unreadable > 0)
        section.certainty = Certainty::atLeast(
            Text::tr("%n message(s) could not be decoded", nullptr, static_cast<int>(found.unreadable)));
    operations::Answer answer{
        {section},
        {Text::tr("Messages sampled: %1. Check the other fields yourself.").arg(format::count(found.sampled))}};
    if (!found.suggestions.isEmpty())
        answer.notes.append(
            Text::tr("To add them all: %1").arg(operations::shellLine(command + context.cluster().commandOptions)));
    return answer;
}

} // namespace

void declareMaskQueries(operations::Registry& registry) {
    using operations::Parameter;
    registry.add({.id = u"mask list"_s,
                  .title = Text::tr("List the masking rules of a cluster"),
                  .parameters = {{.name = u"topic"_s,
                                  .help = Text::tr("Only the rules that apply to this topic."),
                                  .positional = true,
                                  .completion = Parameter::Names::Topics}},
                  .needs = {.savedSettings = true},
                  .examples = {{}, {u"orders"_s}},
                  .query = listMasks});
    registry.add(
        {.id = u"mask suggest"_s,
         .title = Text::tr("Find fields that look personal"),
         .description = Text::tr("It examines the names and values in the newest 2,000 messages, and prints no value."),
         .parameters = {{.name = u"topic"_s,
                         .help = Text::tr("The topic to sample."),
                         .positional = true,
                         .required = true,
                         .completion = Parameter::Names::Topics}},
         .examples = {{u"orders"_s}},
         .query = suggestMasks});
}

} // namespace models::masking
