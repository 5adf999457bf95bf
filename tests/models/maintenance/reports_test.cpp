#include "models/base/language.h"
#include "models/maintenance/broker_tables.h"
#include "models/maintenance/move_progress.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/transaction_report.h"
#include "models/topics/topic_prefixes.h"
#include "models/wire/share_deliveries.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::maintenance;
using namespace Qt::StringLiterals;

class ReportsTest : public QObject {
    Q_OBJECT
    const QString m_produce = u"producer_byte_rate"_s;
    const client::TopicPartition m_partition{u"orders"_s, 0};

private slots:
    void quotasApplyInKafkasOrder() {
        using Entity = client::QuotaEntity;
        QList<client::Quota> all;
        for (const auto& user : {Entity(), Entity{{kQuotaUser, std::nullopt}}, Entity{{kQuotaUser, u"u"_s}},
                                 Entity{{kQuotaUser, u"other"_s}}})
            for (auto entity : {Entity(), Entity{{kQuotaClient, std::nullopt}}, Entity{{kQuotaClient, u"c"_s}}}) {
                entity.insert(user);
                all.append({entity, {{m_produce, 1}}});
            }
        QStringList order;
        for (const auto& quota : matchingQuotas(all, {u"u"_s, u"c"_s, {}}, m_produce))
            order.append(entityText(quota.entity));
        QCOMPARE(
            order.join(u"; "),
            u"user u, client c; user u, each client; user u; each user, client c; each user, each client; each user; client c; each client"_s);
        QVERIFY(matchingQuotas(all, {u"u"_s, u"c"_s, {}}, u"consumer_byte_rate"_s).isEmpty());
    }
    void limitsAreReadAsTheyAreShown() {
        for (const auto& locale : {QLocale(QLocale::English), QLocale(QLocale::German), QLocale::c()}) {
            QLocale::setDefault(locale);
            for (const double bytes : {1.0, 1000.0, 1234567.0, 10e6, 1048576.0, 1500e3})
                QCOMPARE(parseLimit(m_produce, limitText(m_produce, bytes)).value_or(-1), bytes);
            QCOMPARE(parseLimit(u"request_percentage"_s, limitText(u"request_percentage"_s, 12.5)).value_or(-1), 12.5);
            const models::language::InEnglish english; // as in a state file
            QVERIFY(!parseByteRate(u"1.500 MB/s"_s));
            QCOMPARE(parseByteRate(u"1,500 kB/s"_s).value_or(-1), 1'500'000);
        }
        for (const auto& typed : {u""_s, u"0"_s, u"-5"_s, u"fast"_s, u"50 %"_s, u"none"_s})
            QVERIFY2(!parseByteRate(typed), qPrintable(typed));
        QVERIFY(!parseLimit(u"connection_creation_rate"_s, u"1.5"_s));
    }
    void aTransactionHangsOnlyIfItCannotBeAlive() {
        const client::PartitionProducer producer{m_partition, 1, 7, 0, 0, 1000, 42};
        client::Transaction transaction{u"t"_s, u"Ongoing"_s, 1, 7, 0, 900, 60'000, {m_partition}};
        QVERIFY(findStrays({producer}, {{transaction}, {}}, 2000).isEmpty());
        transaction.partitions = {{u"orders"_s, 1}};
        QVERIFY(findStrays({producer}, {{transaction}, {}}, 0).at(0).hanging);
        QVERIFY(!findStrays({producer}, {}, 500).at(0).hanging); // an ACL may hide it
        QVERIFY(findStrays({producer}, {}, 2000).at(0).hanging);
        QVERIFY(!findStrays({producer}, {{}, Error()}, 2000).at(0).hanging); // a coordinator did not answer
    }
    void transactionsAreNeverDeniedWithoutAFullAnswer() {
        TransactionReport report;
        QCOMPARE(summarizeTransactions(report, false), Summary{u"No transaction is open"_s});
        QCOMPARE(summarizeTransactions(report, true).headline, u"No open transaction was found"_s);
        report.missing = Error{ErrorCode::Unreachable, {}, u"a coordinator is offline"_s};
        QVERIFY(summarizeTransactions(report, false).doubt.contains(u"a coordinator is offline"));
        report.transactions = {{u"t"_s, u"Ongoing"_s, 1, 7, 0, 900, 60'000, {m_partition}}};
        QCOMPARE(summarizeTransactions(report, false).headline, u"One transaction is open"_s);
        report.strays.append(StrayTransaction());
        QCOMPARE(summarizeTransactions(report, false).state, CellState::Warning);
        report.strays.first().hanging = true;
        QCOMPARE(summarizeTransactions(report, false).headline, u"A transaction is hanging"_s);
    }
    void progressIsUnknownWithoutAnAnswer() {
        BrokerReport report;
        report.moves = client::OngoingMoves{{m_partition, {{1}, {2}}}};
        report.moving[m_partition] = {0, 1, {2, 1}, {1}};
        for (const auto& [id, bytes] : {std::pair(1, 1000), std::pair(2, 250)}) {
            report.brokers[id].up = true;
            report.directories[id] = QList<client::LogDirectory>{{u"/d"_s, false, -1, -1, {{m_partition, {bytes}}}}};
        }
        QCOMPARE(moveProgress(report).bytesLeft, 750);
        report.directories[2] = fail(ErrorCode::TimedOut, {}, {});
        QCOMPARE(moveProgress(report).bytesLeft, -1);
    }
    void theTimeLeftIsMeasuredBoundedOrUnknown() {
        BrokerReport report;
        report.moves = client::OngoingMoves{{m_partition, {{1}, {2}}}};
        report.moving[m_partition] = {0, 1, {2, 1}, {1}};
        const auto store = [&](int id, qint64 bytes) {
            report.brokers[id].up = true;
            report.directories[id] = QList<client::LogDirectory>{{u"/d"_s, false, -1, -1, {{m_partition, {bytes}}}}};
        };
        store(1, 10'000);
        store(2, 0);
        ProgressMeter meter;
        const auto timeAt = [&](qint64 nowMs) {
            const auto time = moveProgress(report, &meter, nowMs).timeLeft;
            return std::pair(time.basis, time.ms);
        };
        using enum TimeLeft::Basis;
        report.brokers[2].rates[kFollowerThrottle] = u"200"_s;
        QVERIFY(timeAt(0).first == Unknown); // The rate applies only to listed replicas.
        report.throttledReplicas[m_partition.topic][kFollowerReplicas] = u"0:2"_s;
        QVERIFY(timeAt(2000) == std::pair(Throttle, qint64{50'000}));
        store(2, 1000);
        QVERIFY(timeAt(10'000) == std::pair(Measured, qint64{90'000}));
        store(2, 6000); // A burst does not make it faster than the throttle.
        QVERIFY(timeAt(11'000) == std::pair(Throttle, qint64{20'000}));
        report.brokers[2].up = false;
        QVERIFY(timeAt(12'000).first == Unknown);
    }
    void laterDeliveriesOverrideEarlierOnes() {
        using enum wire::Deliveries::State;
        const QList<wire::Deliveries> expected{
            {2, 3, 1, Available}, {4, 4, 2, Available}, {5, 5, 2, Acknowledged}, {6, 12, 1, Available}};
        QVERIFY(wire::mergeDeliveries({{0, 9, 1, Available},
                                       {5, 5, 2, Acknowledged},
                                       {4, 5, 2, Available},
                                       {10, 12, 1, Available},
                                       {0, 1, 3, Archived}},
                                      2) == expected);
    }
    void topicsAreGroupedByTheirLongestSharedPrefix() {
        QList<session::Topic> all;
        for (const auto& name : u"acme.eu.a acme.eu.b shop-cart shop-pay_1 shop-pay_2 solo.x"_s.split(u' '))
            all.emplace_back().name = name;
        QStringList rows;
        for (const auto& row : topics::prefixTable(all, false).rows)
            rows.append(row.key + row.cells[1].text);
        QCOMPARE(rows.join(u' '), u"*6 acme.eu.*2 shop-*3 shop-pay_*2"_s);
    }
};

SAMSA_TEST(ReportsTest)
#include "reports_test.moc"
