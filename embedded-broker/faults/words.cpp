#include "embedded-broker/faults/words.h"

#include "embedded-broker/faults/rule.h"
#include "embedded-broker/platform/real_number.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <span>

namespace broker::faults {

namespace {

struct Unit {
    std::string_view name;
    double factor = 1;
};

/// Reads a number without sign or exponent that is followed by one of the units.
std::optional<double> quantityOf(std::string_view text, std::span<const Unit> units) {
    const auto digits = text.substr(0, text.find_first_not_of("0123456789."));
    double value = 0;
    const auto read = platform::realFromChars(digits.data(), digits.data() + digits.size(), value);
    if (read.ec != std::errc() || read.ptr != digits.data() + digits.size())
        return std::nullopt;
    for (const Unit& unit : units)
        if (text.substr(digits.size()) == unit.name)
            return value * unit.factor;
    return std::nullopt;
}

bool isBlank(char character) {
    return character == ' ' || character == '\t';
}

} // namespace

Result<std::int64_t> parseNumber(std::string_view text, std::string_view what, std::int64_t min, std::int64_t max) {
    std::int64_t value = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
    if (read.ec != std::errc() || read.ptr != text.data() + text.size() || value < min || value > max)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("{} must be a whole number from {} to {}, not '{}'", what, min, max, text));
    return value;
}

Result<NodeId> parseBroker(std::string_view text) {
    const auto number = parseNumber(text, {}, 0, INT32_MAX);
    if (!number)
        return fail(ErrorCode::InvalidArgument, fmt::format("'{}' is not a broker; write its ID, such as 2", text));
    return static_cast<NodeId>(*number);
}

Result<std::vector<NodeId>> parseBrokers(std::string_view text) {
    std::vector<NodeId> brokers;
    for (std::size_t begin = 0; begin <= text.size();) {
        const auto end = std::min(text.find(',', begin), text.size());
        const auto broker = parseBroker(text.substr(begin, end - begin));
        if (!broker)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("'{}' is not a list of brokers; write IDs, such as 2 or 2,3", text));
        brokers.push_back(*broker);
        begin = end + 1;
    }
    std::ranges::sort(brokers);
    brokers.erase(std::ranges::unique(brokers).begin(), brokers.end());
    return brokers;
}

Result<Duration> parseDuration(std::string_view text) {
    static constexpr std::array<Unit, 6> units{
        {{"ms", 1}, {"s", 1e3}, {"m", 60e3}, {"min", 60e3}, {"h", 3600e3}, {"d", 86400e3}}};
    const auto ms = quantityOf(text, units);
    if (!ms)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' is not a duration; write a number with ms, s, m, h or d, such as 200ms", text));
    if (*ms > 36500 * 86400e3)
        return fail(ErrorCode::InvalidArgument, fmt::format("'{}' is too long; the most is 36500d", text));
    return microseconds(std::llround(*ms * 1000));
}

Result<std::int64_t> parseRate(std::string_view text) {
    static constexpr std::array<Unit, 8> units{{{"B/s", 1},
                                                {"kB/s", 1e3},
                                                {"KB/s", 1e3},
                                                {"MB/s", 1e6},
                                                {"GB/s", 1e9},
                                                {"KiB/s", 1 << 10},
                                                {"MiB/s", 1 << 20},
                                                {"GiB/s", 1 << 30}}};
    const auto rate = quantityOf(text, units);
    if (!rate || *rate < 1 || *rate > 100e9)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' is not a rate from 1B/s to 100GB/s; write a number with B/s, kB/s, MB/s, GB/s, "
                                "KiB/s, MiB/s or GiB/s",
                                text));
    return std::llround(*rate);
}

Result<double> parseChance(std::string_view text) {
    static constexpr std::array<Unit, 2> units{{{"", 1}, {"%", 0.01}}};
    auto chance = quantityOf(text, units);
    if (const auto slash = text.find('/'); slash != std::string_view::npos) {
        const auto hits = parseNumber(text.substr(0, slash), {}, 1, INT32_MAX);
        const auto among = parseNumber(text.substr(slash + 1), {}, 1, INT32_MAX);
        if (hits && among)
            chance = static_cast<double>(*hits) / static_cast<double>(*among);
    }
    if (!chance || *chance < 1e-9 || *chance > 1)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("--chance must be above 0 and at most 1, such as 0.02, 2% or 1/50, not '{}'", text));
    return *chance;
}

std::string durationWord(Duration duration) {
    const auto ms = toMs(duration);
    if (ms % 1000 == 0)
        return fmt::format("{}s", ms / 1000);
    if (ms < 1000)
        return fmt::format("{}ms", ms);
    auto text = fmt::format("{}.{:03}", ms / 1000, ms % 1000);
    text.erase(text.find_last_not_of('0') + 1);
    return text + 's';
}

Result<Words> splitWords(std::string_view line) {
    Words words;
    bool inWord = false;
    char quote = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char character = line[at];
        if (quote == 0 && isBlank(character)) {
            inWord = false;
            continue;
        }
        if (!inWord && character == '#')
            break;
        if (!std::exchange(inWord, true))
            words.emplace_back();
        if (quote == 0 && (character == '"' || character == '\''))
            quote = character;
        else if (quote != 0 && character == quote)
            quote = 0;
        else if (quote == '"' && (line.substr(at, 2) == "\\\"" || line.substr(at, 2) == "\\\\"))
            words.back() += line[++at];
        else
            words.back() += character;
    }
    if (quote != 0)
        return fail(ErrorCode::InvalidArgument, fmt::format("the quote {} is not closed", quote));
    return words;
}

std::string joinWords(const Words& words) {
    std::string line;
    for (const auto& word : words) {
        if (!line.empty())
            line += ' ';
        if (!word.empty() && word.find_first_of(" \t\"'#*?") == std::string::npos) {
            line += word;
            continue;
        }
        line += '"';
        for (const char character : word) {
            if (character == '"' || character == '\\')
                line += '\\';
            line += character;
        }
        line += '"';
    }
    return line;
}

std::string listOf(const Words& items, std::string_view last) {
    std::string text;
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (i > 0)
            text += i + 1 == items.size() ? fmt::format(" {} ", last) : ", ";
        text += items[i];
    }
    return text;
}

bool equalsIgnoringCase(std::string_view left, std::string_view right) {
    return std::ranges::equal(left, right,
                              [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); });
}

} // namespace broker::faults
