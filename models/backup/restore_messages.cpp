// Sends a saved topic's messages exactly once, without transactions.
//
// Each partition is written by an idempotent producer whose ID is in the journal, with one request at a time. After a
// kill or a failed request, the target is read from the journal's offset on, and the sequence numbers of that
// producer's batches say how many messages have arrived. A request that is still on its way has the same sequence
// numbers as the next one, so the broker stores only one of them.
#include "models/backup/batches.h"
#include "models/backup/restore.h"
#include "models/backup/saved_schemas.h"
#include "models/backup/text.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_writer.h"
#include "models/wire/topic_scan.h"

#include <QDeadlineTimer>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
namespace protocol = broker::protocol;

namespace {

constexpr int kWriterThreads = 6;
constexpr qint64 kBatchBytesMax = 1'000'000;
constexpr qint64 kRecordOverheadBytes = 32;
constexpr qint64 kSequenceMask = 0x7fffffff;
constexpr auto kStallTimeMax = 90s;

std::unexpected<Error> otherWriter(const QString& topic) {
    return fail(ErrorCode::Refused, topic,
                Text::tr("another producer or restore is writing to it; stop that, delete the topic and restore it "
                         "again, or continue among the other messages (--append)"));
}

/// Consecutive messages of the restore that the target has.
struct Arrival {
    qint64 index = 0; ///< Of the first one, counted from the journal's position.
    qint64 count = 0;
    qint64 offset = 0;
};

class ArrivalSink final : public wire::ScanSink {
public:
    explicit ArrivalSink(const QList<PartitionProgress>& partitions)
        : arrivals(static_cast<std::size_t>(partitions.size()))
        , m_partitions(partitions) {}

    Result<void> take(int, const wire::ScanBatch& batch) override {
        const auto& progress = m_partitions.at(batch.partition);
        const auto view = protocol::RecordBatchView::parse(broker::asBytes(batch.wire));
        if (view && view->producerId() == progress.producerId && view->baseOffset() >= progress.targetNext)
            arrivals.at(static_cast<std::size_t>(batch.partition))
                .push_back({(view->baseSequence() - progress.sequence) & kSequenceMask, view->lastOffsetDelta() + 1,
                            view->baseOffset()});
        return {};
    }
    void problem(const wire::ScanProblem& found) override {
        const std::scoped_lock lock(m_mutex);
        if (found.error.code != ErrorCode::NotFound || found.to < 0) // What retention has deleted cannot be doubled.
            failure = found.error;
    }

    std::vector<std::vector<Arrival>> arrivals;
    std::optional<Error> failure;

private:
    const QList<PartitionProgress> m_partitions;
    std::mutex m_mutex;
};

/// What the partitions of one attempt share.
struct Sending {
    const client::ApprovedPlan& approved;
    const Archive& archive;
    TopicRestore& topic;
    SchemaTranslation* schemas;
    bool mustBeAlone;
    Stopper& stopper;
    Activity& activity;
    qint64 batchBytesMax = kBatchBytesMax;
    bool mayChangeProducer = false;
    std::atomic<bool> hasFailed = false;
    std::atomic<bool> mayHaveStored = false;
    std::mutex mutex = {}; ///< Guards the journal and the member below.
    QElapsedTimer sinceKept = {};

    Result<void> publish(int partition, const PartitionProgress& progress, bool mustKeep) {
        const std::scoped_lock lock(mutex);
        activity.advance(progress.next - std::exchange(topic.journal.partitions[partition], progress).next);
        if (!mustKeep && !sinceKept.hasExpired(1000))
            return {};
        sinceKept.start();
        return writeJournal(topic.journalFile, topic.journal);
    }
};

class PartitionSender {
public:
    PartitionSender(Sending& sending, int number, PartitionProgress progress, std::vector<Arrival> arrivals,
                    wire::BatchWriter& writer, client::Node leader)
        : m_sending(sending)
        , m_number(number)
        , m_progress(std::move(progress))
        , m_arrivals(std::move(arrivals))
        , m_writer(writer)
        , m_leader(std::move(leader)) {
        for (const auto& group : std::as_const(sending.topic.chosen.topic.groups))
            if (const auto offset = group.offsets.constFind(number);
                offset != group.offsets.cend() && !m_progress.marks.contains(offset->offset))
                m_positions.push_back(offset->offset);
        std::ranges::sort(m_positions, std::greater());
    }

