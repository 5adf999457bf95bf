#pragma once
// The fields of a schema as rows, and its types in words. Pure.

#include "models/serdes/schema_tree.h"

#include <QSet>

namespace models::registry {

/// "a, b, c and 4 more"
QString shortList(const QStringList& names);
/// "string or null", "array of Item", "decimal(10,2)"
QString typeName(serdes::TypeRef type);
/// The same with a Protobuf field's label: "repeated string". `owner` is any type of the field's tree.
QString fieldTypeName(const serdes::TreeField& field, serdes::TypeRef owner);
/// "boolean, default false"
QString fieldSummary(const serdes::TreeField& field, serdes::TypeRef owner);
/// The top-level messages of a .proto file that producers are likely to send: the first, and those that no field uses.
QList<int> mainMessages(const serdes::SchemaTree& tree);

struct NumberedTree {
    int version = 0;
    std::shared_ptr<const serdes::SchemaTree> tree;
};

struct FieldRow {
    enum class Age {
        Since,          ///< All versions from `version` on have it, and the one before does not.
        SinceOrEarlier, ///< The versions before `version` are not known.
        Added,          ///< In the version that is listed.
        Changed,
    };

    QString path = {}, name = {};
    int depth = 0;
    bool hasChildren = false, isExpanded = false;
    QString type = {};      ///< "enum"
    QString typeNote = {};  ///< "WEB, PHONE, STORE"
    QString reference = {}; ///< The name of the reference that declares its type.
    std::optional<QString> defaultValue = {};
    bool isRequired = false;
    QString description = {};
    Age age = Age::Since;
    int version = 0;
};

/// Lists the fields of `history.first()`. The rest are the versions before it, newest first and without gaps;
/// `reachesFirst` says that the subject has no older one. Top-level records that the schema itself declares are
/// expanded, and `toggled` has the paths that are to be the other way around.
QList<FieldRow> listFields(const QList<NumberedTree>& history, bool reachesFirst, const QSet<QString>& toggled);

} // namespace models::registry
