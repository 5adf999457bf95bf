// The query `mirror compare`.
#include "models/mirrors/compare_parts.h"
#include "models/mirrors/other_clusters.h"
#include "models/mirrors/text.h"
#include "models/operations/operation.h"
#include "models/registry/subject_client.h"

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

/// The flow from `source` into the target, if it gives its copies a prefix.
std::optional<MirrorFlow> renamingFlow(const MirrorFlows& ofSource, const QString& sourceName,
                                       const MirrorFlows& ofTarget) {
    const QString alias = ofSource.alias.isEmpty() ? sourceName : ofSource.alias;
    for (const auto& flow : ofTarget.flows)
        if (flow.isInbound() && flow.policy == Policy::Default && flow.source == alias)
            return flow;
    return std::nullopt;
}

operations::Section differenceSection(const QString& id, const QString& title, const PartComparison& part,
                                      const ClusterPair& pair) {
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"what"_s, Text::tr("Difference")},
                      {u"here"_s, pair.here.cluster().name},
                      {u"other"_s, pair.there.cluster().name}}};
    const auto cell = [](const QString& value) { return value.isEmpty() ? operations::nullCell() : PlainCell{value}; };
    for (const auto& each : part.differences)
        table.rows.append({QString::number(table.rows.size()),
                           {PlainCell{each.name}, PlainCell{each.what}, cell(each.here), cell(each.there)}});
    return {id, title, table, part.certainty, false, Text::tr("No differences.")};
}

Result<operations::Answer> compareClusters(const operations::Arguments& arguments, operations::Context& context) {
    auto other = TRY(connectOther(context, arguments.text(u"other"_s)));
    ClusterPair pair{context, other};
    operations::Answer answer;
    if (!arguments.flag(u"same-names"_s)) {
        const auto here = TRY(findFlows(context));
        const auto there = TRY(findFlows(other));
        pair.toHere = renamingFlow(there, other.cluster().name, here);
        pair.toThere = renamingFlow(here, context.cluster().name, there);
    }
    for (const auto& flow : {pair.toHere, pair.toThere})
        if (flow)
            answer.notes.append(Text::tr("Each topic of %1 is compared with its copy, %2.")
                                    .arg(flow->source, flow->copyName(Text::tr("TOPIC"))));
    if (pair.toHere.has_value() != pair.toThere.has_value())
        answer.notes.append(
            Text::tr("The other topics of %1 are left out.").arg((pair.toHere ? context : other).cluster().name));

    const QStringList only = arguments.texts(u"only"_s);
    const auto add = [&](const QString& id, const QString& title, PartComparison (*compare)(ClusterPair&)) {
        if (!only.isEmpty() && !only.contains(id))
            return;
        const PartComparison part = compare(pair);
        answer.sections.append(differenceSection(id, title, part, pair));
        answer.ok = answer.ok && part.differences.isEmpty() && part.certainty.isExact();
    };
    add(u"topics"_s, Text::tr("Topics"), compareTopics);
    add(u"settings"_s, Text::tr("Settings"), compareSettings);
    add(u"acls"_s, Text::tr("ACLs"), compareAcls);
    add(u"schemas"_s, Text::tr("Schemas"), compareSchemas);
    auto& last = answer.sections.last();
    if (const auto subjects = context.backend<registry::SubjectClient>();
        last.id == u"schemas" && last.certainty.isExact() && subjects && !(*subjects)->isNamed()) {
        last.emptyText = Text::tr("Not compared.");
        answer.notes.append(Text::tr("Neither cluster names a schema registry, so no schemas were compared."));
    }
    return answer;
}

} // namespace

void declareCompareClusters(operations::Registry& registry) {
    using operations::Parameter;
    registry.add(
        {.id = u"mirror compare"_s,
         .title = Text::tr("Compare two clusters"),
         .description = Text::tr("Shows differences in topics, their settings, ACLs and the newest schemas. It exits "
                                 "with 3 if there are any, or if a part could not be compared."),
         .parameters = {{.name = u"other"_s,
                         .help = Text::tr("The other saved connection or local cluster."),
                         .positional = true,
                         .required = true,
                         .completion = Parameter::Names::Connections},
                        {.name = u"only"_s,
                         .help = Text::tr("Compare only this part."),
                         .repeated = true,
                         .choices = {u"topics"_s, u"settings"_s, u"acls"_s, u"schemas"_s}},
                        {.name = u"same-names"_s,
                         .type = Parameter::Type::Flag,
                         .help =
                             Text::tr("Compare topics of the same name, even if MirrorMaker gives copies a prefix.")}},
         .examples = {{u"east"_s}, {u"east"_s, u"--only"_s, u"topics"_s, u"--only"_s, u"settings"_s}},
         .query = compareClusters});
}

} // namespace models::mirrors
