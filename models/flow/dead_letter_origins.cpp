// A name such as orders.DLT only says where to look. The headers of the messages prove where they came from.
#include "models/deadletters/dead_letter.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/flow/sources.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_scan.h"

#include <QDeadlineTimer>
#include <mutex>

namespace models::flow {

namespace {

constexpr qint64 kLettersPerPartition = 10;
constexpr qsizetype kLetterPartitionsMax = 8;
constexpr int kLetterTopicsMax = 200;

class OriginSink final : public wire::ScanSink {
public:
    explicit OriginSink(QString topic)
        : m_topic(std::move(topic)) {}

    Result<void> take(int, const wire::ScanBatch& batch) override {
        wire::RecordCursor cursor(batch);
        wire::RawRecord raw;
        while (cursor.next(raw)) {
            raw.key = raw.value = {};
            const auto letter = deadletters::deadLetterOf(wire::recordOf(batch, raw).headers);
            if (!letter)
                continue;
            const DeadLetterOrigin origin{m_topic, letter->topic, letter->group, letter->connector};
            const std::scoped_lock lock(m_mutex);
            if (!m_origins.contains(origin))
                m_origins.append(origin);
        }
        return {};
    }
    void problem(const wire::ScanProblem&) override {} // The topic then keeps its unknown producer.

    [[nodiscard]] const QList<DeadLetterOrigin>& origins() const { return m_origins; }

private:
    QString m_topic;
    std::mutex m_mutex;
    QList<DeadLetterOrigin> m_origins;
};

} // namespace

Result<QList<DeadLetterOrigin>> readDeadLetterOrigins(const session::TopicsSnapshot& topics,
                                                      const client::ClientConfig& config) {
    using namespace std::chrono_literals;
    QList<DeadLetterOrigin> origins;
    std::unique_ptr<wire::TopicScan> scan;
    const QDeadlineTimer deadline(10s);
    int read = 0;
    for (const auto& topic : topics.topics) {
        if (topic.messages == 0 || !deadletters::isNamedForFailures(topic.name))
            continue;
        if (++read > kLetterTopicsMax || deadline.hasExpired())
            break;
        if (!scan)
            scan = TRY(wire::TopicScan::open(config));
        const auto spans = scan->spans(topic.name, {});
        if (!spans)
            continue;
        QList<wire::ScanRange> ranges;
        for (auto it = spans->begin(); it != spans->end() && ranges.size() < kLetterPartitionsMax; ++it)
            if (!it->error && it->end > it->begin)
                ranges.append({it.key(), std::max(it->begin, it->end - kLettersPerPartition), it->end});
        OriginSink sink(topic.name);
        const wire::ScanOptions options{.fetchBytesMax = 256 << 10, .patience = 3s};
        if (!ranges.isEmpty() && scan->run(topic.name, ranges, options, sink))
            origins += sink.origins();
    }
    return origins;
}

} // namespace models::flow
