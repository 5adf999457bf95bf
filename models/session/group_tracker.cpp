#include "models/session/group_tracker.h"

#include "models/client/replay_group.h"
#include "models/client/streams_commits.h"
#include "models/session/lag_text.h"

#include <QSet>
#include <algorithm>

namespace models::session {

namespace {

constexpr qint64 kGroupMissingMs = 5000;

/// A replay keeps its position in the metadata of a group's offsets (models/replay/run/replay_position.h). Those
/// offsets are of the source, so their distance to the target's end is no lag.
bool holdsReplayPosition(const QString& group, const QList<client::CommittedOffset>& committed) {
    return group.startsWith(client::kReplayGroupPrefix) && std::ranges::any_of(committed, [](const auto& offset) {
               return offset.metadata.startsWith(client::kReplayPositionMark);
           });
}

} // namespace

void GroupTracker::setTopics(const QList<client::TopicState>& topics) {
    m_topics = topics;
    rebuildAll();
}

void GroupTracker::setHiding(bool topics, bool groups) {
    if (std::exchange(m_topicsMayBeHidden, topics) != topics)
        rebuildAll();
    m_groupsMayBeHidden = groups;
}

void GroupTracker::rebuildAll() {
    for (auto& note : m_groups)
        note.isBuiltCurrent = false;
}

void GroupTracker::noteWanted(int broker, QHash<QString, QString>& skipped, qint64 nowMs) {
    for (auto& note : m_groups) {
        if (note.coordinator >= 0 && note.coordinator != broker)
            continue;
        if (note.wantedMs)
            skipped.remove(note.listing.id);
        else if (!skipped.contains(note.listing.id))
            note.wantedMs = nowMs;
    }
}

qint64 GroupTracker::dueMs(const Note& note) const {
    if (note.committedMs < 0)
        return note.listedMs;
    const qint64 latestMs = note.committedMs + m_restMs;
    return std::min(latestMs, note.wantedMs.value_or(latestMs));
}

bool GroupTracker::isResting(const Note& note, qint64 nowMs) const {
    return m_restMs > 0 && note.isBuiltCurrent && nowMs < dueMs(note);
}

bool GroupTracker::missesGroups() const {
    return std::ranges::any_of(m_groups, [](const Note& note) { return note.coordinator < 0; });
}

void GroupTracker::setCoordinators(const QSet<int>& brokers, bool complete) {
    m_coordinators = brokers;
    m_coordinatorsComplete = complete;
}

bool GroupTracker::isGone(const Note& note, qint64 nowMs) const {
    return note.coordinator < 0 && note.missingSinceMs > 0 && nowMs - note.missingSinceMs > kGroupMissingMs &&
           m_coordinatorsComplete && std::ranges::all_of(m_coordinators, [&](int broker) {
               return m_listedMs.value(broker) > note.missingSinceMs;
           });
}

void GroupTracker::setCoordinated(int broker, const wire::CoordinatedGroups& groups, const timeline::Moment& moment,
                                  const Readings& readings, bool isListNew) {
    const qint64 nowMs = moment.timeMs;
    // Searching the map for each of a thousand long names would cost more than walking it once.
    QHash<QString, const client::GroupListing*> unseen;
    unseen.reserve(groups.listings.size());
    for (const auto& listing : groups.listings)
        unseen.insert(listing.id, &listing);
    const auto takeListing = [broker, nowMs](Note& note, const client::GroupListing& listing) {
        note.listing = listing;
        note.coordinator = broker;
        note.listedMs = nowMs;
    };
    m_answeredMs[broker] = nowMs;
    if (isListNew)
        m_listedMs[broker] = nowMs;
    // A coordinator that no longer lists a group may have handed it on, and one that left the cluster has: it is gone
    // when everybody has been asked since.
    for (auto it = m_groups.begin(); it != m_groups.end();) {
        const auto* listing = unseen.take(it.key());
        if (listing != nullptr)
            takeListing(*it, *listing);
        const bool left = !m_coordinators.isEmpty() && !m_coordinators.contains(it->coordinator);
        if (it->coordinator >= 0 && (left || (it->coordinator == broker && listing == nullptr))) {
            it->coordinator = -1;
            it->missingSinceMs = nowMs;
        }
        it = isGone(*it, nowMs) ? m_groups.erase(it) : std::next(it);
    }
    for (const auto* listing : std::as_const(unseen))
        takeListing(m_groups[listing->id], *listing);
    setDescriptions(groups.descriptions);
    for (auto it = groups.committed.cbegin(); it != groups.committed.cend(); ++it)
        setCommitted(it.key(), it.value(), moment, readings);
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
        // librdkafka describes all groups in every round, also those whose offsets wait for their turn.
        if (it->error || description.error || it->description.state != description.state ||
            it->description.members != description.members)
            it->isBuiltCurrent = false;
        it->error = description.error;
        if (!description.error)
            it->description = description;
    }
}

void GroupTracker::setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                                const timeline::Moment& moment, const Readings& readings) {
    const auto it = m_groups.find(group);
    if (it == m_groups.end())
        return;
    it->isBuiltCurrent = false;
    if (!committed) {
        it->error = committed.error();
        return;
    }
    it->committed = *committed;
    it->committedMs = moment.timeMs;
    it->wantedMs.reset();
    it->news = moment;
    it->hasStreamsCommits =
        std::ranges::any_of(*committed, [](const auto& each) { return client::isStreamsCommit(each.metadata); });
    it->isReplay = holdsReplayPosition(group, *committed);
    advance(*it, moment.timeMs, readings);
}

Certainty GroupTracker::completeness(qint64 nowMs) const {
    if (!m_listComplete.value_or(m_coordinatorsComplete))
        return Certainty::atLeast(LagText::tr("the coordinator of some groups is unavailable"));
    if (!m_listComplete)
        for (const int broker : m_coordinators)
            if (!m_answeredMs.contains(broker) || nowMs - m_answeredMs[broker] > kSilentMs)
                return Certainty::atLeast(LagText::tr("broker %1 has not listed its groups").arg(broker));
    if (m_groupsMayBeHidden)
        return Certainty::atLeast(LagText::tr("some groups may not be visible to this login"));
    return {};
}

GroupsSnapshot GroupTracker::snapshot(qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                                      qint64 monotonicNs, const Complete& complete) {
    GroupsSnapshot snapshot;
    snapshot.groups.reserve(m_groups.size());
    for (auto& note : m_groups) {
        if (!isResting(note, nowMs)) {
            Group group = groupOf(note, nowMs, readings, timeline, monotonicNs);
            complete(group, note.built ? &*note.built : nullptr, std::exchange(note.news, std::nullopt));
            note.isBuiltCurrent = !group.pending && group.lagCertainty.kind < Certainty::Kind::Stale;
            note.built = std::move(group);
        }
        snapshot.groups.append(*note.built);
    }
    snapshot.completeness = completeness(nowMs);
    snapshot.pending = !m_listComplete && std::ranges::any_of(m_coordinators, [this](int broker) {
        return !m_answeredMs.contains(broker);
    });
    return snapshot;
}

} // namespace models::session
