#include "models/diagnosis/recorder.h"

#include "models/diagnosis/text.h"
#include "models/maintenance/quotas.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kKeptMs = 30 * 60'000;
constexpr qsizetype kDeparturesMax = 100;
/// After a longer silence, such as a computer's sleep, what happened in between is not known.
constexpr qint64 kBreakMs = 30'000;
constexpr qint64 kRepliesFreshMs = 60'000;
constexpr qint64 kBackgroundRepliesFreshMs = 5 * 60'000;
/// Looking up a timestamp costs the broker a read from disk.
constexpr qsizetype kEarlierEndsMax = 500;

bool isRebalancing(const QString& state) {
    return state.endsWith(u"Rebalance") || state == u"Assigning" || state == u"Reconciling";
}

const session::Partition* partitionIn(const session::Topic* topic, int id) {
    return topic != nullptr && id >= 0 && id < topic->partitions.size() ? &topic->partitions[id] : nullptr;
}

bool isDown(const session::Partition& partition) {
    return partition.offline() || partition.leaderSilent;
}

void noteSince(qint64& sinceMs, bool holds, qint64 nowMs) {
    sinceMs = !holds ? 0 : sinceMs > 0 ? sinceMs : nowMs;
}

void noteLeader(Availability& availability, const session::Partition& partition, qint64 nowMs) {
    availability.broker =
        partition.offline() ? partition.inSync.value(0, partition.replicas.value(0, -1)) : partition.leader;
    noteSince(availability.downSinceMs, isDown(partition), nowMs);
}

QString idleNoteOf(const session::Group& group) {
    if (group.isReplay)
        return Text::tr("It holds the position of a replay that is running or was interrupted.");
    if (!group.readsNothing())
        return {};
    if (group.type == u"connect")
        return Text::tr("Its members are the workers of a Kafka Connect cluster.");
    return group.members.isEmpty() ? Text::tr("Its offsets expired, or its topics were deleted.")
                                   : Text::tr("Its members have no partitions.");
}

QList<FetchQuota> quotasFor(const QList<client::Quota>& all, const QList<Member>& members) {
    const QString bytes = u"consumer_byte_rate"_s, time = u"request_percentage"_s;
    QSet<QString> clients, users{QString()};
    for (const auto& member : members)
        clients.insert(member.clientId);
    for (const auto& quota : all)
        users.insert(quota.entity.value(maintenance::kQuotaUser).value_or(QString()));
    QList<FetchQuota> found;
    for (const auto& client : std::as_const(clients))
        for (const auto& user : std::as_const(users))
            for (const auto& key : {bytes, time}) {
                const auto matching = maintenance::matchingQuotas(all, {user, client, {}}, key);
                if (matching.isEmpty())
                    continue;
                const auto& quota = matching.first();
                // A quota that does not name this user is found once, for no user.
                if (!user.isEmpty() && quota.entity.value(maintenance::kQuotaUser) != user)
                    continue;
                const double limit = quota.limits[key];
                found.append({client, user, maintenance::entityText(quota.entity), key == bytes ? limit : -1,
                              key == time ? limit : -1});
            }
    std::ranges::stable_sort(found, {}, [](const FetchQuota& each) { return std::tie(each.user, each.clientId); });
    return found;
}

} // namespace

QString whyLagIsUnknown(const session::Group& group) {
    if (const auto& judgement = group.judgement; judgement.isPastEnd())
        return Text::tr("Offset %1 of %2 is committed, but the partition ends at %3: the topic was recreated, or has "
                        "lost messages.")
            .arg(format::count(judgement.before), client::partitionName(judgement.partition),
                 format::count(judgement.after));
    if (group.error)
        return Text::tr("The group could not be read completely: %1").arg(group.error->why);
    if (group.lagCertainty.isUpperBound())
        return {};
    const bool isPartial = group.lag >= 0 && group.lagCertainty.kind == Certainty::Kind::AtLeast;
    return (isPartial ? Text::tr("The lag may be higher because %1.") : Text::tr("The lag is unknown because %1."))
        .arg(group.lagCertainty.reason);
}

