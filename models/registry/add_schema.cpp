#include "models/registry/add_schema.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/registry/delete_schemas.h"
#include "models/registry/parsed_schema.h"
#include "models/registry/schema_changes.h"
#include "models/registry/schema_fields.h"
#include "models/registry/schema_plans.h"
#include "models/registry/text.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace models::registry {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

/// A longer schema is left out of commands, which then name a file.
constexpr qsizetype kCommandMax = 4000;

/// The body of the registry's request.
QJsonObject draftJson(const SchemaDraft& schema) {
    QJsonObject json = schema.contract;
    json.insert(u"schema"_s, QString::fromUtf8(schema.text));
    json.insert(u"schemaType"_s, schema.type);
    QJsonArray references;
    for (const auto& each : schema.references)
        references.append(
            QJsonObject{{u"name"_s, each.name}, {u"subject"_s, each.subject}, {u"version"_s, each.version}});
    if (!references.isEmpty())
        json.insert(u"references"_s, references);
    return json;
}

/// Names the consumer groups of the topic that the subject is named after.
void nameConsumersAtRisk(Plan& plan, const operations::Context& context, const QString& subject) {
    struct TopicGroups {
        QString topic;
        QStringList groups;
    };
    const auto found =
        askKafkaBriefly<TopicGroups>(context, [subject](operations::Context& own) -> Result<TopicGroups> {
            const auto metadata = TRY(changes::metadataOf(own));
            const QString topic = topicOfSubject(
                subject, [&](const QString& name) { return changes::topicIn(metadata, name) != nullptr; });
            return TopicGroups{topic, topic.isEmpty() ? QStringList() : changes::groupsOf(own, topic)};
        });
    if (!found)
        plan.warnings.append(
            Text::tr("Kafka did not answer, so it is not known which consumer groups this may break."));
    else if (!found->groups.isEmpty())
        plan.warnings.append(Text::tr("This change may break consumer groups that read %1: %2.")
                                 .arg(found->topic, shortList(found->groups)));
}

/// Says what the new version does to readers, which a registry checks only as far as its compatibility level asks.
/// Returns whether any reader may be harmed.
bool describeChanges(Plan& plan, SubjectClient& client, int latest, const SchemaVersion& next) {
    constexpr qsizetype kMisreadShownMax = 5;
    constexpr qsizetype kDetailsMax = 20;
    const auto before = fetchParsedVersion(client, next.subject, latest);
    const auto after = resolveVersion(client, next);
    if (!before || !(*before)->tree || !after->tree) {
        plan.warnings.append(
            Text::tr("Samsa could not compare it with version %1, so it cannot tell which readers it breaks.")
                .arg(latest));
        return true;
    }
    const SchemaChanges changes = compareVersions(*(*before)->tree, *after->tree);
    plan.consequences.append(Text::tr("Compared with version %1: %2.").arg(latest).arg(changesSummary(changes)));
    bool mayHarm = false;
    for (const Readers readers : {Readers::New, Readers::Old}) {
        const ReaderVerdict verdict = verdictFor(readers, changes, latest, next.version);
        mayHarm = mayHarm || verdict.outcome != Outcome::Reads;
        if (verdict.outcome == Outcome::Reads)
            plan.consequences.append(verdict.headline);
        else if (verdict.outcome == Outcome::Misreads)
            plan.harms.append({operations::HarmKind::Unreadable, verdict.headline + u' ' + verdict.detail});
        else
            plan.warnings.append(verdict.headline + u' ' + verdict.detail);
    }
    QStringList misread;
    QStringList others;
    for (const auto& change : changes.changes) {
        const bool isMisread =
            change.oldReaders.outcome == Outcome::Misreads || change.newReaders.outcome == Outcome::Misreads;
        (isMisread ? misread : others)
            .append(Text::tr("%1 is %2: %3.").arg(changedFieldText(change), changeKindText(change.kind), change.what));
    }
    // The user needs these to decide whether to allow the harm.
    plan.consequences += misread.mid(0, kMisreadShownMax);
    plan.details += (misread.mid(kMisreadShownMax) + others).mid(0, kDetailsMax);
    return mayHarm;
}

