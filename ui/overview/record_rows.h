#pragma once
// Words the records of a cluster's ProblemLog as rows of "Needs attention". Pure.

#include "ui/overview/problems.h"

namespace ui::overview {

/// More problems of one kind than this are folded into one row.
inline constexpr qsizetype kUnfoldedMax = 2;

/// Gives `row` the IDs of the records that it stands for, and their earliest start.
void linkRecords(shell::Problem& row, const QList<Record>& records);
/// It diagnoses only the groups that get a row of their own.
QList<shell::Problem> rowsOfRecords(const QList<Record>& records, const Evidence& evidence);
/// One row for all of `muted`, which must not be empty. It has no button if they do not lead to one place.
shell::Problem rowOfMuted(const QList<Record>& muted, const Evidence& evidence);

} // namespace ui::overview
