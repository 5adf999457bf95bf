#pragma once
// How exported data says that it is masked. A message in JSON lists its fields under "masked". A table or a row of a
// query has the column "maskedFields" (models/masking/mask_column.h), which is not part of the data.

#include <QStringList>

namespace models::formats {

/// Returns the fields that a JSON text names as masked, and removes the member "maskedFields" from it.
QStringList takeMaskMark(QByteArray& json);

} // namespace models::formats
