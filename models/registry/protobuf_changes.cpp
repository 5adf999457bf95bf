// Compares two .proto files by what their readers do with each other's bytes, where only a field's number counts.
#include "models/registry/schema_comparer.h"

#include <QSet>

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

class ProtobufComparer : public SchemaComparer {
public:
    ProtobufComparer(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
        if (before.package != after.package) {
            add({}, {.what = Text::tr("The package was “%1”, and is now “%2”").arg(before.package, after.package),
                     .oldReaders = needsName(),
                     .newReaders = needsName()});
        }
        if (before.root < 0 && after.root < 0)
            add({}, {.what = Text::tr("Samsa does not compare files without a message type"),
                     .oldReaders = cannotTell(),
                     .newReaders = cannotTell()});
        compareMessageTypes(before, after);
    }

private:
    /// A field, and the message that has it.
    struct Member {
        const TreeField* field;
        TypeRef message;
        const TreeField* operator->() const { return field; }
        [[nodiscard]] TypeRef type() const { return message.at(field->type); }
        [[nodiscard]] QString declaration() const { return fieldTypeName(*field, message); }
    };
    /// Types of one encoding can replace each other.
    enum class Encoding { Varint, Zigzag, Fixed32, Fixed64, Float, Double, Bytes, Message, Group };

    void compareMessageTypes(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
        const auto oldByName = messagesByName(before), newByName = messagesByName(after);
        const TypeRef oldRoot{&before, before.root}, newRoot{&after, after.root};
        const bool isRootRenamed = before.root >= 0 && after.root >= 0 && !newByName.contains(oldRoot->shortName()) &&
                                   !oldByName.contains(newRoot->shortName());
        if (isRootRenamed) {
            add({}, {Kind::Renamed, {}, Text::tr("Was %1").arg(oldRoot->shortName()), needsName(), needsName()});
            visit(oldRoot, newRoot, {});
        }
        const bool isReordered = before.root >= 0 && after.root >= 0 && oldRoot->shortName() != newRoot->shortName() &&
                                 newByName.contains(oldRoot->shortName()) && oldByName.contains(newRoot->shortName());
        if (isReordered) { // Tools that are not told a message type send the first one.
            const Effect effect{Outcome::Unknown, Text::tr("may fail if producers send the first type")};
            add({}, {.what = Text::tr("The first message type is now %1").arg(newRoot->shortName()),
                     .oldReaders = effect,
                     .newReaders = effect});
        }
        const auto placeOf = [&](TypeRef now) { return ComparedPlace{now == newRoot ? QString() : now->shortName()}; };
        const Effect lacksType{Outcome::Unknown, Text::tr("fail if producers send this type")};
        for (const int index : mainMessages(after).mid(isRootRenamed ? 1 : 0)) {
            const TypeRef now{&after, index};
            if (oldByName.contains(now->shortName()))
                visit(oldByName.value(now->shortName()), now, placeOf(now));
            else
                add({now->shortName()}, {Kind::Added, {}, Text::tr("A message type"), lacksType, unaffected()});
        }
        for (const int index : mainMessages(before).mid(isRootRenamed ? 1 : 0))
            if (const QString name = before.types.at(index).shortName(); !newByName.contains(name))
                add({name}, {Kind::Removed, {}, Text::tr("A message type"), unaffected(), lacksType});
        // Producers can send any message type, even one that no compared field leads to.
        for (const TypeRef now : newByName)
            if (const TypeRef old = oldByName.value(now->shortName()); old.index >= 0 && !hasVisited(old, now))
                visit(old, now, placeOf(now));
    }

    static Effect needsName() { return {Outcome::Unknown, Text::tr("fail if they look the type up by its name")}; }
    static QMap<QString, TypeRef> messagesByName(const serdes::SchemaTree& tree) {
        QMap<QString, TypeRef> all;
        for (const int index : tree.messages)
            all.insert(tree.types.at(index).shortName(), {&tree, index});
        return all;
    }
    static QSet<int> numbersInOneof(const Member& member) {
        QSet<int> numbers;
        for (const auto& each : member.message->fields)
            if (each.oneof == member->oneof)
                numbers.insert(each.number);
        return numbers;
    }
    /// A closed enum drops the numbers that it lacks, and a message without a required field cannot be parsed.
    static bool needsKnownNumber(const Member& reader) { return reader->isRequired && reader.type()->isClosed; }
    static const TreeField* withNumber(TypeRef message, int number) {
        const auto found = std::ranges::find(message->fields, number, &TreeField::number);
        return found == message->fields.end() ? nullptr : &*found;
    }
    static const TreeField* withName(TypeRef message, const QString& name) {
        const auto found = std::ranges::find(message->fields, name, &TreeField::name);
        return found == message->fields.end() ? nullptr : &*found;
    }
    static bool isReserved(TypeRef message, int number) {
        return std::ranges::any_of(
            message->reserved, [number](const auto& range) { return range.first <= number && number <= range.second; });
    }

