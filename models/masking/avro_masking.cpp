#include "models/masking/formats.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"
#include "models/serdes/value_writer.h"

#include <algorithm>

namespace models::masking {
namespace {

class AvroMasking {
public:
    AvroMasking(const serdes::AvroSchema& schema, std::string_view bytes, qsizetype begin, const Rewrite& rewrite)
        : m_types(schema.all())
        , m_bytes(bytes)
        , m_in(bytes, begin, std::ssize(bytes))
        , m_budget(std::ssize(bytes))
        , m_rules(rewrite.rules)
        , m_substitutes(rewrite.substitutes)
        , m_to(rewrite.to) {}

    Obstacle run(int root) {
        const bool good = value(root, m_rules.root(), 0) && m_in.left() == 0;
        copyToHere();
        return good ? Obstacle::None : m_obstacle;
    }

private:
    using Type = serdes::AvroType;
    using Kind = Type::Kind;
    using Meaning = Type::LogicalType;

    [[nodiscard]] const Type& typeAt(int index) const { return m_types[static_cast<std::size_t>(index)]; }
    void copyToHere() { serdes::appendRange(m_to, m_bytes, std::exchange(m_copied, m_in.at()), m_in.at()); }
    void dropToHere() { m_copied = m_in.at(); }
    std::string_view sized() { return m_in.take(static_cast<std::uint64_t>(m_in.zigzag())); }
    void appendSized(std::string_view bytes) {
        serdes::appendZigzag(m_to, std::ssize(bytes));
        m_to += bytes;
    }
    /// The number of items in the next block of an array or a map.
    std::uint64_t block() {
        const auto count = static_cast<std::uint64_t>(m_in.zigzag());
        if (count >> 63 == 0)
            return count;
        m_in.zigzag(); // the block's size
        return 0 - count;
    }

    bool value(int index, RuleNode* node, int depth) {
        if (depth > serdes::kDepthMax || !m_budget.spend())
            return false;
        const Type& type = typeAt(index);
        switch (type.kind) {
        case Kind::Union:
            return branch(type, node, depth);
        case Kind::Record:
            if (node != nullptr && type.meaning == Meaning::VariableDecimal)
                break;
            if (node != nullptr)
                m_substitutes.metGroup(*node);
            for (const auto& [name, field] : type.fields)
                if (!value(field, m_rules.member(node, name), depth + 1))
                    return false;
            return true;
        case Kind::Array:
        case Kind::Map:
            return node != nullptr ? items(type, *node, depth) : skipItems(type, depth);
        default:
            break;
        }
        if (node == nullptr || !node->scalarMethod)
            return skipScalar(type, node);
        m_substitutes.metScalar(*node);
        copyToHere();
        const bool good = replace(type, *node->scalarMethod);
        dropToHere();
        return good && !m_in.failed();
    }

    bool branch(const Type& type, RuleNode* node, int depth) {
        auto null = type.branches.end();
        if (node != nullptr && node->method == Method::Remove) {
            null = std::ranges::find_if(type.branches, [this](int each) { return typeAt(each).kind == Kind::Null; });
            copyToHere();
        }
        const std::size_t mark = m_to.size();
        const auto chosen = static_cast<std::uint64_t>(m_in.zigzag());
        if (m_in.failed() || chosen >= type.branches.size() || !value(type.branches[chosen], node, depth + 1))
            return false;
        if (null != type.branches.end()) {
            m_to.resize(mark);
            dropToHere();
            serdes::appendZigzag(m_to, null - type.branches.begin());
        }
        return true;
    }

    bool skipItems(const Type& type, int depth) {
        for (auto left = block(); left > 0; left = block())
            for (; left > 0; --left) {
                if (type.kind == Kind::Map)
                    sized();
                if (!value(type.items, nullptr, depth + 1))
                    return false;
            }
        return !m_in.failed();
    }

    /// Writes all items as one block, because their number and their sizes may change.
    bool items(const Type& type, RuleNode& node, int depth) {
        m_substitutes.metGroup(node);
        copyToHere();
        const std::size_t begin = m_to.size();
        std::size_t index = 0;
        std::int64_t kept = 0;
        for (auto left = block(); left > 0; left = block())
            for (dropToHere(); left > 0; --left) {
                const std::size_t mark = m_to.size();
                RuleNode* child = nullptr;
                if (type.kind == Kind::Array) {
                    child = m_rules.element(&node, index++);
                } else {
                    const auto key = sized();
                    child = m_rules.member(&node, key);
                    if (node.method) { // The keys of a masked map are data, too, and must stay distinct.
                        appendSized(m_substitutes.text(Method::Pseudonym, key));
                        dropToHere();
                    }
                }
                if (!value(type.items, child, depth + 1))
                    return false;
                copyToHere();
                if (child != nullptr && child->method == Method::Remove)
                    m_to.resize(mark);
                else
                    ++kept;
            }
        dropToHere();
        if (kept > 0) {
            std::string count;
            serdes::appendZigzag(count, kept);
            m_to.insert(begin, count);
        }
        m_to += '\0';
        return !m_in.failed();
    }

    /// A rule leads into this text or these bytes.
    bool embedded(const Type& type, RuleNode& node) {
        copyToHere();
        const auto text = sized();
        if (type.kind == Kind::Bytes ? text.empty() : !mayHoldFields(text))
            return !m_in.failed();
        const auto masked = maskInside(text, node, {m_rules, m_substitutes, m_to});
        if (!masked) {
            m_obstacle = Obstacle::Embedded;
            return false;
        }
        appendSized(*masked);
        dropToHere();
        return true;
    }

