#include "tests/simulation/swarm/checker.h"

#include <algorithm>
#include <fmt/format.h>

namespace tests::swarm {

namespace {

using Verdict = std::optional<Finding>;

template <class... Args>
Finding finding(const char* rule, fmt::format_string<Args...> format, Args&&... args) {
    return {rule, fmt::format(format, std::forward<Args>(args)...)};
}

std::string nameOf(const Place& place) {
    return fmt::format("{}-{}", place.topic, place.partition);
}

std::int64_t msOf(Instant instant) {
    return broker::toMs(instant.sinceStart);
}

/// How far the lab's clock has aged what was stamped at `since`.
std::int64_t jumpedMs(const History& history, Instant since, Instant now) {
    std::int64_t sum = 0;
    for (const auto& jump : history.jumps)
        if (msOf(jump.at) + kSkewMaxMs >= msOf(since) && jump.at <= now)
            sum += jump.ms;
    return sum;
}

class Checker {
public:
    explicit Checker(const History& history)
        : m_history(history) {}

    Verdict run() {
        for (const auto rule :
             {&Checker::placeRecords, &Checker::settleTransactions, &Checker::checkOrder, &Checker::checkLogStarts,
              &Checker::checkReads, &Checker::checkOffsets, &Checker::checkOwners, &Checker::checkDeliveries})
            if (auto verdict = (this->*rule)())
                return verdict;
        return {};
    }

    Verdict findUndelivered() {
        if (placeRecords() || settleTransactions())
            return {}; // check() reports those.
        std::map<Place, Offset> starts;
        for (const auto& read : m_history.reads)
            starts[read.place] = std::max(starts[read.place], read.logStart);
        std::map<Id, int> attempts;
        for (const auto& delivery : m_history.deliveries)
            attempts[delivery.record.write] += delivery.acceptSent ? kDeliveryLimit : 1;
        for (const auto& [id, known] : m_whereIs) {
            const Write& write = m_history.writes.at(id);
            const auto since = m_history.queueSince.find(write.place.partition);
            if (write.place.topic != "log" || since == m_history.queueSince.end() || write.begin < since->second ||
                !isVisible(write, m_history.queueCommittedOnly) || known < starts[write.place])
                continue;
            // As in Kafka, a crash can bring back expired records, which the group has rightly passed by then.
            if (write.begin < m_history.healed && mayHaveExpired(m_history, write, known, m_history.healed))
                continue;
            const auto unanswered = m_history.unansweredShareFetches.find(write.place.partition);
            const bool mayBeHidden =
                unanswered != m_history.unansweredShareFetches.end() && write.begin < m_history.healed;
            const int hidden = mayBeHidden ? unanswered->second : 0;
            if (attempts[id] + hidden < kDeliveryLimit)
                return finding("skipped", "the share group never finished offset {} of {} (write {}, {} deliveries)",
                               known, nameOf(write.place), id, attempts[id]);
        }
        return {};
    }

private:
    struct Known {
        Id write = 0;
        Instant since;
    };

    /// The first offset that a lost disk has taken since `when`. Other records may follow at the same offsets.
    [[nodiscard]] Offset destroyedFrom(const Place& where, Instant when) const {
        Offset first = std::numeric_limits<Offset>::max();
        for (auto [each, end] = m_history.destroyed.equal_range(where); each != end; ++each)
            if (when <= each->second.at)
                first = std::min(first, each->second.keptBefore);
        return first;
    }

    Verdict place(const Place& where, Offset offset, Id id, Instant when) {
        const Write& write = m_history.writes.at(id);
        if (offset >= destroyedFrom(where, write.begin))
            return {};
        const auto [known, fresh] = m_logs[where].try_emplace(offset, Known{id, when});
        if (known->second.write != id)
            return finding("changed", "offset {} of {} held write {} at {} ms and write {} at {} ms", offset,
                           nameOf(where), known->second.write, msOf(known->second.since), id, msOf(when));
        known->second.since = std::min(known->second.since, when);
        const Offset first = m_whereIs.try_emplace(id, offset).first->second;
        // A replica that was filled after the first copy had expired knows nothing of its producer.
        if (first != offset && !mayHaveExpired(m_history, write, std::min(first, offset), write.end))
            return finding("doubled", "write {} is at the offsets {} and {} of {}", id, first, offset, nameOf(where));
        return {};
    }

