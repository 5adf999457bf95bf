#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/fork.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/path_values.h"
#include "embedded-broker/cluster/preflight.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/wire.h"
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/socket.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>

namespace broker::cluster {

namespace {

Error downError(const std::string& name) {
    return {ErrorCode::Unavailable, fmt::format("the cluster '{}' is down; start it with 'samsa cluster up {}'", name, name)};
}

Result<Descriptor> connectSocket(const ClusterPaths& paths, const std::string& name) {
    Descriptor fd = platform::connectLocally(paths.directory + '/' + kSocketName);
    if (!fd && (errno == EMFILE || errno == ENFILE))
        return std::unexpected(systemError("socket", "unix", errno));
    if (!fd)
        return std::unexpected(downError(name));
    return fd;
}

/// Starts samsa-supervisor with one end of a socket pair; the other end is the first client's connection.
Result<Descriptor> launchSupervisor(const ClusterPaths& paths, const char* role = "--connection") {
    const std::string program = programPath("SAMSA_SUPERVISOR", "samsa-supervisor");
    auto [ours, theirs] = platform::socketPair();
    if (!ours)
        return std::unexpected(systemError("socketpair", "supervisor", errno));
    platform::Launch launch{.program = program, .arguments = {program, "--directory", paths.directory, role, "3"}};
    launch.descriptors.push_back(theirs.get());
    if (!platform::spawnDetached(launch)) {
        auto error = systemError("start", program, errno);
        error.message += "; install samsa-supervisor beside this program, or set SAMSA_SUPERVISOR";
        return std::unexpected(std::move(error));
    }
    return std::move(ours);
}

/// Removes temporary clusters whose supervisor was killed together with the command that would have cleaned up. A
/// temporary cluster's supervisor holds the lock from before there is a cluster.json.
void removeAbandonedClusters() {
    for (const auto& name : clusterNames()) {
        const auto paths = pathsOf(name);
        const auto file = loadCluster(paths, name);
        if (!file || !file->ephemeral)
            continue;
        if (const auto lock = lockFile(paths.lock(), false))
            static_cast<void>(removeTree(paths.directory)); // a failure must not keep the new cluster from starting
    }
}

/// Half a backup must not pass for the whole.
Result<void> checkNotHalfFilled(const ClusterPaths& paths, const std::string& name, bool exists) {
    auto mark = platform::openFile(paths.directory + '/' + kUnfinishedBackupFile, platform::Open::ReadWrite);
    if (!mark || !platform::lock(mark.get(), platform::Lock::Shared, false))
        return {};
    mark.reset();
    if (!exists)
        return removeTree(paths.directory);
    return fail(ErrorCode::InvalidArgument,
                fmt::format("the cluster '{0}' has only a part of its backup, because --from-backup was interrupted; "
                            "run that command again, or 'samsa cluster down {0} --delete'",
                            name));
}

Result<void> saveNewCluster(const ClusterFile& file, const ClusterPaths& paths, Descriptor allClusters,
                            const Fork* fork) {
    if (file.secure && fork == nullptr)
        TRY(makeSecrets(paths));
    TRY(saveCluster(paths, file));
    if (fork == nullptr)
        return {};
    allClusters.reset(); // Its name and ports are claimed, and other forks need not wait for the copy.
    return fork->fill(file, paths);
}

/// Returns the connection to the new cluster's supervisor. That of a temporary cluster or a fork starts first, and
/// removes the directory if this process fails or is killed before it has written everything.
Result<Descriptor> createCluster(const ClusterSpec& spec, const ClusterPaths& paths, Descriptor allClusters,
                                 const Fork* fork, PortReservations& reservations) {
    if (fork != nullptr)
        TRY(checkNameIsFree(spec.name));
    auto file = TRY(planNewCluster(fork != nullptr ? fork->spec() : spec, paths, reservations));
    if (fork != nullptr)
        fork->adjust(file);
    TRY(makePrivateDirectory(paths.directory));
    if (!spec.ephemeral && fork == nullptr) {
        TRY(saveNewCluster(file, paths, {}, nullptr));
        return launchSupervisor(paths);
    }
    auto supervisor = launchSupervisor(paths, "--creator");
    if (!supervisor) {
        static_cast<void>(removeTree(paths.directory));
        return supervisor;
    }
    if (const auto saved = saveNewCluster(file, paths, std::move(allClusters), fork); !saved) {
        constexpr int kRemovalTimeoutMs = 30'000;
        platform::endSending(supervisor->get());
        platform::waitFor(supervisor->get(), platform::kReadable, kRemovalTimeoutMs);
        return std::unexpected(saved.error());
    }
    platform::send(supervisor->get(), "\n", 1); // If it has died, the first request says so.
    return supervisor;
}

} // namespace

bool ClusterStatus::serving() const {
    return !nodes.empty() &&
           std::ranges::all_of(nodes, [](const NodeStatus& node) { return node.state == NodeState::Running; });
}

// --- the connection --------------------------------------------------------------------------------------------------

ClusterClient::ClusterClient(int fd)
    : m_fd(fd) {}

ClusterClient::ClusterClient(ClusterClient&& other) noexcept
    : m_fd(std::exchange(other.m_fd, -1))
    , m_lastId(other.m_lastId)
    , m_ended(other.m_ended)
    , m_lease(other.m_lease)
    , m_in(std::move(other.m_in))
    , m_pending(std::move(other.m_pending))
    , m_portReservations(std::move(other.m_portReservations)) {}

ClusterClient& ClusterClient::operator=(ClusterClient&& other) noexcept {
    std::swap(m_fd, other.m_fd);
    m_lastId = other.m_lastId;
    m_ended = other.m_ended;
    m_lease = other.m_lease;
    m_in.swap(other.m_in);
    m_pending.swap(other.m_pending);
    m_portReservations.swap(other.m_portReservations);
    return *this;
}

ClusterClient::~ClusterClient() {
    if (m_fd >= 0)
        platform::close(m_fd);
}

Result<ClusterClient> ClusterClient::connect(const std::string& name) {
    TRY(checkName(name));
    const auto paths = pathsOf(name);
    TRY(loadCluster(paths, name));
    auto fd = TRY(connectSocket(paths, name));
    return ClusterClient(fd.release());
}

Result<ClusterClient> ClusterClient::start(const ClusterSpec& spec) {
    TRY(checkName(spec.name));
    for (const auto& [key, value] : spec.settings)
        if (key.empty() || (key + value).find_first_of("\r\n") != std::string::npos)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("'{}={}' is not a valid broker property: it must have a name and fit on one line",
                                    key, value));
    const auto paths = pathsOf(spec.name);
    TRY(checkPathWritable(paths.directory));
    std::optional<Fork> fork;
    if (!spec.from.empty())
        fork = TRY(Fork::open(spec));
    auto all = TRY(lockAllClusters());
    if (spec.ephemeral)
        removeAbandonedClusters();

