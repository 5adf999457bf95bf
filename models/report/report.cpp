#include "models/report/report.h"

#include "models/base/time_zone.h"
#include "models/report/markup.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTimeZone>

namespace models::report {

using namespace Qt::StringLiterals;

namespace {

struct ReportText {
    Q_DECLARE_TR_FUNCTIONS(Report)
};

constexpr QStringView kPolicy = u"default-src 'none'; style-src 'unsafe-inline'";

/// The colors are those of the window's themes.
constexpr QStringView kStyleSheet = uR"(
:root { color-scheme: light dark; --page: #fff; --ink: #1d1b18; --quiet: #5d5850; --line: #e3e0da; --sunken: #f6f5f2;
  --warn: #8a5d00; --c0: #0c7a62; --c1: #d1701c; --c2: #3f6fd1; --c3: #a8438f; }
@media screen and (prefers-color-scheme: dark) {
  :root { --page: #1e1d1a; --ink: #ece9e2; --quiet: #a9a398; --line: #3a3833; --sunken: #171614;
    --warn: #e0b04a; --c0: #43c5a0; --c1: #f29b4b; --c2: #7fa8ff; --c3: #e07cc6; }
}
body { max-width: 800px; margin: 40px auto; padding: 0 20px; background: var(--page); color: var(--ink);
  font: 15px/1.5 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { margin: 0; font-size: 24px; }
h2 { margin: 40px 0 12px; padding-bottom: 4px; border-bottom: 1px solid var(--line); font-size: 18px; }
h3 { margin: 28px 0 4px; font-size: 15px; }
h2, h3 { break-after: avoid; }
h3 .label { margin-right: 12px; color: var(--quiet); font-weight: 400; }
h3 .warning { margin-right: 12px; color: var(--warn); }
p { margin: 6px 0; }
.headline { margin-top: 24px; font-size: 18px; font-weight: 600; }
.note { color: var(--quiet); font-size: 13px; }
pre { padding: 8px 12px; border-radius: 6px; background: var(--sunken); font-size: 13px; white-space: pre-wrap; }
table { width: 100%; margin: 12px 0; border-collapse: collapse; font-size: 14px; }
th, td { padding: 4px 16px 4px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { color: var(--quiet); font-size: 13px; font-weight: 400; }
td:not(.number) { min-width: 9em; overflow-wrap: anywhere; }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
figure { margin: 16px 0; break-inside: avoid; }
figcaption span { margin-left: 16px; font-size: 13px; }
svg { width: 100%; }
svg text { fill: var(--quiet); font-size: 12px; }
.grid { stroke: var(--line); }
.mark { stroke: var(--quiet); stroke-dasharray: 3 3; }
.line { fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linejoin: round; }
.forecast { stroke-dasharray: 5 4; }
.area { fill: currentColor; opacity: 0.1; }
.c0 { color: var(--c0); } .c1 { color: var(--c1); } .c2 { color: var(--c2); } .c3 { color: var(--c3); }
)";

/// "Europe/Berlin (UTC+01:00)", or "UTC".
QString zoneText(qint64 timeMs) {
    const QString name = zone::id().isEmpty() ? QString::fromUtf8(QTimeZone::systemTimeZoneId()) : zone::id();
    const int seconds = zone::at(timeMs).offsetFromUtc();
    const QString clock = QTime(0, 0).addSecs(std::abs(seconds)).toString(u"HH:mm");
    const QString offset = seconds == 0 ? u"UTC"_s : (seconds < 0 ? u"UTC-"_s : u"UTC+"_s) + clock;
    return name.isEmpty() || name.endsWith(offset) ? offset : u"%1 (%2)"_s.arg(name, offset);
}

QString rowOf(QStringView cellName, const QList<Column>& columns, const QStringList& texts) {
    QString cells;
    for (qsizetype i = 0; i < columns.size(); ++i)
        if (columns[i].shownAtFirst)
            cells += textElement(cellName, texts.value(i),
                                 columns[i].numeric ? Attributes{{u"class", u"number"_s}} : Attributes());
    return element(u"tr", cells) + u'\n';
}

bool hasValue(const Line& line) {
    return std::ranges::any_of(line.points, [](const auto& point) { return !std::isnan(point.value); });
}

QString legendOf(const Chart& chart) {
    if (chart.lines.size() == 1)
        return {};
    QString markup;
    for (const Line& line : chart.lines) {
        const QString name = hasValue(line) ? line.name : ReportText::tr("%1 (unknown)").arg(line.name);
        const QString sample = line.isForecast ? u"╌ "_s : u"━ "_s;
        markup += u' ' + textElement(u"span", sample + name, {{u"class", u"c%1"_s.arg(line.colour)}});
    }
    return markup;
}

} // namespace

Report::Report(const QString& title, const QString& cluster, qint64 takenMs)
    : m_title(ReportText::tr("%1 (%2)").arg(title, cluster)) {
    addText(u"h1", title);
    addNote(ReportText::tr("Samsa read the cluster %1 on %2. All times are in %3.")
                .arg(cluster, momentText(takenMs), zoneText(takenMs)));
}

void Report::addBlock(const QString& markup) {
    m_body += markup + u'\n';
}

void Report::addText(QStringView name, const QString& text, const QString& classes) {
    if (!text.isEmpty())
        addBlock(textElement(name, text, classes.isEmpty() ? Attributes() : Attributes{{u"class", classes}}));
}

void Report::addHeadline(const QString& text) {
    addText(u"p", text, u"headline"_s);
}

void Report::addHeading(const QString& text) {
    addText(u"h2", text);
}

void Report::addItem(const QString& label, const QString& text, bool isWarning) {
    const QString labelMarkup = textElement(u"span", label, {{u"class", isWarning ? u"warning"_s : u"label"_s}});
    addBlock(element(u"h3", labelMarkup + u' ' + textElement(u"span", text)));
}

void Report::addParagraph(const QString& text) {
    addText(u"p", text);
}

void Report::addNote(const QString& text) {
    addText(u"p", text, u"note"_s);
}

void Report::addCommand(const QString& line) {
    addText(u"pre", line);
}

void Report::addList(const QStringList& items) {
    QString markup;
    for (const QString& item : items)
        markup += textElement(u"li", item) + u'\n';
    if (!items.isEmpty())
        addBlock(element(u"ul", markup));
}

void Report::addTable(const PlainTable& table) {
    if (table.rows.isEmpty())
        return;
    QStringList titles;
    for (const Column& column : table.columns)
        titles.append(column.title);
    QString rows;
    for (const PlainRow& row : table.rows) {
        QStringList texts;
        for (const PlainCell& cell : row.cells)
            texts.append(cell.text);
        rows += rowOf(u"td", table.columns, texts);
    }
    addBlock(element(u"table", element(u"thead", rowOf(u"th", table.columns, titles)) + element(u"tbody", rows)));
}

void Report::addChart(const Chart& chart) {
    if (std::ranges::any_of(chart.lines, hasValue))
        addBlock(element(u"figure",
                         element(u"figcaption", textElement(u"b", chart.title) + legendOf(chart)) + svgOf(chart)));
    else
        addParagraph(ReportText::tr("%1: no values are known for this period.").arg(chart.title));
    addNote(chart.doubts.join(u' '));
}

QString Report::html() const {
    const QStringList head{u"<meta charset=\"utf-8\"/>"_s,
                           u"<meta http-equiv=\"Content-Security-Policy\" content=\"%1\"/>"_s.arg(kPolicy),
                           u"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>"_s,
                           textElement(u"title", m_title), element(u"style", kStyleSheet.toString())};
    const QString page = element(u"head", head.join(u'\n')) + u'\n' + element(u"body", m_body);
    const QString language = ReportText::tr("en", "The code of this translation's language, such as de or zh-CN");
    return u"<!DOCTYPE html>\n"_s + element(u"html", page, {{u"lang", language}}) + u'\n';
}

QString momentText(qint64 timeMs) {
    return format::day(zone::at(timeMs).date(), true) + u' ' + format::clock(timeMs, false);
}

QString fileNameOf(const QStringList& parts, qint64 takenMs) {
    constexpr qsizetype kLengthMax = 100;
    static const QRegularExpression others(u"[^a-z0-9]+"_s);
    const QString name = parts.join(u'-').toLower().left(kLengthMax) + zone::at(takenMs).toString(u"-yyyy-MM-dd-HHmm");
    return QString(name).replace(others, u"-"_s) + u".html"_s;
}

} // namespace models::report
