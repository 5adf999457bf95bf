#include "ui/groups/rates_card.h"

#include "models/timeline/timeline.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/fields.h"

namespace ui::groups {

using models::metrics::Mark;
using models::timeline::Jump;

namespace {

constexpr int kLagChoice = 1;
constexpr int kRatesPlotHeight = 150;
constexpr int kRoomyRatesWidth = 680;

Mark markOfJump(const Jump& jump) {
    switch (jump.kind) {
    case Jump::Kind::Reset:
        return {jump.timeMs, {}, RatesCard::tr("offsets reset"), 0};
    case Jump::Kind::Skip:
        return {jump.timeMs, {}, RatesCard::tr("messages skipped"), 1};
    case Jump::Kind::Expired:
        return {jump.timeMs, {}, RatesCard::tr("messages expired"), 2};
    }
    std::unreachable();
}

QList<Mark> marksOfGroup(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline) {
    QList<Mark> marks;
    for (const auto& finding : diagnosis.findings) {
        const bool hasJumps = finding.cause == models::diagnosis::Cause::Expired;
        if (isAlarming(finding.cause) && finding.sinceMs > 0 && !hasJumps)
            marks.append({finding.sinceMs, {}, causeText(finding.cause), stateOf(finding.cause) == u"error" ? 2 : 1});
    }
    const auto* record = timeline.groupOf(diagnosis.group);
    if (record == nullptr)
        return marks;
    const Jump* marked = nullptr;
    for (const auto& jump : record->jumps) {
        const bool isShown = diagnosis.topic.isEmpty() || jump.partition.topic == diagnosis.topic;
        const bool isMarked = marked != nullptr && marked->timeMs == jump.timeMs && marked->kind == jump.kind;
        if (!isShown || isMarked) // Partitions that jump together get one mark.
            continue;
        marks.append(markOfJump(jump));
        marked = &jump;
    }
    return marks;
}

} // namespace

RatesCard::RatesCard(const models::metrics::MetricsStore* measured, QWidget* parent)
    : Card(parent)
    , m_measured(measured)
    , m_axis(new charts::TimeAxis(this))
    , m_period(new charts::PeriodChoice(m_axis, this))
    , m_choice(new widgets::SegmentedChoice({tr("Rates"), tr("Lag")}, this))
    , m_chart(new charts::TimeChart({}, charts::Unit::MessagesPerSecond, measured, m_axis, this)) {
    m_choice->setAccessibleName(tr("Chart"));
    m_chart->setEmptyText(tr("No data for this period."));
    m_chart->setMinimumHeight(theme::scaled(this, kRatesPlotHeight));
    head()->addWidget(m_period);
    head()->addWidget(m_choice);
    head()->addWidget(m_chart->menuButton());
    body()->addWidget(m_chart, 1);
    body()->addWidget(m_chart->legend());
    m_period->setCompact(true);
    connect(m_choice, &widgets::SegmentedChoice::chosen, this, &RatesCard::showChosen);
    showChosen();
}

void RatesCard::showChosen() {
    using namespace models::metrics;
    QList<charts::ChartLine> lines;
    if (m_choice->current() == kLagChoice) {
        setTitle(tr("Lag"));
        m_chart->setTitle(tr("Lag of %1").arg(m_group), charts::Unit::Messages);
        lines = {{tr("unread messages in all topics"), {Quantity::Lag, Scope::Group, m_group}}};
    } else {
        setTitle(tr("Written and read"));
        m_chart->setTitle(tr("Written and read"), charts::Unit::MessagesPerSecond);
        lines = {{tr("written"), m_writtenKey}, {tr("read"), m_readKey}};
    }
    m_chart->setLines(m_group.isEmpty() ? QList<charts::ChartLine>() : lines);
}

void RatesCard::showRates(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline) {
    m_chart->setMarks(marksOfGroup(diagnosis, timeline));
    const auto writtenKey = models::timeline::Timeline::writtenKey(diagnosis.group, diagnosis.topic);
    const auto readKey = timeline.readKey(diagnosis.group, diagnosis.topic);
    if (writtenKey == m_writtenKey && readKey == m_readKey)
        return;
    m_group = diagnosis.group;
    m_writtenKey = writtenKey;
    m_readKey = readKey;
    showChosen();
}

void RatesCard::tick(qint64 nowMs) {
    const qint64 since = m_measured->shownSinceMs(nowMs, m_axis->defaultSpanMs());
    m_axis->setDataStart(since > 0 ? since : nowMs);
    m_axis->tick(nowMs);
}

void RatesCard::resizeEvent(QResizeEvent* event) {
    m_period->setCompact(width() < theme::scaled(this, kRoomyRatesWidth));
    Card::resizeEvent(event);
}

} // namespace ui::groups
