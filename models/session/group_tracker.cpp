#include "models/session/group_tracker.h"

#include "models/client/replay_group.h"
#include "models/client/streams_commits.h"
#include "models/session/lag_text.h"

#include <QSet>
#include <algorithm>
#include <cmath>

namespace models::session {

namespace {

constexpr qint64 kGroupMissingMs = 5000;

/// A replay keeps its position in the metadata of a group's offsets (models/replay/replay_position.h). Those offsets
/// are of the source, so their distance to the target's end is no lag.
bool holdsReplayPosition(const QString& group, const QList<client::CommittedOffset>& committed) {
    return group.startsWith(client::kReplayGroupPrefix) && std::ranges::any_of(committed, [](const auto& offset) {
               return offset.metadata.startsWith(client::kReplayPositionMark);
           });
}

} // namespace

void GroupTracker::Note::noteCommits(const QList<client::CommittedOffset>& now, qint64 nowMs) {
    constexpr qsizetype kTimesKept = 5;
    hasStreamsCommits =
        std::ranges::any_of(now, [](const auto& each) { return client::isStreamsCommit(each.metadata); });
    // A member may have committed just before it left.
    if (std::exchange(hadMembers, !description.members.isEmpty()) || hadMembers) {
        memberlessMs.clear();
        return;
    }
    if (std::ranges::equal(committed, now, {}, &client::CommittedOffset::offset, &client::CommittedOffset::offset))
        return;
    QHash<client::TopicPartition, qint64> before;
    for (const auto& each : std::as_const(committed))
        before.insert(each.partition, each.offset);
    bool advanced = false, rewound = false;
    for (const auto& each : now)
        if (const qint64 offset = before.value(each.partition, -1); offset >= 0 && each.offset >= 0) {
            advanced = advanced || each.offset > offset;
            rewound = rewound || each.offset < offset;
        }
    if (rewound)
        memberlessMs.clear();
    else if (advanced)
        memberlessMs.append(nowMs);
    if (memberlessMs.size() > kTimesKept)
        memberlessMs.removeFirst();
}

bool GroupTracker::Note::commitsWithoutMembers(qint64 nowMs) const {
    // One or two steps may be resets. The group counts as running until it has missed three commits.
    constexpr qsizetype kStepsMin = 3;
    constexpr qint64 kPauseMinMs = 15'000, kPauseMaxMs = 30 * 60'000;
    if (memberlessMs.size() < kStepsMin || isReplay || !description.members.isEmpty())
        return false;
    const qint64 intervalMs = (memberlessMs.last() - memberlessMs.first()) / (memberlessMs.size() - 1);
    return nowMs - memberlessMs.last() <= std::clamp(3 * intervalMs, kPauseMinMs, kPauseMaxMs);
}

void GroupTracker::setCoordinators(const QSet<int>& brokers, bool complete) {
    m_coordinators = brokers;
    m_coordinatorsComplete = complete;
}

bool GroupTracker::isGone(const Note& note, qint64 nowMs) const {
    return note.coordinator < 0 && note.missingSinceMs > 0 && nowMs - note.missingSinceMs > kGroupMissingMs &&
           m_coordinatorsComplete && std::ranges::all_of(m_coordinators, [&](int broker) {
               return m_answeredMs.value(broker) > note.missingSinceMs;
           });
}

void GroupTracker::setCoordinated(int broker, const wire::CoordinatedGroups& groups, qint64 nowMs, Readings& readings) {
    QSet<QString> ids;
    for (const auto& listing : groups.listings) {
        ids.insert(listing.id);
        auto& note = m_groups[listing.id];
        note.listing = listing;
        note.coordinator = broker;
        note.listedMs = nowMs;
    }
    m_answeredMs[broker] = nowMs;
    // A coordinator that no longer lists a group may have handed it on, and one that left the cluster has: it is gone
    // when everybody has been asked since.
    for (auto it = m_groups.begin(); it != m_groups.end();) {
        const bool left = !m_coordinators.isEmpty() && !m_coordinators.contains(it->coordinator);
        if (it->coordinator >= 0 && (left || (it->coordinator == broker && !ids.contains(it.key())))) {
            it->coordinator = -1;
            it->missingSinceMs = nowMs;
        }
        it = isGone(*it, nowMs) ? m_groups.erase(it) : std::next(it);
    }
    setDescriptions(groups.descriptions);
    for (auto it = groups.committed.cbegin(); it != groups.committed.cend(); ++it)
        setCommitted(it.key(), it.value(), nowMs, readings);
}

void GroupTracker::setGroups(const QList<client::GroupListing>& listings, bool complete) {
    QSet<QString> ids;
    for (const auto& listing : listings) {
        ids.insert(listing.id);
        m_groups[listing.id].listing = listing;
    }
    m_listComplete = complete;
    if (!complete)
        return;
    for (auto it = m_groups.begin(); it != m_groups.end();)
        it = ids.contains(it.key()) ? std::next(it) : m_groups.erase(it);
}

void GroupTracker::setDescriptions(const QList<client::GroupDescription>& descriptions) {
    for (const auto& description : descriptions) {
        const auto it = m_groups.find(description.id);
        if (it == m_groups.end())
            continue;
        it->error = description.error;
        if (!description.error)
            it->description = description;
    }
}

void GroupTracker::setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                                qint64 nowMs, Readings& readings) {
    const auto it = m_groups.find(group);
    if (it == m_groups.end())
        return;
    if (!committed) {
        it->error = committed.error();
        return;
    }
    it->noteCommits(*committed, nowMs);
    it->committed = *committed;
    it->committedMs = nowMs;
    it->isReplay = holdsReplayPosition(group, *committed);
    record(*it, nowMs, readings);
}

