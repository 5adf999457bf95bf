#include "app/container/sibling_watch.h"

#include "app/container/zookeeper_session.h"
#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/thread.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <atomic>
#include <bit>
#include <fmt/format.h>
#include <mutex>
#include <sstream>
#include <thread>

namespace app::container {

using namespace std::chrono_literals;

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint16_t kZooKeeperPort = 2181;
/// Compose starts the services of one file within this time.
constexpr auto kStartTogether = 2s;
/// A ZooKeeper whose container exists gets this long to start answering.
constexpr auto kZooKeeperStart = 10s;
constexpr auto kGathering = 3s;
/// A sibling that starts even later does the greeting itself.
constexpr auto kGreetingPauseMax = 16s;

struct Server {
    std::string host;
    std::uint16_t port = kZooKeeperPort;
};

/// The parts of zookeeper.connect, which has the form HOST:PORT,HOST:PORT/PATH.
struct Ensemble {
    std::vector<Server> servers;
    std::string path;
    std::string canonical; ///< It does not depend on the order of the servers.

    explicit Ensemble(const std::string& connect) {
        const auto slash = std::min(connect.find('/'), connect.size());
        path = connect.substr(slash);
        auto entries = broker::settings::splitList(connect.substr(0, slash));
        std::ranges::sort(entries);
        for (const auto& entry : entries) {
            const auto colon = entry.rfind(':');
            const auto port = broker::settings::wholeNumber(entry.substr(colon + 1)).value_or(kZooKeeperPort);
            servers.push_back({entry.substr(0, colon), static_cast<std::uint16_t>(port)});
            canonical += fmt::format("{}:{},", servers.back().host, port);
        }
        canonical += path;
    }
};

std::string hashOf(std::string_view text) {
    return fmt::format("{:x}", static_cast<std::uint32_t>(broker::javaHash(text)));
}

bool isOwnAddress(const platform::IpAddress& address) {
    return address.text().starts_with("127.") || address.text() == "::1" ||
           std::ranges::count(platform::interfaces(), address, &platform::Interface::address) > 0;
}

/// Whether the container reaches the address without a gateway. Nothing else is contacted. `networks` comes from
/// scripts/program, and has the kernel's hexadecimal address and mask of each.
bool isInNetworks(const platform::IpAddress& address, const std::string& networks) {
    if (address.isV6)
        return false;
    const auto& bytes = address.bytes;
    const auto number = std::bit_cast<std::uint32_t>(std::array{bytes[0], bytes[1], bytes[2], bytes[3]});
    std::istringstream routes(networks);
    for (std::uint32_t network = 0, mask = 0; routes >> std::hex >> network >> mask;)
        if (mask != 0 && (number & mask) == network)
            return true;
    return isOwnAddress(address);
}

/// Docker's and Podman's name servers know the name of the container behind an address.
std::vector<std::string> networkNames() {
    const auto interfaces = platform::interfaces();
    if (interfaces.empty())
        return {};
    const auto ran = platform::outputOf(
        {.program = "timeout", .arguments = {"timeout", "2", "nslookup", interfaces.front().address.text()}});
    constexpr std::string_view kBeforeName = "name = ";
    std::vector<std::string> names;
    std::istringstream lines(ran ? ran->out : "");
    for (std::string line; std::getline(lines, line);)
        if (const auto at = line.find(kBeforeName); at != std::string::npos)
            names.push_back(line.substr(at + kBeforeName.size()));
    // A service's name is shorter than its container's.
    std::ranges::stable_sort(names, {}, [](const std::string& name) { return name.substr(0, name.find('.')).size(); });
    return names;
}

} // namespace

/// What the threads share.
class SiblingWatch::Search {
public:
    Search(Introduction own, Ensemble ensemble, std::string networks)
        : m_own(std::move(own))
        , m_ensemble(std::move(ensemble))
        , m_networks(std::move(networks)) {}

    [[nodiscard]] const Introduction& own() const { return m_own; }
    [[nodiscard]] Clock::duration age() const { return Clock::now() - m_begin; }

    void answerGreetings() {
        constexpr int kBacklog = 16;
        std::this_thread::sleep_for(200ms); // A ZooKeeper that shares this network stack needs the port itself.
        const auto listener =
            m_isZooKeeperHere ? platform::Descriptor() : platform::listenOn({.port = port()}, kBacklog);
        while (listener && !m_isZooKeeperHere) {
            if (!platform::waitFor(listener.get(), platform::kReadable, 500))
                continue;
            auto socket = platform::acceptFrom(listener.get());
            const auto peer = socket ? platform::peerAddress(socket.get()) : std::nullopt;
            if (!peer || !isInNetworks(peer->ip, m_networks))
                continue;
            if (FrameLink link(std::move(socket)); meet(link.receive()))
                link.send(m_own.text());
        }
    }

    void greet(const std::string& name) {
        for (std::chrono::milliseconds pause = 250ms; pause <= kGreetingPauseMax; pause *= 2) {
            std::this_thread::sleep_for(pause);
            for (const auto& address : platform::lookUp(name, port()).addresses)
                if (isInNetworks(address.ip, m_networks) && !isOwnAddress(address.ip))
                    if (auto link = FrameLink::connect(address))
                        meet(link->ask(m_own.text()));
        }
    }

    [[noreturn]] void watchZooKeeper() {
        for (;;) {
            for (const auto& server : m_ensemble.servers)
                for (const auto& address : platform::lookUp(server.host, server.port).addresses)
                    visitZooKeeper(address);
            std::this_thread::sleep_for(age() < 1min ? 500ms : 10s);
        }
    }

