#include "app/cli/backup_option.h"

#include "app/cli/commands_program.h"
#include "app/cli/output.h"
#include "app/common/exit_code.h"
#include "embedded-broker/platform/files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace app::cli {

OpenedBackup openBackup(const Options& options) {
    if (options.secure || options.engine == "apache" || options.logDirectories || options.racks)
        return {reportUsage("--from-backup cannot be combined with --secure, --engine apache, --log-dirs or --racks")};
    std::vector<std::string> words{"backup", "open", "--json", "--yes", "--name", options.name};
    words.insert(words.end(), {"--brokers", std::to_string(options.brokers.value_or(1))});
    if (options.port)
        words.insert(words.end(), {"--port", std::to_string(*options.port)});
    if (!options.topics.empty())
        words.insert(words.end(), {"--topic", fmt::to_string(fmt::join(options.topics, ","))});
    words.insert(words.end(), options.backupOptions.begin(), options.backupOptions.end());
    std::string passphrase; // The file may be a pipe that only this process has.
    if (!options.passphraseFile.empty()) {
        const auto file =
            platform::openFile(options.passphraseFile == "-" ? platform::kStandardInputPath : options.passphraseFile,
                               platform::Open::Read);
        if (!file || !platform::readAll(file.get(), passphrase, 1 << 20))
            return {reportUsage(fmt::format("--passphrase-file: cannot read '{}'", printable(options.passphraseFile)))};
        words.insert(words.end(), {"--passphrase-file", "-"});
    }
    words.insert(words.end(), {"--", *options.backup});
    const auto output = runSamsa("--from-backup", words, passphrase, true);
    if (!output)
        return {report(output.error())};
    auto answer = nlohmann::json::parse(output->out, nullptr, false);
    if (!answer.is_object() || answer["applied"] != true)
        return {output->code};
    for (const auto& warning : answer["plan"]["warnings"]) // They include the gaps.
        fmt::print(stderr, "samsa: {}\n", printable(warning.get<std::string>()));
    return {output->code, output->code == kOk || output->code == kIncomplete};
}

} // namespace app::cli
