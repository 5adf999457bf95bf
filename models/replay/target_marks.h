#pragma once
// The end offsets of the topics that a run writes to. They only ever rise, and by at least one for each message. So
// they show, without reading a message, whether a topic was rewound or truncated. Values; any thread.

#include <QList>
#include <QMap>
#include <QString>

namespace models::replay {

/// The end offset of each partition of a topic. It is negative if the partition has not answered.
using EndOffsets = QList<qint64>;

struct TargetMarks {
    EndOffsets start;       ///< As they were before the run sent anything.
    EndOffsets latest;      ///< The highest that the run has seen.
    qint64 sentAtStart = 0; ///< What had arrived before `start` was taken, for example from another computer.

    void raise(const EndOffsets& ends);
    /// Whether an end has fallen, or the topic has grown too little to hold `sent` messages.
    [[nodiscard]] bool showLoss(const EndOffsets& ends, qint64 sent) const;
    /// Whether the topic is back where it was before the first message.
    [[nodiscard]] bool showTotalLoss(const EndOffsets& ends) const;
    /// Whether a partition that has grown now begins later than it ended before the run. `firsts` are start offsets.
    [[nodiscard]] bool showDeletion(const EndOffsets& firsts) const;
    /// Whether every partition now begins after the run's messages.
    [[nodiscard]] bool showTotalDeletion(const EndOffsets& firsts) const;

    [[nodiscard]] QString toText() const;
    /// Any other text gives empty marks, which show no loss.
    static TargetMarks fromText(const QString& text);
};

/// Whether every partition has answered.
bool areKnown(const EndOffsets& ends);

} // namespace models::replay
