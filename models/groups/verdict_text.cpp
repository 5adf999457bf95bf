#include "models/groups/verdict_text.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/groups/text.h"

#include <QDateTime>
#include <cmath>

namespace models::groups {

using session::Assessment;
using session::Group;
using session::GroupHealth;
using session::Verdict;

namespace {

QString nameOf(const Assessment& judgement) {
    return QStringLiteral("%1-%2").arg(judgement.partition.topic).arg(judgement.partition.partition);
}

/// Whole seconds: a tenth that counts up draws the eye.
QString span(qint64 ms) { return format::duration(std::max<qint64>(0, ms - ms % 1000)); }

/// "a, since 14:02", or "a" when nobody knows since when.
QString timed(const QString& text, qint64 sinceMs, qint64 nowMs) {
    if (sinceMs <= 0)
        return text;
    const bool longAgo = nowMs - sinceMs > 20 * 3'600'000LL;
    return Text::tr("%1, since %2")
        .arg(text, longAgo ? format::dayAndClock(sinceMs, false) : zone::at(sinceMs).toString(QStringLiteral("HH:mm")));
}

bool hasNoOffsets(const Group& group) {
    return group.readsNothing() && groupHealth(group) <= GroupHealth::Fine;
}

/// "866 messages behind", or "At least 866 messages behind".
QString behindText(const Group& group) {
    QString text = (group.lag == 1 ? Text::tr("%1 message behind") : Text::tr("%1 messages behind"))
                       .arg(qualified(format::count(group.lag), group.lagCertainty));
    text[0] = text[0].toUpper();
    return text;
}

} // namespace

QString groupHealthText(GroupHealth standing) {
    switch (standing) {
    case GroupHealth::Unknown:
        return Text::tr("not known yet");
    case GroupHealth::Fine:
        return Text::tr("fine");
    case GroupHealth::Recovering:
        return Text::tr("recovering");
    case GroupHealth::Lagging:
        return Text::tr("lagging");
    case GroupHealth::LagGrowing:
        return Text::tr("lag growing");
    case GroupHealth::Stalled:
        return Text::tr("stalled");
    case GroupHealth::Stopped:
        return Text::tr("stopped");
    case GroupHealth::Rewound:
        return Text::tr("rewound");
    }
    return {};
}

QString groupHealthText(const Group& group) {
    if (group.isReplay)
        return Text::tr("replay");
    if (hasNoOffsets(group))
        return Text::tr("no offsets");
    if (group.judgement.isPastEnd())
        return Text::tr("past the end");
    // "Not known yet" would promise that waiting helps.
    const GroupHealth health = groupHealth(group);
    const bool lasting = !group.pending && (!group.lagCertainty.isUpperBound() || group.judgement.uncommitted);
    return health == GroupHealth::Unknown && lasting ? Text::tr("unknown") : groupHealthText(health);
}

QString healthReason(const Group& group, qint64 nowMs) {
    if (group.lagCertainty.kind == Certainty::Kind::Stale)
        return Text::tr("These numbers are %1 old, because %2.")
            .arg(span(nowMs - group.lagCertainty.sinceMs), group.lagCertainty.reason);
    if (group.isReplay)
        return Text::tr("It holds the position of a replay that is running or was interrupted.");
    if (hasNoOffsets(group) && group.type == u"connect")
        return Text::tr("The workers of a Kafka Connect cluster.");
    if (hasNoOffsets(group))
        return group.members.isEmpty() ? Text::tr("Its offsets expired, or its topics were deleted.")
                                       : Text::tr("Its members have no partitions.");
    if (group.judgement.verdict >= Verdict::Warn)
        return verdictReason(group.judgement, group.lag, nowMs);
    if (!group.lagCertainty.isUpperBound() && !group.judgement.isPastEnd())
        return (group.lag < 0 ? Text::tr("The lag is unknown because %1.")
                              : Text::tr("The lag may be higher because %1."))
            .arg(group.lagCertainty.reason);
    switch (groupHealth(group)) {
    case GroupHealth::LagGrowing: {
        const auto growth = static_cast<qint64>(std::llround(std::max(1.0, group.lagPerSecond)));
        return timed(Text::tr("Lag growing by %1 per second").arg(format::count(growth)), group.paceSinceMs, nowMs) +
               u'.';
    }
    case GroupHealth::Recovering: {
        const QString behind = behindText(group);
        if (group.lagPerSecond > -1)
            return behind + u'.';
        const auto seconds = static_cast<qint64>(static_cast<double>(group.lag) / -group.lagPerSecond);
        return Text::tr("%1, about %2 to go").arg(behind, format::duration(seconds * 1000)) + u'.';
    }
    case GroupHealth::Lagging:
        return timed(Text::tr("%1, steady").arg(behindText(group)), group.paceSinceMs, nowMs) + u'.';
    case GroupHealth::Fine:
        if (group.judgement.verdict != Verdict::Ok && group.lag > 0)
            return Text::tr("Nearly caught up.");
        [[fallthrough]];
    default: return verdictReason(group.judgement, group.lag, nowMs);
    }
}

QString briefHealthReason(const Group& group, qint64 nowMs) {
    const Assessment& judgement = group.judgement;
    const QString since = span(nowMs - judgement.sinceMs);
    if (judgement.isPastEnd())
        return Text::tr("%1 ends before the committed offset.").arg(nameOf(judgement));
    if (judgement.verdict == Verdict::Warn)
        return Text::tr("The lag of %1 has not fallen for %2.").arg(nameOf(judgement), since);
    if (judgement.verdict != Verdict::Stall && judgement.verdict != Verdict::Stop)
        return healthReason(group, nowMs);
    if (judgement.uncommitted)
        return Text::tr("Nothing is committed in %1.").arg(nameOf(judgement));
    if (judgement.openTransactionAt >= 0)
        return Text::tr("An open transaction holds up %1.").arg(nameOf(judgement));
    return (judgement.verdict == Verdict::Stall ? Text::tr("%1 has not advanced for %2.")
                                                : Text::tr("Nobody has read %1 for %2."))
        .arg(nameOf(judgement), since);
}

QString healthState(GroupHealth standing) {
    switch (standing) {
    case GroupHealth::Unknown:
        return QStringLiteral("off");
    case GroupHealth::Fine:
    case GroupHealth::Recovering:
    case GroupHealth::Lagging:
        return QStringLiteral("ok");
    case GroupHealth::LagGrowing:
    case GroupHealth::Rewound:
    case GroupHealth::Stopped:
        return QStringLiteral("warning");
    case GroupHealth::Stalled:
        return QStringLiteral("error");
    }
    return {};
}

QString verdictText(Verdict verdict) {
    switch (verdict) {
    case Verdict::Unknown: return Text::tr("not known yet");
    case Verdict::Ok: return Text::tr("fine");
    case Verdict::Warn:
        return Text::tr("lag growing");
    case Verdict::Stall: return Text::tr("stalled");
    case Verdict::Stop: return Text::tr("stopped");
    case Verdict::Rewind:
        return Text::tr("rewound");
    }
    return {};
}

QString verdictReason(const Assessment& judgement, qint64 lag, qint64 nowMs) {
    const QString since = span(nowMs - judgement.sinceMs);
    const auto waiting = [&judgement] {
        return judgement.after == 1 ? Text::tr("1 message waiting")
                                    : Text::tr("%1 messages waiting").arg(format::count(judgement.after));
    };
    QString text;
    switch (judgement.verdict) {
    case Verdict::Unknown:
        if (judgement.isPastEnd())
            return Text::tr("Offset %1 of %2 is committed, but the partition ends at %3: the topic was recreated, or "
                            "has lost messages.")
                .arg(format::count(judgement.before), nameOf(judgement), format::count(judgement.after));
        if (judgement.uncommitted)
            return Text::tr("Nothing is committed in %1; up to %2.").arg(nameOf(judgement), waiting());
        return lag < 0 ? QString() : Text::tr("Waiting for more commits.");
    case Verdict::Ok:
        if (judgement.deletedUnread > 0)
            return Text::tr("Messages of %1 were deleted before the group read them.").arg(nameOf(judgement));
        if (lag == 0)
            return Text::tr("Fully caught up.");
        return judgement.hasReader ? Text::tr("Keeping up: its lag keeps returning to near zero.")
                                   : Text::tr("Its consumers stopped a moment ago.");
    case Verdict::Warn:
        text = Text::tr("The lag of %1 has not fallen for %2: it went from %3 to %4")
                   .arg(nameOf(judgement), since, format::count(judgement.before), format::count(judgement.after));
        break;
    case Verdict::Stall:
        text = Text::tr("The consumer of %1 has not advanced for %2; %3").arg(nameOf(judgement), since, waiting());
        break;
    case Verdict::Stop:
        text = Text::tr("Nobody has read %1 for %2; %3").arg(nameOf(judgement), since, waiting());
        break;
    case Verdict::Rewind:
        text = Text::tr("The offset of %1 went back from %2 to %3, %4").arg(nameOf(judgement), format::count(judgement.before), format::count(judgement.after), format::age(nowMs - judgement.sinceMs));
        break;
    }
    if (judgement.openTransactionAt >= 0)
        text = Text::tr("An open transaction at offset %1 of %2 holds up read_committed consumers; %3")
                   .arg(format::count(judgement.openTransactionAt), nameOf(judgement), waiting());
    if (judgement.uncommitted)
        text = Text::tr("Nothing is committed in %1, although messages arrived %2 ago; up to %3")
                   .arg(nameOf(judgement), since, waiting());
    if (judgement.deletedUnread > 0)
        text += Text::tr("; earlier messages were deleted unread");
    if (judgement.partitions > 1)
        text += Text::tr("; %n more partition(s) affected", nullptr, judgement.partitions - 1);
    return text + u'.';
}

QString verdictState(Verdict verdict) {
    switch (verdict) {
    case Verdict::Unknown: return QStringLiteral("off");
    case Verdict::Ok: return QStringLiteral("ok");
    case Verdict::Warn:
    case Verdict::Stop:
    case Verdict::Rewind: return QStringLiteral("warning");
    case Verdict::Stall:
        return QStringLiteral("error");
    }
    return {};
}

QString lagTimeText(const Figure& timeLag) {
    if (timeLag.value < 0)
        return {};
    // A lower bound that is only the time since Samsa began to watch does not deserve seconds.
    const bool coarse = timeLag.certainty.kind == Certainty::Kind::AtLeast && timeLag.value >= 60'000;
    const qint64 ms = coarse ? timeLag.value - timeLag.value % 60'000 : timeLag.value;
    return ms < 1000 ? Text::tr("0 s") : span(ms);
}

} // namespace models::groups
