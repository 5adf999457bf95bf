// The rules lost, stalled, doubled and unproved. models/lab has the templates by which the window translates these
// sentences.
#include "app/cli/audited_lab.h"
#include "app/cli/expectation_check.h"
#include "embedded-broker/inspect/checkup.h"
#include "embedded-broker/inspect/wording.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <ranges>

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

bool isCrash(const Json& entry) {
    return fieldText(entry, "verb") == "crash";
}

WallMs timeOf(const Json& entry) {
    return entry.value("atMs", WallMs{0});
}

/// What the brokers' observations say about a loss.
enum class LossCause { Unknown, StartedLate, NeverDelivered, Aborted, Crashed, NotStored };

struct LossLead {
    LossCause cause = LossCause::Unknown;
    const Json* impact = nullptr; ///< The fault that may have led to it.
};

class ResultsJudge {
public:
    ResultsJudge(const Expectation& expectation, const Results& results, const RunHistory& history)
        : m_expectation(expectation)
        , m_results(results)
        , m_found(results.comparison)
        , m_history(history)
        , m_input(expectation.input)
        , m_output(fmt::format("{}", fmt::join(expectation.outputs, ", "))) {
        std::ranges::copy_if(history.timeline, std::back_inserter(m_impacts), isImpact);
        std::ranges::stable_sort(m_impacts, {}, timeOf);
    }

    Json judge() {
        if (auto obstacle = obstacleText(); !obstacle.empty()) {
            add({.rule = "not-compared",
                 .level = Level::Error,
                 .title = fmt::format("{} could not be compared with {}", m_input, m_output),
                 .detail = std::move(obstacle)});
            return m_findings;
        }
        if (m_found.lostCount > 0)
            add(lossFinding());
        if (m_found.waitingCount > 0)
            add(stallFinding(), "lost");
        const bool isWhole = m_found.missingCount() == 0 && judgeCompleteness();
        if (!m_expectation.allowsMore)
            judgeRepeats(isWhole);
        return m_findings;
    }

private:
    /// `doubts` names the rule whose waiver also covers this finding.
    void add(Finding finding, const char* doubts = nullptr) {
        if (finding.group.empty())
            finding.group = m_results.reader;
        m_findings.push_back(toJson(finding));
        if (doubts != nullptr)
            m_findings.back()["doubts"] = doubts;
    }

    [[nodiscard]] std::string obstacleText() const {
        if (!m_results.problem.empty())
            return fmt::format("Not all messages could be read: {}", m_results.problem);
        if (!m_results.topics.contains(m_input))
            return fmt::format("The topic {} never appeared. Check its name.", m_input);
        if (m_found.inputs == 0)
            return fmt::format("The topic {} has no committed message to compare.", m_input);
        if (m_found.inputsWithoutId > 0)
            return fmt::format(
                "The field {} is missing in {} of the topic {}. Name one that all have, as in 'by orderId'.",
                m_expectation.inputField, counted(m_found.inputsWithoutId, "message"), m_input);
        return {};
    }

    [[nodiscard]] std::string trimmedText() const {
        return fmt::format("Retention or compaction may have removed messages from {}.",
                           fmt::join(m_results.trimmed, ", "));
    }

    /// Why results may seem to be missing although the application made them. It is empty if nothing suggests that.
    [[nodiscard]] std::string mismatchText() const {
        if (m_results.trimmed.size() > m_results.trimmed.count(m_input))
            return trimmedText();
        if (m_found.outputs > 0 && m_found.missingCount() == m_found.inputs)
            return fmt::format("Among {}, none has a matching {}. Name the fields, as in 'by id=orderId'.",
                               counted(m_found.outputs, "message"), m_expectation.outputField);
        return {};
    }

    /// The reason why equal counts prove nothing, if there is one.
    [[nodiscard]] std::optional<Finding> doubt(bool isTrimmed) const {
        Finding finding{.rule = "unproved", .level = Level::Error};
        if (isTrimmed) {
            finding.detail = trimmedText();
            finding.fix = "Keep all messages during the test, or waive the 'unproved' rule";
        } else if (m_found.inputsWithSharedId > 0) {
            finding.detail = fmt::format("{} is not unique in {}, so a duplicate can hide a loss.",
                                         m_expectation.inputField, counted(m_found.inputsWithSharedId, "message"));
            finding.fix = "Match by a unique field, as in 'by orderId', or waive the 'unproved' rule";
        } else {
            return std::nullopt;
        }
        return finding;
    }

