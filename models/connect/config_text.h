#pragma once
// A connector's settings and offsets as text. Errors name the line but never repeat a value. Pure; any thread.

#include "models/base/error.h"
#include "models/connect/connect_types.h"

namespace models::connect {

/// Reads a JSON object of settings, {"name": …, "config": {…}}, or a .properties file. Numbers and booleans become
/// text. The name of the second form becomes the setting "name".
Result<Config> parseConfig(const QString& text);
/// An indented JSON object that starts with "name" and "connector.class".
QString configJson(const Config& config);

/// Reads {"offsets": [{"partition": {…}, "offset": {…}}]}, or the array alone.
Result<QList<Offset>> parseOffsets(const QString& text);
QJsonObject offsetsJson(const QList<Offset>& offsets);

} // namespace models::connect
