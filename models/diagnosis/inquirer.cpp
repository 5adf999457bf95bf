#include "models/diagnosis/inquirer.h"

#include "models/diagnosis/text.h"
#include "models/maintenance/quotas.h"
#include "models/timeline/past_join.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kRepliesFreshMs = 60'000;
constexpr qint64 kBackgroundRepliesFreshMs = 5 * 60'000;
/// Looking up a timestamp costs the broker a read from disk.
constexpr qsizetype kEarlierEndsMax = 500;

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
                              key == time ? limit : -1, !quota.entity.contains(maintenance::kQuotaClient)});
            }
    std::ranges::stable_sort(found, {}, [](const FetchQuota& each) { return std::tie(each.user, each.clientId); });
    return found;
}

/// The recorder names a coordinator only where Kafka's hash has proved right. For a group that it has never seen, the
/// others tell.
bool isPlacedAsInKafka(const timeline::Timeline& timeline, const QString& id) {
    const auto isProved = [](const timeline::GroupRecord& record) { return record.coordinator.broker >= 0; };
    if (const auto* record = timeline.groupOf(id))
        return isProved(*record);
    return 2 * std::count_if(timeline.groups.cbegin(), timeline.groups.cend(), isProved) >= timeline.groups.size();
}

} // namespace

QString whyLagIsUnknown(const session::Group& group) {
    if (const auto* past = group.partitionPastEnd())
        return Text::tr("Offset %1 of %2 is committed, but the partition ends at %3: the topic was recreated, or has "
                        "lost messages.")
            .arg(format::count(past->committed), client::partitionName(past->partition), format::count(past->end));
    if (group.error)
        return Text::tr("The group could not be read completely: %1").arg(group.error->why);
    if (group.lagCertainty.isUpperBound())
        return {};
    const bool isPartial = group.lag >= 0 && group.lagCertainty.kind == Certainty::Kind::AtLeast;
    return (isPartial ? Text::tr("The lag may be higher because %1.") : Text::tr("The lag is unknown because %1."))
        .arg(group.lagCertainty.reason);
}

QString whyGroupMayBeHidden() {
    return Text::tr("The cluster does not list the group. Either it does not exist, or this login lacks the Describe "
                    "permission on it.");
}

History Inquirer::historyOf(const timeline::Timeline& timeline, const QString& id, const session::Group* group) const {
    History history;
    const auto* record = group != nullptr ? timeline.groupOf(id) : nullptr;
    if (record == nullptr) {
        history.group = id;
        history.nowMs = timeline.nowMs;
        // A group whose coordinator is down is in no list.
        if (const auto* offsets = timeline.offsetsLogOf(id); offsets != nullptr && isPlacedAsInKafka(timeline, id))
            history.coordinator = offsets->leader;
        return history;
    }
    static_cast<timeline::GroupState&>(history) = *record;
    history.lag = group->lagFigure();
    history.problem = whyLagIsUnknown(*group);
    history.idleNote = idleNoteOf(*group);
    if (group->type == u"connect") { // Workers rebalance for every change to a connector, which holds up no reading.
        history.rebalancingSinceMs = 0;
        history.rebalancesMs.clear();
        history.departed.clear();
    }
    history.partitions.reserve(record->partitions.size());
    for (const auto& progress : record->partitions) {
        PartitionHistory& partition = history.partitions.emplaceBack(PartitionHistory{progress});
        partition.reading = {};
        if (const auto* log = timeline.logOf(progress.partition))
            partition.log = {*log};
        partition.log.ends = timeline::withGapsFilled(partition.log.ends, std::exchange(partition.pastEnds, {}));
        partition.log.retention = m_retention.value(progress.partition.topic);
        if (const auto asked = m_partitions.constFind(progress.partition); asked != m_partitions.cend()) {
            partition.log.transaction = asked->transaction;
            if (asked->earlierEnds.last() <= partition.log.ends.last()) // Otherwise the topic was recreated.
                partition.log.earlierEnds = asked->earlierEnds;
        }
    }
    history.offsetsRetentionMs = m_offsetsRetentionMs;
    history.seesTransactions = m_seesTransactions;
    history.quotasAreKnown = m_quotas.has_value();
    if (m_quotas && !m_quotas->isEmpty())
        history.quotas = quotasFor(*m_quotas, history.members);
    return history;
}

