#pragma once
// What a change removes, and whether a copy covers all of it. The calls block.

#include "models/backup/point.h"
#include "models/backup/work.h"
#include "models/operations/change.h"

namespace models::backup {

/// The topics of which a change deletes messages, now or through their retention.
struct Doomed {
    QStringList topics;
    QStringList survivors; ///< Those that are not deleted themselves.
    QMap<QString, QMap<int, qint64>> limits;

    [[nodiscard]] bool deletes(const QString& topic) const {
        return topics.contains(topic) && !survivors.contains(topic);
    }
    /// Those of `names` that are deleted themselves.
    [[nodiscard]] QStringList deletedAmong(QStringList names) const;
};

Doomed doomedBy(const operations::Change& change);
/// Refused if the change also removes something that no copy can bring back.
Result<void> checkCopyHelps(operations::Context& context, const operations::Change& change);
/// Refused if it is already known that the copy would lack something.
Result<void> checkCopyCanCover(operations::Context& context, const Doomed& doomed);
/// Succeeds only if the copy holds everything that the change would remove at this moment.
Result<void> saveCopy(operations::Context& context, const Doomed& doomed, const QString& place, Stopper& stopper);
/// Saves what the topics hold now, and does not wait for their producers to stop. It fails if the copy has a gap that
/// is not `foreseen`.
Result<void> saveUnaskedCopy(operations::Context& context, const Doomed& doomed, const QList<Gap>& foreseen,
                             const QString& place, Stopper& stopper);
/// The messages that these topics got after the copy was made, and have deleted since.
Result<QList<Gap>> deletedAfterCopy(operations::Context& context, const QString& place, const QStringList& topics);

} // namespace models::backup
