#include "models/localcluster/logins.h"

#include <algorithm>

namespace models::localcluster {

using namespace Qt::StringLiterals;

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

namespace {

QList<std::pair<QString, QString>> sampleLimits() {
    return {{u"log.retention.check.interval.ms"_s, u"10000"_s},
            {u"share.coordinator.state.topic.segment.bytes"_s, u"1048576"_s}};
}

} // namespace

bool isMadeAsSample(const StartOptions& stored) {
    return stored.kafkaHome.isEmpty() && std::ranges::all_of(sampleLimits(), [&stored](const auto& limit) {
               return stored.settings.contains(limit);
           });
}

StartOptions asSample(StartOptions options) {
    if (!options.kafkaHome.isEmpty())
        return options;
    options = withLogins(options).value_or(options);
    options.registry = true;
    for (const auto& limit : sampleLimits())
        if (std::ranges::count(options.settings, limit.first, &std::pair<QString, QString>::first) == 0)
            options.settings.append(limit);
    return options;
}

} // namespace models::localcluster
