// What the logs say: ends, and the messages of each step with the doubts about them. Pure.
#include "models/past/arrivals.h"
#include "models/past/passing_error.h"
#include "models/past/text.h"
#include "models/past/topic_log_private.h"

namespace models::past {
namespace {

constexpr qint64 kNoTimeIsSafe = std::numeric_limits<qint64>::max();
/// So few offsets make no spike, even if some of them belong to later steps.
constexpr qint64 kFewOffsets = 5;

bool isMisleading(const PartitionLog& log, qint64 offset, qint64 timeMs) {
    return timeMs > log.misleadingFromMs.value(offset, kNoTimeIsSafe);
}

QString reasonOfError(const Error& error, const QString& otherwise) {
    if (error == budgetError())
        return error.why;
    return error.code == ErrorCode::NotAuthorized ? Text::tr("this login is not allowed to describe the topic")
                                                  : otherwise;
}

/// Counts the steps of one partition.
class StepCounter {
public:
    StepCounter(const TopicLog& log, int partition, const Period& period)
        : m_log(log)
        , m_partition(partition)
        , m_facts(log.facts.partitions[partition])
        , m_kept(log.partitions[partition])
        , m_stepMs(period.stepMs)
        , m_retainedFromMs(retainedFromMs(log, partition)) {}

    [[nodiscard]] StepCount count(qint64 fromMs, qint64 toMs) const {
        if (fromMs < m_log.recreatedBeforeMs) {
            const qint64 sinceThen = toMs > m_log.recreatedBeforeMs ? count(m_log.recreatedBeforeMs, toMs).messages : 0;
            return {sinceThen > 0 ? sinceThen : -1, Text::tr("the topic has been recreated since")};
        }
        const auto first = datedEndAt(m_log, m_partition, fromMs), last = datedEndAt(m_log, m_partition, toMs);
        if (!first || !last || fromMs >= m_log.facts.readMs)
            return {-1, whyUnknown(first && !last ? toMs : fromMs)};
        const qint64 from = first->offset, to = last->offset;
        if (std::max(first->dating, last->dating) == Dating::Contradicted || to < from) {
            const bool isNear = to > from && witnessedEndAt(m_log, m_partition, fromMs + m_stepMs) >= from &&
                                witnessedEndAt(m_log, m_partition, toMs + m_stepMs) >= to;
            return {isNear ? to - from : -1, whyMisdated()};
        }
        if (to - from > kFewOffsets && mayHoldLaterOffsets(to, toMs))
            return {-1, whyCompacted()};
        if (to > from)
            return {to - from, whyApproximate(from, to, fromMs, toMs)};
        if (const QString doubt = whyNotEmpty(toMs); !doubt.isEmpty())
            return {-1, doubt};
        return {0, mayHaveHadOldMessages(*first, fromMs, toMs) ? whyUnconfirmed() : QString()};
    }

private:
    /// Steady old timestamps look like a topic that has gone silent, or whose readers advance while nothing is written.
    [[nodiscard]] bool mayHaveHadOldMessages(const DatedEnd& end, qint64 fromMs, qint64 toMs) const {
        if (end.dating == Dating::Trusted)
            return false;
        const qint64 witnessed = witnessedEndAt(m_log, m_partition, toMs);
        return end.offset == m_facts.end ||
               (toMs < m_log.facts.readMs && witnessed > witnessedEndAt(m_log, m_partition, fromMs));
    }

    [[nodiscard]] QString whyUnknown(qint64 timeMs) const {
        if (const auto lookup = lookupAt(m_log, m_partition, timeMs); lookup && timeMs < m_log.facts.readMs)
            return lookup->timestampMs > m_log.facts.readMs
                       ? Text::tr("a message with a future timestamp hides when the following ones were written")
                       : Text::tr("the timestamps are out of order");
        if (m_log.error)
            return reasonOf(*m_log.error);
        const bool isDated = m_kept.datedBegin == m_facts.begin || m_facts.begin == m_facts.end;
        if (!m_facts.error && isDated && timeMs < m_retainedFromMs)
            return m_facts.begin < m_facts.end && m_kept.firstMessageMs < 0
                       ? Text::tr("the messages have no timestamps")
                       : Text::tr("older messages have been deleted");
        if (const auto& error = m_facts.error ? m_facts.error : m_kept.error)
            return reasonOfError(*error, isPassing(*error)
                                             ? Text::tr("partition %1 has no reachable leader").arg(m_partition)
                                             : Text::tr("the broker refuses to look up times in partition %1 (%2)")
                                                   .arg(QString::number(m_partition), error->why));
        if (isInTieredStorage(m_facts, timeMs))
            return Text::tr("those messages are only in tiered storage");
        return Text::tr("Samsa has not read that period");
    }

