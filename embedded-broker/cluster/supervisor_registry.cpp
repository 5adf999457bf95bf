// The schema registry of a supervisor: started with the brokers, started again when it dies, ended with them.
#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/registry_process.h"
#include "embedded-broker/cluster/supervisor.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>

namespace broker::cluster {

namespace {

constexpr Duration kStartTimeout = seconds(120); // it waits for the brokers, and those of Apache Kafka take long
constexpr Duration kRegistryStopTimeout = seconds(5);
constexpr Duration kPauseMax = seconds(10); ///< between two attempts to start it
constexpr std::uint64_t kRegistryLogBytesMax = 4 << 20;
constexpr int kRegistryLogTailLines = 20;

} // namespace

Result<void> Supervisor::startRegistry() {
    auto& one = m_registry;
    if (m_file.registryPort == 0 || one.pid != 0) {
        one.again = {};
        return {};
    }
    TRY(checkRegistryPort(m_file));
    auto command = TRY(registryCommand(m_file, m_paths));
    const std::string log = m_paths.registryLog();
    one.logFrom = startOfNewLog(log, kRegistryLogBytesMax);
    auto child = TRY(startChild(command, log, m_paths.directory));
    one.again = {}; // not before: where it cannot start now, it is tried again as it would have been
    one.pid = child.pid;
    one.ready = std::move(child.ready);
    one.readyText.clear();
    one.served = false;
    one.lastExit.clear();
    one.lastTail.clear();
    one.deadline = monotonic() + kStartTimeout;
    watch(one.ready.get());
    enterRegistry(NodeState::Starting);
    return {};
}

void Supervisor::stopRegistry() {
    auto& one = m_registry;
    one.again = {};
    if (one.pid == 0)
        return;
    // All that it has answered is in the cluster: nothing is lost by a kill.
    platform::signalProcess(one.pid, m_file.ephemeral ? platform::Signal::Kill : platform::Signal::Terminate);
    platform::signalProcess(one.pid, platform::Signal::Continue);
    one.deadline = monotonic() + kRegistryStopTimeout;
    enterRegistry(NodeState::Stopping);
}

void Supervisor::enterRegistry(NodeState state) {
    m_registry.state = state;
    m_registry.sinceMs = wallMs();
    publish({.kind = EventKind::RegistryChanged, .exitCode = {}, .signal = {}, .logTail = {}, .status = {}});
}

void Supervisor::readRegistryReady() {
    auto& one = m_registry;
    char buffer[64];
    for (;;) {
        const auto n = platform::read(one.ready.get(), buffer, sizeof buffer);
        if (n < 0 && errno == EAGAIN)
            return;
        if (n <= 0) {
            unwatch(one.ready);
            return;
        }
        auto& text = one.readyText;
        text.append(buffer, static_cast<std::size_t>(n));
        bool isReady = false;
        for (std::size_t end = 0; (end = text.find('\n')) != std::string::npos; text.erase(0, end + 1)) {
            isReady = isReady || text.starts_with("ready\n");
            noteRefusal(std::string_view(text).substr(0, end));
        }
        if (!isReady)
            continue;
        one.served = true;
        one.failures = 0;
        one.deadline = {};
        if (one.state == NodeState::Starting)
            enterRegistry(NodeState::Running);
    }
}

void Supervisor::registryDied(platform::Ending ending) {
    auto& one = m_registry;
    if (one.ready)
        readRegistryReady();
    one.pid = 0;
    unwatch(one.ready);
    one.deadline = {};
    one.lastExit = describeExit(ending);
    if (one.state == NodeState::Stopping) {
        one.lastExit.clear();
        enterRegistry(NodeState::Stopped);
        if (!m_stopping && !m_heldStopped && m_file.registryPort != 0) // at another port
            tryRegistry();
        return;
    }
    one.lastTail = logTail(m_paths.registryLog(), kRegistryLogTailLines, one.logFrom);
    log::warning("supervisor", "the schema registry {}", one.lastExit);
    enterRegistry(NodeState::Crashed);
    if (m_stopping || m_file.registryPort == 0)
        return;
    if (one.served) {
        tryRegistry();
        return;
    }
    one.again = monotonic() + std::min(kPauseMax, Duration(milliseconds(250)) * (1 << std::min(one.failures, 6)));
    ++one.failures;
}

/// Without somebody to tell what is wrong: it is tried again later.
void Supervisor::tryRegistry() {
    const auto started = startRegistry();
    if (started)
        return;
    auto& one = m_registry;
    log::warning("supervisor", "the schema registry cannot start: {}", started.error().message);
    one.lastExit = "cannot start: " + started.error().message;
    one.again = monotonic() + kPauseMax;
    enterRegistry(NodeState::Crashed);
}

/// True: it serves, or is not asked for. An error: it could not begin.
Result<bool> Supervisor::registrySettled() const {
    const auto& one = m_registry;
    if (m_file.registryPort == 0 || one.state == NodeState::Running)
        return true;
    if (one.pid == 0 && one.state == NodeState::Crashed)
        return fail(ErrorCode::Unavailable,
                    fmt::format("the schema registry {}{}{}", one.lastExit,
                                one.lastTail.empty() ? "" : " before it was ready. The end of its log:\n",
                                one.lastTail));
    return false;
}

Result<void> Supervisor::changeRegistry(const Request& request) {
    ClusterFile file = m_file;
    planRegistry(file, request.action == Action::StartRegistry, request.port);
    if (file.registryPort != m_file.registryPort) {
        if (file.registryPort != 0) { // refused before anything is ended or written for it
            TRY(checkRegistryPort(file));
            TRY(registryCommand(file, m_paths));
        }
        TRY(saveCluster(m_paths, file));
        m_file = std::move(file);
        if (m_registry.pid != 0) {
            stopRegistry(); // where it is to go on, its end starts it again
            return {};
        }
    }
    if (m_file.registryPort == 0) {
        m_registry.again = {};
        if (m_registry.pid == 0) // else its end says so
            enterRegistry(NodeState::Stopped);
        return {};
    }
    m_registry.failures = 0;
    return startRegistry();
}

} // namespace broker::cluster
