#pragma once
// What a fuzz program consists of. fuzzer.cpp has its command line.

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace tests::fuzz {

using Seeds = std::vector<std::string>;

struct Entry {
    std::string_view name;
    /// Gives the input to a parser, and returns whether the parser accepted it.
    bool (*parse)(std::string_view input);
    /// The inputs from which the fuzzer starts. The parser must accept each of them.
    Seeds (*seeds)();
};

/// Each program defines its table. With more than six entries, its batch in .ci/hunt would take too long.
std::vector<Entry> entries();

/// Aborts, so that the fuzzer keeps the input, unless the condition holds.
void require(bool condition, const char* rule);

/// Makes one input of several fields, such as a key and a value.
std::string joinFields(std::initializer_list<std::string_view> fields);
/// Removes the first field from the input and returns it.
std::string takeField(std::string_view& input);
/// Removes the first byte from the input and returns it modulo `count`. It chooses among formats or files.
std::size_t takeChoice(std::string_view& input, std::size_t count);
/// The input from which takeChoice reads `choice`.
std::string withChoice(std::size_t choice, std::string_view rest);

/// A directory that exists until the program ends, for parsers that read only files.
const std::string& scratchDirectory();
/// Writes a file in that directory and returns its path.
std::string scratchFile(std::string_view name, std::string_view content);

/// Whether any of several parsers accepted the input. Unlike ||, it runs all of them.
template <class... Outcomes>
bool any(const Outcomes&... outcomes) {
    return (static_cast<bool>(outcomes) || ...);
}

/// Makes one entry of several parsers, which all get the same input.
template <auto... kParsers>
bool anyOf(std::string_view input) {
    return any(kParsers(input)...);
}

} // namespace tests::fuzz
