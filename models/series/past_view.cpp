#include "models/series/past_view.h"

#include "models/base/future_then.h"
#include "models/series/columns.h"
#include "models/series/levelling.h"
#include "models/series/reconstruction.h"

#include <QDateTime>
#include <algorithm>

namespace models::series {
namespace {
constexpr qint64 kRetryMs = 5000; ///< after a failure

/// A group whose unread messages are of unknown age may be the one that is furthest behind.
bool hasUndatedBacklog(const MetricsStore& store, const SeriesKey& others, const QList<SeriesKey>& shown) {
    return std::ranges::any_of(store.allSeries(Quantity::Lag, others.scope), [&](const auto& entry) {
        const SeriesKey behind{Quantity::TimeBehind, others.scope, entry.first.entity};
        return isAmongOthers(behind, others, shown) && store.newest(entry.first) > 0 &&
               std::isnan(store.newest(behind));
    });
}

double newestInMemory(const MetricsStore& store, const SeriesKey& others, const QList<SeriesKey>& shown) {
    if (others.quantity == Quantity::TimeBehind && hasUndatedBacklog(store, others, shown))
        return kGap;
    double all = kGap;
    for (const auto& [key, series] : store.allSeries(others.quantity, others.scope)) {
        const double value = isAmongOthers(key, others, shown) ? store.newest(key) : kGap;
        if (std::isnan(value))
            continue;
        all = std::isnan(all) || showsLargest(others.quantity) ? std::fmax(all, value) : all + value;
    }
    return all;
}

/// The line ends where the next piece of a busy entity is still expected, because it would be too low from there.
Pieces othersInMemory(const MetricsStore& store, const SeriesKey& others, const QList<SeriesKey>& shown, qint64 fromMs,
                      qint64 toMs, qint64 stepMs) {
    QList<const Series*> members;
    for (const auto& [key, series] : store.allSeries(others.quantity, others.scope)) {
        if (!isAmongOthers(key, others, shown))
            continue;
        members.append(&series);
        if (series.last() > 0 && store.newestMs() - series.lastMs() <= MetricsStore::kCurrentMs)
            toMs = std::min(toMs, series.lastMs());
    }
    OthersLine line(others.quantity, fromMs, toMs, stepMs);
    for (const auto* series : members)
        line.add(series->pieces());
    return line.pieces();
}

/// What `older` has before `seamMs`, and then `newer`, as far as they reach into [fromMs, toMs).
Pieces joined(const Pieces& older, qint64 seamMs, const Pieces& newer, qint64 fromMs, qint64 toMs) {
    Pieces all;
    for (const auto& piece : overlapping(older, fromMs, std::min(toMs, seamMs)))
        all.append(partOf(piece, piece.startMs, seamMs));
    for (const auto& piece : overlapping(newer, fromMs, toMs))
        all.append(piece);
    return all;
}

/// The times before `untilMs` of which the trace has values, as pieces without an amount.
Pieces timesOfTrace(const Traces& traces, const QString& name, qint64 untilMs) {
    Pieces times;
    const Trace* trace = traces.find(name);
    for (qsizetype i = 0; trace != nullptr && i < trace->values.size(); ++i) {
        const qint64 startMs = traces.grid.timeAt(i) - traces.grid.stepMs / 2;
        if (!std::isnan(trace->values[i]) && startMs < untilMs)
            appendPiece(times, {startMs, std::min(startMs + traces.grid.stepMs, untilMs)});
    }
    return times;
}

/// `own` is a cut of [fromMs, toMs) into `columns`. The trace fills its holes before `untilMs`.
QList<Bucket> withTrace(const QList<Bucket>& own, const Traces& traces, const QString& name, qint64 fromMs, qint64 toMs,
                        int columns, qint64 untilMs) {
    const qint64 stepMs = columnStepMs(toMs - fromMs, columns);
    const qint64 startMs = roundedDown(fromMs, stepMs);
    const qint64 endMs = roundedUp(toMs, stepMs);
    const auto outside = traces.cut(name, startMs, endMs, static_cast<int>((endMs - startMs) / stepMs));
    return outside.isEmpty() ? own : withHolesFilled(own, outside, traces.grid.stepMs, untilMs);
}

/// A short hole in the line of reading may hold a whole catch-up, which the mean of the rest of its column would hide.
Pieces withoutColumnsOfShortHoles(const Pieces& pieces, const QList<Doubt>& doubts, qint64 stepMs) {
    Pieces columns;
    for (const Doubt& doubt : doubts) {
        const qint64 startMs = std::max(roundedDown(doubt.fromMs, stepMs), columns.value(columns.size() - 1).endMs);
        const qint64 endMs = roundedUp(doubt.toMs, stepMs);
        if (doubt.isUnknown && doubt.toMs - doubt.fromMs < 2 * stepMs && startMs < endMs)
            columns.append({startMs, endMs});
    }
    return partsOutside(pieces, columns);
}

} // namespace

PastView::PastView(const MetricsStore* store, QObject* parent)
    : QObject(parent)
    , m_store(store)
    , m_outside(new TraceLoader(this)) {
    connect(m_outside, &TraceLoader::changed, this, &PastView::loaded);
    connect(store, &MetricsStore::filled, this, [this](const SeriesKey& key) {
        if (!m_isOnlyOutside && m_keys.contains(key))
            emit loaded();
    });
    connect(store, &MetricsStore::historyChanged, this, [this] {
        m_past = {};
        m_pastKeys.clear();
        m_recentOthers.clear();
        ++m_request; // what is under way is of before
        m_loading = false;
        emit loaded();
    });
}

void PastView::take(const PastView& other) {
    m_past = other.m_past;
    m_keys = other.m_keys;
    m_pastKeys = other.m_pastKeys;
    m_isPastOfLiveStore = other.m_isPastOfLiveStore;
    m_pastReadAtMs = other.m_pastReadAtMs;
    m_recentOthers.clear();
    m_newestOthers.clear();
    m_outside->copyResult(*other.m_outside);
    m_outsideKeys = other.m_outsideKeys;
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
        const auto own = ownCut(key, fromMs, toMs, kColumns);
        return m_outsideKeys.contains(key) &&
               countOf(withTrace(own, traces, key.entity, fromMs, toMs, kColumns, outsideUntilMs())) > countOf(own);
    };
    if (traces.source.isEmpty() || (!m_isOnlyOutside && std::ranges::none_of(keys, isFilled)))
        return {};
    const QString note = (m_isOnlyOutside ? tr("From %1.") : tr("Earlier values are from %1.")).arg(traces.source);
    return traces.missing.isEmpty() ? note : tr("%1 They may be incomplete because %2.").arg(note, traces.missing);
}

