// Three real samsa-broker processes and a client that others wrote (kcat, on librdkafka).
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTest>
#include <QtEndian>
#include <algorithm>
#include <csignal>
#include <sstream>

using tests::ProcessCluster;

namespace {

std::string numbered(int from, int to) {
    std::string lines;
    for (int i = from; i < to; ++i)
        lines += "key-" + std::to_string(i) + ":value-" + std::to_string(i) + "\n";
    return lines;
}

/// The producer is idempotent because the tests compare the exact order. Without that, a batch that the leader refuses
/// while too few replicas are in sync is retried after the next batch was accepted.
/// By default, librdkafka waits 10 s each time that it greets a paused broker, and twice would use up the timeout.
ProcessCluster::Output produce(const ProcessCluster& cluster, const std::string& topic, const std::string& lines) {
    return ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", topic, "-K:", "-X", "acks=all", "-X",
                                "enable.idempotence=true", "-X", "message.timeout.ms=20000", "-X",
                                "api.version.request.timeout.ms=2000"},
                               lines);
}

/// The first line that differs, with the one expected; empty = they are the same.
std::string difference(const std::string& lines, const std::string& expected) {
    std::istringstream have(lines), want(expected);
    for (int number = 1;; ++number) {
        std::string one, other;
        const bool more = static_cast<bool>(std::getline(have, one)),
                   wanted = static_cast<bool>(std::getline(want, other));
        if (!more && !wanted)
            return {};
        if (more != wanted || one != other)
            return "line " + std::to_string(number) + ": " + (more ? one : "nothing") + " instead of " +
                   (wanted ? other : "nothing");
    }
}

std::string consume(const ProcessCluster& cluster, const std::string& topic, const std::string& partition = "0") {
    const auto output = ProcessCluster::run({"kcat", "-C", "-b", cluster.bootstrap(), "-t", topic, "-p", partition, "-o", "beginning", "-e", "-q", "-K:"});
    if (output.exitCode != 0 || output.out.empty())
        qWarning("kcat -C: exit %d, %s", output.exitCode, output.err.c_str());
    return output.out;
}

/// Compares a topic with `expected`, and returns nothing if they are equal. A new leader reports an earlier end until
/// its followers have fetched, so a topic that is only too short is read again. The counts tell a loss from a
/// reordering.
std::string differenceAfterFailover(const ProcessCluster& cluster, const std::string& topic,
                                    const std::string& expected) {
    QElapsedTimer waited;
    waited.start();
    std::string lines = consume(cluster, topic);
    while (lines != expected && expected.starts_with(lines) && waited.elapsed() < 30'000)
        lines = consume(cluster, topic);
    if (lines == expected)
        return {};
    return difference(lines, expected) + "; read " + std::to_string(std::ranges::count(lines, '\n')) + " of " +
           std::to_string(std::ranges::count(expected, '\n')) + " lines";
}

/// Writes one record to partition 0 of an internal topic, which only this client ID may do.
ProcessCluster::Output plant(const ProcessCluster& cluster, const std::string& topic, const char* key,
                             const char* value) {
    return ProcessCluster::run(
        {"kcat", "-P", "-b", cluster.bootstrap(), "-t", topic, "-p", "0", "-K|", "-X", "client.id=__admin_client"},
        (QByteArray::fromHex(key) + '|' + QByteArray::fromHex(value)).toStdString());
}

} // namespace

#define QVERIFY_RUN(command)                                                                                                                         \
    do {                                                                                                                                             \
        const auto ran = (command);                                                                                                                  \
        QVERIFY2(ran.exitCode == 0, (ran.err + ran.out).c_str());                                                                                    \
    } while (false)

class ProcessClusterTest : public QObject {
    Q_OBJECT
private slots:
    /// The broker of commit 56a0bf2 wrote this directory and was killed, so it has a journal: 100 messages that the
    /// group billing has read, 50 in a transaction, and 50 more.
    void aDirectoryOfTheFirstReleaseOpensWhole() {
        ProcessCluster cluster(1, 1, "log.retention.ms=-1\noffsets.retention.minutes=2000000000\n");
        QVERIFY(QDir().mkpath(QString::fromStdString(cluster.directory(1))));
        QCOMPARE(ProcessCluster::run({"tar", "-xf", SAMSA_FORMAT_1, "-C", cluster.directory(1)}).exitCode, 0);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QCOMPARE(produce(cluster, "orders", numbered(200, 210)).exitCode, 0);
        const auto sorted = [](const std::string& text) {
            auto lines = QString::fromStdString(text).split(u'\n');
            lines.sort();
            return lines;
        };
        const auto read = [&](const char* group) {
            return sorted(ProcessCluster::run({"kcat", "-b", cluster.bootstrap(), "-qe", "-K:", "-X",
                                               "auto.offset.reset=earliest", "-G", group, "orders"})
                              .out);
        };
        QCOMPARE(read("new"), sorted(numbered(0, 210)));
        QCOMPARE(read("billing"), sorted(numbered(100, 210)));
    }

