#pragma once
// Inside models/masking: gives a pseudonym to those fields of every key that repeat a masked value in some key of the
// topic. One thread.

#include "models/masking/part_masker.h"
#include "models/masking/repeated_keys.h"

namespace models::masking {

class KeyMasker {
public:
    /// `rules` are those of the topic. A field that one of them reaches is left to it.
    KeyMasker(const Masks& masks, QString topic, QList<Rule> rules, std::shared_ptr<const serdes::Decoder> decoder,
              Substitutes& substitutes, RepeatedKeys::Examine examine);

    /// What a message shows of the value that its key may repeat.
    enum class Evidence { MaskedField, OtherFields, Tombstone };
    /// Replaces `bytes` and appends to `masked` if the key has such a field.
    std::expected<void, QString> mask(const serdes::Part& part, Evidence evidence, QByteArray& bytes,
                                      QStringList& masked);
    /// These fields of a key have repeated a masked value.
    void learn(const QStringList& fields);
    [[nodiscard]] const QStringList& fields() const { return m_fields; }

private:
    /// Returns whether one of the fields is new.
    bool add(const QStringList& fields);
    void prepare(std::optional<PartMasker>& masker, const QStringList& fields);

    const std::shared_ptr<RepeatedKeys> m_shared; ///< It may be null.
    const QString m_topic;
    const QList<Rule> m_rules;
    const std::shared_ptr<const serdes::Decoder> m_decoder;
    Substitutes& m_substitutes;
    const RepeatedKeys::Examine m_examine;
    const Method m_method;
    const bool m_isIdle; ///< The rules decide about the whole key, or mask nothing that it could repeat.
    bool m_hasLoaded = false;
    QStringList m_fields;
    std::optional<PartMasker> m_ofFields;
    std::optional<PartMasker> m_ofWholeKey;
};

} // namespace models::masking
