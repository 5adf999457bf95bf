#pragma once
// Takes apart what the readers of JSON report, in any language.

#include <QString>
#include <optional>

namespace models::serdes {

struct JsonProblem {
    QString reason;
    qsizetype offset = 0;
};

/// Splits "a colon is missing at byte 12". Returns nothing if `problem` names no place.
std::optional<JsonProblem> splitJsonProblem(const QString& problem);

} // namespace models::serdes
