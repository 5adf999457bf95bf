// The registry's writes to a real broker, through a relay that can hold Produce requests back.

#include "app/registry/schemas_topic.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <arpa/inet.h>
#include <atomic>
#include <mutex>
#include <thread>
#include <unistd.h>

namespace app::registry {
namespace {

using namespace std::chrono_literals;

sockaddr_in loopbackAt(std::uint16_t port) {
    return {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
}

int connectTo(int socket, std::uint16_t port) {
    const sockaddr_in address = loopbackAt(port);
    const int result = ::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address);
    return result == 0 || errno == EINPROGRESS ? 0 : errno;
}

/// Returns the frame with its size, or nothing when the connection has ended.
std::string readFrame(int socket) {
    std::uint32_t size = 0;
    if (::recv(socket, &size, sizeof size, MSG_WAITALL) != sizeof size)
        return {};
    std::string frame(reinterpret_cast<const char*>(&size), sizeof size);
    frame.resize(sizeof size + ntohl(size));
    return ::recv(socket, frame.data() + sizeof size, ntohl(size), MSG_WAITALL) == ntohl(size) ? frame : std::string();
}

class Relay {
public:
    explicit Relay(std::uint16_t brokerPort)
        : m_brokerPort(brokerPort) {
        sockaddr_in address = loopbackAt(0);
        socklen_t size = sizeof address;
        if (::bind(m_listener, reinterpret_cast<sockaddr*>(&address), size) != 0 || ::listen(m_listener, 16) != 0 ||
            ::getsockname(m_listener, reinterpret_cast<sockaddr*>(&address), &size) != 0)
            qFatal("the relay cannot listen");
        port = ntohs(address.sin_port);
        m_accepting = std::jthread([this] { accept(); });
    }
    /// The clients have closed their connections by now.
    ~Relay() {
        ::shutdown(m_listener, SHUT_RDWR);
        m_accepting.join();
        ::close(m_listener);
    }

    /// Delivers the requests that were held back, and returns how many of them the broker has answered.
    int deliverLate() {
        const std::lock_guard lock(m_mutex);
        int answered = 0;
        for (const auto& frame : std::exchange(m_held, {})) {
            const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
            connectTo(socket, m_brokerPort);
            ::send(socket, frame.data(), frame.size(), MSG_NOSIGNAL);
            answered += readFrame(socket).empty() ? 0 : 1;
            ::close(socket);
        }
        return answered;
    }

    std::uint16_t port = 0;
    std::atomic<int> producesToHold = 0; ///< Each of these also ends its connection.

private:
    void accept() {
        std::vector<std::jthread> connections;
        for (int client = 0; (client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0;)
            connections.emplace_back([this, client] {
                const int broker = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
                if (connectTo(broker, m_brokerPort) == 0) {
                    const std::jthread responses([=, this] { pass(broker, client, false); });
                    pass(client, broker, true);
                }
                ::close(broker);
                ::close(client);
            });
    }
    void pass(int from, int to, bool requests) {
        for (std::string frame; !(frame = readFrame(from)).empty();) {
            if (requests && frame[4] == 0 && frame[5] == 0 && producesToHold > 0) {
                const std::lock_guard lock(m_mutex);
                --producesToHold;
                m_held.push_back(frame);
                break;
            }
            ::send(to, frame.data(), frame.size(), MSG_NOSIGNAL);
        }
        ::shutdown(from, SHUT_RDWR);
        ::shutdown(to, SHUT_RDWR);
    }

    std::uint16_t m_brokerPort;
    int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    std::mutex m_mutex; ///< guards m_held
    std::vector<std::string> m_held;
    std::jthread m_accepting;
};

struct TopicRig {
    tests::ProcessCluster cluster{1, 1};
    Relay relay{cluster.port(1)};
    rd_kafka_t* producer = nullptr; ///< the latest one
    SchemasTopic topic{{{"bootstrap.servers", "127.0.0.1:" + std::to_string(relay.port)},
                        {"message.timeout.ms", "4000"},
                        {"log_level", "0"}}};

    TopicRig() {
        common::prepareEach([this](rd_kafka_conf_t* conf) {
            rd_kafka_conf_set_opaque(conf, this);
            rd_kafka_conf_set_connect_cb(conf, [](int socket, const sockaddr*, int, const char*, void* rig) {
                return connectTo(socket, static_cast<TopicRig*>(rig)->relay.port);
            });
            rd_kafka_conf_interceptor_add_on_new(conf, "test", noteProducer, this);
        });
        if (!cluster.start() || !topic.open(1, 30s))
            qFatal("the cluster does not start: %s", cluster.logs().c_str());
    }
    ~TopicRig() { common::prepareEach({}); }

    static rd_kafka_resp_err_t noteProducer(rd_kafka_t* client, const rd_kafka_conf_t*, void* rig, char*, std::size_t) {
        if (rd_kafka_type(client) == RD_KAFKA_PRODUCER)
            static_cast<TopicRig*>(rig)->producer = client;
        return RD_KAFKA_RESP_ERR_NO_ERROR;
    }
    bool write(const std::string& value) {
        const Entry entry{"key", value};
        return topic.append({&entry, 1}).has_value();
    }
    /// Opens and reads the topic, as the registry does after a failed write. Returns the values of the key.
    std::string reload() {
        std::string values;
        const auto take = [&values](const Entry& entry) { values += entry.key == "key" ? *entry.value + ';' : ""; };
        if (const auto opened = topic.open(1, 30s); !opened)
            return opened.error().message;
        const auto read = topic.read(take);
        return read ? values : read.error().message;
    }
};

} // namespace

class SchemasTopicTest : public QObject {
    Q_OBJECT

private slots:
    void aFirstAttemptThatArrivesLateIsNotAppended() {
        TopicRig rig;
        rig.relay.producesToHold = 1;
        QVERIFY(rig.write("registered") && rig.write("deleted"));
        QCOMPARE(rig.relay.deliverLate(), 1);
        QCOMPARE(rig.reload(), "registered;deleted;");
    }

    void aWriteThatTimedOutCannotUndoALaterOne() {
        TopicRig rig;
        QVERIFY(rig.write("first"));
        rig.relay.producesToHold = INT_MAX;
        QVERIFY(!rig.write("timed out"));
        rig.relay.producesToHold = 0;
        QCOMPARE(rig.reload(), "first;");
        QVERIFY(rig.write("later"));
        QVERIFY(rig.relay.deliverLate() > 0);
        QCOMPARE(rig.reload(), "first;later;");
    }

    void aRestartOfTheBrokerForgetsNoAttempt() {
        TopicRig rig;
        rig.relay.producesToHold = 1;
        QVERIFY(rig.write("registered"));
        rig.cluster.killNode(1);
        QVERIFY(rig.cluster.startNode(1));
        QVERIFY(rig.write("deleted"));
        QCOMPARE(rig.relay.deliverLate(), 1);
        QCOMPARE(rig.reload(), "registered;deleted;");
    }

    void aProducerWithAFatalErrorIsReplaced() {
        TopicRig rig;
        QVERIFY(rig.write("first"));
        rd_kafka_test_fatal_error(rig.producer, RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER, "a test");
        QVERIFY(!rig.write("refused"));
        QCOMPARE(rig.reload(), "first;");
        QVERIFY(rig.write("later"));
    }
};

} // namespace app::registry

using app::registry::SchemasTopicTest;
SAMSA_TEST(SchemasTopicTest)
#include "schemas_topic_test.moc"
