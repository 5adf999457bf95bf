#pragma once
// A cluster that consists of ACLs, users and two topics. Provide it as a wire::AdminClient. Thread-safe.

#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <mutex>

namespace tests {

using namespace models;
using namespace Qt::StringLiterals;
using client::AclRule;

struct RuledCluster : wire::AdminClient, wire::AccessClient {
    using Timeout = std::chrono::milliseconds;

    /// The brokers have no log directories.
    struct Brokers : wire::MaintenanceClient {
        int metadataVersion = 30;

        explicit Brokers(const MaintenanceClient& real)
            : MaintenanceClient(real) {}
        client::LogDirectories logDirectories(const QList<client::Node>&, const std::optional<Partitions>&) override {
            return {};
        }
        QMap<int, Result<client::FeatureLevels>> features(const QList<client::Node>&) override {
            return {{1, client::FeatureLevels{{u"metadata.version"_s, {metadataVersion}}}}};
        }
    };

    Brokers brokers{AdminClient::maintenance()};
    std::mutex mutex; ///< Guards the members below.
    QList<AclRule> rules;
    QList<client::ScramUser> users;
    QStringList order;   ///< The principals whose ACLs were added (+) or deleted (-), in order.
    QByteArray password; ///< The last one that arrived.
    std::optional<Error> refused;

    RuledCluster()
        : AdminClient(client::ClientConfig())
        , AccessClient(client::ClientConfig()) {}
    wire::AccessClient& access() override { return *this; }
    wire::MaintenanceClient& maintenance() override { return brokers; }

    Result<client::ClusterMetadata> metadata() override {
        client::ClusterMetadata metadata;
        for (const auto& name : {u"orders"_s, u"payments"_s}) {
            client::TopicState topic;
            topic.name = name;
            metadata.topics.append(topic);
        }
        return metadata;
    }
    Result<QList<client::GroupListing>> groups() override { return QList<client::GroupListing>(); }

    Result<QList<AclRule>> acls(Timeout = {}) override {
        const std::lock_guard lock(mutex);
        if (refused)
            return std::unexpected(*refused);
        return rules;
    }
    Result<QList<client::ScramUser>> scramUsers(Timeout = {}) override {
        const std::lock_guard lock(mutex);
        return users;
    }
    Result<void> createAcls(const client::ApprovedPlan&, const QList<AclRule>& fresh, Timeout) override {
        const std::lock_guard lock(mutex);
        for (const auto& rule : fresh) {
            order.append(u"+"_s + rule.principal);
            if (!rules.contains(rule))
                rules.append(rule);
        }
        return {};
    }
    Result<void> deleteAcls(const client::ApprovedPlan&, const QList<AclRule>& gone, Timeout) override {
        const std::lock_guard lock(mutex);
        for (const auto& rule : gone) {
            order.append(u"-"_s + rule.principal);
            rules.removeAll(rule);
        }
        return {};
    }
    Result<void> setScramUser(const client::ApprovedPlan&, const client::ScramUpsert& credential, Timeout) override {
        const std::lock_guard lock(mutex);
        password = credential.password->bytes();
        for (auto& user : users)
            if (user.name == credential.user) {
                user.credentials.removeIf([&](const auto& each) { return each.mechanism == credential.mechanism; });
                user.credentials.append({credential.mechanism, credential.iterations});
                return {};
            }
        users.append({credential.user, {{credential.mechanism, credential.iterations}}});
        return {};
    }
    Result<void> deleteScramUser(const client::ApprovedPlan&, const QString& name, client::ScramMechanism mechanism,
                                 Timeout) override {
        const std::lock_guard lock(mutex);
        for (auto& user : users)
            if (user.name == name)
                user.credentials.removeIf([&](const auto& each) { return each.mechanism == mechanism; });
        users.removeIf([](const auto& user) { return user.credentials.isEmpty(); });
        return {};
    }
};

} // namespace tests
