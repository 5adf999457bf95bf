#include "app/cli/services.h"

#include "app/cli/child_process.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/platform/process.h"

#include <algorithm>
#include <atomic>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <thread>

namespace app::cli {

using namespace broker::cluster;
using broker::Result;
using platform::Signal;
using Json = nlohmann::json;

namespace {

constexpr broker::Duration kStartWatched = broker::milliseconds(200);
constexpr int kStopSeconds = 20;
constexpr broker::Duration kStartPatience = broker::seconds(10);
/// A service that has begun to join its group gets this much more.
constexpr broker::Duration kJoinPatience = broker::seconds(20);
/// A consumer fetches from its first partition before it has found its offsets in the others.
constexpr broker::Duration kReadyHeld = broker::milliseconds(500);
/// A consumer that has been quiet for this long without fetching has no partitions, as when its topic is yet to come.
constexpr broker::WallMs kUnassignedMs = 2000;

enum class Readiness { Silent, Joining, Ready };

/// Takes the answers of the calls `activity` and `groups`. `sinceMs` is when the service was started.
Readiness readinessOf(platform::Pid session, broker::WallMs sinceMs, const Json& activity, const Json& groups) {
    static const std::set<std::string> rebalancing{"PreparingRebalance", "CompletingRebalance", "Assigning",
                                                   "Reconciling"};
    bool hasFetched = false;
    bool hasWritten = false;
    broker::WallMs setupMs = 0;
    for (const Json& each : activity.at("clients")) {
        // The process of a client in a container is unknown.
        const auto client = broker::inspect::clientInfoFrom(each.at("client"));
        if (client.pid == 0 ? client.sinceMs < sinceMs : session == 0 || !platform::isInSession(client.pid, session))
            continue;
        for (const auto& group : each.at("groups").get<std::set<std::string>>())
            if (groups.contains(group) && rebalancing.contains(groups.at(group).value("state", "")))
                return Readiness::Joining;
        hasFetched = hasFetched || each.at("fetched") == true;
        hasWritten = hasWritten || each.at("wrote") == true;
        setupMs = std::max(setupMs, each.at("setupMs").get<broker::WallMs>());
    }
    if (hasFetched)
        return Readiness::Ready;
    if (setupMs != 0)
        return activity.at("nowMs") < setupMs + kUnassignedMs ? Readiness::Joining : Readiness::Ready;
    return hasWritten ? Readiness::Ready : Readiness::Silent;
}

/// The service's standard output goes to standard error.
Result<platform::Pid> spawnShell(const std::string& command, std::vector<std::string> environment) {
    platform::Launch launch = platform::shellLaunch(command);
    launch.environment = std::move(environment);
    launch.descriptors = {platform::Launch::kNothing, platform::kStandardError, platform::kStandardError};
    launch.grouping = platform::Launch::Grouping::Session;
    const platform::Pid pid = platform::spawn(launch);
    if (pid < 0)
        return std::unexpected(broker::systemError("start", launch.program, errno));
    return pid;
}

std::string endingOf(int code) {
    if (code == 126 || code == 127)
        return code == 127 ? "cannot start, because its program was not found"
                           : "cannot start, because its program cannot be executed";
    return code > 128 ? fmt::format("ended with signal {} ({})", code - 128, platform::describeSignal(code - 128))
                      : fmt::format("exited with code {}", code);
}

} // namespace

struct Services::Service {
    Service(const std::string& cluster, std::string serviceName, std::string shellCommand)
        : name(std::move(serviceName))
        , command(std::move(shellCommand))
        , lab(cluster) {}

    /// Tells the lab its session, or zero. Returns whether the lab had killed it.
    Result<bool> announce(platform::Pid leader) {
        return TRY(lab.call("service", {{"name", name}, {"pid", leader}})).value("crashed", false);
    }

