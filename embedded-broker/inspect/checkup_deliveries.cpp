// The rules that compare fetches with commits: skipped, redelivered, reads-aborted, commit-each and stuck.
#include "embedded-broker/inspect/delivery_ledger.h"
#include "embedded-broker/inspect/wording.h"

#include <fmt/format.h>
#include <span>

namespace broker::inspect {

namespace {

constexpr std::size_t kGapsAskedMax = 8;
constexpr std::int64_t kSingleCommits = 100;
constexpr WallMs kStuckMs = 60'000;
/// A group that has not fetched for this long may be about to get stuck, so it has not passed.
constexpr WallMs kQuietMs = 5000;
/// Likewise for a commit. Most libraries commit every 5 s.
constexpr WallMs kUncommittedMs = 15'000;
constexpr std::int64_t kLoopReturnsMin = 3;

class DeliveryRules final : public CheckupRules {
public:
    DeliveryRules(CheckupContext& context, DeliveryLedger& ledger)
        : m_context(context)
        , m_ledger(ledger) {}

    void observe(const ObservedClient& client, const Observation& seen) override { m_ledger.observe(client, seen); }

    void forgetOffsets(const std::optional<std::string>& topic) override {
        for (auto& [name, group] : m_ledger.groups()) {
            for (const auto& [partition, progress] : group.partitions)
                if (!topic || partition.topic == *topic)
                    judgeSkips(group, partition, progress, group.settledSkips);
            outdateEvidence(group.settledSkips.evidence, topic);
        }
        for (auto& [key, tally] : m_aborted)
            outdateEvidence(tally.evidence, topic);
        m_ledger.forget(topic);
    }

    void report(std::vector<Finding>& findings) override {
        for (const auto& [name, group] : m_ledger.groups()) {
            const std::size_t before = findings.size();
            reportSkips(name, group, findings);
            reportRepeats(name, group, findings);
            reportStreaks(name, group, findings);
            reportStuck(name, group, findings);
            for (auto& finding : std::span(findings).subspan(before))
                finding.group = name;
        }
        reportAborted(findings);
        if (m_sawCompleteCommit)
            findings.push_back({.rule = "skipped",
                                .title = "No group skipped a message",
                                .detail = "Every message that a commit passed had been delivered to its group."});
        if (m_ledger.sawCommit())
            findings.push_back({.rule = "commit-each",
                                .title = "No consumer commits after every message",
                                .detail = fmt::format("None did so {} times in a row.", kSingleCommits)});
        if (m_sawActiveGroup)
            findings.push_back({.rule = "stuck",
                                .title = "No group is stuck",
                                .detail = "No group with lag has gone the last 60 s without fetching or committing."});
    }

private:
    /// Removes from `gaps` what the client was given, and from `certain` also what it may have been given unseen.
    void subtractDeliveries(const ObservedClient& client, const TopicPartition& partition, WallMs committedMs,
                            OffsetRanges& gaps, OffsetRanges& certain) const {
        const auto excuse = [&](Offset from, Offset to, WallMs sinceMs, WallMs untilMs) {
            const Blindness blindness = m_context.blindnessIn(sinceMs != 0 ? sinceMs : client.info.sinceMs, untilMs);
            if (blindness != Blindness::None)
                certain.remove(from, to);
            if (blindness == Blindness::BeforeStart)
                gaps.remove(from, to);
        };
        const WallMs endMs = std::min(committedMs, client.lastMs);
        const PartitionReader* reader = m_ledger.readerOf(client, partition);
        if (reader == nullptr)
            return excuse(0, kEndlessOffset, 0, endMs);
        if (client.info.pid != 0)
            gaps.remove(reader->delivered);
        certain.remove(reader->delivered);
        for (const auto& jump : reader->jumps)
            excuse(jump.from, jump.to, jump.sinceMs, jump.untilMs);
        excuse(reader->next, kEndlessOffset, reader->lastMs, std::max(endMs, reader->lastMs));
    }

    /// Whether the client may have fetched from the partition for a group other than this one.
    bool readsForAnother(const ObservedClient& client, const ConsumingGroup& group, const TopicPartition& partition) {
        const auto& groups = m_ledger.groups();
        return std::ranges::any_of(client.groups, [&](const std::string& name) {
            const auto other = groups.find(name);
            return other != groups.end() && &other->second != &group && other->second.partitions.contains(partition);
        });
    }

