#pragma once

#include <string_view>

namespace models::formats {

/// The position of the separator between a line's key and its value, or npos. It is the first one, unless the line
/// begins with a complete JSON object, array or string. Then it is the first one after that.
std::size_t findKeySeparator(std::string_view line, std::string_view separator);

} // namespace models::formats
