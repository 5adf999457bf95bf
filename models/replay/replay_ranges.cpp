#include "models/replay/replay_ranges.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/base/time_as_offset.h"
#include "models/replay/edit_preview.h"
#include "models/replay/edits.h"
#include "models/replay/letters/letter_source.h"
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
constexpr std::chrono::seconds kTransactionWait{3};
constexpr std::chrono::milliseconds kTransactionPause{100};
constexpr qint64 kPreviewedOffsetsMax = 50'000; ///< While the edits are being typed.

using Edges = QMap<int, std::pair<qint64, qint64>>; ///< The first offset and the end of each partition.

UnavailableOffsets outsideOf(const Edges& committed, const QList<Range>& ranges) {
    UnavailableOffsets outside;
    for (const auto& range : ranges) {
        const auto [first, end] = committed.value(range.partition);
        if (range.first < first)
            outside.expired.append({range.partition, range.first, std::min(range.until, first)});
        if (range.until > end)
            outside.heldBack.append({range.partition, std::max(range.first, end), range.until});
    }
    return outside;
}

/// Moves each end past what open transactions hold back.
Result<Edges> withUncommitted(Edges edges, wire::AdminClient& cluster, const QString& topic) {
    QList<client::OffsetQuery> queries;
    for (const int partition : edges.keys())
        queries.append({{topic, partition}, client::OffsetAt::Latest, 0});
    if (queries.isEmpty())
        return edges;
    const auto answers = TRY(cluster.offsets(queries));
    for (const auto& answer : answers) {
        if (answer.error)
            return std::unexpected(*answer.error);
        qint64& end = edges[answer.partition.partition].second;
        end = std::max(end, answer.offset);
    }
    return edges;
}

/// Where reading starts in each partition.
Result<QMap<int, qint64>> startOffsets(wire::AdminClient& cluster, const QString& topic, const Bound& from,
                                       const Edges& edges) {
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

Result<QList<Range>> fillRanges(Order& order, wire::AdminClient& cluster, client::RecordReader& reader,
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
    const Edges committed = TRY(wire::committedExtents(reader, order.sourceTopic, partitions, kExtentTimeout));
    const bool areAllCommitted = !order.ranges.isEmpty() && outsideOf(committed, order.ranges).heldBack.isEmpty();
    const Edges edges = areAllCommitted ? committed : TRY(withUncommitted(committed, cluster, order.sourceTopic));
    QMap<int, qint64> openEnds;
    if (order.ranges.isEmpty()) {
        const auto from = TRY(startOffsets(cluster, order.sourceTopic, order.from, edges));
        const qint64 until =
            order.until.kind == Bound::Kind::Offset ? order.until.value : std::numeric_limits<qint64>::max();
        for (auto it = edges.cbegin(); it != edges.cend(); ++it)
            order.ranges.append({it.key(), std::max(it->first, from.value(it.key())), std::min(it->second, until)});
        if (order.until.kind != Bound::Kind::Offset && !(order.edits && order.edits->toOriginal))
            for (const auto& range : std::as_const(order.ranges))
                openEnds.insert(range.partition, std::max(range.first, range.until));
    } else {
        for (const auto& range : order.ranges)
            if (!edges.contains(range.partition) || range.first < edges.value(range.partition).first ||
                range.until > edges.value(range.partition).second)
                return fail(ErrorCode::NotFound, Text::tr("replay %1").arg(order.sourceTopic),
                            Text::tr("messages %1 to %2 of partition %3 do not exist")
                                .arg(range.first)
                                .arg(range.until - 1)
                                .arg(range.partition));
    }
    order.ranges = joined(order.ranges);
    auto heldBack = outsideOf(committed, order.ranges).heldBack;
    if (!order.planned)
        order.decided.openEnds = heldBack.isEmpty() ? QMap<int, qint64>() : openEnds;
    return heldBack;
}

Result<void> extendPastTransactions(Order& order, client::RecordReader& reader) {
    auto& ends = order.decided.openEnds;
    if (ends.isEmpty())
        return {};
    const Edges committed = TRY(wire::committedExtents(reader, order.sourceTopic, ends.keys(), kExtentTimeout));
    for (const auto& [partition, end] : ends.asKeyValueRange())
        order.ranges.append({partition, end, std::max(end, committed.value(partition).second)});
    order.ranges = joined(order.ranges);
    ends.clear();
    return {};
}

Result<UnavailableOffsets> findUnavailable(client::RecordReader& reader, const QString& topic,
                                           const QList<Range>& ranges) {
    QList<int> partitions;
    for (const auto& range : ranges)
        if (partitions.isEmpty() || partitions.last() != range.partition)
            partitions.append(range.partition);
    if (partitions.isEmpty())
        return UnavailableOffsets();
    return outsideOf(TRY(wire::committedExtents(reader, topic, partitions, kExtentTimeout)), ranges);
}

Result<QList<Range>> awaitTransactions(client::RecordReader& reader, const QString& topic, QList<Range> heldBack,
                                       ReplayControl& control) {
    const auto until = std::chrono::steady_clock::now() + kTransactionWait;
    while (!heldBack.isEmpty() && std::chrono::steady_clock::now() < until && control.waitFor(kTransactionPause))
        heldBack = TRY(findUnavailable(reader, topic, heldBack)).heldBack;
    return heldBack;
}

QString heldBackText(const QString& topic, const QList<Range>& heldBack) {
    return Text::tr("A transaction is open in %1, and holds back everything that was written to its partitions since "
                    "it began (up to %2 in all).")
        .arg(topic, format::count(offsetCountOf(heldBack)));
}

std::unexpected<Error> cannotSelectYet(const QString& topic, const QList<Range>& heldBack) {
    return fail(ErrorCode::Refused, Text::tr("replay %1").arg(topic),
                heldBackText(topic, heldBack) + u' ' +
                    Text::tr("Samsa cannot choose among these messages yet, so it sends none. Try again when the "
                             "transaction has ended."));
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
                const auto heldBack = TRY(fillRanges(wanted, cluster, *reader, topic));
                wanted.ranges = without(wanted.ranges, heldBack);
                if (ReplayControl control; selectsByContent(wanted)) {
                    wanted.options.limit = EditPreview::kExamplesMax + 1;
                    wanted.ranges = TRY(selectMessages(wanted, control, kPreviewedOffsetsMax)).ranges;
                }
            }
            wanted.sourceMasks.rules = wanted.options.masks + wanted.sourceMasks.rules;
            if (wanted.edits->toOriginal)
                reader = TRY(openSampleReader(wanted, wanted.ranges));
            return previewEdits(*reader, wanted.ranges, wanted, EditPreview::kExamplesMax);
        }());
        promise->finish();
    });
    return promise->future();
}

} // namespace models::replay
