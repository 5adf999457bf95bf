// Whether a quota holds a group back. Kafka tells only the throttled client, so the evidence is a quota that is too
// small for the load, beside the measured rate. A quota counts for each broker separately.
#include "models/diagnosis/examination.h"

#include "models/diagnosis/text.h"

#include <QMap>

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kThrottledMinMs = 40'000;
/// Apache Kafka sends a throttled client empty responses, so it may get well below its quota.
constexpr double kThrottledShareMin = 0.3;
/// What a consumer fetches of one partition by default. The broker then mutes it until the average fits the quota.
constexpr double kFetchBytes = 1 << 20;

/// What the members under one quota fetch from one broker, in bytes.
struct Fetching {
    Partitions partitions;
    Partitions behind;
    double neededPerSecond = 0;
    double backlog = 0;
    /// A pause follows the fetch that caused it, so with few large fetches the rate is known only within these.
    double lowPerSecond = 0;
    double highPerSecond = 0;
    bool isMeasured = true;
    /// Over the whole time, without regard to commits. It is a fair measure where many members share a quota.
    double overallPerSecond = 0;
    qint64 stillMs = 0;
};

void addFetching(const History& history, const Reader& reader, const PartitionHistory* partition, Fetching& fetching) {
    const double size = std::max(0.0, partition->log.bytesPerOffset);
    const qint64 fromMs = std::max(partition->ownerSinceMs, history.nowMs - 120'000);
    fetching.partitions.append(partition);
    fetching.neededPerSecond += size * writeRate({partition}, fromMs, history.nowMs);
    fetching.overallPerSecond += size * readRate({partition}, fromMs, history.nowMs);
    fetching.backlog += size * static_cast<double>(partition->lag);
    const bool isBehind = reader.trend == Trend::Growing || (reader.trend > Trend::CommitsRarely &&
                                                             history.nowMs - reader.behindSinceMs >= kThrottledMinMs);
    if (isBehind && isWaiting(history, *partition))
        fetching.behind.append(partition);
    QList<Commit> commits = reader.commits;
    commits.removeIf(
        [&](const Commit& each) { return each.timeMs < std::max(fromMs, isBehind ? reader.behindSinceMs : 0); });
    const qint64 quietMs = history.nowMs - (commits.isEmpty() ? fromMs : commits.last().timeMs);
    if (isBehind)
        fetching.stillMs = std::max(fetching.stillMs, std::min(quietMs, stillMs(history, *partition)));
    if (commits.size() < 3 || commits.last().timeMs - commits.first().timeMs < kThrottledMinMs / 2) {
        fetching.isMeasured = fetching.isMeasured && !isBehind;
        return;
    }
    const double withLast = size * readRate({partition}, commits.first().timeMs, commits.last().timeMs);
    const double withFirst = size * readRate({partition}, commits.first().beforeMs, commits.last().beforeMs);
    fetching.lowPerSecond += std::min(withLast, withFirst);
    fetching.highPerSecond += std::max(withLast, withFirst);
}

std::optional<QuotaFit> fitOf(const FetchQuota& quota, const Fetching& fetching) {
    const double limit = quota.bytesPerSecond;
    if (fetching.behind.isEmpty() || limit <= 0 || (fetching.neededPerSecond < limit && fetching.backlog < 60 * limit))
        return std::nullopt;
    if (!fetching.isMeasured) {
        const double pauseMs = 2000 * kFetchBytes * static_cast<double>(fetching.partitions.size()) / limit;
        if (static_cast<double>(fetching.stillMs) > pauseMs)
            return std::nullopt;
        const bool isNearLimit = fetching.overallPerSecond >= limit / 2 && fetching.overallPerSecond <= 1.3 * limit;
        return quota.user.isEmpty() || isNearLimit ? QuotaFit::Close : QuotaFit::Loose;
    }
    const auto isWithin = [&](double low, double high) {
        return fetching.highPerSecond >= low * limit && fetching.lowPerSecond <= high * limit;
    };
    if (isWithin(0.8, 1.3))
        return QuotaFit::Close;
    // However slow a member is, it could not keep up under a quota that is smaller than its load.
    const bool isTooSmall = quota.user.isEmpty() && fetching.neededPerSecond > limit && fetching.lowPerSecond < limit;
    return isTooSmall || isWithin(kThrottledShareMin, 1.8) ? std::optional(QuotaFit::Loose) : std::nullopt;
}

Finding quotaFinding(const FetchQuota& quota, const QString& evidence) {
    Finding finding{
        .cause = Cause::Throttled,
        .sentence = quota.isShared ? Text::tr("A quota may be throttling the group's consumers.")
                                   : Text::tr("A quota may be throttling the client %1.").arg(quota.clientId),
        .evidence = evidence,
        .next = {NextStep::Kind::Quota,
                 Text::tr("Raise the quota. The client's metric fetch-throttle-time-avg confirms throttling."),
                 {u"quota"_s, u"check"_s, u"--client-id"_s, quota.clientId}}};
    if (!quota.user.isEmpty()) {
        finding.evidence += u' ' + Text::tr("It applies only if the members log in as %1.").arg(quota.user);
        finding.next.command << u"--user"_s << quota.user;
    }
    return finding;
}

Finding byteQuotaFinding(const FetchQuota& quota, int broker, const Fetching& fetching) {
    const double measured = (fetching.lowPerSecond + fetching.highPerSecond) / 2;
    const QString limit = (quota.isShared ? Text::tr("The quota for %1 allows %2 from each broker, for all of that "
                                                     "user's clients together.")
                                          : Text::tr("The quota for %1 allows %2 from each broker."))
                              .arg(quota.entity, format::byteRate(quota.bytesPerSecond));
    const QString load =
        fetching.isMeasured
            ? Text::tr("The consumers read about %1 from broker %2, while producers write %3 to it.")
                  .arg(format::byteRate(measured), QString::number(broker), format::byteRate(fetching.neededPerSecond))
            : Text::tr("Broker %1 holds %2 of unread messages, and producers write %3 to it. The consumers commit too "
                       "rarely for Samsa to measure their rate, which is typical of throttling.")
                  .arg(QString::number(broker), format::bytes(static_cast<qint64>(fetching.backlog)),
                       format::byteRate(fetching.neededPerSecond));
    Finding finding = quotaFinding(quota, limit + u' ' + load);
    finding.figures = {{u"quotaBytesPerSecond"_s, quota.bytesPerSecond},
                       {u"readBytesPerSecond"_s, fetching.isMeasured ? QJsonValue(measured) : QJsonValue()},
                       {u"writtenBytesPerSecond"_s, fetching.neededPerSecond}};
    finding.broker = broker;
    return finding;
}

/// The client IDs whose fetches count against this quota.
QStringList clientsUnder(const History& history, const FetchQuota& quota) {
    if (!quota.isShared)
        return {quota.clientId};
    QStringList clients;
    for (const auto& each : history.quotas)
        if (each.entity == quota.entity && each.bytesPerSecond == quota.bytesPerSecond)
            clients.append(each.clientId);
    return clients;
}

QMap<int, Fetching> fetchingOf(const History& history, const QList<Reader>& readers, const QStringList& clients) {
    QMap<int, Fetching> byBroker;
    // The members of a share group have one reader together.
    for (const auto& reader : readers)
        if (history.isShare || (reader.member != nullptr && clients.contains(reader.member->clientId)))
            for (const auto* partition : reader.partitions)
                addFetching(history, reader, partition, byBroker[partition->log.leader.broker]);
    return byBroker;
}

} // namespace

