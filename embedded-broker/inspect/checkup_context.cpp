#include "embedded-broker/inspect/checkup_context.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::inspect {

namespace {

constexpr std::size_t kObservedClientsMax = 10'000;
constexpr std::size_t kPeriodsMax = 1000;
constexpr std::size_t kClosedConnectionsMax = 50'000;
/// Longer than the default session timeout of 45 s, after which a group notices a member that a fault has lost.
constexpr WallMs kAftermathMs = 60'000;
/// A fault that happens once is recorded when it is complete, which is after its first effects.
constexpr WallMs kRecordingDelayMs = 2000;

} // namespace

ObservedClient* CheckupContext::noteClient(const ClientInfo& info, WallMs atMs) {
    std::string key = info.key();
    auto found = m_clients.find(key);
    if (found == m_clients.end()) {
        if (!hasRoom(m_clients.size(), kObservedClientsMax, atMs))
            return nullptr;
        found = m_clients.try_emplace(key).first;
        found->second.info = info;
        found->second.key = std::move(key);
    }
    ObservedClient& client = found->second;
    if (client.info.software.empty()) {
        client.info.software = info.software;
        client.info.version = info.version;
    }
    client.info.sinceMs = std::min(client.info.sinceMs, info.sinceMs);
    client.lastMs = std::max(client.lastMs, atMs);
    return &client;
}

void CheckupContext::restart(WallMs nowMs) {
    auto lasting = std::move(m_disturbances);
    std::erase_if(lasting, [](const Disturbance& each) { return each.toMs != kStillOpen; });
    *this = {};
    m_disturbances = std::move(lasting);
    m_startMs = nowMs;
}

bool CheckupContext::hasRoom(std::size_t size, std::size_t limit, WallMs atMs) {
    if (size >= limit)
        addLoss(atMs, atMs, 1);
    return size < limit;
}

void CheckupContext::addLoss(WallMs fromMs, WallMs toMs, std::int64_t dropped) {
    m_dropped += dropped;
    const bool joinsLast =
        !m_losses.empty() && (fromMs <= m_losses.back().second + 1000 || m_losses.size() >= kPeriodsMax);
    if (joinsLast)
        m_losses.back() = {std::min(fromMs, m_losses.back().first), std::max(toMs, m_losses.back().second)};
    else
        m_losses.emplace_back(fromMs, toMs);
}

Blindness CheckupContext::blindnessIn(WallMs fromMs, WallMs toMs) const {
    if (fromMs < m_startMs)
        return Blindness::BeforeStart;
    const bool lost =
        std::ranges::any_of(m_losses, [&](const auto& loss) { return loss.first <= toMs && loss.second >= fromMs; });
    return lost ? Blindness::Lost : Blindness::None;
}

void CheckupContext::beginDisturbance(const std::string& name, WallMs atMs) {
    if (m_disturbances.size() >= kPeriodsMax) {
        const auto ended =
            std::ranges::find_if(m_disturbances, [](const auto& each) { return each.toMs != kStillOpen; });
        m_disturbances.erase(ended != m_disturbances.end() ? ended : m_disturbances.begin());
    }
    m_disturbances.push_back({name, atMs, kStillOpen});
}

void CheckupContext::endDisturbance(const std::string& name, WallMs atMs) {
    for (auto& each : m_disturbances)
        if (each.toMs == kStillOpen && each.name == name)
            each.toMs = atMs;
}

const Disturbance* CheckupContext::disturbanceIn(WallMs fromMs, WallMs toMs) const {
    const Disturbance* latest = nullptr;
    for (const auto& each : m_disturbances)
        if (each.fromMs <= toMs && each.toMs >= fromMs && (latest == nullptr || each.toMs >= latest->toMs))
            latest = &each;
    return latest;
}

const Disturbance* CheckupContext::excuseAt(WallMs atMs) const {
    const Disturbance* before = disturbanceIn(atMs - kAftermathMs, atMs);
    return before != nullptr ? before : disturbanceIn(atMs, atMs + kRecordingDelayMs);
}

void CheckupContext::noteClosed(std::uint64_t connection, WallMs atMs) {
    if (m_closed.emplace(connection, atMs).second)
        m_closedOrder.push_back(connection);
    if (m_closedOrder.size() > kClosedConnectionsMax) {
        m_closed.erase(m_closedOrder.front());
        m_closedOrder.pop_front();
    }
}

WallMs CheckupContext::closedAt(std::uint64_t connection) const {
    const auto found = m_closed.find(connection);
    return found == m_closed.end() ? kStillOpen : found->second;
}

std::optional<LogAnswer> CheckupContext::askLog(const LogQuestion& question) {
    const auto found = m_answers.find(question);
    if (found == m_answers.end()) {
        m_questions.insert(question);
        return std::nullopt;
    }
    found->second.second = true;
    return found->second.first;
}

std::vector<LogQuestion> CheckupContext::takeQuestions() {
    std::erase_if(m_answers, [](const auto& each) { return !each.second.second; });
    for (auto& [question, answer] : m_answers)
        answer.second = false;
    const auto questions = std::exchange(m_questions, {});
    return {questions.begin(), questions.end()};
}

void CheckupContext::forgetAnswers(const std::optional<std::string>& topic) {
    std::erase_if(m_answers, [&topic](const auto& each) { return !topic || each.first.partition.topic == *topic; });
}

std::string nameOf(const ClientInfo& client) {
    return client.name.empty() ? "a client without an ID" : client.name;
}

std::string nameOf(const TopicPartition& partition) {
    return fmt::format("{} partition {}", partition.topic, partition.partition);
}

Finding about(const ClientInfo& client, Remedy remedy, Finding finding) {
    if (client.pid != 0 || !client.host.empty())
        finding.client = client.key();
    finding.clientName = client.name;
    if (finding.level != Level::Unknown)
        finding.fix = remedyFor(remedy, client);
    return finding;
}

void addEvidence(std::vector<Evidence>& list, Evidence evidence) {
    if (list.size() < kEvidenceMax)
        list.push_back(std::move(evidence));
}

void outdateEvidence(std::vector<Evidence>& list, const std::optional<std::string>& topic) {
    for (auto& each : list) {
        if (each.offsets.empty() || !each.partition || (topic && each.partition->topic != *topic))
            continue;
        each.offsets.clear();
        each.text += topic ? ", before the topic was created again" : ", before a rewind";
    }
}

} // namespace broker::inspect
