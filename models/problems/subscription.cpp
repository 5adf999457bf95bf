#include "models/problems/subscription.h"

#include "models/base/names.h"

namespace models::problems {

bool Subscription::matches(const QString& subject) const {
    return pattern.isEmpty() || matchesGlob(pattern, subject, true);
}

bool Subscription::isSelective() const {
    const LimitSpec::Role role = specOf(kind).limit.role;
    return role == LimitSpec::Role::Defines || (role == LimitSpec::Role::Filters && limit > 0);
}

const Figure& Subscription::figureOf(const Problem& problem) const {
    return unit == Unit::Seconds ? problem.seconds : problem.value;
}

bool Subscription::isExceededBy(const Problem& problem) const {
    const Figure& figure = figureOf(problem);
    if (figure.value < 0 || figure.certainty.kind >= Certainty::Kind::Stale)
        return false;
    return specOf(kind).limit.isMinimum ? figure.value < limit : figure.value > limit;
}

bool Subscription::isMetBy(const Problem& problem) const {
    const Figure& figure = figureOf(problem);
    const bool isSure = specOf(kind).limit.isMinimum ? figure.certainty.isExact() : figure.certainty.isUpperBound();
    return figure.value >= 0 && isSure && !isExceededBy(problem);
}

bool Subscription::isClearedBy(const Problem& problem) const {
    const LimitSpec& spec = specOf(kind).limit;
    // The limit is divided first, because it may be close to the largest number.
    const qint64 margin = spec.marginUnits + limit / 100 * spec.marginPercent + limit % 100 * spec.marginPercent / 100;
    Subscription stricter = *this;
    stricter.limit = spec.isMinimum ? limit + margin : std::max(limit - margin, std::min(limit, spec.least));
    return stricter.isMetBy(problem);
}

bool Unchecked::concerns(const Subscription& each) const {
    if (mattersOnlyToPages)
        return false;
    return subscription.isEmpty() ? subject.isEmpty() || each.matches(subject) : subscription == each.id;
}

} // namespace models::problems
