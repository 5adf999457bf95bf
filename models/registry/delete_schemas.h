#pragma once

#include "models/operations/change.h"

namespace models::registry {

/// Softly: who has their ids can still read them. For good: nobody can.
struct DeleteSchemas {
    QString subject;
    QList<int> versions; ///< empty: all
    bool permanent = false;
    SAMSA_CHANGE(DeleteSchemas);
};

} // namespace models::registry
