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
            const Effect effect{Outcome::Unknown, Text::tr("fail if they look the type up by its name")};
            add({}, {.what = Text::tr("The package was “%1”, and is now “%2”").arg(before.package, after.package),
                     .oldReaders = effect,
                     .newReaders = effect});
        }
        const QList<int> mainBefore = mainMessages(before), mainAfter = mainMessages(after);
        for (const int index : after.messages) {
            const TypeRef now{&after, index}, old = namesake(now, before);
            if (old.index >= 0 && (mainAfter.contains(index) || mainBefore.contains(old.index)))
                visit(old, now, {index == after.root ? QString() : now->shortName()});
            else if (mainAfter.contains(index))
                add({now->shortName()}, {Kind::Added, {}, Text::tr("A message type"), lacksMessage(now), unaffected()});
        }
        for (const int index : mainBefore)
            if (const TypeRef old{&before, index}; namesake(old, after).index < 0)
                add({old->shortName()},
                    {Kind::Removed, {}, Text::tr("A message type"), unaffected(), lacksMessage(old)});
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

    static TypeRef namesake(TypeRef message, const serdes::SchemaTree& other) {
        for (const int index : other.messages)
            if (other.types.at(index).shortName() == message->shortName())
                return {&other, index};
        return {};
    }
    /// Serializers write the first message unless they are given another.
    static Effect lacksMessage(TypeRef message) {
        if (message.index == message.tree->root)
            return {Outcome::Fails, Text::tr("have no type for these messages")};
        return {Outcome::Unknown, Text::tr("fail if producers send this type")};
    }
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
        const Effect reads{Outcome::Reads, Text::tr("read it")};
        if (reader->kind != TypeKind::Scalar)
            return reader->kind == writer->kind
                       ? reads
                       : Effect{Outcome::Loses, Text::tr("do not know numbers outside the enum")};
        const QString written = writer->kind == TypeKind::Enum ? u"int32"_s : writer->name;
        if (written == reader->name || wider.value(written).contains(reader->name))
            return reads;
        if (reader->name == u"string")
            return {Outcome::Unknown, Text::tr("fail unless the bytes are UTF-8")};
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
        if (reader->isRequired && !writer->isRequired)
            effect = worse(effect, {Outcome::Fails, Text::tr("fail if it is missing")});
        return effect;
    }

    /// A oneof keeps only the last of its fields, but the writer may set those that are not in one oneof of its own.
    static Effect effectOfOneof(const Member& reader, const Member& writer) {
        for (const auto& sibling : reader.message->fields) {
            if (reader->oneof.isEmpty() || sibling.oneof != reader->oneof || &sibling == reader.field)
                continue;
            const auto* written = withNumber(writer.message, sibling.number);
            if (written != nullptr && (writer->oneof.isEmpty() || written->oneof != writer->oneof))
                return {Outcome::Loses, Text::tr("keep only one of %1 and %2").arg(reader->name, sibling.name)};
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
        const auto sharesItsOneof = [&](const TreeField& each) {
            return each.oneof == written->oneof && withNumber(reader, each.number) != nullptr;
        };
        if (!written->oneof.isEmpty() && std::ranges::any_of(written.message->fields, sharesItsOneof))
            return {Outcome::Loses, Text::tr("find %1 unset").arg(written->oneof)};
        return ignored();
    }

    void compareInside(TypeRef before, TypeRef after, const ComparedPlace& place) final {
        if (after->kind == TypeKind::Enum)
            return compareEnums(before, after, place);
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
        const bool hasAnotherDefault = old->defaultValue && now->defaultValue && old->defaultValue != now->defaultValue;
        if (hasAnotherDefault && !isRetyped && !isRenamedSymbol(old, now))
            addChanged(place, Text::tr("The default is now %1").arg(*now->defaultValue), old, now,
                       [](const Member& reader, const Member&) {
                           return Effect{Outcome::Loses,
                                         Text::tr("assume %1 if it is unset").arg(*reader->defaultValue)};
                       });
        if (old->description != now->description)
            add(place,
                {.what = Text::tr("Another description"), .oldReaders = unaffected(), .newReaders = unaffected()});
        if (old.type()->kind == now.type()->kind && now.type()->kind != TypeKind::Scalar)
            visit(old.type(), now.type(), now->isRepeated ? place.items() : place);
    }

    /// Whether the defaults of two enum fields are one number under two names.
    static bool isRenamedSymbol(const Member& old, const Member& now) {
        const auto numberOf = [](const Member& member) {
            const auto& symbols = member.type()->symbols;
            const auto found = std::ranges::find(symbols, *member->defaultValue, &serdes::TreeSymbol::name);
            return found == symbols.end() ? std::nullopt : std::optional(found->number);
        };
        return numberOf(old) && numberOf(old) == numberOf(now);
    }

    static Effect effectOfValues(TypeRef reader, TypeRef writer) {
        QStringList unknown;
        for (const auto& written : writer->symbols) {
            const auto sameName = std::ranges::find(reader->symbols, written.name, &serdes::TreeSymbol::name);
            if (sameName != reader->symbols.end() && sameName->number != written.number)
                return {Outcome::Misreads, Text::tr("mistake %1 for another value").arg(written.name)};
            if (std::ranges::count(reader->symbols, written.number, &serdes::TreeSymbol::number) == 0)
                unknown.append(written.name);
        }
        if (unknown.isEmpty())
            return unaffected();
        const QString text = reader->isClosed ? Text::tr("find it unset for %1") : Text::tr("get only a number for %1");
        return {Outcome::Loses, text.arg(shortList(unknown))};
    }

    void compareEnums(TypeRef before, TypeRef after, const ComparedPlace& place) {
        const QStringList added = symbolsOnlyIn(after, before), removed = symbolsOnlyIn(before, after);
        const bool hasSameNames = added.isEmpty() && removed.isEmpty();
        const Effect oldReaders = effectOfValues(before, after);
        if (!hasSameNames || oldReaders.outcome != Outcome::Reads)
            add(place,
                {.what = hasSameNames ? Text::tr("The values have other numbers") : symbolsChange(added, removed),
                 .oldReaders = oldReaders,
                 .newReaders = effectOfValues(after, before),
                 .newSymbols = added});
    }
};

} // namespace

SchemaChanges compareProtobuf(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
    return ProtobufComparer(before, after).result();
}

} // namespace models::registry
