#pragma once

#include "ui/shell/cluster_page.h"

namespace ui::alerts {

/// Asks the user to unlock the vault, and calls `opened` once it is open.
using OpenVault = std::function<void(const QString& reason, QWidget* parent, const std::function<void()>& opened)>;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const OpenVault& openVault);

} // namespace ui::alerts
