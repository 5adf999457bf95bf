#pragma once
// A group over time: the messages written against those read, or its lag.

#include "models/diagnosis/diagnosis.h"
#include "ui/widgets/card.h"

class QStackedWidget;

namespace models::metrics {
class MetricsStore;
}
namespace ui::charts {
class TimeAxis;
class TimeChart;
} // namespace ui::charts

namespace ui::groups {

class RatesCard : public widgets::Card {
    Q_OBJECT
public:
    /// `measured` is the session's store, which has the lag and the cluster's events. It must outlive the card.
    explicit RatesCard(const models::metrics::MetricsStore* measured, QWidget* parent = nullptr);
    void showRates(const models::diagnosis::Diagnosis& diagnosis, const QList<models::diagnosis::RatePoint>& rates);
    void tick(qint64 nowMs);

private:
    [[nodiscard]] bool showsLag() const;
    void showHead();

    const models::metrics::MetricsStore* m_measured;
    models::metrics::MetricsStore* m_rates;
    charts::TimeAxis* m_axis;
    QStackedWidget* m_charts;
    charts::TimeChart* m_rateChart;
    charts::TimeChart* m_lagChart;
    QWidget* m_legend = nullptr;
    QWidget* m_rateMenu = nullptr;
    QWidget* m_lagMenu = nullptr;
    QString m_group;
    QString m_rateNote;
};

} // namespace ui::groups
