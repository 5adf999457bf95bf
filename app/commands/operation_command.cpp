#include "app/commands/operation_command.h"

#include "app/commands/change_command.h"
#include "app/commands/command_table.h"
#include "app/commands/inputs.h"
#include "app/commands/option_groups.h"
#include "app/commands/printing.h"
#include "app/commands/review_text.h"
#include "app/commands/table_text.h"
#include "app/common/current_cluster.h"
#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/file_writer.h"
#include "models/serdes/decode.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/local_settings.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QRegularExpression>

namespace app::commands {
namespace {

/// A script that asks for what is already the case has succeeded.
int printNothingToDo(const models::Error& reason, bool json) {
    QJsonObject document = unappliedJson();
    document.insert(QStringLiteral("nothingToDo"), reason.why);
    return printOutput(json ? jsonText(document)
                            : models::serdes::safeText(Text::tr("Nothing to change: %1.").arg(reason.why)) + u'\n');
}

/// NAME means a local cluster, even if a saved connection has the same name. Snapshots and files also work while the
/// cluster is stopped.
models::workbench::ClusterAddress localAddress(const QString& given) {
    const QString name = given.isEmpty() ? QStringLiteral("local") : given;
    const auto cluster = models::localcluster::findCluster(name);
    return {.name = cluster ? models::workbench::localKey(name) : name, .onlyIdentity = !cluster || !cluster->up};
}

/// These lists lack rows when a server does not answer. What a login may not see is no failure: for that login, the
/// list is right.
bool lacksRows(const models::operations::Operation& operation, const models::operations::Answer& answer) {
    static const QStringList lists =
        QStringLiteral("group list,transaction list,partition list,broker disks,connector list").split(u',');
    static const QRegularExpression byRights(QStringLiteral("this login|authoriz"),
                                             QRegularExpression::CaseInsensitiveOption);
    return lists.contains(operation.id) && std::ranges::any_of(answer.sections, [](const auto& section) {
               return !section.certainty.isUpperBound() && !section.certainty.reason.contains(byRights);
           });
}

models::Result<int> runParsed(const models::operations::Operation& operation, const Parsed& parsed) {
    const Syntax syntax = syntaxOf(operation);
    Arguments arguments = TRY(check(operation, TRY(withInputs(syntax, parsed))));
    if (operation.id == kProfileOperation) {
        Parsed decoding;
        decoding.own = parsed.builtIn;
        decoding.own.add(QStringLiteral("topic"), parsed.text("topic"));
        const auto [key, value] = TRY(common::choicesOf(decodingOf(decoding)));
        arguments.addBytes(QStringLiteral("@key"), QJsonDocument(key.toJson()).toJson());
        arguments.addBytes(QStringLiteral("@value"), QJsonDocument(value.toJson()).toJson());
    }
    const QString output = parsed.builtIn.text(QStringLiteral("output"));
    if (parsed.builtIn.text(QStringLiteral("out")) == u"-")
        return models::fail(models::ErrorCode::Invalid, {}, Text::tr("give the name of a file instead of -"));
    for (const auto& name : arguments.names()) // A name with @ holds the path of an input.
        for (const auto& written : {output, parsed.builtIn.text(QStringLiteral("out"))})
            if (name.startsWith(u'@') && QFileInfo::exists(written) &&
                QFileInfo(written) == QFileInfo(arguments.text(name)))
                return models::fail(models::ErrorCode::Invalid, written,
                                    Text::tr("the command reads this file, so it cannot write it"));
    models::workbench::Workbench workbench(common::commandLineOptions());
    auto address = parsed.address();
    address.onlyIdentity = !operation.needs.cluster() || operation.needs.onlySavedSettings();
    if (operation.id == u"connection test" && !arguments.has(QStringLiteral("name")))
        address.onlyIdentity = false; // It tests the cluster of the options, with its login.
    address.onlyServices = operation.needs.service && !operation.needs.kafka;
    if (operation.needs.service) {
        address.connect = arguments.text(QStringLiteral("connect"));
        // An empty value is usually a shell variable that was not set, and must not come to mean another cluster.
        if (arguments.has(QStringLiteral("connect")) && address.connect.isEmpty())
            return models::fail(models::ErrorCode::Invalid, {}, Text::tr("--connect needs a value"));
        if (address.isEmpty() && operation.noun() == u"connector" && common::currentCluster().name.isEmpty())
            return models::fail(models::ErrorCode::Invalid, {},
                                Text::tr("specify a connection with -c NAME, or a worker with --connect URL"));
    }
    if (syntax.startsWithCluster)
        address = localAddress(address.name);
    const auto opened = common::openCluster(workbench, address, !operation.needs.cluster());
    if (!opened && syntax.startsWithCluster && opened.error().code == models::ErrorCode::NotFound)
        return models::fail(models::ErrorCode::Refused, address.name,
                            Text::tr("there is no such cluster; 'samsa cluster list' shows the local ones"));
    const auto cluster = TRY(opened);
    if (operation.change) {
        const auto pipeline = TRY(cluster->pipeline());
        auto context = cluster->context();
        const auto change = operation.change(arguments, context);
        const auto plan = change ? pipeline.plan(*change) : std::unexpected(change.error());
        const bool mayExist = parsed.builtIn.flag(QStringLiteral("if-not-exists"));
        if (!plan && (plan.error().code == models::ErrorCode::NothingToDo ||
                      (mayExist && plan.error().code == models::ErrorCode::AlreadyExists)))
            return printNothingToDo(plan.error(), parsed.json());
        return confirmAndApply(*cluster, pipeline, TRY(plan), parsed);
    }
    // The profile knows a cluster by its saved connection, which only lock() finds for an address.
    if ((address.onlyIdentity || operation.needs.savedSettings) && address.name.isEmpty() && !address.isEmpty())
        (void)cluster->lock();
    auto context = cluster->context();
    auto answer = TRY(operation.query(arguments, context));
    answer.ok = answer.ok && !lacksRows(operation, answer);
    if (parsed.builtIn.has(QStringLiteral("out"))) {
        const auto saved = answer.saved(context);
        if (!saved && !parsed.json()) // The drift says why there is no plan.
            (void)printOutput(answerText(answer));
        const QString text = TRY(saved);
        TRY(models::writeFile(parsed.builtIn.text(QStringLiteral("out")), text.toUtf8()));
    }
    const bool writesFile = !output.isEmpty() && output != u"-";
    if (writesFile)
        TRY(models::writeFile(output, answer.sections.first().table.rows.first().cells.first().text.toUtf8()));
    if (const auto* review = std::any_cast<models::review::Review>(&answer.detail); review != nullptr && !parsed.json())
        return printOutput(reviewText(*review, context.cluster()), answer.ok ? kOk : kNotOk);
    if (!parsed.json() && answer.sections.size() == 1 && isBareText(answer.sections.first())) {
        for (const auto& note : answer.notes) // Standard output may be going to a file.
            common::printToStderr(note);
        return printOutput(writesFile ? QString() : answerText({answer.sections}), answer.ok ? kOk : kNotOk);
    }
    return printOutput(parsed.json() ? jsonText(toJson(answer)) : answerText(answer, outputScreen()),
                       answer.ok ? kOk : kNotOk);
}

/// Standard input is data, unless --generate makes it a template. With --generate or --template it is read only for
/// "-", because a script's standard input may never end.
Arguments withStandardInput(const Arguments& given) {
    using namespace Qt::StringLiterals;
    const auto has = [&given](const QString& name) { return given.has(name); };
    const QStringList sources{u"value"_s, u"value-file"_s, u"input"_s, u"tombstone"_s, u"generate"_s, u"template"_s};
    const bool isDash = given.text(u"value"_s) == u"-";
    if (!isDash && (std::ranges::any_of(sources, has) || platform::isTerminal(platform::kStandardInput)))
        return given;
    Arguments arguments;
    for (const auto& name : given.names())
        for (const auto& value : name == u"value" ? QStringList() : given.texts(name))
            arguments.addBytes(name, name == u"header" ? value.toUtf8() : given.bytes(name));
    arguments.add(has(u"generate"_s) ? u"value-file"_s : u"input"_s, u"-"_s);
    return arguments;
}

const models::operations::Operation& sendOperation() {
    return *models::workbench::allOperations().find(kSendOperation.toString());
}

const models::operations::Operation& reviewOperation() {
    return *models::workbench::allOperations().find(QStringLiteral("finding list"));
}

} // namespace

int runOperation(const models::operations::Operation& operation, const QByteArrayList& words) {
    return runWords(syntaxOf(operation), words,
                    [&operation](const Parsed& parsed) { return runParsed(operation, parsed); });
}

Syntax sendSyntax() {
    Syntax syntax = syntaxOf(sendOperation());
    syntax.command = sendOperation().verb();
    return syntax;
}

models::Result<int> runSend(const Parsed& parsed) {
    Parsed withInput = parsed;
    if (!parsed.optionsEnded || parsed.text("value") != u"-") // "-- -" is a dash as the value.
        withInput.own = withStandardInput(parsed.own);
    return runParsed(sendOperation(), withInput);
}

Syntax reviewSyntax() {
    Syntax syntax = syntaxOf(reviewOperation());
    syntax.command = QStringLiteral("review");
    return syntax;
}

models::Result<int> runReview(const Parsed& parsed) {
    return runParsed(reviewOperation(), parsed);
}

} // namespace app::commands
