// Why members that do read still fall behind. A member with a backlog reads as fast as it can, so its rate is its
// capacity. The rate of any other member is only a lower bound for that.
#include "models/diagnosis/examination.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/overtaking.h"
#include "models/diagnosis/surge.h"
#include "models/diagnosis/text.h"

#include <QSet>
#include <cmath>

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

using Readers = QList<const Reader*>;

double lowerMedian(QList<double> values) {
    std::ranges::sort(values);
    return values.value((values.size() - 1) / 2);
}

bool keepsUp(const Reader& reader) {
    return reader.trend <= Trend::CommitsRarely;
}

/// The topics that take a noticeable part of the reader's time.
QSet<QString> busyTopicsOf(const Reader& reader) {
    QHash<QString, double> work;
    for (const auto* each : reader.partitions)
        work[each->partition.topic] +=
            std::max(writeRate({each}, reader.fromMs, reader.toMs), readRate({each}, reader.fromMs, reader.toMs));
    QSet<QString> topics;
    for (const auto& [topic, rate] : work.asKeyValueRange())
        if (rate >= 0.05 * std::max(reader.written, reader.read))
            topics.insert(topic);
    return topics;
}

Partitions partitionsOf(const Readers& readers) {
    Partitions all;
    for (const auto* each : readers)
        all += each->partitions;
    return all;
}

double sumOf(const Readers& readers, double Reader::* rate) {
    double sum = 0;
    for (const auto* each : readers)
        sum += each->*rate;
    return sum;
}

/// The waiting partitions of the readers, without those that were up to date at the last commit.
Partitions laggingOf(const Examination& examination, const Readers& readers) {
    Partitions lagging;
    for (const auto* reader : readers) {
        const Partitions waiting = examination.waiting(reader->partitions);
        Partitions late = waiting;
        const qint64 committedMs = reader->commits.isEmpty() ? reader->toMs : reader->commits.last().timeMs;
        late.removeIf([&](const auto* each) {
            return each->commits.last() >= static_cast<qint64>(each->log.ends.at(committedMs - 3000));
        });
        lagging += late.isEmpty() ? waiting : late;
    }
    return lagging;
}

/// How a reader compares with the members that read the same topics.
struct Comparison {
    double peersRead = 0;  ///< The usual rate of the faster ones.
    bool isSlower = false; ///< At least half of them are faster.
    bool isClose = false;  ///< But so little that they may be at their limit too.
    bool hasPeerThatKeepsUp = false;
};

/// The rate between the reader's commits since a time, or 0 if they are too close together.
double readSince(const Reader& reader, const Partitions& partitions, qint64 fromMs) {
    const auto first = std::ranges::lower_bound(reader.commits, fromMs, {}, &Commit::timeMs);
    return first == reader.commits.end() || reader.commits.last().timeMs - first->timeMs < 10'000
               ? 0
               : readRate(partitions, first->timeMs, reader.commits.last().timeMs);
}

