#include "app/cli/options.h"

#include "app/cli/output.h"
#include "app/cli/topic_option.h"
#include "app/common/exit_code.h"
#include "embedded-broker/platform/terminal.h"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace app::cli {

using namespace broker::cluster;
using broker::ErrorCode;
using broker::fail;
using broker::Result;

Result<ClusterSpec> specOf(const Options& options) {
    TRY(checkTopics(options));
    ClusterSpec spec;
    spec.name = options.name;
    spec.brokers = options.brokers;
    spec.logDirectories = options.logDirectories;
    spec.racks = options.racks;
    spec.from = options.from;
    spec.firstPort = options.port;
    std::error_code ignored;
    if (!options.kafkaHome.empty()) // nodes have working directories of their own
        spec.kafkaHome = std::filesystem::absolute(options.kafkaHome, ignored).string();
    spec.secure = options.secure;
    if (options.engine)
        spec.engine = *options.engine == "apache" ? Engine::Apache : Engine::Samsa;
    else if (!options.kafkaHome.empty())
        spec.engine = Engine::Apache;
    for (const auto& setting : options.settings) {
        const auto equals = setting.find('=');
        if (equals == std::string::npos || equals == 0)
            return fail(ErrorCode::InvalidArgument, fmt::format("--set takes KEY=VALUE, not '{}'", setting));
        spec.settings.emplace_back(setting.substr(0, equals), setting.substr(equals + 1));
    }
    spec.withoutPassword = options.withoutPassword;
    spec.registry = options.registry;
    spec.registryPort = options.registryPort;
    if (options.registryPort != 0)
        spec.registry = true;
    if (options.advertise.size() > options.listen.size())
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("--advertise {} requires --listen, for example --listen 172.17.0.1 or --listen 0.0.0.0",
                                options.advertise[options.listen.size()]));
    if (!options.listen.empty()) {
        spec.listen.emplace();
        for (std::size_t i = 0; i < options.listen.size(); ++i)
            spec.listen->push_back(
                {options.listen[i], i < options.advertise.size() ? options.advertise[i] : std::string()});
    }
    return spec;
}

int confirmOpenAccess(ClusterSpec& spec) {
    const auto addresses = spec.withoutPassword ? std::vector<std::string>{} : openAddresses(spec);
    if (addresses.empty())
        return kOk;
    const std::string danger =
        fmt::format("this cluster has no passwords: anyone who can reach {} can read, change and delete all its data",
                    fmt::join(addresses, " and "));
    if (!platform::isTerminal(platform::kStandardInput) || !platform::isTerminal(platform::kStandardError)) {
        return reportUsage(danger +
                           ". Create a new one with --secure, or add --listen-without-password if this is intended");
    }
    fmt::print(stderr, "samsa: {}.\nListen there anyway? [y/N] ", danger);
    std::string answer;
    std::getline(std::cin, answer);
    if (answer != "y" && answer != "Y" && answer != "yes") {
        return report(
            {ErrorCode::Cancelled, "nothing was started or changed; --secure creates a cluster with passwords"});
    }
    spec.withoutPassword = true;
    return kOk;
}

} // namespace app::cli
