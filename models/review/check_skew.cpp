// Partitions and brokers that hold far more than the others.
#include "models/review/disk_forecast.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

/// Whether one of `count` parts has at least four times the mean of the others.
bool dominates(double part, double total, qsizetype count) {
    constexpr double kFactor = 4;
    return part >= kFactor * (total - part) / static_cast<double>(count - 1);
}

/// Returns the topic's row of evidence if one partition dominates it.
std::optional<PlainRow> skewOf(const Facts& facts, const StoredTopic& topic) {
    if (topic.isManaged || topic.isTiered || topic.isIdle(facts.nowMs) || topic.logs.size() < 2 ||
        topic.largestPartitionBytes < kSkewBytesMin)
        return std::nullopt;
    client::TopicPartition largest;
    double bytes = 0;
    double written = 0;
    for (const auto& [partition, log] : topic.logs) {
        if (log.bytes < 0)
            return std::nullopt;
        if (log.bytes == topic.largestPartitionBytes)
            largest = partition;
        bytes += static_cast<double>(log.bytes);
        written += bytesWrittenIn(facts, partition, kGrowthDays);
    }
    // Partitions that were added later are small, but get their share of new messages.
    const auto largestBytes = static_cast<double>(topic.largestPartitionBytes);
    if (!dominates(largestBytes, bytes, topic.logs.size()) ||
        !dominates(bytesWrittenIn(facts, largest, kGrowthDays), written, topic.logs.size()))
        return std::nullopt;
    return PlainRow{topic.name,
                    {{topic.name},
                     idCell(largest.partition),
                     bytesCell(topic.largestPartitionBytes),
                     shareCell(largestBytes / bytes)}};
}

Result<Checked> checkSkewedPartitions(const Facts& facts) {
    if (!facts.directories || !facts.topicSettings)
        return std::unexpected(facts.directories ? facts.topicSettings.error() : facts.directories.error());
    Finding finding{
        .evidence = {Text::tr("One partition is at least four times as large as the others on average."),
                     {{{u"topic"_s, Text::tr("Topic")},
                       {u"partition"_s, Text::tr("Partition"), true},
                       {u"bytes"_s, Text::tr("Size"), true},
                       {u"share"_s, Text::tr("Share"), true}}}},
        .fix = {Text::tr("Only the producers can fix this. Let them use keys that spread better, or none.")}};
    auto& rows = finding.evidence.table.rows;
    for (const auto& topic : storedTopics(facts)) {
        if (const auto row = skewOf(facts, topic)) {
            rows.append(*row);
            finding.subjects.append(topic.name);
        }
    }
    if (rows.isEmpty())
        return Checked{{}, directoryCompleteness(facts)};
    finding.sentence =
        rows.size() == 1
            ? Text::tr("One partition holds %1 of %2.").arg(rows.first().cells.last().text, rows.first().key)
            : Text::tr("In %Ln topic(s), one partition holds far more than the others.", nullptr,
                       static_cast<int>(rows.size()));
    return Checked{{finding}, directoryCompleteness(facts)};
}

struct BrokerHolding {
    int id = -1;
    qint64 bytes = 0;
    double capacity = 0; ///< An elastic file system reports the largest integer.
    QMap<QString, qint64> byTopic = {};
};

QList<BrokerHolding> holdingsOf(const Facts& facts) {
    QList<BrokerHolding> holdings;
    for (const auto& [id, directories] : facts.directories->asKeyValueRange()) {
        BrokerHolding holding{id};
        for (const auto& directory : directories) {
            holding.capacity += static_cast<double>(std::max<qint64>(0, directory.totalBytes));
            for (const auto& [partition, replica] : directory.replicas.asKeyValueRange()) {
                if (replica.future)
                    continue;
                holding.bytes += replica.bytes;
                holding.byTopic[partition.topic] += replica.bytes;
            }
        }
        holdings.append(holding);
    }
    return holdings;
}

/// A broker with a larger disk may hold more.
bool holdsFarMore(const BrokerHolding& fullest, const BrokerHolding& emptiest) {
    constexpr double kFactor = 1.5;
    const double room = emptiest.capacity > 0 ? std::max(1.0, fullest.capacity / emptiest.capacity) : 1;
    return fullest.bytes - emptiest.bytes >= kSkewBytesMin &&
           static_cast<double>(fullest.bytes) >= kFactor * room * static_cast<double>(emptiest.bytes);
}

Finding skewedBrokersFinding(const QList<BrokerHolding>& holdings, const BrokerHolding& fullest,
                             const BrokerHolding& emptiest) {
    const qint64 gap = fullest.bytes - emptiest.bytes;
    const bool takesTenthOfDisk = fullest.capacity > 0 && static_cast<double>(gap) >= fullest.capacity / 10;
    Finding finding{.severity = takesTenthOfDisk ? Severity::Moderate : Severity::Minor,
                    .subjects = {brokerSubject(fullest.id)},
                    .sentence = Text::tr("Broker %1 holds %2, and broker %3 only %4.")
                                    .arg(QString::number(fullest.id), format::bytes(fullest.bytes),
                                         QString::number(emptiest.id), format::bytes(emptiest.bytes)),
                    .evidence = {Text::tr("The brokers differ by %1.").arg(format::bytes(gap)),
                                 {{{u"broker"_s, Text::tr("Broker")}, {u"bytes"_s, Text::tr("Size"), true}}}}};
    for (const auto& [topic, bytes] : fullest.byTopic.asKeyValueRange())
        if (bytes - emptiest.byTopic.value(topic) >= gap / 4)
            finding.subjects.append(topic);
    for (const auto& holding : holdings)
        finding.evidence.table.rows.append(
            {QString::number(holding.id), {{Text::tr("Broker %1").arg(holding.id)}, bytesCell(holding.bytes)}});
    return finding;
}

Result<Checked> checkSkewedBrokers(const Facts& facts) {
    if (!facts.directories || !facts.moves)
        return std::unexpected(facts.directories ? facts.moves.error() : facts.directories.error());
    if (const auto known = weakest(directoryCompleteness(facts), facts.topicVisibility); !known.isExact())
        return fail(ErrorCode::Refused, {}, known.reason);
    const auto holdings = holdingsOf(facts);
    if (holdings.size() < 2 || !facts.moves->isEmpty())
        return Checked();
    const auto [emptiest, fullest] = std::ranges::minmax(holdings, {}, &BrokerHolding::bytes);
    const auto rebalance = holdsFarMore(fullest, emptiest) ? rebalanceOf(facts) : std::nullopt;
    if (!rebalance)
        return Checked();
    // What no move can even out, such as one huge partition, is not a matter of placement.
    const auto [least, most] = std::ranges::minmax(rebalance->after.values());
    if (3 * (most - least) > 2 * (fullest.bytes - emptiest.bytes))
        return Checked();
    // If only the fullest broker's disk fills, that finding has the same cause.
    const auto filling = fillingDisks(volumesOf(facts), growthsOf(facts, storedTopics(facts))).volumes;
    if (filling.size() == 1 && filling.first().brokers == QList{fullest.id})
        return Checked();
    Finding finding = skewedBrokersFinding(holdings, fullest, emptiest);
    finding.fix = rebalance->fix;
    return Checked{{finding}};
}

} // namespace

QList<Check> skewChecks() {
    return {{u"skewed-partitions"_s, Area::Disks, Text::tr("skewed partitions"), checkSkewedPartitions},
            {u"skewed-brokers"_s, Area::Disks, Text::tr("skewed brokers"), checkSkewedBrokers},
            leaderCheck()};
}

} // namespace models::review
