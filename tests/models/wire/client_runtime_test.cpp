// How brokers are asked: every question has one answer, whatever the brokers do.
#include "models/wire/client_runtime.h"

#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "tests/models/network/fake_ssh.h"
#include "tests/support/loopback.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTest>

#include <unistd.h>

using namespace models;
using namespace models::wire;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using tests::WireBroker;

namespace {

constexpr auto kWaitTimeout = 20s;

Address addressOf(const WireBroker& broker) {
    return {u"127.0.0.1"_s, broker.port()};
}

protocol::MetadataRequest allTopics() {
    protocol::MetadataRequest request;
    request.topics = std::nullopt;
    return request;
}

Result<protocol::MetadataResponse> metadata(ClientRuntime& runtime, const Address& broker,
                                            std::chrono::milliseconds patience = kWaitTimeout) {
    return runtime.wait<protocol::MetadataResponse>(broker, allTopics(), u"metadata"_s, patience);
}

client::ClientConfig configOf(const WireBroker& broker) {
    return {QString::fromStdString(broker.address()), {}, {}};
}

/// What comes of questions that nobody waits for singly.
struct Tally {
    std::atomic<int> answers{0}, errors{0}, cancelled{0}, timedOut{0};
    [[nodiscard]] int all() const { return answers + errors; }
    template <class T>
    void note(const Result<T>& result) {
        if (!result) {
            cancelled += result.error().code == ErrorCode::Cancelled ? 1 : 0;
            timedOut += result.error().code == ErrorCode::TimedOut ? 1 : 0;
        }
        ++(result ? answers : errors);
    }
};

void pollMetadata(ClientRuntime& runtime, const Address& broker, std::chrono::milliseconds patience, Tally& tally) {
    runtime.ask<protocol::MetadataResponse>(broker, allTopics(), u"metadata"_s, patience, {},
                                            [&tally](const auto& answer) { tally.note(answer); });
}

int threadsOfThisProcess(const QByteArray& name) {
    int count = 0;
    const QDir tasks(u"/proc/self/task"_s);
    for (const auto& task : tasks.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QFile file(tasks.filePath(task + u"/comm"_s));
        count += file.open(QIODevice::ReadOnly) && file.readAll().trimmed() == name ? 1 : 0;
    }
    return count;
}

} // namespace

