#pragma once
// Finds out, before anything is deleted, how large a copy would be and what it could hold. The calls block.

#include "models/backup/copy_coverage.h"
#include "models/wire/topic_scan.h"

namespace models::backup {

/// Samsa keeps a copy of up to this size without being asked.
inline constexpr qint64 kUnaskedCopyBytesMax = 100'000'000;

/// The messages that a change deletes from one topic.
struct DoomedPart {
    QString topic;
    QList<wire::ScanRange> ranges = {}; ///< None of them is empty.
    qint64 bytes = 0;                   ///< It is -1 if the brokers do not say.
};

struct DoomedMessages {
    QList<DoomedPart> parts = {}; ///< It leaves out the topics that lose no message.
    QString whyUncounted = {};    ///< A clause, if the offsets of a partition could not be read.

    [[nodiscard]] bool isEmpty() const { return parts.isEmpty() && whyUncounted.isEmpty(); }
    /// It is -1 if the size of a part is unknown.
    [[nodiscard]] qint64 bytes() const;
};

Result<DoomedMessages> findDoomedMessages(operations::Context& context, const Doomed& doomed);

struct OpenTransactions {
    QStringList topics;                 ///< A transaction that is still open has written doomed messages to them.
    QList<operations::Harm> harms = {}; ///< It has one if committed messages are held back, which no copy can save.
};

/// It first waits briefly for the transactions to end.
Result<OpenTransactions> findOpenTransactions(operations::Context& context, const DoomedMessages& messages);

struct CopyProspect {
    qint64 bytes = 0;      ///< If the brokers do not report it, it is estimated from the first messages.
    QList<Gap> lacks = {}; ///< What the copy, or an undo by this login, would not bring back.
    QList<operations::Harm> harms = {};
};

/// Fails if the messages cannot be copied and restored. The error's `why` is a clause that can follow "because".
Result<CopyProspect> prospectOfCopy(operations::Context& context, const Doomed& doomed, const DoomedMessages& messages);

} // namespace models::backup
