// The tree of a JSON Schema. Each subschema becomes a Union of the types that it allows. One whose keywords cannot be
// expressed like that is marked as opaque.
#include "models/serdes/connect_tree.h"
#include "models/serdes/json_value.h"
#include "models/serdes/schema_tree.h"
#include "models/serdes/text.h"

#include <QCryptographicHash>
#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <QUrl>
#include <cmath>
#include <map>

namespace models::serdes {
namespace {

using namespace Qt::StringLiterals;
using Json = JsonValue::Kind;
using Kind = TreeType::Kind;

constexpr int kDepthMax = 200;
constexpr qsizetype kPartsMax = 100;

QStringList words(const char* text) {
    return QString::fromLatin1(text).split(u' ');
}
const QStringList kTypes = words("object array string number boolean null");
const QStringList kOpaqueKeywords =
    words("$ref $dynamicRef $recursiveRef allOf anyOf oneOf not if patternProperties unevaluatedProperties "
          "dependencies dependentRequired dependentSchemas prefixItems unevaluatedItems contains");
const QMap<QString, QStringList> kLimits{{u"string"_s, words("minLength maxLength")},
                                         {u"number"_s, words("minimum maximum exclusiveMinimum exclusiveMaximum")},
                                         {u"array"_s, words("minItems maxItems")},
                                         {u"object"_s, words("minProperties maxProperties")}};
const QMap<QString, QStringList> kChecks{{u"string"_s, words("pattern format")},
                                         {u"number"_s, words("multipleOf")},
                                         {u"array"_s, words("uniqueItems")},
                                         {u"object"_s, words("propertyNames")}};

/// Whether a keyword limits values. The others are annotations or definitions.
bool isConstraint(const std::string& keyword) {
    static const QStringList all = [] {
        QStringList list = kOpaqueKeywords + words("type enum const properties required additionalProperties items "
                                                   "additionalItems then else minContains maxContains");
        for (const auto& more : kLimits.values() + kChecks.values())
            list += more;
        return list;
    }();
    return all.contains(QLatin1String(keyword.c_str()));
}

/// Integers are numbers too.
QString familyOf(const QString& type) {
    return type == u"integer" ? u"number"_s : type;
}

bool isWhole(const JsonValue& number) {
    const double value = QByteArray::fromStdString(number.text).toDouble();
    return value == std::floor(value);
}

QString familyOf(const JsonValue& value) {
    static const QMap<Json, QString> names{{Json::Null, u"null"_s},     {Json::Bool, u"boolean"_s},
                                           {Json::Number, u"number"_s}, {Json::Text, u"string"_s},
                                           {Json::Object, u"object"_s}, {Json::Array, u"array"_s}};
    return names.value(value.kind);
}

QString jsonTextOf(const JsonValue& value) {
    std::string text;
    appendJson(text, value);
    return QString::fromStdString(text);
}

/// The same for a value of `enum` or `const`, where 1.0 and 1 are equal.
QString symbolOf(const JsonValue& value) {
    static const QRegularExpression zeros(uR"(\.0+$)"_s);
    return value.kind == Json::Number ? jsonTextOf(value).remove(zeros) : jsonTextOf(value);
}

/// A subschema, and the name of the document in which its "#" references are resolved.
struct Subschema {
    const JsonValue* json = nullptr;
    QString document = {};

    [[nodiscard]] const JsonValue* find(const QString& keyword) const { return json->find(keyword.toStdString()); }
    [[nodiscard]] Subschema child(const JsonValue& inner) const { return {&inner, document}; }
    [[nodiscard]] qsizetype constraints() const {
        return std::ranges::count_if(json->children, isConstraint, &JsonValue::name);
    }
};

/// The schema and its references.
class JsonDocuments {
public:
    Result<void> add(const QString& name, const QByteArray& text) {
        QString problem;
        if (!readJson(text, &m_documents[name], &problem))
            return fail(ErrorCode::Invalid, u"JSON Schema"_s, Text::tr("the schema is not JSON: %1").arg(problem));
        m_allText += text;
        return {};
    }
    [[nodiscard]] Subschema root() const { return {&m_documents.at({})}; }

