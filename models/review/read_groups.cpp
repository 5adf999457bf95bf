#include "models/review/read_groups.h"

#include "models/changes/cluster_reads.h"
#include "models/client/replay_group.h"
#include "models/groups/recent_commits.h"
#include "models/past/offsets_walk.h"
#include "models/review/consumer_limits.h"
#include "models/review/open_clients.h"
#include "models/review/read_facts.h"
#include "models/review/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/all_groups.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <map>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

/// Connect's workers and schema registries also form groups, but they read no topic through them.
bool consumes(const client::GroupListing& listing) {
    static const QStringList kTypes{u"classic"_s, u"consumer"_s, u"share"_s, u"streams"_s};
    return kTypes.contains(listing.type, Qt::CaseInsensitive) && !listing.id.startsWith(client::kReplayGroupPrefix);
}

/// For each partition with old messages, the offset before which all messages are older than a time.
struct OldPart {
    qint64 endOffset = 0;
    qint64 beforeMs = 0;
};
using OldParts = QMultiHash<client::TopicPartition, OldPart>;

/// The times that decide whether a group is abandoned, or how near it is to being overtaken by retention.
QList<client::OffsetQuery> queriesForOldParts(const Facts& facts) {
    QSet<client::TopicPartition> unread;
    for (const auto& group : *facts.groups)
        for (const auto& [partition, offset] : group.commits.asKeyValueRange())
            if (offset < facts.logs.value(partition).end)
                unread.insert(partition);
    QList<client::OffsetQuery> queries;
    for (const auto& partition : std::as_const(unread)) {
        const qint64 oldestMs = facts.logs.value(partition).oldestMs;
        const qint64 limitMs = retentionOf(facts, partition.topic).ms;
        for (const qint64 ageMs : {kAbandonedAfterMs, riskyShareOf(limitMs), severeShareOf(limitMs)})
            if (ageMs >= 0 && oldestMs > 0 && oldestMs < facts.nowMs - ageMs)
                queries.append({partition, client::OffsetAt::Timestamp, facts.nowMs - ageMs});
    }
    return queries;
}

OldParts readOldParts(wire::AdminClient& admin, Facts& facts) {
    const auto queries = queriesForOldParts(facts);
    // offsetsQuickly() answers a partition's queries in their order.
    QHash<client::TopicPartition, QList<qint64>> times;
    for (const auto& query : queries)
        times[query.partition].append(query.timestampMs);
    OldParts parts;
    for (const auto& answer : lookUpTimes(admin, queries, facts)) {
        auto& left = times[answer.partition];
        if (left.isEmpty())
            continue;
        const qint64 beforeMs = left.takeFirst();
        if (!answer.error)
            parts.insert(answer.partition,
                         {answer.offset < 0 ? facts.logs.value(answer.partition).end : answer.offset, beforeMs});
    }
    return parts;
}

/// Notes an upper bound for the time of each old unread message.
void noteOldMessages(GroupFacts& group, const OldParts& parts, const Facts& facts) {
    for (const auto& [partition, commit] : std::as_const(group.commits).asKeyValueRange()) {
        const auto log = facts.logs.value(partition);
        for (const auto& part : parts.values(partition)) {
            const qint64 offsets = part.endOffset - std::max(commit, log.start);
            if (offsets <= 0)
                continue;
            auto& old = group.oldUnread[partition];
            // A single offset may be a transaction marker, so it counts only if no part has more.
            if (old.offsets == 0 || (offsets > 1 && (old.offsets == 1 || part.beforeMs < old.timeMs)))
                old = commit <= log.start && offsets > 1 ? OldUnread{log.oldestMs, true, offsets}
                                                         : OldUnread{part.beforeMs, false, offsets};
        }
    }
}

using Position = std::pair<client::TopicPartition, qint64>;

/// The positions whose next message is worth a fetch. Every group gets its first turn before any gets a second.
QList<Position> positionsToDate(const Facts& facts) {
    constexpr qsizetype kFetchedMax = 256;
    std::multimap<int, Position> byTurn;
    for (const auto& group : *facts.groups) {
        int turn = 0;
        for (const auto& [partition, old] : group.oldUnread.asKeyValueRange())
            if (!old.isExact)
                byTurn.emplace(turn++, Position(partition, std::max(group.commits.value(partition),
                                                                    facts.logs.value(partition).start)));
    }
    QList<Position> positions;
    for (const auto& [turn, position] : byTurn)
        if (positions.size() < kFetchedMax && !positions.contains(position))
            positions.append(position);
    std::ranges::sort(positions, std::less());
    return positions;
}

