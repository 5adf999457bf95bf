#include "models/sending/newer_values.h"

#include "models/sending/key_index.h"
#include "models/sending/text.h"
#include "models/sending/tombstones.h"

#include <algorithm>

namespace models::sending {

namespace {
constexpr qsizetype kComparedKeysMax = 100'000;
}

bool NewerValues::appliesTo(const Transfer& transfer) {
    const auto& target = transfer.target;
    const bool mayHaveValues = target.newest.messages.count > 0 || target.newest.error;
    // What a resumed run finds in the target is its own.
    return transfer.checksNewerValues && transfer.isCopy() && target.isCompacted() && mayHaveValues &&
           !transfer.isResumed;
}

void NewerValues::note(const client::Record& record) {
    if (!record.key)
        return;
    if (record.timestampMs < 0 || (m_newestMs.size() >= kComparedKeysMax && !m_newestMs.contains(*record.key))) {
        m_hasLeftOut = true;
        return;
    }
    qint64& newestMs = m_newestMs[*record.key];
    newestMs = std::max(newestMs, record.timestampMs);
}

QList<Finding> NewerValues::findings() const {
    const QString& topic = m_transfer.target.topic;
    bool isComplete = m_transfer.visitsAll && !m_hasLeftOut;
    if (!m_newestMs.isEmpty()) {
        KeyIndex index(m_transfer.config, topic, m_newestMs.keys(), KeyIndex::Scope::TheseKeys);
        index.read();
        isComplete = isComplete && index.gap().isEmpty();
        int outdated = 0;
        Tombstones tombstones(m_transfer);
        for (auto sent = m_newestMs.cbegin(); sent != m_newestMs.cend(); ++sent) {
            // The same key under another schema ID is replaced only if a tombstone is routed to its bytes.
            const auto isReached = [&](const StoredKey& stored) {
                return stored.bytes == sent.key() ||
                       std::ranges::count(tombstones.place(sent.key(), -1), stored.bytes, &TombstonePlace::key) > 0;
            };
            const auto isNewer = [&](const StoredKey& stored) {
                return stored.timestampMs > sent.value() && isReached(stored);
            };
            outdated += std::ranges::any_of(index.find(sent.key()), isNewer) ? 1 : 0;
        }
        if (outdated > 0)
            return {Finding::harm(HarmKind::Overwriting,
                                  Text::tr("%1 is compacted, and these messages would replace the newer values of at "
                                           "least %n key(s).",
                                           nullptr, outdated)
                                      .arg(topic))};
    }
    if (isComplete)
        return {};
    return {
        {Finding::Level::Warning,
         Text::tr("%1 is compacted, so these messages replace the values of their keys, even newer ones.").arg(topic)}};
}

} // namespace models::sending
