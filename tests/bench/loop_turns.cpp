// How long a broker's loop is busy without looking at its sockets, and what it does when nobody asks anything, with
// thousands of partitions.
//
//   loop-turns --broker PATH [--partitions 10000] [--topics 100] [--idle 30] [--directory DIR] [--port 24000]
//
// Three brokers are started and asked for one thing after the other. Each line: the longest turn of each broker's loop,
// in milliseconds of processor time, and by the clock. --idle 0 leaves out the minute in which nothing is asked.
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/delete_topics_request.h"
#include "embedded-broker/protocol/messages/delete_topics_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "tests/bench/turn_watch.h"
#include "tests/embedded-broker/node/kill_cluster.h"
#include "tests/scenarios/runner/kafka_link.h"

#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <sys/mman.h>
#include <thread>
#include <unistd.h>

namespace {

using namespace broker::protocol;
using namespace std::chrono_literals;
using scenarios::KafkaLink;
namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

class Bench {
public:
    Bench(tests::KillClusterOptions options, int topics, int partitions)
        : m_watched(options.directory + "-turns")
        , m_port(options.firstPort)
        , m_topics(topics)
        , m_partitions(partitions)
        , m_cluster(std::move(options)) {
        fs::remove_all(m_watched);
        fs::create_directories(m_watched);
        ::setenv(bench::kTurnsDirectory, m_watched.c_str(), 1);
    }

    void run(int idleSeconds) {
        for (int id = 1; id <= 3; ++id)
            m_cluster.start(id);
        for (int id = 1; id <= 3; ++id)
            if (!m_cluster.waitReady(id, 60s))
                throw scenarios::ScenarioError(m_cluster.describe(id));
        report("three brokers start");
        create("topic", m_topics, m_partitions, false);
        settle();
        report(fmt::format("{} partitions are made", m_topics * m_partitions));
        for (int id = 1; id <= 3; ++id)
            metadata(id);
        report("each broker is asked for all metadata");
        set(2, "topic-0", "retention.ms", "1000000");
        settle();
        report("a topic gets a setting");
        set(4, "", "log.retention.ms", "2000000");
        settle();
        report("all topics get another default");
        create("tuned", 200, 1, true);
        settle();
        report("200 topics with a setting are made");
        if (idleSeconds > 0) {
            std::this_thread::sleep_for(65s); // checkpoints
            report("a minute passes");
            idle(idleSeconds);
        }
        m_cluster.kill(3);
        settle(3);
        report("broker 3 is killed: the others lead");
        m_cluster.start(3);
        if (!m_cluster.waitReady(3, 120s))
            throw scenarios::ScenarioError(m_cluster.describe(3));
        settle();
        report("it comes back, and all are in sync");
        remove();
        std::this_thread::sleep_for(5s);
        report("all topics are deleted");
    }

private:
    void create(std::string_view prefix, int topics, int partitions, bool withSetting) {
        CreateTopicsRequest request;
        request.timeoutMs = 60'000;
        for (int i = 0; i < topics; ++i) {
            auto& topic = request.topics.emplace_back();
            topic.name = fmt::format("{}-{}", prefix, i);
            if (withSetting) {
                auto& config = topic.configs.emplace_back();
                config.name = "retention.ms";
                config.value = "3000000";
            }
            topic.numPartitions = partitions;
            topic.replicationFactor = 3;
        }
        for (const auto& topic : link(1).ask<CreateTopicsResponse>(request, 7).topics)
            if (topic.errorCode != 0)
                throw scenarios::ScenarioError(topic.errorMessage.value_or("a topic cannot be created"));
    }

    void remove() {
        DeleteTopicsRequest request;
        request.timeoutMs = 60'000;
        for (int i = 0; i < m_topics; ++i)
            request.topics.emplace_back().name = fmt::format("topic-{}", i);
        static_cast<void>(link(1).ask<DeleteTopicsResponse>(request, 6));
    }

    void set(std::int8_t type, const std::string& name, const std::string& key, const std::string& value) {
        IncrementalAlterConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resourceType = type;
        resource.resourceName = name;
        auto& config = resource.configs.emplace_back();
        config.name = key;
        config.value = value;
        for (const auto& answer : link(1).ask<IncrementalAlterConfigsResponse>(request, 1).responses)
            if (answer.errorCode != 0)
                throw scenarios::ScenarioError(answer.errorMessage.value_or("a setting cannot be changed"));
    }

    MetadataResponse metadata(int id) {
        MetadataRequest request;
        request.topics.reset();
        return link(id).ask<MetadataResponse>(request, 12);
    }

