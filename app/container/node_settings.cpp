#include "app/container/node_settings.h"

#include "app/container/logins.h"
#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/security/link_proof.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace app::container {

using broker::ErrorCode;
using broker::fail;
using broker::lowerCase;
using broker::Result;
using broker::settings::joinList;
using broker::settings::splitList;

namespace {

/// These configure the JVM or a vendor's own clients, so even their security settings protect nothing here.
constexpr auto kHarmlessPrefixes = std::to_array<std::string_view>(
    {"confluent.balancer.", "confluent.license", "confluent.metrics.", "confluent.support.", "confluent.telemetry.",
     "jmx.", "log4j.", "rest.", "zookeeper."});
/// An unknown setting is refused if a part of its name begins with one of these.
constexpr auto kSecurityWords =
    std::to_array<std::string_view>({"acl", "authent", "authori", "encrypt", "jaas", "kerberos", "ldap", "oauth",
                                     "principal", "rbac", "sasl", "security", "ssl", "super", "tls"});
/// Where users of Kafka's images mount their settings. The last is apache/kafka's default file, which that image uses
/// only if no variable gives a setting.
constexpr auto kSettingsFiles =
    std::to_array<std::string_view>({"/mnt/shared/config/server.properties", "/opt/kafka/config/server.properties",
                                     "/opt/kafka/config/kraft/server.properties", "/etc/kafka/kafka.properties",
                                     "/etc/kafka/server.properties", "/etc/kafka/docker/server.properties"});

struct Listener {
    std::string name;
    std::string host;
    std::string port;

    [[nodiscard]] bool hasName(std::string_view other) const { return lowerCase(name) == lowerCase(other); }
};

std::string valueOf(const Settings& settings, const std::string& name) {
    const auto found = settings.find(name);
    return found == settings.end() ? std::string() : found->second;
}

/// KAFKA_A_B__C___D is a.b_c-d.
std::string settingName(std::string_view variable) {
    const std::string words = lowerCase(variable.substr(variable.find('_') + 1));
    std::string name;
    for (std::size_t at = 0; at < words.size();) {
        const auto run = std::min<std::size_t>(std::min(words.find_first_not_of('_', at), words.size()) - at, 3);
        name += run == 0 ? words[at] : "._-"[run - 1];
        at += std::max<std::size_t>(run, 1);
    }
    return name;
}

bool isBrokerSetting(const std::string& name) {
    return name.starts_with("listener.name.") ||
           broker::settings::find(broker::settings::Scope::Broker, name) != nullptr;
}

bool looksLikeSecurity(const std::string& name) {
    const std::string dotted = '.' + name;
    return std::ranges::any_of(kSecurityWords, [&](auto word) { return dotted.contains('.' + std::string(word)); }) &&
           std::ranges::none_of(kHarmlessPrefixes, [&](auto prefix) { return name.starts_with(prefix); });
}

Result<Settings> settingsIn(const std::string& path, bool mustExist) {
    const auto text = broker::cluster::readFile(path, 1 << 20);
    if (!text && (text.error().code != ErrorCode::NotFound || mustExist))
        return std::unexpected(text.error());
    Settings settings;
    for (const auto& property : broker::readJavaProperties(broker::utf8OfProperties(text.value_or("")))) {
        if (!property.valid || !property.separated) // A lone word may be the rest of a password, so it is not shown.
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("Line {} of {} is not a valid NAME=VALUE setting.", property.line, path));
        settings[property.name] = broker::trimmedAsKafka(property.value);
    }
    return settings;
}

/// Returns the first mounted file that has settings. No other may have a security setting that would then be missing.
Result<Settings> mountedSettings(const Container& container, const Settings& variables, NodeSettings& node) {
    const bool variablesConfigure =
        std::ranges::any_of(variables, [](const auto& each) { return isBrokerSetting(each.first); });
    Settings used;
    for (const std::string_view path : kSettingsFiles) {
        const Settings found = TRY(settingsIn(container.root + std::string(path), false));
        if (used.empty() && !(path == kSettingsFiles.back() && variablesConfigure))
            used = found;
        if (found.empty() || found == used)
            continue;
        for (const auto& [name, value] : found)
            if (looksLikeSecurity(name) && name != "listener.security.protocol.map" && !used.contains(name) &&
                !variables.contains(name))
                return fail(ErrorCode::Unsupported,
                            fmt::format("{} has security settings that would protect nothing, because another file or "
                                        "the KAFKA_* variables replace it. Remove it, or put all settings into {}.",
                                        path, kSettingsFiles.front()));
        node.unusedFiles.emplace_back(path);
    }
    return used;
}

