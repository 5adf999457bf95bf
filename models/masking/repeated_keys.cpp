#include "models/masking/repeated_keys.h"

#include "models/base/failure_names.h"
#include "models/masking/masker.h"

namespace models::masking {

QStringList RepeatedKeys::known(const QString& topic) const {
    QStringList fields = m_sources.load(topic);
    for (const auto& origin : topicsFailingInto(topic))
        fields += m_sources.load(origin);
    fields.removeDuplicates();
    return fields;
}

void RepeatedKeys::note(const QString& topic, const QStringList& fields) {
    m_sources.save(topic, fields);
    const std::lock_guard lock(m_mutex);
    m_found.remove(topic);
}

KeyRepeats RepeatedKeys::find(const QString& topic, const Examine& examine) {
    constexpr std::chrono::seconds kLifetime{60};
    const std::lock_guard lock(m_mutex);
    auto& found = m_found[topic];
    if (!found.expiry.hasExpired())
        return found.repeats;
    found.repeats = {known(topic), true};
    if (found.repeats.fields.isEmpty()) {
        found.repeats = examine(m_sources.sample(topic));
        if (!found.repeats.fields.isEmpty())
            m_sources.save(topic, found.repeats.fields);
    }
    found.expiry.setRemainingTime(kLifetime);
    return found.repeats;
}

KeyRepeats findKeyRepeats(const QList<client::Record>& messages, const Masks& masks, const QString& topic,
                          const std::shared_ptr<const serdes::Decoder>& key,
                          const std::shared_ptr<const serdes::Decoder>& value) {
    // Nobody sees these substitutes, so they are not noted as handed out.
    Masker masker({.rules = masks.rules, .key = masks.key}, topic, key, value);
    QStringList unseen;
    for (const auto& rule : masks.rulesFor(topic))
        if (rule.method != Method::Show && !rule.field.startsWith(u"key"))
            unseen.append(rule.field);
    for (const auto& message : messages) {
        if (!message.key)
            continue;
        const auto masked = masker.mask(message);
        if (masked && masked->mask && message.value && !message.value->isEmpty())
            for (const auto& field : masked->mask->fields)
                unseen.removeAll(field);
    }
    return {masker.repeatingKeyFields(), unseen.isEmpty()};
}

} // namespace models::masking
