#pragma once
// Questions about a pattern, such as "Who can read payments.*?". The answer covers every name that the pattern matches,
// including those that do not exist yet. The functions are pure.

#include "models/access/evaluator.h"

namespace models::access {

/// Whether the name has a star, or ends as the beginning of other names does.
bool mayBePattern(const QString& name);
/// The names whose answers together answer the question. For an ordinary name, that is the name alone. For a pattern,
/// they are the matching names that exist or that an ACL has, and for each prefix a stand-in for its new names. The
/// beginning of other names, such as "payments.", counts as a pattern unless something has that very name.
QStringList namesAskedAbout(const Evaluator& evaluator, const Question& question, const QStringList& existing);
/// One of those names for people. A stand-in becomes "new names in payments.*".
QString askedNameText(const QString& name);
/// The ACLs that are relevant to the question for any of these names, or that have its name literally.
QList<int> rulesAbout(const Evaluator& evaluator, Question question, const QStringList& names);

/// The names for which a principal gets the same answer.
struct Access {
    QString principal;
    Decision decision;
    QStringList names;
};
/// By principal. If the question names none, it lists all that an ACL or a setting allows or denies the operation.
QList<Access> accessTo(const Evaluator& evaluator, Question question, const QStringList& names,
                       client::AclOperation operation);
/// The first answer that does not allow the operation, or else the first of all. The question must name a principal.
Access leastAccessTo(const Evaluator& evaluator, const Question& question, const QStringList& names,
                     client::AclOperation operation);

/// For a question with a principal: which ACL decides, and to which of the names that applies.
QString whetherMay(const Evaluator& evaluator, const Question& question, const QStringList& names,
                   client::AclOperation operation);
/// For a question without a principal: one line for each of the main operations, "Write: User:billing, User:shop".
QString whoMay(const Evaluator& evaluator, const Question& question, const QStringList& names);

} // namespace models::access
