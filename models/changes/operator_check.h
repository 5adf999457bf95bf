#pragma once
// Where an operator, such as Strimzi's, keeps a cluster as its resources declare it, a change that is made through
// Kafka does not last. The pipeline asks this back end about every plan, and adds the answer to the plan.

#include "models/operations/change.h"

namespace models::changes {

struct OperatorAdvice {
    QStringList warnings = {}; ///< Sentences about what will be reverted, or about what could not be checked.
    QStringList notes = {};    ///< Sentences about why a change lasts although the cluster has an operator.
    QString command = {};      ///< The kubectl commands that make the change last. Empty if there are none.
};

/// Only a connection with an operator provides this back end. Thread-safe.
class OperatorCheck {
public:
    virtual ~OperatorCheck() = default;
    /// Blocks. Whatever cannot be read becomes a warning, so the only error is Cancelled.
    virtual Result<OperatorAdvice> check(const operations::Change& planned, operations::Context& context) = 0;
    virtual void cancel() = 0;
};

/// Puts the warnings before the plan's own, and makes the command the plan's equivalent with other tools.
void addAdvice(operations::Plan& plan, const OperatorAdvice& advice);
/// The warnings that addAdvice() added. A plan that has any is always shown before it is applied.
QStringList operatorWarnings(const operations::Plan& plan);

/// A kubectl command that gets `yaml`, if there is any, as a here-document.
QString kubectlCommand(const QStringList& arguments, const QString& yaml = {});
bool isKubectlCommand(const QString& command);
/// The YAML in such commands, as the content of one file. Empty if they have none, as when they only delete.
QString resourcesIn(const QString& command);

} // namespace models::changes
