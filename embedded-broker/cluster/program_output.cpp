#include "embedded-broker/cluster/program_output.h"

#include "embedded-broker/cluster/files.h"

#include <cerrno>
#include <fcntl.h>
#include <spawn.h>
#include <sstream>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;

namespace broker::cluster {

namespace {

constexpr std::size_t kOutputMax = 64 * 1024;

Result<UniqueFd> inMemory(const std::string& text) {
    UniqueFd file(::memfd_create("input", MFD_CLOEXEC));
    if (file.get() < 0 || ::write(file.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size()))
        return std::unexpected(systemError("write", "input", errno));
    ::lseek(file.get(), 0, SEEK_SET);
    return file;
}

} // namespace

std::string ProgramOutput::lastLine() const {
    std::string last;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);)
        if (!line.empty())
            last = line;
    constexpr std::string_view kPrefix = "samsa-broker: ";
    return last.starts_with(kPrefix) ? last.substr(kPrefix.size()) : last;
}

Result<ProgramOutput> outputOf(const std::vector<std::string>& command, const std::string& input) {
    const auto given = TRY(inMemory(input));
    int pipe[2];
    if (::pipe2(pipe, O_CLOEXEC) != 0)
        return std::unexpected(systemError("pipe", command.front(), errno));
    const UniqueFd ours(pipe[0]);
    UniqueFd theirs(pipe[1]);
    std::vector<char*> argv;
    argv.reserve(command.size() + 1);
    for (const auto& argument : command)
        argv.push_back(const_cast<char*>(argument.c_str()));
    argv.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, given.get(), STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, theirs.get(), STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, theirs.get(), STDERR_FILENO);
    pid_t pid = 0;
    const int failed = ::posix_spawn(&pid, argv[0], &actions, nullptr, argv.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    theirs.reset();
    if (failed != 0)
        return std::unexpected(systemError("start", command.front(), failed));
    ProgramOutput result;
    char buffer[4096];
    for (ssize_t n = 0; (n = ::read(ours.get(), buffer, sizeof buffer)) != 0;) {
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            break;
        if (result.text.size() < kOutputMax)
            result.text.append(buffer, static_cast<std::size_t>(n));
    }
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    result.succeeded = WIFEXITED(status) && WEXITSTATUS(status) == 0;
    return result;
}

} // namespace broker::cluster
