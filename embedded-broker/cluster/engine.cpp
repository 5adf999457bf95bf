#include "embedded-broker/cluster/engine.h"

#include "embedded-broker/cluster/changed_settings.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/path_values.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/platform/own_program.h"
#include "embedded-broker/platform/socket.h"

#include <cerrno>
#include <filesystem>
#include <fmt/format.h>
#include <string_view>

namespace broker::cluster {

namespace fs = std::filesystem;

namespace {

/// Warnings and worse go to the log; the one line that says "started" goes to standard output, which is our ready pipe.
constexpr std::string_view kLog4j2 = R"(status=error
appender.log.type=Console
appender.log.name=log
appender.log.target=SYSTEM_ERR
appender.log.layout.type=PatternLayout
appender.log.layout.pattern=%d %p %c{1}: %m%n
appender.ready.type=Console
appender.ready.name=ready
appender.ready.target=SYSTEM_OUT
appender.ready.layout.type=PatternLayout
appender.ready.layout.pattern=%m%n
rootLogger.level=info
rootLogger.appenderRef.log.ref=log
logger.server.name=kafka.server.KafkaRaftServer
logger.server.level=info
logger.server.appenderRef.ready.ref=ready
)";
/// The same for Kafka 3.x.
constexpr std::string_view kLog4j1 = R"(log4j.rootLogger=INFO, log
log4j.appender.log=org.apache.log4j.ConsoleAppender
log4j.appender.log.target=System.err
log4j.appender.log.layout=org.apache.log4j.PatternLayout
log4j.appender.log.layout.ConversionPattern=%d %p %c{1}: %m%n
log4j.logger.kafka.server.KafkaRaftServer=INFO, ready
log4j.appender.ready=org.apache.log4j.ConsoleAppender
log4j.appender.ready.layout=org.apache.log4j.PatternLayout
log4j.appender.ready.layout.ConversionPattern=%m%n
)";

Result<std::string> findJava() {
    if (const char* home = std::getenv("JAVA_HOME"); home && *home)
        for (const char* program : {"/bin/java", "/bin/java.exe"})
            if (std::string java = std::string(home) + program; platform::mayExecute(java))
                return java;
    if (std::string java = platform::findProgram("java"); !java.empty())
        return java;
    return fail(ErrorCode::NotFound,
                "Apache Kafka needs Java, which was not found: install a JRE (17 or newer) or set JAVA_HOME");
}

Result<std::vector<std::string>> javaCommand(const ClusterFile& file, const ClusterPaths& paths, NodeId id, std::vector<std::string> rest) {
    const auto java = TRY(findJava());
    const std::string log4j2 = paths.node(id) + "/log4j2.properties";
    const std::string log4j1 = paths.node(id) + "/log4j.properties";
    for (const auto& [path, text] : {std::pair{log4j2, kLog4j2}, std::pair{log4j1, kLog4j1}})
        TRY(replaceFile(path, std::string(text)));
    std::vector<std::string> argv{java};
    std::string_view heap = std::getenv("KAFKA_HEAP_OPTS") ? std::getenv("KAFKA_HEAP_OPTS") : "-Xms512m -Xmx512m";
    while (!heap.empty()) {
        const auto space = heap.find(' ');
        if (space != 0)
            argv.emplace_back(heap.substr(0, space));
        heap = space == std::string_view::npos ? std::string_view() : heap.substr(space + 1);
    }
    argv.insert(argv.end(), {"-XX:+UseG1GC", "-Dlog4j2.configurationFile=" + asListItem(paths, id, log4j2),
                             "-Dlog4j.configuration=file:" + log4j1, "-Dkafka.logs.dir=" + paths.node(id), "-cp",
                             file.kafkaHome + "/libs/*"});
    argv.insert(argv.end(), rest.begin(), rest.end());
    return argv;
}

} // namespace

Result<void> checkEngine(Engine engine, const std::string& kafkaHome) {
    if (engine == Engine::Samsa) {
        const std::string broker = programPath("SAMSA_BROKER", "samsa-broker");
        if (!platform::mayExecute(broker))
            return fail(ErrorCode::NotFound, fmt::format("{} is missing: install samsa-broker beside this program, or set SAMSA_BROKER", broker));
        return {};
    }
    if (kafkaHome.empty())
        return fail(
            ErrorCode::InvalidArgument,
            "specify where Apache Kafka is installed: --kafka-home DIR, the directory that contains libs/ and bin/");
    std::error_code error;
    if (!fs::is_directory(kafkaHome + "/libs", error))
        return fail(ErrorCode::NotFound, fmt::format("{} is not a Kafka home: it has no libs/ directory", kafkaHome));
    if (kafkaHome.contains(platform::pathListSeparator()))
        return fail(ErrorCode::InvalidArgument, fmt::format("{} cannot be on Java's class path because it contains a "
                                                            "colon; move Apache Kafka, or pass a link to it",
                                                            kafkaHome));
    TRY(findJava());
    return {};
}

