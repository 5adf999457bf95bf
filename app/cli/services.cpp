#include "app/cli/services.h"

#include "app/cli/commands_program.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/cluster/processes.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>

namespace app::cli {

using namespace broker::cluster;
using broker::Result;

namespace {

constexpr broker::Duration kStartWatched = broker::milliseconds(200);
constexpr int kStopSeconds = 20;

/// The service's standard output goes to standard error.
Result<pid_t> spawnShell(const std::string& command, std::vector<std::string> environment) {
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    ::posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO);
    sigset_t none;
    ::sigemptyset(&none);
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setsigmask(&attributes, &none);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSID);
    std::vector<std::string> words{"sh", "-c", command};
    pid_t pid = 0;
    const int failed =
        ::posix_spawn(&pid, "/bin/sh", &actions, &attributes, pointersTo(words).data(), pointersTo(environment).data());
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    if (failed != 0)
        return std::unexpected(broker::systemError("start", "/bin/sh", failed));
    return pid;
}

std::string endingOf(int code) {
    if (code == 126 || code == 127)
        return code == 127 ? "cannot start, because its program was not found"
                           : "cannot start, because its program cannot be executed";
    return code > 128 ? fmt::format("ended with signal {} ({})", code - 128, ::strsignal(code - 128))
                      : fmt::format("exited with code {}", code);
}

} // namespace

struct Services::Service {
    Service(const std::string& cluster, std::string serviceName, std::string shellCommand)
        : name(std::move(serviceName))
        , command(std::move(shellCommand))
        , lab(cluster) {}

    /// Tells the lab its session, or zero. Returns whether the lab had killed it.
    Result<bool> announce(pid_t leader) {
        return TRY(lab.call("service", {{"name", name}, {"pid", leader}})).value("crashed", false);
    }

    std::string name;
    std::string command;
    LabClient lab; ///< The supervisor kills the service when this connection closes.
    std::thread keeper;
    int starts = 0;
    pid_t session = 0;                   ///< Guarded by the mutex.
    std::atomic<int> stopSignal = 0;     ///< Set under the mutex.
    std::atomic<bool> isRunning = false; ///< Also while it is being started again.
};

Services::Services(std::string cluster, const std::vector<std::string>& environment)
    : m_cluster(std::move(cluster))
    , m_environment(environment) {
    for (char** each = environ; *each != nullptr; ++each) {
        const std::string_view variable = *each;
        const auto hasItsName = [name = variable.substr(0, variable.find('=') + 1)](const std::string& own) {
            return own.starts_with(name);
        };
        if (std::ranges::none_of(environment, hasItsName))
            m_environment.emplace_back(variable);
    }
}

Services::~Services() {
    stop();
}

Result<void> Services::add(const std::string& name, const std::string& command) {
    if (command.find_first_not_of(" \t\n") == std::string::npos)
        return broker::fail(broker::ErrorCode::InvalidArgument, fmt::format("the service '{}' needs a command", name));
    auto service = std::make_unique<Service>(m_cluster, name, command);
    TRY(service->announce(0));
    m_services.push_back(std::move(service));
    return {};
}

void Services::start() {
    // Signals are for the thread that runs the command, so the keepers begin with all of them blocked.
    sigset_t all;
    sigset_t before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, &before);
    for (const auto& service : m_services) {
        if (service->keeper.joinable())
            continue;
        service->isRunning = true;
        service->keeper = std::thread(&Services::keep, this, std::ref(*service));
    }
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    for (const auto deadline = monotonic() + kStartWatched; anyIsRunning() && !failure() && monotonic() < deadline;)
        std::this_thread::sleep_for(broker::milliseconds(10));
}

void Services::keep(Service& service) {
    Result<bool> again = true;
    while (again == true)
        again = runOnce(service);
    if (!again)
        fail(service, kFailure, "could not be kept running: " + again.error().message);
    service.isRunning = false;
}

Result<bool> Services::runOnce(Service& service) {
    pid_t pid = 0;
    {
        const std::scoped_lock lock(m_mutex);
        if (service.stopSignal != 0)
            return false;
        pid = service.session = TRY(spawnShell(service.command, m_environment));
    }
    ++service.starts;
    const auto announced = service.announce(pid);
    siginfo_t end{};
    if (announced) // The shell is reaped last, so that no other process gets the number of its session meanwhile.
        ::waitid(P_PID, static_cast<id_t>(pid), &end, WEXITED | WNOWAIT);
    const int code = end.si_code == CLD_EXITED ? end.si_status : 128 + end.si_status;
    // The shell may end before the programs that it has started.
    while ((code == 0 || service.stopSignal != 0) && service.stopSignal != SIGKILL && !processesOfSession(pid).empty())
        std::this_thread::sleep_for(broker::milliseconds(100));
    const auto crashed = announced ? service.announce(0) : announced;
    {
        const std::scoped_lock lock(m_mutex);
        signalSession(std::exchange(service.session, 0), SIGKILL);
    }
    ::waitpid(pid, nullptr, 0);
    if (crashed == false && code != 0 && service.stopSignal == 0)
        fail(service, code, endingOf(code) + (service.starts > 1 ? " after Samsa had killed and restarted it" : ""));
    return crashed;
}

void Services::fail(const Service& service, int code, const std::string& what) {
    const std::scoped_lock lock(m_mutex);
    if (!m_failure)
        m_failure = {code, fmt::format("the service {} {}; its command is: {}", service.name, what, service.command)};
    m_failed.request_stop();
}

void Services::stop() {
    const auto signalAll = [this](int signal) {
        const std::scoped_lock lock(m_mutex);
        for (const auto& service : m_services) {
            service->stopSignal = signal;
            if (service->session == 0)
                continue;
            signalSession(service->session, signal);
            if (signal == SIGKILL)
                fmt::print(stderr, "samsa: the service {} did not end within {} s of SIGTERM, so it was killed\n",
                           service->name, kStopSeconds);
        }
    };
    signalAll(SIGTERM);
    for (const auto deadline = monotonic() + broker::seconds(kStopSeconds); anyIsRunning() && monotonic() < deadline;)
        std::this_thread::sleep_for(broker::milliseconds(10));
    signalAll(SIGKILL);
    for (const auto& service : m_services)
        if (service->keeper.joinable())
            service->keeper.join();
    m_services.clear();
}

bool Services::anyIsRunning() const {
    return std::ranges::any_of(m_services, [](const auto& service) { return service->isRunning.load(); });
}

std::optional<Services::Failure> Services::failure() const {
    const std::scoped_lock lock(m_mutex);
    return m_failure;
}

std::optional<Services::Failure> Services::takeFailure() {
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_failure, std::nullopt);
}

} // namespace app::cli