    static Encoding encodingOf(const Member& member) {
        static const QMap<QString, Encoding> scalars{
            {u"sint32"_s, Encoding::Zigzag},    {u"sint64"_s, Encoding::Zigzag},   {u"fixed32"_s, Encoding::Fixed32},
            {u"sfixed32"_s, Encoding::Fixed32}, {u"fixed64"_s, Encoding::Fixed64}, {u"sfixed64"_s, Encoding::Fixed64},
            {u"float"_s, Encoding::Float},      {u"double"_s, Encoding::Double},   {u"string"_s, Encoding::Bytes},
            {u"bytes"_s, Encoding::Bytes}};
        if (member.type()->kind == TypeKind::Record)
            return member->isGroup ? Encoding::Group : Encoding::Message;
        return member.type()->kind == TypeKind::Enum ? Encoding::Varint
                                                     : scalars.value(member.type()->name, Encoding::Varint);
    }

    static Effect effectOfSameEncoding(TypeRef reader, TypeRef writer) {
        static const QMap<QString, QStringList> wider{{u"bool"_s, {u"int32"_s, u"int64"_s, u"uint32"_s, u"uint64"_s}},
                                                      {u"int32"_s, {u"int64"_s}},
                                                      {u"uint32"_s, {u"int64"_s, u"uint64"_s}},
                                                      {u"sint32"_s, {u"sint64"_s}},
                                                      {u"string"_s, {u"bytes"_s}}};
        Effect reads{Outcome::Reads, Text::tr("read it")};
        if (reader->kind != TypeKind::Scalar)
            return reader->kind == writer->kind
                       ? reads
                       : Effect{Outcome::Loses, Text::tr("do not know numbers outside the enum")};
        const QString written = writer->kind == TypeKind::Enum ? u"int32"_s : writer->name;
        if (written == reader->name || wider.value(written).contains(reader->name))
            return reads;
        if (reader->name == u"string")
            return needsUtf8();
        return {Outcome::Loses, Text::tr("get wrong numbers beyond the range of %1").arg(reader->name)};
    }

    static Effect effectOfValue(const Member& reader, const Member& writer) {
        const Encoding read = encodingOf(reader), written = encodingOf(writer);
        if (read == written)
            return effectOfSameEncoding(reader.type(), writer.type());
        if (written == Encoding::Message && reader.type()->name == u"bytes")
            return {Outcome::Loses, Text::tr("get the encoded message")};
        if (read == Encoding::Message && writer.type()->name == u"bytes")
            return {Outcome::Unknown, Text::tr("fail unless the bytes are such a message")};
        if (reader->isRequired || read == Encoding::Message || read == Encoding::Bytes)
            return {Outcome::Fails, Text::tr("fail, or get no value")};
        return {Outcome::Misreads, Text::tr("get a wrong value, or none")};
    }

    static Effect effectOfDeclaration(const Member& reader, const Member& writer) {
        Effect effect = effectOfValue(reader, writer);
        if (writer->isPacked && !reader->isRepeated)
            effect = worse(effect, {Outcome::Misreads, Text::tr("get none of the values")});
        else if (writer->isRepeated && !reader->isRepeated)
            effect = worse(effect, {Outcome::Loses, Text::tr("get only one value")});
        else if (writer->isRepeated && reader.type()->isMapEntry)
            effect = worse(effect, {Outcome::Loses, Text::tr("keep only one entry for each key")});
        if (needsKnownNumber(reader) && writer.type()->kind != TypeKind::Enum)
            effect = worse(effect, {Outcome::Fails, Text::tr("fail on other values")});
        if (reader->isRequired && !writer->isRequired)
            effect = worse(effect, {Outcome::Fails, Text::tr("fail if it is missing")});
        return effect;
    }

