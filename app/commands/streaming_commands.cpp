// This is the only file of samsa-commands that includes CLI11, which takes long to compile.
#include "app/commands/streaming_commands.h"

#include "app/common/exit_code.h"
#include "app/replay/replay_command.h"
#include "app/search/search_command.h"
#include "app/search/trace_command.h"
#include "app/sql/sql_command.h"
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

void addTimeOptions(CLI::App& cli, models::TimeRange& times) {
    const auto timeOf = [](const std::string& text) { return models::parseMoment(QString::fromStdString(text)); };
    const CLI::Validator time(
        [timeOf](const std::string& text) {
            const auto moment = timeOf(text);
            return moment ? std::string() : "'" + text + "' is not a valid time. " + moment.error().why.toStdString();
        },
        "TIME");
    cli.add_option_function<std::string>(
           "--from", [&times, timeOf](const std::string& text) { times.fromMs = *timeOf(text); },
           "only messages from this time on: 2026-11-26T14:00, 'yesterday 14:00', '2 h ago', or seconds or "
           "milliseconds since 1970")
        ->check(time);
    cli.add_option_function<std::string>(
           "--until", [&times, timeOf](const std::string& text) { times.untilMs = *timeOf(text); },
           "only messages before this time")
        ->check(time);
}

void addReadingLimits(CLI::App& cli, std::uint64_t& bytesMax, std::uint64_t& bytesPerSecond) {
    cli.add_option("--bytes-max", bytesMax,
                   "stop after reading this much, for example 2GB; fetches in flight add to it")
        ->transform(CLI::AsSizeValue(true));
    cli.add_option("--rate", bytesPerSecond, "read at most this much per second, for example 20MB")
        ->transform(CLI::AsSizeValue(true));
}

CLI::Option* addTexts(CLI::App& cli, const char* names, QStringList& target, const char* help) {
    const auto take = [&target](const std::vector<std::string>& texts) {
        for (const auto& text : texts)
            target.append(QString::fromStdString(text));
    };
    return cli.add_option_function<std::vector<std::string>>(names, take, help)->allow_extra_args(false);
}

void addRegistryOption(CLI::App& cli, models::workbench::ClusterAddress& address) {
    addText(cli, "--registry", address.registryUrl,
            "the schema registry of the messages, https://HOST:PORT; its login is read from --config");
}

/// The options that say how keys and values are decoded.
void addDecodingOptions(CLI::App& cli, models::workbench::ClusterAddress& address, common::DecodingOptions& options) {
    addRegistryOption(cli, address);
    addText(cli, "--schema", options.schema,
            "the schema of the values: an .avsc or .proto file, or a protoc descriptor set")
        ->check(CLI::ExistingFile);
    addText(cli, "--key-schema", options.keySchema, "the schema of the keys")->check(CLI::ExistingFile);
    addText(cli, "--message", options.message,
            "the Protobuf message in --schema, for example shop.Order (default: the first)");
    addText(cli, "--decoder", options.program, "a program of your own that opens the values")->type_name("COMMAND");
    addText(cli, "--key-decoder", options.keyProgram, "the same for the keys")->type_name("COMMAND");
}

/// The same for commands that read several topics.
void addTopicDecodingOptions(CLI::App& cli, models::workbench::ClusterAddress& address, QStringList& schemas,
                             QStringList& programs) {
    addRegistryOption(cli, address);
    addTexts(cli, "--schema", schemas, "an .avsc or .proto file for the values of a topic")->type_name("TOPIC=FILE");
    addTexts(cli, "--decoder", programs, "a program of your own that opens the values of a topic")
        ->type_name("TOPIC=COMMAND");
}

