// `samsa produce`: sends the lines of standard input as they come.
#include "app/commands/change_command.h"
#include "app/commands/commands.h"
#include "app/commands/option_groups.h"
#include "app/commands/printing.h"
#include "app/common/apply_plan.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/descriptor.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/file_text.h"
#include "models/base/file_writer.h"
#include "models/changes/outcome_text.h"
#include "models/compose/draft_options.h"
#include "models/compose/header_text.h"
#include "models/compose/line_source.h"
#include "models/operations/shell_text.h"

#include <QDir>
#include <QRandomGenerator>
#include <QRegularExpression>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;
using models::compose::LineFeed;
using models::replay::NumberRanges;
using models::replay::Remainder;

constexpr qsizetype kLineRangesShown = 20;
constexpr int kChecksumDigits = 8, kChecksumBase = 16;

void printProduceWarning(const QString& warning) {
    common::printToStderr(Text::tr("warning: %1").arg(warning));
}

/// Reads the value of --only-lines: a list that may end with @CHECKSUM, or @FILE with such a list.
models::Result<void> readWantedLines(QString list, LineFeed::Options& options) {
    if (list.startsWith(u'@')) {
        QFile file(list.sliced(1));
        if (!file.open(QIODevice::ReadOnly))
            return models::fail(models::ErrorCode::Invalid, file.fileName(), file.errorString());
        list = TRY(models::decodeFile(file.readAll(), file.fileName()));
    }
    static const QRegularExpression ending(uR"(@([0-9a-f]{8})\s*$)"_s);
    if (const auto match = ending.match(list); match.hasMatch()) {
        options.checksum = match.captured(1).toUInt(nullptr, kChecksumBase);
        list.truncate(match.capturedStart());
    }
    options.wanted = TRY(NumberRanges::parse(list));
    return {};
}

/// The list with the checksum of the lines that it passes over, if there are any and they are known.
QString checkedList(const LineFeed& lines, const NumberRanges& wanted) {
    const auto checksum = wanted.lastStart() > 1 ? lines.checksumFor(wanted) : std::nullopt;
    return checksum ? wanted.text() + u"@%1"_s.arg(*checksum, kChecksumDigits, kChecksumBase, QChar(u'0'))
                    : wanted.text();
}

/// The value of --only-lines that sends the rest. A long list is written to a file.
QString remainderArgument(const LineFeed& lines) {
    const Remainder& left = lines.remainder();
    QString list = checkedList(lines, lines.linesToContinue());
    if (std::max(left.notSent.rangeCount(), left.unknown.rangeCount()) <= kLineRangesShown)
        return list;
    const QByteArray text = u"# These lines did not arrive: %1\n# These lines may have arrived: %2\n%3\n"_s
                                .arg(left.notSent.text(), left.unknown.text(), list)
                                .toUtf8();
    const QString path =
        QDir::temp().filePath(u"samsa-lines-%1.txt"_s.arg(QRandomGenerator::system()->generate64(), 0, 36));
    return models::writeFile(path, text) ? QString(u'@' + path) : list;
}

/// Says which lines are missing, and how to send them.
void printRemainder(const LineFeed& lines) {
    const Remainder& left = lines.remainder();
    const NumberRanges all = left.all();
    if (all.isEmpty())
        return;
    if (!left.notSent.isEmpty())
        common::printToStderr(Text::tr("lines that did not arrive: %1").arg(left.notSent.text(kLineRangesShown)));
    if (!left.unknown.isEmpty())
        common::printToStderr(
            Text::tr("lines that may or may not have arrived: %1").arg(left.unknown.text(kLineRangesShown)));
    const QString option = models::operations::shellLine({u"--only-lines"_s, remainderArgument(lines)});
    const bool wantedAll = lines.options().checksum || lines.options().wanted.text() == NumberRanges::from(1).text();
    common::printToStderr((wantedAll
                               ? Text::tr("all other lines arrived; to continue, give the same input again with %1")
                               : Text::tr("to continue, give the same input again with %1"))
                              .arg(option));
    if (!left.unknown.isEmpty())
        common::printToStderr(Text::tr("that also sends the lines that may have arrived, so they may be stored twice"));
    if (left.hasHoles)
        common::printToStderr(
            Text::tr("the missing lines then come after later lines with the same key; if the order matters more "
                     "than duplicates, use --only-lines %1")
                .arg(checkedList(lines, NumberRanges::from(all.first()))));
}

