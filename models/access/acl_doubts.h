#pragma once
// ACLs that Kafka accepts, but that rarely do what their author meant. The functions are pure.

#include "models/access/evaluator.h"

namespace models::access {

/// A warning if no topic can have the ACL's name or prefix. Otherwise it is empty.
QString topicNameDoubt(const client::AclRule& rule);

/// The groups that ACLs let the principal join, as resourceText() words them.
QStringList groupsOpenTo(const Evaluator& evaluator, const QString& principal);
/// Says that reading a topic is not enough for a consumer. `principals` is ready to be shown.
QString missingGroupText(const QString& principals);

struct GroupNote {
    QString text;
    bool isWarning = false;
};
/// If the question's principal may read its topic: in which groups, or that there is none. Otherwise it is empty.
GroupNote groupNote(const Evaluator& evaluator, const Question& question);

} // namespace models::access