double PastView::newestOfOthers(const SeriesKey& key) const {
    constexpr qint64 kValidMs = 5000; // Values also go out of date while nothing arrives.
    NewestOthers& known = m_newestOthers[key];
    if (known.revision != m_store->revision() || known.validity.hasExpired())
        known = {m_store->revision(), QDeadlineTimer(kValidMs), newestInMemory(*m_store, key, m_keys)};
    return known.value;
}

double PastView::newest(const SeriesKey& key) const {
    constexpr qint64 kCurrentMs = 30'000;
    if (!m_isOnlyOutside)
        return isOthersKey(key) ? newestOfOthers(key) : m_store->newest(key);
    const auto& traces = m_outside->traces();
    const bool isCurrent = QDateTime::currentMSecsSinceEpoch() - traces.grid.toMs <= traces.grid.stepMs + kCurrentMs;
    return isCurrent ? traces.valueAt(key.entity, traces.grid.toMs) : kGap;
}

void PastView::want(const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs, int columns) {
    if (keys != m_keys) {
        m_keys = keys;
        m_recentOthers.clear();
        m_newestOthers.clear();
    }
    auto named = keys;
    // Traces are named by their entities alone, so they can stand for only one kind of key.
    named.removeIf([&keys](const SeriesKey& key) {
        return isOthersKey(key) || key.quantity != keys.first().quantity || key.scope != keys.first().scope;
    });
    wantOutside(named, fromMs, toMs);
    const bool canRead = !m_isOnlyOutside && m_store->history() != nullptr && !m_loading && m_retry.hasExpired();
    if (!canRead || columns <= 0 || toMs <= fromMs || keys.isEmpty())
        return;
    const qint64 stepMs = columnStepMs(toMs - fromMs, columns);
    fromMs = roundedDown(fromMs, stepMs);
    toMs = roundedUp(toMs, stepMs);
    if (lacks(fromMs, toMs, stepMs))
        load(fromMs, toMs, stepMs);
}