void Recorder::record(const session::GroupsSnapshot& groups,
                      const std::shared_ptr<const session::TopicsSnapshot>& topics, qint64 nowMs) {
    if (nowMs < m_nowMs) {
        m_groups.clear();
        m_quotasAskedMs = 0;
    }
    m_nowMs = nowMs;
    m_topics = topics;
    m_offsetsTopic = topics ? topics->find(u"__consumer_offsets"_s) : nullptr;
    noteSince(m_offsetsDownSinceMs,
              m_offsetsTopic != nullptr && std::ranges::any_of(m_offsetsTopic->partitions, isDown), nowMs);
    qsizetype partitions = 0;
    for (const auto& group : groups.groups)
        partitions += group.partitions.size();
    // Each of these fills an allocation of a power of two.
    m_pointsMax = partitions <= 2000 ? 125 : partitions <= 5000 ? 61 : 29;
    for (const auto& group : groups.groups)
        recordGroup(m_groups[group.id], group);
    if (m_groups.size() > groups.groups.size())
        m_groups.removeIf([nowMs](const auto& it) { return it->history.nowMs != nowMs; });
    if (m_logs.size() > partitions)
        m_logs.removeIf([](const auto& it) { return it->expired(); });
}

void Recorder::recordGroup(Entry& entry, const session::Group& group) {
    History& history = entry.history;
    const bool hadBreak = m_nowMs - history.nowMs > kBreakMs;
    history.nowMs = m_nowMs;
    history.group = group.id;
    history.isShare = group.type.compare(u"share", Qt::CaseInsensitive) == 0;
    history.hasProtocol = group.hasProtocol;
    history.lag = group.lagFigure();
    if (QString problem = whyLagIsUnknown(group); problem != history.problem) {
        history.problem = std::move(problem);
        entry.revision = ++m_revision;
    }
    history.idleNote = idleNoteOf(group);
    recordCoordinator(history);
    // The lesser verdicts come and go with each commit.
    if (const auto health = std::max(session::groupHealth(group), session::GroupHealth::LagGrowing);
        std::exchange(entry.health, health) != health || hadBreak)
        entry.revision = ++m_revision;
    // The members of a group that could not be read are not known to have left.
    const bool isUnread = group.error || (group.partitions.isEmpty() && group.pending);
    if (!isUnread) {
        recordMembers(entry, group);
        history.fromMs = history.fromMs > 0 ? history.fromMs : m_nowMs;
    }
    const bool isCutOff = isUnread || hadBreak || history.coordinator.downSinceMs > 0;
    if (isCutOff || history.rebalancingSinceMs > 0 || history.commitsRefusedSinceMs > 0)
        history.disturbedMs = m_nowMs;

    alignPartitions(entry, group);
    for (qsizetype i = 0; i < group.partitions.size(); ++i) {
        const auto& seen = group.partitions[i];
        PartitionHistory& partition = history.partitions[i];
        SharedLog& shared = *entry.logs.at(i);
        recordLog(shared, seen);
        const bool isSeen = seen.lag >= 0 && seen.lagCertainty.kind < Certainty::Kind::Stale && !isUnread;
        if (isSeen)
            recordProgress(partition, seen, history.isShare);
        else
            partition.lag = -1;
        // While a group rebalances, Kafka may describe its members without their partitions.
        const bool keepsOwner = history.isShare || (seen.memberId.isEmpty() && history.rebalancingSinceMs > 0);
        const bool changesOwner = !keepsOwner && partition.memberId != seen.memberId;
        if (changesOwner)
            partition.memberId = seen.memberId;
        if (changesOwner || isCutOff || !isSeen || shared.log.leader.downSinceMs > 0 || partition.ownerSinceMs == 0 ||
            (history.isShare && entry.membersChangedMs == m_nowMs))
            partition.ownerSinceMs = m_nowMs;
    }
}

void Recorder::recordCoordinator(History& history) const {
    if (m_offsetsTopic == nullptr || m_offsetsTopic->partitions.isEmpty())
        return;
    // Kafka keeps a group in the partition that Java's hash of its name selects.
    quint32 hash = 0;
    for (const QChar character : std::as_const(history.group))
        hash = 31 * hash + character.unicode();
    const qint64 positive = std::abs(qint64{static_cast<qint32>(hash)}) & 0x7fffffff;
    const auto& partition = m_offsetsTopic->partitions[positive % m_offsetsTopic->partitions.size()];
    noteLeader(history.coordinator, partition, m_nowMs);
    noteSince(history.commitsRefusedSinceMs, partition.underMinIsr(), m_nowMs);
}