    void pass(const char* rule, std::string title) {
        add({.rule = rule,
             .title = std::move(title),
             .detail =
                 fmt::format("Samsa matched {} by {}.", counted(m_found.inputs, "message"), m_expectation.inputField)});
    }

    /// For an input whose messages all have a result. Returns whether that proves that none was lost.
    bool judgeCompleteness() {
        auto unproved = doubt(m_results.trimmed.contains(m_input));
        if (!unproved) {
            pass("lost", fmt::format("{} has a result for each message in {}", m_output, m_input));
            return true;
        }
        unproved->title = fmt::format("Samsa cannot tell whether {} lacks results for {}", m_output, m_input);
        add(std::move(*unproved), "lost");
        return false;
    }

    void judgeRepeats(bool isWhole) {
        if (m_found.doubledCount > 0)
            return add(
                {.rule = "doubled",
                 .level = Level::Error,
                 .title = fmt::format("{} has several results for {} of {} in {}", m_output,
                                      grouped(m_found.doubledCount), counted(m_found.inputs, "message"), m_input),
                 .detail = m_results.trimmed.contains(m_input)
                               ? trimmedText()
                               : "They were handled again, or their results were stored again.",
                 .fix = "Write results and offsets in one transaction, or expect 'at least once'",
                 .evidence =
                     evidenceOf(m_found.doubled, [this](const Mishap& each) { return impactIn(periodOf(each)); })});
        auto unproved = doubt(!m_results.trimmed.empty());
        if (!unproved && !m_results.groupBehind.empty()) {
            unproved = Finding{
                .rule = "unproved",
                .level = Level::Error,
                .detail = fmt::format("The group {} has not committed all messages, so it can still handle some again.",
                                      m_results.groupBehind),
                .fix = "Commit every message that was processed, or expect 'at least once'"};
            unproved->group = m_results.groupBehind;
        }
        if (!unproved && m_found.missingCount() < m_found.inputs) {
            pass("doubled", fmt::format("{} has no second result for a message in {}", m_output, m_input));
        } else if (unproved && isWhole) { // Otherwise, another finding has said what to repair first.
            unproved->title = fmt::format("It is not known whether {} gets second results", m_output);
            add(std::move(*unproved), "doubled");
        }
    }

    Finding lossFinding() {
        std::map<LossCause, std::int64_t> counts;
        Finding finding{.rule = "lost",
                        .level = Level::Error,
                        .title = fmt::format("{} has no result for {} of {} in {}", m_output,
                                             grouped(m_found.lostCount), counted(m_found.inputs, "message"), m_input),
                        .detail = mismatchText()};
        finding.evidence = evidenceOf(m_found.lost, [&](const Mishap& mishap) {
            const LossLead lead = leadFor(mishap);
            counts[lead.cause] += mishap.count;
            return lead.impact;
        });
        const auto cause = std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first;
        const bool wasDelivered = cause != LossCause::StartedLate && cause != LossCause::NeverDelivered;
        if (wasDelivered && m_results.topics.size() == 1)
            finding.detail = fmt::format("The topic {} never appeared. Check its name.", m_expectation.outputs.front());
        if (!wasDelivered || finding.detail.empty())
            std::tie(finding.detail, finding.fix) = explanationOf(cause);
        return finding;
    }

    /// The detail and the fix.
    [[nodiscard]] std::pair<std::string, std::string> explanationOf(LossCause cause) const {
        const char* const isFinal = m_results.reader.empty()
                                        ? "Nothing is running that could still handle them."
                                        : "Their group has committed past them, so they will not be delivered again.";
        switch (cause) {
        case LossCause::StartedLate:
            return {"Their group had no committed offset, so its consumer began to read after them.",
                    "Start at the earliest offset when the group has none (auto.offset.reset=earliest)"};
        case LossCause::NeverDelivered:
            return {"The brokers never delivered them, but their group has committed past them.",
                    "Commit only the offsets of processed messages, and check where the consumer seeks"};
        case LossCause::Aborted:
            return {"A transaction was aborted, and a later one committed past its messages.",
                    "After aborting a transaction, seek back to the committed offsets"};
        case LossCause::Crashed:
            return {isFinal, "Commit a message only after its result was acknowledged"};
        case LossCause::NotStored:
            return {isFinal, "Check that every result was acknowledged, and flush before committing or exiting"};
        case LossCause::Unknown:
            break;
        }
        return {isFinal, ""};
    }