    [[nodiscard]] QString whyUnchecked() const {
        if (m_log.sampleError == budgetError())
            return budgetError().why;
        return m_log.sampleError && m_log.sampleError->code == ErrorCode::NotAuthorized
                   ? Text::tr("this login is not allowed to read the messages, so their timestamps were not checked")
                   : Text::tr("the messages could not be sampled, so their timestamps were not checked");
    }

    [[nodiscard]] QString whyCompacted() const {
        return m_log.facts.isCompacted.has_value() || m_log.hasGaps
                   ? Text::tr("compaction removes messages from %1").arg(m_log.topic)
                   : Text::tr("this login is not allowed to read the settings of %1, so it may be compacted")
                         .arg(m_log.topic);
    }

    /// The samples nearest to the offsets [from, to], and those between.
    [[nodiscard]] auto findingsAround(qint64 from, qint64 to) const {
        auto first = m_kept.findings.lowerBound(from), last = m_kept.findings.lowerBound(to);
        if (first != m_kept.findings.begin())
            --first;
        if (last != m_kept.findings.end())
            ++last;
        return std::pair(first, last);
    }

    [[nodiscard]] qint64 disorderMs(qint64 from, qint64 to) const {
        qint64 largest = 0;
        for (auto [each, last] = findingsAround(from, to); each != last; ++each)
            largest = std::max(largest, each->disorderMs);
        return largest;
    }

    [[nodiscard]] bool mayFollowGap(const Lookup& lookup) const {
        return mayBeCompacted(m_log) && lookup.timestampMs >= 0 && lookup.offset > 0 &&
               !m_kept.findings.value(lookup.offset - 1).hasOffset;
    }

    /// A lookup skips the messages that compaction has removed. So if it has emptied the following steps, their offsets
    /// seem to belong to the step that ends here.
    [[nodiscard]] bool mayHoldLaterOffsets(qint64 to, qint64 toMs) const {
        const auto next = lookupAt(m_log, m_partition, toMs + m_stepMs);
        return next && next->offset == to && mayFollowGap(*next);
    }

    /// Whether a sample of the offsets [from, to) has a message that is stamped before this time.
    [[nodiscard]] bool hasOlderMessage(qint64 from, qint64 to, qint64 timeMs) const {
        return std::any_of(m_kept.findings.lowerBound(from), m_kept.findings.lowerBound(to),
                           [timeMs](const Finding& each) { return each.oldestMs >= 0 && each.oldestMs < timeMs; });
    }

    [[nodiscard]] QString whyApproximate(qint64 from, qint64 to, qint64 fromMs, qint64 toMs) const {
        if (m_log.isTransactional)
            return Text::tr("transaction markers and aborted messages count too");
        if (mayBeCompacted(m_log))
            return whyCompacted();
        const qint64 toleranceMs = std::max<qint64>(1000, m_stepMs / 10);
        if (disorderMs(from, to) > toleranceMs)
            return Text::tr("the timestamps are out of order");
        if (hasOlderMessage(from, to, fromMs - toleranceMs))
            return Text::tr("some messages arrived later than their timestamps say");
        if (toMs >= m_log.facts.readMs && !m_kept.lookups.isEmpty() &&
            m_kept.lookups.lastKey() > m_log.facts.readMs + kClockSkewMs)
            return Text::tr("some messages have future timestamps");
        const auto [first, last] = findingsAround(from, to);
        const bool isUnchecked = first == last
                                     ? m_log.sampleError.has_value()
                                     : std::all_of(first, last, [](const Finding& each) { return each.isDue; });
        return isUnchecked ? whyUnchecked() : QString();
    }

    /// Why a step without offsets may have had messages.
    [[nodiscard]] QString whyNotEmpty(qint64 toMs) const {
        const Lookup next = lookupAt(m_log, m_partition, toMs).value_or(Lookup());
        if (next.timestampMs < 0) // Nothing was written since.
            return {};
        if (mayFollowGap(next))
            return whyCompacted();
        if (const auto after = m_kept.findings.constFind(next.offset + 1);
            after != m_kept.findings.cend() && after->isDue)
            return whyUnchecked();
        if (next.timestampMs - disorderMs(next.offset, next.offset + 1) < toMs)
            return Text::tr("the timestamps are out of order");
        return {};
    }

