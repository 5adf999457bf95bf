#include "models/registry/schema_fields.h"

#include "models/base/format.h"
#include "models/registry/text.h"

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;
using serdes::SchemaKind;
using serdes::TreeField;
using serdes::TypeRef;
using TypeKind = serdes::TreeType::Kind;

constexpr int kNamedDepthMax = 3; ///< A JSON array can contain itself.

QString nestedTypeName(TypeRef type, int depth) {
    const bool hasItems = type->kind == TypeKind::Array || type->kind == TypeKind::Map;
    if (hasItems && depth < kNamedDepthMax) {
        const TypeRef items = type.at(type->items);
        return items->isUntyped ? type->name : Text::tr("%1 of %2").arg(type->name, nestedTypeName(items, depth + 1));
    }
    if (type->isUntyped)
        return Text::tr("any type");
    if (type->kind == TypeKind::Union) {
        QStringList names;
        for (const TypeRef each : type.alternatives())
            names.append(nestedTypeName(each, depth));
        names.removeDuplicates();
        if (names.removeOne(u"null"_s))
            names.append(u"null"_s);
        if (names.size() < 2)
            return names.value(0, Text::tr("nothing"));
        const QString last = names.takeLast();
        return Text::tr("%1 or %2").arg(shortList(names), last);
    }
    if (type->logicalType == u"decimal")
        return u"decimal(%1,%2)"_s.arg(type->precision).arg(type->scale);
    if (type->scale != 0)
        return Text::tr("%1 with scale %2").arg(type->logicalType).arg(type->scale);
    if (!type->logicalType.isEmpty())
        return type->logicalType;
    return type->kind == TypeKind::Fixed ? u"%1(%2)"_s.arg(type->name).arg(type->size) : type->name;
}

/// What a type holds once its unions, arrays and maps are opened.
QList<TypeRef> innerTypes(TypeRef type, int depth = 0) {
    QList<TypeRef> all;
    for (const TypeRef each : type.alternatives()) {
        const bool hasItems = each->kind == TypeKind::Array || each->kind == TypeKind::Map;
        if (each->isMapEntry && each->fields.size() == 2)
            all.append(each.at(each->fields.last().type));
        else if (!hasItems)
            all.append(each);
        else if (depth < kNamedDepthMax && !type->isUntyped)
            all += innerTypes(each.at(each->items), depth + 1);
    }
    return all;
}

/// The fields below a type. If it can be one of several records, each of them counts as a field.
QList<TreeField> membersOf(TypeRef type) {
    QList<TypeRef> records = innerTypes(type);
    records.removeIf([](TypeRef each) { return each->fields.isEmpty(); });
    if (records.size() == 1)
        return records.first()->fields;
    QList<TreeField> members;
    for (const TypeRef record : std::as_const(records)) {
        const bool isNamed = type.tree->kind != SchemaKind::Json;
        members.append({.name = isNamed ? record->shortName() : Text::tr("alternative %1").arg(members.size() + 1),
                        .type = record.index,
                        .description = record->description});
    }
    return members;
}

QList<TreeField> topMembersOf(const serdes::SchemaTree& tree) {
    if (tree.root < 0)
        return {};
    QList<TreeField> members = membersOf({&tree, tree.root});
    for (const int index : mainMessages(tree).mid(1))
        members.append({.name = tree.types.at(index).shortName(), .type = index});
    return members;
}

QString typeNoteOf(const TreeField& field, TypeRef type) {
    QStringList notes;
    for (const TypeRef each : innerTypes(type)) {
        QStringList symbols;
        for (const auto& symbol : each->symbols)
            symbols.append(symbol.name);
        notes.append(symbols.join(u", "));
        if (!each->logicalType.isEmpty())
            notes.append(Text::tr("stored as %1").arg(each->name));
    }
    for (const TypeRef each : type.alternatives()) {
        for (const auto& [keyword, limit] : each->limits.asKeyValueRange())
            notes.append(keyword + u' ' + QString::number(limit, 'g', 16));
        for (const auto& [keyword, check] : each->checks.asKeyValueRange())
            notes.append(keyword + u' ' + check);
    }
    if (!type->opaqueKeywords.isEmpty())
        notes.append(Text::tr("with %1").arg(type->opaqueKeywords.join(u", ")));
    if (!field.oneof.isEmpty())
        notes.append(u"oneof "_s + field.oneof);
    if (field.number > 0)
        notes.append(Text::tr("number %1").arg(field.number));
    notes.removeAll(QString());
    notes.removeDuplicates();
    return notes.join(u"; ");
}

class FieldLister {
public:
    FieldLister(const QList<NumberedTree>& history, bool reachesFirst, const QSet<QString>& toggled)
        : m_history(history)
        , m_reachesFirst(reachesFirst)
        , m_toggled(toggled) {}

