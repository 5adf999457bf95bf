#include "tests/simulation/swarm/run.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/storage/log_manager.h"
#include "tests/simulation/swarm/steps.h"

#include <fmt/ranges.h>

namespace tests::swarm {

namespace {

/// For each thing that a healed cluster has to achieve.
constexpr Duration kPatience = seconds(90);
/// How often all leaders are moved, at most, until each replica has led.
constexpr std::size_t kRoundsMax = 30;

std::string settingsOf(const Line& cluster) {
    std::string text = "group.initial.rebalance.delay.ms=0\n"
                       "group.min.session.timeout.ms=1000\n"
                       "group.share.min.record.lock.duration.ms=1000\n"
                       "group.share.record.lock.duration.ms=1500\n"
                       "group.share.initialize.retry.interval.ms=2000\n"
                       "group.streams.initial.rebalance.delay.ms=300\n"
                       "group.streams.num.standby.replicas=1\n"
                       "log.cleaner.min.cleanable.ratio=0.1\n"
                       "log.index.interval.bytes=200\n";
    const auto set = [&text](std::initializer_list<std::string_view> names, int value) {
        for (const auto name : names)
            text += value > 0 ? fmt::format("{}={}\n", name, value) : "";
    };
    set({"group.consumer.min.session.timeout.ms", "group.consumer.session.timeout.ms",
         "group.share.min.session.timeout.ms", "group.share.session.timeout.ms", "group.streams.min.session.timeout.ms",
         "group.streams.session.timeout.ms"},
        2500);
    set({"group.consumer.min.heartbeat.interval.ms", "group.consumer.heartbeat.interval.ms",
         "group.share.min.heartbeat.interval.ms", "group.share.heartbeat.interval.ms",
         "group.streams.min.heartbeat.interval.ms", "group.streams.heartbeat.interval.ms"},
        300);
    set({"group.share.delivery.count.limit"}, kDeliveryLimit);
    set({"offsets.topic.num.partitions", "transaction.state.log.num.partitions",
         "share.coordinator.state.topic.num.partitions"},
        1);
    set({"default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor",
         "share.coordinator.state.topic.replication.factor"},
        cluster.number("replicas", 1));
    set({"min.insync.replicas", "transaction.state.log.min.isr", "share.coordinator.state.topic.min.isr"},
        cluster.number("minIsr", 1));
    set({"log.roll.ms"}, cluster.number("segmentMs"));
    set({"log.retention.check.interval.ms", "log.cleaner.backoff.ms"}, cluster.number("sweepMs"));
    set({"replica.lag.time.max.ms"}, cluster.number("lagMs"));
    set({"replica.fetch.max.bytes"}, cluster.number("fetchBytes"));
    return text;
}

simulation::ClusterOptions optionsOf(const Line& cluster) {
    simulation::ClusterOptions options;
    options.nodes = cluster.number("brokers", 3);
    options.voters = cluster.number("voters");
    options.snapshotBytes = cluster.number("snapshotBytes");
    options.logDirs = fmt::to_string(fmt::join(logDirectories(cluster.number("directories", 1)), ","));
    options.settings = settingsOf(cluster);
    options.delayMax = milliseconds(cluster.number("networkMs", 1));
    options.diskMax = milliseconds(cluster.number("diskMs", 2));
    const std::string disk = cluster.word("disk");
    options.diskRules =
        disk == "windows" ? DiskRules::Windows : (disk == "macos" ? DiskRules::MacOs : DiskRules::Linux);
    options.tuneLogs = [&cluster](broker::storage::LogManagerOptions& logs) {
        logs.journalBytes = cluster.number("journalKb", 64) << 10;
        if (const int ms = cluster.number("checkpointMs"); ms > 0)
            logs.checkpointInterval = milliseconds(ms);
        if (const int ms = cluster.number("writeBackMs"); ms > 0)
            logs.writeBackDelay = milliseconds(ms);
        if (const int bytes = cluster.number("hotBytes"); bytes > 0)
            logs.hotTailBytes = bytes;
        if (const int kb = cluster.number("allHotKb"); kb > 0)
            logs.hotBytesAll = kb << 10;
    };
    return options;
}

class Run {
public:
    Run(const Plan& plan, bool tracing)
        : m_nodes(plan.seed(), optionsOf(plan.cluster))
        , m_stage{plan, m_nodes, tracing}
        , m_steps(m_stage)
        , m_readsLog(tracing || m_nodes.nodeCount() == 1) {
        if (m_readsLog) {
            broker::log::divert([this](std::string_view line) { readLogLine(line); });
            broker::log::setLevel(broker::log::Level::Info);
        }
        m_nodes.onFailure = [this](int node, const broker::Error& error) {
            m_stage.print(node, "has failed: " + error.message);
            m_lastFailure = error.message;
            if (m_steps.damage.followAdvice(node, error.message))
                return;
            const bool excused = (error.code == broker::ErrorCode::NoSpace && m_steps.wasFilled(node)) ||
                                 ++m_exits[node] <= m_steps.failedSyncs().count(node);
            if (!excused)
                m_stage.fail("exit", fmt::format("node {} has failed: {}", node, error.message));
        };
        broker::log::onNotice([this](std::string_view sentence) { hear(sentence); });
        auto& history = m_stage.history;
        history.queueCommittedOnly = plan.cluster.number("queueCommitted") != 0;
        const auto orElse = [&plan](const char* key, std::int64_t usual) {
            return plan.cluster.number(key) > 0 ? plan.cluster.number(key) : usual;
        };
        for (const auto& client : plan.clients) {
            if (client.word("topic") == "table")
                history.topics["table"] = {true, -1, orElse("tombstoneMs", kDayMs)};
            else
                history.topics[client.word("topic")] = {false, orElse("retentionMs", 7 * kDayMs)};
            if (client.number("offsets") != 0)
                history.topics.try_emplace("log", TopicRules{false, orElse("retentionMs", 7 * kDayMs)});
        }
    }
    ~Run() {
        broker::log::onNotice({});
        if (m_readsLog)
            broker::log::setLevel(broker::log::Level::Off);
        broker::log::divert({});
    }
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    Report play() {
        if (awaitNodes() && awaitAdmin(m_steps.admin->setUp())) {
            m_steps.startClients();
            for (const auto& step : m_stage.plan.steps)
                if (m_nodes.violation().empty() && m_steps.take(step))
                    ++m_report.counts[step.verb];
            finish();
        }
        // A broken guarantee explains more than the stall that may follow from it.
        if (!m_stage.finding || m_stage.finding->rule == "stalled")
            if (auto finding = check(m_stage.history))
                m_stage.finding = std::move(finding);
        if (!m_nodes.violation().empty())
            m_stage.fail("plan", m_nodes.violation());
        if (!m_alarm.empty())
            m_stage.fail("alarm", "no disk was harmed, but a broker has said: " + m_alarm);
        count();
        m_report.finding = m_stage.finding;
        m_report.digest = m_nodes.world().digest();
        m_report.simulated = m_stage.now().sinceStart;
        return m_report;
    }

private:
    void readLogLine(std::string_view line) {
        m_stage.print(m_nodes.world().process, line);
        if (m_nodes.nodeCount() == 1 && line.contains("is fenced: no heartbeat"))
            m_stage.fail("fenced", "the only broker has fenced itself");
    }

