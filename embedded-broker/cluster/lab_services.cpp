#include "embedded-broker/cluster/lab_services.h"

#include "embedded-broker/faults/words.h"
#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/platform/process.h"

namespace broker::cluster {

namespace {

constexpr Duration kMembersTimeout = seconds(3);
constexpr Duration kEvictPause = milliseconds(500);
/// Enough to outlast a coordinator's failover. After that, a session or a transaction has to time out.
constexpr int kEvictAttempts = 40;

} // namespace

Services::Services(LabHub& hub)
    : m_hub(hub) {
    hub.onCall("service", [this](const Json& arguments, LabHub::ClientId client, const control::Reply& reply) {
        reply(update(arguments, client));
    });
    hub.onCall("services", [this](const Json&, LabHub::ClientId, const control::Reply& reply) {
        m_hub.askAll("list-members", Json::object(), kMembersTimeout, [this, reply](const LabHub::Answers& answers) {
            Json services = Json::array();
            for (auto& [name, service] : m_services) {
                membersOf(service, answers);
                noteProcesses(service);
                services.push_back({{"name", name}, {"running", service.session != 0}, {"groups", service.groups}});
            }
            reply(Json{{"services", std::move(services)}});
        });
    });
    hub.onClientGone([this](LabHub::ClientId client) { endAllOf(client); });
    hub.onEvent([this](const Event& event) {
        if (event.kind == EventKind::ClusterStopping)
            endAllOf(0);
    });
}

Result<Json> Services::update(const Json& arguments, LabHub::ClientId client) {
    const auto name = arguments.at("name").get<std::string>();
    const auto pid = arguments.value("pid", std::int32_t{0});
    if (!checkName(name))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' cannot name a service; use 1 to 64 letters, digits, '.', '_' or '-'", name));
    if (pid != 0 && (pid <= 1 || !platform::isInSession(pid, pid)))
        return fail(ErrorCode::InvalidArgument, "'pid' must be the leader of a session");
    const auto [entry, isNew] = m_services.try_emplace(name, Service{client});
    if (isNew && m_added)
        m_added(name);
    Service& service = entry->second;
    if (service.owner != client)
        return fail(ErrorCode::AlreadyExists, fmt::format("there is already a service named '{}'", name));
    if (service.crashed) // Its leader has ended by itself, and left others that are frozen.
        platform::signalSession(service.session, platform::Signal::Kill);
    if (!service.processes.empty()) // The pause lets their last requests take effect.
        m_hub.after(kEvictPause, [this, ended = std::exchange(service.processes, {})] { abortTransactionsOf(ended); });
    service.session = pid;
    return Json{{"crashed", std::exchange(service.crashed, false)}};
}

void Services::endAllOf(LabHub::ClientId client) {
    std::erase_if(m_services, [client](const auto& each) {
        const bool ends = client == 0 || each.second.owner == client;
        if (ends && each.second.session != 0)
            platform::signalSession(each.second.session, platform::Signal::Kill);
        return ends;
    });
}

std::vector<std::string> Services::names() const {
    std::vector<std::string> all;
    all.reserve(m_services.size());
    for (const auto& [name, service] : m_services)
        all.push_back(name);
    return all;
}

Result<void> Services::check(const std::string& name) const {
    if (m_services.contains(name))
        return {};
    if (m_services.empty())
        return fail(
            ErrorCode::InvalidArgument,
            fmt::format("there is no service '{}'; start it with --service, or with service() in a test", name));
    return fail(ErrorCode::InvalidArgument,
                fmt::format("there is no service '{}'; choose {}", name, faults::listOf(names(), "or")));
}

bool Services::owns(const std::string& name, std::int32_t pid) const {
    const auto found = m_services.find(name);
    return found != m_services.end() && !found->second.crashed && pid > 0 && found->second.session != 0 &&
           platform::isInSession(pid, found->second.session);
}

Result<void> Services::crash(const std::string& name) {
    TRY(check(name));
    Service& service = m_services.at(name);
    if (service.session == 0 || service.crashed)
        return fail(ErrorCode::Unavailable, fmt::format("the service '{}' is not running", name));
    service.crashed = true;
    // Only while its processes exist can they be matched with the members that the brokers know.
    platform::signalSession(service.session, platform::Signal::Stop);
    noteProcesses(service);
    m_hub.askAll("list-members", Json::object(), kMembersTimeout,
                 [this, name](const LabHub::Answers& answers) { finishCrash(name, answers); });
    return {};
}

std::set<std::pair<std::string, std::string>> Services::membersOf(Service& service, const LabHub::Answers& members) {
    std::set<std::pair<std::string, std::string>> own;
    for (const auto& [node, answer] : members) {
        for (const Json& each : answer ? answer->at("members") : Json::array()) {
            if (const std::int32_t pid = each.at("pid");
                pid <= 0 || service.session == 0 || !platform::isInSession(pid, service.session))
                continue;
            service.groups[each.at("group")].merge(each.at("topics").get<std::set<std::string>>());
            if (each.at("id") != "")
                own.emplace(each.at("group"), each.at("id"));
        }
    }
    return own;
}

void Services::finishCrash(const std::string& name, const LabHub::Answers& members) {
    const auto found = m_services.find(name);
    if (found == m_services.end() || !found->second.crashed)
        return;
    const auto own = membersOf(found->second, members);
    platform::signalSession(found->second.session, platform::Signal::Kill);
    for (const auto& [group, member] : own)
        evict(group, member, kEvictAttempts);
}

void Services::evict(const std::string& group, const std::string& member, int attemptsLeft) {
    const auto isSettled = [](const auto& each) {
        return each.second ? each.second->value("done", false) : each.second.error().code == ErrorCode::NotFound;
    };
    m_hub.askAll("act", {{"words", {"evict", "--", group, member}}}, kMembersTimeout,
                 [=, this](const LabHub::Answers& answers) {
                     if (attemptsLeft > 1 && std::ranges::none_of(answers, isSettled))
                         m_hub.after(kEvictPause, [=, this] { evict(group, member, attemptsLeft - 1); });
                 });
}

void Services::noteProcesses(Service& service) {
    if (service.session != 0)
        for (const auto pid : platform::processesOfSession(service.session))
            service.processes.insert(pid);
}

void Services::abortTransactionsOf(const std::set<std::int32_t>& processes) {
    m_hub.call("activity", Json::object(), [this, processes](const Result<Json>& activity) {
        Json producers = Json::array();
        for (const Json& each : activity ? activity->at("clients") : Json::array())
            if (processes.contains(inspect::clientInfoFrom(each.at("client")).pid))
                producers.insert(producers.end(), each.at("producers").begin(), each.at("producers").end());
        if (!producers.empty())
            abortTransactions(producers, kEvictAttempts);
    });
}

void Services::abortTransactions(const Json& producers, int attemptsLeft) {
    const auto isDone = [](const auto& each) { return each.second && each.second->value("done", false); };
    m_hub.askAll("abort-transactions", {{"producers", producers}}, kMembersTimeout,
                 [=, this](const LabHub::Answers& answers) {
                     if (attemptsLeft > 1 && !std::ranges::all_of(answers, isDone))
                         m_hub.after(kEvictPause, [=, this] { abortTransactions(producers, attemptsLeft - 1); });
                 });
}

} // namespace broker::cluster
