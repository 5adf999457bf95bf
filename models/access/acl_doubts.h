#pragma once
// A consumer needs its group as well as its topic. The functions are pure.

#include "models/access/evaluator.h"

namespace models::access {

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
