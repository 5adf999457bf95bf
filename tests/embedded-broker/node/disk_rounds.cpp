// Damages the disks of brokers under load, round after round, and checks that nothing acknowledged is lost, that each
// replica is whole again on its own disk, that committed group offsets never go back, and that the broker's log names
// what was wrong.
//
//   disk_rounds --broker PATH [--rounds 60] [--seed 1] [--only FAULT,...] [--directory DIR] [--port 23000] [--nodes 3]
//               [--log-dirs 1] [--partitions 3] [--rate 500] [--set NAME=VALUE]...
//
// PATH is a samsa-broker-faulty-disk. Each round has a seed of its own, one above the last one's: it says the fault,
// the victim, and all that is left to chance. Exit code 0 = all rounds held; else the command that repeats the round
// stands in the last line.

#include "tests/embedded-broker/node/disk_faults.h"
#include "tests/embedded-broker/node/kill_client.h"
#include "tests/embedded-broker/node/kill_runner.h"
#include "tests/embedded-broker/node/message_load.h"
#include "tests/embedded-broker/node/replica_files.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <thread>

using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t kAcknowledgementsARound = 300;
constexpr auto kWaitTimeout = 60s;

class DiskRounds {
public:
    DiskRounds(const tests::KillOptions& options, std::string_view only, tests::KillCluster& cluster,
               tests::MessageLoad& load)
        : m_options(options)
        , m_cluster(cluster)
        , m_load(load)
        , m_disks(cluster, load.progress())
        , m_admin(tests::makeKillClient(RD_KAFKA_PRODUCER, {{"bootstrap.servers", cluster.bootstrap()}})) {
        for (const auto& fault : tests::DiskFaults::all())
            if (only.empty() || fmt::format(",{},", only).contains(fmt::format(",{},", fault.name)))
                m_faults.push_back(&fault);
    }

