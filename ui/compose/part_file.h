#pragma once
// Takes a draft's key or value from a file.

#include "models/base/error.h"
#include "ui/compose/open_draft.h"

namespace ui::compose {

/// Returns `part` with the file's content. If the part is encoded from JSON, the file is read as text. Otherwise its
/// bytes are kept exactly, as text if the editor can hold them and else as base64. It blocks.
models::Result<DraftPart> partFromFile(const QString& path, DraftPart part);

} // namespace ui::compose
