// samsa-container: the process of a container that app/image has made, and its health check.
#include "app/container/node_run.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/platform/signals.h"
#include "embedded-broker/platform/system.h"

#include <fmt/format.h>

namespace {

app::container::Container thisContainer(char** environment) {
    app::container::Container container;
    for (; *environment != nullptr; ++environment) {
        const std::string_view entry = *environment;
        if (const auto equals = entry.find('='); equals != std::string_view::npos)
            container.variables.emplace(entry.substr(0, equals), entry.substr(equals + 1));
    }
    const std::string name = broker::cluster::readFile("/etc/hostname", 256).value_or("localhost");
    container.hostName = name.substr(0, name.find('\n'));
    return container;
}

} // namespace

int main(int argc, char** argv, char** environment) {
    platform::allowNoDump();
    platform::ignoreBrokenPipes();
    const std::string_view verb = argc > 1 ? argv[1] : "";
    if (!(verb == "run" && argc <= 3) && !(verb == "health" && argc == 2)) {
        fmt::print(stderr, "usage: samsa-container run [FILE.properties]\n       samsa-container health\n");
        return 2;
    }
    auto container = thisContainer(environment);
    container.settingsFile = argc > 2 ? argv[2] : "";
    const auto result = verb == "run" ? app::container::runNode(container) : app::container::checkHealth();
    if (!result)
        fmt::print(stderr, "samsa: {}\n", result.error().message);
    return result ? 0 : 1;
}
