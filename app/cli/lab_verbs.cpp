#include "app/cli/lab_verbs.h"

#include "app/cli/audit_note.h"
#include "app/cli/audited_lab.h"
#include "app/cli/checkup_report.h"
#include "app/cli/lab_text.h"
#include "app/cli/output.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/rule.h"
#include "embedded-broker/faults/script.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <thread>

namespace app::cli {

using broker::ErrorCode;
using broker::fail;
using broker::Result;
using broker::control::Json;

namespace {

/// Adds what was typed to the arguments of a call.
using Fill = std::function<Result<void>(Json& arguments)>;

/// The same codes as those of models/lab.
int exitCodeOf(const broker::Error& error) {
    switch (error.code) {
    case ErrorCode::InvalidArgument:
    case ErrorCode::OutOfRange:
        return kUsage;
    case ErrorCode::NoSuchCluster:
    case ErrorCode::Unavailable:
    case ErrorCode::Fenced:
        return kRefused;
    default:
        return kFailure;
    }
}

Result<std::int64_t> millisecondsOf(const std::string& duration) {
    return broker::toMs(TRY(broker::faults::parseDuration(duration)));
}

/// Declares one command, and makes its call when it is chosen.
class Verb {
public:
    enum class Kind : std::uint8_t { Query, Change };

    Verb(CLI::App& app, Options& options, int& code, Kind kind, const char* name, const char* help, const char* call)
        : m_command(app.add_subcommand(name, help)) {
        m_command->add_flag("--json", options.json, "print the call's result as JSON");
        m_command
            ->add_option("NAME", options.name, kind == Kind::Query ? "the cluster (default: local)" : "the cluster")
            ->required(kind == Kind::Change);
        if (kind == Kind::Change) {
            m_command->add_flag("-y,--yes")->description("do not ask");
            m_command->add_option("--unlock", options.unlock, kUnlockHelp);
        }
        m_command->callback([&options, &code, call, fills = m_fills] {
            const auto result = run(options, call, *fills);
            if (!result) {
                report(result.error());
                if (options.json)
                    print(broker::control::toText({{"ok", false}, {"error", result.error().message}}) + '\n');
                code = exitCodeOf(result.error());
                return;
            }
            const bool isOk = std::string_view(call) != "checkup" || !CheckupReport(*result).hasErrors();
            Json answer = *result;
            answer["ok"] = isOk;
            print(options.json ? broker::control::toText(answer) + '\n' : describeLabResult(call, *result));
            code = isOk ? kOk : kNotOk;
        });
    }

    [[nodiscard]] CLI::App& command() const { return *m_command; }
    void fill(Fill step) const { m_fills->push_back(std::move(step)); }
    /// An option or a word. `use` runs only if it was given.
    CLI::Option* option(const std::string& name, const std::string& help,
                        std::function<Result<void>(Json&, const std::string&)> use) const {
        CLI::Option* added = m_command->add_option(name)->description(help)->type_name("TEXT");
        fill([added, use = std::move(use)](Json& arguments) {
            return added->empty() ? Result<void>() : use(arguments, added->as<std::string>());
        });
        return added;
    }
    CLI::Option* text(const std::string& name, const std::string& help, const char* field) const {
        return option(name, help, [field](Json& arguments, const std::string& value) {
            arguments[field] = value;
            return Result<void>();
        });
    }
    CLI::Option* number(const std::string& name, const std::string& help, const char* field) const {
        return option(name, help, [name, field](Json& arguments, const std::string& value) -> Result<void> {
            arguments[field] = Json::parse(value, nullptr, false);
            if (!arguments[field].is_number_unsigned())
                return fail(ErrorCode::InvalidArgument, fmt::format("{}: '{}' is not a whole number", name, value));
            return {};
        });
    }

private:
    static Result<Json> run(const Options& options, const std::string& call, const std::vector<Fill>& fills) {
        Json arguments = Json::object();
        for (const auto& step : fills)
            TRY(step(arguments));
        AuditedLab lab(options.name, commandLine(options.words));
        lab.obeyLock(options.unlock);
        const bool stopsWatching = arguments.erase("stop") > 0;
        Json result = TRY(lab.call(call, arguments));
        if (stopsWatching)
            TRY(lab.call("observe", {{"on", false}}));
        if (call == "faults")
            result["aheadMs"] = TRY(lab.call("clock"))["aheadMs"];
        if (call == "timeline" && result["entries"].size() == arguments["limit"])
            result["partial"] = "--limit was reached";
        return result.is_object() ? result : Json::object();
    }

    CLI::App* m_command;
    std::shared_ptr<std::vector<Fill>> m_fills = std::make_shared<std::vector<Fill>>();
};

struct Verbs {
    CLI::App& app;
    Options& options;
    int& code;

