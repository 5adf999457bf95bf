#pragma once
// This program has no Qt, so it runs samsa-commands for what needs Qt: state files and the decoding of messages.

#include "embedded-broker/base/error.h"

#include <string>
#include <vector>

namespace app::cli {

struct CommandOutput {
    int code = 0;
    std::string out = {};
    std::string err = {};
};

/// Fails in a build without Qt. `feature` names what needs it, such as "--state".
broker::Result<std::string> commandsProgram(std::string_view feature);
/// Runs `samsa WORDS` to its end, with `input` as its standard input.
broker::Result<CommandOutput> runSamsa(std::string_view feature, std::vector<std::string> words,
                                       const std::string& input = {});

/// Returns false, with errno set, if reading fails or there is more than `bytesMax`.
bool readToEnd(int descriptor, std::string& content, std::size_t bytesMax);
/// The null-terminated list that posix_spawn takes. It points into `words`.
std::vector<char*> pointersTo(std::vector<std::string>& words);

} // namespace app::cli
