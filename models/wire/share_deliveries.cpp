#include "models/wire/share_deliveries.h"

#include "embedded-broker/protocol/messages/share_snapshot_key.h"
#include "embedded-broker/protocol/messages/share_snapshot_value.h"
#include "embedded-broker/protocol/messages/share_update_value.h"
#include "models/base/reason.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/question.h"
#include "models/wire/topic_scan.h"

#include <set>

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {

const QString kShareStateTopic = u"__share_group_state"_s;
constexpr qint64 kShareStateBytesMax = 512'000'000;

QString shareKey(const QString& group, const QString& topicId, int partition) {
    return group + u':' + topicId + u':' + QString::number(partition);
}

/// Kafka's choice: Java's hash code of the key, without its sign.
int statePartitionOf(const QString& key, qsizetype partitions) {
    std::uint32_t hash = 0;
    for (const QChar c : key)
        hash = hash * 31 + c.unicode();
    return static_cast<int>((std::abs(qint64(static_cast<std::int32_t>(hash))) & 0x7fffffff) % partitions);
}

class ShareStateSink : public ScanSink {
public:
    struct State {
        client::TopicPartition partition;
        qint64 startOffset = 0;
        QList<Deliveries> records = {};
    };
    QHash<QString, State> states; ///< the keys that are wanted
    std::optional<Error> error;

    Result<void> take(int, const ScanBatch& batch) override {
        const std::lock_guard lock(m_mutex);
        RecordCursor cursor(batch);
        bool good = true;
        for (RawRecord record; good && cursor.next(record);)
            good = replay(record);
        if (!good || cursor.broken())
            return fail(ErrorCode::Corrupt, kShareStateTopic, Reason::tr("a record has an unknown format"));
        return {};
    }
    void problem(const ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        error = problem.error;
    }

private:
    bool replay(const RawRecord& record) {
        const auto keyBytes = broker::Slice::copy(record.key);
        protocol::Reader reader(keyBytes);
        const auto type = reader.int16(); // 0: snapshot, 1: update; their keys are alike
        const auto key = protocol::ShareSnapshotKey::decode(reader, 0);
        if (!key || type < 0 || type > 1)
            return false;
        const auto state = states.find(shareKey(QString::fromStdString(key->groupId),
                                                QString::fromStdString(key->topicId.toString()), key->partition));
        if (state == states.end())
            return true;
        if (type == 0)
            state->records.clear();
        return !record.hasValue() || (type == 0 ? add<protocol::ShareSnapshotValue>(record, *state)
                                                : add<protocol::ShareUpdateValue>(record, *state));
    }
    template <class Value>
    static bool add(const RawRecord& record, State& state) {
        const auto bytes = broker::Slice::copy(record.value);
        protocol::Reader reader(bytes);
        const auto version = reader.int16();
        const auto value = Value::decode(reader, 0);
        if (version != 0 || !value)
            return false;
        for (const auto& each : value->stateBatches)
            state.records.append({each.firstOffset, each.lastOffset, each.deliveryCount,
                                  static_cast<Deliveries::State>(each.deliveryState)});
        return true;
    }

    std::mutex m_mutex;
};

} // namespace

QList<Deliveries> mergeDeliveries(const QList<Deliveries>& records, qint64 startOffset) {
    using Rank = std::pair<int, Deliveries::State>;
    std::multimap<qint64, std::pair<Rank, bool>> edges; // true: a range begins here
    for (const auto& each : records)
        if (const qint64 first = std::max(each.first, startOffset);
            first <= each.last && each.last < std::numeric_limits<qint64>::max()) {
            edges.insert({first, {{each.count, each.state}, true}});
            edges.insert({each.last + 1, {{each.count, each.state}, false}});
        }
    QList<Deliveries> merged;
    std::multiset<Rank> open;
    qint64 from = 0;
    for (const auto& [offset, edge] : edges) {
        if (!open.empty() && from < offset) {
            const Rank top = *open.rbegin();
            if (!merged.isEmpty() && merged.last().last + 1 == from &&
                Rank(merged.last().count, merged.last().state) == top)
                merged.last().last = offset - 1;
            else
                merged.append({from, offset - 1, top.first, top.second});
        }
        from = offset;
        if (edge.second)
            open.insert(edge.first);
        else
            open.erase(open.find(edge.first));
    }
    return merged;
}

Result<QMap<client::TopicPartition, QList<Deliveries>>>
shareDeliveries(AdminClient& admin, const client::ClientConfig& config, const QString& group) {
    QMap<client::TopicPartition, QList<Deliveries>> all;
    const auto starts = TRY(admin.maintenance().startOffsets(group));
    if (starts.isEmpty())
        return all;
    const auto metadata = TRY(admin.metadata());
    QHash<QString, client::TopicState> topics;
    for (const auto& topic : metadata.topics)
        topics.insert(topic.name, topic);
    const auto partitions = topics.value(kShareStateTopic).partitions.size();
    if (partitions == 0)
        return fail(ErrorCode::NotAuthorized, Attempt::tr("delivery counts"),
                    Reason::tr("this login cannot see %1").arg(kShareStateTopic));

    ShareStateSink sink;
    TopicScan::SpanQuery query;
    for (const auto& start : starts) {
        const QString key = shareKey(group, topics.value(start.partition.topic).topicId, start.partition.partition);
        sink.states.insert(key, {start.partition, start.offset});
        query.partitions.insert(statePartitionOf(key, partitions));
    }
    const auto scan = TRY(TopicScan::open(config));
    const auto spans = TRY(scan->spans(kShareStateTopic, query));
    QList<ScanRange> ranges;
    for (const auto& [partition, span] : spans.asKeyValueRange()) {
        if (span.error)
            return std::unexpected(*span.error);
        ranges.append({partition, span.begin, span.end});
    }
    const auto end = TRY(scan->run(kShareStateTopic, ranges, {.bytesMax = kShareStateBytesMax}, sink));
    if (sink.error)
        return std::unexpected(*sink.error);
    if (end != ScanEnd::Finished)
        return fail(ErrorCode::Refused, Attempt::tr("delivery counts"),
                    Reason::tr("they would take over 512 MB to read"));
    for (const auto& state : std::as_const(sink.states))
        all.insert(state.partition, mergeDeliveries(state.records, state.startOffset));
    return all;
}

} // namespace models::wire
