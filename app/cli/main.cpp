// samsa-cli: `samsa cluster` and the version. In the engine's packages, it also gets all other commands.
#include "app/cli/cli.h"
#include "app/cli/output.h"
#include "embedded-broker/platform/system.h"

#include <cstdio>
#include <cstring>
#include <fmt/format.h>
#include <string_view>

namespace {

int runCli(int argc, char** argv) {
    const std::string_view first = argc > 1 ? argv[1] : "";
    if (first == "cluster") {
        platform::allowNoDump();
        return app::cli::runCluster(argc - 1, argv + 1);
    }
    if (first.empty() || first == "--help" || first == "-h" || first == "help") {
        app::cli::printHelp();
        return app::kOk;
    }
    if (first == "--version" || first == "version" || first == "-V") {
        fmt::print("samsa {}\n", SAMSA_VERSION);
        return app::kOk;
    }
    fmt::print(stderr, "samsa: this is the engine alone, which has no command '{}'; 'samsa --help' says what it has\n",
               first);
    return app::kUsage;
}

} // namespace

int main(int argc, char** argv) {
    const int code = runCli(argc, argv);
    const int error = app::cli::flushOutput();
    if (error == 0)
        return code;
    fmt::print(stderr, "samsa: cannot write to standard output ({})\n", std::strerror(error));
    return code == app::kOk ? app::kFailure : code;
}
