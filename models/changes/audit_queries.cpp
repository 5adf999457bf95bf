// `samsa audit list` and `samsa audit describe`.
#include "models/audit/entry_text.h"
#include "models/base/moment.h"
#include "models/changes/command_notes.h"
#include "models/changes/text.h"
#include "models/operations/operation.h"

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::Arguments;
using operations::Parameter;
using operations::Section;

/// Returns the log after it has caught up with what other processes left behind.
Result<audit::AuditLog*> currentLog(const operations::Context& context) {
    auto* log = TRY(context.backend<audit::AuditLog>());
    TRY(takeCommandNotes(*log));
    TRY(log->closeForgotten().result());
    return log;
}

PlainCell textOrNullCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

PlainCell entryIdCell(qint64 id) {
    return id == 0 ? operations::nullCell() : idCell(id);
}

PlainCell outcomeCell(const audit::AuditEntry& entry) {
    const bool done = entry.outcome == audit::Outcome::Done;
    const QString name = entry.undoneBy != 0       ? u"undone"_s
                         : done && entry.continues ? u"started"_s
                                                   : audit::toString(entry.outcome).toLower();
    const CellState state = done                                      ? CellState::Normal
                            : entry.outcome == audit::Outcome::Failed ? CellState::Error
                                                                      : CellState::Warning;
    return {.text = audit::outcomeText(entry), .state = state, .json = name};
}

using EntryField = std::pair<Column, PlainCell>;

QList<EntryField> entryFields(const audit::AuditEntry& entry, const operations::Registry& kinds) {
    const auto extra = [](const QString& id, const QString& title) {
        return Column{.id = id, .title = title, .shownAtFirst = false};
    };
    return {
        {{u"id"_s, Text::tr("ID"), true}, idCell(entry.id)},
        {{u"time"_s, Text::tr("Time")}, operations::timeCell(entry.startedMs)},
        {{u"cluster"_s, Text::tr("Cluster")}, textOrNullCell(entry.clusterName)},
        {{u"kind"_s, Text::tr("Action")}, {.text = kinds.titleOfKind(entry.kind), .json = entry.kind}},
        {{u"target"_s, Text::tr("Target")}, {entry.target}},
        {{u"outcome"_s, Text::tr("Outcome")}, outcomeCell(entry)},
        {{u"user"_s, Text::tr("User")}, textOrNullCell(entry.actor)},
        {{u"principal"_s, Text::tr("Principal")}, textOrNullCell(entry.principal)},
        {extra(u"via"_s, Text::tr("Made from")), textOrNullCell(entry.via)},
        {extra(u"detail"_s, Text::tr("Details")), textOrNullCell(audit::detailText(entry))},
        {{u"undoes"_s, Text::tr("Undoes"), true}, entryIdCell(entry.undoes)},
        {extra(u"undoneBy"_s, Text::tr("Undone by")), entryIdCell(entry.undoneBy)},
        {extra(u"canUndo"_s, Text::tr("Can be undone")), operations::flagCell(audit::undoRefusal(entry).isEmpty())}};
}

PlainRow entryRow(qint64 id, const QList<EntryField>& fields) {
    PlainRow row{QString::number(id), {}};
    for (const auto& field : fields)
        row.cells.append(field.second);
    return row;
}

/// Accepts a stored name or a title, in any case.
Result<QString> kindNamed(const QString& text, audit::AuditLog& log, const operations::Registry& kinds) {
    const QStringList used = TRY(log.choices().result()).kinds;
    for (const auto& kind : used)
        if (text.compare(kind, Qt::CaseInsensitive) == 0 ||
            text.compare(kinds.titleOfKind(kind), Qt::CaseInsensitive) == 0)
            return kind;
    if (kinds.titleOfKind(text) != text || used.isEmpty())
        return text;
    return fail(ErrorCode::Invalid, u"--kind"_s,
                Text::tr("no entry is of the kind \"%1\"; the log has %2").arg(text, used.join(u", ")));
}

