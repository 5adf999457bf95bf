#include "embedded-broker/cluster/lab_hub.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/clocks.h"

namespace broker::cluster {

namespace {

constexpr std::size_t kTimelineEntriesMax = 10'000;

/// Returns an empty text for events that the timeline leaves out.
std::string sentenceOf(const Event& event) {
    switch (event.kind) {
    case EventKind::NodeReady:
        return fmt::format("Broker {} started", event.node);
    case EventKind::NodeDied:
        return fmt::format("Broker {} {}", event.node, event.expected ? "was killed" : "crashed");
    case EventKind::NodeStopped:
        return fmt::format("Broker {} stopped", event.node);
    case EventKind::NodePaused:
        return fmt::format("Broker {} was paused", event.node);
    case EventKind::NodeResumed:
        return fmt::format("Broker {} was resumed", event.node);
    case EventKind::NodeNotice:
        return event.node == kNoNode ? std::string() : fmt::format("Broker {}: {}", event.node, event.logTail);
    default:
        return {};
    }
}

} // namespace

LabHub::LabHub(LabHost host)
    : m_host(std::move(host)) {
    onCall("timeline", [this](const Json& arguments, ClientId, const auto& reply) { reply(timeline(arguments)); });
    onMessage("timeline", [this](NodeId node, Json entry, const auto&) {
        entry.emplace("broker", node);
        record(std::move(entry));
    });
}

void LabHub::call(std::string name, Json arguments, control::Reply reply) {
    after({}, [this, name = std::move(name), arguments = std::move(arguments), reply = std::move(reply)] {
        dispatchCall(name, arguments, 0, reply ? reply : [](const Result<Json>&) {});
    });
}

void LabHub::dispatchCall(const std::string& name, const Json& arguments, ClientId client,
                          const control::Reply& reply) {
    const auto found = m_calls.find(name);
    if (found == m_calls.end())
        return reply(fail(ErrorCode::NotFound, fmt::format("the lab has no call named '{}'", name)));
    found->second(arguments, client, reply);
}

control::Channel* LabHub::channelOf(NodeId node) const {
    const auto found = m_peerOfNode.find(node);
    return found == m_peerOfNode.end() ? nullptr : m_peers.at(found->second).channel.get();
}

void LabHub::tell(NodeId node, std::string_view kind, const Json& body) {
    if (auto* channel = channelOf(node))
        channel->tell(kind, body);
}

void LabHub::tellAll(std::string_view kind, const Json& body) {
    for (const auto& [node, peer] : m_peerOfNode)
        tell(node, kind, body);
}

void LabHub::ask(NodeId node, std::string_view kind, const Json& body, Duration timeout, control::Reply reply) {
    const auto nodes = m_host.status().nodes;
    const auto found = std::ranges::find(nodes, node, &NodeStatus::id);
    auto* channel = channelOf(node);
    if (found == nodes.end() || found->state == NodeState::Paused || channel == nullptr) {
        const auto error =
            found == nodes.end()
                ? fail(ErrorCode::NotFound, fmt::format("the cluster has no broker {}", node))
                : fail(ErrorCode::Unavailable, m_host.file.engine == Engine::Apache
                                                   ? "this needs Samsa's engine, and the cluster runs Apache Kafka"
                                                   : fmt::format("broker {} is {}", node, toString(found->state)));
        after({}, [reply = std::move(reply), error] { reply(error); });
        return;
    }
    const auto open = std::make_shared<control::Reply>(std::move(reply));
    const Timer timer = after(timeout, [open, node, timeout] {
        const auto text = fmt::format("broker {} did not answer within {} s", node, toMs(timeout) / 1000);
        std::exchange(*open, {})(fail(ErrorCode::TimedOut, text));
    });
    channel->ask(kind, body, [this, open, timer](Result<Json> result) {
        cancel(timer);
        if (*open)
            std::exchange(*open, {})(std::move(result));
    });
}

void LabHub::askAll(std::string_view kind, const Json& body, Duration timeout,
                    std::function<void(const Answers&)> done) {
    const auto gathering = std::make_shared<std::pair<Answers, decltype(done)>>(Answers(), std::move(done));
    const std::size_t count = m_host.file.nodes.size();
    for (const auto& node : m_host.file.nodes)
        ask(node.id, kind, body, timeout, [gathering, count, id = node.id](Result<Json> result) {
            gathering->first.emplace(id, std::move(result));
            if (gathering->first.size() == count)
                gathering->second(gathering->first);
        });
}

LabHub::Timer LabHub::after(Duration delay, std::function<void()> task) {
    const Instant due = monotonic() + delay;
    m_timers.emplace(std::pair(due, ++m_lastTimer), std::move(task));
    m_dueOfTimer.emplace(m_lastTimer, due);
    return m_lastTimer;
}

void LabHub::cancel(Timer timer) {
    if (const auto due = m_dueOfTimer.extract(timer))
        m_timers.erase({due.mapped(), timer});
}

Instant LabHub::nextDeadline() const {
    return m_timers.empty() ? Instant{} : m_timers.begin()->first.first;
}

void LabHub::record(Json entry) {
    entry["id"] = ++m_lastEntry;
    entry.emplace("atMs", wallMs());
    if (m_timeline.size() == kTimelineEntriesMax)
        m_timeline.pop_front();
    m_timeline.push_back(entry);
    for (const auto& handler : m_entryHandlers)
        handler(entry);
}

Json LabHub::timeline(const Json& arguments) const {
    const auto size = std::ssize(m_timeline);
    const std::int64_t dropped = m_lastEntry - size;
    const auto limit = std::clamp<std::int64_t>(arguments.value("limit", std::int64_t{1000}), 0, size);
    const auto first = arguments.contains("after")
                           ? std::clamp(arguments.at("after").get<std::int64_t>(), dropped, m_lastEntry) - dropped
                           : size - limit;
    const Json::array_t entries(m_timeline.begin() + first,
                                m_timeline.begin() + std::min<std::int64_t>(first + limit, size));
    return {{"entries", entries}, {"dropped", dropped}, {"nowMs", wallMs()}};
}

control::Channel& LabHub::addPeer(Descriptor socket, NodeId node) {
    const std::int64_t peer = ++m_lastPeer;
    m_host.poller.add(socket.get(), platform::kReadable, kFirstToken + peer);
    const auto onMessage = [this, peer, node](const std::string& kind, const Json& body, const control::Reply& reply) {
        if (node == kNoNode)
            return dispatchCall(kind, body, peer, reply);
        if (const auto found = m_messages.find(kind); found != m_messages.end())
            for (const auto& handler : found->second)
                handler(node, body, reply);
    };
    m_peers[peer] = {
        std::make_unique<control::Channel>(socket.release(), onMessage, [this, peer] { m_unflushed.insert(peer); }),
        node};
    return *m_peers[peer].channel;
}

void LabHub::addClient(Descriptor socket) {
    addPeer(std::move(socket), kNoNode);
}

void LabHub::addNode(NodeId node, Descriptor socket) {
    auto& channel = addPeer(std::move(socket), node);
    m_peerOfNode[node] = m_lastPeer; // The channel of its last process ends by itself.
    for (const auto& handler : m_launchHandlers)
        handler(node);
    channel.tell("begin", {});
}

void LabHub::removePeer(std::int64_t peer) {
    const Peer gone = std::move(m_peers.extract(peer).mapped());
    std::erase_if(m_peerOfNode, [peer](const auto& each) { return each.second == peer; });
    m_host.poller.remove(gone.channel->socket());
    gone.channel->close();
    if (gone.node == kNoNode)
        for (const auto& handler : m_goneHandlers)
            handler(peer);
}

void LabHub::announce(const Event& event) {
    after({}, [this, event] {
        if (const auto text = sentenceOf(event); !text.empty())
            record({{"kind", "broker"}, {"text", text}, {"broker", event.node}, {"atMs", event.atMs}});
        for (const auto& handler : m_eventHandlers)
            handler(event);
    });
}

void LabHub::handleEvent(const platform::Poller::Event& event) {
    const auto peer = static_cast<std::int64_t>(event.token - kFirstToken);
    auto& channel = *m_peers.at(peer).channel;
    if ((event.ready & platform::kWritable) != 0 && channel.flush())
        m_host.poller.change(channel.socket(), platform::kReadable, event.token);
    if (!channel.receive())
        removePeer(peer);
}

void LabHub::endTurn() {
    for (const Instant now = monotonic(); !m_timers.empty() && m_timers.begin()->first.first <= now;) {
        const auto timer = m_timers.extract(m_timers.begin());
        m_dueOfTimer.erase(timer.key().second);
        try {
            timer.mapped()();
        } catch (const Json::exception& error) { // The brokers would die with the supervisor.
            log::error("lab", "a message could not be read: {}", error.what());
        }
    }
    for (const std::int64_t peer : std::exchange(m_unflushed, {}))
        if (const auto found = m_peers.find(peer); found != m_peers.end() && !found->second.channel->flush())
            m_host.poller.change(found->second.channel->socket(), platform::kReadable | platform::kWritable,
                                 kFirstToken + peer);
}

} // namespace broker::cluster
