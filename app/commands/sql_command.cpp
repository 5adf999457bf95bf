// `samsa sql`: rows on standard output, and what was read on standard error.
#include "app/commands/commands.h"
#include "app/commands/option_groups.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/progress_line.h"
#include "app/common/terminal.h"
#include "app/sql/row_printer.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/file_text.h"
#include "models/search/id_list.h"

#include <cstring>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;
using common::printToStderr;
using models::ErrorCode;
using models::Result;

constexpr qint64 kQueryBytesMax = 1 << 20;

Result<QString> queryOf(const Parsed& parsed) {
    const QString path = parsed.text("file");
    if (path.isEmpty() && parsed.text("query") != u"-")
        return parsed.text("query");
    const QByteArray bytes = TRY(common::readInput(u"--file"_s, path.isEmpty() ? u"-"_s : path, kQueryBytesMax));
    return models::decodeFile(bytes, path == u"-" ? QString() : path);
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
Result<std::optional<qint64>> printRows(models::sql::Query& query, const QStringList& columns, std::string_view format,
                                        bool isQuiet) {
    std::optional<common::ProgressLine> progress;
    if (!isQuiet)
        progress.emplace([&query] { return progressText(query.progress()); });
    auto hasRow = query.step();
    if (!hasRow)
        return std::unexpected(hasRow.error());
    if (platform::isTerminal(platform::kStandardOutput))
        progress.reset();
    sql::RowPrinter printer(format, columns, *hasRow ? query.maskedFields() : QString());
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

Syntax sqlSyntax() {
    Syntax syntax{.command = u"sql"_s,
                  .summary = u"Query topics with SQLite's SQL. A topic is a table with the columns partition, offset, "
                             "timestamp, key, value and headers, and one for each top-level field. latest('topic') has "
                             "the newest value of each key. The tables topics, partitions, groups and acls describe "
                             "the cluster."_s,
                  .examples = {{u"SELECT country, count(*) FROM orders GROUP BY 1"_s},
                               {u"SELECT * FROM orders WHERE key = :id"_s, u"--param"_s, u"id=A-1042"_s, u"--json"_s}},
                  .printsLines = true};
    syntax.add("QUERY", "The query, or - for standard input.");
    syntax.add("-f,--file PATH", "A file that holds the query.").excludes("query");
    syntax.add("--format table|json|csv", "The default is a table. JSON has one object per line.");
    syntax.add("--param NAME=VALUE...", "The value of a :parameter.");
    syntax.add("--ids FILE", "A file with one ID on each line, or - for standard input. The query names that list "
                             ":ids, as in WHERE key IN :ids.");
    addDecodingByTopic(syntax);
    addReading(syntax, false);
    return withCommonOptions(syntax, false);
}

Result<int> runSql(const Parsed& parsed) {
    if (!parsed.has("query") && !parsed.has("file"))
        return models::fail(ErrorCode::Invalid, {}, u"QUERY or --file is required; see 'samsa sql --help'"_s);
    const std::string format = parsed.has("format") ? parsed.string("format") : parsed.json() ? "json" : "table";
    if (parsed.json() && format != "json")
        return models::fail(ErrorCode::Invalid, {}, u"--json cannot be combined with another --format"_s);
    const bool isQuiet = parsed.has("quiet");
    const QString sql = TRY(queryOf(parsed));
    models::sql::Options options{.bytesMax = parsed.number("bytes-max"),
                                 .bytesPerSecond = parsed.number("rate"),
                                 .readsRemote = parsed.has("remote"),
                                 .showsOriginals = parsed.has("show-originals")};
    options.parameters = TRY(models::sql::parametersOf(parsed.texts("param")));
    if (parsed.has("ids") && options.parameters.contains(u"ids"_s))
        return models::fail(ErrorCode::Invalid, {}, u"give :ids with --ids or with --param, not with both"_s);
    if (parsed.has("ids"))
        options.parameters.insert(u"ids"_s,
                                  models::sql::listParameter(TRY(models::search::idsInArgument(parsed.text("ids")))));
    models::workbench::Workbench workbench(common::commandLineOptions());
    const auto cluster = TRY(common::openCluster(workbench, parsed.address()));
    auto context = cluster->context();
    options.valueChoices = TRY(common::choicesByTopic(context, parsed.texts("schema"), parsed.texts("decoder")));
    models::sql::Query query(context, options);
    const common::InterruptScope interrupts([&] {
        query.stop();
        cluster->cancel();
    });
    auto columns = query.prepare(sql);
    if (!columns && query.errorPosition() >= 0)
        columns.error().why += placeText(sql, query.errorPosition());
    const auto rows = columns ? printRows(query, *columns, format, isQuiet) : std::unexpected(columns.error());
    const auto report = query.report();
    for (const auto& note : report.notes)
        printToStderr(note);
    for (const auto& gap : report.gaps)
        printToStderr(u"the result is incomplete: "_s + gap);
    if (!rows)
        return std::unexpected(rows.error());
    if (*rows && !isQuiet)
        printToStderr(
            (u"%1 %2. "_s.arg(QString::number(**rows), **rows == 1 ? u"row"_s : u"rows"_s) + report.readText())
                .trimmed());
    return report.gaps.isEmpty() ? kOk : kIncomplete;
}

} // namespace app::commands