void Recorder::recordMembers(Entry& entry, const session::Group& group) {
    History& history = entry.history;
    if (!std::ranges::equal(entry.members, group.members, {}, &client::GroupMember::memberId,
                            &client::GroupMember::memberId)) {
        QHash<QString, Member> before;
        for (const auto& member : std::exchange(history.members, {}))
            before.insert(member.id, member);
        for (const auto& each : group.members) {
            const qint64 joinedMs = before.contains(each.memberId) ? before.take(each.memberId).joinedMs
                                    : history.fromMs > 0           ? m_nowMs
                                                                   : 0;
            const QString host = each.host.startsWith(u'/') ? each.host.mid(1) : each.host;
            history.members.append({each.memberId, each.clientId, each.instanceId, host, joinedMs});
        }
        for (auto& member : before) {
            member.leftMs = m_nowMs;
            history.departed.append(member);
        }
        if (history.departed.size() > kDeparturesMax)
            history.departed.remove(0, history.departed.size() - kDeparturesMax);
        if (!history.rebalancesMs.isEmpty() && history.rebalancesMs.last() == history.rebalancingSinceMs)
            history.rebalancesMs.removeLast();
        entry.members = group.members;
        entry.membersChangedMs = m_nowMs;
        entry.revision = ++m_revision;
    }
    const bool wasRebalancing = history.rebalancingSinceMs > 0;
    noteSince(history.rebalancingSinceMs, isRebalancing(group.state) && !history.isShare, m_nowMs);
    if (!wasRebalancing && history.rebalancingSinceMs > 0 && entry.membersChangedMs != m_nowMs)
        history.rebalancesMs.append(m_nowMs);
    if (history.rebalancesMs.size() > kDeparturesMax)
        history.rebalancesMs.removeFirst();
}

void Recorder::alignPartitions(Entry& entry, const session::Group& group) {
    auto& partitions = entry.history.partitions;
    if (std::ranges::equal(std::as_const(partitions), group.partitions, {}, &PartitionHistory::partition,
                           &session::GroupPartition::partition))
        return;
    QHash<client::TopicPartition, PartitionHistory> before;
    for (const auto& partition : std::exchange(partitions, {}))
        before.insert(partition.partition, partition);
    const auto keptAlive = std::exchange(entry.logs, {});
    for (const auto& seen : group.partitions) {
        partitions.append(before.value(seen.partition, {.partition = seen.partition}));
        auto shared = m_logs.value(seen.partition).lock();
        if (!shared)
            m_logs.insert(seen.partition, shared = std::make_shared<SharedLog>());
        entry.logs.append(shared);
    }
    entry.revision = ++m_revision;
}

void Recorder::recordLog(SharedLog& shared, const session::GroupPartition& seen) const {
    Log& log = shared.log;
    if (seen.end >= 0 && seen.lagCertainty.kind != Certainty::Kind::Stale) {
        if (seen.end < log.ends.last())
            log.earlierEnds = {};
        log.ends.note(m_nowMs, seen.end);
    }
    if (std::exchange(shared.notedMs, m_nowMs) == m_nowMs)
        return;
    log.ends.prune(m_nowMs - kKeptMs, m_pointsMax);
    const auto* partition =
        partitionIn(m_topics ? m_topics->find(seen.partition.topic) : nullptr, seen.partition.partition);
    if (partition == nullptr)
        return;
    noteLeader(log.leader, *partition, m_nowMs);
    // Sizes are read less often than offsets, so the quotient is best just after the size has changed.
    if (std::exchange(shared.bytes, partition->bytes) != partition->bytes || log.bytesPerOffset < 0)
        if (partition->bytes > 0 && partition->messages() > 0)
            log.bytesPerOffset = static_cast<double>(partition->bytes) / static_cast<double>(partition->messages());
}

void Recorder::recordProgress(PartitionHistory& partition, const session::GroupPartition& seen, bool isShare) const {
    constexpr qint64 kMarkersMax = 2;
    constexpr qint64 kResetsApartMs = 2 * 60'000;
    const bool hasCommit = seen.committed >= 0;
    Trail& commits = partition.commits;
    if (hasCommit != partition.hasCommit) {
        commits = {};
    } else if (hasCommit && seen.position() < partition.position) {
        partition.resets = m_nowMs - partition.resetMs < kResetsApartMs ? partition.resets + 1 : 1;
        partition.resetMs = m_nowMs;
        partition.resetBy = partition.position - seen.position();
        commits = {};
    }
    if (!hasCommit)
        commits.note(m_nowMs, commits.isEmpty() ? seen.end : std::min(commits.last(), seen.end));
    else if (isShare) // The end and the lag are read at different times, so their difference may jitter.
        commits.note(m_nowMs, std::max({commits.last(), seen.committed, seen.end - seen.lag}));
    else
        commits.note(m_nowMs, seen.committed);
    commits.prune(m_nowMs - kKeptMs, m_pointsMax);

    // Offsets that nobody could count may be transaction markers, which a consumer never commits past.
    const qint64 waiting = std::min(seen.lag, seen.end - (hasCommit ? seen.committed : commits.last()));
    if (waiting <= (seen.lagCertainty.isExact() ? 0 : kMarkersMax) && seen.judgement.openTransactionAt < 0)
        partition.clearMs = m_nowMs;
    partition.hasCommit = hasCommit;
    partition.position = seen.position();
    partition.lag = seen.lag;
    partition.unreadSinceMs = seen.unreadAtLeast ? 0 : std::max<qint64>(0, seen.unreadSinceMs);
    partition.deletedUnread = seen.judgement.deletedUnread;
    partition.transactionAt = seen.judgement.openTransactionAt;
}

