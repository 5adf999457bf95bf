#pragma once
// Commands as text that is safe to paste into a shell.

#include "models/client/client_config.h"

class QJsonArray;

namespace models::operations {

/// Quotes the text where a shell needs it, and writes invisible characters out: 'it'\''s', $'\u202e'.
QString shellQuoted(const QString& text);
/// Quotes each word and joins them with spaces.
QString shellLine(const QStringList& words);
/// "<(printf %s '{...}')": the file of partitions that several of Kafka's tools take.
QString partitionsFile(const QJsonArray& partitions);
/// Whether a client needs more than an address, because the cluster asks for TLS or a login.
bool needsSettingsFile(const client::ClientConfig& config);

} // namespace models::operations
