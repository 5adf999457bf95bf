// A topic's past, read from real brokers.
#include "models/past/topic_log.h"
#include "models/wire/admin_client.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class TopicClusterTest : public QObject {
    Q_OBJECT
    tests::ProcessCluster m_brokers{1, 1,
                                    "num.partitions=3\ntransaction.state.log.num.partitions=1\n"
                                    "transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\n"};

    bool produce(std::vector<std::string> arguments, const std::string& lines) {
        arguments.insert(arguments.begin(), {"kcat", "-P", "-b", m_brokers.bootstrap()});
        return tests::ProcessCluster::run(arguments, lines, std::chrono::seconds(90)).exitCode == 0;
    }

private slots:
    void itCountsWhatWasWritten() {
        QVERIFY2(m_brokers.start(), m_brokers.logs().c_str());
        const qint64 beganMs = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(produce({"-t", "orders", "-p", "0"}, "a\nb\nc\n") && produce({"-t", "orders", "-p", "2"}, "d\n"));
        QVERIFY(produce({"-t", "orders", "-p", "0"}, std::string(100'000, 'e') + "\nf\n"));
        QVERIFY(produce({"-t", "payments", "-p", "1", "-X", "transactional.id=t"}, "a\nb\n"));

        const client::ClientConfig config{QString::fromStdString(m_brokers.bootstrap()), {}, {}};
        const auto reader = past::OffsetReader::open(config);
        const QStringList topics{u"orders"_s, u"payments"_s, u"missing"_s};
        auto budget = past::Budget::ofTopic();
        past::TopicLogs logs;
        QCOMPARE(reader->clusterId(budget).value(), QString::fromStdString(m_brokers.clusterId()));
        QVERIFY(refreshTopics(*reader, logs, topics, budget));
        const auto period = past::Period::rounded(beganMs - 60'000, logs[topics[0]].facts.readMs);
        QVERIFY(lookUpEnds(*reader, logs, topics, period.boundaries(), budget));
        QVERIFY(budget.spent.requests > 4 && budget.spent.bytes > 1000 && !budget.hasRunOut);

        const auto orders = writtenIn(logs, partitionsOf(logs[topics[0]]), period);
        QVERIFY2(orders.doubts.isEmpty(), qPrintable(orders.doubts.value(0).reason));
        QCOMPARE(orders.pieces.size(), period.steps());
        QCOMPARE(totalOf(orders.pieces, period.fromMs, period.toMs).amount, 6.0);
        QCOMPARE(logs[topics[0]].facts.isCompacted, std::optional(false));
        QVERIFY(logs[topics[1]].isTransactional && !logs[topics[1]].hasGaps);
        QVERIFY(logs[topics[2]].error && logs[topics[2]].error->code == ErrorCode::NotFound);

        // Both clients answer each query, however often a partition is named.
        const client::TopicPartition first{topics[0], 0};
        const QList<client::OffsetQuery> queries{{first, client::OffsetAt::Latest},
                                                 {first, client::OffsetAt::Earliest}};
        for (const auto& results : {reader->lookUp(queries, budget), wire::AdminClient(config).offsets(queries)})
            QVERIFY(results && results->size() == 2 && results->at(0).offset == 5 && results->at(1).offset == 0);

        past::Budget small{.limit = {.requests = 1, .bytes = 1000}};
        const auto cut = reader->lookUp(queries, small).value();
        QVERIFY(cut[0].offset == 5 && cut[1].error == past::budgetError() && small.hasRunOut);
        QCOMPARE(small.spent.requests, 1);
        reader->cancel();
        QVERIFY(refreshTopics(*reader, logs, topics, budget).error().code == ErrorCode::Cancelled);
    }
};

SAMSA_TEST(TopicClusterTest)
#include "topic_cluster_test.moc"
