#pragma once
// Inside models/search: JSON as simdjson reads it on demand.

#include "models/search/scalars.h"
#include "models/serdes/wrapped_fields.h"

#include <cstring>
#include <simdjson.h>

namespace models::search {

namespace ondemand = simdjson::ondemand;

constexpr std::size_t kPaddingBytes = 128; ///< what follows every record may be read: wire::FrameBuffer::kPaddingBytes
static_assert(simdjson::SIMDJSON_PADDING <= kPaddingBytes);

/// The JSON of a key or a value, parsed when first asked for and at most once a record.
class Document {
public:
    void reset(std::string_view bytes) {
        // JSON behind a schema's number is JSON.
        const bool framed = !bytes.empty() && (bytes[0] == '\0' || bytes[0] == '\1');
        const auto begin = framed ? serdes::jsonBegin(bytes) : 0;
        m_bytes = begin > 0 ? bytes.substr(static_cast<std::size_t>(begin)) : bytes;
        m_state = State::Untouched;
    }
    /// It is known where the JSON begins.
    void resetTo(std::string_view json) {
        if (json.data() == m_bytes.data())
            return;
        m_bytes = json;
        m_state = State::Untouched;
    }
    /// The root object or array, from its beginning.
    bool root(ondemand::value& to) {
        if (m_state == State::Untouched) {
            m_state = State::NotJson;
            const auto start = m_bytes.find_first_not_of(" \t\r\n");
            if (start == std::string_view::npos || (m_bytes[start] != '{' && m_bytes[start] != '['))
                return false;
            const char* text = safeText();
            m_end = text + m_bytes.size();
            if (m_parser.iterate(text, m_bytes.size(), m_bytes.size() + simdjson::SIMDJSON_PADDING).get(m_document) !=
                simdjson::SUCCESS)
                return false;
            m_state = State::Json;
        } else if (m_state == State::Json) {
            // After an error in the text simdjson cannot rewind, but the fields before the error still count.
            if (!m_document.is_alive()) {
                m_state = State::Untouched;
                return root(to);
            }
            m_document.rewind();
        } else {
            return false;
        }
        return m_document.get_value().get(to) == simdjson::SUCCESS;
    }
    /// The end of the text that root() has opened, which may be a copy.
    [[nodiscard]] const char* end() const { return m_end; }

private:
    /// Where JSON is cut off, simdjson takes the byte behind it for the next value. In a batch that byte can be a
    /// quote, and the string would be copied without a bound. Such JSON is therefore read from a copy with zeros
    /// behind.
    const char* safeText() {
        const char last = m_bytes[m_bytes.find_last_not_of(" \t\r\n")];
        if (last == '}' || last == ']') // No value can come next.
            return m_bytes.data();
        return m_cutOff.assign(m_bytes).append(kPaddingBytes, '\0').data();
    }

    enum class State { Untouched, Json, NotJson } m_state = State::Untouched;
    std::string_view m_bytes;
    std::string m_cutOff;
    const char* m_end = nullptr;
    ondemand::parser m_parser;
    ondemand::document m_document;
};

inline Scalar scalarOf(ondemand::value value, bool wantsRaw) {
    Scalar scalar;
    ondemand::json_type type{};
    if (value.type().get(type) != simdjson::SUCCESS)
        return scalar;
    switch (type) {
    case ondemand::json_type::number: {
        const std::string_view digits = beyondDouble(value.raw_json_token()); // simdjson 3.0 misreads some of those
        ondemand::number number;
        if (digits.empty() && value.get_number().get(number) == simdjson::SUCCESS) {
            if (number.is_int64() || number.is_uint64()) {
                scalar.kind = Scalar::Kind::Integer;
                scalar.integer = number.is_int64() ? Whole(number.get_int64()) : Whole(number.get_uint64());
            } else {
                scalar.kind = Scalar::Kind::Number;
                scalar.number = number.get_double();
            }
        } else {
            // It has more digits or a larger exponent than 64 bits hold, and is a number all the same.
            std::string_view raw = value.raw_json_token();
            raw = raw.substr(0, raw.find_last_not_of(" \t\r\n") + 1);
            if (const auto exact = numberInText(raw))
                return *exact;
            if (platform::realFromChars(raw.data(), raw.data() + raw.size(), scalar.number).ec == std::errc())
                scalar.kind = Scalar::Kind::Number; // Damaged JSON may still begin with a number.
        }
        break;
    }
    case ondemand::json_type::string:
        if (value.get_string().get(scalar.text) == simdjson::SUCCESS)
            scalar.kind = Scalar::Kind::Text;
        break;
    case ondemand::json_type::boolean:
        if (value.get_bool().get(scalar.truth) == simdjson::SUCCESS)
            scalar.kind = Scalar::Kind::Bool;
        break;
    case ondemand::json_type::null:
        scalar.kind = Scalar::Kind::Null;
        break;
    case ondemand::json_type::object:
    case ondemand::json_type::array:
        scalar.kind = Scalar::Kind::Container;
        if (wantsRaw && simdjson::to_json_string(value).get(scalar.text) != simdjson::SUCCESS)
            scalar.kind = Scalar::Kind::Missing;
        break;
    default:
        break; // what a newer library knows besides
    }
    return scalar;
}

/// Python and PHP escape the letters of names, too.
inline bool isNamed(ondemand::field& field, std::string_view name) {
    const char* written = field.key().raw();
    std::size_t same = 0;
    while (same < name.size() && written[same] == name[same] && written[same] != '"' && written[same] != '\\')
        ++same;
    if (written[same] != '\\')
        return same == name.size() && written[same] == '"';
    std::string_view unescaped;
    return field.unescaped_key().get(unescaped) == simdjson::SUCCESS && unescaped == name;
}

/// As isNamed(), and a CloudEvent's data in another form also counts as "data".
inline bool answersTo(ondemand::field& field, std::string_view step) {
    const char* written = field.key().raw();
    return (step == "data" && serdes::isEventData({written, std::strcspn(written, "\"")})) || isNamed(field, step);
}

/// Objects and lists begin like one, after blanks.
inline bool mayHaveFields(std::string_view value) {
    for (const char c : value)
        if (c != ' ' && c != '\n' && c != '\r' && c != '\t')
            return c == '{' || c == '[';
    return false;
}

} // namespace models::search
