#include "models/deadletters/letter_plan.h"

#include "models/base/format.h"

#include <QCoreApplication>

namespace models::deadletters {
namespace {

struct LetterPlanText {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

QString alreadySentText(bool isOne, const QString& count, const QString& sender) {
    if (sender.isEmpty())
        return (isOne ? LetterPlanText::tr("%1 dead letter is left out because it was already sent again.")
                      : LetterPlanText::tr("%1 dead letters are left out because they were already sent again."))
            .arg(count);
    return (isOne ? LetterPlanText::tr("%1 dead letter is left out because %2 already sent it.")
                  : LetterPlanText::tr("%1 dead letters are left out because %2 already sent them."))
        .arg(count, sender);
}

} // namespace

QString PlannedLetter::title() const {
    return key.isEmpty() ? QStringLiteral("%1:%2").arg(partition).arg(offset) : key;
}

void LetterList::add(const PlannedLetter& letter) {
    ++count;
    if (!isFull())
        listed.append(letter);
}

QString LetterList::titles(qsizetype shownMax) const {
    QStringList shown;
    for (const auto& letter : listed.mid(0, shownMax))
        shown << letter.title();
    const QString text = shown.join(u", ");
    const qint64 more = count - shown.size();
    return more > 0 ? LetterPlanText::tr("%1 and %2 more").arg(text, format::count(more)) : text;
}

QString LeftOutLetters::sentence() const {
    const bool isOne = letters.count == 1;
    const QString count = format::count(letters.count);
    switch (reason) {
    case Reason::NewerValue:
        return (isOne ? LetterPlanText::tr("%1 dead letter is left out because its key has a newer value.")
                      : LetterPlanText::tr("%1 dead letters are left out because their keys have newer values."))
            .arg(count);
    case Reason::AlreadySent:
        return alreadySentText(isOne, count, sentBy);
    case Reason::SameOriginal:
        return (isOne ? LetterPlanText::tr("%1 dead letter is left out because another has the same original.")
                      : LetterPlanText::tr("%1 dead letters are left out because others have the same originals."))
            .arg(count);
    case Reason::NothingToSend:
        return (isOne ? LetterPlanText::tr("%1 dead letter is left out because it is empty and its original is gone.")
                      : LetterPlanText::tr(
                            "%1 dead letters are left out because they are empty and their originals are gone."))
            .arg(count);
    }
    return {};
}

LetterList& LetterPlan::leftOutFor(LeftOutLetters::Reason reason, const QString& sentBy) {
    for (auto& group : leftOut)
        if (group.reason == reason && group.sentBy == sentBy)
            return group.letters;
    return leftOut.emplace_back(LeftOutLetters{reason, sentBy}).letters;
}

qint64 LetterPlan::leftOutCount() const {
    qint64 count = 0;
    for (const auto& group : leftOut)
        count += group.letters.count;
    return count;
}

} // namespace models::deadletters
