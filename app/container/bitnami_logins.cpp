#include "app/container/bitnami_logins.h"

#include "app/container/listeners.h"
#include "app/container/logins.h"
#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <fmt/format.h>

namespace app::container {

using broker::ErrorCode;
using broker::fail;
using broker::lowerCase;
using broker::Result;

namespace {

using Passwords = std::map<std::string, std::string>; ///< By user.

/// Each of these variables has a twin that ends in _FILE.
Result<std::string> takeSecret(Settings& settings, const std::string& name) {
    std::string value = takeValue(settings, name);
    const std::string file = takeValue(settings, name + ".file");
    if (file.empty())
        return value;
    const std::string text = TRY(broker::cluster::readFile(file, kSecretBytesMax));
    return std::string(broker::trimmedAsKafka(text));
}

Result<Passwords> takeUsers(Settings& settings, const std::string& usersName, const std::string& passwordsName) {
    const auto split = [](std::string list) {
        std::ranges::replace(list, ';', ',');
        return broker::settings::splitList(list);
    };
    const std::string userList = TRY(takeSecret(settings, usersName));
    const std::string passwordList = TRY(takeSecret(settings, passwordsName));
    const auto users = split(userList.empty() && !passwordList.empty() ? "user" : userList);
    const auto passwords = split(passwordList);
    if (users.size() != passwords.size())
        return fail(
            ErrorCode::InvalidArgument,
            fmt::format("The variables for {} and {} must have as many passwords as users.", usersName, passwordsName));
    Passwords all;
    for (std::size_t i = 0; i < users.size(); ++i)
        all[users[i]] = passwords[i];
    return all;
}

std::string plainLoginModule(const Passwords& passwords) {
    const auto quoted = [](std::string_view text) {
        std::string escaped;
        for (const char c : text) {
            if (c == '"' || c == '\\')
                escaped += '\\';
            escaped += c;
        }
        return '"' + escaped + '"';
    };
    std::string module = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    for (const auto& [user, password] : passwords)
        module += fmt::format(" user_{}={}", user, quoted(password));
    return module + ';';
}

Result<void> addUsers(const Container& container, NodeSettings& node, const std::vector<Listener>& listeners) {
    auto& settings = node.settings;
    Passwords clients = TRY(takeUsers(settings, "client.users", "client.passwords"));
    Passwords olderClients = TRY(takeUsers(settings, "broker.user", "broker.password"));
    clients.merge(olderClients);
    const Passwords brokers = TRY(takeUsers(settings, "inter.broker.user", "inter.broker.password"));
    // Samsa's nodes log in to each other with the link secret, and its image has no files for Kafka's clients.
    for (const char* name : {"controller.user", "controller.password", "client.listener.name", "client.sasl.mechanism"})
        settings.erase(name);

    const auto asksForLogin = [&](const Listener& each) { return protocolOf(settings, each.name).starts_with("sasl"); };
    if (std::ranges::none_of(listeners, asksForLogin) || (clients.empty() && !container.isForBitnami()))
        return {};
    const bool hasOwnUsers =
        std::ranges::any_of(settings, [](const auto& each) { return each.first.ends_with("sasl.jaas.config"); });
    if (clients.empty() && !hasOwnUsers) {
        clients["user"] = "bitnami";
        node.notes.emplace_back("Warning: clients log in as \"user\" with the well-known password of Bitnami's image. "
                                "Set KAFKA_CLIENT_USERS and KAFKA_CLIENT_PASSWORDS to change that.");
    }
    const std::string mechanisms =
        settings.try_emplace("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512").first->second;
    Passwords everyone = clients;
    everyone.insert(brokers.begin(), brokers.end());
    for (const auto& listener : listeners) {
        const Passwords& users = listener.hasName(interBrokerListener(settings)) ? everyone : clients;
        if (asksForLogin(listener) && !listener.hasName(controllerListener(settings)) && !users.empty() &&
            mechanisms.contains("PLAIN") && !settings.contains("sasl.jaas.config"))
            settings.try_emplace(fmt::format("listener.name.{}.plain.sasl.jaas.config", lowerCase(listener.name)),
                                 plainLoginModule(users));
    }
    const bool brokersUseScram = valueOf(settings, "sasl.mechanism.inter.broker.protocol").starts_with("SCRAM");
    for (const char* mechanism : {"SCRAM-SHA-256", "SCRAM-SHA-512"})
        for (const auto& [user, password] : brokersUseScram ? everyone : clients)
            if (mechanisms.contains(mechanism))
                node.scramUsers += fmt::format("{}=[name={},password={}]\n", mechanism, user, password);
    return {};
}

/// Returns an empty text if the file is not mounted.
std::string certificateFile(const Container& container, const char* name) {
    for (const char* folder : {"/bitnami/kafka/config/certs", "/opt/bitnami/kafka/config/certs"})
        if (auto path = fmt::format("{}{}/{}", container.root, folder, name); platform::exists(path))
            return path;
    return {};
}

Result<void> addCertificates(const Container& container, Settings& settings, const std::vector<Listener>& listeners) {
    const auto usesTls = [&](const Listener& each) { return protocolOf(settings, each.name).ends_with("ssl"); };
    const bool hasTls = std::ranges::any_of(listeners, usesTls);
    const std::string chain = certificateFile(container, "kafka.keystore.pem");
    const std::string javaStore = certificateFile(container, "kafka.keystore.jks");
    if (!container.isForBitnami() || (hasTls && chain.empty() && javaStore.empty()))
        return {};
    settings.erase("tls.type");
    const std::string clientAuth = takeValue(settings, "tls.client.auth");
    const std::string password = TRY(takeSecret(settings, "certificate.password"));
    std::string trusted = takeValue(settings, "tls.truststore.file");
    if (!hasTls)
        return {};
    const std::string key = certificateFile(container, "kafka.keystore.key");
    if (chain.empty() || key.empty())
        return fail(ErrorCode::Unsupported,
                    "Samsa reads only PEM. Mount kafka.keystore.pem, kafka.keystore.key and kafka.truststore.pem in "
                    "/opt/bitnami/kafka/config/certs. 'keytool -importkeystore' converts a JKS store to PKCS12, and "
                    "'openssl pkcs12 -nodes' converts that to PEM.");
    if (trusted.empty())
        trusted = certificateFile(container, "kafka.truststore.pem");
    for (const auto& [name, path] : Settings{{"ssl.keystore.certificate.chain", chain},
                                             {"ssl.keystore.key", key},
                                             {"ssl.truststore.certificates", trusted}}) {
        if (path.empty())
            continue;
        const std::string text = TRY(broker::cluster::readFile(path, kSecretBytesMax));
        settings.try_emplace(name, text);
    }
    settings.try_emplace("ssl.keystore.type", "PEM");
    settings.try_emplace("ssl.truststore.type", "PEM");
    settings.try_emplace("ssl.client.auth", clientAuth.empty() ? "required" : clientAuth);
    if (!password.empty())
        settings.try_emplace("ssl.key.password", password);
    for (const auto& listener : listeners) {
        const std::string name = lowerCase(listener.name);
        if (const std::string own = takeValue(settings, fmt::format("tls.{}.client.auth", name)); !own.empty())
            settings.try_emplace(fmt::format("listener.name.{}.ssl.client.auth", name), own);
    }
    return {};
}

} // namespace

Result<void> addBitnamiLogins(const Container& container, NodeSettings& node) {
    const auto listeners = TRY(listenersIn(node.settings, "listeners"));
    TRY(addUsers(container, node, listeners));
    return addCertificates(container, node.settings, listeners);
}

} // namespace app::container