    /// "draft-07" or "2020-12". The draft decides which keywords count.
    [[nodiscard]] QString draftOf(const Subschema& schema) const {
        static const QRegularExpression name(uR"(draft-\d\d|\d{4}-\d\d)"_s);
        const auto* declared = m_documents.at(schema.document).find("$schema");
        const auto found = name.match(declared != nullptr ? QString::fromStdString(declared->text) : QString());
        return found.hasMatch() ? found.captured() : u"draft-07"_s;
    }

    /// The target of a subschema's $ref. Its `json` is null if there is none, or if it is not a JSON pointer.
    [[nodiscard]] Subschema target(const Subschema& from) const {
        const auto* reference = from.json->find("$ref");
        if (reference == nullptr || reference->kind != Json::Text)
            return {};
        const QString address = QString::fromStdString(reference->text).section(u'#', 0, 0);
        const QString pointer =
            QUrl::fromPercentEncoding(QString::fromStdString(reference->text).section(u'#', 1).toUtf8());
        auto document = m_documents.find(address.isEmpty() ? from.document : address);
        if (document == m_documents.end())
            document = std::ranges::find_if(m_documents, [&address](const auto& each) {
                return !each.first.isEmpty() &&
                       (address.endsWith(u'/' + each.first) || each.first.endsWith(u'/' + address));
            });
        if (document == m_documents.end() || (!pointer.isEmpty() && !pointer.startsWith(u'/')))
            return {};
        const JsonValue* at = &document->second;
        for (QString step : pointer.split(u'/', Qt::SkipEmptyParts))
            if (at != nullptr)
                at = at->child(step.replace(u"~1"_s, u"/"_s).replace(u"~0"_s, u"~"_s).toStdString());
        return {at, document->first};
    }

    /// A text that is equal for subschemas with the same constraints and logical types, including all that they refer
    /// to.
    [[nodiscard]] QByteArray fingerprint(const Subschema& schema) const {
        QCryptographicHash hash(QCryptographicHash::Sha256);
        QList<Subschema> all{schema};
        QHash<const JsonValue*, qsizetype> positions{{schema.json, 0}};
        for (qsizetype i = 0; i < all.size(); ++i) {
            const Digest digest = digestOf(all.at(i));
            hash.addData(digest.text);
            for (const auto& target : digest.targets) {
                if (!positions.contains(target.json)) {
                    positions.insert(target.json, all.size());
                    all.append(target);
                }
                hash.addData(QByteArray::number(positions.value(target.json)).append(','));
            }
        }
        return hash.result();
    }

private:
    /// A subschema without what it refers to. Many fingerprints can include it, so it is worked out once.
    struct Digest {
        QByteArray text;
        QList<Subschema> targets;
    };
    Digest digestOf(const Subschema& schema) const {
        if (!m_digests.contains(schema.json)) {
            QList<Subschema> targets;
            const QString text = draftOf(schema) + canonical(schema, targets);
            m_digests.insert(schema.json, {QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha1), targets});
        }
        return m_digests.value(schema.json);
    }

