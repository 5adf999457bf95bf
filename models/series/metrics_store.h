#pragma once
// The recent pieces of one cluster, by key, and the marks of what happened. Interface thread. The session adds to it,
// a Recorder passes everything on to the History, and charts read both through a PastView.

#include "models/series/series.h"

#include <QObject>
#include <QStringList>
#include <map>
#include <memory>
#include <ranges>

namespace models::series {

/// A vertical line on every chart: "broker 2 killed", "3 leaders moved".
struct Mark {
    qint64 timeMs = 0;
    QString kind;     ///< as EventKind's name: "BrokerDied", "LeadersMoved", ...
    QString text;     ///< short, translated
    int severity = 0; ///< 0 note, 1 warning, 2 bad
};

/// What the history has of a cluster. The times are 0 if it has nothing.
struct Extent {
    qint64 firstMs = 0;
    qint64 lastMs = 0;
    QHash<SeriesKey, qint64> ends = {}; ///< Where the last piece of each key ends.
};

/// The key of the line for all entities that are not among the other keys of PastView::want(). It shows the largest
/// value of Lag and TimeBehind, and the sum of every other quantity. Kafka's internal topics are left out.
SeriesKey othersKey(Quantity quantity, Scope scope);
bool isOthersKey(const SeriesKey& key);

class History;

class MetricsStore : public QObject {
    Q_OBJECT
public:
    using SeriesRange = std::ranges::subrange<std::map<SeriesKey, Series>::const_iterator>;

    /// Memory holds at least this much. Older pieces are read from the history.
    static constexpr qint64 kKeptMs = 2 * kHourMs;
    static constexpr qint64 kKeptWithoutHistoryMs = 7 * kDayMs;
    /// Readers take the history up to the first of these ages, by which every piece has been written. They read it
    /// again when what they have is as old as the second, before memory forgets the time that follows it.
    static constexpr qint64 kWrittenMs = 30 * kMinuteMs;
    static constexpr qint64 kRereadMs = 90 * kMinuteMs;
    /// A key whose last piece is older than this has no current value.
    static constexpr qint64 kCurrentMs = 5 * kMinuteMs;

    explicit MetricsStore(QObject* parent = nullptr);
    ~MetricsStore() override;

    /// A piece that begins before the end of what its key already has, in memory or on disk, is dropped.
    void add(const QList<Measurement>& measurements);
    /// The wall clock went back to `toMs`. What a counter has after that moment, in memory and on disk, becomes one
    /// short Unwatched piece that ends there, so that its total stays. Levels lose it.
    void rewind(qint64 toMs);
    /// Replaces what was reconstructed of the key in [fromMs, toMs). Readers use it only where nothing was watched.
    void fill(const SeriesKey& key, qint64 fromMs, qint64 toMs, const Reconstruction& past);
    void addMark(const Mark& mark);
    /// It is another cluster from now on.
    void clear();

    /// Null if memory has nothing of the key. The pointer is valid until the store changes.
    [[nodiscard]] const Series* series(const SeriesKey& key) const;
    [[nodiscard]] Reconstruction reconstruction(const SeriesKey& key) const { return m_reconstructed.value(key); }
    [[nodiscard]] SeriesRange allSeries() const { return m_series; }
    [[nodiscard]] SeriesRange allSeries(Quantity quantity, Scope scope) const;
    /// The value of the key's last piece, or NaN if that was not watched or is older than kCurrentMs.
    [[nodiscard]] double newest(const SeriesKey& key) const;
    /// The entities that have a series, with the largest current value first.
    [[nodiscard]] QStringList entities(Quantity quantity, Scope scope) const;
    [[nodiscard]] const QList<Mark>& marks() const { return m_marks; } ///< oldest first, the newest 1,000
    /// Where the first watched piece of this run begins, or 0.
    [[nodiscard]] qint64 liveSinceMs() const { return m_liveSinceMs; }
    /// Where the newest piece ends, or 0.
    [[nodiscard]] qint64 newestMs() const { return m_newestMs; }
    /// It changes whenever the pieces do.
    [[nodiscard]] quint64 revision() const { return m_revision; }

    /// Where older pieces are kept, and under which key. It may be null.
    void setHistory(std::shared_ptr<History> history, const QString& cluster);
    [[nodiscard]] const std::shared_ptr<History>& history() const { return m_history; }
    [[nodiscard]] const QString& cluster() const { return m_cluster; }
    /// Says what earlier runs have left in the history.
    void setPastExtent(const Extent& extent);
    /// The moment from which memory has everything, but at most `ageMs` before the newest piece. Earlier times are
    /// read from the history. It lies in the far future until something has been watched.
    [[nodiscard]] qint64 handoverMs(qint64 ageMs) const;
    /// Since when a chart that ends now has something to show: a past that ended more than `spanMs` ago is not counted.
    /// 0 = nothing.
    [[nodiscard]] qint64 shownSinceMs(qint64 nowMs, qint64 spanMs) const;

signals:
    void sampled(qint64 timeMs); ///< After each add(), with newestMs().
    void markAdded(const models::series::Mark& mark);
    void added(const QList<models::series::Measurement>& accepted);
    void rewound(qint64 toMs);
    void filled(const models::series::SeriesKey& key);
    void historyChanged(); ///< What was read from the history is out of date.

private:
    [[nodiscard]] bool accept(const Measurement& measurement);
    void age();

    std::map<SeriesKey, Series> m_series;
    QHash<SeriesKey, Reconstruction> m_reconstructed;
    QList<Mark> m_marks;
    qint64 m_liveSinceMs = 0;
    qint64 m_newestMs = 0;
    qint64 m_arrivalMs = 0;   ///< The wall clock when `m_newestMs` last changed.
    qint64 m_agedMs = 0;      ///< The round time at which the series were last thinned.
    qint64 m_wholeFromMs = 0; ///< Before this moment, the history may have what memory lacks.
    quint64 m_revision = 1;
    std::shared_ptr<History> m_history;
    QString m_cluster;
    Extent m_past;
};

} // namespace models::series
