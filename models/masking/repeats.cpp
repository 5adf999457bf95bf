#include "models/masking/repeats.h"

#include "models/masking/text.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/number_text.h"

namespace models::masking {

using Place = Substitutes::Place;

class RepeatMasker::Finder final : public serdes::Sink {
public:
    Finder(const Substitutes& substitutes, RuleTree& shown, bool isKey)
        : m_substitutes(substitutes)
        , m_shown(shown)
        , m_place(isKey ? Place::Key : Place::Text) {}

    Places places;
    bool hasRepeatingName = false;

    bool field(std::string_view name) override {
        if (!enter(name, m_shown.member(m_groups.back(), name)))
            return false;
        hasRepeatingName = hasRepeatingName || m_substitutes.methodOfRepeat(name, Place::Name);
        return true;
    }
    bool element(std::size_t index) override {
        return enter(std::to_string(index), m_shown.element(m_groups.back(), index));
    }
    void open(bool, const serdes::ValueSpan&) override {
        m_groups.push_back(m_groups.empty() ? m_shown.root() : m_node);
        m_path.emplace_back();
    }
    void close(qsizetype) override {
        m_groups.pop_back();
        m_path.pop_back();
    }
    void restart() override {
        places.clear();
        m_groups.clear();
        m_path.clear();
    }
    void leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) override {
        using Kind = serdes::Leaf::Kind;
        std::optional<Method> method;
        std::string digits;
        if (leaf.kind == Kind::Integer || leaf.kind == Kind::Moment)
            digits = std::to_string(leaf.integer);
        else if (leaf.kind == Kind::Unsigned)
            digits = std::to_string(static_cast<std::uint64_t>(leaf.integer));
        else if (leaf.kind == Kind::Real || leaf.kind == Kind::Single)
            serdes::appendReal(digits, leaf.real, leaf.kind == Kind::Single);
        if (leaf.kind == Kind::Decimal)
            digits = leaf.text;
        method = m_substitutes.methodOfRepeat(digits, Place::Number);
        if (const auto point = digits.find('.');
            !method && point != std::string::npos && digits.find_first_not_of('0', point + 1) == std::string::npos)
            method = m_substitutes.methodOfRepeat(digits.substr(0, point), Place::Number);
        if (!method && leaf.kind != Kind::Decimal)
            method = m_substitutes.methodOfRepeat(leaf.text, leaf.kind == Kind::Name ? Place::Number : m_place);
        if (!method && !m_groups.empty() && !m_opener.walk(leaf, spot, *this))
            if (const auto inner = m_opener.open(leaf.text))
                method = m_substitutes.methodOfRepeat(inner->bytes, Place::Text);
        if (method)
            places.emplace_back(m_path, *method);
    }

private:
    bool enter(std::string_view step, RuleNode* node) {
        m_path.back() = step;
        m_node = node;
        return node == nullptr || !node->method;
    }

    const Substitutes& m_substitutes;
    RuleTree& m_shown;
    const Place m_place;
    std::vector<std::string> m_path;
    std::vector<RuleNode*> m_groups;
    RuleNode* m_node = nullptr;
    serdes::FieldOpener m_opener;
};

RepeatMasker::RepeatMasker(std::shared_ptr<const serdes::Decoder> decoder, Substitutes& substitutes,
                           std::optional<Method> forced)
    : m_decoder(decoder ? std::move(decoder) : std::make_shared<const serdes::Decoder>())
    , m_substitutes(substitutes)
    , m_forced(forced) {}

std::expected<void, QString> RepeatMasker::mask(const serdes::Part& part, QByteArray& bytes, QStringList& fields) {
    const std::string_view all = part.bytes;
    const bool isPlainJson =
        all.starts_with('{') && !all.contains('\\') && !serdes::mayHaveEncodedField(all) && !m_decoder->hasProgram();
    if (!m_substitutes.hasOriginals() || (shown.root() != nullptr && shown.root()->method) ||
        (isPlainJson && !m_substitutes.methodOfRepeat(all, Place::Text)))
        return {};

    Finder finder(m_substitutes, shown, part.isKey);
    const auto outcome = m_decoder->tell(part, finder, serdes::SchemaSource::Wait::Yes, &m_memory);
    if (outcome.id && !outcome.schema)
        m_memory = {}; // The registry may answer later.
    const bool hasFields = outcome.format == serdes::Format::Json
                               ? serdes::walkJson(all.substr(static_cast<std::size_t>(outcome.begin)), finder)
                               : outcome.isTold() && !outcome.guessed && outcome.problem.isEmpty();
    if (!hasFields && finder.places.empty()) {
        finder.restart();
        finder.leaf({.kind = serdes::Leaf::Kind::Text, .text = all}, {});
    }
    if (hasFields && finder.hasRepeatingName)
        return std::unexpected(Text::tr(
            "A member's name or a map's key repeats a masked value. Add a rule that removes that object or map."));
    if (finder.places.empty())
        return {};
    if (outcome.format == serdes::Format::Xml) // Its fields cannot be rewritten, but all of it is text.
        if (const auto cleaned = m_substitutes.withoutOriginals(all); cleaned && !part.isKey) {
            bytes = QByteArray::fromStdString(*cleaned);
            fields.append(QStringLiteral("value"));
            return {};
        }

    if (finder.places != m_places) {
        m_places = std::move(finder.places);
        m_fields.clear();
        m_masker.emplace(m_decoder, m_substitutes);
        int rule = Substitutes::kFirstUncountedRule;
        for (const auto& [names, method] : m_places) {
            FieldName path{part.isKey ? FieldName::Part::Key : FieldName::Part::Value};
            for (const auto& name : names)
                path.steps.push_back({.name = name});
            m_masker->rules.add(rule++, path.steps, m_forced.value_or(method));
            for (auto& step : path.steps)
                step.kind = isIndex(step) ? PathStep::Kind::Any : step.kind;
            m_fields.append(serdes::toText(path));
        }
        m_fields.removeDuplicates();
    }
    m_substitutes.replacesOnlyRepeats = !m_forced;
    auto masked = m_masker->mask(part);
    m_substitutes.replacesOnlyRepeats = false;
    if (!masked)
        return std::unexpected(masked.error());
    bytes = std::move(*masked);
    fields += m_fields;
    return {};
}

} // namespace models::masking