Result<Command> nodeCommand(const ClusterFile& file, const NodePlan& node, const ClusterPaths& paths) {
    Command command;
    if (file.engine == Engine::Samsa) {
        command.argv = {programPath("SAMSA_BROKER", "samsa-broker"), "--cluster-id", file.clusterId, "--ready-fd", "3"};
        command.argv.insert(command.argv.end(), {"--control-fd", "4"});
        command.controlFd = 4;
        if (const auto users = SecretPaths{paths.directory}.scramUsers(); file.secure || platform::exists(users))
            command.argv.insert(command.argv.end(), {"--scram-users", users});
        if (isOwnerOnly(file))
            command.argv.emplace_back("--owner-only");
        if (node.replaceDisk)
            command.argv.emplace_back("--replace-disk");
        else if (node.formatted)
            command.argv.emplace_back("--formatted");
        if (const auto changed = changedSettingsFile(paths, node.id); platform::exists(changed))
            command.argv.insert(command.argv.end(), {"--changed-settings", changed});
        command.argv.push_back(paths.properties(node.id));
        command.readyFd = 3;
        return command;
    }
    auto argv = TRY(javaCommand(file, paths, node.id, {"kafka.Kafka", paths.properties(node.id)}));
    command.argv = std::move(argv);
    command.readyFd = platform::kStandardOutput;
    return command;
}

Result<std::optional<Command>> formatCommand(const ClusterFile& file, const NodePlan& node, const ClusterPaths& paths) {
    if (file.engine == Engine::Samsa || platform::exists(paths.logDirectory(node.id) + "/meta.properties"))
        return std::optional<Command>{};
    auto argv =
        TRY(javaCommand(file, paths, node.id,
                        {"kafka.tools.StorageTool", "format", "-t", file.clusterId, "-c", paths.properties(node.id)}));
    if (file.secure) // arguments from a file: a password on a command line is everybody's
        argv.push_back("@" + SecretPaths{paths.directory}.scramUsers());
    argv.insert(argv.begin() + 1, {"-XX:TieredStopAtLevel=1"});
    return std::optional<Command>{Command{.argv = std::move(argv), .extraEnvironment = {}, .readyFd = 3}};
}

bool reportsReady(Engine engine, std::string_view text) {
    return engine == Engine::Samsa ? text.starts_with("ready\n") : text.find("Kafka Server started") != std::string_view::npos;
}

std::string programPath(const char* variable, const char* name) {
    // In a container, SAMSA_REGISTRY is also the switch for the registry.
    const char* const given = std::getenv(variable);
    if (const std::string_view other = given != nullptr ? given : "";
        !other.empty() && other != "true" && other != "false")
        return given;
    return platform::besideThisProgram(name).data();
}

Result<Child> startChild(const Command& command, const std::string& logFile, const std::string& directory) {
    const Descriptor log = platform::openFile(logFile, platform::Open::Append);
    if (!log)
        return std::unexpected(systemError("open", logFile, errno));
    auto [ready, theirReady] = platform::makePipe();
    if (!ready)
        return std::unexpected(systemError("pipe", "ready", errno));
    auto [control, theirControl] = command.controlFd >= 0 ? platform::socketPair() : std::array<Descriptor, 2>();
    if (command.controlFd >= 0 && !control)
        return std::unexpected(systemError("socketpair", "control", errno));
    platform::Launch launch{.program = command.argv.front(),
                            .arguments = command.argv,
                            .environment = command.extraEnvironment,
                            .directory = directory,
                            .descriptors = {platform::Launch::kNothing, log.get(), log.get()},
                            .grouping = platform::Launch::Grouping::Group,
                            .withParent = platform::Signal::Kill};
    launch.descriptors.resize(std::max({command.readyFd, command.controlFd, platform::kStandardError}) + 1,
                              platform::Launch::kNothing);
    launch.descriptors.at(command.readyFd) = theirReady.get();
    if (control)
        launch.descriptors.at(command.controlFd) = theirControl.get();
    const platform::Pid pid = platform::spawn(launch);
    if (pid < 0)
        return std::unexpected(systemError("start", launch.program, errno));
    return Child{pid, std::move(ready), std::move(control)};
}

} // namespace broker::cluster
