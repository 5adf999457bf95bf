#pragma once
// Where a field's name leads in a message: past Kafka Connect's envelope, into a CloudEvent's data and into JSON that a
// text holds. It also says what a header's bytes mean. Pure; any thread.

#include "models/serdes/field_name.h"
#include "models/serdes/json_value.h"

#include <array>
#include <optional>

namespace models::serdes {

/// Whether the JSON may be Connect's {"schema": ..., "payload": ...}, in either order and with any spacing. It looks
/// only at the first name, so other JSON costs next to nothing.
inline bool mayBeEnvelope(std::string_view json) {
    std::size_t at = 0;
    while (at < json.size() && (json[at] == '{' || static_cast<unsigned char>(json[at]) <= ' '))
        ++at;
    json.remove_prefix(at);
    return json.starts_with(R"("schema")") || json.starts_with(R"("payload")");
}
/// Whether it is one. It has these two members and no others.
bool isEnvelope(const JsonValue& root);
/// The payload of an envelope, or else `root` itself. Its members are the message's top-level fields.
const JsonValue& payloadOf(const JsonValue& root);

/// The same field is `after.price` or `payload.after.price`, depending on the converter that Connect wrote it with.
/// This is a path's other spelling, and the top-level members by which a message shows that it needs that spelling.
struct EnvelopePath {
    std::vector<PathStep> path = {}; ///< It is empty if there is no other spelling.
    bool isWrapped = false;          ///< Whether `path` begins with `payload`.
    std::string absent = {};
    std::array<std::string, 2> present = {};

    /// `has` tells whether the message has a top-level member of a name.
    template <class Has>
    [[nodiscard]] bool applies(const Has& has) const {
        return !path.empty() && !has(absent) && has(present[0]) && has(present[1]);
    }
};
EnvelopePath envelopePathOf(const std::vector<PathStep>& path);
/// The spelling of the path that fits this key or value.
std::vector<PathStep> pathIn(const JsonValue& root, const std::vector<PathStep>& path);

/// The part of Connect's schema that describes the child of `group` at `index`. Both schemas may be null.
const JsonValue* connectSchemaOf(const JsonValue* groupSchema, const JsonValue& group, std::size_t index);
/// Turns decimals and times into what Connect's converter writes for this schema, which reverses walkJson(). `was` is
/// the value that it replaces, and may be null. It returns false if a value does not fit its type.
bool toConnectForm(JsonValue& value, const JsonValue* schema, const JsonValue* was);

/// The member that a step names, or null. `data` also names the other forms of a CloudEvent's data.
const JsonValue* memberOf(const JsonValue& object, std::string_view name);
inline JsonValue* memberOf(JsonValue& object, std::string_view name) {
    return const_cast<JsonValue*>(memberOf(std::as_const(object), name));
}

/// A whole number as Kafka's and Spring's serializers write it, in 1, 2, 4 or 8 big-endian bytes. It is empty if the
/// bytes have another length or are printable ASCII. Use it where the question says that a number is meant.
std::optional<std::int64_t> numberInBytes(std::string_view bytes);
/// The same where nothing says so. It takes only 4 or 8 bytes that are not a text.
std::optional<std::int64_t> headerNumber(std::string_view bytes);
/// What a header holds: null, a text, a number in 4 or 8 bytes, or a UUID in 16 bytes, which becomes its text. Other
/// bytes stay as they are, in a text that may not be UTF-8. A null `bytes.data()` means null.
JsonValue headerValue(std::string_view bytes);
/// The bytes for which headerValue() gives this number or UUID, so that a search can look for them.
/// The last one is contained in the others.
std::vector<std::string> binaryHeadersOf(std::string_view text);

} // namespace models::serdes
