#pragma once
// The way from operations and pages to a local cluster's lab. embedded-broker/control/README.md lists the calls.

#include "models/base/error.h"

#include <QJsonObject>

namespace models::lab {

/// Makes one call. It blocks, so it runs on a worker. Calls that change something are made only by LabAction.
/// The answer is English, and an error is in the language of tr().
Result<QJsonObject> callLab(const QString& cluster, const QString& call, const QJsonObject& arguments = {});
/// The same, with the error as the engine words it.
Result<QJsonObject> callLabInEnglish(const QString& cluster, const QString& call, const QJsonObject& arguments);

} // namespace models::lab