    Verb query(const char* name, const char* help) const {
        return {app, options, code, Verb::Kind::Query, name, help, name};
    }
    Verb change(const char* name, const char* help, const char* call = nullptr) const {
        return {app, options, code, Verb::Kind::Change, name, help, call != nullptr ? call : name};
    }
    void missing(const char* name, const char* help) const {
        app.add_subcommand(name, help)->prefix_command()->callback([&exit = code, name] {
            exit = report(
                {ErrorCode::Unsupported,
                 fmt::format("'samsa cluster {}' needs the whole of Samsa, and this is the engine alone", name)});
        });
    }
};

void addFault(const Verbs& verbs) {
    const Verb fault = verbs.change("fault", "break a cluster on purpose");
    CLI::Option* rule = fault.command().add_option("RULE", "the fault's verb and its arguments");
    rule->type_name("TEXT")->expected(1, -1)->allow_extra_args()->take_all()->required();
    fault.fill([rule](Json& arguments) {
        arguments["words"] = rule->results();
        return Result<void>();
    });
    for (const auto& each : broker::faults::options()) {
        const std::string name = "--" + each.name;
        CLI::Option* option = each.takesValue ? fault.command().add_option(name)->type_name(each.value)
                                              : fault.command().add_flag(name)->disable_flag_override();
        option->description(each.help);
        fault.fill([option, name, takesValue = each.takesValue](Json& arguments) {
            if (!option->empty())
                arguments["words"].push_back(name);
            if (!option->empty() && takesValue)
                arguments["words"].push_back(option->as<std::string>());
            return Result<void>();
        });
    }
    std::string usages = "Faults:";
    for (const auto& verb : broker::faults::verbs())
        usages += "\n  " + verb.usage;
    fault.command().footer(usages);
}

void addFaultVerbs(const Verbs& verbs) {
    addFault(verbs);
    verbs.query("faults", "list the faults in force, with their hits");
    verbs.change("heal", "end one fault, or all of them").number("ID", "the fault, as 'faults' lists it", "id");
    verbs.change("like-kafka", "make a cluster as slow to recover and as strict as Apache Kafka")
        .option("STATE", "on or off",
                [](Json& arguments, const std::string& state) {
                    arguments["on"] = state == "on";
                    return Result<void>();
                })
        ->check(CLI::IsMember({"on", "off"}))
        ->required();
    const Verb chaos = verbs.change("chaos", "play a .faults file or random faults on a running cluster", "script");
    chaos.option("FILE", "a .faults file", [](Json& arguments, const std::string& file) -> Result<void> {
        arguments["name"] = file;
        arguments["text"] = broker::faults::decodeScript(
            TRY(broker::cluster::readFile(file == "-" ? "/dev/stdin" : file, broker::faults::kScriptBytesMax)));
        return {};
    });
    chaos.number("--seed", "the same seed gives the same schedule", "seed");
}

void addCheckup(const Verbs& verbs) {
    const Verb checkup = verbs.query("checkup", "report what the clients do wrong");
    const CLI::Option* reset = checkup.command().add_flag("--reset")->description("forget what was seen so far");
    const CLI::Option* stop = checkup.command().add_flag("--stop")->description("stop watching afterwards");
    checkup.command().footer("It exits with 3 if it finds an error.");
    checkup.option("--for", "watch for this long first, such as 30s",
                   [](Json& arguments, const std::string& duration) -> Result<void> {
                       arguments["forMs"] = TRY(millisecondsOf(duration));
                       return {};
                   });
    checkup.fill([&options = verbs.options, reset, stop](Json& arguments) -> Result<void> {
        TRY(AuditedLab(options.name, {}).call("observe", {{"on", true}, {"reset", !reset->empty()}}));
        std::this_thread::sleep_for(broker::milliseconds(arguments.value("forMs", std::int64_t{0})));
        arguments = stop->empty() ? Json::object() : Json{{"stop", true}};
        return {};
    });
}

void addInspectors(const Verbs& verbs) {
    const Verb timeline = verbs.query("timeline", "list faults, elections, in-sync changes and rebalances");
    timeline.number("--after", "show the entries after this ID, instead of the newest", "after");
    timeline.number("--limit", "at most this many (default: 100)", "limit");
    timeline.fill([](Json& arguments) {
        arguments.emplace("limit", 100);
        return Result<void>();
    });
    verbs.query("clients", "list the connected clients");
    verbs.missing("traffic", "show the clients' requests and responses");
    addCheckup(verbs);
    verbs.missing("segments", "list a partition's segments and batches");
    verbs.missing("metadata-log", "list the records of the metadata log");
}

void addFork(const Verbs& verbs) {
    const Verb fork = verbs.change("fork", "start a new cluster from a snapshot");
    fork.text("NEW", "the name of the new cluster", "name")->required();
    fork.text("--tag", "the snapshot; NAME@TAG names the cluster and its snapshot at once", "tag");
    fork.fill([&name = verbs.options.name](Json& arguments) -> Result<void> {
        if (const auto at = name.find('@'); at != std::string::npos && !arguments.contains("tag")) {
            arguments["tag"] = name.substr(at + 1);
            name.resize(at);
        }
        if (!arguments.contains("tag"))
            return fail(ErrorCode::InvalidArgument, "name the snapshot, as in 'samsa cluster fork NAME@TAG NEW'");
        return {};
    });
}

void addTimeVerbs(const Verbs& verbs) {
    verbs.change("snapshot", "take a snapshot of a cluster").text("TAG", "the snapshot's name", "tag")->required();
    verbs.query("snapshots", "list a cluster's snapshots");
    const Verb deletion = verbs.change("delete-snapshot", "delete a snapshot");
    deletion.text("TAG", "the snapshot's name", "tag")->required();
    deletion.command().get_option("--yes")->description("confirm that it cannot be restored")->required();
    verbs.change("rewind", "take a cluster back to a snapshot").text("TAG", "the snapshot's name", "tag")->required();
    addFork(verbs);
    const Verb clock = verbs.change("clock", "age a cluster's data", "advance");
    clock.command().add_option("ACTION", "the clock only goes forward")->check(CLI::IsMember({"advance"}))->required();
    clock
        .option("DURATION", "how much: 90m, 12h or 8d",
                [](Json& arguments, const std::string& duration) -> Result<void> {
                    arguments["ms"] = TRY(millisecondsOf(duration));
                    return {};
                })
        ->required();
    verbs.change("compact", "compact a topic now").text("TOPIC", "a compacted topic", "topic")->required();
}

} // namespace

void addLabVerbs(CLI::App& app, Options& options, int& code) {
    const Verbs verbs{app, options, code};
    addFaultVerbs(verbs);
    addInspectors(verbs);
    addTimeVerbs(verbs);
}

} // namespace app::cli
