#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/dispatch.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/describe_cluster_request.h"
#include "embedded-broker/protocol/messages/describe_cluster_response.h"
#include "embedded-broker/protocol/messages/unregister_controller_request.h"
#include "embedded-broker/protocol/messages/unregister_controller_response.h"
#include "embedded-broker/security/authorizer.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QFile>
#include <QTest>
#include <set>

using namespace broker;
using namespace broker::handlers;

namespace {

Slice flat(const Payload& payload) {
    std::vector<std::byte> bytes;
    for (const auto& part : payload.parts())
        std::ranges::copy(std::get<Slice>(part).bytes(), std::back_inserter(bytes));
    return Slice::take(std::move(bytes));
}

class KeptAnswer final : public ReplyPath {
public:
    explicit KeptAnswer(std::shared_ptr<std::vector<std::byte>> into)
        : m_into(std::move(into)) {}
    void answer(Payload response) override {
        const auto bytes = flat(response);
        m_into->assign(bytes.bytes().begin(), bytes.bytes().end());
    }
    void nothing() override {}
    void refuse(std::string) override {}

private:
    std::shared_ptr<std::vector<std::byte>> m_into;
};

/// Sends the request as a user without any ACL.
template <class Response>
void expectRefusalOnController(const auto& request, std::int16_t version) {
    tests::ManualScheduler scheduler;
    const auto random = makeSeededRandom(1);
    const HandlerTable table = allHandlers(true);
    BrokerContext broker{.scheduler = scheduler, .random = *random, .table = table, .settings = {}};
    broker.image = std::make_shared<metadata::MetadataImage>();
    broker.authorizer = std::make_shared<const security::Authorizer>(
        security::Authorizer::Options{.superUsers = {"User:admin"}, .allowEveryoneIfNoAclFound = false});
    const auto client = std::make_shared<Origin>();
    client->role = Role::Controller;
    client->principal = "User:alice";
    const auto answers = std::make_shared<std::vector<std::byte>>();
    dispatch(broker, client, flat(protocol::encodeRequest(request, version, 1, {})),
             std::make_unique<KeptAnswer>(answers));
    constexpr std::size_t kHeaderBytes = 5; // correlation id, no tagged fields
    QVERIFY(answers->size() > kHeaderBytes);
    const auto body = Slice::take(std::vector(answers->begin() + kHeaderBytes, answers->end()));
    protocol::Reader reader(body);
    const auto response = Response::decode(reader, version);
    QVERIFY(response && response->errorCode == protocol::code(protocol::KafkaError::ClusterAuthorizationFailed));
}

} // namespace

class AccessTest : public QObject {
    Q_OBJECT
private slots:
    /// An API that is served but that nobody tries without rights is a way in.
    void everyApiIsTriedWithoutRights() {
        const HandlerTable table = allHandlers(true);
        std::set<std::string> tried{
            "ApiVersions", "SaslHandshake", "SaslAuthenticate", // for everybody
            "UnregisterController"}; // below: Apache Kafka has it since 4.4, the scenarios run on 4.3
        for (const auto& entry :
             QDir(QStringLiteral(SAMSA_SOURCE_DIR "/tests/scenarios/secure")).entryInfoList(QDir::Files)) {
            QFile file(entry.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const QByteArray& line : file.readAll().split('\n'))
                if (line.startsWith("# API: "))
                    tried.insert(line.mid(7).toStdString());
        }
        int served = 0;
        for (const auto& api : protocol::apiTable()) {
            if (table.find(Role::Broker, api.key) == nullptr)
                continue;
            ++served;
            const std::string name(protocol::apiName(api.key));
            QVERIFY2(tried.contains(name), ("no scenario tries " + name).c_str());
        }
        QCOMPARE(served, 77); // as many as a broker of Apache Kafka 4.4.0
    }
    void whoMayNotAlterTheClusterUnregistersNoController() {
        expectRefusalOnController<protocol::UnregisterControllerResponse>(protocol::UnregisterControllerRequest{}, 0);
    }
    void listingControllersNeedsTheRightToAlterTheCluster() {
        protocol::DescribeClusterRequest request;
        request.endpointType = 2;
        expectRefusalOnController<protocol::DescribeClusterResponse>(request, 1);
    }
    void peersClientsAndAuthorizers() {
        tests::ManualScheduler scheduler;
        const auto random = makeSeededRandom(1);
        const HandlerTable table;
        BrokerContext broker{.scheduler = scheduler, .random = *random, .table = table, .settings = {}};
        broker.image = std::make_shared<metadata::MetadataImage>();
        Origin client;
        client.principal = "User:alice";
        Origin admin;
        admin.principal = "User:admin";
        Origin peer;
        peer.interBroker = true;
        using security::ResourceType;
        // Without an authorizer everybody may do everything but pass for a node.
        QVERIFY(Access(broker, client).topic(Operation::Read, "t"));
        QVERIFY(!Access(broker, client).cluster(Operation::ClusterAction));
        QVERIFY(Access(broker, peer).cluster(Operation::ClusterAction));
        QCOMPARE(Access(broker, client).operations(ResourceType::Topic, "t"), 0xDF8);
        QCOMPARE(Access(broker, client).operations(ResourceType::Cluster, security::kClusterName), 0x1FA0);
        QCOMPARE(Access(broker, client).operations(ResourceType::Group, "g"), 0xD48);
        broker.authorizer = std::make_shared<const security::Authorizer>(
            security::Authorizer::Options{.superUsers = {"User:admin"}, .allowEveryoneIfNoAclFound = false});
        QVERIFY(!Access(broker, client).topic(Operation::Read, "t"));
        QVERIFY(!Access(broker, client).any(Operation::Write, ResourceType::Topic));
        QCOMPARE(Access(broker, client).operations(ResourceType::Topic, "t"), 0);
        QVERIFY(Access(broker, admin).topic(Operation::Read, "t") && Access(broker, admin).cluster(Operation::ClusterAction));
        QVERIFY(!Access(broker, admin).isPeer()); // no replica id is believed of a client, whoever it is
        QVERIFY(Access(broker, peer).topic(Operation::Read, "t"));
    }
};

SAMSA_TEST(AccessTest)
#include "access_test.moc"