    auto existing = loadCluster(paths, spec.name);
    if (!existing && existing.error().code != ErrorCode::NoSuchCluster)
        return std::unexpected(existing.error());
    TRY(checkNotHalfFilled(paths, spec.name, existing.has_value()));
    auto running = connectSocket(paths, spec.name);
    PortReservations reservations;
    if (!existing || fork) {
        running = createCluster(spec, paths, std::move(all), fork ? &*fork : nullptr, reservations);
    } else {
        TRY(reconcile(spec, paths, std::move(*existing), running.has_value(), reservations));
        if (!running)
            running = launchSupervisor(paths);
    }
    if (!running)
        return std::unexpected(running.error());
    ClusterClient client(running->release());
    client.m_lease = spec.lease;
    client.m_portReservations = std::move(reservations);
    return client;
}

Result<RequestId> ClusterClient::send(const Request& request) {
    const IncomingRequest outgoing{++m_lastId, request, !m_lease, m_lease};
    const std::string line = encodeRequest(outgoing);
    // Requests are a hundred bytes and few: a socket buffer that has no room for one belongs to a dead supervisor.
    const auto n = platform::send(m_fd, line.data(), line.size());
    if (n != std::ssize(line))
        return fail(ErrorCode::Unavailable, "the cluster's supervisor has exited");
    if (request.action == Action::KeepRunning)
        m_lease = false;
    return m_lastId;
}