    [[nodiscard]] LossLead leadFor(const Mishap& mishap) const {
        const auto period = periodOf(mishap);
        const Json* const impact = impactIn(period);
        const bool hasCrashed = impact != nullptr && isCrash(*impact) && timeOf(*impact) >= period->first;
        const auto partition = mishap.first.partition.partition;
        if (mishap.first.offset < startsOf(m_history.activity, m_results.reader)[partition])
            return {LossCause::StartedLate, hasCrashed ? impact : nullptr};
        const auto holdsSome = [&](const Json& range) {
            return range.at(0) == partition && range.at(1) <= mishap.last && range.at(2) > mishap.first.offset;
        };
        if (const Json delivered = fieldList(m_history.activity, "delivered");
            std::ranges::none_of(delivered, holdsSome)) {
            const bool sawAll = period && fieldText(m_history.activity, "complete") == "true";
            return {sawAll && !m_results.reader.empty() ? LossCause::NeverDelivered : LossCause::Unknown, impact};
        }
        for (const Json& client : period ? applicationIn(m_history.activity) : std::vector<Json>())
            for (const WallMs abortMs : client.at("abortsMs").get<std::vector<WallMs>>())
                if (period->first <= abortMs && abortMs <= period->second)
                    return {LossCause::Aborted, lastImpactIn(period->first, abortMs)};
        return {hasCrashed ? LossCause::Crashed : LossCause::NotStored, impact};
    }

    Finding stallFinding() {
        Finding finding{.rule = "stalled",
                        .level = Level::Error,
                        .title = fmt::format("{} of {} in {} did not reach {} in time", grouped(m_found.waitingCount),
                                             counted(m_found.inputs, "message"), m_input, m_output),
                        .detail = mismatchText(),
                        .evidence = evidenceOf(m_found.waiting, [](const Mishap&) { return nullptr; })};
        if (finding.detail.empty())
            finding.detail = m_results.reader.empty()
                                 ? "No group has committed past all of them, so some may be waiting rather than lost."
                                 : "They are not lost, because their group has not committed past them.";
        const auto clients = applicationIn(m_history.activityAtStop);
        for (const Json& client : std::views::take(clients, kEvidenceMax))
            addLastSteps(client, finding);
        return finding;
    }

    /// Says where a client of a stalled application has stopped, and what to do if that shows it.
    void addLastSteps(const Json& client, Finding& finding) const {
        const ClientInfo info = clientInfoFrom(client.at("client"));
        if (client.contains("lastRequest")) {
            const Json& last = client.at("lastRequest");
            const WallMs agoMs = m_history.activityAtStop.at("nowMs").get<WallMs>() - timeOf(last);
            finding.evidence.push_back({fmt::format("{} sent {}, and then only fetches or heartbeats for {} s",
                                                    nameOf(info), fieldText(last, "api"), agoMs / 1000),
                                        timeOf(last)});
        }
        if (!client.contains("transaction"))
            return;
        const Json& transaction = client.at("transaction");
        const std::string ids = fmt::format("{}", fmt::join(transaction.at("ids").get<std::set<std::string>>(), ", "));
        const auto add = [&](std::string text, WallMs atMs) {
            finding.evidence.push_back(after({std::move(text), atMs}, lastImpactIn(atMs - kEarlierFaultMs, atMs)));
        };
        if (transaction.at("open") == true) {
            const std::string api = fieldText(transaction, "api");
            const std::string library = info.software + info.version;
            add(fmt::format("The transaction of {} was left open at {}", ids, api), timeOf(transaction));
            if (api == "AddOffsetsToTxn" && (library.contains("rdkafka") || library.contains("confluent-kafka")))
                finding.fix =
                    "Avoid librdkafka's hang in send_offsets_to_transaction (metadata.recovery.strategy=none)";
            return;
        }
        const WallMs abortMs = client.at("abortsMs").empty() ? 0 : client.at("abortsMs").back().get<WallMs>();
        const auto cameBefore = [&](const Mishap& each) { return m_history.storedAt(each.first) < abortMs; };
        if (abortMs > m_history.activity.value("wentBackMs", WallMs{0}) &&
            std::ranges::any_of(std::views::take(m_found.waiting, kMishapsListedMax), cameBefore)) {
            add(fmt::format("A transaction of {} was aborted, and its input was not fetched again", ids), abortMs);
            finding.fix = explanationOf(LossCause::Aborted).second;
        }
    }

