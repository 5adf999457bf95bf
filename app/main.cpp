// samsa: hands over to the program that does the job. They are programs of their own, and this one links no library,
// because loading Qt, librdkafka or OpenSSL costs more than starting a cluster.
#include "embedded-broker/platform/own_program.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <string_view>

namespace {

/// These verbs of `samsa cluster` are operations of models/lab.
constexpr std::array<std::string_view, 18> kLabVerbs{
    "chaos", "checkup",    "clients",      "clock",  "compact",  "delete-snapshot", "fault",     "faults",   "fork",
    "heal",  "like-kafka", "metadata-log", "rewind", "segments", "snapshot",        "snapshots", "timeline", "traffic"};

/// Other tools have these verbs of `cluster`, and app/commands/habits.cpp knows what they mean here.
constexpr std::array<std::string_view, 6> kForeignVerbs{"config", "describe", "health", "info", "logdirs", "metadata"};
constexpr std::array<std::string_view, 4> kAddressOptions{"-b", "--bootstrap-server", "-F", "-X"};

/// The window has only long options, and those of Qt, such as -style.
bool isCommandOption(std::string_view word) {
    constexpr std::array<std::string_view, 8> kLong{
        "--help", "--cluster", "--bootstrap-server", "--brokers", "--command-config", "--registry", "--json", "--yes"};
    return std::ranges::count(kLong, std::string_view(word.begin(), std::ranges::find(word, '='))) > 0 ||
           (word.size() == 2 && word != "-v") || (word.size() > 2 && word[1] >= 'A' && word[1] <= 'Z');
}

/// The verbs of `samsa cluster` take NAME first, so "VERB ... -c NAME" becomes "VERB NAME ...".
void moveClusterName(char** afterVerb, char** end) {
    for (char** word = afterVerb; word + 1 < end && std::string_view(*word) != "--"; ++word)
        if (const std::string_view option = *word;
            (option == "-c" || option == "--cluster") && word[1][0] != '-' && word[1][0] != 0) {
            *word = word[1];
            std::copy(word + 2, end + 1, word + 1);
            std::rotate(afterVerb, word, word + 1);
            return;
        }
}

platform::ProgramPath pathOf(const char* program) {
    std::array<char, 32> name{};
    std::snprintf(name.data(), name.size(), "samsa-%s", program);
    return platform::besideThisProgram(name.data());
}

bool isInstalled(const char* program) {
    return platform::isInstalled(pathOf(program));
}

/// The program does not get the first `skipped` arguments.
int become(const char* program, char** argv, int skipped = 0) {
    const auto path = pathOf(program);
    platform::become(path, argv + skipped);
    const int error = errno;
    // The engine's packages have no program that needs Qt. There, samsa-cli does the job or says what is missing.
    if (error == ENOENT && !isInstalled("commands") && !isInstalled("window"))
        platform::become(pathOf("cli"), argv);
    std::fprintf(stderr, "samsa: cannot start %s: %s; it must be next to samsa, so reinstall or rebuild\n", path.data(),
                 std::strerror(error));
    return 1;
}

} // namespace

int main(int argc, char** argv) {
    char** const end = argv + argc;
    std::array<char, 7> helpOption{"--help"};
    if (argc > 2 && std::string_view(argv[1]) == "help" && argv[2][0] != '-' && std::string_view(argv[2]) != "commands")
        *std::copy(argv + 2, end, argv + 1) = helpOption.data();
    const std::string_view first = argc > 1 ? argv[1] : "";
    if (first == "demo" || first == "self-test")
        return become(argv[1], argv, 1);
    if (first == "cluster" && argc > 2) {
        const std::string_view verb = argv[2];
        if (std::ranges::count(kForeignVerbs, verb) > 0 ||
            (verb == "status" && std::find_first_of(argv, end, kAddressOptions.begin(), kAddressOptions.end()) != end))
            return become("commands", argv);
        moveClusterName(argv + 3, end);
        if (std::ranges::count(kLabVerbs, verb) > 0)
            return become("commands", argv);
    }
    if (first == "cluster" || first == "--version" || first == "version" || first == "-V")
        return become("cli", argv);
    const bool window = first.empty() || (first[0] == '-' && !isCommandOption(first)) || first.starts_with("samsa:");
    return become(window ? "window" : "commands", argv);
}
