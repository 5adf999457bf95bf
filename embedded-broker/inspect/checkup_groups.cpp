// The rules rebalance-storm, slow-poll and no-close, which read the timeline.
#include "embedded-broker/inspect/checkup_context.h"
#include "embedded-broker/inspect/wording.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::inspect {

namespace {

constexpr std::size_t kStormRebalances = 5;
constexpr WallMs kStormWindowMs = 60'000;
constexpr std::size_t kEntriesPerGroupMax = 200;
constexpr std::size_t kGroupEntriesMax = 50'000;
constexpr std::size_t kGroupMembersMax = 20'000;
/// A process's first join is recorded at most this long after its first request to the group.
constexpr WallMs kFirstJoinMs = 5000;
/// Longer than the default session timeout of 45 s, for which an abandoned membership stays in its group.
constexpr WallMs kAbandonedMs = 60'000;
/// The cause of an entry that comes from an observation. The timeline lists the same departure as "left".
constexpr const char* kOverran = "overran";

class GroupRules final : public CheckupRules {
public:
    explicit GroupRules(CheckupContext& context)
        : m_context(context) {}

    void observe(const ObservedClient& client, const Observation& seen) override {
        if (seen.kind == Observation::Kind::Overran)
            rebalanced({seen.atMs, seen.name, 0, kOverran, client.info.name, false,
                        fmt::format("{} left group {} after its poll interval could have expired, and then carried on",
                                    nameOf(client.info), seen.name)});
        if (seen.kind != Observation::Kind::Member)
            return;
        const std::pair key(seen.name, client.info.name);
        if (m_members.contains(key) || m_context.hasRoom(m_members.size(), kGroupMembersMax, seen.atMs)) {
            auto& member = m_members[key];
            member = {&client, member.client == &client ? member.sinceMs : seen.atMs, seen.atMs};
        }
    }

    void rebalanced(const RebalanceEntry& entry) override {
        m_sawRebalance = true;
        m_sawLeave = m_sawLeave || entry.cause == "left";
        if (entry.cause == "stable" || !m_context.hasRoom(m_entryCount, kGroupEntriesMax, entry.atMs))
            return;
        auto& history = m_groups[entry.group];
        if (history.entries.size() == kEntriesPerGroupMax) {
            history.settled = judge(entry.group, history);
            std::erase_if(history.settled, [](const auto& each) { return each.second.level == Level::Unknown; });
            history.entries.erase(history.entries.begin(), history.entries.begin() + kEntriesPerGroupMax / 2);
            m_entryCount -= kEntriesPerGroupMax / 2;
        }
        ++m_entryCount;
        history.entries.insert(std::ranges::upper_bound(history.entries, entry.atMs, {}, &RebalanceEntry::atMs), entry);
    }

    void report(std::vector<Finding>& findings) override {
        for (const auto& [group, history] : m_groups)
            for (auto& [rule, finding] : judge(group, history)) {
                finding.group = group;
                findings.push_back(std::move(finding));
            }
        if (m_sawRebalance) {
            findings.push_back({.rule = "rebalance-storm",
                                .title = "No group rebalances too often",
                                .detail = "Rebalances within a minute of a fault are not counted."});
            findings.push_back({.rule = "slow-poll",
                                .title = "No member missed a rebalance",
                                .detail = "No member was removed for polling too late."});
        }
        if (m_sawLeave)
            findings.push_back(
                {.rule = "no-close",
                 .title = "No member's session has timed out so far",
                 .detail = "A consumer that ends without leaving is noticed only when its session times out."});
    }

private:
    using ByRule = std::map<std::string, Finding>;
    using Entries = std::vector<const RebalanceEntry*>;
    struct GroupHistory {
        std::vector<RebalanceEntry> entries;
        ByRule settled; ///< What was found before old entries were removed.
    };

    [[nodiscard]] ClientInfo clientOf(const RebalanceEntry& entry) const {
        const auto found = m_members.find({entry.group, entry.client});
        return found != m_members.end() ? found->second.client->info : ClientInfo{.name = entry.client};
    }

    enum class Return { Never, BeforeTimeout, AfterTimeout };

    /// When the process whose session timed out joined again. A client that has lost its member ID joins before the
    /// timeout. KafkaJS joins after it if a handler is slow, because it sends no heartbeats meanwhile.
    [[nodiscard]] Return cameBack(const RebalanceEntry& timeout, const std::vector<RebalanceEntry>& entries) const {
        const auto found = m_members.find({timeout.group, timeout.client});
        if (found == m_members.end() || found->second.client->info.pid == 0 || found->second.sinceMs >= timeout.atMs ||
            found->second.lastMs <= timeout.atMs)
            return Return::Never;
        const auto joinedIn = [&](WallMs afterMs, WallMs untilMs) {
            return std::ranges::any_of(entries, [&](const RebalanceEntry& entry) {
                return entry.cause == "joined" && entry.client == timeout.client && entry.atMs > afterMs &&
                       entry.atMs <= untilMs;
            });
        };
        if (joinedIn(timeout.atMs, kStillOpen))
            return Return::AfterTimeout;
        // The first join of a process does not count: it may replace one that ended without leaving.
        const WallMs afterMs = std::max(found->second.sinceMs + kFirstJoinMs, timeout.atMs - kAbandonedMs);
        return joinedIn(afterMs, timeout.atMs) ? Return::BeforeTimeout : Return::Never;
    }