    /// Adds the skipped messages to `tally`. Returns why there may be more, or nothing.
    std::string_view judgeSkips(const ConsumingGroup& group, const TopicPartition& partition,
                                const GroupProgress& progress, Tally& tally) {
        if (progress.committer == nullptr)
            return {};
        const std::int32_t pid = progress.committer->info.pid;
        if (pid == 0 || progress.isAmbiguous)
            return "A client's process is unknown, so its fetches cannot be linked to the group.";
        std::set<const ObservedClient*> clients;
        for (const auto& [key, client] : group.clients)
            clients.insert(client);
        Offset lowest = kEndlessOffset;
        Offset listed = kNoOffset;
        bool wasFetched = false;
        bool isShared = false;
        if (const auto readers = m_ledger.readers().find(partition); readers != m_ledger.readers().end()) {
            for (const auto& [client, reader] : readers->second) {
                const auto isSame = [&info = client->info](const auto& each) { return each.second->info.mayBe(info); };
                // A transaction's offsets are committed by a producer, and fetched by a consumer beside it.
                if (!std::ranges::any_of(group.clients, isSame) &&
                    !(progress.inTransaction && (client->info.pid == pid || client->info.pid == 0)))
                    continue;
                clients.insert(client);
                wasFetched = wasFetched || reader.lastMs != 0;
                isShared = isShared || readsForAnother(*client, group, partition);
                lowest = std::min(lowest, reader.lowest);
                listed = std::max(listed, reader.listed);
            }
        }
        if (progress.inTransaction && !wasFetched)
            return "No fetch of the process that commits in transactions was seen.";
        OffsetRanges gaps = progress.passed;
        if (progress.firstCommit != kNoOffset) // The group began where it first fetched, or at auto.offset.reset.
            gaps.add(std::max(lowest, listed), progress.firstCommit);
        OffsetRanges certain = gaps;
        for (const auto* client : clients)
            subtractDeliveries(*client, partition, progress.committedMs, gaps, certain);
        gaps.remove(certain);
        std::string_view doubt = gaps.empty() ? "" : "Some fetches were not seen, or came from an unknown process.";
        if (isShared)
            doubt = "Its fetches cannot be told from those of another group in the same process.";
        tally.isLowerBound = tally.isLowerBound || certain.size() > kGapsAskedMax;
        std::size_t asked = 0;
        for (const auto& [from, to] : certain) {
            if (++asked > kGapsAskedMax)
                return "There are too many gaps between its fetches to check them all.";
            const LogQuestion question{LogQuestion::Kind::Committed, partition, from, to};
            const auto answer = m_context.askLog(question);
            if (!answer) {
                doubt = "The partition's leader did not say whether a gap holds messages.";
                continue;
            }
            if (from < answer->logStart) // The position was out of range, so the consumer was reset.
                continue;
            const bool isPartial = answer->countedTo < std::min(to, answer->logEnd);
            if (answer->count == 0) {
                if (isPartial)
                    doubt = "A gap between its fetches could not be read to its end.";
                if (answer->countedTo < to)
                    m_context.askAgain(question);
                continue;
            }
            tally.count += answer->count;
            tally.isLowerBound = tally.isLowerBound || isPartial;
            tally.client = progress.committer;
            addEvidence(tally.evidence,
                        {fmt::format("Offsets {} to {} of {} were never delivered", grouped(answer->first),
                                     grouped(std::min(to, answer->logEnd) - 1), nameOf(partition)),
                         progress.committedMs,
                         partition,
                         {answer->first}});
        }
        m_sawCompleteCommit = m_sawCompleteCommit || (wasFetched && doubt.empty());
        return doubt;
    }

    void reportSkips(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        Tally tally = group.settledSkips;
        std::optional<Finding> unknown;
        for (const auto& [partition, progress] : group.partitions)
            if (const auto doubt = judgeSkips(group, partition, progress, tally); !doubt.empty())
                unknown = about(progress.committer->info, Remedy::CommitProcessed,
                                {.rule = "skipped",
                                 .level = Level::Unknown,
                                 .title = fmt::format("It is not known whether {} skipped messages", name),
                                 .detail = std::string(doubt)});
        if (tally.count > 0)
            findings.push_back(
                about(tally.client->info, Remedy::CommitProcessed,
                      {.rule = "skipped",
                       .level = Level::Error,
                       .title = fmt::format("{} skipped {}{}", name, tally.isLowerBound ? "at least " : "",
                                            counted(tally.count, "message")),
                       .detail = "It committed past messages that were never delivered to it.",
                       .evidence = tally.evidence}));
        else if (unknown)
            findings.push_back(*unknown);
    }

