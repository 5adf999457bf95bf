#include "ui/charts/coverage.h"

#include "models/series/metrics_store.h"
#include "ui/charts/text.h"

#include <QMap>
#include <numeric>
#include <set>

namespace ui::charts {
namespace {

bool anyContains(const QList<Stretch>& stretches, qint64 timeMs) {
    return std::ranges::any_of(stretches, [timeMs](const Stretch& stretch) { return stretch.contains(timeMs); });
}

const models::series::Doubt* doubtAt(const LineCoverage& line, qint64 timeMs, bool isUnknown) {
    const auto found = std::ranges::find_if(line.doubts, [&](const auto& doubt) {
        return doubt.isUnknown == isUnknown && doubt.fromMs <= timeMs && timeMs < doubt.toMs;
    });
    return found == line.doubts.end() ? nullptr : &*found;
}

/// The moments of `whole` between which nothing changes for any line.
QList<qint64> edgesOf(const QList<LineCoverage>& lines, const Stretch& whole) {
    std::set<qint64> edges{whole.fromMs, whole.toMs};
    for (const auto& line : lines) {
        for (const auto& stretch : line.drawn)
            edges.insert({stretch.fromMs, stretch.toMs});
        for (const auto& doubt : line.doubts)
            edges.insert({doubt.fromMs, doubt.toMs});
    }
    return {edges.lower_bound(whole.fromMs), edges.upper_bound(whole.toMs)};
}

/// The reason that covers the most time outside `hatched`, with its stretches. Doubts too brief to see are left out.
std::pair<QString, QList<Stretch>> mainDoubtOf(const LineCoverage& line, bool isUnknown, const Stretch& time,
                                               const QList<Stretch>& hatched) {
    constexpr qint64 kInvisiblePart = 50;
    QMap<QString, QList<Stretch>> byReason;
    for (const auto& doubt : line.doubts)
        if (doubt.isUnknown == isUnknown)
            byReason[doubt.reason] +=
                stretchesOutside(hatched, {std::max(doubt.fromMs, time.fromMs), std::min(doubt.toMs, time.toMs)});
    std::pair<QString, QList<Stretch>> longest;
    qint64 longestMs = (time.toMs - time.fromMs) / kInvisiblePart;
    for (const auto& [reason, stretches] : byReason.asKeyValueRange()) {
        qint64 sumMs = 0;
        for (const Stretch& stretch : std::as_const(stretches))
            sumMs += stretch.toMs - stretch.fromMs;
        if (sumMs > longestMs) {
            longestMs = sumMs;
            longest = {reason, united(stretches)};
        }
    }
    return longest;
}

} // namespace

QString doubtOfLine(const LineCoverage& line, const Stretch& time, const QList<Stretch>& hatched, qint64 nowMs) {
    QStringList sentences;
    if (const auto [reason, stretches] = mainDoubtOf(line, true, time, hatched); !reason.isEmpty()) {
        const qint64 untilMs = stretches.last().toMs;
        const bool isKnownSince = !line.drawn.isEmpty() && line.drawn.first().toMs > untilMs;
        sentences.append(
            isKnownSince
                ? Text::tr("This line is unknown before %1, because %2.").arg(minuteLabel(untilMs, nowMs), reason)
                : Text::tr("This line is unknown at times, because %1.").arg(reason));
    }
    if (const QString reason = mainDoubtOf(line, false, time, hatched).first; !reason.isEmpty())
        sentences.append(Text::tr("This line is partly approximate, because %1.").arg(reason));
    return sentences.join(u' ');
}

QString doubtOfAxis(const QList<LineCoverage>& lines, qint64 nowMs) {
    QString how = Text::tr("Samsa reconstructed the dotted part from message timestamps and commits.");
    const auto watched = stretchesOf(lines, &LineCoverage::watched);
    if (watched.size() != 1 || nowMs - watched.first().toMs > models::series::MetricsStore::kCurrentMs)
        return how;
    qint64 sinceMs = watched.first().toMs;
    for (const auto& line : lines)
        if (line.watchedSinceMs > 0)
            sinceMs = std::min(sinceMs, line.watchedSinceMs);
    return how + u' ' + Text::tr("It has been watching since %1.").arg(minuteLabel(sinceMs, nowMs));
}

QString nameOf(Origin origin) {
    using namespace Qt::StringLiterals;
    return QStringList{u"unknown"_s, u"watched"_s, u"prometheus"_s, u"reconstructed"_s, u"approximate"_s}.at(
        std::to_underlying(origin));
}

QString valueText(double value, Unit unit, Origin origin) {
    const QString text = valueText(value, unit);
    return origin == Origin::Approximate ? Text::tr("about %1").arg(text) : text;
}

Origin LineCoverage::originAt(qint64 timeMs) const {
    if (!anyContains(drawn, timeMs))
        return Origin::Unknown;
    if (doubtAt(*this, timeMs, false) != nullptr)
        return Origin::Approximate;
    if (anyContains(watched, timeMs))
        return Origin::Watched;
    return anyContains(reconstructed, timeMs) ? Origin::Reconstructed : Origin::Outside;
}

QString LineCoverage::reasonAt(qint64 timeMs) const {
    const auto* doubt = doubtAt(*this, timeMs, !anyContains(drawn, timeMs));
    return doubt == nullptr ? QString() : doubt->reason;
}

QList<UnknownStretch> unknownStretches(const QList<LineCoverage>& lines, const Stretch& whole, qint64 stepMs,
                                       const std::function<UnknownStretch(const Stretch&)>& explain) {
    QList<UnknownStretch> all;
    const auto edges = whole.fromMs < whole.toMs ? edgesOf(lines, whole) : QList<qint64>();
    const auto isBrief = [stepMs](const UnknownStretch& one) { return one.time.toMs - one.time.fromMs < stepMs; };
    for (qsizetype i = 1; i < edges.size(); ++i) {
        UnknownStretch next{{edges[i - 1], edges[i]}, {}};
        const qint64 middleMs = std::midpoint(edges[i - 1], edges[i]);
        if (std::ranges::any_of(lines, [middleMs](const auto& line) { return anyContains(line.drawn, middleMs); }))
            continue;
        QStringList labels;
        for (const auto& line : lines)
            if (doubtAt(line, middleMs, true) != nullptr)
                labels.append(line.unknownLabel);
        if (labels.isEmpty())
            next = explain(next.time);
        else
            next.label = lines.size() == 1 ? labels.first() : Text::tr("Unknown");
        const bool touches = !all.isEmpty() && all.last().time.toMs == next.time.fromMs;
        const bool isSame = touches && all.last().label == next.label;
        if (isSame || (touches && isBrief(next))) {
            all.last().time.toMs = next.time.toMs;
            continue;
        }
        if (touches && isBrief(all.last()))
            next.time.fromMs = all.takeLast().time.fromMs;
        all.append(next);
    }
    return all;
}

QList<Stretch> stretchesOf(const QList<LineCoverage>& lines, QList<Stretch> LineCoverage::* list) {
    QList<Stretch> all;
    for (const auto& line : lines)
        all += line.*list;
    return united(all);
}

} // namespace ui::charts
