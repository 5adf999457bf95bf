#include "ui/charts/mark_labels.h"

#include <algorithm>
#include <numeric>

namespace ui::charts {

QList<MarkLabel> placeMarkLabels(const QList<MarkSpot>& spots, int left, int right) {
    constexpr int kLabelDistance = 8;
    QList<qsizetype> gravestFirst(spots.size());
    std::iota(gravestFirst.begin(), gravestFirst.end(), 0);
    std::ranges::stable_sort(gravestFirst, std::greater(), [&spots](qsizetype index) { return spots[index].severity; });

    QList<MarkLabel> labels;
    for (const qsizetype index : std::as_const(gravestFirst)) {
        const int x = spots[index].x;
        const int width = std::min(spots[index].width, std::max(x - left, right - x));
        const auto isFree = [&](int start) {
            const auto isInTheWay = [&](const MarkLabel& label) {
                return start < label.right + kLabelDistance && label.left < start + width + kLabelDistance;
            };
            return start >= left && start + width <= right && std::ranges::none_of(labels, isInTheWay);
        };
        const auto distanceOf = [x](const MarkLabel& label) { return std::max(label.left - x, x - label.right); };
        if (isFree(x))
            labels.append({x, x + width, {index}});
        else if (isFree(x - width) || labels.isEmpty())
            labels.append({x - width, x, {index}});
        else
            std::ranges::min_element(labels, {}, distanceOf)->marks.append(index);
    }
    return labels;
}

} // namespace ui::charts
