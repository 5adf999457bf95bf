#pragma once
// The first messages of a replay as its form shows them: decoded, and masked by the source's rules and the order's.

#include "models/replay/order.h"

namespace models::replay {

struct ShownMessage {
    int partition = 0;
    qint64 offset = 0;
    QString key = {};
    QString value = {};
    QString note = {};     ///< The value's format, and what is masked, cut or withheld.
    QString failedIn = {}; ///< The group or connector, if it is a dead letter that names one.
    QString error = {};
};

/// Returns the first `count` messages of the order's ranges, which should be short. It blocks.
Result<QList<ShownMessage>> shownMessages(const Order& order, int count);

} // namespace models::replay
