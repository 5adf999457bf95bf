#pragma once

#include <Qt>

namespace models {

/// Whole sentences that say why a cell's figure is in doubt. A table underlines such a cell with dots, and shows the
/// sentences on pointing or focusing. Screen readers speak them.
inline constexpr int kDoubtRole = Qt::AccessibleDescriptionRole;

} // namespace models
