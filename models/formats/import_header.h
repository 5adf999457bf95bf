#pragma once
// Inside models/formats: tells the header of a table from a row of data. Pure; any thread.

#include <QStringList>

namespace models::formats {

/// "name,1,2,3": a label, and then columns that are counted.
bool countsColumns(const QStringList& cells);

/// Whether the cells could be the names of columns. `next` is the row below, if there is one.
bool mayBeHeader(const QStringList& cells, const QStringList* next);

/// Whether something shows that the cells are not one more row like those below: a word above numbers, or a usual
/// name of a column. Two columns in a file that is not `named` as a table need more of that, because lines of keys
/// and values look the same.
bool differsFromData(const QStringList& cells, const QList<QStringList>& below, bool named);

} // namespace models::formats
