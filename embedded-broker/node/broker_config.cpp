#include "embedded-broker/node/broker_config.h"

#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/security/authorizer.h"
#include "embedded-broker/settings/rules.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace broker::node {

using settings::Scope;
using settings::Setting;

namespace {

/// A path from the root gets no drive on Windows, so that it also names a folder of a simulated disk.
std::string absoluteFolder(const std::filesystem::path& path) {
    return (path.has_root_directory() ? path : std::filesystem::absolute(path)).lexically_normal().generic_string();
}

/// Settings that Kafka hands to a plugin are named by it.
constexpr std::array<std::string_view, 2> kOfPlugins{"rlmm.config.", "rsm.config."};

bool ofPlugin(std::string_view name) {
    return std::ranges::any_of(kOfPlugins, [&](std::string_view prefix) { return name.starts_with(prefix); });
}

/// Of "listener.name.LISTENER.MECHANISM.": these are a mechanism's, not the listener's.
constexpr std::array<std::string_view, 5> kOfMechanisms{"sasl.jaas.config", "sasl.login.callback.handler.class",
                                                        "sasl.login.class", "sasl.server.callback.handler.class",
                                                        "connections.max.reauth.ms"};

/// The setting that a line of the file speaks of: its own, or the one that it has for one listener or mechanism. Null =
/// there is none.
const Setting* settingOf(std::string_view name) {
    const auto own = settings::withoutListener(name);
    if (own.size() == name.size())
        return settings::find(Scope::Broker, name);
    for (const auto each : kOfMechanisms)
        if (own.ends_with(each))
            return settings::find(Scope::Broker, each);
    const Setting* setting = settings::find(Scope::Broker, own);
    const bool ofListeners = setting != nullptr && (setting->update != settings::Update::ReadOnly ||
                                                    own.starts_with("ssl.") || own.starts_with("sasl."));
    return ofListeners ? setting : nullptr;
}

std::string_view trim(std::string_view text) {
    while (!text.empty() && text.front() == ' ')
        text.remove_prefix(1);
    while (!text.empty() && text.back() == ' ')
        text.remove_suffix(1);
    return text;
}

std::vector<std::string> splitList(std::string_view text) {
    std::vector<std::string> items;
    while (!text.empty()) {
        const auto comma = text.find(',');
        const auto item = trim(text.substr(0, comma));
        if (!item.empty())
            items.emplace_back(item);
        text = comma == std::string_view::npos ? std::string_view{} : text.substr(comma + 1);
    }
    return items;
}

std::unexpected<Error> bad(std::string message) { return fail(ErrorCode::InvalidArgument, std::move(message)); }

/// "host:port" or "[v6]:port"; the host may be empty.
std::optional<Endpoint> parseEndpoint(std::string_view text) {
    const auto colon = text.rfind(':');
    if (colon == std::string_view::npos)
        return std::nullopt;
    std::string_view host = text.substr(0, colon);
    const std::string_view port = text.substr(colon + 1);
    if (host.size() >= 2 && host.front() == '[' && host.back() == ']')
        host = host.substr(1, host.size() - 2);
    std::uint16_t number = 0;
    const auto [end, error] = std::from_chars(port.data(), port.data() + port.size(), number);
    if (error != std::errc{} || end != port.data() + port.size())
        return std::nullopt;
    return Endpoint{std::string(host), number};
}

/// Kafka compares names of listeners and protocols in capitals.
std::string upper(std::string text) {
    std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::toupper(c); });
    return text;
}

bool isEverywhere(const std::string& host) {
    return host.empty() || host == "0.0.0.0" || host == "::";
}

Result<std::vector<NamedListener>> parseListeners(std::string_view setting, std::string_view value) {
    std::vector<NamedListener> listeners;
    for (const std::string& item : splitList(value)) {
        const auto scheme = item.find("://");
        const auto endpoint = scheme == std::string::npos ? std::nullopt : parseEndpoint(std::string_view(item).substr(scheme + 3));
        if (!endpoint || scheme == 0)
            return bad(fmt::format("{} has \"{}\", which is not of the form NAME://host:port.", setting, item));
        NamedListener listener{upper(item.substr(0, scheme)), *endpoint};
        if (std::ranges::any_of(listeners, [&](const auto& l) { return l.name == listener.name; }))
            return bad(fmt::format("{} names the listener {} twice.", setting, listener.name));
        listeners.push_back(std::move(listener));
    }
    return listeners;
}

