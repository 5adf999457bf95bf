#pragma once

#include "models/operations/change.h"

namespace models::lab {

/// Anything that the lab does to a local cluster.
struct LabAction {
    enum class Kind {
        Fault,          ///< `words` are the rule's: {"delay", "200ms", "--client", "warehouse"}.
        Heal,           ///< The fault's ID, or nothing for all faults and the running script.
        LikeKafka,      ///< "on" or "off".
        Chaos,          ///< Nothing, or the seed. Plays `script`, or the default chaos if that is empty.
        Snapshot,       ///< The tag.
        DeleteSnapshot, ///< The tag.
        Rewind,         ///< The tag.
        Fork,           ///< The tag and the new cluster's name.
        Advance,        ///< A duration: "8d".
        Compact,        ///< The topic.
    };
    Kind kind = Kind::Fault;
    QString cluster; ///< The name of the local cluster.
    QStringList words = {};
    QString script = {};
    bool isPreviewed = false; ///< See localcluster::previewStop().
    SAMSA_CHANGE(LabAction);
    [[nodiscard]] QString auditKind() const;
};

} // namespace models::lab
