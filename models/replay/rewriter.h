#pragma once
// What happens to a message between its source and its target, in this order: it is masked where it is read, then it
// is edited, then it loses its timestamp or headers, and last its schema IDs are replaced (schema_copy.h). The plan
// and the run use the same code. Everything here may wait for a schema registry, so only workers call it.

#include "models/masking/masker.h"
#include "models/replay/edits.h"
#include "models/replay/order.h"

namespace models::replay {

/// The source's settings, with the schema registry that the order names if they have none.
client::ClientConfig readingConfig(const Order& order);
/// How the order's filter and masks read the source. Invalid if a schema file cannot be used.
Result<messages::Decoders> sourceDecoders(const Order& order);

using MakeMasker = std::function<std::unique_ptr<masking::Masker>()>;
/// Makes maskers for `masks`, one for each thread. The function is null if they do not apply to the source topic.
Result<MakeMasker> maskersFor(const Order& order, const masking::Masks& masks);
/// The rules that the plan decided on, with the source's secret.
masking::Masks appliedMasks(const Order& order);
/// For the source's rules where the replay sends the originals. It is null without such rules.
Result<std::shared_ptr<masking::Masker>> maskerOfOriginals(const Order& order);

/// Applies the edits and drops what is not kept. One thread uses it.
class Rewriter {
public:
    static Result<std::unique_ptr<Rewriter>> open(const Order& order);
    /// Whether every message stays as it is.
    [[nodiscard]] bool isIdle() const { return !m_editor && m_keepTimestamps && m_keepHeaders; }
    /// An error is a sentence that names the field. It may quote a value.
    std::expected<Editor::EditedRecord, QString> rewrite(const client::Record& record);

private:
    std::unique_ptr<Editor> m_editor;
    bool m_keepTimestamps = true;
    bool m_keepHeaders = true;
};

} // namespace models::replay
