#include "app/sql/sql_command.h"

#include "app/common/decoding_options.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/progress_line.h"
#include "app/common/terminal.h"
#include "app/sql/row_printer.h"
#include "embedded-broker/platform/terminal.h"
#include "models/operations/operation.h"

#include <cstring>

namespace app::sql {
namespace {

using namespace Qt::StringLiterals;
using common::printToStderr;
using models::ErrorCode;
using models::Result;

constexpr qint64 kQueryBytesMax = 1 << 20;

Result<QString> queryOf(const Request& request) {
    if (request.file.isEmpty() && request.query != u"-")
        return request.query;
    models::operations::Arguments file;
    file.addBytes({},
                  TRY(common::readInput(u"--file"_s, request.file.isEmpty() ? u"-"_s : request.file, kQueryBytesMax)));
    return file.fileText({});
}

/// Two more lines for an error: the query around the position, and a caret under it.
QString placeText(const QString& sql, qsizetype position) {
    constexpr qsizetype kContext = 60;
    const qsizetype begin = std::max(sql.first(position).lastIndexOf(u'\n') + 1, position - kContext);
    return u"\n  "_s + sql.mid(begin, 2 * kContext).section(u'\n', 0, 0).replace(u'\t', u' ').remove(u'\r') + u'\n' +
           QString(position - begin + 2, u' ') + u'^';
}

QString progressText(const models::sql::Progress& progress) {
    return u"%1 messages read, %2 left, %3"_s.arg(QString::number(progress.messages),
                                                  QString::number(progress.offsets - progress.offsetsDone),
                                                  models::format::bytes(progress.bytes));
}

/// Returns the number of rows, or nothing if the reader of the output has seen enough.
Result<std::optional<qint64>> printRows(models::sql::Query& query, const QStringList& columns, const Request& request) {
    std::optional<common::ProgressLine> progress;
    if (!request.quiet)
        progress.emplace([&query] { return progressText(query.progress()); });
    auto hasRow = query.step();
    if (!hasRow)
        return std::unexpected(hasRow.error());
    if (platform::isTerminal(platform::kStandardOutput))
        progress.reset();
    RowPrinter printer(request.format, columns, *hasRow ? query.maskedFields() : QString());
    qint64 rows = 0;
    int refusal = 0;
    for (; hasRow == true && (refusal = printer.add(query)) == 0; hasRow = query.step())
        ++rows;
    refusal = refusal != 0 ? refusal : printer.finish();
    if (refusal == EPIPE)
        return std::nullopt;
    if (refusal != 0)
        return models::fail(ErrorCode::Storage, u"cannot write to standard output"_s,
                            QString::fromLocal8Bit(std::strerror(refusal)));
    if (!hasRow)
        return models::fail(hasRow.error().code, u"the result is incomplete"_s, hasRow.error().toString());
    return rows;
}

} // namespace

Result<int> run(const Request& request) {
    const QString sql = TRY(queryOf(request));
    auto options = request.options;
    options.parameters = TRY(models::sql::parametersOf(request.parameters));
    models::workbench::Workbench workbench(common::commandLineOptions());
    const auto cluster = TRY(common::openCluster(workbench, request.cluster));
    auto context = cluster->context();
    options.valueChoices = TRY(common::choicesByTopic(context, request.schemas, request.programs));
    models::sql::Query query(context, options);
    const common::InterruptScope interrupts([&] {
        query.stop();
        cluster->cancel();
    });
    auto columns = query.prepare(sql);
    if (!columns && query.errorPosition() >= 0)
        columns.error().why += placeText(sql, query.errorPosition());
    const auto rows = columns ? printRows(query, *columns, request) : std::unexpected(columns.error());
    const auto report = query.report();
    for (const auto& note : report.notes)
        printToStderr(note);
    for (const auto& gap : report.gaps)
        printToStderr(u"the result is incomplete: "_s + gap);
    if (!rows)
        return std::unexpected(rows.error());
    if (*rows && !request.quiet)
        printToStderr(
            (u"%1 %2. "_s.arg(QString::number(**rows), **rows == 1 ? u"row"_s : u"rows"_s) + report.readText())
                .trimmed());
    return report.gaps.isEmpty() ? kOk : kIncomplete;
}

} // namespace app::sql
