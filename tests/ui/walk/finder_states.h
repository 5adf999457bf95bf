#pragma once
// Find clusters and the dialogs that follow it, in states that are made up.

#include "tests/ui/walk/dialogs.h"

namespace tests {

QList<Over> finderOvers();

} // namespace tests
