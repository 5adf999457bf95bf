#include "embedded-broker/cluster/checkup_verdict.h"

#include "embedded-broker/base/names.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace broker::cluster {

Result<CheckupVerdict> CheckupVerdict::from(const nlohmann::json& arguments) {
    const auto waivers = arguments.value("waive", nlohmann::json::array());
    const auto strict = arguments.value("strict", nlohmann::json(false));
    const auto isText = [](const nlohmann::json& each) { return each.is_string(); };
    if (!waivers.is_array() || !std::ranges::all_of(waivers, isText) || !strict.is_boolean())
        return fail(ErrorCode::InvalidArgument,
                    "'waive' must be a list such as [\"skipped:billing\"], and 'strict' must be true or false");
    CheckupVerdict verdict;
    verdict.m_isStrict = strict.get<bool>();
    verdict.m_needsClient = arguments.value("needsClient", nlohmann::json()) == true;
    for (const auto& each : waivers) {
        const auto& text = each.get_ref<const std::string&>();
        const auto colon = text.find(':');
        Waiver waiver{text.substr(0, colon), colon == std::string::npos ? "*" : text.substr(colon + 1)};
        if (std::ranges::count(kClientRules, waiver.rule) + std::ranges::count(kRunRules, waiver.rule) == 0)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("there is no rule '{}' to waive; the rules are {}, {}", waiver.rule,
                                    fmt::join(kClientRules, ", "), fmt::join(kRunRules, ", ")));
        if (waiver.name.empty())
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("name a client ID or a group after '{}', or leave out the colon", text));
        verdict.m_waivers.push_back(std::move(waiver));
    }
    return verdict;
}

void CheckupVerdict::apply(nlohmann::json& findings) const {
    for (auto& finding : findings) {
        const auto covers = [&finding](const Waiver& waiver) {
            const auto matches = [&](const char* field) {
                return finding.contains(field) && matchesGlob(waiver.name, finding.value(field, ""));
            };
            // Whoever accepts a loss also accepts that one cannot be ruled out.
            const bool isRule = finding["rule"] == waiver.rule || finding.value("doubts", "") == waiver.rule;
            return isRule && (waiver.name == "*" || matches("clientName") || matches("group"));
        };
        if (finding["level"] != "passed" && std::ranges::any_of(m_waivers, covers)) {
            finding["level"] = "info";
            finding["waived"] = true;
        } else if (m_isStrict && finding["level"] == "warning") {
            finding["level"] = "error";
        }
    }
    const auto rank = [](const nlohmann::json& finding) {
        constexpr std::array<std::string_view, 4> levels{"error", "warning", "info", "unknown"};
        return std::ranges::find(levels, finding.value("level", "")) - levels.begin();
    };
    std::ranges::stable_sort(findings.get_ref<nlohmann::json::array_t&>(), {}, rank);
}

} // namespace broker::cluster
