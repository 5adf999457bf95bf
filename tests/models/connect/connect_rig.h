#pragma once
// The pipeline with a stand-in worker named "main", and without Kafka.

#include "models/connect/connect_queries.h"
#include "tests/support/fake_connect.h"
#include "tests/support/operation_rig.h"

#include <QTest>

namespace models::connect {
void registerOperations(operations::Registry& registry);
}

#define VERIFY_RESULT(result) QVERIFY2(result, (result) ? "" : qPrintable((result).error().toString()))

namespace tests {

/// The name of a result's error code, or "ok".
template <class T>
QString codeOf(const models::Result<T>& result) {
    return result ? QStringLiteral("ok") : models::toString(result.error().code);
}

class ConnectRig : public OperationRig {
public:
    explicit ConnectRig(FakeConnect::Flavor flavor = FakeConnect::Flavor::Apache)
        : worker(flavor) {
        models::connect::registerOperations(registry);
        set(QStringLiteral("connect.main.url"), worker.url());
    }

    /// Changes a setting of the connection, and replaces its clients.
    void set(const QString& name, const QString& value, std::chrono::milliseconds timeout = std::chrono::seconds(60)) {
        using namespace std::chrono_literals;
        cluster.config.set(name, value);
        m_clusters = std::make_shared<models::connect::ConnectClusters>(
            cluster.config, models::connect::Timeouts{timeout, timeout, 1ms, 60s, 1ms});
        provide(m_clusters);
    }
    [[nodiscard]] models::connect::ConnectClient& client() const {
        return *m_clusters->client(QStringLiteral("main")).value();
    }
    [[nodiscard]] Result<models::connect::ConnectorList> list() const {
        auto step = context();
        return models::connect::readConnectors(step);
    }

    /// Adds the connector "shop", which has a secret of each kind.
    void addDatabase() { worker.addConnector(QStringLiteral("shop"), databaseConfig()); }
    static FakeConnect::Config databaseConfig() {
        using namespace Qt::StringLiterals;
        return {{u"connector.class"_s, QString::fromLatin1(FakeConnect::kDatabaseClass)},
                {u"topic.prefix"_s, u"shop"_s},
                {u"database.hostname"_s, u"db"_s},
                {u"database.password"_s, u"hunter-by-name"_s},
                {u"database.handshake"_s, u"hunter-by-type"_s},
                {u"database.url"_s, u"jdbc:postgresql://db/shop?password=hunter-in-url&ssl=true"_s}};
    }

    FakeConnect worker;

private:
    std::shared_ptr<models::connect::ConnectClusters> m_clusters;
};

} // namespace tests
