#include "models/network/ssh_process.h"

#include "models/network/waiting.h"

#include <QStandardPaths>
#include <algorithm>
#include <cctype>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

extern char** environ;

namespace models::network {
namespace {

constexpr std::size_t kFolderBytesMax = 80; ///< a socket's whole path has 107

std::vector<QByteArray> argumentsOf(const SshTarget& place, const QByteArray& socksSocket, bool asks) {
    std::vector<QByteArray> all{"ssh", "-N", "-D", socksSocket};
    const auto set = [&all](const char* option) {
        all.emplace_back("-o");
        all.emplace_back(option);
    };
    if (!asks)
        set("BatchMode=yes");
    // Forwardings of the user's configuration may be taken by another ssh of theirs: ours goes on without.
    set("ExitOnForwardFailure=no");
    // One that the user has open already would keep our door, and not end with us.
    set("ControlMaster=no");
    set("ControlPath=none");
    set("ConnectTimeout=20");
    set("ServerAliveInterval=15");
    set("ServerAliveCountMax=3");
    set("LogLevel=INFO"); // why it fails, and why a server is not reached
    if (place.port > 0) {
        all.emplace_back("-p");
        all.push_back(QByteArray::number(place.port));
    }
    if (!place.user.isEmpty()) {
        all.emplace_back("-l");
        all.push_back(place.user.toLocal8Bit());
    }
    all.emplace_back("--");
    all.push_back(place.host.toLocal8Bit());
    return all;
}

std::vector<char*> pointersTo(std::vector<QByteArray>& texts) {
    std::vector<char*> all;
    all.reserve(texts.size() + 1);
    for (auto& text : texts)
        all.push_back(text.data());
    all.push_back(nullptr);
    return all;
}

/// After fork, where only system calls are allowed.
[[noreturn]] void become(const char* program, char* const* arguments, char* const* environment, int words,
                         pid_t parent) {
    ::setsid(); // neither a terminal to ask on, nor the Ctrl+C that is meant for us
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != parent)
        ::_exit(127);
    const int nothing = ::open("/dev/null", O_RDWR);
    ::dup2(nothing, 0);
    ::dup2(nothing, 1);
    ::dup2(words, 2);
    ::close_range(3, ~0U, 0);
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    for (const int signal : {SIGPIPE, SIGINT, SIGHUP, SIGTERM, SIGCHLD})
        ::signal(signal, SIG_DFL);
    ::execve(program, arguments, environment);
    ::_exit(127);
}

} // namespace

Result<QByteArray> privateFolder() {
    for (const char* name : {"XDG_RUNTIME_DIR", "TMPDIR", ""}) {
        QByteArray path = *name == '\0' ? QByteArray("/tmp") : qgetenv(name);
        // ssh reads colons, backslashes and percent signs in it.
        const bool plain = std::all_of(path.begin(), path.end(), [](char c) {
            return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/' || c == '-' || c == '_' || c == '.';
        });
        path += "/samsa-ssh-XXXXXX";
        if (!path.startsWith('/') || !plain || static_cast<std::size_t>(path.size()) > kFolderBytesMax)
            continue;
        if (::mkdtemp(path.data()) != nullptr)
            return path;
    }
    return fail(ErrorCode::Storage, QStringLiteral("ssh"), QStringLiteral("could not create a folder for its socket"));
}

Result<SshProcess> startSsh(const SshTarget& place, const QByteArray& socksSocket) {
    const QString what = QStringLiteral("ssh");
    const QByteArray program = QStandardPaths::findExecutable(QStringLiteral("ssh")).toLocal8Bit();
    if (program.isEmpty())
        return fail(ErrorCode::NotFound, what, QStringLiteral("ssh is not installed: install the OpenSSH client"));
    const bool asks = !qEnvironmentVariableIsEmpty("SSH_ASKPASS") && qgetenv("SSH_ASKPASS_REQUIRE") != "never";
    auto arguments = argumentsOf(place, socksSocket, asks);
    std::vector<QByteArray> environment;
    for (char** each = environ; *each != nullptr; ++each)
        if (!QByteArray(*each).startsWith("SSH_ASKPASS_REQUIRE="))
            environment.emplace_back(*each);
    environment.emplace_back(asks ? "SSH_ASKPASS_REQUIRE=force"
                                  : "SSH_ASKPASS_REQUIRE=never"); // of a jump host's ssh, too
    const auto argumentPointers = pointersTo(arguments), environmentPointers = pointersTo(environment);
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0)
        return failed(what, errno);
    SshProcess process;
    process.words = Descriptor(ends[0]);
    const Descriptor theirs(ends[1]);
    ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
    const pid_t parent = ::getpid();
    process.pid = ::fork();
    if (process.pid == 0)
        become(program.constData(), argumentPointers.data(), environmentPointers.data(), theirs.get(), parent);
    if (process.pid < 0)
        return failed(what, errno);
    process.ended = Descriptor(static_cast<int>(::syscall(SYS_pidfd_open, process.pid, 0)));
    if (!process.ended) {
        const int error = errno;
        ::kill(process.pid, SIGKILL);
        ::waitpid(process.pid, nullptr, 0);
        return failed(what, error);
    }
    return process;
}

} // namespace models::network
