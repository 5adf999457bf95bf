#pragma once
// A batch that may have thousands of changes. It has a kind of its own in the audit log, and its undo runs backwards.
// partsOf() returns its changes. batch_change.cpp implements this.

#include "models/operations/operation.h"

namespace models::changes {

/// What a feature knows about its batch. Thread-safe.
class BulkRunner {
public:
    virtual ~BulkRunner() = default;
    /// The feature registers it with a function that calls readBulkBatch().
    [[nodiscard]] virtual operations::StoredKind kind() const = 0;
    /// Whether changes to Kafka may be planned and verified on several threads, each with a copy of the context.
    [[nodiscard]] virtual bool isConcurrent(operations::Context& context) const = 0;
    /// Applies changes from `first` on with one request, and returns how many. With 0, the batch applies one itself.
    virtual Result<qsizetype> applySome(const QList<operations::Change>& changes, qsizetype first,
                                        const client::ApprovedPlan& approved, operations::Context& context) const = 0;
};

/// `command` is the samsa command that does the same. Without it, the batch has the commands of its changes.
operations::Change makeBulkBatch(const QList<operations::Change>& changes, std::shared_ptr<const BulkRunner> runner,
                                 const QStringList& command = {});
Result<operations::Change> readBulkBatch(const QJsonObject& json, const operations::Registry& registry,
                                         std::shared_ptr<const BulkRunner> runner);

} // namespace models::changes
