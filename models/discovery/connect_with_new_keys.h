#pragma once

#include "models/discovery/finder.h"

namespace models::discovery {

/// Creates API keys at Confluent Cloud and saves a connection with them. It is one change, because Confluent shows a
/// key's secret only once and that secret must go nowhere but into the keychain or the vault.
struct ConnectWithNewKeys {
    FoundConnection found;
    SAMSA_CHANGE(ConnectWithNewKeys);
};

} // namespace models::discovery
