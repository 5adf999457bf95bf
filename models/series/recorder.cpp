#include "models/series/recorder.h"

#include "models/base/future_then.h"

#include <QTimer>

namespace models::series {
namespace {

/// By the pieces' own time, so that the history has them before the store forgets them, also after a sleep.
constexpr qint64 kUnflushedMaxMs = 10 * kMinuteMs;
/// For each key, while nobody claims the cluster.
constexpr qsizetype kUnclaimedPiecesMax = 3600;

} // namespace

Recorder::Recorder(MetricsStore* store, std::shared_ptr<History> history, const QString& key)
    : QObject(store)
    , m_store(store)
    , m_history(std::move(history))
    , m_key(key) {
    for (const auto& [seriesKey, series] : store->allSeries())
        m_waiting.insert(seriesKey, series.pieces());
    m_store->setHistory(m_history, m_key);
    connect(store, &MetricsStore::added, this, &Recorder::gather);
    connect(store, &MetricsStore::rewound, this, &Recorder::rewind);
    auto* timer = new QTimer(this);
    // If the disk is slower than the measuring, a queue would grow for as long as the window is open.
    connect(timer, &QTimer::timeout, this, [this] {
        if (!isWriting())
            flush();
    });
    timer->start(kFlushEveryMs);
}

Recorder::~Recorder() {
    if (m_claimed && !m_waiting.isEmpty())
        m_history->append(m_key, m_waiting); // nobody is left to hear of it
}

void Recorder::claim(const QString& clusterId) {
    if (m_claimed && (clusterId == m_clusterId || clusterId.isEmpty()))
        return;
    if (m_claimed && !m_clusterId.isEmpty())
        m_waiting.clear(); // measured on its predecessor
    const bool isFirst = !std::exchange(m_claimed, true);
    m_clusterId = clusterId;
    m_rewoundToMs = std::numeric_limits<qint64>::max();
    task::then(m_history->claim(m_key, clusterId), this, [this, isFirst](Result<Extent> extent) {
        if (!extent) {
            m_problem = extent.error().why;
            return;
        }
        if (!isFirst)
            extent->ends.clear(); // They include the pieces of this run, which the store must keep.
        extent->lastMs = std::min(extent->lastMs, m_rewoundToMs);
        for (auto& endMs : extent->ends)
            endMs = std::min(endMs, m_rewoundToMs);
        flush();
        m_store->setPastExtent(*extent);
    });
    if (!m_eventsWaiting.isEmpty())
        m_history->addEvents(m_key, std::exchange(m_eventsWaiting, {}));
    flush();
}

void Recorder::claimAgain() {
    m_claimed = false;
    claim(QString(m_clusterId));
}

void Recorder::note(const PastEvent& event) {
    if (m_eventsWaiting.size() < 1000)
        m_eventsWaiting.append(event);
    if (m_claimed) // an event is rare, and what happened last before a crash is what one wants to know
        m_history->addEvents(m_key, std::exchange(m_eventsWaiting, {}));
}

void Recorder::gather(const QList<Measurement>& measurements) {
    for (const auto& [key, piece] : measurements)
        if (auto& pieces = m_waiting[key]; m_claimed || pieces.size() < kUnclaimedPiecesMax)
            pieces.append(piece);
    if (m_store->newestMs() - m_flushedMs > kUnflushedMaxMs)
        flush();
}

void Recorder::rewind(qint64 toMs) {
    flush();
    for (auto it = m_waiting.begin(); it != m_waiting.end(); ++it) // They remain only while nothing is claimed.
        rewindPieces(it.value(), it.key().quantity, toMs);
    m_rewoundToMs = std::min(m_rewoundToMs, toMs);
    follow(m_history->rewind(m_key, toMs));
}

void Recorder::flush() {
    if (!m_claimed)
        return;
    m_flushedMs = m_store->newestMs();
    if (!m_waiting.isEmpty())
        follow(m_history->append(m_key, std::exchange(m_waiting, {})));
}

void Recorder::follow(const QFuture<Result<void*>>& write) {
    ++m_writes;
    task::then(write, this, [this](const Result<void*>& written) {
        --m_writes;
        m_problem = written ? QString() : written.error().why;
    });
}

} // namespace models::series