/// The options that `samsa replay` and `samsa import` share.
void addSendingOptions(CLI::App& cli, replay::Request& request) {
    auto& options = request.options;
    cli.add_flag("--create-topics", options.createTopic, "create the target topic if it is missing");
    cli.add_flag_callback(
        "--keep-schema-ids", [&options] { options.schemaIds = models::replay::SchemaIds::Keep; },
        "send schema IDs unchanged, even if they mean another schema on the target");
    cli.add_option_function<std::string>(
           "--partition", [&request](const std::string& text) { request.keepPartition = text == "keep"; },
           "key: the partitioner chooses by the message's key (default); keep: the partition that the message has")
        ->check(CLI::IsMember({"keep", "key"}));
    cli.add_option_function<std::string>(
           "--partitioner",
           [&options](const std::string& text) {
               options.partitioner = models::client::partitionerFromId(QString::fromStdString(text));
           },
           "the hash of Java, librdkafka or Sarama (default: the one that the topic's keys show, else murmur2)")
        ->check(CLI::IsMember({"murmur2", "crc32", "fnv1a"}));
    cli.add_option("--rate", request.rate, "send at most this many messages per second")->check(CLI::PositiveNumber);
    cli.add_flag("--without-transactions", request.withoutTransactions,
                 "do not use transactions: consumers see messages sooner, but a crash may repeat some");
    cli.add_flag("--allow-masked", request.allowsMasked,
                 "send masked messages even if the target is marked production or read-only");
    cli.add_option("--id", request.id,
                   "a name for this run; running it again under the same name continues it, and never starts over");
    cli.add_flag("--plan,--dry-run", request.planOnly,
                 "print the plan, with a preview of the first messages, without sending anything");
    cli.add_flag("-y,--yes", request.yes, "do not ask for confirmation");
    cli.add_option("--unlock", request.unlock,
                   "name of the connection, when the target is marked production or read-only in the window")
        ->allow_extra_args(false);
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
}

void addSelectionOptions(CLI::App& cli, replay::Request& request) {
    using Kind = models::replay::MessageFilter::Kind;
    auto& options = request.options;
    const char* group = "Choose messages";
    std::vector<CLI::Option*> filters;
    for (const auto& [name, kind, help] :
         {std::tuple{"--where", Kind::Condition, "only messages that meet a condition: value.total > 500"},
          {"--text", Kind::Text, "only messages with this text in the key, value or headers"},
          {"--regex", Kind::Regex, "only messages that match this regular expression (RE2)"}}) {
        auto* filter = cli.add_option_function<std::string>(
            name,
            [&options, kind = kind](const std::string& text) { options.filter = {kind, QString::fromStdString(text)}; },
            help);
        filter->check([](const std::string& text) { return std::string(text.empty() ? "it is empty" : ""); });
        for (auto* other : filters)
            filter->excludes(other);
        filters.push_back(filter);
    }
    filters.push_back(
        cli.add_option("--from", request.from,
                       "start at this offset, or send only messages from this time on, for example 2026-11-26T14:00"));
    filters.push_back(
        cli.add_option("--until", request.until, "stop before this offset, or send only messages before this time"));
    filters.push_back(cli.add_option_function<std::vector<int>>(
                             "--from-partitions",
                             [&options](const std::vector<int>& all) { options.partitions = {all.begin(), all.end()}; },
                             "read only these partitions, for example 0,1,2")
                          ->delimiter(',')
                          ->allow_extra_args(false)
                          ->check(CLI::NonNegativeNumber));
    auto* offsets = addText(cli, "--offsets", request.offsets, "exactly these messages, for example 0:5-9,2:17");
    auto* file =
        addText(cli, "--offsets-file", request.offsetsFile, "the same from a file, which may have one per line")
            ->check(CLI::ExistingFile)
            ->excludes(offsets);
    for (auto* filter : filters)
        filter->group(group)->excludes(offsets)->excludes(file);
    offsets->group(group);
    file->group(group);
    addText(cli, "--distinct", options.distinct,
            "leave out duplicates: of the messages with the same value in this field, send only the oldest; all "
            "tombstones are sent")
        ->type_name("FIELD")
        ->group(group);
    cli.add_option("--limit", options.limit, "send at most this many messages of each topic")
        ->check(CLI::PositiveNumber)
        ->group(group);
}

