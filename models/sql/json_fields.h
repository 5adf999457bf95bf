#pragma once
// Takes values out of a JSON object or array. An object belongs to one thread, and what it returns is valid until its
// next call.

#include "models/serdes/json_path.h"
#include "models/sql/column_type.h"
#include "models/sql/value.h"

#include <functional>
#include <memory>
#include <optional>

namespace models::sql {

using serdes::PathStep;

/// The steps that the right side of -> or ->> spells, with or without its $.
std::optional<std::vector<PathStep>> stepsOfSelector(const QString& selector);
/// The path to the first element of a list.
inline std::vector<PathStep> firstElement() {
    return {PathStep{.kind = PathStep::Kind::Index}};
}

/// Widens `field` so that it also describes the values of `other`.
void mergeFields(Field& field, const Field& other);

class JsonFields {
public:
    JsonFields();
    ~JsonFields();
    JsonFields(const JsonFields&) = delete;
    JsonFields& operator=(const JsonFields&) = delete;

    enum class Found { Object, Array, Invalid };
    /// Sets the columns from `firstColumn` on in the last row. `isInBatch` says that the bytes behind `json` may be
    /// read. The numbers of the members that are among `decimals` were never doubles.
    Found pick(std::string_view json, bool isInBatch, const std::vector<std::string>& names, Rows& rows,
               std::size_t firstColumn, const std::vector<std::string>& decimals = {});
    /// The names of an object's members.
    std::vector<std::string> names(std::string_view json);

    /// Widens the field's type and adds to its children, so that it also describes this value, which may be JSON.
    void describe(const Value& value, Field& field);

    struct Reached {
        Value value;
        bool isJson = false;
    };
    /// What is at the path, as an SQL value, or as JSON text if `wantsJson`. It is empty if nothing is there.
    /// The path also leads into JSON that a text holds.
    std::optional<Reached> at(std::string_view json, const std::vector<PathStep>& path, bool wantsJson);
    /// Why at() could not open a wrapped field since the last call of this.
    QString takeProblem() { return std::exchange(m_problem, {}); }

private:
    QString m_problem;
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::sql
