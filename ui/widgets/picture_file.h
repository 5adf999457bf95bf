#pragma once

#include "models/base/error.h"

class QImage;

namespace ui::widgets {

/// Saves a picture in the format that the file's extension names, or else as PNG. Any thread may call it.
models::Result<void> writePicture(const QString& path, const QImage& picture);

} // namespace ui::widgets