/// Fills the node's settings, and returns the name under which the user gave each.
Result<Settings> readGivenSettings(const Container& container, NodeSettings& node) {
    Settings variables;
    Settings origins;
    for (const auto& [variable, value] : container.variables) {
        if (!variable.starts_with("KAFKA_"))
            continue;
        const std::string name = settingName(variable);
        variables[name] = broker::trimmedAsKafka(value);
        origins[name] = variable;
    }
    const Settings file = TRY(container.settingsFile.empty() ? mountedSettings(container, variables, node)
                                                             : settingsIn(container.settingsFile, true));
    node.settings = std::move(variables);
    for (const auto& [name, value] : file)
        if (node.settings.try_emplace(name, value).second)
            origins[name] = name;
    return origins;
}

Result<void> skipUnknownSettings(NodeSettings& node, const Settings& origins) {
    for (const auto& [name, origin] : origins) {
        if (isBrokerSetting(name) || !node.settings.contains(name))
            continue;
        if (name.starts_with("cfg."))
            return fail(ErrorCode::Unsupported,
                        fmt::format("{} is a variable of Bitnami's image. Remove CFG_ from such names.", origin));
        if (looksLikeSecurity(name))
            return fail(ErrorCode::Unsupported,
                        fmt::format("{} looks like a security setting, but Samsa does not have it, so it would protect "
                                    "nothing. Correct its name, or remove it if you can do without it.",
                                    origin));
        const bool namesJaasFile = name == "opts" && node.settings[name].contains("auth.login.config");
        node.skipped.push_back(namesJaasFile ? origin + " (except for its JAAS file)" : origin);
        node.settings.erase(name);
    }
    return {};
}

Result<std::vector<Listener>> listenersIn(const Settings& settings, const std::string& setting) {
    std::vector<Listener> listeners;
    for (const auto& item : splitList(valueOf(settings, setting))) {
        const auto scheme = item.find("://"), colon = item.rfind(':');
        if (item.empty())
            continue;
        if (scheme == std::string::npos || colon == scheme)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("{} has \"{}\", which is not of the form NAME://host:port.", setting, item));
        listeners.push_back(
            {item.substr(0, scheme), item.substr(scheme + 3, colon - scheme - 3), item.substr(colon + 1)});
    }
    return listeners;
}

std::string listOf(const std::vector<Listener>& listeners) {
    std::vector<std::string> items;
    items.reserve(listeners.size());
    for (const auto& each : listeners)
        items.push_back(fmt::format("{}://{}:{}", each.name, each.host, each.port));
    return joinList(items);
}

/// Returns it in lower case. A listener that the map leaves out is named after its protocol, or has none yet.
std::string protocolOf(const Settings& settings, std::string_view listener) {
    for (const auto& item : splitList(lowerCase(valueOf(settings, "listener.security.protocol.map"))))
        if (const auto colon = item.find(':'); broker::trimmedAsKafka(item.substr(0, colon)) == lowerCase(listener))
            return std::string(broker::trimmedAsKafka(item.substr(colon + 1)));
    return lowerCase(listener);
}

std::string interBrokerListener(const Settings& settings) {
    for (const char* name : {"inter.broker.listener.name", "security.inter.broker.protocol"})
        if (auto value = valueOf(settings, name); !value.empty())
            return value;
    return "PLAINTEXT";
}

std::string controllerListener(const Settings& settings) {
    return splitList(settings.at("controller.listener.names")).front();
}

