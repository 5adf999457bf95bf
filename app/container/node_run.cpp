#include "app/container/node_run.h"

#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/path_values.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/settings_check.h"
#include "embedded-broker/platform/own_program.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/settings/topic_list.h"
#include "embedded-broker/settings/values.h"

#include <cerrno>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace app::container {

using namespace broker::cluster;
using broker::ErrorCode;
using broker::fail;
using broker::Result;

namespace {

/// Containers that are given no ID must agree on one.
constexpr const char* kDefaultClusterId = "U2Ftc2EgY29udGFpbmVycw";
constexpr std::uint16_t kRegistryPort = 8081;
constexpr int kLogPauseMs = 100;

std::string readyMark() {
    return clusterDirectory(kDefaultClusterName) + "/ready";
}

void say(std::string_view sentence) {
    platform::writeAll(platform::kStandardOutput, fmt::format("samsa: {}\n", sentence));
}

/// Reads what scripts/kafka-tool has kept of `kafka-storage format`.
std::string formatOption(const char* name) {
    return readFile(fmt::format("{}/format/{}", stateDirectory(), name), 1 << 20).value_or("");
}

/// Testcontainers formats with a new random ID at every start, so the ID of existing data comes before that one.
std::string clusterIdOf(const Container& container, const NodeSettings& node) {
    if (auto given = container.variable("CLUSTER_ID"); !given.empty())
        return given;
    for (const auto& folder : node.logDirectories)
        for (const auto& each : broker::readJavaProperties(readFile(folder + "/meta.properties", 4096).value_or("")))
            if (each.name == "cluster.id")
                return each.value;
    const std::string formatted = formatOption("cluster-id");
    return formatted.empty() ? kDefaultClusterId : formatted;
}

/// The lab reads a node's files at their usual place in the cluster's folder, so links lead from there.
Result<void> linkLogDirectories(const NodeSettings& node, const ClusterFile& file, const ClusterPaths& paths) {
    const auto links = paths.logDirectories(node.id, file.logDirectories);
    for (std::size_t i = 0; i < node.logDirectories.size(); ++i) {
        const std::string& folder = node.logDirectories[i];
        const std::string probe = platform::makeDirectories(folder) ? platform::makeUniqueDirectory(folder + "/.") : "";
        if (probe.empty()) {
            const auto error = broker::systemError("write to", folder, errno);
            return fail(error.code, error.message + ". Give the folder to the container's user, which is 1000 by "
                                                    "default, or mount a volume at /var/lib/kafka/data instead.");
        }
        platform::removeDirectory(probe);
        if (std::error_code ignored; i < links.size()) {
            platform::removeFile(links[i]);
            std::filesystem::create_directory_symlink(std::filesystem::absolute(folder), links[i], ignored);
        }
    }
    return {};
}

Result<void> writeCluster(const Container& container, const NodeSettings& node, const ClusterPaths& paths) {
    const auto lock = TRY(lockAllClusters());
    if (ClusterClient::connect(kDefaultClusterName))
        return fail(ErrorCode::Busy, "This container's node is already running.");
    platform::removeFile(readyMark());
    const SecretPaths secrets{paths.directory};
    TRY(makePrivateDirectory(secrets.security()));
    TRY(makePrivateDirectory(paths.node(node.id)));

    ClusterFile file;
    file.name = kDefaultClusterName;
    file.verbatim = true;
    file.clusterId = clusterIdOf(container, node);
    file.registryPort = node.hasRegistry ? kRegistryPort : 0;
    file.logDirectories = std::clamp(static_cast<int>(node.logDirectories.size()), 1, kLogDirectoriesMax);
    if (const auto given = node.settings.find("default.replication.factor"); given != node.settings.end())
        file.replicationFactor = static_cast<int>(broker::settings::wholeNumber(given->second).value_or(1));
    if (const auto before = loadCluster(paths, file.name))
        file.clock = before->clock;
    for (const auto& [name, value] : node.settings)
        file.settings.emplace_back(name, escapedProperty(value));
    if (!node.settings.contains("samsa.link.secret.file"))
        file.settings.emplace_back("samsa.link.secret.file", escapedProperty(secrets.linkSecret()));
    file.nodes = {{.id = node.id, .controller = node.isController}};
    auto& plan = file.nodes.front();
    for (const auto& listener : listenersOf(file, plan))
        if (auto& port = listener.controller ? plan.controllerPort : plan.port; port == 0)
            port = listener.port;
    if (plan.port == 0)
        plan.port = plan.controllerPort;

    TRY(checkSettings(file, paths));
    TRY(linkLogDirectories(node, file, paths));
    platform::removeFile(secrets.linkSecret()); // The last start may have had the public one.
    if (!node.linkSecret.empty())
        TRY(replaceFile(secrets.linkSecret(), node.linkSecret));
    if (const std::string users = formatOption("scram-users"); !users.empty())
        TRY(replaceFile(secrets.scramUsers(), users));
    return saveCluster(paths, file);
}

/// Copies what is added to a log file to the standard output.
class LogCopy {
public:
    explicit LogCopy(std::string path)
        : m_path(std::move(path)) {
        platform::removeFile(m_path); // The container's log already has the earlier runs.
    }

    void update() {
        const auto named = platform::factsOf(m_path);
        const auto open = platform::factsOf(m_file.get());
        if (named && (!open || open->id != named->id)) { // A long log is replaced when its process restarts.
            copy();
            m_file = platform::openFile(m_path, platform::Open::Read);
        }
        copy();
    }

private:
    void copy() {
        if (std::string text; m_file && platform::readAll(m_file.get(), text, SIZE_MAX))
            platform::writeAll(platform::kStandardOutput, text);
    }

