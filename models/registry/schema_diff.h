#pragma once
// Two versions of a schema side by side: the same lines stand beside each other. Pure.

#include "models/registry/schema_types.h"

namespace models::registry {

/// As a person reads it: JSON indented by two with every key where it stood, a .proto file as it is.
QString readable(const SchemaDraft& schema);

struct DiffLine {
    enum class State { Same, Changed, Added, Removed } state = State::Same;
    QString left, right;
    bool operator==(const DiffLine&) const = default;
};
/// `left` is the earlier one.
QList<DiffLine> sideBySide(const QString& left, const QString& right);

} // namespace models::registry
