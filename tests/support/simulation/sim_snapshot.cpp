#include "tests/support/simulation/sim_snapshot.h"

#include "embedded-broker/control/channel.h"
#include "embedded-broker/lab/snapshot_job.h"

#include <fmt/format.h>

namespace tests::simulation {

using namespace broker;
using control::Json;

namespace {

/// As in a real snapshot, deleted and stray partitions and unfinished moves are left out.
Result<SimSnapshot> readTree(FakeDisk& disk, const std::string& root) {
    SimSnapshot tree;
    for (std::vector<std::string> unread{""}; !unread.empty();) {
        const std::string directory = std::move(unread.back());
        unread.pop_back();
        tree.directories.insert(directory);
        const auto entries = TRY(disk.list(root + directory));
        for (const auto& entry : entries) {
            const std::string path = fmt::format("{}/{}", directory, entry.name);
            if (path.ends_with("-delete") || path.ends_with("-stray") || path.ends_with("-future"))
                continue;
            if (entry.directory)
                unread.push_back(path);
            else
                tree.files.emplace(path, disk.content(root + path).value_or(""));
        }
    }
    return tree;
}

Result<void> writeTree(FakeDisk& disk, const std::string& root, const SimSnapshot& tree) {
    for (const auto& directory : tree.directories)
        TRY(disk.createDirectories(root + directory));
    TRY(disk.syncDirectory("/"));
    for (auto slash = root.find('/', 1); slash != std::string::npos; slash = root.find('/', slash + 1))
        TRY(disk.syncDirectory(root.substr(0, slash)));
    for (const auto& directory : tree.directories)
        TRY(disk.syncDirectory(root + directory));
    for (const auto& [path, content] : tree.files)
        disk.setContent(root + path, content);
    return {};
}

std::string scratchPath(std::string_view root, const SimNodeFiles& node, const std::string& directory) {
    return fmt::format("{}/node-{}{}", root, node.id, directory);
}

Result<void> copyNodes(std::span<const SimNodeFiles> nodes, FakeDisk& scratch, std::string_view root) {
    for (const auto& node : nodes)
        for (const auto& directory : node.directories)
            if (node.disk->exists(directory + "/meta.properties"))
                TRY(writeTree(scratch, scratchPath(root, node, directory), TRY(readTree(*node.disk, directory))));
    return {};
}

Json nodesForJob(std::span<const SimNodeFiles> nodes, std::string_view root) {
    Json all = Json::array();
    for (const auto& node : nodes) {
        Json one{{"id", node.id}, {"controller", node.controller}, {"listeners", Json::array()}};
        for (const auto& each : node.listeners)
            one["listeners"].push_back(
                {{"name", each.name}, {"host", each.host}, {"port", each.port}, {"protocol", each.protocol}});
        for (const auto& directory : node.directories)
            one["directories"].push_back(scratchPath(root, node, directory));
        all.push_back(std::move(one));
    }
    return all;
}

Result<Json> runJob(const Json& job, FakeDisk& scratch, Random& random, WallMs now) {
    const auto copyFile = [&scratch](const std::string& from, const std::string& to) -> Result<void> {
        const auto content = scratch.content(from);
        if (!content)
            return fail(ErrorCode::NotFound, from + " does not exist");
        scratch.setContent(to, *content);
        return {};
    };
    Json result = Json::parse(lab::runSnapshotJob(
        control::toText(job), {.disk = scratch, .random = random, .now = now, .copyFile = copyFile}));
    if (result.contains("error"))
        return fail(static_cast<ErrorCode>(result.value("code", 0)), result.value("error", ""));
    return result;
}

} // namespace

Result<SimSnapshot> takeSnapshot(std::span<const SimNodeFiles> nodes, Random& random, WallMs now) {
    FakeDisk scratch;
    TRY(copyNodes(nodes, scratch, "/copy"));
    TRY(runJob({{"job", "settle"}, {"nodes", nodesForJob(nodes, "/copy")}, {"into", "/snapshot"}}, scratch, random,
               now));
    return readTree(scratch, "/snapshot");
}

Result<void> rewind(const SimSnapshot& snapshot, std::span<const SimNodeFiles> nodes, const std::string& clusterId,
                    control::RewindMarks& marks, Random& random, WallMs now) {
    FakeDisk scratch;
    TRY(writeTree(scratch, "/snapshot", snapshot));
    TRY(runJob({{"job", "check"}, {"snapshot", "/snapshot"}}, scratch, random, now));
    TRY(copyNodes(nodes, scratch, "/old"));
    const Json job{{"job", "restore"},
                   {"snapshot", "/snapshot"},
                   {"work", "/work"},
                   {"clusterId", clusterId},
                   {"nodes", nodesForJob(nodes, "/new")},
                   {"abandoned", nodesForJob(nodes, "/old")},
                   {"marks", marks.toJson()}};
    const Json raised = TRY(runJob(job, scratch, random, now));

    // Nothing below can fail, because the disks' faults have ended.
    for (const auto& node : nodes) {
        node.disk->powerOn(random); // No unsynced change of the old files may come to light later.
        node.disk->setFull(false);
        node.disk->refuse({});
        for (const auto& directory : node.directories) {
            TRY(node.disk->removeTree(directory));
            TRY(writeTree(*node.disk, directory, TRY(readTree(scratch, scratchPath("/new", node, directory)))));
        }
    }
    marks = control::RewindMarks::fromJson(raised);
    return {};
}

} // namespace tests::simulation