Result<std::vector<Voter>> parseVoters(std::string_view value) {
    std::vector<Voter> voters;
    for (const std::string& item : splitList(value)) {
        const auto at = item.find('@');
        NodeId id = -1;
        const bool hasId = at != std::string::npos && std::from_chars(item.data(), item.data() + at, id).ptr == item.data() + at && id >= 0;
        const auto endpoint = hasId ? parseEndpoint(std::string_view(item).substr(at + 1)) : std::nullopt;
        if (!endpoint || endpoint->host.empty() || endpoint->port == 0)
            return bad(fmt::format("controller.quorum.voters has \"{}\", which is not of the form id@host:port.", item));
        if (std::ranges::any_of(voters, [&](const Voter& v) { return v.id == id; }))
            return bad(fmt::format("controller.quorum.voters names the controller {} twice.", id));
        voters.push_back({id, *endpoint});
    }
    return voters;
}

Result<std::vector<Voter>> parseBootstrapServers(std::string_view value) {
    std::vector<Voter> servers;
    NodeId id = kNoNode;
    for (const std::string& item : splitList(value)) {
        const auto endpoint = parseEndpoint(item);
        if (!endpoint || endpoint->host.empty() || endpoint->host.contains('@') || endpoint->port == 0)
            return bad(fmt::format(
                "controller.quorum.bootstrap.servers has \"{}\", which is not of the form host:port.", item));
        servers.push_back({--id, *endpoint});
    }
    return servers;
}

} // namespace

Result<std::string> checkSetting(const std::string& name, std::string_view value) {
    if (ofPlugin(name))
        return std::string(value);
    const bool ofListener = settings::withoutListener(name).size() != name.size();
    const Setting* setting = settingOf(name);
    if (setting == nullptr && ofListener)
        return bad(fmt::format("There is no per-listener setting {}.", name));
    if (setting == nullptr)
        return bad(settings::unknownSetting(Scope::Broker, name));
    auto checked = settings::readGiven(*setting, value);
    if (!checked && ofListener)
        return bad(fmt::format("{}: {}", name, checked.error().message));
    return checked;
}

