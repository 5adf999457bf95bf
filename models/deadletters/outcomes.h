#pragma once
// What became of each message that failed. Dead letters about the same message are put together: those that name the
// same original, and those that name the place where it arrived when it was sent again.

#include "models/deadletters/dead_letter_analysis.h"
#include "models/deadletters/resend_record.h"
#include "models/store/database.h"

namespace models::deadletters {

enum class Outcome {
    Open,        ///< It has not been sent again.
    Waiting,     ///< It was sent again, and the group that failed has not passed it.
    Read,        ///< That group has committed past it, and no new dead letter names it.
    FailedAgain, ///< A new dead letter names the place where it arrived. That letter can be sent again.
    Unknown,     ///< It was sent again, and Samsa cannot tell what happened then.
};

/// "Open", "Failed again": translated.
QString titleOf(Outcome outcome);

/// A message that has failed once or several times.
struct Failure {
    /// The index in Letters::letters of the dead letter that stands for it. That is the one to send if it is open or
    /// has failed again, and otherwise the one that was sent last.
    int letter = 0;
    QList<int> letters = {}; ///< The indexes of all its dead letters, the oldest first.
    Outcome outcome = Outcome::Open;
    QString doubt = {}; ///< A translated sentence that says why the outcome is unknown.
    qint64 firstFailedMs = client::kUnknown;
    QList<Resend> resends = {}; ///< The oldest first. The outcome is that of the last one.
    bool isLost = false; ///< Its outcome is unknown, because it was deleted before its group's offset had passed it.

    [[nodiscard]] bool needsSending() const { return outcome == Outcome::Open || outcome == Outcome::FailedAgain; }
    bool operator==(const Failure&) const = default;
};

/// Puts the dead letters of each message together. Those that would be waiting or read are Unknown here. Pure.
QList<Failure> joinLetters(const Letters& read, const ResendRecord& record);

struct OutcomeCounts {
    qint64 open = 0, waiting = 0, read = 0, failedAgain = 0, unknown = 0;

    void add(Outcome outcome);
    [[nodiscard]] qint64 needSending() const { return open + failedAgain; }
    [[nodiscard]] qint64 total() const { return open + waiting + read + failedAgain + unknown; }
    bool operator==(const OutcomeCounts&) const = default;
};

struct Failures {
    Letters read;
    QList<Failure> messages;      ///< Each listed dead letter belongs to exactly one.
    OutcomeCounts counts;         ///< Of `messages`.
    QList<OutcomeCounts> byGroup; ///< For each of Letters::groups. A message counts in the group of its `letter`.
    /// A translated sentence if the team's record could not be read, so that open messages may have been sent.
    QString doubt;
};

/// Reads the record of what was sent again, the offsets of the groups that failed, and then the dead letters. It
/// blocks. `told` gets what was found so far, in which nothing counts as read yet. `database` may be null.
Result<Failures> readFailures(const client::ClientConfig& config, store::Database* database, const LetterSource& source,
                              Depth depth, JobControl& control, const std::function<void(const Failures&)>& told = {});

/// What became of the messages that one replay has sent again.
struct RunOutcomes {
    OutcomeCounts counts; ///< None is open.
    QStringList groups;   ///< The groups that had failed, and are expected to read them.
    QString doubt;        ///< A translated sentence that says why some outcomes are unknown.
    bool operator==(const RunOutcomes&) const = default;
};

/// `topic` is the dead-letter topic, and `run` is the ID of the replay. It blocks. Call it again to follow them.
Result<RunOutcomes> readRunOutcomes(const client::ClientConfig& config, store::Database* database, const QString& topic,
                                    const QString& run, JobControl& control);
/// Repeats readRunOutcomes() for a few seconds, while messages wait for a group whose consumers are running.
Result<RunOutcomes> awaitRunOutcomes(const client::ClientConfig& config, store::Database* database,
                                     const QString& topic, const QString& run);
/// Whole sentences, such as "2 messages failed again. 8 messages were read by billing."
QString describe(const RunOutcomes& outcomes);

} // namespace models::deadletters