/// `prefix` is "--" for the values and "--key-" for the keys.
void addEncodingOptions(CLI::App& cli, const std::string& prefix, const std::string& part,
                        std::optional<models::replay::SchemaChoice>& schema) {
    const char* group = "Encode with a schema";
    const auto chosen = [&schema]() -> models::replay::SchemaChoice& { return schema ? *schema : schema.emplace(); };
    cli.add_option_function<std::string>(
           prefix + "subject", [chosen](const std::string& text) { chosen().subject = QString::fromStdString(text); },
           "encode the " + part + " with this subject")
        ->group(group);
    cli.add_option_function<int>(
           prefix + "version", [chosen](const int& number) { chosen().version = number; },
           "the version of that subject (default: the latest)")
        ->check(CLI::PositiveNumber)
        ->group(group);
    cli.add_option_function<std::string>(
           prefix + "message", [chosen](const std::string& text) { chosen().message = QString::fromStdString(text); },
           "the Protobuf message of the " + part + " (default: the topic's, or the first)")
        ->group(group);
    std::vector<std::string> framings;
    framings.reserve(models::serdes::kIdPlacements.size());
    for (const auto placement : models::serdes::kIdPlacements)
        framings.push_back(models::serdes::toId(placement).toStdString());
    cli.add_option_function<std::string>(
           prefix + "framing",
           [chosen](const std::string& text) {
               chosen().placement = models::serdes::idPlacementFromId(QString::fromStdString(text));
           },
           "where the schema ID of the " + part + " goes (default: where the topic has it)")
        ->check(CLI::IsMember(framings))
        ->group(group);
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
    auto* what = cli.add_option_group("what", "one of");
    what->add_option("--text", request.text, "text to find in the key, value or headers");
    what->add_option("--regex", request.regex, "a regular expression (RE2) for the key, value or headers");
    what->add_option("--where", request.where, "a condition: value.amount > 990 && headers.source == \"web\"");
    what->require_option(0, 1);
    cli.add_option("-p,--partition", request.partitions, "only these partitions");
    addTimeOptions(cli, request.times);
    addDecodingOptions(cli, request.cluster, request.decoding);
    cli.add_flag("--decode", request.decode,
                 "also print decodedKey and decodedValue: Avro, Protobuf and others as JSON");
    cli.add_flag("--show-originals", request.showOriginals,
                 "print masked fields as they are stored; this is recorded in the audit log");
    cli.add_flag("--local-only", request.localOnly,
                 "with tiered storage, skip the messages that are only in remote storage");
    cli.add_flag("--count", request.count, "print only the number of matches");
    cli.add_option("--limit", request.limit, "stop after this many matches")->check(CLI::PositiveNumber);
    addReadingLimits(cli, request.bytesMax, request.bytesPerSecond);
    cli.add_flag("--latest", request.latest,
                 "search only the newest committed message of each key, and no deleted keys; alone, print them all");
    cli.add_flag("--committed", request.committed, "skip aborted and uncommitted messages");
    cli.add_flag("--check-crc", request.checkCrc, "verify the checksum of every batch, not only of those with a match");
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    if (what->count_all() == 0 && !request.latest) {
        cli.exit(CLI::RequiredError("One of --text, --regex and --where"));
        return kUsage;
    }
    return search::run(request);
}

