// The rules lost and doubled. models/lab has the templates by which the window translates these sentences.
#include "app/cli/audited_lab.h"
#include "app/cli/child_process.h"
#include "app/cli/expectation_check.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/inspect/checkup.h"
#include "embedded-broker/inspect/wording.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <thread>

namespace app::cli {

using namespace broker::inspect;
using broker::WallMs;
using Json = nlohmann::json;

namespace {

constexpr std::size_t kMishapsListedMax = 50;
constexpr std::size_t kIdBytesMax = 60;
/// A fault that hits a request is recorded a moment before that request stores its messages.
constexpr WallMs kHitLeadMs = 50;
/// A broker's outage has effects for this long.
constexpr WallMs kEarlierFaultMs = 15'000;

/// An entry of the timeline that did something to clients. Others only say that a fault waits for a request.
bool isImpact(const Json& entry) {
    static const std::set<std::string> waiting{"error", "lose-response", "hold", "disconnect", "crash"};
    const std::string phase = fieldText(entry, "phase");
    return phase == "hit" || phase == "once" || (phase == "start" && !waiting.contains(fieldText(entry, "verb")));
}

class ResultsJudge {
public:
    explicit ResultsJudge(AuditedLab& lab)
        : m_lab(lab) {
        constexpr int entriesMax = 10'000;
        for (auto& entry : fieldList(lab.call("timeline", {{"limit", entriesMax}}).value_or(Json()), "entries"))
            if (isImpact(entry))
                m_impacts.push_back(std::move(entry));
        std::ranges::stable_sort(m_impacts, {}, timeOf);
    }

    std::vector<Finding> judge(const Expectation& expectation, const Results& results) {
        const Comparison& found = results.comparison;
        const std::string& input = expectation.input;
        const std::string output = fmt::format("{}", fmt::join(expectation.outputs, ", "));
        if (auto obstacle = obstacleOf(expectation, results); !obstacle.empty())
            return {{.rule = "not-compared",
                     .level = Level::Error,
                     .title = fmt::format("{} could not be compared with {}", input, output),
                     .detail = std::move(obstacle)}};
        std::vector<Finding> findings;
        if (found.lostCount > 0)
            findings.push_back(
                {.rule = "lost",
                 .level = Level::Error,
                 .title = fmt::format("{} has no result for {} of {} in {}", output, grouped(found.lostCount),
                                      counted(found.inputs, "message"), input),
                 .detail = lossOf(expectation, results),
                 .fix = results.isCommitted && found.lostCount < found.inputs
                            ? "Commit a message only after its result was acknowledged, and flush before exiting"
                            : "",
                 .evidence = evidenceOf(found.lost)});
        else
            findings.push_back(passed("lost", fmt::format("{} has a result for each message in {}", output, input),
                                      expectation, results));
        if (expectation.allowsMore)
            return findings;
        if (found.doubledCount > 0)
            findings.push_back(
                {.rule = "doubled",
                 .level = Level::Error,
                 .title = fmt::format("{} has several results for {} of {} in {}", output, grouped(found.doubledCount),
                                      counted(found.inputs, "message"), input),
                 .detail = results.trimmed.contains(input)
                               ? trimmedText(results)
                               : "They were handled again, or their results were stored again.",
                 .fix = "Write results and offsets in one transaction, or expect 'at least once'",
                 .evidence = evidenceOf(found.doubled)});
        else if (results.isBehind)
            findings.push_back(
                {.rule = "doubled",
                 .level = Level::Unknown,
                 .title = fmt::format("It is not known whether {} gets second results", output),
                 .detail = "A group has not committed all messages, so it can still handle some again."});
        else if (found.lostCount < found.inputs)
            findings.push_back(passed("doubled",
                                      fmt::format("{} has no second result for a message in {}", output, input),
                                      expectation, results));
        return findings;
    }

private:
    static WallMs timeOf(const Json& entry) { return entry.value("atMs", WallMs{0}); }

    static std::string obstacleOf(const Expectation& expectation, const Results& results) {
        const Comparison& found = results.comparison;
        if (!results.problem.empty())
            return fmt::format("Not all messages could be read: {}", results.problem);
        if (!results.topics.contains(expectation.input))
            return fmt::format("The topic {} never appeared. Check its name.", expectation.input);
        if (found.inputs == 0)
            return fmt::format("The topic {} has no committed message to compare.", expectation.input);
        if (found.inputsWithoutId > 0)
            return fmt::format(
                "The field {} is missing in {} of the topic {}. Name one that all have, as in 'by orderId'.",
                expectation.inputField, counted(found.inputsWithoutId, "message"), expectation.input);
        return {};
    }

    static std::string trimmedText(const Results& results) {
        return fmt::format("Retention or compaction may have removed messages from {}.",
                           fmt::join(results.trimmed, ", "));
    }

    static std::string lossOf(const Expectation& expectation, const Results& results) {
        const Comparison& found = results.comparison;
        if (results.topics.size() == 1)
            return fmt::format("The topic {} never appeared. Check its name.", expectation.outputs.front());
        if (results.trimmed.size() > results.trimmed.count(expectation.input))
            return trimmedText(results);
        if (found.outputs > 0 && found.lostCount == found.inputs)
            return fmt::format("Among {}, none has a matching {}. Name the fields, as in 'by id=orderId'.",
                               counted(found.outputs, "message"), expectation.outputField);
        return results.isCommitted
                   ? "Their group has committed past them, so they will not be delivered again."
                   : "No group has committed past all of them, so some may be waiting rather than lost.";
    }

