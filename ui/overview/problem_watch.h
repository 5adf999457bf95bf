#pragma once
// Nothing is left to poll, because the cluster's Watcher runs by itself. This goes with its last call.

#include "models/workbench/services.h"

namespace ui::overview {

struct ProblemWatch {
    void poll() {}
};
inline ProblemWatch* problemWatch(models::workbench::Services&, const QString&) {
    return nullptr;
}

} // namespace ui::overview
