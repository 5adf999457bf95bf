#pragma once
// Inside models/formats: the text that command-line consumers print. Kafka's console consumer is read where its lines
// have labels. Other output does not say which part of a line is the key, so it is refused. Pure; any thread.

#include "models/formats/import_format.h"

#include <vector>

namespace models::formats {

/// The first lines of a file without their line breaks. Blank lines are empty.
using SampleLines = std::vector<std::string_view>;

/// None unless the lines begin with "CreateTime:", "Partition:" or another label of kafka-console-consumer.sh.
std::optional<Detection> detectConsoleConsumer(const SampleLines& lines);

MessageRead messageOfConsoleLine(std::string_view line, const ImportFormat& format, QStringList& caveats);

/// The reason to refuse lines such as `k-1:{"n":1}`. Empty for other lines.
QString whyKeyedJson(const SampleLines& lines);

/// The reason to refuse text that is a tool's output, or JSON with something in front of it. Empty for other text.
QString whyNotPlainText(const SampleLines& lines);

} // namespace models::formats
