#include "embedded-broker/replication/replica_fetcher.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/record_batch.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace broker::replication {

using Code = protocol::KafkaError;

namespace {
constexpr std::string_view kFetcherLog = "fetcher";
constexpr std::size_t kAdditionsARequest = 200;          ///< the leader may have to open a log for each
constexpr Duration kThrottleRecheck = milliseconds(250); ///< the throttle may be raised or lifted meanwhile

/// First and last offset of the first batch; huge ones when there is no whole header in the first piece (append will
/// say what is wrong).
std::pair<Offset, Offset> firstBatchOffsets(const Payload& records) {
    constexpr Offset kUnknown = std::numeric_limits<Offset>::max();
    const auto* slice = records.empty() ? nullptr : std::get_if<Slice>(&records.parts().front());
    if (slice)
        if (const auto batch = protocol::RecordBatchView::parse(slice->bytes()))
            return {batch->baseOffset(), batch->lastOffset()};
    return {kUnknown, kUnknown};
}

template <class Predicate>
bool anyBatch(const Payload& records, Predicate matches) {
    for (const auto& part : records.parts()) {
        const auto* slice = std::get_if<Slice>(&part);
        protocol::BatchWalker walker(slice != nullptr ? slice->bytes() : Bytes());
        while (const auto batch = walker.next())
            if (matches(*batch))
                return true;
    }
    return false;
}

/// Whether compaction has removed a record from these batches, or one between `end` and them.
bool lacksRecords(const Payload& records, Offset end) {
    return anyBatch(records, [&end](const auto& batch) {
        return batch.lastOffset() >= end && (batch.baseOffset() > std::exchange(end, batch.nextOffset()) ||
                                             batch.recordCount() <= batch.lastOffsetDelta());
    });
}

/// Whether the first of these batches continues the log, but in an earlier epoch than the log ends with.
bool hasEarlierEpoch(const Payload& records, const storage::Log& log) {
    const auto* slice = records.empty() ? nullptr : std::get_if<Slice>(&records.parts().front());
    if (slice == nullptr)
        return false;
    const auto batch = protocol::RecordBatchView::parse(slice->bytes());
    return batch && batch->baseOffset() >= log.logEndOffset() && batch->partitionLeaderEpoch() >= 0 &&
           batch->partitionLeaderEpoch() < log.latestEpoch();
}

/// Whether the batch at `offset` differs from `other` only in its epoch.
bool differsInEpoch(storage::Log& log, Offset offset, const PeekedBatch& other) {
    const auto bytes = log.readBytes(offset, 1, log.logEndOffset()).value_or(Slice());
    const auto own = protocol::RecordBatchView::parse(bytes.bytes());
    return own && own->baseOffset() == other.baseOffset && own->crc() == other.checksum &&
           log.epochAt(offset) != other.epoch;
}

Duration grown(Duration backoff, const FetcherSettings& settings) {
    return backoff == Duration{0} ? settings.backoffMin : std::min(backoff * 2, settings.backoffMax);
}
} // namespace

ReplicaFetcher::ReplicaFetcher(Seams seams, NodeId leader, FetcherSettings settings)
    : m_seams(std::move(seams)), m_leader(leader), m_settings(settings) {}

ReplicaFetcher::~ReplicaFetcher() {
    *m_alive = false;
    m_seams.scheduler.cancel(m_linkTimer);
    m_seams.scheduler.cancel(m_syncTimer);
    for (auto& [key, state] : m_states)
        m_seams.scheduler.cancel(state.timer);
}

// --- which partitions ------------------------------------------------------------------------------------------------------

void ReplicaFetcher::add(const std::shared_ptr<Partition>& partition) {
    const Key key{partition->topicId(), partition->topicPartition().partition};
    State& state = m_states[key];
    m_seams.scheduler.cancel(state.timer);
    stopWaiting(state);
    state = State{};
    state.partition = partition;
    state.leaderEpoch = partition->leaderEpoch();
    // What is under way was asked in an older epoch. Its answer may refuse that epoch, or say to cut to a history that others have
    // gone on with since: neither must be taken for the new one.
    state.since = m_sent;
    // What was appended as leader of an older epoch may not be on disk yet.
    waitForSync(key, state);
    present(key, state);
    schedule();
}

