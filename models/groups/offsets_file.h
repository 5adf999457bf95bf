#pragma once
// The CSV that `kafka-consumer-groups.sh --reset-offsets` writes with --export and reads with --from-file.

#include "models/base/error.h"
#include "models/client/kafka_types.h"

namespace models::groups {

/// One line for each offset: "orders,0,42".
QString offsetsFileText(const QList<client::CommittedOffset>& offsets);

/// Reads lines of "topic,partition,offset". If they begin with a fourth column, the group, only the lines of `group`
/// count. It also takes what spreadsheets and rpk write: a header row, quotes, and semicolons, tabs or spaces between
/// the columns. The result is never empty.
Result<QList<client::CommittedOffset>> parseOffsetsFile(const QString& text, const QString& group);

} // namespace models::groups