Result<BrokerConfig> BrokerConfig::parse(std::string_view propertiesText, ConfigMistakes mistakes) {
    BrokerConfig config;
    for (auto& property : readJavaProperties(utf8OfProperties(propertiesText))) {
        const std::string& name = property.name;
        if (!property.valid)
            return bad(fmt::format(
                "Line {} has a \\u without four hexadecimal digits after it; write a literal backslash as \\\\.",
                property.line));
        if (property.lineBefore != 0 && mistakes == ConfigMistakes::Refused)
            return bad(fmt::format("The setting {} is given twice; keep one of the two lines.", name));
        auto checked = checkSetting(name, trimmedAsKafka(property.value));
        if (!checked && mistakes == ConfigMistakes::Noted && !ofPlugin(name) && settingOf(name) == nullptr) {
            config.m_mistakes.push_back(checked.error().message);
            continue;
        }
        if (!checked)
            return std::unexpected(checked.error());
        if (property.lineBefore != 0)
            config.m_mistakes.push_back(fmt::format("The setting {} is given twice; the last value is used.", name));
        config.m_values.insert_or_assign(name, std::move(*checked));
    }

    // Roles and identity.
    for (const std::string& role : splitList(config.text("process.roles"))) {
        config.isBroker |= role == "broker";
        config.isController |= role == "controller";
    }
    if (!config.isBroker && !config.isController)
        return bad("process.roles must specify this node's roles: broker, controller, or broker,controller.");
    if (!config.given("node.id") && !config.given("broker.id"))
        return bad("node.id must be set to a number that is unique within the cluster.");
    if (config.given("node.id") && config.given("broker.id") && config.number("node.id") != config.number("broker.id"))
        return bad("node.id and broker.id differ; keep node.id only.");
    config.nodeId = static_cast<NodeId>(config.number(config.given("node.id") ? "node.id" : "broker.id"));
    if (config.nodeId < 0)
        return bad("node.id must be a whole number of at least 0.");
    if (config.given("broker.rack"))
        config.rack = config.text("broker.rack");

    // Listeners.
    auto listeners = TRY(parseListeners("listeners", config.text("listeners")));
    config.listeners = std::move(listeners);
    config.controllerListenerNames = splitList(config.text("controller.listener.names"));
    std::ranges::transform(config.controllerListenerNames, config.controllerListenerNames.begin(), upper);
    if (config.controllerListenerNames.empty())
        return bad("controller.listener.names must name the listener of the controller quorum, such as CONTROLLER.");
    std::map<std::string, std::string> protocols;
    for (const std::string& item : splitList(config.text("listener.security.protocol.map"))) {
        const auto colon = item.find(':');
        if (colon == std::string::npos)
            return bad(fmt::format("listener.security.protocol.map has \"{}\", which is not of the form NAME:PROTOCOL.", item));
        protocols[upper(std::string(trim(std::string_view(item).substr(0, colon))))] =
            upper(std::string(trim(std::string_view(item).substr(colon + 1))));
    }
    const auto protocolOf = [&](const std::string& name) -> Result<SecurityProtocol> {
        const auto said = protocols.find(name);
        if (said == protocols.end() && config.isControllerListener(name) && !config.given("listener.security.protocol.map"))
            return SecurityProtocol::Plaintext; // as Kafka: PLAINTEXT for controllers when nothing is said
        if (said == protocols.end())
            return bad(fmt::format("listener.security.protocol.map has no entry for the listener {0}. Add its "
                                   "protocol, such as {0}:PLAINTEXT, to the existing entries.",
                                   name));
        const auto protocol = securityProtocol(said->second);
        if (!protocol)
            return bad(fmt::format("listener.security.protocol.map has {} for the listener {}; it must be PLAINTEXT, "
                                   "SSL, SASL_PLAINTEXT or SASL_SSL.",
                                   said->second, name));
        return *protocol;
    };
    for (auto& listener : config.listeners) {
        const auto protocol = TRY(protocolOf(listener.name));
        listener.protocol = protocol;
        const SettingOf settings = config.settingsOf(listener.name);
        if (usesTls(listener.protocol))
            TRY(checkTls(listener.name, settings));
        if (usesSasl(listener.protocol)) {
            // Nodes log in by the cluster's secret, which is asked for below: a controller listener needs no other mechanism.
            const bool links = config.isControllerListener(listener.name);
            auto sasl = saslConfig(listener.name, settings);
            if (!sasl && !links)
                return std::unexpected(sasl.error());
            config.sasl[listener.name] = sasl ? std::move(*sasl) : SaslConfig{};
        }
    }
    const auto controllerProtocol = TRY(protocolOf(config.controllerListenerNames.front()));
    config.controllerProtocol = controllerProtocol;
    const bool hasControllerListener =
        std::ranges::any_of(config.listeners, [&](const auto& l) { return config.isControllerListener(l.name); });
    const bool hasBrokerListener =
        std::ranges::any_of(config.listeners, [&](const auto& l) { return !config.isControllerListener(l.name); });
    if (config.isController && !hasControllerListener)
        return bad(fmt::format("listeners has no address for the controller listener {}.", config.controllerListenerNames.front()));
    if (!config.isController && hasControllerListener)
        return bad("listeners has a controller listener, but process.roles does not include controller.");
    if (config.isBroker && !hasBrokerListener)
        return bad("listeners has no address for clients: only controller listeners.");
    config.interBrokerListener = upper(config.text("inter.broker.listener.name"));
    if (!config.interBrokerListener.empty() && config.given("security.inter.broker.protocol"))
        return bad("inter.broker.listener.name and security.inter.broker.protocol serve the same purpose; keep only "
                   "one of them.");
    if (config.interBrokerListener.empty())
        config.interBrokerListener = config.text("security.inter.broker.protocol"); // the listener that is named like it
    if (config.isBroker && !std::ranges::any_of(config.listeners, [&](const auto& l) { return l.name == config.interBrokerListener; }))
        return bad(fmt::format("inter.broker.listener.name is {}, which is not in listeners.", config.interBrokerListener));
    for (const auto& listener : config.listeners)
        if (listener.name == config.interBrokerListener)
            config.interBrokerProtocol = listener.protocol;
    const bool secret = config.given("samsa.link.secret.file");
    if (!secret && (usesSasl(config.interBrokerProtocol) || usesSasl(config.controllerProtocol)))
        return bad("samsa.link.secret.file must be set when nodes connect over a SASL listener: they log in with the "
                   "cluster's secret.");
    if (!secret && !config.text("authorizer.class.name").empty())
        return bad("samsa.link.secret.file must be set when an authorizer is configured: without the cluster's secret "
                   "any client could impersonate a node.");
    TRY(security::Authorizer::parseSuperUsers(config.text("super.users")));

    auto advertised = TRY(parseListeners("advertised.listeners", config.text("advertised.listeners")));
    for (const auto& listener : advertised) {
        if (isEverywhere(listener.endpoint.host))
            return bad(fmt::format("advertised.listeners has \"{}://{}\", which no client can connect to.", listener.name, listener.endpoint.toString()));
        if (!std::ranges::any_of(config.listeners, [&](const auto& l) { return l.name == listener.name; }))
            return bad(fmt::format("advertised.listeners has {}, which is not in listeners.", listener.name));
    }
    for (const auto& listener : config.listeners) {
        if (config.isControllerListener(listener.name))
            continue;
        const auto said = std::ranges::find(advertised, listener.name, &NamedListener::name);
        if (said != advertised.end()) {
            config.advertised.push_back(*said);
            config.advertised.back().protocol = listener.protocol;
            continue;
        }
        NamedListener self = listener; // its protocol too
        if (isEverywhere(self.endpoint.host))
            self.endpoint.host = "localhost";
        config.advertised.push_back(std::move(self));
    }
    // The nodes' own comes first: the controller knocks at the first one, and a name for containers may say nothing to
    // it.
    std::ranges::stable_partition(config.advertised,
                                  [&](const NamedListener& l) { return l.name == config.interBrokerListener; });

    // The quorum.
    auto voters = TRY(parseVoters(config.text("controller.quorum.voters")));
    config.voters = std::move(voters);
    const auto servers = TRY(parseBootstrapServers(config.text("controller.quorum.bootstrap.servers")));
    if (config.voters.empty() && servers.empty())
        return bad("controller.quorum.voters must list the controllers: id@host:port, separated by commas. For a "
                   "dynamic quorum, set controller.quorum.bootstrap.servers instead.");
    if (config.voters.empty() && secret)
        return bad("controller.quorum.voters must list the controllers to contact when samsa.link.secret.file is set: "
                   "a node has to know the id of the node it logs in to.");
    if (!secret)
        config.bootstrapServers = servers;
    const bool mayJoin = config.isController && !servers.empty();
    const bool isVoter = std::ranges::any_of(config.voters, [&](const Voter& v) { return v.id == config.nodeId; });
    if (config.isController != isVoter && !mayJoin)
        return bad(
            config.isController
                ? fmt::format(
                      "controller.quorum.voters does not list this node, {}, though process.roles includes controller.",
                      config.nodeId)
                : fmt::format(
                      "controller.quorum.voters lists this node, {}, though process.roles does not include controller.",
                      config.nodeId));

    // Directories.
    config.logDirs = splitList(config.given("log.dirs") ? config.text("log.dirs") : config.text("log.dir"));
    if (config.logDirs.empty())
        return bad("log.dirs must name at least one directory.");
    for (auto& dir : config.logDirs)
        dir = absoluteFolder(dir);
    for (auto& dir : config.logDirs)
        while (dir.size() > 1 && dir.back() == '/')
            dir.pop_back();
    for (std::size_t i = 1; i < config.logDirs.size(); ++i)
        if (std::ranges::count(config.logDirs, config.logDirs[i]) > 1)
            return bad(fmt::format("log.dirs names {} twice.", config.logDirs[i]));
    if (config.given("metadata.log.dir") && config.text("metadata.log.dir").empty())
        return bad("metadata.log.dir is empty. Name a directory, or leave the setting out.");
    config.metadataLogDir =
        config.given("metadata.log.dir") ? absoluteFolder(config.text("metadata.log.dir")) : config.logDirs.front();
    if (config.number("broker.heartbeat.interval.ms") * 2 > config.number("broker.session.timeout.ms"))
        return bad("broker.heartbeat.interval.ms must be at most half of broker.session.timeout.ms.");
    return config;
}

