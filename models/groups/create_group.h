#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::groups {

/// Creates a group at the provider where that is needed, and commits its first offsets.
struct CreateGroup {
    QString group;
    QStringList topics = {};                     ///< The group starts at their end. The plan adds them to `offsets`.
    QList<client::CommittedOffset> offsets = {}; ///< An undo has only these.
    SAMSA_CHANGE(CreateGroup);
};

} // namespace models::groups
