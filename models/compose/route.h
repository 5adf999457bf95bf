#pragma once
// Says where a draft's next message goes. It decides nothing: the partition is that of the partitioner which the send
// uses, and a tombstone's partitions are those that models/sending has found for it. The function is pure.

#include "models/compose/key_past.h"

namespace models::compose {

struct Route {
    QList<int> partitions = {};      ///< It is empty if the producer takes any, or if they are not known yet.
    QList<int> otherPartitions = {}; ///< The message does not go to these, although they have values of its key.
    QString headline = {};           ///< "Partition 2"
    QString method = {};             ///< How that was decided. It is empty if nothing about that is surprising.
    QString earlierValues = {};      ///< "The key's 11 earlier values are there too."
    QString tombstoneEffect = {};    ///< What a tombstone would do, even if the draft has a value.
};

Route routeOf(const Draft& draft, const Destination& destination, const NextMessage& next, const KeyPast& past);

} // namespace models::compose
