// What history.db keeps: thinning, size, damage, and two runs on one file.
#include "models/series/history.h"
#include "models/series/past_view.h"
#include "models/series/recorder.h"
#include "tests/models/series/recording.h"
#include "tests/support/heard.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QFile>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

using namespace models;
using namespace models::series;

namespace {

constexpr qint64 kDay = 86'400'000;
constexpr qint64 kStart = 1'800'000'000'000; // a whole hour
const SeriesKey kLag{Quantity::Lag, Scope::Group, QStringLiteral("billing")};
const QString kCluster = QStringLiteral("local:dev");

PiecesByKey samplesOf(const SeriesKey& key, qint64 fromMs, int count, qint64 stepMs,
                      const std::function<double(int)>& value) {
    return {{key, tests::piecesOf(fromMs, count, stepMs, value)}};
}

QList<store::Row> ask(History& history, const char* sql, const QList<QVariant>& values = {}) {
    const auto query = [=](store::Connection& connection) { return connection.query(sql, values); };
    return history.database()->run<QList<store::Row>>(query).result().value();
}

} // namespace

class HistoryTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_dir;
    QString path() const { return m_dir->filePath(QStringLiteral("history.db")); }
    std::shared_ptr<History> open(const History::Limits& limits = {}) const {
        auto opened = History::open(path(), limits);
        return opened ? *opened : nullptr;
    }
    static Past read(History& history, qint64 from, qint64 to, qint64 step, const SeriesKey& key = kLag) {
        auto past = history.read(kCluster, {key}, from, to, step).result();
        return past ? *past : Past{};
    }

