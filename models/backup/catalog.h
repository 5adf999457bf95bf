#pragma once
// What the window shows of a place. A place may hold hundreds of large manifests, so it is read one point at a time.
// The calls block.

#include "models/backup/address.h"

namespace models::backup {

class Archive;

struct Catalog {
    Address address = {}; ///< It has the derived key, so a change that takes it does not derive that again.
    std::shared_ptr<const Archive> archive = {};
    QStringList points = {};    ///< Their IDs, oldest first.
    QStringList files = {};     ///< The manifest of each point.
    QString missingPoint = {};  ///< This computer has saved a later point, which the place no longer has.
    bool hasUnfinished = false; ///< A later backup is running, or was interrupted.
};

struct ListedTopic {
    QString name = {};
    QString id = {};
    qint64 messages = 0;
    bool isExact = true; ///< Otherwise it may have fewer messages.
    qint64 bytes = 0;
    QStringList gaps = {};
    bool isDamaged = false; ///< The last verification found that.
    bool hasSchemas = false;
    bool hasAcls = false;
    bool hasGroups = false;
    bool operator==(const ListedTopic&) const = default;
};

struct ListedPoint {
    QString id = {};
    QString clusterId = {};
    QString clusterName = {};
    QList<ListedTopic> topics = {};
    qint64 bytes = 0;
    QStringList gaps = {};    ///< Sentences, each of which comes once.
    bool hasMissed = false;   ///< Messages came and went between the point before and this one.
    QStringList damaged = {}; ///< The names of topics.
    QStringList gone = {};    ///< Deleted topics that only earlier points hold.
    bool isMasked = false;
    bool operator==(const ListedPoint&) const = default;
};

Result<Catalog> readCatalog(Address address);
Result<ListedPoint> readPoint(const Catalog& catalog, const QString& id);

} // namespace models::backup