/// Fetches a little at each position. A request goes to one leader, and may name a partition only once.
QHash<Position, wire::BacklogPart> readBacklogs(wire::WireClient& client, const QList<Position>& positions,
                                                const Facts& facts) {
    constexpr int kFetchBytes = 64 << 10;
    constexpr std::chrono::seconds kPatience(5);
    const auto states = changes::partitionStates(facts.metadata);
    QHash<client::TopicPartition, int> turns;
    QMap<std::pair<int, int>, QList<wire::BacklogQuery>> requests; // By leader and turn.
    for (const auto& [partition, offset] : positions)
        requests[{states.value(partition).leader, turns[partition]++}].append(
            {partition, offset, facts.logs.value(partition).end, kFetchBytes});
    QList<client::Answer<QList<wire::BacklogPart>>> answers;
    for (const auto& [key, queries] : std::as_const(requests).asKeyValueRange())
        if (const auto leader = std::ranges::find(facts.metadata.brokers, key.first, &client::Node::id);
            leader != facts.metadata.brokers.end())
            answers.append(client.backlog({leader->host, leader->port}, queries, kPatience));
    QHash<Position, wire::BacklogPart> parts;
    for (const auto& answer : std::as_const(answers))
        for (const auto& part : answer.result().value_or(QList<wire::BacklogPart>()))
            parts.insert({part.partition, part.from}, part);
    return parts;
}

/// Replaces bounds by the timestamps that were fetched, and drops offsets that hold only transaction markers.
void dateOldMessages(GroupFacts& group, const QHash<Position, wire::BacklogPart>& parts, const Facts& facts) {
    for (const auto& partition : group.oldUnread.keys()) {
        auto& old = group.oldUnread[partition];
        const qint64 from = std::max(group.commits.value(partition), facts.logs.value(partition).start);
        const auto part = parts.value({partition, from});
        if (part.messages > 0 && part.firstTimestampMs > 0)
            old = {part.firstTimestampMs, true, old.offsets};
        else if (!old.isExact && (old.offsets == 1 || part.to >= from + old.offsets))
            group.oldUnread.remove(partition);
    }
}

struct NewestRecords {
    QHash<QString, QList<wire::GroupRecord>> byGroup = {};
    std::optional<Error> error = {}; ///< Why some partitions were not read.
};

/// Reads the end of some partitions of __consumer_offsets, about `bytes` of each.
NewestRecords readNewestRecords(const std::shared_ptr<wire::OffsetsTopic>& topic, const QList<int>& partitions,
                                const client::TopicState& offsets, qint64 bytes, const Facts& facts) {
    constexpr qint64 kFetchesMax = 4;
    NewestRecords records;
    for (const int partition : partitions) {
        const auto log = facts.logs.value({offsets.name, partition});
        past::OffsetsWalk walk(topic, {{}, partition, static_cast<int>(offsets.partitions.size())});
        past::Budget budget{{.requests = kFetchesMax, .bytes = 4 * bytes}};
        walk.endAt(log.end);
        // An estimate from offsets would stop early in a small log that compaction has thinned.
        const bool isSmall = log.bytes >= 0 && log.bytes <= bytes;
        Result<bool> stepped = walk.step(log.start, bytes, budget);
        while (isSmall && stepped && *stepped)
            stepped = walk.step(log.start, bytes, budget);
        if (!stepped) { // A refusal or a timeout would repeat itself.
            records.error = stepped.error();
            break;
        }
        for (const auto& record : past::settleTransactions(walk.found().records).records)
            records.byGroup[record.group].append(record);
    }
    return records;
}

NewestRecords readRecordsOfGroups(const client::ClientConfig& config, OpenClients& clients, const Facts& facts) {
    constexpr qsizetype kReadersMax = 8;
    constexpr qint64 kBytesMax = 16 << 20, kPartitionBytesMin = 128 << 10, kPartitionBytesMax = 2 << 20;
    const auto* offsets = changes::topicIn(facts.metadata, u"__consumer_offsets"_s);
    if (offsets == nullptr || offsets->partitions.isEmpty())
        return {};
    QSet<int> wanted;
    for (const auto& group : *facts.groups) {
        const int partition = past::offsetsPartitionOf(group.listing.id, offsets->partitions.size());
        const bool isSuspect = group.members.isEmpty() || !group.oldUnread.isEmpty() || nearsSizeLimit(facts, group);
        if (isSuspect && facts.logs.value({offsets->name, partition}).end > 0)
            wanted.insert(partition);
    }
    QMap<qsizetype, QList<int>> shares;
    qsizetype count = 0;
    for (const int partition : std::as_const(wanted))
        shares[count++ % kReadersMax].append(partition);
    const qint64 bytes = std::clamp<qint64>(kBytesMax / (count + 1), kPartitionBytesMin, kPartitionBytesMax);
    std::vector<std::future<NewestRecords>> readers;
    for (const auto& share : std::as_const(shares))
        readers.push_back(std::async(std::launch::async, [&, share] {
            return readNewestRecords(clients.add(wire::OffsetsTopic::open(config)), share, *offsets, bytes, facts);
        }));
    NewestRecords records;
    for (auto& reader : readers) {
        const auto some = reader.get();
        records.byGroup.insert(some.byGroup);
        if (some.error)
            records.error = some.error;
    }
    return records;
}

