#pragma once
// The way from operations and pages to a local cluster's lab. embedded-broker/control/README.md lists the calls.

#include "models/base/error.h"

#include <QJsonObject>

namespace models::lab {

/// Makes one call. It blocks, so it runs on a worker. Calls that change something are made only by LabAction.
Result<QJsonObject> callLab(const QString& cluster, const QString& call, const QJsonObject& arguments = {});

} // namespace models::lab
