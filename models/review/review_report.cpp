#include "models/review/review_report.h"

#include "models/base/time_zone.h"
#include "models/report/report.h"
#include "models/review/finding_commands.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

constexpr int kAfterFixColour = 0, kDiskColour = 1;

QString headlineWithoutFindings(const Review& review) {
    if (review.checked.isEmpty())
        return Text::tr("Nothing could be checked.");
    if (!review.findings.isEmpty())
        return Text::tr("All findings are accepted.");
    return review.gaps.isEmpty() ? Text::tr("No risks were found.")
                                 : Text::tr("No risks were found in what could be checked.");
}

QList<series::ChartPoint> percentPointsOf(const QList<Forecast::Point>& points) {
    QList<series::ChartPoint> percents;
    for (const auto& point : points)
        percents.append({point.timeMs, 100 * std::clamp(point.share, 0.0, 1.0)});
    return percents;
}

void addFindingTo(report::Report& report, const Finding& finding, const operations::ClusterInfo& cluster) {
    report.addItem(titleOf(finding.severity), finding.sentence,
                   finding.severity == Severity::Severe && !finding.isAccepted());
    report.addParagraph(acceptanceText(finding));
    report.addParagraph(finding.evidence.headline);
    report.addNote(doubtOf(finding));
    if (finding.evidence.forecast)
        report.addChart(chartOf(*finding.evidence.forecast));
    report.addTable(evidenceTableOf(finding));
    if (finding.isAccepted() || finding.fix.sentence.isEmpty())
        return;
    report.addParagraph(Text::tr("The fix: %1").arg(finding.fix.sentence));
    report.addTable(finding.fix.table);
    report.addCommand(fixCommand(finding, cluster));
}

} // namespace

Verdict verdictOf(const Review& review) {
    const int severe = review.openCount(Severity::Severe);
    const int open = severe + review.openCount(Severity::Moderate) + review.openCount(Severity::Minor);
    if (open == 0)
        return {headlineWithoutFindings(review)};
    if (severe == 0)
        return {review.gaps.isEmpty() ? Text::tr("Nothing severe was found.")
                                      : Text::tr("Nothing severe was found in what could be checked.")};
    if (open == 1) // Its sentence stands right below.
        return {Text::tr("One severe risk was found.")};
    const auto worst = std::ranges::find(review.findings, false, &Finding::isAccepted);
    return {worst->sentence, severe == 1 ? Text::tr("No other finding is severe.")
                                         : Text::tr("It is one of %1 severe findings.").arg(format::count(severe))};
}

QList<AreaFindings> findingsByArea(const Review& review, bool accepted) {
    QList<AreaFindings> areas;
    for (const Finding& finding : review.findings) {
        if (finding.isAccepted() != accepted)
            continue;
        const auto known = std::ranges::find(areas, finding.area, &AreaFindings::area);
        if (known == areas.end())
            areas.append({finding.area, {finding}});
        else
            known->findings.append(finding);
    }
    return areas;
}

QList<std::pair<QString, QString>> checkedByArea(const Review& review) {
    QMap<Area, QStringList> titles;
    for (const Check& check : allChecks())
        if (review.checked.contains(check.title))
            titles[check.area].append(check.title);
    QList<std::pair<QString, QString>> areas;
    for (const auto& [area, checks] : titles.asKeyValueRange())
        areas.append({titleOf(area), QLocale().createSeparatedList(checks)});
    return areas;
}

PlainTable evidenceTableOf(const Finding& finding) {
    const auto isNamed = [&finding](const QString& subject) {
        return finding.sentence.contains(subject, Qt::CaseInsensitive);
    };
    if (!finding.evidence.table.rows.isEmpty() || std::ranges::all_of(finding.subjects, isNamed))
        return finding.evidence.table;
    PlainTable table{{{u"name"_s, Text::tr("Name")}}};
    for (const QString& subject : finding.subjects)
        table.rows.append({subject, {{subject}}});
    return table;
}

report::Chart chartOf(const Forecast& forecast) {
    const QString expected = forecast.fullAtMs > 0
                                 ? Text::tr("Full on %1").arg(format::day(zone::at(forecast.fullAtMs).date()))
                                 : Text::tr("Expected");
    report::Chart chart{
        .title = Text::tr("Disk use"),
        .unit = series::Unit::Percent,
        .lines = {{Text::tr("So far"), percentPointsOf(forecast.past), kDiskColour, true},
                  {expected, percentPointsOf(forecast.expected), kDiskColour, false, true},
                  {Text::tr("After the fix"), percentPointsOf(forecast.afterFix), kAfterFixColour, false, true}}};
    chart.lines.removeIf([](const report::Line& line) { return line.points.isEmpty(); });
    if (!chart.lines.isEmpty())
        chart.fromMs = chart.lines.first().points.first().timeMs;
    for (const report::Line& line : std::as_const(chart.lines))
        chart.toMs = std::max(chart.toMs, line.points.last().timeMs);
    return chart;
}

QString doubtOf(const Finding& finding) {
    const Certainty& certainty = finding.certainty;
    return certainty.isExact() || certainty.reason.isEmpty()
               ? explanation(certainty)
               : Text::tr("This is not certain, because %1.").arg(certainty.reason);
}

QString acceptanceText(const Finding& finding) {
    if (!finding.isAccepted())
        return {};
    return Text::tr("Accepted on %1: %2")
        .arg(format::day(zone::at(finding.acceptedMs).date(), true), finding.acceptedFor);
}

QString reportOf(const Review& review, const operations::ClusterInfo& cluster) {
    report::Report report(Text::tr("Review of risks"), cluster.name, review.takenMs);
    const Verdict verdict = verdictOf(review);
    report.addHeadline(verdict.headline);
    report.addParagraph(verdict.detail);
    report.addParagraph(notCheckedLine(review));
    for (const auto& [area, findings] : findingsByArea(review, false)) {
        report.addHeading(titleOf(area));
        for (const Finding& finding : findings)
            addFindingTo(report, finding, cluster);
    }
    if (std::ranges::any_of(review.findings, &Finding::isAccepted))
        report.addHeading(Text::tr("Accepted findings"));
    for (const Finding& finding : review.findings)
        if (finding.isAccepted())
            addFindingTo(report, finding, cluster);
    QStringList checked;
    for (const auto& [area, checks] : checkedByArea(review))
        checked.append(Text::tr("%1: %2").arg(area, checks));
    if (!checked.isEmpty())
        report.addHeading(Text::tr("What was checked"));
    report.addList(checked);
    return report.html();
}

} // namespace models::review
