#include "embedded-broker/metadata/client_quotas.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker::metadata;

class ClientQuotasTest : public QObject {
    Q_OBJECT
private slots:
    void theMostSpecificQuotaWins() {
        const QuotaEntity::value_type user{"user", "ann"};
        const QuotaEntity::value_type anyUser{"user", std::nullopt};
        const QuotaEntity::value_type client{"client-id", "app"};
        const QuotaEntity::value_type anyClient{"client-id", std::nullopt};
        const std::vector<QuotaEntity> order{{user, client},       {user, anyClient}, {user},   {anyUser, client},
                                             {anyUser, anyClient}, {anyUser},         {client}, {anyClient}};
        ClientQuotas quotas;
        quotas[order.front()]["consumer_byte_rate"] = 99; // another key hides nothing
        QVERIFY(!clientQuota(quotas, kProducerByteRate, "ann", "app"));
        double limit = 0;
        for (auto entity = order.rbegin(); entity != order.rend(); ++entity) {
            quotas[*entity]["producer_byte_rate"] = ++limit;
            const auto quota = clientQuota(quotas, kProducerByteRate, "ann", "app").value();
            QCOMPARE(quota.limit, limit);
            QCOMPARE(quota.sharedBy.size(), entity->size());
            for (const auto& part : quota.sharedBy)
                QVERIFY(part == user || part == client);
        }
    }

    void anEntityHasANameOrIsTheDefault() {
        for (const char* type : {kUserEntity, kClientIdEntity}) {
            QVERIFY(quotaEntityProblem({{type, ""}}));
            QVERIFY(!quotaEntityProblem({{type, "a"}}));
            QVERIFY(!quotaEntityProblem({{type, std::nullopt}}));
        }
    }

    void anAddressMatchesInAnySpelling() {
        ClientQuotas quotas;
        quotas[{{"ip", "0:0:0:0:0:0:0:1"}}]["connection_creation_rate"] = 1;
        QVERIFY(!connectionQuota(quotas, "127.0.0.1"));
        quotas[{{"ip", std::nullopt}}]["connection_creation_rate"] = 2;
        QCOMPARE(connectionQuota(quotas, "::1").value().limit, 1.0);
        QCOMPARE(connectionQuota(quotas, "127.0.0.1").value().limit, 2.0);
    }
};

SAMSA_TEST(ClientQuotasTest)
#include "client_quotas_test.moc"
