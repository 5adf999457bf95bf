#pragma once

#include "models/wire/topic_scan.h"

namespace models::search {

/// A busy topic always has some open transaction, and most end within moments. So this waits briefly for those that
/// hold back any of the messages in `written`, and then answers the query.
Result<QMap<int, wire::TopicScan::Span>> settledSpans(wire::TopicScan& scan, const QString& topic,
                                                      const wire::TopicScan::SpanQuery& query,
                                                      const QMap<int, wire::TopicScan::Span>& written);

} // namespace models::search