    Result<void> run() {
        const TopicRestore& topic = m_sending.topic;
        Bounds bounds = m_progress.bounds;
        bounds.wanted.first = m_progress.next;
        for (const auto& chunk : topic.chosen.topic.partitions.at(m_number).chunks) {
            if (!bounds.reaches(chunk))
                continue;
            TRY(m_sending.stopper.check());
            TRY(m_sending.archive.forEachBatch(chunk, [&](const protocol::RecordBatchView& batch) -> Result<void> {
                if (batch.nextOffset() <= bounds.wanted.first)
                    return {};
                return forEachMessage(batch, [&](const protocol::RecordView& record) {
                    return bounds.covers(record.offset, record.timestamp) ? add(record, batch.codec()) : Result<void>();
                });
            }));
            bounds.wanted.first = std::max(bounds.wanted.first, chunk.next); // The chunks of two points may overlap.
        }
        TRY(send());
        m_progress.next = bounds.wanted.next;
        return m_sending.publish(m_number, m_progress, false);
    }

private:
    Result<void> add(const protocol::RecordView& record, protocol::Codec codec) {
        if (m_arrival < m_arrivals.size())
            return passOver(record);
        const qint64 bytes = static_cast<qint64>(record.sizeInBytes) + kRecordOverheadBytes;
        if (m_batch && (codec != m_codec || std::cmp_greater(m_batch->sizeInBytes(), m_sending.batchBytesMax - bytes)))
            TRY(send());
        if (!m_batch) {
            m_codec = codec;
            m_batch.emplace(
                protocol::BatchOptions{.codec = codec,
                                       .producerId = m_progress.producerId,
                                       .producerEpoch = static_cast<std::int16_t>(m_progress.producerEpoch),
                                       .baseSequence = static_cast<std::int32_t>(m_progress.sequence & kSequenceMask)});
            m_batch->reserve(static_cast<std::size_t>(m_sending.batchBytesMax));
        }
        for (; !m_positions.empty() && m_positions.back() <= record.offset; m_positions.pop_back())
            m_marks.insert(m_positions.back(), m_batch->recordCount());
        m_batchNext = record.offset + 1;
        if (m_sending.schemas != nullptr && mayCarrySchemaId(record)) {
            client::Record translated = recordOf(record);
            TRY(m_sending.schemas->rewrite(translated));
            appendRecord(*m_batch, m_batch->recordCount(), translated);
        } else {
            m_batch->append(record.timestamp, record.key, record.value, record.headers());
        }
        // The first message goes alone, so that two restores find each other before they have doubled more.
        return m_sending.mustBeAlone && m_progress.messages == 0 ? send() : Result<void>();
    }

    /// Counts a message that has arrived before. If compaction has removed its batch, it uses the next batch.
    Result<void> passOver(const protocol::RecordView& record) {
        const Arrival& arrival = m_arrivals[m_arrival];
        const qint64 index = m_passed++;
        for (; !m_positions.empty() && m_positions.back() <= record.offset; m_positions.pop_back())
            m_progress.marks.insert(m_positions.back(), arrival.offset + std::max<qint64>(0, index - arrival.index));
        ++m_progress.sequence;
        ++m_progress.messages;
        if (m_passed < arrival.index + arrival.count)
            return {};
        ++m_arrival;
        m_progress.next = record.offset + 1;
        m_progress.targetNext = arrival.offset + arrival.count;
        return m_sending.publish(m_number, m_progress, false);
    }