    [[nodiscard]] bool isUndecided() {
        const std::lock_guard lock(m_mutex);
        const bool awaitsZooKeeper = m_hasZooKeeperAddress && !m_hasListed && age() < kZooKeeperStart;
        return age() < kStartTogether || awaitsZooKeeper || !m_entries.empty() || !m_siblings.empty();
    }

    /// Returns none until the first has been known for a while.
    [[nodiscard]] std::vector<Introduction> gatheredSiblings() {
        const std::lock_guard lock(m_mutex);
        std::vector<Introduction> siblings;
        if (!m_siblings.empty() && Clock::now() - m_firstMeeting >= kGathering)
            for (const auto& [instance, sibling] : m_siblings)
                siblings.push_back(sibling);
        return siblings;
    }

private:
    [[nodiscard]] std::uint16_t port() const {
        return m_ensemble.servers.empty() ? kZooKeeperPort : m_ensemble.servers.front().port;
    }

    /// Returns whether the greeting is a sibling's.
    bool meet(const std::optional<std::string>& greeting) {
        const auto other = Introduction::parse(greeting.value_or(""));
        if (!other || !other->isSiblingOf(m_own))
            return false;
        const std::lock_guard lock(m_mutex);
        add(*other);
        return true;
    }

    void add(const Introduction& sibling) {
        if (m_siblings.empty())
            m_firstMeeting = Clock::now();
        m_siblings.emplace(sibling.instance, sibling);
    }

    /// Returns when the session ends.
    void visitZooKeeper(const platform::SocketAddress& address) {
        if (!isInNetworks(address.ip, m_networks))
            return;
        if (isOwnAddress(address.ip))
            m_isZooKeeperHere = true;
        else
            m_hasZooKeeperAddress = true;
        auto session = ZooKeeperSession::open(address);
        if (!session)
            return;
        Introduction entry = m_own; // Siblings may know the same ZooKeeper under different names.
        entry.family = hashOf(m_ensemble.path);
        session->addEphemeral(entry.text()); // Of two brokers that add before they list, at least one sees the other.
        while (const auto names = session->listRoot()) {
            noteEntries(*names, entry, session->timeout());
            std::this_thread::sleep_for(500ms);
            if (std::ranges::count(*names, entry.text()) == 0) // It was that of an earlier session.
                session->addEphemeral(entry.text());
        }
        noteEntries({}, entry, {});
    }

    /// An entry may be that of this container's last run, until ZooKeeper has ended that session. It does so at most
    /// half a timeout late.
    void noteEntries(const std::vector<std::string>& names, const Introduction& own, Clock::duration timeout) {
        const std::lock_guard lock(m_mutex);
        const auto before = std::exchange(m_entries, {});
        for (const auto& name : names) {
            const auto other = Introduction::parse(name);
            if (!other || !other->isSiblingOf(own))
                continue;
            const auto since = before.contains(name) ? before.at(name) : Clock::now();
            m_entries[name] = since;
            if (Clock::now() - since > 2 * timeout)
                add(*other);
        }
        m_hasListed = true;
    }

    const Introduction m_own;
    const Ensemble m_ensemble;
    const std::string m_networks;
    const Clock::time_point m_begin = Clock::now();
    std::atomic<bool> m_isZooKeeperHere = false;
    std::atomic<bool> m_hasZooKeeperAddress = false;

    std::mutex m_mutex; ///< It guards the members below.
    bool m_hasListed = false;
    std::map<std::string, Clock::time_point> m_entries; ///< Those of others in ZooKeeper, and when each was first seen.
    std::map<std::string, Introduction> m_siblings;     ///< By instance.
    Clock::time_point m_firstMeeting;
};

SiblingWatch::SiblingWatch(const Container& container, const NodeSettings& node)
    : m_node(node) {
    const auto names = ownNames(container, node, networkNames());
    const Ensemble ensemble(node.zooKeeper);
    const Introduction own{.family = node.zooKeeper.empty() ? "" : hashOf(ensemble.canonical),
                           .instance = fmt::format("{:x}", broker::makeSystemRandom()->next()),
                           .id = node.id,
                           .host = names.empty() ? container.hostName : names.front()};
    m_search = std::make_shared<Search>(own, ensemble, container.variable("SAMSA_NETWORKS"));
    if (!node.looksForSiblings)
        return;
    if (!ensemble.servers.empty())
        platform::startThread("zookeeper", [search = m_search] { search->watchZooKeeper(); });
    platform::startThread("greetings", [search = m_search] { search->answerGreetings(); });
    // Each name has a thread, because looking up one that does not exist can take many seconds.
    for (const auto& name : siblingNames(names))
        platform::startThread("greeter", [search = m_search, name] { search->greet(name); });
}

bool SiblingWatch::isUndecided() const {
    return m_search->isUndecided() || !m_node.signOfSiblings.empty();
}

broker::Result<void> SiblingWatch::verdict() const {
    const auto siblings = m_search->gatheredSiblings();
    const bool hasLookedEnough =
        !m_node.looksForSiblings || (!m_search->isUndecided() && m_search->age() > 2 * kGathering);
    if (siblings.empty() && (m_node.signOfSiblings.empty() || !hasLookedEnough))
        return {};
    return broker::fail(broker::ErrorCode::InvalidArgument, siblingAdvice(m_node, m_search->own(), siblings));
}

} // namespace app::container
