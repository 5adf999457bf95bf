#include "ui/groups/timeline_card.h"

#include "ui/charts/past_status.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/label.h"

namespace ui::groups {

using charts::TimeChart;
using models::activity::PastRequest;

namespace {

constexpr int kLagPlotHeight = 128, kRatesPlotHeight = 144;
constexpr int kReadColor = 1, kWrittenColor = 2, kLagColor = 3;

/// The other topics of a group would hide that it has stopped reading one. It is empty for all topics.
QString troubledTopicOf(const models::diagnosis::Diagnosis& diagnosis) {
    const auto& finding = diagnosis.progress();
    if (!diagnosis.topic.isEmpty() || !isAlarming(finding.cause) || finding.partitions.isEmpty())
        return diagnosis.topic;
    const QString& topic = finding.partitions.first().topic;
    const auto isOfTopic = [&topic](const auto& partition) { return partition.topic == topic; };
    const bool readsOthers =
        !std::ranges::all_of(diagnosis.partitions, isOfTopic, &models::diagnosis::PartitionVerdict::partition);
    return readsOthers && std::ranges::all_of(finding.partitions, isOfTopic) ? topic : QString();
}

} // namespace

TimelineCard::TimelineCard(const models::series::MetricsStore* measured, charts::TimeAxis* axis, PastRequest* past,
                           QWidget* parent)
    : Card(parent)
    , m_axis(axis)
    , m_lag(new TimeChart(tr("Lag"), charts::Unit::Messages, measured, axis, this))
    , m_rates(new TimeChart(tr("Written and read"), charts::Unit::MessagesPerSecond, measured, axis, this))
    , m_ratesUnit(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))
    , m_lineAboveLanes(widgets::hairline(this))
    , m_lanes(new EventLanes(m_rates, axis, this)) {
    setAccessibleName(tr("Timeline"));
    body()->setContentsMargins(14, 7, 14, 5);
    body()->setSpacing(2);
    m_lag->setStacking(TimeChart::Stacking::Upper);
    m_lag->setMinimumHeight(theme::scaled(this, kLagPlotHeight));
    m_rates->setStacking(TimeChart::Stacking::Lower);
    m_rates->setMinimumHeight(theme::scaled(this, kRatesPlotHeight));
    addChart(m_lag, tr("Lag"), new widgets::PlainLabel(tr("messages"), this, theme::Face::Small, theme::Ink::Secondary),
             new charts::PastStatus(past, this));
    addChart(m_rates, tr("Written and read"), m_ratesUnit, m_rates->inlineLegend());
    body()->addWidget(m_lineAboveLanes);
    body()->addWidget(m_lanes);
    connect(past, &PastRequest::changed, this, [this, past] {
        for (auto* chart : {m_lag, m_rates})
            chart->setReadingPast(past->state() == PastRequest::State::Reading);
    });
    connect(m_lag, &TimeChart::drawn, this, &TimelineCard::drawn);
}

void TimelineCard::addChart(TimeChart* chart, const QString& title, widgets::PlainLabel* unit, QWidget* aside) {
    auto* heading = new QHBoxLayout;
    heading->setSpacing(theme::kGap);
    heading->addWidget(new widgets::PlainLabel(title, this, theme::Face::Strong));
    heading->addWidget(unit->shrinkable());
    heading->addStretch(1);
    heading->addWidget(aside);
    heading->addWidget(chart->menuButton());
    body()->addLayout(heading);
    chart->setEmptyText(tr("No data for this period."));
    body()->addWidget(chart, 1);
}

void TimelineCard::showGroup(const models::diagnosis::Diagnosis& diagnosis,
                             const models::timeline::Timeline& timeline) {
    using namespace models::series;
    const QString& group = diagnosis.group;
    const QString topic = troubledTopicOf(diagnosis);
    m_ratesUnit->setText(topic.isEmpty() ? tr("per second") : tr("per second, in %1").arg(topic));
    m_lag->setLines({{tr("lag"), {Quantity::Lag, Scope::Group, group}, tr("Lag unknown"), kLagColor, true}});
    m_rates->setLines({{tr("written"), models::timeline::Timeline::writtenKey(group, topic), {}, kWrittenColor},
                       {tr("read"), timeline.readKey(group, topic), {}, kReadColor}});
}

qint64 TimelineCard::knownSinceMs() const {
    return m_lag->knownSinceMs();
}

QList<models::report::Chart> TimelineCard::chartsForReport() const {
    auto rates = m_rates->forReport();
    rates.title = tr("%1 (%2)").arg(rates.title, m_ratesUnit->text());
    return {m_lag->forReport(), rates};
}

void TimelineCard::showEvents(const GroupEvents& events) {
    m_lanes->setEvents(events);
    m_lanes->setVisible(!events.isEmpty());
    m_lineAboveLanes->setVisible(!events.isEmpty());
    QList<models::series::Mark> named;
    QList<models::series::Mark> unnamed;
    for (const auto& event : events) {
        if (!event.isChange())
            continue;
        named.append({event.timeMs, {}, event.title});
        unnamed.append({event.timeMs, {}, {}});
    }
    m_lag->setMarks(named);
    m_rates->setMarks(unnamed);
}

bool TimelineCard::knowsWholePeriod() const {
    const auto lag = m_lag->coverage().value(0);
    const auto [fromMs, toMs] = m_lag->drawnTime();
    const qint64 dueMs = std::min(toMs, m_axis->nowMs() - models::series::kMinuteMs);
    const qint64 startMs = m_axis->showsDefaultSpan() ? m_axis->dataStartMs() : 0;
    const auto own = charts::united(lag.watched + lag.reconstructed);
    return !own.isEmpty() && charts::stretchesOutside(own, {std::max(fromMs, startMs), dueMs}).isEmpty();
}

} // namespace ui::groups
