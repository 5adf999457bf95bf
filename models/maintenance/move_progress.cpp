#include "models/maintenance/move_progress.h"

#include "models/maintenance/cells.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kShortestSampleMs = 1000;
constexpr qint64 kLongestSampleMs = 60'000;

/// The bytes that have to pass through each throttle, which is a broker's ID and the name of one of its rates.
using ThrottledBytes = QMap<std::pair<int, QString>, qint64>;

struct RunningCopy {
    MoveOrigin origin;
    PlainCell from, to, state;
    qint64 total = 0;
    qint64 left = 0; ///< -1 if it is not known.
    ThrottledBytes throttled = {};
    bool blocked = false; ///< A broker that it needs is down.
    [[nodiscard]] QString key() const {
        return client::partitionName(origin.partition) + u' ' + QString::number(origin.broker);
    }
};

/// The directory and the size of the replica that is in use. The size is -1 if the broker did not answer.
std::pair<QString, qint64> storedOn(const BrokerReport& report, int broker, const client::TopicPartition& partition) {
    const auto directories = directoriesOf(report, broker);
    for (const auto& directory : directories)
        if (const auto found = directory.replicas.constFind(partition);
            found != directory.replicas.cend() && !found->future)
            return {directory.path, found->bytes};
    return {{}, directories.isEmpty() ? -1 : 0};
}

QList<RunningCopy> copiesBetweenBrokers(const BrokerReport& report) {
    QHash<QString, QSet<QString>> listed; // By topic and setting.
    for (const auto& [topic, settings] : report.throttledReplicas.asKeyValueRange())
        for (const auto& [name, value] : settings.asKeyValueRange())
            for (const auto& replica : value.split(u','))
                listed[topic + u' ' + name].insert(replica.trimmed());
    const auto isThrottled = [&listed](const client::TopicPartition& partition, const QString& list, int broker) {
        const auto replicas = listed.value(partition.topic + u' ' + list);
        return replicas.contains(u"*"_s) || replicas.contains(u"%1:%2"_s.arg(partition.partition).arg(broker));
    };
    QList<RunningCopy> copies;
    const auto moves = report.moves.value_or(client::OngoingMoves());
    for (const auto& [partition, move] : moves.asKeyValueRange()) {
        const auto now = report.moving.value(partition);
        const qint64 size = storedOn(report, now.leader, partition).second;
        RunningCopy copy{{partition},
                         withJson({brokerList(move.from)}, brokersToJson(move.from)),
                         withJson({brokerList(move.to)}, brokersToJson(move.to)),
                         codeCell("copying", Text::tr("copying"), CellState::Busy)};
        for (const int id : move.to) {
            if (const auto broker = report.brokers.value(id); !broker.up || broker.silent) {
                copy.state = codeCell("broker-down", Text::tr("broker %1 is down").arg(id), CellState::Warning);
                copy.blocked = true;
            }
            if (move.from.contains(id))
                continue;
            const qint64 copied = now.inSync.contains(id) ? size : storedOn(report, id, partition).second;
            const qint64 left = size < 0 || copied < 0 ? -1 : std::max<qint64>(0, size - copied);
            copy.total += size;
            copy.left = copy.left < 0 || left < 0 ? -1 : copy.left + left;
            if (left > 0 && isThrottled(partition, kFollowerReplicas, id))
                copy.throttled[{id, kFollowerThrottle}] += left;
            if (left > 0 && isThrottled(partition, kLeaderReplicas, now.leader))
                copy.throttled[{now.leader, kLeaderThrottle}] += left;
        }
        if (!report.moving.contains(partition))
            copy.state = codeCell("unknown", Text::tr("topic not visible"), CellState::Quiet);
        else if (now.leader < 0)
            copy.state = codeCell("no-leader", Text::tr("no leader"), CellState::Error);
        copies.append(copy);
    }
    return copies;
}

QList<RunningCopy> copiesBetweenDirectories(const BrokerReport& report) {
    QList<RunningCopy> copies;
    for (const int id : report.directories.keys())
        for (const auto& directory : directoriesOf(report, id))
            for (const auto& [partition, copy] : directory.replicas.asKeyValueRange()) {
                if (!copy.future)
                    continue;
                const auto [path, size] = storedOn(report, id, partition);
                copies.append({{partition, id, path},
                               {path},
                               {directory.path},
                               codeCell("copying", Text::tr("copying on broker %1").arg(id), CellState::Busy),
                               size,
                               std::max<qint64>(0, size - copy.bytes)});
            }
    return copies;
}

