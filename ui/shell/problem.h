#pragma once

#include "ui/shell/location.h"
#include "ui/theme/theme.h"

#include <QStringList>

namespace ui::shell {

/// Something in a cluster that needs attention. The overview lists it, and the sidebar counts it.
struct Problem {
    theme::Tone tone = theme::Tone::Warn;
    QString label;          ///< "Stalled"
    QString sentence;       ///< "warehouse is stuck on one message of orders, and 4,320 are waiting."
    QStringList names = {}; ///< The words of the sentence that are shown in bold.
    qint64 sinceMs = 0;     ///< When it began, or 0 if that is unknown.
    QString button;         ///< "See why"
    Location place;         ///< Where the button leads. The sidebar shows `badge` at the entry of this place.
    /// The problems of this kind at the same sidebar entry, as a count with a word: "1 stalled", "12 failed".
    QString badge = {};
    int count = 1;              ///< How many problems it stands for. Many of one kind are folded into one.
    QList<qint64> records = {}; ///< Their IDs in the cluster's ProblemLog. Without any, it cannot be muted.
    bool beganEarlier = false;  ///< It began before `sinceMs`, when Samsa was not watching.
    QString badgeDoubt = {};    ///< Why the badge's count is not exact.
    bool operator==(const Problem&) const = default;
};

inline int countOf(const QList<Problem>& problems) {
    int count = 0;
    for (const Problem& problem : problems)
        count += problem.count;
    return count;
}

} // namespace ui::shell
