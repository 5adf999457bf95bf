#include "app/cli/expectation_check.h"

#include "app/cli/audited_lab.h"
#include "app/cli/child_process.h"
#include "app/cli/commands_program.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/platform/process.h"

#include <algorithm>
#include <fmt/format.h>
#include <ranges>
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

broker::Result<CommandOutput> runQuery(const std::string& cluster, const std::string& query) {
    return runSamsa(kFeature, {"sql", "-c", "local:" + cluster, "--format", "json", "--quiet", query});
}

Offsets commitsIn(const Json& group, const std::string& topic) {
    Offsets commits;
    for (const Json& each : group.at("offsets"))
        if (each.at(0) == topic)
            commits[each.at(1)] = each.at(2);
    return commits;
}

bool isPast(Offsets commits, const Offsets& lastMessages) {
    return std::ranges::all_of(lastMessages,
                               [&commits](const auto& last) { return commits[last.first] > last.second; });
}

/// Reads the topic, because its end offsets also count transaction markers and aborted messages.
bool hasCommittedAllOf(const std::string& cluster, const Json& group, const std::string& topic) {
    const auto rows =
        runQuery(cluster, fmt::format(R"(SELECT partition AS p, max("offset") AS o FROM "{}" GROUP BY 1)", topic));
    if (!rows || rows->code != kOk)
        return false;
    Offsets lastMessages;
    for (const auto line : std::views::split(rows->out, '\n'))
        if (const auto row = Json::parse(line.begin(), line.end(), nullptr, false); row.is_object())
            lastMessages[row.at("p")] = row.at("o");
    return isPast(commitsIn(group, topic), lastMessages);
}

/// The state of all expectations together.
struct Progress {
    /// Of each input: its messages, and those with a result.
    std::vector<std::pair<std::int64_t, std::int64_t>> counts;
    std::int64_t missing = 0;
    bool isComplete = true; ///< All results are there, and no message can be handled again.
    bool isSettled = true;  ///< Only what is already on its way can still arrive.

    /// Input that still grows is no progress, or a service that feeds itself would be awaited for ever.
    [[nodiscard]] bool isAheadOf(const Progress& before) const {
        for (std::size_t i = 0; i < before.counts.size(); ++i)
            if (counts[i].first == before.counts[i].first && counts[i].second > before.counts[i].second)
                return true;
        return false;
    }
};

struct Workers {
    bool anyService = false;
    bool allServicesHaveGroups = false;
    bool inputIsOverdue = false;
};

void addResults(Progress& progress, const Expectation& expectation, const Results& results, const Workers& workers) {
    const Comparison& found = results.comparison;
    const bool hasInput = found.inputs > found.inputsWithoutId;
    const bool hasAll = hasInput && found.missingCount() == 0;
    const bool nobodyWorks = !workers.anyService && !results.anyMember;
    const bool isComplete = hasAll && (expectation.allowsMore || results.isCommitted || nobodyWorks);
    // A service that has not joined a group yet may still be starting, whatever other groups have committed.
    const bool isPassed = results.isCommitted && results.allGroupsAreStable && workers.allServicesHaveGroups;
    const bool isSettled = isComplete || nobodyWorks ||
                           (hasInput ? isPassed || (hasAll && results.groupBehind.empty()) : workers.inputIsOverdue);
    progress.counts.emplace_back(found.inputs, found.inputs - found.missingCount());
    progress.missing += found.missingCount();
    progress.isComplete = progress.isComplete && results.problem.empty() && isComplete;
    progress.isSettled = progress.isSettled && results.problem.empty() && isSettled;
}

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

std::pair<std::int32_t, std::string> processOf(const Json& client) {
    const auto info = broker::inspect::clientInfoFrom(client.at("client"));
    return {info.pid, info.pid == 0 ? info.host : ""};
}

