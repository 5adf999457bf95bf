#pragma once

#include "models/access/broker_security.h"
#include "models/access/client_settings.h"
#include "ui/shell/page.h"

namespace ui::access {

/// Shows the settings for the user's Java and librdkafka clients, ready to copy.
void openClientSettings(const models::access::LoginListener& listener, const models::client::ScramUser& user,
                        shell::PageContext& context, QWidget* near, const models::access::ClientJob& job = {});

} // namespace ui::access
