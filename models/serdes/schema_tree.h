#pragma once
// What a schema declares, described alike for Avro, Protobuf and JSON Schema: its fields, their descriptions, and all
// that decides whether one version can read another's messages. Values; any thread.

#include "models/serdes/schema.h"

#include <QMap>
#include <optional>

namespace models::serdes {

struct TreeField {
    QString name = {};
    int type = -1;
    QString description = {};
    std::optional<QString> defaultValue = {};
    bool isRequired = false;

    // Avro
    QStringList aliases = {};
    qsizetype typeBegin = -1, typeEnd = -1; ///< The bytes of its type in the schema's text; -1 in a reference.

    // Protobuf
    int number = 0;
    QString oneof = {};
    bool isRepeated = false;
    bool isPacked = false;
    bool isGroup = false;
    bool isOptional = false; ///< A scalar that tells its default from no value.
};

struct TreeSymbol {
    QString name; ///< In JSON Schema, a value as JSON.
    int number = 0;
    bool operator==(const TreeSymbol&) const = default;
};

struct TreeType {
    enum class Kind { Scalar, Fixed, Enum, Record, Array, Map, Union };

    Kind kind = Kind::Scalar;
    QString name = {}; ///< "long", "array", "object", or a full name such as "shop.Order".
    QString description = {};
    QString reference = {}; ///< The name of the reference that declares it; empty for the schema itself.
    QList<TreeField> fields = {};
    QList<TreeSymbol> symbols = {}; ///< In JSON Schema, any type can list its values.
    QList<int> branches = {};       ///< Of a Union. Every subschema of a JSON Schema is a Union of the types it allows.
    int items = -1;                 ///< Of an Array or a Map; of a JSON object, its additionalProperties.

    // Avro and JSON Schema
    QString logicalType = {};     ///< Avro's name, or else the full name of one of Connect's types.
    int precision = 0, scale = 0; ///< Of a decimal.

    // Avro
    QStringList aliases = {}; ///< Full names.
    int size = 0;             ///< Of a Fixed.
    QString defaultSymbol = {};

    // Protobuf
    QList<std::pair<int, int>> reserved = {}; ///< Field numbers [first, last].
    bool isMapEntry = false;
    bool isClosed = false; ///< An enum whose readers drop the numbers that it lacks.

    // JSON Schema
    QMap<QString, double> limits = {};  ///< By keyword, such as "maxLength".
    QMap<QString, QString> checks = {}; ///< Further conditions by keyword, such as "pattern", as canonical JSON.
    bool isUntyped = false;             ///< A Union of all types.
    /// The keywords, such as "allOf", whose meaning this tree does not hold. If there are any, the rest of the type is
    /// only an approximation, and `fingerprint` is equal for subschemas that are certain to mean the same.
    QStringList opaqueKeywords = {};
    QByteArray fingerprint = {};

    [[nodiscard]] QString shortName() const { return name.section(u'.', -1); }
};

/// The types are a flat list, so that a recursive type is an index.
struct SchemaTree {
    SchemaKind kind = SchemaKind::Avro;
    QList<TreeType> types = {};
    int root = -1;            ///< For Protobuf, the first message; -1 if the file has none.
    QList<int> messages = {}; ///< Protobuf's top-level messages, beginning with `root`.
    QString package = {};
};

/// A type together with the tree that its indexes point into.
struct TypeRef {
    const SchemaTree* tree = nullptr;
    int index = -1;

    const TreeType* operator->() const { return &tree->types.at(index); }
    [[nodiscard]] TypeRef at(int other) const { return {tree, other}; }
    /// The branches of a Union, or else the type itself.
    [[nodiscard]] QList<TypeRef> alternatives() const {
        if ((*this)->kind != TreeType::Kind::Union)
            return {*this};
        QList<TypeRef> all;
        for (const int branch : (*this)->branches)
            all.append(at(branch));
        return all;
    }
    bool operator==(const TypeRef&) const = default;
};

/// `references` may come in any order. The `why` of an error says what is wrong or missing.
Result<SchemaTree> avroTree(const QByteArray& text, const QList<SchemaText>& references);
Result<SchemaTree> protobufTree(const QByteArray& text, const QList<SchemaText>& references);
Result<SchemaTree> jsonSchemaTree(const QByteArray& text, const QList<SchemaText>& references);

} // namespace models::serdes
