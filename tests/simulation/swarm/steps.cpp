#include "tests/simulation/swarm/steps.h"

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/replication/replica_manager.h"
#include "tests/support/old_transaction_record.h"

#include <fmt/ranges.h>

namespace tests::swarm {

namespace {

constexpr int kNodesMax = 6;

template <class T>
const T& pickFrom(const std::vector<T>& choices, int pick) {
    return choices[static_cast<std::size_t>(pick) % choices.size()];
}

/// docs/lab.md tells users to restart transactional producers and Kafka Streams. A queue's member could stay, but it
/// keeps positions in the history between its requests.
bool staysConnected(const Line& client) {
    const auto kind = client.word("kind");
    return kind != "transactional" && kind != "streams" && kind != "queue";
}

} // namespace

Steps::Steps(Stage& stage)
    : lab(stage.nodes)
    , damage(stage, lab)
    , admin(std::make_unique<Admin>(stage))
    , m_stage(stage)
    , m_nodes(stage.nodes) {}

void Steps::startClient(std::size_t index) {
    const Line& spec = m_stage.plan.clients[index];
    const auto kind = spec.word("kind");
    const auto make = kind == "reader"         ? makeReader
                      : !groupOf(spec).empty() ? makeGroupMember
                      : kind == "queue"        ? makeQueueMember
                                               : makeProducer;
    clients[index].reset();
    clients[index] = make(m_stage, spec, static_cast<int>(index));
    clients[index]->start();
}

void Steps::startClients() {
    clients.resize(m_stage.plan.clients.size());
    for (std::size_t index = 0; index < clients.size(); ++index)
        if (!clients[index])
            startClient(index);
}

void Steps::forAllNodes(const std::function<void(int)>& action) {
    for (int node = 1; node <= m_nodes.nodeCount(); ++node)
        action(node);
}

Steps::Target Steps::aim(const Line& step) {
    Target target{step.verb, step.word("topic", "log"), step.number("partition"), 0, 0, step.number("pick"), {}};
    target.random = broker::makeSeededRandom(target.pick);
    const auto stateNow = [&]() -> const broker::metadata::PartitionState* {
        const auto* topic = lab.image().topic(target.topic);
        return topic == nullptr ? nullptr : pickFrom(topic->partitions, target.partition).get();
    };
    if (const auto* before = stateNow(); before != nullptr && step.word("on") == "change")
        m_nodes.runUntil(seconds(2), [&, epoch = before->partitionEpoch] {
            return stateNow() == nullptr || stateNow()->partitionEpoch != epoch;
        });
    m_nodes.run(milliseconds(step.number("after")));

    const auto* state = stateNow();
    if (state != nullptr)
        target.partition %= static_cast<int>(lab.image().topic(target.topic)->partitions.size());
    const auto replicaOtherThan = [&](int node) {
        auto others = state != nullptr ? state->replicas : std::vector<int>();
        std::erase(others, node);
        return others.empty() ? std::max(node, 0) % m_nodes.nodeCount() + 1 : pickFrom(others, target.pick);
    };
    const auto role = step.word("node");
    target.node = step.number("node", 1 + target.pick % m_nodes.nodeCount());
    if (state != nullptr && role == "leader" && state->leader > 0)
        target.node = state->leader;
    if (state != nullptr && role == "follower")
        target.node = replicaOtherThan(state->leader);
    if (const auto* parts = lab.partsOf(target.node); role == "controller" && parts && parts->activeController() > 0)
        target.node = parts->activeController();
    target.node = std::clamp(target.node, 1, m_nodes.nodeCount());
    target.other = replicaOtherThan(target.node);
    return target;
}

bool Steps::take(const Line& step) {
    const Target target = aim(step);
    damage.noteReplicas();
    m_stage.print(0, fmt::format("=== {} (node {}, other {}, {}-{}, pick {})", step.verb, target.node, target.other,
                                 target.topic, target.partition, target.pick));
    for (const auto family : {&Steps::onProcesses, &Steps::onLinks, &Steps::onDisks, &Steps::onClients, &Steps::onData,
                              &Steps::onAssignments})
        if (const Taken taken = (this->*family)(target))
            return *taken;
    m_stage.fail("plan", fmt::format("there is no step named '{}'", step.verb));
    return false;
}

Steps::Taken Steps::onProcesses(const Target& target) {
    using broker::node::StopScope;
    const auto& verb = target.verb;
    std::vector<int> down;
    forAllNodes([&](int node) {
        if (!m_nodes.running(node))
            down.push_back(node);
    });
    if (verb == "kill")
        m_nodes.kill(target.node);
    else if (verb == "power-cut")
        m_nodes.powerCut(target.node);
    else if (verb == "power-cut-soon")
        m_nodes.disk(target.node).powerOffAfter(target.pick % 40);
    else if (verb == "stop")
        m_nodes.stop(target.node, StopScope::Node);
    else if (verb == "kill-all")
        forAllNodes([this](int node) { m_nodes.kill(node); });
    else if (verb == "power-cut-all")
        forAllNodes([this](int node) { m_nodes.powerCut(node); });
    else if (verb == "stop-all")
        forAllNodes([this](int node) { m_nodes.stop(node, StopScope::WholeCluster); });
    else if (verb == "start" && down.empty())
        return false;
    else if (verb == "start" && target.pick % 3 == 0)
        forAllNodes([this](int node) { damage.start(node); });
    else if (verb == "start")
        damage.start(pickFrom(down, target.pick / 3));
    else if (verb == "pause")
        m_nodes.pause(target.node);
    else if (verb == "resume")
        forAllNodes([this](int node) { m_nodes.resume(node); });
    else if (verb == "skew" && m_nodes.running(target.node))
        m_nodes.scheduler(target.node)->setSkew(target.random->between(-kSkewMaxMs, kSkewMaxMs));
    else
        return verb == "skew" ? Taken(false) : Taken();
    return true;
}

Steps::Taken Steps::onLinks(const Target& target) {
    const auto& verb = target.verb;
    if (verb == "cut")
        m_nodes.cut(target.node, target.other == target.node ? 0 : target.other);
    else if (verb == "cut-one-way")
        m_nodes.net().cutOneWay(target.node, target.other == target.node ? 0 : target.other);
    else if (verb == "isolate")
        forAllNodes([&](int node) { m_nodes.cut(target.node, node == target.node ? 0 : node); });
    else if (verb == "cut-client")
        m_nodes.net().cutOneWay(kFirstClientProcess + target.pick % std::max<int>(1, std::ssize(clients)), target.node);
    else if (verb == "heal")
        m_nodes.heal();
    else
        return {};
    return true;
}

Steps::Taken Steps::onDisks(const Target& target) {
    const auto& verb = target.verb;
    auto& disk = m_nodes.disk(target.node);
    if (verb == "disk-full") {
        m_filled.insert(target.node);
        disk.setFull(true);
    } else if (verb == "hold-files") {
        m_filled.insert(target.node);
        disk.setHeld(true);
    } else if (verb == "fail-sync") {
        m_failedSyncs.insert(target.node);
        disk.failNextSync();
    } else if (verb == "disk-free") {
        forAllNodes([this](int node) {
            m_nodes.disk(node).setFull(false);
            m_nodes.disk(node).setHeld(false);
        });
    } else if (verb == "drop-cache") {
        disk.dropCache();
    } else if (verb == "copy-disk") {
        damage.copyDisk(target.node);
    } else if (verb == "replace-disk" || verb == "lose-disk" || verb == "flip-bit" || verb == "flip-header" ||
               verb == "lose-journal" || verb == "lose-partition" || verb == "older-disk") {
        const auto what = damage.inflict(verb, target.node, *target.random);
        m_stage.print(0, "damaged " + what.value_or("nothing, because too much would be at stake"));
        return what.has_value();
    } else {
        return {};
    }
    return true;
}

Steps::Taken Steps::onClients(const Target& target) {
    static const std::vector<Lab::Words> kErrors{{"Produce", "REQUEST_TIMED_OUT"},
                                                 {"Produce", "REQUEST_TIMED_OUT"},
                                                 {"Produce", "NOT_ENOUGH_REPLICAS"},
                                                 {"Produce", "NOT_LEADER_OR_FOLLOWER"},
                                                 {"Produce", "NOT_LEADER_OR_FOLLOWER", "--after"},
                                                 {"EndTxn", "COORDINATOR_NOT_AVAILABLE", "--after"},
                                                 {"OffsetCommit", "NOT_COORDINATOR", "--after"},
                                                 {"Fetch", "NOT_LEADER_OR_FOLLOWER"}};
    static const Lab::Words kRequests{"Produce",         "Produce",      "Produce",   "EndTxn",     "InitProducerId",
                                      "TxnOffsetCommit", "OffsetCommit", "SyncGroup", "ShareFetch", "ShareAcknowledge"};
    const auto& verb = target.verb;
    const auto lasting = [&](Lab::Words words) {
        words.insert(words.end(), {"--chance", target.random->below(2) == 0 ? "0.5" : "1"});
        m_stage.print(0, fmt::format("fault {}", fmt::join(words, " ")));
        lab.addRule(words, milliseconds(target.random->between(100, 1500)));
        return true;
    };
    if (verb == "error") {
        auto words = pickFrom(kErrors, target.pick);
        words.insert(words.begin(), verb);
        return lasting(words);
    }
    if (verb == "lose-response")
        return lasting({verb, pickFrom(kRequests, target.pick)});
    if (verb == "hold")
        return lasting({verb, pickFrom(kRequests, target.pick), fmt::format("{}ms", target.random->between(10, 1500))});
    if (verb == "like-kafka") {
        lab.setLikeKafka(target.pick % 2 == 0);
        return true;
    }
    std::vector<std::size_t> chosen;
    for (std::size_t index = 0; index < clients.size(); ++index) {
        const Line& spec = clients[index]->spec();
        const bool member = !groupOf(spec).empty();
        if (verb == "crash-client" || (verb == "prompt" && spec.number("pause") == 0) ||
            ((verb == "fence" || verb == "expire-transaction") && spec.word("kind") == "transactional") ||
            ((verb == "rebalance" || verb == "loading") && member))
            chosen.push_back(index);
    }
    if (chosen.empty()) {
        constexpr std::array kVerbs{"crash-client", "prompt", "fence", "expire-transaction", "rebalance", "loading"};
        return std::ranges::count(kVerbs, verb) > 0 ? Taken(false) : Taken();
    }
    const std::size_t index = pickFrom(chosen, target.pick);
    if (verb == "crash-client")
        startClient(index);
    else if (verb == "prompt")
        clients[index]->prompt();
    else if (verb == "rebalance")
        lab.act({verb, groupOf(clients[index]->spec())});
    else if (verb == "loading")
        lab.addRule({verb, groupOf(clients[index]->spec()), "1s"}, seconds(1));
    else
        lab.act({verb, clients[index]->name()});
    return true;
}

/// The partitions' next coordinators must convert their logs, with the clients' transactions in them.
bool Steps::writeOldRecord(const Target& target) {
    bool written = false;
    const auto* topic = lab.image().topic("__transaction_state");
    for (int index = 0; topic != nullptr && index < std::ssize(topic->partitions); ++index) {
        const int leader = topic->partitions[static_cast<std::size_t>(index)]->leader;
        if (lab.partsOf(leader) == nullptr)
            continue;
        lab.partsOf(leader)->scheduler.post([this, leader, index, id = fmt::format("old-{}", target.pick)] {
            auto* parts = lab.partsOf(leader);
            if (parts == nullptr)
                return;
            const auto record = oldTransactionRecord(id);
            broker::protocol::RecordBatchBuilder batch;
            batch.append(parts->scheduler.wallNow(), record.key.bytes(), record.value->bytes());
            broker::replication::AppendRequest request;
            request.entries.push_back({{"__transaction_state", index}, batch.build()});
            request.acks = 1;
            request.options.origin = broker::storage::AppendOptions::Origin::Coordinator;
            parts->replicas->append(std::move(request), [](const auto&) {});
        });
        written = true;
    }
    return written;
}

Steps::Taken Steps::onData(const Target& target) {
    const auto& verb = target.verb;
    if (verb == "old-record")
        return writeOldRecord(target);
    if (verb == "snapshot")
        return snapshot(*target.random);
    if (verb == "rewind")
        return rewind(*target.random);
    if (verb == "reset")
        return reset(*target.random);
    if (verb == "clock") {
        const auto ms = pickFrom<std::int64_t>({kDayMs / 24, 2 * kDayMs, 8 * kDayMs}, target.pick);
        m_stage.history.jumps.push_back({lab.advance(ms), ms});
    } else if (verb == "compact") {
        for (const char* topic : {"table", "__consumer_offsets", "__transaction_state"})
            if (lab.image().topic(topic) != nullptr)
                lab.compact(topic);
    } else if (verb == "delete-records" && m_stage.history.topics.contains("log")) {
        admin->spawn(admin->deleteRecords("log", target.partition % m_stage.partitions()));
    } else if (verb == "recreate" && m_stage.history.topics.contains("churn")) {
        admin->spawn(admin->recreate("churn"));
    } else {
        return verb == "delete-records" || verb == "recreate" ? Taken(false) : Taken();
    }
    return true;
}

Steps::Taken Steps::onAssignments(const Target& target) {
    const auto& verb = target.verb;
    if (verb == "move-leader") {
        lab.act({verb, fmt::format("{}:{}", target.topic, target.partition)});
    } else if (verb == "reassign") {
        std::vector<int> replicas;
        for (auto draws = target.random->between(1, 4); draws > 0; --draws)
            if (const auto node = target.random->between(1, m_nodes.nodeCount());
                std::ranges::count(replicas, node) == 0)
                replicas.push_back(static_cast<int>(node));
        if (replicas.size() == 1 && damage.isUnnoticedOn(replicas.front()))
            return false;
        m_stage.print(0, fmt::format("to {}", replicas));
        admin->spawn(admin->reassign(target.topic, target.partition, replicas));
    } else if (verb == "cancel-reassignment") {
        admin->spawn(admin->reassign(target.topic, target.partition, std::nullopt));
    } else if (verb == "move-directory") {
        const auto directories = logDirectories(m_stage.plan.cluster.number("directories", 1));
        admin->spawn(
            admin->moveToDirectory(target.node, target.topic, target.partition, pickFrom(directories, target.pick)));
    } else if (verb == "add-broker" && m_nodes.nodeCount() < kNodesMax) {
        m_nodes.start(m_nodes.addNode());
    } else {
        return verb == "add-broker" ? Taken(false) : Taken();
    }
    return true;
}

std::vector<simulation::SimNodeFiles> Steps::nodeFiles() {
    std::vector<simulation::SimNodeFiles> files;
    forAllNodes([&](int node) {
        files.push_back(
            {node,
             m_nodes.isVoter(node),
             {{.port = simulation::clientPort(node)}, {.name = "PEERS", .port = simulation::peerPort(node)}},
             logDirectories(m_stage.plan.cluster.number("directories", 1)),
             &m_nodes.disk(node)});
    });
    return files;
}

bool Steps::snapshot(broker::Random& random) {
    auto taken = simulation::takeSnapshot(nodeFiles(), random, m_nodes.world().wallNow());
    if (taken)
        m_snapshot = {std::move(*taken), m_stage.history, lab.clock};
    else if (!damage.any() && !taken.error().message.contains("none is in sync"))
        m_stage.fail("snapshot", "a snapshot of undamaged disks failed: " + taken.error().message);
    return taken.has_value();
}

void Steps::abandonHistory() {
    damage.excuseNoSilentLoss();
    if (const auto finding = check(m_stage.history))
        m_stage.fail(finding->rule, finding->text);
    for (auto& client : clients)
        staysConnected(client->spec()) ? client->disconnect() : client.reset();
    admin = std::make_unique<Admin>(m_stage);
    forAllNodes([this](int node) {
        m_nodes.kill(node);
        m_nodes.disk(node).setHeld(false);
    });
    ++m_stage.restarts;
    m_nodes.changeSetting("samsa.rewound", "true");
}

void Steps::continueFrom(History history, const broker::DataClock& clock) {
    // Connected producers may still be sending these.
    for (const auto& [id, write] : m_stage.history.writes)
        if (write.outcome == Outcome::Unknown && write.transaction == 0)
            history.writes.try_emplace(id, write);
    m_stage.history = std::move(history);
    lab.clock = clock;
    lab.forgetImage();
    damage.forget();
    m_nodes.heal();
    forAllNodes([this](int node) { m_nodes.start(node); });
}

bool Steps::rewind(broker::Random& random) {
    if (!m_snapshot)
        return false;
    abandonHistory();
    const auto restored = simulation::rewind(m_snapshot->files, nodeFiles(), simulation::kSimulatedClusterId, m_marks,
                                             random, m_nodes.world().wallNow());
    if (!restored)
        m_stage.fail("snapshot", "a rewind failed: " + restored.error().message);
    // In the snapshot's history, every call that was under way has an unknown outcome.
    continueFrom(m_snapshot->history, m_snapshot->clock);
    startClients();
    admin->spawn(admin->createTopics());
    return true;
}

/// Does what resetCluster() in cluster/keeping.cpp does, except that the cluster keeps its ID, which no client reads.
bool Steps::reset(broker::Random& random) {
    abandonHistory();
    forAllNodes([&](int node) {
        auto& disk = m_nodes.disk(node);
        disk.powerOn(random); // No unsynced change of the old files may come to light later.
        disk.heal();
        for (const auto& directory : logDirectories(2))
            disk.removeTree(directory).value();
        disk.syncDirectory("/").value();
    });
    m_marks.skipForReset(m_nodes.world().wallNow());
    m_nodes.changeSetting("samsa.first.producer.id", std::to_string(m_marks.nextProducerId));
    History empty;
    empty.topics = m_stage.history.topics;
    empty.queueCommittedOnly = m_stage.history.queueCommittedOnly;
    continueFrom(std::move(empty), {});
    admin->spawn(admin->setUp());
    if (!m_nodes.runUntil(seconds(90), [this] { return admin->done(); }))
        m_stage.fail("stalled", "the cluster that was reset is still waiting for " + admin->waitsFor());
    startClients();
    return true;
}

void Steps::heal() {
    m_stage.print(0, "=== everything heals");
    m_nodes.heal();
    lab.heal();
    forAllNodes([this](int node) {
        m_nodes.disk(node).heal();
        m_nodes.resume(node);
        damage.start(node);
    });
}

} // namespace tests::swarm
