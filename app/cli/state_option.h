#pragma once
// The option --state FILE of `samsa cluster up`, `run` and `serve`. `samsa state` reads and applies the file.

#include "app/cli/options.h"

namespace app::cli {

class StateOption {
public:
    /// Reads the file, or standard input for "-", checks it before anything starts, and adds a registry to `spec` if it
    /// has schemas. Returns an exit code.
    int load(const std::optional<std::string>& file, broker::cluster::ClusterSpec& spec);
    /// Applies the file to a running local cluster, and says what was adapted. Returns an exit code.
    [[nodiscard]] int apply(const std::string& cluster, bool json) const;

private:
    std::string m_content; ///< The file may be a pipe, which can be read only once.
    bool m_isLoaded = false;
};

} // namespace app::cli
