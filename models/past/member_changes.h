#pragma once
// The members of a span, from the records of all group protocols.

#include "models/past/group_span.h"

namespace models::past {

/// The records must have the times that the span is to show.
void addMembers(GroupSpan& span, const SpanEvidence& evidence);
/// The members after all changes up to that time.
MembersById membersAt(const QList<MemberChange>& changes, qint64 timeMs);
/// Continues the members of `older` with those of the span that follows it.
void appendMembers(GroupSpan& older, const GroupSpan& newer);

} // namespace models::past
