#include "app/container/given_settings.h"

#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/settings/setting.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace app::container {

using broker::ErrorCode;
using broker::fail;
using broker::lowerCase;
using broker::Result;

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
constexpr auto kSettingsFiles = std::to_array<std::string_view>(
    {"/mnt/shared/config/server.properties", "/opt/kafka/config/server.properties",
     "/opt/kafka/config/kraft/server.properties", "/etc/kafka/kafka.properties", "/etc/kafka/server.properties",
     "/bitnami/kafka/config/server.properties", "/opt/bitnami/kafka/config/server.properties",
     "/opt/bitnami/kafka/config/kraft/server.properties", "/etc/kafka/docker/server.properties"});

/// Unknown settings that begin like this change nothing for clients, so the log only lists them.
constexpr auto kInvisiblePrefixes =
    std::to_array<std::string_view>({"allow.plaintext.listener", "broker.id.generation.", "confluent.", "enable.kraft",
                                     "gc.log.", "heap.", "inter.broker.protocol.version", "jmx.", "jvm.", "log4j.",
                                     "opts", "reserved.broker.max.id", "tools.log4j.", "zookeeper."});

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

/// Kubernetes gives a pod such variables for each service, and a service is often named kafka.
bool describesService(std::string_view variable, std::string_view value) {
    const auto isAbout = [&](std::string_view protocol) {
        const bool isUrl = variable.ends_with("_PORT") && value.starts_with(lowerCase(protocol) + "://");
        return isUrl || (variable.contains("_PORT_") && variable.contains(fmt::format("_{}", protocol)));
    };
    return variable.ends_with("_SERVICE_HOST") || variable.contains("_SERVICE_PORT") ||
           std::ranges::any_of(std::array{"TCP", "UDP", "SCTP"}, isAbout);
}

/// In KAFKA_CFG_LISTENER_NAME_SASL_SSL_..., one underscore stays.
std::string bitnamiSettingName(std::string_view variable) {
    std::string name = settingName(variable.substr(variable.find("CFG_")));
    for (const std::string_view start : {"listener.name.sasl.ssl.", "listener.name.sasl.plaintext."})
        if (name.starts_with(start))
            name[std::string_view("listener.name.sasl").size()] = '_';
    return name;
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

} // namespace

Result<Settings> readGivenSettings(const Container& container, NodeSettings& node) {
    Settings variables;
    Settings origins;
    for (const auto& [variable, given] : container.variables) {
        if (!variable.starts_with("KAFKA_") || variable == "KAFKA_HOME" || describesService(variable, given))
            continue;
        const bool isBitnamis = variable.starts_with("KAFKA_CFG_");
        const std::string name = isBitnamis ? bitnamiSettingName(variable) : settingName(variable);
        const std::string value(broker::trimmedAsKafka(given));
        // Bitnami's image also prefers the name without CFG_.
        const bool wins = !variables.contains(name) || !isBitnamis;
        if (variables.contains(name) && variables[name] != value)
            node.notes.push_back(fmt::format("{} and {} differ, and {} is used.", origins[name], variable,
                                             wins ? variable : origins[name]));
        if (wins) {
            variables[name] = value;
            origins[name] = variable;
        }
    }
    // Start commands name the file that another image has built in.
    const bool isUsualFile = std::ranges::count(kSettingsFiles, container.settingsFile) > 0;
    const Settings file = TRY(container.settingsFile.empty() ? mountedSettings(container, variables, node)
                                                             : settingsIn(container.settingsFile, !isUsualFile));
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
        const std::string value = takeValue(node.settings, name);
        const bool asksForNoSecurity = name == "security.protocol" && value == "PLAINTEXT";
        if (looksLikeSecurity(name) && !asksForNoSecurity)
            return fail(ErrorCode::Unsupported,
                        fmt::format("{} looks like a security setting, but Samsa does not have it, so it would protect "
                                    "nothing. Correct its name, or remove it if you can do without it.",
                                    origin));
        const auto startsName = [&name](std::string_view prefix) { return name.starts_with(prefix); };
        if (name == "opts" && value.contains("auth.login.config"))
            node.skipped.push_back(origin + " (except for its JAAS file)");
        else if (name.starts_with("rest."))
            node.notes.push_back(fmt::format("Warning: {} has no effect, because Samsa has no REST proxy.", origin));
        else if (std::ranges::any_of(kInvisiblePrefixes, startsName) && !name.contains("schema"))
            node.skipped.push_back(origin);
        else
            node.notes.push_back(fmt::format("Warning: {} has no effect. {}", origin,
                                             broker::settings::unknownSetting(broker::settings::Scope::Broker, name)));
    }
    return {};
}

} // namespace app::container
