#include "app/cli/foreground.h"

#include "app/cli/output.h"
#include "app/common/exit_code.h"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>

namespace app::cli {

using namespace broker::cluster;

namespace {

std::vector<platform::Signal> stoppingSignals() {
    std::vector signals{platform::Signal::Terminate, platform::Signal::Interrupt, platform::Signal::HangUp};
    std::erase_if(signals, platform::isIgnored);
    return signals;
}

void printEvent(const Event& event) {
    const auto node = std::ranges::find(event.status.nodes, event.node, &NodeStatus::id);
    if (event.kind == EventKind::NodeDied && node != event.status.nodes.end())
        fmt::print(stderr, "samsa: node {} {}; its log is {}\n", node->id, node->lastExit, node->logFile);
    else if (event.kind == EventKind::NodeNotice && event.node == broker::kNoNode)
        fmt::print(stderr, "samsa: {}\n", printable(event.logTail));
    else if (event.kind == EventKind::NodeNotice)
        fmt::print(stderr, "samsa: node {}: {}\n", event.node, printable(event.logTail));
}

/// A broker that the user or the lab has killed or stopped is in another state.
bool haveAllCrashed(const ClusterStatus& cluster) {
    return std::ranges::all_of(cluster.nodes, [](const NodeStatus& node) { return node.state == NodeState::Crashed; });
}

} // namespace

// A second signal ends this process at once. The supervisor then stops the cluster, because the lease has ended.
Foreground::Foreground()
    : m_signals(stoppingSignals(), platform::SignalWatch::Repeat::Once) {}

int Foreground::stay(ClusterClient& client) const {
    const auto cluster = client.call({.action = Action::Subscribe}, kAnswerTimeout);
    if (!cluster)
        return report(cluster.error());
    flushOutput();
    fmt::print(stderr, "samsa: {} is ready; press Ctrl+C to stop it\n", cluster->name);
    platform::Awaited awaited[] = {{client.fd()}, {m_signals.descriptor()}};
    bool hasCrashed = haveAllCrashed(*cluster);
    for (bool isStopping = false; !isStopping;) {
        const auto messages = client.receive();
        if (!messages)
            return report(messages.error());
        for (const auto& message : *messages)
            if (const auto* event = std::get_if<Event>(&message)) {
                printEvent(*event);
                isStopping = isStopping || event->kind == EventKind::ClusterStopping;
                if (!isStopping)
                    hasCrashed = haveAllCrashed(event->status);
            }
        if (!isStopping && (hasCrashed || m_signals.take()))
            isStopping = client.send({.action = Action::Stop}).has_value();
        if (!isStopping)
            platform::waitFor(awaited, platform::kForever);
    }
    if (const auto ended = client.waitForEnd(kStopTimeout); !ended)
        return report(ended.error());
    if (hasCrashed)
        return report(
            {broker::ErrorCode::Unavailable,
             fmt::format("{} has stopped because all its brokers have died; its data is kept", cluster->name)});
    fmt::print(stderr, "samsa: {} has stopped, and its data is kept\n", cluster->name);
    return kOk;
}

} // namespace app::cli