private slots:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void aSlowDiskGathersNoQueue() {
        auto database = store::Database::open(path(), store::historyMigrations());
        QVERIFY(database);
        QSemaphore disk;
        (*database)->run<void*>([&disk](store::Connection&) -> Result<void*> {
            disk.acquire();
            return nullptr;
        });
        const auto history = std::make_shared<History>(*database, History::Limits{});
        MetricsStore store;
        Recorder recorder(&store, history, kCluster);
        recorder.setParent(nullptr);
        recorder.claim(QStringLiteral("cluster-1"));
        recorder.findChild<QTimer*>()->start(0);
        const auto pieces = tests::piecesOf(kStart, 60, 1000, [](int i) { return 100.0 + i; });
        qsizetype portions = 0;
        for (const auto& piece : pieces) {
            store.add({{kLag, piece}});
            QTest::qWait(1);
            portions += recorder.waiting() == 0 ? 1 : 0;
        }
        disk.release();
        QCOMPARE(portions, 1);
        QTRY_VERIFY(recorder.waiting() == 0);
        QCOMPARE(read(*history, kStart, kStart + 60'000, 1000).pieces.value(kLag), pieces);
    }

    void keepsPiecesExactly() {
        const Pieces pieces{{kStart, kStart + 1, 0},
                            {kStart + 1, kStart + 1001, 1.0 / 3},
                            {kStart + 5000, kStart + 6000, 1e21},
                            {kStart + 6000, kStart + 7000, 300, Source::Unwatched},
                            {kStart + 7000, kStart + 9000, -2}};
        QVERIFY(open()->append(kCluster, {{kLag, pieces}}).result());
        QCOMPARE(read(*open(), kStart, kStart + 9000, 1000).pieces.value(kLag), pieces);
    }

    void everyKindOfKeyHasItsOwnName() {
        PiecesByKey all;
        for (int quantity = 0; quantity <= static_cast<int>(Quantity::TimeBehind); ++quantity)
            for (int scope = 0; scope <= static_cast<int>(Scope::GroupTopic); ++scope)
                all.insert({static_cast<Quantity>(quantity), static_cast<Scope>(scope), {}},
                           {{kStart, kStart + 1000, quantity * 10.0 + scope}});
        QVERIFY(open()->append(kCluster, all).result());
        QCOMPARE(open()->read(kCluster, all.keys(), kStart, kStart + 1000, 1000).result()->pieces, all);
    }

    void theSameIsNotCountedTwice() {
        for (int run = 0; run < 3; ++run) {
            const auto history = open();
            for (int i = 0; i < 6; ++i)
                history->append(kCluster, samplesOf(kLag, kStart + i * 10'000, 20, 1000, [](int) { return 5.0; }));
        }
        QCOMPARE(read(*open(), kStart, kStart + kDay, 1000).pieces.value(kLag),
                 (Pieces{{kStart, kStart + 70'000, 350}}));
    }

    void theOldIsKeptCoarserAndThenNotAtAll() {
        const auto history = open();
        const qint64 now = kStart + 14 * kDay;
        for (qint64 time = kStart; time < now; time += kHourMs)
            history->append(kCluster, samplesOf(kLag, time, 720, 5000, [](int i) { return i; }));
        const auto all = read(*history, kStart, now, 1000).pieces.value(kLag);
        QCOMPARE(totalOf(all, kStart, now).amount, 14 * 24 * 359.5 * 3600);
        QVERIFY(totalOf(all, kStart, now).isExact);
        QCOMPARE(all.first().seconds(), 900.0);
        for (const auto& piece : all) {
            qint64 allowedMs = 5000;
            for (const auto& tier : kTiers)
                if (now - piece.endMs >= tier.ageMs)
                    allowedMs = tier.stepMs;
            QVERIFY(piece.endMs - piece.startMs <= allowedMs);
        }
        QVERIFY(history->prune(kStart + 800 * kDay).result());
        QVERIFY(read(*history, kStart, now, 3'600'000).pieces.value(kLag).isEmpty());
        QVERIFY(ask(*history, "SELECT id FROM series UNION SELECT id FROM chunk").isEmpty());
    }

    void staysWithinItsSize() {
        History::Limits limits;
        limits.bytesMax = 1'000'000;
        const auto history = open(limits);
        qint64 time = kStart;
        for (int round = 0; round < 120; ++round) {
            PiecesByKey portion;
            for (int series = 0; series < 100; ++series)
                portion.insert(
                    samplesOf({Quantity::MessagesPerSecond, Scope::Topic, QStringLiteral("topic-%1").arg(series)}, time,
                              60, 1000, [&](int i) { return i * 1.5 + series; }));
            time += 60'000;
            QVERIFY(history->append(kCluster, portion).result());
            QVERIFY2(QFile(path()).size() < limits.bytesMax * 3 / 2, qPrintable(QString::number(QFile(path()).size())));
        }
        QVERIFY(*history->prune(time).result() <= limits.bytesMax);
        // The newest is there.
        const auto past = history->read(kCluster, {{Quantity::MessagesPerSecond, Scope::Topic, QStringLiteral("topic-7")}}, time - 60'000, time, 1000).result();
        QVERIFY(!past->pieces.isEmpty() && !past->pieces.begin()->isEmpty());
    }

    void manySeriesThatNobodyMeasuresAnyMoreGo() {
        History::Limits limits;
        limits.bytesMax = 600'000;
        const auto history = open(limits);
        for (int hour = 0; hour < 40; ++hour) {
            PiecesByKey portion;
            for (int series = 0; series < 200; ++series) // other topics each hour
                portion.insert(samplesOf(
                    {Quantity::MessagesPerSecond, Scope::Topic, QStringLiteral("topic-%1-%2").arg(hour).arg(series)},
                    kStart + hour * 3'600'000LL, 1, 1000, [](int) { return 1.0; }));
            QVERIFY(history->append(kCluster, portion).result());
        }
        QVERIFY(*history->prune(kStart + 40 * 3'600'000LL).result() <= limits.bytesMax);
        const SeriesKey newest{Quantity::MessagesPerSecond, Scope::Topic, QStringLiteral("topic-39-0")};
        QVERIFY(!read(*history, kStart, kStart + 40 * 3'600'000LL, 3'600'000, newest).pieces.value(newest).isEmpty());
    }

    void anotherClusterBeginsWithoutItsPredecessorsSamples() {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        const auto history = open();
        MetricsStore store;
        Recorder recorder(&store, history, kCluster);
        recorder.setParent(nullptr);
        recorder.claim(QStringLiteral("cluster-1"));
        store.add({{kLag, {now - 6000, now - 5000, 1}}});
        store.add({{kLag, {now - 5000, now - 4000, 2}}});
        QCOMPARE(recorder.waiting(), 1);
        recorder.claim(QStringLiteral("cluster-2"));
        QVERIFY(read(*history, now - 10'000, now + 1000, 1000).pieces.value(kLag).isEmpty());
    }

    void aRestartShowsThePast() {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        {
            MetricsStore store;
            Recorder recorder(&store, open(), kCluster);
            recorder.setParent(nullptr); // lives on the stack
            for (int i = 0; i < 60; ++i)
                store.add({{kLag, {now - 240'000 + i * 1000LL, now - 239'000 + i * 1000LL, 100.0 + i}}});
            recorder.claim(QStringLiteral("cluster-1"));
            recorder.note({now - 200'000, QStringLiteral("BrokerKilled"), 2, 2, {}, {}, QStringLiteral("broker 2 killed"), QStringLiteral("signal 9"), -1, true});
            recorder.note({now - 199'000, QStringLiteral("GroupAppeared"), 0, -1, {}, QStringLiteral("billing"), QStringLiteral("group billing appeared"), {}, 1000, false});
            // The end of the run writes what is left.
        }
        MetricsStore store;
        Recorder recorder(&store, open(), kCluster);
        recorder.setParent(nullptr);
        PastView view(&store);
        QSignalSpy changed(&store, &MetricsStore::historyChanged);
        recorder.claim(QStringLiteral("cluster-1"));
        QVERIFY(tests::heard(changed, 10'000));
        QVERIFY(store.shownSinceMs(now, 300'000) <= now - 240'000);
        for (int i = 0; i < 10; ++i)
            store.add({{kLag, {now - 9000 + i * 1000LL, now - 8000 + i * 1000LL, 500}}});
        QSignalSpy loaded(&view, &PastView::loaded);
        view.want({kLag}, now - 300'000, now, 300);
        QVERIFY(tests::heard(loaded, 10'000)); // the answer may be there before anybody waits
        view.want({kLag}, now - 300'000, now, 300);
        QVERIFY(!view.isLoading()); // it is all here: nothing is asked again
        const auto buckets = view.cut(kLag, now - 300'000, now + 1000, 301);
        QVERIFY(buckets.size() > 60);
        QVERIFY(std::abs(buckets.first().startMs - (now - 240'000)) <= 2000);
        QCOMPARE(buckets.first().min, 100.0);
        QCOMPARE(buckets.last().max, 500.0);
        QCOMPARE(std::count_if(buckets.begin(), buckets.end(), [](const Bucket& bucket) { return bucket.isGap(); }), 1); // nobody measured between the runs
        QVERIFY(std::abs(view.valueAt(kLag, now - 230'000, 1000) - 110) <= 4);
        QVERIFY(std::isnan(view.valueAt(kLag, now - 100'000, 1000)));
        const auto events = store.history()->readEvents(kCluster, now, 10).result();
        QCOMPARE(events->size(), 2);
        QCOMPARE(events->last().group, QStringLiteral("billing"));
        QCOMPARE(store.history()->readEvents(kCluster, now, 1).result()->first().group, QStringLiteral("billing")); // the newest
        QCOMPARE(view.marks(now - 300'000, now).size(), 1); // charts carry the gravest only
        QCOMPARE(view.marks(now - 300'000, now).first().text, QStringLiteral("broker 2 killed"));
    }

    void problemsArePrunedUnlessTheyAreOpen() {
        History::Limits limits;
        limits.problemsMax = 3;
        const auto history = open(limits);
        const char* add = "INSERT INTO problem VALUES(?,?,?,'')";
        int id = 0;
        for (const qint64 endMs : {0LL, kStart - 3, kStart - 2, kStart - 1})
            ask(*history, add, {kCluster, ++id, endMs});
        for (const qint64 endMs : {kStart - 500 * kDay, kStart - 9})
            ask(*history, add, {QStringLiteral("c-other"), ++id, endMs});
        QVERIFY(history->prune(kStart).result());
        QCOMPARE(ask(*history, "SELECT id FROM problem ORDER BY id"), (QList<store::Row>{{1}, {3}, {4}, {6}}));

        ask(*history, "INSERT INTO timeline VALUES(?,?,x'00')", {kCluster, kStart});
        QVERIFY(history->forget(kCluster).result());
        QCOMPARE(ask(*history, "SELECT id FROM problem UNION SELECT 0 FROM timeline"), (QList<store::Row>{{6}}));
    }

    void aDamagedChunkBecomesAHole() {
        const auto history = open();
        history->append(kCluster, samplesOf(kLag, kStart, 60, 1000, [](int i) { return i + 0.5; }));
        QVERIFY(history->prune(kStart).result());
        ask(*history, "UPDATE chunk SET data=substr(data, 1, 100)");
        const auto pieces = read(*history, kStart, kStart + 60'000, 1000).pieces.value(kLag);
        QCOMPARE(pieces, tests::piecesOf(kStart, 10, 1000, [](int i) { return i + 0.5; }));
        ask(*history, "UPDATE chunk SET data=x'ffffffffffffffffffffffffffffffff'");
        QVERIFY(history->prune(kStart + kDay).result());
        QVERIFY(read(*history, kStart, kStart + 60'000, 1000).pieces.value(kLag).isEmpty());
    }

    void aYoungHistoryBeginsAtItsFirstSample() {
        const auto history = open();
        const qint64 firstMs = kStart + (qint64(40) * 60'000);
        history->append(kCluster, samplesOf(kLag, firstMs, 60, 1000, [](int) { return 5.0; }));
        QCOMPARE(history->claim(kCluster, QStringLiteral("one")).result()->firstMs, firstMs);
    }

    void anotherClusterOfTheSameNameBeginsAnew() {
        const auto history = open();
        QVERIFY(history->claim(kCluster, QStringLiteral("one")).result());
        history->append(kCluster, samplesOf(kLag, kStart, 60, 1000, [](int) { return 5.0; }));
        history->append(QStringLiteral("c-other"), samplesOf(kLag, kStart, 60, 1000, [](int) { return 5.0; }));
        QVERIFY(history->claim(kCluster, QStringLiteral("one")).result()->firstMs > 0);
        QVERIFY(history->claim(kCluster, {}).result()->firstMs > 0); // who it is comes a moment later
        QVERIFY(history->claim(kCluster, QStringLiteral("one")).result()->firstMs > 0);
        QVERIFY(!read(*history, kStart, kStart + 60'000, 1000).pieces.value(kLag).isEmpty());
        QCOMPARE(history->claim(kCluster, QStringLiteral("two")).result()->firstMs, 0);
        QVERIFY(read(*history, kStart, kStart + 60'000, 1000).pieces.value(kLag).isEmpty());
        QVERIFY(!history->read(QStringLiteral("c-other"), {kLag}, kStart, kStart + 60'000, 1000).result()->pieces.value(kLag).isEmpty());
        // And is kept under the name from now on.
        history->append(kCluster, samplesOf(kLag, kStart, 60, 1000, [](int) { return 7.0; }));
        QCOMPARE(read(*history, kStart, kStart + 60'000, 60'000).pieces.value(kLag).first().value(), 7.0);
    }

    void aDamagedFileIsPutAside() {
        {
            QFile file(path());
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(QByteArray(8192, 'x'));
        }
        const auto history = open();
        QVERIFY(history);
        QVERIFY(history->append(kCluster, samplesOf(kLag, kStart, 5, 1000, [](int) { return 5.0; })).result());
        QVERIFY(QFile::exists(path() + QStringLiteral(".damaged")));
    }

    void namesAreData() {
        const auto history = open();
        const SeriesKey hostile{Quantity::Lag, Scope::Group, QStringLiteral("'); DROP TABLE sample;--\u202E")};
        QVERIFY(history->append(kCluster, samplesOf(hostile, kStart, 3, 1000, [](int i) { return i; })).result());
        QCOMPARE(read(*history, kStart, kStart + 3000, 1000, hostile).pieces.value(hostile).size(), 3);
    }
};

SAMSA_TEST(HistoryTest)
#include "history_test.moc"
