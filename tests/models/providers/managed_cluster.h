#pragma once
// A secure local cluster behind a provider's stand-in. Like a provider's customer, its logins may read and write
// topics, but may not create, configure or delete them, or see their settings.

#include "models/providers/provider_admin.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_managed.h"
#include "tests/support/operation_rig.h"

#include <QTest>

namespace models::access {
void registerOperations(operations::Registry& registry);
}
namespace models::groups {
void registerOperations(operations::Registry& registry);
}
namespace models::providers {
void registerOperations(operations::Registry& registry);
}
namespace models::topics {
void registerOperations(operations::Registry& registry);
}

namespace tests {

using namespace Qt::StringLiterals;

/// The pipeline on a connection, with the admin client that the workbench would give it.
struct ManagedRig : OperationRig {
    explicit ManagedRig(const models::client::ClientConfig& config)
        : OperationRig(config) {
        provide(models::providers::openAdmin(config));
        models::access::registerOperations(registry);
        models::groups::registerOperations(registry);
        models::providers::registerOperations(registry);
        models::topics::registerOperations(registry);
    }
};

class ManagedCluster {
public:
    /// Returns what went wrong, or an empty text.
    QString start() {
        qunsetenv("SAMSA_BROKER");
        const auto up = samsa(u"cluster up managed --secure --json --set offsets.topic.num.partitions=1 --set "
                              "transaction.state.log.num.partitions=1 --port %1"_s.arg(ClusterHome::freePorts())
                                  .split(u' '));
        if (up.code != 0)
            return u"the cluster did not start: "_s + QString::fromUtf8(up.err);
        m_started = up.json();
        for (const QJsonValue user : m_started.value(u"users").toArray())
            if (user[u"name"] == u"admin"_s)
                admin = std::make_unique<ManagedRig>(login(u"admin"_s, user[u"password"].toString()));
        for (const auto& step :
             {admin->run("user set", {{"user", "heroku"}, {"password", kPassword}}),
              admin->run("acl add",
                         {{"principal", "heroku"}, {"topic", "*"}, {"operation", "Read"}, {"operation", "Write"}})})
            if (!step)
                return step.error().toString();
        return {};
    }

    [[nodiscard]] models::client::ClientConfig login(const QString& user, const QString& password,
                                                     models::client::ClientConfig config = {}) const {
        config.bootstrapServers = m_started[u"bootstrapServers"].toString();
        config.set(u"security.protocol"_s, u"SASL_SSL"_s);
        config.set(u"sasl.mechanism"_s, u"SCRAM-SHA-512"_s);
        config.set(u"ssl.ca.location"_s, m_started[u"caFile"].toString());
        config.set(u"sasl.username"_s, user);
        config.set(u"sasl.password"_s, password);
        return config;
    }

    /// Puts the cluster behind the stand-in, and returns the settings of a connection that is signed in to it.
    models::client::ClientConfig attach(FakeManaged& provider) const {
        provider.setCluster([this](const QString& operation, const FakeManaged::Parameters& parameters) {
            models::operations::Arguments arguments;
            for (const auto& [name, value] : parameters)
                arguments.add(name, value);
            if (const auto done = admin->run(operation, arguments); !done)
                qWarning("The stand-in could not repeat a change: %s", qPrintable(done.error().toString()));
        });
        return login(u"heroku"_s, QString::fromLatin1(kPassword), provider.config());
    }

    /// Writes the settings as a file for `samsa -F`, and returns its path.
    [[nodiscard]] QString settingsFile(const models::client::ClientConfig& config) const {
        QString text = u"bootstrap.servers=%1\n"_s.arg(config.bootstrapServers);
        for (const auto* settings : {&config.properties, &config.secrets})
            for (const auto& [name, value] : settings->asKeyValueRange())
                text += u"%1=%2\n"_s.arg(name, value);
        return write(u"client.properties"_s, text.toUtf8());
    }
    [[nodiscard]] QString write(const QString& name, const QByteArray& content) const {
        QFile file(m_home.path() + u'/' + name);
        return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() ? file.fileName() : QString();
    }

    /// A topic's setting as the brokers have it. Empty if there is no such topic.
    [[nodiscard]] QString setting(const QString& topic, const QString& name) const {
        const auto entries = admin->backends->get<models::wire::AdminClient>().value()->configs(
            {models::client::ResourceKind::Topic, topic});
        for (const auto& entry : entries.value_or(QList<models::client::ConfigEntry>()))
            if (entry.name == name)
                return entry.value.value_or(QString());
        return {};
    }

private:
    static constexpr const char* kPassword = "heroku-secret";
    ClusterHome m_home;
    QJsonObject m_started;

public:
    std::unique_ptr<ManagedRig> admin; ///< The super user. It comes last, so that it ends before the cluster.
};

} // namespace tests
