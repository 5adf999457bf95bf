#pragma once
// The schemas of all requests and responses as data, for frame_walker.h. They are generated into
// message_layout_table.cpp. The tables hold indexes instead of pointers, so a program's start does not relocate them.

#include <cstdint>
#include <span>

namespace broker::protocol {

enum class WireType : std::uint8_t {
    Bool,
    Int8,
    Int16,
    Uint16,
    Int32,
    Uint32,
    Int64,
    Float64,
    Uuid,
    String,
    Bytes,
    Records,
    Struct,
};

struct MessageField {
    std::uint16_t name; ///< Its position in MessageTables::names.
    std::uint16_t firstChild;
    std::uint8_t childCount;
    WireType type;
    bool isArray;
    bool isSecret;
    std::int8_t firstVersion;
    std::int8_t lastVersion;
    std::int8_t firstNullable;
    std::int8_t lastNullable;
    std::int8_t tag; ///< -1 if it is not a tagged field.
};

struct MessageLayout {
    std::int16_t apiKey;
    bool isResponse;
    std::uint16_t firstField;
    std::uint8_t fieldCount;
};

struct MessageTables {
    const char* names; ///< Each ends with a null character.
    std::span<const MessageField> fields;
    std::span<const MessageLayout> layouts;
};

MessageTables messageTables();

} // namespace broker::protocol
