#include "models/deadletters/letter_choice.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace models::deadletters {
namespace {

void linkToOldestChosen(std::span<ReadLetter*> ofOneOriginal) {
    const auto oldest = std::ranges::find_if(ofOneOriginal, &ReadLetter::isChosen);
    for (auto* letter : ofOneOriginal)
        if (oldest != ofOneOriginal.end() && letter != *oldest)
            letter->sentThrough = *oldest;
}

} // namespace

bool mentions(const DeadLetter& failure, const QString& text) {
    constexpr QStringView kCausedBy = u"Caused by: ";
    const auto namesIt = [&](QStringView line) {
        return line.startsWith(kCausedBy) &&
               line.sliced(kCausedBy.size()).split(u':').first().contains(text, Qt::CaseInsensitive);
    };
    return failure.message.contains(text, Qt::CaseInsensitive) ||
           std::ranges::any_of(QStringView(failure.stackTrace).split(u'\n'), namesIt);
}

ReadLetter& LetterChoice::note(const client::Record& record, bool isChosen, const QString& shownKey) {
    auto& letter = m_letters.emplace_back(ReadLetter{record.partition, record.offset, record.timestampMs, shownKey});
    letter.isChosen = isChosen;
    const auto failure = deadLetterOf(record.headers);
    if (!failure)
        return letter;
    letter.exception = *m_names.insert(failure->exception);
    letter.fromTopic = *m_names.insert(failure->topic);
    letter.fromPartition = failure->partition;
    letter.fromOffset = failure->offset;
    letter.original = originalIdOf(*failure, record);
    return letter;
}

void LetterChoice::sort() {
    std::ranges::sort(m_letters, {}, &ReadLetter::place);
}

ReadLetter* LetterChoice::find(int partition, qint64 offset) {
    const auto found = std::ranges::partition_point(
        m_letters, [&](const ReadLetter& each) { return each.place() < std::tie(partition, offset); });
    return found != m_letters.end() && found->place() == std::tie(partition, offset) ? &*found : nullptr;
}

qint64 LetterChoice::leaveOut(const Predicate& isUnwanted, std::optional<LeftOutLetters::Reason> reason) {
    qint64 count = 0;
    for (auto& letter : m_letters)
        if (letter.isChosen && isUnwanted(letter)) {
            letter.isChosen = false;
            letter.leftOutFor = reason;
            ++count;
        }
    return count;
}

void LetterChoice::markSent(ResendRecord& record) {
    const auto identityOfRead = [](const ReadLetter& letter) {
        return LetterIdentity{letter.partition,
                              letter.offset,
                              letter.timestampMs,
                              letter.original,
                              {letter.fromTopic, letter.fromPartition},
                              letter.fromOffset};
    };
    for (const auto& letter : m_letters)
        record.learn(identityOfRead(letter));
    for (auto& letter : m_letters) {
        const auto resends = record.resendsOf(identityOfRead(letter));
        letter.wasSent = !resends.isEmpty();
        if (letter.wasSent)
            letter.sentBy = resends.last().sender;
    }
}

void LetterChoice::linkOriginals() {
    std::vector<ReadLetter*> sorted;
    for (auto& letter : m_letters)
        if (letter.knowsOrigin())
            sorted.push_back(&letter);
    std::ranges::sort(sorted, {}, [](const ReadLetter* each) {
        return std::tuple_cat(std::tie(each->original, each->timestampMs), each->place());
    });
    for (auto first = sorted.begin(); first != sorted.end();) {
        const auto end = std::find_if(first, sorted.end(),
                                      [first](const ReadLetter* each) { return each->original != (*first)->original; });
        linkToOldestChosen({first, end});
        first = end;
    }
}

qint64 LetterChoice::countChosen(const Predicate& counts) const {
    return std::ranges::count_if(m_letters, [&](const ReadLetter& each) { return each.isChosen && counts(each); });
}

qint64 LetterChoice::countSharedOrigins() const {
    std::map<std::tuple<qint64, int, QString>, qint64> counts;
    for (const auto& letter : m_letters)
        if (letter.isChosen && letter.knowsOrigin())
            ++counts[letter.origin()];
    return countChosen([&counts](const ReadLetter& each) { return each.knowsOrigin() && counts[each.origin()] > 1; });
}

QStringList LetterChoice::causesMatching(const QString& text) const {
    std::set<QString> exceptions;
    for (const auto& letter : m_letters)
        if (letter.isChosen && letter.exception)
            exceptions.insert(*letter.exception);
    QStringList named, containing;
    for (const auto& exception : exceptions) {
        const QString title = exception.isEmpty() ? QStringLiteral("unknown error") : shortName(exception);
        if (text.compare(title, Qt::CaseInsensitive) == 0 || text.compare(exception, Qt::CaseInsensitive) == 0)
            named << exception;
        if (title.contains(text, Qt::CaseInsensitive) || exception.contains(text, Qt::CaseInsensitive))
            containing << exception;
    }
    return named.isEmpty() ? containing : named;
}

QList<sending::Range> LetterChoice::rangesOf(const Predicate& isInside) const {
    QList<sending::Range> ranges;
    bool isOpen = false;
    for (const auto& letter : m_letters) {
        const bool extends = isOpen && ranges.last().partition == letter.partition;
        isOpen = isInside(letter);
        if (isOpen && extends)
            ranges.last().until = letter.offset + 1;
        else if (isOpen)
            ranges.append({letter.partition, letter.offset, letter.offset + 1});
    }
    return ranges;
}

LetterPlan LetterChoice::plan() const {
    LetterPlan plan;
    for (const auto& letter : m_letters) {
        const PlannedLetter listed{letter.partition, letter.offset, letter.key};
        if (letter.isChosen) {
            plan.sent.add(listed);
            plan.withoutOriginal += letter.isOriginalGone ? 1 : 0;
        } else if (letter.leftOutFor) {
            const bool hasSender = letter.leftOutFor == LeftOutLetters::Reason::AlreadySent;
            plan.leftOutFor(*letter.leftOutFor, hasSender ? letter.sentBy : QString()).add(listed);
        }
    }
    return plan;
}

} // namespace models::deadletters
