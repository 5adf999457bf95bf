#pragma once
// Reduces a failing script to the steps that matter, by delta debugging.

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace app::cli {

using Steps = std::vector<std::string>;

/// The lines of what fired, without comments and without `like-kafka`, which every run with chaos implies.
Steps stepsOf(const std::string& firedText);
/// `fails` returns nothing to end the search, which then returns the fewest steps that have failed so far. Otherwise no
/// single step of the result can be left out.
Steps shrink(Steps steps, const std::function<std::optional<bool>(const Steps&)>& fails);

} // namespace app::cli
