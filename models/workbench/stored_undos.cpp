#include "models/workbench/stored_undos.h"

#include "embedded-broker/platform/files.h"
#include "models/backup/keep_copy.h"
#include "models/lab/lab_access.h"
#include "models/localcluster/local_cluster.h"
#include "models/workbench/local_settings.h"

#include <QJsonArray>
#include <QJsonObject>

namespace models::workbench {
namespace {

using namespace Qt::StringLiterals;

Result<void> eraseKeptCopy(const QString& place) {
    if (!platform::removeTree(place.toStdString()))
        return fail(ErrorCode::Storage, place, qt_error_string());
    return {};
}

QStringList unaskedSnapshots(const QString& cluster) {
    const QJsonArray all = lab::callLab(cluster, u"snapshots"_s).value_or(QJsonObject()).value(u"snapshots").toArray();
    QStringList tags;
    for (const QJsonValue snapshot : all)
        if (const QString tag = snapshot[u"tag"].toString(); tag == u"before-reset" || tag == u"before-rewind")
            tags.append(tag);
    return tags;
}

Result<void> eraseSnapshot(const QString& cluster, const QString& tag) {
    TRY(lab::callLab(cluster, u"delete-snapshot"_s, {{u"tag"_s, tag}}));
    return {};
}

} // namespace

QList<StoredUndo> storedUndos() {
    QList<StoredUndo> undos;
    for (const auto& copy : backup::keptCopies())
        if (!copy.unaskedOf.isEmpty())
            undos.append({copy.unaskedOf, std::bind_front(eraseKeptCopy, copy.place)});
    for (const auto& cluster : localcluster::clusterNames())
        for (const auto& tag : unaskedSnapshots(cluster))
            undos.append({localKey(cluster), std::bind_front(eraseSnapshot, cluster, tag)});
    return undos;
}

} // namespace models::workbench
