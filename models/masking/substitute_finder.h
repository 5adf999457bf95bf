#pragma once
// Recognizes Samsa's own substitutes in messages that are about to be sent. A pipe such as `consume | jq | produce`
// loses the mark of a masked export, so only the values themselves can show that they are not real.

#include "models/client/kafka_types.h"
#include "models/operations/context.h"

namespace models::masking {

/// One thread uses it. It may wait for the schema registry.
class SubstituteFinder {
public:
    /// `topic` is where the messages go, on the cluster of `context`.
    static Result<std::unique_ptr<SubstituteFinder>> open(const operations::Context& context, const QString& topic);
    ~SubstituteFinder();

    /// False if find() can never find anything, so that a caller may skip it.
    [[nodiscard]] bool isActive() const;
    /// Names the fields of the message that hold a substitute, such as "value.email". It is empty if none is known.
    QStringList find(const client::Record& record);
    /// Whether a message so far had a field that the topic's rules mask, with a value that Samsa can neither recognize
    /// nor rule out as a substitute.
    [[nodiscard]] bool isInDoubt() const;
    /// The fields that the value of the last message of find() lacks, and that the topic's rules have removed from
    /// recent output.
    [[nodiscard]] QStringList removedFields() const;

    /// Whether the topic has rules. Any of them can mask a key, because a key may repeat a masked field.
    [[nodiscard]] bool hasRules() const;
    /// Whether the key may be a substitute that was handed out. A short one cannot be told from an equal real key, so
    /// that counts too.
    bool mayHaveMaskedKey(const client::Record& record);

private:
    struct Private;
    explicit SubstituteFinder(std::unique_ptr<Private> state);
    std::unique_ptr<Private> m_private;
};

} // namespace models::masking
