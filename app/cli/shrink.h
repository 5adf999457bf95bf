#pragma once
// Reduces a failing script to the steps that matter, by delta debugging.

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace app::cli {

using Steps = std::vector<std::string>;

/// The lines of what fired that did something. `like-kafka` and `await-services` only set the scene.
Steps stepsOf(const std::string& firedText);
/// Such a line without the comment that ends it, and the number of its fault from that comment, if it has one.
std::pair<std::string, std::string> splitNumber(const std::string& step);
/// `fails` returns nothing to end the search, which then returns the fewest steps that have failed so far. Otherwise no
/// single step of the result can be left out.
Steps shrink(Steps steps, const std::function<std::optional<bool>(const Steps&)>& fails);

} // namespace app::cli
