#include "app/commands/command_table.h"

#include "app/commands/change_command.h"
#include "app/commands/commands.h"
#include "app/commands/help.h"
#include "app/commands/operation_command.h"
#include "app/commands/printing.h"
#include "app/common/empty_values.h"
#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "app/mcp/server.h"
#include "embedded-broker/platform/terminal.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/shell_text.h"
#include "models/wire/admin_client.h"

#include <QRegularExpression>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

Syntax mcpSyntax() {
    Syntax syntax{.command = u"mcp"_s,
                  .summary = Text::tr("Serve AI assistants over the Model Context Protocol, on standard input and "
                                      "output. The server never unlocks a cluster and never returns a secret."),
                  .examples = {{}, {u"--allow-changes"_s}}};
    syntax.addParameter({.name = u"allow-changes"_s,
                         .type = Parameter::Type::Flag,
                         .help = Text::tr("Let the assistant plan changes and apply those plans.")});
    syntax.addClusterOptions();
    syntax.add("--json", "").hidden().isBuiltIn = true; // The protocol is JSON already.
    return syntax;
}

models::Result<int> runMcp(const Parsed& parsed) {
    return mcp::serve({.address = parsed.address(),
                       .allowChanges = parsed.own.flag(u"allow-changes"_s),
                       .vaultPassword = common::vaultPasswordFromFile});
}

/// The parser has refused these for a change. What a reader prints may still be piped into one.
models::Result<void> checkEmptyValues(const Syntax& syntax, const Parsed& parsed) {
    for (const auto& option : syntax.options) {
        const QString& name = option.parameter.name;
        if (option.parameter.required || !parsed.own.texts(name).contains(QString()) ||
            common::mayBeEmpty(syntax.command, name))
            continue;
        if (common::widensMessages(syntax.command, name) && !platform::isTerminal(platform::kStandardOutput))
            return models::fail(models::ErrorCode::Invalid, {},
                                Text::tr("%1 is empty, so every message would match; to get all messages, leave it out")
                                    .arg(option.displayName()));
        const bool isFilter = name == u"text" || name == u"regex" || name == u"where";
        common::printToStderr((isFilter ? Text::tr("%1 is empty, so every message matches")
                                        : Text::tr("%1 is empty, so it might not narrow the result"))
                                  .arg(option.displayName()));
    }
    return {};
}

/// It asks for nothing, because it only serves to explain an error.
models::workbench::Workbench quietWorkbench() {
    return models::workbench::Workbench(
        {.via = u"command line"_s, .vaultPassword = common::vaultPasswordFromFile, .interactive = false});
}

/// Adds the name of a similar group to an error that says that the only named group does not exist.
models::Error suggestGroup(models::Error error, const Parsed& parsed) {
    const QStringList named = parsed.texts("group");
    if (error.code != models::ErrorCode::NotFound || named.size() != 1 || !error.why.endsWith(u"no such group"))
        return error;
    auto workbench = quietWorkbench();
    const auto groups = [&]() -> models::Result<QList<models::client::GroupListing>> {
        const auto cluster = TRY(common::openCluster(workbench, parsed.address()));
        auto context = cluster->context();
        auto* admin = TRY(context.backend<models::wire::AdminClient>());
        return admin->groups();
    }();
    if (!groups)
        return error;
    QStringList names;
    for (const auto& group : *groups)
        names << group.id;
    if (const QString similar = closest(named.first(), names); !similar.isEmpty() && !names.contains(named.first()))
        error.why += Text::tr("; did you mean %1?").arg(similar);
    return error;
}

} // namespace

const QList<Command>& commandTable() {
    static const QList<Command> table{
        {u"undo"_s, Text::tr("take back the last change, or one from the audit log"), undoSyntax, runUndo},
        {u"consume"_s, Text::tr("print or follow a topic's messages"), consumeSyntax, runConsume},
        {u"search"_s, Text::tr("find messages in a topic"), searchSyntax, runSearch},
        {u"sql"_s, Text::tr("query topics with SQL"), sqlSyntax, runSql},
        {u"trace"_s, Text::tr("trace an ID through many topics"), traceSyntax, runTrace},
        {u"replay"_s, Text::tr("send a topic's messages again, to any cluster"), replaySyntax, runReplay},
        {u"send"_s, Text::tr("send a message or test data, with the topic's schema"), sendSyntax, runSend},
        {u"produce"_s, Text::tr("send the lines of standard input to a topic"), produceSyntax, runProduce},
        {u"import"_s, Text::tr("send the messages in a file"), importSyntax, runImport},
        {u"review"_s, Text::tr("list the trouble that has not happened yet"), reviewSyntax, runReview},
        {u"watch"_s, Text::tr("report a cluster's alerts without a window"), watchSyntax, runWatch},
        {u"mcp"_s, Text::tr("serve AI assistants over the Model Context Protocol"), mcpSyntax, runMcp},
        {u"use"_s, Text::tr("show or choose the current cluster"), useSyntax, runUse},
        {u"cluster"_s, Text::tr("run, break and rewind Kafka clusters on this machine")},
        {u"demo"_s, Text::tr("produce and consume sample data on any cluster")},
        {u"self-test"_s, Text::tr("check that a cluster works here, and print a report")},
    };
    return table;
}

