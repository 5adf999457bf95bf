#include "embedded-broker/faults/catalog.h"

#include "embedded-broker/faults/words.h"

namespace broker::faults {

namespace {

Words optionsOf(std::initializer_list<Words> groups) {
    Words all;
    for (const auto& group : groups)
        all.insert(all.end(), group.begin(), group.end());
    return all;
}

std::vector<VerbHelp> makeVerbs() {
    const Words clients{"client", "pid", "user", "broker"};
    const Words subjects{"topic", "partition", "group"};
    const Words counts{"nth", "times", "chance", "seed"};
    const Words lasting{"for", "like-kafka"};
    const Words oneWay{"one-way"};
    const Words requests = optionsOf({clients, subjects, counts, lasting});
    return {
        {"cut",
         "cut [BROKERS [BROKERS]]",
         "Cuts brokers off from each other, or clients from brokers. Data waits, and no connection closes.",
         {"cut 3", "cut 1 2,3 --one-way", "cut --client checkout --for 10s"},
         optionsOf({clients, oneWay, lasting})},
        {"delay",
         "delay DURATION [BROKERS [BROKERS]]",
         "Delays clients' requests, or the traffic between brokers, and keeps the order.",
         {"delay 200ms --client warehouse --for 4m", "delay 200ms 1 2,3"},
         optionsOf({clients, counts, oneWay, lasting})},
        {"bandwidth",
         "bandwidth RATE [BROKERS [BROKERS]]",
         "Limits the speed of clients' connections, or of the links between brokers.",
         {"bandwidth 1MB/s --client warehouse", "bandwidth 100kB/s 3"},
         optionsOf({clients, oneWay, lasting})},
        {"disconnect",
         "disconnect [API]",
         "Closes clients' connections now. With an API or a trigger, it closes them when a request arrives.",
         {"disconnect --client checkout", "disconnect Fetch --chance 1%"},
         requests},
        {"error",
         "error API CODE",
         "Answers requests with one of Kafka's errors. A request takes effect only if it would in Kafka.",
         {"error Produce NOT_ENOUGH_REPLICAS --times 3", "error OffsetCommit NOT_COORDINATOR --group billing --nth 2"},
         optionsOf({requests, Words{"after", "unrealistic"}})},
        {"lose-response",
         "lose-response API",
         "Carries out a request, and then closes the connection instead of answering.",
         {"lose-response Produce --nth 3", "lose-response Produce --client checkout --chance 1/50"},
         requests},
        {"hold",
         "hold API DURATION",
         "Carries out a request late, even if its client has left. Later requests on the connection wait behind it.",
         {"hold EndTxn 5s --times 1"},
         requests},
        {"disk",
         "disk BROKER slow DURATION|full|fail",
         "Makes a broker's disk sync late, run out of space, or fail.",
         {"disk 2 slow 300ms", "disk 2 full --for 10s", "disk 2 fail"},
         lasting},
        {"loading",
         "loading GROUP DURATION",
         "Makes the coordinator of a group or transactional ID answer that it is still loading.",
         {"loading billing 5s"}},
        {"move-leader",
         "move-leader TOPIC:PARTITION",
         "Elects another in-sync replica as the partition's leader.",
         {"move-leader orders:0", "move-leader orders:0 --to 2"},
         {"to"}},
        {"move-coordinator",
         "move-coordinator GROUP",
         "Moves the coordinator of a group or transactional ID to another broker.",
         {"move-coordinator billing"},
         {"to"}},
        {"rebalance", "rebalance GROUP", "Starts a rebalance of a group.", {"rebalance billing"}},
        {"evict",
         "evict GROUP MEMBER",
         "Removes a member from its group. Name it by its member ID, instance ID or client ID.",
         {"evict billing billing-1"}},
        {"fence",
         "fence TRANSACTIONAL_ID",
         "Fences a transactional producer as its successor would, and aborts its open transaction.",
         {"fence payments-1"}},
        {"expire-transaction",
         "expire-transaction TRANSACTIONAL_ID",
         "Aborts an open transaction as if it had timed out.",
         {"expire-transaction payments-1"}},
        {"lose-unreplicated",
         "lose-unreplicated TOPIC:PARTITION",
         "Cuts off a partition's leader, waits for a write, and kills it. Records that only the leader had are lost.",
         {"lose-unreplicated orders:0"},
         {"for"}},
        {"kill", "kill BROKER", "Kills a broker. Healing starts it again.", {"kill 2", "kill 2 --for 10s"}, lasting},
        {"pause", "pause BROKER", "Freezes a broker's process. Healing resumes it.", {"pause 2 --for 5s"}, lasting},
        {"restart", "restart BROKER", "Stops a broker cleanly and starts it again.", {"restart 2"}},
        {"crash",
         "crash SERVICE [API]",
         "Kills a service of a test, now or just after one of its requests. It is then started again.",
         {"crash billing OffsetCommit --nth 2", "crash billing"},
         optionsOf({subjects, counts, Words{"for"}})},
    };
}

} // namespace

const std::vector<VerbHelp>& verbs() {
    static const std::vector<VerbHelp> all = makeVerbs();
    return all;
}

const std::vector<OptionHelp>& options() {
    static const std::vector<OptionHelp> all{
        {"client", true, "GLOB", "Affects only clients whose client ID matches; * and ? are wildcards."},
        {"pid", true, "PID", "Affects only the clients in this process."},
        {"user", true, "NAME", "Affects only clients that logged in as this user."},
        {"broker", true, "IDS", "Affects only connections to these brokers, such as 1 or 1,2."},
        {"topic", true, "GLOB", "Affects only requests for matching topics."},
        {"partition", true, "N", "Affects only requests for this partition."},
        {"group", true, "GLOB", "Affects only requests for matching groups."},
        {"nth", true, "N", "Fires at the Nth matching request in the cluster, once unless --times says more."},
        {"times", true, "N", "Ends the fault after this many hits."},
        {"chance", true, "P", "Fires with this probability, such as 0.02, 2% or 1/50."},
        {"seed", true, "N", "Chooses another sequence of draws for --chance."},
        {"for", true, "DURATION", "Ends the fault after this long, such as 10s."},
        {"one-way", false, "", "Affects only data from the first brokers to the second, or a cut client's responses."},
        {"to", true, "BROKER", "Names the broker that takes over."},
        {"after", false, "", "Lets the request take effect before the error is returned."},
        {"unrealistic", false, "", "Allows an error that Kafka would not return there."},
        {"like-kafka", false, "", "Makes the cluster as unforgiving as Apache Kafka while the fault lasts."},
    };
    return all;
}

} // namespace broker::faults
