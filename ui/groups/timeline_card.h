#pragma once
// A group over time: its lag, the messages written against those read, and its events, on one time axis.

#include "ui/groups/event_lanes.h"
#include "ui/widgets/card.h"

namespace models::activity {
class PastRequest;
}
namespace models::series {
class MetricsStore;
}

namespace ui::groups {

class TimelineCard : public widgets::Card {
    Q_OBJECT
public:
    /// The card shows the state of `past`, but does not ask it for anything. `measured` and `axis` must outlive it.
    TimelineCard(const models::series::MetricsStore* measured, charts::TimeAxis* axis,
                 models::activity::PastRequest* past, QWidget* parent = nullptr);
    /// Charts the diagnosis's group. If the diagnosis is about one topic, so are the messages written and read.
    void showGroup(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline,
                   bool hasOffsets = true);
    /// Oldest first.
    void showEvents(const GroupEvents& events);
    /// Whether commits are known for all of the period, apart from the newest ones.
    [[nodiscard]] bool knowsWholePeriod() const;

signals:
    void drawn(); ///< The charts show something else now.

private:
    void addChart(charts::TimeChart* chart, const QString& title, const QString& unit);

    const charts::TimeAxis* m_axis;
    charts::TimeChart* m_lag;
    charts::TimeChart* m_rates;
    EventLanes* m_lanes;
};

} // namespace ui::groups