    /// Until all partitions have a leader, and all replicas but those of `dead` are in sync; then a moment for what
    /// follows.
    void settle(int dead = 0) {
        for (const auto until = Clock::now() + 120s;; std::this_thread::sleep_for(500ms)) {
            bool good = true;
            for (const auto& topic : metadata(1).topics)
                for (const auto& partition : topic.partitions)
                    good = good && partition.leaderId >= 0 && partition.leaderId != dead &&
                           partition.isrNodes.size() == (dead > 0 ? 2U : 3U);
            if (good)
                break;
            if (Clock::now() > until)
                throw scenarios::ScenarioError("the partitions do not settle");
        }
        std::this_thread::sleep_for(2s);
    }

    std::unique_ptr<KafkaLink> open(int id) const {
        return std::make_unique<KafkaLink>("127.0.0.1", static_cast<std::uint16_t>(m_port + id - 1));
    }
    KafkaLink& link(int id) {
        m_link = open(id);
        return *m_link;
    }

    /// By process id, as they were started: what each said since the last report.
    void report(const std::string& what) {
        std::string line;
        for (const auto& [pid, turns] : turns())
            line += fmt::format("  {:6.1f} ({:.0f})", static_cast<double>(turns->longestNs.exchange(0)) / 1e6,
                                static_cast<double>(turns->longestWall.load()) / 1e6);
        fmt::print("{:42}{}   ms\n", what, line);
        std::fflush(stdout);
    }

    std::map<pid_t, bench::Turns*>& turns() {
        for (const auto& file : fs::directory_iterator(m_watched)) {
            const auto pid = static_cast<pid_t>(std::stol(file.path().filename().string()));
            const int descriptor = m_turns.contains(pid) ? -1 : ::open(file.path().c_str(), O_RDWR | O_CLOEXEC);
            if (descriptor < 0)
                continue;
            m_turns[pid] = static_cast<bench::Turns*>(
                ::mmap(nullptr, sizeof(bench::Turns), PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0));
            ::close(descriptor);
        }
        std::erase_if(m_turns, [](const auto& each) { return !fs::exists(fmt::format("/proc/{}/task", each.first)); });
        return m_turns;
    }

    static double processorSeconds(pid_t pid) {
        double sum = 0;
        for (const auto& task : fs::directory_iterator(fmt::format("/proc/{}/task", pid))) {
            std::ifstream file(task.path() / "schedstat");
            double nanoseconds = 0;
            file >> nanoseconds;
            sum += nanoseconds / 1e9;
        }
        return sum;
    }

    void idle(int seconds) {
        std::map<pid_t, std::pair<double, std::uint64_t>> before;
        for (const auto& [pid, each] : turns())
            before[pid] = {processorSeconds(pid), each->count};
        std::this_thread::sleep_for(std::chrono::seconds(seconds));
        std::string line;
        double all = 0;
        for (const auto& [pid, each] : turns()) {
            const auto percent = (processorSeconds(pid) - before[pid].first) / seconds * 100;
            all += percent;
            line += fmt::format("  {:.2f} % ({:.0f} turns/s)", percent,
                                static_cast<double>(each->count - before[pid].second) / seconds);
        }
        fmt::print("{:42}{}   {:.2f} % of a core together\n", "nobody asks for anything", line, all);
        report("meanwhile");
    }

    std::string m_watched;
    int m_port;
    int m_topics;
    int m_partitions;
    tests::KillCluster m_cluster;
    std::unique_ptr<KafkaLink> m_link;
    std::map<pid_t, bench::Turns*> m_turns;
};

} // namespace

int main(int argc, char** argv) {
    std::map<std::string, std::string> values{{"--partitions", "10000"},
                                              {"--topics", "100"},
                                              {"--idle", "30"},
                                              {"--directory", "/tmp/loop-turns"},
                                              {"--port", "24000"}};
    for (int i = 1; i + 1 < argc; i += 2)
        values[argv[i]] = argv[i + 1];
    if (!values.contains("--broker") || argc % 2 == 0) {
        fmt::print(
            stderr,
            "loop-turns --broker PATH [--partitions N] [--topics N] [--idle SECONDS] [--directory DIR] [--port N]\n");
        return 2;
    }
    ::setenv("LD_PRELOAD", SAMSA_TURN_WATCH, 1);
    try {
        const int topics = std::stoi(values["--topics"]);
        Bench bench({.broker = values["--broker"],
                     .directory = values["--directory"],
                     .firstPort = static_cast<std::uint16_t>(std::stoi(values["--port"])),
                     .settings = {"broker.session.timeout.ms=1500", "broker.heartbeat.interval.ms=300",
                                  "replica.fetch.wait.max.ms=2000"}}, // as of a local cluster
                    topics, std::stoi(values["--partitions"]) / topics);
        bench.run(std::stoi(values["--idle"]));
    } catch (const std::exception& error) {
        fmt::print(stderr, "loop-turns: {}\n", error.what());
        return 1;
    }
    return 0;
}
