#pragma once
// Inside models/messages: serdes::pathIn() for the paths of columns.

#include "models/messages/field_path.h"
#include "models/serdes/field_lookup.h"

namespace models::messages {

/// Adds or removes Connect's `payload` as the message needs it. `has` tells whether it has a top-level member.
template <class Has>
FieldPath pathIn(FieldPath path, const Has& has) {
    std::vector<serdes::PathStep> start;
    for (const auto& name : path.mid(1, 2))
        start.push_back({.name = name.toStdString()});
    const auto other = serdes::envelopePathOf(start);
    if (!other.applies([&has](const std::string& name) { return has(QString::fromStdString(name)); }))
        return path;
    if (other.isWrapped)
        path.insert(1, QStringLiteral("payload"));
    else
        path.removeAt(1);
    return path;
}

} // namespace models::messages
