#pragma once

#include "models/client/access_types.h"
#include "models/client/client_config.h"
#include "ui/shell/page.h"

namespace ui::access {

/// Shows the settings for the user's Java and librdkafka clients, ready to copy.
void openClientSettings(const models::client::ClientConfig& connection, const models::client::ScramUser& user,
                        shell::PageContext& context, QWidget* near);

} // namespace ui::access