    /// A oneof keeps only the last of its fields, but the writer may set those that are not in one oneof of its own.
    static Effect effectOfOneof(const Member& reader, const Member& writer) {
        if (reader->oneof.isEmpty())
            return unaffected();
        const QSet<int> exclusive = numbersInOneof(reader);
        for (const auto& written : writer.message->fields) {
            const bool canAccompany = writer->oneof.isEmpty() || written.oneof != writer->oneof;
            if (canAccompany && &written != writer.field && exclusive.contains(written.number))
                return {Outcome::Loses, Text::tr("keep only one of %1 and %2")
                                            .arg(reader->name, withNumber(reader.message, written.number)->name)};
        }
        return unaffected();
    }

    static Effect effectOfMissing(const TreeField& field) {
        if (field.isRequired)
            return {Outcome::Fails, Text::tr("fail, because it is required")};
        return {Outcome::Reads, field.defaultValue ? Text::tr("get its default, %1").arg(*field.defaultValue)
                                                   : Text::tr("find it unset")};
    }
    static Effect effectOfUnknown(const Member& written, TypeRef reader) {
        if (written->oneof.isEmpty())
            return ignored();
        const QSet<int> siblings = numbersInOneof(written);
        if (std::ranges::any_of(reader->fields, [&](const TreeField& each) { return siblings.contains(each.number); }))
            return {Outcome::Loses, Text::tr("find %1 unset").arg(written->oneof)};
        return ignored();
    }

    void compareInside(TypeRef before, TypeRef after, const ComparedPlace& place) final {
        for (const auto& field : after->fields) {
            const Member now{&field, after};
            const ComparedPlace here = place.field(field.name);
            const auto* sameNumber = withNumber(before, field.number);
            const auto* sameName = withName(before, field.name);
            if (sameName != nullptr && sameName != sameNumber)
                addRenumbered(*sameName, field, here);
            if (sameNumber != nullptr)
                compareFields({sameNumber, before}, now, here);
            else if (sameName == nullptr)
                addField(now, before, here);
        }
        for (const auto& field : before->fields)
            if (withNumber(after, field.number) == nullptr && withName(after, field.name) == nullptr)
                removeField({&field, before}, after, place.field(field.name));
    }

    void addRenumbered(const TreeField& old, const TreeField& now, const ComparedPlace& place) {
        addChanged(place, Text::tr("Had the number %1, now has %2").arg(old.number).arg(now.number), old, now,
                   [](const TreeField& reader, const TreeField&) {
                       return worse({Outcome::Misreads, Text::tr("do not get its value")}, effectOfMissing(reader));
                   });
    }

    void addField(const Member& now, TypeRef before, const ComparedPlace& place) {
        FieldChange change{Kind::Added,
                           {},
                           fieldSummary(*now.field, now.message),
                           effectOfUnknown(now, before),
                           effectOfMissing(*now.field)};
        if (now->isRequired)
            change.advice = Text::tr("Make %1 optional.").arg(now->name);
        if (isReserved(before, now->number)) {
            change.newReaders =
                worse(change.newReaders, {Outcome::Unknown, Text::tr("may get a removed field's value")});
            change.advice = Text::tr("The number %1 was reserved. Choose one that was never used.").arg(now->number);
        }
        add(place, change);
    }

    void removeField(const Member& old, TypeRef after, const ComparedPlace& place) {
        add(place, {Kind::Removed,
                    {},
                    Text::tr("Was %1").arg(old.declaration()),
                    effectOfMissing(*old.field),
                    effectOfUnknown(old, after),
                    isReserved(after, old->number)
                        ? QString()
                        : Text::tr("Add “reserved %1;”, so that the number is never used again.").arg(old->number)});
    }