void ReplicaFetcher::remove(const Partition& partition) {
    const auto it = m_states.find({partition.topicId(), partition.topicPartition().partition});
    if (it == m_states.end())
        return;
    m_seams.scheduler.cancel(it->second.timer);
    stopWaiting(it->second);
    m_session.forget(it->first);
    m_states.erase(it);
    schedule();
}

void ReplicaFetcher::synced(Partition& partition, Offset end) {
    const Key key{partition.topicId(), partition.topicPartition().partition};
    const auto it = m_states.find(key);
    if (it == m_states.end() || it->second.syncTarget == kNoOffset || end < it->second.syncTarget)
        return;
    stopWaiting(it->second);
    present(key, it->second);
    schedule();
}

void ReplicaFetcher::retryNow() {
    if (m_linkTimer) {
        m_seams.scheduler.cancel(m_linkTimer);
        m_linkTimer = 0;
    }
    for (auto& [key, state] : m_states) {
        if (!state.timer)
            continue;
        m_seams.scheduler.cancel(state.timer);
        state.timer = 0;
        present(key, state);
    }
    schedule();
}

bool ReplicaFetcher::ready(const State& state) {
    return state.syncTarget == kNoOffset && state.timer == 0 && !state.fenced;
}

void ReplicaFetcher::present(const Key& key, State& state) {
    // While our last append is on its way to the disk the session keeps the old offset; nothing is sent before it is synced.
    if (state.syncTarget != kNoOffset && !state.late && state.timer == 0 && !state.fenced)
        return;
    if (!ready(state))
        return m_session.forget(key);
    if (const auto* throttle = throttleOf(state);
        throttle && !state.caughtUp && !state.partition->isr().inMaximalIsr(m_seams.self))
        if (const Duration delay = throttle->delay(m_seams.scheduler.now()); delay > Duration{})
            return pause(key, state, std::min(delay, kThrottleRecheck));
    const auto& log = state.partition->log();
    m_session.want(key, {.offset = log.logEndOffset(),
                         .currentLeaderEpoch = state.leaderEpoch,
                         .lastFetchedEpoch = log.latestEpoch(),
                         .logStartOffset = log.logStartOffset(),
                         .maxBytes = m_settings.partitionBytesMax});
}

void ReplicaFetcher::waitForSync(const Key& key, State& state) {
    const auto& log = state.partition->log();
    const Offset end = log.logEndOffset();
    if (log.syncedEndOffset() >= end)
        return stopWaiting(state);
    if (std::exchange(state.syncTarget, end) != kNoOffset)
        return;
    ++m_unsynced;
    m_unsyncedKeys.push_back(key);
}

void ReplicaFetcher::stopWaiting(State& state) {
    if (std::exchange(state.syncTarget, kNoOffset) != kNoOffset && !std::exchange(state.late, false))
        --m_unsynced;
    if (m_unsynced > 0)
        return;
    m_unsyncedKeys.clear();
    m_seams.scheduler.cancel(std::exchange(m_syncTimer, 0));
}

void ReplicaFetcher::leaveLateOnes() {
    for (const auto& key : std::exchange(m_unsyncedKeys, {})) {
        const auto it = m_states.find(key);
        if (it == m_states.end() || it->second.syncTarget == kNoOffset || std::exchange(it->second.late, true))
            continue;
        --m_unsynced;
        present(key, it->second); // the leader would send again what it has not acknowledged
    }
    pump();
}

void ReplicaFetcher::backOff(const Key& key, State& state) {
    state.backoff = grown(state.backoff, m_settings);
    pause(key, state, state.backoff);
}

ReplicationThrottle* ReplicaFetcher::throttleOf(const State& state) const {
    return state.partition->throttled().asFollower ? m_seams.throttle : nullptr;
}