bool BrokerConfig::isControllerListener(const std::string& name) const { return std::ranges::count(controllerListenerNames, name) > 0; }

std::optional<std::string> BrokerConfig::value(std::string_view name) const {
    const auto given = m_values.find(name);
    if (given != m_values.end())
        return given->second;
    const Setting* setting = settings::find(Scope::Broker, name);
    assert(setting != nullptr);
    if (setting->defaultValue == settings::kNull)
        return std::nullopt;
    return std::string(setting->defaultValue);
}

SettingOf BrokerConfig::settingsOf(const std::string& listener) const {
    std::string prefix = "listener.name." + listener + ".";
    std::ranges::transform(prefix, prefix.begin(), [](unsigned char c) { return std::tolower(c); });
    return [this, prefix](std::string_view name) -> std::string {
        if (const auto own = m_values.find(prefix + std::string(name)); own != m_values.end())
            return own->second;
        return settings::find(Scope::Broker, name) != nullptr ? text(name) : std::string();
    };
}

std::string BrokerConfig::text(std::string_view name) const { return value(name).value_or(""); }
bool BrokerConfig::flag(std::string_view name) const { return text(name) == "true"; }

std::int64_t BrokerConfig::number(std::string_view name) const {
    const std::string value = text(name);
    std::int64_t number = 0;
    std::from_chars(value.data(), value.data() + value.size(), number);
    return number;
}

std::vector<std::string> BrokerConfig::ignored() const {
    std::vector<std::string> names;
    for (const auto& [name, value] : m_values)
        if (const auto* setting = settingOf(name); setting == nullptr || !settings::withoutEffect(*setting).empty())
            names.push_back(name);
    return names;
}

} // namespace broker::node
