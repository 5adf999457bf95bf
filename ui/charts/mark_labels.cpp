#include "ui/charts/mark_labels.h"

#include <algorithm>
#include <numeric>

namespace ui::charts {

QList<MarkLabel> placeMarkLabels(const QList<MarkSpot>& spots, int left, int right) {
    constexpr int kLabelDistance = 8;
    constexpr int kCutLabelWidthMin = 80;
    QList<qsizetype> gravestFirst(spots.size());
    std::iota(gravestFirst.begin(), gravestFirst.end(), 0);
    std::ranges::stable_sort(gravestFirst, std::greater(), [&spots](qsizetype index) { return spots[index].severity; });

    QList<MarkLabel> labels;
    for (const qsizetype index : std::as_const(gravestFirst)) {
        const int x = spots[index].x;
        int roomBefore = x - left;
        int roomAfter = right - x;
        for (const auto& label : std::as_const(labels)) {
            if (label.left <= x)
                roomBefore = std::min(roomBefore, x - label.right - kLabelDistance);
            else
                roomAfter = std::min(roomAfter, label.left - kLabelDistance - x);
        }
        const int width = std::min(spots[index].width, std::max(roomBefore, roomAfter));
        const bool isCrowded =
            std::min(roomBefore, roomAfter) < 0 || width < std::min(spots[index].width, kCutLabelWidthMin);
        const auto distanceOf = [x](const MarkLabel& label) { return std::max(label.left - x, x - label.right); };
        if (isCrowded && !labels.isEmpty())
            std::ranges::min_element(labels, {}, distanceOf)->marks.append(index);
        else if (width <= roomAfter)
            labels.append({x, x + width, {index}});
        else
            labels.append({x - width, x, {index}});
    }
    return labels;
}

} // namespace ui::charts
