#include "models/metrics/past_view.h"

#include "models/base/future_then.h"

#include <QDateTime>
#include <algorithm>

namespace models::metrics {
namespace {
constexpr qint64 kRetryMs = 5000; ///< after a failure
} // namespace

PastView::PastView(const MetricsStore* store, QObject* parent)
    : QObject(parent)
    , m_store(store)
    , m_outside(new TraceLoader(this)) {
    connect(m_outside, &TraceLoader::changed, this, &PastView::loaded);
    connect(store, &MetricsStore::historyChanged, this, [this] {
        m_past = {};
        m_keys.clear();
        ++m_request; // what is under way is of before
        m_loading = false;
        emit loaded();
    });
}

qint64 PastView::liveFromMs(const SeriesKey& key) const {
    const auto* series = m_store->series(key);
    return series == nullptr || series->isEmpty() ? std::numeric_limits<qint64>::max() : series->firstMs();
}

void PastView::take(const PastView& other) {
    m_past = other.m_past;
    m_keys = other.m_keys;
    m_outside->copyResult(*other.m_outside);
    m_isOnlyOutside = other.m_isOnlyOutside;
    m_isCopy = true;
}

void PastView::readOnlyFrom(TraceReader reader) {
    m_isOnlyOutside = true;
    m_outside->setReader(std::move(reader));
}

qint64 PastView::outsideUntilMs() const {
    return m_isOnlyOutside || m_store->liveSinceMs() == 0 ? QDateTime::currentMSecsSinceEpoch()
                                                          : m_store->liveSinceMs();
}

void PastView::wantOutside(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs) {
    if (m_isCopy)
        return;
    if (auto* history = m_isOnlyOutside ? nullptr : OutsideHistory::of(m_store)) {
        const quint64 generation = history->generation();
        const auto isKnown = [this](const SeriesKey& key) { return m_outsideKeys.contains(key); };
        if (generation != m_outsideGeneration || !std::ranges::all_of(keys, isKnown)) {
            const bool sameSource = generation == m_outsideGeneration && !m_outsideKeys.isEmpty() &&
                                    keys.first().quantity == m_outsideKeys.first().quantity &&
                                    keys.first().scope == m_outsideKeys.first().scope;
            m_outside->setReader(generation == 0 || keys.isEmpty() ? TraceReader() : history->readerOf(keys),
                                 sameSource);
            m_outsideKeys = keys;
            m_outsideGeneration = generation;
        }
    }
    m_outside->want(fromMs, toMs, outsideUntilMs());
}

QString PastView::outsideNote(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs) const {
    constexpr int kColumns = 256;
    const auto& traces = m_outside->traces();
    if (fromMs >= outsideUntilMs())
        return {};
    // A server that lacks a metric is no trouble for a chart that has its own measurements.
    const bool isLacking = m_outside->problem() && m_outside->problem()->code == ErrorCode::NotFound;
    if (QString trouble = m_outside->trouble(); !trouble.isEmpty() && (m_isOnlyOutside || !isLacking))
        return trouble;
    const auto isFilled = [&](const SeriesKey& key) {
        const auto countOf = [](const QList<Bucket>& buckets) {
            return buckets.size() - std::ranges::count_if(buckets, &Bucket::isGap);
        };
        return countOf(cut(key, fromMs, toMs, kColumns)) > countOf(ownCut(key, fromMs, toMs, kColumns));
    };
    if (traces.source.isEmpty() || (!m_isOnlyOutside && std::ranges::none_of(keys, isFilled)))
        return {};
    const QString note = (m_isOnlyOutside ? tr("From %1.") : tr("Earlier values are from %1.")).arg(traces.source);
    return traces.missing.isEmpty() ? note : tr("%1 They may be incomplete because %2.").arg(note, traces.missing);
}

double PastView::newest(const SeriesKey& key) const {
    constexpr qint64 kCurrentMs = 30'000;
    if (!m_isOnlyOutside) {
        const auto* series = m_store->series(key);
        return series == nullptr ? kGap : series->last();
    }
    const auto& traces = m_outside->traces();
    const bool isCurrent = QDateTime::currentMSecsSinceEpoch() - traces.grid.toMs <= traces.grid.stepMs + kCurrentMs;
    return isCurrent ? traces.valueAt(key.entity, traces.grid.toMs) : kGap;
}

void PastView::want(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs, int columns) {
    wantOutside(keys, fromMs, toMs);
    if (m_isOnlyOutside || m_loading || m_store->history() == nullptr || columns <= 0 || keys.isEmpty())
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    if (!m_problem.why.isEmpty() && now >= m_answeredMs && now - m_answeredMs < kRetryMs)
        return;
    // What this run has measured itself, as far as it still remembers, is here.
    const qint64 span = toMs - fromMs;
    qint64 live = 0;
    for (const auto& key : keys)
        live = std::max(live, m_store->series(key) != nullptr ? liveFromMs(key) : m_store->liveSinceMs() > 0 ? m_store->liveSinceMs() : toMs + span);
    const qint64 until = std::min(toMs, live);
    if (until <= fromMs)
        return;
    const qint64 step = std::max<qint64>(1, span / columns);
    const bool sameKeys = std::all_of(keys.begin(), keys.end(), [this](const SeriesKey& key) { return m_keys.contains(key); });
    const bool fineEnough = m_past.stepMs > 0 && m_past.stepMs <= 2 * step && m_past.stepMs >= step / 16;
    if (sameKeys && fineEnough && m_past.fromMs <= fromMs && m_past.toMs >= until)
        return;
    m_loading = true;
    const auto request = ++m_request;
    const auto asked = keys;
    const qint64 from = std::max<qint64>(0, fromMs - span);
    const qint64 to = std::min(toMs + span, live);
    task::then(m_store->history()->read(m_store->cluster(), keys, from, to, step), this,
               [this, request, asked](const Result<Past>& past) {
                   if (request != m_request)
                       return;
                   m_loading = false;
                   m_answeredMs = QDateTime::currentMSecsSinceEpoch();
                   m_problem = past ? Error{} : past.error();
                   if (past) {
                       m_past = *past;
                       m_keys = asked;
                   }
                   emit loaded();
               });
}

QList<Bucket> PastView::cut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const {
    const auto& traces = m_outside->traces();
    auto outside = traces.cut(key.entity, fromMs, toMs, columns);
    if (m_isOnlyOutside)
        return outside;
    auto own = ownCut(key, fromMs, toMs, columns);
    return outside.isEmpty() ? own : withHolesFilled(own, outside, traces.grid.stepMs, outsideUntilMs());
}

QList<Bucket> PastView::ownCut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const {
    if (m_isOnlyOutside || columns <= 0 || toMs <= fromMs)
        return {};
    const auto* series = m_store->series(key);
    auto present = series == nullptr ? QList<Bucket>() : series->cut(fromMs, toMs, columns);
    const qint64 live = liveFromMs(key);
    if (live <= fromMs)
        return present;
    // The same grid of columns as the present's, up to where that begins.
    QList<Bucket> all;
    for (const auto& bucket : m_past.cut(key, fromMs, toMs, columns))
        if (bucket.startMs < live)
            all.append(bucket);
    if (all.isEmpty())
        return present;
    if (!present.isEmpty()) {
        if (present.first().startMs <= all.last().startMs && !all.last().isGap()) { // one column holds both
            auto& joint = present.first();
            joint.min = std::min(joint.min, all.last().min);
            joint.max = std::max(joint.max, all.last().max);
            all.removeLast();
        } else if (!all.last().isGap() && live - all.last().endMs > 3 * std::max(m_store->stepMs(), all.last().endMs - all.last().startMs)) {
            all.append({all.last().endMs, live, kGap, kGap, kGap});
        }
    }
    return all + present;
}

double PastView::valueAt(const SeriesKey& key, qint64 timeMs, qint64 columnMs) const {
    if (const auto* series = m_isOnlyOutside ? nullptr : m_store->series(key))
        if (const double value = series->valueAt(timeMs); !std::isnan(value))
            return value;
    for (const auto& bucket : ownCut(key, timeMs - 4 * columnMs, timeMs + 4 * columnMs, 1))
        if (!bucket.isGap())
            return bucket.mean;
    return timeMs < outsideUntilMs() ? m_outside->traces().valueAt(key.entity, timeMs) : kGap;
}

QList<Mark> PastView::marks(qint64 fromMs, qint64 toMs) const {
    QList<Mark> all;
    const qint64 live = m_store->marks().isEmpty() ? std::numeric_limits<qint64>::max() : m_store->marks().first().timeMs;
    const auto within = [&](const Mark& mark) { return mark.timeMs >= fromMs && mark.timeMs <= toMs; };
    for (const auto& mark : m_past.marks)
        if (within(mark) && mark.timeMs < live)
            all.append(mark);
    for (const auto& mark : m_store->marks())
        if (within(mark))
            all.append(mark);
    return all;
}

} // namespace models::metrics
