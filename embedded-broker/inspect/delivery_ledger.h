#pragma once
// What each client has fetched and each group has committed. A Fetch names no group, so its client links it to the
// groups which that client has joined or committed for. checkup_deliveries.cpp judges this record.

#include "embedded-broker/inspect/checkup_context.h"
#include "embedded-broker/inspect/offset_ranges.h"

namespace broker::inspect {

/// Offsets that a client passed over between two fetches, or before its first.
struct FetchJump {
    Offset from = 0;
    Offset to = 0;
    WallMs sinceMs = 0; ///< Zero before its first fetch.
    WallMs untilMs = 0;
};

/// What one client has fetched from one partition.
struct PartitionReader {
    OffsetRanges delivered;
    std::vector<FetchJump> jumps;
    Offset lowest = kEndlessOffset;
    Offset next = 0;
    Offset listed = kNoOffset; ///< The highest answer of ListOffsets.
    WallMs lastMs = 0;         ///< Zero until it has fetched.
    WallMs wentBackMs = 0;     ///< When it last fetched an earlier offset again.
    std::uint64_t connection = 0;
    OffsetRanges maybeAborted;
    Offset maybeAbortedEnd = 0;
    std::optional<LogQuestion> abortedQuestion;
    std::string groupWithoutOffset; ///< Its group had no offset before its first fetch, so it chose where to start.
    /// How far its fetches had got by these times. Both rise, and the samples cover more than a minute.
    std::vector<std::pair<WallMs, Offset>> reached;

    /// A time by which its fetches had passed the offset, or kStillOpen.
    [[nodiscard]] WallMs passedBy(Offset offset) const;
};

/// A group goes back to one offset again and again, and commits nothing new meanwhile.
struct RetryLoop {
    Offset offset = kNoOffset;
    Offset end = 0; ///< Of what is delivered each time.
    std::int64_t returns = 0;
    WallMs sinceMs = 0;
    WallMs lastMs = 0;
};

/// What one group has done in one partition.
struct GroupProgress {
    OffsetRanges passed;            ///< From each committed offset to the next.
    Offset firstCommit = kNoOffset; ///< A commit that had none before it.
    Offset committed = kNoOffset;
    WallMs committedMs = 0;
    const ObservedClient* committer = nullptr;
    bool inTransaction = false;
    bool isAmbiguous = false; ///< A commit may have come from a consumer whose process is unknown.
    OffsetRanges delivered;
    bool isOwn = false; ///< The group has read or written its offset here, unlike other consumers with its client ID.
    Offset highestCommit = kNoOffset;
    RetryLoop loop;
};

struct CommitStreak {
    std::int64_t length = 0;
    std::int64_t withBacklog = 0;
    std::pair<std::uint64_t, std::int32_t> request;
    Evidence longest;
    std::int64_t longestLength = 0;
};

struct Tally {
    std::int64_t count = 0;
    bool isLowerBound = false;
    std::vector<Evidence> evidence;
    const ObservedClient* client = nullptr;
};

struct ConsumingGroup {
    std::map<std::string, const ObservedClient*> clients;
    std::map<TopicPartition, GroupProgress> partitions;
    const ObservedClient* member = nullptr;
    WallMs memberSinceMs = 0;
    WallMs memberMs = 0;
    WallMs progressMs = 0;
    std::map<std::string, CommitStreak> streaks;                      ///< By client.
    std::map<std::string, std::pair<std::int64_t, Evidence>> repeats; ///< By the disturbance before them.
    Tally settledSkips;                                               ///< Found before offsets were forgotten.
};

class DeliveryLedger {
public:
    using Readers = std::map<TopicPartition, std::map<const ObservedClient*, PartitionReader>>;

    explicit DeliveryLedger(CheckupContext& context)
        : m_context(context) {}

    void observe(const ObservedClient& client, const Observation& seen);
    /// Forgets the fetches and commits of this topic, or of all.
    void forget(const std::optional<std::string>& topic);

    Readers& readers() { return m_readers; }
    [[nodiscard]] const Readers& readers() const { return m_readers; }
    std::map<std::string, ConsumingGroup>& groups() { return m_groups; }
    /// Returns null unless the client has fetched from the partition.
    [[nodiscard]] const PartitionReader* readerOf(const ObservedClient& client, const TopicPartition& partition) const;
    [[nodiscard]] bool sawDelivery() const { return m_sawDelivery; }
    [[nodiscard]] bool sawCommit() const { return m_sawCommit; }

private:
    /// Finds or adds an entry. Returns null if the ledger holds too many.
    template <class Map>
    typename Map::mapped_type* entryOf(Map& map, const typename Map::key_type& key, const Observation& seen);
    PartitionReader* readerEntryOf(const ObservedClient& client, const Observation& seen);
    void dropFirstIfFull(OffsetRanges& ranges, WallMs atMs);
    void noteDelivery(const ObservedClient& client, PartitionReader& reader, const Observation& seen);
    void noteRepeats(ConsumingGroup& group, const Observation& seen, bool wentBack);
    void noteCommit(const ObservedClient& client, ConsumingGroup& group, GroupProgress& progress,
                    const Observation& seen);

    CheckupContext& m_context;
    Readers m_readers;
    std::map<std::string, ConsumingGroup> m_groups;
    std::size_t m_entries = 0;
    bool m_sawDelivery = false;
    bool m_sawCommit = false;
};

} // namespace broker::inspect
