#pragma once
// "Let alice read orders as the group reports": what that takes on a cluster, and whether the client can then do every
// step of its job.

#include "models/access/alter_acls.h"
#include "models/access/broker_security.h"

namespace models::access {

struct GrantRequest {
    QString user; ///< "alice", or a principal such as "User:CN=alice".
    QString topic;
    bool reads = true;
    bool writes = false;
    QString group = {};           ///< A reader needs one.
    QString transactionalId = {}; ///< A writer may have one.
    bool createsLogin = true;     ///< Whether a SCRAM login is created if the user has none.
    bool operator==(const GrantRequest&) const = default;
};

/// One thing that the client has to do.
struct JobStep {
    enum class State { Allowed, Denied, NoAcl, NoLogin, Unknown };
    QString name; ///< "Join the group"
    State before = State::Unknown;
    State after = State::Unknown;
    QString reason = {}; ///< For the state afterwards.
};
QString nameOf(JobStep::State state);

struct GrantReview {
    QString principal;
    /// The credentials with which the user will log in. There are none if it logs in another way, or not at all.
    client::ScramUser user;
    bool lacksLogin = false; ///< A SCRAM login can be created, and the user has none.
    bool addsLogin = false;
    LoginListener listener;
    AlterAcls acls; ///< Those that are missing.
    std::optional<operations::Plan> aclPlan;
    QList<JobStep> steps;
    QStringList warnings;

    [[nodiscard]] bool changesSomething() const { return addsLogin || aclPlan; }
    /// Whether a step is known to fail afterwards.
    [[nodiscard]] bool isBlocked() const;
};

/// Reads the cluster and changes nothing. It blocks.
Result<GrantReview> reviewGrant(const GrantRequest& request, operations::Context& context);

} // namespace models::access
