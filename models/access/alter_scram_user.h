#pragma once

#include "models/client/access_types.h"
#include "models/operations/change.h"

namespace models::access {

/// Sets a SCRAM credential, or deletes it if the password is null. Deleting with the mechanism Unknown deletes all of
/// the user's credentials. The password stays in memory: after a trip through JSON it is empty, and the plan is
/// refused.
struct AlterScramUser {
    client::ScramUpsert credential;
    SAMSA_CHANGE(AlterScramUser);
};

} // namespace models::access
