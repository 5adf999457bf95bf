#pragma once
// `samsa mcp`: a Model Context Protocol server on standard input and output.

#include "models/workbench/workbench.h"

namespace app::mcp {

struct Options {
    models::workbench::ClusterAddress address; ///< If it is empty, each call names a saved or local cluster.
    bool allowChanges = false;
    std::function<models::Result<QByteArray>()> vaultPassword = {}; ///< It must not ask on the terminal.
};

/// Answers requests until standard input ends, and returns the exit code.
int serve(const Options& options);

} // namespace app::mcp
