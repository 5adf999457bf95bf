// Acknowledgements, locks, and the writes that store them.

#include "embedded-broker/share/share_partition.h"

#include "embedded-broker/base/timeline.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace broker::share {

using protocol::KafkaError;

namespace {

/// Locks that end this close together are released together.
constexpr Duration kLockGranularity = milliseconds(10);
constexpr Duration kLimitReportInterval = seconds(1);
constexpr Duration kResetCheckInterval = seconds(2);

ShareOutcome fencedOutcome() {
    return {KafkaError::NotLeaderOrFollower, "This broker no longer has the share group's state for the partition."};
}

bool isFencing(KafkaError error) {
    return error == KafkaError::NotLeaderOrFollower || error == KafkaError::GroupIdNotFound ||
           error == KafkaError::UnknownTopicOrPartition;
}

} // namespace

ShareOutcome outcomeForClient(const StateResult& result) {
    switch (result.error) {
    case KafkaError::None:
        return {};
    case KafkaError::NotCoordinator:
    case KafkaError::CoordinatorNotAvailable:
    case KafkaError::CoordinatorLoadInProgress:
        return {KafkaError::CoordinatorNotAvailable, result.message};
    case KafkaError::GroupIdNotFound:
    case KafkaError::UnknownTopicOrPartition:
        return {result.error, result.message};
    case KafkaError::FencedLeaderEpoch:
    case KafkaError::FencedStateEpoch:
        return {KafkaError::NotLeaderOrFollower, result.message};
    default:
        return {KafkaError::UnknownServerError, result.message};
    }
}

SharePartition::SharePartition(Seams seams, StateKey key, std::string topic, const StoredState& stored,
                               Offset resetOffset)
    : m_seams(seams)
    , m_key(std::move(key))
    , m_topic(std::move(topic))
    , m_records(stored.startOffset >= 0 ? stored.startOffset : resetOffset)
    , m_written{.stateEpoch = stored.stateEpoch, .leaderEpoch = stored.leaderEpoch} {}

SharePartition::~SharePartition() {
    m_seams.scheduler.cancel(m_lockTimer);
    m_seams.scheduler.cancel(m_reportTimer);
}

std::shared_ptr<SharePartition> SharePartition::open(Seams seams, StateKey key, std::string topic,
                                                     const StoredState& stored, Offset resetOffset,
                                                     std::function<void()> changed) {
    const std::shared_ptr<SharePartition> self(
        new SharePartition(seams, std::move(key), std::move(topic), stored, resetOffset));
    self->m_changed = std::move(changed);
    self->m_nextResetCheck = seams.scheduler.now() + kResetCheckInterval;
    const auto settings = seams.settings.of(self->m_key.groupId);
    auto& records = self->m_records;
    for (const auto& batch : stored.batches) {
        const Offset first = std::max(batch.firstOffset, records.end());
        if (first > batch.lastOffset || batch.lastOffset == std::numeric_limits<Offset>::max())
            continue;
        auto state = static_cast<RecordState>(batch.deliveryState);
        if (!isDeliveryComplete(state) && state != RecordState::Archiving)
            state = RecordState::Available;
        const auto count = std::max<std::int16_t>(batch.deliveryCount, 0);
        records.add(first, {.last = batch.lastOffset,
                            .batchFirst = first,
                            .batchLast = batch.lastOffset,
                            .state = state,
                            .deliveryCount = count});
        if (state == RecordState::Archiving)
            self->writeDeadLetters({first, batch.lastOffset, count, count < settings.deliveryCountLimit});
    }
    // The next leader finds the earliest offset again, but it would take a later one for the latest.
    self->m_storingStart = stored.startOffset < 0 && settings.offsetReset != GroupSettings::OffsetReset::Earliest;
    if (stored.startOffset >= 0 || self->m_storingStart)
        self->noteProgress();
    records.advance();
    if (self->m_storingStart)
        self->storeStart();
    return self;
}

void SharePartition::storeStart() {
    write({}, [this](const ShareOutcome& outcome) {
        if (outcome.error == KafkaError::CoordinatorNotAvailable && !m_fenced)
            return storeStart();
        m_storingStart = false;
        if (!outcome.ok())
            fence();
    });
}

