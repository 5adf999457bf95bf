#include "embedded-broker/replication/fetch_session.h"
#include "embedded-broker/replication/fetch_session_cache.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <map>

using namespace broker;
using namespace broker::replication;

class FetchSessionTest : public QObject {
    Q_OBJECT
    static FetchSession::Key key(std::int32_t index) { return {reservedUuid(9), index}; }
private slots:
    /// A session is told what happens at its partitions: one that nobody asks in any more must not stay.
    void sessionsOfThoseWhoAreGoneEnd() {
        FetchSessionCache cache;
        const auto random = makeSeededRandom(1);
        const auto at = [](int second) { return Instant{seconds(second)}; };
        const auto consumer = cache.create(*random, true, false, 3, at(0))->id;
        const auto follower = cache.create(*random, true, true, 3, at(0))->id;
        cache.create(*random, true, true, 3, at(9));
        QCOMPARE(cache.size(), std::size_t{3});
        cache.create(*random, true, true, 3, at(12));
        QVERIFY(!cache.find(follower, at(12)));
        QVERIFY(cache.find(consumer, at(12)));
        cache.create(*random, true, false, 3, at(133));
        QCOMPARE(cache.size(), std::size_t{1});
    }

    void saysAllThenOnlyNews() {
        FetchSession session;
        session.want(key(0), {.offset = 5, .maxBytes = 10});
        session.want(key(1), {.offset = 6, .maxBytes = 10});
        protocol::FetchRequest full;
        session.write(full);
        QCOMPARE(full.sessionEpoch, 0);
        QCOMPARE(full.topics.size(), std::size_t{1});
        QCOMPARE(full.topics[0].partitions.size(), std::size_t{2});
        session.answered(77);

        QVERIFY(!session.hasUpdates());
        session.want(key(1), {.offset = 6, .maxBytes = 10}); // the same: no news
        QVERIFY(!session.hasUpdates());
        session.want(key(1), {.offset = 9, .maxBytes = 10});
        session.forget(key(0));
        protocol::FetchRequest next;
        session.write(next);
        QCOMPARE(next.sessionId, 77);
        QCOMPARE(next.sessionEpoch, 1);
        QCOMPARE(next.topics[0].partitions.size(), std::size_t{1});
        QCOMPARE(next.topics[0].partitions[0].fetchOffset, Offset{9});
        QCOMPARE(next.forgottenTopicsData[0].partitions, std::vector<std::int32_t>{0});

        protocol::FetchRequest idle;
        session.write(idle);
        QCOMPARE(idle.sessionEpoch, 2);
        QVERIFY(idle.topics.empty() && idle.forgottenTopicsData.empty());
    }

    void manyPartitionsJoinInPortions() {
        FetchSession session;
        for (int i = 0; i < 25; ++i)
            session.want(key(i), {.offset = 0});
        std::vector<std::size_t> sizes;
        while (session.hasUpdates() && sizes.size() < 10) {
            protocol::FetchRequest request;
            session.write(request, 10);
            session.answered(77);
            sizes.push_back(request.topics.at(0).partitions.size());
            if (sizes.size() == 1)
                session.want(key(0), {.offset = 1}); // an acknowledgement is never postponed
        }
        QCOMPARE(sizes, (std::vector<std::size_t>{10, 11, 5}));
    }

    void theLeaderEndsUpWithWhatIsWanted() {
        const auto random = makeSeededRandom(7);
        FetchSession session;
        std::map<PartitionIndex, Offset> wanted;
        std::map<PartitionIndex, Offset> atLeader;
        for (int step = 0; step < 20'000; ++step) {
            const auto index = static_cast<PartitionIndex>(random->below(4));
            const auto choice = random->below(20);
            if (choice < 9) {
                session.want(key(index), {.offset = wanted[index] = random->between(0, 2)});
            } else if (choice < 15) {
                session.forget(key(index));
                wanted.erase(index);
            } else if (choice == 15) {
                session.reset();
            } else {
                const bool hadUpdates = session.hasUpdates();
                protocol::FetchRequest request;
                session.write(request);
                session.answered(77);
                if (request.sessionEpoch == 0)
                    atLeader.clear();
                else
                    QCOMPARE(hadUpdates, !request.topics.empty() || !request.forgottenTopicsData.empty());
                for (const auto& topic : request.topics)
                    for (const auto& partition : topic.partitions)
                        atLeader[partition.partition] = partition.fetchOffset;
                for (const auto& topic : request.forgottenTopicsData)
                    for (const PartitionIndex partition : topic.partitions)
                        QCOMPARE(atLeader.erase(partition), std::size_t{1});
                QVERIFY(atLeader == wanted && !session.hasUpdates());
            }
            QCOMPARE(session.wantsAny(), !wanted.empty());
        }
    }

    /// A leader that is not told keeps the partition in its session, and answers every fetch at once with its error.
    void whatIsForgottenWhileTheSessionOpensIsSaid() {
        FetchSession session;
        session.want(key(0), {.offset = 5});
        session.want(key(1), {.offset = 6});
        protocol::FetchRequest full;
        session.write(full);
        session.forget(key(0));
        session.answered(77);
        QVERIFY(session.hasUpdates());
        protocol::FetchRequest next;
        session.write(next);
        QCOMPARE(next.sessionEpoch, 1);
        QCOMPARE(next.forgottenTopicsData.size(), std::size_t{1});
        QCOMPARE(next.forgottenTopicsData[0].partitions, std::vector<std::int32_t>{0});
        QVERIFY(!session.hasUpdates());
    }

    void withoutASessionEachRequestIsFull() {
        FetchSession session;
        session.want(key(0), {.offset = 1});
        for (int i = 0; i < 2; ++i) {
            protocol::FetchRequest request;
            session.write(request);
            QCOMPARE(request.sessionEpoch, 0);
            QCOMPARE(request.topics.size(), std::size_t{1});
            session.answered(0);
        }
    }

    void aLostSessionStartsOver() {
        FetchSession session;
        session.want(key(0), {.offset = 1});
        protocol::FetchRequest request;
        session.write(request);
        session.answered(3);
        session.reset();
        protocol::FetchRequest again;
        session.write(again);
        QCOMPARE(again.sessionId, 0);
        QCOMPARE(again.sessionEpoch, 0);
        QCOMPARE(again.topics.size(), std::size_t{1});
    }
};

SAMSA_TEST(FetchSessionTest)
#include "fetch_session_test.moc"
