// A history.db of schema 1 opens whole.
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>

using namespace models;
using namespace models::series;
using namespace Qt::StringLiterals;

class OldHistoryTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kBeginMs = tests::kMidnightMs;
    static constexpr qint64 kEndMs = kBeginMs + 3 * kDayMs;
    static constexpr qint64 kClosedMs = kBeginMs + kDayMs; ///< Samsa was closed for the two hours that follow.
    static constexpr int kTopics = 16;
    std::unique_ptr<QTemporaryDir> m_folder;

    [[nodiscard]] QString path() const { return m_folder->filePath(u"history.db"_s); }
    static SeriesKey topic(int number) { return {Quantity::MessagesPerSecond, Scope::Topic, u"t%1"_s.arg(number)}; }

    /// Topic N has a sample every five seconds, of N on the first day, and N more on each later day.
    static Result<void*> writeSchemaOne(store::Connection& c) {
        TRY(c.execute("INSERT INTO cluster VALUES('local:dev', 'cluster-1')"));
        TRY(c.execute("INSERT INTO log_end VALUES('local:dev', 'orders', 1, 40, ?, ?)", {kBeginMs, kEndMs}));
        TRY(c.execute(
            "WITH RECURSIVE t(ms) AS (SELECT ?1 + 4000 UNION ALL SELECT ms + 5000 FROM t WHERE ms + 5000 < ?2) "
            "INSERT INTO sample SELECT 1, 0, ms / 1000, 0, 0, 1 + (ms - ?1) / 86400000, 1 FROM t "
            "WHERE ms < ?3 OR ms >= ?3 + 7200000",
            {kBeginMs, kEndMs, kClosedMs}));
        int level = 0;
        for (const int fan : {10, 6, 15, 4})
            TRY(c.execute("INSERT INTO sample SELECT 1, ?1, slot / ?2, 0, 0, sum(total), sum(count) FROM sample "
                          "WHERE level = ?1 - 1 GROUP BY slot / ?2",
                          {++level, fan}));
        TRY(c.execute("DELETE FROM sample WHERE (level = 0 AND slot < ?1 / 1000 - 3600) OR "
                      "(level = 1 AND slot < ?1 / 10000 - 4320) OR (level = 2 AND slot < ?1 / 60000 - 2880)",
                      {kEndMs}));
        for (int number = 1; number <= kTopics; ++number) {
            TRY(c.execute("INSERT INTO series VALUES(?, 'local:dev', 'messages/s', 'topic', ?)",
                          {number, topic(number).entity}));
            TRY(c.execute("INSERT INTO sample SELECT ?1, level, slot, 0, 0, total * ?1, count FROM sample "
                          "WHERE series = 1 AND ?1 > 1",
                          {number}));
        }
        return nullptr;
    }

    static qint64 oldRows(const tests::Recording& run) {
        const auto count = [](store::Connection& c) { return c.query("SELECT count(*) FROM sample"); };
        return run.recorder.history()->database()->run<QList<store::Row>>(count).result()->at(0).at(0).toLongLong();
    }

    static void verifyWhole(tests::Recording& run, int number) {
        run.load({topic(number)}, kBeginMs, kEndMs);
        const auto firstDay = run.view.total(topic(number), kBeginMs, kClosedMs);
        QCOMPARE(firstDay.amount, number * 86'400.0);
        QVERIFY(firstDay.isExact);
        const auto rest = run.view.total(topic(number), kClosedMs + 2 * kHourMs, kEndMs);
        QCOMPARE(rest.amount, number * (2 * 22 + 3 * 24) * 3600.0);
        QVERIFY(rest.isExact);
        QCOMPARE(tests::gapsIn(run.view.cut(topic(number), kBeginMs, kEndMs, 600)), 1);
    }

private slots:
    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        const auto database = store::Database::open(path(), store::historyMigrations().first(1)).value();
        QVERIFY(database->run<void*>(writeSchemaOne).result());
    }

    void aSeriesIsConvertedWhenItIsRead() {
        tests::Recording run(path());
        const qint64 before = oldRows(run);
        verifyWhole(run, 7);
        QCOMPARE(oldRows(run), before / kTopics * (kTopics - 1));
        QCOMPARE(run.store.shownSinceMs(kEndMs, kHourMs), kBeginMs);
        QCOMPARE(*run.recorder.history()->readLogEnds(u"local:dev"_s).result(),
                 (QList<LogEnd>{{u"orders"_s, 1, 40, kBeginMs}}));
        QVERIFY(run.recorder.history()->prune(kEndMs + 200 * kDayMs).result());
        QVERIFY(run.recorder.history()->readLogEnds(u"local:dev"_s).result()->isEmpty());
    }

    void writingConvertsTheRestALittleAtATime() {
        for (int restart = 0; restart < 3; ++restart) {
            tests::Recording run(path());
            const qint64 startMs = kEndMs + restart * kDayMs;
            run.add(topic(1), {{kEndMs - 1000, startMs, 1e9}, {startMs, startMs + 1000, 5}});
            run.recorder.flush();
            QVERIFY(restart > 0 || oldRows(run) > 0);
        }
        tests::Recording run(path());
        QCOMPARE(oldRows(run), 0);
        for (int number = 1; number <= kTopics; ++number)
            verifyWhole(run, number);
    }

    void aFullFileLosesNothing() {
        History::Limits limits;
        limits.bytesMax = 1'000'000;
        QVERIFY(QFile(path()).size() > 2 * limits.bytesMax);
        {
            const auto history = History::open(path(), limits).value();
            for (qint64 startMs = kEndMs; startMs < kEndMs + 3000; startMs += 1000)
                QVERIFY(history->append(u"local:dev"_s, {{topic(1), {{startMs, startMs + 1000, 5}}}}).result());
        }
        tests::Recording run(path());
        verifyWhole(run, 1);
    }
};

SAMSA_TEST(OldHistoryTest)
#include "old_history_test.moc"
