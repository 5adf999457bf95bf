#include "embedded-broker/replication/partition.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/rewound_log.h"

#include <algorithm>
#include <utility>

namespace broker::replication {

namespace {
constexpr std::string_view kLog = "replication";
constexpr Duration kExpansionRetry = milliseconds(500);
} // namespace

Partition::Partition(Seams seams, TopicPartition tp, Uuid topicId, std::shared_ptr<storage::Log> log)
    : m_seams(std::move(seams))
    , m_tp(std::move(tp))
    , m_topicId(topicId)
    , m_log(std::move(log))
    , m_isr(m_seams.self, m_seams.selfEpoch(), m_seams.eligible, [this] { return m_log->checkIntact(); })
    , m_highWatermark(std::clamp(m_log->highWatermark(), m_log->logStartOffset(), m_log->logEndOffset())) {}

Partition::~Partition() {
    while (m_watchers.next)
        m_watchers.next->unlink();
}

void Partition::watchLog() {
    m_log->onSyncedEndOffset([weak = weak_from_this()](Offset end) {
        if (const auto self = weak.lock())
            self->onSynced(end);
    });
    m_log->onChecked([weak = weak_from_this()] {
        if (const auto self = weak.lock())
            self->tell(Notice::Now, Notice::Now);
    });
}

// --- roles -------------------------------------------------------------------------------------------------------------

void Partition::lead(const PartitionFacts& facts) {
    const bool wasLeader = m_role == Role::Leader;
    if (wasLeader && facts.leaderEpoch == m_isr.facts().leaderEpoch) {
        const PartitionFacts before = m_isr.facts();
        if (m_isr.update(facts)) {
            if (facts.soleSurvivor != before.soleSurvivor ||
                (facts.reassigning && (!before.reassigning || facts.replicas != before.replicas))) {
                m_isr.awaitSurvivor(m_seams.scheduler.now());
                watchSurvivor();
            }
            m_log->keepTombstonesFrom(m_isr.slowestEnd());
            watchLag();
            advance();
            send(m_isr.nextExpansion(m_highWatermark, m_seams.scheduler.now()));
        }
        return;
    }
    const Offset end = m_log->logEndOffset();
    m_isr.setSelfEpoch(m_seams.selfEpoch());
    m_isr.lead(facts, end, m_seams.scheduler.now());
    m_isr.setLocalEnd(m_log->syncedEndOffset(), end);
    m_isr.setHighWatermark(m_highWatermark);
    m_log->assignEpochStart(facts.leaderEpoch, end);
    storage::setRewindEpoch(*m_log, facts.rewindEpoch);
    m_log->keepTombstonesFrom(std::nullopt);
    m_role = Role::Leader;
    m_refusedTruncation = false;
    log::info(kLog, "{}-{}: leader of epoch {} from offset {} (high watermark {}, in sync {})", m_tp.topic, m_tp.partition,
              facts.leaderEpoch, end, m_highWatermark, facts.isr.size());
    advance();
    watchLag();
    send(m_isr.confirmation());
    watchSurvivor();
    // Fetches that wait here carry the old epoch.
    tell(Notice::Now, Notice::Now);
}

void Partition::follow(const PartitionFacts& facts) {
    const bool wasLeader = m_role == Role::Leader;
    const bool newEpoch = facts.leaderEpoch != m_isr.facts().leaderEpoch;
    m_role = Role::Follower;
    m_log->keepTombstonesFrom(std::nullopt);
    if (wasLeader || newEpoch)
        m_isr.lead(facts, m_log->logEndOffset(), m_seams.scheduler.now());
    else
        m_isr.update(facts);
    // A replica that was elected uncleanly and has handed over is eligible, but may still have to drop records.
    if (countedOn() && (!facts.recovering || facts.lossless))
        m_countedOnIn = leaderEpoch();
    if (wasLeader || newEpoch) {
        failWaiters(ReplicaError::NotLeaderOrFollower);
        tell(Notice::Now, Notice::Now);
    }
}

void Partition::retire() {
    m_role = Role::Offline;
    m_log->onSyncedEndOffset({});
    m_log->onChecked({});
    failWaiters(ReplicaError::NotLeaderOrFollower);
    tell(Notice::Now, Notice::Now);
    while (m_watchers.next)
        m_watchers.next->unlink();
}

void Partition::setSettings(IsrCore::Settings settings) {
    m_isr.setSettings(settings);
    if (isLeader())
        advance();
}

void Partition::eligibilityChanged() {
    if (isLeader()) {
        m_isr.setSelfEpoch(m_seams.selfEpoch());
        advance();
        send(m_isr.nextExpansion(m_highWatermark, m_seams.scheduler.now())); // a follower's fetch may be older than the news that it is unfenced
        settleDeletions();
    }
}

// --- leader: appends -----------------------------------------------------------------------------------------------------

std::expected<storage::AppendInfo, AppendOutcome> Partition::appendAsLeader(const Slice& records, const storage::AppendOptions& options, bool all) {
    if (!m_refused.empty())
        if (auto refusal = m_refused.beforeFirst(records.bytes(), *m_log, m_seams.scheduler.now()))
            return std::unexpected(std::move(*refusal));
    auto info = append(records, options, all);
    if (!info)
        return std::unexpected(m_refused.answer(records.bytes(), std::move(info.error()), m_seams.scheduler.now()));
    if (!m_refused.empty())
        m_refused.taken(records.bytes());
    if (!info->duplicate)
        appended();
    return info;
}

std::expected<storage::AppendInfo, AppendOutcome> Partition::append(const Slice& records,
                                                                    const storage::AppendOptions& options, bool all) {
    if (!isLeader())
        return std::unexpected(AppendOutcome{.error = ReplicaError::NotLeaderOrFollower, .message = {}, .batchIndexes = {}, .info = {}});
    if (all && m_isr.underMinIsr())
        return std::unexpected(AppendOutcome{
            .error = ReplicaError::NotEnoughReplicas,
            .message = fmt::format("The size of the current ISR : {} is insufficient to satisfy the min.isr requirement of {} for partition {}-{}",
                                   m_isr.inSyncCount(), m_isr.effectiveMinIsr(), m_tp.topic, m_tp.partition),
            .batchIndexes = {},
            .info = {}});
    auto appended = m_log->appendAsLeader(records, m_isr.facts().leaderEpoch, options);
    if (!appended)
        return std::unexpected(AppendOutcome{.error = fromRefusal(appended.error().kind),
                                             .message = std::move(appended.error().message),
                                             .batchIndexes = std::move(appended.error().batchIndexes),
                                             .info = {}});
    return *appended;
}

/// A follower that has everything does not name the partition again, but each request of its session counts for it.
void Partition::countIdleFollowers() {
    for (const auto* member = m_watchers.next; member; member = member->next)
        if (member->look == FetchMember::kNowhere && member->set->replica >= 0)
            m_isr.stillAtEnd(member->set->replica, member->set->asked);
}

void Partition::watchSurvivor() {
    const auto& facts = m_isr.facts();
    const auto mayJoin = [&](NodeId replica) {
        const auto* known = m_isr.progress(replica);
        return known != nullptr && known->endOffset >= m_highWatermark && std::ranges::count(facts.isr, replica) == 0;
    };
    const bool waits =
        facts.soleSurvivor != kNoNode || (facts.reassigning && std::ranges::any_of(facts.replicas, mayJoin));
    if (!isLeader() || !waits || std::exchange(m_survivorWatched, true))
        return;
    m_seams.scheduler.after(milliseconds(100), [weak = weak_from_this()] {
        if (const auto self = weak.lock()) {
            self->m_survivorWatched = false;
            if (!self->isLeader())
                return;
            self->countIdleFollowers();
            self->send(self->m_isr.nextExpansion(self->m_highWatermark, self->m_seams.scheduler.now()));
            self->watchSurvivor();
        }
    });
}

void Partition::appended() {
    countIdleFollowers();
    m_isr.setLocalEnd(m_log->syncedEndOffset(), m_log->logEndOffset());
    watchLag();
    tell(Notice::Now, Notice::None); // followers may have it before it is on our disk
}

void Partition::enqueue(std::list<Waiter>& queue, Waiter waiter) {
    auto at = queue.end();
    while (at != queue.begin() && std::prev(at)->end > waiter.end)
        --at;
    queue.insert(at, std::move(waiter));
}

void Partition::awaitAppend(std::shared_ptr<PendingAppend> append, std::size_t index, Offset end, bool all) {
    enqueue(all ? m_waitCommitted : m_waitSynced, Waiter{end, std::move(append), index});
    all ? settleCommitted() : settleSynced();
}

void Partition::forgetAppend(const PendingAppend& append) {
    const auto same = [&](const Waiter& waiter) { return waiter.append.get() == &append; };
    std::erase_if(m_waitCommitted, same);
    std::erase_if(m_waitSynced, same);
}

bool Partition::awaits(const PendingAppend& append, std::size_t index) const {
    const auto same = [&](const Waiter& waiter) { return waiter.append.get() == &append && waiter.index == index; };
    return std::ranges::any_of(m_waitCommitted, same) || std::ranges::any_of(m_waitSynced, same);
}

void Partition::settleCommitted() {
    while (!m_waitCommitted.empty() && m_waitCommitted.front().end <= m_highWatermark) {
        const Waiter waiter = std::move(m_waitCommitted.front());
        m_waitCommitted.pop_front();
        waiter.append->settle(waiter.index, m_isr.underMinIsr() ? ReplicaError::NotEnoughReplicasAfterAppend : ReplicaError::None);
    }
}

void Partition::settleSynced() {
    while (!m_waitSynced.empty() && m_waitSynced.front().end <= m_log->syncedEndOffset()) {
        const Waiter waiter = std::move(m_waitSynced.front());
        m_waitSynced.pop_front();
        waiter.append->settle(waiter.index, ReplicaError::None);
    }
}

void Partition::failWaiters(ReplicaError error) {
    auto committed = std::exchange(m_waitCommitted, {});
    auto synced = std::exchange(m_waitSynced, {});
    auto deletions = std::exchange(m_deletions, {});
    if (committed.empty() && synced.empty() && deletions.empty())
        return;
    // In a turn of its own: the caller is in the middle of applying metadata that the answers will name.
    m_seams.scheduler.post([committed = std::move(committed), synced = std::move(synced), deletions = std::move(deletions), error,
                            &scheduler = m_seams.scheduler]() mutable {
        for (auto* queue : {&committed, &synced})
            for (auto& waiter : *queue)
                if (waiter.append->done)
                    waiter.append->settle(waiter.index, error);
        for (auto& deletion : deletions) {
            scheduler.cancel(deletion.timer);
            deletion.done(error, kNoOffset);
        }
    });
}

// --- leader: high watermark and in-sync set ------------------------------------------------------------------------------

void Partition::onSynced(Offset end) {
    if (isLeader()) {
        m_isr.setLocalEnd(end, m_log->logEndOffset());
        settleSynced();
        advance();
        if (std::exchange(m_reportedLogStart, m_log->logStartOffset()) != m_log->logStartOffset())
            tell(Notice::Later, Notice::Later);
    } else if (m_role == Role::Follower) {
        m_seams.onFollowerSynced(*this, end);
    }
}

void Partition::advance() {
    const Offset next = std::min(m_isr.highWatermarkFrom(m_highWatermark, m_seams.scheduler.now()), m_log->logEndOffset());
    if (next > m_highWatermark) {
        setHighWatermark(next);
        tell(Notice::Later, Notice::Now);
    }
    settleCommitted(); // also when only the in-sync set changed
}

void Partition::setHighWatermark(Offset offset) {
    m_highWatermark = offset;
    m_isr.setHighWatermark(offset);
    m_log->setHighWatermark(offset);
}

void Partition::send(const std::optional<IsrProposal>& proposal) {
    if (proposal)
        m_seams.propose(*this, *proposal);
}

void Partition::isrAnswered(AlterIsrResult answer, const IsrProposal& proposal, const PartitionFacts& facts) {
    if (!isLeader())
        return;
    m_isr.answered(answer, proposal, facts);
    watchLag(); // a new member may hold less than the log has by now
    advance();
    if (answer == AlterIsrResult::Accepted)
        return send(m_isr.nextExpansion(m_highWatermark, m_seams.scheduler.now()));
    // The reason may be gone by now, and the follower of an idle partition never names it again.
    if (answer == AlterIsrResult::Ineligible && !std::exchange(m_expansionDue, true))
        m_seams.scheduler.after(kExpansionRetry, [weak = weak_from_this()] {
            if (const auto self = weak.lock()) {
                self->m_expansionDue = false;
                self->eligibilityChanged();
            }
        });
}

void Partition::watchLag() {
    if (m_lagWatched || !isLeader() || m_isr.allAtEnd())
        return;
    m_lagWatched = true;
    if (m_seams.onLag)
        m_seams.onLag(*this);
}

bool Partition::shrinkIsr() {
    m_lagWatched = isLeader() && !m_isr.allAtEnd();
    if (!m_lagWatched)
        return false;
    const auto proposal = m_isr.shrinking(m_seams.scheduler.now());
    if (proposal)
        log::info(kLog, "{}-{}: shrinking the in-sync set from {} to {}: replicas are lagging", m_tp.topic,
                  m_tp.partition, m_isr.inSyncCount(), proposal->isr.size());
    send(proposal);
    return true;
}

ReplicaError Partition::followerFetched(const FetchParams& params, const FetchEntry& entry) {
    if (!m_isr.fetched(params.replica, params.replicaEpoch, entry.offset, entry.logStartOffset, m_seams.scheduler.now()))
        return ReplicaError::NotLeaderOrFollower;
    m_log->keepTombstonesFrom(m_isr.slowestEnd());
    advance();
    send(m_isr.expansion(params.replica, m_highWatermark));
    send(m_isr.confirmation());
    if (!m_deletions.empty())
        settleDeletions();
    watchLag();
    return ReplicaError::None;
}

// --- leader: reads -------------------------------------------------------------------------------------------------------

Offset Partition::lastStableOffset() const {
    return std::min(m_highWatermark, m_log->firstUnstableOffset());
}

ReplicaError Partition::check(LeaderEpoch currentEpoch, const Uuid& topicId, bool leaderOnly) const {
    if (m_role == Role::Offline)
        return ReplicaError::NotLeaderOrFollower;
    if (!topicId.isZero() && topicId != m_topicId)
        return ReplicaError::InconsistentTopicId;
    if (currentEpoch >= 0 && currentEpoch < leaderEpoch())
        return ReplicaError::FencedLeaderEpoch;
    if (currentEpoch > leaderEpoch())
        return ReplicaError::UnknownLeaderEpoch;
    if (!isLeader() && (leaderOnly || facts().leader == m_seams.self))
        return ReplicaError::NotLeaderOrFollower;
    return ReplicaError::None;
}

void Partition::refresh(FetchOutcome& outcome) const {
    outcome.highWatermark = m_highWatermark;
    outcome.lastStableOffset = lastStableOffset();
    outcome.logStartOffset = m_log->logStartOffset();
}

void Partition::hideStaleHighWatermark(const FetchEntry& entry, FetchOutcome& outcome) const {
    if (!isLeader() || latestKnown() || outcome.error != ReplicaError::None)
        return;
    if (outcome.diverging)
        outcome.highWatermark = m_isr.epochStart();
    else if (entry.offset < m_isr.epochStart())
        outcome.highWatermark = kNoOffset;
}

FetchOutcome Partition::read(const FetchParams& params, const FetchEntry& entry, std::uint64_t maxBytes, bool minOneBatch) {
    FetchOutcome outcome;
    outcome.error = check(entry.currentLeaderEpoch, entry.topicId, params.leaderOnly);
    if (outcome.error != ReplicaError::None)
        return outcome;
    if (entry.lastFetchedEpoch >= 0 && isLeader()) { // a follower that lags would report a divergence
        // KIP-320: the reader's last record must lie on our history, else we say where the two part.
        const auto ours = m_log->endOffsetForEpoch(entry.lastFetchedEpoch);
        // The epochs below the log start are forgotten, so a log that ends there may have forked earlier and lack a
        // transaction's marker. An in-sync follower was compared before the log start could move that far.
        const bool cannotCompare = params.fromFollower() && !m_isr.inMaximalIsr(params.replica) && entry.offset > 0 &&
                                   entry.offset == m_log->logStartOffset() && ours.endOffset == entry.offset &&
                                   entry.lastFetchedEpoch < leaderEpoch();
        if (ours.endOffset < 0 || ours.epoch < 0 || cannotCompare) {
            outcome.error = ReplicaError::OffsetOutOfRange;
            if (params.fromFollower())
                refresh(outcome);
            return outcome;
        }
        // Where compaction has left a gap, the epochs do not say where one ended and the next began.
        const bool atEndOfEpoch = ours.epoch < entry.lastFetchedEpoch || ours.endOffset <= entry.offset;
        if (params.fromFollower() && atEndOfEpoch && m_log->mayHaveGaps() && entry.offset > m_log->logStartOffset() &&
            entry.offset < m_log->logEndOffset()) {
            // A batch of a later epoch below the follower's end proves that the logs differ, and is no gap.
            const Offset probe = std::clamp(ours.endOffset, m_log->logStartOffset(), entry.offset - 1);
            const auto last = m_log->read(probe, 1, m_log->logEndOffset());
            if (!last)
                log::warning(kLog, "{}-{}: cannot read at {}: {}", m_tp.topic, m_tp.partition, probe,
                             last.error().message);
            if (!last || last->checking) {
                outcome.error = ReplicaError::NotLeaderOrFollower; // The follower asks again in a moment.
                return outcome;
            }
            if (last->firstOffset >= entry.offset) {
                refresh(outcome);
                outcome.diverging = {kCompactedPast, m_log->logStartOffset()};
                return outcome;
            }
        }
        if (ours.epoch < entry.lastFetchedEpoch || ours.endOffset < entry.offset) {
            refresh(outcome);
            outcome.diverging = ours;
            return outcome;
        }
    }
    refresh(outcome);
    const bool wholeLog = params.fromFollower() || params.replica == -2;
    const Offset end = m_log->logEndOffset();
    if (entry.offset < m_log->logStartOffset() || entry.offset > end) {
        outcome.error = ReplicaError::OffsetOutOfRange;
        if (!params.fromFollower())
            outcome.highWatermark = outcome.lastStableOffset = outcome.logStartOffset = kNoOffset;
        return outcome;
    }
    const Offset upTo = wholeLog ? end : params.isolation == Isolation::ReadCommitted ? outcome.lastStableOffset : m_highWatermark;
    if (entry.offset >= upTo || maxBytes == 0) {
        outcome.more = entry.offset < upTo;
        return outcome;
    }
    if (params.fromFollower() && m_log->isBeingCompacted(entry.offset)) {
        outcome.loading = true; // It could get a value from before the compaction, and miss its tombstone afterwards.
        return outcome;
    }
    auto read = m_log->read(entry.offset, maxBytes, upTo, minOneBatch);
    if (!read) {
        log::warning(kLog, "{}-{}: cannot read at {}: {}", m_tp.topic, m_tp.partition, entry.offset, read.error().message);
        outcome.error = read.error().code == ErrorCode::OutOfRange ? ReplicaError::OffsetOutOfRange
                        // Another replica is about to lead: the client asks who does.
                        : read.error().code == ErrorCode::Corrupt && m_isr.inSyncCount() > 1
                            ? ReplicaError::NotLeaderOrFollower
                        : read.error().code == ErrorCode::Corrupt ? ReplicaError::CorruptMessage
                                                                  : ReplicaError::StorageError;
        return outcome;
    }
    outcome.loading = read->checking;
    outcome.bytes = read->bytes;
    outcome.stoppedEarly = read->stoppedEarly;
    outcome.more = read->bytes == 0 && !minOneBatch; // The next batch is too large, and the session must come back.
    outcome.records = std::move(read->records);
    if (params.isolation == Isolation::ReadCommitted && outcome.bytes > 0)
        outcome.aborted = m_log->abortedTransactions(entry.offset, read->endOffset);
    return outcome;
}

void Partition::tell(Notice followers, Notice consumers) {
    for (FetchMember* member = m_watchers.next; member; member = member->next) {
        const bool wholeLog = member->set->replica != kNoNode;
        if (const Notice notice = wholeLog ? followers : consumers; notice != Notice::None)
            member->set->notice(*member, notice == Notice::Now);
    }
}

// --- DeleteRecords ---------------------------------------------------------------------------------------------------------

void Partition::deleteRecords(Offset before, std::function<void(ReplicaError, Offset)> done, Duration timeout) {
    if (!isLeader())
        return done(ReplicaError::NotLeaderOrFollower, kNoOffset);
    const Offset target = before == -1 ? m_highWatermark : before;
    if (target < 0 || target > m_highWatermark)
        return done(ReplicaError::OffsetOutOfRange, kNoOffset);
    if (target > m_log->logStartOffset())
        if (const auto deleted = m_log->deleteRecordsBefore(target); !deleted)
            return done(ReplicaError::StorageError, kNoOffset);
    Deletion deletion{target, std::move(done), 0, ++m_lastDeletion};
    if (m_isr.lowWatermark(m_log->logStartOffset()) >= target)
        return deletion.done(ReplicaError::None, m_isr.lowWatermark(m_log->logStartOffset()));
    deletion.timer = m_seams.scheduler.after(timeout, [weak = weak_from_this(), number = deletion.number] {
        const auto self = weak.lock();
        if (!self)
            return;
        const auto it = std::ranges::find(self->m_deletions, number, &Deletion::number);
        if (it == self->m_deletions.end())
            return;
        auto expired = std::move(*it);
        self->m_deletions.erase(it);
        expired.done(ReplicaError::RequestTimedOut, kNoOffset);
    });
    m_deletions.push_back(std::move(deletion));
    tell(Notice::Now, Notice::Later); // the answer tells followers the new start
}

void Partition::settleDeletions() {
    const Offset low = m_isr.lowWatermark(m_log->logStartOffset());
    std::vector<Deletion> ready;
    std::erase_if(m_deletions, [&](Deletion& deletion) {
        if (deletion.before > low)
            return false;
        ready.push_back(std::move(deletion));
        return true;
    });
    for (auto& deletion : ready) {
        m_seams.scheduler.cancel(deletion.timer);
        deletion.done(ReplicaError::None, low);
    }
}

// --- follower ------------------------------------------------------------------------------------------------------------

void Partition::takeLeaderOffsets(Offset highWatermark, Offset logStart) {
    if (highWatermark >= 0 && m_log->logEndOffset() >= highWatermark)
        m_doubt = Doubt::None;
    const Offset next = std::min(highWatermark, m_log->logEndOffset());
    if (next > m_highWatermark)
        setHighWatermark(next);
    if (logStart > m_log->logStartOffset() && logStart <= m_log->logEndOffset())
        if (const auto moved = m_log->deleteRecordsBefore(logStart); !moved)
            log::warning(kLog, "{}-{}: cannot move the log's start to {}: {}", m_tp.topic, m_tp.partition, logStart, moved.error().message);
    tell(Notice::Now, Notice::Now); // those who read from this follower
}

bool Partition::countedOn() const {
    return std::ranges::count(facts().isr, m_seams.self) > 0 || std::ranges::count(facts().elr, m_seams.self) > 0;
}

Partition::Truncation Partition::judgeTruncation(Offset offset, Offset leaderCommitted,
                                                 const std::optional<PeekedBatch>& leadersBatch) {
    const bool lossAccepted = std::max(m_log->latestEpoch(), m_countedOnIn) < facts().uncleanEpoch;
    if (offset >= m_highWatermark || lossAccepted) {
        m_refusedTruncation = false;
        return Truncation::Allowed;
    }
    if (m_refusedTruncation)
        return Truncation::Refused;
    if (leaderCommitted >= m_highWatermark) {
        // No checksum covers a batch's epoch. If the logs differ in one batch only, and the leader's has the same
        // checksum, a flipped bit explains that, and the leader sends the same records again.
        const Offset from = std::max(offset, m_log->logStartOffset());
        if (from >= m_highWatermark)
            return Truncation::Allowed;
        const auto first = m_log->read(from, 1, m_highWatermark, true);
        if (first && first->checking)
            return Truncation::Refused; // until the fetcher asks again
        const auto bytes = m_log->readBytes(from, 1, m_highWatermark).value_or(Slice());
        const auto batch = protocol::RecordBatchView::parse(bytes.bytes());
        if (!batch)
            return Truncation::Allowed; // The records are of no use as they are.
        if (batch->nextOffset() >= m_highWatermark && !leadersBatch)
            return Truncation::NeedsLeadersBatch;
        if (batch->nextOffset() >= m_highWatermark && leadersBatch->checksum == batch->crc())
            return Truncation::Allowed;
    }
    log::notice(kLog,
                "{}-{}: leader {} lacks the committed records from offset {} to {}. This broker keeps them and no "
                "longer follows. To resume, stop it, move the partition's directory elsewhere and start it again.",
                m_tp.topic, m_tp.partition, facts().leader, offset, m_highWatermark);
    m_refusedTruncation = true;
    return Truncation::Refused;
}

Result<void> Partition::truncate(Offset offset) {
    if (offset < m_highWatermark)
        log::warning(kLog, "{}-{}: truncating to {}, below the high watermark {}", m_tp.topic, m_tp.partition, offset, m_highWatermark);
    auto cut = m_log->truncateTo(offset);
    if (cut && offset < m_highWatermark)
        setHighWatermark(offset);
    return cut;
}

Result<void> Partition::restartAt(Offset offset) {
    auto cut = m_log->truncateFullyAndStartAt(offset);
    if (cut)
        setHighWatermark(offset);
    return cut;
}

} // namespace broker::replication
