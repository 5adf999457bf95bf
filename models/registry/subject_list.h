#pragma once
// The subjects of a registry as the window lists them: grouped by their use, and filtered. Pure.

#include "models/registry/subject_catalog.h"

namespace models::registry {

struct ListedSubject {
    enum class Use { Topics, Schemas, NotFound, NotKnown, Deleted };
    QString name;
    QString type; ///< Empty if it is not known yet.
    int version = 0, id = 0;
    Use use = Use::NotFound;
    QString match = {}; ///< The field or ID that the search found, unless it found the name.
    bool operator==(const ListedSubject&) const = default;
};

struct SubjectSearch {
    QString text = {};
    bool includesDeleted = false;
    QHash<QString, int> versionsWithId = {}; ///< By subject, if the text is a schema ID.
};

/// `topicsBySubject` is the result of topicsOfSubjects(), or nothing while the cluster's topics are not known. The
/// result is ordered by use, and otherwise as `subjects` is.
QList<ListedSubject> listSubjectsByUse(const QList<SubjectFacts>& subjects,
                                       const std::optional<QHash<QString, QSet<QString>>>& topicsBySubject,
                                       const SubjectSearch& search);

} // namespace models::registry