    /// Appends the targets of its references to `all`, and names them by their position there.
    QString canonical(const Subschema& schema, QList<Subschema>& all) const {
        static const QStringList values = words("enum const required type dependentRequired");
        static const QStringList maps = words("properties patternProperties dependencies dependentSchemas");
        if (!schema.json->isGroup())
            return jsonTextOf(*schema.json);
        QStringList parts;
        if (schema.json->kind == Json::Array) {
            for (const auto& each : schema.json->children)
                parts.append(canonical(schema.child(each), all));
            return u'[' + parts.join(u',') + u']';
        }
        for (const auto& member : schema.json->children) {
            if (!isConstraint(member.name))
                continue;
            const QString keyword = QString::fromStdString(member.name);
            if (keyword.startsWith(u'$')) {
                parts.append(keyword + u':' + nameOfTarget(keyword == u"$ref" ? target(schema) : Subschema(), all));
            } else if (maps.contains(keyword)) {
                for (const auto& each : member.children)
                    parts.append(keyword + jsonTextOf(JsonValue::string(each.name)) +
                                 canonical(schema.child(each), all));
            } else {
                parts.append(keyword + u':' +
                             (values.contains(keyword) ? jsonTextOf(member) : canonical(schema.child(member), all)));
            }
        }
        TreeType logical;
        noteConnectType(logical, schema.json->find("title"), schema.json->find("connect.parameters"));
        if (!logical.logicalType.isEmpty())
            parts.append(u"%1:%2"_s.arg(logical.logicalType).arg(logical.scale));
        parts.sort();
        return u'{' + parts.join(u',') + u'}';
    }
    QString nameOfTarget(const Subschema& found, QList<Subschema>& all) const {
        if (found.json == nullptr) // It could be anywhere, so every change counts.
            return QString::fromLatin1(QCryptographicHash::hash(m_allText, QCryptographicHash::Sha256).toHex());
        const auto position = std::ranges::find(std::as_const(all), found.json, &Subschema::json) - all.cbegin();
        if (position == all.size())
            all.append(found);
        return QString::number(position);
    }

    std::map<QString, JsonValue> m_documents; ///< The schema itself has an empty name.
    QByteArray m_allText;
    mutable QHash<const JsonValue*, Digest> m_digests;
};

class JsonTreeBuilder {
public:
    explicit JsonTreeBuilder(const JsonDocuments& documents)
        : m_documents(documents) {}

    SchemaTree build() {
        m_tree.root = typeOf(m_documents.root());
        while (!m_pending.isEmpty()) { // A queue, because chains of references can be long.
            const auto [index, parts] = m_pending.takeFirst();
            const bool isObject = m_tree.types.at(index).kind == Kind::Record;
            const Subschema given = keywordOf(parts, isObject ? u"additionalProperties"_s : u"items"_s);
            const int items = typeOf(given.json != nullptr ? given : Subschema{&m_anything});
            const QList<TreeField> fields = isObject ? propertiesOf(parts, items) : QList<TreeField>();
            m_tree.types[index].items = items;
            m_tree.types[index].fields = fields;
        }
        return std::move(m_tree);
    }

private:
    using Parts = QList<Subschema>; ///< All of them apply to one value.

    /// The subschema, followed by what it includes with $ref and allOf.
    [[nodiscard]] Parts partsOf(const Subschema& schema) const {
        Parts parts{schema};
        for (qsizetype i = 0; i < parts.size() && parts.size() < kPartsMax; ++i) {
            const Subschema part = parts.at(i);
            if (const auto target = m_documents.target(part); target.json != nullptr)
                parts.append(target);
            if (const auto* all = part.json->find("allOf"))
                for (const auto& each : all->children)
                    parts.append(part.child(each));
        }
        return parts;
    }
    static Subschema keywordOf(const Parts& parts, const QString& keyword) {
        for (const auto& part : parts)
            if (const auto* value = part.find(keyword))
                return part.child(*value);
        return {};
    }
    static QString textOf(const Parts& parts, const QString& keyword) {
        const auto* value = keywordOf(parts, keyword).json;
        return value != nullptr ? QString::fromStdString(value->text) : QString();
    }

    int add(TreeType type) {
        m_tree.types.append(std::move(type));
        return static_cast<int>(m_tree.types.size()) - 1;
    }

