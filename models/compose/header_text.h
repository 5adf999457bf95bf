#pragma once
// Headers on the command line. Kafka's tools and kcat write NAME=VALUE, while rpk, kaf and kafkactl write NAME:VALUE.

#include "models/client/kafka_types.h"
#include "models/operations/operation.h"

namespace models::compose {

/// The position of the character that ends the header's name, or -1.
qsizetype headerSeparatorIn(const QString& text);

/// Reads --header and --headers-file. `warnings` gets a sentence for each header that can be read in both ways.
Result<QList<client::Header>> headersOf(const operations::Arguments& arguments, QStringList& warnings);

} // namespace models::compose