Result<Answer> listEntries(const Arguments& arguments, const operations::Context& context,
                           const operations::Registry& kinds) {
    const int limit = arguments.integer(u"limit"_s);
    if (limit < 1 || limit == std::numeric_limits<int>::max())
        return fail(ErrorCode::Invalid, u"--limit"_s, Text::tr("%1 is out of range").arg(limit));
    auto* log = TRY(currentLog(context));
    const auto& cluster = context.cluster();
    audit::AuditQuery query{.clusterKey = cluster.key,
                            .addresses = cluster.config.servers(),
                            .words = arguments.texts(u"words"_s).join(u' '),
                            .count = limit + 1,
                            .clusterName = arguments.text(u"of"_s)};
    if (query.addresses.size() > 1)
        query.addresses.append(cluster.config.bootstrapServers);
    if (arguments.has(u"kind"_s))
        query.kind = TRY(kindNamed(arguments.text(u"kind"_s), *log, kinds));
    if (arguments.has(u"since"_s))
        query.sinceMs = TRY(parseMoment(arguments.text(u"since"_s)));
    const auto entries = TRY(log->find(query).result());

    Section section{.id = u"entries"_s,
                    .title = Text::tr("Audit log"),
                    .table = {},
                    .emptyText = Text::tr("The audit log has no matching entries.")};
    for (const auto& field : entryFields({}, kinds))
        section.table.columns.append(field.first);
    for (const auto& entry : entries.mid(0, limit))
        section.table.rows.append(entryRow(entry.id, entryFields(entry, kinds)));
    if (entries.size() > limit)
        section.certainty = Certainty::atLeast(Text::tr("there are older entries beyond the limit of %1").arg(limit));
    return Answer{{section}};
}

Result<Answer> describeEntry(const Arguments& arguments, const operations::Context& context,
                             const operations::Registry& kinds) {
    auto* log = TRY(currentLog(context));
    const auto entry = TRY(log->entry(arguments.integer(u"id"_s)).result());
    const QString refusal = audit::undoRefusal(entry);
    auto fields = entryFields(entry, kinds);
    fields.append({{u"undoText"_s, Text::tr("Undo")}, textOrNullCell(refusal.isEmpty() ? entry.undoText : refusal)});
    fields.append({{u"samsaCommand"_s, Text::tr("Samsa command")}, textOrNullCell(entry.samsaCommand)});
    fields.append({{u"kafkaCommand"_s, Text::tr("Kafka command")},
                   textOrNullCell(entry.command == entry.samsaCommand ? QString() : entry.command)});
    fields.append({{u"links"_s, Text::tr("Links")}, operations::listCell(audit::linksOf(entry))});
    Section record{.id = u"entry"_s,
                   .title = Text::tr("Audit entry"),
                   .table = {{}, {entryRow(entry.id, fields)}},
                   .isRecord = true};
    for (const auto& field : std::as_const(fields))
        record.table.columns.append({field.first.id, field.first.title});

    Section values{
        .id = u"values"_s,
        .title = Text::tr("Values"),
        .table = {{{u"what"_s, Text::tr("What")}, {u"before"_s, Text::tr("Before")}, {u"after"_s, Text::tr("After")}}},
        .emptyText = Text::tr("No values were recorded.")};
    for (const auto& value : audit::valuesOf(entry))
        values.table.rows.append({QString::number(values.table.rows.size()),
                                  {{value.what}, textOrNullCell(value.before), textOrNullCell(value.after)}});
    return Answer{{record, values}};
}

} // namespace

void declareAuditQueries(operations::Registry& registry) {
    registry.add(
        {.id = u"audit list"_s,
         .title = Text::tr("List what was done with Samsa, newest first"),
         .description = Text::tr(
             "It lists the entries of all clusters unless you name one. It includes unlocks and refused changes."),
         .parameters = {{.name = u"words"_s,
                         .help = Text::tr("Only entries that contain all of these words."),
                         .positional = true,
                         .repeated = true},
                        {.name = u"of"_s,
                         .help =
                             Text::tr("Only entries of the cluster with this name, which may be stopped or removed."),
                         .completion = Parameter::Names::Connections},
                        {.name = u"kind"_s, .help = Text::tr("Only entries of this kind, such as DeleteTopic.")},
                        {.name = u"since"_s,
                         .help = Text::tr("Only entries from this time on, such as 2h or 2026-11-26.")},
                        {.name = u"limit"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("The most entries to list."),
                         .defaultValue = u"100"_s}},
         .needs = {},
         .examples = {{u"--since"_s, u"24h"_s}, {u"orders"_s, u"--kind"_s, u"AlterConfig"_s}},
         .query = [kinds = registry.kindsOnly()](const Arguments& arguments, const operations::Context& context) {
             return listEntries(arguments, context, kinds);
         }});
    registry.add(
        {.id = u"audit describe"_s,
         .title = Text::tr("Show an audit entry with its values before and after"),
         .parameters = {{.name = u"id"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("The entry's ID, from samsa audit list."),
                         .positional = true,
                         .required = true}},
         .needs = {},
         .examples = {{u"1"_s}},
         .query = [kinds = registry.kindsOnly()](const Arguments& arguments, const operations::Context& context) {
             return describeEntry(arguments, context, kinds);
         }});
}

} // namespace models::changes