    static void reportRepeats(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        Finding finding{.rule = "redelivered",
                        .level = Level::Info,
                        .detail = "That is allowed with at-least-once delivery. The count includes messages that a "
                                  "client fetched ahead and discarded."};
        std::int64_t total = 0;
        for (const auto& [cause, tally] : group.repeats) {
            total += tally.first;
            addEvidence(finding.evidence, {fmt::format("{} {}", counted(tally.first, "message"), cause),
                                           tally.second.atMs, tally.second.partition});
        }
        finding.title = fmt::format("{} received {} again", name, counted(total, "message"));
        if (total > 0)
            findings.push_back(std::move(finding));
    }

    static void reportStreaks(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        for (const auto& [key, streak] : group.streaks) {
            if (streak.longestLength < kSingleCommits)
                continue;
            const ClientInfo& client = group.clients.at(key)->info;
            const auto text = fmt::format("{} commits in a row each advanced group {} by one message",
                                          grouped(streak.longestLength), name);
            findings.push_back(about(client, Remedy::CommitLess,
                                     {.rule = "commit-each",
                                      .level = Level::Warning,
                                      .title = fmt::format("{} commits after every message", nameOf(client)),
                                      .detail = "Each commit is a replicated write, which limits its throughput.",
                                      .evidence = {{text, streak.longest.atMs, streak.longest.partition}}}));
        }
    }

    /// A group can look stuck in several ways at once. The first of the worst says the most.
    void reportStuck(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        if (group.member == nullptr)
            return;
        std::vector<Finding> signs;
        reportNoFetches(name, group, signs);
        reportLoops(name, group, signs);
        reportNoCommits(name, group, signs);
        if (!signs.empty())
            findings.push_back(*std::ranges::min_element(signs, {}, &Finding::level));
    }

    /// A member asks for its offsets only when it gets a partition. If it connected before the check-up began, any
    /// partition that it fetches may be the group's, although no commit has shown that.
    [[nodiscard]] bool joinedUnseen(const ConsumingGroup& group) const {
        return m_context.blindnessIn(group.member->info.sinceMs, group.memberSinceMs) == Blindness::BeforeStart;
    }

    /// The log's answer about the messages from this position on. It is asked again while there are none.
    std::optional<LogAnswer> askWhatWaits(const TopicPartition& partition, Offset position) {
        const LogQuestion question{LogQuestion::Kind::Committed, partition, position, kEndlessOffset};
        const auto answer = m_context.askLog(question);
        if (answer && answer->count == 0)
            m_context.askAgain(question);
        return answer;
    }

    static Evidence waitingIn(const TopicPartition& partition, Offset first, WallMs sinceMs) {
        return {fmt::format("Messages wait in {} from offset {}", nameOf(partition), grouped(first)),
                sinceMs,
                partition,
                {first}};
    }

    void reportNoFetches(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        WallMs fetchMs = 0;
        for (const auto& [key, member] : group.clients) {
            const auto& all = m_context.clients();
            const std::string prefix = member->info.name + "@";
            for (auto each = all.lower_bound(prefix); each != all.end() && each->first.starts_with(prefix); ++each)
                if (each->second.info.mayBe(member->info))
                    fetchMs = std::max(fetchMs, each->second.lastFetchMs);
        }
        WallMs activeMs = std::max({fetchMs, group.progressMs, group.memberSinceMs});
        const Disturbance* fault = m_context.disturbanceIn(activeMs, group.memberMs);
        if (fault != nullptr)
            activeMs = fault->toMs;
        const WallMs quietMs = group.memberMs - activeMs;
        const bool isTooEarly = quietMs < kStuckMs;
        m_sawActiveGroup = m_sawActiveGroup || (isTooEarly && fetchMs > 0 && fault == nullptr);
        if (quietMs < kQuietMs)
            return;
        Finding finding{.rule = "stuck",
                        .level = Level::Unknown,
                        .title = isTooEarly ? fmt::format("It is too early to tell whether {} is stuck", name)
                                            : fmt::format("{} has stopped fetching", name),
                        .detail = fmt::format("Its members send heartbeats, but fetched nothing for {} s{}.",
                                              quietMs / 1000, fault != nullptr ? " after " + fault->name : "")};
        bool unanswered = false;
        for (const auto& [partition, progress] : group.partitions) {
            const auto answer = askWhatWaits(partition, positionOf(group, partition, progress));
            unanswered = unanswered || !answer;
            if (answer && answer->count > 0)
                addEvidence(finding.evidence, waitingIn(partition, answer->first, activeMs));
        }
        if (!finding.evidence.empty() && !isTooEarly &&
            m_context.blindnessIn(activeMs + 1, group.memberMs) == Blindness::None)
            finding.level = Level::Error;
        const bool hasUnseenPartitions = !isTooEarly && joinedUnseen(group);
        if (!finding.evidence.empty() || unanswered || hasUnseenPartitions)
            findings.push_back(about(group.member->info, Remedy::Resume, std::move(finding)));
    }