    static Finding passed(const char* rule, std::string title, const Expectation& expectation, const Results& results) {
        const Comparison& found = results.comparison;
        if (found.inputsWithSharedId == 0 && results.trimmed.empty())
            return {.rule = rule,
                    .title = std::move(title),
                    .detail = fmt::format("Samsa matched {} by {}.", counted(found.inputs, "message"),
                                          expectation.inputField)};
        return {.rule = rule,
                .level = Level::Unknown,
                .title = title + ", as far as was seen",
                .detail = !results.trimmed.empty()
                              ? trimmedText(results)
                              : fmt::format(
                                    "{} is not unique in {}, so a duplicate can hide a loss. Match by a unique field.",
                                    expectation.inputField, counted(found.inputsWithSharedId, "message"))};
    }

    /// Zero if it is unknown.
    WallMs storedAt(const std::optional<MessagePlace>& place) {
        if (!place)
            return 0;
        const Json message{place->partition.topic, place->partition.partition, place->offset};
        return timeOf(m_lab.call("stored-at", {{"message", message}}).value_or(Json::object()));
    }

    /// The first crash in the period in which it could have happened, or else the first other fault, or else the last
    /// one before.
    const Json* impactBefore(const Mishap& mishap) {
        const WallMs fromMs = std::max(storedAt(mishap.first), storedAt(mishap.after));
        const WallMs untilMs = mishap.before ? storedAt(mishap.before) : kStillOpen;
        if (fromMs == 0 || untilMs == 0)
            return nullptr;
        const auto begin = std::ranges::lower_bound(m_impacts, std::min(fromMs, untilMs) - kHitLeadMs, {}, timeOf);
        const auto end = std::ranges::upper_bound(m_impacts, std::max(fromMs, untilMs), {}, timeOf);
        const auto crash = std::find_if(begin, end, [](const Json& entry) { return entry.at("verb") == "crash"; });
        if (begin != end)
            return &*(crash != end ? crash : begin);
        return begin != m_impacts.begin() && timeOf(begin[-1]) >= fromMs - kEarlierFaultMs ? &begin[-1] : nullptr;
    }

    std::vector<Evidence> evidenceOf(const std::vector<Mishap>& mishaps) {
        std::vector<Evidence> list;
        std::int64_t unlisted = 0;
        for (const Mishap& mishap : mishaps) {
            if (list.size() == kMishapsListedMax) {
                unlisted += mishap.count;
                continue;
            }
            std::string ids;
            for (const auto& id : mishap.ids)
                ids += (ids.empty() ? "" : ", ") + id.substr(0, kIdBytesMax) + (id.size() > kIdBytesMax ? "…" : "");
            ids += mishap.count > std::ssize(mishap.ids) ? ", …" : "";
            const auto& [partition, offset] = mishap.first;
            Evidence evidence{mishap.count == 1
                                  ? fmt::format("Offset {} of {} ({})", grouped(offset), nameOf(partition), ids)
                                  : fmt::format("Offsets {} to {} of {} ({})", grouped(offset), grouped(mishap.last),
                                                nameOf(partition), ids),
                              0,
                              partition,
                              {offset}};
            if (const Json* impact = impactBefore(mishap)) {
                evidence.text = fmt::format("{}, after fault {}: {}", evidence.text, fieldText(*impact, "fault"),
                                            fieldText(*impact, "text"));
                evidence.atMs = timeOf(*impact);
            }
            list.push_back(std::move(evidence));
        }
        if (unlisted > 0)
            list.push_back({fmt::format("The list leaves out {}", counted(unlisted, "message"))});
        return list;
    }

    AuditedLab& m_lab;
    std::vector<Json> m_impacts;
};

} // namespace

Json ExpectationCheck::judge() {
    constexpr int kReadsMax = 4; // The marker of the last transaction may still be on its way.
    Json findings = Json::array();
    if (m_expectations.empty())
        return findings;
    static_cast<void>(m_lab.call("checkup")); // It makes the brokers report what they have stored.
    ResultsJudge judge(m_lab);
    for (const auto& expectation : m_expectations) {
        Results results = read(expectation);
        for (int reads = 1; reads < kReadsMax && !results.problem.empty() && receivedSignal() == 0; ++reads) {
            std::this_thread::sleep_for(broker::seconds(1));
            results = read(expectation);
        }
        for (auto& finding : judge.judge(expectation, results)) {
            finding.group = results.reader;
            findings.push_back(toJson(finding));
        }
    }
    return findings;
}

Json findingsOfEarlyEnd(const std::optional<Services::Failure>& failure, bool hasExpectations) {
    Json findings = Json::array();
    if (failure)
        findings.push_back(toJson(
            Finding{.rule = "service", .level = Level::Error, .title = "A service failed", .detail = failure->text}));
    if (hasExpectations)
        findings.push_back(toJson(Finding{.rule = "not-compared",
                                          .level = Level::Unknown,
                                          .title = "The run ended before its results were compared"}));
    return findings;
}

} // namespace app::cli