    /// Empty = all held.
    std::string run() {
        if (m_faults.empty())
            return "there is no such fault";
        for (int id = 1; id <= m_cluster.nodes(); ++id)
            m_cluster.start(id);
        for (int id = 1; id <= m_cluster.nodes(); ++id)
            if (!m_cluster.waitReady(id, 30s))
                return fmt::format("node {} does not get ready: {}", id, m_cluster.describe(id));
        if (!m_load.start())
            return "the topic cannot be created";
        for (int number = 1; number <= m_options.rounds; ++number) {
            const auto seed = m_options.seed + static_cast<std::uint64_t>(number) - 1;
            const auto& fault = *m_faults[seed % m_faults.size()];
            if (auto trouble = oneRound(number, seed, fault); !trouble.empty())
                return fmt::format("round {} ({}: {}): {}\nrepeat it: disk_rounds --broker {} --directory {} --rounds "
                                   "1 --seed {} --only {} --log-dirs {}",
                                   number, fault.name, m_disks.detail(), trouble, m_options.cluster.broker,
                                   m_options.cluster.directory, seed, fault.name, m_options.cluster.logDirs);
        }
        if (const int unknown = m_load.finish(kWaitTimeout); unknown > 0)
            return fmt::format("{} messages were neither acknowledged nor refused", unknown);
        return m_load.verify();
    }

private:
    std::string oneRound(int number, std::uint64_t seed, const tests::DiskFaults::Fault& fault) {
        const auto random = broker::makeSeededRandom(seed);
        const int victim = static_cast<int>(random->between(1, m_cluster.nodes()));
        if (auto trouble = goOn(); !trouble.empty())
            return trouble;
        const auto logged = std::filesystem::file_size(m_cluster.logOf(victim));
        const auto before = m_load.progress()->count();
        if (auto trouble = (m_disks.*fault.run)(victim, *random); !trouble.empty())
            return trouble;
        // At once, before the victim has looked through its files: it must not serve what is damaged, even if it leads.
        if (fault.name == "segment-bit" || fault.name == "index-bit" || fault.name == "partition-missing")
            if (auto trouble = m_load.verify(); !trouble.empty())
                return trouble;
        if (auto trouble = m_disks.awaitLogged(victim, logged, fault.named); !trouble.empty())
            return trouble;
        if (auto trouble = goOn(); !trouble.empty())
            return trouble;
        if (auto trouble = checkReplicas(); !trouble.empty())
            return trouble;
        if (auto trouble = m_load.checkCommits(); !trouble.empty())
            return trouble;
        // Whoever leads now: no reader may see what was damaged.
        if (number % 5 == 0)
            if (auto trouble = m_load.verify(); !trouble.empty())
                return trouble;
        fmt::print("{:%T} round {:3}, seed {:3}: {:18} node {}, {} acknowledged; {}\n",
                   std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now()), number, seed,
                   fault.name, victim, m_load.progress()->count() - before, m_disks.detail());
        std::fflush(stdout);
        return {};
    }

    /// The load gets on, and every replica is in sync.
    std::string goOn() {
        const auto& progress = *m_load.progress();
        const auto from = progress.count();
        if (!progress.await(from + kAcknowledgementsARound, kWaitTimeout))
            return progress.trouble().empty() ? fmt::format("only {} acknowledgements within {} s",
                                                            progress.count() - from, kWaitTimeout.count())
                                              : progress.trouble();
        for (const auto* topic : {tests::kKillTopic, "__consumer_offsets"})
            if (!tests::awaitInSync(m_admin.handle, topic, kWaitTimeout))
                return fmt::format("{}: not all replicas are in sync again", topic);
        return {};
    }

    std::string checkReplicas() {
        const auto acknowledged = m_load.acknowledged();
        for (int id = 1; id <= m_cluster.nodes(); ++id) {
            const auto logDirs = m_cluster.logDirsOf(id);
            for (std::size_t partition = 0; partition < acknowledged.size(); ++partition) {
                const auto name = fmt::format("/{}-{}", tests::kKillTopic, partition);
                if (auto wrong = tests::ReplicaFiles(holderOf(logDirs, name) + name)
                                     .await(acknowledged[partition], kWaitTimeout);
                    !wrong.empty())
                    return wrong;
            }
            for (const auto& logDir : logDirs)
                if (auto wrong = checkCommittedOffsets(logDir); !wrong.empty())
                    return wrong;
        }
        return {};
    }

    /// The log directory that has a partition's directory, which a broker makes a moment after the log.
    static std::string holderOf(const std::vector<std::string>& logDirs, const std::string& name) {
        for (const auto end = std::chrono::steady_clock::now() + kWaitTimeout; std::chrono::steady_clock::now() < end;
             std::this_thread::sleep_for(20ms))
            for (const auto& logDir : logDirs)
                if (std::filesystem::exists(logDir + name))
                    return logDir;
        return logDirs.front();
    }

    static std::string checkCommittedOffsets(const std::string& logDir) {
        for (const auto& entry : std::filesystem::directory_iterator(logDir))
            if (entry.path().filename().string().starts_with("__consumer_offsets-") &&
                !entry.path().string().ends_with("-stray"))
                if (auto wrong = tests::ReplicaFiles(entry.path().string(), true).await({}, kWaitTimeout);
                    !wrong.empty())
                    return wrong;
        return {};
    }

    const tests::KillOptions& m_options;
    tests::KillCluster& m_cluster;
    tests::MessageLoad& m_load;
    tests::DiskFaults m_disks;
    tests::KillClient m_admin;
    std::vector<const tests::DiskFaults::Fault*> m_faults;
};

} // namespace

int main(int argc, char** argv) {
    tests::KillOptions options{.cluster = {.broker = {},
                                           .directory = "/tmp/disk-rounds",
                                           .firstPort = 23000,
                                           .settings = {"log.segment.bytes=1048576"}},
                               .rounds = 60,
                               .partitions = 3};
    int rate = 500;
    std::string only;
    if (!tests::parseKillOptions(
            argc, argv, options,
            {.values = {{"--rate", [&](const char* value) { rate = std::max(std::atoi(value), 1); }},
                        {"--only", [&](const char* value) { only = value; }}},
             .flags = {}}))
        return 2;
    tests::KillCluster cluster(options.cluster);
    tests::MessageLoad load(cluster.bootstrap(), options.partitions, cluster.replicas(), rate);
    DiskRounds rounds(options, only, cluster, load);
    const auto trouble = rounds.run();
    if (trouble.empty())
        fmt::print("{} rounds held: {} acknowledgements, {} group commits\n", options.rounds, load.progress()->count(),
                   load.committed());
    else
        fmt::print("FAILED: {}\n", trouble);
    std::fflush(nullptr);
    std::_Exit(trouble.empty() ? 0 : 1); // brokers die with us, and clients may still be on their way out
}
