#include "embedded-broker/cluster/rewind_clients.h"

#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/control/channel.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <thread>

namespace broker::cluster {

using control::Json;

namespace {

constexpr Duration kClientsTimeout = seconds(300);

/// Adds the brokers whose share of the answer is missing to the `unheard` of `result`.
Json askBrokers(LabClient& lab, const ClusterFile& file, std::string_view call, Json& result) {
    auto unheard = result.value("unheard", std::set<NodeId>());
    // A hung broker must not cost the long wait again for each question.
    const auto answer = lab.askSupervisor(call, {{"patient", unheard.empty()}}, kClientsTimeout);
    if (answer)
        unheard.merge(answer->value("unheard", std::set<NodeId>()));
    else
        for (const auto& node : file.nodes)
            unheard.insert(node.id);
    if (!unheard.empty())
        result["unheard"] = unheard;
    return answer.value_or(Json::object());
}

bool isStreamsClient(const Json& client) {
    const auto name = client.value("name", std::string());
    return name.contains("-StreamThread-") || name.contains("-GlobalStreamThread");
}

/// Returns an empty text for a client that carries on by itself.
std::string reasonToRestart(const Json& client, bool schemasChanged) {
    if (isStreamsClient(client))
        return "It runs Kafka Streams, whose local state is ahead of the snapshot. Delete its state directory first.";
    if (const auto ids = client.value("transactionalIds", std::vector<std::string>()); !ids.empty())
        return fmt::format("It uses the transactional ID {}, and the rewind ends its producer's session.", ids.front());
    const Json rate = client.value("writesPerSecond", Json());
    const bool mayWrite = client.value("groups", Json::array()).empty() || (rate.is_number() && rate > 0);
    if (schemasChanged && mayWrite)
        return "Schemas were registered after the snapshot. If it has cached one of their IDs, its messages cannot be "
               "decoded.";
    return {};
}

/// The lab knows a client's transactional IDs only if it was observing when they were used. Any other ID that the
/// coordinators know may belong to a connected client too.
void addUnseenProducers(const Json& known, const Json& clients, Json& restart) {
    constexpr std::ptrdiff_t kNamedMax = 5;
    auto ids = known.value("ids", std::set<std::string>());
    for (const auto& client : clients)
        for (const auto& id : client.value("transactionalIds", std::vector<std::string>()))
            ids.erase(id);
    if (ids.empty())
        return;
    const auto named = std::min(std::ssize(ids), kNamedMax);
    std::string list = fmt::to_string(fmt::join(ids.begin(), std::next(ids.begin(), named), ", "));
    if (named < std::ssize(ids))
        list += fmt::format(" and {} more", std::ssize(ids) - named);
    restart.push_back(
        {{"client", fmt::format("any producer with the transactional ID{} {}", named > 1 ? "s" : "", list)},
         {"why", "The rewind ends the sessions of transactional producers."}});
}

Members membersIn(const Json& answer, bool stableOnly) {
    Members members;
    const Json groups = answer.value("groups", Json::object());
    for (const auto& [name, group] : groups.items())
        if (!stableOnly || group.at("state") == "Stable")
            for (const Json& client : group.at("clients"))
                ++members[{name, client}];
    return members;
}

} // namespace

Json findClientsToRestart(LabClient& lab, const ClusterFile& file, bool schemasChanged, Json& result) {
    const Json clients = askBrokers(lab, file, "clients", result).value("clients", Json::array());
    std::set<Json> streamsProcesses;
    Json others = Json::array();
    for (const auto& client : clients) {
        const std::string why = reasonToRestart(client, schemasChanged);
        const Json pid = client.value("pid", Json());
        if (why.empty())
            others.push_back(client);
        // A Streams application has several clients for each of its threads.
        if (why.empty() || (isStreamsClient(client) && !pid.is_null() && !streamsProcesses.insert(pid).second))
            continue;
        Json entry{{"client", client.value("name", std::string())}, {"why", why}};
        if (!pid.is_null())
            entry["pid"] = pid;
        result["restart"].push_back(std::move(entry));
    }
    if (!clients.empty() || result.contains("unheard"))
        addUnseenProducers(askBrokers(lab, file, "transactional-ids", result), clients, result["restart"]);
    return others;
}

Members connectedMembers(LabClient& lab, const ClusterFile& file, const Json& clients, Json& result) {
    std::set<std::string> names;
    for (const Json& client : clients)
        names.insert(client.value("name", std::string()));
    Members members = names.empty() ? Members() : membersIn(askBrokers(lab, file, "groups", result), false);
    std::erase_if(members, [&names](const auto& each) { return !names.contains(each.first.second); });
    return members;
}

void awaitMembers(LabClient& lab, Members members, Duration timeout, Json& restart) {
    for (const Instant deadline = monotonic() + timeout; !members.empty();) {
        const Json answer = lab.askSupervisor("groups", Json::object(), kClientsTimeout).value_or(Json::object());
        Members back = membersIn(answer, true);
        std::erase_if(members, [&back](const auto& each) { return back[each.first] >= each.second; });
        if (members.empty() || monotonic() >= deadline)
            break;
        std::this_thread::sleep_for(milliseconds(50));
    }
    for (const auto& [member, count] : members)
        restart.push_back({{"client", member.second},
                           {"why", fmt::format("It has not joined the group {} again. Until it does, it can receive "
                                               "new messages twice.",
                                               member.first)}});
}

} // namespace broker::cluster
