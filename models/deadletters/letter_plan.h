#pragma once
// Which dead letters a plan sends again, and which it leaves out. Values; any thread.
//
// Keys are masked where masks apply. They are still content, so they go neither to the audit log nor to the disk.

#include <QList>
#include <QStringList>

namespace models::deadletters {

struct PlannedLetter {
    int partition = 0; ///< In the dead-letter topic.
    qint64 offset = 0;
    QString key = {}; ///< One short line. It is empty if the message has no key.

    /// The key, or else the partition and the offset.
    [[nodiscard]] QString title() const;
    bool operator==(const PlannedLetter&) const = default;
};

/// All letters are counted, and the first ones are listed.
struct LetterList {
    static constexpr qsizetype kListedMax = 1000;
    qint64 count = 0;
    QList<PlannedLetter> listed = {};

    void add(const PlannedLetter& letter);
    [[nodiscard]] bool isFull() const { return listed.size() >= kListedMax; }
    /// "ORD-1, ORD-2 and 25 more"
    [[nodiscard]] QString titles(qsizetype shownMax) const;
};

/// The letters that are left out for one reason.
struct LeftOutLetters {
    enum class Reason {
        NewerValue,    ///< The topic is compacted, and the key has a newer value or tombstone.
        AlreadySent,   ///< Somebody has already sent the original again.
        SameOriginal,  ///< Another letter of this plan has the same original.
        NothingToSend, ///< The letter is empty, and its original is gone. It stays open.
    };
    Reason reason = Reason::NewerValue;
    QString sentBy = {}; ///< Who has already sent them. It is empty if that is not known.
    LetterList letters = {};

    /// "3 dead letters are left out because their keys have newer values."
    [[nodiscard]] QString sentence() const;
};

struct LetterPlan {
    LetterList sent;
    qint64 withoutOriginal = 0; ///< Of `sent`: those that go as the letter's own bytes, because the original is gone.
    QList<LeftOutLetters> leftOut;

    /// The list of that reason and sender. It is added if there is none yet.
    LetterList& leftOutFor(LeftOutLetters::Reason reason, const QString& sentBy = {});
    [[nodiscard]] qint64 leftOutCount() const;
};

} // namespace models::deadletters
