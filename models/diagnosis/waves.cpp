#include "models/diagnosis/waves.h"

#include <algorithm>

namespace models::diagnosis {
namespace {

/// A wave may be this much higher and longer than those before it.
constexpr double kWaveMargin = 1.5;
constexpr qint64 kWaveSlackMs = 30'000;
/// Rates are measured over the waves of this time, or over the last wave if that is longer.
constexpr qint64 kWavesMeasuredMs = 30 * 60'000;

/// The lag rises from `start` to `peak`, and falls to `end`, where the next wave starts.
struct Wave {
    const Trough* start = nullptr;
    const Trough* peak = nullptr;
    const Trough* end = nullptr;

    [[nodiscard]] qint64 riseMs() const { return peak->timeMs - start->timeMs; }
    [[nodiscard]] qint64 fallMs() const { return end->timeMs - peak->timeMs; }
    [[nodiscard]] double depth() const { return peak->high - end->high; }
};

/// The last wave is not over. Its end is its peak until the lag has clearly fallen.
std::vector<Wave> wavesOf(Troughs troughs, double noise) {
    const Trough* first = &troughs.front();
    std::vector<Wave> waves{{first, first, first}};
    for (const auto& each : troughs) {
        Wave& wave = waves.back();
        const bool isFalling = wave.end != wave.peak;
        if (isFalling && each.low - wave.end->high >= noise)
            waves.push_back({wave.end, &each, &each});
        else if (isFalling ? each.high < wave.end->high : wave.peak->low - each.high >= noise)
            wave.end = &each;
        else if (!isFalling && each.low >= wave.peak->low)
            wave.peak = wave.end = &each;
    }
    return waves;
}

double readIn(const Reader& reader, const Trough& from, const Trough& to) {
    return readRate(reader.partitions, from.timeMs, to.timeMs);
}

/// Whether the lag rose because the reader had stopped.
bool wasOutage(const Reader& reader, const Wave& wave) {
    return readIn(reader, *wave.start, *wave.peak) < readIn(reader, *wave.peak, *wave.end) / 4;
}

/// Whether the present rise or fall is no longer than such phases have been.
bool isInRhythm(std::span<const Wave> over, const Wave& present, qint64 nowMs) {
    // A rise that was far longer than its fall is no measure: thinning may have hidden waves in it.
    const auto riseMs = [](const Wave& each) { return std::min(each.riseMs(), 4 * each.fallMs()); };
    if (present.end == present.peak)
        return nowMs - present.start->timeMs <= 2 * riseMs(std::ranges::max(over, {}, riseMs)) + kWaveSlackMs;
    return nowMs - present.peak->timeMs <= 2 * std::ranges::max(over, {}, &Wave::fallMs).fallMs() + kWaveSlackMs;
}

/// Whether the lag grew while the reader was reading, and not in a stall or a burst.
bool roseGradually(const Wave& wave) {
    const Troughs rise{wave.start, wave.peak + 1};
    const Trough& middle = troughsSince(rise, wave.start->timeMs + wave.riseMs() / 2).front();
    const double part = (middle.high - wave.start->high) / std::max(1.0, wave.peak->high - wave.start->high);
    return part > 0.2 && part < 0.8;
}

/// The troughs from `first` to the end of the last wave that is over, but not from much longer ago than is needed.
Troughs measuredSince(const Trough& first, const Wave& last) {
    return troughsSince({&first, last.end + 1}, std::min(last.start->timeMs, last.end->timeMs - kWavesMeasuredMs));
}

} // namespace

bool hasWorkedOffAsMuch(const Reader& reader, Troughs all, Troughs episode) {
    const Troughs earlier = all.first(all.size() - episode.size() + 1);
    const Trough& top = *std::ranges::max_element(episode, {}, &Trough::high);
    const double readNow = readIn(reader, episode.front(), top);
    double highest = 0;
    qint64 longestMs = 0;
    int weight = 0;
    std::size_t start = 0;
    for (std::size_t i = 1; i < earlier.size(); ++i) {
        if (isBehind(reader, earlier[i]))
            continue;
        const Troughs wave = earlier.subspan(start, i - start + 1);
        start = i;
        if (wave.size() < 3)
            continue;
        const Trough& peak = *std::ranges::max_element(wave, {}, &Trough::high);
        if (wasOutage(reader, {&wave.front(), &peak, &wave.back()}))
            continue;
        const double inRise = readIn(reader, wave.front(), peak), inFall = readIn(reader, peak, wave.back());
        if (&top != &episode.front() && readNow < inRise / kWaveMargin) // It has slowed down since.
            continue;
        // If it read faster while the lag fell, it may have been repaired, so only a repetition counts.
        weight += inFall <= 1.3 * inRise ? 2 : 1;
        highest = std::max(highest, peak.high);
        longestMs = std::max(longestMs, lengthMs(wave));
    }
    return weight >= 2 && std::ranges::max(episode, {}, &Trough::low).low <= kWaveMargin * highest &&
           static_cast<double>(lengthMs(episode) - kWaveSlackMs) <= kWaveMargin * static_cast<double>(longestMs);
}

std::optional<WaveTrend> trendOfWaves(const Reader& reader, Troughs episode) {
    const double noise = noiseOf(reader, episode);
    const std::vector<Wave> waves = wavesOf(episode, noise);
    const auto over = std::span(waves).first(waves.size() - 1);
    const Wave& present = waves.back();
    if (over.empty() || !isInRhythm(over, present, episode.back().timeMs))
        return std::nullopt;
    const Wave& last = over.back();
    // The waves before an outage do not tell how the reader works off its backlog.
    if (wasOutage(reader, present) && !wasOutage(reader, last))
        return std::nullopt;
    // Thinning hides the older waves, so the first rise may stand for many. If it was a stall, it is no measure.
    const bool isFirstRiseLong = roseGradually(over.front()) && over.front().riseMs() >= 3 * over.front().fallMs();
    if (over.size() == 1 && !isFirstRiseLong) {
        if (present.peak->low - last.peak->high >= noise && episode.back().low - last.end->high >= noise)
            return WaveTrend{Trend::Growing, measuredSince(*last.start, last)};
        return present.end == present.peak ? std::optional(WaveTrend()) : std::nullopt;
    }
    const Troughs earlier{isFirstRiseLong ? over.front().start : over.front().end,
                          (over.size() == 1 ? last.peak : last.start) + 1};
    const qint64 quarterMs = episode.front().timeMs + lengthMs(episode) / 4;
    const Trough& floor =
        *std::ranges::min_element(troughsSince(earlier, std::min(quarterMs, earlier.back().timeMs)), {}, &Trough::lag);
    const double depth = std::ranges::max(over, {}, &Wave::depth).depth();
    // The highest end of a wave from `first` on, if the last wave has ended far below it.
    const auto summitSince = [&](const Trough& first) {
        const Trough* highest = last.end;
        for (const auto& wave : over)
            if (wave.end >= &first && wave.end->low > highest->low)
                highest = wave.end;
        return highest->low - last.end->high > std::max(noise, depth / 2) ? highest : nullptr;
    };
    if (last.end->lag() - floor.lag() >= noise && episode.back().high > floor.high && summitSince(floor) == nullptr)
        return WaveTrend{Trend::Growing, measuredSince(floor, last)};
    if (const Trough* summit = summitSince(episode.front()))
        return WaveTrend{Trend::Falling, measuredSince(*summit, last)};
    return WaveTrend{Trend::Steady, measuredSince(floor, last)};
}

bool mayBeFirstWave(const Reader& reader, Troughs all, Troughs episode) {
    constexpr qint64 kKeptUpMinMs = 2 * 60'000, kWaveMaxMs = 5 * 60'000;
    constexpr double kBehindMaxSeconds = 120, kRiseMin = 1.1;
    constexpr double kNearly = 0.9; // One late poll lowers a rate that is measured over half a minute.
    const qint64 startMs = reader.fellBehindMs, nowMs = episode.back().timeMs;
    if (startMs - all.front().timeMs < kKeptUpMinMs || nowMs - startMs >= kWaveMaxMs)
        return false;
    const double before = writeRate(reader.partitions, std::max(all.front().timeMs, startMs - kWaveMaxMs), startMs);
    const double read = readRate(reader.partitions, startMs, nowMs);
    return writeRate(reader.partitions, startMs, nowMs) >= kRiseMin * before && read >= kNearly * before &&
           episode.back().low < kBehindMaxSeconds * read;
}

} // namespace models::diagnosis
