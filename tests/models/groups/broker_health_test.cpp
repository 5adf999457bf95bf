// `broker health` on real brokers that are killed one after the other.
#include "models/session/observer.h"
#include "models/topics/create_topic.h"
#include "models/workbench/all_operations.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class BrokerHealthTest : public QObject {
    Q_OBJECT
private slots:
    void isOkOnlyWhileEverythingAnswers() {
        tests::ProcessCluster cluster;
        QVERIFY(cluster.start());
        const client::ClientConfig config{QString::fromStdString(cluster.bootstrap()), {}, {}};
        tests::OperationRig rig(config);
        rig.registry = workbench::allOperations();
        const auto observer = std::make_shared<session::Observer>(config);
        rig.provide(observer);
        QVERIFY(rig.run(topics::CreateTopic{{u"strict"_s, 3, 3, {{u"min.insync.replicas"_s, u"3"_s}}}}));
        const auto look = [&rig] {
            return QJsonValue(
                toJson(rig.query("broker health").value_or(operations::Answer{.sections = {}, .ok = false})));
        };
        QTRY_VERIFY_WITH_TIMEOUT(look()[u"ok"].toBool(), 60'000);
        QCOMPARE(look()[u"cluster"][u"quorum"].toString(), u"has-leader"_s);

        // The very next look notices, although the metadata still lists the broker.
        cluster.killNode(3);
        const auto afterKill = look();
        QVERIFY(!afterKill[u"ok"].toBool());
        QCOMPARE(afterKill[u"cluster"][u"brokersDown"][u"value"].toInt(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(look()[u"cluster"][u"underMinIsr"][u"value"].toInt(), 3, 60'000);

        cluster.killNode(2);
        const auto withoutQuorum = look();
        QCOMPARE(withoutQuorum[u"cluster"][u"health"].toString(), u"bad"_s);
        QVERIFY(withoutQuorum[u"cluster"][u"offline"][u"certainty"].toString() != u"exact");

        QVERIFY(withoutQuorum[u"brokers"][1][u"outOfSync"][u"certainty"].toString().contains(
            QRegularExpression(u"at-least|unknown"_s)));

        cluster.killNode(1);
        QVERIFY(rig.query("broker health").error().code == ErrorCode::Unreachable);
        observer->cancel();
        QVERIFY(rig.query("broker health").error().code == ErrorCode::Cancelled);
    }

    void aCoordinatorThatCannotReadItsLogIsFoundThroughAnyBroker_data() {
        QTest::addColumn<QString>("topic");
        QTest::addColumn<QByteArray>("key");
        QTest::newRow("transactions") << "__transaction_state" << QByteArray("0000000178");
        QTest::newRow("groups") << "__consumer_offsets" << QByteArray("0002000178");
        QTest::newRow("share groups") << "__share_group_state" << "0000000178" + QByteArray(40, '0');
    }
    void aCoordinatorThatCannotReadItsLogIsFoundThroughAnyBroker() {
        QFETCH(QString, topic);
        QFETCH(QByteArray, key);
        tests::ProcessCluster cluster(2, 1);
        QVERIFY(cluster.start());
        const client::ClientConfig config{u"127.0.0.1:%1"_s.arg(cluster.port(1)), {}, {}};
        tests::OperationRig rig(config);
        rig.registry = workbench::allOperations();
        rig.provide(std::make_shared<session::Observer>(config));
        // One of its two partitions is on each broker, and only broker 2 loads its partition again.
        QVERIFY(rig.run(topics::CreateTopic{{topic, 2, 1, {}}}));
        const auto record = QByteArray::fromHex(key) + '|' + QByteArray::fromHex("0063"); // a version of the future
        for (const char* partition : {"0", "1"})
            QCOMPARE(tests::ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", topic.toStdString(),
                                                 "-p", partition, "-K|", "-X", "client.id=__admin_client"},
                                                record.toStdString())
                         .exitCode,
                     0);
        cluster.killNode(2);
        QVERIFY(cluster.startNode(2));
        const auto isFound = [&rig] {
            const auto answer = rig.query("broker health");
            return answer && !answer->ok && answer->notes.join(u' ').contains(u"on broker 2 is out of service");
        };
        QTRY_VERIFY_WITH_TIMEOUT(isFound(), 60'000);
    }
};

SAMSA_TEST(BrokerHealthTest)
#include "broker_health_test.moc"
