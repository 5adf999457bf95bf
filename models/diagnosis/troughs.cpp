#include "models/diagnosis/troughs.h"

#include <algorithm>

namespace models::diagnosis {
namespace {

/// A lag of so few offsets says nothing.
constexpr double kLagMin = 6;
constexpr qint64 kRateWindowMs = 30'000;

/// Trail::at() for times that lie close together, without a search for each.
class Walk {
public:
    explicit Walk(const Trail& trail)
        : m_points(trail.points) {}

    double at(qint64 timeMs) {
        if (m_points.empty())
            return 0;
        while (m_next > 0 && m_points[m_next - 1].timeMs >= timeMs)
            --m_next;
        while (m_next + 1 < m_points.size() && m_points[m_next].timeMs < timeMs)
            ++m_next;
        const Trail::Point& next = m_points[m_next];
        if (m_next == 0 || next.timeMs <= timeMs)
            return static_cast<double>(next.offset);
        const Trail::Point& before = m_points[m_next - 1];
        const double part =
            static_cast<double>(timeMs - before.timeMs) / static_cast<double>(next.timeMs - before.timeMs);
        return static_cast<double>(before.offset) + part * static_cast<double>(next.offset - before.offset);
    }

private:
    std::span<const Trail::Point> m_points;
    std::size_t m_next = 0;
};

/// The offsets between the commit and the end were only markers then.
bool heldNoMessage(const PartitionHistory& partition, qint64 timeMs) {
    return timeMs <= partition.clearMs && timeMs >= partition.commits.stillSinceMs();
}

void addLag(const PartitionHistory& partition, std::vector<Trough>& troughs) {
    Walk ends(partition.log.ends), commits(partition.commits), earlierEnds(partition.log.ends);
    for (auto& each : troughs) {
        const double earlier = earlierEnds.at(each.timeMs - kRateWindowMs);
        const double before = ends.at(each.beforeMs), end = ends.at(each.timeMs), committed = commits.at(each.timeMs);
        each.written += (end - earlier) * 1000 / kRateWindowMs;
        if (heldNoMessage(partition, each.timeMs))
            continue;
        each.low += std::max(0.0, before - committed);
        each.high += std::max(0.0, end - committed);
    }
}

} // namespace

std::vector<Trough> troughsOf(const Reader& reader, qint64 fromMs) {
    std::vector<Trough> troughs;
    if (reader.partitions.isEmpty())
        return troughs;
    const auto add = [&troughs](qint64 beforeMs, qint64 timeMs) { troughs.push_back({beforeMs, timeMs}); };
    const auto observedFromMs = [](const PartitionHistory* each) { return each->commits.observedFromMs; };
    const Trail& thinned = std::ranges::max(reader.partitions, {}, observedFromMs)->commits;
    const qint64 intervalMs = reader.usualWaitMs + kInFlightMs;
    for (qsizetype i = 1; i < thinned.points.size() && thinned.points[i].timeMs < thinned.observedFromMs; ++i)
        if (const auto& point = thinned.points[i]; point.timeMs > fromMs && point.offset > thinned.points[i - 1].offset)
            add(point.timeMs - intervalMs, point.timeMs);
    // The poll before a commit may lie before a time in which Samsa did not watch.
    constexpr qint64 kPollMaxMs = 60'000;
    for (const auto& commit : reader.commits)
        if (commit.timeMs > fromMs && commit.timeMs >= thinned.observedFromMs)
            add(commit.timeMs - commit.beforeMs > kPollMaxMs ? commit.timeMs - intervalMs : commit.beforeMs,
                commit.timeMs);
    for (const auto* each : reader.partitions)
        addLag(*each, troughs);
    return troughs;
}

Troughs troughsSince(Troughs troughs, qint64 fromMs) {
    return {std::ranges::lower_bound(troughs, fromMs, {}, &Trough::timeMs), troughs.end()};
}

qint64 lengthMs(Troughs troughs) {
    return troughs.empty() ? 0 : troughs.back().timeMs - troughs.front().timeMs;
}

double gapAt(const Partitions& partitions, qint64 writtenMs, qint64 committedMs, double slack) {
    double gap = 0;
    for (const auto* each : partitions) {
        if (!heldNoMessage(*each, committedMs))
            gap += std::max(0.0, each->log.ends.at(writtenMs) - each->commits.at(committedMs) - slack);
    }
    return gap;
}

double noiseOf(const Reader& reader, Troughs troughs) {
    // The ends at the time of rare commits have been thinned, and are less exact.
    const double seconds = std::max(1.5, static_cast<double>(reader.usualWaitMs) / 10'000);
    return std::max(kLagMin, seconds * writeRate(reader.partitions, troughs.front().timeMs, troughs.back().timeMs));
}

bool isBehind(const Reader& reader, const Trough& trough) {
    const double seconds = static_cast<double>(2 * kInFlightMs + reader.usualWaitMs) / 1000;
    return trough.low > kLagMin && trough.high > seconds * trough.written;
}

Troughs lastEpisodeOf(const Reader& reader, Troughs troughs) {
    std::size_t first = troughs.size();
    while (first > 0 && isBehind(reader, troughs[first - 1]))
        --first;
    return troughs.subspan(first > 0 ? first - 1 : 0);
}

} // namespace models::diagnosis