void SharePartition::fence() {
    m_fenced = true;
    m_changed = nullptr;
    m_seams.scheduler.cancel(std::exchange(m_lockTimer, 0));
    m_seams.scheduler.cancel(std::exchange(m_reportTimer, 0));
    flushLimitReport();
}

void SharePartition::notify() const {
    if (m_changed)
        m_changed();
}

ShareOutcome SharePartition::check(const std::string& member, std::span<const Acknowledgement> acknowledgements,
                                   const GroupSettings& settings) {
    const auto refuse = [](KafkaError error, Offset offset, std::string_view why) {
        return ShareOutcome{error, fmt::format("Offset {} cannot be acknowledged, because {}.", offset, why)};
    };
    Offset ended = kNoOffset; // the last offset whose delivery this request ends
    for (std::size_t i = 0; i < acknowledgements.size(); ++i) {
        const auto& each = acknowledgements[i];
        const Offset first = std::max(each.first, m_records.start());
        if (!each.continues) {
            std::size_t tail = i;
            while (tail + 1 < acknowledgements.size() && acknowledgements[tail + 1].continues)
                ++tail;
            const Offset last = acknowledgements[tail].last;
            if (last >= first && (m_records.runs().empty() || m_records.runs().begin()->first > first))
                return refuse(KafkaError::InvalidRecordState, first, "it is not in flight");
            if (const auto found = m_records.touching(last, last); last >= first && found.from == found.to)
                return refuse(KafkaError::InvalidRequest, last, "it has not been acquired");
        }
        for (const auto& [from, run] : m_records.touching(first, each.last)) {
            const Offset offset = std::max(from, first);
            if (run.state != RecordState::Acquired || offset <= ended)
                return refuse(KafkaError::InvalidRecordState, offset,
                              "it was acknowledged or released already, or its acquisition lock has ended");
            if (run.member != member)
                return refuse(KafkaError::InvalidRecordState, offset, "another member has acquired it");
            if (each.type == AcknowledgeType::Renew && !settings.renewEnabled)
                return refuse(KafkaError::InvalidRecordState, offset, "share.renew.acknowledge.enable is false");
        }
        if (each.type != AcknowledgeType::Renew)
            ended = each.last;
    }
    return {};
}

SharePartition::Change SharePartition::endDelivery(InFlightRecords::Entry& entry, AcknowledgeType type,
                                                   const GroupSettings& settings, bool writing) {
    const auto& run = entry.second;
    const bool reachedLimit = type == AcknowledgeType::Release && run.deliveryCount >= settings.deliveryCountLimit;
    RecordState state = RecordState::Archived;
    if (type == AcknowledgeType::Accept)
        state = RecordState::Acknowledged;
    else if (type == AcknowledgeType::Release && !reachedLimit)
        state = RecordState::Available;
    else if (type != AcknowledgeType::Gap && !settings.deadLetterTopic.empty())
        state = RecordState::Archiving;
    m_records.change(entry, state, writing);
    return {{entry.first, run.last, std::to_underlying(state), run.deliveryCount}, reachedLimit};
}

void SharePartition::acknowledge(const std::string& member, std::span<const Acknowledgement> acknowledgements,
                                 Done done) {
    if (m_fenced)
        return done(fencedOutcome());
    const auto settings = m_seams.settings.of(m_key.groupId);
    if (auto refusal = check(member, acknowledgements, settings); !refusal.ok())
        return done(std::move(refusal));
    std::vector<Change> changes;
    const Instant renewedUntil = m_seams.scheduler.now() + milliseconds(settings.recordLockDurationMs);
    for (const auto& each : acknowledgements) {
        for (auto& entry : m_records.exactly(each.first, each.last)) {
            if (each.type == AcknowledgeType::Renew) {
                entry.second.lockEnds = renewedUntil;
                watchLock(renewedUntil);
            } else {
                changes.push_back(endDelivery(entry, each.type, settings, true));
            }
        }
    }
    commit(std::move(changes), std::move(done));
}

