#pragma once
// The users and certificates of Bitnami's image, which has variables and folders of its own for them.

#include "app/container/node_settings.h"

namespace app::container {

/// Gives the SASL listeners their users, and the TLS listeners their certificates. The listeners must be complete.
broker::Result<void> addBitnamiLogins(const Container& container, NodeSettings& node);

} // namespace app::container
