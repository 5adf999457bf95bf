#include "app/cli/cluster_lock.h"

#include "app/cli/commands_program.h"
#include "embedded-broker/cluster/cluster.h"
#include "embedded-broker/platform/files.h"

#include <cerrno>
#include <fmt/format.h>

namespace app::cli {

namespace {

/// Returns whether the content may be kept, which is only found out with `asksToKeep`.
broker::Result<bool> askLock(const std::string& cluster, const std::string& unlock, bool asksToKeep) {
    const std::string database = broker::cluster::stateDirectory() + "/samsa.db";
    const auto isMissing = [](const std::string& path) { return !platform::exists(path) && errno == ENOENT; };
    if (isMissing(database) && isMissing(database + ".spare"))
        return true;
    if (commandsProgram({})) {
        const auto check = TRY(runSamsa({}, {"__lock", "local:" + cluster, unlock, asksToKeep ? "keep" : ""}));
        if (check.code == 0)
            return check.out.starts_with("keep");
        std::string_view reason = check.err;
        reason.remove_prefix(reason.starts_with("samsa: ") ? 7 : 0);
        return broker::fail(broker::ErrorCode::Fenced,
                            std::string(reason.substr(0, reason.find_last_not_of("\r\n") + 1)));
    }
    if (unlock == cluster || TRY(broker::cluster::recordedStatus(cluster)).ephemeral)
        return false;
    return broker::fail(
        broker::ErrorCode::Fenced,
        fmt::format("{0} may lock the cluster '{1}', and the engine alone cannot read it; use the whole "
                    "of Samsa for this, add --unlock {1}, or give the engine a folder of its own in "
                    "SAMSA_HOME",
                    database, cluster));
}

} // namespace

broker::Result<void> passLock(const std::string& cluster, const std::string& unlock) {
    TRY(askLock(cluster, unlock, false));
    return {};
}

broker::Result<bool> passLockAndAskToKeep(const std::string& cluster, const std::string& unlock) {
    return askLock(cluster, unlock, true);
}

} // namespace app::cli