    /// Notices are what `samsa cluster status` shows.
    void hear(std::string_view sentence) {
        // The jobs of snapshots have no status, and a machine without power says nothing.
        const int node = m_nodes.world().process;
        if (node == 0 || m_nodes.disk(node).poweredOff())
            return;
        // A hole with whole batches behind it looks the same whether a power cut or the disk has made it.
        m_torn = m_torn || std::ranges::any_of(m_nodes.disk(node).torn(), [&](const std::string& path) {
                     return path.ends_with(".log") && sentence.starts_with(path.substr(0, path.rfind('/')) + " ");
                 });
        if (sentence.contains("are lost") || sentence.contains("may be lost"))
            m_steps.damage.lossReportedBy(node);
        const bool harmless = sentence.contains("have no leader") || sentence.contains("no partition is waiting") ||
                              ((sentence.ends_with("no space left") || sentence.ends_with(broker::kHeldAdvice)) &&
                               m_steps.wasFilled(node));
        if (!harmless && !m_torn && m_steps.failedSyncs().empty() && !m_steps.damage.any() && m_alarm.empty())
            m_alarm = sentence;
    }

    bool await(const std::function<bool()>& done, const std::function<std::string()>& what) {
        for (const Instant end = m_stage.now() + kPatience; m_nodes.violation().empty() && !done();) {
            if (m_stage.now() >= end)
                m_stage.fail("stalled", "the healed cluster is still waiting for " + what());
            m_nodes.run(milliseconds(20));
        }
        return m_nodes.violation().empty();
    }

    bool awaitNodes() {
        int late = 0;
        return await(
            [&] {
                late = 0;
                for (int node = 1; node <= m_nodes.nodeCount(); ++node) {
                    m_steps.damage.start(node); // It may have been stopping when everything healed.
                    late = m_nodes.ready(node) ? late : node;
                }
                return late == 0;
            },
            [&] { return fmt::format("node {} {}", late, m_nodes.running(late) ? "to be ready" : m_lastFailure); });
    }

    /// A deposed leader that has not heard of it yet would report good health, and serve an old end of its log.
    bool awaitMetadata() {
        const auto latest = m_steps.lab.image().offset();
        for (int node = 1; node <= m_nodes.nodeCount(); ++node) {
            const auto isCurrent = [&] {
                const auto* parts = m_steps.lab.partsOf(node);
                return parts != nullptr && parts->image->offset() >= latest;
            };
            if (!await(isCurrent, [&] { return fmt::format("the latest metadata on node {}", node); }))
                return false;
        }
        return true;
    }

