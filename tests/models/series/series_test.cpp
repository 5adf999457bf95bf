#include "models/series/levelling.h"
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace models::series;
using namespace Qt::StringLiterals;
using tests::gapsIn;
using tests::piecesOf;

class SeriesTest : public QObject {
    Q_OBJECT

    static SeriesKey topic(const QString& name) { return {Quantity::MessagesPerSecond, Scope::Topic, name}; }

private slots:
    void showsEachPieceWhenThereIsRoom() {
        Series series;
        for (const auto& piece : piecesOf(0, 10, 1000, [](int i) { return i; }))
            series.append(piece);
        const auto buckets = series.cut(0, 10'000, 10);
        QCOMPARE(buckets.size(), 10);
        QCOMPARE(buckets[3].mean, 3.0);
        QCOMPARE(series.last(), 9.0);
        QCOMPARE(series.valueAt(4200), 4.0);
    }

    void aLongPieceFillsEveryColumn() {
        const auto buckets = cutOf({{500, 60'500, 120}}, 0, 61'000, 600);
        QCOMPARE(buckets.size(), 61);
        for (const auto& bucket : buckets)
            QCOMPARE(bucket.mean, 2.0);
    }

    void keepsExtremesWhenItIsNarrow() {
        const auto buckets = cutOf(piecesOf(0, 1500, 1000, [](int i) { return i == 777 ? 1e6 : 5; }), 0, 1'500'000, 40);
        QVERIFY(buckets.size() <= 40);
        QCOMPARE(std::ranges::max(buckets, {}, &Bucket::max).max, 1e6);
        QCOMPARE(buckets.first().min, 5.0);
    }

    void columnsAreRoundAndFew() {
        auto pieces = piecesOf(0, 100'000, 1000, [](int i) { return i % 100; });
        pieces.removeIf([](const Piece& piece) { return piece.startMs % 17'000 == 0; });
        for (const int columns : {1, 7, 300, 2000}) {
            for (const qint64 span : {5'000LL, 60'000LL, 3'600'000LL, 99'000'000LL}) {
                const auto buckets = cutOf(pieces, 99'999'123 - span, 99'999'123, columns);
                QVERIFY(!buckets.isEmpty() && buckets.size() <= columns + 1);
                for (int i = 0; i < buckets.size(); ++i) {
                    QCOMPARE(buckets[i].startMs % columnStepMs(span, columns), 0);
                    QVERIFY(i == 0 || buckets[i].startMs == buckets[i - 1].endMs);
                }
            }
        }
    }

    void aColumnStaysTheSameWhileThePeriodMoves() {
        const auto pieces = piecesOf(300, 1000, 1700, [](int i) { return i * i % 31; });
        QMap<qint64, double> drawn;
        for (qint64 fromMs = 0; fromMs < 600'000; fromMs += 7321)
            for (const auto& bucket : cutOf(pieces, fromMs, fromMs + 900'000, 70)) {
                QCOMPARE(bucket.mean, drawn.value(bucket.startMs, bucket.mean));
                drawn.insert(bucket.startMs, bucket.mean);
            }
    }

    void whatWasNotWatchedIsAGapButCounts() {
        const Pieces pieces{
            {0, 2500, 25}, {2500, 9000, 6500, Source::Unwatched}, {9000, 10'000, 10}, {12'000, 13'000, 10}};
        const auto buckets = cutOf(pieces, 0, 13'000, 20);
        QCOMPARE(gapsIn(buckets), 2);
        for (const auto& bucket : buckets)
            QVERIFY(bucket.isGap() || bucket.mean == 10);
        QCOMPARE(totalOf(pieces, 0, 10'000).amount, 6535.0);
        QVERIFY(totalOf(pieces, 1000, 10'000).isExact);
        QVERIFY(!totalOf(pieces, 0, 5000).isExact);
        QVERIFY(!totalOf(pieces, 0, 13'000).isExact);
    }

    void thinningKeepsABusyMinuteOutOfAnIdleDay() {
        const qint64 busyMs = 10 * kHourMs + 7 * kMinuteMs;
        Pieces pieces{{0, busyMs, 0}};
        pieces += piecesOf(busyMs, 12, 5000, [](int i) { return i; });
        pieces.append({busyMs + kMinuteMs, kDayMs, 0});
        thin(pieces, 5 * kMinuteMs, kDayMs);
        const qint64 fromMs = 10 * kHourMs + 5 * kMinuteMs;
        const qint64 toMs = fromMs + 5 * kMinuteMs;
        QCOMPARE(pieces, (Pieces{{0, fromMs, 0}, {fromMs, toMs, 330}, {toMs, kDayMs, 0}}));
    }

    void eachTierDividesTheNext() {
        for (std::size_t i = 1; i < kTiers.size(); ++i)
            QCOMPARE(kTiers.at(i).stepMs % kTiers.at(i - 1).stepMs, 0);
    }

    void aSlowSteadyLineIsLevelAndItsSilenceStaysEmpty() {
        // A message comes every 20 seconds, except in the third quarter of an hour, which ends with a burst.
        const auto messagesOf = [](int i) { return i == 539 ? 100 : 0.2 * (i / 180 != 2 && i % 4 == 0); };
        const auto columns = levelled(cutOf(piecesOf(0, 720, 5000, messagesOf), 0, kHourMs, 720));
        QCOMPARE(columns.size(), 720);
        for (int i = 0; i < 720; ++i) {
            if (i < 357 || i >= 540)
                QVERIFY2(std::abs(columns[i].mean - 0.05) < 0.004, qPrintable(QString::number(i)));
            else
                QCOMPARE(columns[i].mean, i == 539 ? 100.0 : 0.0);
        }
    }

    void aFewSingleMessagesAreNotLevelled() {
        const auto messagesOf = [](int i) { return i % 50 == 7 ? 0.2 : 0; };
        const auto columns = levelled(cutOf(piecesOf(0, 180, 5000, messagesOf), 0, 15 * kMinuteMs, 180));
        QCOMPARE(columns[57].mean, 0.2);
        QCOMPARE(columns[58].mean, 0.0);
    }

    void theStoreDropsWhatOverlaps() {
        MetricsStore store;
        store.add({{topic(u"a"_s), {4000, 5000, 1}}, {topic(u"a"_s), {4500, 6000, 2}}, {topic(u"b"_s), {0, 1000, 3}}});
        store.add({{topic(u"a"_s), {5000, 5000, 1}}, {topic(u"a"_s), {5000, 6000, kGap}}});
        QCOMPARE(store.series(topic(u"a"_s))->pieces(), (Pieces{{4000, 5000, 1}}));
        QCOMPARE(store.entities(Quantity::MessagesPerSecond, Scope::Topic), (QStringList{u"b"_s, u"a"_s}));
    }

    void theStoreKeepsEveryTopicAndStaysSmall() {
        MetricsStore store;
        QList<Measurement> many;
        for (int i = 0; i < 12'000; ++i)
            many.append({topic(QString::number(i)), {0, 1000, 1}});
        store.add(many);
        QCOMPARE(store.entities(Quantity::MessagesPerSecond, Scope::Topic).size(), 12'000);
        for (const auto& piece : piecesOf(0, 8 * 24 * 360, 10'000, [](int i) { return i % 1013; }))
            store.add({{topic(u"busy"_s), piece}, {topic(u"idle"_s), {piece.startMs, piece.endMs, 0}}});
        QCOMPARE(std::ranges::distance(store.allSeries()), 2);
        QCOMPARE(store.series(topic(u"idle"_s))->pieces().size(), 1);
        QVERIFY(store.series(topic(u"busy"_s))->pieces().size() < 7000);
        QCOMPARE(store.series(topic(u"busy"_s))->firstMs(), kDayMs);
        store.clear();
        QVERIFY(store.allSeries().empty() && store.liveSinceMs() == 0);
    }

    void anOldValueIsNotCurrent() {
        MetricsStore store;
        store.add({{topic(u"a"_s), {0, 1000, 5}}, {topic(u"b"_s), {0, 4 * kMinuteMs, 0}}});
        QCOMPARE(store.newest(topic(u"a"_s)), 5.0);
        store.add({{topic(u"b"_s), {4 * kMinuteMs, 6 * kMinuteMs, 7, Source::Unwatched}}});
        QVERIFY(std::isnan(store.newest(topic(u"a"_s))));
        QVERIFY(std::isnan(store.newest(topic(u"b"_s))));
    }

    void marksAreInOrder() {
        MetricsStore store;
        store.addMark({500, QStringLiteral("BrokerDied"), QStringLiteral("broker 2 is down"), 2});
        store.addMark({100, QStringLiteral("Note"), QStringLiteral("earlier"), 0});
        QCOMPARE(store.marks().first().timeMs, 100);
    }
};

SAMSA_TEST(SeriesTest)
#include "series_test.moc"
