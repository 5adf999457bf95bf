// What a chart takes from its PastView: the scene that it draws, its present values, and the rows of its table.
#include "models/series/levelling.h"
#include "ui/charts/chart_scene.h"
#include "ui/charts/chart_table.h"
#include "ui/charts/time_chart.h"

#include <cmath>
#include <numeric>

namespace ui::charts {
namespace {

constexpr int kTableRowsMax = 2000;
constexpr int kPartsOfFirstColumn = 60;

/// The columns in which something was reconstructed.
QList<Stretch> columnsOfPieces(const models::series::Pieces& pieces, const Stretch& time, int columns) {
    QList<Stretch> stretches;
    for (const auto& bucket : models::series::cutOf(pieces, time.fromMs, time.toMs, columns))
        if (!bucket.isGap())
            stretches.append({bucket.startMs, bucket.endMs});
    return united(stretches);
}

/// The mean of what was watched in that time, or NaN.
double watchedMean(const models::series::PastView& past, const models::series::SeriesKey& key, const Stretch& time) {
    constexpr int kParts = 15;
    double sum = 0, watchedMs = 0;
    for (const auto& bucket : past.ownCut(key, time.fromMs, time.toMs, kParts)) {
        const auto ms = static_cast<double>(std::min(bucket.endMs, time.toMs) - std::max(bucket.startMs, time.fromMs));
        if (bucket.isGap() || ms <= 0)
            continue;
        sum += bucket.mean * ms;
        watchedMs += ms;
    }
    return watchedMs > 0 ? sum / watchedMs : models::series::kGap;
}

QStringList doubtsOfLines(const ChartScene& scene, qint64 nowMs) {
    QList<Stretch> hatched;
    for (const auto& stretch : scene.unknown)
        hatched.append(stretch.time);
    QStringList doubts;
    for (const auto& line : scene.coverage)
        doubts.append(line.isOthers && !without(scene.reconstructed, line.drawn).isEmpty()
                          ? TimeChart::tr("The others are known only while Samsa watches.")
                          : doubtOfLine(line, scene.time, hatched, nowMs));
    return doubts;
}

/// The present rate of a counter that has too few messages in the last seconds to tell one.
double slowRate(const models::series::PastView& past, const models::series::SeriesKey& key, double messageAmount,
                qint64 nowMs) {
    constexpr qint64 kSpanMs = 10 * models::series::kMinuteMs;
    constexpr int kColumns = 120;
    const auto buckets = models::series::levelled(past.ownCut(key, nowMs - kSpanMs, nowMs, kColumns), messageAmount);
    return buckets.isEmpty() ? models::series::kGap : buckets.last().mean;
}

} // namespace

LineCoverage TimeChart::coverageOf(const ChartLine& line, const QVector<ChartPoint>& points, const Stretch& time,
                                   int columns) const {
    const qint64 untilMs = std::max(m_axis->nowMs(), time.toMs);
    LineCoverage coverage{.drawn = drawnStretches({points}),
                          .doubts = m_past->doubts(line.key, time.fromMs, time.toMs),
                          .unknownLabel = line.unknownLabel.isEmpty() ? tr("No data for %1").arg(shortNameOf(line))
                                                                      : line.unknownLabel,
                          .isOthers = models::series::isOthersKey(line.key)};
    if (m_showsTraces)
        return coverage;
    const auto pieces = m_store->reconstruction(line.key).pieces;
    const auto& outside = traces().traces();
    const bool isAllWatched = pieces.isEmpty() && outside.lines.isEmpty();
    coverage.watched =
        isAllWatched ? coverage.drawn
                     : drawnStretches({pointsOf(m_past->ownCut(line.key, time.fromMs, time.toMs, columns), untilMs)});
    if (!coverage.watched.isEmpty() && !coverage.isOthers) {
        const qint64 startMs = coverage.watched.first().fromMs;
        const qint64 stepMs = models::series::columnStepMs(time.toMs - time.fromMs, columns);
        const auto fine = m_past->ownCut(line.key, startMs, startMs + stepMs, kPartsOfFirstColumn);
        coverage.watchedSinceMs = fine.isEmpty() ? startMs : fine.first().startMs;
    }
    if (isAllWatched)
        return coverage;
    QList<Stretch> taken = coverage.watched;
    if (line.key.quantity == m_lines.first().key.quantity) // Traces stand for only one kind of key.
        taken += drawnStretches({pointsOf(outside.cut(line.key.entity, time.fromMs, time.toMs, columns), untilMs)});
    coverage.reconstructed = without(columnsOfPieces(pieces, time, columns), united(taken));
    return coverage;
}

ChartScene TimeChart::cutScene(const Stretch& time, int columns) const {
    const qint64 nowMs = m_axis->nowMs();
    ChartScene scene;
    scene.time = time;
    scene.stepMs = models::series::columnStepMs(m_axis->spanMs(), columns);
    scene.unit = m_unit;
    scene.hasTimeAxis = m_stacking != Stacking::Upper;
    QList<QVector<ChartPoint>> points;
    for (const auto& line : m_lines) {
        points.append(models::series::lineOf(m_past->lineSource(line.key, time.fromMs, time.toMs, columns),
                                             std::max(nowMs, time.toMs)));
        scene.lines.append({points.last(), colourOf(line.name), line.isFilled});
        scene.names.append(shortNameOf(line));
        scene.coverage.append(coverageOf(line, points.last(), time, columns));
    }
    scene.scale = scaleFor(highestOf(points), m_unit, m_unit == m_scene->unit ? m_scene->scale : ValueScale{0, 0});
    scene.known = stretchesOf(scene.coverage, &LineCoverage::drawn);
    scene.watched = stretchesOf(scene.coverage, &LineCoverage::watched);
    scene.reconstructed = without(stretchesOf(scene.coverage, &LineCoverage::reconstructed), scene.watched);
    scene.unknown = unknownIn(scene);
    scene.doubts = doubtsOfLines(scene, nowMs);
    if (scene.known.isEmpty() && scene.unknown.isEmpty())
        scene.emptyText = m_past->isLoading()                     ? tr("Loading history…")
                          : m_isReadingPast && !m_lines.isEmpty() ? tr("Loading earlier activity…")
                                                                  : m_emptyText;
    if (m_stacking != Stacking::Lower)
        scene.marks = m_past->marks(time.fromMs, time.toMs);
    std::ranges::copy_if(m_marks, std::back_inserter(scene.ownMarks),
                         [&time](const auto& mark) { return time.contains(mark.timeMs); });
    if (!m_axis->isLive() && !m_forPicture && m_stacking != Stacking::Lower)
        scene.pausedText = tr("paused at %1; press Home for live view").arg(momentLabel(time.toMs, nowMs));
    if (!m_showsTraces) {
        scene.note = m_sourceNote;
        scene.isNoteTrouble = !traces().trouble().isEmpty();
    }
    return scene;
}

models::report::Chart TimeChart::forReport() const {
    constexpr int kReportWidthPx = 700;
    const Stretch time{m_axis->fromMs(), m_axis->toMs()};
    const ChartScene scene = cutScene(time, columnsFor(m_axis->spanMs(), kReportWidthPx));
    models::report::Chart chart{.title = m_title, .unit = m_unit, .fromMs = time.fromMs, .toMs = time.toMs};
    for (qsizetype i = 0; i < m_lines.size(); ++i)
        chart.lines.append({m_lines[i].name, scene.lines[i].points, scene.lines[i].colour, m_lines[i].isFilled});
    chart.doubts = scene.doubts;
    for (const UnknownStretch& unknown : scene.unknown)
        chart.doubts.append(unknown.sentence);
    if (!scene.reconstructed.isEmpty())
        chart.doubts.append(tr("Where Samsa did not watch, the lines come from message timestamps and commits."));
    chart.doubts.removeAll(QString());
    chart.doubts.removeDuplicates();
    return chart;
}

QList<UnknownStretch> TimeChart::unknownIn(const ChartScene& scene) const {
    qint64 lastMs = scene.known.isEmpty() ? 0 : scene.known.last().toMs;
    for (const auto& line : scene.coverage)
        if (!line.doubts.isEmpty())
            lastMs = std::max(lastMs, line.doubts.last().toMs);
    if (lastMs == 0)
        return {};
    // The newest values arrive late: reading, for example, is known only at the next commit.
    const qint64 outsideStepMs = traces().traces().grid.stepMs;
    const bool isLate = m_axis->nowMs() - lastMs <= models::series::MetricsStore::kCurrentMs + outsideStepMs;
    const qint64 startMs = m_axis->showsDefaultSpan() ? m_axis->dataStartMs() : 0;
    const Stretch due{std::max(scene.time.fromMs, startMs),
                      isLate ? std::min(lastMs, scene.time.toMs) : scene.time.toMs};
    auto all =
        unknownStretches(scene.coverage, due, scene.stepMs, [this](const Stretch& time) { return explain(time); });
    // Such a stretch only lies before Prometheus's next point.
    all.removeIf([&](const UnknownStretch& one) { return one.time.toMs - one.time.fromMs <= outsideStepMs; });
    return all;
}

UnknownStretch TimeChart::explain(const Stretch& time) const {
    if (m_showsTraces)
        return {time, tr("No data"), tr("Prometheus gave no values for this time.")};
    const auto* cluster = m_store->series({});
    if (cluster != nullptr && !std::isnan(cluster->valueAt(std::midpoint(time.fromMs, time.toMs))))
        return {time, tr("Not measured"), tr("Samsa watched the cluster, but got no values for this chart.")};
    if (m_past->isLoading())
        return {time, tr("Loading…"), tr("Samsa is reading its history.")};
    if (m_isReadingPast)
        return {time, tr("Loading earlier activity…"), tr("Samsa is reading this period from the cluster.")};
    if (!m_past->problem().why.isEmpty())
        return {time, tr("History unreadable"), tr("Samsa could not read its history.")};
    return {time, tr("Not watched"), tr("Samsa was not watching this, and has no values for it.")};
}

TimeChart::PresentValue TimeChart::presentValueOf(const ChartLine& line) const {
    constexpr qint64 kMeanMsMin = 15'000, kCurrentMs = models::series::MetricsStore::kCurrentMs;
    const qint64 nowMs = m_axis->nowMs();
    const double newest = m_past->newest(line.key);
    if (m_showsTraces)
        return {newest};
    if (std::isnan(newest)) {
        const auto past = m_store->reconstruction(line.key).pieces;
        const bool endsReconstructed = !past.isEmpty() && nowMs - past.last().endMs <= kCurrentMs &&
                                       std::isnan(watchedMean(*m_past, line.key, {past.last().endMs, nowMs}));
        return {endsReconstructed ? past.last().value() : newest, endsReconstructed};
    }
    if (models::series::isLevel(line.key.quantity))
        return {newest};
    // The rate of the last second jumps around the line, which joins the means of columns.
    const qint64 meanMs = std::clamp(m_scene->stepMs, kMeanMsMin, kCurrentMs);
    const double mean = watchedMean(*m_past, line.key, {nowMs - meanMs, nowMs});
    const double messageAmount = models::series::messageAmountOf(*m_store, line.key);
    if (mean * static_cast<double>(meanMs) / 1000 < models::series::kMessagesForRate * messageAmount)
        return {slowRate(*m_past, line.key, messageAmount, nowMs)};
    return {std::isnan(mean) ? newest : mean};
}

qint64 TimeChart::knownSinceMs() const {
    if (m_past->isLoading() || m_scene->known.isEmpty())
        return 0;
    qint64 sinceMs = m_scene->known.first().fromMs;
    // The store may have more than was drawn so far.
    for (const auto& line : m_lines)
        if (const auto pieces = m_store->reconstruction(line.key).pieces; !pieces.isEmpty())
            sinceMs = std::min(sinceMs, pieces.first().startMs);
    return sinceMs;
}

QList<ChartTableRow> TimeChart::rows() const {
    const Stretch time{m_axis->fromMs(), m_axis->toMs()};
    const qint64 stepMs = models::series::columnStepMs(m_axis->spanMs(), kTableRowsMax);
    std::map<qint64, ChartTableRow, std::greater<>> byColumn;
    for (qsizetype i = 0; i < m_lines.size(); ++i) {
        const auto buckets = m_past->cut(m_lines[i].key, time.fromMs, time.toMs, kTableRowsMax);
        const auto coverage = coverageOf(m_lines[i], pointsOf(buckets, time.toMs + stepMs), time, kTableRowsMax);
        for (const auto& bucket : buckets) {
            if (bucket.isGap())
                continue;
            const ChartTableRow empty{bucket.startMs, QList<double>(m_lines.size(), models::series::kGap),
                                      QList<Origin>(m_lines.size(), Origin::Unknown)};
            auto& row = byColumn.try_emplace(bucket.startMs, empty).first->second;
            row.values[i] = bucket.mean;
            // The first and the last column reach beyond the period.
            const qint64 middleMs =
                std::midpoint(std::max(bucket.startMs, time.fromMs), std::min(bucket.endMs, time.toMs));
            row.origins[i] = coverage.originAt(middleMs);
        }
    }
    QList<ChartTableRow> rows;
    for (const auto& [startMs, row] : byColumn)
        rows.append(row);
    return rows;
}

} // namespace ui::charts
