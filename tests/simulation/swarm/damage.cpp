#include "tests/simulation/swarm/damage.h"

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/replication/replica_manager.h"

namespace tests::swarm {

namespace {

void syncAll(FakeDisk& disk) {
    disk.fileSystemOf("/")->sync().value();
}

void wipe(FakeDisk& disk) {
    for (const auto& directory : logDirectories(2))
        disk.removeTree(directory).value();
}

/// The zeros at the end of a journal do not count.
std::size_t usedBytes(const std::string& content) {
    return content.find_last_not_of('\0') + 1;
}

template <class Wanted>
std::string anyFile(const FakeDisk& disk, broker::Random& random, Wanted wanted) {
    auto paths = disk.files();
    std::erase_if(paths, [&](const auto& path) { return !wanted(path) || usedBytes(*disk.content(path)) == 0; });
    return paths.empty() ? std::string() : paths[random.below(paths.size())];
}

/// Where the checksum of a batch does not reach, some flipped bits go unnoticed (replication/README.md).
bool isBaseOffset(const std::string& segment, std::size_t byte) {
    protocol::BatchWalker walker(broker::asBytes(segment));
    for (std::size_t start = 0; walker.next(); start = walker.position())
        if (byte >= start && byte < start + 8)
            return true;
    return false;
}

std::string flipIn(FakeDisk& disk, const std::string& path, std::size_t byte, broker::Random& random) {
    auto content = *disk.content(path);
    const auto bit = random.below(8);
    content[byte] = static_cast<char>(content[byte] ^ (1 << bit));
    disk.setContent(path, content);
    return fmt::format("bit {} of byte {} of {}", bit, byte, path);
}

std::string flipBit(FakeDisk& disk, broker::Random& random) {
    const bool segment = random.below(2) == 0;
    const auto path = anyFile(disk, random, [segment](const std::string& each) {
        return segment ? each.ends_with(".log")
                       : !each.ends_with("meta.properties") && !each.ends_with("replication-offset-checkpoint");
    });
    if (path.empty())
        return "nothing";
    const auto content = *disk.content(path);
    // The last bytes of quorum-state are its version, and a node refuses one that it does not know.
    const auto byte = random.below(usedBytes(content) - (path.ends_with("quorum-state") ? 2 : 0));
    if (path.ends_with(".log") && !path.contains("/log-") && isBaseOffset(content, byte))
        return "nothing";
    return flipIn(disk, path, byte, random);
}

/// Aims at what a reader follows before it verifies a batch: the fields from its length to its last offset delta.
std::string flipHeaderBit(FakeDisk& disk, broker::Random& random) {
    const auto path = anyFile(disk, random, [](const std::string& each) { return each.ends_with(".log"); });
    if (path.empty())
        return "nothing";
    const auto content = *disk.content(path);
    std::vector<std::size_t> starts;
    protocol::BatchWalker walker(broker::asBytes(content));
    for (std::size_t start = 0; walker.next(); start = walker.position())
        starts.push_back(start);
    if (starts.empty())
        return "nothing";
    const auto start = random.below(2) == 0 ? starts.front() : starts[random.below(starts.size())];
    constexpr std::size_t kFrom = protocol::batch_layout::kLength, kTo = protocol::batch_layout::kLastOffsetDelta + 4;
    return flipIn(disk, path, start + kFrom + random.below(kTo - kFrom), random);
}

std::string loseJournal(FakeDisk& disk, broker::Random& random) {
    auto path = anyFile(disk, random, [](const std::string& each) { return each.contains(".samsa-journal-"); });
    if (path.empty())
        return "nothing";
    if (auto content = *disk.content(path); random.below(2) == 0)
        disk.setContent(path, content.replace(random.below(usedBytes(content)), 512, 512, '\0'));
    else
        disk.remove(path).value();
    // Without the marks, only the other replicas can tell.
    if (random.below(2) == 0)
        static_cast<void>(disk.remove(path.substr(0, path.rfind('/')) + "/samsa.journal-marks"));
    return path;
}

std::string losePartition(FakeDisk& disk, broker::Random& random) {
    auto path = anyFile(disk, random, [](const std::string& each) {
        return each.ends_with("partition.metadata") && !each.contains("__cluster_metadata");
    });
    if (path.empty())
        return "nothing";
    disk.removeTree(path.substr(0, path.rfind('/'))).value();
    return path;
}

} // namespace

std::vector<std::string> logDirectories(int count) {
    std::vector<std::string> all{"/data", "/more"};
    all.resize(count);
    return all;
}

bool Damage::hasRecovered(int node) {
    // A broker looks at all its old segments within a few seconds of its start.
    const auto* parts = m_lab.partsOf(node);
    if (parts == nullptr || !m_stage.nodes.ready(node) || m_victimStarted > m_stage.now() - seconds(3) ||
        parts->replicas->doubtsCrashedLogs() || m_stage.nodes.disk(node).exists("/data/samsa.emptied") ||
        parts->image->offset() < m_lab.image().offset())
        return false;
    for (const auto& [name, topic] : m_lab.image().topics())
        for (const auto& partition : topic->partitions)
            if (partition->hasReplica(node) && !partition->inIsr(node))
                return false;
    return true;
}

void Damage::noteReplicas() {
    for (int node = 1; node <= m_stage.nodes.nodeCount(); ++node) {
        const auto* parts = m_lab.partsOf(node);
        if (parts == nullptr)
            continue;
        auto& held = m_held[node] = {};
        for (const auto& each : parts->replicas->partitions())
            held[{each->topicPartition().topic, each->topicId(), each->topicPartition().partition}] =
                std::min(each->highWatermark(), each->log().syncedEndOffset());
    }
}

bool Damage::othersHaveEverything(int node, bool mayLoseOnlyReplicas) {
    std::map<Place, Destruction> lost;
    for (const auto& [name, topic] : m_lab.image().topics()) {
        for (int index = 0; index < std::ssize(topic->partitions); ++index) {
            const auto& partition = *topic->partitions[index];
            const auto isOther = [node](int replica) { return replica != node; };
            if (!partition.hasReplica(node))
                continue;
            const bool alone =
                std::ranges::none_of(partition.isr, isOther) && std::ranges::none_of(partition.elr, isOther);
            if (partition.leaderRecoveryState != 0 || !partition.lastKnownElr.empty() ||
                (alone && (!mayLoseOnlyReplicas || name.starts_with("__"))))
                return false;
            // A reassignment that is about to complete may leave this replica alone at any moment.
            const auto stays = [&](int replica) {
                return std::ranges::count(partition.removingReplicas, replica) == 0;
            };
            if (!alone && partition.reassigning() && stays(node) &&
                std::ranges::none_of(partition.isr, [&](int replica) { return isOther(replica) && stays(replica); }))
                return false;
            // So may one that the metadata do not show yet, or its cancellation.
            auto original = partition.replicas;
            std::erase_if(original, [&](int one) { return std::ranges::count(partition.addingReplicas, one) > 0; });
            for (auto [open, end] = m_stage.openReassignments.equal_range({name, index}); open != end; ++open)
                if (!alone && open->second.value_or(original) == std::vector{node})
                    return false;
            if (!alone)
                continue;
            const Place place{name, topic->id, index};
            auto& loss = lost[place] = {m_stage.now()};
            for (const int replica : partition.replicas) // Cancelling a reassignment deletes the new replicas.
                if (isOther(replica) && std::ranges::count(partition.addingReplicas, replica) == 0)
                    loss.keptBefore = std::max(loss.keptBefore, m_held[replica][place]);
        }
    }
    m_damagedAt[node] = m_stage.now();
    m_unreported.insert(m_stage.now());
    m_stage.history.destroyed.merge(lost);
    return true;
}

void Damage::lossReportedBy(int node) {
    m_unreported.erase(m_damagedAt[node]);
}

void Damage::excuseNoSilentLoss() {
    std::erase_if(m_stage.history.destroyed, [this](const auto& each) {
        return m_unreported.contains(each.second.at) && m_lab.image().topic(each.first.topicId) != nullptr;
    });
}

bool Damage::isUnnoticedOn(int node) {
    const auto* registration = m_lab.image().broker(node);
    return node == m_victim && registration != nullptr &&
           (registration->epoch == m_victimEpoch || (m_flipped && !hasRecovered(node)));
}

bool Damage::votersAgree() {
    for (int node = 1; m_stage.nodes.isVoter(node); ++node)
        if (const auto* parts = m_lab.partsOf(node);
            parts == nullptr || parts->image->offset() < m_lab.image().offset())
            return false;
    return true;
}

void Damage::copyDisk(int node) {
    auto& copy = m_copies[node] = {};
    const auto& disk = m_stage.nodes.disk(node);
    for (const auto& path : disk.files())
        copy[path] = *disk.content(path);
    if (node == m_victim || !copy.contains("/data/meta.properties"))
        m_copies.erase(node);
}

std::optional<std::string> Damage::inflict(const std::string& verb, int node, broker::Random& random) {
    auto& nodes = m_stage.nodes;
    const bool wholeDisk = verb == "replace-disk" || verb == "lose-disk";
    const bool onlyWritesAndReads = std::ranges::all_of(m_stage.plan.clients, [](const Line& client) {
        return client.word("kind") == "plain" || client.word("kind") == "idempotent" || client.word("kind") == "reader";
    });
    if ((m_victim != 0 && !hasRecovered(m_victim)) || (nodes.isVoter(node) && nodes.options().voters < 3) ||
        m_lab.image().broker(node) == nullptr ||
        (verb == "older-disk" && (!m_copies.contains(node) || !votersAgree())) ||
        !othersHaveEverything(node, wholeDisk && onlyWritesAndReads))
        return {};
    m_any = true;
    m_held.erase(node);
    m_victim = node;
    m_flipped = verb.starts_with("flip");
    m_victimEpoch = m_lab.image().broker(node)->epoch;
    m_victimStarted = kNever;
    nodes.kill(node);
    auto& disk = nodes.disk(node);
    disk.killed();
    disk.setFull(false);
    disk.setHeld(false);
    syncAll(disk);
    std::string what = verb == "flip-bit"         ? flipBit(disk, random)
                       : verb == "flip-header"    ? flipHeaderBit(disk, random)
                       : verb == "lose-journal"   ? loseJournal(disk, random)
                       : verb == "lose-partition" ? losePartition(disk, random)
                                                  : "the whole disk";
    if (wholeDisk || verb == "older-disk")
        wipe(disk);
    if (verb == "older-disk") {
        for (const auto& [path, content] : m_copies.at(node)) {
            disk.createDirectories(path.substr(0, path.rfind('/'))).value();
            syncAll(disk);
            disk.setContent(path, content);
        }
    }
    syncAll(disk);
    m_copies.erase(node);
    m_needsEmptyDisk = wholeDisk;
    if (verb == "replace-disk")
        start(node);
    return what;
}

void Damage::start(int node) {
    using broker::node::Unformatted;
    auto& nodes = m_stage.nodes;
    if (nodes.running(node))
        return;
    const bool replaced = node == m_victim && m_needsEmptyDisk;
    nodes.start(node, replaced ? Unformatted::Replaced : Unformatted::New);
    if (node == m_victim && nodes.running(node)) {
        m_victimStarted = m_stage.now();
        m_needsEmptyDisk = false;
    }
}

bool Damage::followAdvice(int node, std::string_view failure) {
    if (node != m_victim || !failure.contains("move /data/__cluster_metadata-0 elsewhere"))
        return false;
    auto& disk = m_stage.nodes.disk(node);
    if (disk.removeTree("/data/__cluster_metadata-0") && disk.syncDirectory("/data"))
        m_needsEmptyDisk = true;
    return true;
}

void Damage::forget() {
    m_victim = 0;
    m_copies.clear();
    m_held.clear();
}

} // namespace tests::swarm
