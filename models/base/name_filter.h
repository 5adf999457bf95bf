#pragma once
// What a filter that people type matches, in tables and in the commands that list things.

#include "models/base/names.h"

namespace models {

/// The text that a table's filter searches in a cell, where that is not what the cell shows.
inline constexpr int kFilterRole = Qt::UserRole + 51;

/// A filter with * or ?, such as "test-*", must match the whole name. Any other must be a part of it.
inline bool passesFilter(const QString& filter, const QString& name, Qt::CaseSensitivity cases = Qt::CaseSensitive) {
    if (!hasWildcards(filter))
        return name.contains(filter, cases);
    return cases == Qt::CaseSensitive ? matchesGlob(filter, name)
                                      : matchesGlob(filter.toCaseFolded(), name.toCaseFolded());
}

} // namespace models