    Result<void> send() {
        if (!m_batch)
            return {};
        TRY(m_sending.stopper.check());
        if (m_sending.hasFailed)
            return fail(ErrorCode::Cancelled, {}, {});
        const qint64 count = m_batch->recordCount();
        const auto offset =
            m_writer.write(m_sending.approved, m_leader, {m_sending.topic.target, m_number}, m_batch->build());
        m_batch.reset();
        if (offset || offset.error().code != ErrorCode::NotAuthorized)
            m_sending.mayHaveStored = true;
        // A broker that has forgotten the producer may insist on sequence 0. This batch is certainly not stored.
        if (!offset && m_sending.mayChangeProducer && wire::BatchWriter::rejectsSequence(offset.error())) {
            std::tie(m_progress.producerId, m_progress.producerEpoch) = TRY(m_writer.newProducer(m_sending.approved));
            m_progress.sequence = 0;
            TRY(m_sending.publish(m_number, m_progress, true));
        }
        if (!offset)
            return std::unexpected(offset.error());
        for (const auto& [position, index] : std::as_const(m_marks).asKeyValueRange())
            m_progress.marks.insert(position, *offset + index);
        m_marks.clear();
        m_progress.next = m_batchNext;
        m_progress.sequence += count;
        m_progress.messages += count;
        m_progress.targetNext = *offset + count;
        TRY(m_sending.publish(m_number, m_progress, false));
        if (m_sending.mustBeAlone && m_progress.targetNext - m_progress.targetStart != m_progress.messages)
            return otherWriter(m_sending.topic.target);
        return {};
    }

    Sending& m_sending;
    const int m_number;
    PartitionProgress m_progress;
    const std::vector<Arrival> m_arrivals;
    std::size_t m_arrival = 0;
    qint64 m_passed = 0;
    wire::BatchWriter& m_writer;
    const client::Node m_leader;
    std::vector<qint64> m_positions; ///< Those of groups that are not reached yet. The next one is last.
    std::optional<protocol::RecordBatchBuilder> m_batch;
    protocol::Codec m_codec = protocol::Codec::None;
    qint64 m_batchNext = 0;
    QMap<qint64, qint64> m_marks; ///< The positions in the batch, with the index of their message.
};

Result<std::vector<std::vector<Arrival>>> findArrivals(operations::Context& context, const TopicRestore& topic,
                                                       bool mustBeAlone) {
    const auto& partitions = topic.journal.partitions;
    const auto scan = TRY(wire::TopicScan::open(context.cluster().config));
    const auto spans = TRY(scan->spans(topic.target, {}));
    QList<wire::ScanRange> ranges;
    for (int i = 0; i < partitions.size(); ++i) {
        const auto span = spans.value(i);
        if (partitions[i].isDone())
            continue;
        if (span.error)
            return std::unexpected(*span.error);
        if (span.end < partitions[i].targetNext)
            return fail(ErrorCode::Busy, topic.target, Text::tr("it lacks messages that its broker has acknowledged"));
        if (const qint64 from = std::max(span.begin, partitions[i].targetNext); from < span.end)
            ranges.append({i, from, span.end});
    }
    ArrivalSink sink(partitions);
    if (!ranges.isEmpty())
        TRY(scan->run(topic.target, ranges, {.leavesCompressed = true}, sink));
    if (sink.failure)
        return std::unexpected(*sink.failure);
    for (int i = 0; mustBeAlone && i < partitions.size(); ++i) {
        const auto& arrivals = sink.arrivals.at(static_cast<std::size_t>(i));
        const qint64 own =
            partitions[i].messages + (arrivals.empty() ? 0 : arrivals.back().index + arrivals.back().count);
        const qint64 end = arrivals.empty() ? partitions[i].targetNext : arrivals.back().offset + arrivals.back().count;
        if (end - partitions[i].targetStart != own)
            return otherWriter(topic.target);
    }
    return sink.arrivals;
}

Result<client::ClusterMetadata> metadataOfSameTopic(wire::BatchWriter& writer, const TopicRestore& topic) {
    auto metadata = TRY(writer.metadata(topic.target));
    const auto* state = changes::topicIn(metadata, topic.target);
    if (state == nullptr || state->partitions.size() < topic.bounds.size()) // A broker may lag behind.
        return fail(ErrorCode::Busy, topic.target, Text::tr("the cluster lists no partitions for it"));
    if (state->topicId != topic.journal.topicId)
        return fail(ErrorCode::ChangedMeanwhile, topic.target, Text::tr("it was created again during the restore"));
    return metadata;
}

Result<void> attempt(operations::Context& context, Sending& sending) {
    TopicRestore& topic = sending.topic;
    std::array<std::optional<wire::BatchWriter>, kWriterThreads> writers; // A broker serves a connection in order.
    auto& first = writers[0].emplace(context.cluster().config);
    const auto metadata = TRY(metadataOfSameTopic(first, topic));
    const auto& states = changes::topicIn(metadata, topic.target)->partitions;
    const bool mayHaveSent = topic.journal.partitions.first().producerId >= 0;
    if (!mayHaveSent) {
        const auto producer = TRY(first.newProducer(sending.approved));
        for (auto& partition : topic.journal.partitions)
            std::tie(partition.producerId, partition.producerEpoch) = producer;
    }
    TRY(writeJournal(topic.journalFile, topic.journal));
    sending.sinceKept.start();
    const QList<PartitionProgress> partitions = topic.journal.partitions;
    const auto arrivals = mayHaveSent ? TRY(findArrivals(context, topic, sending.mustBeAlone))
                                      : std::vector<std::vector<Arrival>>(static_cast<std::size_t>(partitions.size()));
    sending.hasFailed = false;
    std::optional<Error> failure;
    (void)inParallel(partitions.size(), kWriterThreads, [&](qsizetype i, int thread) -> Result<void> {
        if (partitions[i].isDone())
            return {};
        auto& writer = writers.at(static_cast<std::size_t>(thread));
        if (!writer)
            writer.emplace(context.cluster().config);
        const auto leader = std::ranges::find(metadata.brokers, states[i].leader, &client::Node::id);
        auto done = leader == metadata.brokers.end()
                        ? fail(ErrorCode::Busy, topic.target, Text::tr("not all of its partitions have a leader"))
                        : PartitionSender(sending, static_cast<int>(i), partitions[i],
                                          arrivals.at(static_cast<std::size_t>(i)), *writer, *leader)
                              .run();
        if (!done && !sending.hasFailed.exchange(true))
            failure = done.error();
        return done;
    });
    if (failure)
        return std::unexpected(*failure);
    TRY(metadataOfSameTopic(first, topic));
    return {};
}

} // namespace

