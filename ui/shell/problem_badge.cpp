#include "ui/shell/problem_badge.h"

#include "models/base/format.h"
#include "ui/shell/sidebar.h"

namespace ui::shell {

ProblemBadge ProblemBadge::of(const QList<Problem>& problems) {
    const bool isBad = std::ranges::find(problems, theme::Tone::Bad, &Problem::tone) != problems.end();
    return {countOf(problems), isBad ? theme::Tone::Bad : theme::Tone::Warn};
}

Piece ProblemBadge::piece(const theme::Theme& theme, const QString& prefix) const {
    return {.kind = tone == theme::Tone::Bad ? Piece::Kind::BadBadge : Piece::Kind::WarnBadge,
            .value = count > 0 ? QString(prefix + models::format::count(count)) : QString(),
            .color = theme.toneInk(tone),
            .face = theme::Face::SmallStrong};
}

QString ProblemBadge::words() const {
    return count > 0 ? Sidebar::tr("%Ln problem(s)", nullptr, count) : QString();
}

} // namespace ui::shell
