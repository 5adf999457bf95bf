#include "tests/embedded-broker/lab/lab_rig.h"

#include "tests/scenarios/runner/kafka_link.h"
#include "tests/support/cluster_home.h"

#include <sstream>
#include <thread>

namespace tests {

bool labWaitFor(const std::function<bool()>& condition, broker::Duration timeout) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    while (!condition()) {
        if (std::chrono::steady_clock::now() >= deadline)
            return false;
        std::this_thread::sleep_for(broker::milliseconds(10));
    }
    return true;
}

RawConnection::RawConnection(std::shared_ptr<scenarios::KafkaLink> link, std::string clientId)
    : m_link(std::move(link))
    , m_clientId(std::move(clientId)) {}

void RawConnection::write(const broker::Payload& frame) {
    try {
        if (m_link)
            m_link->write(frame);
    } catch (const scenarios::ScenarioError&) { // NOLINT(bugprone-empty-catch): earlier responses can still be read
    }
}

broker::Result<broker::protocol::Reader> RawConnection::nextBody(std::int16_t api, std::int16_t version,
                                                                 broker::Duration timeout) {
    if (!m_link)
        return broker::fail(broker::ErrorCode::Unavailable, "the connection is closed");
    if (!m_link->waitForInput(static_cast<int>(broker::toMs(timeout))))
        return broker::fail(broker::ErrorCode::TimedOut,
                            "no response to " + std::string(broker::protocol::apiName(api)));
    try {
        broker::protocol::Reader reader(m_link->readFrame());
        TRY(broker::protocol::decodeResponseHead(reader, api, version));
        return reader;
    } catch (const scenarios::ScenarioError& error) {
        close();
        return broker::fail(broker::ErrorCode::Unavailable, error.what());
    }
}

bool RawConnection::waitForClose(broker::Duration timeout) {
    return !nextBody(0, 0, timeout) && !m_link;
}

bool RawConnection::isSilentFor(broker::Duration time) {
    return m_link && !m_link->waitForInput(static_cast<int>(broker::toMs(time)));
}

RawClient::RawClient(std::string cluster, std::string clientId, std::string user)
    : m_cluster(std::move(cluster))
    , m_clientId(std::move(clientId))
    , m_user(std::move(user)) {}

broker::Result<RawConnection> RawClient::connect(broker::NodeId node) {
    const auto status = TRY(broker::cluster::recordedStatus(m_cluster));
    const auto found = std::ranges::find(status.nodes, node, &broker::cluster::NodeStatus::id);
    if (found == status.nodes.end())
        return broker::fail(broker::ErrorCode::NotFound, "there is no broker " + std::to_string(node));
    std::optional<scenarios::Login> login;
    if (status.secure) {
        const auto access = TRY(broker::cluster::clusterAccess(m_cluster));
        const auto user = std::ranges::find_if(
            access.users, [this](const auto& each) { return m_user.empty() || each.name == m_user; });
        if (user == access.users.end())
            return broker::fail(broker::ErrorCode::NotFound, "there is no user " + m_user);
        login = {access.caFile, user->name, user->password};
    }
    try {
        return RawConnection(
            std::make_shared<scenarios::KafkaLink>("localhost", found->port, login ? &*login : nullptr), m_clientId);
    } catch (const scenarios::ScenarioError& error) {
        return broker::fail(broker::ErrorCode::Unavailable, error.what());
    }
}

LabRig::LabRig(LabOptions options)
    : m_options(std::move(options))
    , m_lab(std::make_unique<broker::cluster::LabClient>(m_options.name)) {
    static std::weak_ptr<ClusterHome> current;
    m_home = current.lock();
    if (m_home)
        return;
    current = m_home = std::make_shared<ClusterHome>();
    qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
}

LabRig::~LabRig() {
    if (m_lease)
        static_cast<void>(stop());
}

std::unique_ptr<LabRig> LabRig::attach(const std::string& name) {
    return std::make_unique<LabRig>(LabOptions{.name = name});
}

broker::Result<void> LabRig::start() {
    broker::cluster::ClusterSpec spec;
    spec.name = m_options.name;
    spec.lease = true;
    if (!broker::cluster::recordedStatus(spec.name)) {
        spec.firstPort = ClusterHome::freePorts();
        spec.from = m_options.from;
        if (spec.from.empty()) {
            spec.brokers = m_options.brokers;
            spec.secure = m_options.secure;
            spec.registry = m_options.registry;
            std::map<std::string, std::string> settings{{"offsets.topic.num.partitions", "3"},
                                                        {"transaction.state.log.num.partitions", "3"},
                                                        {"group.min.session.timeout.ms", "100"}};
            for (const auto& [key, value] : m_options.settings)
                settings[key] = value;
            spec.settings.assign(settings.begin(), settings.end());
        }
    }
    auto client = TRY(broker::cluster::ClusterClient::start(spec));
    TRY(client.call({.action = broker::cluster::Action::Start}, broker::seconds(120)));
    if (!m_lease || !m_lease->receive())
        m_lease = std::move(client); // A lease on a cluster that is still running is kept.
    m_lab = std::make_unique<broker::cluster::LabClient>(m_options.name);
    return {};
}

broker::Result<void> LabRig::stop() {
    auto client = TRY(broker::cluster::ClusterClient::connect(m_options.name));
    TRY(client.call({.action = broker::cluster::Action::Stop}, broker::seconds(60)));
    m_lease.reset();
    m_lab = std::make_unique<broker::cluster::LabClient>(m_options.name);
    return client.waitForEnd(broker::seconds(60));
}

broker::Result<broker::cluster::ClusterStatus> LabRig::status() const {
    return broker::cluster::clusterStatus(m_options.name);
}

broker::Result<broker::cluster::ClusterStatus> LabRig::act(broker::cluster::Action action, broker::NodeId node) const {
    auto client = TRY(broker::cluster::ClusterClient::connect(m_options.name));
    return client.call({.action = action, .node = node}, broker::seconds(120));
}

broker::Result<nlohmann::json> LabRig::call(std::string_view name, const nlohmann::json& arguments) {
    return m_lab->call(name, arguments);
}

broker::Result<nlohmann::json> LabRig::fault(std::string_view words) {
    std::istringstream stream{std::string(words)};
    std::vector<std::string> list;
    for (std::string word; stream >> word;)
        list.push_back(word);
    return call("fault", {{"words", list}});
}

broker::Result<nlohmann::json> LabRig::heal() {
    return call("heal");
}

RawClient LabRig::client(std::string clientId, std::string user) const {
    return {m_options.name, std::move(clientId), std::move(user)};
}

} // namespace tests
