// The nodes of a supervisor: started, known to serve, stopped, paused, reaped, reported.
#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/disks.h"
#include "embedded-broker/cluster/lab_hub.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/supervisor.h"
#include "embedded-broker/control/refusal.h"
#include "embedded-broker/platform/port_owner.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>

namespace broker::cluster {

using platform::Signal;

namespace {

constexpr int kLogTailLines = 20;
constexpr std::uint64_t kLogBytesMax = 16 << 20;

/// How long a node may take to serve. A cold JVM on a busy machine is slow; ours only ever replays a journal.
Duration startTimeout(Engine engine) { return engine == Engine::Apache ? seconds(180) : seconds(120); }
/// After the one second of controlled shutdown the broker still syncs its files; killing it then would cost a recovery.
constexpr Duration kStopTimeout = seconds(30);

bool isAlive(NodeState state) {
    return state == NodeState::Starting || state == NodeState::Running || state == NodeState::Paused || state == NodeState::Stopping;
}

} // namespace

std::string Supervisor::describeExit(platform::Ending ending) {
    if (ending.signal != 0)
        return fmt::format("ended by signal {} ({})", ending.signal, platform::describeSignal(ending.signal));
    return fmt::format("ended with exit code {}", ending.code);
}

Result<void> Supervisor::startNode(Node& one) {
    const ClusterPaths& paths = m_paths;
    if (const auto lost = lostDisk(m_file, one.plan, paths); !lost.empty()) {
        one.lastExit = lost;
        if (one.state != NodeState::Crashed)
            enter(one, NodeState::Crashed, {});
        return fail(ErrorCode::Unavailable, fmt::format("node {} was not started: {}", one.plan.id, lost));
    }
    for (const auto& listener : listenersOf(m_file, one.plan)) {
        const auto free = checkPortFree(listener.address, listener.port);
        if (!free &&
            free.error().code == ErrorCode::NotFound) // docker0 that is not there yet, another network than yesterday
            return fail(free.error().code,
                        fmt::format("node {} cannot start: {}{}. Run 'samsa cluster up {}' with a different --listen, "
                                    "or with '--listen localhost' to listen on this machine only",
                                    one.plan.id, free.error().message,
                                    machineAddresses().empty() ? "" : "; available addresses: " + machineAddresses(),
                                    m_file.name));
        if (!free)
            return fail(
                free.error().code,
                fmt::format(
                    "node {} cannot start: {}. Stop that program (find it with 'ss -ltnp sport = :{}'), or move "
                    "the stopped cluster to free ports with 'samsa cluster up {} --port 0', which keeps its data",
                    one.plan.id, free.error().message, listener.port, m_file.name));
    }
    TRY(makePrivateDirectory(paths.node(one.plan.id)));
    ClusterSecrets secrets;
    if (m_file.secure) {
        auto loaded = TRY(loadSecrets(paths));
        secrets = std::move(loaded);
        TRY(ensureOutsideCertificate(paths, m_file));
    }
    if (m_file.engine == Engine::Samsa)
        TRY(ensureLinkSecret(paths));
    const std::string properties = nodeProperties(m_file, one.plan, paths, securityProperties(m_file, paths, secrets));
    TRY(replaceFile(paths.properties(one.plan.id), properties));
    one.logFrom = startOfNewLog(paths.logFile(one.plan.id), kLogBytesMax);
    one.lastExit.clear();
    one.lastNotice.clear();
    one.hasUnreadableLog = false;
    one.lastTail.clear();
    one.killWanted = false;
    one.startAgain = false;
    one.deadline = monotonic() + startTimeout(m_file.engine);
    TRY(launch(one));
    enter(one, NodeState::Starting, EventKind::NodeStarting);
    return {};
}

/// The next process of a starting node: for Apache Kafka first the one that formats.
Result<void> Supervisor::launch(Node& one) {
    auto format = TRY(formatCommand(m_file, one.plan, m_paths));
    auto command = TRY(format ? Result<Command>(std::move(*format)) : nodeCommand(m_file, one.plan, m_paths));
    one.formatting = format.has_value();
    auto child = TRY(startChild(command, m_paths.logFile(one.plan.id), m_paths.node(one.plan.id)));
    one.pid = child.pid;
    one.ready = std::move(child.ready);
    one.readyText.clear();
    one.served = false;
    watch(one.ready.get());
    if (child.control)
        m_lab->addNode(one.plan.id, std::move(child.control));
    return {};
}

Result<void> Supervisor::addNode(const IncomingRequest&) {
    auto plan = TRY(planNextNode(m_file));
    ClusterFile file = m_file;
    file.nodes.push_back(plan);
    TRY(saveCluster(m_paths, file));
    ClusterFile before = std::exchange(m_file, std::move(file));
    m_nodes.push_back(std::make_unique<Node>());
    m_nodes.back()->plan = plan;
    if (auto started = startNode(*m_nodes.back()); !started) {
        m_nodes.pop_back();
        m_file = std::move(before);
        TRY(saveCluster(m_paths, m_file));
        return started;
    }
    publish({.kind = EventKind::NodeAdded, .node = plan.id, .exitCode = {}, .signal = {}, .logTail = {}, .status = {}});
    return {};
}

void Supervisor::stopNode(Node& one) {
    const bool paused = one.state == NodeState::Paused;
    // A container's node may have peers in other containers, to which it has to hand over its partitions.
    const bool stopsAll = (m_stopping || m_heldStopped) && m_file.engine == Engine::Samsa && !m_file.verbatim;
    platform::signalProcess(one.pid,
                            one.formatting ? Signal::Kill : (stopsAll ? Signal::TerminateAll : Signal::Terminate));
    if (paused)
        platform::signalProcess(one.pid, Signal::Continue);
    one.deadline = monotonic() + kStopTimeout;
    enter(one, NodeState::Stopping, {});
}

void Supervisor::killNode(Node& one) {
    one.killWanted = true;
    platform::signalGroup(one.pid, Signal::Kill);
}

void Supervisor::stopAll() {
    if (m_stopping)
        return;
    m_stopping = true;
    releaseHold();
    // From here on a new 'up' finds nobody and starts a supervisor of its own, which waits for our lock.
    unwatch(m_listener);
    platform::removeFile(m_paths.directory + '/' + kSocketName);
    publish({.kind = EventKind::ClusterStopping, .exitCode = {}, .signal = {}, .logTail = {}, .status = {}});
    stopRegistry();
    for (auto& one : m_nodes) {
        one->startAgain = false;
        if (one->pid == 0)
            continue;
        if (m_file.ephemeral)
            killNode(*one); // its data goes too: nobody will read a clean shutdown
        else if (one->state != NodeState::Stopping)
            stopNode(*one);
    }
}

void Supervisor::readReady(Node& one) {
    char buffer[4096];
    for (;;) {
        const auto n = platform::read(one.ready.get(), buffer, sizeof buffer);
        if (n < 0 && errno == EAGAIN)
            return;
        if (n <= 0) {
            unwatch(one.ready);
            return;
        }
        if (one.formatting || (one.served && m_file.engine == Engine::Apache))
            continue; // Apache Kafka goes on printing: only kept flowing
        one.readyText.append(buffer, static_cast<std::size_t>(n));
        if (one.served) {
            readNotices(one);
            continue;
        }
        if (reportsReady(m_file.engine, one.readyText)) {
            one.served = true;
            one.readyText.erase(0, m_file.engine == Engine::Apache ? std::string::npos : one.readyText.find('\n') + 1);
            if (!one.plan.formatted || one.plan.replaceDisk) {
                one.plan.formatted = true;
                one.plan.replaceDisk = false;
                if (const auto saved = savePlan(m_file, one.plan, m_paths); !saved)
                    log::warning("supervisor", "{}", saved.error().message);
            }
            if (one.state == NodeState::Starting) {
                one.deadline = {};
                enter(one, NodeState::Running, EventKind::NodeReady);
            }
            readNotices(one);
        } else if (one.readyText.size() > 64 * 1024) {
            one.readyText.erase(0, 32 * 1024);
        }
    }
}

/// After "ready" samsa-broker says what a person must hear of.
void Supervisor::readNotices(Node& one) {
    constexpr std::string_view kNotice = "notice ";
    for (std::size_t end = 0; (end = one.readyText.find('\n')) != std::string::npos; one.readyText.erase(0, end + 1)) {
        if (one.readyText.starts_with("logs "))
            one.hasUnreadableLog = one.readyText.starts_with("logs unreadable");
        noteRefusal(std::string_view(one.readyText).substr(0, end));
        if (!one.readyText.starts_with(kNotice))
            continue;
        one.lastNotice = one.readyText.substr(kNotice.size(), end - kNotice.size());
        log::warning("supervisor", "node {}: {}", one.plan.id, one.lastNotice);
        publish({.kind = EventKind::NodeNotice,
                 .node = one.plan.id,
                 .exitCode = {},
                 .signal = {},
                 .logTail = one.lastNotice,
                 .status = {}});
    }
}

void Supervisor::noteRefusal(std::string_view line) {
    if (!line.starts_with(control::kRefusedLine))
        return;
    const std::string user(line.substr(control::kRefusedLine.size()));
    if (m_refusedUsers.size() >= platform::OwnerGate::kReportedUsersMax || std::ranges::count(m_refusedUsers, user) > 0)
        return;
    m_refusedUsers.push_back(user);
    const std::string sentence = control::refusalSentence(user);
    log::warning("supervisor", "{}", sentence);
    publish({.kind = EventKind::NodeNotice, .exitCode = {}, .signal = {}, .logTail = sentence, .status = {}});
}

void Supervisor::enter(Node& one, NodeState state, std::optional<EventKind> event) {
    one.state = state;
    one.sinceMs = wallMs();
    if (event)
        publish({.kind = *event, .node = one.plan.id, .exitCode = {}, .signal = {}, .logTail = {}, .status = {}});
}

void Supervisor::reap() {
    using enum platform::ChildNews::Kind;
    while (const auto news = platform::nextChildNews()) {
        const platform::Pid pid = news->pid;
        if (pid == m_registry.pid && news->kind == Ended)
            registryDied(news->ending);
        const auto it = std::ranges::find_if(m_nodes, [pid](const auto& one) { return one->pid == pid; });
        if (it == m_nodes.end())
            continue;
        Node& one = **it;
        if (news->kind == Stopped && one.freeze != Freeze::None) {
            one.freeze = Freeze::Standing;
        } else if (news->kind == Stopped) {
            one.deadline = {};
            if (one.state != NodeState::Stopping)
                enter(one, NodeState::Paused, EventKind::NodePaused);
        } else if (news->kind == Continued) {
            if (one.state == NodeState::Paused)
                enter(one, one.served ? NodeState::Running : NodeState::Starting, EventKind::NodeResumed);
        } else {
            died(one, news->ending);
        }
    }
}

void Supervisor::died(Node& one, platform::Ending ending) {
    if (one.ready)
        readReady(one); // a "ready" that it wrote with its last breath is still news
    one.pid = 0;
    one.freeze = Freeze::None;
    unwatch(one.ready);
    one.deadline = {};
    one.served = false;
    one.lastExit = describeExit(ending);
    if (std::exchange(one.overdue, false))
        one.lastExit =
            fmt::format("did not {} in time and was killed", one.state == NodeState::Stopping ? "stop" : "start");

    if (one.formatting && one.state == NodeState::Starting && ending.succeeded()) {
        one.formatting = false;
        one.deadline = monotonic() + startTimeout(m_file.engine);
        if (const auto launched = launch(one); launched)
            return;
        else
            one.lastExit = launched.error().message;
    }

    Event event;
    event.node = one.plan.id;
    if (ending.signal != 0)
        event.signal = ending.signal;
    else
        event.exitCode = ending.code;
    const bool asked = one.state == NodeState::Stopping;
    const bool clean = ending.succeeded() || (m_file.engine == Engine::Apache && ending.shellCode() == 143);
    if (one.killWanted) {
        event.kind = EventKind::NodeDied;
        event.expected = true;
        one.state = NodeState::Killed;
    } else if (asked && clean) {
        event.kind = EventKind::NodeStopped;
        one.state = NodeState::Stopped;
    } else {
        event.kind = EventKind::NodeDied;
        one.state = NodeState::Crashed;
        one.lastTail = logTail(m_paths.logFile(one.plan.id), kLogTailLines, one.logFrom);
        event.logTail = one.lastTail;
        log::warning("supervisor", "node {} {}", one.plan.id, one.lastExit);
    }
    one.sinceMs = wallMs();
    publish(std::move(event));
    startAgainIfWanted(one);
}

void Supervisor::startAgainIfWanted(Node& one) {
    if (one.startAgain && one.pid == 0 && !m_stopping && !m_hold) {
        if (const auto started = startNode(one); !started) {
            one.startAgain = false;
            one.lastTail = started.error().message;
            log::warning("supervisor", "{}", started.error().message);
        }
    }
}

ClusterStatus Supervisor::status() const {
    ClusterStatus status = stoppedStatus(m_file, m_paths);
    status.supervisorPid = platform::processId();
    status.leased = !m_keep;
    status.refusedUsers = m_refusedUsers;
    for (std::size_t i = 0; i < m_nodes.size(); ++i) {
        const Node& one = *m_nodes[i];
        status.nodes[i].pid = isAlive(one.state) ? one.pid : 0;
        // A container is healthy when its node is running.
        const bool isHeldBack = m_file.verbatim && one.hasUnreadableLog && one.state == NodeState::Running;
        status.nodes[i].state = isHeldBack ? NodeState::Starting : one.state;
        status.nodes[i].sinceMs = one.sinceMs;
        status.nodes[i].lastExit = one.lastExit;
        status.nodes[i].lastNotice = one.lastNotice;
    }
    if (status.registry) {
        status.registry->state = m_registry.state;
        status.registry->pid = m_registry.pid;
        status.registry->sinceMs = m_registry.sinceMs;
        status.registry->lastExit = m_registry.lastExit;
    }
    return status;
}

} // namespace broker::cluster
