// How bad it is: when the group will have caught up, and when retention will begin to delete what it has not read.
#include "models/diagnosis/examination.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/text.h"
#include "models/topics/cleanup_settings.h"

#include <cmath>

namespace models::diagnosis {
namespace {

/// Rates drift, so a range is never narrower than this.
constexpr double kRateMargin = 1.15;
constexpr double kLongestForecastMs = 1e13;

Estimate unknownEstimate(const QString& detail) {
    return {.text = Text::tr("Not known yet"), .detail = detail};
}

qint64 durationMs(double amount, double perSecond) {
    return static_cast<qint64>(std::min(kLongestForecastMs, 1000 * amount / perSecond));
}

const Reader* ownerOf(const QList<Reader>& readers, const PartitionHistory* partition) {
    const auto found =
        std::ranges::find_if(readers, [&](const Reader& each) { return each.partitions.contains(partition); });
    return found == readers.end() ? nullptr : &*found;
}

/// The earliest time from now at which a message of this partition can be deleted unread. -1 stands for never at this
/// rate, and no value for unknown.
std::optional<qint64> expiryMs(const History& history, const PartitionHistory& partition, const Reader* reader) {
    const Retention& retention = partition.log.retention;
    if (!retention.isKnown)
        return std::nullopt;
    const double written =
        reader != nullptr && reader->hasWaves && reader->toMs > 0
            ? writeRate({&partition}, reader->fromMs, reader->toMs)
            : writeRate({&partition}, std::max(partition.log.ends.firstMs(), history.nowMs - 120'000), history.nowMs);
    // The part of what is written that is left unread. Unless that was measured, the group may read nothing at all.
    double unread = 1;
    if (reader != nullptr && reader->trend <= Trend::Steady)
        unread = 0;
    else if (reader != nullptr && (reader->trend == Trend::Growing || reader->trend == Trend::Rising) && written > 0)
        unread =
            std::clamp(kRateMargin * (1 - readRate({&partition}, reader->fromMs, reader->toMs) / written), 0.01, 1.0);
    qint64 earliestMs = -1;
    const auto consider = [&earliestMs](double room, double perSecond) {
        if (room > 0 && perSecond <= 0)
            return;
        const qint64 ms = room > 0 ? durationMs(room, perSecond) : 0;
        earliestMs = earliestMs < 0 ? ms : std::min(earliestMs, ms);
    };
    topics::CleanupSettings settings;
    settings.retentionMs = retention.ms;
    settings.retentionBytes = retention.bytes;
    if (deletesByAge(settings)) {
        if (partition.unreadSinceMs == 0)
            return std::nullopt;
        // Retention goes by timestamps, so messages that arrive with old ones expire sooner.
        const qint64 datedMs = partition.unreadTimestampMs > 0
                                   ? std::min(partition.unreadTimestampMs, partition.unreadSinceMs)
                                   : partition.unreadSinceMs;
        const qint64 lastKeptMs = expiresAtMs(settings, datedMs) - 1;
        consider(static_cast<double>(lastKeptMs - history.nowMs) / 1000, unread);
    }
    if (deletesBySize(settings)) {
        if (partition.log.bytesPerOffset <= 0 || history.nowMs - partition.log.ends.firstMs() < 5000)
            return std::nullopt;
        // The next message goes soonest if it is the last of its segment.
        consider(static_cast<double>(deletedAtLogBytes(settings, 0)) / partition.log.bytesPerOffset -
                     static_cast<double>(partition.log.ends.last() - partition.position),
                 kRateMargin * written * unread);
    }
    return earliestMs;
}

/// Between which times a group without members was last active. Kafka keeps its offsets from then on.
std::pair<qint64, qint64> lastActiveMs(const History& history, const Partitions& behind) {
    qint64 latestMs = history.departed.isEmpty() ? history.fromMs : history.departed.last().leftMs;
    if (!history.hasProtocol && !history.runs.isEmpty())
        latestMs = history.runs.last().toMs;
    if (latestMs != history.fromMs && latestMs != history.resumedMs)
        return {latestMs, latestMs};
    // It was still active at about the time when its oldest unread message was written, or later.
    qint64 earliestMs = latestMs;
    for (const auto* each : behind)
        if (each->hasCommit && each->unreadSinceMs > 0)
            earliestMs = std::min(earliestMs, each->unreadSinceMs);
    return {earliestMs, latestMs};
}

/// When Kafka forgets the offsets of a group without members, if that may come before messages expire in `messagesMs`,
/// which is -1 for never. Its next consumer then starts at auto.offset.reset, which by default passes over everything
/// that waits.
std::optional<Estimate> forecastForgetting(const Examination& examination, const Partitions& behind,
                                           qint64 messagesMs) {
    constexpr qint64 kDefaultRetentionMs = 7 * 86'400'000LL, kSameMomentMs = 1000;
    const History& history = examination.history;
    const auto isPausing = [&](const auto* each) { return examination.verdictOf(each).cause == Cause::Harmless; };
    if (!history.members.isEmpty() || history.isShare || history.commitsWithoutMembers(history.nowMs) ||
        std::ranges::all_of(behind, isPausing))
        return std::nullopt;
    const bool isKnown = history.offsetsRetentionMs > 0;
    const qint64 keptMs = isKnown ? history.offsetsRetentionMs : kDefaultRetentionMs;
    const auto [firstMs, lastMs] = lastActiveMs(history, behind);
    const qint64 earliestMs = std::max<qint64>(0, firstMs + keptMs - history.nowMs);
    const qint64 latestMs = lastMs + keptMs - history.nowMs;
    if ((messagesMs >= 0 && messagesMs + kSameMomentMs < earliestMs) || (latestMs <= 0 && !isKnown))
        return std::nullopt;
    const QString detail = isKnown ? Text::tr("Kafka then forgets the group's offsets.")
                                   : Text::tr("By default, Kafka then forgets the group's offsets.");
    if (latestMs <= 0)
        return Estimate{Estimate::Kind::Within, 0, -1, Text::tr("At any moment"), detail};
    const bool wasSeen = lastMs != history.fromMs && lastMs != history.resumedMs;
    // The bound must not hide messages that expire well before it.
    if (!wasSeen && messagesMs >= 0 && messagesMs < latestMs * 9 / 10 && earliestMs == 0)
        return std::nullopt;
    QString text = (wasSeen ? Text::tr("in about %1") : Text::tr("within %1")).arg(roundSpanText(latestMs));
    if (earliestMs > 0 && roundSpanText(earliestMs) != roundSpanText(latestMs))
        text = Text::tr("in %1 to %2").arg(roundSpanText(earliestMs), roundSpanText(latestMs));
    return Estimate{Estimate::Kind::Within, earliestMs, latestMs, text, detail};
}

bool isUnlimited(const PartitionHistory* partition) {
    return partition->log.retention == Retention{.isKnown = true};
}

/// Whether no limit applies to any unread message.
bool isKeptForever(const Partitions& partitions) {
    return std::ranges::any_of(partitions, isUnlimited) && std::ranges::all_of(partitions, [](const auto* each) {
               return isUnlimited(each) || (each->lag == 0 && !each->log.retention.isKnown);
           });
}

} // namespace

std::pair<qint64, qint64> catchUpMs(const Reader& reader) {
    const auto gainBetween = [&reader](qint64 fromMs, qint64 toMs) {
        return readRate(reader.partitions, fromMs, toMs) - writeRate(reader.partitions, fromMs, toMs);
    };
    const double gain = std::max(0.001, reader.read - reader.written);
    double fastest = gain * kRateMargin, slowest = gain / kRateMargin;
    const auto middle =
        std::ranges::lower_bound(reader.commits, (reader.fromMs + reader.toMs) / 2, {}, &Commit::timeMs);
    if (middle != reader.commits.end() && middle->timeMs < reader.toMs)
        for (const double half :
             {gainBetween(reader.fromMs, middle->timeMs), gainBetween(middle->timeMs, reader.toMs)}) {
            fastest = std::max(fastest, half);
            slowest = std::min(slowest, half);
        }
    // The reader has gone on since its last commit, so the lag at that commit is the most that remains.
    double remaining = 0;
    qint64 sinceCommitMs = 0;
    for (const auto* each : reader.partitions) {
        remaining += std::max(0.0, each->log.ends.at(reader.toMs) - each->commits.at(reader.toMs));
        if (!each->commits.isEmpty())
            sinceCommitMs = each->commits.points.last().timeMs - reader.toMs;
    }
    return {std::max<qint64>(0, durationMs(remaining, fastest) - sinceCommitMs),
            slowest > 0 ? durationMs(remaining, slowest) + reader.usualWaitMs : -1};
}

Estimate forecastCatchUp(const Examination& examination, const QList<Reader>& readers) {
    Estimate estimate{.kind = Estimate::Kind::Already, .text = Text::tr("It keeps up")};
    bool isUnknown = !examination.history.problem.isEmpty() || examination.history.fromMs == 0;
    for (const auto* partition : examination.reported(examination.all())) {
        const PartitionVerdict verdict = examination.verdictOf(partition);
        if (verdict.cause == Cause::None)
            continue;
        const Reader* reader = ownerOf(readers, partition);
        const Trend trend = reader != nullptr ? reader->trend : Trend::Unclear;
        if (trend == Trend::Falling && verdict.cause != Cause::Unknown) {
            const auto [earliestMs, latestMs] = catchUpMs(*reader);
            const bool isOpen = latestMs < 0 || (estimate.kind == Estimate::Kind::Within && estimate.latestMs < 0);
            estimate = {Estimate::Kind::Within, std::max(estimate.earliestMs, earliestMs),
                        isOpen ? -1 : std::max(estimate.latestMs, latestMs)};
        } else if (trend == Trend::Growing || trend == Trend::Steady || trend == Trend::Delayed ||
                   (isAlarming(verdict.cause) && verdict.cause != Cause::Rebalancing &&
                    verdict.cause != Cause::Throttled)) {
            return {.kind = Estimate::Kind::Never,
                    .text = Text::tr("Not at this rate"),
                    .detail = Text::tr("%1: %2", "a partition and its verdict")
                                  .arg(client::partitionName(partition->partition), verdict.text)};
        } else if (trend != Trend::CommitsRarely) {
            isUnknown = true;
        }
    }
    if (isUnknown)
        return unknownEstimate({});
    if (estimate.kind == Estimate::Kind::Within) {
        estimate.text = estimate.latestMs < 0
                            ? Text::tr("in %1 or more").arg(roundSpanText(estimate.earliestMs))
                            : Text::tr("in about %1").arg(roundSpanText((estimate.earliestMs + estimate.latestMs) / 2));
        estimate.detail = Text::tr("at the current rates");
    }
    return estimate;
}

Estimate forecastExpiry(const Examination& examination, const QList<Reader>& readers) {
    const History& history = examination.history;
    const PartitionHistory* first = nullptr;
    qint64 earliestMs = -1;
    bool isUnknown = !history.problem.isEmpty() || history.fromMs == 0;
    const Finding& gravest = examination.findings.first();
    const Partitions reported = examination.reported(examination.all());
    Partitions behind;
    for (const auto* partition : reported) {
        if (partition->deletedUnread > 0 ||
            (gravest.cause == Cause::Expired && gravest.partitions.contains(partition->partition)))
            return {.kind = Estimate::Kind::Already,
                    .text = Text::tr("Some already have"),
                    .detail = Text::tr("Messages of %1 were deleted before the group read them.")
                                  .arg(client::partitionName(partition->partition))};
        if (examination.verdictOf(partition).cause == Cause::None || partition->lag == 0)
            continue;
        behind.append(partition);
        const auto ms = partition->lag < 0 ? std::nullopt : expiryMs(history, *partition, ownerOf(readers, partition));
        isUnknown = isUnknown || !ms;
        if (ms && *ms >= 0 && (first == nullptr || *ms < earliestMs)) {
            first = partition;
            earliestMs = *ms;
        }
    }
    if (first != nullptr && earliestMs == 0)
        return {Estimate::Kind::Within, 0, -1, Text::tr("At any moment"),
                Text::tr("Unread messages in %1 are past the retention limit.")
                    .arg(client::partitionName(first->partition))};
    const auto forgetting = forecastForgetting(examination, behind, earliestMs);
    if (forgetting && (!isUnknown || history.offsetsRetentionMs > 0)) {
        if (isUnknown && forgetting->latestMs > 0) // Messages may expire at any time before that.
            return {Estimate::Kind::Within, 0, forgetting->latestMs,
                    Text::tr("within %1").arg(roundSpanText(forgetting->latestMs)), forgetting->detail};
        return *forgetting;
    }
    if (isUnknown)
        return unknownEstimate({});
    // The partitions in which the group keeps up may have limits, so the detail names those that have none.
    if (!behind.isEmpty() && std::ranges::all_of(behind, isUnlimited))
        return {.kind = Estimate::Kind::Never,
                .text = Text::tr("Never"),
                .detail = Text::tr("No retention limit applies to %1.").arg(Examination::namesOf(behind))};
    if (first == nullptr)
        return {.kind = Estimate::Kind::Never,
                .text = isKeptForever(reported) ? Text::tr("Never") : Text::tr("Not at this rate")};
    // Kafka deletes whole segments, some time after their last message has expired.
    return {Estimate::Kind::Within, earliestMs, -1, Text::tr("in about %1").arg(roundSpanText(earliestMs)),
            Text::tr("at the earliest, in %1, at the current rates").arg(client::partitionName(first->partition))};
}

} // namespace models::diagnosis
