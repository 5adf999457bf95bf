#include "app/cli/temporary_cluster.h"

#include "app/cli/audit_note.h"
#include "app/cli/output.h"
#include "app/cli/state_option.h"
#include "app/cli/topic_option.h"
#include "app/common/exit_code.h"
#include "embedded-broker/platform/process.h"

#include <fmt/format.h>
#include <random>

namespace app::cli {

using namespace broker::cluster;
using broker::ErrorCode;

namespace {

constexpr int kStartAttemptsMax = 4;

/// A cluster of another user or another SAMSA_HOME can take a port between its choice and its use.
bool lostItsPort(const broker::Error& error) {
    return error.message.contains("is in use by another program") || error.message.contains("Address already in use");
}

/// Returns false if the supervisor had been killed and left its files behind.
bool stopAndRemove(ClusterClient& client, const std::string& name) {
    // If the supervisor has already ended, it cannot answer.
    if (const auto stopped = client.call({.action = Action::Stop}, kStopTimeout);
        !stopped && stopped.error().code != ErrorCode::Unavailable)
        report(stopped.error());
    if (const auto ended = client.waitForEnd(kStopTimeout); !ended) {
        report(ended.error());
        return true;
    }
    if (!recordedStatus(name)) // A supervisor that ends normally removes its cluster.
        return true;
    if (const auto removed = removeCluster(name); !removed && removed.error().code != ErrorCode::NoSuchCluster)
        report(removed.error());
    return false;
}

} // namespace

int withTemporaryCluster(const Options& options, const std::string& prefix,
                         const std::function<int(const ClusterStatus&)>& use) {
    auto spec = specOf(options);
    if (!spec)
        return reportUsage(spec.error().message);
    spec->name = fmt::format("{}-{}-{:08x}", prefix, platform::processId(), std::random_device()());
    spec->lease = true;
    spec->ephemeral = true;
    StateOption state;
    if (const int code = state.load(options.stateFile, *spec); code != kOk)
        return code;
    if (const int code = confirmOpenAccess(*spec); code != kOk)
        return code;

    for (int attempt = 1;; ++attempt) {
        auto client = ClusterClient::start(*spec);
        if (!client)
            return report(client.error());
        const auto started = client->call({.action = Action::Start}, kStartTimeout);
        if (!started) {
            stopAndRemove(*client, spec->name);
            if (attempt < kStartAttemptsMax && !spec->firstPort && lostItsPort(started.error()))
                continue;
            return report(started.error());
        }
        if (!spec->from.empty()) {
            const AuditNote fork{
                "ForkCluster", spec->name, -1, {}, "a fork of " + spec->from, commandLine(options.words)};
            endNote(beginNote(fork), true, {});
        }
        const auto created = createTopics(options, *started);
        // Standard output belongs to the command or the test suite.
        int code = created ? state.apply(spec->name, true) : report(created.error());
        if (code == kOk)
            code = use(*started);
        if (stopAndRemove(*client, spec->name))
            return code;
        fmt::print(stderr, "samsa: the cluster ended early because its supervisor was killed\n");
        return code == kOk ? kFailure : code;
    }
}

} // namespace app::cli