    Verdict placeSeen(const Place& where, const Seen& seen, Instant when) {
        const auto write = m_history.writes.find(seen.write);
        if (write == m_history.writes.end() || write->second.place != where || write->second.key != seen.key ||
            write->second.tombstone != seen.tombstone)
            return finding("invented", "nobody wrote the record {} that offset {} of {} held at {} ms", seen.write,
                           seen.offset, nameOf(where), msOf(when));
        if (write->second.outcome == Outcome::Refused)
            return finding("refused", "write {} was refused, and is at offset {} of {}", seen.write, seen.offset,
                           nameOf(where));
        return place(where, seen.offset, seen.write, when);
    }

    Verdict placeRecords() {
        for (const auto& [id, write] : m_history.writes) {
            m_byKey[{write.place, write.key}].push_back(id);
            if (write.outcome == Outcome::Done)
                if (auto verdict = place(write.place, write.offset, id, write.end))
                    return verdict;
        }
        for (const auto& read : m_history.reads)
            for (const auto& seen : read.records)
                if (auto verdict = placeSeen(read.place, seen, read.end))
                    return verdict;
        for (const auto& delivery : m_history.deliveries)
            if (auto verdict = placeSeen(delivery.place, delivery.record, delivery.end))
                return verdict;
        return {};
    }

    [[nodiscard]] bool mayBeCommitted(Id transaction, Instant when) const {
        if (transaction == 0)
            return true;
        const auto& asked = m_history.transactions.at(transaction);
        return asked.outcome != Outcome::Refused && asked.commitAsked <= when;
    }

    /// A transaction whose outcome its producer never learned is committed if anybody saw a part of it.
    Verdict settleTransactions() {
        m_committed.insert(0);
        for (const auto& [id, transaction] : m_history.transactions)
            if (transaction.outcome == Outcome::Done)
                m_committed.insert(id);
        const auto saw = [this](const Place& where, const Seen& seen, Instant when) -> Verdict {
            const Id transaction = m_history.writes.at(seen.write).transaction;
            m_committed.insert(transaction);
            if (mayBeCommitted(transaction, when))
                return {};
            return finding("aborted", "offset {} of {} was read as committed at {} ms, but its transaction {} was not",
                           seen.offset, nameOf(where), msOf(when), transaction);
        };
        for (const auto& read : m_history.reads)
            for (const auto& seen : read.records)
                if (auto verdict = read.committedOnly ? saw(read.place, seen, read.end) : Verdict())
                    return verdict;
        for (const auto& each : m_history.deliveries)
            if (auto verdict = m_history.queueCommittedOnly ? saw(each.place, each.record, each.end) : Verdict())
                return verdict;
        for (const auto& fetched : m_history.fetchedOffsets) {
            if (fetched.commit < 0)
                continue;
            const auto commit = m_history.commits.find(fetched.commit);
            if (commit == m_history.commits.end() || commit->second.group != fetched.group ||
                commit->second.partition != fetched.partition || commit->second.outcome == Outcome::Refused ||
                !mayBeCommitted(commit->second.transaction, fetched.end))
                return finding("uncommitted", "{} had the offset {} for partition {}, which was not committed",
                               fetched.group, fetched.commit, fetched.partition);
            m_committed.insert(commit->second.transaction);
        }
        return {};
    }

    [[nodiscard]] bool isVisible(const Write& write, bool committedOnly) const {
        return !committedOnly || m_committed.contains(write.transaction);
    }

    Verdict checkOrder() {
        for (const auto& [where, log] : m_logs) {
            std::map<Id, Id> latest;
            for (const auto& [offset, known] : log) {
                const Write& write = m_history.writes.at(known.write);
                const Id before = std::exchange(latest[write.session], known.write);
                if (write.session != 0 && before > known.write &&
                    !mayHaveExpired(m_history, write, m_whereIs.at(before), write.end))
                    return finding("reordered", "write {} is at offset {} of {}, behind the later write {}",
                                   known.write, offset, nameOf(where), before);
            }
        }
        return {};
    }

