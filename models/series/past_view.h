#pragma once
// The lines of one chart, from memory and from disk. It asks the history in the background for what the store no longer
// has, and keeps the last answer. Interface thread. Where the history has holes, the store's OutsideHistory fills them,
// and then what the store has reconstructed.

#include "models/series/history.h"
#include "models/series/line.h"
#include "models/series/trace_loader.h"

#include <QDeadlineTimer>
#include <QObject>

namespace models::series {

class PastView : public QObject {
    Q_OBJECT
public:
    /// `store` must outlive it; it says which history, and since when it measures itself.
    explicit PastView(const MetricsStore* store, QObject* parent = nullptr);

    /// Asks for what [fromMs, toMs) of these keys needs and is not here yet; loaded() follows if there is any. It is
    /// cheap, so call it with every drawing. An othersKey() stands for the entities that are not among the keys.
    void want(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs, int columns);
    /// What another one of the same store has loaded.
    void take(const PastView& other);
    /// From now on all lines come from this reader, and a key's entity names its trace. Only the marks are the store's.
    void readOnlyFrom(TraceReader reader);
    [[nodiscard]] const TraceLoader& outside() const { return *m_outside; }
    /// A sentence that names the outside source if [fromMs, toMs) shows values from it, or says what is wrong with it.
    [[nodiscard]] QString outsideNote(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs) const;
    /// NaN if the line's last piece was not watched, or is older than MetricsStore::kCurrentMs.
    [[nodiscard]] double newest(const SeriesKey& key) const;
    [[nodiscard]] bool isLoading() const { return m_loading; }
    [[nodiscard]] const Error& problem() const { return m_problem; } ///< of the last answer

    /// Past and present in one: the columns of [fromMs, toMs) as cutOf() makes them.
    [[nodiscard]] QList<Bucket> cut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const;
    /// That cut, with what else lineOf() needs to draw it.
    [[nodiscard]] LineSource lineSource(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const;
    /// The cut without outside or reconstructed values, so it has only what Samsa watched.
    [[nodiscard]] QList<Bucket> ownCut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const;
    /// Why the key's line is approximate or missing in the parts of [fromMs, toMs) that Samsa did not watch, as far as
    /// that has been found out. Oldest first.
    [[nodiscard]] QList<Doubt> doubts(const SeriesKey& key, qint64 fromMs, qint64 toMs) const;
    /// The mean of the round column of about `columnMs` that contains the moment, or NaN.
    [[nodiscard]] double valueAt(const SeriesKey& key, qint64 timeMs, qint64 columnMs) const;
    /// The amount in [fromMs, toMs), including Unwatched pieces. It is not exact before want() has loaded the period.
    [[nodiscard]] Total total(const SeriesKey& key, qint64 fromMs, qint64 toMs) const;
    /// Of the past and of this run, oldest first.
    [[nodiscard]] QList<Mark> marks(qint64 fromMs, qint64 toMs) const;

signals:
    void loaded();

private:
    /// The line of an othersKey() as far as it comes from memory, and what it was made from.
    struct RecentOthers {
        quint64 revision = 0;
        qint64 fromMs = 0;
        qint64 toMs = 0;
        Pieces pieces;
    };
    /// The newest value of an othersKey(), which takes a pass over all series.
    struct NewestOthers {
        quint64 revision = 0;
        QDeadlineTimer validity;
        double value = kGap;
    };

    [[nodiscard]] double newestOfOthers(const SeriesKey& key) const;
    [[nodiscard]] bool lacks(qint64 fromMs, qint64 toMs, qint64 stepMs) const;
    void load(qint64 fromMs, qint64 toMs, qint64 stepMs);
    /// The pieces from disk and from memory that reach into the period. `stepMs` matters only for an othersKey().
    [[nodiscard]] Pieces piecesOf(const SeriesKey& key, qint64 fromMs, qint64 toMs, qint64 stepMs) const;
    [[nodiscard]] Pieces othersOf(const SeriesKey& key, qint64 fromMs, qint64 toMs, qint64 stepMs) const;
    /// Outside values are shown only before this moment.
    [[nodiscard]] qint64 outsideUntilMs() const;
    void wantOutside(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs);

    const MetricsStore* m_store;
    TraceLoader* m_outside;
    QList<SeriesKey> m_outsideKeys;
    quint64 m_outsideGeneration = 0;
    bool m_isOnlyOutside = false;
    bool m_isCopy = false; ///< It asks the outside source nothing.
    Past m_past;
    QList<SeriesKey> m_keys;          ///< Those of the last want().
    QList<SeriesKey> m_pastKeys;      ///< Those that `m_past` was read for.
    bool m_isPastOfLiveStore = false; ///< Whether the store had begun to measure when `m_past` was read.
    qint64 m_pastReadAtMs = 0;        ///< The store's newest time then.
    mutable QHash<std::pair<SeriesKey, qint64>, RecentOthers> m_recentOthers; ///< By key and step.
    mutable QHash<SeriesKey, NewestOthers> m_newestOthers;
    bool m_loading = false;
    quint64 m_request = 0;
    Error m_problem;
    QDeadlineTimer m_retry;
};

} // namespace models::series
