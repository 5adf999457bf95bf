// The supervisor's loop, its clients and what they ask. Its nodes: supervisor_nodes.cpp.
#include "embedded-broker/cluster/supervisor.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/disks.h"
#include "embedded-broker/cluster/lab_hub.h"
#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/socket.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>

namespace broker::cluster {

using platform::Signal;

Supervisor::Supervisor(ClusterPaths paths, ClusterFile file, Descriptor lock, int firstConnection)
    : m_paths(std::move(paths))
    , m_file(std::move(file))
    , m_lock(std::move(lock)) {
    for (const auto& plan : m_file.nodes) {
        m_nodes.push_back(std::make_unique<Node>());
        m_nodes.back()->plan = plan;
    }
    m_lab = std::make_unique<LabHub>(
        LabHost{m_paths, m_file, m_poller, [this] { return status(); }, std::bind_front(&Supervisor::act, this)});
    addEndpoints(*m_lab); // Rules that cut links need the endpoints, so these are sent first.
    m_faults = &addFaults(*m_lab);
    addInspectors(*m_lab);
    addClock(*m_lab);
    addSnapshotCalls();
    if (firstConnection >= 0) {
        // Whoever started us is answerable for us until a Start says otherwise: if it dies before, nothing is left.
        Client first;
        first.fd.reset(firstConnection);
        first.lease = true;
        m_clients.emplace(firstConnection, std::move(first));
    }
}

Supervisor::~Supervisor() = default;

// --- the loop --------------------------------------------------------------------------------------------------------

int Supervisor::run() {
    platform::ignoreBrokenPipes();
    if (!m_poller || m_signals.descriptor() < 0 || !listen())
        return 1;
    watch(m_signals.descriptor());
    watch(m_listener.get());
    for (auto& [fd, client] : m_clients) {
        platform::setBlocking(fd, false);
        watch(fd);
    }

    for (;;) {
        for (const auto& event : m_poller.wait(untilNextDeadline()))
            handleEvent(event);
        checkDeadlines();
        settleAll();
        while (!m_gone.empty()) {
            const int fd = m_gone.back();
            m_gone.pop_back();
            const auto it = m_clients.find(fd);
            if (it == m_clients.end())
                continue;
            const bool lease = it->second.lease;
            if (it->second.lab)
                m_lab->addClient(std::move(it->second.fd));
            m_clients.erase(it);
            std::erase_if(m_waiting, [fd](const Waiting& waiting) { return waiting.client == fd; });
            std::erase_if(m_postponed, [fd](const auto& postponed) { return postponed.first == fd; });
            if (lease)
                leaseEnded();
        }
        m_lab->endTurn();
        if (m_stopping && m_registry.pid == 0 &&
            std::ranges::none_of(m_nodes, [](const auto& one) { return one->pid != 0; })) {
            settleAll();
            cleanUp();
            return 0;
        }
    }
}

void Supervisor::handleEvent(const platform::Poller::Event& event) {
    const auto fd = static_cast<int>(event.token);
    if (event.token >= LabHub::kFirstToken) {
        m_lab->handleEvent(event);
    } else if (fd == m_signals.descriptor()) {
        bool ends = false;
        while (const auto arrival = m_signals.take())
            ends = ends || arrival->signal != Signal::Child;
        reap();
        if (ends)
            stopAll();
    } else if (fd == m_listener.get()) {
        accept();
    } else if (m_clients.contains(fd)) {
        if ((event.ready & platform::kWritable) != 0)
            writeClient(m_clients.at(fd));
        if ((event.ready & ~platform::kWritable) != 0)
            readClient(fd);
    } else if (m_registry.ready.get() == fd) {
        readRegistryReady();
    } else {
        for (auto& one : m_nodes)
            if (one->ready.get() == fd)
                readReady(*one);
    }
}

bool Supervisor::listen() {
    const std::string path = m_paths.directory + '/' + kSocketName;
    m_listener = platform::listenLocally(path);
    if (!m_listener)
        log::error("supervisor", "{}", systemError("listen on", path, errno).message);
    return static_cast<bool>(m_listener);
}

void Supervisor::watch(int fd) {
    m_poller.add(fd, platform::kReadable, fd);
}

void Supervisor::unwatch(Descriptor& descriptor) {
    m_poller.remove(descriptor.get());
    descriptor.reset();
}

Duration Supervisor::untilNextDeadline() const {
    Instant next{};
    const auto consider = [&next](Instant moment) {
        if (moment != Instant{} && (next == Instant{} || moment < next))
            next = moment;
    };
    for (const auto& one : m_nodes)
        consider(one->deadline);
    consider(m_registry.deadline);
    consider(m_registry.again);
    consider(m_lab->nextDeadline());
    return next == Instant{} ? Duration::max() : std::max(next - monotonic(), Duration::zero());
}

void Supervisor::checkDeadlines() {
    const Instant now = monotonic();
    if (m_registry.deadline != Instant{} && now >= m_registry.deadline) {
        m_registry.deadline = {};
        log::warning("supervisor", "the schema registry did not {} in time; killing it",
                     m_registry.state == NodeState::Stopping ? "stop" : "start");
        if (m_registry.pid != 0)
            platform::signalGroup(m_registry.pid, Signal::Kill);
    }
    if (m_registry.again != Instant{} && now >= m_registry.again)
        tryRegistry();
    for (auto& one : m_nodes) {
        if (one->deadline == Instant{} || now < one->deadline)
            continue;
        one->deadline = {};
        if (one->pid == 0)
            continue;
        log::warning("supervisor", "node {} did not {} in time; killing it", one->plan.id,
                     one->state == NodeState::Stopping ? "stop" : "start");
        one->overdue = true;
        platform::signalGroup(one->pid, Signal::Kill);
    }
}

// --- clients ---------------------------------------------------------------------------------------------------------

void Supervisor::accept() {
    for (;;) {
        Descriptor fd = platform::acceptFrom(m_listener.get());
        if (!fd)
            return;
        Client client;
        client.owesProof = platform::isWindows();
        if (!client.owesProof && !platform::isTrustedPeer(fd.get()))
            continue;
        const int number = fd.get();
        client.fd = std::move(fd);
        m_clients.insert_or_assign(number, std::move(client));
        watch(number);
    }
}

void Supervisor::readClient(int fd) {
    Client& client = m_clients.at(fd);
    if (client.owesProof && !platform::isTrustedPeer(fd)) {
        dropClient(fd);
        return;
    }
    client.owesProof = false;
    char buffer[16384];
    for (;;) {
        const auto n = platform::receive(fd, buffer, sizeof buffer);
        if (n < 0 && errno == EAGAIN)
            break;
        if (n <= 0) {
            dropClient(fd);
            return;
        }
        client.in.append(buffer, static_cast<std::size_t>(n));
        for (auto end = client.in.find('\n'); end != std::string::npos; end = client.in.find('\n')) {
            const std::string line = client.in.substr(0, end);
            client.in.erase(0, end + 1);
            if (const auto request = decodeRequest(line)) {
                handle(fd, *request);
                if (client.lab)
                    return; // What follows on this connection is for the lab.
            } else {
                answer(fd, {0, std::unexpected(request.error())});
            }
        }
        if (client.in.size() > kRequestLineMax) {
            dropClient(fd);
            return;
        }
    }
}

void Supervisor::writeClient(Client& client) {
    while (!client.out.empty()) {
        const auto n = platform::send(client.fd.get(), client.out.data(), client.out.size());
        if (n < 0) {
            if (errno != EAGAIN) {
                dropClient(client.fd.get());
                return;
            }
            break;
        }
        client.out.erase(0, static_cast<std::size_t>(n));
    }
    m_poller.change(client.fd.get(), platform::kReadable | (client.out.empty() ? 0 : platform::kWritable),
                    client.fd.get());
}

/// Forgotten at the end of this turn; until then its descriptor stays, so that no new client can be taken for it.
void Supervisor::dropClient(int fd) {
    m_poller.remove(fd);
    m_gone.push_back(fd);
}

void Supervisor::answer(int clientFd, const Reply& reply) {
    if (auto own = m_labRequests.extract(clientFd)) {
        m_lab->after({}, std::bind_front(std::move(own.mapped()),
                                         reply.result ? Result<void>() : std::unexpected(reply.result.error())));
        return;
    }
    const auto it = m_clients.find(clientFd);
    if (it == m_clients.end())
        return;
    it->second.out += encodeReply(reply);
    writeClient(it->second);
}

void Supervisor::publish(Event event) {
    event.atMs = wallMs();
    event.status = status();
    m_lab->announce(event);
    const std::string line = encodeEvent(event);
    for (auto& [fd, client] : m_clients) {
        if (!client.subscribed)
            continue;
        if (client.out.size() > kMessageLineMax) {
            dropClient(fd); // it does not read: it will find the state when it comes again
            continue;
        }
        client.out += line;
        writeClient(client);
    }
}

void Supervisor::leaseEnded() {
    if (m_keep || m_stopping)
        return;
    if (std::ranges::any_of(m_clients, [](const auto& one) { return one.second.lease; }))
        return;
    log::info("supervisor", "the program that started this cluster has exited: stopping");
    stopAll();
}

// --- requests --------------------------------------------------------------------------------------------------------

Supervisor::Node* Supervisor::node(NodeId id) {
    const auto it = std::ranges::find_if(m_nodes, [id](const auto& one) { return one->plan.id == id; });
    return it == m_nodes.end() ? nullptr : it->get();
}

void Supervisor::act(const Request& request, std::function<void(Result<void>)> done) {
    m_labRequests.emplace(--m_lastLabRequest, std::move(done));
    begin(m_lastLabRequest, {.request = request});
    m_lab->after({}, [this] { settleAll(); }); // There may be nothing to wait for.
}

void Supervisor::handle(int clientFd, const IncomingRequest& request) {
    Client& client = m_clients.at(clientFd);
    switch (request.request.action) {
    case Action::Subscribe:
        client.subscribed = true;
        [[fallthrough]];
    case Action::Status:
        answer(clientFd, {request.id, status()});
        return;
    case Action::OpenLab:
        answer(clientFd, {request.id, status()});
        client.lab = true;
        dropClient(clientFd);
        return;
    case Action::KeepRunning:
        m_keep = true;
        answer(clientFd, {request.id, status()});
        return;
    case Action::Stop:
        m_waiting.push_back({clientFd, request, false, {}, {}});
        stopAll();
        return;
    default:
        begin(clientFd, request);
    }
}

void Supervisor::begin(int clientFd, const IncomingRequest& request) {
    const auto refuse = [&](ErrorCode code, std::string message) { answer(clientFd, {request.id, fail(code, std::move(message))}); };
    if (m_stopping)
        return refuse(ErrorCode::Busy, "the cluster is shutting down; try again once it has stopped");
    if (m_hold) {
        m_postponed.emplace_back(clientFd, request);
        return;
    }
    if (const auto finished = completeRewind(); !finished) {
        refuse(finished.error().code, finished.error().message);
        return finishStart({clientFd, request, !m_everServed, {}, {}}, false);
    }

    Waiting waiting{clientFd, request, !m_everServed, {}, {}};
    if (request.request.action == Action::Start) {
        if (request.lease)
            m_clients.at(clientFd).lease = true;
        for (auto& one : m_nodes) {
            if (one->pid != 0)
                continue;
            if (auto started = startNode(*one); !started) {
                // The others go on without it, and can fill it again; as long as they are a majority.
                if (!lostDisk(m_file, one->plan, m_paths).empty() && canDoWithoutLost()) {
                    waiting.lost += (waiting.lost.empty() ? "" : "\n") + started.error().message;
                    continue;
                }
                refuse(started.error().code, started.error().message);
                finishStart(waiting, false);
                return;
            }
            waiting.started.push_back(one->plan.id);
        }
        if (auto started = startRegistry(); !started) {
            refuse(started.error().code, "the schema registry cannot start: " + started.error().message);
            finishStart(waiting, false);
            return;
        }
        m_waiting.push_back(std::move(waiting));
        return;
    }
    if (request.request.action == Action::StartRegistry || request.request.action == Action::StopRegistry) {
        if (auto changed = changeRegistry(request.request); !changed)
            return refuse(changed.error().code, "the schema registry cannot start: " + changed.error().message);
        m_waiting.push_back(std::move(waiting));
        return;
    }
    if (request.request.action == Action::AddNode) {
        if (auto added = addNode(request); !added)
            return refuse(added.error().code, added.error().message);
        waiting.request.request.node = m_nodes.back()->plan.id;
        m_waiting.push_back(std::move(waiting));
        return;
    }

    Node* const one = node(request.request.node);
    if (!one)
        return refuse(ErrorCode::NotFound,
                      fmt::format("the cluster '{}' has no node {}; 'samsa cluster status {}' lists its nodes",
                                  m_file.name, request.request.node, m_file.name));
    const bool alive = one->pid != 0;
    const auto isNot = [&](std::string_view what) {
        refuse(ErrorCode::InvalidArgument, fmt::format("node {} is not {}: it is {}", one->plan.id, what, toString(one->state)));
    };
    switch (request.request.action) {
    case Action::KillNode:
        if (!alive)
            return isNot("alive");
        killNode(*one);
        break;
    case Action::PauseNode:
        if (one->state != NodeState::Running && one->state != NodeState::Starting && one->state != NodeState::Paused)
            return isNot("running");
        platform::signalProcess(one->pid, Signal::Stop);
        break;
    case Action::ResumeNode:
        if (one->state != NodeState::Paused)
            return isNot("paused");
        platform::signalProcess(one->pid, Signal::Continue);
        break;
    case Action::StopNode:
        if (alive)
            stopNode(*one);
        break;
    case Action::ReplaceDisk: {
        if (alive)
            return isNot("down");
        if (auto may = mayReplaceDisk(m_file, one->plan.id, m_paths); !may)
            return refuse(may.error().code, may.error().message);
        auto plan = one->plan;
        plan.replaceDisk = true;
        if (auto saved = savePlan(m_file, plan, m_paths); !saved)
            return refuse(saved.error().code, saved.error().message);
        one->plan = plan;
        if (auto started = startNode(*one); !started)
            return refuse(started.error().code, started.error().message);
        break;
    }
    case Action::RestartNode:
        if (alive) {
            one->startAgain = true;
            stopNode(*one);
            break;
        }
        [[fallthrough]];
    case Action::StartNode:
        if (one->pid == 0)
            if (auto started = startNode(*one); !started)
                return refuse(started.error().code, started.error().message);
        break;
    default:
        return refuse(ErrorCode::Internal, "not a request for a node");
    }
    m_waiting.push_back(std::move(waiting));
}

bool Supervisor::canDoWithoutLost() const {
    std::ptrdiff_t controllers = 0;
    std::ptrdiff_t whole = 0;
    for (const auto& node : m_file.nodes) {
        controllers += node.controller ? 1 : 0;
        whole += node.controller && lostDisk(m_file, node, m_paths).empty() ? 1 : 0;
    }
    return whole >= controllers / 2 + 1;
}

/// True: done. False: not yet. An error: it will not be.
Result<bool> Supervisor::settled(const Waiting& waiting) {
    const auto failedStart = [](const Node& one) {
        const std::string tail = one.lastTail.empty() ? std::string() : "\n" + one.lastTail;
        return fail(ErrorCode::Unavailable,
                    fmt::format("node {} {} before it was ready{}{}", one.plan.id,
                                one.lastExit.empty() ? "ended" : one.lastExit,
                                tail.empty() ? "; it printed nothing" : ". The end of its log:", tail));
    };
    const Action action = waiting.request.request.action;
    if (action == Action::Stop)
        return m_registry.pid == 0 && std::ranges::none_of(m_nodes, [](const auto& one) { return one->pid != 0; });
    if (action == Action::StartRegistry)
        return registrySettled();
    if (action == Action::StopRegistry)
        return m_registry.pid == 0;
    if (action == Action::Start) {
        bool all = true;
        for (const auto& one : m_nodes) {
            if (one->pid == 0 && std::ranges::find(waiting.started, one->plan.id) != waiting.started.end())
                return failedStart(*one);
            all = all && ((one->served && !one->startAgain) ||
                          (one->pid == 0 && !waiting.lost.empty() && !lostDisk(m_file, one->plan, m_paths).empty()));
        }
        return all ? registrySettled() : Result<bool>(false);
    }
    Node* const one = node(waiting.request.request.node);
    if (!one)
        return fail(ErrorCode::NotFound, "the node no longer exists");
    switch (action) {
    case Action::KillNode:
    case Action::StopNode:
        return one->pid == 0;
    case Action::PauseNode:
        if (one->pid == 0)
            return fail(ErrorCode::Unavailable, fmt::format("node {} {} before it was paused", one->plan.id, one->lastExit));
        return one->state == NodeState::Paused;
    case Action::ResumeNode:
        return one->state != NodeState::Paused;
    default:
        if (one->pid == 0 && !one->startAgain)
            return failedStart(*one);
        return one->served && one->state == NodeState::Running && !one->startAgain;
    }
}

void Supervisor::settleAll() {
    settleHold();
    for (std::size_t i = 0; i < m_waiting.size();) {
        const auto done = settled(m_waiting[i]);
        if (done && !*done) {
            ++i;
            continue;
        }
        const Waiting waiting = std::move(m_waiting[i]);
        m_waiting.erase(m_waiting.begin() + static_cast<std::ptrdiff_t>(i));
        if (waiting.request.request.action == Action::Start)
            finishStart(waiting, done.has_value());
        if (done && !waiting.lost.empty()) {
            answer(waiting.client,
                   {waiting.request.id, fail(ErrorCode::Unavailable, waiting.lost + "\nThe other nodes are running.")});
        } else if (done) {
            answer(waiting.client, {waiting.request.id, status()});
        } else {
            answer(waiting.client, {waiting.request.id, std::unexpected(done.error())});
        }
    }
}

void Supervisor::finishStart(const Waiting& waiting, bool succeeded) {
    if (!succeeded) {
        if (waiting.firstStart)
            stopAll(); // a cluster that never served is not left half up
        return;
    }
    m_everServed = true;
    m_keep = m_keep || waiting.request.keep;
    if (const auto it = m_clients.find(waiting.client); it != m_clients.end())
        it->second.lease = waiting.request.lease;
}

void Supervisor::cleanUp() {
    if (m_file.ephemeral)
        if (const auto removed = removeTreeInUse(m_paths.directory); !removed)
            log::error("supervisor", "{}", removed.error().message);
    // Last answers may still be in buffers of ours; clients read until the end of the connection.
    m_lock.reset();
    constexpr int kRoomTimeoutMs = 1000; // One that does not read does not keep us.
    for (auto& [fd, client] : m_clients)
        for (m_gone.clear();
             !client.out.empty() && m_gone.empty() && platform::waitFor(fd, platform::kWritable, kRoomTimeoutMs);)
            writeClient(client);
}

} // namespace broker::cluster
