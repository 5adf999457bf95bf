#include "models/masking/letter_maskers.h"

#include "models/client/failure_headers.h"
#include "models/masking/handed_out.h"
#include "models/masking/inherited_rules.h"
#include "models/masking/repeated_keys.h"
#include "models/masking/rule_path.h"

#include <algorithm>

namespace models::masking {
namespace {

/// Whether `shown` may name the field that `masked` names, or a part of it. A step such as [*] may be any member.
bool mayBeWithin(const QString& shown, const QString& masked) {
    const auto inner = serdes::parseFieldName(shown), outer = serdes::parseFieldName(masked);
    if (!inner || !outer || inner->part != outer->part)
        return false;
    return std::ranges::any_of(inner->steps, isAny) || std::ranges::any_of(outer->steps, isAny) ||
           (plainPathOf(shown) + '.').starts_with(plainPathOf(masked) + '.');
}

} // namespace

LetterMaskers::LetterMaskers(Masks masks, QString topic, std::shared_ptr<const serdes::Decoder> key,
                             std::shared_ptr<const serdes::Decoder> value)
    : m_masks(std::move(masks))
    , m_topic(std::move(topic))
    , m_key(std::move(key))
    , m_value(std::move(value)) {}

Masker* LetterMaskers::maskerFor(std::span<const serdes::HeaderView> headers) {
    constexpr std::size_t kMaskersMax = 64;
    if (m_masks.rules.isEmpty())
        return nullptr;
    QStringList origins;
    for (const auto& header : headers)
        if (client::namesFailedTopic(header.name))
            origins.append(QString::fromUtf8(header.value));
    if (origins.isEmpty())
        return nullptr;
    if (const auto known = m_maskers.find(origins); known != m_maskers.end())
        return known->second.get();
    if (m_maskers.size() == kMaskersMax)
        m_maskers.clear();
    return (m_maskers[origins] = makeMasker(origins)).get();
}

std::unique_ptr<Masker> LetterMaskers::makeMasker(const QStringList& origins) const {
    QList<Rule> followed;
    for (const auto& origin : origins)
        if (const auto rules = m_masks.rulesFor(origin); !rules.isEmpty())
            followed += m_masks.repeatedKeys ? withKeyRules(rules, m_masks.repeatedKeys->known(origin), origin) : rules;
    followed.removeIf([this](const Rule& rule) { return Masks{{rule}}.appliesTo(m_topic); });
    // Any producer can write such a header, so it must not uncover what the topic itself masks.
    const auto rulesHere = m_masks.rulesFor(m_topic);
    followed.removeIf([&rulesHere](const Rule& rule) {
        return rule.method == Method::Show && std::ranges::any_of(rulesHere, [&rule](const Rule& here) {
                   return here.method != Method::Show && mayBeWithin(rule.field, here.field);
               });
    });
    if (followed.isEmpty())
        return nullptr;
    // The last rule for a field counts. The rules of a copy are for all topics, and must not weaken the saved ones.
    const QString allTopics = QStringLiteral("*");
    QList<Rule> general;
    QList<Rule> own;
    for (const auto& rule : rulesHere)
        if (rule.topic != allTopics)
            own.append(rule);
        else if (rule.method != Method::Show)
            general.append(rule);
    // Of several origins, one must not show what another one masks.
    std::ranges::stable_partition(followed, [](const Rule& rule) { return rule.method == Method::Show; });
    Masks combined = m_masks;
    combined.rules = general + followed + own;
    for (auto& rule : combined.rules)
        rule.topic = allTopics;
    return std::make_unique<Masker>(combined, m_topic, m_key, m_value);
}

} // namespace models::masking
