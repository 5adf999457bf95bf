// The stored form of a group's log, and what damaged bytes do.
#include "models/store/database.h"
#include "models/wire/group_records.h"
#include "tests/models/past/group_reading.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class GroupStorageTest : public QObject {
    Q_OBJECT
    using Model = tests::OffsetsTopicModel;
    static constexpr qint64 kHour = 3'600'000;

    static past::GroupLog logWith(const QList<past::Commit>& commits, qint64 toMs) {
        past::GroupSpan span{.fromMs = 0, .toMs = toMs, .fromOffset = 3, .toOffset = 900, .rebalancesMs = {70}};
        span.commits.insert({u"orders"_s, 0}, commits);
        span.members = {{0, Model::described(u"a"_s, {0, 1})}, {602'000, Model::described(u"a"_s, {}), true}};
        return {.group = u"billing"_s, .spans = {span}, .hasProtocol = false, .source = u"cluster/topic/7"_s};
    }

private slots:
    void aRecentLogIsStoredWhole() {
        const auto log = logWith({{0, -1}, {5, 10, 2}, {10, 20, 3}, {15, 30, 3}}, kHour);
        QVERIFY(past::groupLogFromBytes(toBytes(log)) == log);
    }

    void thinningKeepsWhatHappened() {
        QList<past::Commit> commits;
        for (qint64 timeMs = 0; timeMs < 3 * kHour; timeMs += 5000) {
            const bool stands = timeMs > 1'015'000 && timeMs < 1'200'000;
            if (!stands)
                commits.append({timeMs, timeMs < 2'010'000 ? timeMs : timeMs - 2'000'000});
        }
        const auto log = logWith(commits, 3 * kHour);
        QVERIFY(past::groupLogFromBytes(toBytes(log)) == log);
        const auto stored = past::groupLogFromBytes(toBytes(log, 40'000));
        const auto kept = stored.spans.value(0).commits.value({u"orders"_s, 0});
        const auto has = [&kept](qint64 timeMs) {
            return std::ranges::find(kept, timeMs, &past::Commit::timeMs) != kept.end();
        };
        QVERIFY(kept.size() < commits.size() / 2);
        QVERIFY(has(600'000) && has(605'000));     // A member left between them.
        QVERIFY(has(1'015'000) && has(1'200'000)); // The standstill.
        QVERIFY(has(2'005'000) && has(2'010'000)); // The reset.
        QCOMPARE(stored.thinnedToMs, 2 * kHour);
        QVERIFY(kept.last(720) == commits.last(720));
        for (qsizetype index = 1; index < kept.size(); ++index)
            QVERIFY(kept[index].timeMs - kept[index - 1].timeMs <= past::GroupLog::kThinnedStepMs ||
                    kept[index].timeMs == 1'200'000);
        QVERIFY(past::groupLogFromBytes(toBytes(stored)) == stored);
    }

    void veryOldCommitsAreForgottenButNotTheirOutcome() {
        const auto stored = past::groupLogFromBytes(toBytes(logWith({{0, 1}, {kHour, 2}}, 1000 * kHour)));
        const auto span = stored.spans.value(0);
        QVERIFY(span.fromMs > kHour && span.fromOffset == -1 && span.members.isEmpty());
        QVERIFY(span.commits.value({u"orders"_s, 0}) == QList<past::Commit>({{kHour, 2}}));
    }

    void aLargeLogLosesItsOldestPart() {
        QList<past::Commit> commits{{0, 0}};
        for (QRandomGenerator random(91); commits.last().timeMs < 47 * kHour;)
            commits.append({commits.last().timeMs + 60'000, commits.last().offset + random.bounded(1, 1 << 20)});
        const QByteArray bytes = toBytes(logWith(commits, 48 * kHour), 4000);
        QCOMPARE_LE(bytes.size(), 4000);
        const auto span = past::groupLogFromBytes(bytes).spans.value(0);
        const auto kept = span.commits.value({u"orders"_s, 0});
        QVERIFY(kept.size() > 100 && kept == commits.last(kept.size()));
        QVERIFY(kept[0].timeMs <= span.fromMs && span.fromMs < kept[1].timeMs);
    }

    void oneLogNeverEvictsAllOthers() {
        constexpr auto kGroup = past::SavedPast::Kind::Group;
        const QTemporaryDir home;
        const past::SavedPast saved(
            store::Database::open(home.filePath(u"history.db"_s), store::historyMigrations()).value(), u"cluster"_s);
        saved.save(kGroup, u"small"_s, "kept", 1);
        saved.save(kGroup, u"huge"_s, QByteArray(5 * past::kStoredLogBytesMax, 'x'), 2);
        QCOMPARE(saved.load(kGroup, u"small"_s), "kept");
    }

    void damagedBytesGiveAnEmptyLog() {
        const QByteArray bytes = toBytes(logWith({{0, 1}, {5, 2}}, kHour));
        QRandomGenerator random(91);
        for (int round = 0; round < 500; ++round) {
            QByteArray damaged = bytes;
            const auto at = random.bounded(bytes.size());
            damaged[at] = static_cast<char>(damaged[at] ^ random.bounded(1, 256));
            QVERIFY(past::groupLogFromBytes(damaged) == past::GroupLog());
            QVERIFY(past::groupLogFromBytes(bytes.first(at)) == past::GroupLog());
        }
    }

    void aDamagedBatchNeverGivesAWrongCommit() {
        Model topic;
        for (int step = 0; step < 5; ++step)
            topic.write(step, {Model::commit(0, 77), Model::classic(step, {{u"a"_s, {0}}})});
        std::string batches;
        QVERIFY(topic.fetch(0, 0, 1 << 20, [&](std::string_view fetched) { batches = fetched; }));
        QRandomGenerator random(91);
        for (int round = 0; round < 2000; ++round) {
            std::string damaged = batches;
            auto& byte = damaged[random.bounded(static_cast<quint32>(damaged.size()))];
            byte = static_cast<char>(byte ^ random.bounded(1, 256));
            wire::GroupRecords found;
            scanGroupRecords(damaged, {u"billing"_s}, 10, found);
            for (const auto& record : std::as_const(found.records))
                QVERIFY(record.kind != wire::GroupRecord::Kind::Commit || record.committed == 77);
        }
    }
};

SAMSA_TEST(GroupStorageTest)
#include "group_storage_test.moc"