void SharePartition::releaseAll(const std::string& member, Done done) {
    if (m_fenced)
        return done(fencedOutcome());
    const auto settings = m_seams.settings.of(m_key.groupId);
    std::vector<Change> changes;
    for (auto& entry : m_records.all())
        if (entry.second.state == RecordState::Acquired && entry.second.member == member)
            changes.push_back(endDelivery(entry, AcknowledgeType::Release, settings, true));
    commit(std::move(changes), std::move(done));
}

void SharePartition::commit(std::vector<Change> changes, Done done) {
    if (changes.empty())
        return done({});
    std::vector<StateBatch> batches;
    for (const auto& [batch, reachedLimit] : changes) {
        if (!batches.empty() && batches.back().lastOffset + 1 == batch.firstOffset &&
            batches.back().deliveryState == batch.deliveryState && batches.back().deliveryCount == batch.deliveryCount)
            batches.back().lastOffset = batch.lastOffset;
        else
            batches.push_back(batch);
    }
    noteProgress();
    write(std::move(batches),
          [this, changes = std::move(changes), done = std::move(done)](ShareOutcome outcome) mutable {
              finishCommit(changes, outcome.ok());
              done(std::move(outcome));
          });
}

void SharePartition::finishCommit(const std::vector<Change>& changes, bool committed) {
    for (const auto& change : changes) {
        for (auto& entry : m_records.touching(change.batch.firstOffset, change.batch.lastOffset)) {
            if (!entry.second.writing)
                continue;
            m_records.change(entry, committed ? entry.second.state : RecordState::Acquired);
            if (!committed)
                watchLock(entry.second.lockEnds);
        }
        if (committed)
            afterDelivery(change);
    }
    m_records.advance();
    if (!committed)
        noteProgress();
}

void SharePartition::afterDelivery(const Change& change) {
    const auto& batch = change.batch;
    if (change.reachedLimit)
        reportLimit(batch);
    if (batch.deliveryState == std::to_underlying(RecordState::Archiving) && !m_fenced)
        writeDeadLetters({batch.firstOffset, batch.lastOffset, batch.deliveryCount, !change.reachedLimit});
}

void SharePartition::writeDeadLetters(const DeadLetterRange& range) {
    ++m_busy;
    m_seams.deadLetters.add(m_key, m_written.leaderEpoch, range, [weak = weak_from_this(), range] {
        const auto self = weak.lock();
        if (!self || self->m_fenced)
            return;
        --self->m_busy;
        for (auto& entry : self->m_records.exactly(range.first, range.last))
            self->m_records.change(entry, RecordState::Archived);
        self->noteProgress();
        self->write({{range.first, range.last, std::to_underlying(RecordState::Archived), range.deliveryCount}},
                    [self](const ShareOutcome&) { self->m_records.advance(); });
    });
}

void SharePartition::noteProgress() {
    m_written.startOffset = m_records.start();
    m_written.deliveryCompleteCount = static_cast<std::int32_t>(
        std::min<std::int64_t>(m_records.completeCount(), std::numeric_limits<std::int32_t>::max()));
}

void SharePartition::write(std::vector<StateBatch> batches, Done done) {
    StoredState change = m_written;
    change.batches = std::move(batches);
    ++m_busy;
    m_seams.persister.write(m_key, std::move(change),
                            [self = shared_from_this(), began = m_seams.scheduler.now(),
                             done = std::move(done)](const StateResult& result) mutable {
                                --self->m_busy;
                                auto outcome = outcomeForClient(result);
                                if (outcome.ok())
                                    self->m_provenAt = std::max(began, self->m_provenAt.value_or(began));
                                self->notify();
                                // A state that was deleted cannot be written again either.
                                if (isFencing(outcome.error) || result.error == KafkaError::InvalidRequest)
                                    self->fence();
                                done(std::move(outcome));
                            });
}

