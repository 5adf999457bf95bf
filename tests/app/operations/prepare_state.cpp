#include "tests/app/operations/prepare_state.h"

#include <QFile>
#include <QTest>

namespace tests {

void prepareState() {
    QFile file(QStringLiteral("state.yaml"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write("topics:\n"
                       "  orders: {partitions: 3, config: {retention.ms: 30d}}\n"
                       "  declared: {partitions: 2, replicas: 2}\n") > 0);
}

} // namespace tests
