#include "app/container/logins.h"

#include "embedded-broker/base/jaas.h"
#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/cluster/files.h"

#include <fmt/format.h>

namespace app::container {

using broker::ErrorCode;
using broker::fail;
using broker::Result;

namespace {

struct LoginModule {
    std::string section;
    std::string text; ///< It has the form of sasl.jaas.config.
};

/// Splits `Section { module; module; };` without looking into quotes, and drops the comments.
std::vector<LoginModule> modulesOf(std::string_view text) {
    std::vector<LoginModule> modules;
    std::string section, piece;
    char quote = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (quote != 0) {
            piece += c;
            if (c == '\\' && at + 1 < text.size())
                piece += text[++at];
            else if (c == quote)
                quote = 0;
        } else if (text.substr(at).starts_with("//")) {
            at = std::min(text.find('\n', at), text.size());
            piece += ' ';
        } else if (text.substr(at).starts_with("/*")) {
            at = std::min(text.find("*/", at + 2), text.size()) + 1;
            piece += ' ';
        } else if (c == '{') {
            section = broker::trimmedAsKafka(piece);
            piece.clear();
        } else if (c == ';' || c == '}') {
            if (const auto module = broker::trimmedAsKafka(piece); !module.empty())
                modules.push_back({section, std::string(module) + ';'});
            piece.clear();
        } else {
            piece += c;
            quote = c == '"' || c == '\'' ? c : '\0';
        }
    }
    return modules;
}

std::string jaasPath(const Container& container) {
    constexpr std::string_view kOption = "-Djava.security.auth.login.config=";
    for (const char* name : {"KAFKA_OPTS", "KAFKA_JVM_PERFORMANCE_OPTS", "EXTRA_ARGS", "JAVA_TOOL_OPTIONS"}) {
        const std::string options = container.variable(name);
        if (const auto at = options.rfind(kOption); at != std::string::npos) {
            // Java also takes two equals signs, and Compose passes quotes on.
            const auto begin = std::min(options.find_first_not_of("=\"'", at + kOption.size()), options.size());
            return options.substr(begin, options.find_first_of(" \t\n\"'", begin) - begin);
        }
    }
    for (const char* folder : {"/bitnami/kafka/config", "/opt/bitnami/kafka/config"})
        if (auto path = fmt::format("{}{}/kafka_jaas.conf", container.root, folder); platform::exists(path))
            return path;
    return {};
}

} // namespace

Result<void> addJaasFile(const Container& container, Settings& settings) {
    const std::string path = jaasPath(container);
    if (path.empty())
        return {};
    const auto refuse = [&path](std::string_view why) {
        return fail(ErrorCode::InvalidArgument, fmt::format("The JAAS file {} cannot be used: {}.", path, why));
    };
    const auto text = broker::cluster::readFile(path, kSecretBytesMax);
    if (!text)
        return refuse(text.error().message + "; mount it there, and let the container's user read it");
    constexpr std::string_view kSection = "KafkaServer";
    for (const auto& [section, module] : modulesOf(*text)) {
        if (!section.ends_with(kSection))
            continue;
        const auto parsed = broker::parseJaas(module);
        if (!parsed)
            return refuse(fmt::format("an entry for the server is invalid, because {}", parsed.error().message));
        if (parsed->module.ends_with(".ScramLoginModule")) // SCRAM users are stored in the cluster.
            continue;
        if (parsed->module != "org.apache.kafka.common.security.plain.PlainLoginModule")
            return refuse("Samsa loads no Java classes, so use only Kafka's PlainLoginModule and ScramLoginModule");
        const std::string listener = broker::lowerCase(section.substr(0, section.size() - kSection.size()));
        if (listener.empty())
            settings["sasl.jaas.config"] = module;
        else
            settings.try_emplace(fmt::format("listener.name.{}plain.sasl.jaas.config", listener), module);
    }
    return {};
}

Result<void> resolveKeyStores(const Container& container, Settings& settings) {
    const std::string folder = container.root + "/etc/kafka/secrets/";
    for (const std::string store : {"ssl.keystore", "ssl.truststore", "ssl.key"}) {
        if (const auto file = settings.extract(store + ".filename"))
            settings[store + ".location"] = folder + file.mapped();
        if (const auto file = settings.extract(store + ".credentials")) {
            // The error leaves out the file's name, in case someone has written the password itself.
            const auto password = broker::cluster::readFile(folder + file.mapped(), kSecretBytesMax);
            if (!password)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("{}.credentials must name a readable file in {}.", store, folder));
            settings[store + ".password"] = broker::trimmedAsKafka(*password);
        }
    }
    for (const auto& [name, path] : settings) {
        if (!name.ends_with("store.location") || path.empty())
            continue;
        const std::string typeName = name.substr(0, name.rfind('.')) + ".type";
        auto type = settings.find(typeName);
        if (type == settings.end())
            type = settings.find(name.contains("truststore") ? "ssl.truststore.type" : "ssl.keystore.type");
        if (type == settings.end() || type->second != "PEM")
            return fail(ErrorCode::Unsupported,
                        fmt::format("Samsa reads only PEM, and {0} is not set to PEM. Convert a PKCS12 store with "
                                    "'openssl pkcs12 -in {1} -out store.pem -nodes', and a JKS store to PKCS12 first "
                                    "with 'keytool -importkeystore'. Then name the new file, and set {0} to PEM.",
                                    typeName, path));
    }
    return {};
}

} // namespace app::container
