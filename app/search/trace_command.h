#pragma once
// `samsa trace`: the messages that have an ID on standard output, and what was searched on standard error.

#include "models/search/trace.h"
#include "models/workbench/workbench.h"

namespace app::search {

struct TraceRequest {
    models::workbench::ClusterAddress cluster;
    models::search::TraceOrder order;
    QStringList schemas;  ///< [TOPIC=]FILE
    QStringList programs; ///< [TOPIC=]COMMAND
    bool decode = false;
    bool quiet = false;
};

/// Returns kIncomplete if some messages were not searched. What was found is printed all the same.
models::Result<int> runTrace(const TraceRequest& request);

} // namespace app::search