int runSql(int argc, char** argv) {
    sql::Request request;
    CLI::App cli{
        "Query topics with SQLite's SQL. A topic is a table with the columns partition, offset, timestamp, key, "
        "value and headers, and one for each top-level field. latest('topic') has the newest value of each "
        "key. The tables topics, partitions, groups and acls describe the cluster.",
        "samsa sql"};
    auto* query = addText(cli, "QUERY", request.query, "the query, or - for standard input");
    auto* file = addText(cli, "-f,--file", request.file, "a file that holds the query")
                     ->check(CLI::ExistingFile)
                     ->excludes(query);
    addClusterOptions(cli, request.cluster);
    cli.add_option("--format", request.format, "table (default), json with one object per line, or csv")
        ->check(CLI::IsMember({"table", "json", "csv"}));
    addTexts(cli, "--param", request.parameters, "the value of a :parameter")->type_name("NAME=VALUE");
    addTopicDecodingOptions(cli, request.cluster, request.schemas, request.programs);
    cli.add_flag("--show-originals", request.options.showsOriginals,
                 "query masked fields as they are stored; this is recorded in the audit log");
    cli.add_flag("--remote", request.options.readsRemote,
                 "with tiered storage, also read what is only in remote storage");
    std::uint64_t bytesMax = 0;
    std::uint64_t bytesPerSecond = 0;
    addReadingLimits(cli, bytesMax, bytesPerSecond);
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    if (query->count() + file->count() == 0) {
        cli.exit(CLI::RequiredError("QUERY or --file"));
        return kUsage;
    }
    request.options.bytesMax = static_cast<qint64>(bytesMax);
    request.options.bytesPerSecond = static_cast<qint64>(bytesPerSecond);
    return sql::run(request);
}

int runTrace(int argc, char** argv) {
    search::TraceRequest request;
    auto& order = request.order;
    CLI::App cli{"Find an ID as a whole word in the keys, headers and decoded values of many topics, and print the "
                 "committed messages in time order, as samsa search does. \"matched\" lists where each one has the ID.",
                 "samsa trace"};
    addText(cli, "ID", order.id, "an order number, a trace ID, or any other text")->required();
    addClusterOptions(cli, request.cluster);
    addTexts(cli, "-t,--topic", order.topics,
             "topics or patterns, such as 'shop.*' (default: all but the internal ones)")
        ->delimiter(',')
        ->type_name("PATTERN");
    addTimeOptions(cli, order.times);
    addTopicDecodingOptions(cli, request.cluster, request.schemas, request.programs);
    cli.add_flag("--decode", request.decode,
                 "also print decodedKey and decodedValue: Avro, Protobuf and others as JSON");
    cli.add_flag("--show-originals", order.showsOriginals,
                 "print masked fields as they are stored; this is recorded in the audit log");
    cli.add_flag("--remote", order.readsRemote, "with tiered storage, also read what is only in remote storage");
    cli.add_option("--limit", order.hitsMax, "stop after this many messages (default: 10000)")
        ->check(CLI::PositiveNumber);
    addReadingLimits(cli, order.bytesMax, order.bytesPerSecond);
    cli.add_flag("-q,--quiet", request.quiet, "no progress on standard error");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    return search::runTrace(request);
}

