// Compares two Avro schemas by the rules of "Schema Resolution" in Avro's specification.
#include "models/registry/schema_comparer.h"

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

class AvroComparer : public UnionComparer {
public:
    AvroComparer(TypeRef before, TypeRef after) { compareAlternatives(before, after, {}); }

private:
    enum Suitability { None, Promoted, SameShortName, Same };

    [[nodiscard]] int suitability(TypeRef reader, TypeRef writer) const final {
        static const QMap<QString, QStringList> promotions{{u"int"_s, {u"long"_s, u"float"_s, u"double"_s}},
                                                           {u"long"_s, {u"float"_s, u"double"_s}},
                                                           {u"float"_s, {u"double"_s}},
                                                           {u"string"_s, {u"bytes"_s}},
                                                           {u"bytes"_s, {u"string"_s}}};
        if (reader->kind != writer->kind || reader->size != writer->size)
            return None;
        if (reader->name == writer->name)
            return Same;
        if (reader->kind == TypeKind::Scalar)
            return promotions.value(writer->name).contains(reader->name) ? Promoted : None;
        return hasSameShortName(reader, writer) || reader->aliases.contains(writer->name) ? SameShortName : None;
    }
    /// It copies no text, because a large union has a million pairs of branches.
    static bool hasSameShortName(TypeRef reader, TypeRef writer) {
        const auto shortName = [](QStringView name) { return name.sliced(name.lastIndexOf(u'.') + 1); };
        return shortName(reader->name) == shortName(writer->name);
    }
    static Effect dependsOnLibrary() { return {Outcome::Unknown, Text::tr("may fail, depending on their library")}; }

    [[nodiscard]] Effect effectOfReading(TypeRef reader, TypeRef writer) const final {
        Effect logical = UnionComparer::effectOfReading(reader, writer);
        // The specification refuses another precision, but most libraries do not.
        if (logical.outcome == Outcome::Reads && reader->precision != writer->precision)
            logical = dependsOnLibrary();
        return worse(logical, effectOfUnderlyingType(reader, writer));
    }

    static Effect effectOfUnderlyingType(TypeRef reader, TypeRef writer) {
        // The specification ignores namespaces, but Apache's Python library and generated Java classes do not.
        if (reader->kind != TypeKind::Scalar && reader->name != writer->name && !reader->aliases.contains(writer->name))
            return dependsOnLibrary();
        if (reader->name == u"string" && writer->name == u"bytes")
            return needsUtf8();
        const bool isRounded = (reader->name == u"float" && writer->name != u"float") ||
                               (reader->name == u"double" && writer->name == u"long");
        if (isRounded)
            return {Outcome::Loses, Text::tr("round large numbers")};
        return unaffected();
    }

    void compareInside(TypeRef before, TypeRef after, const ComparedPlace& place) final {
        if (after->kind == TypeKind::Array || after->kind == TypeKind::Map)
            compareAlternatives(before.at(before->items), after.at(after->items), place.items());
        else if (after->kind == TypeKind::Enum)
            compareEnums(before, after, place);
        else if (after->kind == TypeKind::Record)
            compareRecords(before, after, place);
    }

    static Effect effectOfSymbols(TypeRef reader, const QStringList& unknown) {
        if (unknown.isEmpty())
            return unaffected();
        if (reader->defaultSymbol.isEmpty())
            return {Outcome::Fails, Text::tr("fail on %1").arg(shortList(unknown))};
        return {Outcome::Reads, Text::tr("read %1 as %2").arg(shortList(unknown), reader->defaultSymbol)};
    }

    void compareEnums(TypeRef before, TypeRef after, const ComparedPlace& place) {
        const QStringList added = symbolsOnlyIn(after, before), removed = symbolsOnlyIn(before, after);
        if (!added.isEmpty() || !removed.isEmpty())
            add(place, {.what = symbolsChange(added, removed),
                        .oldReaders = effectOfSymbols(before, added),
                        .newReaders = effectOfSymbols(after, removed),
                        .advice = after->defaultSymbol.isEmpty()
                                      ? Text::tr("Give the enum a default, so that its readers accept unknown symbols.")
                                      : QString(),
                        .newSymbols = added});
        if (before->defaultSymbol != after->defaultSymbol)
            add(place, {.what = after->defaultSymbol.isEmpty()
                                    ? Text::tr("The enum no longer has a default")
                                    : Text::tr("Unknown symbols become %1").arg(after->defaultSymbol),
                        .oldReaders = unaffected(),
                        .newReaders = unaffected()});
    }

