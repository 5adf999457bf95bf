#pragma once
// The check-up of `samsa cluster run`, for the terminal and as JUnit XML.

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

namespace app::cli {

class CheckupReport {
public:
    /// Takes the result of the call `checkup`.
    explicit CheckupReport(const nlohmann::json& checkup);
    /// A report with one error, which says why there is no check-up.
    static CheckupReport failed(const std::string& reason);

    [[nodiscard]] bool hasErrors() const { return count("error") > 0; }
    /// The rules that found an error.
    [[nodiscard]] std::set<std::string> failedRules() const;
    [[nodiscard]] std::string text() const;
    /// Each finding is a test case. Errors fail, and unknown results are skipped.
    [[nodiscard]] std::string junit() const;

private:
    /// All its texts are printable.
    struct Finding {
        std::string rule;
        std::string level;
        std::string title;
        std::string client;
        std::vector<std::string> lines; ///< The detail, the evidence and the fix.
    };

    [[nodiscard]] std::ptrdiff_t count(std::string_view level) const;

    std::vector<Finding> m_findings;
};

} // namespace app::cli
