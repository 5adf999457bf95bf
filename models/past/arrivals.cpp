#include "models/past/arrivals.h"

#include "models/past/text.h"
#include "models/past/topic_log_private.h"
#include "models/timeline/timeline.h"

#include <algorithm>
#include <ranges>
#include <span>

namespace models::past {
namespace {

using timeline::Trail;

constexpr qint64 kForever = std::numeric_limits<qint64>::max();
/// Three messages that are stamped at least this far apart show how a reader follows the timestamps.
constexpr qint64 kFollowedApartMs = 45'000;

/// A message whose timestamp is the newest up to its offset, so that lookups go by it.
struct FoundMessage {
    qint64 offset = 0;
    qint64 timestampMs = 0;
    bool followsPause = false;
};

/// The times at which each of these ends had been reached.
Trail leastEndsOf(QList<Trail::Point> points, qint64 presentEnd) {
    std::ranges::stable_sort(points, {}, &Trail::Point::timeMs);
    Trail ends;
    for (const auto& [timeMs, offset] : std::as_const(points))
        if (offset > ends.last() && offset <= presentEnd)
            ends.note(timeMs, offset);
    return ends;
}

/// The times until which none of these ends had been passed.
Trail mostEndsOf(QList<Trail::Point> points) {
    std::ranges::stable_sort(points, {}, &Trail::Point::timeMs);
    for (qsizetype i = points.size() - 1; i > 0; --i)
        points[i - 1].offset = std::min(points[i - 1].offset, points[i].offset);
    Trail ends;
    for (const auto& [timeMs, offset] : std::as_const(points))
        ends.note(timeMs, offset);
    return ends;
}

/// Thinning may have guessed the two points beside a break, so a thinned point that moves gets a later offset.
QList<Trail::Point> upperBoundsOf(const Trail& watched) {
    const QList<Trail::Point>& points = watched.points;
    QList<Trail::Point> bounds = points;
    for (qsizetype i = 0; i + 1 < points.size() && points[i].timeMs < watched.observedFromMs; ++i)
        if (i == 0 || points[i].offset != points[i - 1].offset)
            bounds[i].offset = points[std::min(i + 2, points.size() - 1)].offset;
    return bounds;
}

Trail watchedEndsOf(const TopicLog& log, int partition, const timeline::Timeline* watched) {
    const timeline::Log* seen = watched != nullptr ? watched->logOf({log.topic, partition}) : nullptr;
    if (seen == nullptr)
        return {};
    const QString id = watched->topics.value(log.topic).id;
    const bool isRewound =
        seen->ends.lastMs() < log.facts.readMs && seen->ends.last() > log.facts.partitions[partition].end;
    return isRewound || (!id.isEmpty() && !log.facts.id.isEmpty() && id != log.facts.id) ? Trail() : seen->ends;
}

/// A time after which the series shows that a message arrived, although all are stamped well before it.
std::optional<qint64> lateArrivalMs(const TopicLog& log, const series::Pieces& written) {
    constexpr qint64 kPollsApartMaxMs = 30'000;
    qint64 newestMs = -1;
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        const PartitionFacts& facts = log.facts.partitions[number];
        const qint64 lastMs = log.partitions[number].lastMessageMs;
        if (lastMs < 0 && (facts.error || facts.end > 0))
            return std::nullopt;
        newestMs = std::max(newestMs, lastMs);
    }
    for (const series::Piece& piece : written | std::views::reverse) {
        const bool isInLog = std::min(piece.endMs, piece.startMs + kPollsApartMaxMs) <= log.facts.readMs;
        if (piece.amount > 0 && piece.startMs > newestMs + kClockSkewMs && isInLog)
            return piece.startMs;
    }
    return std::nullopt;
}

/// Judges the timestamps of one partition, between the messages that a witness saw soon after they were stamped.
class TimestampJudge {
public:
    /// The series does not tell which partition got a late message, so `lateArrivalMs` counts against each.
    TimestampJudge(const PartitionLog& log, const PartitionFacts& facts, std::optional<qint64> lateArrivalMs)
        : m_log(log)
        , m_facts(facts)
        , m_lateArrivalMs(lateArrivalMs) {}

