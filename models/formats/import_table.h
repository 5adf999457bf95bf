#pragma once
// Inside models/formats: tables whose cells are separated by commas, semicolons, tabs or pipes. Pure; any thread.

#include "models/formats/import_format.h"

namespace models::formats {

/// Looks for a table in the beginning of a file. None if it is other text, which a file that is `named` as a table
/// never is. With `valuesOnly` each row becomes a JSON object, whatever its columns are called.
std::optional<Detection> detectTable(std::string_view seen, bool named, const ImportOptions& options);

MessageRead messageOfRow(const ImportUnit& unit, const ImportFormat& format, QStringList& caveats, ExportNotes& notes);

} // namespace models::formats
