// This is the only file of samsa-commands that includes CLI11, which takes long to compile.
#include "app/commands/streaming_commands.h"

#include "app/common/exit_code.h"
#include "app/replay/replay_command.h"
#include "app/search/search_command.h"
#include "app/watch/watch_command.h"
#include "models/base/moment.h"

#include <CLI/CLI.hpp>

namespace app::commands {
namespace {

CLI::Option* addText(CLI::App& cli, const char* names, QString& target, const char* help) {
    return cli.add_option_function<std::string>(
        names, [&target](const std::string& text) { target = QString::fromStdString(text); }, help);
}

void addClusterOptions(CLI::App& cli, models::workbench::ClusterAddress& address) {
    addText(cli, "-c,--cluster", address.name, "a saved connection or a local cluster")->type_name("NAME");
    addText(cli, "-b,--bootstrap-server", address.servers, "the brokers to connect to, HOST:PORT,...");
    addText(cli, "-F,--config,--command-config,--settings", address.settingsFile,
            "a client.properties file, for Java or librdkafka")
        ->check(CLI::ExistingFile);
}

/// Returns the exit code if the command ends here, with its help or a usage error.
std::optional<int> parseOrExit(CLI::App& cli, int argc, char** argv) {
    try {
        cli.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return cli.exit(error) == 0 ? kOk : kUsage;
    }
    return std::nullopt;
}

} // namespace

int runSearch(int argc, char** argv) {
    search::Request request;
    CLI::App cli{
        "Find messages in a topic and print them as JSON, one object per line. Progress goes to standard error.",
        "samsa search"};
    addClusterOptions(cli, request.cluster);
    cli.add_option("-t,--topic", request.topics, "the topic, or a comma-separated list of topics to search in turn")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->required();
    auto* what = cli.add_option_group("what", "exactly one of");
    what->add_option("--text", request.text, "text to find in the key, value or headers");
    what->add_option("--regex", request.regex, "a regular expression (RE2) for the key, value or headers");
    what->add_option("--where", request.where, "a condition: value.amount > 990 && headers.source == \"web\"");
    what->require_option(1);
    cli.add_option("-p,--partition", request.partitions, "only these partitions");
    std::string from;
    std::string until;
    const auto timeOf = [](const std::string& text) { return models::parseMoment(QString::fromStdString(text)); };
    const CLI::Validator time(
        [&](const std::string& text) {
            const auto moment = timeOf(text);
            return moment ? std::string() : "'" + text + "' is not a valid time. " + moment.error().why.toStdString();
        },
        "TIME");
    cli.add_option("--from", from,
                   "only messages from this time on: 2026-11-26T14:00, 'yesterday 14:00', '2 h ago', or seconds or "
                   "milliseconds since 1970")
        ->check(time);
    cli.add_option("--until", until, "only messages before this time")->check(time);
    addText(cli, "--registry", request.cluster.registryUrl,
            "the schema registry of the messages, https://HOST:PORT; its login is read from --config");
    cli.add_option("--schema", request.schema,
                   "the schema of the values: an .avsc or .proto file, or a protoc descriptor set")
        ->check(CLI::ExistingFile);
    cli.add_option("--key-schema", request.keySchema, "the schema of the keys")->check(CLI::ExistingFile);
    cli.add_option("--message", request.message,
                   "the Protobuf message in --schema, for example shop.Order (default: the first)");
    cli.add_flag("--decode", request.decode,
                 "also print decodedKey and decodedValue: Avro, Protobuf and others as JSON");
    cli.add_flag("--count", request.count, "print only the number of matches");
    cli.add_option("--limit", request.limit, "stop after this many matches")->check(CLI::PositiveNumber);
    cli.add_option("--bytes-max", request.bytesMax, "stop after reading this much, for example 2GB")
        ->transform(CLI::AsSizeValue(true));
    cli.add_option("--rate", request.bytesPerSecond, "read at most this much per second, for example 20MB")
        ->transform(CLI::AsSizeValue(true));
    cli.add_flag("--committed", request.committed, "skip aborted and uncommitted messages");
    cli.add_flag("--check-crc", request.checkCrc, "verify the checksum of every batch, not only of those with a match");
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    if (!from.empty())
        request.fromMs = *timeOf(from);
    if (!until.empty())
        request.untilMs = *timeOf(until);
    return search::run(request);
}

int runReplay(int argc, char** argv) {
    replay::Request request;
    CLI::App cli{
        "Send a topic's messages again, unchanged or edited, to a topic on any cluster. The options -c, -b and "
        "-F name the source. After a crash or an interruption, run the same command to continue.",
        "samsa replay"};
    addClusterOptions(cli, request.source);
    cli.add_option("-t,--topic", request.topic, "the topic to read")->required();
    addText(cli, "--to-cluster", request.target.name,
            "the target: a saved connection or a local cluster (default: the source)")
        ->type_name("NAME");
    addText(cli, "--to", request.target.servers, "the target's brokers, HOST:PORT,... (default: the source's)");
    cli.add_option("--to-topic", request.targetTopic, "the topic to write to; it must exist");
    addText(cli, "--to-config", request.target.settingsFile,
            "a client.properties file for the target (default: the source's, without --to)")
        ->check(CLI::ExistingFile);
    std::string partition = "key";
    cli.add_option("--partition", partition,
                   "key: by the message's key, as Java's producer does (default); keep: the same partition number")
        ->check(CLI::IsMember({"keep", "key"}));
    cli.add_option("--from", request.from,
                   "start at this offset, or send only messages from this time on, for example 2026-11-26T14:00");
    cli.add_option("--until", request.until, "stop before this offset, or send only messages before this time");
    const char* edits =
        "Change each message (paths as in conditions: value.amount, value.lines[*].sku, key, headers.source)";
    cli.add_option("--set", request.set,
                   "set a field, the key, a header or the timestamp, for example 'value.amount=12.5' or timestamp=now")
        ->allow_extra_args(false)
        ->type_name("PLACE=VALUE")
        ->group(edits);
    cli.add_option("--remove", request.remove, "remove a field or a header")
        ->allow_extra_args(false)
        ->type_name("PLACE")
        ->group(edits);
    cli.add_option("--replace", request.replace,
                   "replace text in a field, the key or a header, for example value.email @old.example @new.example")
        ->allow_extra_args(false)
        ->type_name("PLACE TEXT WITH")
        ->group(edits);
    cli.add_flag("--to-original", request.toOriginal,
                 "send dead letters back to the topic and partition they failed in, without their error headers")
        ->group(edits);
    addText(cli, "--registry", request.source.registryUrl,
            "the schema registry of the messages, https://HOST:PORT; its login is read from --config")
        ->group(edits);
    cli.add_option("--schema", request.schema,
                   "the schema of the values: an .avsc or .proto file, or a protoc descriptor set")
        ->check(CLI::ExistingFile)
        ->group(edits);
    cli.add_option("--key-schema", request.keySchema, "the schema of the keys")->check(CLI::ExistingFile)->group(edits);
    cli.add_option("--message", request.message,
                   "the Protobuf message in --schema, for example shop.Order (default: the first)")
        ->group(edits);
    cli.add_option("--rate", request.rate, "send at most this many messages per second")->check(CLI::PositiveNumber);
    cli.add_flag("--without-transactions", request.withoutTransactions,
                 "do not use transactions: consumers see messages sooner, but a crash may repeat some");
    cli.add_option("--id", request.id,
                   "a name for this replay; running it again under the same name never sends anything twice");
    cli.add_flag("--plan,--dry-run", request.planOnly,
                 "print the plan, with a preview of the first messages, without sending anything");
    cli.add_flag("-y,--yes", request.yes, "do not ask for confirmation");
    cli.add_option("--unlock", request.unlock,
                   "name of the connection, when the target is marked production or read-only in the window");
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    request.keepPartition = partition == "keep";
    return replay::run(request);
}

int runImport(int argc, char** argv) {
    replay::Request request;
    CLI::App cli{"Send the messages in a file to a topic. JSON (one value per line, an array, or pretty-printed), CSV, "
                 "and the exports of samsa search, kcat, Redpanda Console, kafka-ui, AKHQ, rpk, kaf, kafkactl and "
                 "Kafka's console consumer are recognized, including in UTF-16, gzip "
                 "or zstd. After a crash or an interruption, run the same command to continue.",
                 "samsa import"};
    cli.add_option("FILE", request.file, "the file, or - for standard input")->type_name("TEXT:FILE")->required();
    cli.add_option("-t,--topic", request.targetTopic, "the topic to write to; it must exist")->required();
    addClusterOptions(cli, request.source);
    cli.add_option("--key-field", request.keyField,
                   "for messages without a key, take the key from this field of the value (for example customer.id) or "
                   "from this column");
    cli.add_flag("--values", request.valuesOnly,
                 "treat each JSON value or row as a message value, even if it looks like a whole message");
    cli.add_flag("--lines", request.lines, "send each line as a message value, whatever the file looks like")
        ->excludes("--values");
    std::string partition = "key";
    cli.add_option(
           "--partition", partition,
           "key: by the message's key, as Java's producer does (default); keep: the partition given in the message")
        ->check(CLI::IsMember({"keep", "key"}));
    cli.add_option("--rate", request.rate, "send at most this many messages per second")->check(CLI::PositiveNumber);
    cli.add_flag("--without-transactions", request.withoutTransactions,
                 "do not use transactions: consumers see messages sooner, but a crash may repeat some");
    cli.add_option("--id", request.id,
                   "a name for this import; running it again under the same name never sends anything twice");
    cli.add_flag("--dry-run,--plan", request.planOnly,
                 "read the whole file and print the plan without sending anything");
    cli.add_flag("-y,--yes", request.yes, "do not ask for confirmation");
    cli.add_option("--unlock", request.unlock,
                   "name of the connection, when it is marked production or read-only in the window");
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    request.keepPartition = partition == "keep";
    return replay::run(request);
}

int runWatch(int argc, char** argv) {
    watch::Options options;
    CLI::App cli{"Watch a cluster and print its alerts as JSON, one object per line. With a webhook, post them too.",
                 "samsa watch"};
    addClusterOptions(cli, options.cluster);
    cli.add_option("--name", options.name,
                   "the cluster's name in alerts (default: the name given with -c, or the first bootstrap server)");
    cli.add_option("--only", options.only,
                   "only these alerts: unreachable, brokers-down, quorum, offline, under-min-isr, "
                   "under-replicated, disk, certificate, lag, stalled, stopped")
        ->delimiter(',');
    cli.add_option("--lag", options.lags,
                   "also watch a group's lag, in messages or time: billing=10000, billing=5min; "
                   "* in a group's name matches any text: '*=5min'");
    cli.add_option("--stalled", options.stalled,
                   "also alert when a member of this group commits nothing while messages wait: billing, 'etl-*', '*'");
    cli.add_option("--stopped", options.stopped,
                   "also alert when messages wait for this group and no member reads them: billing, 'etl-*', '*'");
    cli.add_option("--limit", options.limits,
                   "change a limit: disk=90 (percent), certificate=30 (days), under-replicated=10");
    auto* durations = cli.add_option("--for", options.durations,
                                     "how long a problem must last, for all alerts or for one: 2min, offline=10s");
    auto* silences = cli.add_option("--silence", options.silences,
                                    "post nothing for this long, for all alerts or for one: 1h, disk=2d");
    auto* file = cli.add_option("--webhook-file", options.webhookFile,
                                "a file that holds the webhook's URL (default: the URL in $SAMSA_WEBHOOK_URL)")
                     ->type_name("TEXT:FILE");
    cli.add_option("--webhook-format", options.webhookFormat, "the format to post (default: chosen by the URL's host)")
        ->check(CLI::IsMember({"json", "slack", "teams"}));
    auto* headers = cli.add_option("--webhook-headers-file", options.headersFile,
                                   "a file of HTTP headers to send, one 'Name: value' per line (default: the lines in "
                                   "$SAMSA_WEBHOOK_HEADERS)")
                        ->type_name("TEXT:FILE");
    auto* heartbeat =
        cli.add_option("--heartbeat", options.heartbeat, "post a heartbeat to the webhook this often: 5min");
    auto* state = cli.add_flag(
        "--state", options.state,
        "also print the cluster's health, brokers, quorum, partitions and groups, as the overview shows them");
    auto* interval =
        cli.add_option("--state-interval", options.stateInterval, "how often to print the state (default: 10s)")
            ->needs(state);
    auto* test = cli.add_flag("--test-webhook", options.testWebhook, "post a test message and exit");
    auto* once = cli.add_flag("--once", options.once,
                              "print the status of each alert and exit, with code 3 unless all are ok; posts nothing");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    for (const auto* option : {durations, silences, file, headers, heartbeat, interval, test}) {
        if (options.once && option->count() > 0) {
            cli.exit(CLI::ExcludesError(once->get_name(), option->get_name()));
            return kUsage;
        }
    }
    return watch::run(options);
}

} // namespace app::commands