Result<operations::Change> makeAddSchema(const operations::Arguments& arguments, operations::Context&) {
    AddSchema change{arguments.text(u"subject"_s), {}};
    const auto invalid = [&change](const QString& why) {
        return fail(ErrorCode::Invalid, Text::tr("register a schema for %1").arg(change.subject), why);
    };
    if (arguments.has(u"file"_s) == arguments.has(u"text"_s))
        return invalid(Text::tr("give the schema either as a file or with --text"));
    const QString file = TRY(arguments.fileText(u"file"_s));
    const QString text = (arguments.has(u"file"_s) ? file : arguments.text(u"text"_s)).trimmed();
    if (text.isEmpty())
        return invalid(Text::tr("the schema is empty"));
    change.schema.text = text.toUtf8();
    change.schema.type = arguments.has(u"type"_s) ? arguments.text(u"type"_s) : guessSchemaType(change.schema.text);
    static const QRegularExpression reference(uR"(^([^=]+)=(.+):(\d{1,9})$)"_s);
    for (const auto& each : arguments.texts(u"reference"_s)) {
        const auto match = reference.match(each);
        if (!match.hasMatch())
            return invalid(Text::tr("--reference takes NAME=SUBJECT:VERSION, but got '%1'").arg(each));
        change.schema.references.append({match.captured(1), match.captured(2), match.captured(3).toInt()});
    }
    if (arguments.has(u"contract"_s)) {
        change.schema.contract = QJsonDocument::fromJson(arguments.bytes(u"contract"_s)).object();
        const auto& contract = change.schema.contract;
        if (contract.isEmpty() ||
            contract.size() != int{contract.contains(u"metadata")} + int{contract.contains(u"ruleSet")})
            return invalid(Text::tr("--contract takes a JSON object with metadata, ruleSet or both"));
    }
    return change;
}

} // namespace

QString guessSchemaType(const QByteArray& text) {
    static const QRegularExpression protobuf(uR"(^\s*(syntax\s*=|edition\s*=|package\s|message\s|enum\s))"_s,
                                             QRegularExpression::MultilineOption);
    const auto json = QJsonDocument::fromJson(text);
    if (json.isNull() && protobuf.match(QString::fromUtf8(text)).hasMatch())
        return u"PROTOBUF"_s;
    const QJsonObject object = json.object();
    const bool jsonSchema = object.contains(u"$schema") || object[u"type"].toString() == u"object" ||
                            (object.contains(u"properties") && !object.contains(u"fields"));
    return jsonSchema ? u"JSON"_s : u"AVRO"_s;
}

operations::ChangeType AddSchema::type() {
    return {{{u"AddSchema"_s, Text::tr("Register schema")}}, kNeedsRegistry};
}

QJsonObject AddSchema::toJson() const {
    return {{u"kind"_s, u"AddSchema"_s}, {u"subject"_s, subject}, {u"draft"_s, draftJson(schema)}};
}

Result<AddSchema> AddSchema::fromJson(const QJsonObject& json) {
    AddSchema change{json[u"subject"].toString(), {}};
    QJsonObject draft = json[u"draft"].toObject();
    change.schema.type = draft.take(u"schemaType").toString();
    change.schema.text = draft.take(u"schema").toString().toUtf8();
    for (const QJsonValue each : draft.take(u"references").toArray())
        change.schema.references.append(
            {each[u"name"].toString(), each[u"subject"].toString(), each[u"version"].toInt()});
    change.schema.contract = draft;
    return change;
}

QList<QStringList> AddSchema::commands() const {
    QStringList words{u"schema"_s, u"add"_s, subject};
    if (schema.text.size() > kCommandMax)
        words << (schema.type == u"AVRO"       ? u"<schema.avsc>"_s
                  : schema.type == u"PROTOBUF" ? u"<schema.proto>"_s
                                               : u"<schema.json>"_s);
    else
        words << u"--text"_s << QString::fromUtf8(schema.text);
    words << u"--type"_s << schema.type;
    for (const auto& each : schema.references)
        words << u"--reference"_s << u"%1=%2:%3"_s.arg(each.name, each.subject, QString::number(each.version));
    if (!schema.contract.isEmpty())
        words << u"--contract"_s << QString::fromUtf8(QJsonDocument(schema.contract).toJson(QJsonDocument::Compact));
    return {words};
}

