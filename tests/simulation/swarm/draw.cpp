// Draws a plan from a seed. Each seed leaves out most kinds of clients and faults, and weights the rest: a few features
// that meet often find more than all of them at once.

#include "embedded-broker/base/random.h"
#include "tests/simulation/swarm/history.h"
#include "tests/simulation/swarm/plan.h"

#include <algorithm>

namespace tests::swarm {

namespace {

class Dice {
public:
    explicit Dice(std::uint64_t seed)
        : m_random(broker::makeSeededRandom(seed ^ 0x5eed'0000'0000'0000)) {}
    int between(int low, int high) { return static_cast<int>(m_random->between(low, high)); }
    bool chance(int percent) { return between(0, 99) < percent; }
    template <class T>
    T oneOf(std::initializer_list<T> choices) {
        return choices.begin()[m_random->below(choices.size())];
    }

private:
    std::unique_ptr<broker::Random> m_random;
};

Line drawCluster(Dice& dice) {
    const int brokers = dice.oneOf({1, 2, 3, 3, 3, 3, 3, 4, 5});
    const int replicas = std::min(brokers, dice.oneOf({1, 2, 2, 3, 3, 3}));
    Line line{"cluster", {}};
    line.set("brokers", brokers).set("replicas", replicas);
    const int voters = std::min(brokers, dice.oneOf({1, 3, 3, 3, 3, 5}));
    line.set("voters", voters % 2 == 0 ? voters - 1 : voters);
    line.set("minIsr", std::min(replicas, dice.oneOf({1, 1, 2, 2, 2, 3})));
    line.set("partitions", dice.oneOf({1, 1, 1, 2, 2, 3, 6}));
    line.set("directories", dice.oneOf({1, 1, 2}));
    line.set("dynamicQuorum", dice.chance(25) ? 1 : 0);
    line.set("segmentMs", dice.oneOf({0, 0, 100, 500, 2000}));
    line.set("retentionMs", dice.oneOf({0, 0, 0, 0, 3000}));
    line.set("tombstoneMs", dice.oneOf({0, 0, 2000}));
    line.set("sweepMs", dice.oneOf({0, 300, 2000}));
    line.set("lagMs", dice.oneOf({1000, 4000, 30'000}));
    line.set("checkpointMs", dice.oneOf({0, 500, 3000}));
    line.set("writeBackMs", dice.oneOf({0, 20, 1000}));
    line.set("journalKb", dice.oneOf({8, 16, 64}));
    line.set("hotBytes", dice.oneOf({0, 0, 300}));
    line.set("snapshotBytes", dice.oneOf({0, 0, 300, 3000}));
    line.set("networkMs", dice.oneOf({1, 1, 1, 1, 10, 10, 40}));
    line.set("diskMs", dice.oneOf({2, 2, 2, 20}));
    return line;
}

std::vector<Line> drawClients(Dice& dice) {
    std::vector<Line> clients;
    // Prompted clients act only at a `prompt` step, so that some leader epochs pass without a record.
    const int prompted = dice.oneOf({0, 0, 50, 100, 100});
    const auto add = [&](const char* kind, const char* topic) -> Line& {
        Line& line = clients.emplace_back(Line{"client", {}});
        line.set("kind", kind).set("topic", topic);
        line.set("pause", dice.chance(prompted) ? 0 : dice.oneOf({40, 150, 600, 2000}));
        return line.set("timeout", dice.oneOf({200, 1000, 3000}));
    };
    const auto addProducer = [&](const char* kind, const char* topic) -> Line& {
        return add(kind, topic).set("keys", dice.oneOf({2, 5, 30})).set("bytes", dice.oneOf({10, 10, 10, 200, 3000}));
    };
    const auto addTopic = [&](const char* topic) {
        const bool recreated = std::string_view(topic) == "churn";
        for (int count = dice.between(1, 3); count > 0; --count) {
            const int kind = dice.between(0, recreated ? 2 : 4);
            if (kind == 0)
                addProducer("plain", topic).set("acks", dice.oneOf({1, -1})).set("large", dice.chance(10) ? 1 : 0);
            else if (kind <= 2)
                addProducer("idempotent", topic).set("pipeline", dice.oneOf({1, 1, 3}));
            else
                addProducer("transactional", topic)
                    .set("version", dice.oneOf({1, 2, 2}))
                    .set("offsets", dice.between(0, 1));
        }
        for (int count = dice.between(0, 2); count > 0; --count)
            add("reader", topic).set("committed", dice.between(0, 1)).set("pause", dice.oneOf({100, 500}));
    };
    const int topics = dice.between(0, 9);
    if (topics < 7)
        addTopic("log");
    if (topics >= 5)
        addTopic("table");
    if (dice.chance(10))
        addTopic("churn");
    for (const char* kind : {"classic", "consumer"})
        for (int count = dice.chance(15) ? dice.between(1, 3) : 0; count > 0; --count)
            add(kind, "log");
    if (topics < 7 && dice.chance(25))
        for (int count = dice.between(1, 2); count > 0; --count)
            add("queue", "log").set("pause", dice.oneOf({100, 500, 2000}));
    return clients;
}

/// Verbs that a seed switches on together, because some need the others.
struct Family {
    int percent;
    std::vector<const char*> verbs;
};

const std::vector<Family> kFamilies{
    {60, {"kill", "kill", "start", "start"}},
    {20, {"power-cut", "power-cut-soon", "start", "start"}},
    {15, {"stop", "start"}},
    {15, {"kill-all", "power-cut-all", "stop-all", "start", "start", "start", "start", "start"}},
    {15, {"pause", "resume"}},
    {35, {"cut", "cut", "heal"}},
    {15, {"isolate", "cut-one-way", "cut-client", "heal", "heal"}},
    {30, {"move-leader"}},
    {10, {"disk-full", "disk-free", "disk-free", "start"}},
    {10, {"fail-sync", "drop-cache", "start", "start"}},
    {20, {"replace-disk", "lose-disk", "start", "start"}},
    {15, {"flip-bit", "flip-header", "lose-journal", "lose-partition", "start", "start", "start", "start"}},
    {10, {"copy-disk", "older-disk", "kill-all", "start", "start", "start"}},
    {25, {"error", "lose-response", "hold"}},
    {15, {"rebalance", "fence", "expire-transaction", "loading", "crash-client", "crash-client"}},
    {5, {"skew", "like-kafka"}},
    {15, {"clock"}},
    {25, {"compact", "compact", "clock"}},
    {12, {"snapshot", "rewind"}},
    {20, {"reassign", "reassign", "reassign", "cancel-reassignment", "add-broker"}},
    {10, {"move-directory"}},
    {8, {"delete-records"}},
};

const std::vector<Family> kElectionFamilies{
    {100, {"kill", "kill", "start"}}, {70, {"cut"}}, {70, {"move-leader"}}, {20, {"heal"}}, {15, {"pause", "resume"}},
    {15, {"power-cut", "start"}},
};

/// One partition whose leader changes more often than it gets a record. The replicas' logs fork only then.
void narrowToElections(Dice& dice, Plan& plan) {
    const int replicas = dice.oneOf({2, 2, 3});
    plan.cluster.set("brokers", dice.between(3, 5)).set("voters", dice.oneOf({1, 3}));
    plan.cluster.set("replicas", replicas).set("minIsr", dice.between(1, replicas - 1));
    plan.cluster.set("partitions", 1).set("retentionMs", 0).set("lagMs", dice.oneOf({4000, 30'000}));
    plan.clients.clear();
    const auto add = [&](const char* kind, int pause) -> Line& {
        Line& line = plan.clients.emplace_back(Line{"client", {}});
        return line.set("kind", kind).set("topic", "log").set("pause", pause).set("timeout", 200);
    };
    for (int count = dice.between(1, 3); count > 0; --count)
        add(dice.oneOf({"plain", "plain", "idempotent"}), 0).set("acks", dice.oneOf({1, -1}));
    add("reader", 100);
}

const std::vector<Family> kCompactionFamilies{
    {100, {"compact", "compact", "clock"}}, {80, {"kill"}},        {50, {"start"}},
    {30, {"cut", "cut", "heal"}},           {20, {"move-leader"}}, {10, {"power-cut", "replace-disk", "reassign"}},
};

/// One compacted partition that goes on while a replica is away, so that the replica misses tombstones and markers.
void narrowToCompaction(Dice& dice, Plan& plan) {
    plan.cluster.set("brokers", 3).set("voters", 3).set("replicas", 3).set("minIsr", dice.between(1, 2));
    plan.cluster.set("partitions", 1).set("lagMs", 1000).set("networkMs", 1);
    plan.clients.clear();
    for (int count = dice.between(1, 2); count > 0; --count) {
        Line& line = plan.clients.emplace_back(Line{"client", {}});
        line.set("kind", dice.oneOf({"idempotent", "transactional"})).set("topic", "table").set("timeout", 1000);
        line.set("pause", dice.oneOf({150, 600})).set("keys", dice.oneOf({5, 30})).set("version", dice.between(1, 2));
    }
}

const std::vector<Family> kRetryFamilies{
    {100, {"error", "error", "lose-response", "hold"}},
    {50, {"move-leader"}},
    {30, {"kill", "start"}},
};

/// Busy producers with several batches in flight, so that a batch can arrive although the one before it was refused.
void narrowToRetries(Dice& dice, Plan& plan) {
    plan.clients.clear();
    for (int count = dice.between(1, 2); count > 0; --count) {
        Line& line = plan.clients.emplace_back(Line{"client", {}});
        line.set("kind", "idempotent").set("topic", "log").set("timeout", 1000);
        line.set("pause", dice.oneOf({40, 150})).set("pipeline", 5);
    }
}

std::vector<Line> drawSteps(Dice& dice, const Plan& plan, const std::vector<Family>& families) {
    std::vector<std::string> verbs;
    const auto add = [&](const std::vector<const char*>& family) {
        for (int weight = dice.oneOf({1, 1, 2, 4}); weight > 0; --weight)
            verbs.insert(verbs.end(), family.begin(), family.end());
    };
    while (verbs.empty())
        for (const auto& family : families)
            if (dice.chance(family.percent))
                add(family.verbs);
    std::vector<std::string> topics;
    for (const auto& client : plan.clients) {
        topics.push_back(client.word("topic"));
        const auto kind = client.word("kind");
        if (kind == "transactional" && dice.chance(50))
            topics.emplace_back("__transaction_state");
        if (!groupOf(client).empty())
            topics.emplace_back("__consumer_offsets");
        if (kind == "queue")
            topics.emplace_back("__share_group_state");
    }
    if (std::ranges::count(topics, "churn") > 0)
        add({"recreate"});
    const bool prompts = std::ranges::any_of(plan.clients, [](const Line& each) { return each.number("pause") == 0; });
    const int promptPercent = prompts ? dice.oneOf({15, 30, 45}) : 0;
    const auto anyTopic = [&] { return topics[dice.between(0, static_cast<int>(topics.size()) - 1)]; };

    // Most steps aim at one partition, and at whoever leads or follows it at that moment.
    const std::string focus = anyTopic();
    const int focusPercent = dice.oneOf({30, 90, 100});
    const int longestMs = dice.oneOf({100, 400, 400, 1500});
    std::vector<Line> steps;
    for (int count = dice.oneOf({10, 20, 40}); count > 0; --count) {
        Line& step = steps.emplace_back();
        step.verb = dice.chance(promptPercent) ? "prompt" : verbs[dice.between(0, static_cast<int>(verbs.size()) - 1)];
        step.set("after", dice.between(0, dice.oneOf({10, longestMs, longestMs})));
        if (dice.chance(8))
            step.set("on", "change").set("after", dice.between(0, 5));
        const bool focused = dice.chance(focusPercent);
        step.set("topic", focused ? focus : anyTopic()).set("partition", focused ? 0 : dice.between(0, 2));
        step.set("node", dice.oneOf({"leader", "leader", "follower", "follower", "controller", "any"}));
        step.set("pick", dice.between(0, 999));
    }
    return steps;
}

const std::vector<Family> kGroupFamilies{
    {80, {"rebalance", "loading", "crash-client", "crash-client"}},
    {60, {"move-leader"}},
    {40, {"kill", "power-cut", "start", "start"}},
    {30, {"cut", "isolate", "cut-client", "heal", "heal"}},
    {30, {"error", "lose-response", "hold"}},
    {20, {"compact", "clock"}},
};

/// One group whose members come and go while its coordinator moves.
void narrowToOneGroup(Dice& dice, Plan& plan) {
    const std::string group = dice.oneOf({"classic", "consumer", "streams", "streams", kMixedGroup, kMixedGroup});
    plan.cluster.set("partitions", dice.oneOf({1, 2, 3}));
    plan.clients.clear();
    const int leaves = dice.oneOf({5, 15, 40});
    for (int count = dice.between(1, 4); count > 0; --count) {
        Line& line = plan.clients.emplace_back(Line{"client", {}});
        const std::string kind = group == kMixedGroup ? dice.oneOf({"classic", "consumer"}) : group;
        line.set("kind", kind).set("group", group).set("topic", "log").set("timeout", dice.oneOf({200, 1000}));
        line.set("pause", dice.oneOf({150, 600})).set("leaves", dice.chance(70) ? leaves : 0);
        for (const char* option : {"static", "deletes", "describes"})
            line.set(option, dice.chance(35) ? 1 : 0);
        if (kind == "consumer")
            line.set("regex", dice.between(0, 1)).set("assignor", dice.oneOf({"uniform", "range"}));
    }
    plan.steps = drawSteps(dice, plan, kGroupFamilies);
}

/// Rounds of damage, each followed by changes of the leader while the broker checks and repairs its logs.
void narrowToRepairs(Dice& dice, Plan& plan) {
    const int replicas = dice.between(2, 3);
    plan.cluster.set("brokers", 3).set("voters", 3).set("replicas", replicas).set("partitions", 1);
    plan.cluster.set("minIsr", dice.between(1, replicas - 1)).set("fetchBytes", dice.oneOf({0, 50}));
    plan.steps = drawSteps(
        dice, plan, {{100, {"move-leader", "move-leader", "move-leader", "compact"}}, {30, {"reassign", "kill"}}});
    plan.steps.resize(10);
    for (const std::size_t round : {0, 5}) {
        plan.steps[round].verb = dice.oneOf({"flip-header", "flip-header", "flip-bit"});
        plan.steps[round].set("after", dice.between(2500, 4000));
        plan.steps[round + 1].verb = "start";
        plan.steps[round + 3].set("after", dice.between(500, 1200)); // The first check comes a second after the start.
    }
}

/// The leader loses its disk after its followers have left the in-sync set. They still have the earlier records.
void narrowToLastDisk(Dice& dice, Plan& plan) {
    narrowToElections(dice, plan);
    plan.cluster.set("brokers", 5).set("voters", dice.oneOf({1, 5})).set("minIsr", 1).set("lagMs", 1000);
    plan.clients.front().set("pause", 150).set("acks", -1);
    plan.steps = drawSteps(
        dice, plan,
        {{100, {"start"}}, {50, {"kill", "power-cut", "stop"}}, {40, {"cut", "pause", "heal"}}, {30, {"move-leader"}}});
    plan.steps.resize(10);
    for (const std::size_t index : {0, 1, 2}) {
        plan.steps[index].verb = dice.oneOf({"kill", "power-cut", "isolate"});
        plan.steps[index].set("node", "follower").set("after", dice.between(300, 1000));
    }
    plan.steps[3].verb = dice.oneOf({"replace-disk", "replace-disk", "lose-disk"});
    plan.steps[3].set("node", "leader").set("after", dice.between(1000, 3000));
    plan.steps[4].set("after", dice.between(0, 2500)); // The emptied replica may be alone for a while.
}

/// A leader has records that it could not replicate. Its follower dies, and a bit flips before the in-sync set shrinks.
void narrowToDamagedTail(Dice& dice, Plan& plan) {
    plan.cluster.set("brokers", 4).set("voters", 3).set("replicas", 2).set("minIsr", 1).set("partitions", 1);
    plan.cluster.set("checkpointMs", 500).set("lagMs", 30'000);
    plan.steps = drawSteps(dice, plan, {{100, {"start", "start", "heal"}}, {30, {"kill", "move-leader"}}});
    plan.steps.resize(6);
    const auto aim = [&](std::size_t index, const char* verb, const char* node, int after) {
        Line& step = plan.steps[index] = Line{verb, {}};
        step.set("topic", plan.clients.front().word("topic")).set("partition", 0).set("node", node);
        step.set("after", after).set("pick", dice.between(0, 999));
    };
    aim(0, "cut", "leader", dice.between(300, 1500));
    aim(1, "power-cut", "follower", dice.between(600, 1500));
    aim(2, dice.oneOf({"flip-header", "flip-header", "flip-bit"}), "leader", 0);
}

const std::vector<Family> kRewindFamilies{
    {100, {"move-leader", "move-leader", "prompt", "rewind"}},
    {50, {"reassign"}},
    {50, {"replace-disk", "start", "start"}},
    {50, {"error", "lose-response", "hold"}},
    {30, {"snapshot", "crash-client", "kill", "start"}},
};

/// Idempotent producers write after a snapshot, and stay connected while it is restored and replicas are filled again.
void narrowToRewinds(Dice& dice, Plan& plan) {
    narrowToRetries(dice, plan);
    plan.cluster.set("brokers", dice.between(3, 4)).set("voters", 3).set("replicas", dice.between(2, 3));
    plan.cluster.set("minIsr", 1).set("partitions", dice.oneOf({1, 1, 2})).set("retentionMs", 0);
    plan.steps = drawSteps(dice, plan, kRewindFamilies);
    std::size_t index = 0;
    for (const char* verb : {"prompt", dice.oneOf({"prompt", "error"}), "snapshot", "prompt", "rewind"}) {
        plan.steps[index].verb = verb;
        plan.steps[index++].set("after", dice.between(50, 800));
    }
    // An idle producer meets a new replica before it has written again.
    for (auto& client : plan.clients)
        if (dice.chance(60))
            client.set("pause", 0);
    // A snapshot may also be taken while a voter of a dynamic quorum has no disk.
    if (dice.chance(25)) {
        plan.cluster.set("dynamicQuorum", 1);
        plan.steps[1].set("after", dice.between(1000, 3000)).verb = "lose-disk";
    }
}

/// Turns some rewinds into resets, and lets some producers backfill old records.
void varyHistory(Dice& dice, Plan& plan) {
    const int resetPercent = dice.oneOf({0, 20, 50});
    for (auto& step : plan.steps)
        if (step.verb == "rewind" && dice.chance(resetPercent))
            step.verb = "reset";
    for (auto& client : plan.clients)
        if (const auto kind = client.word("kind"); (kind == "plain" || kind == "idempotent") && dice.chance(25))
            client.set("backdate", 2);
}

/// A cluster that came from Kafka 3.x has transaction.version 0, and earlier releases of Samsa may have written to it.
void varyTransactionLog(Dice& dice, Plan& plan) {
    const auto isTransactional = [](const Line& client) { return client.word("kind") == "transactional"; };
    if (std::ranges::none_of(plan.clients, isTransactional) || !dice.chance(30))
        return;
    plan.cluster.set("oldTransactions", 1);
    for (auto& client : plan.clients)
        if (isTransactional(client))
            client.set("version", 1);
    for (int count = dice.between(1, 4); count > 0; --count) {
        Line step{"old-record", {}};
        step.set("after", dice.between(0, 300)).set("pick", dice.between(0, 999));
        plan.steps.insert(plan.steps.begin() + dice.between(0, static_cast<int>(plan.steps.size())), step);
    }
}

} // namespace

Plan Plan::draw(std::uint64_t seed) {
    Dice dice(seed);
    Plan plan;
    plan.cluster = drawCluster(dice);
    plan.cluster.set("seed", std::to_string(seed));
    plan.cluster.set("disk", seed % 10 == 3 ? "windows" : (seed % 10 == 7 ? "macos" : "linux"));
    plan.cluster.set("fetchBytes", seed % 10 == 5 ? 50 : 0); // Every batch is larger than what a follower asks for.
    plan.cluster.set("allHotKb", seed % 10 == 8 ? 2 : 0);    // Brokers run out of memory for the tails of logs.
    plan.cluster.set("queueFrom", dice.oneOf({"earliest", "latest"})).set("queueCommitted", dice.between(0, 1));
    plan.clients = drawClients(dice);
    const int mode = dice.between(0, 99);
    if (seed % 31 == 0) {
        narrowToLastDisk(dice, plan);
    } else if (seed % 37 == 0) {
        narrowToDamagedTail(dice, plan);
    } else if (seed % 29 == 0) {
        narrowToRewinds(dice, plan);
    } else if (mode < 20) {
        narrowToElections(dice, plan);
        plan.steps = drawSteps(dice, plan, kElectionFamilies);
        for (auto& step : plan.steps)
            if (dice.chance(70))
                step.set("node", "leader").set("after", dice.between(50, 600));
    } else if (mode < 26) {
        narrowToCompaction(dice, plan);
        plan.steps = drawSteps(dice, plan, kCompactionFamilies);
        // The first fault takes a follower away after it has copied some records.
        plan.steps.front().verb = "kill";
        plan.steps.front().set("node", "follower").set("after", dice.between(1000, 4000));
        plan.steps.at(1).set("after", dice.between(1000, 5000));
    } else if (mode >= 86 && mode < 94) {
        narrowToOneGroup(dice, plan);
    } else if (mode >= 94 && mode < 98) {
        narrowToRepairs(dice, plan);
    } else if (mode >= 98) {
        narrowToRetries(dice, plan);
        plan.steps = drawSteps(dice, plan, kRetryFamilies);
    } else {
        plan.steps = drawSteps(dice, plan, kFamilies);
    }
    for (auto& step : plan.steps)
        if (step.verb == "disk-full" && seed % 5 == 3)
            step.verb = "hold-files";
    varyHistory(dice, plan);
    varyTransactionLog(dice, plan);
    return plan;
}

} // namespace tests::swarm