bool PastView::lacks(qint64 fromMs, qint64 toMs, qint64 stepMs) const {
    const qint64 untilMs = std::min(toMs, m_store->handoverMs(MetricsStore::kRereadMs));
    if (untilMs <= fromMs)
        return false;
    if (fromMs < m_past.fromMs || untilMs > m_past.toMs || m_isPastOfLiveStore != (m_store->liveSinceMs() != 0))
        return true;
    // A long piece may have arrived after the read, and memory is about to forget it.
    if (m_store->newestMs() - m_pastReadAtMs > MetricsStore::kRereadMs)
        return true;
    if (std::ranges::any_of(m_keys, isOthersKey))
        return stepMs != m_past.stepMs || !std::ranges::is_permutation(m_keys, m_pastKeys);
    return !std::ranges::all_of(m_keys, [this](const SeriesKey& key) { return m_pastKeys.contains(key); });
}

void PastView::load(qint64 fromMs, qint64 toMs, qint64 stepMs) {
    // The margins let the period move a little without another read.
    const qint64 marginMs = roundedUp((toMs - fromMs) / 2, stepMs);
    qint64 untilMs = std::min(toMs + marginMs, m_store->handoverMs(MetricsStore::kWrittenMs));
    if (const qint64 edgeMs = roundedDown(untilMs, stepMs); edgeMs >= m_store->handoverMs(kHourMs))
        untilMs = edgeMs; // Then no column is made of two parts.
    m_loading = true;
    task::then(m_store->history()->read(m_store->cluster(), m_keys, fromMs - marginMs, untilMs, stepMs), this,
               [this, request = ++m_request, keys = m_keys, readAtMs = m_store->newestMs(),
                isLive = m_store->liveSinceMs() != 0](const Result<Past>& past) {
                   if (request != m_request)
                       return;
                   m_loading = false;
                   m_problem = past ? Error{} : past.error();
                   if (past) {
                       m_past = *past;
                       m_pastKeys = keys;
                       m_isPastOfLiveStore = isLive;
                       m_pastReadAtMs = readAtMs;
                   } else {
                       m_retry.setRemainingTime(kRetryMs);
                   }
                   emit loaded();
               });
}

Pieces PastView::piecesOf(const SeriesKey& key, qint64 fromMs, qint64 toMs, qint64 stepMs) const {
    if (m_isOnlyOutside)
        return {};
    if (isOthersKey(key))
        return othersOf(key, fromMs, toMs, stepMs);
    const auto* series = m_store->series(key);
    if (series == nullptr)
        return joined(m_past.pieces.value(key), std::numeric_limits<qint64>::max(), {}, fromMs, toMs);
    return joined(m_past.pieces.value(key), series->firstMs(), series->pieces(), fromMs, toMs);
}

Pieces PastView::othersOf(const SeriesKey& key, qint64 fromMs, qint64 toMs, qint64 stepMs) const {
    const bool usesPast = m_past.pieces.contains(key) && std::ranges::is_permutation(m_keys, m_pastKeys) &&
                          fromMs < m_store->handoverMs(MetricsStore::kRereadMs);
    const qint64 seamMs = usesPast ? std::max(fromMs, m_past.toMs) : fromMs;
    RecentOthers recent = m_recentOthers.value({key, stepMs});
    if (recent.revision != m_store->revision() || recent.fromMs != seamMs || recent.toMs != toMs) {
        recent = {m_store->revision(), seamMs, toMs, othersInMemory(*m_store, key, m_keys, seamMs, toMs, stepMs)};
        if (toMs - fromMs > stepMs) // The one column under the pointer must not push out the whole line.
            m_recentOthers.insert({key, stepMs}, recent);
    }
    return joined(m_past.pieces.value(key), seamMs, recent.pieces, fromMs, toMs);
}

QList<Bucket> PastView::cut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const {
    return lineSource(key, fromMs, toMs, columns).columns;
}

