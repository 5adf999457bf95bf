// Random topics that grow, expire and are compacted while Samsa looks, is closed, and looks again.
#include "tests/models/past/topic_reading.h"
#include "tests/support/test_registry.h"

#include <QDataStream>
#include <QRandomGenerator>
#include <QTest>

using namespace models;
using tests::TopicReading;

class TopicPropertyTest : public QObject {
    Q_OBJECT

    struct Run {
        explicit Run(quint32 seed)
            : random(seed) {
            reading.partition(random.bounded(3));
            reading.topic().isCompacted = isCompacted;
            reading.cluster.knowsNewestTimestamp = random.bounded(4) > 0;
        }

        void advance() {
            const qint64 next = step + random.bounded(1, 40);
            for (auto& partition : reading.topic().partitions) {
                const int busyPercent = random.bounded(4) * 33;
                for (qint64 each = step; each < next; ++each)
                    if (random.bounded(100) < busyPercent)
                        partition.timestamps += tests::ModelOffsets::every(
                            random.bounded(20'000, 700'000), TopicReading::at(each) + random.bounded(2) * 1234,
                            TopicReading::at(each + 1));
                const qint64 end = partition.timestamps.size();
                if (expires && random.bounded(3) == 0)
                    partition.begin += random.bounded(end - partition.begin + 1);
                if (isCompacted && end > 1)
                    for (qint64 offset = random.bounded(end), left = 40; offset < end - 1 && left > 0; --left)
                        partition.compacted.insert(offset++);
            }
            step = next;
            reading.cluster.nowMs = TopicReading::at(step);
            reading.period = {TopicReading::at(step - random.bounded(1, 60)), reading.cluster.nowMs,
                              TopicReading::kStepMs / random.bounded(1, 3)};
            reading.budget.limit.requests = isThrifty ? random.bounded(60) : 3000;
        }

        [[nodiscard]] qint64 truth(qsizetype index) {
            const qint64 fromMs = reading.period.fromMs + index * reading.period.stepMs;
            qint64 count = 0;
            for (const auto& partition : std::as_const(reading.topic().partitions))
                count += std::ranges::lower_bound(partition.timestamps, fromMs + reading.period.stepMs) -
                         std::ranges::lower_bound(partition.timestamps, fromMs);
            return count;
        }

        QRandomGenerator random;
        const bool isCompacted = random.bounded(3) == 0;
        const bool expires = random.bounded(2) == 0;
        const bool isThrifty = random.bounded(3) == 0;
        TopicReading reading;
        qint64 step = 0;
    };

private slots:
    void noStepIsWrongWithoutSayingSo() {
        for (quint32 seed = 1; seed <= 200; ++seed) {
            Run run(seed);
            TopicReading& reading = run.reading;
            for (int look = 0; look < 6; ++look) {
                run.advance();
                reading.cluster.lookedUp.clear();
                const QString steps = reading.read();
                const QByteArray where = QStringLiteral("seed %1, look %2: %3").arg(seed).arg(look).arg(steps).toUtf8();
                QVERIFY2(reading.budget.spent.requests <= reading.budget.limit.requests, where);
                for (qsizetype i = 0; i < reading.counts.size(); ++i) {
                    const auto& [messages, reason] = reading.counts[i];
                    if (messages == 0 || reason.isEmpty())
                        QVERIFY2(messages == run.truth(i), where + " at " + QByteArray::number(i));
                    QVERIFY2(reason.isEmpty() || run.isCompacted || run.expires || run.isThrifty, where);
                }
                if (!reading.budget.hasRunOut) {
                    const auto asked = reading.cluster.lookedUp + reading.cluster.sampled;
                    QVERIFY2(reading.read() == steps, where);
                    QVERIFY2(reading.cluster.lookedUp + reading.cluster.sampled == asked, where);
                    const auto& times = reading.cluster.lookedUp;
                    QVERIFY2(QSet(times.begin(), times.end()).size() == times.size(), where);
                }
                if (run.random.bounded(2) == 0)
                    reading.reopen();
            }
        }
    }

    void damagedBytesGiveTheLogOrNothing() {
        TopicReading reading;
        reading.write(0, 3);
        reading.cluster.write(reading.name, 0, {TopicReading::at(6)});
        reading.write(3, 12);
        reading.read();
        const QByteArray bytes = toBytes(reading.log());
        reading.logs[reading.name].partitions[0].mayBeRewound = true;
        QVERIFY(past::topicLogFromBytes(bytes) == reading.log());
        const auto handler = qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString&) {});
        const auto restore = qScopeGuard([handler] { qInstallMessageHandler(handler); });
        for (qsizetype i = 0; i < bytes.size(); ++i) {
            QByteArray damaged = bytes;
            damaged[i] = static_cast<char>(damaged[i] ^ (1 << (i % 8)));
            for (const auto& log : {past::topicLogFromBytes(damaged), past::topicLogFromBytes(bytes.left(i))})
                QVERIFY(log == past::TopicLog() || log == reading.log());
        }
    }

    void aLogOfTheReleasedFormatOpens() {
        QByteArray plain;
        QDataStream out(&plain, QIODevice::WriteOnly);
        out.setVersion(QDataStream::Qt_6_0);
        const auto write = [&out](const QList<qint64>& numbers) {
            for (const qint64 number : numbers)
                out << number;
        };
        out << QStringLiteral("orders") << QStringLiteral("id") << qint64{9000} << true << false << false << qint64{-1}
            << false << false << qint64{0} << qint32{1};
        write({0, 70, 0, 0, 1000, 8000, 0, 70, 0}); // The partition's offsets and timestamps.
        out << qint32{1};
        write({5000, 40, 10});                                                        // A lookup.
        out << qint32{1} << qint64{40} << false << true << qint64{5010} << qint64{0}; // A finding.
        out << QMap<qint64, qint64>();
        const past::TopicLog log = past::topicLogFromBytes('\2' + qCompress(plain));
        QCOMPARE(log.partitions.size(), 1);
        QCOMPARE(log.partitions[0].findings.value(40).oldestMs, 5010);
        QCOMPARE(endAt(log, 0, 5000).value_or(-1), 40);
    }

    void oldLookupsAreThinned() {
        TopicReading reading(300);
        reading.partition().isOrdered = true;
        reading.write(0, 300, 60);
        reading.budget.limit.requests = 5000;
        QVERIFY(reading.lookUp(tests::ModelOffsets::every(40'000, reading.period.fromMs, reading.period.toMs)));
        reading.reopen();
        QCOMPARE_LE(reading.log().partitions[0].lookups.size(), 2000);
        for (const qint64 step : {100, 200, 299})
            QCOMPARE(endAt(reading.log(), 0, TopicReading::at(step)).value_or(-1), 60 * step);

        const qsizetype bytesMax = toBytes(reading.log()).size() / 2;
        const QByteArray bytes = toBytes(reading.log(), bytesMax);
        QCOMPARE_LE(bytes.size(), bytesMax);
        QCOMPARE(endAt(past::topicLogFromBytes(bytes), 0, TopicReading::at(299)).value_or(-1), 60 * 299);
    }
};

SAMSA_TEST(TopicPropertyTest)
#include "topic_property_test.moc"
