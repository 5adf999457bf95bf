#pragma once
// Checks that the topics which a run writes to still hold what has arrived: before its commits, when it resumes, and
// at its end. It compares topic IDs and end offsets (target_marks.h), and reads no message. The calls block.

#include "models/client/portion_producer.h"
#include "models/replay/facts.h"
#include "models/replay/target_marks.h"
#include "models/wire/admin_client.h"

#include <QDeadlineTimer>
#include <future>

namespace models::replay {

class TargetWatch {
public:
    /// It keeps `decided.targetMarks` of the order up to date, and the caller stores them.
    explicit TargetWatch(Prepared& prepared);

    /// Begins to ask where the topics end, while the caller opens its producer.
    void askForStart();
    /// Call it before the first message is sent. `sent` messages have arrived in earlier runs.
    void start(qint64 sent);
    /// ChangedMeanwhile if a topic was deleted, created again, rewound or truncated. Otherwise it returns whether all
    /// could be compared. `sent` messages have been acknowledged, and `arrivals` has the offsets of some of them.
    Result<bool> compare(qint64 sent, const client::Arrivals& arrivals = {});
    /// The same, unless the last comparison was a moment ago.
    Result<void> compareIfDue(qint64 sent);
    /// Whether a comparison has failed.
    [[nodiscard]] bool hasFoundLoss() const { return m_hasFoundLoss; }

private:
    struct Seen {
        QString topicId;
        EndOffsets ends;
    };
    using SeenTopics = QMap<QString, Seen>; ///< A topic that does not exist is missing.
    Result<SeenTopics> look();
    [[nodiscard]] Result<void> judgeTopics(const SeenTopics& seen, qint64 sent) const;
    void remember(const SeenTopics& seen);

    Prepared& m_prepared;
    QMap<QString, QString> m_topicIds; ///< By topic. An ID is empty if the brokers do not report it.
    QMap<QString, TargetMarks> m_marks;
    std::optional<wire::AdminClient> m_cluster;
    std::future<Result<SeenTopics>> m_start;
    QDeadlineTimer m_due;
    bool m_hasFoundLoss = false;
};

/// The start offset of each partition of the plan's target. Another thread may call it.
EndOffsets startOffsetsOfTarget(const Prepared& prepared);

/// What has become of the messages that a stored replay sent to the target of a plan.
enum class EarlierMessages {
    Kept,    ///< They are there, or the target's position says which of them are.
    Gone,    ///< Sending them again repeats nothing.
    Unclear, ///< Some or all are gone, but the target may still have their position.
};
/// If the target was rewound together with the replay's position, this also takes `earlier` back to that position.
EarlierMessages findEarlierMessages(StoredReplay& earlier, const Prepared& prepared);

} // namespace models::replay
