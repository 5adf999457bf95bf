#include "models/masking/key_masker.h"

#include "models/masking/inherited_rules.h"

#include <algorithm>

namespace models::masking {
namespace {

constexpr QLatin1String kWholeKey("key");

} // namespace

KeyMasker::KeyMasker(const Masks& masks, QString topic, QList<Rule> rules,
                     std::shared_ptr<const serdes::Decoder> decoder, Substitutes& substitutes,
                     RepeatedKeys::Examine examine)
    : m_shared(masks.repeatedKeys)
    , m_topic(std::move(topic))
    , m_rules(std::move(rules))
    , m_decoder(std::move(decoder))
    , m_substitutes(substitutes)
    , m_examine(std::move(examine))
    , m_method(masks.key.isEmpty() ? Method::Hide : Method::Pseudonym)
    , m_isIdle(!mayHaveKeysToMask(m_rules)) {}

/// The fields that the rules reach have been masked or are to be shown, so they stay as they are.
void KeyMasker::prepare(std::optional<PartMasker>& masker, const QStringList& fields) {
    masker.emplace(m_decoder, m_substitutes);
    int number = Substitutes::kFirstUncountedRule;
    for (const auto& rule : withKeyRules(m_rules, fields, m_topic))
        if (const auto name = serdes::parseFieldName(rule.field); name && name->part == FieldName::Part::Key)
            masker->rules.add(number++, name->steps, m_rules.contains(rule) ? Method::Show : m_method);
}

bool KeyMasker::add(const QStringList& fields) {
    if (std::ranges::all_of(fields, [this](const QString& field) { return m_fields.contains(field); }))
        return false;
    const qsizetype before = m_fields.size();
    for (const auto& rule : withKeyRules(m_rules, m_fields + fields, m_topic).sliced(m_rules.size() + before))
        m_fields.append(rule.field);
    if (m_fields.size() == before)
        return false;
    prepare(m_ofFields, m_fields);
    return true;
}

void KeyMasker::learn(const QStringList& fields) {
    if (!m_isIdle && add(fields) && m_shared)
        m_shared->note(m_topic, fields);
}

std::expected<void, QString> KeyMasker::mask(const serdes::Part& part, Evidence evidence, QByteArray& bytes,
                                             QStringList& masked) {
    if (m_isIdle)
        return {};
    if (m_shared && !std::exchange(m_hasLoaded, true))
        add(m_shared->known(m_topic));
    bool isInDoubt = false;
    if (m_shared && m_fields.isEmpty() && evidence != Evidence::MaskedField) {
        const auto found = m_shared->find(m_topic, m_examine);
        add(found.fields);
        // Compaction may have left nothing but the tombstones, which name exactly those who asked to be erased.
        isInDoubt = !found.isCertain && evidence == Evidence::Tombstone;
    }
    if (m_fields.isEmpty() && !isInDoubt)
        return {};
    if (m_fields.isEmpty() && !m_ofWholeKey)
        prepare(m_ofWholeKey, {kWholeKey});
    auto made = (m_fields.isEmpty() ? m_ofWholeKey : m_ofFields)->mask(part);
    if (!made)
        return std::unexpected(made.error());
    if (*made != bytes)
        masked += m_fields.isEmpty() ? QStringList{kWholeKey} : m_fields;
    bytes = std::move(*made);
    return {};
}

} // namespace models::masking