void ReplicaFetcher::pause(const Key& key, State& state, Duration duration) {
    m_seams.scheduler.cancel(state.timer);
    state.timer = m_seams.scheduler.after(duration, [this, key] {
        const auto it = m_states.find(key);
        if (it == m_states.end())
            return;
        it->second.timer = 0;
        present(key, it->second);
        schedule();
    });
    present(key, state);
}

// --- requests ----------------------------------------------------------------------------------------------------------------

void ReplicaFetcher::schedule() {
    if (m_pumpPosted)
        return;
    m_pumpPosted = true;
    m_seams.scheduler.post([this, alive = m_alive] {
        if (!*alive)
            return;
        m_pumpPosted = false;
        pump();
    });
}

void ReplicaFetcher::pump() {
    if (m_unsynced > 0 && m_syncTimer == 0)
        m_syncTimer = m_seams.scheduler.after(m_settings.syncWaitMax, [this] {
            m_syncTimer = 0;
            leaveLateOnes();
        });
    if (m_linkTimer || m_unsynced > 0 || !m_session.wantsAny())
        return;
    if (m_inFlight == 0)
        return send();
    // A request waits at the leader. News follow it at once, but only one: its answer brings the next chance. Without an open
    // session there is nothing to add to.
    if (m_inFlight == 1 && m_idleSent && m_session.hasUpdates())
        send();
}

void ReplicaFetcher::send() {
    protocol::FetchRequest request;
    request.clusterId = m_seams.clusterId;
    request.replicaId = m_seams.self;
    request.replicaState.replicaId = m_seams.self;
    request.replicaState.replicaEpoch = m_seams.selfEpoch();
    request.maxWaitMs = static_cast<std::int32_t>(toMs(m_settings.waitMax));
    request.minBytes = m_settings.minBytes;
    request.maxBytes = m_settings.responseBytesMax;
    m_session.write(request, m_sessionless ? std::numeric_limits<std::size_t>::max() : kAdditionsARequest);
    // A full request opens the session in its answer; until then no second one can refer to it, so it must not wait.
    m_idleSent = request.sessionEpoch > 0;
    if (m_idleSent ? m_session.hasUpdates() : !m_sessionless) // nor one that had to leave partitions for the next
        request.maxWaitMs = 0;
    // The request may make this replica in sync, but only the answer ends the doubt. A session names an idle log once.
    if (m_idleSent && namesLogInDoubt(request))
        request.maxWaitMs = 0;
    ++m_inFlight;
    ++m_sent;
    m_seams.link.fetch(m_leader, request,
                       [this, alive = m_alive, generation = m_generation, number = m_sent](Result<protocol::FetchResponse> answer) {
        if (*alive)
            onAnswer(generation, number, std::move(answer));
    });
}

bool ReplicaFetcher::namesLogInDoubt(const protocol::FetchRequest& request) const {
    for (const auto& topic : request.topics)
        for (const auto& each : topic.partitions)
            if (m_states.at({topic.topicId, each.partition}).partition->doubt() != Doubt::None)
                return true;
    return false;
}

void ReplicaFetcher::onLinkLost(const std::string& why) {
    ++m_generation;
    m_inFlight = 0;
    m_session.reset();
    m_linkBackoff = grown(m_linkBackoff, m_settings);
    log::debug(kFetcherLog, "leader {}: {}; trying again in {} ms", m_leader, why, toMs(m_linkBackoff));
    m_seams.scheduler.cancel(m_linkTimer);
    m_linkTimer = m_seams.scheduler.after(m_linkBackoff, [this] {
        m_linkTimer = 0;
        pump();
    });
}

void ReplicaFetcher::onAnswer(std::uint64_t generation, std::uint64_t number, Result<protocol::FetchResponse> answer) {
    if (generation != m_generation)
        return;
    --m_inFlight;
    if (!answer)
        return onLinkLost(answer.error().message);
    if (answer->errorCode != 0) {
        const auto code = static_cast<Code>(answer->errorCode);
        if (code == Code::FetchSessionIdNotFound || code == Code::InvalidFetchSessionEpoch || code == Code::FetchSessionTopicIdError) {
            ++m_generation;
            m_inFlight = 0;
            m_session.reset();
            return schedule();
        }
        return onLinkLost(fmt::format("it rejected the fetch (error {})", answer->errorCode));
    }
    m_linkBackoff = Duration{0};
    m_session.answered(answer->sessionId);
    m_sessionless = answer->sessionId == 0;
    for (const auto& topic : answer->responses) {
        for (const auto& partition : topic.partitions) {
            const Key key{topic.topicId, partition.partitionIndex};
            if (const auto it = m_states.find(key); it != m_states.end() && number > it->second.since)
                take(key, it->second, partition);
        }
    }
    if (m_truncations.partitions > 0)
        recordTruncations();
    pump();
}

