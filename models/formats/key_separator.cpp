#include "models/formats/key_separator.h"

#include "models/formats/json_message.h"

namespace models::formats {
namespace {

/// The position after the bracket or quote that closes the one which `line` begins with, or 0 if there is none.
std::size_t endOfLeadingJson(std::string_view line) {
    const std::size_t begin = line.find_first_not_of(' ');
    if (begin == std::string_view::npos || !std::string_view("{[\"").contains(line[begin]))
        return 0;
    int depth = 0;
    bool isInString = false;
    for (std::size_t at = begin; at < line.size(); ++at) {
        const char each = line[at];
        if (each == '"')
            isInString = !isInString;
        else if (isInString)
            at += each == '\\' ? 1 : 0;
        else if (each == '{' || each == '[')
            ++depth;
        else if (each == '}' || each == ']')
            --depth;
        if (depth == 0 && !isInString)
            return at + 1;
    }
    return 0;
}

} // namespace

std::size_t findKeySeparator(std::string_view line, std::string_view separator) {
    const std::size_t first = line.find(separator);
    const std::size_t end = endOfLeadingJson(line);
    return first < end && isJson(line.substr(0, end)) ? line.find(separator, end) : first;
}

} // namespace models::formats
