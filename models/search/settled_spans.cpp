#include "models/search/settled_spans.h"

#include <QDeadlineTimer>
#include <thread>

namespace models::search {

Result<QMap<int, wire::TopicScan::Span>> settledSpans(wire::TopicScan& scan, const QString& topic,
                                                      const wire::TopicScan::SpanQuery& query,
                                                      const QMap<int, wire::TopicScan::Span>& written) {
    constexpr std::chrono::milliseconds kWaitMax{1000}, kPause{100};
    for (const QDeadlineTimer deadline(kWaitMax);; std::this_thread::sleep_for(kPause)) {
        auto spans = TRY(scan.spans(topic, query));
        bool isHeldBack = false;
        for (const auto& [partition, span] : spans.asKeyValueRange())
            isHeldBack = isHeldBack || (!span.error && span.end < written.value(partition).end);
        if (!isHeldBack || deadline.hasExpired())
            return spans;
    }
}

} // namespace models::search