    [[nodiscard]] QList<Arrivals::Doubt> doubts() const {
        const QList<FoundMessage> found = foundMessages();
        QList<Arrivals::Doubt> doubts = resentMessages(found);
        const auto isFresh = [this](const FoundMessage& message) { return ageMs(message) <= kClockSkewMs; };
        for (auto first = found.begin(); (first = std::find_if_not(first, found.end(), isFresh)) != found.end();) {
            const auto last = std::find_if(first, found.end(), isFresh);
            const FoundMessage* before = first == found.begin() ? nullptr : &*std::prev(first);
            if (const auto doubt = doubtOf({first, last}, before, last == found.end() ? nullptr : &*last))
                doubts.append(*doubt);
            first = last;
        }
        return doubts;
    }

private:
    [[nodiscard]] QList<FoundMessage> foundMessages() const {
        QMap<qint64, FoundMessage> found;
        const auto add = [&found](qint64 offset, qint64 timestampMs, bool followsPause) {
            FoundMessage& message = found[offset];
            message = {offset, std::max(message.timestampMs, timestampMs), message.followsPause || followsPause};
        };
        for (const auto& [timeMs, lookup] : m_log.lookups.asKeyValueRange())
            if (lookup.timestampMs >= 0)
                add(lookup.offset, lookup.timestampMs, lookup.timestampMs - timeMs > kClockSkewMs);
        if (m_log.firstMessageMs >= 0 && m_log.datedBegin == m_facts.begin)
            add(m_facts.begin, m_log.firstMessageMs, false);
        if (m_log.lastMessageMs >= 0 && m_facts.begin < m_facts.end)
            add(m_facts.end - 1, m_log.lastMessageMs, false);
        return found.values();
    }

    /// How long after its timestamp a witness first knew of the message.
    [[nodiscard]] qint64 ageMs(const FoundMessage& message) const {
        const auto& points = m_log.arrivals.leastEnds.points;
        const auto first = std::ranges::upper_bound(points, message.offset, {}, &Trail::Point::offset);
        return first == points.end() ? kForever : first->timeMs - message.timestampMs;
    }

    /// For how long after its timestamp Samsa saw the partition without the message.
    [[nodiscard]] qint64 absentMs(const FoundMessage& message) const {
        const auto& points = m_log.arrivals.mostEnds.points;
        const auto first = std::ranges::upper_bound(points, message.offset, {}, &Trail::Point::offset);
        qint64 absentMs = first == points.begin() ? 0 : std::prev(first)->timeMs - message.timestampMs;
        if (m_lateArrivalMs && message.offset == m_facts.end - 1 &&
            *m_lateArrivalMs - message.timestampMs < ageMs(message))
            absentMs = std::max(absentMs, *m_lateArrivalMs - message.timestampMs);
        return absentMs;
    }

    /// Kafka tells the newest timestamp, but only a sample tells whether the last message has it.
    [[nodiscard]] bool mayBeResent(const FoundMessage& message) const {
        return message.offset == m_facts.end - 1 &&
               m_log.findings.value(message.offset).firstMs < message.timestampMs - kClockSkewMs;
    }

    /// Single messages that arrived at an unknown time after a newer one. They say nothing about their neighbours.
    [[nodiscard]] QList<Arrivals::Doubt> resentMessages(const QList<FoundMessage>& found) const {
        QList<Arrivals::Doubt> doubts;
        for (const auto& [offset, finding] : m_log.findings.asKeyValueRange()) {
            const auto later = std::ranges::upper_bound(found, offset, {}, &FoundMessage::offset);
            if (finding.firstMs >= 0 && later != found.begin() &&
                finding.firstMs < std::prev(later)->timestampMs - kClockSkewMs)
                doubts.append({offset, offset + 1, Dating::Contradicted});
        }
        if (!found.isEmpty() && mayBeResent(found.last()) && absentMs(found.last()) > kClockSkewMs)
            doubts.append({m_facts.end - 1, m_facts.end, Dating::Contradicted});
        return doubts;
    }

    /// Whether the last messages were all read at the same age. A backlog grows or shrinks, so that age is the one
    /// that their timestamps had on arrival.
    [[nodiscard]] bool haveConstantAge(std::span<const FoundMessage> messages) const {
        constexpr qint64 kCommitsApartMs = 20'000;
        constexpr int kMessages = 3;
        const qint64 lastAgeMs = ageMs(messages.back());
        int count = 0;
        qint64 beforeMs = kForever;
        for (const FoundMessage& message : messages | std::views::reverse) {
            if (message.timestampMs > beforeMs)
                continue;
            if (lastAgeMs == kForever || std::abs(ageMs(message) - lastAgeMs) > kCommitsApartMs)
                break;
            if (++count == kMessages)
                return true;
            beforeMs = message.timestampMs - kFollowedApartMs;
        }
        return false;
    }

    /// No witness saw these messages soon. `before` and `after` are the fresh ones around them, or null.
    [[nodiscard]] std::optional<Arrivals::Doubt> doubtOf(std::span<const FoundMessage> messages,
                                                         const FoundMessage* before, const FoundMessage* after) const {
        const bool leadsToFresh = after != nullptr && !after->followsPause;
        const qint64 from = before != nullptr ? before->offset + 1 : 0;
        const qint64 to = after == nullptr ? m_facts.end : leadsToFresh ? messages.back().offset + 1 : after->offset;
        const auto isLate = [this](const FoundMessage& message) {
            return !mayBeResent(message) && absentMs(message) > kClockSkewMs;
        };
        if (std::ranges::any_of(messages, isLate) || (!leadsToFresh && haveConstantAge(messages)))
            return Arrivals::Doubt{from, to, Dating::Contradicted};
        if (before != nullptr)
            return std::nullopt;
        if (!leadsToFresh)
            return Arrivals::Doubt{from, to, Dating::Unconfirmed};
        // Where old timestamps give way to fresh ones, they leave a pause.
        for (const FoundMessage& message : messages | std::views::reverse)
            if (message.followsPause)
                return Arrivals::Doubt{from, message.offset, Dating::Unconfirmed};
        return std::nullopt;
    }

