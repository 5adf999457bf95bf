#pragma once
// nlohmann's get<int>() is undefined for a real number that the type cannot hold.

#include <algorithm>
#include <cstdint>
#include <vector>

namespace broker::control {

/// Turns each real number that some integer type cannot hold into a whole one. Use it on JSON from outside.
template <class Json>
Json withSafeNumbers(Json root) {
    constexpr double kLargest = 9e18;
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
