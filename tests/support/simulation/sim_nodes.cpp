#include "tests/support/simulation/sim_nodes.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/reopening_disk.h"
#include "embedded-broker/protocol/crc32c.h"

#include <cstdlib>
#include <fmt/format.h>

namespace tests::simulation {

using namespace broker;

SimNodes::SimNodes(std::uint64_t seed, ClusterOptions options)
    : m_options(std::move(options))
    , m_world(seed)
    , m_net(m_world, m_options.delayMin, m_options.delayMax) {
    log::setLevel(std::getenv("SAMSA_TRACE") != nullptr ? log::Level::Info : log::Level::Off);
    if (m_options.voters == 0)
        m_options.voters = m_options.nodes;
    for (int node = 1; node <= m_options.nodes; ++node)
        equip(node);
}

SimNodes::~SimNodes() {
    for (const auto& [node, process] : m_nodes)
        stopProcess(node);
}

int SimNodes::addNode() {
    equip(++m_options.nodes);
    return m_options.nodes;
}

void SimNodes::equip(int node) {
    m_nodes[node].disk.onWrite([this](const std::string& path, std::span<const Slice> pieces) {
        auto checksum = protocol::crc32c(asBytes(path));
        for (const auto& piece : pieces)
            checksum = protocol::crc32c(piece.bytes(), checksum);
        m_world.note(checksum);
    });
}

void SimNodes::broken(const std::string& what) {
    if (m_violation.empty())
        m_violation = fmt::format("{} (at {} ms)", what, toMs(m_world.now().sinceStart));
}

std::string SimNodes::propertiesOf(int node) const {
    std::string voters;
    for (int voter = 1; voter <= m_options.voters; ++voter)
        voters += fmt::format("{}{}@127.0.0.1:{}", voter == 1 ? "" : ",", voter, controllerPort(voter));
    std::string text = fmt::format(
        "process.roles=broker{}\n"
        "node.id={}\n"
        "broker.rack=rack-{}\n"
        "controller.quorum.voters={}\n"
        "controller.listener.names=CONTROLLER\n"
        "inter.broker.listener.name=PEERS\n"
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,PEERS:PLAINTEXT,CONTROLLER:PLAINTEXT\n"
        "listeners=PLAINTEXT://127.0.0.1:{},PEERS://127.0.0.1:{}{}\n"
        "log.dirs={}\n"
        "broker.session.timeout.ms=1500\n"
        "broker.heartbeat.interval.ms=300\n",
        isVoter(node) ? ",controller" : "", node, node, voters, clientPort(node), peerPort(node),
        isVoter(node) ? fmt::format(",CONTROLLER://127.0.0.1:{}", controllerPort(node)) : "", m_options.logDirs);
    if (!m_options.settings.contains("min.insync.replicas="))
        text += "min.insync.replicas=2\ndefault.replication.factor=3\n";
    if (m_options.snapshotBytes > 0)
        text += fmt::format("metadata.log.max.record.bytes.between.snapshots={}\nmetadata.max.retention.bytes=1\n",
                            m_options.snapshotBytes);
    for (const auto& [name, value] : m_changedSettings)
        text += fmt::format("{}={}\n", name, value);
    return text + m_options.settings;
}

void SimNodes::start(int node, node::Unformatted unformatted) {
    Process& process = m_nodes.at(node);
    if (process.node)
        return;
    const auto config = node::BrokerConfig::parse(propertiesOf(node));
    if (!config)
        return broken(config.error().message);
    m_world.process = node;
    process.scheduler = std::make_unique<SimScheduler>(m_world, node);
    process.random = makeSeededRandom(m_world.random().next());
    process.pool = std::make_unique<SimPool>(m_world, *process.scheduler, m_options.diskMin, m_options.diskMax);
    process.stack = std::make_unique<SimStack>(m_net, *process.scheduler, node);
    if (m_options.diskRules != DiskRules::Linux)
        process.view = makeForeignDisk(process.disk, m_options.diskRules);
    if (m_options.diskRules == DiskRules::Windows)
        process.view = makeReopeningDisk(std::move(process.view));
    Disk& disk = process.view ? *process.view : process.disk;
    node::NodeSeams seams{*process.scheduler, *process.pool, disk, *process.stack, *process.random};
    seams.tuneLogs = m_options.tuneLogs;
    if (onAttach)
        seams.attach = std::bind_front(onAttach, node);
    auto started = node::formatIfNeeded(disk, *process.random, process.scheduler->wallNow(), *config,
                                        kSimulatedClusterId, {}, unformatted);
    if (started) {
        process.node = std::make_unique<node::Node>(*config, seams);
        process.node->onReady([&process] { process.ready = true; });
        process.node->onStopped([&process](Result<void> result) { process.exit = std::move(result); });
        started = process.node->start();
    }
    if (!started)
        process.exit = std::move(started);
    reap(node);
}

void SimNodes::stop(int node, node::StopScope scope) {
    if (running(node))
        scheduler(node)->post([this, node, scope] { m_nodes.at(node).node->stop(scope); });
}

void SimNodes::stopProcess(int node) {
    Process& process = m_nodes.at(node);
    if (process.stack) {
        process.stack->die();
        process.scheduler->die();
    }
    process.node.reset();
    process.stack.reset();
    process.pool.reset();
    process.scheduler.reset();
    process.random.reset();
    process.ready = false;
    process.exit.reset();
}

void SimNodes::reap(int node) {
    Process& process = m_nodes.at(node);
    if (process.disk.poweredOff()) {
        stopProcess(node);
        return process.disk.powerOn(m_world.random());
    }
    if (!process.exit)
        return;
    const auto result = *process.exit;
    stopProcess(node);
    process.disk.killed();
    if (!result)
        onFailure ? onFailure(node, result.error())
                  : broken(fmt::format("node {} has failed: {}", node, result.error().message));
}

void SimNodes::kill(int node) {
    if (!running(node))
        return;
    stopProcess(node);
    disk(node).killed();
}

void SimNodes::powerCut(int node) {
    if (!running(node))
        return;
    stopProcess(node);
    disk(node).powerOn(m_world.random());
}

void SimNodes::pause(int node) {
    if (running(node))
        scheduler(node)->pause();
}

void SimNodes::resume(int node) {
    if (running(node))
        scheduler(node)->resume();
}

bool SimNodes::step(Instant end) {
    m_world.process = 0;
    if (!m_world.step(end))
        return false;
    if (m_world.process >= 1 && m_world.process <= m_options.nodes)
        reap(m_world.process);
    return true;
}

void SimNodes::run(Duration time) {
    runUntil(time, [] { return false; });
}

bool SimNodes::runUntil(Duration limit, const std::function<bool()>& done) {
    const Instant end = m_world.now() + limit;
    while (m_violation.empty()) {
        if (done())
            return true;
        if (!step(end))
            return done();
    }
    return false;
}

} // namespace tests::simulation
