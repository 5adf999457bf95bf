#pragma once
// The back end through which an operation reads a second cluster. models/workbench implements it.

#include "models/operations/context.h"

namespace models::mirrors {

/// Its calls block. Thread-safe.
class OtherClusters {
public:
    virtual ~OtherClusters() = default;
    /// Opens a saved connection or a local cluster by a name that -c takes. It does not connect. The context is only
    /// for reading: there is no pipeline that could approve a change there.
    virtual Result<operations::Context> open(const QString& name) = 0;
    virtual Result<QStringList> names() = 0;
    /// Ends what the opened clusters are waiting for.
    virtual void cancel() = 0;
};

/// Opens the cluster and reads its metadata. Invalid if it is the cluster of `context`.
Result<operations::Context> connectOther(operations::Context& context, const QString& name);

} // namespace models::mirrors
