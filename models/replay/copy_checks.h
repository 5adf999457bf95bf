#pragma once
// The parts of a plan that concern masking and the partitioner. Only workers call them.

#include "models/replay/facts.h"
#include "models/replay/rewriter.h"

namespace models::replay {

/// Decides which rules apply: the order's own, the source's if the messages leave its cluster, and those that a resumed
/// copy began with. It fails if the source's rules are unknown.
Result<void> decideMasks(Prepared& prepared);
/// Whether a rule changes the keys.
bool masksKeys(const Order& order);

/// Masks the sample of a plan, and finds out what the plan should say about it.
class MaskTrial {
public:
    static Result<std::unique_ptr<MaskTrial>> open(const Prepared& prepared);
    /// Returns nothing if the message cannot be masked.
    std::optional<client::Record> mask(const client::Record& record);
    /// Sets `prepared.masking`, and adds a rule to the order if the keys repeat a masked field.
    /// With `isCertain`, the sampled messages are among those that will be sent.
    QList<Finding> finish(Prepared& prepared, bool isCertain);

private:
    void noteOrigins(const client::Record& record);
    void addExample(const client::Record& original, const client::Record& masked);

    masking::Masks m_masks;
    messages::Decoders m_decoders;
    std::unique_ptr<masking::Masker> m_masker; ///< Null if no rule applies.
    QStringList m_origins;                     ///< The topics that the headers of sampled dead letters name.
    /// The source's rules, if the originals go to another topic of its cluster.
    std::optional<QList<masking::Rule>> m_passedOn;
    bool m_hasConnectSettings = false;
    bool m_hasConnectSecrets = false;
    bool m_hasMaskedLetters = false; ///< It is set only if the source topic has no rules itself.
    bool m_suggests = false;
    QList<client::Record> m_originals; ///< For suggestions.
    qint64 m_originalBytes = 0;
    MaskingFacts m_facts;
    QStringList m_failures;
};

/// Stores the choice of sending::choosePartitioner() in the order, so that a resumed replay keeps it.
void decidePartitioner(Prepared& prepared, const sending::KeySample& sourceKeys, const sending::KeySample& targetKeys);
/// The target's settings with the partitioner that was decided.
client::ClientConfig producerConfig(const Order& order);

} // namespace models::replay
