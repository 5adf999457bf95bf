#include "models/registry/parsed_schema.h"

#include "models/registry/subject_client.h"
#include "models/registry/text.h"
#include "models/serdes/json_value.h"

#include <QRegularExpression>

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

Result<serdes::SchemaTree> treeOf(const SchemaDraft& schema, const QList<serdes::SchemaText>& references) {
    if (schema.type == u"AVRO")
        return serdes::avroTree(schema.text, references);
    if (schema.type == u"PROTOBUF")
        return serdes::protobufTree(schema.text, references);
    if (schema.type == u"JSON")
        return serdes::jsonSchemaTree(schema.text, references);
    return fail(ErrorCode::Unsupported, schema.type, Text::tr("its type is %1").arg(schema.type));
}

Result<QList<serdes::SchemaText>> fetchReferences(SubjectClient& client, const SchemaVersion& root) {
    constexpr qsizetype kFetchedMax = 200;
    QList<serdes::SchemaText> texts;
    QList<SchemaVersion> pending{root};
    while (!pending.isEmpty()) {
        const SchemaVersion parent = pending.takeFirst();
        // A subject that names no context is in the context of its parent.
        const QString context =
            parent.subject.startsWith(u":.") ? parent.subject.section(u':', 0, 1) + u':' : QString();
        for (const auto& reference : parent.schema.references) {
            if (std::ranges::count(texts, reference.name, &serdes::SchemaText::name) > 0)
                continue;
            if (texts.size() >= kFetchedMax)
                return fail(ErrorCode::Unsupported, root.subject,
                            Text::tr("it has more than %1 references").arg(kFetchedMax));
            const QString subject =
                reference.subject.startsWith(u":.") ? reference.subject : context + reference.subject;
            auto found = client.version(subject, reference.version, true);
            if (!found)
                return fail(found.error().code, subject,
                            Text::tr("its reference %1 cannot be read (%2)").arg(reference.name, found.error().why));
            found->subject = subject;
            texts.append({reference.name, found->schema.text});
            pending.append(*found);
        }
    }
    return texts;
}

void collectFieldNames(const serdes::JsonValue& json, QStringList& names) {
    for (const auto& child : json.children) {
        if (const auto* name = json.name == "fields" ? child.find("name") : nullptr)
            names.append(QString::fromStdString(name->text));
        else if (json.name == "properties")
            names.append(QString::fromStdString(child.name));
        collectFieldNames(child, names);
    }
}

} // namespace

ParsedSchemaPointer parseVersion(const SchemaVersion& version, const QList<serdes::SchemaText>& references) {
    ParsedSchema parsed{version, references};
    if (auto tree = treeOf(version.schema, references))
        parsed.tree = std::make_shared<const serdes::SchemaTree>(std::move(*tree));
    else
        parsed.problem = tree.error().why;
    if (serdes::JsonValue json; version.schema.type == u"JSON" && serdes::readJson(version.schema.text, &json))
        if (const auto* title = json.find("title"))
            parsed.title = QString::fromStdString(title->text);
    return std::make_shared<const ParsedSchema>(std::move(parsed));
}

ParsedSchemaPointer resolveVersion(SubjectClient& client, const SchemaVersion& version) {
    const auto references = fetchReferences(client, version);
    if (!references)
        return std::make_shared<const ParsedSchema>(
            ParsedSchema{.version = version, .problem = references.error().why});
    return parseVersion(version, *references);
}

Result<ParsedSchemaPointer> fetchParsedVersion(SubjectClient& client, const QString& subject, int version) {
    SchemaVersion found = TRY(client.version(subject, version, true));
    found.subject = subject;
    return resolveVersion(client, found);
}

QStringList fieldNamesIn(const SchemaDraft& schema) {
    static const QRegularExpression protobufField(uR"([\w>]\s+(\w+)\s*=\s*\d+\s*[;\[])"_s);
    QStringList names;
    if (schema.type == u"PROTOBUF") {
        for (const auto& match : protobufField.globalMatch(QString::fromUtf8(schema.text)))
            names.append(match.captured(1));
    } else if (serdes::JsonValue json; serdes::readJson(schema.text, &json)) {
        collectFieldNames(json, names);
    }
    names.removeDuplicates();
    return names;
}

QString typeText(const QString& type) {
    static const QMap<QString, QString> names{
        {u"AVRO"_s, u"Avro"_s}, {u"PROTOBUF"_s, u"Protobuf"_s}, {u"JSON"_s, u"JSON Schema"_s}};
    return names.value(type, type);
}

} // namespace models::registry
