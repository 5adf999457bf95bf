#pragma once

#include "models/access/grant_review.h"

namespace models::access {

/// Adds the ACLs and the login that a client lacks for its job, as one change with one undo.
struct GrantAccess {
    GrantRequest request;
    /// If this is set, it gets the password of a new login. Otherwise the password is the outcome that the user sees.
    std::shared_ptr<QByteArray> password = {};
    /// The plan fills this in with an AlterAcls, an AlterScramUser or both. The login comes last, so that a failure
    /// cannot leave one behind whose password nobody has seen.
    QList<operations::Change> parts = {};
    SAMSA_CHANGE(GrantAccess);
};

} // namespace models::access