    /// Kafka reads the whole log, so an outdated record in the old layout must go too.
    void aTransactionLogOfAnEarlierReleaseIsReplaced() {
        ProcessCluster cluster(1, 1, "transaction.state.log.num.partitions=1\n");
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        const auto transact = [&] {
            return ProcessCluster::run(
                {"kcat", "-P", "-b", cluster.bootstrap(), "-t", "orders", "-m", "20", "-X", "transactional.id=tx"},
                "one");
        };
        const std::string misplacedIds(16, '\xff');
        QVERIFY_RUN(transact());
        QVERIFY_RUN(plant(cluster, "__transaction_state", "000000036f6c64",
                          "000000000000000dbba0ffffffffffffffffffffffffffffffff0003ffff0000ea600000000000"
                          "000001a3185c5000ffffffffffffffff0000"));
        QVERIFY(consume(cluster, "__transaction_state").contains(misplacedIds));
        cluster.killNode(1);
        QVERIFY2(cluster.startNode(1), cluster.logs().c_str());
        QVERIFY_RUN(transact());
        const std::string records = consume(cluster, "__transaction_state");
        QVERIFY(records.contains("old:") && !records.contains(misplacedIds));
    }

    void aCoordinatorThatCannotReadItsLogIsOffline_data() {
        QTest::addColumn<QString>("topic");
        QTest::addColumn<QByteArray>("key");
        QTest::newRow("transactions") << "__transaction_state" << QByteArray("0000000178");
        QTest::newRow("groups") << "__consumer_offsets" << QByteArray("0002000178");
        QTest::newRow("share groups") << "__share_group_state" << "0000000178" + QByteArray(40, '0');
    }
    void aCoordinatorThatCannotReadItsLogIsOffline() {
        QFETCH(QString, topic);
        QFETCH(QByteArray, key);
        ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(plant(cluster, topic.toStdString(), key.constData(), "0063")); // a version of the future
        cluster.killNode(1);
        QVERIFY2(cluster.startNode(1), cluster.logs().c_str());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.log(1).contains(topic.toStdString() + "-0 is out of service"), 60'000);
        const auto listed = ProcessCluster::run({"kcat", "-L", "-b", cluster.bootstrap(), "-t", topic.toStdString()});
        QVERIFY2(listed.out.contains("partition 0, leader -1") && listed.out.contains("partition 1, leader 1"),
                 listed.out.c_str());
    }

    void threeNodesServe() {
        ProcessCluster cluster;
        QElapsedTimer timer;
        timer.start();
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        const auto produced = produce(cluster, "orders", numbered(0, 1000));
        qInfo("cold to first acknowledged records: %lld ms", timer.elapsed());
        QVERIFY_RUN(produced);
        QCOMPARE(QString::fromStdString(consume(cluster, "orders")), QString::fromStdString(numbered(0, 1000)));
    }

