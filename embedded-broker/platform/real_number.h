#pragma once
// Reads a double as std::from_chars does. Apple's C++ library has that function only from macOS 26 on.

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>
#include <string_view>

namespace platform {

/// The substitute for std::from_chars. It gives strtod no decimal point, so the locale does not matter.
inline std::from_chars_result realByCLibrary(const char* first, const char* last, double& value) {
    const auto afterDigits = [last](const char* from) {
        return std::find_if(from, last, [](char c) { return c < '0' || c > '9'; });
    };
    const char* const start = first != last && *first == '-' ? first + 1 : first;
    for (const std::string_view word : {"infinity", "inf", "nan"}) {
        const auto isSame = [](char lower, unsigned char any) { return lower == std::tolower(any); };
        if (last - start >= std::ssize(word) && std::equal(word.begin(), word.end(), start, isSame)) {
            value = std::strtod(std::string(first, start + word.size()).c_str(), nullptr);
            return {start + word.size(), {}};
        }
    }
    const char* end = afterDigits(start);
    std::string digits(start, end);
    long long exponent = 0;
    if (end != last && *end == '.') {
        const char* const fraction = end + 1;
        end = afterDigits(fraction);
        digits.append(fraction, end);
        exponent = fraction - end;
    }
    if (digits.empty())
        return {first, std::errc::invalid_argument};
    if (last - end > 1 && (*end == 'e' || *end == 'E')) {
        const char* const power = end + (end[1] == '+' || end[1] == '-' ? 2 : 1);
        long long size = 0;
        const char* const powerEnd = afterDigits(power);
        for (const char* digit = power; digit != powerEnd; ++digit)
            size = std::min((size * 10) + (*digit - '0'), 1LL << 40);
        exponent += end[1] == '-' ? -size : size;
        end = powerEnd != power ? powerEnd : end;
    }
    const double size = std::strtod((digits + 'e' + std::to_string(exponent)).c_str(), nullptr);
    if (std::isinf(size) || (size == 0 && digits.find_first_not_of('0') != std::string::npos))
        return {end, std::errc::result_out_of_range};
    value = start != first ? -size : size;
    return {end, {}};
}

inline std::from_chars_result realFromChars(const char* first, const char* last, double& value) {
#ifdef __cpp_lib_to_chars
    return std::from_chars(first, last, value);
#else
    return realByCLibrary(first, last, value);
#endif
}

} // namespace platform
