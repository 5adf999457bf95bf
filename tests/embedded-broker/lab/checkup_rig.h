#pragma once
// Feeds a Checkup with made-up observations, and answers its questions from a made-up log.

#include "embedded-broker/inspect/batch_sample.h"
#include "embedded-broker/inspect/checkup.h"

#include <QString>
#include <nlohmann/json.hpp>

namespace tests {

struct CheckupRig {
    using Client = broker::inspect::ClientInfo;
    using Level = broker::inspect::Level;
    using Observation = broker::inspect::Observation;
    using Kind = Observation::Kind;
    static constexpr broker::WallMs kStartMs = 1'000'000;

    broker::inspect::Checkup checkup{kStartMs};
    broker::WallMs now = kStartMs + 10;
    // The log of every partition.
    broker::Offset logStart = 0;
    broker::Offset logEnd = 1000;
    broker::Offset stableEnd = 1000;
    std::set<broker::Offset> holes; ///< Markers, and what compaction has removed.
    std::set<broker::Offset> aborted;
    std::map<broker::Offset, broker::LeaderEpoch> epochs;
    bool hasLeader = true;

    [[nodiscard]] Client client(const std::string& name, std::int32_t pid = 7,
                                const std::string& software = "apache-kafka-java") const {
        return {.name = name, .software = software, .pid = pid, .host = "127.0.0.1", .sinceMs = now};
    }

    void see(const Client& who, Observation seen) {
        seen.atMs = seen.atMs != 0 ? seen.atMs : ++now;
        seen.receivedMs = seen.receivedMs != 0 ? seen.receivedMs : seen.atMs;
        seen.openedMs = who.sinceMs;
        if (seen.partition.topic.empty())
            seen.partition.topic = "orders";
        checkup.observe(broker::inspect::clientInfoFrom(toJson(who)), broker::inspect::observationFrom(toJson(seen)));
    }

    void entry(nlohmann::json fields) {
        fields["atMs"] = ++now;
        checkup.addEntry(fields);
    }
    void fault(const char* phase) { entry({{"kind", "fault"}, {"fault", 1}, {"phase", phase}}); }

    [[nodiscard]] broker::inspect::LogAnswer answerTo(const broker::inspect::LogQuestion& question) {
        broker::inspect::LogAnswer answer{logStart, logEnd, std::min({question.to, stableEnd, logEnd})};
        const bool wantsAborted = question.kind == broker::inspect::LogQuestion::Kind::Aborted;
        for (auto offset = std::max(question.from, logStart); offset < answer.countedTo; ++offset)
            if (!holes.contains(offset) && aborted.contains(offset) == wantsAborted && answer.count++ == 0)
                answer.first = offset;
        answer.fromEpoch = epochs[question.from];
        answer.toEpoch = epochs[question.to];
        return answer;
    }

    std::vector<broker::inspect::Finding> findings() {
        for (int round = 0; round < 3 && hasLeader; ++round)
            for (const auto& question : checkup.questions())
                checkup.answer(question, answerTo(question));
        return checkup.findings();
    }

    /// The worst finding of the rule. Its `rule` is empty if there is none.
    broker::inspect::Finding finding(const std::string& rule) {
        for (const auto& each : findings())
            if (each.rule == rule)
                return each;
        return {};
    }

    /// "error", "passed" and so on, or "absent".
    QString level(const std::string& rule) {
        const auto found = finding(rule);
        return QString::fromStdString(found.rule.empty() ? "absent" : toJson(found).at("level").get<std::string>());
    }
};

} // namespace tests
