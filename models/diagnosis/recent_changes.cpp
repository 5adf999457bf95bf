#include "models/diagnosis/recent_changes.h"

#include "models/diagnosis/reader.h"
#include "models/diagnosis/text.h"
#include "models/inventory/change_words.h"

#include <algorithm>

namespace models::diagnosis {

using namespace Qt::StringLiterals;
using inventory::Effect;
using timeline::ClusterChange;

namespace {

constexpr qint64 kChangeBeforeTroubleMs = 15 * 60'000;
/// Retention deletes only closed segments, and runs only every few minutes.
constexpr qint64 kChangeBeforeLossMs = 60 * 60'000;
/// A standstill is dated by the last commit, which may come this long before or after the change that stopped it.
constexpr qint64 kLastCommitSlackMs = 30'000;

QList<Effect> effectsBehind(Cause cause) {
    switch (cause) {
    case Cause::Stuck:
        return {Effect::Blocks, Effect::Throttles};
    case Cause::NoMembers:
    case Cause::Rebalancing:
        return {Effect::Blocks, Effect::Reassigns};
    case Cause::TooSlow:
    case Cause::SlowMember:
        return {Effect::Throttles};
    case Cause::Throttled:
        return {Effect::Throttles, Effect::MayThrottle};
    case Cause::Expired:
        return {Effect::ExpiresSooner};
    default:
        return {};
    }
}

/// A group that has kept reading these topics has not lost its access to them.
bool hasReadSince(const History& history, const QSet<QString>& topics, qint64 timeMs) {
    return std::ranges::any_of(history.partitions, [&](const PartitionHistory& each) {
        return topics.contains(each.partition.topic) && each.commits.firstMs() < each.commits.stillSinceMs() &&
               each.commits.stillSinceMs() > timeMs;
    });
}

std::optional<ClusterChange> changeBehind(const Finding& finding, const History& history) {
    const qint64 sinceMs = finding.sinceMs > 0 ? finding.sinceMs : watchedFromMs(history);
    const qint64 earliestMs =
        sinceMs - (finding.cause == Cause::Expired ? kChangeBeforeLossMs : kChangeBeforeTroubleMs);
    const auto isInTime = [&](const ClusterChange& change) {
        return change.fromMs <= sinceMs + kLastCommitSlackMs && change.toMs >= earliestMs;
    };
    inventory::GroupScope scope = inventory::scopeOf(history, {});
    for (const auto& partition : finding.partitions)
        scope.topics.insert(partition.topic);
    for (const auto& change : history.changes) {
        if (change.toMs < earliestMs)
            break;
        QList<Effect> effects = isInTime(change) ? effectsBehind(finding.cause) : QList<Effect>();
        if (effects.contains(Effect::Blocks) && hasReadSince(history, scope.topics, change.toMs + kLastCommitSlackMs))
            effects.removeOne(Effect::Blocks);
        if (auto part = effects.isEmpty() ? std::nullopt : affecting(scope, change, effects); part && isInTime(*part))
            return part;
    }
    return std::nullopt;
}

void nameChange(Finding& finding, const ClusterChange& change, qint64 nowMs) {
    const QString when = inventory::whenOf(change, nowMs);
    const QString lead = change.isOwn() ? Text::tr("A change that was made with Samsa %1 may be the cause.")
                                        : Text::tr("A change that another client made %1 may be the cause.");
    finding.evidence.remove(guessAtWaiting());
    finding.evidence =
        QStringList{lead.arg(when), inventory::sentenceOf(change), finding.evidence}.join(u' ').trimmed();
    finding.changeId = change.id;
    finding.figures.insert(u"changeId"_s, change.id);
    if (!change.canUndo)
        return;
    finding.crashesAtMessage = false; // A consumer that is denied access crashes at any message.
    finding.next.text = Text::tr("Undo that change if it was a mistake.");
    finding.next.command = inventory::undoCommandOf(change);
}

} // namespace

inventory::GroupScope scopeOf(const History& history) {
    inventory::GroupScope scope = inventory::scopeOf(history, {});
    for (const auto& each : history.partitions)
        scope.topics.insert(each.partition.topic);
    return scope;
}

void nameRecentChanges(Diagnosis& diagnosis, const History& history) {
    if (history.changes.isEmpty())
        return;
    for (Finding& finding : diagnosis.findings)
        if (isAlarming(finding.cause) && finding.changeId == 0)
            if (const auto change = changeBehind(finding, history))
                nameChange(finding, *change, history.nowMs);
}

bool advisesUndo(const Finding& finding) {
    return finding.changeId != 0 && finding.next.command.mid(0, 2).contains(u"undo");
}

QString guessAtWaiting() {
    return Text::tr(
        "The consumer may be waiting for something else, such as a database, or may be blocked on a message.");
}

} // namespace models::diagnosis
