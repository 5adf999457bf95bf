#include "models/localcluster/logins.h"

#include <algorithm>

namespace models::localcluster {

using namespace Qt::StringLiterals;

std::optional<LocalAddress> loginAddress(const LocalCluster& cluster) {
    if (cluster.secure)
        return LocalAddress{u"SASL_SSL"_s, cluster.bootstrapServers, cluster.nodes.value(0).port, u"SASL_SSL"_s};
    const auto found = std::ranges::find_if(
        cluster.elsewhere, [](const LocalAddress& address) { return address.protocol.startsWith(u"SASL_"); });
    return found == cluster.elsewhere.end() ? std::nullopt : std::optional(*found);
}

std::optional<StartOptions> withLogins(StartOptions options) {
    const QList<std::pair<QString, QString>> added{
        {u"authorizer.class.name"_s, u"org.apache.kafka.metadata.authorizer.StandardAuthorizer"_s},
        {u"super.users"_s, u"User:ANONYMOUS"_s},
        {u"listener.security.protocol.map"_s, u"LOGIN:SASL_PLAINTEXT"_s},
        {u"sasl.enabled.mechanisms"_s, u"SCRAM-SHA-256,SCRAM-SHA-512"_s}};
    const auto conflicts = [&added](const std::pair<QString, QString>& setting) {
        return setting.first.endsWith(u"listeners") ||
               std::ranges::find(added, setting.first, &std::pair<QString, QString>::first) != added.end();
    };
    if (options.secure || !options.kafkaHome.isEmpty() || std::ranges::any_of(options.settings, conflicts))
        return std::nullopt;
    options.settings += added;
    options.listen = options.listen.value_or(QList<Listener>()) << Listener{u"LOGIN://localhost"_s, {}};
    return options;
}

} // namespace models::localcluster
