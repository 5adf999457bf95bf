#pragma once
// Narrows the messages of a dead-letter topic to those that go back. Pure; one thread.

#include "models/deadletters/letter_plan.h"
#include "models/deadletters/resend_record.h"
#include "models/sending/offset_range.h"

#include <QSet>
#include <functional>
#include <vector>

namespace models::deadletters {

/// A message of the dead-letter topic, without its value.
struct ReadLetter {
    int partition = 0;
    qint64 offset = 0;
    qint64 timestampMs = 0;
    QString key = {};                      ///< As a plan lists it.
    std::optional<QString> exception = {}; ///< It is empty if the message is no dead letter.
    QString fromTopic = {};
    int fromPartition = -1;
    qint64 fromOffset = -1;
    OriginalId original = {};
    bool isChosen = false;
    bool wasSent = false; ///< It, or another dead letter about the same message, was sent again.
    QString sentBy = {};
    const ReadLetter* sentThrough = nullptr; ///< Another dead letter of its original that is chosen.
    bool isOriginalGone = false;
    bool mayLackFields = false; ///< See RestoredLetter.
    bool mentionsCause = false; ///< Its error text, or an exception that it wraps, has the text that the user chose.
    std::optional<LeftOutLetters::Reason> leftOutFor = {};

    [[nodiscard]] auto place() const { return std::tie(partition, offset); }
    [[nodiscard]] bool knowsOrigin() const { return original.has_value(); }
    [[nodiscard]] auto origin() const { return std::tie(fromOffset, fromPartition, fromTopic); }
};

/// Whether `text` is a part of the error message, or of the class of an exception that the stack trace names as a
/// cause.
bool mentions(const DeadLetter& failure, const QString& text);

class LetterChoice {
public:
    using Predicate = std::function<bool(const ReadLetter&)>;

    /// The result is valid until the next call.
    ReadLetter& note(const client::Record& record, bool isChosen, const QString& shownKey);
    /// Call it once, after the last note() and before anything else.
    void sort();
    [[nodiscard]] std::vector<ReadLetter>& all() { return m_letters; }
    /// Returns null if no message was noted there.
    [[nodiscard]] ReadLetter* find(int partition, qint64 offset);

    /// Returns how many chosen messages it has left out. With a `reason`, the plan lists them.
    qint64 leaveOut(const Predicate& isUnwanted, std::optional<LeftOutLetters::Reason> reason = {});
    void markSent(ResendRecord& record);
    /// Links the dead letters of each original to the oldest chosen one.
    void linkOriginals();

    [[nodiscard]] qint64 countChosen(const Predicate& counts) const;
    /// Counts the chosen dead letters that name the same position as another chosen one.
    [[nodiscard]] qint64 countSharedOrigins() const;
    /// The exceptions of chosen letters that `text` names in full, or else those whose names contain it.
    [[nodiscard]] QStringList causesMatching(const QString& text) const;
    /// A range spans the offsets between its messages that hold none, such as transaction markers.
    [[nodiscard]] QList<sending::Range> rangesOf(const Predicate& isInside) const;
    [[nodiscard]] LetterPlan plan() const;

private:
    std::vector<ReadLetter> m_letters;
    QSet<QString> m_names; ///< Many dead letters share a topic and an exception.
};

} // namespace models::deadletters
