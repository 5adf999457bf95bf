#pragma once
// How far the restore of one topic has come. It is a file in the profile, and may lag behind the cluster: the batches
// carry a producer ID and sequence numbers, so a reader of the target can tell what has arrived since.

#include "models/backup/selection.h"

#include <QMap>
#include <optional>

namespace models::backup {

/// Messages that an earlier restore has brought to a partition.
struct Delivery {
    QString lineage = {}; ///< Identifies the topic that was saved, whichever backup it came from.
    Stretch stretch = {};
    qint64 targetNext = 0;
    qint64 targetStart = -1; ///< It is -1 if other messages may lie between these.
    qint64 firstSent = -1;   ///< It sent all of `stretch` from this offset on, and no more. It is -1 otherwise.
};

struct PartitionProgress {
    Bounds bounds = {};
    qint64 next = 0; ///< The saved offset at which it continues.
    qint64 producerId = -1;
    int producerEpoch = -1;
    qint64 sequence = 0;             ///< The number of messages that this producer has sent.
    qint64 messages = 0;             ///< The number that has arrived.
    qint64 targetFirst = 0;          ///< Where the target began before the restore.
    qint64 targetStart = 0;          ///< Where it ended.
    qint64 targetNext = 0;           ///< The target's offset after the last message that has arrived.
    QMap<qint64, qint64> marks = {}; ///< The target's offsets for the saved positions of groups.

    [[nodiscard]] bool wasEmpty() const { return targetFirst == targetStart; }
    [[nodiscard]] bool isDone() const { return next >= bounds.wanted.next; }
};

struct Journal {
    QString source = {};  ///< Identifies the place, the points and the saved topic.
    QString options = {}; ///< The words with which a command chooses the same again.
    QString newestPoint = {};
    QString topicId = {};                               ///< Of the target. Empty until that exists.
    bool createsTopic = false;                          ///< Its settings and ACLs are the restore's to set.
    QMap<QString, std::optional<QString>> putBack = {}; ///< Settings that are changed until all messages have arrived.
    QList<PartitionProgress> partitions = {};           ///< Empty until the topic is ready.
    QStringList placedGroups = {};
    bool isFinished = false; ///< Only groups may be left.
    QString lineage = {};
    QMultiMap<int, Delivery> deliveries = {}; ///< By partition, as far as the target still has them.
    QStringList validGroups = {};             ///< Before the restore, their offsets were positions in the target.
    QStringList staleGroups = {};             ///< Their offsets were meant for other messages.
    QString clusterKey = {};                  ///< Of the target, like the next member.
    QString topic = {};
    QStringList rewinds = {}; ///< For each partition, empty unless its saved log has replaced an earlier one.

    /// A rewind gives a partition's offsets another meaning, and leaves the other partitions alone.
    [[nodiscard]] QString lineageOf(int partition) const { return lineage + rewinds.value(partition); }
};

/// One target topic has one journal.
QString journalPath(const QString& clusterId, const QString& topic);
/// Returns nothing if there is none.
Result<std::optional<Journal>> readJournal(const QString& path);
Result<void> writeJournal(const QString& path, const Journal& journal);

} // namespace models::backup
