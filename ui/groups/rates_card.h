#pragma once
// A group over time: the messages written against those read, or its lag.

#include "models/diagnosis/diagnosis.h"
#include "models/metrics/measurement.h"
#include "ui/widgets/card.h"

namespace models::metrics {
class MetricsStore;
}
namespace models::timeline {
struct Timeline;
}
namespace ui::charts {
class PeriodChoice;
class TimeAxis;
class TimeChart;
} // namespace ui::charts
namespace ui::widgets {
class SegmentedChoice;
}

namespace ui::groups {

class RatesCard : public widgets::Card {
    Q_OBJECT
public:
    /// `measured` is the session's store. It must outlive the card.
    explicit RatesCard(const models::metrics::MetricsStore* measured, QWidget* parent = nullptr);
    /// Charts the diagnosis's group, and marks its problems and the jumps of its offsets.
    void showRates(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline);
    void tick(qint64 nowMs);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showChosen();

    const models::metrics::MetricsStore* m_measured;
    charts::TimeAxis* m_axis;
    charts::PeriodChoice* m_period;
    widgets::SegmentedChoice* m_choice;
    charts::TimeChart* m_chart;
    QString m_group;
    models::metrics::SeriesKey m_writtenKey;
    models::metrics::SeriesKey m_readKey;
};

} // namespace ui::groups