void ReplicaFetcher::recordTruncations() {
    const auto [last, lastEnd, partitions, offsets] = std::exchange(m_truncations, {});
    const std::string what = partitions == 1 ? fmt::format("{}-{} from offset {} to {}", last.topic, last.partition,
                                                           lastEnd + offsets, lastEnd)
                                             : fmt::format("{} partitions by {} offsets in all", partitions, offsets);
    timeline::add({"repair", fmt::format("Broker {} truncated {} to match leader {}", m_seams.self, what, m_leader)});
}

template <class PartitionAnswer>
void ReplicaFetcher::take(const Key& key, State& state, const PartitionAnswer& answer) {
    if (!ready(state))
        return; // an answer to what we asked before something changed
    Partition& partition = *state.partition;
    const auto code = static_cast<Code>(answer.errorCode);
    switch (code) {
    case Code::None:
        break;
    case Code::FencedLeaderEpoch:
        // Newer metadata are on their way; they call add() again.
        state.fenced = true;
        return present(key, state);
    case Code::OffsetOutOfRange: {
        // The leader's log starts at or above our end, or ours is no part of its history: nothing that we hold can be
        // kept.
        const Offset end = partition.log().logEndOffset();
        const bool startsAbove = answer.logStartOffset >= end;
        const bool nothingOfOurs = answer.logStartOffset >= 0 && partition.log().latestEpoch() < 0;
        if (startsAbove || nothingOfOurs) {
            log::warning(kFetcherLog, "{}-{}: offset {} is out of the leader's range; starting again at {}",
                         partition.topicPartition().topic, key.second, end, answer.logStartOffset);
            state.since = m_sent;
            if (partition.restartAt(answer.logStartOffset))
                waitForSync(key, state);
        }
        return backOff(key, state);
    }
    default:
        log::debug(kFetcherLog, "{}-{}: leader {} returned error {}", partition.topicPartition().topic, key.second,
                   m_leader, answer.errorCode);
        return backOff(key, state);
    }
    const auto& held = partition.log();
    if (!answer.records.empty() && held.logStartOffset() == held.logEndOffset() && held.activeProducers(0).empty())
        state.copiedWhole = true;
    if (answer.divergingEpoch.epoch == kCompactedPast ||
        (!state.copiedWhole && lacksRecords(answer.records.payload, held.logEndOffset())))
        return copyFromStart(key, state, answer.logStartOffset);
    if (answer.divergingEpoch.endOffset >= 0 || answer.divergingEpoch.epoch >= 0) {
        const auto before = std::pair(partition.log().logEndOffset(), partition.log().latestEpoch());
        cut(key, state, answer.divergingEpoch.epoch, answer.divergingEpoch.endOffset, answer.logStartOffset,
            answer.highWatermark);
        waitForSync(key, state);
        if (before == std::pair(partition.log().logEndOffset(), partition.log().latestEpoch()))
            return backOff(key, state); // nothing could be cut: asking again at once would only turn in circles
        state.backoff = Duration{0};
        return present(key, state);
    }
    if (hasEarlierEpoch(answer.records.payload, held))
        checkLastEpoch(key, state, answer.logStartOffset);
    if (!answer.records.empty())
        append(key, state, answer.records.payload);
    else
        state.backoff = Duration{0};
    state.caughtUp = answer.highWatermark >= 0 && partition.log().logEndOffset() >= answer.highWatermark;
    if (auto* throttle = throttleOf(state))
        throttle->record(answer.records.payload.size(), partition.isr().inMaximalIsr(m_seams.self),
                         m_seams.scheduler.now());
    partition.takeLeaderOffsets(answer.highWatermark, answer.logStartOffset);
    if (state.timer == 0)
        present(key, state);
}

