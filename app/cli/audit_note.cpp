#include "app/cli/audit_note.h"

#include "app/cli/cli.h"
#include "app/cli/output.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/base/user_name.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace app::cli {
namespace {

constexpr off_t kBytesMax = 8 << 20; ///< where no window ever takes them over

std::int64_t nowMs() {
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch())
        .count();
}

void append(const nlohmann::ordered_json& line) {
    const std::string path = broker::cluster::stateDirectory() + "/audit.notes";
    const int fd = ::open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0)
        return;
    struct stat file{};
    if (::flock(fd, LOCK_EX) == 0 && ::fstat(fd, &file) == 0 && file.st_size < kBytesMax) {
        const std::string text = line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + '\n';
        [[maybe_unused]] const auto written = ::write(fd, text.data(), text.size());
    }
    ::close(fd);
}

/// "ssl.keystore.password=..." of a setting that has a secret: the log is read and exported.
std::string withoutSecret(const std::string& word) {
    // The setting may follow an option, as in --set=NAME=VALUE.
    for (auto equals = word.find('='); equals != std::string::npos; equals = word.find('=', equals + 1))
        if (broker::namesSecret(word.substr(0, equals)))
            return word.substr(0, equals + 1) + "...";
    return word;
}

} // namespace

std::string beginNote(const AuditNote& change) {
    static int count = 0; // `serve` can make several changes in a millisecond.
    const std::int64_t began = nowMs();
    std::string id = fmt::format("{}-{}-{}", ::getpid(), began, ++count);
    append({{"id", id},
            {"startedMs", began},
            {"kind", change.kind},
            {"cluster", change.cluster},
            {"broker", change.broker},
            {"before", change.before},
            {"after", change.after},
            {"command", change.command},
            {"actor", broker::userName()}});
    return id;
}

void endNote(const std::string& id, bool done, const std::string& detail) {
    append({{"id", id}, {"endedMs", nowMs()}, {"done", done}, {"detail", detail}});
}

int noted(const AuditNote& change, const std::function<int()>& act) {
    const std::string id = beginNote(change);
    const int code = act();
    endNote(id, code == kOk, code == kOk ? std::string() : lastReported());
    return code;
}

std::string commandLine(const std::vector<std::string>& words) {
    std::string line = "samsa cluster";
    for (const auto& typed : words) {
        const std::string word = withoutSecret(typed);
        const bool plain =
            !word.empty() && word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                                                    "0123456789_./:@%+=,-") == std::string::npos;
        line += ' ';
        if (plain) {
            line += word;
            continue;
        }
        line += '\'';
        for (const char c : word)
            line += c == '\'' ? std::string("'\\''") : std::string(1, c);
        line += '\'';
    }
    return line;
}

} // namespace app::cli
