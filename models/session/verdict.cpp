#include "models/session/verdict.h"

#include <algorithm>

namespace models::session {

Assessment worstOf(const QList<Assessment>& partitions) {
    Assessment worst;
    for (const auto& each : partitions) {
        if (each.verdict > worst.verdict || (each.verdict == worst.verdict && each.after > worst.after)) {
            const int before = each.verdict == worst.verdict ? worst.partitions : 0;
            worst = each;
            worst.partitions = before;
        }
        worst.partitions += each.verdict == worst.verdict;
    }
    // All that is known may be fine because it is read to the end: then what is not known yet decides.
    if (worst.verdict > Verdict::Ok)
        return worst;
    if (const auto found = std::ranges::find_if(partitions, &Assessment::uncommitted); found != partitions.end())
        return *found;
    for (const auto& each : partitions)
        if (worst.verdict == Verdict::Ok && each.verdict == Verdict::Unknown && each.after > 0)
            return each;
    for (const auto& each : partitions)
        if (each.verdict == worst.verdict && each.deletedUnread > 0)
            return each;
    return worst;
}

} // namespace models::session
