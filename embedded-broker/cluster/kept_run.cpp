#include "embedded-broker/cluster/kept_run.h"

#include "embedded-broker/cluster/files.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/control/json_input.h"

#include <algorithm>

namespace broker::cluster {

namespace {

std::string keptRunFile(const ClusterPaths& paths) {
    return paths.directory + "/failed-run.json";
}

} // namespace

Result<void> saveKeptRun(const ClusterPaths& paths, const KeptRun& run) {
    return replaceFile(keptRunFile(paths), control::toText({{"timeline", run.timeline}, {"findings", run.findings}}));
}

Result<KeptRun> loadKeptRun(const ClusterPaths& paths) {
    using nlohmann::json;
    constexpr std::size_t bytesMax = 64U << 20;
    const auto text = readFile(keptRunFile(paths), bytesMax);
    if (!text)
        return text.error().code == ErrorCode::NotFound ? Result<KeptRun>() : std::unexpected(text.error());
    json file = control::parseInput<json>(*text);
    const auto hasList = [&file](const char* name, const char* field) {
        return file[name].is_array() && std::ranges::all_of(file[name], [field](const json& each) {
                   return each.is_object() && each.contains(field) && each.at(field).is_string();
               });
    };
    if (!file.is_object() || !hasList("timeline", "kind") || !hasList("findings", "level"))
        return fail(ErrorCode::Corrupt, keptRunFile(paths) + " is damaged; delete it");
    return KeptRun{std::move(file["timeline"]), std::move(file["findings"])};
}

} // namespace broker::cluster
