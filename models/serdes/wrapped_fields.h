#pragma once
// JSON inside a field's text or bytes, as it is or in the layers of wrapping.h. Such a field stays a text in decoded
// output, but paths lead into it.

#include "models/serdes/json_value.h"
#include "models/serdes/wrapping.h"

#include <optional>

namespace models::serdes {

/// Whether a CloudEvent keeps its `data` under this name when that is not JSON, or the event is Protobuf.
inline bool isEventData(std::string_view name) {
    return name == "data_base64" ||
           (name.ends_with("_data") && (name == "binary_data" || name == "text_data" || name == "proto_data"));
}
/// Whether a member is what a step of a path means.
[[gnu::always_inline]] inline bool answersTo(std::string_view member, std::string_view step) {
    // Most names differ in their length, which is quickest to see.
    return (member.size() == step.size() && member == step) ||
           (step.size() == 4 && step == "data" && isEventData(member));
}

/// It looks at the first bytes only.
inline bool mayHoldJson(std::string_view field) {
    return field.size() >= 2 && (field[0] == '{' || field[0] == '[' || field[0] == ' ' || field[0] == '\n' ||
                                 field[0] == '\r' || field[0] == '\t' || mayBeWrapped(field));
}
/// Whether JSON may have a field in base64 that hides its texts. It is fast enough for whole batches.
bool mayHaveEncodedField(std::string_view json);

/// Opens the fields of one message, which share the limit on unpacked bytes.
class FieldOpener {
public:
    /// It is empty unless the field holds JSON or is wrapped.
    std::optional<Unwrapped> open(std::string_view field);
    /// It is empty unless the field holds a JSON object or array.
    std::optional<Unwrapped> openJson(std::string_view field);
    /// If the leaf holds JSON, it tells the sink that JSON. The sink may call it again for the leaves inside.
    bool walk(const Leaf& leaf, const ValueSpan& spot, Sink& sink);
    /// Replaces each text that holds JSON with that JSON.
    void unfold(JsonValue& value);

    /// Why a wrapped field could not be opened, as a translated sentence.
    [[nodiscard]] const QString& problem() const { return m_problem; }

private:
    std::size_t m_unpacked = 0;
    int m_depth = 0;
    QString m_problem;
};

} // namespace models::serdes
