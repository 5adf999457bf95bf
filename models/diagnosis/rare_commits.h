#pragma once
// Until Samsa has seen how often a group commits, a stall looks the same as a consumer that commits every few minutes.
// Whatever words such a stall must be true of both.

#include "models/diagnosis/diagnosis.h"
#include "models/problems/kind_details.h"

namespace models::diagnosis {

/// The figure that marks the finding of such a stall.
inline constexpr QStringView kMayCommitRarely = u"mayCommitRarely";

inline bool mayCommitRarely(const Finding& finding) {
    return finding.figures.contains(kMayCommitRarely);
}

/// The cause that the finding's problem has.
inline QString recordedCauseOf(const Finding& finding) {
    return mayCommitRarely(finding) ? problems::details::kNoCommits.toString() : nameOf(finding.cause);
}

} // namespace models::diagnosis
