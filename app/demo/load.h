#pragma once
// The demo load itself: producers and two consumer groups over librdkafka, until it is told to stop.
//
// `billing` keeps up; `warehouse` works in waves, a little faster than the load on average, so that its lag rises and
// falls. With the stories it keeps up too, and the load follows traffic.h.
// Threads: run() produces on the caller's thread; each group member has one of its own, joined before run() returns.

#include "app/demo/shop.h"
#include "embedded-broker/base/error.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace app::demo {

/// How long run() waits for outstanding acknowledgements once `stop` is set.
inline constexpr std::chrono::seconds kFlushAfterStop{4};

struct PastOptions {
    Shop& shop;
    double rate;
    std::optional<int> schemaId; ///< Of the refunds.
    /// Starts the members of all groups. It is called at most once, and not at all if the cluster is not new.
    std::function<broker::Result<void>()> startMembers;
    const std::atomic<bool>& stop;
};

struct LoadOptions {
    std::string bootstrapServers;
    std::vector<std::pair<std::string, std::string>> properties; ///< librdkafka's, over ours
    double messagesPerSecond = 200; ///< (0, 1e6]; the load swings by a fifth around it
    std::chrono::seconds duration{0}; ///< 0 = until stopped
    std::uint64_t seed = 0;           ///< 0 = another one each time
    bool local = false;               ///< one of Samsa's own clusters
    /// Asked once, before anything is written; its error ends the load.
    std::function<broker::Result<void>()> mayWrite;
    /// Starts the share group of queue.h, which runs until the result is destroyed. Null: the load has no queue.
    std::function<std::shared_ptr<void>()> startQueue;
    bool stories = false; ///< See stories.h.
    /// Gives the stories a past, as past_writer.h describes. Without it, they begin in the present.
    std::function<broker::Result<void>(const PastOptions&)> writePast;
    /// Registers a schema of the type JSON or AVRO, and returns its ID. Null if the cluster has no registry.
    std::function<broker::Result<int>(const std::string& subject, const char* type, const std::string& schema)>
        registerSchema;
    /// Gives the stories users and ACLs, as sample_access.h describes. It may be null.
    std::function<broker::Result<void>()> addAccess;
    /// While it is set, the shop produces nothing. The consumers stay in their groups. It may be null.
    const std::atomic<bool>* paused = nullptr;
};

/// What was seen so far, in all.
struct Progress {
    std::int64_t elapsedMs = 0;
    std::int64_t produced = 0;     ///< handed to librdkafka
    std::int64_t acknowledged = 0; ///< by all in-sync replicas
    std::int64_t failed = 0;       ///< given up
    std::int64_t consumedBilling = 0;
    std::int64_t consumedWarehouse = 0;
    std::int64_t lagBilling = 0; ///< messages, over the partitions that its members hold
    std::int64_t lagWarehouse = 0;
    std::int64_t longestSilenceMs = 0; ///< the longest time without any acknowledgement since the first one
    std::string order;                 ///< With stories: the ID of the order whose shipment was acknowledged last.
};

/// All are called from run()'s thread.
struct LoadEvents {
    std::function<void(const Progress&)> progress; ///< every second, and once at the end
    std::function<void(std::int64_t afterMs)> firstAcknowledged;
    std::function<void(const std::string&)> notice; ///< a sentence: topics made, a broker lost
    /// The final counts. The clients close afterwards, which may never end if the cluster has gone.
    std::function<void(const Progress&)> finished;
};

/// Makes the topics, then loads. AlreadyExists: topics or groups of these names are there that no demo made; nothing
/// was written. Returns when `stop` is set or the duration is over: what was seen, after the last messages were
/// acknowledged. Unavailable: no broker answers; other errors: topics or clients that could not be made.
broker::Result<Progress> run(const LoadOptions& options, const LoadEvents& events, const std::atomic<bool>& stop);

} // namespace app::demo