    void reportLoops(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) const {
        Finding finding{.rule = "stuck",
                        .level = Level::Unknown,
                        .title = fmt::format("It is not known whether {} is stuck", name),
                        .detail = "It goes back to the same offset again and again, and commits nothing new."};
        for (const auto& [partition, progress] : group.partitions) {
            const RetryLoop& loop = progress.loop;
            // An automatic commit may cover the message that fails. If it covers all, this may be on purpose.
            const bool mayReread = progress.committed >= std::max(loop.end, loop.offset + 2);
            const bool mayBeOwn = progress.isOwn || joinedUnseen(group);
            if (loop.returns < kLoopReturnsMin || !mayBeOwn || group.memberMs - loop.lastMs >= kStuckMs)
                continue;
            const Disturbance* fault = m_context.disturbanceIn(loop.sinceMs, loop.lastMs);
            const WallMs sinceMs = fault != nullptr ? fault->toMs : loop.sinceMs;
            if (sinceMs > loop.lastMs)
                continue;
            if (progress.isOwn && !mayReread && loop.lastMs - sinceMs >= kStuckMs &&
                m_context.blindnessIn(sinceMs + 1, loop.lastMs) == Blindness::None) {
                finding.level = Level::Error;
                finding.title = fmt::format("{} keeps retrying the same message", name);
                finding.fix = "Give up on a message after a few attempts, and send it to a dead-letter topic";
            }
            addEvidence(finding.evidence,
                        {fmt::format("It went back {} times in {} s to offset {} of {}", grouped(loop.returns),
                                     (loop.lastMs - loop.sinceMs) / 1000, grouped(loop.offset), nameOf(partition)),
                         loop.lastMs,
                         partition,
                         {loop.offset}});
        }
        if (finding.evidence.empty())
            return;
        finding.client = group.member->key;
        finding.clientName = group.member->info.name;
        findings.push_back(std::move(finding));
    }

    /// A time by which a client of the group had fetched past the offset, or kStillOpen.
    [[nodiscard]] WallMs fetchedBy(const ConsumingGroup& group, const TopicPartition& partition, Offset offset) const {
        WallMs atMs = kStillOpen;
        for (const auto& [key, client] : group.clients)
            if (const auto* reader = m_ledger.readerOf(*client, partition))
                atMs = std::min(atMs, reader->passedBy(offset));
        return atMs;
    }

    /// Libraries fetch ahead while the application hangs, so only a commit shows that it makes progress.
    void reportNoCommits(const std::string& name, const ConsumingGroup& group, std::vector<Finding>& findings) {
        const bool commits =
            std::ranges::any_of(group.partitions, [](const auto& each) { return each.second.committed >= 0; });
        const Disturbance* fault = m_context.disturbanceIn(group.progressMs, group.memberMs);
        const WallMs activeMs = std::max({group.progressMs, group.memberSinceMs, fault != nullptr ? fault->toMs : 0});
        const WallMs dueMs = group.memberMs - (commits ? kUncommittedMs : kStuckMs);
        if (activeMs > dueMs)
            return;
        Finding finding{.rule = "stuck",
                        .level = Level::Unknown,
                        .title = fmt::format("It is too early to tell whether {} is stuck", name)};
        WallMs sinceMs = kStillOpen;
        bool isOwn = false;
        for (const auto& [partition, progress] : group.partitions) {
            const Offset position = progress.committed >= 0 ? progress.committed : startOf(group, partition);
            if ((!progress.isOwn && !joinedUnseen(group)) || fetchedBy(group, partition, position) > dueMs)
                continue;
            // The offsets that were fetched long ago may hold only markers, and the first message may be new.
            const auto answer = askWhatWaits(partition, position);
            const WallMs fetchedMs =
                answer && answer->count > 0 ? fetchedBy(group, partition, answer->first) : kStillOpen;
            if (fetchedMs > dueMs)
                continue;
            sinceMs = std::min(sinceMs, std::max(fetchedMs, activeMs));
            isOwn = isOwn || progress.isOwn;
            addEvidence(finding.evidence, waitingIn(partition, answer->first, fetchedMs));
        }
        if (finding.evidence.empty())
            return;
        const WallMs quietMs = group.memberMs - sinceMs;
        finding.detail = fmt::format("Its members received messages, but committed nothing for {} s.", quietMs / 1000);
        if (!isOwn) {
            finding.title = fmt::format("It is not known whether {} is stuck", name);
        } else if (quietMs >= kStuckMs && m_context.blindnessIn(sinceMs + 1, group.memberMs) == Blindness::None) {
            // Some groups never commit on purpose.
            finding.level = commits ? Level::Error : Level::Warning;
            finding.title =
                commits ? fmt::format("{} has stopped committing", name) : fmt::format("{} has never committed", name);
            finding.fix = "Find where the application waits, and commit what it has processed";
        }
        finding.client = group.member->key;
        finding.clientName = group.member->info.name;
        findings.push_back(std::move(finding));
    }

