// `schema diff`.
#include "models/registry/add_schema.h"
#include "models/registry/parsed_schema.h"
#include "models/registry/schema_changes.h"
#include "models/registry/schema_plans.h"
#include "models/registry/text.h"

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

PlainCell outcomeCell(Outcome outcome) {
    static const QMap<Outcome, QString> ids{{Outcome::Reads, u"reads"_s},
                                            {Outcome::Loses, u"loses"_s},
                                            {Outcome::Unknown, u"unknown"_s},
                                            {Outcome::Misreads, u"misreads"_s},
                                            {Outcome::Fails, u"fails"_s}};
    return {ids.value(outcome)};
}

operations::Answer answerOfChanges(const SchemaChanges& changes, int earlier, int later) {
    static const QStringList kinds{u"added"_s, u"removed"_s, u"renamed"_s, u"changed"_s};
    operations::Section fields{u"changes"_s,
                               Text::tr("From version %1 to %2").arg(earlier).arg(later),
                               {{{u"field"_s, Text::tr("Field")},
                                 {u"change"_s, Text::tr("Change")},
                                 {u"what"_s, Text::tr("What")},
                                 {u"oldReaders"_s, Text::tr("Readers on version %1").arg(earlier)},
                                 {u"newReaders"_s, Text::tr("Readers on version %1").arg(later)},
                                 {.id = u"oldOutcome"_s, .title = Text::tr("Old readers"), .shownAtFirst = false},
                                 {.id = u"newOutcome"_s, .title = Text::tr("New readers"), .shownAtFirst = false}}}};
    fields.emptyText = Text::tr("No field changed.");
    if (changes.isIncomplete)
        fields.certainty = Certainty::atLeast(Text::tr("the schemas differ too much to be compared in full"));
    QStringList advice;
    for (const auto& change : changes.changes) {
        fields.table.rows.append(
            {QString::number(fields.table.rows.size()),
             {{.text = changedFieldText(change), .json = change.path},
              {.text = changeKindText(change.kind), .json = kinds.at(static_cast<int>(change.kind))},
              {change.what},
              {change.oldReaders.text},
              {change.newReaders.text},
              outcomeCell(change.oldReaders.outcome),
              outcomeCell(change.newReaders.outcome)}});
        if (!change.advice.isEmpty() && !advice.contains(change.advice))
            advice.append(change.advice);
    }
    PlainTable verdicts{{{u"direction"_s, Text::tr("Direction")},
                         {u"outcome"_s, Text::tr("Outcome")},
                         {u"verdict"_s, Text::tr("Verdict")}}};
    for (const Readers readers : {Readers::New, Readers::Old}) {
        const ReaderVerdict verdict = verdictFor(readers, changes, earlier, later);
        const QString direction = readers == Readers::New ? u"backward"_s : u"forward"_s;
        verdicts.rows.append({direction, {{direction}, outcomeCell(verdict.outcome), {verdict.headline}}});
    }
    return {{fields, {u"verdicts"_s, Text::tr("Verdicts"), verdicts}}, advice};
}

Result<operations::Answer> diffSubject(const operations::Arguments& arguments, operations::Context& context) {
    const QString subject = arguments.text(u"subject"_s);
    const QString what = Text::tr("compare versions of %1").arg(subject);
    auto* client = TRY(registryOf(context, what));
    const bool hasFile = arguments.has(u"file"_s);
    const qsizetype needed = hasFile ? 1 : 2;
    QList<int> versions = versionsIn(arguments);
    if (versions.size() > needed)
        return fail(ErrorCode::Invalid, what, Text::tr("name at most two versions, or one version and a file"));
    const auto alive = TRY(versionsOf(*client, subject, false));
    for (auto newest = alive.crbegin(); newest != alive.crend() && versions.size() < needed; ++newest)
        if (!versions.contains(*newest))
            versions.append(*newest);
    if (versions.size() < needed)
        return fail(ErrorCode::NotFound, what,
                    alive.isEmpty() ? Text::tr("there is no such subject") : Text::tr("it has only one version"));
    std::ranges::sort(versions);

    const auto earlier = TRY(fetchParsedVersion(*client, subject, versions.first()));
    ParsedSchemaPointer later;
    if (hasFile) {
        const auto all = TRY(versionsOf(*client, subject, true));
        SchemaVersion draft = earlier->version;
        draft.version = all.value(all.size() - 1) + 1;
        draft.schema.text = TRY(arguments.fileText(u"file"_s)).toUtf8();
        if (const QString type = guessSchemaType(draft.schema.text); type != u"AVRO") // Avro is only its fallback.
            draft.schema.type = type;
        later = parseVersion(draft, earlier->references);
    } else {
        later = TRY(fetchParsedVersion(*client, subject, versions.last()));
    }
    for (const auto& each : {earlier, later})
        if (!each->tree)
            return fail(ErrorCode::Invalid, what,
                        Text::tr("version %1 cannot be parsed: %2").arg(each->version.version).arg(each->problem));
    return answerOfChanges(compareVersions(*earlier->tree, *later->tree), earlier->version.version,
                           later->version.version);
}

} // namespace

void declareCompareSchema(operations::Registry& registry) {
    registry.add({
        .id = u"schema diff"_s,
        .title = Text::tr("Show what changed between two versions, and which readers it breaks"),
        .description = Text::tr("It judges both directions, whatever the subject's compatibility level is."),
        .parameters = {subjectParameter(),
                       versionsParameter(Text::tr("The versions to compare. By default, the latest two; a single one "
                                                  "is compared with the latest.")),
                       {.name = u"file"_s,
                        .type = operations::Parameter::Type::File,
                        .help = Text::tr("A schema to compare as the next version. It keeps the references.")}},
        .needs = kNeedsRegistry,
        .examples = {{u"orders-value"_s}, {u"orders-value"_s, u"--file"_s, u"schema.avsc"_s}},
        .query = diffSubject,
    });
}

} // namespace models::registry
