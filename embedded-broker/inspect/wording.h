#pragma once
// Numbers in the sentences of the inspectors and the check-up.

#include <cstdint>
#include <string>
#include <string_view>

namespace broker::inspect {

/// "20,412"
inline std::string grouped(std::int64_t number) {
    std::string text = std::to_string(number);
    for (std::size_t at = text.size(); at > (number < 0 ? 4U : 3U);)
        text.insert(at -= 3, 1, ',');
    return text;
}

/// "1 batch", "4 batches", "6 records"
inline std::string counted(std::int64_t number, std::string_view noun) {
    return grouped(number).append(" ").append(noun).append(number == 1 ? "" : noun.ends_with("ch") ? "es" : "s");
}

} // namespace broker::inspect
