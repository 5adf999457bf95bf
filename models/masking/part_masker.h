#pragma once
// Inside models/masking: masks the keys or the values of one topic. It finds out a part's format, decides whether that
// is certain enough, and picks the rewriter. One thread.

#include "models/masking/formats.h"
#include "models/masking/schema_guide.h"

namespace models::masking {

class PartMasker {
public:
    PartMasker(std::shared_ptr<const serdes::Decoder> decoder, Substitutes& substitutes);

    RuleTree rules;
    /// Only if `rules` has a root. An error is a sentence that contains nothing of the message.
    std::expected<QByteArray, QString> mask(const serdes::Part& part);

private:
    using Outcome = serdes::Decoder::Outcome;
    /// Empty if the format is not known well enough to find fields in it.
    std::optional<Obstacle> maskFields(const serdes::Part& part, const Outcome& outcome, qsizetype begin);
    Obstacle maskWithSchema(const serdes::Part& part, const Outcome& outcome, qsizetype begin);
    bool maskLikeLast(const serdes::Part& part);
    Obstacle maskJsonPart(const serdes::Part& part, const Outcome& outcome);
    std::optional<Obstacle> maskSelfDescribing(const serdes::Part& part, const Outcome& outcome);
    bool maskWhole(const serdes::Part& part, const Outcome& outcome);
    serdes::Editable editable(const serdes::Part& part);

    const std::shared_ptr<const serdes::Decoder> m_decoder;
    Substitutes& m_substitutes;
    std::string m_result;
    const Rewrite m_rewrite{rules, m_substitutes, m_result};
    serdes::Decoder::Memory m_memory;
    /// The framing of the last Avro or Protobuf message that named its schema in its first bytes.
    struct {
        std::string prefix;
        serdes::SchemaPointer schema;
        int type = -1; ///< Only for Protobuf.
    } m_last;
    std::map<serdes::SchemaPointer, SchemaGuide> m_guides;
};

} // namespace models::masking
