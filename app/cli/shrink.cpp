#include "app/cli/shrink.h"

#include <algorithm>
#include <set>
#include <sstream>

namespace app::cli {

Steps stepsOf(const std::string& firedText) {
    Steps steps;
    std::istringstream lines(firedText);
    for (std::string line; std::getline(lines, line);)
        if (!line.empty() && !line.starts_with('#') && !(steps.empty() && line == "like-kafka") &&
            line != "await-services")
            steps.push_back(line);
    return steps;
}

std::pair<std::string, std::string> splitNumber(const std::string& step) {
    constexpr std::string_view mark = "  # fault ";
    const auto at = step.rfind(mark);
    if (at == std::string::npos)
        return {step, ""};
    return {step.substr(0, at), step.substr(at + mark.size())};
}

Steps shrink(Steps steps, const std::function<std::optional<bool>(const Steps&)>& fails) {
    std::set<Steps> passed;
    // It leaves out all steps, then each half, each quarter, and so on.
    for (auto length = std::ssize(steps); length > 0;) {
        const auto before = steps.size();
        for (std::ptrdiff_t from = 0; from < std::ssize(steps);) {
            Steps fewer = steps;
            fewer.erase(fewer.begin() + from, fewer.begin() + std::min(from + length, std::ssize(fewer)));
            const auto failed = passed.contains(fewer) ? false : fails(fewer);
            if (!failed)
                return steps;
            if (*failed) {
                steps = std::move(fewer);
            } else {
                passed.insert(std::move(fewer));
                from += length;
            }
        }
        if (length == 1 && steps.size() == before)
            break;
        length = (length + 1) / 2;
    }
    return steps;
}

} // namespace app::cli
