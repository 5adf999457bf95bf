// The calls `clock`, `advance` and `compact`. The brokers' share is in lab/sweeps.cpp.
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_hub.h"

namespace broker::cluster {

namespace {

constexpr std::int64_t kClockAheadMsMax = 100LL * 365 * 24 * 3600 * 1000;
constexpr std::size_t kClockJumpsMax = 1000; ///< Each look at a timestamp goes through all of them.
constexpr Duration kRollTimeout = seconds(30);
constexpr Duration kSweepTimeout = seconds(600);

std::string agingText(std::int64_t ms) {
    constexpr std::array<std::pair<std::int64_t, const char*>, 4> kUnits{
        {{86'400'000, "day"}, {3'600'000, "hour"}, {60'000, "minute"}, {1000, "second"}}};
    for (const auto& [size, name] : kUnits)
        if (ms % size == 0)
            return fmt::format("{} {}{}", ms / size, name, ms == size ? "" : "s");
    return fmt::format("{} ms", ms);
}

/// Returns `unheard`: the brokers that are down or paused, or had to leave something out. It fails if a broker refused,
/// or if none answered.
Result<Json> sweepOutcome(const LabHub::Answers& answers) {
    Json unheard = Json::array();
    for (const auto& [node, answer] : answers) {
        if (!answer && answer.error().code != ErrorCode::Unavailable)
            return answer;
        if (!answer || !answer->value("settled", true))
            unheard.push_back(node);
    }
    if (std::ranges::none_of(answers, [](const auto& each) { return each.second.has_value(); }))
        return answers.begin()->second;
    return Json{{"unheard", unheard}};
}

class ClockCalls {
public:
    explicit ClockCalls(LabHub& hub)
        : m_hub(hub) {
        hub.onLaunch([this](NodeId node) { m_hub.tell(node, "clock", jumpsMessage()); });
        hub.onCall("clock", [this](const Json&, LabHub::ClientId, const auto& reply) { reply(state()); });
        hub.onCall("advance", [this](const Json& arguments, LabHub::ClientId, const auto& reply) {
            advance(arguments.at("ms").get<std::int64_t>(), reply);
        });
        hub.onCall("compact", [this](const Json& arguments, LabHub::ClientId, const auto& reply) {
            compact(arguments.at("topic").get<std::string>(), reply);
        });
    }

private:
    [[nodiscard]] const std::vector<ClockJump>& jumps() const { return m_hub.host().file.clock.jumps; }

    [[nodiscard]] Json jumpsMessage() const {
        Json list = Json::array();
        for (const auto& jump : jumps())
            list.push_back(Json::array({jump.atMs, jump.byMs}));
        return {{"jumps", list}};
    }

    [[nodiscard]] Json state() const {
        Json list = Json::array();
        std::int64_t aheadMs = 0;
        for (const auto& jump : jumps()) {
            list.push_back({{"atMs", jump.atMs}, {"byMs", jump.byMs}});
            aheadMs += jump.byMs;
        }
        return {{"aheadMs", aheadMs}, {"jumps", list}};
    }

    void advance(std::int64_t ms, const control::Reply& reply) {
        if (ms <= 0)
            return reply(fail(ErrorCode::InvalidArgument, "the clock only goes forward; to go back, rewind"));
        if (ms > kClockAheadMsMax - state().at("aheadMs").get<std::int64_t>() || jumps().size() >= kClockJumpsMax)
            return reply(fail(ErrorCode::OutOfRange,
                              fmt::format("the clock advances by at most 100 years in at most {} steps; rewind or "
                                          "reset the cluster to start over",
                                          kClockJumpsMax)));
        // Segments are closed first, so that no record from after the jump lands among the old ones.
        m_hub.askAll("roll", {{"ms", ms}}, kRollTimeout, [this, ms, reply](const LabHub::Answers& answers) {
            if (const auto rolled = sweepOutcome(answers); !rolled)
                return reply(rolled);
            ClusterFile file = m_hub.host().file;
            file.clock.jumps.push_back({wallMs(), ms});
            if (const auto saved = saveCluster(m_hub.host().paths, file); !saved)
                return reply(std::unexpected(saved.error()));
            m_hub.host().file = std::move(file);
            m_hub.record({{"kind", "clock"}, {"text", "Aged the data by " + agingText(ms)}});
            // What is stamped from here on must be later than the jump.
            m_hub.after(milliseconds(2), [this, reply] { sweep(reply); });
        });
    }

    void sweep(const control::Reply& reply) {
        m_hub.tellAll("clock", jumpsMessage());
        m_hub.askAll("sweep", {}, kSweepTimeout, [this, reply](const LabHub::Answers& answers) {
            auto outcome = sweepOutcome(answers);
            if (outcome)
                outcome->update(state());
            else
                outcome.error().message = "the clock has advanced, but " + outcome.error().message;
            reply(std::move(outcome));
        });
    }

    void compact(const std::string& topic, const control::Reply& reply) {
        m_hub.askAll("compact", {{"topic", topic}}, kSweepTimeout, [this, topic, reply](const auto& answers) {
            auto outcome = sweepOutcome(answers);
            if (!outcome)
                return reply(outcome);
            for (const char* field : {"bytesBefore", "bytesAfter"}) {
                std::int64_t sum = 0;
                for (const auto& [node, answer] : answers)
                    sum += answer ? answer->value(field, std::int64_t{0}) : 0;
                (*outcome)[field] = sum;
            }
            m_hub.record({{"kind", "clock"}, {"text", "Compacted " + topic}});
            reply(std::move(outcome));
        });
    }

    LabHub& m_hub;
};

} // namespace

void addClock(LabHub& hub) {
    hub.keep<ClockCalls>();
}

} // namespace broker::cluster