    const TopicLog& m_log;
    const int m_partition;
    const PartitionFacts& m_facts;
    const PartitionLog& m_kept;
    const qint64 m_stepMs;
    const qint64 m_retainedFromMs;
};

/// How many messages the partition has ever had, or -1.
qint64 lifetimeMessages(const TopicLog& log, int partition) {
    const auto lookups = log.partitions.value(partition).lookups;
    return std::max(log.facts.partitions.value(partition).end, lookups.isEmpty() ? -1 : lookups.last().offset);
}

/// Each partition's share of all their messages. One whose size is not known gets an even share.
QList<double> lifetimeShares(const TopicLogs& logs, const QList<client::TopicPartition>& partitions) {
    QList<double> shares;
    double total = 0;
    for (const auto& [topic, partition] : partitions) {
        shares.append(static_cast<double>(lifetimeMessages(logs.value(topic), partition)));
        total += std::max(0.0, shares.last());
    }
    for (double& share : shares)
        share = share < 0 || total == 0 ? 1.0 / static_cast<double>(shares.size()) : share / total;
    return shares;
}

void addStep(series::Reconstruction& written, qint64 fromMs, qint64 toMs, const StepCount& count) {
    if (count.messages >= 0)
        written.pieces.append({fromMs, toMs, static_cast<double>(count.messages),
                               count.reason.isEmpty() ? series::Source::Reconstructed : series::Source::Approximate});
    if (count.reason.isEmpty())
        return;
    auto& doubts = written.doubts;
    const bool isUnknown = count.messages < 0;
    if (!doubts.isEmpty() && doubts.last().toMs == fromMs && doubts.last().isUnknown == isUnknown &&
        doubts.last().reason == count.reason)
        doubts.last().toMs = toMs;
    else
        doubts.append({fromMs, toMs, isUnknown, count.reason});
}

} // namespace

std::optional<Lookup> lookupAt(const TopicLog& log, int partition, qint64 timeMs) {
    if (partition < 0 || partition >= log.partitions.size())
        return std::nullopt;
    const qint64 end = log.facts.partitions[partition].end;
    if (timeMs >= log.facts.readMs)
        return end < 0 || (log.error && timeMs > log.facts.readMs) ? std::nullopt : std::optional(Lookup{end});
    const auto& lookups = log.partitions[partition].lookups;
    const auto next = lookups.upperBound(std::max<qint64>(0, timeMs));
    if (next == lookups.begin())
        return std::nullopt;
    const auto before = std::prev(next);
    if (timeMs == before.key() || timeMs <= before->timestampMs || before->offset == end)
        return *before;
    return next != lookups.end() && next->offset == before->offset ? std::optional(*next) : std::nullopt;
}

qint64 retainedFromMs(const TopicLog& log, int partition) {
    const PartitionFacts& facts = log.facts.partitions[partition];
    const PartitionLog& kept = log.partitions[partition];
    const bool isDated = kept.datedBegin == facts.begin;
    if (isDated && kept.firstMessageMs < 0) // The messages have no timestamps.
        return kNoTimeIsSafe;
    if (facts.begin == 0)
        return 0;
    // A deleted message may have had the same timestamp as the first one.
    const qint64 firstMs = isDated ? kept.firstMessageMs : facts.localFromMs;
    const qint64 fromMs = firstMs < 0 || firstMs == kNoTimeIsSafe ? kNoTimeIsSafe : firstMs + 1;
    const auto whole = std::find_if(kept.lookups.begin(), kept.lookups.end(),
                                    [&](const Lookup& lookup) { return lookup.offset >= facts.begin; });
    return whole == kept.lookups.end() ? fromMs : std::min(fromMs, whole.key());
}

bool isInTieredStorage(const PartitionFacts& facts, qint64 timeMs) {
    return facts.localBegin > facts.begin && (facts.localFromMs < 0 || timeMs <= facts.localFromMs);
}

bool mayBeCompacted(const TopicLog& log) {
    return log.facts.isCompacted.value_or(true) || log.hasGaps;
}

QString reasonOf(const Error& error) {
    return reasonOfError(error, error.code == ErrorCode::NotFound
                                    ? Text::tr("the topic does not exist")
                                    : Text::tr("the topic could not be described (%1)").arg(error.why));
}

void noteEarlierTopic(TopicLog& log, const series::Pieces& watched) {
    qint64 firstMs = log.facts.readMs;
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        const PartitionFacts& facts = log.facts.partitions[number];
        if (facts.begin != 0 || (facts.end > 0 && log.partitions[number].firstMessageMs < 0))
            return;
        if (facts.end > 0)
            firstMs = std::min(firstMs, log.partitions[number].firstMessageMs);
    }
    const auto isOfEarlierTopic = [firstMs](const series::Piece& piece) {
        return piece.amount > 0 && piece.endMs < firstMs - series::kMinuteMs;
    };
    if (!mayBeCompacted(log) && std::ranges::any_of(watched, isOfEarlierTopic))
        log.recreatedBeforeMs = std::max(log.recreatedBeforeMs, firstMs);
}

bool mayKnowMoreLater(const TopicLog& log) {
    const auto hasPassingError = [](const auto& each) { return each.error && isPassing(*each.error); };
    return hasPassingError(log) || std::ranges::any_of(log.facts.partitions, hasPassingError) ||
           std::ranges::any_of(log.partitions, hasPassingError);
}