    int typeOf(Subschema schema, int depth = 0) {
        for (int step = 0; step < kDepthMax && schema.constraints() == 1 && m_documents.target(schema).json; ++step)
            schema = m_documents.target(schema);
        if (m_known.contains(schema.json))
            return m_known.value(schema.json);
        // A choice that contains itself finds this placeholder.
        const int index = add({.kind = Kind::Union, .opaqueKeywords = {u"$ref"_s}});
        m_known.insert(schema.json, index);
        const Parts parts = partsOf(schema);
        TreeType type{
            .kind = Kind::Union, .description = textOf(parts, u"description"_s), .reference = schema.document};
        for (const auto& keyword : kOpaqueKeywords)
            if (schema.find(keyword) != nullptr)
                type.opaqueKeywords.append(keyword);
        if (const auto* items = schema.json->find("items"); items != nullptr && items->kind == Json::Array)
            type.opaqueKeywords.append(u"items"_s);
        const bool isDraft4 = m_documents.draftOf(schema) == u"draft-04"; // It ignores the next two keywords.
        if (schema.find(u"const"_s) != nullptr && (isDraft4 || schema.find(u"enum"_s) != nullptr))
            type.opaqueKeywords.append(u"const"_s);
        if (schema.find(u"propertyNames"_s) != nullptr && isDraft4)
            type.opaqueKeywords.append(u"propertyNames"_s);
        const auto* choice = schema.json->find(schema.json->find("oneOf") != nullptr ? "oneOf" : "anyOf");
        if (choice != nullptr && schema.constraints() == 1 && depth < kDepthMax)
            addChoice(type, schema.child(*choice), depth);
        else if (schema.json->kind != Json::Bool || schema.json->truth)
            addTypes(type, parts);
        if (!type.opaqueKeywords.isEmpty())
            type.fingerprint = m_documents.fingerprint(schema);
        m_tree.types[index] = type;
        return index;
    }

    /// A choice between different types, such as a string or null, is understood in full.
    void addChoice(TreeType& type, const Subschema& choice, int depth) {
        bool isUnderstood = true;
        QSet<QString> families;
        for (const auto& each : choice.json->children) {
            const int index = typeOf(choice.child(each), depth + 1);
            const TreeType alternative = m_tree.types.at(index);
            isUnderstood = isUnderstood && alternative.opaqueKeywords.isEmpty();
            for (const int branch : alternative.branches)
                if (!type.branches.contains(branch)) {
                    type.branches.append(branch);
                    families.insert(familyOf(m_tree.types.at(branch).name));
                } else {
                    isUnderstood = false;
                }
        }
        if (isUnderstood && families.size() == type.branches.size())
            type.opaqueKeywords.clear();
    }

    void addTypes(TreeType& type, const Parts& parts) {
        QStringList names;
        if (const auto* declared = keywordOf(parts, u"type"_s).json) {
            for (const auto& each : declared->isGroup() ? declared->children : std::vector{*declared})
                names.append(QString::fromStdString(each.text));
        }
        if (names.contains(u"number"))
            names.removeAll(u"integer"_s);
        const auto* constant = keywordOf(parts, u"const"_s).json;
        const auto* listed = keywordOf(parts, u"enum"_s).json;
        const bool hasValues = constant != nullptr || listed != nullptr;
        type.isUntyped = names.isEmpty() && !hasValues;
        for (const auto& name : names.isEmpty() ? kTypes : names) {
            TreeType branch = branchOf(name, parts);
            if (hasValues && !keepValues(branch, constant != nullptr ? std::vector{*constant} : listed->children))
                continue;
            type.branches.append(add(branch));
            if (branch.kind != Kind::Scalar)
                m_pending.append({type.branches.last(), parts});
        }
    }

    /// Limits a type to the listed values. Returns false if none of them has that type.
    static bool keepValues(TreeType& branch, const std::vector<JsonValue>& values) {
        bool hasFractions = false;
        QSet<QString> listed;
        for (const auto& value : values) {
            const bool isFraction = value.kind == Json::Number && !isWhole(value);
            if (familyOf(value) != familyOf(branch.name) || (isFraction && branch.name == u"integer"))
                continue;
            hasFractions = hasFractions || isFraction;
            if (const QString symbol = symbolOf(value); !listed.contains(symbol)) {
                listed.insert(symbol);
                branch.symbols.append({symbol});
            }
        }
        if (branch.symbols.isEmpty())
            return false;
        if (branch.name == u"number" && !hasFractions)
            branch.name = u"integer"_s;
        if (branch.name == u"null" || (branch.name == u"boolean" && branch.symbols.size() == 2))
            branch.symbols.clear(); // The type has no other values.
        return true;
    }

