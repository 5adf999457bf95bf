#include "app/cli/expectation_check.h"

#include "app/cli/audited_lab.h"
#include "app/cli/child_process.h"
#include "app/cli/commands_program.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/clocks.h"

#include <algorithm>
#include <fmt/format.h>
#include <thread>

namespace app::cli {

using broker::Duration;
using broker::Instant;
using broker::seconds;
using broker::cluster::monotonic;
using Json = nlohmann::json;

namespace {

constexpr std::string_view kFeature = "comparing messages";
constexpr Duration kChaosWhileWaiting = seconds(20);
/// For results that are on their way although their messages are committed, and for commits that follow the results.
constexpr Duration kShortPatience = seconds(10);
/// Longer than a session's timeout, and long enough for the rule `stuck`.
constexpr Duration kLongPatience = seconds(70);

void noteGroups(const Json& groups, const std::string& input, Results& results) {
    bool anyIsBehind = false;
    for (const Json& group : groups) {
        std::map<broker::PartitionIndex, broker::Offset> committed;
        for (const Json& each : group.at("offsets"))
            if (each.at(0) == input)
                committed[each.at(1)] = each.at(2);
        const bool reads = !committed.empty();
        const bool isPast = std::ranges::all_of(results.comparison.lastOffsets, [&committed](const auto& last) {
            return committed[last.first] > last.second;
        });
        const bool hasMembers = !group.at("clients").empty();
        results.isCommitted = results.isCommitted || (reads && isPast);
        anyIsBehind = anyIsBehind || (reads && hasMembers && !isPast);
        results.anyGroup = true;
        results.anyMember = results.anyMember || hasMembers;
        results.allGroupsAreStable = results.allGroupsAreStable && group.at("state") == "Stable";
    }
    results.isCommitted = results.isCommitted && !anyIsBehind;
}

/// The state of all expectations together.
struct Progress {
    std::int64_t missing = 0;
    bool isComplete = true; ///< All results are there, and no message can be delivered again.
    bool isSettled = true;  ///< Only what is already on its way can still arrive.

    void add(const Results& results, bool anyService) {
        const Comparison& found = results.comparison;
        const bool isRead = results.problem.empty();
        const bool hasAll = isRead && found.inputs > 0 && found.lostCount == 0;
        missing += found.lostCount;
        isComplete = isComplete && hasAll && (results.isCommitted || (!results.anyGroup && !anyService));
        const bool nobodyWorks = !anyService && !results.anyMember;
        isSettled = isSettled && (hasAll || nobodyWorks || (isRead && found.inputs == found.inputsWithoutId) ||
                                  (results.isCommitted && results.allGroupsAreStable));
    }
};

} // namespace

broker::Result<std::vector<Expectation>> parseExpectations(const std::vector<std::string>& texts) {
    std::vector<Expectation> expectations;
    expectations.reserve(texts.size());
    for (const auto& text : texts)
        expectations.push_back(TRY(parseExpectation(text)));
    if (!texts.empty())
        TRY(commandsProgram(kFeature));
    return expectations;
}

Results readResults(AuditedLab& lab, const Expectation& expectation) {
    std::vector<std::string> topics = expectation.outputs;
    topics.push_back(expectation.input);
    // The commits are read first, so that all results that came before them are seen.
    const auto cluster = lab.call("groups", {{"topics", topics}});
    if (!cluster)
        return {.problem = cluster.error().message};
    Results results{.topics = cluster->at("topics")};
    if (!results.topics.contains(expectation.input)) {
        if (!cluster->at("unheard").empty())
            results.problem = "not every broker answered";
    } else if (const auto rows = runSamsa(kFeature, {"sql", "-c", "local:" + lab.cluster(), "--format", "json",
                                                     "--quiet", queryOf(expectation, results.topics)});
               !rows) {
        results.problem = rows.error().message;
    } else {
        results.comparison = compare(expectation, rows->out);
        if (rows->code != kOk)
            results.problem = rows->err.empty() ? "the query was ended" : rows->err;
    }
    noteGroups(cluster->at("groups"), expectation.input, results);
    return results;
}

void awaitResults(AuditedLab& lab, const Services& services, const std::vector<Expectation>& expectations,
                  bool waitsForOthers, const std::function<void()>& stopChaos) {
    const Instant began = monotonic();
    Instant progressed = began;
    Instant unsettled = began;
    std::int64_t fewestMissing = INT64_MAX;
    bool isCalm = false;
    bool hasSaid = false;
    while (receivedSignal() == 0 && !services.failure() && (waitsForOthers || services.anyIsRunning())) {
        const Instant asked = monotonic();
        Progress progress;
        for (const auto& expectation : expectations)
            progress.add(readResults(lab, expectation), services.anyIsRunning());
        const Instant now = monotonic();
        if (progress.isComplete)
            break;
        if (!isCalm && (progress.isSettled || now - began >= kChaosWhileWaiting)) {
            stopChaos();
            isCalm = true;
            progressed = unsettled = monotonic();
            continue;
        }
        // An input that has not begun misses nothing, which must not count as the best that was reached.
        if (progress.missing > 0 && progress.missing < fewestMissing) {
            fewestMissing = progress.missing;
            progressed = unsettled = now;
        }
        if (!progress.isSettled)
            unsettled = now;
        if (isCalm && (now - unsettled >= kShortPatience || now - progressed >= kLongPatience))
            break;
        if (progress.missing > 0 && now - began >= kShortPatience && !std::exchange(hasSaid, true))
            fmt::print(stderr, "samsa: waiting for results; {} still missing\n", progress.missing);
        std::this_thread::sleep_for(std::clamp<Duration>(4 * (now - asked), broker::milliseconds(500), seconds(2)));
    }
    if (!isCalm)
        stopChaos();
}

} // namespace app::cli
