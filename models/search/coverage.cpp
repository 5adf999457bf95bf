#include "models/search/coverage.h"

#include "models/base/format.h"
#include "models/serdes/decoder.h"

#include <QCoreApplication>
#include <QDateTime>

namespace models::search {
namespace {

using namespace Qt::StringLiterals;

struct CoverageText {
    Q_DECLARE_TR_FUNCTIONS(Coverage)
};

constexpr qsizetype kProblemsListedMax = 10;
constexpr qsizetype kReasonsKeptMax = 20, kReasonsListedMax = 3;
constexpr qsizetype kShortenedTopicsListedMax = 5;

int pluralCount(qint64 count) {
    return static_cast<int>(std::min<qint64>(count, std::numeric_limits<int>::max()));
}

QString withoutFullStop(const QString& sentence) {
    return sentence.endsWith(u'.') ? sentence.chopped(1) : sentence;
}

QString commonestReasons(const Reasons& reasons) {
    QStringList all = reasons.countByReason.keys();
    std::ranges::stable_sort(all, std::greater<>(), [&](const QString& why) { return reasons.countByReason[why]; });
    QStringList listed;
    for (const auto& why : all.mid(0, kReasonsListedMax))
        listed.append(withoutFullStop(why));
    return listed.join(u"; ");
}

void addUnreadParts(const Coverage& read, Caveats& to) {
    for (const auto& problem : read.problems)
        to.gaps.append(toText(read.topic, problem));
    if (read.moreProblems > 0)
        to.gaps.append(
            CoverageText::tr("%Ln more part(s) of %1 could not be read", nullptr, pluralCount(read.moreProblems))
                .arg(read.topic));
    if (!read.heldBack.isEmpty())
        to.gaps.append(CoverageText::tr("an open transaction holds back the newest messages of %1 in %n partition(s)",
                                        nullptr, pluralCount(read.heldBack.size()))
                           .arg(read.topic));
    if (read.remoteOffsets > 0 && read.isLocalByChoice)
        to.notes.append(CoverageText::tr("The oldest %1 offsets of %2 are in remote storage, and were skipped.")
                            .arg(format::count(read.remoteOffsets), read.topic));
    else if (read.remoteOffsets > 0)
        to.gaps.append(CoverageText::tr("the oldest %1 offsets of %2 are in remote storage (--remote reads them, which "
                                        "is slow and may be billed)")
                           .arg(format::count(read.remoteOffsets), read.topic));
}

void addUndecoded(const Coverage& read, Caveats& to) {
    if (const auto& some = read.unchecked; some.count > 0)
        to.gaps.append(CoverageText::tr("%Ln message(s) of %1 could not be decoded, and may match (%2)", nullptr,
                                        pluralCount(some.count))
                           .arg(read.topic, commonestReasons(some)));
    if (const auto& some = read.undecoded; some.count > 0)
        to.gaps.append(
            CoverageText::tr("%Ln message(s) of %1 could not be decoded (%2)", nullptr, pluralCount(some.count))
                .arg(read.topic, commonestReasons(some)));
    if (const auto& some = read.withheld; some.count > 0)
        to.gaps.append(CoverageText::tr("%Ln message(s) of %1 could not be masked, and had to be withheld (%2)",
                                        nullptr, pluralCount(some.count))
                           .arg(read.topic, commonestReasons(some)));
    if (read.skipped.hasCutLists)
        to.gaps.append(CoverageText::tr("a list in %1 was too long to compare").arg(read.topic));
    if (read.opaque > 0)
        to.notes.append(CoverageText::tr("Samsa does not know the format of %Ln message(s) of %1, so the result has "
                                         "only the stored bytes.",
                                         nullptr, pluralCount(read.opaque))
                            .arg(read.topic));
    if (!read.unknownTypes.isEmpty())
        to.notes.append(
            CoverageText::tr("The schema of %1 lacks %2, the type inside a Protobuf Any, so those fields have "
                             "numbers instead of names.")
                .arg(read.topic, read.unknownTypes.mid(0, kReasonsListedMax).join(u", ")));
}

void addNotesOnResult(const Coverage& read, qint64 found, QStringList& notes) {
    if (read.aborted > 0)
        notes.append(CoverageText::tr("The result includes %Ln message(s) of %1 from aborted transactions, which "
                                      "consumers of committed messages never get.",
                                      nullptr, pluralCount(read.aborted))
                         .arg(read.topic));
    if (read.open > 0)
        notes.append(CoverageText::tr("The result includes %Ln message(s) of %1 from open transactions, which may "
                                      "still be aborted.",
                                      nullptr, pluralCount(read.open))
                         .arg(read.topic));
    if (!read.knowsTransactions && found > 0)
        notes.append(CoverageText::tr("On this connection, Samsa cannot mark the messages of aborted and open "
                                      "transactions. Read only committed messages to leave them out."));
    if (!read.inheritedMasks.isEmpty())
        notes.append(CoverageText::tr("%1 holds dead letters of masked topics, so the result has substitutes for %2.")
                         .arg(read.topic, read.inheritedMasks.join(u", ")));
    if (read.withoutKey > 0)
        notes.append(CoverageText::tr("The latest values of %1 leave out %Ln message(s) without a key.", nullptr,
                                      pluralCount(read.withoutKey))
                         .arg(read.topic));
    if (read.halfDeletedKeys > 0)
        notes.append(CoverageText::tr("The latest values of %1 leave out %Ln key(s) with a tombstone in one partition "
                                      "and an older value in another. Kafka compacts each partition separately, so "
                                      "such a value stays until its own partition gets a tombstone.",
                                      nullptr, pluralCount(read.halfDeletedKeys))
                         .arg(read.topic));
}

/// It names the partition that has lost the most recent messages.
QString retentionNote(const Coverage& read) {
    const auto shortest = std::max_element(read.oldestMs.cbegin(), read.oldestMs.cend());
    if (*shortest < 0)
        return CoverageText::tr("%1 no longer begins at offset 0; earlier messages were deleted.").arg(read.topic);
    constexpr qint64 kHalfYearMs = 182LL * 24 * 3600 * 1000;
    const bool needsYear = std::abs(QDateTime::currentMSecsSinceEpoch() - *shortest) > kHalfYearMs;
    const QString time = needsYear ? format::dateTime(*shortest) : format::dayAndClock(*shortest, false);
    return CoverageText::tr("The oldest message in partition %3 of %1 is from %2; earlier messages were deleted.")
        .arg(read.topic, time, QString::number(shortest.key()));
}

QStringList retentionNotes(const QList<Coverage>& topics, qint64 found) {
    QStringList notes;
    for (const auto& read : topics)
        if (!read.oldestMs.isEmpty() && (read.hasTimeRange || found == 0))
            notes.append(retentionNote(read));
    if (const qsizetype more = notes.size() - kShortenedTopicsListedMax; more > 0) {
        notes.resize(kShortenedTopicsListedMax);
        notes.append(
            CoverageText::tr("Earlier messages were also deleted from %Ln more topic(s).", nullptr, pluralCount(more)));
    }
    return notes;
}

/// A message that could not be decoded may have any field.
QStringList missingNameNotes(const Evaluator::SkipCounts& skipped, qint64 found, bool hasUnchecked) {
    QStringList notes;
    for (const auto& [name, sought] : skipped.names) {
        const QString shown = QString::fromStdString(name).left(80);
        const bool isHeader = shown.startsWith(u"headers");
        if (sought.isSeen || (sought.similar.isEmpty() && (found > 0 || (hasUnchecked && !isHeader))))
            continue;
        const QString sentence = CoverageText::tr("No message has %1, among the %Ln message(s) that Samsa checked.",
                                                  nullptr, pluralCount(sought.messages))
                                     .arg(shown);
        notes.append(sentence + u' ' +
                     (sought.similar.isEmpty() ? CoverageText::tr("Check its spelling.")
                                               : CoverageText::tr("Did you mean %1?").arg(sought.similar)));
    }
    return notes;
}

} // namespace

Reasons Reasons::of(const serdes::Unread& unread) {
    Reasons reasons;
    for (const auto& [why, count] : unread.reasons())
        reasons.add(why, count);
    reasons.count = std::max(reasons.count, unread.count());
    return reasons;
}

void Reasons::add(const QString& why, qint64 messages) {
    count += messages;
    if (const QString line = why.section(u'\n', 0, 0);
        countByReason.size() < kReasonsKeptMax || countByReason.contains(line))
        countByReason[line] += messages;
}

void Reasons::add(const Reasons& other) {
    const qint64 sum = count + other.count;
    for (const auto& [why, messages] : other.countByReason.asKeyValueRange())
        add(why, messages);
    count = sum;
}

void Coverage::addProblem(const wire::ScanProblem& problem) {
    if (problems.size() < kProblemsListedMax)
        problems.append(problem);
    else
        ++moreProblems;
}

bool Coverage::takeOldest(const wire::ScanBatch& batch) {
    wire::RawRecord first;
    if (oldestMs.value(batch.partition, 0) >= 0 || !wire::RecordCursor(batch).next(first) || first.timestampMs < 0)
        return false;
    oldestMs.insert(batch.partition, first.timestampMs);
    return true;
}

void Coverage::addInheritedMasks(const QStringList& fields) {
    constexpr qsizetype kFieldsMax = 30; // Fields that repeat a masked value may have any name.
    for (const auto& field : fields)
        if (inheritedMasks.size() < kFieldsMax && !inheritedMasks.contains(field))
            inheritedMasks.append(field);
}

void Coverage::add(const Coverage& other) {
    for (const auto& problem : other.problems)
        addProblem(problem);
    moreProblems += other.moreProblems;
    heldBack += other.heldBack;
    remoteOffsets = std::max(remoteOffsets, other.remoteOffsets); // Both reads have skipped the same ones.
    isLocalByChoice = isLocalByChoice || other.isLocalByChoice;
    for (const auto& [partition, timeMs] : other.oldestMs.asKeyValueRange())
        oldestMs.insert(partition, std::max(timeMs, oldestMs.value(partition, -1)));
    hasTimeRange = hasTimeRange || other.hasTimeRange;
    unchecked.add(other.unchecked);
    undecoded.add(other.undecoded);
    withheld.add(other.withheld);
    opaque += other.opaque;
    (unknownTypes += other.unknownTypes).removeDuplicates();
    skipped.add(other.skipped);
    aborted += other.aborted;
    open += other.open;
    knowsTransactions = knowsTransactions && other.knowsTransactions;
    addInheritedMasks(other.inheritedMasks);
    withoutKey += other.withoutKey;
    halfDeletedKeys += other.halfDeletedKeys;
}

QStringList Caveats::lines() const {
    QStringList all = notes;
    for (const auto& gap : gaps)
        all.append(u"the result is incomplete: "_s + gap);
    return all;
}

Caveats caveatsOf(const QList<Coverage>& topics, qint64 found) {
    Coverage all;
    for (const auto& read : topics)
        all.add(read);
    Caveats caveats{.notes = missingNameNotes(all.skipped, found, all.unchecked.count > 0)};
    if (const QString onCondition = toText(all.skipped, found); !onCondition.isEmpty())
        caveats.notes.append(onCondition);
    for (const auto& read : topics) {
        addUnreadParts(read, caveats);
        addUndecoded(read, caveats);
        addNotesOnResult(read, found, caveats.notes);
        if (found == 0 && read.skipped.searchedAsBytes > 0)
            caveats.notes.append(
                CoverageText::tr("%Ln message(s) of %1 could not be decoded, so only the stored bytes were searched "
                                 "(%2).",
                                 nullptr, pluralCount(read.skipped.searchedAsBytes))
                    .arg(read.topic, withoutFullStop(read.skipped.whyAsBytes)));
    }
    caveats.notes += retentionNotes(topics, found);
    caveats.gaps.removeDuplicates();
    caveats.notes.removeDuplicates();
    return caveats;
}

QString toText(const QString& topic, const wire::ScanProblem& problem) {
    const QString partition = QString::number(problem.partition);
    const QString& why = problem.error.why;
    if (problem.partition < 0)
        return CoverageText::tr("%1 could not be read (%2)").arg(topic, why);
    if (problem.from < 0)
        return CoverageText::tr("partition %1 of %2 could not be read (%3)").arg(partition, topic, why);
    if (problem.to < 0)
        return CoverageText::tr("partition %1 of %2 could not be read from offset %3 onward (%4)")
            .arg(partition, topic, QString::number(problem.from), why);
    return CoverageText::tr("partition %1 of %2 could not be read from offset %3 to %4 (%5)")
        .arg(partition, topic, QString::number(problem.from), QString::number(problem.to - 1), why);
}

} // namespace models::search
