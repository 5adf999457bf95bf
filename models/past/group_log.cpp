// The stored form of a group's log: a version, a checksum, and the compressed fields.
#include "models/past/group_log.h"

#include "models/past/group_span.h"

#include <QCryptographicHash>
#include <QDataStream>

namespace models::past {
namespace {

constexpr char kGroupLogVersion = 1;
constexpr qsizetype kGroupLogChecksumBytes = 8;
constexpr qint64 kAllCommitsKeptMs = 3'600'000;
constexpr qint64 kGroupLogKeptMs = 15 * 24 * 3'600'000LL;

QByteArray groupLogHead(const QByteArray& body) {
    return kGroupLogVersion + QCryptographicHash::hash(body, QCryptographicHash::Sha1).first(kGroupLogChecksumBytes);
}

/// Drops a commit only where its neighbours are close together and nothing happened between them. So every pause keeps
/// its first and last commit, and no pause appears that was none.
QList<Commit> thinnedCommits(const QList<Commit>& commits, const QList<MemberChange>& members, qint64 untilMs) {
    QList<Commit> kept;
    for (qsizetype index = 0; index < commits.size(); ++index) {
        const auto& commit = commits[index];
        if (kept.isEmpty() || index + 1 == commits.size() || commit.timeMs >= untilMs) {
            kept.append(commit);
            continue;
        }
        const auto& previous = commits[index - 1];
        const auto& next = commits[index + 1];
        const bool advances = previous.offset >= 0 && previous.offset < commit.offset && commit.offset < next.offset;
        const auto change = std::ranges::lower_bound(members, previous.timeMs, {}, &MemberChange::timeMs);
        const bool isNearChange = change != members.end() && change->timeMs <= next.timeMs;
        if (!advances || isNearChange || next.timeMs - kept.last().timeMs > GroupLog::kThinnedStepMs)
            kept.append(commit);
    }
    return kept;
}

void writeSpan(QDataStream& out, const GroupSpan& span, qint64 thinnedToMs) {
    out << span.fromMs << span.toMs << span.fromOffset << span.toOffset << span.membersKnownFromMs
        << span.hasAllPartitions << qint32(span.rebalancesMs.size());
    for (const qint64 timeMs : span.rebalancesMs)
        out << timeMs;
    out << qint32(span.commits.size());
    for (const auto& [partition, all] : span.commits.asKeyValueRange()) {
        const auto commits = thinnedCommits(all, span.members, thinnedToMs);
        out << partition.topic << partition.partition << qint32(commits.size());
        Commit last; // Differences compress much better.
        for (const auto& commit : commits) {
            out << commit.timeMs - last.timeMs << quint64(commit.offset) - quint64(last.offset) << commit.leaderEpoch;
            last = commit;
        }
    }
    out << qint32(span.members.size());
    for (const auto& [timeMs, member, hasLeft] : span.members) {
        out << timeMs << hasLeft << member.memberId << member.instanceId << member.clientId << member.host
            << qint32(member.assignment.size());
        for (const auto& partition : member.assignment)
            out << partition.topic << partition.partition;
    }
}

/// Reads a count, and calls `readOne` so many times, or until the bytes end.
template <class ReadOne>
void readCounted(QDataStream& in, ReadOne readOne) {
    qint32 count = 0;
    for (in >> count; count > 0 && in.status() == QDataStream::Ok; --count)
        readOne();
}

GroupSpan readStoredSpan(QDataStream& in) {
    GroupSpan span;
    in >> span.fromMs >> span.toMs >> span.fromOffset >> span.toOffset >> span.membersKnownFromMs >>
        span.hasAllPartitions;
    readCounted(in, [&] { in >> span.rebalancesMs.emplaceBack(); });
    readCounted(in, [&] {
        client::TopicPartition partition;
        in >> partition.topic >> partition.partition;
        Commit last;
        readCounted(in, [&] {
            quint64 laterMs = 0;
            quint64 further = 0;
            in >> laterMs >> further >> last.leaderEpoch;
            last.timeMs = qint64(quint64(last.timeMs) + laterMs);
            last.offset = qint64(quint64(last.offset) + further);
            span.commits[partition].append(last);
        });
    });
    readCounted(in, [&] {
        auto& change = span.members.emplaceBack();
        auto& member = change.member;
        in >> change.timeMs >> change.hasLeft >> member.memberId >> member.instanceId >> member.clientId >> member.host;
        readCounted(in, [&] {
            auto& partition = member.assignment.emplaceBack();
            in >> partition.topic >> partition.partition;
        });
    });
    return span;
}

/// The stored form of the last `keptMs` of the log.
QByteArray bytesOfLast(const GroupLog& log, qint64 keptMs, bool thins) {
    auto spans = log.spans;
    qint64 thinnedToMs = log.thinnedToMs;
    if (!spans.isEmpty()) {
        forgetBefore(spans, spans.last().toMs - keptMs);
        if (const qint64 untilMs = spans.last().toMs - kAllCommitsKeptMs; thins && spans.first().fromMs < untilMs)
            thinnedToMs = std::max(thinnedToMs, untilMs);
    }
    QByteArray fields;
    QDataStream out(&fields, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_0);
    out << log.group << log.source << log.isShare << log.hasProtocol << thinnedToMs << qint32(spans.size());
    for (const auto& span : std::as_const(spans))
        writeSpan(out, span, thinnedToMs);
    const QByteArray body = qCompress(fields);
    return groupLogHead(body) + body;
}

} // namespace

QByteArray toBytes(const GroupLog& log, qsizetype bytesMax) {
    constexpr qsizetype kBytesOfCommit = 24; // In memory. Thinning makes the lag approximate, so small logs stay whole.
    qsizetype commits = 0;
    for (const auto& span : log.spans)
        for (const auto& ofPartition : span.commits)
            commits += ofPartition.size();
    QByteArray bytes = bytesOfLast(log, kGroupLogKeptMs, commits * kBytesOfCommit > bytesMax);
    qint64 keptMs = log.spans.isEmpty() ? 0 : log.spans.last().toMs - log.spans.first().fromMs;
    keptMs = std::min(keptMs, kGroupLogKeptMs);
    while (bytes.size() > bytesMax && keptMs > GroupLog::kThinnedStepMs) {
        keptMs /= 2;
        bytes = bytesOfLast(log, keptMs, true);
    }
    return bytes;
}

GroupLog groupLogFromBytes(const QByteArray& bytes) {
    const QByteArray body = bytes.mid(1 + kGroupLogChecksumBytes);
    if (!bytes.startsWith(groupLogHead(body)))
        return {};
    QDataStream in(qUncompress(body));
    in.setVersion(QDataStream::Qt_6_0);
    GroupLog log;
    in >> log.group >> log.source >> log.isShare >> log.hasProtocol >> log.thinnedToMs;
    readCounted(in, [&] { log.spans.append(readStoredSpan(in)); });
    return in.status() == QDataStream::Ok && in.atEnd() ? log : GroupLog();
}

} // namespace models::past
