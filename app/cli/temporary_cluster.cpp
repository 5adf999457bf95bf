#include "app/cli/temporary_cluster.h"

#include "app/cli/audit_note.h"
#include "app/cli/output.h"
#include "app/common/exit_code.h"

#include <fmt/format.h>
#include <random>
#include <unistd.h>

namespace app::cli {

using namespace broker::cluster;
using broker::ErrorCode;
using broker::Result;

int withTemporaryCluster(const Options& options, const std::string& prefix,
                         const std::function<int(const ClusterStatus&)>& use) {
    auto spec = specOf(options);
    if (!spec)
        return reportUsage(spec.error().message);
    spec->name = fmt::format("{}-{}-{:08x}", prefix, ::getpid(), std::random_device()());
    spec->lease = true;
    spec->ephemeral = true;
    if (const int code = confirmOpenAccess(*spec); code != kOk)
        return code;

    auto client = ClusterClient::start(*spec);
    if (!client)
        return report(client.error());
    if (!spec->from.empty())
        endNote(beginNote({"ForkCluster", spec->name, -1, {}, "a fork of " + spec->from, commandLine(options.words)}),
                true, {});
    const auto started = client->call({.action = Action::Start}, kStartTimeout);
    const int code = started ? use(*started) : report(started.error());

    // If the supervisor has already ended, it cannot answer.
    if (const auto stopped = client->call({.action = Action::Stop}, kStopTimeout);
        !stopped && stopped.error().code != ErrorCode::Unavailable)
        report(stopped.error());
    if (const auto ended = client->waitForEnd(kStopTimeout); !ended) {
        report(ended.error());
        return code;
    }
    if (!recordedStatus(spec->name)) // A supervisor that ends normally removes its cluster.
        return code;
    if (started)
        fmt::print(stderr, "samsa: the cluster ended early because its supervisor was killed\n");
    if (const auto removed = removeCluster(spec->name); !removed && removed.error().code != ErrorCode::NoSuchCluster)
        report(removed.error());
    return code == kOk ? kFailure : code;
}

} // namespace app::cli
