#include "ui/groups/rates_card.h"

#include "models/base/format.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/fields.h"

#include <QStackedWidget>

namespace ui::groups {

using namespace Qt::StringLiterals;

namespace {

models::metrics::SeriesKey rateSeries(bool written) {
    return {models::metrics::Quantity::MessagesPerSecond, models::metrics::Scope::Group, written ? u"in"_s : u"out"_s};
}

} // namespace

RatesCard::RatesCard(const models::metrics::MetricsStore* measured, QWidget* parent)
    : Card(parent)
    , m_measured(measured)
    , m_rates(new models::metrics::MetricsStore(this))
    , m_axis(new charts::TimeAxis(this))
    , m_charts(new QStackedWidget(this))
    , m_rateChart(new charts::TimeChart(tr("Written and read"), charts::Unit::MessagesPerSecond, m_rates, m_axis, this))
    , m_lagChart(new charts::TimeChart(tr("Lag"), charts::Unit::Messages, measured, m_axis, this)) {
    m_rateChart->setLines({{tr("written"), rateSeries(true)}, {tr("read"), rateSeries(false)}});
    m_rateChart->setEmptyText(tr("No rates have been measured yet."));
    m_lagChart->setEmptyText(tr("No data for this period."));
    m_charts->addWidget(m_rateChart);
    m_charts->addWidget(m_lagChart);
    auto* choice = new widgets::SegmentedChoice({tr("Rates"), tr("Lag")}, this);
    choice->setAccessibleName(tr("Chart"));
    m_legend = m_rateChart->legend();
    m_rateMenu = m_rateChart->menuButton();
    m_lagMenu = m_lagChart->menuButton();
    for (auto* widget : std::initializer_list<QWidget*>{m_legend, choice, m_rateMenu, m_lagMenu})
        head()->addWidget(widget);
    m_charts->setMinimumHeight(theme::scaled(this, 110));
    body()->addWidget(m_charts, 1);
    connect(choice, &widgets::SegmentedChoice::chosen, this, [this](int index) {
        m_charts->setCurrentIndex(index);
        showHead();
    });
    showHead();
}

bool RatesCard::showsLag() const {
    return m_charts->currentWidget() == m_lagChart;
}

void RatesCard::showHead() {
    setTitle(showsLag() ? tr("Lag") : tr("Written and read"));
    setNote(showsLag() ? tr("unread messages") : m_rateNote);
    m_legend->setVisible(!showsLag());
    m_rateMenu->setVisible(!showsLag());
    m_lagMenu->setVisible(showsLag());
}

void RatesCard::showRates(const models::diagnosis::Diagnosis& diagnosis,
                          const QList<models::diagnosis::RatePoint>& rates) {
    if (std::exchange(m_group, diagnosis.group) != diagnosis.group) {
        m_lagChart->setTitle(tr("Lag of %1").arg(m_group), charts::Unit::Messages);
        m_lagChart->setLines({{m_group, {models::metrics::Quantity::Lag, models::metrics::Scope::Group, m_group}}});
    }
    // A later commit changes earlier rates, so the lines are made again. The store expects a sample in every step.
    {
        const QSignalBlocker quiet(m_rates); // The chart would draw the empty store at once, and so flicker.
        m_rates->clear();
    }
    const qint64 step = m_rates->stepMs();
    for (qsizetype i = 0; i < rates.size(); ++i) {
        const auto& point = rates[i];
        const qint64 since = i == 0 ? step : point.timeMs - rates[i - 1].timeMs;
        const qint64 samples = std::clamp<qint64>(since / step, 1, models::metrics::Series::kRingMax);
        for (qint64 back = samples - 1; back >= 0; --back)
            m_rates->addRound(point.timeMs - back * step,
                              {{rateSeries(true), point.written}, {rateSeries(false), point.read}});
    }
    for (const auto& mark : m_measured->marks())
        if (mark.timeMs >= m_rates->liveSinceMs())
            m_rates->addMark(mark);
    for (const auto& finding : diagnosis.findings)
        if (isAlarming(finding.cause) && finding.sinceMs > 0)
            m_rates->addMark({finding.sinceMs, nameOf(finding.cause), causeText(finding.cause),
                              stateOf(finding.cause) == u"error" ? 2 : 1});
    m_rateNote =
        diagnosis.writtenPerSecond < 0 || diagnosis.readPerSecond < 0
            ? QString()
            : tr("%1 written, %2 read")
                  .arg(models::format::rate(diagnosis.writtenPerSecond), models::format::rate(diagnosis.readPerSecond));
    showHead();
}

void RatesCard::tick(qint64 nowMs) {
    const qint64 since =
        showsLag() ? m_measured->shownSinceMs(nowMs, charts::TimeAxis::kSpanAtFirstMs) : m_rates->liveSinceMs();
    m_axis->setDataStart(since > 0 ? since : nowMs);
    m_axis->tick(nowMs);
}

} // namespace ui::groups