    bool awaitAdmin(Async<> work) {
        auto& admin = *m_steps.admin;
        admin.spawn(std::move(work));
        return await([&] { return admin.done(); }, [&] { return admin.waitsFor(); });
    }

    bool awaitClients() {
        for (const auto& client : m_steps.clients)
            if (client->spec().word("kind") != "queue" &&
                !await([&] { return client->done(); }, [&] { return client->name() + " to succeed"; }))
                return false;
        return true;
    }

    bool awaitQueue() {
        const auto& clients = m_stage.plan.clients;
        if (std::ranges::none_of(clients, [](const Line& each) { return each.word("kind") == "queue"; }))
            return true;
        auto& history = m_stage.history;
        for (int partition = 0; partition < m_stage.partitions(); ++partition) {
            const auto isServed = [&] {
                return history.queueSince.contains(partition) && history.queueFetched[partition] > history.healed;
            };
            if (!await(isServed, [&] { return fmt::format("the share group to fetch log-{}", partition); }))
                return false;
        }
        for (const Instant end = m_stage.now() + kPatience; const auto finding = undelivered(history);) {
            if (m_stage.now() >= end)
                m_stage.fail(finding->rule, finding->text);
            m_nodes.run(milliseconds(500));
            // Retention may take records before the group gets them.
            if (!awaitAdmin(m_steps.admin->readEverything()))
                return false;
        }
        return true;
    }

    /// Returns the largest number of replicas.
    std::size_t moveAllLeaders() {
        std::size_t most = 0;
        for (const auto& [name, topic] : m_steps.lab.image().topics()) {
            for (std::size_t index = 0; index < topic->partitions.size(); ++index) {
                most = std::max(most, topic->partitions[index]->replicas.size());
                m_steps.lab.act({"move-leader", fmt::format("{}:{}", name, index)});
            }
        }
        m_nodes.run(8 * (m_nodes.options().delayMax + m_nodes.options().diskMax));
        return most;
    }

    /// Names a replica that has not yet served each kind of whole read that its partition gets.
    std::optional<std::string> unreadReplica() {
        std::map<std::pair<Place, bool>, std::set<int>> servers;
        for (const auto& read : m_stage.history.reads)
            if (read.whole)
                servers[{read.place, read.committedOnly}].insert(read.node);
        for (const auto& [kind, nodes] : servers) {
            const Place& place = kind.first;
            if (const auto* topic = m_steps.lab.image().topic(place.topicId))
                for (const int replica : topic->partitions.at(place.partition)->replicas)
                    if (!nodes.contains(replica))
                        return fmt::format("{}-{} on broker {}", place.topic, place.partition, replica);
        }
        return {};
    }

    void finish() {
        m_steps.heal();
        // A clean stop takes up to a second, and a failed sync ends its node a moment later.
        m_nodes.run(
            milliseconds(m_report.counts.contains("stop") || m_report.counts.contains("stop-all") ? 2000 : 100));
        m_stage.finishing = true;
        m_stage.history.healed = m_stage.now();
        // Recreations that overlap may leave a topic deleted, and the first round waits for them to end.
        if (!awaitNodes() || !awaitAdmin(m_steps.admin->createTopics()) || !awaitAdmin(m_steps.admin->createTopics()) ||
            !awaitClients() || !awaitMetadata())
            return;
        // Each replica leads in turn, because only then does it show what it has.
        for (std::size_t round = 0, rounds = 1; round < rounds || unreadReplica(); ++round) {
            if (round == kRoundsMax)
                return m_stage.fail("stalled", "the healed cluster never served " + unreadReplica().value_or(""));
            if (!awaitAdmin(m_steps.admin->awaitHealth()) || !awaitAdmin(m_steps.admin->readEverything()))
                return;
            // A replica that is elected before its first fetch in the in-sync set is answered may hand the lead back.
            if (round >= rounds)
                m_nodes.run(seconds(1));
            rounds = moveAllLeaders();
        }
        if (awaitQueue())
            m_steps.damage.excuseNoSilentLoss();
    }

    void count() {
        const auto& history = m_stage.history;
        const auto done = [](const auto& all) {
            return std::ranges::count_if(all, [](const auto& each) { return each.second.outcome == Outcome::Done; });
        };
        m_report.counts["acknowledged records"] = done(history.writes);
        m_report.counts["committed transactions"] = done(history.transactions);
        m_report.counts["committed offsets"] = done(history.commits);
        m_report.counts["queue deliveries"] = std::ssize(history.deliveries);
        for (const auto& [verb, hits] : m_steps.lab.hits)
            m_report.counts["hits of " + verb] = hits;
    }

    simulation::SimNodes m_nodes;
    Stage m_stage;
    Steps m_steps;
    const bool m_readsLog; ///< The number of nodes may grow during the run.
    Report m_report;
    std::string m_lastFailure;
    std::map<int, std::size_t> m_exits; ///< Each failed sync excuses one.
    std::string m_alarm;
    bool m_torn = false;
};

} // namespace

Report run(const Plan& plan, bool tracing) {
    return Run(plan, tracing).play();
}

} // namespace tests::swarm
