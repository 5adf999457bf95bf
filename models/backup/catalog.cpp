#include "models/backup/catalog.h"

#include "models/backup/selection.h"
#include "models/store/backup_notes.h"

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

ListedTopic listingOf(const SavedTopic& topic, const QStringList& damagedFiles) {
    ListedTopic listed{.name = topic.name,
                       .id = topic.id,
                       .bytes = topic.sum(&Chunk::bytes),
                       .gaps = sentencesOf(topic.gaps()),
                       .isDamaged = topic.needsAnyOf(damagedFiles),
                       .hasSchemas = !topic.schemas.isEmpty(),
                       .hasAcls = !topic.acls.isEmpty(),
                       .hasGroups = !topic.groups.isEmpty()};
    for (const auto& partition : topic.partitions)
        listed.messages += Bounds{{partition.start, partition.end}}.count(partition, listed.isExact);
    return listed;
}

} // namespace

Result<Catalog> readCatalog(Address address) {
    // Other threads may be reading the caller's key.
    address.key = std::make_shared<std::optional<secrets::VaultKey>>(*address.key);
    Catalog catalog{address, std::make_shared<const Archive>(TRY(Archive::open(address)))};
    for (const auto& manifest : TRY(catalog.archive->manifests())) {
        catalog.points.append(manifest.id);
        catalog.files.append(manifest.file);
    }
    catalog.missingPoint =
        missingPointAfter(catalog.points.isEmpty() ? QString() : catalog.points.last(), address.place);
    catalog.hasUnfinished = !TRY(catalog.archive->manifests(Archive::Folder::Unfinished)).isEmpty();
    return catalog;
}

Result<ListedPoint> readPoint(const Catalog& catalog, const QString& id) {
    const Point point = TRY(catalog.archive->read({id, catalog.files.value(catalog.points.indexOf(id))}));
    const QStringList damagedFiles = store::readBackupNote({}, catalog.address.place).damagedFiles;
    ListedPoint listed{.id = id,
                       .clusterId = point.clusterId,
                       .clusterName = point.clusterName,
                       .gaps = sentencesOf(point.gaps()),
                       .gone = point.gone.keys(),
                       .isMasked = !point.maskedWith.isEmpty()};
    for (const auto& topic : point.topics) {
        listed.topics.append(listingOf(topic, damagedFiles));
        listed.bytes += listed.topics.last().bytes;
        listed.hasMissed = listed.hasMissed || topic.missed() > 0;
        if (listed.topics.last().isDamaged)
            listed.damaged.append(topic.name);
    }
    return listed;
}

} // namespace models::backup