    const PartitionLog& m_log;
    const PartitionFacts& m_facts;
    const std::optional<qint64> m_lateArrivalMs;
};

void noteWitnessedEnds(TopicLog& log, int partition, const Witnesses& witnesses) {
    PartitionLog& kept = log.partitions[partition];
    const qint64 end = log.facts.partitions[partition].end;
    QList<Trail::Point> seen{{log.facts.readMs, end}};
    for (const Look& look : std::as_const(kept.looks))
        seen.append({look.timeMs, look.end});
    const Trail watched = watchedEndsOf(log, partition, witnesses.watched);
    kept.arrivals.mostEnds = mostEndsOf(seen + upperBoundsOf(watched));
    seen += watched.points;
    for (const GroupLog& reader : witnesses.readers)
        for (const GroupSpan& span : reader.spans)
            for (const Commit& commit : span.commits.value({log.topic, partition}))
                seen.append({commit.timeMs, commit.offset});
    kept.arrivals.leastEnds = leastEndsOf(seen, end);
}

} // namespace

void noteArrivals(TopicLog& log, const Witnesses& witnesses) {
    if (log.facts.hasAppendTimes)
        return;
    const auto arrivalMs = lateArrivalMs(log, witnesses.written);
    for (int number = 0; number < log.partitions.size(); ++number) {
        const PartitionFacts& facts = log.facts.partitions.at(number);
        if (facts.error)
            continue;
        noteWitnessedEnds(log, number, witnesses);
        log.partitions[number].arrivals.doubts = TimestampJudge(log.partitions[number], facts, arrivalMs).doubts();
    }
}

qint64 witnessedEndAt(const TopicLog& log, int partition, qint64 timeMs) {
    const auto& points = log.partitions[partition].arrivals.leastEnds.points;
    const auto next = std::ranges::upper_bound(points, timeMs, {}, &Trail::Point::timeMs);
    return next == points.begin() ? 0 : std::prev(next)->offset;
}

std::optional<DatedEnd> datedEndAt(const TopicLog& log, int partition, qint64 timeMs) {
    const auto end = endAt(log, partition, timeMs);
    if (!end)
        return std::nullopt;
    const Arrivals& arrivals = log.partitions[partition].arrivals;
    DatedEnd dated{*end};
    for (const Arrivals::Doubt& doubt : arrivals.doubts)
        if (doubt.from < *end && *end <= doubt.to)
            dated.dating = std::max(dated.dating, doubt.dating);
    if (dated.dating == Dating::Trusted)
        return dated;
    const auto& points = arrivals.mostEnds.points;
    const auto seen = std::ranges::lower_bound(points, timeMs, {}, &Trail::Point::timeMs);
    const qint64 most = seen == points.end() ? *end : std::min(*end, seen->offset);
    return witnessedEndAt(log, partition, timeMs) >= most ? DatedEnd{most} : dated;
}

qint64 latestBeginAt(const TopicLog& log, int partition, qint64 timeMs) {
    const QList<Look>& looks = log.partitions[partition].looks;
    const auto look = std::ranges::lower_bound(looks, timeMs, {}, &Look::timeMs);
    return look == looks.end() ? log.facts.partitions[partition].begin : look->begin;
}

QList<qint64> datingTimes(const TopicLog& log, int partition, const GroupLog& reader) {
    const qint64 newestMs = log.partitions.value(partition).lastMessageMs;
    if (newestMs < 0 || newestMs > log.facts.readMs - kClockSkewMs || reader.spans.isEmpty())
        return {};
    const QList<Commit> commits = reader.spans.last().commits.value({log.topic, partition});
    if (commits.size() < 2 || commits.last().timeMs <= newestMs + kClockSkewMs)
        return {};
    // The times are rounded, so that later calls can reuse their lookups.
    const qint64 roundMs = series::roundedDown(newestMs - kFollowedApartMs, series::kMinuteMs);
    return {roundMs - 2 * series::kMinuteMs, roundMs - series::kMinuteMs, roundMs};
}

QString whyMisdated() {
    return Text::tr("some messages arrived at other times than their timestamps say");
}

QString whyUnconfirmed() {
    return Text::tr("only their timestamps tell when the messages arrived");
}

} // namespace models::past