Result<void> identifyNode(NodeSettings& node) {
    auto& settings = node.settings;
    for (const auto& [name, value] : {std::pair{"process.roles", "broker,controller"},
                                      {"controller.listener.names", "CONTROLLER"},
                                      {settings.contains("broker.id") ? "broker.id" : "node.id", "1"}})
        if (settings[name].empty())
            settings[name] = value;
    const auto id = broker::settings::wholeNumber(settings[settings.contains("node.id") ? "node.id" : "broker.id"]);
    if (!id || !std::in_range<std::uint16_t>(*id))
        return fail(ErrorCode::InvalidArgument, "KAFKA_NODE_ID must be a whole number from 0 to 65535.");
    node.id = static_cast<broker::NodeId>(*id);
    node.isController = settings["process.roles"].contains("controller");
    return {};
}

/// Makes a controller that names no voters the only one.
Result<void> formOwnQuorum(const Container& container, NodeSettings& node, std::vector<Listener>& listeners,
                           const std::vector<Listener>& advertised) {
    auto& settings = node.settings;
    for (const auto& server : splitList(valueOf(settings, "controller.quorum.bootstrap.servers"))) {
        const std::string host = server.substr(0, server.rfind(':'));
        if (!broker::cluster::isLoopback(host) && host != container.hostName &&
            std::ranges::count(advertised, host, &Listener::host) == 0)
            return fail(ErrorCode::Unsupported,
                        "Containers cannot form a dynamic quorum. List the controllers in "
                        "KAFKA_CONTROLLER_QUORUM_VOTERS instead, as in 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093.");
    }
    settings.erase("controller.quorum.bootstrap.servers");
    const std::string name = controllerListener(settings);
    auto own = std::ranges::find_if(listeners, [&](const Listener& each) { return each.hasName(name); });
    if (own == listeners.end()) {
        int port = 9093;
        while (std::ranges::count(listeners, std::to_string(port), &Listener::port) > 0)
            ++port;
        own = listeners.insert(own, {name, "localhost", std::to_string(port)});
        if (settings.contains("listener.security.protocol.map") && protocolOf(settings, name) == lowerCase(name))
            settings["listener.security.protocol.map"] += fmt::format(",{}:PLAINTEXT", name);
    }
    settings["controller.quorum.voters"] =
        fmt::format("{}@{}:{}", node.id, broker::cluster::isEverywhere(own->host) ? "localhost" : own->host, own->port);
    return {};
}

Result<void> completeListeners(const Container& container, NodeSettings& node) {
    auto& settings = node.settings;
    auto listeners = TRY(listenersIn(settings, "listeners"));
    auto advertised = TRY(listenersIn(settings, "advertised.listeners"));
    if (listeners.empty() && advertised.empty())
        advertised = {{"PLAINTEXT", "localhost", "9092"}};
    if (listeners.empty())
        for (const auto& each : advertised)
            listeners.push_back({each.name, "0.0.0.0", each.port});
    if (node.isController && valueOf(settings, "controller.quorum.voters").empty())
        TRY(formOwnQuorum(container, node, listeners, advertised));

    const std::string controller = controllerListener(settings), inner = interBrokerListener(settings);
    for (const auto& listener : listeners)
        if (!listener.hasName(controller) &&
            std::ranges::none_of(advertised, [&](const Listener& each) { return each.hasName(listener.name); }))
            advertised.push_back(
                {listener.name, broker::cluster::isEverywhere(listener.host) ? "" : listener.host, listener.port});
    for (auto& each : advertised)
        if (each.host.empty())
            each.host = container.hostName;

    // The registry and the commands in the container use the first listener, so it should need no login, and its
    // address should be one that brokers can reach.
    const auto rank = [&](const Listener& each) {
        return std::tuple(each.hasName(controller), protocolOf(settings, each.name) != "plaintext",
                          !each.hasName(inner));
    };
    std::ranges::stable_sort(listeners, {}, rank);
    if (node.hasRegistry && (std::get<0>(rank(listeners.front())) || std::get<1>(rank(listeners.front()))))
        return fail(ErrorCode::Unsupported,
                    "SAMSA_REGISTRY needs a broker with a PLAINTEXT listener. Add one, or remove the variable.");
    settings["listeners"] = listOf(listeners);
    settings["advertised.listeners"] = listOf(advertised);
    return {};
}

