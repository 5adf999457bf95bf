#pragma once

#include <Qt>

namespace models {

/// The moment that a cell shows, in milliseconds since 1970, for exports. Only a cell that is not sorted by its time
/// needs to answer it. With -1, a cell is exported as it is.
inline constexpr int kTimeRole = Qt::UserRole + 50;

} // namespace models