Comparison compare(const Reader& reader, const QList<Reader>& readers) {
    const QSet<QString> topics = busyTopicsOf(reader);
    Comparison comparison;
    QList<double> faster;
    int peers = 0;
    for (const auto& peer : readers) {
        if (&peer == &reader || peer.member == nullptr || reader.member == nullptr)
            continue;
        Partitions shared = peer.partitions;
        shared.removeIf([&](const auto* each) { return !topics.contains(each->partition.topic); });
        QSet<QString> sharedTopics;
        for (const auto* each : std::as_const(shared))
            sharedTopics.insert(each->partition.topic);
        // A peer that is behind as well may have slowed down a little later, so its recent rate counts too.
        const bool isUpToDate =
            keepsUp(peer) && peer.wasCaughtUp && peer.behindSinceMs > (reader.fromMs + reader.toMs) / 2;
        const double rate = isUpToDate ? writeRate(shared, reader.fromMs, reader.toMs)
                                       : std::min(readSince(peer, shared, reader.fromMs),
                                                  readSince(peer, shared, reader.toMs - 20'000 - peer.usualWaitMs));
        if (sharedTopics != topics || rate <= 0)
            continue;
        ++peers;
        comparison.hasPeerThatKeepsUp = comparison.hasPeerThatKeepsUp || isUpToDate;
        if (rate >= (isUpToDate ? 1.05 : 1.6) * reader.read)
            faster.append(rate);
    }
    comparison.isSlower = !faster.isEmpty() && 2 * faster.size() >= peers;
    comparison.peersRead = lowerMedian(faster);
    comparison.isClose = comparison.peersRead < 1.25 * reader.read;
    return comparison;
}

struct HotPartition {
    const PartitionHistory* partition = nullptr;
    double rate = 0;
    double usual = 0; ///< Of the topic's other partitions.
};

QList<HotPartition> hotPartitionsOf(const Examination& examination, const Reader& reader) {
    const double seconds = static_cast<double>(reader.toMs - reader.fromMs) / 1000;
    QList<HotPartition> hot;
    for (const auto* each : laggingOf(examination, {&reader})) {
        const double rate = writeRate({each}, reader.fromMs, reader.toMs);
        if (rate < 0.25 * reader.written)
            continue;
        QList<double> others;
        for (const auto* other : examination.all())
            if (other != each && other->partition.topic == each->partition.topic && other->lag >= 0)
                others.append(writeRate({other}, reader.fromMs, reader.toMs));
        const double usual = lowerMedian(others);
        if (!others.isEmpty() && rate >= 2 * usual && (rate - usual) * seconds >= 4 * std::sqrt(rate * seconds))
            hot.append({each, rate, usual});
    }
    return hot;
}

qint64 behindSinceMs(const Readers& readers) {
    return std::ranges::min(readers, {}, &Reader::fellBehindMs)->fellBehindMs;
}

/// Says how much of the lag these readers hold.
QString shareText(const Examination& examination, const Readers& readers) {
    const QString share = format::percent(examination.shareOf(examination.reported(partitionsOf(readers))));
    return (readers.size() == 1 ? Text::tr("It holds %1 of the lag.") : Text::tr("They hold %1 of the lag."))
        .arg(share);
}

void addSlowMembers(Examination& examination, Readers slow, const QList<Reader>& readers, bool isProven) {
    if (slow.isEmpty())
        return;
    const Partitions shown = examination.explain(laggingOf(examination, slow), Cause::SlowMember,
                                                 Text::tr("slow member"), behindSinceMs(slow));
    if (shown.isEmpty())
        return;
    slow.removeIf([&](const Reader* each) { return examination.reported(each->partitions).isEmpty(); });
    std::ranges::stable_sort(slow, std::greater(), [](const Reader* each) { return lagOf(each->partitions); });
    QStringList names;
    for (const auto* each : std::as_const(slow))
        names.append(each->name);
    const Reader& worst = *slow.first();
    const double share = examination.shareOf(examination.reported(partitionsOf(slow)));
    const double peersRead = compare(worst, readers).peersRead;
    QString sentence = Text::tr("%1 may also be slower than the other members.").arg(someNames(names));
    if (isProven)
        sentence = (slow.size() == 1 ? Text::tr("%1 is slower than the other members.")
                                     : Text::tr("%1 are slower than the other members."))
                       .arg(someNames(names)) +
                   u' ' + shareText(examination, slow);
    QString evidence = Text::tr("%1 on %2 reads %3, while producers write %4 to its partitions.")
                           .arg(worst.name, worst.member->host, format::rate(worst.read), format::rate(worst.written));
    evidence += u' ' + (peersRead > 0 ? Text::tr("Other members read %1 each.").arg(format::rate(peersRead))
                                      : Text::tr("The others have less to read, so their speed is not known."));
    examination.add({.cause = Cause::SlowMember,
                     .sentence = sentence,
                     .evidence = evidence,
                     .figures = {{u"host"_s, worst.member->host},
                                 {u"clientId"_s, worst.member->clientId},
                                 {u"share"_s, share},
                                 {u"readPerSecond"_s, worst.read},
                                 {u"writtenPerSecond"_s, worst.written},
                                 {u"othersReadPerSecond"_s, peersRead > 0 ? QJsonValue(peersRead) : QJsonValue()}},
                     .next = {NextStep::Kind::Member,
                              Text::tr("Check that member's host and log."),
                              {u"group"_s, u"describe"_s, examination.history.group}},
                     .sinceMs = behindSinceMs(slow),
                     .memberId = worst.member->id},
                    shown);
}

void addHotPartitions(Examination& examination, const Readers& owners, const QList<HotPartition>& hot) {
    if (hot.isEmpty())
        return;
    Partitions partitions;
    for (const auto& each : hot)
        partitions.append(each.partition);
    const qint64 sinceMs = behindSinceMs(owners);
    Partitions shown = examination.explain(partitions, Cause::HotPartition, Text::tr("hot"), sinceMs);
    const QString names = Examination::namesOf(shown);
    const qsizetype hotCount = shown.size();
    for (const auto* each : examination.explain(laggingOf(examination, owners), Cause::HotPartition,
                                                Text::tr("behind a hot partition"), sinceMs))
        if (!shown.contains(each))
            shown.append(each);
    if (shown.isEmpty())
        return;
    const HotPartition first = hot.value(partitions.indexOf(shown.first()), hot.first());
    const Reader& owner =
        **std::ranges::find_if(owners, [&](const Reader* each) { return each->partitions.contains(first.partition); });
    Finding finding{
        .cause = Cause::HotPartition,
        .sentence = (hotCount == 1 ? Text::tr("%1 gets far more messages than the topic's other partitions.")
                                   : Text::tr("%1 get far more messages than the other partitions."))
                        .arg(names),
        .evidence = Text::tr("The hot partition gets %1, and a typical one gets %2. Its member, %3, reads %4 in total.")
                        .arg(format::rate(first.rate), format::rate(first.usual), owner.name, format::rate(owner.read)),
        .figures = {{u"writtenPerSecond"_s, first.rate},
                    {u"othersWrittenPerSecond"_s, first.usual},
                    {u"readPerSecond"_s, owner.read}},
        .next = {NextStep::Kind::Keys,
                 Text::tr("Find the keys that fill the partition, and spread them out. More members would not help, "
                          "because only one can read a partition."),
                 {u"topic"_s, u"describe"_s, first.partition->partition.topic}},
        .sinceMs = sinceMs,
        .memberId = first.partition->memberId};
    if (hotCount == 0) {
        finding.sentence = Text::tr("Its member is busy with a hot partition of another topic.");
        finding.next.kind = NextStep::Kind::Member;
    }
    examination.add(finding, shown);
}

QString addConsumersText(qint64 members, qint64 needed) {
    static constexpr std::array kAddOne{QT_TRANSLATE_NOOP("Diagnosis", "Add a second consumer."),
                                        QT_TRANSLATE_NOOP("Diagnosis", "Add a third consumer."),
                                        QT_TRANSLATE_NOOP("Diagnosis", "Add a fourth consumer."),
                                        QT_TRANSLATE_NOOP("Diagnosis", "Add a fifth consumer.")};
    if (needed == members + 1 && members <= std::ssize(kAddOne))
        return Text::tr(kAddOne.at(static_cast<std::size_t>(members - 1)));
    return Text::tr("Run %1 consumers instead of %2.").arg(format::count(needed), format::count(members));
}

/// Says how many members would keep up, and whether the partitions allow that many.
NextStep moreMembers(const Examination& examination, const Readers& behind, const Partitions& load,
                     QJsonObject& figures) {
    constexpr double kHeadroom = 1.1;
    const History& history = examination.history;
    const qint64 members = history.members.size();
    QList<double> capacities;
    for (const auto* each : behind)
        capacities.append(history.isShare ? each->read / static_cast<double>(std::max<qint64>(1, members))
                                          : each->read);
    const double capacity = lowerMedian(capacities);
    if (members == 0 || capacity <= 0)
        return {.text = Text::tr("Make the consumers faster, or run more of them.")};
    QHash<QString, qint64> counts;
    for (const auto* each : load)
        ++counts[each->partition.topic];
    const auto largest = std::max_element(counts.cbegin(), counts.cend());
    const qint64 partitions = *largest;
    const double written = writeRate(load, behind.first()->fromMs, behind.first()->toMs);
    const auto byLoad = static_cast<qint64>(std::ceil(kHeadroom * written / capacity));
    // Partitions are handed out whole, so the busiest member decides.
    const auto each = static_cast<qint64>(capacity * static_cast<double>(partitions) / std::max(written, 0.001));
    const qint64 needed = std::max(members + 1, history.isShare || each == 0 ? byLoad : (partitions + each - 1) / each);
    figures.insert(u"membersNeeded"_s, needed);
    figures.insert(u"partitions"_s, partitions);
    if (history.isShare || needed <= partitions)
        return {.text = addConsumersText(members, needed), .command = {u"group"_s, u"describe"_s, history.group}};
    return {NextStep::Kind::AddPartitions,
            Text::tr("It would take %1 members, but %2 has only %Ln partition(s). Make the members faster, or add "
                     "partitions, which moves keys to other partitions.",
                     nullptr, plural(partitions))
                .arg(format::count(needed), largest.key()),
            {u"topic"_s, u"add-partitions"_s, largest.key(), u"--total"_s, QString::number(needed)}};
}

/// All partitions of the topics in which these readers are busy.
Partitions loadOf(const Examination& examination, const Readers& readers) {
    QSet<QString> topics;
    for (const auto* each : readers)
        topics += busyTopicsOf(*each);
    Partitions load = examination.all();
    load.removeIf([&](const auto* each) { return !topics.contains(each->partition.topic); });
    return load;
}

/// The rate at which these partitions were read in the time before `untilMs`, or -1.
double earlierReadRate(const Partitions& partitions, qint64 untilMs) {
    QList<Commit> commits = commitsOf(partitions);
    commits.removeIf([&](const Commit& each) { return each.timeMs > untilMs || each.timeMs < untilMs - 120'000; });
    return commits.size() < 3 || commits.last().timeMs - commits.first().timeMs < 10'000
               ? -1
               : readRate(partitions, commits.first().timeMs, commits.last().timeMs);
}

/// The rise of one wave among many is no surge, and a rise does not explain readers that were losing messages before
/// it.
std::optional<Surge> surgeBehind(const Examination& examination, const Readers& growing) {
    if (std::ranges::any_of(growing, &Reader::hasWaves))
        return std::nullopt;
    const auto surge = findSurge(loadOf(examination, growing), examination.history.nowMs);
    const auto wasLosing = [&](const Reader* each) {
        return wasOvertakenBefore(examination.history, *each, surge->sinceMs);
    };
    return surge && std::ranges::all_of(growing, wasLosing) ? std::nullopt : surge;
}

void addSurge(Examination& examination, const Readers& behind, const QList<Reader>& readers, const Surge& surge) {
    // The readers may have coped with the first minutes of the rise, or have fallen behind before it.
    const qint64 fellBehindMs = behindSinceMs(behind);
    const qint64 sinceMs = fellBehindMs > 0 ? fellBehindMs : surge.sinceMs;
    const Partitions shown =
        examination.explain(laggingOf(examination, behind), Cause::Surge, Text::tr("falling behind"), sinceMs);
    if (shown.isEmpty())
        return;
    const Partitions load = loadOf(examination, behind);
    double read = 0;
    for (const auto& reader : readers)
        for (const auto* each : reader.partitions)
            read += load.contains(each) ? readRate({each}, reader.fromMs, reader.toMs) : 0;
    Finding finding{.cause = Cause::Surge,
                    .sentence = Text::tr("Producers write %1 times as much as before.")
                                    .arg(QLocale().toString(surge.now / surge.before, 'f', 1)),
                    .evidence = Text::tr("Since about %1, they have been writing %2, up from %3 in the previous %4.")
                                    .arg(momentText(surge.sinceMs, examination.history.nowMs), format::rate(surge.now),
                                         format::rate(surge.before), spanText(surge.baselineMs)),
                    .figures = {{u"writtenPerSecond"_s, surge.now},
                                {u"earlierWrittenPerSecond"_s, surge.before},
                                {u"readPerSecond"_s, read}},
                    .sinceMs = sinceMs};
    finding.evidence += u' ' + (read >= 0.9 * surge.before
                                    ? Text::tr("The group reads %1, which was enough before.")
                                    : Text::tr("The group reads %1, which would not have been enough before either."))
                                   .arg(format::rate(read));
    finding.next = moreMembers(examination, behind, load, finding.figures);
    if (finding.next.kind == NextStep::Kind::None)
        finding.next.kind = NextStep::Kind::Topic;
    examination.add(finding, shown);
}

void addTooSlow(Examination& examination, const Readers& behind, bool othersKeepUp) {
    const qint64 sinceMs = behindSinceMs(behind);
    const Partitions shown =
        examination.explain(laggingOf(examination, behind), Cause::TooSlow, Text::tr("falling behind"), sinceMs);
    if (shown.isEmpty())
        return;
    QStringList names;
    for (const auto* each : behind)
        names.append(each->name);
    const double read = sumOf(behind, &Reader::read), written = sumOf(behind, &Reader::written);
    Finding finding{
        .cause = Cause::TooSlow,
        .sentence = othersKeepUp
                        ? Text::tr("%1 can't keep up.").arg(someNames(names)) + u' ' + shareText(examination, behind)
                        : Text::tr("The group reads more slowly than messages arrive."),
        .evidence = (othersKeepUp ? Text::tr("In those partitions, producers write %1 and consumers read %2.")
                                  : Text::tr("Producers write %1, and all members together read %2."))
                        .arg(format::rate(written), format::rate(read)),
        .figures = {{u"writtenPerSecond"_s, written}, {u"readPerSecond"_s, read}},
        .sinceMs = sinceMs};
    if (const double earlier = earlierReadRate(partitionsOf(behind), sinceMs); earlier > 1.3 * read) {
        finding.evidence +=
            u' ' + Text::tr("They used to read %1, so something has slowed them down.").arg(format::rate(earlier));
        finding.figures.insert(u"earlierReadPerSecond"_s, earlier);
    }
    if (!examination.history.quotasAreKnown)
        finding.evidence += u' ' + Text::tr("Samsa could not check whether a quota throttles them.");
    finding.next = moreMembers(examination, behind, loadOf(examination, behind), finding.figures);
    examination.add(finding, shown);
}

} // namespace

void findBottlenecks(Examination& examination, const QList<Reader>& readers) {
    constexpr qint64 kLongCatchUpMs = 2 * 60'000;
    constexpr qint64 kPeersAwaitedMs = 40'000;
    Readers growing, slow, perhapsSlow, hotOwners, overloaded, overloadedAnyway;
    QList<HotPartition> hot;
    const bool othersKeepUp =
        std::ranges::any_of(readers, [](const Reader& each) { return each.trend <= Trend::Falling && each.read > 0; });
    // Members fall behind one after the other, and the first of them must not get the blame.
    const bool awaitsPeers = std::ranges::any_of(readers, [&](const Reader& each) {
        return each.trend == Trend::Unclear &&
               examination.history.nowMs - each.behindSinceMs < kPeersAwaitedMs + 2 * each.usualWaitMs;
    });
    for (const auto& reader : readers) {
        if (awaitsPeers && reader.toMs - reader.behindSinceMs < kPeersAwaitedMs + 2 * reader.usualWaitMs)
            continue;
        if (reader.trend != Trend::Falling && reader.trend != Trend::Growing)
            continue;
        const Comparison comparison = compare(reader, readers);
        if (reader.trend == Trend::Falling) {
            if (comparison.isSlower && comparison.peersRead >= 3 * reader.read &&
                catchUpMs(reader).first > kLongCatchUpMs)
                slow.append(&reader);
            continue;
        }
        growing.append(&reader);
        const auto own = examination.history.isShare ? QList<HotPartition>() : hotPartitionsOf(examination, reader);
        double ordinary = reader.written, hottest = 0;
        for (const auto& each : own) {
            ordinary -= each.rate - each.usual;
            hottest = std::max(hottest, each.rate);
        }
        hot += own;
        if (!own.isEmpty())
            hotOwners.append(&reader);
        if (comparison.isSlower) {
            slow.append(&reader);
            if (comparison.isClose && own.isEmpty())
                overloadedAnyway.append(&reader);
        } else if (own.isEmpty()) {
            overloaded.append(&reader);
            if (comparison.hasPeerThatKeepsUp)
                perhapsSlow.append(&reader);
        } else if (reader.read < 0.9 * ordinary || (!othersKeepUp && hottest < reader.read)) {
            overloadedAnyway.append(&reader);
        }
    }
    addSlowMembers(examination, slow, readers, true);
    addHotPartitions(examination, hotOwners, hot);
    if (growing.isEmpty())
        return;

    overloaded += overloadedAnyway;
    const auto surge = surgeBehind(examination, growing);
    const bool wasEnough =
        surge && !overloaded.isEmpty() &&
        sumOf(overloaded, &Reader::read) >= 0.9 * sumOf(overloaded, &Reader::written) * surge->before / surge->now;
    // Beside another cause, only a large rise is worth naming.
    if (wasEnough || (surge && surge->now >= 2 * surge->before))
        addSurge(examination, overloaded.isEmpty() ? growing : overloaded, readers, *surge);
    if (overloaded.isEmpty() || wasEnough)
        return;
    addTooSlow(examination, overloaded, overloaded.size() < readers.size() && (othersKeepUp || !slow.isEmpty()));
    if (slow.isEmpty() && perhapsSlow.size() == 1 && std::ranges::count_if(readers, keepsUp) == readers.size() - 1)
        addSlowMembers(examination, perhapsSlow, readers, false);
}

} // namespace models::diagnosis