class ClientRuntimeTest : public QObject {
    Q_OBJECT
private slots:
    void aHundredBrokersAndOneThread() {
        std::vector<std::unique_ptr<WireBroker>> brokers;
        for (int id = 1; id <= 100; ++id) {
            brokers.push_back(std::make_unique<WireBroker>(id));
            brokers.back()->start();
        }
        brokers[7]->stopped = true;
        ClientRuntime runtime(configOf(*brokers[0]));
        Tally others, paused;
        for (int turn = 0; turn < 3; ++turn)
            for (const auto& broker : brokers)
                pollMetadata(runtime, addressOf(*broker), 60s, broker == brokers[7] ? paused : others);
        QTRY_COMPARE_WITH_TIMEOUT(others.answers.load(), 3 * 99, 60'000);
        QCOMPARE(others.errors.load(), 0);
        QCOMPARE(threadsOfThisProcess("wire-loop"), 1);
        runtime.cancel(); // what the paused one owes is answered now
        QTRY_COMPARE_WITH_TIMEOUT(paused.errors.load(), 3, 20'000);
    }

    void aPausedBrokerCostsItsOwnAnswersAndComesBack() {
        WireBroker broker;
        broker.start();
        ClientRuntime runtime(configOf(broker));
        QVERIFY(metadata(runtime, addressOf(broker)));
        broker.stopped = true;
        Tally tally;
        for (int i = 0; i < 5; ++i)
            pollMetadata(runtime, addressOf(broker), 50ms, tally);
        QTRY_COMPARE_WITH_TIMEOUT(tally.all(), 5, 30'000);
        QCOMPARE(tally.timedOut.load(), 5);
        broker.stopped = false;
        const auto again = metadata(runtime, addressOf(broker));
        QVERIFY2(again, again ? "" : qPrintable(again.error().toString()));
    }

    /// Brokers close connections that are idle, and may do so just when somebody asks.
    void aKeptConnectionThatDiedIsReplaced() {
        std::atomic<int> asked{0};
        WireBroker broker;
        broker.hangsUp = [&asked](std::int16_t key) {
            return key == protocol::MetadataRequest::kApiKey && ++asked == 2;
        };
        broker.start();
        ClientRuntime runtime(configOf(broker));
        QVERIFY(metadata(runtime, addressOf(broker)));
        const auto second = metadata(runtime, addressOf(broker));
        QVERIFY2(second, second ? "" : qPrintable(second.error().toString()));
        QCOMPARE(asked.load(), 3);
        QCOMPARE(broker.connections.load(), 2);
    }

    /// A change that may have arrived is not sent again: a topic would be there already, records would be deleted
    /// twice.
    void aChangeIsSentOnce() {
        std::atomic<int> asked{0};
        WireBroker broker;
        broker.hangsUp = [&asked](std::int16_t key) {
            return key == protocol::MetadataRequest::kApiKey && ++asked == 2;
        };
        broker.start();
        ClientRuntime runtime(configOf(broker));
        QVERIFY(metadata(runtime, addressOf(broker)));
        const auto change = runtime.wait<protocol::MetadataResponse>(addressOf(broker), allTopics(), u"metadata"_s,
                                                                     kWaitTimeout, {}, true);
        QVERIFY(!change);
        QVERIFY2(change.error().code == ErrorCode::TimedOut &&
                     change.error().why.contains(u"may still have been applied"_s),
                 qPrintable(change.error().toString()));
        QCOMPARE(asked.load(), 2);
        QVERIFY(metadata(runtime, addressOf(broker)));
    }

    void whoAlwaysHangsUpIsNotAskedForEver() {
        std::atomic<int> asked{0};
        WireBroker broker;
        broker.hangsUp = [&asked](std::int16_t key) {
            return key == protocol::MetadataRequest::kApiKey && ++asked > 0;
        };
        broker.start();
        ClientRuntime runtime(configOf(broker));
        const auto answer = metadata(runtime, addressOf(broker));
        QVERIFY(!answer);
        QVERIFY(answer.error().code == ErrorCode::Unreachable);
        QCOMPARE(asked.load(), 1);
    }

    void aRefusedPortSaysSoAtOnce() {
        const auto free = tests::listenOnLoopback();
        ::close(free.fd);
        ClientRuntime runtime(client::ClientConfig{u"127.0.0.1:%1"_s.arg(free.port), {}, {}});
        for (int i = 0; i < 3; ++i) {
            const auto answer = metadata(runtime, {u"127.0.0.1"_s, free.port});
            QVERIFY(!answer);
            QVERIFY2(answer.error().why.contains(u"refused"_s), qPrintable(answer.error().toString()));
        }
    }

    /// An ssh takes every connection, and closes it when nobody is there: its own words say why.
    void whatSshSaysIsTheReason() {
        const auto free = tests::listenOnLoopback();
        ::close(free.fd);
        const tests::FakeSsh ssh("closed.far=" + QByteArray::number(free.port));
        for (const auto& protocol : {u"PLAINTEXT"_s, u"SSL"_s}) {
            client::ClientConfig config{u"closed.far:9092"_s, {}, {}};
            config.set(u"security.protocol"_s, protocol);
            config.set(u"samsa.proxy"_s,
                       u"ssh://runtime@works"_s); // a user of its own: the other tests' ssh knows other names
            ClientRuntime runtime(config);
            for (int i = 0; i < 2; ++i) {
                const auto answer = metadata(runtime, {u"closed.far"_s, 9092});
                QVERIFY(!answer);
                QVERIFY2(answer.error().why.contains(u"Connection refused"_s), qPrintable(answer.error().toString()));
            }
        }
    }

    /// TCP, TLS, versions and two messages of a login: more round trips than the question has patience for.
    void aDistantBrokerIsConnectedFirstAndTimedThen() {
        WireBroker broker;
        const QByteArray certificate = broker.useTls("127.0.0.1");
        broker.plainUsers = {{"me", "secret"}};
        broker.distance = 300ms;
        broker.start();
        client::ClientConfig config = configOf(broker);
        for (const auto& [name, value] :
             std::initializer_list<std::pair<QString, QString>>{{u"security.protocol"_s, u"SASL_SSL"_s},
                                                                {u"sasl.mechanism"_s, u"PLAIN"_s},
                                                                {u"sasl.username"_s, u"me"_s},
                                                                {u"sasl.password"_s, u"secret"_s},
                                                                {u"ssl.ca.pem"_s, QString::fromLatin1(certificate)}})
            config.set(name, value);
        ClientRuntime runtime(config);
        for (int i = 0; i < 3; ++i) {
            const auto answer = metadata(runtime, addressOf(broker), 100ms);
            QVERIFY2(answer, answer ? "" : qPrintable(answer.error().toString()));
        }
        QCOMPARE(broker.connections.load(), 1);
    }

    /// Attempt after attempt would lock an account.
    void aRefusedLoginIsNotTriedWithEveryQuestion() {
        WireBroker broker;
        broker.plainUsers = {{"me", "secret"}};
        broker.start();
        client::ClientConfig config = configOf(broker);
        for (const auto& [name, value] :
             std::initializer_list<std::pair<QString, QString>>{{u"security.protocol"_s, u"SASL_PLAINTEXT"_s},
                                                                {u"sasl.mechanism"_s, u"PLAIN"_s},
                                                                {u"sasl.username"_s, u"me"_s},
                                                                {u"sasl.password"_s, u"wrong"_s}})
            config.set(name, value);
        ClientRuntime runtime(config);
        QElapsedTimer timer;
        timer.start();
        for (int i = 0; i < 20; ++i)
            QVERIFY(metadata(runtime, addressOf(broker)).error().code == ErrorCode::AuthenticationFailed);
        const auto pauses = timer.elapsed() / std::chrono::milliseconds(BrokerConnection::kRefusedPause).count();
        QVERIFY(broker.connections <= 1 + pauses);
    }

    void aQuotaIsWaitedFor() {
        WireBroker broker;
        broker.logs[0];
        broker.throttledFetches = 2;
        broker.throttleMs = 200;
        broker.start();
        ClientRuntime runtime(configOf(broker));
        protocol::FetchRequest request;
        request.topics.resize(1);
        request.topics[0].topic = broker.topic;
        request.topics[0].partitions.resize(1);
        for (int i = 0; i < 3; ++i) {
            const auto answer =
                runtime.wait<protocol::FetchResponse>(addressOf(broker), request, u"fetch"_s, 5s, {.last = 12});
            QVERIFY2(answer, answer ? "" : qPrintable(answer.error().toString()));
        }
        QCOMPARE(broker.fetches.load(), 3);
        QCOMPARE(broker.fetchesTooEarly, 0);
    }

    void eachBrokerHasItsOwnVersions() {
        WireBroker old(1), fresh(2), without(3);
        old.lastVersions[protocol::ListOffsetsRequest::kApiKey] = 1;
        without.lastVersions[protocol::ListOffsetsRequest::kApiKey] = -1;
        ClientRuntime runtime(configOf(old));
        protocol::ListOffsetsRequest request;
        request.topics.resize(1);
        request.topics[0].partitions.resize(1);
        for (auto* broker : {&old, &fresh, &without}) {
            broker->logs[0].push_back({0, 42, {}});
            broker->start();
            const auto answer = runtime.wait<protocol::ListOffsetsResponse>(addressOf(*broker), request, u"offsets"_s,
                                                                            kWaitTimeout, {.first = 1});
            if (broker == &without) {
                QVERIFY(!answer);
                QVERIFY(answer.error().code == ErrorCode::Unsupported);
            } else {
                QVERIFY2(answer, answer ? "" : qPrintable(answer.error().toString()));
                QCOMPARE(answer->topics[0].partitions[0].offset, 42);
            }
        }
        QVERIFY(metadata(runtime, addressOf(without))); // what it does not have costs nothing else
    }

    void itMayEndInsideAnAnswer() {
        WireBroker broker;
        broker.start();
        auto runtime = std::make_shared<ClientRuntime>(configOf(broker));
        Tally tally;
        auto* const raw = runtime.get();
        raw->ask<protocol::MetadataResponse>(addressOf(broker), allTopics(), u"metadata"_s, kWaitTimeout, {},
                                             [runtime = std::move(runtime), &tally](const auto& answer) mutable {
                                                 pollMetadata(*runtime, {u"127.0.0.1"_s, 1}, kWaitTimeout, tally);
                                                 runtime.reset();
                                                 tally.note(answer);
                                             });
        QTRY_COMPARE_WITH_TIMEOUT(tally.all(), 2, 20'000);
        QCOMPARE(tally.answers.load(), 1);
        QCOMPARE(tally.cancelled.load(), 1);
    }
};

SAMSA_TEST(ClientRuntimeTest)
#include "client_runtime_test.moc"
