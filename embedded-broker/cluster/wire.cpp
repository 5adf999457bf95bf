#include "embedded-broker/cluster/wire.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/control/refusal.h"

#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace broker::cluster {

using nlohmann::ordered_json;

namespace {

template <class E, std::size_t N>
using Names = std::array<std::pair<E, std::string_view>, N>;

constexpr Names<Engine, 2> kEngines{{{Engine::Samsa, "samsa"}, {Engine::Apache, "apache"}}};
constexpr Names<NodeState, 7> kStates{{{NodeState::Stopped, "stopped"},
                                       {NodeState::Starting, "starting"},
                                       {NodeState::Running, "running"},
                                       {NodeState::Paused, "paused"},
                                       {NodeState::Stopping, "stopping"},
                                       {NodeState::Killed, "killed"},
                                       {NodeState::Crashed, "crashed"}}};
constexpr Names<EventKind, 10> kEvents{{{EventKind::NodeStarting, "nodeStarting"},
                                        {EventKind::NodeReady, "nodeReady"},
                                        {EventKind::NodeDied, "nodeDied"},
                                        {EventKind::NodeStopped, "nodeStopped"},
                                        {EventKind::NodePaused, "nodePaused"},
                                        {EventKind::NodeResumed, "nodeResumed"},
                                        {EventKind::NodeAdded, "nodeAdded"},
                                        {EventKind::ClusterStopping, "clusterStopping"},
                                        {EventKind::NodeNotice, "nodeNotice"},
                                        {EventKind::RegistryChanged, "registryChanged"}}};
constexpr Names<Action, 16> kActions{{{Action::Status, "status"},
                                      {Action::Start, "start"},
                                      {Action::Stop, "stop"},
                                      {Action::KillNode, "kill"},
                                      {Action::PauseNode, "pause"},
                                      {Action::ResumeNode, "resume"},
                                      {Action::StartNode, "startNode"},
                                      {Action::StopNode, "stopNode"},
                                      {Action::RestartNode, "restart"},
                                      {Action::AddNode, "add"},
                                      {Action::ReplaceDisk, "replaceDisk"},
                                      {Action::KeepRunning, "keepRunning"},
                                      {Action::StartRegistry, "startRegistry"},
                                      {Action::StopRegistry, "stopRegistry"},
                                      {Action::Subscribe, "subscribe"},
                                      {Action::OpenLab, "openLab"}}};

template <class E, std::size_t N>
std::string_view nameOf(const Names<E, N>& names, E value) {
    for (const auto& [e, name] : names)
        if (e == value)
            return name;
    return "?";
}

template <class E, std::size_t N>
std::optional<E> valueOf(const Names<E, N>& names, std::string_view text) {
    for (const auto& [e, name] : names)
        if (name == text)
            return e;
    return {};
}

Error garbage(std::string_view what) {
    return {ErrorCode::Corrupt, fmt::format("protocol error on the supervisor connection: {}", what)};
}

std::int32_t pidOf(const ordered_json& value) {
    return value.is_null() ? 0 : value.get<std::int32_t>();
}

ordered_json registryJson(const std::optional<RegistryStatus>& registry) {
    if (!registry)
        return {};
    ordered_json elsewhere = ordered_json::array();
    for (const auto& [listener, url] : registry->elsewhere)
        elsewhere.push_back({{"listener", listener}, {"url", url}});
    return {{"url", registry->url},
            {"port", registry->port},
            {"state", toString(registry->state)},
            {"pid", registry->pid == 0 ? ordered_json() : ordered_json(registry->pid)},
            {"sinceMs", registry->sinceMs},
            {"logFile", registry->logFile},
            {"lastExit", registry->lastExit},
            {"elsewhere", std::move(elsewhere)}};
}

std::optional<RegistryStatus> registryOf(const ordered_json& value) {
    if (!value.is_object())
        return {};
    RegistryStatus registry;
    registry.url = value.at("url").get<std::string>();
    registry.port = value.at("port").get<std::uint16_t>();
    registry.state = valueOf(kStates, value.at("state").get<std::string>()).value_or(NodeState::Stopped);
    registry.pid = pidOf(value.at("pid"));
    registry.sinceMs = value.at("sinceMs").get<WallMs>();
    registry.logFile = value.at("logFile").get<std::string>();
    registry.lastExit = value.at("lastExit").get<std::string>();
    for (const auto& each : value.at("elsewhere"))
        registry.elsewhere.emplace_back(each.at("listener").get<std::string>(), each.at("url").get<std::string>());
    return registry;
}

ordered_json statusJson(const ClusterStatus& status) {
    ordered_json nodes = ordered_json::array();
    for (const auto& node : status.nodes)
        nodes.push_back({{"id", node.id},
                         {"pid", node.pid == 0 ? ordered_json() : ordered_json(node.pid)},
                         {"port", node.port},
                         {"state", toString(node.state)},
                         {"logDirectory", node.logDirectory},
                         {"logDirectories", node.logDirectories},
                         {"controller", node.controller},
                         {"logFile", node.logFile},
                         {"propertiesFile", node.propertiesFile},
                         {"sinceMs", node.sinceMs},
                         {"lastExit", node.lastExit},
                         {"lastNotice", node.lastNotice}});
    ordered_json listeners = ordered_json::array();
    for (const auto& listener : status.listeners)
        listeners.push_back({{"name", listener.name},
                             {"address", listener.address},
                             {"port", listener.port},
                             {"bootstrapServers", listener.bootstrapServers},
                             {"securityProtocol", listener.protocol}});
    ordered_json refusals = ordered_json::array();
    for (const auto& user : status.refusedUsers)
        refusals.push_back({{"user", user}, {"message", control::refusalSentence(user)}});
    return {{"name", status.name},
            {"bootstrapServers", status.bootstrapServers},
            {"dataDirectory", status.dataDirectory},
            {"engine", toString(status.engine)},
            {"clusterId", status.clusterId},
            {"supervisorPid", status.up() ? ordered_json(status.supervisorPid) : ordered_json()},
            {"leased", status.leased},
            {"ephemeral", status.ephemeral},
            {"securityProtocol", status.secure ? "SASL_SSL" : "PLAINTEXT"},
            {"listeners", std::move(listeners)},
            {"ownerOnly", status.ownerOnly},
            {"refusedClients", std::move(refusals)},
            {"schemaRegistry", registryJson(status.registry)},
            {"nodes", std::move(nodes)}};
}

/// Throws json::exception: its callers catch.
ClusterStatus statusOf(const ordered_json& value) {
    ClusterStatus status;
    status.name = value.at("name").get<std::string>();
    status.bootstrapServers = value.at("bootstrapServers").get<std::string>();
    status.dataDirectory = value.at("dataDirectory").get<std::string>();
    status.engine = valueOf(kEngines, value.at("engine").get<std::string>()).value_or(Engine::Samsa);
    status.clusterId = value.at("clusterId").get<std::string>();
    status.supervisorPid = pidOf(value.at("supervisorPid"));
    status.leased = value.at("leased").get<bool>();
    status.ephemeral = value.at("ephemeral").get<bool>();
    status.secure = value.value("securityProtocol", std::string()) == "SASL_SSL"; // an older supervisor does not say
    for (const auto& one : value.value("listeners", ordered_json::array()))
        status.listeners.push_back({one.at("name").get<std::string>(), one.at("address").get<std::string>(),
                                    one.at("port").get<std::uint16_t>(), one.at("bootstrapServers").get<std::string>(),
                                    one.at("securityProtocol").get<std::string>()});
    status.registry = registryOf(value.value("schemaRegistry", ordered_json())); // an older supervisor does not say
    status.ownerOnly = value.value("ownerOnly", false);
    for (const auto& one : value.value("refusedClients", ordered_json::array()))
        status.refusedUsers.push_back(one.at("user").get<std::string>());
    for (const auto& one : value.at("nodes")) {
        NodeStatus node;
        node.id = one.at("id").get<NodeId>();
        node.pid = pidOf(one.at("pid"));
        node.port = one.at("port").get<std::uint16_t>();
        node.state = valueOf(kStates, one.at("state").get<std::string>()).value_or(NodeState::Stopped);
        node.controller = one.at("controller").get<bool>();
        node.logDirectory = one.at("logDirectory").get<std::string>();
        node.logDirectories = one.value("logDirectories", std::vector{node.logDirectory}); // as an older supervisor has
        node.logFile = one.at("logFile").get<std::string>();
        node.propertiesFile = one.at("propertiesFile").get<std::string>();
        node.sinceMs = one.at("sinceMs").get<WallMs>();
        node.lastExit = one.at("lastExit").get<std::string>();
        node.lastNotice = one.value("lastNotice", std::string()); // an older supervisor does not say
        status.nodes.push_back(std::move(node));
    }
    return status;
}

/// Logs may hold any bytes: what is not UTF-8 is replaced, never thrown at us.
std::string line(const ordered_json& value) {
    return value.dump(-1, ' ', false, ordered_json::error_handler_t::replace) + '\n';
}

template <class T>
ordered_json orNull(const std::optional<T>& value) {
    return value ? ordered_json(*value) : ordered_json();
}

std::optional<int> intOrNone(const ordered_json& value) {
    return value.is_null() ? std::nullopt : std::optional<int>(value.get<int>());
}

} // namespace