    void compareFields(const Member& old, const Member& now, const ComparedPlace& place) {
        if (old->name != now->name) {
            const Effect effect{Outcome::Reads, Text::tr("find it by its number")};
            add(place,
                {Kind::Renamed,
                 {},
                 Text::tr("Was %1").arg(old->name),
                 effect,
                 effect,
                 Text::tr("A new name changes the JSON form of %1, and any query that uses it.").arg(now->name)});
        }
        const bool areMaps = old.type()->isMapEntry && now.type()->isMapEntry; // Their entries are compared below.
        const bool isRetyped = old.declaration() != now.declaration() || encodingOf(old) != encodingOf(now);
        if (isRetyped && !areMaps)
            addChanged(place, Text::tr("Was %1, is now %2").arg(old.declaration(), now.declaration()), old, now,
                       effectOfDeclaration);
        const bool isRegrouped = effectOfOneof(old, now).outcome != effectOfOneof(now, old).outcome;
        if (old->oneof != now->oneof || isRegrouped)
            addChanged(place,
                       now->oneof.isEmpty() ? Text::tr("No longer in a oneof")
                                            : Text::tr("Now in the oneof %1").arg(now->oneof),
                       old, now, effectOfOneof);
        const bool haveComparableDefaults = old->defaultValue && now->defaultValue && !old->isRepeated &&
                                            !now->isRepeated && encodingOf(old) == encodingOf(now);
        if (haveComparableDefaults && encodedDefault(old) != encodedDefault(now))
            addChanged(place, Text::tr("The default is now %1").arg(*now->defaultValue), old, now,
                       [](const Member& reader, const Member&) {
                           return Effect{Outcome::Loses,
                                         Text::tr("assume %1 if it is unset").arg(*reader->defaultValue)};
                       });
        if (old->description != now->description)
            add(place,
                {.what = Text::tr("Another description"), .oldReaders = unaffected(), .newReaders = unaffected()});
        const ComparedPlace inside = now->isRepeated ? place.items() : place;
        if (old.type()->kind == TypeKind::Enum && now.type()->kind == TypeKind::Enum)
            compareEnums(old, now, inside);
        else if (old.type()->kind == TypeKind::Record && now.type()->kind == TypeKind::Record)
            visit(old.type(), now.type(), inside);
    }

    /// A field's default, with the number in place of a symbol or a truth value.
    static QString encodedDefault(const Member& member) {
        const auto& symbols = member.type()->symbols;
        const auto symbol = std::ranges::find(symbols, *member->defaultValue, &serdes::TreeSymbol::name);
        if (symbol != symbols.end())
            return QString::number(symbol->number);
        if (member.type()->name == u"bool")
            return *member->defaultValue == u"true" ? u"1"_s : u"0"_s;
        return *member->defaultValue;
    }

    static Effect effectOfValues(const Member& reader, const Member& writer) {
        QHash<QString, int> numbers;
        QHash<int, QString> names;
        for (const auto& symbol : reader.type()->symbols) {
            numbers.insert(symbol.name, symbol.number);
            names.insert(symbol.number, symbol.name);
        }
        QStringList unknown, renamed, otherNames;
        for (const auto& written : writer.type()->symbols) {
            if (numbers.value(written.name, written.number) != written.number)
                return {Outcome::Misreads, Text::tr("mistake %1 for another value").arg(written.name)};
            if (!names.contains(written.number)) {
                unknown.append(written.name);
            } else if (!numbers.contains(written.name)) {
                renamed.append(written.name);
                otherNames.append(names.value(written.number));
            }
        }
        if (unknown.isEmpty() && renamed.isEmpty())
            return unaffected();
        if (unknown.isEmpty()) // The number may have a new name, or a new meaning.
            return {Outcome::Unknown, Text::tr("read %1 as %2").arg(shortList(renamed), shortList(otherNames))};
        if (needsKnownNumber(reader))
            return {Outcome::Fails, Text::tr("fail on %1").arg(shortList(unknown))};
        const QString text =
            reader.type()->isClosed ? Text::tr("find it unset for %1") : Text::tr("get only a number for %1");
        return {Outcome::Loses, text.arg(shortList(unknown))};
    }

    void compareEnums(const Member& old, const Member& now, const ComparedPlace& place) {
        if (old.type()->symbols == now.type()->symbols)
            return;
        const QStringList added = symbolsOnlyIn(now.type(), old.type());
        const QStringList removed = symbolsOnlyIn(old.type(), now.type());
        const bool hasSameNames = added.isEmpty() && removed.isEmpty();
        const Effect oldReaders = effectOfValues(old, now);
        if (!hasSameNames || oldReaders.outcome != Outcome::Reads)
            add(place,
                {.what = hasSameNames ? Text::tr("The values have other numbers") : symbolsChange(added, removed),
                 .oldReaders = oldReaders,
                 .newReaders = effectOfValues(now, old),
                 .newSymbols = added});
    }
};

} // namespace

SchemaChanges compareProtobuf(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
    return ProtobufComparer(before, after).result();
}

} // namespace models::registry
