// The tree of an Avro schema.
#include "models/serdes/connect_tree.h"
#include "models/serdes/json_value.h"
#include "models/serdes/schema_tree.h"
#include "models/serdes/text.h"

#include <QHash>

namespace models::serdes {
namespace {

using namespace Qt::StringLiterals;

class AvroTreeBuilder {
public:
    explicit AvroTreeBuilder(QList<SchemaText> references)
        : m_unread(std::move(references)) {}

    Result<SchemaTree> build(const QByteArray& text) {
        m_tree.root = TRY(readDocument(text, {}, 0));
        return std::move(m_tree);
    }

private:
    using Kind = TreeType::Kind;
    static constexpr int kDepthMax = 300;

    struct Scope {
        QString space, reference;
        int depth = 0;
        [[nodiscard]] Scope inside(const QString& name) const { return {name, reference, depth + 1}; }
        [[nodiscard]] QString fullName(const QString& name) const {
            return name.contains(u'.') || space.isEmpty() ? name : QString(space + u'.' + name);
        }
    };

    static auto refuse(const QString& why) { return fail(ErrorCode::Invalid, u"Avro"_s, why); }
    static bool isPrimitive(const QString& name) {
        static const QStringList names = u"null boolean int long float double bytes string"_s.split(u' ');
        return names.contains(name);
    }
    static QString textAt(const JsonValue& object, std::string_view key) {
        const auto* value = object.find(key);
        return value != nullptr ? QString::fromStdString(value->text) : QString();
    }
    static QStringList textsAt(const JsonValue& object, std::string_view key) {
        QStringList texts;
        if (const auto* list = object.find(key))
            for (const auto& each : list->children)
                texts.append(QString::fromStdString(each.text));
        return texts;
    }

    int add(TreeType type) {
        m_tree.types.append(std::move(type));
        return static_cast<int>(m_tree.types.size()) - 1;
    }

    Result<int> readDocument(const QByteArray& text, const QString& reference, int depth) {
        JsonValue json;
        QString problem;
        if (isPrimitive(QString::fromUtf8(text.trimmed()))) // Some registries keep `string` without its quotes.
            json = JsonValue::string(text.trimmed().toStdString());
        else if (!readJson(text, &json, &problem))
            return refuse(Text::tr("the schema is not JSON: %1").arg(problem));
        return readType(&json, {{}, reference, depth});
    }

    /// A reference is read when one of its types is first needed.
    Result<int> findNamed(const QString& name, const Scope& scope) {
        if (isPrimitive(name))
            return add({.name = name});
        const QString full = scope.fullName(name);
        while (!m_names.contains(full) && !m_names.contains(name)) {
            if (m_unread.isEmpty())
                return refuse(Text::tr("it refers to %1, which is missing").arg(full));
            const auto named = std::ranges::find(std::as_const(m_unread), full, &SchemaText::name);
            const SchemaText next = m_unread.takeAt(named == m_unread.cend() ? 0 : named - m_unread.cbegin());
            TRY(readDocument(next.text, next.name, scope.depth + 1));
        }
        return m_names.value(full, m_names.value(name));
    }

    Result<int> readType(const JsonValue* json, const Scope& scope) {
        if (scope.depth > kDepthMax)
            return refuse(Text::tr("the schema's types are nested more than %1 levels deep").arg(kDepthMax));
        if (json == nullptr)
            return refuse(Text::tr("a type is missing from the schema"));
        if (json->kind == JsonValue::Kind::Text)
            return findNamed(QString::fromStdString(json->text), scope);
        const Scope deeper = scope.inside(scope.space);
        if (json->kind == JsonValue::Kind::Array) {
            TreeType choice{.kind = Kind::Union};
            for (const auto& branch : json->children) {
                const int type = TRY(readType(&branch, deeper));
                if (m_tree.types.at(type).kind == Kind::Union)
                    return refuse(Text::tr("a union contains another union"));
                choice.branches.append(type);
            }
            return add(choice);
        }
        const QString name = textAt(*json, "type");
        if (name.isEmpty())
            return readType(json->find("type"), deeper);
        if (name == u"record" || name == u"error")
            return readNamed(*json, Kind::Record, scope);
        if (name == u"enum" || name == u"fixed")
            return readNamed(*json, name == u"enum" ? Kind::Enum : Kind::Fixed, scope);
        if (name == u"array" || name == u"map") {
            const int items = TRY(readType(json->find(name == u"array" ? "items" : "values"), deeper));
            return add({.kind = name == u"array" ? Kind::Array : Kind::Map, .name = name, .items = items});
        }
        return isPrimitive(name) ? add(withLogicalType({.name = name}, *json)) : findNamed(name, scope);
    }

    static TreeType withLogicalType(TreeType type, const JsonValue& json) {
        type.logicalType = textAt(json, "logicalType");
        if (type.logicalType == u"decimal") {
            type.precision = textAt(json, "precision").toInt();
            type.scale = textAt(json, "scale").toInt();
        } else if (type.logicalType.isEmpty()) {
            noteConnectType(type, json.find("connect.name"), json.find("connect.parameters"));
        }
        return type;
    }

    Result<int> readNamed(const JsonValue& json, Kind kind, const Scope& outer) {
        const Scope declared = outer.inside(json.find("namespace") ? textAt(json, "namespace") : outer.space);
        TreeType type{.kind = kind,
                      .name = declared.fullName(textAt(json, "name")),
                      .description = textAt(json, "doc"),
                      .reference = outer.reference,
                      .size = textAt(json, "size").toInt(),
                      .defaultSymbol = textAt(json, "default")};
        const Scope scope = outer.inside(type.name.section(u'.', 0, -2));
        for (const auto& alias : textsAt(json, "aliases"))
            type.aliases.append(scope.fullName(alias));
        for (const auto& symbol : textsAt(json, "symbols"))
            type.symbols.append({symbol});
        const int index = add(withLogicalType(type, json));
        m_names.insert(type.name, index);
        if (kind != Kind::Record)
            return index;
        const auto* fields = json.find("fields");
        if (fields == nullptr)
            return refuse(Text::tr("the record %1 has no fields").arg(type.name));
        for (const auto& each : fields->children) {
            const TreeField field = TRY(readField(each, scope));
            m_tree.types[index].fields.append(field);
        }
        return index;
    }

    Result<TreeField> readField(const JsonValue& json, const Scope& scope) {
        TreeField field{
            .name = textAt(json, "name"), .description = textAt(json, "doc"), .aliases = textsAt(json, "aliases")};
        const auto* type = json.find("type");
        field.type = TRY(readType(type, scope));
        if (const auto* value = json.find("default")) {
            std::string text;
            appendJson(text, *value);
            field.defaultValue = QString::fromStdString(text);
        }
        field.isRequired = !field.defaultValue;
        if (scope.reference.isEmpty()) {
            field.typeBegin = type->begin;
            field.typeEnd = type->end;
        }
        return field;
    }

    SchemaTree m_tree{.kind = SchemaKind::Avro};
    QList<SchemaText> m_unread;
    QHash<QString, int> m_names;
};

} // namespace

Result<SchemaTree> avroTree(const QByteArray& text, const QList<SchemaText>& references) {
    return AvroTreeBuilder(references).build(text);
}

} // namespace models::serdes
