// The command line of every fuzz program.
#include "tests/fuzz/fuzzer.h"

#include "embedded-broker/base/log.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <span>
#include <sstream>

namespace tests::fuzz {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kSeparator = "\n--\n";
constexpr std::string_view kUsage = R"(usage:
  {0} --list                   prints the names of the entries
  {0} --check KEPT             runs every entry on its seeds and on the files KEPT/ENTRY.*
  {0} --seeds=ENTRY FOLDER     writes an entry's seeds into the folder
  {0} --entry=ENTRY FILE...    runs an entry on these inputs
With libFuzzer, the last form also takes its options and folders; tests/fuzz/run uses that.
)";

bool (*chosenParser)(std::string_view) = nullptr;

std::string contentOf(const fs::path& path) {
    const std::ifstream file(path, std::ios::binary);
    if (!file) {
        fmt::print(stderr, "{} cannot be read\n", path.string());
        std::exit(2);
    }
    std::ostringstream content;
    content << file.rdbuf();
    return content.str();
}

void write(const fs::path& path, std::string_view content) {
    fs::create_directories(path.parent_path());
    require(!(std::ofstream(path, std::ios::binary) << content).fail(), "a file can be written");
}

Entry entryNamed(std::string_view name) {
    for (const auto& entry : entries())
        if (entry.name == name)
            return entry;
    fmt::print(stderr, "there is no entry '{}'; --list prints the names\n", name);
    std::exit(2);
}

bool check(const Entry& entry, const fs::path& kept) {
    const Seeds seeds = entry.seeds();
    fmt::print(stderr, "{}: {} seeds\n", entry.name, seeds.size());
    bool passed = !seeds.empty();
    for (std::size_t i = 0; i < seeds.size(); ++i) {
        if (!entry.parse(seeds[i])) {
            fmt::print(stderr, "FAIL {} refuses its seed number {}\n", entry.name, i);
            passed = false;
        }
    }
    for (const auto& file : fs::directory_iterator(kept)) {
        if (file.path().stem() == entry.name) {
            fmt::print(stderr, "{}: {}\n", entry.name, file.path().filename().string());
            entry.parse(contentOf(file.path()));
        }
    }
    return passed;
}

/// Returns only for --entry. Every other command ends the program.
void runCommand(std::span<char*> words) {
    broker::log::setLevel(broker::log::Level::Off);
    const std::string_view command = words.size() > 1 ? words[1] : "";
    const auto name = command.substr(command.find('=') + 1);
    if (command.starts_with("--entry=")) {
        chosenParser = entryNamed(name).parse;
        return;
    }
    int status = 0;
    if (command == "--list") {
        for (const auto& entry : entries())
            fmt::print("{}\n", entry.name);
    } else if (command == "--check" && words.size() == 3) {
        require(entries().size() <= 6, "a program has at most six entries");
        for (const auto& entry : entries())
            status |= check(entry, words[2]) ? 0 : 1;
    } else if (command.starts_with("--seeds=") && words.size() == 3) {
        int number = 0;
        for (const auto& seed : entryNamed(name).seeds())
            write(fs::path(words[2]) / fmt::format("seed-{}", number++), seed);
    } else {
        fmt::print(stderr, kUsage, fs::path(words[0]).filename().string());
        status = 2;
    }
    std::exit(status);
}

} // namespace

void require(bool condition, const char* rule) {
    if (condition)
        return;
    fmt::print(stderr, "FAIL this does not hold: {}\n", rule);
    std::abort();
}

std::string joinFields(std::initializer_list<std::string_view> fields) {
    return fmt::format("{}", fmt::join(fields, kSeparator));
}

std::string takeField(std::string_view& input) {
    std::string field(input.substr(0, input.find(kSeparator)));
    input.remove_prefix(std::min(input.size(), field.size() + kSeparator.size()));
    return field;
}

std::size_t takeChoice(std::string_view& input, std::size_t count) {
    if (input.empty())
        return 0;
    const auto byte = static_cast<unsigned char>(input.front());
    input.remove_prefix(1);
    return byte % count;
}

std::string withChoice(std::size_t choice, std::string_view rest) {
    return static_cast<char>(choice) + std::string(rest);
}

const std::string& scratchDirectory() {
    static struct Directory {
        std::string path = fs::temp_directory_path() / "samsa-fuzz-XXXXXX";
        Directory() { require(::mkdtemp(path.data()) != nullptr, "a temporary directory can be created"); }
        ~Directory() {
            std::error_code ignored;
            fs::remove_all(path, ignored);
        }
    } directory;
    return directory.path;
}

std::string scratchFile(std::string_view name, std::string_view content) {
    const auto path = fs::path(scratchDirectory()) / name;
    write(path, content);
    return path;
}

} // namespace tests::fuzz

#ifdef SAMSA_LIBFUZZER
// NOLINTBEGIN(readability-identifier-naming): libFuzzer chooses these names.
extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv) {
    tests::fuzz::runCommand({*argv, static_cast<std::size_t>(*argc)});
    return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    tests::fuzz::chosenParser({reinterpret_cast<const char*>(data), size});
    return 0;
}
// NOLINTEND(readability-identifier-naming)
#else
int main(int argc, char** argv) {
    using namespace tests::fuzz;
    const std::span words(argv, static_cast<std::size_t>(argc));
    runCommand(words);
    for (const char* path : words.subspan(2))
        fmt::print("{}: {}\n", path, chosenParser(contentOf(path)) ? "accepted" : "refused");
}
#endif
