#include "embedded-broker/inspect/checkup.h"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace broker::inspect {

namespace {

constexpr std::size_t kObservedTopicsMax = 20'000;
constexpr std::size_t kNamesPerClientMax = 1000;
/// How old the observations may be that a broker takes along when it dies.
constexpr WallMs kUnsentMs = 5000;

std::string outageOf(NodeId broker) {
    return fmt::format("the outage of broker {}", broker);
}

} // namespace

Checkup::Checkup(WallMs sinceMs) {
    restart(sinceMs);
}

void Checkup::restart(WallMs sinceMs) {
    m_sinceMs = sinceMs;
    m_rules.clear();
    m_topicIds.clear();
    m_context.restart(sinceMs);
    for (const auto make : {makeProducerRules, makeDuplicateRules, makePartitionerRules, makeGroupRules})
        m_rules.push_back(make(m_context));
    m_rules.push_back(makeDeliveryRules(m_context, m_ledger.emplace(m_context)));
}

void Checkup::observe(const ClientInfo& info, const Observation& observation) {
    using Kind = Observation::Kind;
    const WallMs atMs = observation.atMs;
    ObservedClient* client = atMs < m_sinceMs ? nullptr : m_context.noteClient(info, atMs);
    if (client == nullptr)
        return;
    if (const std::string& topic = observation.partition.topic; !observation.topicId.empty()) {
        if (!m_topicIds.contains(topic) && !m_context.hasRoom(m_topicIds.size(), kObservedTopicsMax, atMs))
            return;
        auto& [id, usedMs] = m_topicIds.try_emplace(topic, observation.topicId, atMs).first->second;
        if (id != observation.topicId) {
            if (atMs < usedMs) // This is late news of the deleted topic.
                return m_context.addLoss(atMs, atMs, 0);
            forgetOffsets(topic);
            id = observation.topicId;
        }
        usedMs = std::max(usedMs, atMs);
    }
    if (observation.kind == Kind::Closed)
        m_context.noteClosed(observation.connection, atMs);
    else if (observation.kind == Kind::Polled || observation.kind == Kind::Delivered)
        client->lastFetchMs = std::max(client->lastFetchMs, atMs);
    auto& names = observation.kind == Kind::Transactional ? client->transactionalIds : client->groups;
    const bool onlyAsks = observation.kind == Kind::Resumed || observation.kind == Kind::Resuming;
    if (!observation.name.empty() && !onlyAsks && names.size() < kNamesPerClientMax)
        names.insert(observation.name);
    noteActivity(*client, observation);
    for (const auto& rules : m_rules)
        rules->observe(*client, observation);
}

void Checkup::addEntry(const nlohmann::json& entry) {
    const auto text = [&entry](const char* name) {
        const auto found = entry.find(name);
        return found != entry.end() && found->is_string() ? found->get<std::string>() : std::string();
    };
    const auto number = [&entry](const char* name) {
        const auto found = entry.find(name);
        return found != entry.end() && found->is_number() ? found->get<std::int64_t>() : 0;
    };
    const std::string kind = text("kind");
    const WallMs atMs = number("atMs");
    if (kind == "fault") {
        const std::string name = fmt::format("fault {}", number("fault"));
        const std::string phase = text("phase");
        if (phase == "start" || phase == "once")
            m_context.beginDisturbance(name, atMs);
        if (phase == "end" || phase == "once")
            m_context.endDisturbance(name, atMs);
    } else if (kind == "pause") { // A snapshot's own entry comes only when it is on the disk, which may be much later.
        const bool forRewind = entry.contains("forRewind") && entry.at("forRewind") == true;
        const std::string name = forRewind ? "a rewind" : "a snapshot";
        if (text("phase") == "start")
            m_context.beginDisturbance(name, atMs);
        else
            m_context.endDisturbance(name, atMs);
    } else if (kind == "snapshot") {
        const bool rewound = entry.contains("rewound") && entry.at("rewound") == true;
        const std::string name = rewound ? "a rewind" : "a snapshot";
        m_context.beginDisturbance(name, atMs);
        m_context.endDisturbance(name, atMs);
        if (rewound) {
            forgetOffsets(std::nullopt);
            m_context.setStart(atMs);
        }
    } else if (kind == "rebalance" && atMs >= m_sinceMs) {
        const RebalanceEntry rebalance{atMs,          text("group"),  number("generation"),
                                       text("cause"), text("client"), entry.contains("instance"),
                                       text("text")};
        for (const auto& rules : m_rules)
            rules->rebalanced(rebalance);
    }
}

void Checkup::brokerDown(NodeId broker, WallMs atMs) {
    m_context.beginDisturbance(outageOf(broker), atMs);
    m_context.addLoss(atMs - kUnsentMs, atMs, 0);
}

void Checkup::brokerUp(NodeId broker, WallMs atMs) {
    m_context.endDisturbance(outageOf(broker), atMs);
}

void Checkup::forgetOffsets(const std::optional<std::string>& topic) {
    for (const auto& rules : m_rules)
        rules->forgetOffsets(topic);
    m_context.forgetAnswers(topic);
}

std::vector<Finding> Checkup::judge() {
    std::vector<Finding> all;
    for (const auto& rules : m_rules)
        rules->report(all);
    return all;
}

std::vector<LogQuestion> Checkup::questions() {
    judge();
    return m_context.takeQuestions();
}

std::vector<Finding> Checkup::findings(bool allHeard) {
    auto all = judge();
    std::set<std::string> notPassed;
    for (const auto& finding : all)
        if (finding.level != Level::Passed)
            notPassed.insert(finding.rule);
    std::erase_if(all,
                  [&](const Finding& each) { return each.level == Level::Passed && notPassed.contains(each.rule); });
    for (auto& finding : all) {
        if (finding.level != Level::Passed || (allHeard && dropped() == 0))
            continue;
        finding.level = Level::Unknown;
        finding.title += ", as far as was seen";
        finding.detail = allHeard ? "Some observations were dropped." : "Not every broker answered.";
    }
    std::ranges::stable_sort(all, {}, &Finding::level);
    return all;
}

const ObservedClient* Checkup::client(const std::string& key) const {
    const auto found = m_context.clients().find(key);
    return found == m_context.clients().end() ? nullptr : &found->second;
}

nlohmann::json toJson(const Finding& finding) {
    constexpr std::array<std::string_view, 5> kLevels{"error", "warning", "info", "unknown", "passed"};
    nlohmann::json json{{"rule", finding.rule},
                        {"level", kLevels[static_cast<std::size_t>(finding.level)]},
                        {"title", finding.title},
                        {"detail", finding.detail},
                        {"evidence", nlohmann::json::array()}};
    if (!finding.fix.empty())
        json["fix"] = finding.fix;
    if (!finding.group.empty())
        json["group"] = finding.group;
    if (!finding.client.empty())
        json["client"] = finding.client;
    if (!finding.client.empty() || !finding.clientName.empty())
        json["clientName"] = finding.clientName;
    for (const auto& evidence : finding.evidence) {
        nlohmann::json each{{"text", evidence.text}};
        if (evidence.atMs != 0)
            each["atMs"] = evidence.atMs;
        if (evidence.partition) {
            each["topic"] = evidence.partition->topic;
            each["partition"] = evidence.partition->partition;
        }
        if (!evidence.offsets.empty())
            each["offsets"] = evidence.offsets;
        json["evidence"].push_back(std::move(each));
    }
    return json;
}

} // namespace broker::inspect
