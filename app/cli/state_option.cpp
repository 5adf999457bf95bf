#include "app/cli/state_option.h"

#include "app/cli/output.h"
#include "app/common/exit_code.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace app::cli {
namespace {

constexpr std::size_t kStateBytesMax = 128 << 20;

/// Returns false, with errno set, if reading fails or the content is too large.
bool readToEnd(int descriptor, std::string& content) {
    std::array<char, 1 << 16> buffer{};
    while (content.size() <= kStateBytesMax) {
        const auto count = ::read(descriptor, buffer.data(), buffer.size());
        if (count > 0)
            content.append(buffer.data(), static_cast<std::size_t>(count));
        else if (count == 0 || errno != EINTR)
            return count == 0;
    }
    errno = EFBIG;
    return false;
}

struct MemoryFile {
    MemoryFile() = default;
    MemoryFile(const MemoryFile&) = delete;
    MemoryFile& operator=(const MemoryFile&) = delete;
    ~MemoryFile() { ::close(descriptor); }
    int descriptor = ::memfd_create("samsa-state", MFD_CLOEXEC);
};

struct StateAnswer {
    int code = kFailure;
    nlohmann::json json = nlohmann::json::object();
};

/// Runs `samsa state VERB - --json OPTIONS` with the content as its input. The command prints its own errors.
StateAnswer runStateCommand(const std::string& verb, const std::vector<std::string>& options,
                            const std::string& content) {
    std::error_code ignored;
    const std::string program =
        std::filesystem::read_symlink("/proc/self/exe", ignored).replace_filename("samsa-commands");
    std::vector<std::string> words{"samsa", "state", verb, "-", "--json"};
    words.insert(words.end(), options.begin(), options.end());
    std::vector<char*> argv;
    argv.reserve(words.size() + 1);
    for (auto& word : words)
        argv.push_back(word.data());
    argv.push_back(nullptr);

    const MemoryFile input;
    const MemoryFile output;
    if (output.descriptor < 0 ||
        ::pwrite(input.descriptor, content.data(), content.size(), 0) != static_cast<ssize_t>(content.size()))
        return {
            report({broker::ErrorCode::Unavailable, fmt::format("cannot pass the file on: {}", std::strerror(errno))})};
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, input.descriptor, STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output.descriptor, STDOUT_FILENO);
    pid_t pid = 0;
    const int failed = ::posix_spawn(&pid, program.c_str(), &actions, nullptr, argv.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (failed != 0)
        return {report({broker::ErrorCode::Unsupported,
                        fmt::format("--state needs {}, which is not part of a build without Qt: {}", program,
                                    std::strerror(failed))})};
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR)
        ;
    StateAnswer answer{WIFEXITED(status) ? WEXITSTATUS(status) : kFailure};
    if (std::string text; ::lseek(output.descriptor, 0, SEEK_SET) == 0 && readToEnd(output.descriptor, text))
        if (auto parsed = nlohmann::json::parse(text, nullptr, false); parsed.is_object())
            answer.json = std::move(parsed);
    return answer;
}

} // namespace

int StateOption::load(const std::optional<std::string>& file, broker::cluster::ClusterSpec& spec) {
    if (!file)
        return kOk;
    const std::string& path = *file;
    const int descriptor = path == "-" ? ::dup(STDIN_FILENO) : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool isRead = descriptor >= 0 && readToEnd(descriptor, m_content);
    const std::string reason = std::strerror(errno);
    if (descriptor >= 0)
        ::close(descriptor);
    if (!isRead)
        return reportUsage(fmt::format("--state: cannot read '{}': {}", printable(path), reason));
    auto checked = runStateCommand("check", {}, m_content);
    m_isLoaded = checked.code == kOk;
    if (m_isLoaded && !spec.registry && checked.json["declared"]["subjects"] > 0)
        spec.registry = true;
    return checked.code;
}

int StateOption::apply(const std::string& cluster, bool json) const {
    if (!m_isLoaded)
        return kOk;
    std::fflush(stdout);
    auto applied = runStateCommand("apply", {"--fit", "--yes", "-c", "local:" + cluster}, m_content);
    if (applied.code != kOk) {
        fmt::print(stderr, "samsa: {} started, but the state file was not applied completely\n", cluster);
        return applied.code;
    }
    std::vector<std::string> lines;
    if (const auto& reason = applied.json["nothingToDo"]; reason.is_string()) {
        lines.push_back(fmt::format("State: nothing to change: {}.", reason.get<std::string>()));
    } else if (auto& plan = applied.json["plan"]; plan.is_object()) {
        lines.push_back(
            fmt::format("State: applied {} change{}.", plan["lines"].size(), plan["lines"].size() == 1 ? "" : "s"));
        for (const auto& warning : plan["warnings"])
            lines.push_back(warning.get<std::string>());
        for (const auto& loss : plan["losses"])
            lines.push_back(loss.get<std::string>());
    }
    for (const auto& line : lines) // With --json, standard output has only the cluster's document.
        fmt::print(json ? stderr : stdout, "{}\n", printable(line));
    return kOk;
}

} // namespace app::cli