/// An open range, such as 40-, may begin right after the last line. Other missing lines suggest a different input.
void warnOfLinesBeyondInput(const LineFeed& lines) {
    const qint64 count = lines.confirmedLines();
    const NumberRanges beyond = lines.options().wanted.startingAt(count + 1);
    if (!beyond.isEmpty() && beyond.text() != NumberRanges::from(count + 1).text())
        printProduceWarning(Text::tr("the input ends after line %1, but --only-lines also names %2; check that it is "
                                     "the same input")
                                .arg(QString::number(count), beyond.text(kLineRangesShown)));
}

/// Reads the options about keys and nulls, in our spelling or as the --property of Kafka's console producer.
models::Result<LineFeed::Options> lineOptionsOf(const Parsed& parsed, QStringList& warnings) {
    const auto invalid = [](const QString& why) { return models::fail(models::ErrorCode::Invalid, {}, why); };
    QMap<QString, QString> given;
    for (const auto& property : parsed.texts("property")) {
        const QString name = property.section(u'=', 0, 0);
        if (!property.contains(u'=') ||
            !QStringList{u"parse.key"_s, u"key.separator"_s, u"null.marker"_s}.contains(name))
            return invalid(Text::tr("--property takes parse.key=true, key.separator=TEXT and null.marker=TEXT"));
        given[name] = property.section(u'=', 1);
    }
    const bool parsesKey = given.value(u"parse.key"_s).toLower() == u"true";
    if (given.contains(u"key.separator"_s) && !parsesKey)
        return invalid(Text::tr("key.separator needs --property parse.key=true"));
    LineFeed::Options options{.headers = TRY(models::compose::headersOf(parsed.own, warnings)),
                              .takesAnyText = parsed.has("format"),
                              .listener = printProduceWarning};
    if (parsed.has("only-lines"))
        TRY(readWantedLines(parsed.text("only-lines"), options));
    if (parsesKey || parsed.has("key-separator")) {
        options.keySeparator = parsed.has("key-separator") ? parsed.own.bytes(u"key-separator"_s)
                                                           : given.value(u"key.separator"_s, u"\t"_s).toUtf8();
        if (options.keySeparator.isEmpty() || parsed.has("key"))
            return invalid(Text::tr("give either --key or a key separator that is not empty"));
        options.words << u"--key-separator"_s << QString::fromUtf8(options.keySeparator);
        options.keySeparator.replace("\\t", "\t");
    } else if (parsed.has("key")) {
        options.key = parsed.own.bytes(u"key"_s);
        options.words << u"--key"_s << u"<key>"_s;
    }
    if (parsed.has("tombstones")) {
        options.nullMarkers.append(QByteArray());
        options.words << u"--tombstones"_s;
    }
    if (parsed.has("null-marker") || given.contains(u"null.marker"_s)) {
        const QString marker = given.value(u"null.marker"_s, parsed.text("null-marker"));
        options.nullMarkers.append(marker.toUtf8());
        options.words << u"--null-marker"_s << marker;
    }
    for (const auto& header : std::as_const(options.headers))
        options.words << u"--header"_s << QString::fromUtf8(header.name + "=<value>");
    for (const auto& name : parsed.own.names())
        if (!QStringList{u"topic"_s, u"key"_s, u"key-separator"_s, u"tombstones"_s, u"null-marker"_s, u"header"_s,
                         u"property"_s}
                 .contains(name))
            options.words << u"--%1=%2"_s.arg(name, parsed.own.text(name));
    return options;
}

/// The lines of standard input, and the change that sends them.
struct Producing {
    std::shared_ptr<LineFeed> lines;
    models::replay::SendMessages change;
};

models::Result<Producing> producingOf(const Parsed& parsed, const models::operations::ClusterInfo& cluster,
                                      LineFeed::Options options, const QStringList& warnings) {
    using namespace models::compose;
    Draft draft{.topic = parsed.text("topic")};
    const auto order = TRY(readDraftOptions(models::replay::Command::Produce, parsed.own, draft));
    const auto profile = TRY(models::sending::profileTopic(cluster.config, draft.topic));
    if (options.key || !options.keySeparator.isEmpty())
        draft.key.format = PartFormat::Text;
    for (const bool ofKey : {false, true})
        TRY(readFormat(parsed.own, profile, ofKey, true, draft.part(ofKey)));
    TRY(chooseEventTypes(cluster.config, profile, false, draft));
    const auto destination = loadDestination(cluster.config, draft, profile);
    const auto read = [](char* into, std::size_t size) {
        const std::int64_t count = platform::read(platform::kStandardInput, into, size);
        if (count == 0)
            common::handleInterrupts();
        return count;
    };
    const auto lines = std::make_shared<LineFeed>(std::move(options), read, draft, *destination);
    return Producing{lines, sendLines(lines, draft, destination, order, warnings)};
}

} // namespace

