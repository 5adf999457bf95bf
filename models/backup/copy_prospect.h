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

struct CopyProspect {
    qint64 bytes = 0;      ///< If the brokers do not report it, it is estimated from the first messages.
    QList<Gap> lacks = {}; ///< What the copy, or an undo by this login, would not bring back.
};

/// Fails if the messages cannot be copied and restored. The error's `why` is a clause that can follow "because".
Result<CopyProspect> prospectOfCopy(operations::Context& context, const Doomed& doomed, const DoomedMessages& messages);

} // namespace models::backup
