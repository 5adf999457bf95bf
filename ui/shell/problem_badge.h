#pragma once
// The badge of tabs and of the switcher, which counts a cluster's open problems in the color of the worst.

#include "ui/shell/pieces.h"
#include "ui/shell/problem.h"

namespace ui::shell {

struct ProblemBadge {
    int count = 0;
    theme::Tone tone = theme::Tone::Warn;
    bool operator==(const ProblemBadge&) const = default;

    static ProblemBadge of(const QList<Problem>& problems);
    /// It takes no room while there is no problem. `prefix` stands before the number.
    [[nodiscard]] Piece piece(const theme::Theme& theme, const QString& prefix = {}) const;
    /// "3 problems", or nothing.
    [[nodiscard]] QString words() const;
};

} // namespace ui::shell
