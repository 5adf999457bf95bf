// Replays in the database: begun, checkpointed, found again by what was asked for.
#include "models/replay/replay_history.h"
#include "models/replay/resume.h"
#include "tests/support/test_registry.h"

#include <QLockFile>
#include <QTemporaryDir>
#include <QTest>

using namespace models::replay;

class ReplayStoreTest : public QObject {
    Q_OBJECT
private slots:
    void aReplayOfAnEarlierVersionHasNoRecordedRate() {
        const QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("samsa.db"));
        auto earlier = models::store::migrations();
        earlier.removeIf([](const auto& migration) { return migration.version > 9; });
        const auto insert = [](models::store::Connection& connection) -> models::Result<bool> {
            TRY(connection.execute(
                "INSERT INTO replay VALUES('r-1','asked',1,2,'running','a:1','from','b:1','to',0,1,7,700,0,'')", {}));
            return true;
        };
        QVERIFY(models::store::Database::open(path, earlier).value()->run<bool>(insert).result());

        ReplayStore store(models::store::Database::open(path).value());
        const auto found = store.find(QStringLiteral("r-1")).value().value();
        QCOMPARE(found.tally.sent, 7);
        QCOMPARE(found.messagesPerSecond, -1);
        QCOMPARE(orderToResume(found).messagesPerSecond, 0);
        QVERIFY(store.setRate(found.id, 500));
        QCOMPARE(orderToResume(store.find(found.id).value().value()).messagesPerSecond, 500);
    }

    void goesOnWhereItWas() {
        QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("samsa.db"));
        Order order;
        order.id = QStringLiteral("r-1");
        order.source.bootstrapServers = QStringLiteral("a:1");
        order.source.set(QStringLiteral("sasl.password"), QStringLiteral("planted-secret"));
        order.target = order.source;
        order.sourceTopic = QStringLiteral("from");
        order.targetTopic = QStringLiteral("to");
        order.placement = Placement::Keep;
        order.ranges = {{0, 0, 10}, {0, 20, 30}, {1, 5, 6}};
        {
            ReplayStore store(models::store::Database::open(path).value());
            QVERIFY(!store.unfinished(QStringLiteral("asked")).value());
            QVERIFY(store.begin(order, QStringLiteral("asked"), true));
            QVERIFY(store.checkpoint(order.id, {{0, 7}, {1, 5}, {2, 9}}, {7, 700, 0}));
            // It replaces all positions, because a rewind of the target can take one away.
            QVERIFY(store.checkpoint(order.id, {{0, 25}, {1, 5}}, {12, 1200, 3}));
        }
        ReplayStore store(models::store::Database::open(path).value());
        const auto found = store.unfinished(QStringLiteral("asked")).value();
        QVERIFY(found.has_value());
        QVERIFY(found->state == ReplayState::Running); // nobody closed it: it crashed
        QCOMPARE(found->ranges, order.ranges);
        QCOMPARE(found->positions, (QMap<int, qint64>{{0, 25}, {1, 5}}));
        QCOMPARE(found->tally, (Tally{12, 1200, 3}));
        QVERIFY(found->keepPartition && found->transactional);
        QVERIFY(store.setState(order.id, ReplayState::Done));
        QVERIFY(!store.unfinished(QStringLiteral("asked")).value());
        QCOMPARE(store.newest(5).value().size(), 1);
        for (const auto& name : {"samsa.db", "samsa.db-wal"}) {
            QFile file(directory.filePath(QLatin1String(name)));
            if (file.open(QIODevice::ReadOnly))
                QVERIFY(!file.readAll().contains("planted-secret"));
        }
    }

    void whatWasInterruptedIsFoundAndForgotten() {
        QTemporaryDir directory;
        ReplayStore store(models::store::Database::open(directory.filePath(QStringLiteral("samsa.db"))).value());
        Order order;
        order.source.bootstrapServers = order.target.bootstrapServers = QStringLiteral("a:1");
        order.sourceTopic = QStringLiteral("from");
        order.targetTopic = QStringLiteral("to");
        order.ranges = {{0, 0, 100}};
        const auto begin = [&](const char* id, qint64 sent, std::optional<ReplayState> state) {
            order.id = QString::fromLatin1(id);
            QVERIFY(store.begin(order, order.id, true));
            QVERIFY(store.checkpoint(order.id, {{0, sent}}, {sent, sent, 0}));
            if (state)
                QVERIFY(store.setState(order.id, *state));
        };
        begin("crashed", 10, {});
        begin("done", 100, ReplayState::Done);
        begin("never-began", 0, ReplayState::Failed); // there is nothing to go on with
        begin("at-work", 20, {});
        QLockFile held(store.lockPath(QStringLiteral("at-work")));
        QVERIFY(held.tryLock(0));
        const auto ids = [&store] {
            QStringList all;
            const auto found = interrupted(store).value();
            for (const auto& replay : found)
                all.append(replay.id);
            return all;
        };
        QCOMPARE(ids(), QStringList{QStringLiteral("crashed")});
        QCOMPARE(interrupted(store).value()[0].ranges.size(), 1);
        held.unlock();
        QCOMPARE(ids().size(), 2);
        QVERIFY(forget(store, QStringLiteral("crashed")));
        QCOMPARE(ids(), QStringList{QStringLiteral("at-work")});
        order.id = QStringLiteral("again");
        QCOMPARE(sentBefore(store, order).value()->id, QStringLiteral("at-work"));
    }

    void theSameMessagesAreKnownASecondTime() {
        QTemporaryDir directory;
        ReplayStore store(models::store::Database::open(directory.filePath(QStringLiteral("samsa.db"))).value());
        Order order;
        order.source.bootstrapServers = order.target.bootstrapServers = QStringLiteral("a:1");
        order.sourceTopic = QStringLiteral("from");
        order.targetTopic = QStringLiteral("to");
        order.id = QStringLiteral("first");
        order.ranges = {{0, 0, 100}, {1, 0, 50}};
        QVERIFY(store.begin(order, QStringLiteral("asked"), true));
        QVERIFY(store.checkpoint(order.id, {{0, 60}}, {60, 600, 0}));
        Order again = order;
        again.id = QStringLiteral("second");
        again.ranges = {{0, 40, 120}, {1, 0, 10}};
        QCOMPARE(sentBefore(store, again).value()->offsets, 20); // stopped at 60, and nothing of partition 1
        QVERIFY(store.setState(order.id, ReplayState::Done));
        const auto before = sentBefore(store, again).value();
        QCOMPARE(before->offsets, 70);
        QCOMPARE(before->id, order.id);
        again.targetTopic = QStringLiteral("elsewhere");
        QVERIFY(!sentBefore(store, again).value());
        again.request = QStringLiteral("asked"); // the same clusters and topics by other names
        QVERIFY(sentBefore(store, again).value().has_value());
        QVERIFY(!sentBefore(store, order).value()); // not itself
    }
};

SAMSA_TEST(ReplayStoreTest)
#include "store_test.moc"
