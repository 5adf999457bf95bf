#pragma once
// Which running groups a loss of access stops. Kafka does not say under which principal a group's members run, so they
// may be any principal that is allowed to do what they are doing, or a super user.

#include "models/access/evaluator.h"
#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::access {

/// What some members of a group are doing.
struct GroupWork {
    QString group;
    QString host; ///< It is empty if their address is not known.
    QStringList topics;
    bool operator==(const GroupWork&) const = default;
};

/// One entry for all members that read the same topics from the same host.
QList<GroupWork> workOf(const client::GroupDescription& group);
bool mayDo(const Evaluator& evaluator, const QString& principal, const GroupWork& work);
/// The principals that the ACLs allow to do this work. User:* stands for those without an ACL of their own for it.
QStringList principalsFor(const Evaluator& evaluator, const GroupWork& work);

/// Adds the running groups that stop when the ACLs change from `before` to `after`. `suspects` are the principals that
/// may lose something, or User:* if anyone may. It blocks.
void noteStoppedGroups(const Evaluator& before, const Evaluator& after, const QStringList& suspects,
                       operations::Context& context, operations::Plan& plan);
/// Adds the running groups that may log in as this user, whose password stops working. It blocks.
void noteGroupsOfUser(const QString& user, operations::Context& context, operations::Plan& plan);

} // namespace models::access
