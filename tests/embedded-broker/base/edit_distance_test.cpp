#include "embedded-broker/base/edit_distance.h"
#include "tests/support/test_registry.h"

#include <QTest>

class EditDistanceTest : public QObject {
    Q_OBJECT
private slots:
    void countsTypingMistakes_data() {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<int>("distance");
        const auto row = [](const char* name, const char* from, const char* to, int distance) {
            QTest::newRow(name) << QString::fromUtf8(from) << QString::fromUtf8(to) << distance;
        };
        row("the same", "topic", "topic", 0);
        row("empty", "", "topic", 5);
        row("left out", "topc", "topic", 1);
        row("replaced", "größe", "gräße", 1);
        row("swapped", "tpoic", "topic", 1);
        row("several", "retnetion.m", "retention.ms", 2);
    }
    void countsTypingMistakes() {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(int, distance);
        QCOMPARE(broker::editDistance(from, to), distance);
        QCOMPARE(broker::editDistance(to.toStdString(), from.toStdString()), distance);
    }
};

SAMSA_TEST(EditDistanceTest)
#include "edit_distance_test.moc"
