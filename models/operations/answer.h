#pragma once
// What a query returns: tables whose section and column IDs are stable, because programs read them as JSON keys.

#include "models/base/certainty.h"
#include "models/base/error.h"
#include "models/base/plain_table.h"

#include <any>
#include <functional>

namespace models::operations {

class Context;
struct Plan;

/// A column of numbers that a terminal draws as a chart. A cell without a number, or with a negative one, is unknown.
struct Plot {
    QString column;       ///< Its ID.
    bool isLevel = false; ///< Steps that share a bar show their highest value, as lag does. Counts are added up.
};

struct Section {
    QString id;    ///< "partitions"
    QString title; ///< "Partitions", translated.
    PlainTable table;
    Certainty certainty = {}; ///< AtLeast if rows may be missing, for example because the login cannot see them.
    bool isRecord = false;    ///< The table has one row, which is shown as names and values and is a JSON object.
    QString emptyText = {};   ///< What people read instead of a table without rows: "No partition is moving."
    /// A terminal shows these instead of the rows. The first column then has a timeCell() for each of equal steps.
    QList<Plot> plots = {};
};

struct Answer {
    QList<Section> sections;
    QStringList notes = {}; ///< Sentences that qualify the tables.
    bool ok = true;         ///< False if a check has a negative result. The command then exits with 3.
    std::any detail = {};   ///< The values behind the tables, for a page that needs more than their cells.
    std::function<Result<QString>(Context&)> saved = {}; ///< Makes the file for the command's --output.
};

/// A cell's `json` if it has one; else its number, which is null when negative; else its text.
QJsonValue toJson(const PlainCell& cell);
/// {"SECTION": [{"COLUMN": …}], "certainty": {"SECTION": {"certainty": "exact"}}, "notes": […], "ok": true}
QJsonObject toJson(const Answer& answer);
/// For programs. Content from messages is included; the caller decides who may see it.
QJsonObject toJson(const Plan& plan);

/// Shows "yes" or "no", and is a JSON boolean.
PlainCell flagCell(bool value);
/// Shows "1, 2, 3", and is a JSON array.
PlainCell listCell(const QList<int>& values);
PlainCell listCell(const QStringList& values);
/// Shows a local time, and is ISO 8601 in JSON. A time that is not positive is unknown.
PlainCell timeCell(qint64 ms);
/// Shows an en dash, and is null in JSON.
PlainCell nullCell();
enum class Unit { Count, Bytes, Milliseconds };
/// Shows "≥ 866", and is {"value": 866, "certainty": "at-least", "reason": …} in JSON.
PlainCell figureCell(const Figure& figure, Unit unit = Unit::Count);

} // namespace models::operations