    std::string name;
    std::string command;
    LabClient lab; ///< The supervisor kills the service when this connection closes.
    std::thread keeper;
    int starts = 0;
    broker::WallMs addedMs = wallMs();
    platform::Pid session = 0;           ///< Guarded by the mutex.
    std::atomic<Signal> stopSignal{};    ///< Set under the mutex.
    std::atomic<bool> isRunning = false; ///< Also while it is being started again.
};

Services::Services(std::string cluster, const std::vector<std::string>& environment)
    : m_cluster(std::move(cluster))
    , m_environment(environment) {}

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

void Services::start(std::optional<broker::Duration> patience) {
    if (m_services.empty())
        return;
    // Only while it observes does the lab know the services' groups and transactions. Apache Kafka refuses.
    const bool observes = LabClient(m_cluster).call("observe", {{"on", true}}).has_value();
    std::vector<const Service*> starting;
    for (const auto& service : m_services) {
        if (service->keeper.joinable())
            continue;
        service->isRunning = true;
        service->keeper = std::thread(&Services::keep, this, std::ref(*service));
        starting.push_back(service.get());
    }
    for (const auto deadline = monotonic() + kStartWatched; anyIsRunning() && !failure() && monotonic() < deadline;)
        std::this_thread::sleep_for(broker::milliseconds(10));
    if (observes && patience != broker::Duration{})
        awaitReady(std::move(starting), patience);
}

void Services::awaitReady(std::vector<const Service*> starting, std::optional<broker::Duration> patience) const {
    LabClient lab(m_cluster);
    const Json faults = lab.call("faults", Json::object()).value_or(Json::object());
    if (!patience && faults.value("script", Json::object()).value("timed", false))
        return;
    const auto began = monotonic();
    for (auto unready = began; !failure() && receivedSignal() == 0;) {
        const auto activity = lab.call("activity", Json::object());
        const auto groups = lab.call("groups", Json::object());
        if (!activity || !groups)
            return;
        const auto isOver = [&](const Service* service) {
            const auto session = [&] {
                const std::scoped_lock lock(m_mutex);
                return service->session;
            }();
            const auto readiness = readinessOf(session, service->addedMs, *activity, groups->at("groups"));
            if (!service->isRunning || readiness == Readiness::Ready)
                return !service->isRunning;
            unready = monotonic();
            if (unready - began < patience.value_or(kStartPatience) +
                                      (readiness == Readiness::Joining ? kJoinPatience : broker::Duration{}))
                return false;
            fmt::print(stderr,
                       "samsa: the service {} has neither read nor written after {} s, so the test continues without "
                       "waiting for it (--service-wait sets this time)\n",
                       service->name, broker::toMs(unready - began) / 1000);
            return true;
        };
        std::erase_if(starting, isOver);
        if (starting.empty() || monotonic() - unready >= kReadyHeld)
            return;
        std::this_thread::sleep_for(broker::milliseconds(100));
    }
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
    platform::Pid pid = 0;
    {
        const std::scoped_lock lock(m_mutex);
        if (service.stopSignal != Signal{})
            return false;
        pid = service.session = TRY(spawnShell(service.command, m_environment));
    }
    ++service.starts;
    const auto announced = service.announce(pid);
    // The shell is reaped last, so that no other process gets the number of its session meanwhile.
    const int code = announced ? platform::awaitEnd(pid).shellCode() : 128;
    // The shell may end before the programs that it has started.
    while ((code == 0 || service.stopSignal != Signal{}) && service.stopSignal != Signal::Kill &&
           !platform::processesOfSession(pid).empty())
        std::this_thread::sleep_for(broker::milliseconds(100));
    const auto crashed = announced ? service.announce(0) : announced;
    {
        const std::scoped_lock lock(m_mutex);
        platform::signalSession(std::exchange(service.session, 0), Signal::Kill);
    }
    platform::reap(pid);
    if (crashed == false && code != 0 && service.stopSignal == Signal{})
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
    const auto signalAll = [this](Signal signal) {
        const std::scoped_lock lock(m_mutex);
        for (const auto& service : m_services) {
            service->stopSignal = signal;
            if (service->session == 0)
                continue;
            platform::signalSession(service->session, signal);
            if (signal == Signal::Kill)
                fmt::print(stderr, "samsa: the service {} did not end within {} s of SIGTERM, so it was killed\n",
                           service->name, kStopSeconds);
        }
    };
    signalAll(Signal::Terminate);
    for (const auto deadline = monotonic() + broker::seconds(kStopSeconds); anyIsRunning() && monotonic() < deadline;)
        std::this_thread::sleep_for(broker::milliseconds(10));
    signalAll(Signal::Kill);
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
