#include "embedded-broker/lab/client_tap_logs.h"

#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/replication/replica_manager.h"
#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_manager.h"

namespace broker::lab {

namespace {

// These reads run on the loop, and may wait for the disk.
constexpr std::uint64_t kBytesPerQuestionMax = 1U << 20;
constexpr std::uint64_t kBytesPerInquiryMax = 8U << 20;
constexpr Duration kWriteOutTimeout = seconds(5);

void countRecordsOf(const protocol::RecordBatchView& batch, Offset from, Offset to, inspect::LogAnswer& answer) {
    const auto add = [&](Offset first, Offset next) {
        first = std::max(first, from);
        next = std::min(next, to);
        if (first < next && answer.count == 0)
            answer.first = first;
        answer.count += std::max<Offset>(next - first, 0);
    };
    if (batch.recordCount() == batch.lastOffsetDelta() + 1)
        return add(batch.baseOffset(), batch.nextOffset());
    (void)protocol::forEachRecord(batch, [&add](const protocol::RecordView& record) { // Compaction has left holes.
        add(record.offset, record.offset + 1);
        return true;
    });
}

Result<inspect::LogAnswer> answerFromLog(const replication::Partition& partition, const inspect::LogQuestion& question,
                                         std::uint64_t& bytesRead) {
    using Kind = inspect::LogQuestion::Kind;
    storage::Log& log = partition.log();
    inspect::LogAnswer answer{.logStart = log.logStartOffset(), .logEnd = partition.highWatermark()};
    if (question.kind == Kind::Epochs) {
        const auto epochAt = [&log](Offset offset) {
            return offset >= log.logStartOffset() && offset < log.logEndOffset() ? log.epochAt(offset) : kNoEpoch;
        };
        answer.fromEpoch = epochAt(question.from);
        answer.toEpoch = epochAt(question.to);
        return answer;
    }
    const Offset stable = partition.lastStableOffset();
    const Offset to = std::min(question.to, stable);
    Offset from = std::max(question.from, answer.logStart);
    answer.countedTo = to;
    if (from >= to)
        return answer;
    const auto aborted = log.abortedTransactions(from, to);
    const bool countsAborted = question.kind == Kind::Aborted;
    if (countsAborted && aborted.empty())
        return answer;
    if (countsAborted)
        from = std::max(from, std::ranges::min(aborted, {}, &storage::AbortedTransaction::firstOffset).firstOffset);
    for (std::uint64_t bytes = 0; from < to;) {
        if (bytes >= kBytesPerQuestionMax) {
            answer.countedTo = from;
            break;
        }
        const Slice batches = TRY(log.readBytes(from, kBytesPerQuestionMax / 4, stable));
        bytes += batches.size();
        bytesRead += batches.size();
        const Offset before = from;
        for (protocol::BatchWalker walker(batches.bytes()); const auto batch = walker.next();) {
            if (from >= to)
                break;
            const bool isAborted = batch->isTransactional() && std::ranges::any_of(aborted, [&batch](const auto& each) {
                                       return each.producerId == batch->producerId() &&
                                              each.firstOffset <= batch->baseOffset() &&
                                              batch->baseOffset() <= each.lastOffset;
                                   });
            if (!batch->isControl() && isAborted == countsAborted)
                countRecordsOf(*batch, from, to, answer);
            from = batch->nextOffset();
        }
        if (from <= before)
            break;
    }
    return answer;
}

} // namespace

LogInquiries::LogInquiries(const PartContext& context)
    : m_broker(context.broker) {
    context.supervisor.on("ask-logs",
                          [this](const Json& body, const Reply& reply) { reply(answerAll(body.at("questions"))); });
    context.supervisor.on("write-out", [this](const Json& body, const Reply& reply) {
        writeOut({body.at("topic").get<std::string>(), body.at("partition").get<PartitionIndex>()}, reply);
    });
}

LogInquiries::~LogInquiries() {
    m_broker.scheduler.cancel(m_timer);
}

Json LogInquiries::answerAll(const Json& questions) const {
    Json answers = Json::array();
    std::uint64_t bytesRead = 0;
    for (std::size_t i = 0; m_broker.replicas != nullptr && i < questions.size() && bytesRead < kBytesPerInquiryMax;
         ++i) {
        const auto question = inspect::logQuestionFrom(questions.at(i));
        const auto partition = m_broker.replicas->find(question.partition);
        if (!partition || !partition->isLeader() || !partition->latestKnown())
            continue;
        if (const auto answer = answerFromLog(*partition, question, bytesRead))
            answers.push_back(Json::array({i, partition->leaderEpoch(), toJson(*answer)}));
    }
    return {{"answers", std::move(answers)}};
}

void LogInquiries::writeOut(const TopicPartition& partition, const Reply& reply) {
    const auto log = m_broker.logs != nullptr ? m_broker.logs->log(partition) : nullptr;
    if (!log)
        return reply(fail(ErrorCode::NotFound, "this broker has no replica of the partition"));
    storage::LogCore& core = *log->core();
    if (core.progress.written() < log->logEndOffset() || core.progress.createPending())
        core.context.flusher.wantSync(core, false);
    m_writing.push_back({partition, log->logEndOffset(), m_broker.scheduler.now() + kWriteOutTimeout, reply});
    checkWriting();
}

void LogInquiries::checkWriting() {
    std::erase_if(m_writing, [this](const Writing& writing) {
        const auto log = m_broker.logs->log(writing.partition);
        const bool written = log && log->core()->progress.written() >= std::min(writing.end, log->logEndOffset());
        if (log && !written && m_broker.scheduler.now() < writing.deadline)
            return false;
        const auto partition = m_broker.replicas != nullptr ? m_broker.replicas->find(writing.partition) : nullptr;
        writing.reply(Json{{"leader", partition && partition->isLeader()}, {"written", written}});
        return true;
    });
    m_broker.scheduler.cancel(std::exchange(m_timer, 0));
    if (!m_writing.empty()) // A log has only one watcher, which is its replica.
        m_timer = m_broker.scheduler.after(milliseconds(5), [this] { checkWriting(); });
}

} // namespace broker::lab
