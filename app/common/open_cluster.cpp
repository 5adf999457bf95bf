#include "app/common/open_cluster.h"

#include "app/common/current_cluster.h"
#include "app/common/exit_code.h"
#include "app/common/terminal.h"
#include "app/common/text.h"

namespace app::common {
namespace {

constexpr const char* kVaultPasswordVariable = "SAMSA_VAULT_PASSWORD_FILE";

models::Result<QByteArray> vaultPasswordFromFileOrTerminal() {
    if (qEnvironmentVariableIsEmpty(kVaultPasswordVariable))
        if (auto typed = askSecret(Text::tr("Password of the vault:")))
            return typed;
    return vaultPasswordFromFile();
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
    auto cluster = TRY(workbench.open(address));
    for (const auto& warning : cluster->warnings())
        printToStderr(warning);
    return cluster;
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
