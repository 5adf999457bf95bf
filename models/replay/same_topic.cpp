#include "models/replay/same_topic.h"

#include "models/base/reason.h"
#include "models/sending/batch_gate.h"
#include "models/wire/fetch_reader.h"

#include <deque>
#include <future>
#include <thread>

namespace models::replay {
namespace {

class SameTopicSource final : public Source {
public:
    SameTopicSource(std::unique_ptr<Source> source, std::unique_ptr<client::RecordReader> metadata, QString topicId)
        : m_source(std::move(source))
        , m_metadata(std::move(metadata))
        , m_topicId(std::move(topicId)) {}

    Result<void> assign(const QList<Start>& starts) override {
        m_held.clear();
        m_hasJumped = true;
        m_isAnswerOutdated = m_answer.valid();
        return m_source->assign(starts);
    }

    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override {
        if (m_held.empty())
            TRY(gather(recordsMax, bytesMax, timeout));
        if (!m_isConfirmed) {
            // Silent brokers must not keep the caller from ending its transaction.
            if (!m_answer.valid())
                m_answer = std::async(std::launch::async, [this] { return m_metadata->topicState(kAnswerWait); });
            if (m_answer.wait_for(timeout) != std::future_status::ready)
                return Batch();
            const auto topic = m_answer.get();
            if (std::exchange(m_isAnswerOutdated, false))
                return Batch();
            if (!topic)
                return afterFailure(topic.error(), timeout);
            if (!topic->topicId.isEmpty() && topic->topicId != m_topicId)
                return fail(ErrorCode::ChangedMeanwhile, topic->name,
                            Reason::tr("the topic was deleted and created again while it was read"));
            m_isConfirmed = true;
            m_refusals = 0;
        }
        Batch batch;
        if (auto& records = m_held.front().records; records.size() > recordsMax) {
            batch.records = records.first(recordsMax);
            records.remove(0, recordsMax);
            return batch;
        }
        batch = std::move(m_held.front());
        m_held.pop_front();
        return batch;
    }

private:
    static constexpr std::chrono::seconds kAnswerWait{5};
    static constexpr qint64 kHeldBytesMax = 8 << 20;
    /// A broker that has just started may not know the topic yet.
    static constexpr int kRefusalsMax = 50;

    /// Takes all that has arrived, so that one round trip confirms it.
    Result<void> gather(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) {
        m_isConfirmed = true;
        for (qint64 bytes = 0; bytes < kHeldBytesMax; timeout = {}) {
            auto read = TRY(m_source->poll(recordsMax, bytesMax, timeout));
            const Batch& batch = m_held.emplace_back(std::move(read));
            if (batch.hasMessages() || !batch.endOffset.isEmpty() ||
                std::ranges::any_of(batch.failed, client::RecordReader::isGone))
                m_isConfirmed = false;
            if (!batch.hasMessages() || std::exchange(m_hasJumped, false))
                break;
            if (batch.whole)
                bytes += batch.whole->contentBytes();
            for (const auto& record : batch.records)
                bytes += record.sizeBytes() + qint64{sizeof record};
        }
        return {};
    }

    /// Keeps the messages for the next poll. The caller decides how long it waits for an unreachable cluster.
    Result<Batch> afterFailure(Error error, std::chrono::milliseconds pause) {
        const bool isOutage = error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut ||
                              error.code == ErrorCode::Busy || error.code == ErrorCode::TlsFailed;
        if (!isOutage && ++m_refusals >= kRefusalsMax)
            return std::unexpected(error);
        std::this_thread::sleep_for(pause);
        error.code = ErrorCode::Unreachable;
        Batch batch;
        batch.failed.insert(-1, error);
        return batch;
    }

    const std::unique_ptr<Source> m_source;
    const std::unique_ptr<client::RecordReader> m_metadata;
    const QString m_topicId;
    std::deque<Batch> m_held;
    bool m_isConfirmed = false;
    bool m_hasJumped = false;        ///< The caller may want only a few messages here.
    bool m_isAnswerOutdated = false; ///< It was asked for before the held messages were read.
    int m_refusals = 0;
    std::future<Result<client::TopicState>> m_answer;
};

} // namespace

Result<std::unique_ptr<Source>> ofSameTopic(const Order& order, std::unique_ptr<Source> source) {
    if (order.decided.sourceTopicId.isEmpty())
        return source;
    auto metadata = TRY(wire::openReader(order.source, order.sourceTopic, true, true));
    return std::make_unique<SameTopicSource>(std::move(source), std::move(metadata), order.decided.sourceTopicId);
}

} // namespace models::replay
