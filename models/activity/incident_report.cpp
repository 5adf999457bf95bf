#include "models/activity/incident_report.h"

#include "models/activity/incident_period.h"
#include "models/activity/period_options.h"
#include "models/activity/reconstructor.h"
#include "models/activity/text.h"
#include "models/problems/time_bounds.h"
#include "models/report/report.h"
#include "models/series/line.h"

namespace models::activity {

using namespace Qt::StringLiterals;

namespace {

constexpr int kReportReadColour = 1, kReportWrittenColour = 2, kReportLagColour = 3;

series::Reconstruction seriesOfGroup(const GroupPast& past, series::Quantity quantity) {
    return past.series.value({quantity, series::Scope::Group, past.group});
}

QList<series::ChartPoint> pointsOfGroup(const GroupPast& past, series::Quantity quantity) {
    const auto& [fromMs, toMs, stepMs] = past.period;
    const auto columns = static_cast<int>(past.period.steps());
    const series::Pieces pieces = seriesOfGroup(past, quantity).pieces;
    return series::lineOf({quantity, pieces, series::cutOf(pieces, fromMs, toMs, columns)}, toMs);
}

QList<report::Chart> chartsOfGroup(const GroupPast& past) {
    using enum series::Quantity;
    const report::Chart lag{.title = Text::tr("Lag"),
                            .unit = series::Unit::Messages,
                            .fromMs = past.period.fromMs,
                            .toMs = past.period.toMs,
                            .lines = {{Text::tr("lag"), pointsOfGroup(past, Lag), kReportLagColour, true}},
                            .doubts = doubtNotes(Text::tr("The lag"), seriesOfGroup(past, Lag).doubts)};
    const report::Chart rates{
        .title = Text::tr("Written and read (per second)"),
        .unit = series::Unit::MessagesPerSecond,
        .fromMs = past.period.fromMs,
        .toMs = past.period.toMs,
        .lines = {{Text::tr("written"), pointsOfGroup(past, MessagesPerSecond), kReportWrittenColour},
                  {Text::tr("read"), pointsOfGroup(past, ReadPerSecond), kReportReadColour}},
        .doubts = doubtNotes(Text::tr("What was written"), seriesOfGroup(past, MessagesPerSecond).doubts) +
                  doubtNotes(Text::tr("What was read"), seriesOfGroup(past, ReadPerSecond).doubts)};
    return {lag, rates};
}

Result<GroupPast> readGroupSince(Reconstructor& reconstructor, const QString& group, qint64 fromMs, qint64 toMs) {
    past::Budget budget = past::Budget::ofGroup();
    return reconstructor.readGroup({group, past::Period::rounded(fromMs, toMs), kWeekMs}, budget);
}

/// The usual period shows where the incident lies, and a second reading has the steps that suit its length.
Result<GroupPast> readAroundIncident(Reconstructor& reconstructor, const QString& group, qint64 nowMs) {
    const GroupPast usual = TRY(readGroupSince(reconstructor, group, nowMs - kUsualPeriodMs, nowMs));
    const auto lags = seriesOfGroup(usual, series::Quantity::Lag).pieces;
    const bool isYoung = !lags.isEmpty() && lags.first().startMs > usual.period.fromMs + usual.period.stepMs;
    const qint64 startMs = periodStartMs(eventsOf(group, usual.changes, usual.problems, 0, nowMs + 1),
                                         {.knownSinceMs = isYoung ? lags.first().startMs : 0}, nowMs);
    return startMs == 0 || startMs >= nowMs ? usual : readGroupSince(reconstructor, group, startMs, nowMs);
}

PlainTable figuresOfIncident(const diagnosis::Diagnosis& found) {
    const auto rate = [](double perSecond) {
        return PlainCell{perSecond < 0 ? Text::tr("unknown") : format::rate(perSecond)};
    };
    return {{{u"lag"_s, Text::tr("Lag")},
             {u"written"_s, Text::tr("Written")},
             {u"read"_s, Text::tr("Read")},
             {u"catchUp"_s, Text::tr("Catches up")},
             {u"expiry"_s, Text::tr("Unread messages expire")}},
            {{found.group,
              {{qualified(format::count(found.lag.value), found.lag.certainty)},
               rate(found.writtenPerSecond),
               rate(found.readPerSecond),
               {found.catchUp.text},
               {found.expiry.text}}}}};
}

void addDiagnosisTo(report::Report& report, const Incident& incident) {
    const diagnosis::Diagnosis& found = incident.diagnosis;
    report.addHeading(Text::tr("Diagnosis"));
    QStringList steps;
    for (const diagnosis::Finding& finding : QList{found.first()} + found.otherCauses()) {
        if (finding.sentence != incident.headline)
            report.addParagraph(finding.sentence);
        report.addParagraph(finding.evidence);
        if (!finding.next.text.isEmpty() && !steps.contains(finding.next.text))
            report.addParagraph(Text::tr("Next step: %1").arg(finding.next.text));
        steps.append(finding.next.text);
    }
    report.addTable(figuresOfIncident(found));
    report.addNote(explanation(found.lag.certainty));
}

void addChartsTo(report::Report& report, const Incident& incident) {
    report.addHeading(
        Text::tr("From %1 to %2").arg(report::momentText(incident.fromMs), report::momentText(incident.toMs)));
    QList<report::Mark> marks;
    for (const GroupEvent& event : incident.events)
        if (event.isChange() && event.timeMs >= incident.fromMs)
            marks.append({event.timeMs, event.title});
    for (report::Chart chart : incident.charts) {
        chart.marks = marks;
        report.addChart(chart);
    }
    if (!marks.isEmpty())
        report.addNote(Text::tr("The vertical lines mark the changes that are listed below."));
}

QString timeOfEvent(const GroupEvent& event) {
    if (!event.beganEarlier)
        return format::dayAndClock(event.timeMs);
    return Text::tr("before %1").arg(format::dayAndClock(problems::roundedUpToSecond(event.timeMs)));
}

QString endOfEvent(const GroupEvent& event) {
    if (event.isChange())
        return {};
    return event.untilMs == 0 ? Text::tr("still open") : format::dayAndClock(event.untilMs);
}

void addEventsTo(report::Report& report, const Incident& incident) {
    report.addHeading(Text::tr("Events and changes"));
    PlainTable table{{{u"time"_s, Text::tr("Time")},
                      {u"until"_s, Text::tr("Until")},
                      {u"summary"_s, Text::tr("What happened")},
                      {u"detail"_s, Text::tr("Detail")}}};
    for (const GroupEvent& event : incident.events)
        table.rows.append({{}, {{timeOfEvent(event)}, {endOfEvent(event)}, {event.title}, {event.detail}}});
    report.addTable(table);
    if (!incident.knowsAllEvents)
        report.addNote(Text::tr("Samsa has data for only a part of this period, so events may be missing."));
    else if (incident.events.isEmpty())
        report.addParagraph(Text::tr("No change of members, reset or problem was found in this period."));
}

} // namespace

Incident readIncident(Reconstructor& reconstructor, const diagnosis::Diagnosis& diagnosis, const QString& headline,
                      const QList<GroupEvent>& changes) {
    const qint64 nowMs = diagnosis.takenMs;
    const auto read = readAroundIncident(reconstructor, diagnosis.group, nowMs);
    const GroupPast past =
        read.value_or(GroupPast{diagnosis.group, past::Period::rounded(nowMs - kUsualPeriodMs, nowMs)});
    const auto& [fromMs, toMs, stepMs] = past.period;
    Incident incident{.diagnosis = diagnosis,
                      .headline = headline,
                      .fromMs = fromMs,
                      .toMs = toMs,
                      .charts = chartsOfGroup(past),
                      .events = eventsOf(past.group, past.changes + changes, past.problems, fromMs, toMs + 1),
                      .knowsAllEvents = past.replayed.size() == 1 && past.replayed.first().first <= fromMs &&
                                        past.replayed.first().second >= toMs};
    if (!read)
        incident.charts.last().doubts = {Text::tr("The group's past is not known, because %1.").arg(read.error().why)};
    return incident;
}

QString reportOf(const Incident& incident, const QString& cluster) {
    const diagnosis::Diagnosis& found = incident.diagnosis;
    report::Report report(found.topic.isEmpty() ? Text::tr("Group %1").arg(found.group)
                                                : Text::tr("Group %1 in topic %2").arg(found.group, found.topic),
                          cluster, found.takenMs > 0 ? found.takenMs : incident.toMs);
    report.addHeadline(incident.headline);
    addDiagnosisTo(report, incident);
    addChartsTo(report, incident);
    addEventsTo(report, incident);
    return report.html();
}

} // namespace models::activity
