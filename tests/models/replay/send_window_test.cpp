// A run keeps its transactions short on a slow link, and rarely waits on a fast one.
#include "models/replay/run/send_window.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace std::chrono_literals;
using models::replay::SendWindow;

class SendWindowTest : public QObject {
    Q_OBJECT
private slots:
    void aFastRunWaitsFourTimes() {
        SendWindow window;
        int waits = 0;
        for (qint64 bytes = 0; bytes < 256 << 20; bytes += 64 << 10) {
            if (window.isFull(bytes)) {
                QVERIFY(!window.noteAcknowledged(bytes, 50ms));
                ++waits;
            }
        }
        QCOMPARE(waits, 4);
    }

    void aSlowTargetGetsThreeSecondsOfData() {
        SendWindow window;
        QVERIFY(window.noteAcknowledged(2'000'000, 20s));
        QVERIFY(!window.isFull(299'999));
        QVERIFY(window.isFull(300'000));
        window.noteFailure();
        QVERIFY(window.isFull(50'000));
    }
};

SAMSA_TEST(SendWindowTest)
#include "send_window_test.moc"
