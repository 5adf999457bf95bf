#include "app/cli/log_command.h"

#include "app/cli/cli.h"
#include "app/cli/output.h"
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/terminal.h"

#include <fmt/format.h>
#include <thread>
#include <vector>

namespace app::cli {

namespace {

constexpr std::chrono::milliseconds kFollowPause{100};

/// A log holds names that clients have chosen.
std::string shownLine(const std::string& line) {
    static const bool kIsTerminal = platform::isTerminal(platform::kStandardOutput);
    return (kIsTerminal ? printable(line) : line) + '\n';
}

/// One file being followed; keeps the bytes of a line that is not whole yet.
struct Followed {
    platform::Descriptor file;
    std::string path;
    std::string prefix;
    std::string rest;

    void printNew() {
        platform::readAll(file.get(), rest, SIZE_MAX);
        std::string out;
        std::size_t begin = 0;
        for (auto end = rest.find('\n'); end != std::string::npos; end = rest.find('\n', begin)) {
            out += shownLine(prefix + rest.substr(begin, end - begin));
            begin = end + 1;
        }
        rest.erase(0, begin);
        print(out);
    }

    /// A log that has grown long is put aside when its broker starts, and a new one follows.
    void follow() {
        const auto ours = platform::factsOf(file.get()), named = platform::factsOf(path);
        printNew();
        if (!named || (ours && ours->id == named->id))
            return;
        if (!rest.empty()) // Nobody will end this line.
            print(shownLine(prefix + std::exchange(rest, {})));
        file = platform::openFile(path, platform::Open::Read);
    }
};

} // namespace

int showLogs(const std::vector<broker::cluster::NodeStatus>& nodes, int lines, bool follow) {
    const auto prefixOf = [&](const auto& node) { return nodes.size() > 1 ? fmt::format("node {} | ", node.id) : std::string(); };
    std::vector<Followed> followed;
    for (const auto& node : nodes) {
        // It is put at its end before the tail is read, so that nothing falls between the two.
        if (auto file = platform::openFile(node.logFile, platform::Open::Read); follow && file) {
            platform::seek(file.get(), platform::factsOf(file.get()).value_or(platform::FileFacts()).size);
            followed.push_back({std::move(file), node.logFile, prefixOf(node), {}});
        }
        const std::string tail = broker::cluster::logTail(node.logFile, lines);
        std::size_t begin = 0;
        while (begin < tail.size()) {
            const auto end = std::min(tail.find('\n', begin), tail.size());
            print(shownLine(prefixOf(node) + tail.substr(begin, end - begin)));
            begin = end + 1;
        }
    }
    for (; !followed.empty(); std::this_thread::sleep_for(kFollowPause))
        for (auto& each : followed)
            each.follow();
    return kOk;
}

} // namespace app::cli
