#pragma once
// What the functions of a query or a repair have met in its values.

#include <QString>
#include <map>
#include <set>
#include <string>

namespace models::sql {

/// A value that did not fit an operation. A query continues and adds a note, but a repair is refused.
struct Doubt {
    /// The last two are only ever notes.
    enum class Kind { NoNumber, NoTime, NoTruth, Unordered, Rounded, Unsampled, NullFirst } kind = Kind::NoNumber;
    std::string expression = {};

    [[nodiscard]] QString note() const;
    [[nodiscard]] QString refusal() const;
    auto operator<=>(const Doubt&) const = default;
};

struct Findings {
    bool hasLongNumbers = false; ///< A function has returned a number as a text.
    QString closedField = {};    ///< Why a wrapped field could not be opened.
    std::set<Doubt> doubts = {};
    struct SoughtPath {
        bool isSeen = false;
        std::int64_t documents = 0; ///< It was looked for in at least this many.
    };
    std::map<std::string, SoughtPath> paths = {}; ///< The first few paths that `->` and `->>` have followed.
};

} // namespace models::sql
