#include "app/cli/run_remains.h"

#include "app/cli/audit_note.h"
#include "app/cli/options.h"
#include "app/cli/output.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/kept_run.h"
#include "embedded-broker/platform/desktop.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fmt/chrono.h>
#include <fmt/format.h>

namespace app::cli {

using namespace broker::cluster;
using broker::Result;

namespace {

constexpr std::size_t kFiredFilesKept = 100;
constexpr int kEntriesKept = 10'000;

Result<void> keepAs(AuditedLab& lab, const std::string& name, const nlohmann::json& findings) {
    const KeptRun kept{fieldList(TRY(lab.call("timeline", {{"limit", kEntriesKept}})), "entries"), findings};
    TRY(lab.call("snapshot", {{"tag", name}}));
    ClusterSpec spec;
    spec.name = name;
    spec.from = lab.cluster() + '@' + name;
    const auto note = beginNote({"ForkCluster", name, -1, {}, "a fork of " + spec.from, lab.command()});
    auto client = ClusterClient::start(spec);
    endNote(note, client.has_value(), client ? std::string() : client.error().message);
    if (!client)
        return std::unexpected(client.error());
    TRY(client->call({.action = Action::Stop}, kStopTimeout));
    TRY(client->waitForEnd(kStopTimeout));
    return saveKeptRun(pathsOf(name), kept);
}

} // namespace

std::string newRunId(const std::string& cluster) {
    constexpr std::size_t digits = 4;
    return fmt::format("{:%Y%m%d-%H%M%S}-{}", fmt::gmtime(std::time(nullptr)),
                       cluster.substr(cluster.size() - std::min(cluster.size(), digits)));
}

std::string newFiredFile(const std::string& runId) {
    const std::string folder = stateDirectory() + "/chaos";
    std::error_code error;
    std::vector<std::filesystem::path> files;
    for (std::filesystem::directory_iterator it(folder, error), end; !error && it != end; it.increment(error))
        if (it->path().extension() == ".faults" && it->path().filename().string().starts_with("fired-"))
            files.push_back(it->path());
    std::ranges::sort(files); // Their names begin with the time.
    for (std::size_t i = 0; i + kFiredFilesKept <= files.size(); ++i)
        std::filesystem::remove(files[i], error);
    return fmt::format("{}/fired-{}.faults", folder, runId);
}

Result<void> writeOutput(const std::string& path, const std::string& text) {
    // If this fails, writing the file reports what is wrong.
    platform::makeDirectories(std::filesystem::path(path).parent_path().string());
    return broker::cluster::replaceFile(path, text);
}

std::string keepCluster(AuditedLab& lab, const std::string& runId, const nlohmann::json& findings) {
    const std::string name = "failed-" + runId;
    if (const auto kept = keepAs(lab, name, findings); !kept)
        return "the run failed, and its data could not be kept: " + kept.error().message;
    return fmt::format("the run failed, so its data was kept as the stopped cluster '{0}'\n"
                       "  open it:           samsa cluster up {0}\n"
                       "  delete it:         samsa cluster down {0} --delete",
                       name);
}

} // namespace app::cli