Result<void> sendMessages(const client::ApprovedPlan& approved, operations::Context& context, const Archive& archive,
                          TopicRestore& topic, SchemaTranslation* schemas, bool mustBeAlone, Stopper& stopper,
                          Activity& activity) {
    Sending sending{approved, archive, topic, schemas, mustBeAlone, stopper, activity};
    const auto settings = settingValues(changes::settingsOf(context, {client::ResourceKind::Topic, topic.target})
                                            .value_or(QList<client::ConfigEntry>()));
    // Compression can make a batch a little larger.
    sending.batchBytesMax = std::min(kBatchBytesMax, batchBytesLimit(settings) * 9 / 10);
    const auto arrived = [&topic] {
        qint64 total = 0;
        for (const auto& partition : std::as_const(topic.journal.partitions))
            total += partition.messages;
        return total;
    };
    QDeadlineTimer stalled(kStallTimeMax);
    for (int failures = 0;; ++failures) {
        const qint64 before = arrived();
        sending.mayChangeProducer = failures >= 3;
        const auto done = attempt(context, sending);
        TRY(writeJournal(topic.journalFile, topic.journal));
        if (arrived() > before) {
            failures = 0;
            stalled = QDeadlineTimer(kStallTimeMax);
        }
        if (done || !wire::BatchWriter::mayPass(done.error()) || stalled.hasExpired())
            return asStep(!sending.mayHaveStored, done);
        TRY(stopper.wait(std::min(100ms * (1 << std::min(failures, 5)), 2000ms)));
    }
}

} // namespace models::backup