std::string_view toString(Engine engine) { return nameOf(kEngines, engine); }
std::string_view toString(NodeState state) { return nameOf(kStates, state); }
std::string_view toString(EventKind kind) { return nameOf(kEvents, kind); }

std::string toJson(const ClusterStatus& status) {
    return statusJson(status).dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

std::string toJson(const ClusterStatus& status, const ClusterAccess& access) {
    ordered_json root = statusJson(status);
    root["caFile"] = access.caFile;
    root["users"] = ordered_json::array();
    for (const auto& user : access.users)
        root["users"].push_back({{"name", user.name}, {"password", user.password}});
    return root.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

std::string toJson(const std::vector<ClusterStatus>& clusters) {
    ordered_json all = ordered_json::array();
    for (const auto& status : clusters)
        all.push_back(statusJson(status));
    return ordered_json{{"clusters", std::move(all)}}.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

std::string encodeRequest(const IncomingRequest& request) {
    return line({{"id", request.id},
                 {"call", nameOf(kActions, request.request.action)},
                 {"node", request.request.node},
                 {"keep", request.keep},
                 {"port", request.request.port},
                 {"lease", request.lease}});
}

Result<IncomingRequest> decodeRequest(std::string_view text) {
    const auto value = control::parseInput<ordered_json>(text);
    if (!value.is_object())
        return std::unexpected(garbage("a request that is not a JSON object"));
    try {
        IncomingRequest request;
        request.id = value.at("id").get<RequestId>();
        const auto action = valueOf(kActions, value.at("call").get<std::string>());
        if (!action)
            return fail(ErrorCode::Unsupported,
                        fmt::format("this supervisor does not support the call '{}'; it may be older than the calling "
                                    "program: stop the cluster and start it again",
                                    value.at("call").get<std::string>()));
        request.request.action = *action;
        request.request.node = value.value("node", kNoNode);
        request.keep = value.value("keep", false);
        request.request.port = value.value("port", std::uint16_t{0});
        request.lease = value.value("lease", false);
        return request;
    } catch (const ordered_json::exception& e) {
        return std::unexpected(garbage(e.what()));
    }
}

std::string encodeReply(const Reply& reply) {
    if (reply.result)
        return line({{"id", reply.id}, {"status", statusJson(*reply.result)}});
    return line({{"id", reply.id},
                 {"error", {{"code", static_cast<int>(reply.result.error().code)}, {"message", reply.result.error().message}}}});
}

std::string encodeEvent(const Event& event) {
    return line({{"event", toString(event.kind)},
                 {"node", event.node},
                 {"atMs", event.atMs},
                 {"exitCode", orNull(event.exitCode)},
                 {"signal", orNull(event.signal)},
                 {"expected", event.expected},
                 {"logTail", event.logTail},
                 {"status", statusJson(event.status)}});
}

Result<Message> decodeMessage(std::string_view text) {
    const auto value = control::parseInput<ordered_json>(text);
    if (!value.is_object())
        return std::unexpected(garbage("a message that is not a JSON object"));
    try {
        if (value.contains("event")) {
            Event event;
            const auto kind = valueOf(kEvents, value.at("event").get<std::string>());
            if (!kind)
                return std::unexpected(garbage("an event of an unknown kind"));
            event.kind = *kind;
            event.node = value.at("node").get<NodeId>();
            event.atMs = value.at("atMs").get<WallMs>();
            event.exitCode = intOrNone(value.at("exitCode"));
            event.signal = intOrNone(value.at("signal"));
            event.expected = value.at("expected").get<bool>();
            event.logTail = value.at("logTail").get<std::string>();
            event.status = statusOf(value.at("status"));
            return Message(std::move(event));
        }
        Reply reply{value.at("id").get<RequestId>(), ClusterStatus{}};
        if (value.contains("error")) {
            const auto& error = value.at("error");
            const int code = error.at("code").get<int>();
            reply.result = fail(code >= 0 && code <= static_cast<int>(ErrorCode::Internal) ? static_cast<ErrorCode>(code) : ErrorCode::Internal,
                                error.at("message").get<std::string>());
        } else {
            reply.result = statusOf(value.at("status"));
        }
        return Message(std::move(reply));
    } catch (const ordered_json::exception& e) {
        return std::unexpected(garbage(e.what()));
    }
}

} // namespace broker::cluster