void ReplicaFetcher::append(const Key& key, State& state, const Payload& records) {
    Partition& partition = *state.partition;
    const Offset before = partition.log().logEndOffset();
    const auto [first, last] = firstBatchOffsets(records);
    if (last < before)
        return; // what we have already: the answer to a request that was sent before we appended it
    // A damaged leader serves a batch whose epoch has flipped. No later leader could tell where that epoch ends.
    if (anyBatch(records, [&](const auto& batch) { return batch.partitionLeaderEpoch() > state.leaderEpoch; })) {
        log::warning(kFetcherLog, "{}-{}: leader {} sent a batch whose epoch is above its own",
                     partition.topicPartition().topic, key.second, m_leader);
        return backOff(key, state);
    }
    // DeleteRecords may leave the leader's log start inside a batch. An empty replica takes that batch whole.
    if (first >= 0 && first < before && partition.log().logStartOffset() == before && !partition.restartAt(first))
        return backOff(key, state);
    const auto appended = partition.log().appendAsFollower(records);
    if (!appended) {
        // A late answer to an offset we are past, bytes damaged on the way, or a full disk: ask again, from our end.
        log::warning(kFetcherLog, "{}-{}: cannot append what leader {} sent for offset {}: {}",
                     partition.topicPartition().topic, key.second, m_leader, before, appended.error().message);
        return backOff(key, state);
    }
    state.backoff = Duration{0};
    waitForSync(key, state);
}

void ReplicaFetcher::copyFromStart(const Key& key, State& state, Offset leaderStart) {
    Partition& partition = *state.partition;
    const auto& [topic, index] = partition.topicPartition();
    log::info(kFetcherLog, "{}-{}: leader {} has compacted beyond offset {}: copying its log from the start", topic,
              index, m_leader, partition.log().logEndOffset());
    partition.setDoubt(Doubt::Crashed);
    // The truncation removes the last segment first, so a crash leaves no log that lacks its beginning. The restart
    // forgets the producers.
    const Offset start = partition.log().logStartOffset();
    auto emptied = partition.truncate(start);
    if (emptied)
        emptied = partition.restartAt(std::max(start, leaderStart));
    if (!emptied)
        log::warning(kFetcherLog, "{}-{}: cannot empty the log: {}", topic, index, emptied.error().message);
    state.copiedWhole = false;
    state.since = m_sent; // A late answer for the old end would pass for a log that compaction has left a gap in.
    waitForSync(key, state);
    backOff(key, state);
}

/// A flipped bit may have raised the last batch's epoch to one that the leader has further on. The leader then sees no
/// divergence, but its next batch cannot be appended. Its copy of the last batch shows which side is wrong.
void ReplicaFetcher::checkLastEpoch(const Key& key, State& state, Offset leaderStart) {
    const Offset end = state.partition->log().logEndOffset();
    const auto compare = [=, this, alive = m_alive, asked = state.leaderEpoch](std::optional<PeekedBatch> batch) {
        if (!*alive || !batch)
            return;
        const auto it = m_states.find(key);
        if (it == m_states.end() || it->second.leaderEpoch != asked)
            return;
        State& now = it->second;
        auto& log = now.partition->log();
        const LeaderEpoch epoch = batch->epoch;
        if (log.logEndOffset() != end || !differsInEpoch(log, batch->baseOffset, *batch) ||
            log.endOffsetForEpoch(epoch).endOffset != batch->baseOffset)
            return;
        now.peeked = std::move(batch);
        // A new leader hides its high watermark. It has this batch, so the batch may be committed.
        cut(key, now, epoch, end, leaderStart, end);
        waitForSync(key, now);
        backOff(key, now);
    };
    peekBatch(m_seams.link, m_leader, key.first, key.second, end - 1, compare);
}

