#pragma once
// `samsa cluster up --state FILE`. This program has no Qt, so it runs `samsa state` to read and apply the file.

#include <string>

namespace app::cli {

class StateOption {
public:
    /// Reads the file, or standard input for "-", and checks it before anything starts. Returns an exit code.
    int load(const std::string& path);
    [[nodiscard]] bool hasSchemas() const { return m_hasSchemas; }
    /// Applies the file to a running local cluster, and says what was adapted. Returns an exit code.
    [[nodiscard]] int apply(const std::string& cluster, bool json) const;

private:
    std::string m_content; ///< The file may be a pipe, which can be read only once.
    bool m_hasSchemas = false;
};

} // namespace app::cli
