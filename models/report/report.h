#pragma once
// Builds one self-contained HTML file from top to bottom. All arguments are plain text, and an empty text or table adds
// nothing. Times are those of the zone in base/time_zone.h, which the report names. Any thread.
//
//     Report report(tr("Review"), u"shop"_s, nowMs);
//     report.addHeadline(tr("No risks were found."));
//     writeFile(path, report.html().toUtf8());

#include "models/base/plain_table.h"
#include "models/report/chart.h"

namespace models::report {

class Report {
public:
    /// `takenMs` is when the facts were true.
    Report(const QString& title, const QString& cluster, qint64 takenMs);

    void addHeadline(const QString& text);
    void addHeading(const QString& text);
    /// Begins one of several items under a heading. `label` stands before it, such as its severity.
    void addItem(const QString& label, const QString& text, bool isWarning = false);
    void addParagraph(const QString& text);
    /// A paragraph that matters less, such as a doubt.
    void addNote(const QString& text);
    void addCommand(const QString& line);
    void addList(const QStringList& items);
    /// It leaves out the columns that are not shown at first.
    void addTable(const PlainTable& table);
    /// A chart without any value becomes a sentence that says so.
    void addChart(const Chart& chart);

    [[nodiscard]] QString html() const;

private:
    void addBlock(const QString& markup);
    void addText(QStringView name, const QString& text, const QString& classes = {});

    QString m_title;
    QString m_body;
};

/// "21 Nov 2026 14:03:41"
QString momentText(qint64 timeMs);
/// "review-shop-2026-11-21-1403.html". Every system allows this name, whatever the parts contain.
QString fileNameOf(const QStringList& parts, qint64 takenMs);

} // namespace models::report