    bool skipScalar(const Type& type, RuleNode* node) {
        switch (type.kind) {
        case Kind::Null:
            break;
        case Kind::Boolean:
            m_in.take(1);
            break;
        case Kind::Float:
            m_in.take(4);
            break;
        case Kind::Double:
            m_in.take(8);
            break;
        case Kind::Fixed:
            m_in.take(static_cast<std::uint64_t>(type.size));
            break;
        case Kind::Record: // a variable decimal, whose parts a rule names
            m_obstacle = Obstacle::Embedded;
            return false;
        case Kind::Bytes:
        case Kind::String:
            if (node != nullptr)
                return embedded(type, *node);
            sized();
            break;
        default:
            m_in.varint();
        }
        return !m_in.failed();
    }

    bool replace(const Type& type, Method method) {
        switch (type.kind) {
        case Kind::Boolean:
            m_in.take(1);
            m_to += '\0';
            break;
        case Kind::Int:
        case Kind::Long:
            serdes::appendZigzag(m_to, integer(type, method, m_in.zigzag()));
            break;
        case Kind::Float:
            serdes::appendLittle(m_to, static_cast<float>(m_substitutes.real(method, m_in.little<float>(), true)));
            break;
        case Kind::Double:
            serdes::appendLittle(m_to, m_substitutes.real(method, m_in.little<double>(), false));
            break;
        case Kind::String:
            appendSized(type.label.ends_with(", uuid") ? m_substitutes.uuid(method, sized())
                                                       : m_substitutes.text(method, sized()));
            break;
        case Kind::Enum: {
            const auto index = static_cast<std::uint64_t>(m_in.zigzag());
            if (index >= type.symbols.size())
                return false;
            const std::vector<std::string_view> symbols(type.symbols.begin(), type.symbols.end());
            const auto symbol = m_substitutes.symbol(method, symbols, symbols[index]);
            serdes::appendZigzag(m_to, std::ranges::find(symbols, symbol) - symbols.begin());
            break;
        }
        case Kind::Bytes:
            replaceBytes(type, method, sized());
            break;
        case Kind::Fixed: {
            const auto original = m_in.take(static_cast<std::uint64_t>(type.size));
            if (!m_in.failed())
                replaceFixed(type, method, original);
            break;
        }
        case Kind::Record: { // a variable decimal
            const auto scale = m_in.zigzag();
            serdes::appendZigzag(m_to, scale);
            appendSized(m_substitutes.decimal(method, sized(), scale));
            break;
        }
        default:
            break;
        }
        return true;
    }

    std::int64_t integer(const Type& type, Method method, std::int64_t original) {
        using Moment = Substitutes::Moment;
        switch (type.meaning) {
        case Meaning::Date:
            return m_substitutes.moment(method, Moment::Date, original, 0);
        case Meaning::Time:
            return m_substitutes.moment(method, Moment::TimeOfDay, original, type.digits);
        case Meaning::Timestamp:
        case Meaning::LocalTimestamp:
            return m_substitutes.moment(method, Moment::Instant, original, type.digits);
        default:
            return m_substitutes.integer(method, original);
        }
    }

    void replaceBytes(const Type& type, Method method, std::string_view original) {
        if (type.meaning == Meaning::Decimal)
            return appendSized(m_substitutes.decimal(method, original, type.digits));
        if (type.meaning != Meaning::BigDecimal)
            return appendSized(m_substitutes.bytes(method, original, false));
        serdes::ByteReader parts(original, 0, std::ssize(original));
        const auto unscaled = parts.take(static_cast<std::uint64_t>(parts.zigzag()));
        const auto scale = parts.zigzag();
        const auto made = m_substitutes.decimal(method, unscaled, scale);
        std::string both;
        serdes::appendZigzag(both, std::ssize(made));
        both += made;
        serdes::appendZigzag(both, scale);
        appendSized(both);
    }

    void replaceFixed(const Type& type, Method method, std::string_view original) {
        if (type.meaning == Meaning::Uuid) {
            std::string text;
            serdes::appendUuid(text, original);
            m_to += serdes::uuidBytes(m_substitutes.uuid(method, text)).value_or(std::string(original.size(), '\0'));
        } else if (type.meaning == Meaning::Decimal) {
            auto made = m_substitutes.decimal(method, original, type.digits);
            if (made.size() > original.size())
                made = {};
            const bool negative = !made.empty() && static_cast<unsigned char>(made[0]) >= 0x80;
            m_to.append(original.size() - made.size(), negative ? '\xFF' : '\0').append(made);
        } else {
            m_to += m_substitutes.bytes(method, original, true);
        }
    }

    const std::vector<Type>& m_types;
    const std::string_view m_bytes;
    serdes::ByteReader m_in;
    serdes::Budget m_budget;
    RuleTree& m_rules;
    Substitutes& m_substitutes;
    std::string& m_to;
    qsizetype m_copied = 0; ///< The bytes before this position have been copied or replaced.
    Obstacle m_obstacle = Obstacle::Damaged;
};

} // namespace

Obstacle maskAvro(const serdes::AvroSchema& schema, std::string_view bytes, qsizetype begin, const Rewrite& rewrite) {
    return AvroMasking(schema, bytes, begin, rewrite).run(schema.root());
}

} // namespace models::masking
