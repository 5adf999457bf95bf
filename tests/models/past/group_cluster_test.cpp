// A group's past, read from a real broker.
#include "models/past/group_reader.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class GroupClusterTest : public QObject {
    Q_OBJECT
    tests::ProcessCluster m_brokers{
        1, 1,
        "offsets.topic.num.partitions=3\noffsets.topic.replication.factor=1\ngroup.initial.rebalance.delay.ms=0\n"};

    bool kcat(std::vector<std::string> arguments, const std::string& input = {}) {
        arguments.insert(arguments.begin(), {"kcat", "-b", m_brokers.bootstrap()});
        return tests::ProcessCluster::run(arguments, input, std::chrono::seconds(90)).exitCode == 0;
    }

private slots:
    void itFindsAConsumerThatHasComeAndGone() {
        const qint64 beganMs = QDateTime::currentMSecsSinceEpoch();
        QVERIFY2(m_brokers.start(), m_brokers.logs().c_str());
        QVERIFY(kcat({"-P", "-t", "orders", "-p", "0"}, "a\nb\nc\n"));
        QVERIFY(kcat({"-G", "billing", "-X", "auto.offset.reset=earliest", "-X", "client.id=v1", "-c", "3", "orders"}));

        const auto reader = past::GroupReader::open({QString::fromStdString(m_brokers.bootstrap()), {}, {}});
        past::GroupLog log{.group = u"billing"_s};
        auto budget = past::Budget::ofGroup();
        const auto hasSeenItLeave = [&] {
            return reader->read(log, beganMs, QDateTime::currentMSecsSinceEpoch(), budget) && log.spans.size() == 1 &&
                   !log.spans.first().members.isEmpty() && log.spans.first().members.last().hasLeft;
        };
        QTRY_VERIFY2_WITH_TIMEOUT(hasSeenItLeave(), qPrintable(log.whyUnknown), 60'000);
        const auto span = log.spans.first();
        const client::TopicPartition orders{u"orders"_s, 0};
        QCOMPARE(span.fromMs, beganMs);
        QCOMPARE(span.members.first().member.clientId, u"v1"_s);
        QVERIFY(span.members.first().member.assignment.contains(orders));
        QCOMPARE(span.commits.value(orders).value(0).offset, -1);
        QCOMPARE(span.commits.value(orders).last().offset, 3);
        QVERIFY(log.hasProtocol);
        QCOMPARE(reader->partitionsOf(log.group, budget).value(), QList{orders});

        past::GroupLog missing{.group = u"missing"_s};
        QVERIFY(reader->read(missing, beganMs, span.toMs, budget).error().code == ErrorCode::NotFound);
    }
};

SAMSA_TEST(GroupClusterTest)
#include "group_cluster_test.moc"
