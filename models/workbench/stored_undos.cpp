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

constexpr auto kResetSnapshot = "before-reset"_L1;

Result<void> eraseKeptCopy(const QString& place) {
    if (!platform::removeTree(place.toStdString()))
        return fail(ErrorCode::Storage, place, qt_error_string());
    return {};
}

bool hasResetSnapshot(const QString& cluster) {
    const QJsonArray all = lab::callLab(cluster, u"snapshots"_s).value_or(QJsonObject()).value(u"snapshots").toArray();
    return std::ranges::any_of(all, [](const QJsonValue& each) { return each[u"tag"].toString() == kResetSnapshot; });
}

Result<void> eraseResetSnapshot(const QString& cluster) {
    TRY(lab::callLab(cluster, u"delete-snapshot"_s, {{u"tag"_s, kResetSnapshot}}));
    return {};
}

} // namespace

QList<StoredUndo> storedUndos() {
    QList<StoredUndo> undos;
    for (const auto& copy : backup::keptCopies())
        if (!copy.unaskedOf.isEmpty())
            undos.append({copy.unaskedOf, std::bind_front(eraseKeptCopy, copy.place)});
    for (const auto& cluster : localcluster::clusterNames())
        if (hasResetSnapshot(cluster))
            undos.append({localKey(cluster), std::bind_front(eraseResetSnapshot, cluster)});
    return undos;
}

} // namespace models::workbench