void Inquirer::addQuestions(const timeline::Timeline& timeline, const timeline::GroupRecord& group, bool isLookedAt,
                            Inquiry& inquiry) {
    constexpr qint64 kBehindMs = 8000;
    constexpr qint64 kTransactionFreshMs = 15'000;
    constexpr qint64 kWatchedEnoughMs = 10 * 60'000;
    const qint64 nowMs = timeline.nowMs;
    const qint64 freshMs = isLookedAt ? kRepliesFreshMs : kBackgroundRepliesFreshMs;
    const auto isDue = [nowMs](qint64& askedMs, qint64 afterMs) {
        if (askedMs > 0 && std::abs(nowMs - askedMs) < afterMs)
            return false;
        askedMs = nowMs;
        return true;
    };
    bool isBehind = false;
    for (const auto& progress : group.partitions) {
        if (progress.lag <= 0)
            continue;
        if (isLookedAt && isDue(m_retentionAskedMs[progress.partition.topic], freshMs))
            inquiry.retention.insert(progress.partition.topic);
        if (progress.transactionAt >= 0) {
            Asked& asked = m_partitions[progress.partition];
            const bool isKnown = progress.transactionAt == asked.transaction.offset;
            if (isDue(asked.transactionMs, isKnown ? freshMs : kTransactionFreshMs))
                inquiry.transactions.insert(progress.partition);
        }
        const bool isRead = !group.members.isEmpty() || progress.commits.points.size() > 2;
        const qint64 waitedMs = group.nowMs - std::max(progress.clearMs, progress.unreadSinceMs);
        isBehind = isBehind || (isRead && waitedMs >= kBehindMs);
    }
    if (!inquiry.retention.isEmpty() && group.members.isEmpty())
        inquiry.offsetsRetention = true;
    if (!isBehind)
        return;
    inquiry.quotas = inquiry.quotas || isDue(m_quotasAskedMs, freshMs);
    // Earlier traffic takes a request for each point in time, so groups that nobody looks at share a budget.
    if (nowMs - timeline.resumedMs >= kWatchedEnoughMs ||
        (!isLookedAt && std::abs(nowMs - m_earlierEndsAskedMs) < freshMs))
        return;
    for (const auto& progress : group.partitions)
        if (inquiry.earlierEnds.size() < kEarlierEndsMax &&
            isDue(m_partitions[progress.partition].earlierEndsMs, kWatchedEnoughMs))
            inquiry.earlierEnds.insert(progress.partition);
}

Inquiry Inquirer::takeInquiry(const timeline::Timeline& timeline, const QString& group) {
    Inquiry inquiry;
    if (const auto* record = timeline.groupOf(group))
        addQuestions(timeline, *record, true, inquiry);
    return inquiry;
}

Inquiry Inquirer::takeInquiry(const timeline::Timeline& timeline) {
    m_partitions.removeIf([&timeline](const auto& it) { return timeline.logOf(it.key()) == nullptr; });
    Inquiry inquiry;
    for (const auto& record : timeline.groups)
        addQuestions(timeline, record, false, inquiry);
    if (!inquiry.earlierEnds.isEmpty())
        m_earlierEndsAskedMs = timeline.nowMs;
    return inquiry;
}

void Inquirer::apply(const Replies& replies) {
    if (replies.quotas)
        m_quotas = replies.quotas;
    m_retention.insert(replies.retention);
    m_offsetsRetentionMs = replies.offsetsRetentionMs.value_or(m_offsetsRetentionMs);
    for (const auto& [partition, transaction] : replies.transactions.asKeyValueRange())
        m_partitions[partition].transaction = transaction;
    for (const auto& [partition, ends] : replies.earlierEnds.asKeyValueRange())
        m_partitions[partition].earlierEnds = ends;
}

} // namespace models::diagnosis
