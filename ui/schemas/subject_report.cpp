#include "ui/schemas/subject_report.h"

#include "models/base/utc.h"
#include "models/compose/editing.h"
#include "models/compose/preview.h"
#include "models/registry/schema_diff.h"
#include "models/serdes/decode.h"
#include "models/serdes/encoder.h"
#include "models/serdes/json_schema.h"

#include <QCoreApplication>
#include <QDateTime>

namespace ui::schemas {
namespace {

namespace serdes = models::serdes;

struct ReportText {
    Q_DECLARE_TR_FUNCTIONS(SubjectReport)
};

models::Result<std::shared_ptr<serdes::Schema>> writableSchemaOf(const models::registry::ParsedSchema& parsed) {
    const QByteArray& text = parsed.version.schema.text;
    if (parsed.tree->kind == serdes::SchemaKind::Avro)
        return serdes::parseAvro(text, parsed.references);
    if (parsed.tree->kind == serdes::SchemaKind::Protobuf)
        return serdes::parseProtobuf({{}, text}, parsed.references);
    return serdes::jsonSchema(text, parsed.references);
}

/// Composes a message as the Compose page would, and reads it back. So an example is always valid.
models::Result<QString> exampleOf(const models::registry::ParsedSchema& parsed) {
    namespace compose = models::compose;
    const serdes::SchemaPointer schema = TRY(writableSchemaOf(parsed));
    const auto encoder = TRY(serdes::Encoder::make(schema, {.ids = {1}}));
    compose::Destination destination;
    destination.profile.partitionCount = 1;
    destination.todayMs = models::utcTime(QDateTime::currentDateTimeUtc().date(), QTime(0, 0)).toMSecsSinceEpoch();
    destination.value.schema = models::sending::LoadedSchema{.encoder = encoder};
    destination.value.outline = encoder->outline();
    destination.value.encoder = encoder;
    compose::Draft draft;
    draft.value = {compose::PartFormat::Schema, compose::sampleText(destination.value)};
    const auto record = compose::previewDraft(draft, destination, 1).rows.value(0).record;
    if (!record || !record->value)
        return QString();
    const auto payload =
        serdes::framingOf({std::string_view(record->value->constData(), record->value->size())}).payload;
    if (schema->kind() == serdes::SchemaKind::Json)
        return models::registry::readable({parsed.version.schema.type, record->value->mid(payload.begin), {}});
    std::string json;
    serdes::JsonWriter writer(json, serdes::JsonWriter::Style::Lines);
    return schema->walk(payload, writer) ? QString() : serdes::safeText(QString::fromStdString(json), true);
}

} // namespace

SubjectReport makeReport(const ReportRequest& request) {
    const auto treeOf = [&request](int version) {
        const auto parsed = request.loaded.value(version);
        return parsed ? parsed->tree : nullptr;
    };
    SubjectReport report;
    for (qsizetype i = 0; i < request.versions.size(); ++i) {
        const int version = request.versions.at(i);
        const auto before = treeOf(request.versions.value(i - 1)), after = treeOf(version);
        if (request.loaded.contains(version) && !after)
            report.summaries.insert(version, ReportText::tr("Cannot be parsed"));
        else if (i == 0)
            report.summaries.insert(version,
                                    version == 1 ? ReportText::tr("First version") : ReportText::tr("Oldest version"));
        else if (before && after)
            report.summaries.insert(version, changesSummary(models::registry::compareVersions(*before, *after)));
    }

    QList<models::registry::NumberedTree> history;
    for (qsizetype i = request.versions.indexOf(request.shown); treeOf(request.versions.value(i)); --i)
        history.append({request.versions.at(i), treeOf(request.versions.at(i))});
    const auto shown = request.loaded.value(request.shown);
    if (shown)
        report.source = models::registry::readable(shown->version.schema);
    if (history.isEmpty())
        return report;
    report.fields = listFields(history, history.last().version == 1, request.toggledFields);
    if (const auto earlier = treeOf(request.earlier))
        report.changes = models::registry::compareVersions(*earlier, *shown->tree);
    if (request.wantsExample)
        report.example = exampleOf(*shown).value_or(QString());
    return report;
}

} // namespace ui::schemas