Json workingGroups(const Expectation& expectation, const Json& groups, const ServiceGroups& services,
                   const Json& activity) {
    using Names = std::set<std::string>;
    std::map<std::pair<std::int32_t, std::string>, Names> groupsOfProcess;
    std::map<std::string, std::set<std::pair<std::int32_t, std::string>>> writersOfTopic;
    for (const Json& client : fieldList(activity, "clients")) {
        const auto process = processOf(client);
        groupsOfProcess[process].merge(client.at("groups").get<Names>());
        for (const auto& topic : client.value("writtenTopics", Names()))
            writersOfTopic[topic].insert(process);
    }
    Json working = Json::object();
    bool readsInput = false;
    std::vector<std::string> pending = expectation.outputs;
    const auto keep = [&](const std::string& name) {
        if (!groups.contains(name) || !working.emplace(name, groups.at(name)).second)
            return;
        Names topics = services.contains(name) ? services.at(name) : Names();
        for (const Json& each : groups.at(name).at("offsets"))
            topics.insert(each.at(0).get<std::string>());
        readsInput = topics.erase(expectation.input) > 0 || readsInput;
        pending.insert(pending.end(), topics.begin(), topics.end());
    };
    while (!pending.empty()) {
        const auto writers = std::exchange(writersOfTopic[pending.back()], {});
        pending.pop_back();
        for (const auto& process : writers)
            std::ranges::for_each(groupsOfProcess[process], keep);
    }
    return readsInput ? working : groups;
}

bool ExpectationCheck::noteServices() {
    bool allHaveGroups = true;
    for (const Json& service : fieldList(m_lab.call("services").value_or(Json()), "services")) {
        allHaveGroups = allHaveGroups && (service.at("running") == false || !service.at("groups").empty());
        for (const auto& [group, topics] : service.at("groups").items())
            m_serviceGroups[group].merge(topics.get<std::set<std::string>>());
    }
    return allHaveGroups;
}

void ExpectationCheck::noteGroups(const Json& groups, const std::string& input, Results& results) const {
    for (const auto& entry : groups.items()) {
        const std::string& name = entry.key();
        const Json& group = entry.value();
        const auto service = m_serviceGroups.find(name);
        const bool isService = service != m_serviceGroups.end();
        const Offsets commits = commitsIn(group, input);
        const bool reads = !commits.empty() || (isService && service->second.contains(input));
        const bool isDone = isPast(commits, results.comparison.lastOffsets);
        const bool hasMembers = !group.at("clients").empty();
        results.isCommitted = results.isCommitted || (reads && isDone);
        if (reads && (isService || results.reader.empty()))
            results.reader = name;
        if (!isService && !hasMembers)
            continue;
        const auto isOpen = [&](const std::string& topic) { // It may be a later stage of a pipeline.
            return topic != input && !hasCommittedAllOf(m_lab.cluster(), group, topic);
        };
        if (results.groupBehind.empty() &&
            ((reads && !isDone) || (isService && std::ranges::any_of(service->second, isOpen))))
            results.groupBehind = name;
        results.anyMember = results.anyMember || hasMembers;
        results.allGroupsAreStable = results.allGroupsAreStable && group.at("state") == "Stable";
    }
    results.isCommitted = results.isCommitted && results.groupBehind.empty();
}

std::optional<Offsets> ExpectationCheck::positionsIn(const Json& groups, const std::string& input,
                                                     const Json& activity) const {
    // The groups of services count if there are any, or else those with members, or else the others.
    std::map<int, std::vector<Offsets>> readersByRank;
    bool anyoneWorks = m_wasServing;
    for (const auto& [name, group] : groups.items()) {
        const auto service = m_serviceGroups.find(name);
        const bool isService = service != m_serviceGroups.end();
        const bool hasMembers = !group.at("clients").empty();
        anyoneWorks = anyoneWorks || hasMembers;
        Offsets positions = commitsIn(group, input);
        if (positions.empty() && !(isService && service->second.contains(input)))
            continue;
        positions.merge(startsOf(activity, name));
        readersByRank[isService ? 0 : hasMembers ? 1 : 2].push_back(std::move(positions));
    }
    if (readersByRank.empty())
        return anyoneWorks ? std::optional(Offsets()) : std::nullopt;
    auto& readers = readersByRank.begin()->second;
    Offsets slowest = readers.front();
    for (Offsets& positions : readers)
        for (auto& [partition, offset] : slowest)
            offset = std::min(offset, positions[partition]);
    return slowest;
}

