// Lines, totals and rankings across memory and disk, in virtual time.
#include "models/series/ranking.h"
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace models::series;
using namespace Qt::StringLiterals;
using tests::gapsIn;
using tests::kMidnightMs;
using tests::piecesOf;
using tests::Recording;

class PastViewTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;

    [[nodiscard]] QString path() const { return m_folder->filePath(u"history.db"_s); }
    static SeriesKey topic(const QString& name) { return {Quantity::MessagesPerSecond, Scope::Topic, name}; }
    static SeriesKey lag(const QString& group) { return {Quantity::Lag, Scope::Group, group}; }

    /// Adds a piece a minute for each key.
    static void addSteady(Recording& run, const QList<std::pair<SeriesKey, double>>& values, qint64 fromMs,
                          qint64 toMs) {
        for (qint64 startMs = fromMs; startMs < toMs; startMs += kMinuteMs) {
            QList<Measurement> round;
            for (const auto& [key, value] : values)
                round.append({key, Piece::ofLevel(startMs, startMs + kMinuteMs, value)});
            run.store.add(round);
        }
    }

    static QStringList ranked(Recording& run, Quantity quantity, Scope scope, qint64 fromMs, qint64 toMs) {
        run.settle();
        Ranking ranking(&run.store);
        ranking.want(quantity, scope, fromMs, toMs);
        while (ranking.isLoading())
            run.settle();
        return ranking.entities();
    }

    /// The step to which something may have been thinned at this age.
    static qint64 resolutionAt(qint64 ageMs) {
        qint64 stepMs = 1000;
        for (const auto& tier : kTiers)
            if (ageMs >= tier.ageMs - tier.stepMs)
                stepMs = tier.stepMs;
        return stepMs;
    }

