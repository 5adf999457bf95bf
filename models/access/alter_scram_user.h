#pragma once

#include "models/client/access_types.h"
#include "models/operations/change.h"

namespace models::access {

/// Sets a SCRAM credential, or deletes it if the password is null. Deleting with the mechanism Unknown deletes all of
/// the user's credentials. The password stays in memory: after a trip through JSON it is empty, and the plan is
/// refused.
struct AlterScramUser {
    client::ScramUpsert credential;
    /// The password is generated when the change is applied, by the provider if there is one. It is never audited.
    bool generate = false;
    /// If this is set, it gets the generated password. Otherwise the password is the outcome that the user sees.
    std::shared_ptr<QByteArray> generated = {};
    [[nodiscard]] bool deletes() const { return credential.password == nullptr && !generate; }
    SAMSA_CHANGE(AlterScramUser);
};

} // namespace models::access
