#pragma once
// What was measured, on disk: the pieces and events of every cluster, bounded in size and age. Any thread. The work
// is done in order on the thread of its own database, so what was appended is there for the next read.
// It never reads the clock: the newest piece says what time it is.

#include "models/series/metrics_store.h"
#include "models/store/database.h"

#include <QFuture>
#include <QSet>
#include <memory>
#include <mutex>

namespace models::series {

class Archive;

struct Past {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 stepMs = 0;  ///< The width of the pieces of an othersKey().
    PiecesByKey pieces; ///< Those that reach into the period.
    QList<Mark> marks;
};
/// When the end of a partition's log stood at an offset.
struct LogEnd {
    QString topic;
    int partition = 0;
    qint64 offset = 0;
    qint64 timeMs = 0;
    bool operator==(const LogEnd&) const = default;
};

/// What happened, as models/session keeps it.
struct PastEvent {
    qint64 timeMs = 0;
    QString kind;
    int severity = 0;
    int broker = -1;
    QString topic;
    QString group;
    QString title;
    QString detail;
    qint64 sinceMs = -1;
    bool onChart = false; ///< a mark
    bool operator==(const PastEvent&) const = default;
};

class History {
public:
    struct Limits {
        qint64 keepMs = 400 * kDayMs;
        qint64 bytesMax =
            256'000'000;          ///< A file that is nearly full is thinned earlier, and then loses its oldest part.
        int eventsMax = 20'000;   ///< For each cluster.
        int problemsMax = 20'000; ///< For each cluster. Open problems are always kept.
        qint64 logEndsKeepMs = 100 * kDayMs;
    };

    /// Blocking. A damaged file is put aside (history.db.damaged) and a new one begun: it is only a memory.
    static Result<std::shared_ptr<History>> open(const QString& path, const Limits& limits);
    static Result<std::shared_ptr<History>> open(const QString& path) { return open(path, Limits()); }
    History(std::shared_ptr<store::Database> database, const Limits& limits);

    /// Other folders read their tables of the same file through it. They change a cluster's rows through write().
    [[nodiscard]] const std::shared_ptr<store::Database>& database() const { return m_database; }
    /// Queues `work`, unless the cluster is read-only.
    QFuture<Result<void*>> write(const QString& cluster, std::function<Result<void>(store::Connection&)> work);
    /// Only one process writes a cluster's past. In the others the cluster is read-only: what is queued from now on to
    /// add to its past succeeds without any effect.
    void setReadOnly(const QString& cluster, bool readOnly);
    [[nodiscard]] bool isReadOnly(const QString& cluster) const;

    /// Records that the cluster behind `key` is `clusterId`, and forgets what another cluster left there. An empty ID
    /// keeps what is there. The answer says what is left.
    QFuture<Result<Extent>> claim(const QString& key, const QString& clusterId);
    QFuture<Result<void*>> forget(const QString& cluster);
    /// A piece that begins before the end of what its key already has is dropped.
    QFuture<Result<void*>> append(const QString& cluster, const PiecesByKey& pieces);
    /// As MetricsStore::rewind().
    QFuture<Result<void*>> rewind(const QString& cluster, qint64 toMs);
    /// The pieces come as fine as they are kept. Only the line of an othersKey() is made in columns of `stepMs`.
    QFuture<Result<Past>> read(const QString& cluster, const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs,
                               qint64 stepMs);
    /// The weightOf() each entity in the period.
    QFuture<Result<QHash<QString, double>>> readWeights(const QString& cluster, Quantity quantity, Scope scope,
                                                        qint64 fromMs, qint64 toMs);

    QFuture<Result<void*>> addEvents(const QString& cluster, const QList<PastEvent>& events);
    /// The newest `count` before `beforeMs`, oldest first.
    QFuture<Result<QList<PastEvent>>> readEvents(const QString& cluster, qint64 beforeMs, int count);
    /// What an earlier version has left, by topic, partition and offset.
    QFuture<Result<QList<LogEnd>>> readLogEnds(const QString& cluster);
    /// Thins and deletes what is due, and answers the size in bytes afterwards. append() does this once an hour.
    QFuture<Result<qint64>> prune(qint64 nowMs);

private:
    std::shared_ptr<store::Database> m_database;
    std::shared_ptr<Archive> m_archive; ///< It is used on the database's thread only.
    mutable std::mutex m_mutex;         ///< Guards m_readOnly.
    QSet<QString> m_readOnly;
};

} // namespace models::series
