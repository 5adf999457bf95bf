#pragma once
// Finds out whether copied messages would replace newer values in a compacted topic.

#include "models/sending/finding.h"
#include "models/sending/transfer.h"

namespace models::sending {

class NewerValues {
public:
    /// Whether the transfer copies messages into a compacted topic that may have values.
    static bool appliesTo(const Transfer& transfer);

    explicit NewerValues(const Transfer& transfer)
        : m_transfer(transfer) {}
    void note(const client::Record& record);
    /// Looks for the noted keys in the target. It blocks.
    [[nodiscard]] QList<Finding> findings() const;

private:
    const Transfer& m_transfer;
    QHash<QByteArray, qint64> m_newestMs; ///< By key.
    bool m_hasLeftOut = false;            ///< A message had no timestamp, or there were too many keys.
};

} // namespace models::sending
