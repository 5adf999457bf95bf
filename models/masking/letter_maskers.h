#pragma once
// Inside models/masking: a dead letter gets the rules of the topics that its headers name, whichever topic it is in.
// One thread.

#include "models/masking/masker.h"

namespace models::masking {

class LetterMaskers {
public:
    /// `topic` holds the letters, and the decoders are its own.
    LetterMaskers(Masks masks, QString topic, std::shared_ptr<const serdes::Decoder> key,
                  std::shared_ptr<const serdes::Decoder> value);

    /// It is null unless the headers name a topic with a rule that `topic` lacks. It is valid until the next call.
    Masker* maskerFor(std::span<const serdes::HeaderView> headers);

private:
    [[nodiscard]] std::unique_ptr<Masker> makeMasker(const QStringList& origins) const;

    const Masks m_masks;
    const QString m_topic;
    const std::shared_ptr<const serdes::Decoder> m_key, m_value;
    std::map<QStringList, std::unique_ptr<Masker>> m_maskers; ///< By the topics that the headers name.
};

} // namespace models::masking