void SharePartition::confirm(Done done, bool mayRepeat) {
    if (m_fenced)
        return done(fencedOutcome());
    if (m_provenAt && m_seams.scheduler.now() - *m_provenAt <= kProofLasts)
        return done({});
    // A write during a check would pass this start offset on to a new group of the same name.
    if (const auto waiting = m_afterResetCheck.lock())
        return waiting->push_back(std::move(done));
    write({}, [this, mayRepeat, done = std::move(done)](ShareOutcome outcome) mutable {
        // The process may have been paused while this write was under way. A second slow one is just slow.
        if (m_fenced || (outcome.ok() && mayRepeat))
            return confirm(std::move(done), false);
        done(std::move(outcome));
    });
}

void SharePartition::noticeReset() {
    const Instant now = m_seams.scheduler.now();
    if (m_fenced || m_busy > 0 || !m_afterResetCheck.expired() || now < m_nextResetCheck ||
        (m_provenAt && now - *m_provenAt < kResetCheckInterval))
        return;
    const auto waiting = std::make_shared<std::vector<Done>>();
    m_afterResetCheck = waiting;
    // A group that was deleted and created again may have the same state epoch, but it has no start offset yet.
    const bool storedStart = m_provenAt && m_written.startOffset >= 0;
    m_seams.persister.summary(m_key, [self = shared_from_this(), waiting, storedStart](const StateResult& result) {
        self->m_nextResetCheck = self->m_seams.scheduler.now() + kResetCheckInterval;
        if (result.ok() &&
            (result.state.stateEpoch != self->m_written.stateEpoch || (storedStart && result.state.startOffset < 0))) {
            self->notify();
            self->fence();
        }
        self->m_afterResetCheck.reset();
        for (auto& done : std::exchange(*waiting, {}))
            self->confirmLeadership(std::move(done));
    });
}

void SharePartition::watchLock(Instant ends) {
    if (m_fenced || (m_lockTimer != 0 && m_lockTimerAt <= ends))
        return;
    m_seams.scheduler.cancel(m_lockTimer);
    m_lockTimerAt = ends;
    m_lockTimer = m_seams.scheduler.at(ends, [this] { expireLocks(); });
}

void SharePartition::expireLocks() {
    m_lockTimer = 0;
    const Instant now = m_seams.scheduler.now();
    const auto settings = m_seams.settings.of(m_key.groupId);
    std::vector<Change> changes;
    std::vector<StateBatch> batches;
    for (auto& entry : m_records.all()) {
        if (entry.second.state != RecordState::Acquired)
            continue;
        if (entry.second.lockEnds > now) {
            watchLock(std::max(entry.second.lockEnds, now + kLockGranularity));
            continue;
        }
        // The lock has ended whether or not this can be stored, so there is nothing to wait for or to roll back.
        changes.push_back(endDelivery(entry, AcknowledgeType::Release, settings, false));
        batches.push_back(changes.back().batch);
    }
    if (changes.empty())
        return;
    noteProgress();
    write(std::move(batches), [this, changes = std::move(changes)](const ShareOutcome&) {
        for (const auto& change : changes)
            afterDelivery(change);
        m_records.advance();
    });
    notify();
}

void SharePartition::reportLimit(const StateBatch& batch) {
    if (!timeline::isWanted())
        return;
    if (m_unreported == 0)
        m_firstUnreported = batch;
    m_unreported += batch.lastOffset - batch.firstOffset + 1;
    if (m_reportTimer == 0)
        flushLimitReport();
}

void SharePartition::flushLimitReport() {
    m_reportTimer = 0;
    const std::int64_t count = std::exchange(m_unreported, 0);
    if (count == 0)
        return;
    const Offset offset = m_firstUnreported.firstOffset;
    timeline::add(
        {.kind = "queue",
         .text = fmt::format("The message at offset {} of {}-{}{} reached the delivery limit of share group {}", offset,
                             m_topic, m_key.partition, count > 1 ? fmt::format(" and {} more", count - 1) : "",
                             m_key.groupId),
         .details = {{"group", m_key.groupId},
                     {"topic", m_topic},
                     {"partition", std::int64_t{m_key.partition}},
                     {"offset", offset},
                     {"messages", count},
                     {"deliveries", std::int64_t{m_firstUnreported.deliveryCount}}}});
    if (!m_fenced)
        m_reportTimer = m_seams.scheduler.after(kLimitReportInterval, [this] { flushLimitReport(); });
}

} // namespace broker::share