/// Reads all there is into m_pending. Unavailable only when the connection has ended and nothing is left.
Result<void> ClusterClient::readAvailable() {
    char buffer[65536];
    while (!m_ended) {
        const auto n = platform::receive(m_fd, buffer, sizeof buffer);
        if (n < 0 && errno == EAGAIN)
            break;
        if (n <= 0) {
            m_ended = true;
            m_portReservations.clear();
            break;
        }
        m_in.append(buffer, static_cast<std::size_t>(n));
        if (m_in.size() > kMessageLineMax && m_in.find('\n') == std::string::npos)
            return fail(ErrorCode::Corrupt, "the cluster's supervisor sent a line that is too long");
    }
    std::size_t begin = 0;
    for (auto end = m_in.find('\n'); end != std::string::npos; end = m_in.find('\n', begin)) {
        auto message = decodeMessage(std::string_view(m_in).substr(begin, end - begin));
        begin = end + 1;
        if (!message)
            return std::unexpected(message.error());
        m_pending.push_back(std::move(*message));
    }
    m_in.erase(0, begin);
    if (m_ended && m_pending.empty())
        return fail(ErrorCode::Unavailable, "the cluster's supervisor has exited");
    return {};
}

Result<std::vector<Message>> ClusterClient::receive() {
    TRY(readAvailable());
    return std::exchange(m_pending, {});
}

Result<ClusterStatus> ClusterClient::call(const Request& request, Duration timeout) {
    const auto id = TRY(send(request));
    const Instant deadline = monotonic() + timeout;
    for (;;) {
        auto read = readAvailable();
        for (auto it = m_pending.begin(); it != m_pending.end(); ++it) {
            const auto* reply = std::get_if<Reply>(&*it);
            // Number 0 is what a supervisor says that could not even begin.
            if (!reply || (reply->id != id && reply->id != 0))
                continue;
            auto result = reply->result;
            m_pending.erase(it);
            return result;
        }
        if (!read)
            return std::unexpected(read.error());
        if (m_ended)
            return fail(ErrorCode::Unavailable, "the cluster's supervisor exited without responding");
        const auto leftMs = toMs(deadline - monotonic());
        if (leftMs <= 0)
            return fail(ErrorCode::TimedOut,
                        fmt::format("the cluster's supervisor did not respond within {} ms", toMs(timeout)));
        platform::waitFor(m_fd, platform::kReadable, static_cast<int>(std::min<std::int64_t>(leftMs, 1'000'000)));
    }
}

Result<void> ClusterClient::waitForEnd(Duration timeout) {
    const Instant deadline = monotonic() + timeout;
    for (;;) {
        const auto read = readAvailable();
        if (m_ended)
            return {};
        if (!read)
            return read;
        const auto leftMs = toMs(deadline - monotonic());
        if (leftMs <= 0)
            return fail(ErrorCode::TimedOut,
                        fmt::format("the cluster's supervisor did not exit within {} ms", toMs(timeout)));
        platform::waitFor(m_fd, platform::kReadable, static_cast<int>(std::min<std::int64_t>(leftMs, 1'000'000)));
    }
}

// --- the directory of clusters ---------------------------------------------------------------------------------------

Result<ClusterStatus> clusterStatus(const std::string& name) {
    auto client = ClusterClient::connect(name);
    if (client)
        if (auto status = client->call({.action = Action::Status}, seconds(5)); status || status.error().code == ErrorCode::TimedOut)
            return status;
    if (!client && client.error().code != ErrorCode::Unavailable)
        return std::unexpected(client.error());
    return recordedStatus(name);
}

Result<ClusterStatus> recordedStatus(const std::string& name) {
    TRY(checkName(name));
    const auto paths = pathsOf(name);
    const auto file = TRY(loadCluster(paths, name));
    return stoppedStatus(file, paths);
}

Result<std::vector<ClusterStatus>> listClusters() {
    std::vector<ClusterStatus> all;
    for (const auto& name : clusterNames()) {
        auto status = clusterStatus(name);
        if (status)
            all.push_back(std::move(*status));
        else if (status.error().code != ErrorCode::NoSuchCluster) // one that is just being removed
            return std::unexpected(status.error());
    }
    return all;
}

} // namespace broker::cluster
