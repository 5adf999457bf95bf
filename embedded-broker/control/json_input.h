#pragma once
// Reads JSON from outside. nlohmann copies and prints a value by recursion, and its get<int>() is undefined for a real
// number that the type cannot hold.

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

namespace broker::control {

/// Returns the text before the first bracket that is nested too deeply.
inline std::string_view shallowPart(std::string_view json) {
    constexpr int kDepthMax = 100;
    std::int64_t depth = 0;
    bool isInString = false;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (c == '\\')
            ++i;
        else if (c == '"')
            isInString = !isInString;
        else if (!isInString && (c == ']' || c == '}'))
            --depth;
        else if (!isInString && (c == '[' || c == '{') && ++depth > kDepthMax)
            return json.substr(0, i);
    }
    return json;
}

/// Malformed or too deeply nested text gives a discarded value, or throws if that is asked for. Each real number that
/// some integer type cannot hold becomes a whole one.
template <class Json>
Json parseInput(std::string_view text, bool throws = false) {
    constexpr double kLargest = 9e18;
    Json root = Json::parse(shallowPart(text), nullptr, throws);
    for (std::vector<Json*> open{&root}; !open.empty();) {
        Json& value = *open.back();
        open.pop_back();
        if (value.is_structured()) {
            for (Json& each : value)
                open.push_back(&each);
        } else if (value.is_number_float()) {
            if (const auto real = value.template get<double>(); real <= -1 || real > INT16_MAX)
                value = static_cast<std::int64_t>(std::clamp(real, -kLargest, kLargest));
        }
    }
    return root;
}

} // namespace broker::control