Results ExpectationCheck::read(const Expectation& expectation, const Json& activity) {
    std::vector<std::string> topics = expectation.outputs;
    topics.push_back(expectation.input);
    // The commits are read first, so that all results that came before them are seen.
    const auto cluster = m_lab.call("groups", {{"topics", topics}});
    if (!cluster)
        return {.problem = cluster.error().message};
    Results results{.topics = cluster->at("topics"), .trimmed = cluster->at("trimmed")};
    Json groups = cluster->at("groups");
    for (const auto& name : std::views::keys(m_serviceGroups))
        if (!groups.contains(name) && !cluster->at("unheard").empty())
            results.groupBehind = name;
    if (groups.size() > 1)
        groups = workingGroups(expectation, groups, m_serviceGroups, m_lab.call("activity").value_or(Json::object()));
    if (!results.topics.contains(expectation.input)) {
        if (!cluster->at("unheard").empty())
            results.problem = "not every broker answered";
    } else if (const auto rows = runQuery(m_lab.cluster(), queryOf(expectation, results.topics)); !rows) {
        results.problem = rows.error().message;
    } else {
        results.comparison = compare(expectation, rows->out, positionsIn(groups, expectation.input, activity));
        results.problem = problemOf(expectation, rows->code, rows->err);
    }
    noteGroups(groups, expectation.input, results);
    return results;
}

void ExpectationCheck::await(const Services& services, bool waitsForOthers, const std::function<void()>& stopChaos) {
    const Instant began = monotonic();
    Instant progressed = began;
    Instant unsettled = began;
    Progress progress;
    bool isCalm = false;
    bool hasSaid = false;
    while (receivedSignal() == 0 && !services.failure() && (waitsForOthers || services.anyIsRunning())) {
        const Instant asked = monotonic();
        const Workers workers{services.anyIsRunning(), noteServices(), asked - began >= kChaosWhileWaiting};
        const Progress before = std::exchange(progress, {});
        for (const auto& expectation : m_expectations)
            addResults(progress, expectation, read(expectation, Json::object()), workers);
        const Instant now = monotonic();
        if (progress.isComplete && progress.counts == before.counts) // Otherwise the input may still be growing.
            break;
        if (!isCalm &&
            ((progress.isSettled && progress.counts == before.counts) || now - began >= kChaosWhileWaiting)) {
            stopChaos();
            isCalm = true;
            progressed = unsettled = monotonic();
            continue;
        }
        if (progress.isAheadOf(before))
            progressed = now;
        if (!progress.isSettled || progress.counts != before.counts)
            unsettled = now;
        if (isCalm && (now - unsettled >= kShortPatience || now - progressed >= kLongPatience))
            break;
        if (progress.missing > 0 && now - began >= kShortPatience && !std::exchange(hasSaid, true))
            fmt::print(stderr, "samsa: waiting for results; {} still missing\n", progress.missing);
        std::this_thread::sleep_for(std::clamp<Duration>(4 * (now - asked), broker::milliseconds(500), seconds(2)));
    }
    noteStop(services);
    if (!isCalm)
        stopChaos();
}

void ExpectationCheck::noteStop(const Services& services) {
    m_wasServing = services.anyIsRunning();
    m_activityAtStop = m_lab.call("activity").value_or(Json::object());
    Json living = Json::array();
    for (Json& each : fieldList(m_activityAtStop, "clients"))
        if (const auto pid = broker::inspect::clientInfoFrom(each.at("client")).pid;
            pid == 0 || platform::isRunning(pid))
            living.push_back(std::move(each));
    m_activityAtStop["clients"] = std::move(living);
}

Json ExpectationCheck::judge() {
    constexpr int kReadsMax = 6; // The marker of the last transaction may still be on its way.
    constexpr int kEntriesMax = 10'000;
    Json findings = Json::array();
    if (m_expectations.empty())
        return findings;
    RunHistory history{.timeline =
                           fieldList(m_lab.call("timeline", {{"limit", kEntriesMax}}).value_or(Json()), "entries"),
                       .activityAtStop = m_activityAtStop,
                       .storedAt = [this](const MessagePlace& place) {
                           const Json message{place.partition.topic, place.partition.partition, place.offset};
                           return m_lab.call("stored-at", {{"message", message}})
                               .value_or(Json::object())
                               .value("atMs", broker::WallMs{0});
                       }};
    for (const auto& expectation : m_expectations) {
        history.activity = m_lab.call("activity", {{"topic", expectation.input}}).value_or(Json::object());
        Results results = read(expectation, history.activity);
        for (int reads = 1; reads < kReadsMax && !results.problem.empty() && receivedSignal() == 0; ++reads) {
            std::this_thread::sleep_for(seconds(1));
            results = read(expectation, history.activity);
        }
        for (Json& finding : findingsOf(expectation, results, history))
            findings.push_back(std::move(finding));
    }
    return findings;
}

} // namespace app::cli