void ReplicaFetcher::cut(const Key& key, State& state, LeaderEpoch epoch, Offset endOffset, Offset leaderStart,
                         Offset leaderCommitted) {
    Partition& partition = *state.partition;
    const auto& log = partition.log();
    const Offset end = log.logEndOffset();
    Offset target = 0;
    if (endOffset < 0) {
        target = std::min(partition.highWatermark(), end); // the leader knows nothing of the epoch
    } else if (epoch < 0) {
        target = std::min(endOffset, end);
    } else {
        const auto ours = log.endOffsetForEpoch(epoch);
        if (ours.endOffset < 0 || ours.epoch < 0)
            target = std::min(endOffset, end);
        else if (ours.epoch < epoch)
            target = std::min(ours.endOffset, end); // we never had that epoch: back to the last one that both may share
        else
            target = std::min({ours.endOffset, endOffset, end});
    }
    // Compaction can remove every batch of an epoch, and a leader that copied the compacted log does not know that
    // epoch. It answers kCompactedPast once this log ends with such a batch, so the uncommitted ones go first.
    if (log.mayHaveGaps() && target < partition.highWatermark() && partition.highWatermark() < end &&
        endOffset >= partition.highWatermark())
        target = partition.highWatermark();
    const auto peeked = std::exchange(state.peeked, std::nullopt);
    auto verdict = partition.judgeTruncation(target, leaderCommitted, peeked);
    // If a bit has flipped in the epoch of the leader's last batch, all its followers drop that batch at once. So one
    // that can be elected first gets the leader's copy, and puts that in its place.
    const Offset from = std::max(target, log.logStartOffset());
    const bool mayBeCommitted = from < std::min(end, leaderCommitted);
    const bool agreesBelow =
        (from <= partition.highWatermark() && partition.facts().uncleanEpoch <= log.epochAt(from)) ||
        (epoch >= 0 && log.epochAt(from - 1) == epoch);
    if (verdict == Partition::Truncation::Allowed && mayBeCommitted && agreesBelow && from >= leaderStart &&
        partition.countedOn() && !peeked)
        verdict = Partition::Truncation::NeedsLeadersBatch;
    if (verdict == Partition::Truncation::NeedsLeadersBatch)
        peekBatch(m_seams.link, m_leader, key.first, key.second, from,
                  [this, alive = m_alive, key, asked = state.leaderEpoch](std::optional<PeekedBatch> batch) {
                      if (!*alive)
                          return;
                      if (const auto it = m_states.find(key); it != m_states.end() && it->second.leaderEpoch == asked)
                          it->second.peeked = std::move(batch);
                  });
    if (verdict != Partition::Truncation::Allowed)
        return;
    if (mayBeCommitted)
        partition.setDoubt(Doubt::Crashed);
    const bool replaces = target == from && agreesBelow && peeked && differsInEpoch(partition.log(), from, *peeked);
    state.copiedWhole = false;
    state.since = m_sent;
    // A leader whose epoch reaches further has the committed records too, unless an unclean election came between.
    const Offset committed = partition.highWatermark();
    const bool leaderLacksThem = std::max(target, endOffset) < committed ||
                                 (from < committed && log.latestEpoch() < partition.facts().uncleanEpoch);
    log::info(kFetcherLog, "{}-{}: truncating the log from {} to {}: leader {} ends epoch {} at {}",
              partition.topicPartition().topic, partition.topicPartition().partition, end, target, m_leader, epoch,
              endOffset);
    if (const auto done = partition.truncate(target); !done)
        log::error(kFetcherLog, "{}-{}: cannot truncate the log: {}", partition.topicPartition().topic,
                   partition.topicPartition().partition, done.error().message);
    else if (replaces)
        append(key, state, peeked->records);
    if (leaderLacksThem && log.logEndOffset() < committed)
        log::notice(
            kFetcherLog, "{}-{}: the committed records from offset {} to {} were replaced by what leader {} has",
            partition.topicPartition().topic, partition.topicPartition().partition, target, committed, m_leader);
    if (const Offset left = log.logEndOffset(); left < end)
        m_truncations = {partition.topicPartition(), left, m_truncations.partitions + 1,
                         m_truncations.offsets + end - left};
}

} // namespace broker::replication
