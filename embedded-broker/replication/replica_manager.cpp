#include "embedded-broker/replication/replica_manager.h"

#include "embedded-broker/base/log.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace broker::replication {

namespace {
constexpr std::string_view kLog = "replication";
}

ReplicaManager::ReplicaManager(Seams seams, ReplicaManagerSettings settings)
    : m_seams(std::move(seams))
    , m_settings(settings)
    , m_isrSender({.scheduler = m_seams.scheduler,
                   .link = m_seams.controller,
                   .self = m_seams.self,
                   .selfEpoch = m_seams.selfEpoch,
                   .answered =
                       [this](const AlterPartitionSender::Key& key, AlterIsrResult answer, const IsrProposal& proposal,
                              const PartitionFacts& facts) {
                           const auto it = m_byId.find(key);
                           const auto partition = it == m_byId.end() ? nullptr : it->second.lock();
                           if (partition && !proposal.yields)
                               partition->isrAnswered(answer, proposal, facts);
                           else if (partition && answer == AlterIsrResult::Ineligible)
                               yieldRefused(*partition, proposal);
                       }})
    , m_repair({.self = m_seams.self,
                .isActive = m_seams.eligible,
                .selfEpoch = m_seams.selfEpoch,
                .leaveInSyncSets = m_seams.leaveInSyncSets,
                .stopFetching = [this](const std::shared_ptr<Partition>& partition) { setFetcher(partition, kNoNode); },
                .fetchAgain =
                    [this](const std::shared_ptr<Partition>& partition) {
                        setFetcher(partition, partition->facts().leader);
                    }}) {
    armLagTimer();
}

ReplicaManager::~ReplicaManager() {
    m_seams.scheduler.cancel(m_lagTimer);
    for (auto& [tp, partition] : m_partitions)
        partition->logPointer()->onSyncedEndOffset({});
}

void ReplicaManager::stop() {
    m_stopped = true;
    for (const auto& [tp, change] : std::exchange(m_due, {}))
        if (!change && m_seams.logs.log(tp)) // deleted: the next start would take it for a stray
            if (const auto gone = m_seams.logs.deleteLog(tp); !gone)
                log::error(kLog, "{}-{}: cannot remove the log: {}", tp.topic, tp.partition, gone.error().message);
    m_fetchers.clear();
    m_followed.clear();
    for (auto& [tp, partition] : m_partitions)
        partition->retire();
}

void ReplicaManager::armLagTimer() {
    m_lagTimer = m_seams.scheduler.after(m_settings.lagTimeMax / 2, [this] {
        m_touched += m_lagging.size();
        for (const auto& weak : std::exchange(m_lagging, {}))
            if (const auto partition = weak.lock(); partition && partition->shrinkIsr())
                m_lagging.push_back(weak);
        for (auto at = m_comparing.begin(); at != m_comparing.end();) {
            const auto partition = held(at->first);
            compare(*partition);
            at = m_comparing.upper_bound(partition->topicPartition());
        }
        armLagTimer();
    });
}

std::vector<std::shared_ptr<Partition>> ReplicaManager::partitions() const {
    std::vector<std::shared_ptr<Partition>> all;
    all.reserve(m_partitions.size());
    for (const auto& [tp, partition] : m_partitions)
        all.push_back(partition);
    return all;
}

std::size_t ReplicaManager::underReplicated() const {
    return static_cast<std::size_t>(std::ranges::count_if(m_partitions, [](const auto& entry) {
        const auto& facts = entry.second->facts();
        return entry.second->isLeader() && facts.isr.size() < facts.replicas.size();
    }));
}

// --- appends -----------------------------------------------------------------------------------------------------------------