int runReplay(int argc, char** argv) {
    replay::Request request;
    CLI::App cli{
        "Send a topic's messages again, unchanged or edited, to a topic on any cluster. The options -c, -b and "
        "-F name the source. After a crash or an interruption, run the same command to continue.",
        "samsa replay"};
    addClusterOptions(cli, request.source);
    cli.add_option("-t,--topic", request.topics, "the topic to read, or a comma-separated list for another cluster")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->required();
    addText(cli, "--to-cluster", request.target.name,
            "the target: a saved connection or a local cluster (default: the source)")
        ->type_name("NAME");
    addText(cli, "--to", request.target.servers, "the target's brokers, HOST:PORT,... (default: the source's)");
    cli.add_option("--to-topic", request.targetTopic,
                   "the topic to write to (default on another cluster: the same name)");
    addText(cli, "--to-config", request.target.settingsFile,
            "a client.properties file for the target (default: the source's, without --to)")
        ->check(CLI::ExistingFile);
    addSelectionOptions(cli, request);
    addSendingOptions(cli, request);
    cli.add_flag_callback(
           "--copy-schemas", [&request] { request.options.schemaIds = models::replay::SchemaIds::Copy; },
           "register the messages' schemas on the target, and rewrite their IDs")
        ->excludes("--keep-schema-ids");
    const char* edits =
        "Change each message (paths as in conditions: value.amount, value.lines[*].sku, key, headers.source)";
    cli.add_option("--set", request.set,
                   "set a field, the key, a header or the timestamp, for example 'value.amount=12.5' or timestamp=now")
        ->allow_extra_args(false)
        ->type_name("PLACE=VALUE")
        ->group(edits);
    cli.add_option("--compute", request.compute,
                   "set a place from an SQL expression over the message, for example 'value.cents=amount * 100'")
        ->allow_extra_args(false)
        ->type_name("PLACE=SQL")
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
    cli.add_option("--mask", request.masks,
                   "mask a field, besides those that the source's rules mask; the methods are pseudonym (default), "
                   "last4, hide and remove")
        ->allow_extra_args(false)
        ->type_name("FIELD[=METHOD]")
        ->group(edits);
    cli.add_flag_callback(
           "--drop-timestamps", [&request] { request.options.keepTimestamps = false; },
           "give each message the time at which it is sent")
        ->group(edits);
    cli.add_flag_callback(
           "--drop-headers", [&request] { request.options.keepHeaders = false; },
           "leave out all headers except those that name a schema")
        ->group(edits);
    addDecodingOptions(cli, request.source, request.decoding);
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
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
    cli.add_option("-t,--topic", request.targetTopic, "the topic to write to")->required();
    addClusterOptions(cli, request.source);
    addText(cli, "--key-field", request.reading.keyField,
            "for messages without a key, take the key from this field of the value (for example customer.id) or "
            "from this column");
    cli.add_flag("--values", request.reading.valuesOnly,
                 "treat each JSON value or row as a message value, even if it looks like a whole message");
    cli.add_flag("--lines", request.reading.lines, "send each line as a message value, whatever the file looks like")
        ->excludes("--values");
    addSendingOptions(cli, request);
    addText(cli, "--registry", request.source.registryUrl,
            "the topic's schema registry, https://HOST:PORT; its login is read from --config");
    cli.add_flag("--encode", request.reading.encode,
                 "encode JSON values, and keys, with the topic's subjects; messages that name a schema pass unchanged")
        ->group("Encode with a schema");
    addEncodingOptions(cli, "--", "values", request.reading.valueSchema);
    addEncodingOptions(cli, "--key-", "keys", request.reading.keySchema);
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    return replay::run(request);
}

int runWatch(int argc, char** argv) {
    watch::Options options;
    CLI::App cli{"Watch a cluster and print its alerts as JSON, one object per line. With a webhook, post them too.",
                 "samsa watch"};
    addClusterOptions(cli, options.cluster);
    cli.add_option("--connect", options.cluster.connect,
                   "also watch the Kafka Connect cluster at this URL for failed tasks");
    cli.add_option("--name", options.name,
                   "the cluster's name in alerts (default: the name given with -c, or the first bootstrap server)");
    cli.add_option("--only", options.only,
                   "only these alerts: unreachable, brokers-down, quorum, offline, under-min-isr, "
                   "under-replicated, disk, certificate, lag, stalled, stopped, failed-tasks, backup")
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
    auto* metrics =
        cli.add_option("--metrics", options.metrics,
                       "serve the cluster's metrics to Prometheus at http://HOST:PORT/metrics: localhost:9308, "
                       "0.0.0.0:9308")
            ->type_name("HOST:PORT");
    cli.add_option("--metrics-label", options.metricsLabels, "a label for every metric: cluster=prod; may be repeated")
        ->needs(metrics);
    cli.add_flag("--no-alerts", options.noAlerts, "check no alerts, and only serve metrics")->needs(metrics);
    auto* test = cli.add_flag("--test-webhook", options.testWebhook, "post a test message and exit");
    auto* once = cli.add_flag("--once", options.once,
                              "print the status of each alert and exit, with code 3 unless all are ok; posts nothing");
    if (const auto code = parseOrExit(cli, argc, argv))
        return *code;
    for (const auto* option : {durations, silences, file, headers, heartbeat, interval, metrics, test}) {
        if (options.once && option->count() > 0) {
            cli.exit(CLI::ExcludesError(once->get_name(), option->get_name()));
            return kUsage;
        }
    }
    return watch::run(options);
}

} // namespace app::commands
