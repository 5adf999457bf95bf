#include "models/client/routed_sockets.h"

#include "models/base/task.h"
#include "models/client/native.h"
#include "models/network/dial.h"

#include <arpa/inet.h>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <vector>

using namespace std::chrono_literals;

namespace models::client {
namespace {

using Clock = std::chrono::steady_clock;
using network::Descriptor;

constexpr std::uint32_t kFirstAddress = 0xC6120000; ///< 198.18.0.0/15: for measuring networks, never routed (RFC 2544)
constexpr std::size_t kAddresses = 1 << 17;
constexpr auto kDialTimeout = 60s; ///< librdkafka's own is shorter, and closes the socket
constexpr auto kRecent = 5s;

/// A connection on its way.
struct Dial {
    QString host;
    int port = 0;
    Descriptor far; ///< the other end of what librdkafka holds meanwhile; its end wakes librdkafka
    Descriptor cancel{::eventfd(0, EFD_CLOEXEC)};
};

/// Until it cannot be written to.
void fill(int fd) {
    const int small = 1; // the kernel makes its least of it
    ::setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &small, sizeof small);
    const char nothing[1024]{};
    while (::send(fd, nothing, sizeof nothing, MSG_DONTWAIT | MSG_NOSIGNAL) > 0) {
    }
}

struct Resolved {
    addrinfo info{};
    sockaddr_in address{};
};

} // namespace

struct RoutedSockets::State : std::enable_shared_from_this<State> {
    network::Route route;
    std::mutex mutex;                             ///< guards what follows, and which file a pending socket is
    std::vector<QString> names;                   ///< by their addresses
    std::map<int, std::shared_ptr<Dial>> pending; ///< by librdkafka's socket
    Error failure;

    static std::shared_ptr<State>& everywhere() {
        static std::shared_ptr<State> state;
        return state;
    }
    static State& of(void* opaque) {
        return everywhere() ? *everywhere() : *native::companionOf(opaque).sockets->m_private;
    }

    int resolve(const char* node, const char* service, addrinfo** result) {
        const std::lock_guard lock(mutex);
        const QString name = QString::fromUtf8(node);
        auto at = static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
        if (at == names.size()) {
            if (at == kAddresses)
                return EAI_MEMORY;
            names.push_back(name);
        }
        auto* answer = new Resolved;
        answer->address.sin_family = AF_INET;
        answer->address.sin_port = htons(static_cast<std::uint16_t>(std::atoi(service)));
        answer->address.sin_addr.s_addr = htonl(kFirstAddress + static_cast<std::uint32_t>(at));
        answer->info.ai_family = AF_INET;
        answer->info.ai_socktype = SOCK_STREAM;
        answer->info.ai_addrlen = sizeof answer->address;
        answer->info.ai_addr = reinterpret_cast<sockaddr*>(&answer->address);
        *result = &answer->info;
        return 0;
    }

    int connect(int socket, const sockaddr* to) {
        const auto* address = reinterpret_cast<const sockaddr_in*>(to);
        const auto at = ntohl(address->sin_addr.s_addr) - kFirstAddress;
        const std::lock_guard lock(mutex);
        if (to->sa_family != AF_INET || at >= names.size())
            return EADDRNOTAVAIL;
        int ends[2];
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, ends) != 0)
            return errno;
        const Descriptor near(ends[0]);
        auto dial = std::make_shared<Dial>();
        dial->host = names[at];
        dial->port = ntohs(address->sin_port);
        dial->far = Descriptor(ends[1]);
        fill(near.get());
        int alive = 0;
        socklen_t size = sizeof alive;
        ::getsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &alive, &size);
        if (::dup3(near.get(), socket, O_CLOEXEC) < 0)
            return errno;
        pending[socket] = dial;
        task::startThread("kafka-dial",
                          [self = shared_from_this(), dial, socket, alive] { self->go(*dial, socket, alive); });
        return 0;
    }

    /// On a thread of its own.
    void go(Dial& dial, int socket, int alive) {
        auto connection = network::dial(route, dial.host, dial.port, Clock::now() + kDialTimeout, dial.cancel.get());
        const std::lock_guard lock(mutex);
        const auto mine = pending.find(socket);
        if (mine == pending.end() || mine->second.get() != &dial)
            return; // librdkafka has closed it, and the number may be of another file
        if (connection) {
            ::setsockopt(connection->get(), SOL_SOCKET, SO_KEEPALIVE, &alive, sizeof alive);
            ::dup3(connection->get(), socket, O_CLOEXEC);
            failure = {};
        } else {
            failure = connection.error();
        }
        pending.erase(mine);
        dial.far = Descriptor(); // whoever polls the socket looks again: it is connected now, or broken
    }

    int close(int socket) {
        const std::lock_guard lock(mutex);
        if (const auto mine = pending.extract(socket)) {
            const std::uint64_t one = 1;
            [[maybe_unused]] const auto written = ::write(mine.mapped()->cancel.get(), &one, sizeof one);
        }
        return ::close(socket);
    }
};

RoutedSockets::RoutedSockets(network::Route route)
    : m_private(std::make_shared<State>()) {
    m_private->route = std::move(route);
}
RoutedSockets::~RoutedSockets() = default;

void RoutedSockets::useEverywhere() const {
    State::everywhere() = m_private;
}

void RoutedSockets::useIn(rd_kafka_conf_s* conf) {
    rd_kafka_conf_set_resolve_cb(
        conf, [](const char* node, const char* service, const addrinfo*, addrinfo** result, void* opaque) {
            if (node != nullptr)
                return State::of(opaque).resolve(node, service == nullptr ? "9092" : service, result);
            delete reinterpret_cast<Resolved*>(*result); // its first member
            return 0;
        });
    rd_kafka_conf_set_connect_cb(conf, [](int socket, const sockaddr* to, int, const char*, void* opaque) {
        return State::of(opaque).connect(socket, to);
    });
    rd_kafka_conf_set_closesocket_cb(conf, [](int socket, void* opaque) { return State::of(opaque).close(socket); });
}

Error RoutedSockets::explained(Error error) const {
    if (error.code != ErrorCode::Unreachable && error.code != ErrorCode::TimedOut)
        return error;
    {
        const std::lock_guard lock(m_private->mutex);
        if (!m_private->failure.why.isEmpty())
            return {m_private->failure.code, error.what, m_private->failure.toString(), error.kafkaCode};
    }
    return network::explained(std::move(error), m_private->route, Clock::now() - kRecent);
}

} // namespace models::client
