#pragma once
// Inside models/masking: masks the fields of a key or a value that have no rule, but repeat what was masked elsewhere
// in the message. It finds them with the decoder and rewrites them with rules made for this message. One thread.

#include "models/masking/part_masker.h"

namespace models::masking {

class RepeatMasker {
public:
    /// A field is masked as a whole with `forced`, if that is set. Otherwise only the repeated part of a text is.
    RepeatMasker(std::shared_ptr<const serdes::Decoder> decoder, Substitutes& substitutes,
                 std::optional<Method> forced);

    /// Reaches the places that a rule shows, which stay as they are.
    RuleTree shown;
    /// `part` has been masked by its rules. Replaces `bytes` and appends to `fields` if anything is repeated.
    std::expected<void, QString> mask(const serdes::Part& part, QByteArray& bytes, QStringList& fields);

private:
    using Places = std::vector<std::pair<std::vector<std::string>, Method>>;
    class Finder;

    const std::shared_ptr<const serdes::Decoder> m_decoder;
    Substitutes& m_substitutes;
    const std::optional<Method> m_forced;
    serdes::Decoder::Memory m_memory;
    Places m_places; ///< Those of m_masker. Most messages of a topic have the same.
    QStringList m_fields;
    std::optional<PartMasker> m_masker;
};

} // namespace models::masking
