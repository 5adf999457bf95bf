#include "ui/charts/coverage.h"

#include "ui/charts/text.h"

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

} // namespace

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
        QStringList labels;
        for (const auto& line : lines) {
            if (anyContains(line.drawn, middleMs))
                next.isPartial = true;
            else if (doubtAt(line, middleMs, true) != nullptr)
                labels.append(line.unknownLabel);
        }
        if (labels.size() == 1)
            next.label = labels.first();
        else if (!labels.isEmpty())
            next.label = next.isPartial ? Text::tr("%n line(s) unknown", nullptr, static_cast<int>(labels.size()))
                                        : Text::tr("Unknown");
        else if (!next.isPartial)
            next = explain(next.time);
        else
            continue;
        const bool touches = !all.isEmpty() && all.last().time.toMs == next.time.fromMs;
        const bool isSame = touches && all.last().label == next.label && all.last().isPartial == next.isPartial;
        if (isSame || (touches && isBrief(next))) {
            all.last().time.toMs = next.time.toMs;
            continue;
        }
        if (touches && isBrief(all.last()))
            next.time.fromMs = all.takeLast().time.fromMs;
        all.append(next);
    }
    all.removeIf([&](const UnknownStretch& one) { return one.isPartial && isBrief(one); });
    return all;
}

QList<Stretch> stretchesOf(const QList<LineCoverage>& lines, QList<Stretch> LineCoverage::* list) {
    QList<Stretch> all;
    for (const auto& line : lines)
        all += line.*list;
    return united(all);
}

} // namespace ui::charts
