#pragma once
// What the tests of this folder share.

#include "models/network/dial.h"
#include "tests/support/fake_kubectl.h"

#include <QTest>
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace tests {

inline models::network::Deadline inOneMinute() {
    return std::chrono::steady_clock::now() + std::chrono::minutes(1);
}

inline pid_t pidOfCall(const QString& call) {
    return call.section(u' ', 0, 0).toInt();
}

/// Waits for a process, whoever its parent is.
inline bool processEnds(pid_t pid) {
    const platform::Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
    pollfd fd{process.get(), POLLIN, 0};
    return !process || ::poll(&fd, 1, 60'000) > 0;
}

/// A route with a context of its own, so that it shares no forward with another test.
inline models::network::Route freshRoute(FakeKubectl& kubectl, const QString& cluster = {}) {
    static int count = 0;
    const QString context = FakeKubectl::kContext + QString::number(++count);
    kubectl.addContext(context);
    return models::network::Route::toKubernetes(context, QStringLiteral("kafka"), cluster).value();
}

inline QJsonObject brokerLabels(const char* cluster = "main") {
    return {{"strimzi.io/cluster", cluster}, {"strimzi.io/broker-role", "true"}};
}

/// "CODE: WHY" of an error, or "no error".
template <class T>
QString errorText(const models::Result<T>& result) {
    return result ? QStringLiteral("no error") : toString(result.error().code) + ": " + result.error().why;
}

} // namespace tests

#define VERIFY_GOOD(result) QVERIFY2(result, qPrintable(tests::errorText(result)))
#define VERIFY_FAILS(expression, errorCode, phrase)                                                                    \
    do {                                                                                                               \
        const QString seenError = tests::errorText(expression);                                                        \
        QVERIFY2(seenError.startsWith(toString(models::ErrorCode::errorCode)) && seenError.contains(phrase),           \
                 qPrintable(seenError));                                                                               \
    } while (false)
