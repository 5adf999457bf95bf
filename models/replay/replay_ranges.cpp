#include "models/replay/replay_ranges.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/base/time_as_offset.h"
#include "models/replay/edit_preview.h"
#include "models/replay/message_selection.h"
#include "models/replay/replay_control.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"

#include <QPromise>
#include <limits>

namespace models::replay {
namespace {

constexpr std::chrono::seconds kExtentTimeout{15};
constexpr qint64 kPreviewedOffsetsMax = 50'000; ///< While the edits are being typed.

/// Where reading starts in each partition; `edges` are first offset and end.
Result<QMap<int, qint64>> startOffsets(wire::AdminClient& cluster, const QString& topic, const Bound& from,
                                       const QMap<int, std::pair<qint64, qint64>>& edges) {
    QMap<int, qint64> offsets;
    QList<client::OffsetQuery> queries;
    for (auto it = edges.cbegin(); it != edges.cend(); ++it) {
        offsets[it.key()] = from.kind == Bound::Kind::Offset ? from.value : it->first;
        queries.append({{topic, it.key()}, client::OffsetAt::Timestamp, from.value});
    }
    if (from.kind != Bound::Kind::Time || queries.isEmpty())
        return offsets;
    auto answers = TRY(cluster.offsets(queries));
    for (const auto& answer : answers) {
        if (answer.error)
            return std::unexpected(*answer.error);
        // None at or after that time: then the end.
        offsets[answer.partition.partition] =
            answer.offset < 0 ? edges.value(answer.partition.partition).second : answer.offset;
    }
    return offsets;
}

} // namespace

Result<void> recognizeTimes(Order& order, client::RecordReader& reader, const client::TopicState& topic) {
    for (Bound* bound : {&order.from, &order.until}) {
        if (bound->kind != Bound::Kind::Offset || !timeBeyondEnd(bound->value, 0))
            continue;
        QList<int> partitions;
        for (const auto& partition : topic.partitions)
            partitions.append(partition.partition);
        const auto edges = TRY(wire::committedExtents(reader, order.sourceTopic, partitions, kExtentTimeout));
        qint64 end = 0;
        for (const auto& edge : edges)
            end = std::max(end, edge.second);
        if (const auto ms = timeBeyondEnd(bound->value, end))
            *bound = {Bound::Kind::Time, *ms};
    }
    return {};
}

Result<void> fillRanges(Order& order, wire::AdminClient& cluster, client::RecordReader& reader,
                        const client::TopicState& topic) {
    const auto& wanted = order.options.partitions;
    if (order.options.allTopics.isEmpty() && !wanted.isEmpty() && wanted.last() >= topic.partitions.size())
        return fail(
            ErrorCode::Invalid, order.sourceTopic,
            Text::tr("it has no partition %1; its last is %2").arg(wanted.last()).arg(topic.partitions.size() - 1));
    QList<int> partitions;
    for (const auto& partition : topic.partitions)
        if (wanted.isEmpty() || wanted.contains(partition.partition))
            partitions.append(partition.partition);
    const auto edges = TRY(wire::committedExtents(reader, order.sourceTopic, partitions, kExtentTimeout));
    if (order.ranges.isEmpty()) {
        const auto from = TRY(startOffsets(cluster, order.sourceTopic, order.from, edges));
        const qint64 until =
            order.until.kind == Bound::Kind::Offset ? order.until.value : std::numeric_limits<qint64>::max();
        for (auto it = edges.cbegin(); it != edges.cend(); ++it)
            order.ranges.append({it.key(), std::max(it->first, from.value(it.key())), std::min(it->second, until)});
    } else {
        for (const auto& range : order.ranges)
            if (!edges.contains(range.partition) || range.first < edges.value(range.partition).first ||
                range.until > edges.value(range.partition).second)
                return fail(
                    ErrorCode::NotFound, Text::tr("replay %1").arg(order.sourceTopic),
                    Text::tr("messages %1 to %2 of partition %3 do not exist, or are held back by an open transaction")
                        .arg(range.first)
                        .arg(range.until - 1)
                        .arg(range.partition));
    }
    order.ranges = joined(order.ranges);
    return {};
}

QString whyCutByTransaction(const Order& order, wire::AdminClient& cluster, const client::TopicState& topic) {
    QList<client::OffsetQuery> queries;
    for (const auto& partition : topic.partitions)
        if (order.options.partitions.isEmpty() || order.options.partitions.contains(partition.partition))
            queries.append({{order.sourceTopic, partition.partition}, client::OffsetAt::Latest, 0});
    // The ends are asked first, so that messages which arrive in between do not look held back.
    const auto ends = cluster.offsets(queries);
    const auto stableEnds = cluster.offsets(queries, true);
    if (!ends || !stableEnds)
        return {};
    QMap<int, qint64> wantedEnds;
    for (const auto& end : *ends)
        if (!end.error)
            wantedEnds.insert(end.partition.partition, order.until.kind == Bound::Kind::Offset
                                                           ? std::min(end.offset, order.until.value)
                                                           : end.offset);
    qint64 heldBack = 0;
    for (const auto& stable : *stableEnds) {
        if (stable.error || stable.offset < 0)
            continue;
        const qint64 first =
            order.from.kind == Bound::Kind::Offset ? std::max(stable.offset, order.from.value) : stable.offset;
        heldBack += std::max<qint64>(0, wantedEnds.value(stable.partition.partition) - first);
    }
    if (heldBack == 0)
        return {};
    return Text::tr("A transaction is open in %1. Sending ends where the transaction begins and leaves out everything "
                    "written to "
                    "the same partition since, by any producer (up to %2 in all).")
        .arg(order.sourceTopic, format::count(heldBack));
}

QFuture<Result<EditPreview>> previewOf(const Order& order) {
    auto promise = std::make_shared<QPromise<Result<EditPreview>>>();
    promise->start();
    task::start([promise, asked = order] {
        promise->addResult([&]() -> Result<EditPreview> {
            Order wanted = asked;
            if (!wanted.edits)
                wanted.edits = std::make_shared<const Edits>();
            auto reader = TRY(wire::openReader(wanted.source, wanted.sourceTopic, true, false));
            if (wanted.ranges.isEmpty()) {
                wire::AdminClient cluster(wanted.source);
                const auto topic = TRY(reader->topicState(kExtentTimeout));
                TRY(recognizeTimes(wanted, *reader, topic));
                TRY(fillRanges(wanted, cluster, *reader, topic));
                if (ReplayControl control; selectsByContent(wanted)) {
                    wanted.options.limit = EditPreview::kExamplesMax + 1;
                    wanted.ranges = TRY(selectMessages(wanted, control, kPreviewedOffsetsMax)).ranges;
                }
            }
            wanted.sourceMasks.rules = wanted.options.masks + wanted.sourceMasks.rules;
            return previewEdits(*reader, wanted.ranges, wanted, EditPreview::kExamplesMax);
        }());
        promise->finish();
    });
    return promise->future();
}

} // namespace models::replay
