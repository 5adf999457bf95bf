#pragma once
// Migrates the places that earlier versions have stored in window.json.

#include "ui/shell/location.h"

namespace ui::shell {

/// Returns the page that shows the content of a stored place today.
Location migratedPlace(Location place);

} // namespace ui::shell