History Recorder::historyOf(const QString& group) const {
    const auto entry = m_groups.constFind(group);
    if (entry == m_groups.cend()) {
        // A group whose coordinator is down is in no list.
        History unseen{.group = group, .nowMs = m_nowMs};
        recordCoordinator(unseen);
        if (unseen.coordinator.downSinceMs > 0)
            unseen.coordinator.downSinceMs = m_offsetsDownSinceMs;
        return unseen;
    }
    History history = entry->history;
    for (qsizetype i = 0; i < history.partitions.size(); ++i)
        history.partitions[i].log = entry->logs[i]->log;
    history.seesTransactions = m_seesTransactions;
    history.quotasAreKnown = m_quotas.has_value();
    if (m_quotas && !m_quotas->isEmpty())
        history.quotas = quotasFor(*m_quotas, history.members);
    return history;
}

quint64 Recorder::revisionOf(const QString& group) const {
    const auto entry = m_groups.constFind(group);
    return entry == m_groups.cend() ? 0 : entry->revision;
}

void Recorder::addQuestions(const Entry& entry, bool isLookedAt, Inquiry& inquiry) {
    constexpr qint64 kBehindMs = 8000;
    constexpr qint64 kTransactionFreshMs = 15'000;
    const qint64 freshMs = isLookedAt ? kRepliesFreshMs : kBackgroundRepliesFreshMs;
    const auto isDue = [this](qint64& askedMs, qint64 afterMs) {
        const bool due = askedMs == 0 || m_nowMs - askedMs >= afterMs;
        askedMs = due ? m_nowMs : askedMs;
        return due;
    };
    const History& history = entry.history;
    bool isBehind = false;
    for (qsizetype i = 0; i < history.partitions.size(); ++i) {
        const PartitionHistory& partition = history.partitions[i];
        SharedLog& shared = *entry.logs[i];
        if (partition.lag <= 0)
            continue;
        if (isLookedAt && isDue(shared.retentionAskedMs, freshMs))
            inquiry.retention.insert(partition.partition.topic);
        if (partition.transactionAt >= 0 &&
            isDue(shared.transactionAskedMs,
                  partition.transactionAt == shared.log.transaction.offset ? freshMs : kTransactionFreshMs))
            inquiry.transactions.insert(partition.partition);
        const bool isRead = !history.members.isEmpty() || partition.commits.points.size() > 2;
        isBehind = isBehind || (isRead && m_nowMs - std::max(partition.clearMs, partition.unreadSinceMs) >= kBehindMs);
    }
    if (!isBehind)
        return;
    inquiry.quotas = inquiry.quotas || isDue(m_quotasAskedMs, freshMs);
    // Earlier traffic takes a request for each point in time, so groups that nobody looks at share a budget.
    if (!isLookedAt && m_nowMs - m_earlierEndsAskedMs < freshMs)
        return;
    for (qsizetype i = 0; i < history.partitions.size() && inquiry.earlierEnds.size() < kEarlierEndsMax; ++i)
        if (SharedLog& shared = *entry.logs[i];
            m_nowMs - shared.log.ends.firstMs() < kKeptMs / 3 && !std::exchange(shared.earlierEndsAsked, true))
            inquiry.earlierEnds.insert(history.partitions[i].partition);
}

Inquiry Recorder::takeInquiry(const QString& group) {
    Inquiry inquiry;
    if (const auto entry = m_groups.constFind(group); entry != m_groups.cend())
        addQuestions(*entry, true, inquiry);
    return inquiry;
}

Inquiry Recorder::takeInquiry() {
    Inquiry inquiry;
    for (const auto& entry : std::as_const(m_groups))
        addQuestions(entry, false, inquiry);
    if (!inquiry.earlierEnds.isEmpty())
        m_earlierEndsAskedMs = m_nowMs;
    return inquiry;
}

void Recorder::apply(const Replies& replies) {
    if (replies.quotas)
        m_quotas = replies.quotas;
    for (const auto& [partition, weak] : std::as_const(m_logs).asKeyValueRange())
        if (const auto shared = weak.lock()) {
            Log& log = shared->log;
            log.retention = replies.retention.value(partition.topic, log.retention);
            log.transaction = replies.transactions.value(partition, log.transaction);
            log.earlierEnds = replies.earlierEnds.value(partition, log.earlierEnds);
        }
}

} // namespace models::diagnosis
