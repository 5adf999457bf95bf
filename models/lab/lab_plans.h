#pragma once
// The plans of the lab's actions, and what its operations share.

#include "models/lab/lab_action.h"
#include "models/operations/operation.h"

namespace models::lab {

/// The name of the context's cluster. Refused unless it is a local one.
Result<QString> labClusterOf(const operations::Context& context);

/// "8d" in milliseconds.
Result<qint64> millisecondsOf(const QString& duration);

/// The call that carries the action out.
struct LabCall {
    QString name;
    QJsonObject arguments;
};
Result<LabCall> callOf(const LabAction& action, operations::Context& context);

Result<operations::Plan> planLabAction(const LabAction& action, operations::Context& context);

/// What the call's result adds to the plan's doneText. It may be empty.
QString outcomeOf(const LabAction& action, const QJsonObject& result);

/// "brokers 2 and 3", from a JSON array of IDs.
QString brokerListText(const QJsonValue& brokers);

} // namespace models::lab
