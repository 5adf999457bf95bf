// A chart as a file: what it shows as a picture, and its numbers.
#include "models/base/csv.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/charts/chart_legend.h"
#include "ui/charts/chart_plot.h"
#include "ui/charts/chart_table.h"
#include "ui/charts/time_chart.h"
#include "ui/theme/style.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/picture_file.h"

#include <QDateTime>
#include <QImage>
#include <QPainter>
#include <QPixmap>
#include <QPointer>
#include <QRegularExpression>
#include <cmath>

namespace ui::charts {
namespace {

constexpr QSize kPlotSize(1120, 420); ///< at scale 1, whatever room the window gives the chart
constexpr double kScale = 2;
constexpr int kMargin = 20;
constexpr int kHeadHeight = 28;

/// "messages-per-second-2026-11-26-1403": what a name of a file may be everywhere.
QString fileNameOf(const QString& title, qint64 timeMs) {
    static const QRegularExpression others(QStringLiteral("[^a-z0-9]+"));
    QString name = title.toLower().replace(others, QStringLiteral("-")).left(60);
    while (name.endsWith(u'-'))
        name.chop(1);
    return name + (name.isEmpty() ? QString() : QStringLiteral("-")) +
           models::zone::at(timeMs).toString(QStringLiteral("yyyy-MM-dd-HHmm"));
}

} // namespace

QImage TimeChart::picture() {
    const theme::Theme& t = theme::of(this);
    // A chart of its own, as wide as a page: the one in the window may be a strip.
    TimeChart wide(m_title, m_unit, m_store, m_axis);
    wide.m_forPicture = true;
    wide.m_emptyText = m_emptyText;
    wide.m_colours = m_colours;
    wide.m_past->take(*m_past);
    wide.setAttribute(Qt::WA_DontShowOnScreen);
    wide.resize(kPlotSize);
    wide.m_plot->fit(kPlotSize);
    wide.m_lines = m_lines;
    wide.m_leftOut = m_leftOut;
    wide.m_marks = m_marks;
    wide.m_isReadingPast = m_isReadingPast;
    wide.m_showsTraces = m_showsTraces;
    wide.refresh();
    wide.m_legend->resize(kPlotSize.width(), 0); // Its rows depend on its width.
    wide.m_legend->resize(kPlotSize.width(), wide.m_legend->sizeHint().height());
    const QPixmap plot = wide.m_plot->picture(kScale);

    const int legendTop = kMargin + kHeadHeight + kPlotSize.height() + theme::kGap;
    QImage image(QSize(kPlotSize.width() + 2 * kMargin, legendTop + wide.m_legend->height() + kMargin) * kScale,
                 QImage::Format_RGB32);
    image.fill(t.panel);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.drawPixmap(QPointF(kMargin, kMargin + kHeadHeight) * kScale, plot);
    painter.scale(kScale, kScale);
    painter.setFont(t.font(theme::Face::Medium));
    painter.setPen(t.ink);
    const QRect head(kMargin, kMargin, kPlotSize.width(), kHeadHeight - 8);
    painter.drawText(head, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, m_title);
    const int titleWidth = painter.fontMetrics().horizontalAdvance(m_title);
    painter.setFont(t.font(theme::Face::Small));
    painter.setPen(t.ink2);
    const QString when = tr("%1 to %2")
                             .arg(models::format::day(models::zone::at(m_axis->fromMs()).date(), true) + u' ' +
                                      models::format::clock(m_axis->fromMs(), false),
                                  momentLabel(m_axis->toMs(), m_axis->fromMs()));
    painter.drawText(head.adjusted(titleWidth + 14, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, when);
    wide.m_legend->render(&painter, QPoint(kMargin, legendTop), {}, QWidget::DrawChildren);
    painter.end();
    image.setDotsPerMeterX(static_cast<int>(3780 * kScale)); // not before: fonts are in points
    image.setDotsPerMeterY(static_cast<int>(3780 * kScale));
    return image;
}

QString TimeChart::csv() const {
    QStringList titles{QStringLiteral("time")};
    for (const auto& line : m_lines)
        titles.append(line.name);
    const auto all = rows();
    const bool showsOrigins = hasReconstructed(all);
    for (const auto& line : showsOrigins ? m_lines : QList<ChartLine>())
        titles.append(line.name + QStringLiteral(" source"));
    QString text = models::spreadsheetTitles(titles) + u'\n';
    for (auto row = all.crbegin(); row != all.crend(); ++row) { // a file begins with the oldest
        const QDateTime time = models::zone::at(row->timeMs);
        QList<models::SpreadsheetCell> cells{{time.toOffsetFromUtc(time.offsetFromUtc()).toString(Qt::ISODateWithMs)}};
        for (const double value : row->values)
            cells.append({std::isnan(value) ? QString() : QString::number(value, 'g', 12),
                          models::SpreadsheetCell::Kind::Number});
        for (const Origin origin : showsOrigins ? row->origins : QList<Origin>())
            cells.append({nameOf(origin)});
        text += models::spreadsheetLine(cells) + u'\n';
    }
    return text;
}

QString TimeChart::saveTo(const QString& path, Format format) {
    const auto written =
        format == Format::Png ? widgets::writePicture(path, picture()) : models::writeFile(path, csv().toUtf8());
    if (written)
        return {};
    return tr("Could not write %1: %2. Choose another folder.").arg(path, written.error().why);
}

void TimeChart::saveAs(Format format) {
    const bool png = format == Format::Png;
    // Chosen at a moment: the file has what was seen then, however long the dialog stands.
    const QString name = fileNameOf(m_title, m_axis->toMs()) + (png ? QStringLiteral(".png") : QStringLiteral(".csv"));
    const bool live = m_axis->isLive();
    m_axis->setLive(false);
    const QPointer<TimeChart> self(this);
    const auto where =
        widgets::promptForExportFile(this, png ? tr("Save chart as image") : tr("Save chart as CSV"), name,
                                     {png ? widgets::FileKind{tr("Image"), QStringLiteral("png")}
                                          : widgets::FileKind{tr("CSV"), QStringLiteral("csv")}});
    if (!self)
        return; // its page was closed meanwhile
    if (where) {
        const QString problem = saveTo(where->first, format);
        problem.isEmpty() ? emit saved(where->first) : emit failed(problem);
    }
    if (live)
        m_axis->setLive(true);
}

} // namespace ui::charts
