// A schema's fingerprint as Avro's specification defines it: CRC-64-AVRO of its Parsing Canonical Form.
#include "models/serdes/avro_schema.h"

#include <array>

namespace models::serdes {
namespace {

class CanonicalForm {
public:
    explicit CanonicalForm(const std::vector<AvroType>& types)
        : m_types(types)
        , m_defined(types.size()) {}

    std::string text;

    void append(int index, int depth) {
        using Kind = AvroType::Kind;
        static constexpr std::array<std::string_view, 8> kPrimitives{"null",  "boolean", "int",   "long",
                                                                     "float", "double",  "bytes", "string"};
        if (depth > 2 * kDepthMax) // the form is then incomplete, and its fingerprint matches no message
            return;
        const auto at = static_cast<std::size_t>(index);
        const auto& type = m_types[at];
        if (m_defined[at])
            return quote(type.name);
        m_defined[at] = !type.name.empty() || type.kind == Kind::Record; // A record with no name can contain itself.
        switch (type.kind) {
        case Kind::Record:
            begin(type, R"("record","fields":)");
            list(type.fields, [&](const auto& field) {
                text += R"({"name":")" + field.first + R"(","type":)";
                append(field.second, depth + 1);
                text += '}';
            });
            break;
        case Kind::Enum:
            begin(type, R"("enum","symbols":)");
            list(type.symbols, [this](const std::string& symbol) { quote(symbol); });
            break;
        case Kind::Fixed:
            begin(type, R"("fixed","size":)");
            text += std::to_string(type.size);
            break;
        case Kind::Array:
        case Kind::Map:
            text += type.kind == Kind::Array ? R"({"type":"array","items":)" : R"({"type":"map","values":)";
            append(type.items, depth + 1);
            break;
        case Kind::Union:
            return list(type.branches, [&](int branch) { append(branch, depth + 1); });
        default:
            return quote(kPrimitives.at(static_cast<std::size_t>(type.kind)));
        }
        text += '}';
    }

private:
    void quote(std::string_view name) { text += '"' + std::string(name) + '"'; }
    void begin(const AvroType& type, const char* rest) { text += R"({"name":")" + type.name + R"(","type":)" + rest; }
    template <class Items, class Append>
    void list(const Items& items, const Append& appendItem) {
        text += '[';
        for (const auto& item : items) {
            text += &item == items.data() ? "" : ",";
            appendItem(item);
        }
        text += ']';
    }

    const std::vector<AvroType>& m_types;
    std::vector<bool> m_defined;
};

} // namespace

std::uint64_t AvroSchema::fingerprint() const {
    std::call_once(m_fingerprintOnce, [this] {
        constexpr std::uint64_t kPolynomial = 0xC15D213AA4D7A795;
        CanonicalForm form(m_types);
        form.append(m_root, 0);
        m_fingerprint = kPolynomial;
        for (const char byte : form.text) {
            m_fingerprint ^= static_cast<unsigned char>(byte);
            for (int bit = 0; bit < 8; ++bit)
                m_fingerprint = m_fingerprint >> 1 ^ ((m_fingerprint & 1) != 0 ? kPolynomial : 0);
        }
    });
    return m_fingerprint;
}

} // namespace models::serdes
