#include "models/series/metrics_store.h"

#include "models/series/reconstruction.h"
#include "models/series/trace_loader.h"

#include <QDateTime>
#include <algorithm>

namespace models::series {
namespace {

constexpr qint64 kAgeEveryMs = 30 * kMinuteMs;
/// Above this number, the ends of keys that have had no piece for a day are left to the history to check.
constexpr qsizetype kPastEndsMax = 100'000;
/// No broker, topic or group has this name.
constexpr QStringView kOthersEntity = u"\uFFFFothers";
/// The limits of what is reconstructed, which come to 32 MB.
constexpr qsizetype kReconstructedKeysMax = 1000;
constexpr qsizetype kReconstructedPiecesMax = 1000;

/// Forgets the key whose pieces end first, but none of `keptEntity`.
void forgetOldest(QHash<SeriesKey, Reconstruction>& all, const QString& keptEntity) {
    const auto ageOf = [&](const SeriesKey& key) {
        const Pieces& pieces = all.constFind(key)->pieces;
        return std::pair(key.entity == keptEntity, pieces.isEmpty() ? 0 : pieces.constLast().endMs);
    };
    all.remove(std::ranges::min(all.keys(), {}, ageOf));
}

} // namespace

SeriesKey othersKey(Quantity quantity, Scope scope) {
    return {quantity, scope, kOthersEntity.toString()};
}

bool isOthersKey(const SeriesKey& key) {
    return key.entity == kOthersEntity;
}

MetricsStore::MetricsStore(QObject* parent)
    : QObject(parent) {}

MetricsStore::~MetricsStore() = default;

const Series* MetricsStore::series(const SeriesKey& key) const {
    const auto it = m_series.find(key);
    return it == m_series.end() ? nullptr : &it->second;
}

MetricsStore::SeriesRange MetricsStore::allSeries(Quantity quantity, Scope scope) const {
    const auto first = m_series.lower_bound({quantity, scope, {}});
    const auto isOfAnotherKind = [&](const auto& entry) {
        return entry.first.quantity != quantity || entry.first.scope != scope;
    };
    return {first, std::find_if(first, m_series.end(), isOfAnotherKind)};
}

double MetricsStore::newest(const SeriesKey& key) const {
    const auto* found = series(key);
    // Time passes while nothing arrives. Only that difference is taken from the clock, so virtual time works too.
    const qint64 nowMs = m_newestMs + std::max<qint64>(0, QDateTime::currentMSecsSinceEpoch() - m_arrivalMs);
    if (found == nullptr || nowMs - found->lastMs() > kCurrentMs)
        return kGap;
    if (key.quantity != Quantity::ReadPerSecond || std::isnan(found->last()))
        return found->last();
    // A commit is seen up to a poll late, so only the mean over several of them tells the rate.
    constexpr qint64 kSeveralCommitsMs = 30'000;
    double amount = 0, seconds = 0;
    for (const Piece& piece : overlapping(found->pieces(), found->lastMs() - kSeveralCommitsMs, found->lastMs())) {
        const Piece part = partOf(piece, found->lastMs() - kSeveralCommitsMs, found->lastMs());
        amount += part.source == Source::Watched ? part.amount : 0;
        seconds += part.source == Source::Watched ? part.seconds() : 0;
    }
    return amount / seconds;
}

QStringList MetricsStore::entities(Quantity quantity, Scope scope) const {
    std::vector<std::pair<double, QString>> found;
    for (const auto& [key, series] : allSeries(quantity, scope)) {
        const double value = newest(key);
        found.emplace_back(std::isnan(value) ? -1 : value, key.entity);
    }
    std::stable_sort(found.begin(), found.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
    QStringList names;
    for (const auto& [value, name] : found)
        names.append(name);
    return names;
}

void MetricsStore::setHistory(std::shared_ptr<History> history, const QString& cluster) {
    m_history = std::move(history);
    m_cluster = cluster;
    emit historyChanged();
}

void MetricsStore::setPastExtent(const Extent& extent) {
    m_past.firstMs = extent.firstMs;
    m_past.lastMs = extent.lastMs;
    m_past.ends.insert(extent.ends);
    m_wholeFromMs = std::max(m_wholeFromMs, extent.lastMs);
    for (auto& [key, series] : m_series) {
        const auto end = extent.ends.constFind(key);
        if (end == extent.ends.cend() || series.firstMs() >= *end)
            continue;
        // A run of equal values may reach beyond the overlap. The history has that part.
        series.dropBefore(*end);
        m_wholeFromMs = std::max(m_wholeFromMs, m_newestMs);
    }
    std::erase_if(m_series, [](const auto& entry) { return entry.second.isEmpty(); });
    ++m_revision;
    emit historyChanged();
}

qint64 MetricsStore::handoverMs(qint64 ageMs) const {
    if (m_liveSinceMs == 0)
        return std::numeric_limits<qint64>::max();
    return std::max({m_wholeFromMs, m_liveSinceMs, m_newestMs - ageMs});
}

qint64 MetricsStore::shownSinceMs(qint64 nowMs, qint64 spanMs) const {
    if (auto* outside = OutsideHistory::of(this); outside != nullptr && outside->generation() > 0)
        return nowMs - spanMs;
    qint64 sinceMs = m_past.lastMs > nowMs - spanMs ? m_past.firstMs : m_liveSinceMs;
    for (const auto& [key, past] : m_reconstructed.asKeyValueRange()) {
        const auto shown = overlapping(past.pieces, nowMs - spanMs, nowMs);
        // A topic's rate is also zero before the topic existed.
        const auto first = std::ranges::find_if(
            shown, [isRate = !isLevel(key.quantity)](const Piece& piece) { return !isRate || piece.amount > 0; });
        if (first != shown.end())
            sinceMs = std::min(sinceMs > 0 ? sinceMs : nowMs, first->startMs);
    }
    return sinceMs;
}

bool MetricsStore::accept(const Measurement& measurement) {
    const auto& [key, piece] = measurement;
    if (piece.endMs <= piece.startMs || !std::isfinite(piece.amount))
        return false;
    if (const auto known = m_series.find(key); known != m_series.end())
        return known->second.append(piece);
    return piece.startMs >= m_past.ends.value(key, piece.startMs) && m_series[key].append(piece);
}

void MetricsStore::add(const QList<Measurement>& measurements) {
    QList<Measurement> accepted;
    accepted.reserve(measurements.size());
    const qint64 newestBeforeMs = m_newestMs;
    for (const auto& measurement : measurements) {
        if (!accept(measurement))
            continue;
        accepted.append(measurement);
        m_newestMs = std::max(m_newestMs, measurement.piece.endMs);
        if (m_liveSinceMs == 0 && measurement.piece.source == Source::Watched)
            m_liveSinceMs = measurement.piece.startMs;
    }
    if (m_newestMs != newestBeforeMs)
        m_arrivalMs = QDateTime::currentMSecsSinceEpoch();
    if (!accepted.isEmpty()) {
        ++m_revision;
        emit added(accepted);
        age();
    }
    emit sampled(m_newestMs);
}

void MetricsStore::fill(const SeriesKey& key, qint64 fromMs, qint64 toMs, const Reconstruction& past) {
    if (toMs <= fromMs)
        return;
    const Reconstruction before = m_reconstructed.value(key);
    Reconstruction after = replaced(before, fromMs, toMs, past);
    if (after.pieces.size() + after.doubts.size() > kReconstructedPiecesMax)
        after = replaced({}, fromMs, toMs, past);
    if (after == before)
        return;
    m_reconstructed.insert(key, after);
    if (m_reconstructed.size() > kReconstructedKeysMax)
        forgetOldest(m_reconstructed, key.entity);
    ++m_revision;
    emit filled(key);
}

void MetricsStore::age() {
    const qint64 nowMs = roundedDown(m_newestMs, kAgeEveryMs);
    if (std::exchange(m_agedMs, nowMs) == nowMs)
        return;
    const qint64 keptFromMs = nowMs - (m_history ? kKeptMs : kKeptWithoutHistoryMs);
    m_wholeFromMs = std::max(m_wholeFromMs, keptFromMs);
    for (auto it = m_series.begin(); it != m_series.end();) {
        auto& [key, series] = *it;
        if (series.lastMs() > keptFromMs) {
            series.age(nowMs, keptFromMs);
            ++it;
        } else {
            m_past.ends.insert(key, series.lastMs());
            it = m_series.erase(it);
        }
    }
    if (m_past.ends.size() > kPastEndsMax)
        m_past.ends.removeIf([nowMs](QHash<SeriesKey, qint64>::iterator end) { return *end < nowMs - kDayMs; });
}

void MetricsStore::rewind(qint64 toMs) {
    const bool memoryHasAllAfter = m_history == nullptr || m_wholeFromMs < toMs;
    for (auto it = m_series.begin(); it != m_series.end();) {
        auto& [key, series] = *it;
        // Only the history can add up a series whose earlier pieces are there.
        const bool isLeftToHistory = !memoryHasAllAfter && series.firstMs() >= toMs;
        series.rewind(key.quantity, toMs);
        if (isLeftToHistory || series.isEmpty()) {
            m_past.ends.insert(key, toMs);
            it = m_series.erase(it);
        } else {
            ++it;
        }
    }
    m_reconstructed.clear();
    for (auto& endMs : m_past.ends)
        endMs = std::min(endMs, toMs);
    for (qint64* timeMs : {&m_past.firstMs, &m_past.lastMs, &m_liveSinceMs, &m_newestMs, &m_wholeFromMs})
        *timeMs = std::min(*timeMs, toMs);
    m_arrivalMs = QDateTime::currentMSecsSinceEpoch();
    ++m_revision;
    emit rewound(toMs);
    emit historyChanged();
}

void MetricsStore::clear() {
    m_series.clear();
    m_reconstructed.clear();
    m_marks.clear();
    m_past = {};
    m_liveSinceMs = 0;
    m_newestMs = 0;
    m_wholeFromMs = 0;
    ++m_revision;
    emit historyChanged();
}

void MetricsStore::addMark(const Mark& mark) {
    const auto at = std::upper_bound(m_marks.begin(), m_marks.end(), mark.timeMs,
                                     [](qint64 time, const Mark& other) { return time < other.timeMs; });
    m_marks.insert(at, mark);
    if (m_marks.size() > 1000)
        m_marks.removeFirst();
    emit markAdded(mark);
}

} // namespace models::series