Result<Plan> AddSchema::plan(operations::Context& context) const {
    const QString what = Text::tr("register a schema for %1").arg(subject);
    auto* client = TRY(registryOf(context, what));
    if (subject.trimmed().isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("a subject needs a name"));
    const auto all = TRY(versionsOf(*client, subject, true));
    const auto alive = TRY(versionsOf(*client, subject, false));
    const auto known = client->find(subject, schema);
    if (!known)
        return std::unexpected(Error{known.error().code, what, known.error().why, known.error().kafkaCode});
    if (*known > 0)
        return fail(ErrorCode::NothingToDo, what, Text::tr("it is already registered as version %1").arg(*known));
    const auto problems = TRY(client->problems(subject, schema));
    if (!problems.isEmpty())
        return fail(ErrorCode::Refused, what, problems.mid(0, 3).join(u' '));
    const int next = all.isEmpty() ? 1 : all.last() + 1;
    Plan plan;
    plan.title = Text::tr("Register schema for %1").arg(subject);
    plan.action = Text::tr("Register schema");
    plan.doneText = Text::tr("Registered %1, version %2").arg(subject, QString::number(next));
    plan.headline = Text::tr("The schema will become version %2 of %1.").arg(subject, QString::number(next));
    plan.result = {.page = u"schemas"_s, .name = subject, .text = Text::tr("Open schema")};
    plan.target = plan.subject = subject;
    plan.lines.append({Text::tr("latest version"), alive.isEmpty() ? QString() : QString::number(alive.last()),
                       QString::number(next)});
    plan.lines.append(
        {Text::tr("schema"), {}, Text::tr("%1, %2").arg(typeText(schema.type), format::bytes(schema.text.size()))});
    if (!alive.isEmpty()) {
        plan.consequences.append(
            Text::tr("The registry accepts the schema. Producers that use the latest version will switch to it."));
        if (describeChanges(plan, *client, alive.last(), {subject, next, 0, schema}))
            nameConsumersAtRisk(plan, context, subject);
    }
    plan.safety = alive.isEmpty() ? operations::Safety::Safe : operations::Safety::Disruptive;
    plan.undo = DeleteSchemas{subject, {next}, false};
    plan.undoText = Text::tr("To undo it, delete the version.");
    const QByteArray json = QJsonDocument(draftJson(schema)).toJson(QJsonDocument::Compact);
    const QString path = u"/subjects/%1/versions"_s.arg(subjectPath(subject));
    plan.command = json.size() <= kCommandMax ? curlCommand(*client, "POST", path, json)
                                              : curlCommand(*client, "POST", path, "@schema.json");
    plan.expectation = operations::fingerprint(QStringList{u"schemas"_s, subject} + versionTexts(all));
    return plan;
}

Result<QString> AddSchema::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    TRY(client->add(approved, subject, schema));
    return QString();
}

Result<Verified> AddSchema::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    const auto version = TRY(client->find(subject, schema));
    return Verified{Text::tr("%1: version %2").arg(subject, QString::number(version)), version > 0};
}

void declareAddSchema(operations::Registry& registry) {
    registry.addChange<AddSchema>();
    registry.add({
        .id = u"schema add"_s,
        .title = Text::tr("Register a schema"),
        .description = Text::tr("Adds a version to a subject, or creates the subject. The plan fails if the registry "
                                "finds the schema incompatible."),
        .parameters = {subjectParameter(),
                       {.name = u"file"_s,
                        .type = operations::Parameter::Type::File,
                        .help = Text::tr("The file with the schema."),
                        .positional = true},
                       {.name = u"text"_s, .help = Text::tr("The schema itself, instead of a file.")},
                       {.name = u"type"_s,
                        .help = Text::tr("The schema's format. By default it is recognized from the text."),
                        .choices = {u"AVRO"_s, u"PROTOBUF"_s, u"JSON"_s}},
                       {.name = u"reference"_s,
                        .help = Text::tr("Another schema that it uses, as NAME=SUBJECT:VERSION."),
                        .repeated = true},
                       {.name = u"contract"_s, .help = Text::tr("Its metadata and ruleSet, as a JSON object.")}},
        .needs = kNeedsRegistry,
        .examples = {{u"payments-value"_s, u"schema.avsc"_s}},
        .change = makeAddSchema,
    });
}

} // namespace models::registry