    /// The writer's field that fills a reader's field; null if there is none.
    static const TreeField* sourceOf(const TreeField& field, TypeRef writer) {
        for (const auto& name : QStringList{field.name} + field.aliases)
            if (const auto found = std::ranges::find(writer->fields, name, &TreeField::name);
                found != writer->fields.end())
                return &*found;
        return nullptr;
    }

    /// Whether a default, as JSON, is the kind of value that a type has. It does not look inside lists and objects.
    static bool fitsType(const QString& value, TypeRef type) {
        if (type->kind == TypeKind::Enum)
            return std::ranges::count(type->symbols, value.mid(1, value.size() - 2), &serdes::TreeSymbol::name) > 0;
        if (type->kind == TypeKind::Array)
            return value.startsWith(u'[');
        if (type->kind == TypeKind::Record || type->kind == TypeKind::Map)
            return value.startsWith(u'{');
        if (type->kind == TypeKind::Fixed || type->name == u"string" || type->name == u"bytes")
            return value.startsWith(u'"');
        if (type->name == u"null")
            return value == u"null";
        if (type->name == u"boolean")
            return value == u"true" || value == u"false";
        const bool isFloating = type->name == u"float" || type->name == u"double";
        const bool isNamedNumber = value == u"\"NaN\"" || value.endsWith(u"Infinity\"");
        return value.startsWith(u'-') || value.front().isDigit() || (isFloating && isNamedNumber);
    }

    static Effect effectOfMissing(const TreeField& field, TypeRef record) {
        if (!field.defaultValue)
            return {Outcome::Fails, Text::tr("fail, because it has no default")};
        const auto branches = record.at(field.type).alternatives();
        const auto fitting =
            std::ranges::find_if(branches, [&field](TypeRef each) { return fitsType(*field.defaultValue, each); });
        if (fitting == branches.end())
            return {Outcome::Fails, Text::tr("fail, because its default does not fit its type")};
        if (fitting != branches.begin()) // Only Avro 1.12 and later allow this.
            return {Outcome::Unknown, Text::tr("may fail, because its default is not of the union's first type")};
        return {Outcome::Reads, Text::tr("get its default, %1").arg(*field.defaultValue)};
    }

    void compareRecords(TypeRef before, TypeRef after, const ComparedPlace& place) {
        const auto compareTypes = [&](const TreeField& old, const TreeField& now, const ComparedPlace& where) {
            compareAlternatives(before.at(old.type), after.at(now.type), where);
        };
        QList<const TreeField*> covered; // The earlier version's fields for which old readers have been judged.
        for (const auto& now : after->fields) {
            const ComparedPlace here = place.field(now.name);
            const TreeField* old = sourceOf(now, before);
            if (old == nullptr) {
                addField(now, after, here);
                continue;
            }
            const TreeField* back = sourceOf(*old, after);
            if (back == nullptr || back == &now)
                covered.append(old);
            if (old->name != now.name) {
                const Effect byAlias{Outcome::Reads, Text::tr("find it by its alias")};
                const Effect otherwise = back == nullptr ? effectOfMissing(*old, before) : ignored();
                add(here, {.kind = Kind::Renamed,
                           .what = Text::tr("Was %1").arg(old->name),
                           .oldReaders = back == &now ? byAlias : otherwise,
                           .newReaders = byAlias});
            }
            compareTypes(*old, now, here.onlyFor(back == &now, true));
            compareAnnotations(*old, now, here);
        }
        for (const auto& old : before->fields) {
            if (covered.contains(&old))
                continue;
            const TreeField* now = sourceOf(old, after);
            if (now != nullptr)
                compareTypes(old, *now, place.field(old.name).onlyFor(true, false));
            if (now == nullptr || now->name != old.name)
                add(place.field(old.name),
                    {.kind = Kind::Removed,
                     .what = Text::tr("Was %1").arg(typeName(before.at(old.type))),
                     .oldReaders = now != nullptr ? Effect{Outcome::Reads, Text::tr("get %1 instead").arg(now->name)}
                                                  : effectOfMissing(old, before),
                     .newReaders = ignored()});
        }
    }

    void addField(const TreeField& field, TypeRef record, const ComparedPlace& place) {
        FieldChange change{.kind = Kind::Added,
                           .what = fieldSummary(field, record),
                           .oldReaders = ignored(),
                           .newReaders = effectOfMissing(field, record)};
        if (!field.defaultValue) {
            change.advice =
                Text::tr("Give %1 a default. If it has only been renamed, list the old name in its aliases.")
                    .arg(field.name);
            change.lacksDefault = field;
        }
        add(place, change);
    }
};

} // namespace

SchemaChanges compareAvro(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
    return AvroComparer({&before, before.root}, {&after, after.root}).result();
}

} // namespace models::registry
