#pragma once

#include "models/operations/operation.h"

#include <QCoreApplication>

namespace models::operations {

/// An Integer that must be between 1 and `most`.
inline Result<int> countUpTo(const Arguments& arguments, const QString& name, int most) {
    const int value = arguments.integer(name);
    if (value < 1 || value > most)
        return fail(ErrorCode::Invalid, name,
                    QCoreApplication::translate("SearchMessages", "it must be between 1 and %1").arg(most));
    return value;
}

} // namespace models::operations
