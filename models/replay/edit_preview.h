#pragma once
// The edits of a replay, tried on its messages before any is sent.

#include "models/replay/edits.h"
#include "models/replay/order.h"

#include <QFuture>
#include <QMap>

namespace models::client {
class RecordReader;
}

namespace models::replay {

class ReplayControl;

struct EditPreview {
    struct Change {
        QString path;          ///< "value.amount"
        QString before, after; ///< empty: it is new, or gone
        bool operator==(const Change&) const = default;
    };
    struct Example {
        int partition = 0;
        qint64 offset = 0;
        QString topic; ///< where it goes; empty = the replay's target
        int toPartition = -1;
        QList<Change> changes;
        QString problem;  ///< why it cannot be sent so; a sentence
        QString key = {}; ///< Only a dead letter has it here. It is masked, and one short line.
        /// The key, or else the partition and the offset.
        [[nodiscard]] QString title() const;
        bool operator==(const Example&) const = default;
    };
    static constexpr int kExamplesMax = 10;
    static constexpr int kProblemsMax = 5;
    QList<Example> examples; ///< the first ones
    qint64 looked = 0;
    bool all = false;                                      ///< every message was looked at
    qint64 oldestMs = -1, newestMs = -1, largestBytes = 0; ///< of the messages as they will be sent
    qint64 keyless = 0;                                    ///< of those, too
    QMap<QString, qint64> topics;                          ///< original ones: how many messages go there
    QMap<QString, int> partitions;                         ///< of those: the highest that one goes to
    QStringList groups;                                    ///< that failed on them
    QStringList problems;                                  ///< "3 · 17: amount must be a number, not "x"."
    qint64 problemCount = 0;
    QStringList unchecked;       ///< sentences about what could not be checked against a JSON Schema
    QStringList missed;          ///< places that none of the messages had
    QMap<QString, qint64> added; ///< places that messages did not have, and have then
    QStringList fields;          ///< The paths that the examples have, such as "value.items[*].sku".
};

/// Tries the order's edits on `messagesMax` messages at most. What it returns is masked by the order's rules and by the
/// source's. It blocks.
Result<EditPreview> previewEdits(client::RecordReader& reader, const QList<Range>& ranges, const Order& order,
                                 qint64 messagesMax, const ReplayControl* control = nullptr);

/// A path with [*] for each index, and with dots in place of quoted names.
QString generalPath(QString path);

/// The first messages of an order, elsewhere: a preview while the edits are written.
QFuture<Result<EditPreview>> previewOf(const Order& order);

} // namespace models::replay