    Verdict checkLogStarts() {
        std::map<Place, Offset> checked;
        for (const auto& read : m_history.reads) {
            const auto& log = m_logs[read.place];
            Offset& start = checked[read.place];
            const Offset until = std::min(read.logStart, destroyedFrom(read.place, read.begin));
            for (auto at = log.lower_bound(start); at != log.end() && at->first < until; ++at)
                if (!mayHaveExpired(m_history, m_history.writes.at(at->second.write), at->first, read.end))
                    return finding("expired",
                                   "{} began at offset {} on broker {} at {} ms, but write {} at offset {} "
                                   "was not due",
                                   nameOf(read.place), read.logStart, read.node, msOf(read.end), at->second.write,
                                   at->first);
            start = std::max(start, until);
        }
        return {};
    }

    [[nodiscard]] bool mayBeCompacted(const Write& write, Offset offset, Instant now) const {
        const auto& rules = m_history.topics.at(write.place.topic);
        if (!rules.compacted)
            return false;
        if (!m_committed.contains(write.transaction))
            return true;
        const auto ageMs = msOf(now) - msOf(write.begin) + 2 * kSkewMaxMs + jumpedMs(m_history, write.begin, now);
        if (write.tombstone && ageMs >= rules.tombstoneMs)
            return true;
        return std::ranges::any_of(m_byKey.at({write.place, write.key}), [&](Id id) {
            const Write& other = m_history.writes.at(id);
            const auto known = m_whereIs.find(id);
            const bool isEarlier = other.outcome == Outcome::Done && other.end < write.begin;
            return other.begin <= now && other.outcome != Outcome::Refused && mayBeCommitted(other.transaction, now) &&
                   (known == m_whereIs.end() ? !isEarlier : known->second > offset);
        });
    }

    Verdict checkRead(const Read& read) {
        const auto& log = m_logs[read.place];
        std::map<int, Seen> latestOfKey;
        for (const auto& seen : read.records)
            latestOfKey[seen.key] = seen;
        for (auto at = log.lower_bound(std::max(read.from, read.logStart)); at != log.end(); ++at) {
            const auto& [offset, known] = *at;
            if ((offset >= read.next && !read.whole) || offset >= destroyedFrom(read.place, read.begin))
                break;
            const Write& write = m_history.writes.at(known.write);
            if (!isVisible(write, read.committedOnly) || (offset >= read.next && known.since > read.begin) ||
                std::ranges::binary_search(read.records, offset, {}, &Seen::offset))
                continue;
            if (offset >= read.next || !mayBeCompacted(write, offset, read.end))
                return finding("lost", "broker {} lacked write {} at offset {} of {} at {} ms; it was {} at {} ms",
                               read.node, known.write, offset, nameOf(read.place), msOf(read.end),
                               write.outcome == Outcome::Done ? "acknowledged" : "read", msOf(known.since));
            const auto older = latestOfKey.find(write.key);
            if (read.whole && read.committedOnly && older != latestOfKey.end() && older->second.offset < offset &&
                !older->second.tombstone)
                return finding("resurrected", "broker {} ends key {} of {} at offset {}, although {} followed at {}",
                               read.node, write.key, nameOf(read.place), older->second.offset,
                               write.tombstone ? "a tombstone" : "another value", offset);
        }
        return {};
    }

    Verdict checkReads() {
        for (const auto& read : m_history.reads)
            if (auto verdict = checkRead(read))
                return verdict;
        return {};
    }