bool isOnlyController(const NodeSettings& node) {
    return node.isController && valueOf(node.settings, "process.roles").contains("broker") &&
           !valueOf(node.settings, "controller.quorum.voters").contains(',');
}

void addDefaults(const Container& container, NodeSettings& node) {
    auto& settings = node.settings;
    settings.try_emplace("group.initial.rebalance.delay.ms", "0");
    if (isOnlyController(node)) {
        // With Kafka's three replicas, groups and transactions would never start on a single node.
        settings.try_emplace("offsets.topic.replication.factor", "1");
        for (const std::string topic : {"transaction.state.log", "share.coordinator.state.topic"})
            if (settings.try_emplace(topic + ".replication.factor", "1").first->second == "1")
                settings.try_emplace(topic + ".min.isr", "1");
    }
    if (!settings.contains("log.dirs") && !settings.contains("log.dir")) {
        // The image has neither of Apache's folders, so one that exists was mounted.
        settings["log.dirs"] = container.root + "/var/lib/kafka/data";
        for (const char* folder : {"/tmp/kafka-logs", "/tmp/kraft-combined-logs"})
            if (platform::isDirectory(container.root + folder))
                settings["log.dirs"] = container.root + folder;
    }
    node.logDirectories = splitList(settings[settings.contains("log.dirs") ? "log.dirs" : "log.dir"]);
}

/// Nodes prove to each other who they are with a shared secret, which also tells the lab who is a client. Whoever has
/// it needs no login, so a public one will do only where nobody needs a login.
Result<void> chooseLinkSecret(const Container& container, NodeSettings& node) {
    const auto& settings = node.settings;
    const auto hasLogin = [&](const std::string& listener) {
        const std::string protocol = protocolOf(settings, listener);
        return protocol.starts_with("sasl") || protocol == "ssl";
    };
    const auto listeners = TRY(listenersIn(settings, "listeners"));
    const bool isGuarded = !valueOf(settings, "authorizer.class.name").empty() ||
                           hasLogin(controllerListener(settings)) ||
                           std::ranges::any_of(listeners, hasLogin, &Listener::name);
    node.linkSecret = container.variable("SAMSA_LINK_SECRET");
    if (settings.contains("samsa.link.secret.file") || (node.linkSecret.empty() && isGuarded && isOnlyController(node)))
        return {};
    if (node.linkSecret.empty() && !isGuarded)
        node.linkSecret = "this cluster is open to everyone who can reach it";
    if (node.linkSecret.size() < broker::security::kLinkSecretBytesMin)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("With SASL, TLS or an authorizer, Samsa's nodes log in to each other with a shared "
                                "secret. Set SAMSA_LINK_SECRET to the same {} or more random characters in every "
                                "container.",
                                broker::security::kLinkSecretBytesMin));
    return {};
}

} // namespace

std::string Container::variable(const std::string& name) const {
    return valueOf(variables, name);
}

Result<NodeSettings> translate(const Container& container) {
    NodeSettings node;
    Settings origins = TRY(readGivenSettings(container, node));
    if (!valueOf(node.settings, "zookeeper.connect").empty())
        return fail(ErrorCode::Unsupported,
                    fmt::format("Samsa runs only in KRaft mode, without ZooKeeper. Remove {}, and a single container "
                                "becomes its own controller. With Testcontainers, call with_kraft() or withKraft().",
                                origins["zookeeper.connect"]));
    const std::string registry = container.variable("SAMSA_REGISTRY");
    if (!registry.empty() && registry != "true" && registry != "false")
        return fail(ErrorCode::InvalidArgument, "SAMSA_REGISTRY must be true or false.");
    node.hasRegistry = registry == "true";
    TRY(resolveKeyStores(container, node.settings));
    TRY(addJaasFile(container, node.settings));
    TRY(skipUnknownSettings(node, origins));
    TRY(identifyNode(node));
    TRY(completeListeners(container, node));
    addDefaults(container, node);
    TRY(chooseLinkSecret(container, node));
    return node;
}

} // namespace app::container