void findThrottling(Examination& examination, const QList<Reader>& readers, QuotaFit fit) {
    const History& history = examination.history;
    const auto report = [&](const Partitions& partitions, const Finding& finding, bool isLikely) {
        const Partitions shown = examination.explain(partitions, Cause::Throttled, Text::tr("may be throttled"));
        const auto known = std::ranges::find(examination.findings, Cause::Throttled, &Finding::cause);
        if (known == examination.findings.end() && !shown.isEmpty()) {
            examination.add(finding, shown);
            auto& all = examination.findings;
            const auto slowness = std::ranges::find_if(all, [](const Finding& each) {
                return each.cause >= Cause::SlowMember && each.cause <= Cause::TooSlow;
            });
            if (isLikely && slowness != all.end())
                std::rotate(slowness, std::prev(all.end()), all.end());
            return;
        }
        for (const auto* each : shown)
            if (!known->partitions.contains(each->partition))
                known->partitions.append(each->partition);
    };
    for (const auto& quota : history.quotas) {
        const QStringList clients = clientsUnder(history, quota);
        const bool isJudged = clients.first() != quota.clientId;
        const auto byBroker = isJudged ? QMap<int, Fetching>() : fetchingOf(history, readers, clients);
        for (const auto& [broker, fetching] : byBroker.asKeyValueRange())
            if (fitOf(quota, fetching) == fit)
                report(fetching.behind, byteQuotaFinding(quota, broker, fetching),
                       quota.user.isEmpty() && fetching.highPerSecond >= kThrottledShareMin * quota.bytesPerSecond);
        if (fit == QuotaFit::Close || quota.requestPercent <= 0 || !quota.user.isEmpty())
            continue;
        // Nothing measures request time from outside, so only a small limit is worth naming.
        for (const auto& reader : readers)
            if (quota.requestPercent < 10 && reader.trend == Trend::Growing && reader.member != nullptr &&
                reader.member->clientId == quota.clientId)
                report(examination.waiting(reader.partitions),
                       quotaFinding(quota, Text::tr("The quota for %1 allows %2 % of the time of one broker thread. "
                                                    "Samsa cannot measure how much the client uses.")
                                               .arg(quota.entity, QLocale().toString(quota.requestPercent))),
                       false);
    }
}

} // namespace models::diagnosis