void GroupTracker::reachBack(Group& group, const Note& note) const {
    const auto past = m_past.constFind(group.id);
    // Its oldest unread message was there when an earlier run read its lag last: it has not caught up in between.
    if (past == m_past.cend() || std::ranges::none_of(group.partitions, [&past](const GroupPartition& partition) {
            return partition.arrival.timeMs > 0 && partition.arrival.timeMs <= past->lastMs;
        }))
        return;
    const auto earlier = [](qint64& sinceMs, qint64 thenMs) {
        if (thenMs > 0 && sinceMs > 0)
            sinceMs = std::min(sinceMs, thenMs);
    };
    if (note.firstPace == group.pace) // it has been so all the time since the start
        earlier(group.paceSinceMs, group.pace == GroupPace::FallingBehind ? past->roseMs
                                   : group.pace == GroupPace::Steady      ? past->steadyMs
                                                                          : 0);
    if (group.judgement.verdict != Verdict::Stall && group.judgement.verdict != Verdict::Stop)
        return;
    const auto progress = note.progress.constFind(group.judgement.partition);
    const auto partition = std::ranges::find(group.partitions, group.judgement.partition, &GroupPartition::partition);
    if (progress == note.progress.cend() || progress->window.commits().size() > 1 ||
        partition == group.partitions.end() || partition->arrival.timeMs <= 0 || past->fellMs == 0)
        return; // somebody has read since the start
    const qint64 since = std::max(partition->arrival.timeMs, past->fellMs);
    earlier(group.judgement.sinceMs, since);
    earlier(partition->judgement.sinceMs, since);
}

Certainty GroupTracker::completeness(qint64 nowMs) const {
    if (!m_listComplete.value_or(m_coordinatorsComplete))
        return Certainty::atLeast(LagText::tr("some groups have no coordinator that answers"));
    if (!m_listComplete)
        for (const int broker : m_coordinators)
            if (!m_answeredMs.contains(broker) || nowMs - m_answeredMs[broker] > kSilentMs)
                return Certainty::atLeast(LagText::tr("broker %1 has not listed its groups").arg(broker));
    if (m_groupsMayBeHidden)
        return Certainty::atLeast(LagText::tr("some groups may not be visible to this login"));
    return {};
}

GroupsSnapshot GroupTracker::snapshot(qint64 nowMs, const Readings& readings, qint64 monotonicNs) {
    GroupsSnapshot snapshot;
    for (auto& note : m_groups)
        snapshot.groups.append(groupOf(note, nowMs, readings, monotonicNs));
    snapshot.completeness = completeness(nowMs);
    snapshot.pending = !m_listComplete && std::ranges::any_of(m_coordinators, [this](int broker) {
        return !m_answeredMs.contains(broker);
    });
    return snapshot;
}

QList<std::pair<metrics::SeriesKey, double>> GroupTracker::samples(qint64 nowMs, qint64 freshMs) const {
    QList<std::pair<metrics::SeriesKey, double>> all;
    for (auto it = m_groups.cbegin(); it != m_groups.cend(); ++it)
        if (it->hasWholeLag && !it->history.empty() &&
            nowMs - it->history.back().timeMs <= freshMs) // else a gap: its coordinator is silent
            all.append({{metrics::Quantity::Lag, metrics::Scope::Group, it.key()},
                        static_cast<double>(it->history.back().lag)});
    return all;
}

double lagGrowth(const std::vector<std::array<qint64, 3>>& samples) {
    constexpr qint64 kRecentMs = 20'000;
    if (samples.size() < 2)
        return 0;
    const auto& newest = samples.back();
    const auto recent =
        std::ranges::find_if(samples, [&](const auto& sample) { return sample[0] >= newest[0] - kRecentMs; });
    const auto& from = *recent;
    // A lag that falls without a commit was only counted better, or its messages were deleted. That is no progress.
    if (newest[2] == from[2] && newest[1] < from[1])
        return 0;
    return newest[0] > from[0]
               ? static_cast<double>(newest[1] - from[1]) * 1000.0 / static_cast<double>(newest[0] - from[0])
               : 0.0;
}

GroupPace paceOf(const std::vector<std::array<qint64, 3>>& samples, int members) {
    if (samples.empty())
        return GroupPace::Unknown;
    const auto& newest = samples.back();
    if (newest[1] == 0)
        return GroupPace::UpToDate;
    if (samples.size() < 3)
        return GroupPace::Unknown;
    const auto& oldest = samples.front();
    const double seconds = static_cast<double>(newest[0] - oldest[0]) / 1000;
    if (seconds < 5)
        return GroupPace::Unknown;
    const double commits = static_cast<double>(newest[2] - oldest[2]) / seconds;
    const double growth = lagGrowth(samples);
    if (commits <= 0 && (members == 0 || seconds >= 20))
        return GroupPace::Stopped;
    const double lag = static_cast<double>(newest[1]);
    // Within five seconds of its own speed of the end is as close as commits every few seconds can show.
    if (commits > 0 && lag <= commits * 5)
        return GroupPace::UpToDate;
    // A change below two in a hundred of what flows is noise.
    const double noise = std::max(0.5, 0.02 * std::abs(commits));
    if (growth > noise)
        return GroupPace::FallingBehind;
    if (growth < -noise)
        return GroupPace::CatchingUp;
    return GroupPace::Steady;
}

} // namespace models::session