void ReplicaManager::append(AppendRequest request, AppendDone done) {
    auto pending = std::make_shared<PendingAppend>();
    pending->outcomes.resize(request.entries.size());
    pending->scheduler = &m_seams.scheduler;
    pending->done = std::move(done);
    if (request.acks != 0 && request.acks != 1 && request.acks != -1) {
        for (auto& outcome : pending->outcomes)
            outcome.error = ReplicaError::InvalidRequiredAcks;
        return pending->finish();
    }
    const bool all = request.acks == -1;
    struct Wait {
        std::shared_ptr<Partition> partition;
        std::size_t index = 0;
        Offset end = 0;
    };
    std::vector<Wait> waits;
    waits.reserve(request.entries.size());
    for (std::size_t i = 0; i < request.entries.size(); ++i) {
        auto& outcome = pending->outcomes[i];
        const auto partition = find(request.entries[i].tp);
        if (!partition) {
            outcome.error = ReplicaError::UnknownTopicOrPartition;
            continue;
        }
        request.options.checked = request.entries[i].checked;
        auto appended = partition->appendAsLeader(request.entries[i].records, request.options, all);
        if (!appended) {
            outcome = std::move(appended.error());
            continue;
        }
        outcome.info = *appended;
        if (request.acks != 0)
            waits.push_back({partition, i, appended->lastOffset + 1});
    }
    if (waits.empty())
        return pending->finish();
    pending->waiting = waits.size();
    pending->where.reserve(waits.size());
    for (const auto& wait : waits)
        pending->where.emplace_back(wait.partition, wait.index);
    // acks=1 waits for our own disk alone, however long that takes: nobody else can make it time out.
    const Duration timeout = all ? std::clamp<Duration>(request.timeout, Duration{0}, m_settings.requestTimeoutMax) : m_settings.requestTimeoutMax;
    pending->timer = m_seams.scheduler.after(timeout, [weak = std::weak_ptr(pending), all] {
        const auto expired = weak.lock();
        if (!expired || !expired->done)
            return;
        expired->timer = 0;
        for (const auto& [partition, index] : expired->where)
            if (const auto still = partition.lock()) {
                if (still->awaits(*expired, index))
                    expired->outcomes[index].error = all ? ReplicaError::RequestTimedOut : ReplicaError::StorageError;
                still->forgetAppend(*expired);
            }
        expired->finish();
    });
    for (auto& wait : waits)
        wait.partition->awaitAppend(pending, wait.index, wait.end, all);
}

// --- fetches -----------------------------------------------------------------------------------------------------------------

FetchOutcome ReplicaManager::readOne(const FetchParams& params, FetchMember& member, std::uint64_t maxBytes,
                                     bool minOneBatch, bool arrived) {
    FetchOutcome outcome;
    if (member.refused)
        return outcome;
    ++m_touched;
    if (!m_due.empty())
        applyDue(member.want.tp);
    if (member.partition == nullptr) {
        const auto found = find(member.want.tp);
        if (!found) {
            outcome.error = ReplicaError::UnknownTopicOrPartition;
            return outcome;
        }
        found->addWatcher(member);
    }
    auto& partition = *member.partition;
    const auto& entry = member.want;
    if (!m_comparing.empty() && params.fromFollower())
        hearFollower(partition, params.replica, entry);
    const bool heldBack = partition.throttled().asLeader && params.fromFollower() &&
                          !partition.isr().inMaximalIsr(params.replica) &&
                          m_leaderThrottle.delay(m_seams.scheduler.now()) > Duration{};
    outcome = partition.read(params, entry, heldBack ? 0 : maxBytes, minOneBatch);
    if (arrived && params.fromFollower() && outcome.error == ReplicaError::None && !outcome.diverging) {
        outcome.error = partition.followerFetched(params, entry);
        if (outcome.error == ReplicaError::None)
            partition.refresh(outcome);
        else
            outcome.records = {}, outcome.bytes = 0;
    }
    if (params.fromFollower())
        partition.hideStaleHighWatermark(entry, outcome);
    return outcome;
}

