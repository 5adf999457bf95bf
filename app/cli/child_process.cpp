#include "app/cli/child_process.h"

#include "app/cli/commands_program.h"
#include "embedded-broker/cluster/processes.h"

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;

namespace app::cli {

namespace {

std::atomic<pid_t> runningChild = 0; // only the handler below and runCommand use it
volatile std::sig_atomic_t lastSignal = 0;

/// What a terminal sends goes to its whole foreground group: the child has it already, and to many programs a second
/// Ctrl+C means that they shall not clean up.
void passOn(int signal, siginfo_t* info, void*) {
    const int before = errno;
    lastSignal = signal;
    const bool hasIt = info->si_code == SI_KERNEL && ::getpgid(runningChild) == ::getpgrp();
    if (runningChild > 0 && !hasIt)
        ::kill(runningChild, signal);
    errno = before;
}

} // namespace

int runCommand(std::vector<std::string> command, const std::vector<std::string>& environment,
               const std::stop_token& stop) {
    const auto argv = pointersTo(command);
    for (const auto& one : environment) {
        const auto equals = one.find('=');
        ::setenv(one.substr(0, equals).c_str(), one.substr(equals + 1).c_str(), 1);
    }

    // From the first moment on a signal must not end us: the cluster has to be cleaned up after the command.
    sigset_t passed;
    sigset_t before;
    ::sigemptyset(&passed);
    for (const int signal : {SIGTERM, SIGINT, SIGHUP})
        ::sigaddset(&passed, signal);
    ::sigprocmask(SIG_BLOCK, &passed, &before);
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setsigmask(&attributes, &before);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
    std::vector<int> early; // nobody else was there to get them
    const timespec noWait{};
    for (int signal = 0; (signal = ::sigtimedwait(&passed, nullptr, &noWait)) > 0;)
        early.push_back(signal);
    pid_t pid = 0;
    const int failed = ::posix_spawnp(&pid, argv[0], nullptr, &attributes, argv.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    if (failed != 0) {
        ::sigprocmask(SIG_SETMASK, &before, nullptr);
        fmt::print(stderr, "samsa: cannot run {}: {}\n", command.front(), std::strerror(failed));
        return failed == ENOENT ? 127 : 126;
    }
    runningChild = pid;
    struct sigaction action{};
    action.sa_sigaction = passOn;
    action.sa_flags = SA_SIGINFO;
    for (const int signal : {SIGTERM, SIGINT, SIGHUP})
        ::sigaction(signal, &action, nullptr);
    for (const int signal : early) {
        lastSignal = signal;
        ::kill(pid, signal);
    }
    ::sigprocmask(SIG_SETMASK, &before, nullptr);

    const std::stop_callback ending(stop, [] {
        if (const pid_t child = runningChild; child > 0)
            broker::cluster::signalTree(child, SIGTERM);
    });
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR)
        ;
    runningChild = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int receivedSignal() {
    return lastSignal;
}

} // namespace app::cli
