#pragma once
// Reads any request or response into a tree of fields with their byte ranges. The frames may be hostile. Any thread.

#include "embedded-broker/base/buffer.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/message_layout.h"

#include <string_view>
#include <vector>

namespace broker::protocol {

/// A frame with more fields is refused, so that its tree stays below some tens of megabytes.
inline constexpr std::size_t kFrameFieldsMax = 200'000;
/// The name of a tagged field that the schema lacks. Its `number` is the tag.
inline constexpr std::string_view kUnknownTagName = "unknown_tagged_field";

/// A field of a frame. It points into the frame's bytes.
struct FrameField {
    std::string_view name; ///< As in Kafka's protocol guide: "topic_data". Elements have their array's name.
    WireType type = WireType::Struct;
    bool isArray = false;
    bool isNull = false;
    bool isSecret = false;
    std::size_t position = 0;
    std::size_t length = 0;         ///< Includes the prefix that holds a length or a count.
    std::int64_t number = 0;        ///< The value of an integer or a boolean.
    Bytes content;                  ///< The bytes of any other value, without the prefix.
    std::vector<FrameField> fields; ///< A struct's fields, or an array's elements.

    /// Returns null if this version, or this frame, lacks the field.
    [[nodiscard]] const FrameField* find(std::string_view child) const;
    /// Returns an empty field whose `isNull` is set if there is none.
    const FrameField& operator[](std::string_view child) const;
    [[nodiscard]] std::string_view text() const { return asText(content); }
    /// Returns zero for a field of another type.
    [[nodiscard]] Uuid uuid() const;
};

/// The result's first field is "header", and the body's fields follow. Its `length` is less than the frame's if
/// bytes follow the message. Unsupported: an unknown API or version. Corrupt: the frame does not fit the schema.
Result<FrameField> walkRequest(Bytes frame);
Result<FrameField> walkResponse(Bytes frame, std::int16_t apiKey, std::int16_t version);

} // namespace broker::protocol