    void aKilledBrokerCostsNothingAcknowledged() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 100)));
        for (int node = 1; node <= 3; ++node) {
            cluster.killNode(node);
            QVERIFY_RUN(produce(cluster, "orders", numbered(node * 100, node * 100 + 100)));
            QVERIFY2(cluster.startNode(node), cluster.log(node).substr(cluster.log(node).size() - std::min<std::size_t>(cluster.log(node).size(), 1500)).c_str());
        }
        const std::string differs = differenceAfterFailover(cluster, "orders", numbered(0, 400));
        QVERIFY2(differs.empty(), (differs + "\n" + cluster.logs()).c_str());
    }

    void aPausedBrokerHoldsNobodyUp() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 100)));
        for (int node = 1; node <= 3; ++node) { // one of them is the controller, one leads the partition; sockets stay open
            cluster.signalNode(node, SIGSTOP);
            const auto produced = produce(cluster, "orders", numbered(node * 100, node * 100 + 100));
            cluster.signalNode(node, SIGCONT);
            QVERIFY_RUN(produced);
        }
        const std::string differs = differenceAfterFailover(cluster, "orders", numbered(0, 400));
        QVERIFY2(differs.empty(), (differs + "\n" + cluster.logs()).c_str());
    }

    void allKilledAtOnceComeBackWithEverything() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 500)));
        for (int node = 1; node <= 3; ++node)
            cluster.signalNode(node, SIGKILL);
        for (int node = 1; node <= 3; ++node)
            cluster.waitForEnd(node);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QCOMPARE(QString::fromStdString(consume(cluster, "orders")), QString::fromStdString(numbered(0, 500)));
    }

    /// All brokers lose their power, and one its directory of a partition: it must not lead with an empty log, to which
    /// the others would cut theirs.
    void aLostPartitionIsFilledAgain() {
        for (int lost = 1; lost <= 3; ++lost) {
            ProcessCluster cluster;
            QVERIFY2(cluster.start(), cluster.logs().c_str());
            QVERIFY_RUN(produce(cluster, "precious", numbered(0, 1000)));
            for (int node = 1; node <= 3; ++node)
                cluster.signalNode(node, SIGKILL);
            for (int node = 1; node <= 3; ++node)
                cluster.waitForEnd(node);
            QVERIFY(QDir(QString::fromStdString(cluster.directory(lost) + "/precious-0")).removeRecursively());
            (void)cluster.startNode(lost, std::chrono::seconds(0)); // first: it serves when the next one is there
            (void)cluster.startNode(lost % 3 + 1, std::chrono::seconds(0));
            QVERIFY2(cluster.startNode((lost + 1) % 3 + 1), cluster.logs().c_str());
            QCOMPARE(QString::fromStdString(consume(cluster, "precious")), QString::fromStdString(numbered(0, 1000)));
        }
    }

    /// Node 3 is away while 1 and 2 commit a topic; then the disk of 2 is replaced, and 2 and 3 are all there is.
    /// Together they know of no topic, and may not agree on that.
    void aReplacedDiskDoesNotVoteForLess() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        cluster.killNode(3);
        QVERIFY_RUN(produce(cluster, "precious", numbered(0, 100)));
        cluster.killNode(1);
        cluster.killNode(2);
        QVERIFY(QDir(QString::fromStdString(cluster.directory(2))).removeRecursively());
        QVERIFY(!cluster.startNodeWith(2, "--formatted"));
        QCOMPARE(cluster.waitForEnd(2), 1);
        QVERIFY2(cluster.log(2).find("replace-disk") != std::string::npos, cluster.log(2).c_str());
        QVERIFY(!cluster.startNodeWith(2, "--replace-disk", std::chrono::milliseconds(1)));
        QVERIFY(!cluster.startNode(3, std::chrono::seconds(3))); // no majority that knows
        QVERIFY(cluster.startNode(1));
        QCOMPARE(QString::fromStdString(consume(cluster, "precious")), QString::fromStdString(numbered(0, 100)));
        QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(QString::fromStdString(cluster.directory(2) + "/samsa.emptied")),
                                 20000);
        cluster.killNode(1); // it votes again
        QVERIFY_RUN(produce(cluster, "precious", numbered(100, 200)));
    }

    /// One batch of a voter's metadata log says that it is of the quorum's latest epoch, and no checksum covers that.
    /// What follows it looks older, and so does all that the leader would send: the voter has to doubt that batch, too,
    /// or it stays where it is, and believes that it has everything.
    void aWrongEpochInTheQuorumsLogIsFetchedAgain() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        for (const int node : {1, 2, 3, 2}) { // whoever leads the quorum, another one does then
            cluster.killNode(node);
            QVERIFY_RUN(produce(cluster, "orders-" + std::to_string(node), numbered(0, 1)));
            QVERIFY2(cluster.startNode(node), cluster.logs().c_str());
        }
        cluster.killNode(2);
        QFile file(QString::fromStdString(cluster.directory(2) + "/__cluster_metadata-0/00000000000000000000.log"));
        QVERIFY(file.open(QIODevice::ReadWrite));
        const auto log = file.readAll();
        const auto number = [&log](qsizetype at) { return qFromBigEndian<qint32>(log.constData() + at); };
        constexpr qsizetype kLength = 8, kEpoch = 12; // and a batch's length counts from behind itself
        QList<qsizetype> batches;
        for (qsizetype at = 0; at < log.size(); at += kEpoch + number(at + kLength))
            batches.append(at);
        QVERIFY(batches.size() > 3 && number(batches.last() + kEpoch) > number(batches.at(2) + kEpoch));
        QVERIFY(file.seek(batches.at(1) + kEpoch));
        QCOMPARE(file.write(log.mid(batches.last() + kEpoch, 4)), qint64{4});
        file.close();
        QVERIFY2(cluster.startNode(2), cluster.log(2).c_str());
        // If node 1 were the only in-sync replica, killing it would rightly take the partition offline.
        const auto areAllInSync = [&cluster] {
            const auto listed = ProcessCluster::run({"kcat", "-L", "-b", cluster.bootstrap(), "-t", "orders-3"});
            return QString::fromStdString(listed.out).section(QStringLiteral("isrs: "), 1).count(u',') >= 2;
        };
        QVERIFY(
            QTest::qWaitFor([&areAllInSync, seen = false]() mutable { return seen = seen || areAllInSync(); }, 60000));
        cluster.killNode(1); // node 2 is needed, and knows of everything
        QVERIFY_RUN(produce(cluster, "orders-3", numbered(1, 2)));
    }

    void stopsCleanly() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 10)));
        for (int node = 1; node <= 3; ++node)
            cluster.signalNode(node, SIGTERM);
        for (int node = 1; node <= 3; ++node)
            QVERIFY2(cluster.waitForEnd(node) == 0, cluster.log(node).c_str());
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QCOMPARE(QString::fromStdString(consume(cluster, "orders")), QString::fromStdString(numbered(0, 10)));
    }

    void groupsShareAndRemember() {
        ProcessCluster cluster;
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 100)));
        const auto read = ProcessCluster::run({"kcat", "-b", cluster.bootstrap(), "-G", "readers", "-c", "100", "-K:", "-q", "-X", "auto.offset.reset=earliest", "orders"});
        QVERIFY_RUN(read);
        QCOMPARE(QString::fromStdString(read.out), QString::fromStdString(numbered(0, 100)));
        QVERIFY_RUN(produce(cluster, "orders", numbered(100, 110)));
        const auto rest = ProcessCluster::run({"kcat", "-b", cluster.bootstrap(), "-G", "readers", "-c", "10", "-K:", "-q", "-X", "auto.offset.reset=earliest", "orders"});
        QVERIFY_RUN(rest);
        QCOMPARE(QString::fromStdString(rest.out), QString::fromStdString(numbered(100, 110)));
    }

    void brokersWithoutAControllerServe() {
        ProcessCluster cluster(4, 1); // 2, 3 and 4 only follow the quorum
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 100)));
        cluster.killNode(3);
        cluster.killNode(4);
        QVERIFY2(cluster.startNode(3), cluster.logs().c_str());
        QVERIFY2(cluster.startNode(4), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(100, 200)));
        QCOMPARE(QString::fromStdString(consume(cluster, "orders")), QString::fromStdString(numbered(0, 200)));
        cluster.signalNode(2, SIGTERM);
        QVERIFY2(cluster.waitForEnd(2) == 0, cluster.log(2).c_str());
    }

    /// The metadata that a new broker, or a voter that was away, did not see are gone from the log: they come as a snapshot (KIP-630).
    void whoIsFarBehindLoadsASnapshot() {
        ProcessCluster cluster(4, 3, "metadata.log.max.record.bytes.between.snapshots=2000\nmetadata.max.retention.bytes=1\n");
        for (const int node : {1, 2}) // neither gets ready alone
            static_cast<void>(cluster.startNode(node, std::chrono::milliseconds(0)));
        QVERIFY2(cluster.startNode(3), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "first", numbered(0, 100)));
        cluster.killNode(3);
        const auto cut = [&](int node) {
            return !QFile::exists(QString::fromStdString(cluster.directory(node)) + "/__cluster_metadata-0/00000000000000000000.log");
        };
        for (int i = 0; i < 60 && !(cut(1) && cut(2)); ++i)
            QVERIFY_RUN(produce(cluster, "topic-" + std::to_string(i), numbered(0, 1)));
        QVERIFY(cut(1) && cut(2));
        for (const int node : {4, 3}) {
            QVERIFY2(cluster.startNode(node), cluster.logs().c_str());
            QVERIFY2(cluster.log(node).find("Loaded the snapshot") != std::string::npos, cluster.log(node).c_str());
            const auto seen = ProcessCluster::run({"kcat", "-L", "-b", "127.0.0.1:" + std::to_string(cluster.port(node))});
            QVERIFY2(seen.out.find("\"first\"") != std::string::npos && seen.out.find("\"topic-0\"") != std::string::npos, seen.out.c_str());
        }
        // All of them start again from what they have.
        for (int node = 1; node <= 4; ++node)
            cluster.killNode(node);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "first", numbered(100, 200)));
        QCOMPARE(QString::fromStdString(consume(cluster, "first")), QString::fromStdString(numbered(0, 200)));
    }

    void oneNodeAloneServes() {
        ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY_RUN(produce(cluster, "orders", numbered(0, 10)));
        QCOMPARE(QString::fromStdString(consume(cluster, "orders")), QString::fromStdString(numbered(0, 10)));
    }

    /// As with Apache Kafka a name that no setting has does not keep a node from starting; a value that cannot be used
    /// does.
    void badSettingsAreNamed() {
        ProcessCluster wrong(1, 1, "num.partitions=many\n");
        QVERIFY(!wrong.start());
        QCOMPARE(wrong.waitForEnd(1), 1);
        QVERIFY2(wrong.log(1).find("num.partitions must be a whole number") != std::string::npos, wrong.log(1).c_str());
        ProcessCluster cluster(1, 1, "num.partition=3\n");
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY2(cluster.log(1).find("There is no setting num.partition. Did you mean num.partitions?") != std::string::npos, cluster.log(1).c_str());
    }
};

SAMSA_TEST(ProcessClusterTest)
#include "process_cluster_test.moc"
