// The HTML of reports, as a parser sees it.
#include "models/activity/incident_report.h"
#include "models/base/time_zone.h"
#include "models/report/report.h"
#include "models/review/review_report.h"
#include "models/topics/delete_topic.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

class ReportTest : public QObject {
    Q_OBJECT
    using Finding = models::review::Finding;
    using Severity = models::review::Severity;
    using Area = models::review::Area;

    static constexpr qint64 kNow = 1'795'269'821'000; ///< 21 Nov 2026 14:03:41 UTC
    static constexpr qint64 kHour = 3'600'000;

    struct Parsed {
        QString text;
        QSet<QString> names;               ///< Of all elements and attributes.
        QMultiMap<QString, QString> paths; ///< The outlines in charts, by their classes.
        QString error;
    };
    static Parsed parse(const QString& html) {
        Parsed parsed;
        QXmlStreamReader reader(html);
        while (!reader.atEnd()) {
            reader.readNext();
            if (reader.isCharacters())
                parsed.text += reader.text();
            if (!reader.isStartElement())
                continue;
            const auto attributes = reader.attributes();
            parsed.names.insert(reader.name().toString());
            for (const auto& attribute : attributes)
                parsed.names.insert(attribute.name().toString());
            if (reader.name() == u"path")
                parsed.paths.insert(attributes.value(u"class"_s).toString(), attributes.value(u"d"_s).toString());
        }
        parsed.error = reader.hasError() ? reader.errorString() : QString();
        return parsed;
    }
    static models::report::Chart lagChart(const QList<double>& values) {
        models::report::Chart chart{.title = u"Lag"_s, .fromMs = kNow - 4 * kHour, .toMs = kNow, .lines = {{u"lag"_s}}};
        for (qsizetype i = 0; i < values.size(); ++i)
            chart.lines.first().points.append({chart.fromMs + i * kHour, values[i]});
        return chart;
    }
    static Finding finding(Area area, Severity severity, const QString& sentence) {
        return {.kind = u"kind"_s, .area = area, .key = sentence, .severity = severity, .sentence = sentence};
    }

private slots:
    void init() { QVERIFY(models::zone::set(u"UTC"_s)); }
    void cleanup() { models::zone::set({}); }

    void textNeverBecomesMarkup() {
        const QString name = u"<script src=\"x\">%1 & %2</script>\" onload=\"x"_s;
        models::report::Report report(name, name, kNow);
        report.addHeadline(name);
        report.addHeading(name);
        report.addItem(name, name, true);
        report.addCommand(name);
        report.addList({name});
        report.addTable({{{u"id"_s, name}}, {{name, {{name}}}}});
        auto chart = lagChart({1, 2});
        chart.title = chart.lines.first().name = name;
        chart.lines.append({u"other"_s});
        chart.marks = {{kNow - kHour, name}};
        chart.doubts = {name};
        report.addChart(chart);
        report.addParagraph(u"a\u202Eb\u0007c"_s);

        const Parsed parsed = parse(report.html());
        QCOMPARE(parsed.error, QString());
        QCOMPARE(parsed.text.count(name), 16);
        QVERIFY(parsed.text.contains(u"a\\u{202E}b\uFFFDc"));
        for (const auto& outside : {u"script"_s, u"src"_s, u"href"_s, u"onload"_s, u"link"_s})
            QVERIFY2(!parsed.names.contains(outside), qPrintable(outside));
        QVERIFY(!report.html().contains(u"url(") && !report.html().contains(u"@import"));
    }

    void itNamesTheClusterTheTimeAndTheZone() {
        QVERIFY(models::zone::set(u"America/St_Johns"_s));
        QVERIFY(parse(models::report::Report(u"Review"_s, u"shop"_s, kNow).html())
                    .text.contains(u"shop on 21 Nov 2026 10:33:41. All times are in America/St_Johns (UTC-03:30)."));
        QCOMPARE(models::report::fileNameOf({u"Shop EU"_s, u"../a:b"_s}, kNow), u"shop-eu-a-b-2026-11-21-1033.html"_s);
    }

