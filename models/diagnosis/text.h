#pragma once
// tr() for this folder's free functions, and the wording that its sentences share.

#include "models/base/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::diagnosis {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Diagnosis)
};

/// Whole seconds, and whole minutes from five on, because the measurements are no finer.
inline QString spanText(qint64 ms) {
    return format::duration(std::max<qint64>(1000, ms - ms % (ms < 300'000 ? 1000 : 60'000)));
}

/// Names up to three, and counts the others.
inline QString someNames(const QStringList& names) {
    const QString shown = names.mid(0, 3).join(u", ");
    return names.size() <= 3 ? shown : Text::tr("%1 and %2 more").arg(shown, format::count(names.size() - 3));
}

/// The count that chooses a plural form.
inline int plural(qint64 count) {
    return static_cast<int>(std::clamp<qint64>(count, 0, 2'000'000'000));
}

} // namespace models::diagnosis
