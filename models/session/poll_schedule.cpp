#include "models/session/poll_schedule.h"

#include <algorithm>
#include <utility>

namespace models::session {
namespace {

/// These two sizes are in partitions.
constexpr int kSmallClusterMax = 300;
constexpr int kLongestRestFrom = 3000;
/// The recorder takes 150 seconds between two readings for a time in which Samsa did not watch.
constexpr qint64 kRestMaxMs = 60'000;
/// What has changed, or was looked at, stays busy for this long.
constexpr qint64 kBusyMs = 60'000;
/// Consumers that pick their own partitions are no members, and may commit only every few minutes.
constexpr qint64 kAbandonedAfterMs = 5 * 60'000;
/// Kubernetes restarts a failing consumer every five minutes, and it may live for only seconds, so some are missed.
constexpr qint64 kReturnAwaitedMs = 15 * 60'000;
constexpr qint64 kForgottenAfterMs = 10 * 60'000;
/// The first reading of a group may come before the ends of its partitions.
constexpr int kFirstReadings = 2;
constexpr qint64 kFetchCreditMax = 16 << 20;
constexpr qint64 kFetchBytesPerMs = 5;

/// Each name has turns that lie `restMs` apart, at a place that its hash decides. Its turns for a rest that is twice as
/// long are among them.
bool hasHadTurn(const QString& name, qint64 restMs, qint64 sinceMs, qint64 nowMs) {
    const auto phaseMs = static_cast<qint64>(qHash(name, 0) % (std::size_t{1} << 30));
    return (nowMs + phaseMs) / restMs > (sinceMs + phaseMs) / restMs;
}

} // namespace

qint64 PollSchedule::restMs() const {
    if (m_asksAboutEverything || m_size <= kSmallClusterMax)
        return 0;
    return kRestMaxMs / kLongestRestFrom * std::min(m_size, kLongestRestFrom);
}

void PollSchedule::refresh() {
    for (auto& topic : m_topics)
        topic.askedMs.reset();
    for (auto& group : m_groups)
        group.readings = std::min(group.readings, kFirstReadings - 1);
    doubtTopics();
    doubtLists();
}

bool PollSchedule::lookAtTopic(const QString& topic, qint64 nowMs) {
    const qint64 busyUntilMs = std::exchange(m_topics[topic].busyUntilMs, nowMs + kBusyMs);
    return restMs() > 0 && nowMs >= busyUntilMs;
}

bool PollSchedule::lookAtGroup(const QString& group, qint64 nowMs) {
    const bool wasResting = !isGroupDue(group, nowMs);
    m_shownUntilMs.insert(group, nowMs + kBusyMs);
    for (const auto& topic : m_groups.value(group).topics)
        lookAtTopic(topic, nowMs);
    return wasResting;
}

void PollSchedule::noteEndsMoved(const QString& name, qint64 nowMs) {
    auto& topic = m_topics[name];
    topic.movedMs = nowMs;
    topic.busyUntilMs = nowMs + kBusyMs;
}

void PollSchedule::noteGroup(const QString& id, const GroupActivity& activity, qint64 nowMs) {
    auto& group = m_groups[id];
    group.topics = activity.topics;
    group.readings = std::min(group.readings + 1, kFirstReadings);
    group.readMs = nowMs;
    const bool hasChanged = activity.hasNewMembers || !activity.committedIn.isEmpty();
    if (activity.hasNewMembers)
        group.unsettledUntilMs = nowMs + kReturnAwaitedMs;
    if (hasChanged || (activity.hasLag && (activity.isRunning || nowMs < group.unsettledUntilMs)))
        group.busyUntilMs = nowMs + kBusyMs;
    if (hasChanged || activity.isRunning || !activity.hasLag)
        group.activeUntilMs = nowMs + kAbandonedAfterMs;

    for (const auto& topic : activity.committedIn)
        m_topics[topic].busyUntilMs = nowMs + kBusyMs;
    if (!activity.isRunning)
        return;
    for (const auto& topic : activity.topics)
        m_topics[topic].readUntilMs = nowMs + 2 * kRestMaxMs;
    for (const auto& topic : activity.behindIn)
        m_topics[topic].behindUntilMs = nowMs + kBusyMs;
}

PollSchedule::Offsets PollSchedule::takeOffsets(const QString& name, bool withBegins, qint64 nowMs) {
    auto& topic = m_topics[name];
    const auto askedMs = topic.askedMs;
    const bool isBusy = restMs() == 0 || nowMs < topic.busyUntilMs;
    // Only the first offset tells messages that expired from messages that were read.
    const bool mayExpireUnread = nowMs < topic.behindUntilMs;
    const bool areBeginsOld = restMs() > 0 && hasHadTurn(name, 2 * restMs(), topic.beginsAskedMs, nowMs);
    if (!askedMs || mayExpireUnread || areBeginsOld || (isBusy && withBegins)) {
        topic.askedMs = topic.beginsAskedMs = nowMs;
        return Offsets::EndsAndBegins;
    }
    // A stall takes a minute to recognize after its first message was seen, and is to be reported within two.
    const qint64 pauseMs = nowMs < topic.readUntilMs ? restMs() / 2 : restMs();
    if (!isBusy && !hasHadTurn(name, pauseMs, *askedMs, nowMs))
        return Offsets::None;
    topic.askedMs = nowMs;
    return Offsets::Ends;
}

bool PollSchedule::isGroupDue(const QString& id, qint64 nowMs) const {
    const auto group = m_groups.constFind(id);
    if (restMs() == 0 || group == m_groups.cend() || group->readings < kFirstReadings)
        return true;
    if (nowMs < group->busyUntilMs || nowMs < m_shownUntilMs.value(id))
        return true;
    const auto isWritten = [&](const QString& name) {
        const auto topic = m_topics.constFind(name);
        return topic != m_topics.cend() && topic->movedMs >= 0 && nowMs - topic->movedMs < kBusyMs;
    };
    const bool isAbandoned = nowMs >= group->activeUntilMs;
    if (!isAbandoned && std::ranges::any_of(group->topics, isWritten))
        return true;
    return hasHadTurn(id, restMs(), group->readMs, nowMs);
}

QStringList PollSchedule::takeGroupTurn(const QStringList& groups, qint64 roundMs) {
    constexpr qint64 kGroupsUsual = 50, kTurnMaxMs = 30'000;
    const qint64 roundsMax = std::max<qint64>(1, kTurnMaxMs / std::max<qint64>(1, roundMs));
    const qint64 rounds = std::clamp<qint64>((groups.size() + kGroupsUsual - 1) / kGroupsUsual, 1, roundsMax);
    if (rounds > 1)
        m_groupTurnMs = std::max(m_groupTurnMs, rounds * roundMs);
    QStringList turn;
    while (turn.size() * rounds < groups.size()) {
        m_nextGroup %= groups.size();
        turn.append(groups.at(m_nextGroup++));
    }
    return turn;
}

bool PollSchedule::areTopicsDue(qint64 nowMs) const {
    return !m_topicsMs || nowMs - *m_topicsMs >= restMs() / 2;
}

void PollSchedule::noteTopics(qint64 nowMs) {
    m_topicsMs = nowMs;
    // Whatever still exists has been asked about since then.
    const qint64 forgottenMs = nowMs - kForgottenAfterMs;
    m_topics.removeIf([&](auto it) { return std::max(it->askedMs.value_or(0), it->busyUntilMs) < forgottenMs; });
    m_groups.removeIf([&](auto it) { return it->readMs < forgottenMs; });
    m_shownUntilMs.removeIf([&](auto it) { return *it < nowMs; });
}

wire::GroupSelection PollSchedule::selectGroups(int broker, qint64 nowMs) const {
    const auto list = m_lists.constFind(broker);
    if (restMs() == 0 || list == m_lists.cend())
        return {};
    wire::GroupSelection selection;
    for (const auto& listing : list->listings)
        if (!isGroupDue(listing.id, nowMs))
            selection.skipped.insert(listing.id, listing.state);
    if (list->takenMs && nowMs - *list->takenMs < restMs() / 4)
        selection.listed = list->listings;
    return selection;
}

void PollSchedule::noteList(int broker, const QList<client::GroupListing>& listings, bool isNew, qint64 nowMs) {
    auto& list = m_lists[broker];
    list.listings = listings;
    if (isNew)
        list.takenMs = nowMs;
}

void PollSchedule::doubtLists() {
    for (auto& list : m_lists)
        list.takenMs.reset();
}

qint64 PollSchedule::fetchCredit(qint64 nowMs) const {
    const qint64 paid = (nowMs - m_fetchedMs) * kFetchBytesPerMs;
    return kFetchCreditMax - std::clamp<qint64>(m_fetchDebt - paid, 0, kFetchCreditMax);
}

FetchBudget PollSchedule::fetchBudget(qint64 nowMs) const {
    if (restMs() == 0)
        return {};
    FetchBudget budget{fetchCredit(nowMs)};
    for (auto it = m_shownUntilMs.cbegin(); it != m_shownUntilMs.cend(); ++it)
        if (nowMs < *it)
            budget.exemptGroups.insert(it.key());
    return budget;
}

void PollSchedule::noteFetched(qint64 bytes, qint64 nowMs) {
    m_fetchDebt = std::min(kFetchCreditMax, kFetchCreditMax - fetchCredit(nowMs) + bytes);
    m_fetchedMs = nowMs;
}

} // namespace models::session
