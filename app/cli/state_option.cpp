#include "app/cli/state_option.h"

#include "app/cli/commands_program.h"
#include "app/cli/output.h"
#include "app/common/exit_code.h"
#include "embedded-broker/platform/files.h"

#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace app::cli {
namespace {

constexpr std::size_t kStateBytesMax = 128 << 20;

struct StateAnswer {
    int code = kFailure;
    nlohmann::json json = nlohmann::json::object();
};

/// Runs `samsa state VERB - --json OPTIONS` with the content as its input. The command prints its own errors.
StateAnswer runStateCommand(const std::string& verb, const std::vector<std::string>& options,
                            const std::string& content) {
    std::vector<std::string> words{"state", verb, "-", "--json"};
    words.insert(words.end(), options.begin(), options.end());
    const auto output = runSamsa("--state", words, content);
    if (!output)
        return {report(output.error())};
    fmt::print(stderr, "{}", output->err);
    StateAnswer answer{output->code};
    if (auto parsed = nlohmann::json::parse(output->out, nullptr, false); parsed.is_object())
        answer.json = std::move(parsed);
    return answer;
}

} // namespace

int StateOption::load(const std::optional<std::string>& file, broker::cluster::ClusterSpec& spec) {
    if (!file)
        return kOk;
    const std::string& path = *file;
    const auto input = platform::openFile(path == "-" ? platform::kStandardInputPath : path, platform::Open::Read);
    const bool isRead = input && platform::readAll(input.get(), m_content, kStateBytesMax);
    const std::string reason = std::strerror(errno);
    if (!isRead)
        return reportUsage(fmt::format("--state: cannot read '{}': {}", printable(path), reason));
    auto checked = runStateCommand("check", {}, m_content);
    m_isLoaded = checked.code == kOk;
    if (m_isLoaded && !spec.registry && checked.json["declared"]["subjects"] > 0)
        spec.registry = true;
    return checked.code;
}

int StateOption::apply(const std::string& cluster, bool json) const {
    if (!m_isLoaded)
        return kOk;
    flushOutput();
    auto applied = runStateCommand("apply", {"--fit", "--yes", "-c", "local:" + cluster}, m_content);
    if (applied.code != kOk) {
        fmt::print(stderr, "samsa: {} started, but the state file was not applied completely\n", cluster);
        return applied.code;
    }
    std::vector<std::string> lines;
    if (const auto& reason = applied.json["nothingToDo"]; reason.is_string()) {
        lines.push_back(fmt::format("State: nothing to change: {}.", reason.get<std::string>()));
    } else if (auto& plan = applied.json["plan"]; plan.is_object()) {
        lines.push_back(
            fmt::format("State: applied {} change{}.", plan["lines"].size(), plan["lines"].size() == 1 ? "" : "s"));
        for (const auto& warning : plan["warnings"])
            lines.push_back(warning.get<std::string>());
        for (const auto& loss : plan["losses"])
            lines.push_back(loss.get<std::string>());
    }
    for (const auto& line : lines) // With --json, standard output has only the cluster's document.
        fmt::print(json ? stderr : stdout, "{}\n", printable(line));
    return kOk;
}

} // namespace app::cli
