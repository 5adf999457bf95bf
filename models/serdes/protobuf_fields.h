#pragma once
// Inside models/serdes: the fields of a Protobuf message as they stand in its bytes.

#include "models/serdes/byte_reader.h"
#include "models/serdes/protobuf_schema.h"

#include <span>

namespace models::serdes {

enum ProtobufWire { Varint = 0, Eight = 1, Sized = 2, GroupBegin = 3, GroupEnd = 4, Four = 5 };

/// One field; nothing within it has been looked at.
struct FoundField {
    int number = 0;
    int wire = Varint;
    int field = -1;      ///< of the message's type, -1 = it has none of that number
    qsizetype begin = 0; ///< of the tag
    qsizetype value = 0; ///< of what follows it; after the length
    qsizetype end = 0;
};

ProtobufWire wireOf(ProtobufField::Type type);
/// Whether what was found may be a value of the field, or a pack of them.
inline bool fits(const ProtobufTypes& types, const ProtobufField& field, const FoundField& found) {
    const auto wire = wireOf(field.type);
    if (found.wire == wire)
        return true;
    if (field.message >= 0 &&
        types.messages[static_cast<std::size_t>(field.message)].shape == ProtobufMessage::Shape::Unknown)
        return true;                                                                     // it may as well be an enum
    return field.repeated && found.wire == Sized && wire != Sized && wire != GroupBegin; // packed
}

/// The next field. A group is passed over, with all that is in it.
Fault nextField(ByteReader& in, FoundField& found, Budget& budget, int depth, bool inGroup = false);

/// The occurrences that make up one message. Protobuf reads them as if their contents were joined.
using MessageParts = std::span<const FoundField>;

/// The parts of a singular message field, given its last occurrence and all fields of its parent.
std::vector<FoundField> partsOf(const ProtobufMessage& parent, std::span<const FoundField> all, const FoundField& last);

/// A number, a text, bytes or an enum's value. The text points into `bytes` or `types`.
Leaf scalarOf(const ProtobufTypes& types, const ProtobufField& field, std::string_view bytes, const FoundField& found);

/// Text without control characters: what bytes of an unknown type may be.
bool isPrintable(std::string_view text);

} // namespace models::serdes