    /// The clients of the processes that read the input. A process may have several client IDs.
    [[nodiscard]] std::vector<Json> applicationIn(const Json& activity) const {
        std::vector<Json> clients = fieldList(activity, "clients");
        std::set<std::pair<std::int32_t, std::string>> readers;
        for (const Json& client : clients) {
            const auto groups = client.at("groups").get<std::set<std::string>>();
            if (m_results.reader.empty() ? client.at("fetched") == true || !groups.empty()
                                         : groups.contains(m_results.reader))
                readers.insert(processOf(client));
        }
        std::erase_if(clients, [&](const Json& client) { return !readers.contains(processOf(client)); });
        return clients;
    }

    using Period = std::pair<WallMs, WallMs>;

    /// When it could have happened. Nothing if the lab did not see these messages being stored.
    [[nodiscard]] std::optional<Period> periodOf(const Mishap& mishap) const {
        const auto& storedAt = m_history.storedAt;
        const WallMs fromMs = std::max(storedAt(mishap.first), mishap.after ? storedAt(*mishap.after) : 0);
        const WallMs untilMs = mishap.before ? storedAt(*mishap.before) : kStillOpen;
        if (fromMs == 0 || untilMs == 0)
            return std::nullopt;
        return Period{std::min(fromMs, untilMs) - kHitLeadMs, std::max(fromMs, untilMs)};
    }

    /// The first crash in the period, or else the first other fault, or else the last one before.
    [[nodiscard]] const Json* impactIn(const std::optional<Period>& period) const {
        if (!period)
            return nullptr;
        const auto begin = std::ranges::lower_bound(m_impacts, period->first, {}, timeOf);
        const auto end = std::ranges::upper_bound(m_impacts, period->second, {}, timeOf);
        const auto crash = std::find_if(begin, end, isCrash);
        return begin != end ? &*(crash != end ? crash : begin)
                            : lastImpactIn(period->first - kEarlierFaultMs, period->first);
    }

    [[nodiscard]] const Json* lastImpactIn(WallMs fromMs, WallMs untilMs) const {
        const auto end = std::ranges::upper_bound(m_impacts, untilMs, {}, timeOf);
        return end != m_impacts.begin() && timeOf(end[-1]) >= fromMs ? &end[-1] : nullptr;
    }

    static Evidence after(Evidence evidence, const Json* impact) {
        if (impact != nullptr) {
            evidence.text = fmt::format("{}, after fault {}: {}", evidence.text, fieldText(*impact, "fault"),
                                        fieldText(*impact, "text"));
            evidence.atMs = timeOf(*impact);
        }
        return evidence;
    }

    static std::vector<Evidence> evidenceOf(const std::vector<Mishap>& mishaps,
                                            const std::function<const Json*(const Mishap&)>& impactOf) {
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
            const std::string text = mishap.count == 1
                                         ? fmt::format("Offset {} of {} ({})", grouped(offset), nameOf(partition), ids)
                                         : fmt::format("Offsets {} to {} of {} ({})", grouped(offset),
                                                       grouped(mishap.last), nameOf(partition), ids);
            list.push_back(after({text, 0, partition, {offset}}, impactOf(mishap)));
        }
        if (unlisted > 0)
            list.push_back({fmt::format("The list leaves out {}", counted(unlisted, "message"))});
        return list;
    }

    const Expectation& m_expectation;
    const Results& m_results;
    const Comparison& m_found;
    const RunHistory& m_history;
    std::string m_input;
    std::string m_output;
    std::vector<Json> m_impacts;
    Json m_findings = Json::array();
};

} // namespace

Json findingsOf(const Expectation& expectation, const Results& results, const RunHistory& history) {
    return ResultsJudge(expectation, results, history).judge();
}

Offsets startsOf(const Json& activity, const std::string& group) {
    return activity.value("starts", Json::object()).value(group, Offsets());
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
