#pragma once
// `samsa sql`: rows on standard output, and what was read on standard error.

#include "models/sql/query.h"
#include "models/workbench/workbench.h"

namespace app::sql {

struct Request {
    models::workbench::ClusterAddress cluster;
    QString query; ///< It is "-" for standard input.
    QString file;
    std::string format = "table";
    QStringList parameters;
    QStringList schemas;  ///< [TOPIC=]FILE
    QStringList programs; ///< [TOPIC=]COMMAND
    models::sql::Options options;
    bool quiet = false;
};

/// Returns kIncomplete if the query could not see everything. Its rows are printed all the same.
models::Result<int> run(const Request& request);

} // namespace app::sql