const Command* findCommand(const QString& name) {
    const auto found = std::ranges::find(commandTable(), name, &Command::name);
    return found != commandTable().end() && found->syntax != nullptr ? &*found : nullptr;
}

int runWords(const Syntax& syntax, const QByteArrayList& words,
             const std::function<models::Result<int>(const Parsed&)>& run) {
    using models::ErrorCode;
    const Parsed parsed = parse(syntax, words);
    if (parsed.wantsHelp)
        return printOutput(commandHelp(syntax));
    const auto print = [&](const models::Error& error, const QJsonObject& document) {
        return printError(error, parsed.json(), document, syntax.printsLines);
    };
    if (!parsed.problem.isEmpty())
        return print(
            {ErrorCode::Invalid, {}, Text::tr("%1; see 'samsa %2 --help'").arg(parsed.problem, syntax.command)}, {});
    if (const auto checked = checkEmptyValues(syntax, parsed); !checked)
        return print(checked.error(), {});
    const auto ended = run(parsed);
    if (ended)
        return *ended;
    const auto* plan = syntax.named(u"--plan"_s);
    static const QRegularExpression mayNameOtherTopics(u"^(acl|backup|mirror|mask remove)"_s);
    const bool namesClusterTopics = syntax.needsCluster && !syntax.command.contains(mayNameOtherTopics);
    const bool sends = syntax.command == u"produce" || syntax.command.endsWith(u"send");
    const auto error =
        namesClusterTopics ? suggestGroup(explainMissingTopic(ended.error(), parsed, sends), parsed) : ended.error();
    const int code = print(error, plan != nullptr && !plan->isHidden ? unappliedJson() : QJsonObject());
    if (!syntax.printsLines)
        return code;
    // Where results stream, code 3 means that they were printed and are incomplete.
    return ended.error().code == ErrorCode::Cancelled ? kInterrupted : code == kRefused ? kFailure : code;
}

models::Error explainMissingTopic(models::Error error, const Parsed& parsed, bool isTarget) {
    QStringList named;
    for (const auto& argument : parsed.texts("topic") + parsed.texts("like"))
        named += argument.section(u':', 0, 0).split(u',', Qt::SkipEmptyParts); // "orders:0,2" or "orders,payments"
    if (error.code != models::ErrorCode::NotFound || named.isEmpty() ||
        !error.why.contains(u"topic", Qt::CaseInsensitive))
        return error;
    auto workbench = quietWorkbench();
    QStringList clusterOptions;
    const auto metadata = [&]() -> models::Result<models::client::ClusterMetadata> {
        const auto cluster = TRY(common::openCluster(workbench, parsed.address()));
        clusterOptions = cluster->info().commandOptions;
        auto context = cluster->context();
        return models::changes::metadataOf(context);
    }();
    if (!metadata)
        return error;
    QStringList topics;
    for (const auto& topic : metadata->topics)
        topics << topic.name;
    for (const auto& name : std::as_const(named))
        if (!topics.contains(name) && !name.contains(u'*') && !name.contains(u'?')) {
            const QString similar = closest(name, topics);
            error.what.clear();
            error.why = Text::tr("there is no topic %1, or this login is not allowed to see it").arg(name) +
                        (similar.isEmpty() ? QString() : Text::tr("; did you mean %1?").arg(similar));
            if (isTarget)
                error.why +=
                    (similar.isEmpty() ? Text::tr("; to create it, run: %1") : Text::tr(" To create it, run: %1"))
                        .arg(models::operations::shellLine(QStringList{u"samsa"_s, u"topic"_s, u"create"_s, name} +
                                                           clusterOptions));
            break;
        }
    return error;
}

} // namespace app::commands