Syntax produceSyntax() {
    Syntax syntax{.command = u"produce"_s,
                  .summary =
                      Text::tr("Send each line of standard input as a message, as soon as it comes. Values and "
                               "keys are encoded with the topic's schemas, if it has any. Empty lines are left "
                               "out, and a line may end with CRLF. It asks only on a terminal, and only after "
                               "warnings. It stops when a line cannot be sent, and says which lines are missing. "
                               "For a table, or for the output of samsa consume --json, use samsa import."),
                  .examples = {{u"orders"_s}, {u"prices"_s, u"-K"_s, u":"_s, u"-Z"_s, u"-H"_s, u"source=web"_s}}};
    addTopic(syntax, "The topic.");
    syntax.add("-K,--key-separator TEXT", "Each line is a key, this text, and a value. Write a tab as \\t.");
    syntax.add("-k,--key TEXT", "The key of all messages. Without a key or a separator, the key is null.");
    syntax.add("-Z,--tombstones", "Send empty keys and values as null. With --key, an empty line is a tombstone.")
        .alias("--tombstone");
    syntax.add("--null-marker TEXT", "Send keys and values with this text as null.");
    syntax.add("-H,--header NAME=VALUE...", "A header for all messages.");
    syntax.add("-p,--partition NUMBER", "The partition. Without it, the key decides.");
    syntax.add("--property NAME=VALUE...", "parse.key, key.separator or null.marker, as for Kafka's console producer.")
        .alias("--reader-property");
    for (const auto& parameter : models::compose::formatParameters())
        syntax.addParameter(parameter);
    addSending(syntax, models::replay::Command::Produce);
    syntax.add("--only-lines LIST", "Send only these lines, such as 5-9,12,40-, to continue after a failure. A "
                                    "checksum at its end makes sure that the input is the same. @FILE reads the list "
                                    "from a file.");
    return withCommonOptions(syntax, true);
}

models::Result<int> runProduce(const Parsed& parsed) {
    QStringList warnings;
    auto options = TRY(lineOptionsOf(parsed, warnings));
    models::workbench::Workbench workbench(common::commandLineOptions());
    const auto cluster = TRY(common::openCluster(workbench, parsed.address()));
    const auto pipeline = TRY(cluster->pipeline());
    const auto [lines, change] = TRY(producingOf(parsed, cluster->info(), std::move(options), warnings));
    auto& control = change.progress->control;
    auto plan = TRY(pipeline.plan(change));
    if (parsed.builtIn.flag(u"plan"_s))
        return confirmAndApply(*cluster, pipeline, plan, parsed);
    const QStringList unlock = parsed.builtIn.texts(u"unlock"_s);
    for (const auto& detail : parsed.builtIn.flag(u"details"_s) ? plan.details : QStringList())
        common::printToStderr(detail);
    for (const auto& warning : std::as_const(plan.warnings))
        printProduceWarning(warning);
    TRY(confirmSending(*cluster, pipeline, plan, parsed));
    if (platform::isTerminal(platform::kStandardInput))
        common::printToStderr(
            Text::tr("each line is sent to %1 on %2; end with Ctrl+D").arg(plan.target, cluster->info().name));

    const auto applied = [&] {
        const common::InterruptScope interrupts([&control] { control.stop(); });
        return common::unlockAndApply(*cluster, plan, unlock);
    }();
    for (const auto& note : std::as_const(lines->notes))
        common::printToStderr(note);
    if (control.stopping())
        common::printToStderr(Text::tr("interrupted after line %1").arg(lines->confirmedLines()));
    const qint64 acknowledged = control.progress().tally.sent;
    const bool isComplete = applied && lines->hasEnded() && !control.stopping();
    if (isComplete)
        warnOfLinesBeyondInput(*lines);
    const Remainder& left = lines->remainder();
    QJsonObject document{{u"acknowledged"_s, acknowledged},
                         {u"uncertain"_s, lines->uncertain()},
                         {u"lines"_s, lines->confirmedLines()},
                         {u"notSentLines"_s, left.notSent.text()},
                         {u"unknownLines"_s, left.unknown.text()},
                         {u"complete"_s, isComplete},
                         {u"auditId"_s, applied ? QJsonValue(applied->auditRow) : QJsonValue()}};
    if (!applied) {
        const int code = printError(applied.error(), parsed.json(), document);
        if (acknowledged > 0 || !left.unknown.isEmpty())
            printRemainder(*lines);
        return control.stopping() ? kInterrupted : code;
    }
    if (acknowledged > 0)
        printRemainder(*lines);
    return printOutput(parsed.json() ? jsonText(document) : models::changes::outcomeText(plan, *applied) + u'\n',
                       isComplete ? kOk : kInterrupted);
}

} // namespace app::commands
