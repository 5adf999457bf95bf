#include "models/alerts/group_reading.h"

#include "models/alerts/text.h"

namespace models::alerts {

namespace {

Reading lagReading(const Rule& rule, const session::Group& group, qint64 nowMs) {
    const bool inTime = rule.measure == Rule::Measure::Seconds;
    Figure lag = inTime ? group.timeLagFigure(nowMs) : group.lagFigure();
    if (lag.value < 0 && lag.certainty.reason.isEmpty())
        return {std::nullopt, Text::tr("The group's lag is not known yet"), true};
    if (inTime && lag.value > 0)
        lag.value /= 1000;
    const QString amount = qualified(lagText(rule.measure, std::max<qint64>(lag.value, 0)), lag.certainty);
    const bool hasNoLag = group.lag == 0 && lag.certainty.isUpperBound();
    return figureReading(rule, lag,
                         hasNoLag ? Text::tr("The group has no lag") : Text::tr("The group is %1 behind").arg(amount));
}

Reading problemFreeReading(const Rule& rule, const session::Group& group) {
    const bool stalled = rule.kind == Kind::Stalled;
    const auto certainty = group.lagFigure().certainty;
    if (!certainty.isUpperBound() && !certainty.reason.isEmpty())
        return figureReading(rule, {-1, certainty}, {});
    if (rule.kind == Kind::Expired && certainty.isUpperBound())
        return {0, Text::tr("No message has expired unread")};
    // Only a group with members can be stalled, and only a partition without a member can be stopped.
    const bool isUndecided = std::ranges::any_of(group.partitions, [stalled](const auto& partition) {
        return partition.lag != 0 && partition.memberId.isEmpty() != stalled;
    });
    if (isUndecided || !certainty.isUpperBound())
        return {std::nullopt, Text::tr("Samsa has not watched the group for long enough"), true};
    return {0, stalled ? Text::tr("The group is not stalled") : Text::tr("The group is not stopped")};
}

} // namespace

Reading groupReading(const Rule& rule, const session::Group* group, const Certainty& completeness, qint64 nowMs) {
    // A group that the user named is missed when it is gone. One that matched a pattern has only stopped matching.
    const bool isNamed = rule.pattern.isEmpty();
    if (group == nullptr) {
        if (!completeness.isExact())
            return unknownReading(Text::tr("The group is not visible"), completeness);
        return isNamed ? unknownReading(Text::tr("The cluster does not list this group"))
                       : Reading{0, Text::tr("The group no longer exists")};
    }
    if (group->error)
        return unknownReading(group->error->why);
    if (!isNamed && group->readsNothing())
        return {0, Text::tr("The group reads no topic")};
    Reading reading = rule.kind == Kind::Lag ? lagReading(rule, *group, nowMs) : problemFreeReading(rule, *group);
    reading.awaited = reading.awaited || group->pending;
    return reading;
}

Reading patternReading(const Rule& rule, const QList<std::pair<QString, Reading>>& groups,
                       const Certainty& completeness) {
    const auto about = [](const QString& names, const Reading& reading) {
        return Text::tr("%1: %2", "groups, what is known of the first").arg(names, reading.text);
    };
    const std::pair<QString, Reading>* worst = nullptr;
    const std::pair<QString, Reading>* unchecked = nullptr;
    QStringList violating;
    bool awaited = false;
    for (const auto& each : groups) {
        const auto& [name, reading] = each;
        awaited = awaited || reading.awaited;
        if (!reading.value && unchecked == nullptr)
            unchecked = &each;
        if (reading.value && (worst == nullptr || reading.value > worst->second.value))
            worst = &each;
        if (reading.value && rule.isViolatedBy(*reading.value))
            violating.append(name);
    }
    if (worst != nullptr && !violating.isEmpty()) {
        const bool isLag = rule.kind == Kind::Lag;
        Reading reading{isLag ? worst->second.value : violating.size(), about(worst->first, worst->second), awaited,
                        isLag ? worst->second.certainty : Certainty()};
        violating.removeOne(worst->first);
        if (!violating.isEmpty())
            reading.text = Text::tr("%1. Also affected: %2").arg(reading.text, someOf(violating));
        if (unchecked != nullptr || !completeness.isExact())
            reading.certainty = Certainty::atLeast(Text::tr("not every group could be checked"));
        return reading;
    }
    if (unchecked != nullptr)
        return {std::nullopt, about(unchecked->first, unchecked->second), awaited, unchecked->second.certainty};
    if (!completeness.isExact())
        return unknownReading(Text::tr("Not every group is visible"), completeness);
    if (worst == nullptr)
        return rule.pattern == u"*" ? Reading{0, Text::tr("The cluster has no groups")}
                                    : unknownReading(Text::tr("No group matches this pattern"));
    if (std::ranges::any_of(groups, [](const auto& each) { return each.second.isMuted; }))
        return {0, Text::tr("Only muted problems are open")};
    if (rule.kind == Kind::Expired)
        return {0, Text::tr("No message has expired unread")};
    if (rule.kind != Kind::Lag)
        return {0, rule.kind == Kind::Stalled ? Text::tr("No group is stalled") : Text::tr("No group is stopped")};
    return {worst->second.value,
            worst->second.value == 0 ? Text::tr("No group is behind") : about(worst->first, worst->second), awaited,
            worst->second.certainty};
}

} // namespace models::alerts
