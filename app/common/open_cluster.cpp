#include "app/common/open_cluster.h"

#include "app/common/current_cluster.h"
#include "app/common/exit_code.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "models/changes/cluster_reads.h"
#include "models/localcluster/local_cluster.h"

namespace app::common {
namespace {

constexpr const char* kVaultPasswordVariable = "SAMSA_VAULT_PASSWORD_FILE";

models::Result<QByteArray> vaultPasswordFromFileOrTerminal() {
    if (qEnvironmentVariableIsEmpty(kVaultPasswordVariable))
        if (auto typed = askSecret(Text::tr("Password of the vault:")))
            return typed;
    return vaultPasswordFromFile();
}

/// An address with a port is never a topic's name.
bool mayBeTopic(const QString& servers) {
    return !servers.isEmpty() && !servers.contains(u':') && servers != u"localhost";
}

models::Result<bool> hasTopic(models::workbench::Cluster& cluster, const QString& name) {
    auto context = cluster.context();
    const auto metadata = TRY(models::changes::metadataOf(context));
    return models::changes::topicIn(metadata, name) != nullptr;
}

/// It asks only a local cluster, because a command with -b must not log in to another one.
bool isTopicOfCurrentCluster(models::workbench::Workbench& workbench, const QString& name) {
    const QString current = currentCluster().name;
    if (!models::localcluster::clusterNames().contains(current))
        return false;
    const auto cluster = workbench.open({.name = current});
    return cluster && hasTopic(**cluster, name).value_or(false);
}

} // namespace

models::Result<QByteArray> vaultPasswordFromFile() {
    const QString variable = QString::fromLatin1(kVaultPasswordVariable);
    const QString path = qEnvironmentVariable(kVaultPasswordVariable);
    if (path.isEmpty())
        return models::fail(models::ErrorCode::Locked, {},
                            Text::tr("the vault is locked; set %1 to a file that holds its password").arg(variable));
    if (path == u"-") // Standard input may carry messages, or the requests of an MCP client.
        return models::fail(models::ErrorCode::Invalid, variable, Text::tr("it must name a file"));
    return readSecret(variable, path);
}

models::workbench::Workbench::Options commandLineOptions() {
    return {.via = QStringLiteral("command line"), .vaultPassword = vaultPasswordFromFileOrTerminal};
}

models::Result<std::shared_ptr<models::workbench::Cluster>>
openCluster(models::workbench::Workbench& workbench, const models::workbench::ClusterAddress& address,
            bool isOptional) {
    if (address.isEmpty() && !isOptional)
        return openCurrentCluster(workbench, address);
    if (mayBeTopic(address.servers) && isTopicOfCurrentCluster(workbench, address.servers))
        return models::fail(
            models::ErrorCode::Invalid, QStringLiteral("-b"),
            Text::tr("%1 is a topic, so leave out -b; if you mean a host, add its port").arg(address.servers));
    auto cluster = TRY(workbench.open(address));
    for (const auto& warning : cluster->warnings())
        printToStderr(warning);
    return cluster;
}

models::Result<std::shared_ptr<models::workbench::Cluster>> openTarget(models::workbench::Workbench& workbench,
                                                                       const models::workbench::ClusterAddress& address,
                                                                       models::workbench::Cluster& source) {
    const auto wrong = [](const QString& why) {
        return models::fail(models::ErrorCode::Invalid, QStringLiteral("--to"), why);
    };
    const QString& word = address.servers;
    if (mayBeTopic(word) && TRY(hasTopic(source, word)))
        return wrong(Text::tr("%1 is a topic, so use --to-topic %1; if you mean a host, add its port").arg(word));
    // The workbench knows only the options of the source.
    auto target = openCluster(workbench, address);
    if (!target && target.error().what == u"-b")
        return wrong(Text::tr("name the target with either --to-cluster NAME or --to HOST:PORT"));
    if (!target && mayBeTopic(word) && target.error().what == word)
        return wrong(Text::tr("%1 is a cluster, so use --to-cluster %1; if you mean a host, add its port").arg(word));
    return target;
}

models::Result<void> passLock(models::workbench::Cluster& cluster, const QString& unlock) {
    const auto lock = TRY(cluster.lock());
    if (!lock)
        return {};
    if (lock->connection == unlock)
        return cluster.unlock(unlock);
    if (const auto refusal = TRY(cluster.pipeline()).setup().locked)
        return std::unexpected(*refusal);
    return {};
}

int exitCodeOf(const models::Error& error) {
    switch (error.code) {
    case models::ErrorCode::Invalid:
        return kUsage;
    case models::ErrorCode::Refused:
    case models::ErrorCode::ReadOnly:
    case models::ErrorCode::ChangedMeanwhile:
    case models::ErrorCode::NothingToDo:
        return kRefused;
    default:
        return kFailure;
    }
}

} // namespace app::common
