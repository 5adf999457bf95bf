// What the history of a mostly idle cluster with 2,000 topics and 1,000 groups costs.
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <ctime>

using namespace models::series;
using namespace Qt::StringLiterals;
using tests::kMidnightMs;

class HistoryCostTest : public QObject {
    Q_OBJECT
    static constexpr int kKeys = 8000;
    QRandomGenerator m_random{1};

    static SeriesKey keyOf(int number) {
        return {Quantity::MessagesPerSecond, Scope::Topic, u"production.payments.settlement-events.v%1"_s.arg(number)};
    }
    /// Of every 80 keys, five are busy, one grows steadily, ten are constant, and the rest wake a few times a day.
    static bool isBusy(int number) { return number % 80 < 5; }
    double valueOf(int number, qint64 timeMs, qint64 lengthMs) {
        if (isBusy(number))
            return m_random.bounded(1000.0);
        if (number % 80 == 5)
            return static_cast<double>(timeMs - kMidnightMs);
        if (number % 80 < 16)
            return number;
        return m_random.bounded(8 * kHourMs) < lengthMs ? m_random.bounded(10.0) : 0;
    }

    /// It is 0 where the system does not say.
    static qint64 bytesWritten() {
        QFile file(u"/proc/self/io"_s);
        if (!file.open(QIODevice::ReadOnly))
            return 0;
        return file.readAll().split('\n').value(1).split(' ').value(1).toLongLong();
    }

private slots:
    void ninetyDaysFitIntoTheFile() {
        constexpr int kScale = 100;
        const qint64 endMs = kMidnightMs + 90 * kDayMs;
        const QTemporaryDir folder;
        const auto history = History::open(folder.filePath(u"history.db"_s)).value();
        const qint64 emptyBytes = history->prune(kMidnightMs).result().value();
        for (qint64 fromMs = kMidnightMs, toMs = 0; fromMs < endMs; fromMs = toMs) {
            // The earlier days come in longer portions and pieces, because they are thinned by the end anyway.
            const bool isRecent = endMs - fromMs <= 4 * kDayMs;
            toMs = fromMs + (isRecent ? kHourMs : 12 * kHourMs);
            PiecesByKey portion;
            for (int number = 0; number < kKeys / kScale; ++number) {
                const qint64 measuredMs = isBusy(number) ? 5000 : kMinuteMs;
                const qint64 lengthMs = isRecent ? measuredMs : 5 * kMinuteMs;
                auto& pieces = portion[keyOf(number)];
                for (qint64 startMs = fromMs; startMs < toMs; startMs += lengthMs)
                    appendPiece(pieces,
                                Piece::ofLevel(startMs, startMs + lengthMs, valueOf(number, startMs, lengthMs)));
            }
            QVERIFY(history->append(u"c"_s, portion).result());
        }
        const qint64 estimate = (history->prune(endMs).result().value() - emptyBytes) * kScale;
        qInfo("90 days take about %lld MB", estimate / 1'000'000);
        QVERIFY(estimate < History::Limits().bytesMax * 3 / 4);
        const auto past = history->read(u"c"_s, {keyOf(0)}, kMidnightMs, endMs, kHourMs).result();
        QVERIFY(totalOf(past->pieces.value(keyOf(0)), kMidnightMs, endMs).isExact);
    }

    void aMinuteCostsLittle() {
        constexpr qint64 kMinutes = 61;
        const QTemporaryDir folder;
        tests::Recording run(folder.filePath(u"history.db"_s));
        QList<SeriesKey> keys;
        for (int number = 0; number < kKeys; ++number)
            keys.append(keyOf(number));
        const qint64 bytesBefore = bytesWritten();
        const std::clock_t clockBefore = std::clock();
        for (qint64 round = 1; round <= kMinutes * 12; ++round) {
            const qint64 nowMs = kMidnightMs + round * 5000;
            QList<Measurement> measurements;
            for (int number = 0; number < kKeys; ++number) {
                const qint64 rounds = isBusy(number) ? 1 : 6;
                if ((round + number) % rounds == 0)
                    measurements.append({keys[number], Piece::ofLevel(nowMs - rounds * 5000, nowMs,
                                                                      valueOf(number, nowMs, rounds * 5000))});
            }
            run.store.add(measurements);
            if (nowMs % Recorder::kFlushEveryMs == 0) {
                run.recorder.flush();
                run.settle();
            }
        }
        const qint64 bytes = (bytesWritten() - bytesBefore) / kMinutes;
        const qint64 processorMs = qint64(std::clock() - clockBefore) * 1000 / CLOCKS_PER_SEC / kMinutes;
        qInfo("A minute writes %lld kB and takes %lld ms", bytes / 1000, processorMs);
        QCOMPARE(run.recorder.problem(), QString());
        QVERIFY(bytes < 2'000'000);
        QVERIFY(processorMs < 300);
    }
};

SAMSA_TEST(HistoryCostTest)
#include "history_cost_test.moc"