    [[nodiscard]] TreeType branchOf(const QString& name, const Parts& parts) const {
        TreeType branch{.name = name, .reference = parts.first().document};
        if (name == u"object" || name == u"array")
            branch.kind = name == u"object" ? Kind::Record : Kind::Array;
        noteConnectType(branch, keywordOf(parts, u"title"_s).json, keywordOf(parts, u"connect.parameters"_s).json);
        for (const auto& keyword : kLimits.value(familyOf(name))) {
            const auto* limit = keywordOf(parts, keyword).json;
            const QString inclusive = keyword == u"exclusiveMinimum" ? u"minimum"_s : u"maximum"_s;
            if (limit != nullptr && limit->kind == Json::Number)
                branch.limits.insert(keyword, QByteArray::fromStdString(limit->text).toDouble());
            else if (limit != nullptr && limit->truth && branch.limits.contains(inclusive)) // Draft 4 has flags.
                branch.limits.insert(keyword, branch.limits.take(inclusive));
        }
        for (const auto& keyword : kChecks.value(familyOf(name))) {
            const Subschema check = keywordOf(parts, keyword);
            if (check.json == nullptr || (keyword == u"uniqueItems" && !check.json->truth))
                continue;
            branch.checks.insert(keyword, check.json->isGroup()
                                              ? QString::fromLatin1(m_documents.fingerprint(check).toHex().left(12))
                                              : jsonTextOf(*check.json));
        }
        return branch;
    }

    /// A required name without a schema of its own has the type `others`.
    QList<TreeField> propertiesOf(const Parts& parts, int others) {
        QList<TreeField> fields;
        QHash<QString, qsizetype> positions;
        const auto fieldNamed = [&](const std::string& text) -> TreeField& {
            const QString name = QString::fromStdString(text);
            if (!positions.contains(name)) {
                positions.insert(name, fields.size());
                fields.append({.name = name, .type = others});
            }
            return fields[positions.value(name)];
        };
        for (const auto& part : parts) {
            if (const auto* properties = part.json->find("properties"))
                for (const auto& each : properties->children) {
                    const Parts own = partsOf(part.child(each));
                    TreeField& field = fieldNamed(each.name);
                    field.type = typeOf(part.child(each));
                    field.description = textOf(own, u"description"_s);
                    if (const auto* value = keywordOf(own, u"default"_s).json)
                        field.defaultValue = jsonTextOf(*value);
                }
            if (const auto* required = part.json->find("required"))
                for (const auto& each : required->children)
                    fieldNamed(each.text).isRequired = true;
        }
        return fields;
    }

    const JsonDocuments& m_documents;
    const JsonValue m_anything{.kind = Json::Bool, .truth = true};
    SchemaTree m_tree{.kind = SchemaKind::Json};
    QHash<const JsonValue*, int> m_known;
    QList<std::pair<int, Parts>> m_pending; ///< Objects and arrays whose members are still to be read.
};

} // namespace

Result<SchemaTree> jsonSchemaTree(const QByteArray& text, const QList<SchemaText>& references) {
    JsonDocuments documents;
    TRY(documents.add({}, text));
    for (const auto& reference : references)
        if (!reference.name.isEmpty())
            TRY(documents.add(reference.name, reference.text));
    if (const Json kind = documents.root().json->kind; kind != Json::Object && kind != Json::Bool)
        return fail(ErrorCode::Invalid, u"JSON Schema"_s, Text::tr("a JSON Schema must be an object, true or false"));
    return JsonTreeBuilder(documents).build();
}

} // namespace models::serdes
