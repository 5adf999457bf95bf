#include "app/cli/commands_program.h"

#include "app/common/exit_code.h"
#include "embedded-broker/cluster/files.h"

#include <array>
#include <cerrno>
#include <filesystem>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace app::cli {

using broker::cluster::UniqueFd;

bool readToEnd(int descriptor, std::string& content, std::size_t bytesMax) {
    std::array<char, 1 << 16> buffer{};
    while (content.size() <= bytesMax) {
        const auto count = ::read(descriptor, buffer.data(), buffer.size());
        if (count > 0)
            content.append(buffer.data(), static_cast<std::size_t>(count));
        else if (count == 0 || errno != EINTR)
            return count == 0;
    }
    errno = EFBIG;
    return false;
}

std::vector<char*> pointersTo(std::vector<std::string>& words) {
    std::vector<char*> pointers;
    pointers.reserve(words.size() + 1);
    for (auto& word : words)
        pointers.push_back(word.data());
    pointers.push_back(nullptr);
    return pointers;
}

broker::Result<std::string> commandsProgram(std::string_view feature) {
    std::error_code ignored;
    std::string program = std::filesystem::read_symlink("/proc/self/exe", ignored).replace_filename("samsa-commands");
    if (::access(program.c_str(), X_OK) != 0)
        return broker::fail(
            broker::ErrorCode::Unsupported,
            fmt::format("{} needs the whole of Samsa, and this is the engine alone; install Samsa and run "
                        "that, or give a test suite its path in the variable SAMSA",
                        feature));
    return program;
}

broker::Result<CommandOutput> runSamsa(std::string_view feature, std::vector<std::string> words,
                                       const std::string& input) {
    constexpr std::size_t outputBytesMax = 1 << 30;
    const std::string program = TRY(commandsProgram(feature));
    words.insert(words.begin(), "samsa");
    std::array<UniqueFd, 3> streams;
    for (auto& stream : streams)
        stream.reset(::memfd_create("samsa-command", MFD_CLOEXEC));
    if (!streams.back() || ::pwrite(streams[0].get(), input.data(), input.size(), 0) != std::ssize(input))
        return std::unexpected(broker::systemError("pass input to", program, errno));
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    for (int number = 0; const auto& stream : streams)
        ::posix_spawn_file_actions_adddup2(&actions, stream.get(), number++);
    pid_t pid = 0;
    const int failed = ::posix_spawn(&pid, program.c_str(), &actions, nullptr, pointersTo(words).data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (failed != 0)
        return std::unexpected(broker::systemError("start", program, failed));
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR)
        ;
    CommandOutput output{WIFEXITED(status) ? WEXITSTATUS(status) : kFailure};
    for (const auto& [stream, text] : {std::pair{streams[1].get(), &output.out}, {streams[2].get(), &output.err}})
        if (::lseek(stream, 0, SEEK_SET) != 0 || !readToEnd(stream, *text, outputBytesMax))
            return std::unexpected(broker::systemError("read the output of", program, errno));
    return output;
}

} // namespace app::cli
