// Which commits a reader finds in __consumer_offsets, and what it refuses to conclude.
#include "tests/models/past/group_reading.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class GroupCommitsTest : public QObject, tests::GroupReading {
    Q_OBJECT
    using Model = tests::OffsetsTopicModel;
    static constexpr int kBeyondLookBack = 5 << 20;

private slots:
    void init() { static_cast<GroupReading&>(*this) = {}; }

    void everyVersionIsReadAndRepeatsAreDropped() {
        for (int version = 0; version <= 4; ++version) {
            topic->codec = version == 2 ? broker::protocol::Codec::Gzip : broker::protocol::Codec::None;
            topic->write(110 + version, {Model::commit(0, version, version), Model::commit(0, 99, 4, "billing-eu")});
        }
        auto legacy = Model::commit(0, 5, 0);
        legacy.key = broker::Slice::copy(std::string(2, '\0').append(legacy.key.text().substr(2)));
        topic->write(120, {legacy});
        topic->write(130, {Model::commit(0, 5)});
        topic->write(140, {Model::tombstone(Model::commit(0, 0))});
        topic->setPresent({});
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"100-200"_s); // Nothing was ever written before.
        QCOMPARE(commits(), u"start=-1 110=0 111=1 112=2 113=3 114=4 120=5 140=-1"_s);
        QCOMPARE(log.whyUnknown, QString());
    }

    void oneWalkServesAllGroupsOfAPartition() {
        QList<past::GroupLog> logs;
        QHash<QString, wire::PresentGroup> present;
        for (int number = 0; number < 20; ++number) {
            const QString group = u"group-%1"_s.arg(number);
            topic->write(110 + number, {Model::commit(0, number, 4, group.toStdString())});
            logs.append({.group = group});
            present.insert(group, {});
        }
        topic->writeNeighbour(150, 3 << 20);
        topic->groupError = Error{ErrorCode::Invalid, {}, {}}; // No coordinator may be asked.
        QList<past::GroupLog> first = logs.first(1);
        past::Budget ofFirst = budget;
        QVERIFY(reader->readAll(first, present, 100, 200, ofFirst));
        const int fetchesOfFirst = std::exchange(topic->fetchCount, 0);

        QVERIFY(reader->readAll(logs, present, 100, 200, budget));
        QCOMPARE(topic->fetchCount, fetchesOfFirst);
        QVERIFY(budget.spent == ofFirst.spent);
        for (int number = 0; number < logs.size(); ++number) {
            log = logs[number];
            QCOMPARE(commits(), u"start=-1 %1=%2"_s.arg(110 + number).arg(number));
        }
    }

    void aTransactionCountsAtItsCommitMarker() {
        topic->write(110, {Model::commit(0, 1)}, 7);
        topic->write(115, {Model::commit(1, 50)}, 8);
        topic->endTransaction(120, 7, true);
        topic->endTransaction(125, 8, false);
        topic->write(130, {Model::commit(0, 2)}, 8);
        topic->write(135, {Model::commit(0, 3)}); // It was written later, so Kafka keeps it.
        topic->endTransaction(140, 8, true);
        topic->write(150, {Model::commit(0, 4)}, 7);
        topic->setPresent({{0, 3}});
        QVERIFY(read(100, 200));
        QCOMPARE(commits(), u"start=-1 120=1 135=3"_s);
        QCOMPARE(commits(1), QString());

        topic->endTransaction(210, 7, true);
        reopen();
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 120=1 135=3 210=4"_s);
    }

    void aTransactionMayBeginLongBeforeTheSpan() {
        topic->write(10, {Model::commit(0, 2)}, 7);
        topic->write(11, {Model::commit(1, 9)});
        topic->writeNeighbour(20, 1 << 20);
        topic->endTransaction(120, 7, true);
        topic->setPresent({{0, 2}, {1, 9}});
        QVERIFY(read(100, 200));
        QCOMPARE(commits(), u"start=-1 120=2"_s);
    }

    void historyBeginsAfterTheLastGap() {
        topic->write(110, {Model::commit(0, 1), Model::commit(1, 7)});
        topic->write(120, {Model::commit(0, 2)});
        topic->write(130, {Model::commit(0, 3)});
        topic->compact();
        topic->write(140, {Model::commit(0, 4), Model::commit(1, 8)});
        topic->setPresent({{0, 4}, {1, 8}});
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"129-200"_s);
        QCOMPARE(log.whyUnknown, u"Kafka no longer has those commits"_s);
        QCOMPARE(commits(0), u"130=3 140=4"_s);
        QCOMPARE(commits(1), u"start=7 140=8"_s); // The compacted part has its last commit.
    }

    void aGapJustBeforeTheFirstRecordIsNoticed() {
        topic->write(10, {Model::commit(1, 7)});
        topic->write(120, {Model::commit(0, 1)});
        topic->write(150, {Model::commit(0, 2)});
        topic->compact();
        topic->setPresent({{0, 2}, {1, 7}});
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"149-200"_s);
    }

    void aLogStartAboveZeroIsAGap() {
        topic->write(120, {Model::commit(0, 1)});
        topic->write(150, {Model::commit(0, 2)});
        topic->logStart = 1;
        topic->setPresent({{0, 2}});
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"149-200"_s);
        QCOMPARE(commits(), u"150=2"_s);
        QCOMPARE(log.whyUnknown, u"Kafka no longer has those commits"_s);
    }

    void whatWasReadOutlivesCompaction() {
        topic->write(110, {Model::commit(0, 1)});
        topic->write(120, {Model::commit(0, 2)});
        topic->setPresent({{0, 2}});
        QVERIFY(read(100, 200));
        topic->write(210, {Model::commit(0, 3)});
        topic->write(250, {Model::commit(0, 4)});
        topic->compact();
        topic->setPresent({{0, 4}});
        reopen();
        QVERIFY(read(100, 300));
        QCOMPARE(spans(), u"100-200 249-300"_s);
        QCOMPARE(log.spans.first().commits.first().size(), 3);
    }

    void aRecordThatCannotBeDecodedEndsTheHistory() {
        topic->write(110, {Model::commit(0, 1)});
        topic->write(120, {{Model::commit(0, 2).key, broker::Slice::copy("\x7f\x7f of a later Kafka")}});
        topic->write(130, {{Model::commit(0, 2, 4, "other").key, broker::Slice::copy("?")}, Model::commit(0, 3)});
        topic->setPresent({{0, 3}});
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"129-200"_s);
        QCOMPARE(commits(), u"130=3"_s);
        QVERIFY(log.whyUnknown.contains(u"cannot decode"));
    }

    void theCoordinatorKnowsWhatNoRecordChanges() {
        topic->write(10, {Model::commit(0, 5), Model::commit(1, 6)});
        topic->writeNeighbour(20, kBeyondLookBack);
        topic->setPresent({{0, 5}, {1, 6}}, {{u"a"_s, {0, 1, 2}}});
        QVERIFY(read(100, 200));
        QCOMPARE(commits(0), u"start=5"_s);
        QCOMPARE(commits(2), u"start=-1"_s);
        QCOMPARE(members(), u"start:a[012]"_s);
        QVERIFY(budget.spent.bytes < 100'000);
    }

    void aCommitAfterTheSpanHidesTheOffsetBefore() {
        topic->write(10, {Model::commit(0, 5), Model::commit(1, 6)});
        topic->writeNeighbour(20, kBeyondLookBack);
        topic->write(250, {Model::commit(0, 8)});
        topic->setPresent({{0, 8}, {1, 6}});
        QVERIFY(read(100, 200));
        QCOMPARE(commits(0), QString());
        QCOMPARE(commits(1), u"start=6"_s);
        QVERIFY(!log.spans.first().hasAllPartitions);
        QVERIFY(budget.spent.bytes < kBeyondLookBack);
    }

    void aCommitWhileTheCoordinatorIsAskedIsNotLost() {
        topic->write(10, {Model::commit(0, 5)});
        topic->writeNeighbour(20, 1 << 20);
        topic->setPresent({{0, 5}});
        topic->afterDescribing = [this] { topic->write(190, {Model::commit(0, 6)}); };
        QVERIFY(read(100, 200));
        QCOMPARE(commits(), u"start=5 190=6"_s);
    }

    void stagesGiveTheSameAsOneReadAndFetchNothingTwice() {
        for (int step = 1; step <= 40; ++step) {
            topic->write(step * 10, {Model::commit(0, step), Model::commit(1, step / 15)});
            topic->writeNeighbour(step * 10, 100'000);
        }
        topic->setPresent({{0, 40}, {1, 2}});
        QVERIFY(read(5, 400));
        const auto [whole, otherWhole] = std::pair(commits(0), commits(1));
        const qint64 bytes = std::exchange(budget.spent.bytes, 0);
        log.spans.clear();
        reopen();
        QVERIFY(read(375, 400) && read(255, 400) && read(5, 400));
        QCOMPARE(spans(), u"5-400"_s);
        QCOMPARE(commits(0), whole);
        QCOMPARE(commits(1), otherWhole);
        QVERIFY(budget.spent.bytes < bytes * 11 / 10);
        const int fetches = topic->fetchCount;
        QVERIFY(read(5, 400));
        QCOMPARE(topic->fetchCount, fetches);

        log.spans.clear();
        reopen();
        QVERIFY(read(5, 105) && read(305, 400));
        QCOMPARE(spans(), u"5-105 305-400"_s);
        QVERIFY(read(5, 400));
        QCOMPARE(commits(0), whole);
        QCOMPARE(commits(1), otherWhole);
    }

    void theBudgetOrAFailureLeavesTheNewestPart() {
        for (int step = 1; step <= 40; ++step) {
            topic->write(step * 10, {Model::commit(0, step)});
            topic->writeNeighbour(step * 10, 100'000);
        }
        topic->setPresent({{0, 40}});
        budget.limit.bytes = 1'000'000;
        QVERIFY(read(5, 405));
        QVERIFY(budget.hasRunOut && log.whyUnknown.contains(u"limit"));
        QVERIFY(budget.spent.bytes <= budget.limit.bytes);
        const qint64 reachedMs = log.spans.value(0).fromMs;
        QVERIFY(reachedMs > 300 && commits().endsWith(u"390=39 400=40"));

        budget = past::Budget::ofGroup();
        reopen();
        topic->fetchError = Error{ErrorCode::Unreachable, {}, {}};
        topic->fetchesBeforeError = topic->fetchCount + 1;
        QVERIFY(read(5, 405) && log.mayKnowMoreLater);
        QVERIFY(log.spans.size() == 1 && log.spans.first().fromMs < reachedMs);
        topic->fetchError.reset();
        topic->clockMs += 15'000;
        QVERIFY(read(5, 405) && !log.mayKnowMoreLater);
        QCOMPARE(spans(), u"5-405"_s);
        QCOMPARE(log.spans.first().commits.first().size(), 41);
    }

    void theFutureIsNotCovered() {
        topic->setPresent({});
        topic->clockMs = 150;
        QVERIFY(read(100, 200));
        QCOMPARE(spans(), u"100-150"_s);
    }

    void aClockThatIsAheadLeavesNoStall() {
        // The next look meets the span, lies after it, or lies within it.
        for (const auto& [fromMs, toMs] : {std::pair(100, 400), std::pair(350, 400), std::pair(100, 300)}) {
            init();
            topic->write(110, {Model::commit(0, 1)});
            topic->setPresent({{0, 1}});
            QVERIFY(read(100, 300)); // The cluster's clock shows 115.
            topic->write(120, {Model::commit(0, 2)});
            topic->write(250, {Model::commit(0, 3)});
            topic->setPresent({{0, 3}});
            reopen();
            QVERIFY(read(fromMs, toMs));
            QVERIFY(fromMs == 100 || spans() == u"100-119 350-400");
            QVERIFY(read(100, toMs));
            QCOMPARE(commits(), u"start=-1 110=1 120=2 250=3"_s);
        }
    }

    void aSpanInTheClustersFutureIsReadAgain() {
        topic->write(110, {Model::commit(0, 1)});
        topic->setPresent({{0, 1}});
        QVERIFY(read(200, 300));
        topic->write(120, {Model::commit(0, 2)});
        topic->write(250, {Model::commit(0, 3)});
        topic->setPresent({{0, 3}});
        QVERIFY(read(200, 400));
        QCOMPARE(commits(), u"start=2 250=3"_s);
    }

    void aClockThatIsBehindLosesNoCommit() {
        topic->write(110, {Model::commit(0, 1)});
        topic->write(250, {Model::commit(0, 2)});
        topic->setPresent({{0, 2}});
        topic->clockMs = 200;
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 110=1"_s);
        topic->clockMs = 300;
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 110=1 250=2"_s);
    }

    void aCoordinatorWithASlowerClockKeepsTheOrder() {
        topic->write(110, {Model::commit(0, 1)});
        topic->writeNeighbour(180, 1);
        topic->setPresent({{0, 1}});
        QVERIFY(read(100, 200));
        topic->write(105, {Model::commit(0, 2)});
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 110=1 201=2"_s);
    }

    void aSilentCoordinatorLeavesWhatWasRead() {
        topic->write(110, {Model::commit(0, 1)});
        topic->setPresent({{0, 1}});
        QVERIFY(read(100, 200));
        for (const auto code : {ErrorCode::Unreachable, ErrorCode::TimedOut, ErrorCode::Busy}) {
            topic->groupError = Error{code, {}, {}};
            reopen();
            const auto partitions = reader->partitionsOf(log.group, budget);
            QVERIFY(partitions && partitions->isEmpty());
            QVERIFY(read(100, 300) && log.mayKnowMoreLater && log.whyUnknown.contains(u"does not answer"));
            QCOMPARE(spans(), u"100-200"_s);
        }
        topic->layoutError = Error{ErrorCode::Unreachable, {}, {}};
        QVERIFY(!reader->partitionsOf(log.group, budget) && !read(100, 300));
        topic->layoutError = topic->groupError = std::nullopt;
        QVERIFY(reader->partitionsOf(log.group, budget) && read(100, 300) && !log.mayKnowMoreLater);
        QCOMPARE(spans(), u"100-300"_s);
    }

    void aSmallQuotaOnlySlowsTheReading() {
        for (int step = 1; step <= 20; ++step) {
            topic->write(step * 10, {Model::commit(0, step)});
            topic->writeNeighbour(step * 10, 50'000);
        }
        topic->setPresent({{0, 20}});
        topic->isThrottled = [this](qint64 bytesMax) { return bytesMax > 40'000 || topic->fetchCount % 2 == 0; };
        QVERIFY(read(5, 205));
        QCOMPARE(spans(), u"5-205"_s);
        QCOMPARE(log.spans.first().commits.first().size(), 21);
    }

    void aDeletedGroupIsFoundFurtherBack() {
        topic->write(110, {Model::commit(0, 1)});
        topic->write(120, {Model::tombstone(Model::commit(0, 1))});
        topic->writeNeighbour(130, 1 << 20);
        topic->present.description.state = u"Dead"_s;
        topic->present.description.coordinator.id = 1;
        QVERIFY(reader->read(log, 200, 300, budget).error().code == ErrorCode::NotFound);
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 110=1 120=-1"_s);
    }

    void spansOfARewoundOrRecreatedTopicAreDropped() {
        topic->write(110, {Model::commit(0, 1)});
        topic->write(150, {Model::commit(0, 2)});
        topic->setPresent({{0, 2}});
        QVERIFY(read(100, 200));
        topic->rewindTo(120);
        topic->write(210, {Model::commit(0, 7)});
        topic->write(220, {Model::commit(0, 8)});
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 110=1 210=7 220=8"_s);

        topic->rewindTo(215);
        reopen();
        QVERIFY(read(100, 300)); // The stored span covers all of that.
        QCOMPARE(commits(), u"start=-1 110=1 210=7"_s);

        topic->rewindTo(0);
        topic->write(160, {Model::commit(0, 3)});
        topic->shown.topicId = u"second"_s;
        QVERIFY(read(100, 300));
        QCOMPARE(commits(), u"start=-1 160=3"_s);
    }

    void anotherPartitionProvesNothing() {
        topic->setPresent({{0, 5}});
        const auto isRefused = [this] {
            reopen();
            return read(100, 200) && log.spans.isEmpty() && log.whyUnknown.contains(u"the way Apache Kafka does");
        };
        QVERIFY(isRefused()); // The group has an offset, but the whole partition has no record of it.
        topic->writeNeighbour(20, 100'000);
        topic->present.description.coordinator.id = 2;
        QVERIFY(isRefused());
        topic->present.description.coordinator.id = 1;
        topic->shown.leaders = QList<int>(50, 1); // Now the neighbour belongs elsewhere.
        QVERIFY(isRefused());
        topic->shown = {u"redpanda.5d0e"_s, {}, {1}};
        QVERIFY(isRefused());
    }

    void aRefusalIsProvokedOnlyOnce() {
        topic->write(110, {Model::commit(0, 1)});
        topic->setPresent({{0, 1}}, {{u"a"_s, {0, 3}}});
        topic->fetchError = Error{ErrorCode::NotAuthorized, {}, {}};
        QVERIFY(read(150, 200) && read(100, 200));
        log.group = u"another"_s;
        QVERIFY(read(100, 200));
        QCOMPARE(topic->fetchCount, 1);
        QCOMPARE(log.whyUnknown, u"this login is not allowed to read __consumer_offsets"_s);
        QVERIFY(log.spans.isEmpty());
        QCOMPARE(reader->partitionsOf(log.group, budget).value(), Model::described({}, {0, 3}).assignment);
    }

    void aHiddenTopicIsAReasonAndAMissingGroupAnError() {
        topic->setPresent({{0, 1}});
        topic->layoutError = Error{ErrorCode::NotFound, {}, {}};
        QVERIFY(read(100, 200));
        QVERIFY(log.whyUnknown.contains(u"does not show"));

        topic->layoutError.reset();
        topic->setPresent({});
        topic->present.description.state = u"Dead"_s;
        topic->write(110, {Model::commit(0, 1)});
        topic->write(120, {Model::tombstone(Model::commit(0, 1))});
        reopen();
        QVERIFY(read(100, 200)); // It has left a trace.
        past::GroupLog missing{.group = u"missing"_s};
        QVERIFY(reader->read(missing, 100, 200, budget).error().code == ErrorCode::NotFound);
        reader->cancel();
        QVERIFY(reader->read(log, 100, 200, budget).error().code == ErrorCode::Cancelled);
    }
};

SAMSA_TEST(GroupCommitsTest)
#include "group_commits_test.moc"
