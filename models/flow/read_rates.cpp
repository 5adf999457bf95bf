#include "models/flow/read_rates.h"

namespace models::flow {

namespace {

/// The rates of topics and producers cover the same time. A group that commits rarely needs longer.
constexpr qint64 kRateWindowMs = 10'000;
/// Kafka Streams commits every 30 seconds, so a shorter silence proves nothing while messages are waiting.
constexpr qint64 kSilenceMs = 45'000;
/// The members of a group commit at different moments, so a shorter span would count some of them and not others.
constexpr qint64 kShortestSpanMs = 4000;

} // namespace

void ReadRates::add(const session::GroupsSnapshot& groups, qint64 nowMs) {
    const auto before = std::exchange(m_histories, {});
    const bool continues = nowMs >= m_nowMs && nowMs - m_nowMs < kSilenceMs;
    m_nowMs = nowMs;
    for (const auto& group : groups.groups) {
        if (group.error || group.lagCertainty.kind == Certainty::Kind::Stale)
            continue;
        for (const auto& each : group.partitions) {
            History& history = m_histories[{group.id, each.partition.topic}];
            history.sinceMs = nowMs;
            history.sum += std::max<qint64>(each.committed, 0);
            history.partitions += each.committed >= 0 ? 1 : 0;
            history.isCaughtUp = history.isCaughtUp && each.lag == 0 && each.lagCertainty.isUpperBound();
        }
    }
    for (auto it = m_histories.begin(); continues && it != m_histories.end(); ++it)
        if (const auto old = before.constFind(it.key()); old != before.constEnd())
            advance(*it, *old);
}

void ReadRates::advance(History& history, const History& before) const {
    // A rewind, or the first commit in a partition, is not reading.
    if (history.partitions != before.partitions || history.sum < before.sum)
        return;
    history.sinceMs = before.sinceMs;
    history.commits = before.commits;
    if (history.sum > before.sum)
        history.commits.append({m_nowMs, history.sum});
    while (history.commits.size() > 2 && m_nowMs - history.commits.at(1).atMs > kRateWindowMs)
        history.commits.removeFirst();
}

double ReadRates::rate(const QString& group, const QString& topic) const {
    const auto history = m_histories.constFind({group, topic});
    if (history == m_histories.constEnd() || history->partitions == 0)
        return -1;
    const auto& commits = history->commits;
    const qint64 silentMs = m_nowMs - (commits.isEmpty() ? history->sinceMs : commits.last().atMs);
    const qint64 spanMs = commits.isEmpty() ? 0 : commits.last().atMs - commits.first().atMs;
    if (spanMs < kShortestSpanMs)
        return silentMs >= (history->isCaughtUp ? kShortestSpanMs : kSilenceMs) ? 0 : -1;
    const qint64 intervalMs = spanMs / (commits.size() - 1);
    if (silentMs >= std::max(kSilenceMs, 3 * intervalMs))
        return 0;
    // The next commit is overdue, so the old rate no longer holds.
    if (silentMs > 3 * intervalMs + kShortestSpanMs)
        return history->isCaughtUp ? 0 : -1;
    return static_cast<double>(commits.last().sum - commits.first().sum) * 1000 / static_cast<double>(spanMs);
}

} // namespace models::flow
