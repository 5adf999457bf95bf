#pragma once
// The key below charts: what was watched, what was reconstructed, and why the rest is unknown.

#include "ui/charts/coverage.h"

#include <QWidget>

namespace ui::charts {

class TimeChart;

struct KeyEntry {
    Origin origin = Origin::Watched;
    QString title = {}; ///< "Unknown before about 22:05"
    QString text = {};  ///< "Kafka no longer has those commits"
    bool operator==(const KeyEntry&) const = default;
};

/// It has only what occurs in the lines during `time`.
QList<KeyEntry> keyOf(const QList<LineCoverage>& lines, const Stretch& time, qint64 nowMs);

class PastKey : public QWidget {
public:
    /// The charts share one axis, and must outlive the key.
    PastKey(const QList<const TimeChart*>& charts, QWidget* parent);

private:
    class Item;
    void refresh();

    QList<const TimeChart*> m_charts;
    QList<Item*> m_items;
};

} // namespace ui::charts