void ReplicaManager::look(PendingFetch& fetch, std::size_t index, bool arrived) {
    auto& looks = fetch.set->looks;
    const auto count = [&](std::uint64_t bytes, std::size_t urgent) {
        const auto& look = looks[index];
        if (!look.read)
            return;
        fetch.bytes += bytes * look.outcome.bytes;
        if (look.member->refused || look.outcome.error != ReplicaError::None || look.outcome.diverging ||
            look.outcome.stoppedEarly)
            fetch.urgent += urgent;
    };
    constexpr auto kTakeAway = static_cast<std::uint64_t>(-1);
    count(kTakeAway, kTakeAway);
    const auto maxAll = static_cast<std::uint64_t>(std::max(fetch.params.maxBytes, 0));
    const auto left = maxAll > fetch.bytes ? maxAll - fetch.bytes : 0;
    auto& member = *looks[index].member;
    const auto maxBytes = std::min<std::uint64_t>(left, static_cast<std::uint64_t>(std::max(member.want.maxBytes, 0)));
    const bool minOneBatch =
        fetch.bytes == 0; // the first that has data gives a whole batch even when it is larger than asked for
    // An acknowledgement may set off appends to other partitions of the set: what is listed may grow meanwhile.
    auto outcome = readOne(fetch.params, member, minOneBatch ? std::max<std::uint64_t>(maxBytes, 1) : maxBytes,
                           minOneBatch, arrived);
    looks[index] = {.member = &member, .outcome = std::move(outcome), .read = true, .stale = false};
    count(1, 1);
}

void ReplicaManager::fetch(const FetchParams& params, std::shared_ptr<FetchSet> set, FetchSetDone done) {
    static constexpr Duration kDiskWaitMax = seconds(5);
    auto pending = std::make_shared<PendingFetch>();
    pending->params = params;
    pending->set = std::move(set);
    pending->scheduler = &m_seams.scheduler;
    pending->done = std::move(done);
    if (params.fromFollower() && m_leaderThrottle.limited())
        pending->done = [this, answer = std::move(pending->done)](FetchSet& answered) mutable {
            recordThrottledBytes(answered);
            answer(answered);
        };
    pending->onWake = [this](PendingFetch& fetch) {
        onFetchWoken(fetch);
        if (fetch.isReady())
            fetch.finish();
    };
    auto& all = *pending->set;
    all.replica = params.replica;
    all.asked = m_seams.scheduler.now();
    all.waiting = pending;
    const std::size_t count = all.looks.size();
    const std::size_t first = count == 0 ? 0 : m_firstEntry++ % count;
    for (std::size_t n = 0; n < count; ++n)
        look(*pending, (first + n) % count, true);
    pending->overdue = params.maxWait <= Duration{0};
    if (pending->isReady())
        return pending->finish();
    pending->timer = m_seams.scheduler.after(params.maxWait, [this, pending] { // owns it until answered
        pending->timer = 0;
        pending->overdue = true;
        onFetchWoken(*pending);
        if (pending->finished || pending->isReady())
            return pending->finish();
        pending->timer = m_seams.scheduler.after(kDiskWaitMax, [pending] {
            pending->timer = 0;
            pending->finish();
        });
    });
}

void ReplicaManager::recordThrottledBytes(const FetchSet& answered) {
    for (const auto& look : answered.looks)
        if (const Partition* partition = look.member->partition; partition && partition->throttled().asLeader)
            m_leaderThrottle.record(look.outcome.bytes, partition->isr().inMaximalIsr(answered.replica),
                                    m_seams.scheduler.now());
}

void ReplicaManager::onFetchWoken(PendingFetch& fetch) {
    if (fetch.finished)
        return;
    for (const auto index : std::exchange(fetch.stale, {}))
        look(fetch, index, false);
}

void ReplicaManager::fetch(FetchParams params, std::vector<FetchEntry> entries, FetchDone done) {
    struct OneRequest final : FetchSet {
        std::deque<FetchMember> members;
    };
    if (entries.empty())
        params.maxWait = Duration{0};
    auto set = std::make_shared<OneRequest>();
    for (auto& entry : entries) {
        auto& member = set->members.emplace_back();
        member.want = std::move(entry);
        set->list(member);
    }
    fetch(params, set, [done = std::move(done)](FetchSet& all) mutable {
        std::vector<FetchOutcome> outcomes;
        outcomes.reserve(all.looks.size());
        for (auto& look : all.looks)
            outcomes.push_back(std::move(look.outcome));
        done(std::move(outcomes));
    });
}

} // namespace broker::replication
