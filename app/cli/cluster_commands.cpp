#include "app/cli/audit_note.h"
#include "app/cli/cli.h"
#include "app/cli/log_command.h"
#include "app/cli/output.h"
#include "app/cli/run_command.h"
#include "embedded-broker/cluster/changed_settings.h"
#include "embedded-broker/cluster/cluster.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <iostream>
#include <random>
#include <unistd.h>

namespace app::cli {

using namespace broker::cluster;
using broker::Error;
using broker::ErrorCode;
using broker::fail;
using broker::NodeId;
using broker::Result;
using broker::seconds;

namespace {

// The supervisor has its own deadlines; these are for one that does not answer at all.
constexpr auto kStartTimeout = seconds(400);
constexpr auto kStopTimeout = seconds(60);
constexpr auto kAnswerTimeout = seconds(10);

/// What the command line said.
struct Options {
    std::string name = kDefaultClusterName;
    std::optional<int> brokers;
    std::optional<int> logDirectories;
    std::optional<int> racks;
    std::optional<std::uint16_t> port;
    std::vector<std::string> settings; ///< "KEY=VALUE"
    std::vector<std::string> listen;
    std::vector<std::string> advertise; ///< in the order of `listen`
    bool withoutPassword = false;
    bool showPasswords = false;
    std::optional<std::string> engine;
    std::string kafkaHome;
    std::optional<NodeId> node;
    bool json = false;
    bool secure = false;
    std::optional<bool> registry;
    std::uint16_t registryPort = 0;
    bool remove = false;
    bool all = false;
    bool follow = false;
    int lines = 100;
    std::vector<std::string> words; ///< as they were typed, after "samsa cluster"
};

/// Notes a change of the cluster for the audit log. One that is not there is not changed.
int changeCluster(const Options& options, const std::string& kind, const std::string& before, const std::string& after,
                  const std::function<int()>& act) {
    if (!recordedStatus(options.name))
        return act();
    return noted({kind, options.name, -1, before, after, commandLine(options.words)}, act);
}

Result<ClusterSpec> specOf(const Options& options) {
    ClusterSpec spec;
    spec.name = options.name;
    spec.brokers = options.brokers;
    spec.logDirectories = options.logDirectories;
    spec.racks = options.racks;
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

/// An open cluster listens beyond this machine only where somebody says that it is meant: by the option, or here. kOk:
/// go on.
int confirmOpenAccess(ClusterSpec& spec) {
    const auto addresses = spec.withoutPassword ? std::vector<std::string>{} : openAddresses(spec);
    if (addresses.empty())
        return kOk;
    const std::string danger =
        fmt::format("this cluster has no passwords: anyone who can reach {} can read, change and delete all its data",
                    fmt::join(addresses, " and "));
    if (::isatty(STDIN_FILENO) == 0 || ::isatty(STDERR_FILENO) == 0) {
        fmt::print(stderr,
                   "samsa: {}. Create a new one with --secure, or add --listen-without-password if this is intended\n",
                   danger);
        return kUsage;
    }
    fmt::print(stderr, "samsa: {}.\nListen there anyway? [y/N] ", danger);
    std::string answer;
    std::getline(std::cin, answer);
    if (answer != "y" && answer != "Y" && answer != "yes") {
        fmt::print(stderr, "samsa: nothing was started or changed; --secure creates a cluster with passwords\n");
        return kFailure;
    }
    spec.withoutPassword = true;
    return kOk;
}

int show(const Options& options, const Result<ClusterStatus>& status) {
    if (!status)
        return report(status.error());
    if (!status->secure) {
        print(options.json ? toJson(*status) + '\n' : describe(*status));
        return kOk;
    }
    const auto access = clusterAccess(status->name);
    if (!access)
        return report(access.error());
    print(options.json ? toJson(*status, *access) + '\n'
                       : describe(*status) + describe(*access, options.showPasswords));
    return kOk;
}

/// Starts what is not running; the answer comes when every broker serves.
Result<ClusterStatus> startAll(const ClusterSpec& spec) {
    auto client = TRY(ClusterClient::start(spec));
    auto status = client.call({.action = Action::Start}, kStartTimeout);
    // Of a cluster that ran already its supervisor changes it.
    if (status && spec.registry)
        status = client.call(
            {.action = *spec.registry ? Action::StartRegistry : Action::StopRegistry, .port = spec.registryPort},
            kStartTimeout);
    if (!status) {
        // A cluster that never served goes away with its supervisor; then its ports are free again when we return.
        if (auto connected = ClusterClient::connect(spec.name); !connected)
            if (auto ended = client.waitForEnd(kStopTimeout); !ended)
                fmt::print(stderr, "samsa: {}\n", ended.error().message);
    }
    return status;
}

Result<bool> stopAll(const std::string& name) {
    auto client = ClusterClient::connect(name);
    if (!client) {
        if (client.error().code == ErrorCode::Unavailable)
            return false;
        return std::unexpected(client.error());
    }
    auto stopped = client->call({.action = Action::Stop}, kStopTimeout);
    if (!stopped && stopped.error().code != ErrorCode::Unavailable)
        return std::unexpected(stopped.error());
    TRY(client->waitForEnd(kStopTimeout));
    return true;
}

int up(const Options& options) {
    auto spec = specOf(options);
    if (!spec) {
        report(spec.error());
        return kUsage;
    }
    if (const int code = confirmOpenAccess(*spec); code != kOk)
        return code;
    const auto start = [&] {
        const bool wasRunning = !spec->settings.empty() && ClusterClient::connect(spec->name).has_value();
        const auto status = startAll(*spec);
        if (status && wasRunning)
            if (const auto enforced = enforceSettings(*spec); !enforced)
                return report(enforced.error());
        const int started = show(options, status);
        if (started == kOk && !options.json && !status->secure)
            print(describeExposure(*status));
        return started;
    };
    const bool configures = !options.settings.empty() || !options.listen.empty();
    return configures ? changeCluster(options, "ConfigureCluster", {}, commandLine(options.words), start) : start();
}

int list(const Options& options) {
    const auto clusters = listClusters();
    if (!clusters)
        return report(clusters.error());
    print(options.json ? toJson(*clusters) + '\n' : describe(*clusters));
    return kOk;
}

int printRemoved(const std::string& name) {
    print(fmt::format("{{\"name\": \"{}\", \"removed\": true}}\n", name)); // a cluster's name needs no escapes
    return kOk;
}

int down(const Options& options) {
    std::vector<std::string> names{options.name};
    if (options.all) {
        const auto clusters = listClusters();
        if (!clusters)
            return report(clusters.error());
        names.clear();
        for (const auto& cluster : *clusters)
            if (cluster.up() || options.remove)
                names.push_back(cluster.name);
    }
    int code = kOk;
    for (const auto& name : names) {
        // One that does not stop keeps no other one up.
        const auto stopped = stopAll(name);
        if (!stopped) {
            code = report(stopped.error());
            continue;
        }
        if (options.remove) {
            Options one = options;
            one.name = name;
            const int removed =
                changeCluster(one, "DeleteCluster", "data directory: " + clusterDirectory(name), {}, [&name] {
                    const auto done = removeCluster(name);
                    return !done && done.error().code != ErrorCode::NoSuchCluster ? report(done.error())
                                                                                  : static_cast<int>(kOk);
                });
            if (removed != kOk) {
                code = removed;
                continue;
            }
        }
        if (!options.json)
            print(fmt::format("{}: {}{}\n", name, *stopped ? "stopped" : "was already down",
                              options.remove ? ", removed with all its data" : ""));
    }
    if (options.json && options.all)
        list(options); // what is there now
    else if (options.json && code == kOk)
        return options.remove ? printRemoved(options.name) : show(options, clusterStatus(options.name));
    return code;
}

int status(const Options& options) { return show(options, clusterStatus(options.name)); }

int onNode(const Options& options, Action action) {
    auto client = ClusterClient::connect(options.name);
    if (!client)
        return report(client.error());
    return show(options, client->call({.action = action, .node = options.node.value_or(broker::kNoNode)}, kStartTimeout));
}

/// The same with a note: what the node was before.
int changeNode(const Options& options, Action action, const std::string& kind) {
    const auto before = clusterStatus(options.name);
    if (!before)
        return report(before.error());
    const auto node = std::ranges::find(before->nodes, options.node.value_or(broker::kNoNode), &NodeStatus::id);
    if (node == before->nodes.end()) // it says what is wrong
        return onNode(options, action);
    return noted({kind, options.name, node->id, std::string(toString(node->state)), {}, commandLine(options.words)},
                 [&] { return onNode(options, action); });
}

int restartAll(const Options& options);

/// One node, or one after the other so that the cluster goes on serving.
int restart(const Options& options) {
    if (options.node)
        return changeNode(options, Action::RestartNode, "RestartBroker");
    return changeCluster(options, "RestartBroker", {}, "all brokers, one at a time",
                         [&] { return restartAll(options); });
}

int restartAll(const Options& options) {
    auto client = ClusterClient::connect(options.name);
    if (!client)
        return report(client.error());
    auto now = client->call({.action = Action::Status}, kAnswerTimeout);
    if (!now)
        return report(now.error());
    for (const auto& node : std::vector(now->nodes)) {
        now = client->call({.action = Action::RestartNode, .node = node.id}, kStartTimeout);
        if (!now)
            return report(now.error());
    }
    return show(options, now);
}

/// Of a cluster that runs the node is started; else its next start does it.
int replaceDiskNow(const Options& options) {
    const auto client = ClusterClient::connect(options.name);
    if (client || client.error().code != ErrorCode::Unavailable)
        return onNode(options, Action::ReplaceDisk);
    if (auto done = broker::cluster::replaceDisk(options.name, *options.node); !done)
        return report(done.error());
    return show(options, clusterStatus(options.name));
}

int replaceNodeDisk(const Options& options) {
    return changeCluster(options, "ReplaceDisk", {}, fmt::format("broker {} starts with an empty disk", *options.node),
                         [&] { return replaceDiskNow(options); });
}

int resetNow(const Options& options) {
    const auto stopped = stopAll(options.name);
    if (!stopped)
        return report(stopped.error());
    if (auto done = resetCluster(options.name); !done)
        return report(done.error());
    if (!*stopped)
        return show(options, clusterStatus(options.name));
    ClusterSpec spec;
    spec.name = options.name;
    return show(options, startAll(spec));
}

int reset(const Options& options) {
    return changeCluster(options, "ResetCluster", "data directory: " + clusterDirectory(options.name), {},
                         [&] { return resetNow(options); });
}

int upgradeNow(const Options& options) {
    const auto raised = upgradeFeatures(options.name);
    if (!raised)
        return report(raised.error());
    print(options.json ? toJson(*raised) + '\n' : describe(options.name, *raised));
    return kOk;
}

int upgrade(const Options& options) {
    return changeCluster(options, "UpgradeCluster", {}, "the feature levels of this version",
                         [&] { return upgradeNow(options); });
}

int environment(const Options& options) {
    const auto cluster = clusterStatus(options.name);
    if (!cluster || options.json)
        return show(options, cluster);
    print(environmentLines(*cluster));
    if (cluster->secure) {
        const auto access = clusterAccess(cluster->name);
        if (!access)
            return report(access.error());
        print(environmentLines(*access));
    }
    if (!cluster->up())
        fmt::print(stderr, "samsa: the cluster '{0}' is down; start it with 'samsa cluster up {0}'\n", options.name);
    return kOk;
}

int logs(const Options& options) {
    const auto cluster = clusterStatus(options.name);
    if (!cluster)
        return report(cluster.error());
    std::vector<NodeStatus> nodes;
    std::ranges::copy_if(cluster->nodes, std::back_inserter(nodes), [&](const NodeStatus& node) { return !options.node || node.id == *options.node; });
    if (nodes.empty())
        return report({ErrorCode::NotFound, fmt::format("the cluster '{}' has no node {}", options.name, *options.node)});
    return showLogs(nodes, options.lines, options.follow);
}

/// A fresh cluster for one command: no name to choose, nothing left afterwards, however we end.
int run(Options options, const std::vector<std::string>& command) {
    if (command.empty()) {
        fmt::print(
            stderr,
            "samsa: specify a command: samsa cluster run [--brokers N] [--set KEY=VALUE]... -- COMMAND [ARGUMENTS]\n");
        return kUsage;
    }
    std::random_device random;
    options.name = fmt::format("run-{}-{:08x}", ::getpid(), random());
    auto spec = specOf(options);
    if (!spec) {
        report(spec.error());
        return kUsage;
    }
    spec->lease = true;
    spec->ephemeral = true;
    if (const int code = confirmOpenAccess(*spec); code != kOk)
        return code;
    auto client = ClusterClient::start(*spec);
    if (!client)
        return report(client.error());
    const auto started = client->call({.action = Action::Start}, kStartTimeout);
    int code = kFailure;
    if (started) {
        std::vector<std::string> environment = environmentOf(*started);
        if (const auto access = started->secure ? clusterAccess(started->name) : Result<ClusterAccess>(fail(ErrorCode::Unsupported, "")); access) {
            environment.push_back("KAFKA_CLIENT_PROPERTIES=" + access->javaSettings.front());
            environment.push_back("LIBRDKAFKA_CONFIG=" + access->librdkafkaSettings.front());
        }
        code = runCommand(command, environment);
    } else
        report(started.error());
    // The supervisor may have ended already; then there is nobody to answer.
    if (auto stopped = client->call({.action = Action::Stop}, kStopTimeout); !stopped && stopped.error().code != ErrorCode::Unavailable)
        report(stopped.error());
    if (auto ended = client->waitForEnd(kStopTimeout); !ended) {
        report(ended.error());
        return code;
    }
    if (!recordedStatus(options.name)) // a supervisor that ends in good order removes its cluster
        return code;
    if (started)
        fmt::print(stderr, "samsa: the cluster ended early because its supervisor was killed\n");
    if (const auto removed = removeCluster(options.name); !removed && removed.error().code != ErrorCode::NoSuchCluster)
        report(removed.error());
    return code == kOk ? kFailure : code;
}

void addName(CLI::App* command, Options& options, bool required = false) {
    command->add_option("NAME", options.name, required ? "the cluster" : "the cluster (default: local)")->required(required);
}

void addShape(CLI::App* command, Options& options) {
    command->add_option("--brokers", options.brokers, "number of brokers, 1 to 9 (default: 3)")
        ->check(CLI::Range(1, kBrokersMax));
    command->add_option("--log-dirs", options.logDirectories, "log directories per broker, 1 to 4 (default: 1)")
        ->check(CLI::Range(1, kLogDirectoriesMax));
    command
        ->add_option("--racks", options.racks,
                     "spread the brokers over this many racks, named rack-1, rack-2 and so on; consumers that set "
                     "client.rack read from their own (default: no racks)")
        ->check(CLI::Range(0, kBrokersMax));
    command->add_option("--set", options.settings, "a broker setting for every node, KEY=VALUE; may be repeated")
        ->allow_extra_args(false);
    command
        ->add_option("--listen", options.listen,
                     "also listen on this address, for containers, virtual machines and other machines: ADDRESS or "
                     "NAME://ADDRESS:PORT; may be repeated; 'localhost' alone goes back to this machine only")
        ->allow_extra_args(false);
    command
        ->add_option("--advertise", options.advertise,
                     "the host that remote clients connect to, HOST or HOST:PORT, one per --listen, in the same order "
                     "(default: its address)")
        ->allow_extra_args(false);
    command->add_flag(
        "--listen-without-password", options.withoutPassword,
        "allow --listen without --secure: anyone who can reach the address can read and delete everything");
    command->add_flag("--secure", options.secure,
                      "TLS, users and ACLs; a new cluster gets its own CA and the users admin and alice");
    command->add_flag_callback(
        "--registry", [&options] { options.registry = true; },
        "run a schema registry alongside the brokers, for Avro, Protobuf and JSON Schema; can be added to a running "
        "cluster");
    command->add_flag_callback(
        "--no-registry", [&options] { options.registry = false; },
        "remove the schema registry; its schemas stay in the cluster");
    command
        ->add_option("--registry-port", options.registryPort,
                     "the schema registry's port (default: chosen once per cluster and kept)")
        ->check(CLI::Range(1, 65535));
    command->add_option("--engine", options.engine, "samsa (default) or apache")->check(CLI::IsMember({"samsa", "apache"}));
    command->add_option("--kafka-home", options.kafkaHome,
                        "the Apache Kafka installation: the directory that contains libs/");
    command->add_flag("--show-passwords", options.showPasswords,
                      "print the passwords of a secure cluster's users instead of only naming the file");
    command->add_option("--port", options.port,
                        "port of the first broker; the others follow, controllers start 10 higher (default: free "
                        "ports, chosen once and kept)");
}

} // namespace

int runCluster(int argc, char** argv) {
    Options options;
    int code = kOk;
    CLI::App app("Run real Kafka clusters on this machine.", "samsa cluster");
    app.require_subcommand(1);
    app.footer(
        "Exit codes: 0 done, 1 failed, 2 usage error, 3 no such cluster; 'run' exits with the code of its command.");

    const auto add = [&](const char* name, const char* help, std::function<int(const Options&)> action) {
        CLI::App* command = app.add_subcommand(name, help);
        command->callback([&options, &code, action = std::move(action)] { code = action(options); });
        command->add_flag("--json", options.json, "print JSON");
        return command;
    };
    CLI::App* command = add("up", "start a cluster, creating it if it is new; returns when it is ready", up);
    addName(command, options);
    addShape(command, options);
    command = add("down", "stop a cluster cleanly; its data, name and ports are kept", down);
    addName(command, options);
    command->add_flag("--delete", options.remove, "also delete the cluster and all its data");
    command->add_flag("--all", options.all, "all clusters");
    add("list", "list the clusters on this machine", list);
    command = add("status", "show the state of a cluster and its nodes", status);
    addName(command, options);
    command->add_flag("--show-passwords", options.showPasswords,
                      "also print the passwords of a secure cluster's users");
    struct NodeCommand {
        const char* name;
        const char* help;
        Action action;
        const char* kind;
    };
    for (const auto& [name, help, action, kind] :
         {NodeCommand{"kill", "kill a broker (SIGKILL)", Action::KillNode, "KillBroker"},
          NodeCommand{"pause", "pause a broker (SIGSTOP)", Action::PauseNode, "PauseBroker"},
          NodeCommand{"resume", "resume a paused broker", Action::ResumeNode, "ResumeBroker"}}) {
        command = add(name, help, [node = action, note = std::string(kind)](const Options& o) {
            return changeNode(o, node, note);
        });
        addName(command, options, true);
        command->add_option("ID", options.node, "the node, numbered from 1")->required();
    }
    command =
        add("restart", "restart a broker, or start one that is down; without ID, restart all, one at a time", restart);
    addName(command, options, true);
    command->add_option("ID", options.node, "the node, numbered from 1");
    command = add("replace-disk",
                  "start a broker that lost its disk with an empty one; its data is restored from the other brokers",
                  replaceNodeDisk);
    addName(command, options, true);
    command->add_option("ID", options.node, "the node, numbered from 1")->required();
    addName(add("add", "add a broker",
                [](const Options& o) {
                    return changeCluster(o, "AddBroker", {}, "one broker more",
                                         [&] { return onNode(o, Action::AddNode); });
                }),
            options);
    command = add("logs", "print the brokers' logs", logs);
    addName(command, options);
    command->add_option("ID", options.node, "only this node");
    command->add_option("-n,--lines", options.lines, "lines from each broker (default: 100)")
        ->check(CLI::Range(0, 1'000'000));
    command->add_flag("-f,--follow", options.follow, "keep printing new lines");
    addName(add("upgrade",
                "raise a cluster's feature levels to those of this version; metadata.version cannot be lowered again",
                upgrade),
            options);
    addName(add("reset", "delete a cluster's data; its name, ports and settings are kept", reset), options);
    command = add("env", "print a cluster's addresses as NAME=VALUE lines", environment);
    addName(command, options);
    command->footer("To set them in a shell: export $(samsa cluster env)\nIn bash, if a path may contain spaces: while "
                    "read -r line; do export \"$line\"; done < <(samsa cluster env)");

    options.words.assign(argv + 1, argv + argc);
    // What stands behind "--" is another program's: CLI11 never sees it.
    std::vector<std::string> toRun;
    int own = argc;
    for (int i = 1; i < argc; ++i)
        if (std::string_view(argv[i]) == "--") {
            own = i;
            toRun.assign(argv + i + 1, argv + argc);
            break;
        }
    command =
        add("run", "run COMMAND with a new cluster (see BOOTSTRAP_SERVERS in its environment), then delete the cluster",
            [&](const Options& o) { return run(o, toRun); });
    addShape(command, options);
    command->footer("samsa cluster run [--brokers N] [--set KEY=VALUE]... -- COMMAND [ARGUMENTS]");

    try {
        app.parse(own, argv);
    } catch (const CLI::ParseError& e) {
        return app.exit(e) == 0 ? kOk : kUsage;
    }
    return code;
}

void printHelp() {
    print("samsa: a workbench for Apache Kafka, with a real cluster inside\n\n"
          "  samsa cluster COMMAND        run Kafka clusters on this machine\n"
          "  samsa demo                   produce and consume sample data on any cluster\n"
          "  samsa --version\n");
}

} // namespace app::cli
