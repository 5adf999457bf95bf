// `samsa use`: shows, sets and clears the current cluster.
#include "app/commands/commands.h"
#include "app/commands/printing.h"
#include "app/common/current_cluster.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "models/serdes/decode.h"

namespace app::commands {

using namespace Qt::StringLiterals;

Syntax useSyntax() {
    Syntax syntax{.command = u"use"_s,
                  .summary = Text::tr("Show or choose the current cluster, which commands use if they need a cluster "
                                      "and name none. SAMSA_CLUSTER overrides it. A change to a production cluster "
                                      "always needs -c, and 'samsa cluster' takes the name itself."),
                  .examples = {{u"dev"_s}, {}, {u"--clear"_s}},
                  .needsCluster = false};
    syntax.add("CLUSTER", "A saved connection or a local cluster.").alias("-c,--cluster");
    syntax.add("--clear", "Forget the current cluster.").excludes("cluster");
    syntax.addOutputOptions(false);
    return syntax;
}

models::Result<int> runUse(const Parsed& parsed) {
    if (parsed.builtIn.flag(u"plan"_s) || (parsed.has("cluster") && parsed.text("cluster").isEmpty()))
        return models::fail(models::ErrorCode::Invalid, {}, Text::tr("expected a name or --clear, and no --plan"));
    models::workbench::Workbench workbench(common::commandLineOptions());
    if (parsed.has("cluster") || parsed.has("clear")) {
        TRY(workbench.open({.name = parsed.text("cluster"), .onlyIdentity = true}));
        TRY(common::storeCurrentCluster(parsed.text("cluster")));
        if (common::currentCluster().isFromEnvironment)
            common::printToStderr(Text::tr("your choice is saved, but SAMSA_CLUSTER overrides it in this shell"));
    }
    const auto current = common::currentCluster();
    const auto cluster = workbench.open({.name = current.name, .onlyIdentity = true});
    if (!cluster)
        return std::unexpected(common::currentClusterError(current, cluster.error()));
    const bool isNone = current.name.isEmpty();
    const bool isProduction = (*cluster)->info().production;
    if (parsed.json())
        return printOutput(jsonText({{u"cluster"_s, isNone ? QJsonValue() : current.name},
                                     {u"source"_s, isNone ? QJsonValue() : current.source()},
                                     {u"production"_s, isProduction}}));
    if (isNone)
        return printOutput(Text::tr("There is no current cluster. Choose one with 'samsa use NAME'.\n"));
    return printOutput((isProduction ? Text::tr("The current cluster is %1 (from %2). It is marked production, so "
                                                "changes still need -c.\n")
                                     : Text::tr("The current cluster is %1 (from %2).\n"))
                           .arg(models::serdes::safeText((*cluster)->info().name), current.source()));
}

} // namespace app::commands
