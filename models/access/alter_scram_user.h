#pragma once

#include "models/client/access_types.h"
#include "models/operations/change.h"

namespace models::access {

/// One SCRAM credential: set, or removed when there is no password (mechanism Unknown: all that the user has). The
/// password is in memory only, in no plan line and no command.
struct AlterScramUser {
    client::ScramUpsert credential;
    SAMSA_CHANGE(AlterScramUser);
};

} // namespace models::access
