#include "ui/metrics/measure_card.h"

#include "ui/charts/time_chart.h"
#include "ui/widgets/label.h"

#include <QCollator>

namespace ui::metrics {

using models::prometheus::Measure;
using models::series::Scope;

namespace {

charts::Unit chartUnitOf(Measure measure) {
    switch (measure) {
    case Measure::BytesIn:
    case Measure::BytesOut:
        return charts::Unit::BytesPerSecond;
    case Measure::MessagesIn:
        return charts::Unit::MessagesPerSecond;
    case Measure::Lag:
        return charts::Unit::Messages;
    case Measure::ProduceLatency:
    case Measure::FetchLatency:
        return charts::Unit::Milliseconds;
    case Measure::IdleHandlers:
        return charts::Unit::Percent;
    }
    std::unreachable();
}

bool isTraffic(Measure measure) {
    return models::prometheus::scopesOf(measure).contains(Scope::Topic);
}

QString lineName(const models::prometheus::Question& question, const QString& name) {
    if (question.scope == Scope::Cluster)
        return isTraffic(question.measure) ? MeasureCard::tr("whole cluster") : MeasureCard::tr("worst broker");
    bool isId = false;
    name.toInt(&isId);
    return question.scope == Scope::Broker && isId ? MeasureCard::tr("broker %1").arg(name) : name;
}

} // namespace

MeasureCard::MeasureCard(Measure measure, const models::series::MetricsStore* store, charts::TimeAxis* axis,
                         QWidget* parent)
    : Card(titleOf(measure), {}, parent)
    , m_question{measure}
    , m_chart(new charts::TimeChart(titleOf(measure), chartUnitOf(measure), store, axis, this))
    , m_source(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    keepNoteInHead();
    head()->addWidget(m_chart->menuButton());
    m_chart->setMinimumHeight(theme::scaled(this, 160));
    body()->addWidget(m_chart, 1);
    body()->addWidget(m_chart->legend());
    body()->addWidget(m_source->shrinkable());
    connect(m_chart, &charts::TimeChart::tracesChanged, this, &MeasureCard::showLines);
    connect(m_chart, &charts::TimeChart::sourceNoteChanged, this, &MeasureCard::showSource);
}

void MeasureCard::read(const models::client::ClientConfig& config, Scope scope, const QString& topic) {
    const auto scopes = scopesOf(m_question.measure);
    m_question.scope = scopes.contains(scope) ? scope : scopes.first();
    m_question.names = m_question.scope == Scope::Topic && !topic.isEmpty() ? QStringList{topic} : QStringList();
    m_chart->showTraces(readerOf(config, m_question));
}

void MeasureCard::showLines() {
    const auto& loader = m_chart->traces();
    const auto& traces = loader.traces();
    QList<charts::ChartLine> lines;
    for (const auto& line : traces.lines)
        lines.append({lineName(m_question, line.name), {.scope = m_question.scope, .entity = line.name}});
    QCollator collator; // The ranking changes with every answer, and the legend should not.
    collator.setNumericMode(true);
    std::ranges::sort(lines, collator, &charts::ChartLine::name);
    m_chart->setLines(lines);

    const auto count = static_cast<int>(lines.size());
    QStringList notes{m_chart->namesNote()};
    if (traces.hasMoreLines)
        notes.prepend(m_question.measure == Measure::IdleHandlers ? tr("the %n lowest", nullptr, count)
                                                                  : tr("the %n highest", nullptr, count));
    notes.removeAll(QString());
    setNote(notes.join(QStringLiteral("  \u00b7  ")));
    const auto& problem = loader.problem();
    if (problem && problem->code == models::ErrorCode::NotFound)
        m_chart->setEmptyText(tr("Prometheus has no metric for this in this period."));
    else if (!loader.trouble().isEmpty())
        m_chart->setEmptyText(loader.trouble());
    else
        m_chart->setEmptyText(traces.source.isEmpty() ? tr("Asking Prometheus…") : tr("No data for this period."));
    showSource();
}

void MeasureCard::showSource() {
    const auto& loader = m_chart->traces();
    const bool isLacking = loader.problem() && loader.problem()->code == models::ErrorCode::NotFound;
    // An empty chart shows the trouble in its middle.
    const bool isSaid = !loader.trouble().isEmpty() && m_chart->lines().isEmpty();
    m_source->setText(isSaid ? QString() : m_chart->sourceNote());
    setTone(loader.trouble().isEmpty() || isLacking ? theme::Tone::Neutral : theme::Tone::Warn);
}

} // namespace ui::metrics
