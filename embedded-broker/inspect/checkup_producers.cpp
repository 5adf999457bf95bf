// The rules weak-acks and producer-churn.
#include "embedded-broker/inspect/checkup_context.h"
#include "embedded-broker/inspect/wording.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::inspect {

namespace {

constexpr std::int64_t kChurnProducers = 20;
constexpr std::int64_t kChurnBatchesMax = 2;
constexpr WallMs kChurnWindowMs = 60'000;
constexpr std::size_t kTracesPerProcessMax = 256;
constexpr std::size_t kTracesMax = 100'000;

class ProducerRules final : public CheckupRules {
public:
    explicit ProducerRules(CheckupContext& context)
        : m_context(context) {}

    void observe(const ObservedClient& client, const Observation& seen) override {
        if (seen.kind == Observation::Kind::Closed)
            noteClose(client, seen);
        if (seen.kind != Observation::Kind::Stored)
            return;
        ++m_batches;
        if (seen.acks >= 0) {
            auto& weak = m_weak[{client.key, seen.acks}];
            if (weak.batches++ == 0)
                weak.first = {fmt::format("The first went to {}", nameOf(seen.partition)), seen.atMs, seen.partition};
        }
        noteProducer(client, seen);
    }

    void report(std::vector<Finding>& findings) override {
        for (const auto& [who, weak] : m_weak) {
            const ClientInfo& client = m_context.clients().at(who.first).info;
            findings.push_back(about(
                client, Remedy::Acks,
                {.rule = "weak-acks",
                 .level = Level::Warning,
                 .title = fmt::format("{} writes with acks={}", nameOf(client), who.second),
                 .detail = who.second == 0 ? "It never learns whether a message was stored."
                                           : "A change of leader can lose acknowledged messages.",
                 .evidence = {{fmt::format("It wrote {} that way", counted(weak.batches, "batch"))}, weak.first}}));
        }
        if (m_batches > 0)
            findings.push_back({.rule = "weak-acks",
                                .title = "Every producer waits for all in-sync replicas",
                                .detail = fmt::format("The brokers stored {}.", counted(m_batches, "batch"))});
        for (const auto& [pid, process] : m_processes)
            if (const auto churn = process.settled ? process.settled : churnOf(process))
                findings.push_back(*churn);
        if (m_hasUnknownProcess)
            findings.push_back({.rule = "producer-churn",
                                .level = Level::Unknown,
                                .title = "Some producers could not be counted",
                                .detail = "Their process is unknown."});
        else if (m_batches > 0)
            findings.push_back({.rule = "producer-churn",
                                .title = "No process creates a producer per message",
                                .detail = "None used 20 short-lived producers in a minute."});
    }

private:
    struct WeakWrites {
        std::int64_t batches = 0;
        Evidence first;
    };
    /// A producer ID, or a connection of a producer that has none.
    struct Trace {
        const ObservedClient* client = nullptr;
        ProducerId producerId = kNoProducerId;
        std::uint64_t connection = 0;
        WallMs firstMs = 0;
        WallMs closedMs = kStillOpen;
        bool closedByBroker = false;
        std::int64_t batches = 0;
    };
    struct ProducingProcess {
        std::vector<Trace> traces;
        std::optional<Finding> settled; ///< What was found before old traces were removed.
    };

    void noteProducer(const ObservedClient& client, const Observation& seen) {
        if (client.info.pid == 0) {
            m_hasUnknownProcess = true;
            return;
        }
        auto& process = m_processes[client.info.pid];
        auto& traces = process.traces;
        const auto known = std::ranges::find_if(traces, [&seen](const Trace& each) {
            return each.producerId == seen.producerId &&
                   (seen.producerId != kNoProducerId || each.connection == seen.connection);
        });
        if (known != traces.end()) {
            ++known->batches;
            return;
        }
        if (traces.size() == kTracesPerProcessMax) {
            if (!process.settled)
                process.settled = churnOf(process);
            traces.erase(traces.begin(), traces.begin() + kTracesPerProcessMax / 2);
            m_traces -= kTracesPerProcessMax / 2;
        }
        if (!m_context.hasRoom(m_traces, kTracesMax, seen.atMs))
            return;
        ++m_traces;
        // A producer that is older than the observation may have written any number of batches.
        const bool isOld = m_context.blindnessIn(seen.openedMs, seen.atMs) == Blindness::BeforeStart;
        traces.push_back({&client, seen.producerId, seen.connection, seen.atMs, kStillOpen, false,
                          isOld ? kChurnBatchesMax + 1 : 1});
    }

    void noteClose(const ObservedClient& client, const Observation& seen) {
        const auto process = m_processes.find(client.info.pid);
        if (process == m_processes.end())
            return;
        for (auto& trace : process->second.traces) {
            if (trace.connection != seen.connection)
                continue;
            trace.closedMs = seen.atMs;
            trace.closedByBroker = seen.byBroker;
        }
    }

    /// Connections without a producer ID belong to one producer if they overlap, or if one replaces another that the
    /// broker closed.
    static std::vector<Trace> producersOf(std::vector<Trace> traces) {
        std::ranges::stable_sort(traces, {}, &Trace::firstMs);
        std::vector<Trace> producers;
        std::map<const ObservedClient*, std::size_t> latest;
        for (const auto& trace : traces) {
            const bool anonymous = trace.producerId == kNoProducerId;
            const auto found = anonymous ? latest.find(trace.client) : latest.end();
            Trace* last = found == latest.end() ? nullptr : &producers[found->second];
            if (last != nullptr && (last->closedMs > trace.firstMs || last->closedByBroker)) {
                last->batches += trace.batches;
                if (trace.closedMs >= last->closedMs) {
                    last->closedMs = trace.closedMs;
                    last->closedByBroker = trace.closedByBroker;
                }
                continue;
            }
            if (anonymous)
                latest[trace.client] = producers.size();
            producers.push_back(trace);
        }
        return producers;
    }

    static std::optional<Finding> churnOf(const ProducingProcess& process) {
        if (std::ssize(process.traces) < kChurnProducers)
            return std::nullopt;
        auto brief = producersOf(process.traces);
        std::erase_if(brief, [](const Trace& each) { return each.batches > kChurnBatchesMax; });
        std::int64_t most = 0;
        const Trace* start = nullptr;
        for (auto first = brief.begin(), last = first; last != brief.end(); ++last) {
            while (last->firstMs - first->firstMs > kChurnWindowMs)
                ++first;
            if (last - first + 1 > most) {
                most = last - first + 1;
                start = &*first;
            }
        }
        if (most < kChurnProducers)
            return std::nullopt;
        const ClientInfo& client = start->client->info;
        return about(client, Remedy::ReuseProducer,
                     {.rule = "producer-churn",
                      .level = Level::Warning,
                      .title = fmt::format("{} keeps creating producers", nameOf(client)),
                      .detail = "Each one pays for new connections and metadata, and batches nothing.",
                      .evidence = {{fmt::format("Process {} ({}) used {} producers within a minute, each for at most "
                                                "two batches",
                                                client.pid, client.program, most),
                                    start->firstMs}}});
    }

    CheckupContext& m_context;
    std::int64_t m_batches = 0;
    std::map<std::pair<std::string, std::int16_t>, WeakWrites> m_weak; ///< By client and acks.
    std::map<std::int32_t, ProducingProcess> m_processes;
    std::size_t m_traces = 0;
    bool m_hasUnknownProcess = false;
};

} // namespace

std::unique_ptr<CheckupRules> makeProducerRules(CheckupContext& context) {
    return std::make_unique<ProducerRules>(context);
}

} // namespace broker::inspect
