#pragma once
// Adding and removing masking rules. Both change only the user's profile, so a cluster's lock does not refuse them.

#include "models/masking/masks.h"
#include "models/operations/change.h"

#include <QMap>

namespace models::masking {

/// A rule replaces the one with the same topic and field.
struct AddMasks {
    QList<Rule> rules;
    QList<Rule> removed = {}; ///< An undo that restores some rules may also have to remove others.
    /// The plan sets it: by topic, the fields of the keys that repeat a masked value.
    QMap<QString, QStringList> repeatingKeys = {};
    SAMSA_CHANGE(AddMasks);
};

/// Only the topics and fields of `rules` count.
struct RemoveMasks {
    QList<Rule> rules;
    SAMSA_CHANGE(RemoveMasks);
};

} // namespace models::masking
