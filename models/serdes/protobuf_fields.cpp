#include "models/serdes/protobuf_fields.h"

namespace models::serdes {

using Type = ProtobufField::Type;

ProtobufWire wireOf(Type type) {
    switch (type) {
    case Type::Double:
    case Type::Fixed64:
    case Type::Sfixed64:
        return Eight;
    case Type::Float:
    case Type::Fixed32:
    case Type::Sfixed32:
        return Four;
    case Type::String:
    case Type::Bytes:
    case Type::Message:
        return Sized;
    case Type::Group:
        return GroupBegin;
    default:
        return Varint;
    }
}

Fault nextField(ByteReader& in, FoundField& found, Budget& budget, int depth, bool inGroup) {
    if (!budget.spend())
        return {Fault::Kind::Count, in.at()};
    found.begin = in.at();
    const auto tag = in.varint();
    found.number = static_cast<int>(tag >> 3 & 0x1FFFFFFF);
    found.wire = static_cast<int>(tag & 7);
    found.value = in.at();
    if (in.failed())
        return in.fault();
    if (found.number == 0 || tag > UINT32_MAX)
        return {Fault::Kind::Unknown, found.begin};
    switch (found.wire) {
    case Varint:
        in.varint();
        break;
    case Eight:
        in.take(8);
        break;
    case Four:
        in.take(4);
        break;
    case Sized: {
        const auto size = in.varint();
        found.value = in.at();
        in.take(size);
        break;
    }
    case GroupBegin:
        if (depth > kDepthMax)
            return {Fault::Kind::Depth, in.at()};
        for (;;) {
            FoundField inner;
            const auto at = in.at();
            if (in.left() == 0)
                return {Fault::Kind::Cut, at};
            if (const Fault fault = nextField(in, inner, budget, depth + 1, true))
                return fault;
            if (inner.wire != GroupEnd)
                continue;
            if (inner.number != found.number)
                return {Fault::Kind::Unknown, at};
            found.end = at;
            return {};
        }
    case GroupEnd:
        if (!inGroup)
            return {Fault::Kind::Unknown, found.begin};
        break;
    default:
        return {Fault::Kind::Unknown, found.begin};
    }
    found.end = in.at();
    return in.fault();
}
std::vector<FoundField> partsOf(const ProtobufMessage& parent, std::span<const FoundField> all,
                                const FoundField& last) {
    const auto oneofOf = [&parent](const FoundField& found) {
        return found.field < 0 ? -1 : parent.fields[static_cast<std::size_t>(found.field)].oneof;
    };
    qsizetype discardedUntil = -1; // Another member of the oneof discards what came before it.
    for (const auto& each : all)
        if (each.field != last.field && oneofOf(last) >= 0 && oneofOf(each) == oneofOf(last) && each.begin < last.begin)
            discardedUntil = std::max(discardedUntil, each.begin);
    std::vector<FoundField> parts;
    for (const auto& each : all)
        if (each.field == last.field && each.wire == last.wire && each.begin > discardedUntil)
            parts.push_back(each);
    return parts;
}

Leaf scalarOf(const ProtobufTypes& types, const ProtobufField& field, std::string_view bytes, const FoundField& found) {
    ByteReader in(bytes, found.value, found.end);
    using Kind = Leaf::Kind;
    const auto text =
        bytes.substr(static_cast<std::size_t>(found.value), static_cast<std::size_t>(found.end - found.value));
    switch (field.type) {
    case Type::Double:
        return {.kind = Kind::Real, .real = in.little<double>()};
    case Type::Float:
        return {.kind = Kind::Single, .real = in.little<float>()};
    case Type::Fixed32:
        return {.kind = Kind::Unsigned, .integer = in.little<std::uint32_t>()};
    case Type::Fixed64:
        return {.kind = Kind::Unsigned, .integer = in.little<std::int64_t>()};
    case Type::Sfixed32:
        return {.kind = Kind::Integer, .integer = in.little<std::int32_t>()};
    case Type::Sfixed64:
        return {.kind = Kind::Integer, .integer = in.little<std::int64_t>()};
    case Type::Sint:
        return {.kind = Kind::Integer, .integer = in.zigzag()};
    case Type::Bool:
        return {.kind = Kind::Bool, .truth = in.varint() != 0};
    case Type::Int: {
        const auto number = in.varint();
        return {.kind = Kind::Integer,
                .integer = field.isInt32 ? static_cast<std::int32_t>(number) : static_cast<std::int64_t>(number)};
    }
    case Type::Uint: {
        const auto number = in.varint();
        return {.kind = Kind::Unsigned,
                .integer = field.isInt32 ? static_cast<std::int64_t>(static_cast<std::uint32_t>(number))
                                         : static_cast<std::int64_t>(number)};
    }
    case Type::Enum: {
        const auto number = static_cast<std::int32_t>(in.varint());
        const auto& names = types.enums[static_cast<std::size_t>(field.enumeration)].names;
        if (const auto name = names.find(number); name != names.end())
            return {.kind = Kind::Name, .integer = number, .text = name->second};
        return {.kind = Kind::Integer, .integer = number}; // of a newer schema
    }
    case Type::String:
        return {.kind = Kind::Text, .text = text};
    default:
        return {.kind = Kind::Bytes, .text = text};
    }
}
bool isPrintable(std::string_view text) {
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto c = static_cast<unsigned char>(text[i]);
        if (c < 0x20 ? c != '\n' && c != '\t' && c != '\r' : c == 0x7F)
            return false;
        const int more = c < 0x80 ? 0 : c < 0xC2 ? -1 : c < 0xE0 ? 1 : c < 0xF0 ? 2 : c < 0xF5 ? 3 : -1;
        if (more < 0 || i + static_cast<std::size_t>(more) >= text.size())
            return false;
        for (int k = 0; k < more; ++k)
            if ((static_cast<unsigned char>(text[++i]) & 0xC0) != 0x80)
                return false;
    }
    return true;
}

} // namespace models::serdes
