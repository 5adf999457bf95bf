#pragma once
// The forks that have not yet got the masking rules of the clusters that they were made from. The calls read files.

#include "models/base/error.h"

#include <QList>

namespace models::localcluster {

struct ForkOrigin {
    QString name;
    QString clusterId;
};

struct NewFork {
    QString name;
    QList<ForkOrigin> origins; ///< The oldest comes first.
};

Result<QList<NewFork>> newForks();
/// Takes the fork off that list.
void forgetOrigins(const QString& fork);

} // namespace models::localcluster