std::optional<qint64> endAt(const TopicLog& log, int partition, qint64 timeMs) {
    const auto lookup = lookupAt(log, partition, timeMs);
    if (!lookup || std::max<qint64>(0, timeMs) < log.recreatedBeforeMs ||
        isMisleading(log.partitions[partition], lookup->offset, timeMs))
        return std::nullopt;
    return lookup->offset;
}

timeline::Trail knownEnds(const TopicLog& log, int partition) {
    timeline::Trail ends;
    if (partition < 0 || partition >= log.partitions.size())
        return ends;
    const PartitionLog& kept = log.partitions[partition];
    const qint64 readMs = log.facts.readMs;
    for (const auto& [timeMs, lookup] : kept.lookups.asKeyValueRange()) {
        if (timeMs >= readMs || isMisleading(kept, lookup.offset, timeMs))
            continue;
        const qint64 untilMs =
            std::min({lookup.timestampMs, readMs, kept.misleadingFromMs.value(lookup.offset, readMs)});
        if (std::max(timeMs, untilMs) < log.recreatedBeforeMs)
            continue;
        ends.note(std::max(timeMs, log.recreatedBeforeMs), lookup.offset);
        ends.note(std::max(timeMs, untilMs), lookup.offset);
    }
    if (const qint64 end = log.facts.partitions[partition].end; end >= 0)
        ends.note(readMs, end);
    return ends;
}

QList<StepCount> countsIn(const TopicLog& log, int partition, const Period& period) {
    if (partition < 0 || partition >= log.partitions.size())
        return QList<StepCount>(
            period.steps(),
            {-1, log.error ? reasonOf(*log.error) : Text::tr("the topic has no partition %1").arg(partition)});
    const StepCounter counter(log, partition, period);
    const auto boundaries = period.boundaries();
    QList<StepCount> counts;
    for (qsizetype step = 0; step < period.steps(); ++step)
        counts.append(counter.count(boundaries[step], boundaries[step + 1]));
    return counts;
}

QList<StepCount> countsIn(const TopicLogs& logs, const QList<client::TopicPartition>& partitions,
                          const Period& period) {
    constexpr double kNegligibleShare = 0.1;
    struct Sum {
        StepCount known = {0};
        double unknownShare = 0;
        QString whyUnknown = {};
        QString whyNotEmpty = {}; ///< An idle partition does not make the messages of the others doubtful.
    };
    QList<Sum> sums(period.steps());
    const auto shares = lifetimeShares(logs, partitions);
    const auto timesMs = period.boundaries();
    for (qsizetype i = 0; i < partitions.size(); ++i) {
        const TopicLog log = logs.value(partitions[i].topic);
        const int partition = partitions[i].partition;
        const auto counts = countsIn(log, partition, period);
        for (qsizetype step = 0; step < counts.size(); ++step) {
            const auto& [messages, reason] = counts[step];
            Sum& sum = sums[step];
            sum.known.messages += std::max<qint64>(0, messages);
            // Compaction makes every count approximate, so a partition that it may have emptied adds no more doubt.
            const auto from = messages < 0 && mayBeCompacted(log) ? endAt(log, partition, timesMs[step]) : std::nullopt;
            const bool mayBeEmptied = from && from == endAt(log, partition, timesMs[step + 1]);
            sum.unknownShare += messages < 0 && !mayBeEmptied ? shares[i] : 0;
            if (messages == 0 && !reason.isEmpty())
                sum.whyNotEmpty = reason;
            else if (QString& why = messages < 0 ? sum.whyUnknown : sum.known.reason; why.isEmpty())
                why = reason;
        }
    }
    QList<StepCount> counts;
    for (const auto& [known, unknownShare, whyUnknown, whyNotEmpty] : std::as_const(sums)) {
        const bool isUsable = known.messages > 0 && unknownShare <= kNegligibleShare;
        if (!whyUnknown.isEmpty())
            counts.append({isUsable ? known.messages : -1, whyUnknown});
        else
            counts.append(known.messages > 0 ? known : StepCount{0, whyNotEmpty});
    }
    if (partitions.isEmpty())
        counts.fill({-1, Text::tr("no partition is known")});
    return counts;
}

series::Reconstruction writtenIn(const TopicLogs& logs, const QList<client::TopicPartition>& partitions,
                                 const Period& period) {
    const auto counts = countsIn(logs, partitions, period);
    const auto boundaries = period.boundaries();
    series::Reconstruction written;
    for (qsizetype step = 0; step < counts.size(); ++step)
        addStep(written, boundaries[step], boundaries[step + 1], counts[step]);
    return written;
}

} // namespace models::past
