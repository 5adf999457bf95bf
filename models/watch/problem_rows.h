#pragma once
// Words the open records of a cluster as the rows of an Attention.

#include "models/watch/attention.h"

namespace models::watch {

struct RowSource {
    qint64 nowMs = 0;
    bool isUnreachable = false; ///< Nothing confirms the other records now.
    DiagnosisOf diagnosisOf = {};
};

/// The worst comes first.
QList<ProblemRow> rowsOf(const QList<problems::Problem>& problems, const RowSource& source);
/// One row for all of `muted`, which must not be empty. It has no button if they do not lead to one place.
ProblemRow rowOfMuted(const QList<problems::Problem>& muted, const RowSource& source);

} // namespace models::watch
