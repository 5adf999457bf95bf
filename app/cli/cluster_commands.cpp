// The syntax of `samsa cluster`: its commands, their options and their help.
#include "app/cli/cli.h"
#include "app/cli/lab_verbs.h"
#include "app/cli/lifecycle.h"
#include "app/cli/output.h"
#include "app/cli/project.h"
#include "app/cli/run_command.h"
#include "app/cli/serve_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <vector>

namespace app::cli {

using broker::cluster::Action;
using broker::cluster::kBrokersMax;
using broker::cluster::kLogDirectoriesMax;

namespace {

/// A verb that is not listed here has "dev" as its example.
constexpr std::array<std::string_view, 26> kExamples{"up",
                                                     "up dev --brokers 1 --topic orders:3 --registry",
                                                     "up bug --from prod --group billing",
                                                     "down dev",
                                                     "down dev --delete",
                                                     "list",
                                                     "kill dev 2",
                                                     "pause dev 2",
                                                     "resume dev 2",
                                                     "restart dev 2",
                                                     "replace-disk dev 2",
                                                     "logs dev 2 --follow",
                                                     "run --topic orders -- pytest",
                                                     "run --chaos --seeds 20 -- pytest",
                                                     "serve --brokers 1",
                                                     "fault dev cut 3 1,2 --for 5m",
                                                     "like-kafka dev on",
                                                     "chaos dev --seed 7",
                                                     "snapshot dev before",
                                                     "delete-snapshot dev before --yes",
                                                     "rewind dev before",
                                                     "fork dev@before copy",
                                                     "clock dev advance 8d",
                                                     "compact dev prices",
                                                     "segments dev orders",
                                                     "checkup dev --for 30s"};

/// Makes a sentence of the text, and breaks it into lines that begin at `indent`.
std::string helpSentence(std::string text, std::size_t indent) {
    constexpr std::size_t kWidth = 100;
    text[0] = static_cast<char>(std::toupper(text[0]));
    text += '.';
    for (std::size_t start = 0; text.size() - start > kWidth - indent;) {
        const std::size_t space = text.rfind(' ', start + kWidth - indent);
        text.replace(space, 1, '\n' + std::string(indent, ' '));
        start = space + 1 + indent;
    }
    return text + '\n';
}

std::string helpRow(const std::string& name, const std::string& text) {
    return fmt::format("  {:<26}{}{}", name, name.size() > 26 ? '\n' + std::string(30, ' ') : "  ",
                       helpSentence(text, 30));
}

/// The help lists the verbs by task. app/install/help_pages.py and app/reference know a heading by its first word.
std::string verbsByTask(const CLI::App& cluster) {
    const std::vector<std::pair<std::string, std::vector<std::string>>> tasks{
        {"to run a cluster", {"up", "down", "list", "status", "env", "logs", "add", "upgrade", "reset"}},
        {"to test a program", {"run", "serve", "checkup"}},
        {"to break a cluster",
         {"kill", "pause", "resume", "restart", "replace-disk", "fault", "faults", "heal", "chaos", "like-kafka"}},
        {"to look inside", {"timeline", "clients", "traffic", "segments", "metadata-log"}},
        {"to go back or ahead in time",
         {"snapshot", "snapshots", "rewind", "fork", "delete-snapshot", "clock", "compact"}}};
    std::string text;
    for (const auto& [task, verbs] : tasks) {
        text += fmt::format("\nCommands {}:\n", task);
        for (const auto& verb : verbs)
            text += helpRow(verb, cluster.get_subcommand(verb)->get_description());
    }
    return text;
}

/// The help has the layout of app/commands/help.cpp.
std::string helpOf(const CLI::App* command, const std::string& name, CLI::AppFormatMode) {
    const bool isVerb = command->get_parent() != nullptr;
    std::string usage = name + (isVerb ? " [OPTIONS]" : " VERB [OPTIONS]");
    std::string positionals, options, examples;
    for (const CLI::Option* option : command->get_options()) {
        const bool isMany = option->get_expected_max() > 1;
        std::string head = option->get_name(option->get_positional(), !option->get_positional());
        if (option->get_positional())
            usage += option->get_required() ? fmt::format(" {}{}", head, isMany ? "..." : "") : " [" + head + ']';
        if (const std::string type = option->get_type_name(); option->get_expected_max() > 0)
            head += ' ' + (type == "UINT" ? "INT" : type) + (isMany ? " ..." : "");
        (option->get_positional() ? positionals : options) +=
            helpRow(head + (option->get_required() ? " REQUIRED" : ""), option->get_description());
    }
    for (const auto example : kExamples)
        if (example.substr(0, example.find(' ')) == command->get_name() || (!isVerb && example.starts_with("up")))
            examples += fmt::format("  samsa cluster {}\n", example);
    std::string text = helpSentence(command->get_description(), 0) + "Usage: " + usage + '\n';
    if (!isVerb)
        text += verbsByTask(*command);
    for (const auto& [title, rows] : {std::pair("Positionals", positionals),
                                      {"Options", options},
                                      {"Examples", examples.empty() ? "  " + name + " dev\n" : examples}})
        if (!rows.empty())
            text += fmt::format("\n{}:\n{}", title, rows);
    return text + '\n' + command->get_footer() + '\n';
}

/// Says what CLI11 has found in the words of app/commands/syntax.cpp.
std::string usageProblem(const CLI::App& app, const CLI::ParseError& error) {
    const auto extras = app.remaining(true);
    const std::string extra = extras.empty() ? "" : printable(extras.front().substr(0, extras.front().find('=')));
    if (app.get_subcommands().empty()) {
        std::vector<std::string> verbs;
        for (const CLI::App* verb : app.get_subcommands(nullptr))
            verbs.push_back(verb->get_name());
        return fmt::format("{}'samsa cluster' is followed by one of: {}",
                           extra.empty() || extra[0] == '-' ? "" : "unknown command 'cluster " + extra + "'; ",
                           fmt::join(verbs, ", "));
    }
    std::string problem = printable(error.what());
    const std::string option = problem.substr(0, problem.find(':'));
    if (extra.starts_with('-'))
        problem = "unknown option " + extra;
    else if (!extra.empty())
        problem = "there are too many arguments";
    else if (problem.ends_with(" missing"))
        problem = option + " needs a value";
    else if (problem.contains(": At Most "))
        problem = option + " can be given only once";
    else if (option == "Could not convert")
        problem = problem.substr(option.size() + 2, problem.find(" =") - option.size() - 2) + " cannot have this value";
    else if (const auto choices = problem.rfind(" not in {"); choices != std::string::npos)
        problem = option + ": expected one of " + problem.substr(choices + 9, problem.size() - choices - 10);
    return fmt::format("{}; see 'samsa cluster {} --help'", problem, app.get_subcommands().front()->get_name());
}

/// Chooses the cluster of a verb that was given no NAME.
void chooseCluster(const CLI::App& verb, Options& options) {
    const CLI::Option* name = verb.get_option_no_throw("NAME");
    if (name == nullptr || !name->empty() || verb.get_name() == "serve")
        return;
    if (options.group)
        options.name = freeClusterName(*options.group);
    else if (!options.backup && options.from.empty()) // Content from elsewhere does not belong to a project.
        takeProjectCluster(options);
}

/// Makes sure that the verb does no more than what was typed.
broker::Result<void> checkScope(const CLI::App& verb, const Options& options) {
    for (const CLI::Option* option : verb.get_options())
        if (option->get_expected_min() > 0 && std::ranges::any_of(option->results(), &std::string::empty))
            TRY(checkEmptyValue(verb.get_name(), option->get_name()));
    const CLI::Option* name = verb.get_option_no_throw("NAME");
    if (name != nullptr && name->empty())
        return checkDefaultCluster(verb.get_name(), options);
    if (options.all && options.remove)
        return broker::fail(broker::ErrorCode::InvalidArgument, "--all deletes every cluster, so it takes no name");
    return {};
}

std::function<std::string(const std::string&)> between(int least, int most) {
    return [least, most](const std::string& value) {
        return CLI::Range(least, most)(value).empty() ? ""
                                                      : fmt::format("expected a number from {} to {}", least, most);
    };
}

void addName(CLI::App* command, Options& options, bool required = false) {
    command
        ->add_option("NAME", options.name,
                     required ? "the cluster"
                              : "the cluster (default: that of the samsa.yaml in this folder, or else local)")
        ->required(required);
}

void addShape(CLI::App* command, Options& options) {
    command->add_option("--brokers", options.brokers, "number of brokers, 1 to 9 (default: 3)")
        ->check(between(1, kBrokersMax));
    command->add_option("--log-dirs", options.logDirectories, "log directories per broker, 1 to 4 (default: 1)")
        ->check(between(1, kLogDirectoriesMax));
    command
        ->add_option("--racks", options.racks,
                     "spread the brokers over this many racks, named rack-1, rack-2 and so on; consumers that set "
                     "client.rack read from their own (default: no racks)")
        ->check(between(0, kBrokersMax));
    command->add_option("--set", options.settings, "a broker setting for every node, KEY=VALUE; may be repeated")
        ->allow_extra_args(false);
    command
        ->add_option("--topic", options.topics,
                     "create these topics unless they exist, as in orders:3,payments (default: 6 partitions, or "
                     "num.partitions); may be repeated")
        ->allow_extra_args(false)
        ->type_name("NAME[:PARTITIONS]");
    command
        ->add_option("--listen", options.listen,
                     "also listen on this address, for containers, virtual machines and other machines: ADDRESS or "
                     "NAME://ADDRESS:PORT; may be repeated; 127.0.0.1 lets in the other users of this machine, and "
                     "'localhost' alone goes back to the default")
        ->allow_extra_args(false);
    command
        ->add_option("--advertise", options.advertise,
                     "the host that remote clients connect to, HOST or HOST:PORT, one per --listen, in the same order "
                     "(default: its address)")
        ->allow_extra_args(false);
    command->add_flag(
        "--listen-without-password", options.withoutPassword,
        "allow --listen without --secure: anyone who can reach the address can read and delete everything");
    command->add_flag_callback(
        "--secure", [&options] { options.secure = true; },
        "TLS, users and ACLs; a new cluster gets its own CA and the users admin and alice");
    command->add_flag_callback(
        "--no-secure", [&options] { options.secure = false; },
        "a new cluster has no logins, even if the state file asks for them");
    command->add_flag_callback(
        "--registry", [&options] { options.registry = true; },
        "run a schema registry alongside the brokers, for Avro, Protobuf and JSON Schema; can be added to a running "
        "cluster");
    command->add_flag_callback(
        "--no-registry", [&options] { options.registry = false; },
        "remove the schema registry; its schemas stay in the cluster");
    auto* state =
        command
            ->add_option("--state", options.stateFile,
                         "apply this state file, fitted to the cluster; its schemas imply --registry, and its users "
                         "--secure (default: the samsa.yaml in this folder, unless you name another cluster)")
            ->type_name("FILE");
    command->add_flag("--no-state", options.withoutState, "do not apply the samsa.yaml in this folder")
        ->excludes(state);
    command
        ->add_option("--registry-port", options.registryPort,
                     "the schema registry's port (default: chosen once per cluster and kept)")
        ->check(between(1, 65535));
    command->add_option("--engine", options.engine, "which broker to run: samsa (default) or apache")
        ->check(CLI::IsMember({"samsa", "apache"}));
    command->add_option("--kafka-home", options.kafkaHome,
                        "the Apache Kafka installation: the directory that contains libs/");
    command->add_flag("--show-passwords", options.showPasswords,
                      "print the passwords of a secure cluster's users instead of only naming the file");
    command->add_option("--port", options.port,
                        "port of the first broker; the others follow, controllers start 10 higher (default: free "
                        "ports, chosen once and kept). A stopped cluster moves there with its data; 0 moves it to free "
                        "ports if its own are taken");
}

/// An option that goes unchanged to the command that fills the cluster.
CLI::Option* addContentOption(CLI::App* command, Options& options, const char* name, const char* help) {
    return command->add_option(name)->description(help)->type_name("TEXT")->each(
        [&options, name](const std::string& value) {
            options.contentOptions.push_back(fmt::format("{}={}", name, value));
        });
}

void addFromBackup(CLI::App* command, Options& options) {
    auto* backup = command
                       ->add_option("--from-backup", options.backup,
                                    "create it from a backup, with the saved offsets, groups and schemas; it has one "
                                    "broker unless --brokers says otherwise, and --topic takes only those topics")
                       ->type_name("PLACE")
                       ->excludes("--from");
    addContentOption(command, options, "--point", "take this point of the backup (default: the newest)")->needs(backup);
    addContentOption(command, options, "--until", "leave out later messages, and put the groups where they were then")
        ->needs(backup);
    addContentOption(command, options, "--allow", "fill the cluster despite the harm that a refusal has named")
        ->type_name("HARM")
        ->take_all();
    command->add_option("--passphrase-file", options.passphraseFile, "a file with the backup's passphrase")
        ->type_name("FILE")
        ->needs(backup);
}

void addFrom(CLI::App* command, Options& options) {
    command->add_option("--from", options.from, "start as a fork of this snapshot, NAME@TAG, with its data and shape");
}

void addFromGroup(CLI::App* command, Options& options) {
    auto* from = command->add_option(
        "--from", options.from, "create it from this cluster, as --group saw it; or as a fork of a snapshot, NAME@TAG");
    auto* group = command
                      ->add_option("--group", options.group,
                                   "take this group's topics, schemas and offsets, and the messages around its "
                                   "position; the cluster has one broker unless --brokers says otherwise")
                      ->needs(from);
    addContentOption(command, options, "--at", "take the group's position at this time (default: now)")
        ->type_name("TIME")
        ->needs(group);
    addContentOption(command, options, "--position", "put the group on this message; may be repeated")
        ->type_name("TOPIC:PARTITION:OFFSET")
        ->take_all()
        ->needs(group);
    addContentOption(command, options, "--around", "take this much time on each side of the position (default: 5m)")
        ->type_name("DURATION")
        ->needs(group);
    command
        ->add_flag_callback(
            "--show-originals", [&options] { options.contentOptions.emplace_back("--show-originals"); },
            "copy the originals of masked topics; the audit log records that")
        ->needs(group);
    command->add_flag("-y,--yes", options.yes, "read from the other cluster without asking; a script is never asked");
}

void addLabOptions(CLI::App* command, Options& options) {
    command
        ->add_option("--chaos", options.chaosFile,
                     "break the cluster from the first client request on: --chaos=FILE plays a .faults file, and "
                     "--chaos alone plays faults that a correct application survives; implies --like-kafka")
        ->expected(0, 1)
        ->type_name("FILE");
    command->add_option("--seed", options.seed, "the seed of --chaos; the same seed gives the same schedule");
    command->add_option("--seeds", options.seeds, "try this many seeds, each on a new cluster, until one fails")
        ->check(between(1, 1'000'000))
        ->type_name("N");
    command
        ->add_option(
            "--shrink", options.shrunkFile,
            "if the run fails, reduce its faults to the few that matter; --shrink=FILE says where to save them")
        ->expected(0, 1)
        ->type_name("FILE");
    command
        ->add_option("--fired", options.firedFile,
                     "where --chaos writes the faults that fired (default: a file in Samsa's folder chaos/)")
        ->type_name("FILE");
    command
        ->add_option("--service", options.services,
                     "run this shell command beside COMMAND; --chaos kills it just after a fetch, a commit or a "
                     "write, and starts it again; may be repeated")
        ->allow_extra_args(false)
        ->type_name("NAME=COMMAND");
    command
        ->add_option("--service-wait", options.serviceWait,
                     "COMMAND starts when the services are ready; this is how long one may take to begin reading or "
                     "writing (default: 10s); 0s starts COMMAND at once")
        ->type_name("DURATION");
    command
        ->add_option("--expect", options.expectations,
                     "each message of INPUT must lead to exactly one in OUTPUT with the same key; add 'by FIELD' or "
                     "'at least once'; may be repeated; implies --checkup")
        ->allow_extra_args(false)
        ->type_name("'INPUT -> OUTPUT'");
    command->add_flag("--like-kafka", options.likeKafka,
                      "fail over, rebalance and treat a full disk as slowly and strictly as Apache Kafka does");
    command->add_flag("--checkup", options.checkup,
                      "watch the command's clients for mistakes, and exit with 3 if the check-up finds an error");
    command
        ->add_option("--waive", options.waivers,
                     "a rule that does not fail the run, for all or for one client ID or group; implies --checkup")
        ->allow_extra_args(false)
        ->type_name("RULE[:NAME]");
    command->add_flag("--strict", options.strict, "count the check-up's warnings as errors; implies --checkup");
    command->add_option("--junit", options.junitFile, "write the check-up as JUnit XML; implies --checkup")
        ->type_name("FILE");
}

} // namespace

int runCluster(int argc, char** argv) {
    Options options;
    int code = kOk;
    CLI::App app("run real Kafka clusters on this machine; -c NAME can stand for NAME", "samsa cluster");
    app.require_subcommand(1);
    app.formatter_fn(helpOf);
    app.set_help_flag("-h,--help", "print this help");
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
    addFromGroup(command, options);
    addFromBackup(command, options);
    command->add_option("--unlock", options.unlock, kUnlockHelp);
    command->alias("start")->alias("create");
    command->add_flag("--foreground", options.foreground,
                      "keep running until Ctrl+C or SIGTERM, then stop the cluster; its data is kept");
    command = add("down", "stop a cluster and keep its data, or delete it with --delete", down)->alias("stop");
    addName(command, options);
    command->add_flag("--delete", options.remove, "also delete the cluster and all its data");
    command->add_flag("--all", options.all, "all clusters");
    command->add_flag("-y,--yes", options.yes, "delete without asking; a script is never asked");
    command->add_option("--unlock", options.unlock, kUnlockHelp);
    add("list", "list the clusters on this machine", list)->alias("ls");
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
    command->add_option("--unlock", options.unlock, kUnlockHelp);
    addName(add("add", "add a broker", addNode), options);
    command = add("logs", "print the brokers' logs", logs);
    addName(command, options);
    command->add_option("ID", options.node, "only this node");
    command->add_option("-n,--lines", options.lines, "lines from each broker (default: 100)")
        ->check(between(0, 1'000'000));
    command->add_flag("-f,--follow", options.follow, "keep printing new lines");
    command = add("upgrade",
                  "raise a cluster's feature levels to those of this version; metadata.version cannot be lowered again",
                  upgrade);
    addName(command, options);
    command
        ->add_option("--feature", options.features,
                     "raise only this feature, such as share.version=2 for dead-letter queues; may be repeated")
        ->type_name("NAME=LEVEL")
        ->allow_extra_args(false);
    command = add("reset",
                  "empty a cluster; its name, ports and settings are kept, and so is a snapshot of small data "
                  "that is neither production nor masked",
                  reset);
    addName(command, options);
    command->add_flag("-y,--yes", options.yes, "delete without asking; a script is never asked");
    command->add_option("--unlock", options.unlock, kUnlockHelp);
    command = add("env", "print a cluster's addresses as NAME=VALUE lines", environment);
    addName(command, options);
    command->add_option("--user", options.user, "name the files with this user's login (default: admin)");
    command->add_flag("--export", options.exports, "print them as commands that a shell can evaluate");
    command->footer("To set them in a shell: eval \"$(samsa cluster env --export)\"");

    // The words after "--" belong to another program, so CLI11 never sees them.
    char** const dashes = std::find(argv + 1, argv + argc, std::string_view("--"));
    const auto own = static_cast<int>(dashes - argv);
    options.words.assign(argv + 1, dashes);
    if (own < argc)
        options.command.assign(dashes + 1, argv + argc);
    command =
        add("run", "run COMMAND with a new cluster (see BOOTSTRAP_SERVERS in its environment), then delete the cluster",
            [&](const Options&) {
                options.chaos = app.get_subcommand("run")->count("--chaos") > 0;
                options.shrink = app.get_subcommand("run")->count("--shrink") > 0;
                options.checkup = options.checkup || options.strict || !options.waivers.empty() ||
                                  !options.junitFile.empty() || !options.expectations.empty();
                return run(options);
            });
    addShape(command, options);
    addFrom(command, options);
    addFromBackup(command, options);
    addLabOptions(command, options);
    command->footer("samsa cluster run [OPTIONS] -- COMMAND [ARGUMENTS]");

    command = app.add_subcommand("serve", "run a new cluster for a test suite: print its addresses as JSON, answer "
                                          "calls from standard input, and delete the cluster when the input ends");
    addShape(command, options);
    addFrom(command, options);
    addFromBackup(command, options);
    const auto shape =
        command->get_options([command](const CLI::Option* one) { return one != command->get_help_ptr(); });
    command->add_option("NAME", options.name, "use this running cluster instead, and leave it running");
    command->add_option("--unlock", options.unlock, kUnlockHelp);
    command->callback([&options, &code, shape, name = command->get_option("NAME")] {
        const auto given = std::ranges::find_if(shape, [](const CLI::Option* one) { return one->count() > 0; });
        if (name->count() > 0 && given != shape.end())
            code = reportUsage(fmt::format("{} describes a new cluster, so it cannot be combined with the name '{}'",
                                           (*given)->get_name(), options.name));
        else
            code = name->count() > 0 ? serveRunning(options) : serveNew(options);
    });
    addLabVerbs(app, options, code);
    app.parse_complete_callback([&app, &options] { // It runs before the verb does.
        chooseCluster(*app.get_subcommands().front(), options);
        if (const auto checked = checkScope(*app.get_subcommands().front(), options); !checked)
            throw CLI::ValidationError(checked.error().message);
    });

    try {
        app.parse(own, argv);
    } catch (const CLI::Success& help) {
        return app.exit(help);
    } catch (const CLI::ParseError& error) {
        return reportUsage(usageProblem(app, error));
    }
    return code;
}

void printHelp() {
    print("samsa: real Kafka clusters on this machine, without Java or containers\n\n"
          "  samsa cluster COMMAND        run, break and rewind Kafka clusters\n"
          "  samsa self-test              check that a cluster works here, and print a report\n"
          "  samsa --version\n\n"
          "This is the engine alone. The window, and commands such as 'search' and 'topic', come with the whole of "
          "Samsa.\nSo do --state, --from-backup, --expect, and the cluster commands traffic, segments and "
          "metadata-log.\n");
}

} // namespace app::cli