    [[nodiscard]] ByRule judge(const std::string& group, const GroupHistory& history) const {
        ByRule found = history.settled;
        const auto add = [&found](const std::optional<Finding>& finding) {
            if (finding)
                found.emplace(finding->rule, *finding);
        };
        Entries late;
        Entries vanished;
        for (const auto& entry : history.entries) {
            const bool timedOut = entry.cause == "session-timeout";
            const Return back = timedOut ? cameBack(entry, history.entries) : Return::Never;
            if (entry.cause == "poll-timeout" || entry.cause == kOverran || back == Return::AfterTimeout)
                late.push_back(&entry);
            // Static members and Kafka Streams stay in their groups on purpose.
            else if (timedOut && back == Return::Never && !entry.isStatic && !entry.client.contains("StreamThread"))
                vanished.push_back(&entry);
        }
        add(judgeRemovals(late, Remedy::PollInTime, "slow-poll", "polls too slowly",
                          fmt::format("missed a rebalance or the poll interval in group {}", group)));
        add(judgeRemovals(vanished, Remedy::Close, "no-close", "ends without leaving its group",
                          fmt::format("held up group {} until the session timeout", group)));
        add(judgeStorm(group, history.entries));
        return found;
    }

    [[nodiscard]] std::optional<Finding> judgeRemovals(const Entries& all, Remedy remedy, const std::string& rule,
                                                       std::string_view habit, std::string_view what) const {
        if (all.empty())
            return std::nullopt;
        Entries own = all;
        std::erase_if(own, [this](const RebalanceEntry* entry) { return m_context.excuseAt(entry->atMs) != nullptr; });
        const Entries& shown = own.empty() ? all : own;
        const ClientInfo client = clientOf(*shown.front());
        Finding finding{.rule = rule,
                        .level = Level::Warning,
                        .title = fmt::format("{} {}", nameOf(client), habit),
                        .detail = fmt::format("{} {}.", counted(std::ssize(shown), "member"), what)};
        if (own.empty()) {
            finding.level = Level::Unknown;
            finding.title = fmt::format("{} was removed from its group", nameOf(client));
            finding.detail += fmt::format(" The cause may be {}.", m_context.excuseAt(shown.front()->atMs)->name);
        }
        for (const auto* entry : shown)
            addEvidence(finding.evidence, {entry->text, entry->atMs});
        return about(client, remedy, std::move(finding));
    }

    static bool isDeparture(const RebalanceEntry& entry) {
        return entry.cause == "left" || entry.cause.ends_with("-timeout");
    }

    /// One entry per generation, without those that faults, topics or the coordinator caused, and without the second
    /// rounds of cooperative rebalances.
    [[nodiscard]] Entries countedRebalances(const std::vector<RebalanceEntry>& entries) const {
        Entries rebalances;
        const RebalanceEntry* previous = nullptr;
        bool mayFollowUp = false;
        for (const auto& entry : entries) {
            if (entry.cause == kOverran || (previous != nullptr && previous->generation == entry.generation))
                continue;
            previous = &entry;
            const bool again = entry.cause == "rejoined" || entry.cause == "subscription";
            const bool isFollowUp = std::exchange(mayFollowUp, !again) && again;
            if (!isFollowUp && (again || entry.cause == "joined" || isDeparture(entry)) &&
                m_context.excuseAt(entry.atMs) == nullptr)
                rebalances.push_back(&entry);
        }
        return rebalances;
    }

    [[nodiscard]] std::optional<Finding> judgeStorm(const std::string& group,
                                                    const std::vector<RebalanceEntry>& entries) const {
        const Entries rebalances = countedRebalances(entries);
        for (auto first = rebalances.begin(); first != rebalances.end(); ++first) {
            Entries window(first, std::find_if(first, rebalances.end(), [first](const RebalanceEntry* entry) {
                               return entry->atMs - (*first)->atMs > kStormWindowMs;
                           }));
            // A group that only grows and then shrinks is an application that starts and stops.
            int turns = 0;
            bool afterDeparture = false;
            for (const auto* entry : window) {
                if (entry->cause == "joined" && std::exchange(afterDeparture, false))
                    ++turns;
                afterDeparture = afterDeparture || isDeparture(*entry);
            }
            if (turns < 2)
                std::erase_if(window,
                              [](const auto* entry) { return entry->cause == "joined" || isDeparture(*entry); });
            if (window.size() < kStormRebalances)
                continue;
            Finding finding{.rule = "rebalance-storm",
                            .level = Level::Warning,
                            .title = fmt::format("{} rebalanced {} times in a minute", group, window.size()),
                            .detail = "No fault caused this. Each rebalance interrupts consumption."};
            for (const auto* entry : window)
                addEvidence(finding.evidence, {entry->text, entry->atMs});
            return about(clientOf(*window.back()), Remedy::KeepConsumer, std::move(finding));
        }
        return std::nullopt;
    }

    CheckupContext& m_context;
    struct LatestMember {
        const ObservedClient* client = nullptr;
        WallMs sinceMs = 0;
        WallMs lastMs = 0;
    };
    std::map<std::pair<std::string, std::string>, LatestMember> m_members; ///< By group and client ID.
    std::map<std::string, GroupHistory> m_groups;
    std::size_t m_entryCount = 0;
    bool m_sawRebalance = false;
    bool m_sawLeave = false;
};

} // namespace

std::unique_ptr<CheckupRules> makeGroupRules(CheckupContext& context) {
    return std::make_unique<GroupRules>(context);
}

} // namespace broker::inspect
