#pragma once
// Where the labels of a chart's marks stand. Each label touches the line of the mark that it names, and the marks that
// lie beneath it merge into it. A label is cut if it has too little room. All numbers are pixels.

#include <QList>

namespace ui::charts {

struct MarkSpot {
    int x = 0;
    int width = 0; ///< Of its label.
    int severity = 0;
};

struct MarkLabel {
    int left = 0;
    int right = 0;
    QList<qsizetype> marks; ///< Indexes of the spots. The label names the first, which is the earliest of the gravest.
};

/// `spots` has the oldest first. The labels lie in [left, right], do not overlap, and hold every spot once.
QList<MarkLabel> placeMarkLabels(const QList<MarkSpot>& spots, int left, int right);

} // namespace ui::charts
