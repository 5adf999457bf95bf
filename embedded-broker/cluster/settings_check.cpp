#include "embedded-broker/cluster/settings_check.h"

#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/program_output.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/settings/rules.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::cluster {

namespace {

/// Apache Kafka takes names that it does not know; what is nearly one of its own is a slip of the hand all the same.
Result<void> checkForKafka(const ClusterFile& file) {
    for (const auto& [name, value] : file.settings) {
        const auto own = settings::withoutListener(name);
        const auto* setting = settings::find(settings::Scope::Broker, own);
        if (setting == nullptr && own == name && !settings::nearest(settings::Scope::Broker, name).empty())
            return fail(ErrorCode::InvalidArgument, settings::unknownSetting(settings::Scope::Broker, name));
        if (setting == nullptr)
            continue;
        TRY(settings::readValue(*setting, value));
    }
    return {};
}

} // namespace

Result<void> checkSettings(const ClusterFile& file, const ClusterPaths& paths) {
    if (file.settings.empty())
        return {};
    if (file.engine == Engine::Apache)
        return checkForKafka(file);
    // The first node has both roles, the last one perhaps not. Passwords are not made yet, and not judged.
    const ClusterSecrets secrets{.users = {{.name = kAdminUser, .password = "-"}}, .brokerPassword = "-"};
    for (const auto* node : {&file.nodes.front(), &file.nodes.back()}) {
        const auto said = TRY(outputOf({programPath("SAMSA_BROKER", "samsa-broker"), "--check", "/dev/stdin"},
                                       nodeProperties(file, *node, paths, securityProperties(file, paths, secrets))));
        if (!said.succeeded)
            return fail(ErrorCode::InvalidArgument, said.lastLine());
        if (file.nodes.front().controller == file.nodes.back().controller)
            break;
    }
    return {};
}

} // namespace broker::cluster
