// The query `mirror compare`.
#include "models/operations/operation.h"
#include "models/state/cluster_comparison.h"
#include "models/state/text.h"

namespace models::state {

using namespace Qt::StringLiterals;

namespace {

/// A section of the answer. Topics have two: one for their shape, and one for their settings.
struct ComparedPart {
    QString id;
    QString title;
    Kind kind;
    QString wholeItem = {}; ///< What the section calls an item that only one side has.
};

bool belongsTo(const ComparedPart& part, const ComparedItem& item, const ComparedValue& value) {
    if (item.kind != Kind::Acls && item.side != ComparedItem::Side::Both && !value.property.isEmpty())
        return false;
    return value.isSetting == (part.id == u"settings");
}

operations::Section sectionOfPart(const ComparedPart& part, const ClusterComparison& comparison,
                                  const QString& targetName) {
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"what"_s, Text::tr("Difference")},
                      {u"here"_s, targetName},
                      {u"other"_s, comparison.sourceName}}};
    const auto cell = [](QString value) {
        return value.isEmpty() ? operations::nullCell() : PlainCell{value.replace(u'\n', u"; "_s)};
    };
    for (const auto& item : comparison.items) {
        if (item.kind != part.kind || item.isUnknown())
            continue;
        const QString cluster = item.kind == Kind::Acls ? Text::tr("(cluster)") : Text::tr("(default)");
        const QString whole = item.side == ComparedItem::Side::Both ? Text::tr("newest schema") : part.wholeItem;
        for (const auto& value : item.values)
            if (belongsTo(part, item, value))
                table.rows.append({QString::number(table.rows.size()),
                                   {PlainCell{item.name.isEmpty() ? cluster : item.name},
                                    PlainCell{value.property.isEmpty() ? whole : value.property}, cell(value.target),
                                    cell(value.source)}});
    }
    const Certainty certainty = comparison.certainty.value(part.kind);
    const bool isCompared =
        certainty.kind != Certainty::Kind::Unknown && (part.kind != Kind::Schemas || comparison.hasRegistry);
    return {part.id,   part.title, table,
            certainty, false,      isCompared ? Text::tr("No differences.") : Text::tr("Not compared.")};
}

Result<operations::Answer> compareQuery(const operations::Arguments& arguments, operations::Context& context) {
    QList<ComparedPart> parts{{u"topics"_s, Text::tr("Topics"), Kind::Topics, Text::tr("topic")},
                              {u"settings"_s, Text::tr("Settings"), Kind::Topics},
                              {u"acls"_s, Text::tr("ACLs"), Kind::Acls},
                              {u"schemas"_s, Text::tr("Schemas"), Kind::Schemas, Text::tr("subject")}};
    if (const QStringList only = arguments.texts(u"only"_s); !only.isEmpty())
        parts.removeIf([&only](const ComparedPart& part) { return !only.contains(part.id); });
    CompareOptions options{arguments.text(u"other"_s), {}, arguments.flag(u"same-names"_s), true};
    for (const auto& part : std::as_const(parts))
        if (!options.kinds.contains(part.kind))
            options.kinds.append(part.kind);
    const ClusterComparison comparison = TRY(compareClusters(context, options));
    operations::Answer answer{{}, comparison.notes};
    for (const auto& part : std::as_const(parts)) {
        const auto section = sectionOfPart(part, comparison, context.cluster().name);
        answer.sections.append(section);
        answer.ok = answer.ok && section.table.rows.isEmpty() && section.certainty.isExact();
    }
    if (options.kinds.contains(Kind::Schemas) && !comparison.hasRegistry)
        answer.notes.append(Text::tr("Neither cluster names a schema registry, so no schemas were compared."));
    return answer;
}

} // namespace

void declareCompareClusters(operations::Registry& registry) {
    using operations::Parameter;
    registry.add(
        {.id = u"mirror compare"_s,
         .title = Text::tr("Compare two clusters"),
         .description = Text::tr("Shows differences in topics, their settings, ACLs and the newest schemas. It exits "
                                 "with 3 if there are any, or if a part could not be compared. To remove a difference, "
                                 "use `samsa state promote`."),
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
         .query = compareQuery});
}

} // namespace models::state