    std::string m_path;
    Descriptor m_file;
};

class NodeRun {
public:
    NodeRun(const ClusterPaths& paths, broker::NodeId id, std::string topics)
        : m_paths(paths)
        , m_id(id)
        , m_topics(std::move(topics))
        , m_logs{LogCopy(paths.logFile(id)), LogCopy(paths.registryLog())} {}

    Result<void> run(const platform::SignalWatch& signals) {
        ClusterSpec spec;
        spec.lease = true;
        m_client = TRY(ClusterClient::start(spec));
        TRY(m_client->send({.action = Action::Subscribe}));
        m_startRequest = TRY(m_client->send({.action = Action::Start}));
        for (;;) {
            std::array<platform::Awaited, 2> awaited{{{m_client->fd()}, {signals.descriptor()}}};
            platform::waitFor(awaited, kLogPauseMs);
            const auto messages = m_client->receive();
            for (auto& log : m_logs)
                log.update();
            if (!messages)
                return m_isStopping ? m_outcome : std::unexpected(messages.error());
            for (const auto& message : *messages)
                std::visit([this](const auto& each) { handle(each); }, message);
            while (const auto arrival = signals.take())
                if (arrival->signal != platform::Signal::Child)
                    stop({});
            // As process 1, this one also has to reap every orphan in the container.
            while (const auto news = platform::nextChildNews())
                if (news->pid == m_topicCreator && news->kind == platform::ChildNews::Kind::Ended)
                    news->ending.succeeded() ? announce() : stop(topicFailure());
        }
    }

private:
    static Result<void> topicFailure() {
        return fail(ErrorCode::Unavailable, "The topics of SAMSA_TOPICS could not be created.");
    }

    void handle(const Reply& reply) {
        if (m_wasAskedToStop || (reply.id != m_startRequest && reply.id != 0))
            return;
        if (!reply.result)
            return stop(std::unexpected(reply.result.error()));
        m_hasStarted = true;
        if (m_topics.empty())
            return announce();
        const std::string program = platform::besideThisProgram("samsa-broker").data();
        m_topicCreator = platform::spawn({.program = program,
                                          .arguments = {program, "--create-topics", m_topics, m_paths.properties(m_id)},
                                          .withParent = platform::Signal::Kill});
        if (m_topicCreator < 0)
            stop(topicFailure());
    }

    void handle(const Event& event) {
        m_isStopping = m_isStopping || event.kind == EventKind::ClusterStopping;
        if (event.kind != EventKind::NodeDied || !m_hasStarted)
            return;
        const std::string ending = fmt::format("Node {} {}.", m_id, event.status.nodes.front().lastExit);
        if (event.expected || (!m_isStopping && hasDiskFault()))
            say(ending + " The lab caused this, so the container keeps running.");
        else
            stop(fail(ErrorCode::Unavailable, ending));
    }

    static bool hasDiskFault() {
        return LabClient(kDefaultClusterName).callWithText("faults", "{}").value_or("").contains(R"("verb":"disk")");
    }

    void announce() {
        if (m_isStopping)
            return;
        if (!platform::openFile(readyMark(), platform::Open::Create))
            return stop(std::unexpected(broker::systemError("create", readyMark(), errno)));
        say(fmt::format("Node {} is ready. The next two lines are for tools that wait for Kafka's log.", m_id));
        say(fmt::format("[BrokerLifecycleManager id={}] Transitioning from RECOVERY to RUNNING.", m_id));
        say(fmt::format("[KafkaRaftServer nodeId={}] Kafka Server started", m_id));
    }

    void stop(Result<void> outcome) {
        if (m_outcome)
            m_outcome = std::move(outcome);
        m_isStopping = true;
        if (!std::exchange(m_wasAskedToStop, true)) // If this fails, the supervisor has already ended.
            static_cast<void>(m_client->send({.action = Action::Stop}));
    }

    ClusterPaths m_paths;
    broker::NodeId m_id;
    std::string m_topics;
    std::array<LogCopy, 2> m_logs;
    std::optional<ClusterClient> m_client;
    RequestId m_startRequest = 0;
    platform::Pid m_topicCreator = 0;
    bool m_hasStarted = false;
    bool m_isStopping = false;
    bool m_wasAskedToStop = false;
    Result<void> m_outcome;
};

} // namespace

Result<void> runNode(const Container& container) {
    using enum platform::Signal;
    const platform::SignalWatch signals({Terminate, Interrupt, Child});
    const auto node = TRY(translate(container));
    const std::string topics = container.variable("SAMSA_TOPICS");
    if (const auto parsed = broker::settings::parseTopicList(topics); !topics.empty() && !parsed)
        return fail(parsed.error().code, "SAMSA_TOPICS: " + parsed.error().message);
    if (!node.skipped.empty())
        say(fmt::format("Skipped, because Samsa has no such settings: {}", fmt::join(node.skipped, ", ")));
    for (const auto& path : node.unusedFiles)
        say(fmt::format("{} is not used, because another file or the KAFKA_* variables replace it.", path));
    const auto paths = pathsOf(kDefaultClusterName);
    TRY(writeCluster(container, node, paths));
    return NodeRun(paths, node.id, topics).run(signals);
}

Result<void> checkHealth() {
    const auto status = clusterStatus(kDefaultClusterName);
    if (!status || !status->serving() || !platform::exists(readyMark()))
        return fail(ErrorCode::Unavailable, "The node does not serve.");
    if (status->registry && status->registry->state != NodeState::Running)
        return fail(ErrorCode::Unavailable, "The schema registry does not serve.");
    return {};
}

} // namespace app::container