/// The commits of one partition since it last went back or was deleted.
struct Advance {
    qint64 firstOffset = -1;
    qint64 lastOffset = -1;
    groups::CommitRun run = {};

    void add(const wire::GroupRecord& commit) {
        if (commit.committed < lastOffset || firstOffset < 0)
            *this = {commit.committed, commit.committed, {1, commit.timeMs, commit.timeMs}};
        else if (commit.committed > lastOffset)
            *this = {firstOffset, commit.committed, {run.count + 1, run.firstMs, commit.timeMs}};
    }
};

} // namespace

wire::AllGroups readAllGroups(const client::ClientConfig& config, OpenClients& clients) {
    if (!wire::WireClient::supportsConfig(config))
        return {{}, Certainty::unknown(Text::tr("this kind of login cannot list them together"))};
    // allGroups() has no cancel(), but it ends with any client whose connections it shares.
    wire::SharedConnections connections;
    const wire::SharedConnections::Use use(&connections);
    const auto companion = clients.add(std::make_shared<wire::AdminClient>(config));
    return wire::allGroups(config);
}

Result<QList<GroupFacts>> groupFactsIn(const wire::AllGroups& groups) {
    if (groups.completeness.kind == Certainty::Kind::Unknown)
        return unreadable({ErrorCode::Unreachable, {}, groups.completeness.reason}, Text::tr("the groups"));
    QHash<QString, const client::GroupDescription*> descriptions;
    for (const auto& description : groups.descriptions)
        if (!description.error)
            descriptions.insert(description.id, &description);
    QMap<QString, GroupFacts> all;
    for (const auto& listing : groups.listings) {
        const auto committed = groups.committed.constFind(listing.id);
        const auto* description = descriptions.value(listing.id);
        if (!consumes(listing) || description == nullptr || committed == groups.committed.cend() || !*committed)
            continue;
        auto& group = all[listing.id] = {.listing = listing, .members = description->members};
        for (const auto& commit : **committed)
            if (!commit.error && commit.offset >= 0)
                group.commits.insert(commit.partition, commit.offset);
    }
    return all.values();
}

void noteActivity(GroupFacts& group, const QList<wire::GroupRecord>& records, qint64 nowMs) {
    QHash<client::TopicPartition, Advance> advances;
    for (const auto& record : records) {
        const bool isCommit = record.kind == wire::GroupRecord::Kind::Commit;
        if (isCommit)
            advances[record.partition].add(record);
        if (!isCommit || record.committed >= 0) // Kafka itself deletes offsets that have expired.
            group.lastActiveMs = std::max(group.lastActiveMs, record.timeMs);
    }
    group.isCommitting = groups::commitRunOf(records, group.listing.id).isOngoing(nowMs);
    for (const auto& [partition, advance] : std::as_const(advances).asKeyValueRange())
        if (advance.run.isOngoing(nowMs) && nowMs > advance.run.firstMs)
            group.readRates.insert(partition, 1000.0 * static_cast<double>(advance.lastOffset - advance.firstOffset) /
                                                  static_cast<double>(nowMs - advance.run.firstMs));
}

void readProgressOfGroups(const client::ClientConfig& config, wire::AdminClient& admin, OpenClients& clients,
                          Facts& facts) {
    if (!facts.groups || facts.groups->isEmpty())
        return;
    const auto oldParts = readOldParts(admin, facts);
    for (auto& group : *facts.groups)
        noteOldMessages(group, oldParts, facts);
    auto reading = std::async(std::launch::async, [&] { return readRecordsOfGroups(config, clients, facts); });
    QHash<Position, wire::BacklogPart> backlogs;
    if (const auto positions = positionsToDate(facts); !positions.isEmpty())
        backlogs = readBacklogs(*clients.add(std::make_shared<wire::WireClient>(config)), positions, facts);
    const auto records = reading.get();
    facts.activityError = records.error;
    for (auto& group : *facts.groups) {
        dateOldMessages(group, backlogs, facts);
        noteActivity(group, records.byGroup.value(group.listing.id), QDateTime::currentMSecsSinceEpoch());
    }
}

} // namespace models::review
