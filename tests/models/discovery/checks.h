#pragma once
// What the tests of this folder share.

#include "tests/support/fake_providers.h"
#include "tests/support/test_registry.h"

#include <QTest>

#define VERIFY_OK(result) QVERIFY2(result, (result) ? "" : qPrintable((result).error().toString()))
#define VERIFY_FAILS(result, errorCode, words)                                                                         \
    do {                                                                                                               \
        const auto outcome = (result);                                                                                 \
        QVERIFY(!outcome);                                                                                             \
        QCOMPARE(toString(outcome.error().code), toString(models::ErrorCode::errorCode));                              \
        QVERIFY2(outcome.error().toString().contains(QLatin1String(words)), qPrintable(outcome.error().toString()));   \
    } while (false)

namespace tests {

inline void addProviderRows() {
    QTest::addColumn<QString>("id");
    for (const char* id : {"heroku", "aiven", "ovh", "confluent", "msk"})
        QTest::newRow(id) << QString::fromLatin1(id);
}

inline FakeProvider::Provider providerOfRow() {
    QFETCH(QString, id);
    return models::providers::providerWithId(id).value();
}

} // namespace tests
