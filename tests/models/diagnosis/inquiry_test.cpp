// The earlier ends that a diagnosis reads from timestamps.
#include "models/diagnosis/inquiry.h"
#include "tests/models/past/model_offsets.h"
#include "tests/support/test_registry.h"

#include <QTest>

class InquiryTest : public QObject {
    Q_OBJECT

private slots:
    void aFutureTimestampIsNoPause() {
        constexpr qint64 kNowMs = 1'800'000'000'000;
        const QString topic = QStringLiteral("orders");
        const auto cluster = std::make_shared<tests::ModelOffsets>(kNowMs);
        for (const int partition : {0, 1})
            cluster->write(topic, partition, tests::ModelOffsets::every(1000, kNowMs - 3'600'000, kNowMs));
        cluster->partition(topic, 1).timestamps[3200] = kNowMs + 600'000;
        models::diagnosis::InquiryClients clients{models::client::ClientConfig()};
        clients.offsets = cluster;

        const auto ends = inquire(clients, {.earlierEnds = {{topic, 0}, {topic, 1}}}, kNowMs).earlierEnds;
        using Point = models::timeline::Trail::Point;
        QCOMPARE(ends.value({topic, 0}).points.first(), (Point{kNowMs - 1'800'000, 1800}));
        QCOMPARE(ends.value({topic, 0}).points.last(), (Point{kNowMs - 10'000, 3590}));
        QCOMPARE(ends.value({topic, 1}).points.last(), (Point{kNowMs - 600'000, 3000}));
        QVERIFY(cluster->sampled.isEmpty());
    }
};

SAMSA_TEST(InquiryTest)
#include "inquiry_test.moc"