    /// `members` has the fields of one record in each version that has the record, newest first.
    void list(const QList<QList<TreeField>>& members, const QString& prefix, int depth) {
        for (const auto& field : members.first()) {
            const QList<TreeField> lineage = lineageOf(field, members);
            FieldRow row = describe(field, 0);
            row.path = prefix + field.name;
            row.depth = depth;
            setAge(row, lineage);
            const QList<TreeField> children = membersOf(typeAt(field, 0));
            row.hasChildren = !children.isEmpty();
            const bool opensAtFirst = depth == 0 && row.reference.isEmpty() && children.size() <= kOpenedChildrenMax &&
                                      rows.size() < kOpenedRowsMax;
            row.isExpanded = row.hasChildren && opensAtFirst != m_toggled.contains(row.path);
            rows.append(row);
            if (!row.isExpanded)
                continue;
            QList<QList<TreeField>> inner;
            for (qsizetype i = 0; i < lineage.size(); ++i)
                inner.append(membersOf(typeAt(lineage.at(i), i)));
            list(inner, row.path + u'.', depth + 1);
        }
    }

    QList<FieldRow> rows;

private:
    static constexpr qsizetype kOpenedChildrenMax = 8, kOpenedRowsMax = 200;

    [[nodiscard]] TypeRef typeAt(const TreeField& field, qsizetype age) const {
        return {m_history.at(age).tree.get(), field.type};
    }

    /// The field in each version, as far back as it existed without a break.
    static QList<TreeField> lineageOf(const TreeField& field, const QList<QList<TreeField>>& members) {
        QList<TreeField> lineage{field};
        for (const auto& earlier : members.mid(1)) {
            const TreeField later = lineage.last();
            const auto found = std::ranges::find_if(earlier, [&later](const TreeField& each) {
                return later.number > 0 ? each.number == later.number
                                        : each.name == later.name || later.aliases.contains(each.name);
            });
            if (found == earlier.end())
                break;
            lineage.append(*found);
        }
        return lineage;
    }

    [[nodiscard]] FieldRow describe(const TreeField& field, qsizetype age) const {
        const TypeRef type = typeAt(field, age);
        FieldRow row{.name = field.name,
                     .type = fieldTypeName(field, type),
                     .typeNote = typeNoteOf(field, type),
                     .defaultValue = field.defaultValue,
                     .isRequired = field.isRequired,
                     .description = field.description};
        for (const TypeRef each : innerTypes(type))
            if (row.reference.isEmpty())
                row.reference = each->reference;
        return row;
    }

    void setAge(FieldRow& row, const QList<TreeField>& lineage) const {
        row.version = m_history.at(lineage.size() - 1).version;
        if (lineage.size() == m_history.size() && !m_reachesFirst)
            row.age = FieldRow::Age::SinceOrEarlier;
        if (lineage.size() == 1) {
            if (m_history.size() > 1)
                row.age = FieldRow::Age::Added;
            return;
        }
        const auto meaningOf = [](const FieldRow& each) {
            return std::tie(each.name, each.type, each.typeNote, each.defaultValue, each.isRequired);
        };
        if (const FieldRow before = describe(lineage.at(1), 1); meaningOf(before) != meaningOf(row)) {
            row.age = FieldRow::Age::Changed;
            row.version = m_history.first().version;
        }
    }

    const QList<NumberedTree>& m_history;
    const bool m_reachesFirst;
    const QSet<QString>& m_toggled;
};

} // namespace

QString shortList(const QStringList& names) {
    constexpr qsizetype kNamedMax = 4;
    if (names.size() <= kNamedMax + 1)
        return names.join(u", ");
    return Text::tr("%1 and %2 more").arg(names.first(kNamedMax).join(u", "), format::count(names.size() - kNamedMax));
}

QString typeName(serdes::TypeRef type) {
    return nestedTypeName(type, 0);
}

QString fieldTypeName(const serdes::TreeField& field, serdes::TypeRef owner) {
    const TypeRef type = owner.at(field.type);
    if (type->isMapEntry && type->fields.size() == 2)
        return u"map<%1, %2>"_s.arg(typeName(type.at(type->fields.first().type)),
                                    typeName(type.at(type->fields.last().type)));
    if (field.isRepeated)
        return u"repeated "_s + typeName(type);
    if (field.isRequired && owner.tree->kind == SchemaKind::Protobuf)
        return u"required "_s + typeName(type);
    return field.isOptional ? u"optional "_s + typeName(type) : typeName(type);
}

QString fieldSummary(const serdes::TreeField& field, serdes::TypeRef owner) {
    const QString type = fieldTypeName(field, owner);
    if (field.number > 0)
        return Text::tr("%1, number %2").arg(type, QString::number(field.number));
    if (field.defaultValue)
        return Text::tr("%1, default %2").arg(type, *field.defaultValue);
    return field.isRequired ? Text::tr("%1, required").arg(type) : Text::tr("%1, optional").arg(type);
}

QList<int> mainMessages(const serdes::SchemaTree& tree) {
    QSet<int> used;
    for (int index = 0; index < tree.types.size(); ++index)
        for (const auto& field : tree.types.at(index).fields)
            if (field.type != index)
                used.insert(field.type);
    QList<int> main = tree.messages;
    main.removeIf([&](int index) { return index != tree.root && used.contains(index); });
    return main;
}

QList<FieldRow> listFields(const QList<NumberedTree>& history, bool reachesFirst, const QSet<QString>& toggled) {
    QList<QList<TreeField>> members;
    for (const auto& each : history)
        members.append(topMembersOf(*each.tree));
    FieldLister lister(history, reachesFirst, toggled);
    if (!members.isEmpty())
        lister.list(members, {}, 0);
    return lister.rows;
}

} // namespace models::registry
