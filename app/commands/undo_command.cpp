#include "app/commands/change_command.h"
#include "app/commands/commands.h"
#include "app/common/current_cluster.h"
#include "app/common/open_cluster.h"
#include "app/common/text.h"
#include "models/backup/keep_copy.h"
#include "models/changes/undo_entry.h"
#include "models/changes/undo_record.h"
#include "models/operations/shell_text.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/server_locks.h"

namespace app::commands {
namespace {

using models::workbench::ClusterAddress;
using namespace Qt::StringLiterals;

/// Returns the cluster that the entry changed. The address is empty if undoing it needs no cluster.
models::Result<ClusterAddress> clusterOfEntry(models::workbench::Workbench& workbench, qint64 id) {
    const auto profile = TRY(workbench.open({}));
    auto* log = TRY(profile->backend<models::audit::AuditLog>());
    const auto entry = TRY(models::changes::entryToUndo(*log, {}, id));
    TRY(models::changes::checkUndoable(entry));
    const auto undo = TRY(models::changes::changeFromText(entry.undo, models::workbench::allOperations()));
    if (!undo->type().needs.cluster())
        return ClusterAddress();
    // A key is "local:NAME", a connection's ID, or the brokers of a cluster that has no name.
    const QString& key = entry.clusterKey;
    if (key.startsWith(models::workbench::kConnectKeyPrefix))
        return ClusterAddress{.connect = key.sliced(models::workbench::kConnectKeyPrefix.size()), .onlyServices = true};
    const bool isName = key.startsWith(u"local:") || key != entry.clusterName;
    return isName ? ClusterAddress{.name = key} : ClusterAddress{.servers = key};
}

/// Returns the undo, which says what must be reachable. A failure here is reported when the entry is read again.
models::operations::Change peekUndo(models::workbench::Workbench& workbench, ClusterAddress address, qint64 id) {
    address.onlyIdentity = true;
    const auto undo = [&]() -> models::Result<models::operations::Change> {
        const auto cluster = TRY(workbench.open(id == 0 ? address : ClusterAddress()));
        auto* log = TRY(cluster->backend<models::audit::AuditLog>());
        const auto entry = TRY(models::changes::entryToUndo(*log, cluster->info().key, id));
        TRY(models::changes::checkUndoable(entry));
        return models::changes::changeFromText(entry.undo, models::workbench::allOperations());
    }();
    return undo.value_or(models::operations::Change());
}

models::Result<models::operations::Plan> planWithOptions(const models::changes::Pipeline& pipeline,
                                                         models::audit::AuditEntry entry,
                                                         const models::operations::Arguments& options) {
    TRY(models::changes::checkUndoable(entry));
    auto undo = TRY(models::changes::changeFromText(entry.undo, models::workbench::allOperations()));
    const QStringList settings = options.texts(u"set"_s);
    if (!settings.isEmpty())
        undo = TRY(models::backup::undoWithSettings(undo, settings));
    entry.undo = models::changes::toText(TRY(models::backup::withCopyChoice(undo, options)));
    auto plan = TRY(pipeline.planUndo(entry));
    for (const auto& setting : settings)
        plan.samsaCommand += u' ' + models::operations::shellLine({u"--set"_s, setting});
    for (const auto& option : models::backup::copyParameters())
        if (options.flag(option.name))
            plan.samsaCommand += u" --"_s + option.name;
    return plan;
}

} // namespace

models::Result<int> runUndo(const Parsed& parsed) {
    const qint64 id = parsed.own.text(u"id"_s).toLongLong();
    if (parsed.own.has(u"id"_s) && id <= 0)
        return models::fail(models::ErrorCode::Invalid, u"ID"_s,
                            Text::tr("expected the number of an entry that 'samsa audit list' shows"));
    models::workbench::Workbench workbench(common::commandLineOptions());
    ClusterAddress address = parsed.address();
    const bool usesCurrent = address.isEmpty() && id == 0;
    if (usesCurrent) {
        address.name = common::currentCluster().name;
    } else if (address.isEmpty()) {
        const QString registryUrl = address.registryUrl;
        address = TRY(clusterOfEntry(workbench, id));
        address.registryUrl = registryUrl;
    }
    if (const auto undo = address.isEmpty() ? models::operations::Change() : peekUndo(workbench, address, id)) {
        const auto needs = undo->type().needs;
        address.onlyIdentity = !address.name.isEmpty() && needs.onlySavedSettings();
        address.onlyServices = needs.service && !needs.kafka;
        address.connect = models::workbench::connectClusterOf(undo);
    }
    const auto cluster = TRY(usesCurrent && !address.name.isEmpty() ? common::openCurrentCluster(workbench, address)
                                                                    : common::openCluster(workbench, address, true));
    const auto pipeline = TRY(cluster->pipeline());
    auto* log = TRY(cluster->backend<models::audit::AuditLog>());
    const auto entry = TRY(models::changes::entryToUndo(*log, pipeline.setup().cluster.key, id));
    const auto plan = TRY(planWithOptions(pipeline, entry, parsed.own));
    return confirmAndApply(*cluster, pipeline, plan, parsed);
}

Syntax undoSyntax() {
    Syntax syntax{.command = u"undo"_s,
                  .summary = Text::tr("Take back a change. Samsa refuses if what it changed has been changed again."),
                  .examples = {{u"-c"_s, u"dev"_s}, {u"12"_s, u"--plan"_s}},
                  .needsCluster = false};
    syntax.addParameter({.name = u"id"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("An entry that 'samsa audit list' shows; it needs no cluster option. The "
                                          "default is the last change to the cluster."),
                         .positional = true});
    syntax.addParameter({.name = u"set"_s,
                         .help = Text::tr("A setting for the topics that get messages back from a copy, such as "
                                          "retention.ms=-1."),
                         .repeated = true});
    for (const auto& parameter : models::backup::copyParameters())
        syntax.addParameter(parameter);
    syntax.addClusterOptions();
    syntax.addOutputOptions(true);
    return syntax;
}

} // namespace app::commands
