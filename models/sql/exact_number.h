#pragma once
// Decimal arithmetic with 38 digits. Each operation is empty if its result has more. Pure; any thread.

#include "models/sql/value.h"

#include <optional>

namespace models::sql {

/// The number is `units` divided by ten `scale` times. It is packed because SQLite aligns the memory of an aggregate to
/// eight bytes only.
struct [[gnu::packed]] ExactNumber {
    __extension__ using Wide = __int128;
    enum class Rounding { Nearest, Down, Up, TowardZero };

    Wide units;
    int scale;

    /// `number` is a number or its digits. A double counts as its shortest digits.
    static std::optional<ExactNumber> of(const Value& number);
    [[nodiscard]] ExactNumber negated() const { return {-units, scale}; }
    [[nodiscard]] std::optional<ExactNumber> plus(const ExactNumber& other) const;
    [[nodiscard]] std::optional<ExactNumber> times(const ExactNumber& other) const;
    /// `other` must not be zero.
    [[nodiscard]] std::optional<ExactNumber> remainder(const ExactNumber& other) const;
    /// Keeps at most so many digits after the point. Halves go away from zero.
    [[nodiscard]] std::optional<ExactNumber> rounded(int places, Rounding rounding) const;
    [[nodiscard]] std::string text() const;
};

} // namespace models::sql
