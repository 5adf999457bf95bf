#pragma once
// The results of the lab's calls, for a terminal.

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace app::cli {

/// Whole lines. They also say if the result is incomplete.
std::string describeLabResult(std::string_view call, const nlohmann::json& result);

} // namespace app::cli
