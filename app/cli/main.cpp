// samsa-cli: `samsa cluster` and the version. In a build without Qt, it also prints the help.
#include "app/cli/cli.h"
#include "embedded-broker/base/no_dump.h"

#include <fmt/format.h>
#include <string_view>

int main(int argc, char** argv) {
    const std::string_view first = argc > 1 ? argv[1] : "";
    if (first == "cluster") {
        broker::allowNoDump();
        return app::cli::runCluster(argc - 1, argv + 1);
    }
    if (first == "--help" || first == "-h" || first == "help") {
        app::cli::printHelp();
        return app::kOk;
    }
    if (first == "--version") {
        fmt::print("samsa {}\n", SAMSA_VERSION);
        return app::kOk;
    }
    fmt::print(stderr, "samsa: unknown command '{}'; 'samsa --help' lists the commands\n", first);
    return app::kUsage;
}
