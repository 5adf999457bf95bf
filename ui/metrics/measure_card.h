#pragma once
// One measure from Prometheus: its chart, and below it where the values come from or why there are none.

#include "models/prometheus/read_measure.h"
#include "ui/widgets/card.h"

namespace ui::charts {
class TimeAxis;
class TimeChart;
} // namespace ui::charts

namespace ui::metrics {

class MeasureCard : public widgets::Card {
    Q_OBJECT
public:
    /// The store only gives the chart its marks.
    MeasureCard(models::prometheus::Measure measure, const models::series::MetricsStore* store, charts::TimeAxis* axis,
                QWidget* parent);

    /// A measure that cannot be split by `scope` is split as usual. `topic` may be empty, for the busiest topics.
    void read(const models::client::ClientConfig& config, models::series::Scope scope, const QString& topic);

private:
    void showLines();
    void showSource();

    models::prometheus::Question m_question;
    charts::TimeChart* m_chart;
    widgets::PlainLabel* m_source;
};

} // namespace ui::metrics