private slots:
    void theWorstOfTheOthersIsUnknownWhileOneHasAnUndatedBacklog() {
        MetricsStore store;
        PastView view(&store);
        const auto behind = [](const QString& group) { return SeriesKey{Quantity::TimeBehind, Scope::Group, group}; };
        const auto level = [](double value) { return Piece::ofLevel(kMidnightMs, kMidnightMs + 1000, value); };
        const SeriesKey others = othersKey(Quantity::TimeBehind, Scope::Group);
        store.add({{lag(u"a"_s), level(6)}, {behind(u"a"_s), level(3000)}, {lag(u"b"_s), level(200)}});
        QVERIFY(std::isnan(view.newest(others)));
        store.add({{behind(u"b"_s), level(104'000)}});
        QCOMPARE(view.newest(others), 104'000);
    }

    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void totalsSurviveThinningMergingAndReopening_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 3; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void totalsSurviveThinningMergingAndReopening() {
        QFETCH(int, seed);
        QRandomGenerator random(seed);
        const QList<SeriesKey> keys{topic(u"busy"_s), topic(u"sporadic"_s), topic(u"steady"_s)};
        PiecesByKey model;
        const auto endOf = [&](const SeriesKey& key) {
            return model[key].isEmpty() ? kMidnightMs : model[key].constLast().endMs;
        };
        auto run = std::make_unique<Recording>(path());
        const auto add = [&](const SeriesKey& key, const Piece& piece) {
            model[key].append(piece);
            run->store.add({{key, piece}});
        };
        for (qint64 nowMs = kMidnightMs; nowMs < kMidnightMs + 52 * kDayMs;) {
            for (const qint64 untilMs = nowMs + random.bounded(12 * kHourMs); nowMs < untilMs; nowMs += kMinuteMs) {
                for (int k = 0; k < keys.size(); ++k) {
                    const qint64 lateMs = random.bounded(k * kMinuteMs + 1);
                    for (qint64 startMs = endOf(keys[k]); startMs < nowMs - lateMs; startMs = endOf(keys[k])) {
                        const std::array values{random.bounded(1000.0), random.bounded(200) == 0 ? 90.0 : 0.0, 7.0};
                        add(keys[k], Piece::ofLevel(startMs, startMs + random.bounded(1000, 60'000), values.at(k)));
                    }
                }
            }
            if (random.bounded(3) == 0) { // A sleep, after which the offsets may or may not tell what happened.
                nowMs += kMinuteMs + random.bounded(2 * kDayMs);
                if (random.bounded(2) == 0) {
                    run.reset();
                    run = std::make_unique<Recording>(path());
                }
                for (const auto& key : keys) {
                    const bool isKnown = random.bounded(4) != 0;
                    add(key,
                        isKnown ? Piece{endOf(key), nowMs, 12'345, Source::Unwatched} : Piece{nowMs, nowMs + 1, 0});
                }
            }
            for (int question = 0; question < 4; ++question) {
                const qint64 ageMs = random.bounded(nowMs - kMidnightMs + 1) >> random.bounded(10);
                const qint64 stepMs = resolutionAt(ageMs + 2 * kHourMs);
                const qint64 fromMs = roundedDown(nowMs - ageMs, stepMs);
                const qint64 toMs = roundedUp(fromMs + 1 + random.bounded(ageMs + 1), stepMs);
                run->load(keys, fromMs, toMs);
                for (const auto& key : keys) {
                    const Total expected = totalOf(model[key], fromMs, toMs);
                    const Total found = run->view.total(key, fromMs, toMs);
                    QVERIFY2(std::abs(found.amount - expected.amount) < 0.001,
                             qPrintable(u"%1 is not %2"_s.arg(found.amount, 0, 'f').arg(expected.amount, 0, 'f')));
                    QCOMPARE(found.isExact, expected.isExact);
                }
            }
        }
    }

    void aChartThatStaysOpenKeepsOneUnchangingLine() {
        Recording run(path());
        const auto others = othersKey(Quantity::MessagesPerSecond, Scope::Topic);
        const QList<SeriesKey> keys{topic(u"a"_s), others};
        run.settle();
        QSignalSpy loaded(&run.view, &PastView::loaded);
        QHash<std::pair<SeriesKey, qint64>, double> drawn;
        for (int minute = 0; minute < 3 * 24 * 60; ++minute) {
            const qint64 nowMs = kMidnightMs + (minute + 1) * kMinuteMs;
            for (const auto& piece : piecesOf(nowMs - kMinuteMs, 4, 15'000, [&](int i) { return 1 + minute % 97 + i; }))
                run.store.add({{topic(u"a"_s), piece}, {topic(u"b"_s), piece}});
            if (minute % 10 != 9)
                continue;
            // The line must be whole while the next read is under way, too.
            run.view.want(keys, nowMs - kDayMs, nowMs, 300);
            for (const auto& key : keys) {
                const auto buckets = run.view.cut(key, nowMs - kDayMs, nowMs, 300);
                QCOMPARE(gapsIn(buckets), 0);
                QCOMPARE(buckets.first().startMs, std::max(kMidnightMs, nowMs - kDayMs));
                QCOMPARE(buckets.last().endMs, nowMs);
                for (const auto& bucket : buckets) {
                    QCOMPARE(bucket.mean, drawn.value({key, bucket.startMs}, bucket.mean));
                    drawn.insert({key, bucket.startMs}, bucket.mean);
                }
            }
            while (run.view.isLoading())
                run.settle();
        }
        QVERIFY(loaded.size() < 3 * 24);
        QVERIFY(run.store.series(topic(u"a"_s))->firstMs() > run.store.newestMs() - 3 * kHourMs);
    }

    void whatTheDiskHasIsNotCountedAgain_data() {
        QTest::addColumn<bool>("isClaimAnswered");
        QTest::addRow("after the claim") << true;
        QTest::addRow("during the claim") << false;
    }
    void whatTheDiskHasIsNotCountedAgain() {
        QFETCH(bool, isClaimAnswered);
        const auto key = topic(u"a"_s);
        Recording(path()).add(key, piecesOf(kMidnightMs, 10, kMinuteMs, [](int) { return 1; }));
        Recording run(path());
        if (isClaimAnswered)
            run.settle();
        run.add(key, piecesOf(kMidnightMs + 5 * kMinuteMs, 10, kMinuteMs, [](int) { return 2; }));
        run.load({key}, kMidnightMs, kMidnightMs + kHourMs);
        const Total total = run.view.total(key, kMidnightMs, kMidnightMs + 15 * kMinuteMs);
        QCOMPARE(total.amount, 600.0 + 600.0);
        QVERIFY(total.isExact);
    }

    void aClockThatGoesBackKeepsTotals_data() {
        QTest::addColumn<qint64>("backMs");
        QTest::addRow("within memory") << 10 * kMinuteMs;
        QTest::addRow("beyond memory") << 9 * kHourMs;
        QTest::addRow("before everything") << 3 * kDayMs;
    }
    void aClockThatGoesBackKeepsTotals() {
        QFETCH(qint64, backMs);
        const auto counter = topic(u"a"_s);
        const auto level = lag(u"g"_s);
        const qint64 toMs = kMidnightMs + kDayMs - backMs;
        const qint64 fromMs = kMidnightMs - 5 * kDayMs;
        const qint64 endMs = toMs + 5 * kMinuteMs;
        const auto verify = [&](Recording& run) {
            run.load({counter, level}, fromMs, endMs);
            QCOMPARE(run.view.total(counter, fromMs, endMs).amount, 86'400.0 * 3 + 300 * 4);
            QCOMPARE(run.view.total(counter, toMs, endMs).amount, 300.0 * 4);
            QCOMPARE(std::ranges::max(run.view.cut(counter, toMs - kHourMs, endMs, 600), {}, &Bucket::max).max, 4.0);
            QCOMPARE(run.view.total(level, toMs, toMs + 9 * kDayMs).amount, 300.0 * 60);
        };
        {
            Recording run(path());
            addSteady(run, {{counter, 3}, {level, 50}}, kMidnightMs, kMidnightMs + kDayMs);
            run.store.rewind(toMs);
            addSteady(run, {{counter, 4}, {level, 60}}, toMs, endMs);
            verify(run);
        }
        Recording run(path());
        verify(run);
    }

    void theOthersAreASumOrTheLargest() {
        Recording run(path());
        const qint64 endMs = kMidnightMs + 6 * kHourMs;
        addSteady(run,
                  {{topic(u"shown"_s), 100},
                   {topic(u"b"_s), 2},
                   {topic(u"c"_s), 3},
                   {topic(u"idle"_s), 0},
                   {topic(u"__consumer_offsets"_s), 50},
                   {lag(u"shown"_s), 900},
                   {lag(u"x"_s), 40},
                   {lag(u"y"_s), 70}},
                  kMidnightMs, endMs);
        const auto topics = othersKey(Quantity::MessagesPerSecond, Scope::Topic);
        const auto groups = othersKey(Quantity::Lag, Scope::Group);
        const auto verify = [&](const QList<SeriesKey>& keys, double expected) {
            run.load(keys, kMidnightMs, endMs, 360);
            const auto buckets = run.view.cut(keys.last(), kMidnightMs, endMs, 360);
            QCOMPARE(buckets.size(), 360);
            for (const auto& bucket : buckets)
                QCOMPARE(bucket.mean, expected);
            QCOMPARE(run.view.newest(keys.last()), expected);
            QCOMPARE(run.view.valueAt(keys.last(), kMidnightMs + kHourMs, 50'000), expected);
        };
        verify({topic(u"shown"_s), topics}, 5);
        verify({topic(u"shown"_s), topic(u"b"_s), topic(u"c"_s), topics}, 0);
        verify({lag(u"shown"_s), groups}, 70);
        verify({topic(u"b"_s), topics}, 103);

        // The line waits for a busy topic that is late.
        addSteady(run, {{topic(u"c"_s), 3}}, endMs, endMs + kMinuteMs);
        QCOMPARE(run.view.cut(topics, endMs - kHourMs, endMs + kHourMs, 120).last().endMs, endMs);
    }

    void aRankingCoversTheWholePeriod() {
        Recording run(path());
        const qint64 noonMs = kMidnightMs + 12 * kHourMs;
        const qint64 endMs = kMidnightMs + kDayMs;
        addSteady(run, {{lag(u"spike"_s), 500}}, kMidnightMs - kMinuteMs, kMidnightMs);
        addSteady(run, {{topic(u"morning"_s), 10}, {topic(u"all-day"_s), 6}}, kMidnightMs, noonMs);
        addSteady(run,
                  {{topic(u"evening"_s), 9}, {topic(u"all-day"_s), 6}, {topic(u"idle"_s), 0}, {lag(u"slow"_s), 90}},
                  noonMs, endMs);
        QCOMPARE(ranked(run, Quantity::MessagesPerSecond, Scope::Topic, kMidnightMs, endMs),
                 (QStringList{u"all-day"_s, u"morning"_s, u"evening"_s}));
        QCOMPARE(ranked(run, Quantity::MessagesPerSecond, Scope::Topic, endMs - kHourMs, endMs),
                 (QStringList{u"evening"_s, u"all-day"_s}));
        QCOMPARE(ranked(run, Quantity::Lag, Scope::Group, kMidnightMs - kHourMs, endMs),
                 (QStringList{u"spike"_s, u"slow"_s}));
    }

    void aRankingFollowsNewPieces() {
        MetricsStore store;
        Ranking ranking(&store);
        QSignalSpy changed(&ranking, &Ranking::changed);
        const auto want = [&] { ranking.want(Quantity::MessagesPerSecond, Scope::Topic, 0, kDayMs); };
        want();
        store.add({{topic(u"a"_s), {1000, 2000, 5}}});
        want();
        QCOMPARE(ranking.entities(), QStringList{u"a"_s});
        store.add({{topic(u"b"_s), {1000, 30'000, 500}}});
        want();
        QCOMPARE(ranking.entities(), (QStringList{u"b"_s, u"a"_s}));
        QTRY_COMPARE(changed.size(), 2);
    }
};

SAMSA_TEST(PastViewTest)
#include "past_view_test.moc"