    Verdict checkOffsets() {
        constexpr std::int64_t kOffsetsRetentionMs = 7 * kDayMs;
        for (const auto& fetched : m_history.fetchedOffsets) {
            Instant deletableUntil = {};
            for (const auto& deletion : m_history.deletions) {
                const bool whole = deletion.partition == Deletion::kAll;
                if (deletion.group != fetched.group || (!whole && deletion.partition != fetched.partition) ||
                    deletion.outcome == Outcome::Refused || deletion.begin > fetched.end)
                    continue;
                deletableUntil = std::max(deletableUntil, deletion.end);
                // A deposed coordinator also confirms the deletion of a single offset, if it knows of none.
                if (whole && deletion.end < fetched.freshAsOf && fetched.commit >= 0 &&
                    m_history.commits.at(fetched.commit).end < deletion.begin)
                    return finding("offset", "{} had the offset {} at {} ms, after the group was deleted",
                                   fetched.group, fetched.commit, msOf(fetched.end));
            }
            for (const auto& [id, commit] : m_history.commits) {
                if (commit.group != fetched.group || commit.partition != fetched.partition ||
                    commit.outcome != Outcome::Done || !m_committed.contains(commit.transaction) ||
                    commit.end > fetched.freshAsOf)
                    continue;
                const bool forgotten = fetched.commit < 0
                                           ? deletableUntil < commit.begin &&
                                                 jumpedMs(m_history, commit.begin, fetched.end) < kOffsetsRetentionMs
                                           : m_history.commits.at(fetched.commit).end < commit.begin;
                if (forgotten)
                    return finding("offset", "{} had the offset {} for partition {} at {} ms, after {} was committed",
                                   fetched.group, fetched.commit, fetched.partition, msOf(fetched.end), id);
            }
        }
        return {};
    }

    Verdict checkOwners() {
        for (const auto& [id, commit] : m_history.commits) {
            if (commit.outcome != Outcome::Done || commit.member.empty())
                continue;
            // Epochs start again when an empty group is deleted, expires or changes its protocol. Then only an epoch
            // that began while this member was in the group is known to be a later one.
            const bool restarts = commit.group == kMixedGroup || jumpedMs(m_history, Instant{}, commit.end) != 0 ||
                                  std::ranges::count(m_history.deletions, commit.group, &Deletion::group) > 0;
            for (const auto& other : m_history.assignments)
                if (other.group == commit.group && other.partition == commit.partition &&
                    other.member != commit.member && other.epoch > commit.epoch && other.at < commit.begin &&
                    (!restarts || other.notBefore > commit.epochSince))
                    return finding("owners",
                                   "{} accepted commit {} from epoch {}, after it had given partition {} to "
                                   "another member in epoch {}",
                                   commit.group, id, commit.epoch, commit.partition, other.epoch);
        }
        return {};
    }

    Verdict checkDeliveries() {
        std::map<std::pair<int, Offset>, Instant> accepted;
        for (const auto& delivery : m_history.deliveries) {
            auto& first =
                accepted.try_emplace({delivery.place.partition, delivery.record.offset}, kNever).first->second;
            if (first < delivery.begin)
                return finding("redelivered", "offset {} of {} was accepted at {} ms and delivered again at {} ms",
                               delivery.record.offset, nameOf(delivery.place), msOf(first), msOf(delivery.end));
            first = std::min(first, delivery.accepted);
        }
        return {};
    }

    const History& m_history;
    std::map<Place, std::map<Offset, Known>> m_logs;
    std::map<Id, Offset> m_whereIs;
    std::map<std::pair<Place, int>, std::vector<Id>> m_byKey;
    std::set<Id> m_committed;
};

} // namespace

bool mayHaveExpired(const History& history, const Write& write, Offset offset, Instant now) {
    if (const auto deleted = history.deletedBefore.find(write.place);
        deleted != history.deletedBefore.end() && offset < deleted->second)
        return true;
    const auto retentionMs = history.topics.at(write.place.topic).retentionMs;
    // A jump of the clock does not age an open transaction that later commits.
    const Instant stamp{write.begin.sinceStart - broker::milliseconds(write.backdatedMs)};
    Instant ages = stamp;
    if (write.transaction != 0)
        if (const auto& transaction = history.transactions.at(write.transaction); transaction.outcome == Outcome::Done)
            ages = transaction.commitAsked;
    return retentionMs >= 0 && msOf(now) - msOf(stamp) + kSkewMaxMs + jumpedMs(history, ages, now) > retentionMs;
}

std::optional<Finding> check(const History& history) {
    return Checker(history).run();
}

std::optional<Finding> undelivered(const History& history) {
    return Checker(history).findUndelivered();
}

} // namespace tests::swarm