    void whatIsUnknownIsNotDrawnAsZero() {
        const double gap = models::series::kGap;
        QCOMPARE(parse(svgOf(lagChart({0, 5, gap, 7, 9}))).paths.count(u"line c0"_s), 2);
        models::report::Report report(u"Group"_s, u"shop"_s, kNow);
        report.addChart(lagChart({gap, gap}));
        QVERIFY(!parse(report.html()).names.contains(u"svg"_s));
        QVERIFY(report.html().contains(u"Lag: no values are known for this period."));
    }

    void anIncidentHasItsDiagnosisPeriodChartsAndEvents() {
        using Kind = models::activity::GroupEvent::Kind;
        models::activity::Incident incident{
            .diagnosis = {.group = u"billing"_s, .takenMs = kNow},
            .headline = u"Stuck since 12:03."_s,
            .fromMs = kNow - 4 * kHour,
            .toMs = kNow,
            .charts = {lagChart({0, 0, 0, 50, 100}), lagChart({1, 1})},
            .events = {{.kind = Kind::MembersChanged, .timeMs = kNow - 3 * kHour, .title = u"Members replaced"_s},
                       {.kind = Kind::Stalled, .timeMs = kNow - 2 * kHour, .title = u"It stalled"_s}}};
        incident.diagnosis.findings.first().evidence = u"It has not committed for 2 h."_s;
        const Parsed parsed = parse(reportOf(incident, u"shop"_s));
        QCOMPARE(parsed.error, QString());
        for (const auto* part : {"Group billing", "Stuck since 12:03.", "It has not committed for 2 h.", "still open",
                                 "From 21 Nov 2026 10:03:41 to 21 Nov 2026 14:03:41", "21 Nov 11:03:41Members replaced",
                                 "events may be missing", "unknown"})
            QVERIFY2(parsed.text.contains(QLatin1String(part)), part);
        QCOMPARE(parsed.paths.count(u"mark"_s), 2);
    }

    void aReviewPutsTheWorstAreaFirstAndKeepsAcceptedFindingsApart() {
        Finding disk = finding(Area::Disks, Severity::Severe, u"The disk fills."_s);
        disk.evidence.forecast = {.past = {{kNow - kHour, 0.5}, {kNow, 0.8}},
                                  .expected = {{kNow, 0.8}, {kNow + 48 * kHour, 1}},
                                  .fullAtMs = kNow + 48 * kHour};
        disk.subjects = {u"old one"_s};
        disk.fix = {.sentence = u"Delete it."_s, .change = models::topics::DeleteTopic{u"old"_s}};
        Finding accepted = finding(Area::Access, Severity::Severe, u"A right is wide."_s);
        accepted.acceptedFor = u"It is <our> admin."_s;
        accepted.acceptedMs = kNow;
        const models::review::Review review{
            .takenMs = kNow,
            .findings = {accepted, disk, finding(Area::Availability, Severity::Minor, u"One replica."_s)},
            .checked = {u"some"_s},
            .gaps = {{u"acls"_s, u"ACLs"_s, u"this login may not read them"_s}}};
        const Parsed parsed =
            parse(reportOf(review, {.key = u"id"_s, .name = u"shop"_s, .commandOptions = {u"-c"_s, u"shop"_s}}));
        QCOMPARE(parsed.error, QString());
        qsizetype at = 0;
        for (const auto* part : {"The disk fills.", "No other finding is severe.", "this login may not read them",
                                 "Full on 23 Nov", "old one", "samsa ", "-c shop", "One replica.", "Accepted findings",
                                 "Accepted on 21 Nov 2026: It is <our> admin."}) {
            at = parsed.text.indexOf(QLatin1String(part), at);
            QVERIFY2(at >= 0, part);
        }
        QCOMPARE(parsed.paths.count(u"line forecast c1"_s), 1);
    }

    void theHeadlineCallsNothingFineThatWasNotChecked() {
        models::review::Review review{.gaps = {{u"acls"_s, u"ACLs"_s, u"there was no answer"_s}}};
        QCOMPARE(verdictOf(review).headline, u"Nothing could be checked."_s);
        review.checked = {u"single replicas"_s};
        QCOMPARE(verdictOf(review).headline, u"No risks were found in what could be checked."_s);
        review.gaps.clear();
        QCOMPARE(verdictOf(review).headline, u"No risks were found."_s);
    }
};

SAMSA_TEST(ReportTest)
#include "report_test.moc"
