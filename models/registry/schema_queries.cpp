// `schema list` and `schema describe`.
#include "models/base/names.h"
#include "models/registry/parsed_schema.h"
#include "models/registry/schema_diff.h"
#include "models/registry/schema_plans.h"
#include "models/registry/subject_reads.h"
#include "models/registry/text.h"

#include <QRegularExpression>

namespace models::registry {

using namespace Qt::StringLiterals;

namespace {

PlainCell schemaTypeCell(const QString& type) {
    return {.text = typeText(type), .json = type};
}

/// Uses the registry's list of latest versions where it has one. Subjects that are missing must be asked for.
QHash<QString, SchemaVersion> latestVersions(SubjectClient& client, qsizetype subjects) {
    constexpr int kPageSize = 500;
    QHash<QString, SchemaVersion> latest;
    for (int offset = 0; offset < subjects; offset += kPageSize) {
        const auto page = client.latest(offset, kPageSize).value_or(QList<SchemaVersion>());
        for (auto version : page) {
            version.schema.text.clear();
            latest.insert(version.subject, version);
        }
        if (page.size() != kPageSize)
            break;
    }
    return latest;
}

Result<operations::Answer> listSubjects(const operations::Arguments& arguments, operations::Context& context) {
    constexpr qsizetype kAskedSinglyMax = 10;
    auto* client = TRY(registryOf(context, Text::tr("list subjects")));
    const auto list = TRY(readSubjects(*client));
    const QString wildcard = arguments.text(u"pattern"_s);
    auto subjects = list.subjects;
    subjects.removeIf([&](const SubjectFacts& each) {
        return (each.deleted && !arguments.flag(u"deleted"_s)) ||
               (!wildcard.isEmpty() && !matchesGlob(wildcard, each.name));
    });
    const auto latest = latestVersions(*client, subjects.size() > kAskedSinglyMax ? list.subjects.size() : 0);

    operations::Section section{
        u"subjects"_s,
        Text::tr("Subjects"),
        {{{u"subject"_s, Text::tr("Subject")},
          {u"type"_s, Text::tr("Type")},
          {u"version"_s, Text::tr("Version"), true},
          {u"id"_s, Text::tr("ID"), true},
          {u"references"_s, Text::tr("References"), true},
          {.id = u"deleted"_s, .title = Text::tr("Deleted"), .shownAtFirst = arguments.flag(u"deleted"_s)}}}};
    section.emptyText = Text::tr("No subject was found.");
    if (list.mayBeIncomplete)
        section.certainty = Certainty::atLeast(Text::tr("the registry limits its list of subjects"));
    for (const auto& subject : std::as_const(subjects)) {
        const auto version =
            latest.contains(subject.name) ? latest.value(subject.name) : readNewestVersion(*client, subject.name);
        if (!version && version.error().code != ErrorCode::NotFound && version.error().code != ErrorCode::NotAuthorized)
            return std::unexpected(version.error());
        PlainRow row{subject.name, {{subject.name}}};
        if (version)
            row.cells << schemaTypeCell(version->schema.type) << idCell(version->version) << idCell(version->id)
                      << countCell(version->schema.references.size());
        else
            row.cells << QList<PlainCell>(4, operations::nullCell());
        row.cells << operations::flagCell(subject.deleted);
        section.table.rows.append(row);
    }
    return operations::Answer{{section}};
}

Result<operations::Answer> describeSubject(const operations::Arguments& arguments, operations::Context& context) {
    const QString subject = arguments.text(u"subject"_s);
    const QString what = Text::tr("describe subject %1").arg(subject);
    auto* client = TRY(registryOf(context, what));
    const auto detail = readSubjectDetail(*client, subject);
    if (detail.error && detail.error->code != ErrorCode::NotFound)
        return std::unexpected(*detail.error);
    if (detail.versions.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such subject"));
    const int number = arguments.has(u"number"_s)
                           ? arguments.integer(u"number"_s)
                           : (detail.alive().isEmpty() ? detail.versions : detail.alive()).constLast();
    if (!detail.versions.contains(number))
        return fail(ErrorCode::NotFound, what,
                    Text::tr("there is no version %1; it has %2").arg(number).arg(versionsText(detail.versions)));
    const auto version = TRY(client->version(subject, number, true));
    // The detail's level is also empty if the login may not read it, which must not pass for the global level.
    const auto own = detail.level.isEmpty() ? client->level(subject) : detail.level;
    const QString level = !own ? QString() : own->isEmpty() ? client->level({}).value_or(QString()) : *own;

    const PlainTable summary{{{u"subject"_s, Text::tr("Subject")},
                              {u"version"_s, Text::tr("Version"), true},
                              {u"id"_s, Text::tr("ID"), true},
                              {u"type"_s, Text::tr("Type")},
                              {u"deleted"_s, Text::tr("Deleted")},
                              {u"compatibility"_s, Text::tr("Compatibility")},
                              {u"ownCompatibility"_s, Text::tr("Set for this subject")}},
                             {{subject,
                               {{subject},
                                idCell(number),
                                idCell(version.id),
                                schemaTypeCell(version.schema.type),
                                operations::flagCell(detail.deleted.contains(number)),
                                level.isEmpty() ? operations::nullCell() : PlainCell{level},
                                own ? operations::flagCell(!own->isEmpty()) : operations::nullCell()}}}};
    PlainTable versions{{{u"version"_s, Text::tr("Version"), true}, {u"deleted"_s, Text::tr("Deleted")}}};
    for (const int each : detail.versions)
        versions.rows.append(
            {QString::number(each), {idCell(each), operations::flagCell(detail.deleted.contains(each))}});
    PlainTable references{{{u"name"_s, Text::tr("Name")},
                           {u"subject"_s, Text::tr("Subject")},
                           {u"version"_s, Text::tr("Version"), true}}};
    for (const auto& each : version.schema.references)
        references.rows.append({each.name, {{each.name}, {each.subject}, idCell(each.version)}});
    const PlainTable text{
        {{u"text"_s, Text::tr("Text")}},
        {{subject, {{.text = readable(version.schema), .json = QString::fromUtf8(version.schema.text)}}}}};
    return operations::Answer{
        {{u"subject"_s, Text::tr("Subject"), summary, {}, true},
         {u"versions"_s, Text::tr("Versions"), versions},
         {u"references"_s, Text::tr("References"), references, {}, false, Text::tr("It uses no other schema.")},
         {u"schema"_s, Text::tr("Schema"), text, {}, true}}};
}

} // namespace

void declareSchemaQueries(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.add({
        .id = u"schema list"_s,
        .title = Text::tr("List the subjects of the schema registry"),
        .parameters = {{.name = u"pattern"_s,
                        .help = Text::tr("List only the subjects that match. * stands for any text."),
                        .positional = true},
                       {.name = u"deleted"_s,
                        .type = Type::Flag,
                        .help = Text::tr("Include deleted subjects, which can be restored.")}},
        .needs = kNeedsRegistry,
        .examples = {{}, {u"orders*"_s, u"--deleted"_s}},
        .query = listSubjects,
    });
    registry.add({
        .id = u"schema describe"_s,
        .title = Text::tr("Show a subject's schema and versions"),
        .parameters = {subjectParameter(),
                       {.name = u"number"_s,
                        .type = Type::Integer,
                        .help = Text::tr("The version to show. By default, the latest."),
                        .positional = true}},
        .needs = kNeedsRegistry,
        .examples = {{u"orders-value"_s}, {u"orders-value"_s, u"1"_s}},
        .query = describeSubject,
    });
}

} // namespace models::registry