    /// Where a group without a committed offset began to fetch.
    [[nodiscard]] Offset startOf(const ConsumingGroup& group, const TopicPartition& partition) const {
        Offset start = kEndlessOffset;
        for (const auto& [key, client] : group.clients)
            if (const auto* reader = m_ledger.readerOf(*client, partition))
                start = std::min(start, reader->lowest);
        return start;
    }

    /// The committed offset or, for a group that does not commit, how far it has fetched.
    [[nodiscard]] Offset positionOf(const ConsumingGroup& group, const TopicPartition& partition,
                                    const GroupProgress& progress) const {
        Offset position = std::max<Offset>(progress.committed, 0);
        for (const auto& [key, client] : group.clients)
            if (const auto* reader = m_ledger.readerOf(*client, partition); reader != nullptr && progress.committed < 0)
                position = std::max(position, reader->next);
        return position;
    }

    /// Checks the reader's doubtful ranges, one question at a time. Returns false while some remain.
    bool countAborted(const ObservedClient& client, const TopicPartition& partition, PartitionReader& reader) {
        while (!reader.maybeAborted.empty()) {
            const auto [from, to] = *reader.maybeAborted.begin();
            if (!reader.abortedQuestion)
                reader.abortedQuestion = {LogQuestion::Kind::Aborted, partition, from, to};
            const LogQuestion question = *reader.abortedQuestion;
            const auto answer = m_context.askLog(question);
            if (!answer)
                return false;
            if (answer->countedTo <= question.from) { // The transaction is still open.
                m_context.askAgain(question);
                return false;
            }
            reader.maybeAborted.remove(question.from, answer->countedTo);
            reader.abortedQuestion.reset();
            if (answer->count == 0)
                continue;
            auto& tally = m_aborted[client.key];
            tally.client = &client;
            tally.count += answer->count;
            addEvidence(tally.evidence,
                        {fmt::format("{} from offset {} of {}", counted(answer->count, "aborted message"),
                                     grouped(answer->first), nameOf(partition)),
                         reader.lastMs,
                         partition,
                         {answer->first}});
        }
        return true;
    }

    void reportAborted(std::vector<Finding>& findings) {
        std::map<std::string, const ObservedClient*> undecided;
        for (auto& [partition, readers] : m_ledger.readers())
            for (auto& [client, reader] : readers)
                if (!countAborted(*client, partition, reader))
                    undecided.emplace(client->key, client);
        for (const auto& [key, tally] : m_aborted)
            findings.push_back(about(tally.client->info, Remedy::ReadCommitted,
                                     {.rule = "reads-aborted",
                                      .level = Level::Warning,
                                      .title = fmt::format("{} received {}", nameOf(tally.client->info),
                                                           counted(tally.count, "aborted message")),
                                      .detail = "It reads with read_uncommitted.",
                                      .evidence = tally.evidence}));
        for (const auto& [key, client] : undecided)
            if (!m_aborted.contains(key))
                findings.push_back(
                    about(client->info, Remedy::ReadCommitted,
                          {.rule = "reads-aborted",
                           .level = Level::Unknown,
                           .title = fmt::format("{} may have received aborted messages", nameOf(client->info)),
                           .detail = "It reads with read_uncommitted, and a transaction's outcome is not known yet."}));
        if (m_ledger.sawDelivery())
            findings.push_back({.rule = "reads-aborted",
                                .title = "No consumer received aborted messages",
                                .detail = "No read_uncommitted fetch returned messages of an aborted transaction."});
    }

    CheckupContext& m_context;
    DeliveryLedger& m_ledger;
    std::map<std::string, Tally> m_aborted; ///< By client.
    bool m_sawCompleteCommit = false;
    bool m_sawActiveGroup = false;
};

} // namespace

std::unique_ptr<CheckupRules> makeDeliveryRules(CheckupContext& context, DeliveryLedger& ledger) {
    return std::make_unique<DeliveryRules>(context, ledger);
}

} // namespace broker::inspect
