#include "models/masking/managed_rules.h"

#include "models/audit/record_read.h"
#include "models/base/stop_after.h"
#include "models/client/route_settings.h"
#include "models/masking/inherited_rules.h"
#include "models/wire/admin_client.h"

namespace models::masking {
namespace {

std::optional<client::ClusterMetadata> metadataIfReachable(const client::ClientConfig& config) {
    const QString protocol = config.properties.value(QStringLiteral("security.protocol"));
    const bool needsSecrets =
        config.properties.contains(client::kRouteSetting) || protocol.startsWith(u"sasl", Qt::CaseInsensitive);
    if (config.bootstrapServers.isEmpty() || (needsSecrets && config.secrets.isEmpty()))
        return std::nullopt;
    wire::AdminClient admin(config);
    const auto timer = stopAfter(std::chrono::seconds(2), [&admin] { admin.cancel(); });
    const auto metadata = admin.metadata();
    return metadata ? std::optional(*metadata) : std::nullopt;
}

} // namespace

Result<ManagedRules> managedRules(const operations::Context& context, RuleUse use) {
    auto* database = TRY(context.backend<store::Database>());
    const auto& cluster = context.cluster();
    Reached reached{.key = cluster.key,
                    .identity = {{}, cluster.config.servers(), cluster.config.properties.value(client::kRouteSetting)},
                    .changesRules = use == RuleUse::Change};
    const auto metadata = use == RuleUse::Continue ? std::nullopt : metadataIfReachable(cluster.config);
    // The files of a local cluster have its ID. While it is stopped, another cluster may answer on its ports.
    if (metadata && !cluster.local) {
        reached.identity.id = metadata->clusterId;
        reached.isConfirmed = true;
        for (const auto& node : metadata->brokers)
            reached.identity.servers.append(QStringLiteral("%1:%2").arg(node.host).arg(node.port));
    }
    const auto owners = TRY(ownersOf(*database, reached));
    auto saved = TRY(readRules(*database));
    saved.removeIf([&owners](const SavedRule& each) { return !owners.contains(each.owner); });
    return ManagedRules{owners, saved, metadata};
}

Result<void> saveInheritedRules(const operations::Context& context, const QList<Rule>& rules) {
    if (rules.isEmpty())
        return {};
    const QString owner = TRY(managedRules(context, RuleUse::Change)).owners.own;
    TRY(saveRules(*TRY(context.backend<store::Database>()), owner, rules, {}));
    // An open window reads the rules again when the audit log changes, and must not wait for the end of the copy.
    const auto& cluster = context.cluster();
    TRY(audit::recordRead(*TRY(context.backend<audit::AuditLog>()), cluster.key, cluster.name, audit::kCopyKind,
                          rules.first().topic, QStringLiteral("it inherits the masking rules ") + rulesText(rules))
            .result());
    return {};
}

} // namespace models::masking
