// Thinning a trail loses detail, but never moves a message in time.
#include "models/timeline/json_fields.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using models::timeline::Trail;

class TrailTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kStartMs = 1'800'000'000'000, kHourMs = 3'600'000;

private slots:
    void anOffsetThatStandsStillTakesTwoPoints() {
        Trail trail;
        for (qint64 second = 0; second < 100; ++second)
            trail.note(kStartMs + second * 1000, second < 50 ? 7 : 9);
        QCOMPARE(trail.points.size(), 4);
        QCOMPARE(trail.stillSinceMs(), kStartMs + 50'000);
        trail.note(kStartMs + 100'000, 2);
        QCOMPARE(trail.points.size(), 1);
    }

    void thinningKeepsTheOffsetsAtRoundTimes() {
        for (quint32 seed = 1; seed <= 5; ++seed) {
            QRandomGenerator random(seed);
            Trail whole, thinned;
            qint64 offset = 0, rate = 0;
            for (qint64 nowMs = kStartMs + 1234; nowMs < kStartMs + 40 * kHourMs; nowMs += random.bounded(500, 6000)) {
                if (random.bounded(200) == 0)
                    rate = random.bounded(2) == 0 ? 0 : random.bounded(500);
                offset += rate;
                whole.note(nowMs, offset);
                thinned.note(nowMs, offset);
                thinned.thin(50);
            }
            QVERIFY2(thinned.points.size() < 400, qPrintable(QString::number(thinned.points.size())));
            QCOMPARE(thinned.points.first(), whole.points.first());
            QCOMPARE(thinned.points.last(50), whole.points.last(50));
            QVERIFY(thinned.observedFromMs <= whole.points.last(50).first().timeMs);
            for (qint64 timeMs = kStartMs; timeMs < whole.lastMs(); timeMs += kHourMs)
                QVERIFY(std::abs(thinned.at(timeMs) - whole.at(timeMs)) <= 1);
            for (qint64 timeMs = kStartMs + 35 * kHourMs; timeMs < whole.lastMs(); timeMs += kHourMs / 12)
                QVERIFY(std::abs(thinned.at(timeMs) - whole.at(timeMs)) <= 1);
            QVERIFY(models::timeline::decodedTrail(encodedTrail(thinned)) == thinned);
        }
    }

    void rareChangesKeepTheirTimes() {
        Trail whole, thinned;
        for (qint64 minute = 0; minute < 5 * 60; ++minute) {
            whole.note(kStartMs + minute * 60'000, (minute + 3) / 10);
            thinned.note(kStartMs + minute * 60'000, (minute + 3) / 10);
            thinned.thin(8);
        }
        QCOMPARE(thinned.points, whole.points);
    }
};

SAMSA_TEST(TrailTest)
#include "trail_test.moc"
