// samsa: hands over to the program that does the job. They are programs of their own, and this one links no library,
// because loading Qt, librdkafka or OpenSSL costs more than starting a cluster.
#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstring>
#include <string_view>
#include <unistd.h>

namespace {

/// These verbs of `samsa cluster` are operations of models/lab.
constexpr std::array<std::string_view, 18> kLabVerbs{
    "chaos", "checkup",    "clients",      "clock",  "compact",  "delete-snapshot", "fault",     "faults",   "fork",
    "heal",  "like-kafka", "metadata-log", "rewind", "segments", "snapshot",        "snapshots", "timeline", "traffic"};

int become(const char* program, char** argv) {
    std::array<char, PATH_MAX> self{};
    const auto length = ::readlink("/proc/self/exe", self.data(), self.size() - 1);
    const auto folder = length > 0 ? std::string_view(self.data()).rfind('/') : 0;
    std::array<char, PATH_MAX + NAME_MAX> path{};
    std::snprintf(path.data(), path.size(), "%.*s/samsa-%s", static_cast<int>(folder), self.data(), program);
    ::execv(path.data(), argv);
    std::fprintf(stderr, "samsa: cannot start %s: %s; it must be next to samsa, so reinstall or rebuild\n", path.data(),
                 std::strerror(errno));
    return 1;
}

} // namespace

int main(int argc, char** argv) {
    const std::string_view first = argc > 1 ? argv[1] : "";
    if (first == "demo")
        return become("demo", argv + 1);
    if (first == "cluster" && argc > 2 && std::ranges::find(kLabVerbs, argv[2]) != kLabVerbs.end())
        return become(SAMSA_COMMANDS_PROGRAM, argv);
    if (first == "cluster" || first == "--version")
        return become("cli", argv);
    // The commands answer --help, and tell someone who names the cluster first where that option belongs.
    for (const std::string_view option : {"--help", "-h", "-c", "--cluster", "-b", "--bootstrap-server", "-F"})
        if (first == option)
            return become(SAMSA_COMMANDS_PROGRAM, argv);
    // Other options and links (samsa:...) are the window's.
    const bool window = first.empty() || first[0] == '-' || first.starts_with("samsa:");
    return become(window ? "window" : SAMSA_COMMANDS_PROGRAM, argv);
}
