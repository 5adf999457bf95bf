#pragma once

#include <QString>

namespace models::masking {

/// A table or a query's result with masked values gets this last column, so that an import recognizes it. Its cells
/// name the masked fields: "value.email, value.iban".
inline constexpr QLatin1String kMaskColumn("maskedFields");

} // namespace models::masking
