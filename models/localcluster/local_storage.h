#pragma once
// Where the brokers of a local cluster keep their logs, and how far the lab has aged the messages in them.

#include "embedded-broker/base/data_clock.h"

#include <QMap>
#include <QStringList>

namespace models::localcluster {

struct LocalStorage {
    QMap<int, QStringList> logDirectories = {}; ///< By broker.
    broker::DataClock clock = {};
};

/// It is empty unless `clusterKey` is that of a local cluster. It reads a file, so call it off the interface thread.
LocalStorage storageOf(const QString& clusterKey);

} // namespace models::localcluster