LineSource PastView::lineSource(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const {
    const auto& traces = m_outside->traces();
    if (m_isOnlyOutside)
        return {.columns = traces.cut(key.entity, fromMs, toMs, columns), .messageAmount = 0};
    if (columns <= 0 || toMs <= fromMs)
        return {};
    const bool hasTrace = m_outsideKeys.contains(key);
    const qint64 stepMs = columnStepMs(toMs - fromMs, columns);
    Pieces pieces = piecesOf(key, roundedDown(fromMs, stepMs), roundedUp(toMs, stepMs), stepMs);
    if (Pieces past = m_store->reconstruction(key).pieces; !past.isEmpty()) {
        if (!isLevel(key.quantity))
            past = lessWhatWasWatched(past, pieces);
        pieces = watchedOrReconstructed(
            pieces, hasTrace ? partsOutside(past, timesOfTrace(traces, key.entity, outsideUntilMs())) : past);
    }
    if (key.quantity == Quantity::ReadPerSecond)
        pieces = withoutColumnsOfShortHoles(pieces, doubts(key, roundedDown(fromMs, stepMs), roundedUp(toMs, stepMs)),
                                            stepMs);
    const auto own = cutOf(pieces, fromMs, toMs, columns);
    return {key.quantity, pieces,
            hasTrace ? withTrace(own, traces, key.entity, fromMs, toMs, columns, outsideUntilMs()) : own,
            messageAmountOf(*m_store, key)};
}

QList<Bucket> PastView::ownCut(const SeriesKey& key, qint64 fromMs, qint64 toMs, int columns) const {
    if (columns <= 0 || toMs <= fromMs)
        return {};
    const qint64 stepMs = columnStepMs(toMs - fromMs, columns);
    return cutOf(piecesOf(key, roundedDown(fromMs, stepMs), roundedUp(toMs, stepMs), stepMs), fromMs, toMs, columns);
}

QList<Doubt> PastView::doubts(const SeriesKey& key, qint64 fromMs, qint64 toMs) const {
    if (m_isOnlyOutside || toMs <= fromMs)
        return {};
    const auto all = replaced({}, fromMs, toMs, {.doubts = m_store->reconstruction(key).doubts}).doubts;
    if (all.isEmpty())
        return {};
    auto unwatched = partsOutside(all, watchedOrReconstructed(piecesOf(key, fromMs, toMs, toMs - fromMs), {}));
    if (!m_outsideKeys.contains(key))
        return unwatched;
    return partsOutside(unwatched, timesOfTrace(m_outside->traces(), key.entity, outsideUntilMs()));
}

double PastView::valueAt(const SeriesKey& key, qint64 timeMs, qint64 columnMs) const {
    const qint64 stepMs = columnStepMs(columnMs, 1);
    const qint64 startMs = roundedDown(timeMs, stepMs);
    if (const auto column = ownCut(key, startMs, startMs + stepMs, 1); !column.isEmpty())
        return column.first().mean;
    const bool hasTrace = m_isOnlyOutside || m_outsideKeys.contains(key);
    const double outside =
        hasTrace && timeMs < outsideUntilMs() ? m_outside->traces().valueAt(key.entity, timeMs) : kGap;
    if (m_isOnlyOutside || !std::isnan(outside))
        return outside;
    return cutOf(m_store->reconstruction(key).pieces, startMs, startMs + stepMs, 1).value(0).mean;
}

Total PastView::total(const SeriesKey& key, qint64 fromMs, qint64 toMs) const {
    Total total = totalWith(piecesOf(key, fromMs, toMs, columnStepMs(toMs - fromMs, 1)),
                            m_isOnlyOutside ? Pieces() : m_store->reconstruction(key).pieces, fromMs, toMs);
    if (isOthersKey(key)) // That line has only what was watched, and does not know the holes of each entity.
        total.isExact = false;
    return total;
}

QList<Mark> PastView::marks(qint64 fromMs, qint64 toMs) const {
    QList<Mark> all;
    const qint64 live =
        m_store->marks().isEmpty() ? std::numeric_limits<qint64>::max() : m_store->marks().first().timeMs;
    const auto within = [&](const Mark& mark) { return mark.timeMs >= fromMs && mark.timeMs <= toMs; };
    for (const auto& mark : m_past.marks)
        if (within(mark) && mark.timeMs < live)
            all.append(mark);
    for (const auto& mark : m_store->marks())
        if (within(mark))
            all.append(mark);
    return all;
}

} // namespace models::series
