#include "models/network/child_process.h"

#include "models/network/waiting.h"

#include <QFile>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

extern char** environ;

namespace models::network {
namespace {

std::vector<char*> pointersTo(QByteArrayList& texts) {
    std::vector<char*> all;
    all.reserve(static_cast<std::size_t>(texts.size()) + 1);
    for (auto& text : texts)
        all.push_back(text.data());
    all.push_back(nullptr);
    return all;
}

QByteArrayList environmentWith(const QByteArrayList& replacements) {
    QByteArrayList all = replacements;
    for (char** each = environ; *each != nullptr; ++each) {
        const QByteArray variable(*each), name = variable.left(variable.indexOf('=') + 1);
        if (std::ranges::none_of(replacements, [&name](const QByteArray& other) { return other.startsWith(name); }))
            all.append(variable);
    }
    return all;
}

bool makePipe(Descriptor& ours, Descriptor& theirs) {
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0)
        return false;
    ours = Descriptor(ends[0]);
    theirs = Descriptor(ends[1]);
    ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
    return true;
}

/// Runs after fork, where only system calls are allowed.
[[noreturn]] void become(const char* program, char* const* arguments, char* const* environment, int output, int words,
                         pid_t parent) {
    ::setsid(); // The child gets neither a terminal to prompt on nor the Ctrl+C that is meant for us.
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != parent)
        ::_exit(127);
    const int nothing = ::open("/dev/null", O_RDWR);
    ::dup2(nothing, 0);
    ::dup2(output >= 0 ? output : nothing, 1);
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

Result<ChildProcess> startChild(ChildCommand command) {
    const QString what = QString::fromLocal8Bit(command.arguments.value(0));
    const QByteArray program = QFile::encodeName(command.program);
    auto environment = environmentWith(command.environment);
    const auto argumentPointers = pointersTo(command.arguments), environmentPointers = pointersTo(environment);
    ChildProcess process;
    Descriptor output, words;
    if (!makePipe(process.words, words) || (command.hasOutput && !makePipe(process.output, output)))
        return failed(what, errno);
    const pid_t parent = ::getpid();
    process.pid = ::fork();
    if (process.pid == 0)
        become(program.constData(), argumentPointers.data(), environmentPointers.data(), output.get(), words.get(),
               parent);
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