TimeLeft estimateTime(const BrokerReport& report, qint64 left, double bytesPerSecond, const ThrottledBytes& throttled) {
    double leastSeconds = 0;
    for (const auto& [throttle, bytes] : throttled.asKeyValueRange())
        if (const double rate = report.brokers.value(throttle.first).rates.value(throttle.second).toDouble(); rate > 0)
            leastSeconds = std::max(leastSeconds, static_cast<double>(bytes) / rate);
    const auto wholeSeconds = [](double seconds) { return static_cast<qint64>(std::clamp(seconds, 1.0, 1e12)) * 1000; };
    // A throttle lets bursts through, so a short measurement can be faster than it will allow in the long run.
    const double measured = left > 0 && bytesPerSecond > 0 ? static_cast<double>(left) / bytesPerSecond : -1;
    if (measured >= leastSeconds)
        return {TimeLeft::Basis::Measured, wholeSeconds(measured)};
    return leastSeconds >= 1 ? TimeLeft{TimeLeft::Basis::Throttle, wholeSeconds(leastSeconds)} : TimeLeft();
}

} // namespace

QString timeLeftText(const TimeLeft& time) {
    if (time.basis == TimeLeft::Basis::Unknown)
        return Text::tr("unknown");
    const QString duration = format::duration(time.ms);
    return time.basis == TimeLeft::Basis::Measured ? Text::tr("about %1").arg(duration)
                                                   : Text::tr("at least %1").arg(duration);
}

PlainCell timeLeftCell(const TimeLeft& time) {
    const QString certainty = time.basis == TimeLeft::Basis::Measured   ? u"estimate"_s
                              : time.basis == TimeLeft::Basis::Throttle ? u"at-least"_s
                                                                        : u"unknown"_s;
    return withJson(
        {timeLeftText(time), static_cast<double>(time.ms)},
        QJsonObject{{u"value"_s, time.ms < 0 ? QJsonValue() : QJsonValue(time.ms)}, {u"certainty"_s, certainty}});
}

QHash<QString, double> ProgressMeter::measure(const QHash<QString, qint64>& bytesLeft, qint64 nowMs) {
    const std::scoped_lock lock(m_mutex);
    auto earlier = std::exchange(m_samples, {});
    QHash<QString, double> rates;
    for (const auto& [key, left] : bytesLeft.asKeyValueRange()) {
        auto samples = earlier.take(key);
        if (left < 0)
            continue;
        samples.removeIf([nowMs](const auto& sample) { return nowMs - sample.first > kLongestSampleMs; });
        samples.append({nowMs, left});
        if (const auto [thenMs, then] = samples.constFirst(); nowMs - thenMs >= kShortestSampleMs)
            rates.insert(key, static_cast<double>(then - left) * 1000 / static_cast<double>(nowMs - thenMs));
        m_samples.insert(key, samples);
    }
    return rates;
}

MoveProgress moveProgress(const BrokerReport& report, ProgressMeter* meter, qint64 nowMs) {
    MoveProgress progress{{{{u"partition"_s, Text::tr("Partition")},
                            {u"from"_s, Text::tr("From")},
                            {u"to"_s, Text::tr("To")},
                            {u"left"_s, Text::tr("Left to copy"), true},
                            {u"copied"_s, Text::tr("Copied"), true},
                            {u"timeLeft"_s, Text::tr("Time left"), true,
                             Text::tr("From the progress of the last minute, or else from the throttle")},
                            {u"state"_s, Text::tr("State")}}}};
    const auto copies = copiesBetweenBrokers(report) + copiesBetweenDirectories(report);
    QHash<QString, qint64> bytesLeft;
    for (const auto& copy : copies)
        bytesLeft.insert(copy.key(), copy.left);
    const auto rates = meter != nullptr ? meter->measure(bytesLeft, nowMs) : QHash<QString, double>();
    ThrottledBytes throttled;
    double totalRate = 0;
    bool blocked = false;
    for (const auto& copy : copies) {
        const double rate = rates.value(copy.key());
        const double share = copy.left < 0     ? -1
                             : copy.total == 0 ? 1
                                               : 1 - static_cast<double>(copy.left) / static_cast<double>(copy.total);
        const auto time = copy.blocked ? TimeLeft() : estimateTime(report, copy.left, rate, copy.throttled);
        progress.origins.insert(copy.key(), copy.origin);
        progress.bytesLeft = copy.left < 0 || progress.bytesLeft < 0 ? -1 : progress.bytesLeft + copy.left;
        progress.table.rows.append({copy.key(),
                                    {{client::partitionName(copy.origin.partition)},
                                     copy.from,
                                     copy.to,
                                     bytesCell(copy.left),
                                     shareCell(share),
                                     timeLeftCell(time),
                                     copy.state}});
        for (const auto& [throttle, bytes] : copy.throttled.asKeyValueRange())
            throttled[throttle] += bytes;
        totalRate += rate;
        blocked = blocked || copy.blocked;
    }
    if (!blocked)
        progress.timeLeft = estimateTime(report, progress.bytesLeft, totalRate, throttled);
    return progress;
}

} // namespace models::maintenance
