#include "embedded-broker/cluster/processes.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <map>
#include <sstream>
#include <unistd.h>

namespace broker::cluster {

namespace {

std::vector<std::int32_t> allProcesses() {
    std::vector<std::int32_t> pids;
    std::error_code error;
    for (std::filesystem::directory_iterator it("/proc", error), end; !error && it != end; it.increment(error))
        if (const std::int32_t pid = std::atoi(it->path().filename().c_str()); pid > 0)
            pids.push_back(pid);
    return pids;
}

/// Negative if the process has ended, even if it has not been reaped.
std::int32_t parentOfLiving(std::int32_t pid) {
    std::ostringstream text;
    text << std::ifstream(fmt::format("/proc/{}/stat", pid)).rdbuf();
    std::istringstream fields(text.str().substr(text.str().rfind(')') + 1)); // Its name may contain anything.
    char state = 'Z';
    std::int32_t parent = -1;
    fields >> state >> parent;
    return state == 'Z' ? -1 : parent;
}

} // namespace

std::vector<std::int32_t> processesOfSession(std::int32_t session) {
    auto pids = allProcesses();
    std::erase_if(pids, [session](std::int32_t pid) { return ::getsid(pid) != session || parentOfLiving(pid) < 0; });
    return pids;
}

void signalSession(std::int32_t session, int signal) {
    if (session <= 1)
        return;
    ::kill(-session, signal);
    std::vector<std::int32_t> groups{session};
    for (const std::int32_t pid : processesOfSession(session)) {
        if (const std::int32_t group = ::getpgid(pid); group > 1 && std::ranges::count(groups, group) == 0) {
            groups.push_back(group);
            ::kill(-group, signal);
        }
    }
}

void signalTree(std::int32_t pid, int signal) {
    std::multimap<std::int32_t, std::int32_t> children;
    for (const std::int32_t each : allProcesses())
        children.emplace(parentOfLiving(each), each);
    for (std::vector<std::int32_t> left{pid}; !left.empty();) {
        const std::int32_t next = left.back();
        left.pop_back();
        ::kill(next, signal);
        while (const auto child = children.extract(next))
            left.push_back(child.mapped());
    }
}

} // namespace broker::cluster
