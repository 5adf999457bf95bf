#include "app/commands/streaming_commands.h"

#include "app/commands/option_groups.h"
#include "app/replay/replay_command.h"
#include "app/search/trace_command.h"
#include "app/sql/sql_command.h"
#include "app/watch/watch_command.h"

namespace app::commands {

using namespace Qt::StringLiterals;

Syntax sqlSyntax() {
    Syntax syntax{.command = u"sql"_s,
                  .summary = u"Query topics with SQLite's SQL. A topic is a table with the columns partition, offset, "
                             "timestamp, key, value and headers, and one for each top-level field. latest('topic') has "
                             "the newest value of each key. The tables topics, partitions, groups and acls describe "
                             "the cluster."_s,
                  .examples = {{u"SELECT country, count(*) FROM orders GROUP BY 1"_s},
                               {u"SELECT * FROM orders WHERE key = :id"_s, u"--param"_s, u"id=A-1042"_s, u"--json"_s}},
                  .printsLines = true};
    syntax.add("QUERY", "The query, or - for standard input.");
    syntax.add("-f,--file PATH", "A file that holds the query.").excludes("query");
    syntax.add("--format table|json|csv", "The default is a table. JSON has one object per line.");
    syntax.add("--param NAME=VALUE...", "The value of a :parameter.");
    addDecodingByTopic(syntax);
    addReading(syntax, false);
    return withCommonOptions(syntax, false);
}

models::Result<int> runSql(const Parsed& parsed) {
    if (!parsed.has("query") && !parsed.has("file"))
        return models::fail(models::ErrorCode::Invalid, {}, u"QUERY or --file is required; see 'samsa sql --help'"_s);
    const std::string format = parsed.has("format") ? parsed.string("format") : parsed.json() ? "json" : "table";
    if (parsed.json() && format != "json")
        return models::fail(models::ErrorCode::Invalid, {}, u"--json cannot be combined with another --format"_s);
    return sql::run({.cluster = parsed.address(),
                     .query = parsed.text("query"),
                     .file = parsed.text("file"),
                     .format = format,
                     .parameters = parsed.texts("param"),
                     .schemas = parsed.texts("schema"),
                     .programs = parsed.texts("decoder"),
                     .options = {.bytesMax = parsed.number("bytes-max"),
                                 .bytesPerSecond = parsed.number("rate"),
                                 .readsRemote = parsed.has("remote"),
                                 .showsOriginals = parsed.has("show-originals")},
                     .quiet = parsed.has("quiet")});
}

Syntax traceSyntax() {
    Syntax syntax{.command = u"trace"_s,
                  .summary = u"Find an ID in many topics. It must be a whole word in a key, a header or a decoded "
                             "value. The committed messages are printed in time order, as samsa search prints them, "
                             "and \"matched\" lists where each one has the ID."_s,
                  .examples = {{u"A-1042"_s}, {u"A-1042"_s, u"-t"_s, u"shop.*"_s, u"--from"_s, u"2 h ago"_s}},
                  .printsLines = true};
    syntax.add("ID", "An order number, a trace ID, or any other text.").required();
    syntax
        .add("-t,--topic TOPIC,...", "Topics or patterns, such as 'shop.*'. The default is all but the internal ones.")
        .alias("--topics");
    addTimes(syntax);
    syntax.add("-n,--limit COUNT", "Stop after this many messages. The default is 10000.");
    syntax.add("--decode", "Also print decodedKey and decodedValue: Avro, Protobuf and others as JSON.");
    addDecodingByTopic(syntax);
    addReading(syntax, false);
    return withCommonOptions(syntax, false);
}

models::Result<int> runTrace(const Parsed& parsed) {
    return search::runTrace({.cluster = parsed.address(),
                             .order = {.id = parsed.text("id"),
                                       .topics = parsed.texts("topic"),
                                       .times = timesOf(parsed),
                                       .hitsMax = parsed.number("limit", models::search::TraceOrder().hitsMax),
                                       .bytesMax = static_cast<std::uint64_t>(parsed.number("bytes-max")),
                                       .bytesPerSecond = static_cast<std::uint64_t>(parsed.number("rate")),
                                       .readsRemote = parsed.has("remote"),
                                       .showsOriginals = parsed.has("show-originals")},
                             .schemas = parsed.texts("schema"),
                             .programs = parsed.texts("decoder"),
                             .decode = parsed.has("decode"),
                             .quiet = parsed.has("quiet")});
}

Syntax replaySyntax() {
    Syntax syntax{
        .command = u"replay"_s,
        .summary = u"Send a topic's messages again, unchanged or edited, to a topic on any cluster. The "
                   "options -c, -b and -F name the source. After a crash or an interruption, run the same "
                   "command to continue."_s,
        .examples = {{u"orders"_s, u"--to-topic"_s, u"orders-again"_s, u"--from"_s, u"yesterday"_s, u"--plan"_s},
                     {u"orders.DLT"_s, u"--to-original"_s, u"--set"_s, u"value.currency=EUR"_s}}};
    // A second word is refused, because it might be meant as the target.
    addTopic(syntax, "The topic to read, or a comma-separated list for another cluster.", true).takesMany = false;
    syntax.add("--to-topic TOPIC", "The topic to write to. On another cluster, the default is the same name.");
    syntax.add("--to-cluster CLUSTER", "The target: a saved connection or a local cluster. The default is the source.");
    syntax.add("--to HOST:PORT", "The target's brokers.");
    syntax.add("--to-config PATH",
               "A client.properties file for the target. Without --to, the default is the source's.");
    syntax.add("--to-original",
               "Send dead letters back to the topic and partition they failed in, without their error headers.");

    syntax.add("--where CONDITION", "Only messages that meet a condition: value.total > 500").excludes("text,regex");
    syntax.add("--text TEXT", "Only messages with this text in the key, the value or a header.").excludes("regex");
    syntax.add("--regex TEXT", "The same with a regular expression (RE2).");
    syntax.add("--from TIME|OFFSET", "Only messages from this time or offset on, such as 2026-11-26T14:00.")
        .alias("--since");
    syntax.add("--until TIME|OFFSET", "Only messages before this time or offset.").alias("--before");
    syntax.add("-p,--partition NUMBER,...", "Read only these partitions.").alias("--from-partitions,--partitions");
    const char* filters = "where,text,regex,from,until,partition";
    syntax.add("--offsets RANGES", "Exactly these messages, such as 0:5-9,2:17.").excludes(filters);
    syntax.add("--offsets-file PATH", "The same from a file, which may have one per line.")
        .excludes(filters)
        .excludes("offsets");
    syntax.add("--distinct FIELD",
               "Of the messages with the same value in this field, send only the oldest. All tombstones are sent.");
    syntax.add("-n,--limit COUNT", "Send at most this many messages of each topic.");

    syntax.add("--set PLACE=VALUE...",
               "Set a field, the key, a header or the timestamp: value.amount=12.5, "
               "timestamp=now. A place is written as in conditions: value.lines[*].sku, key, headers.source.");
    syntax.add("--compute PLACE=SQL...",
               "Set a place from an SQL expression over the message: 'value.cents=amount * 100'");
    syntax.add("--remove PLACE...", "Remove a field or a header.");
    syntax.add("--replace PLACE TEXT WITH...",
               "Replace text in a field, the key or a header: value.email @old.example @new.example");
    syntax.add("--mask FIELD[=METHOD]...", "Mask a field, besides those that the source's rules mask. The methods are "
                                           "pseudonym (the default), last4, hide and remove.");
    syntax.add("--drop-timestamps", "Give each message the time at which it is sent.");
    syntax.add("--drop-headers", "Leave out all headers except those that name a schema.");
    addDecoding(syntax);
    syntax.add("--copy-schemas", "Register the messages' schemas on the target, and rewrite their IDs.")
        .excludes("keep-schema-ids");
    addSending(syntax);
    return withCommonOptions(syntax, true);
}

models::Result<int> runReplay(const Parsed& parsed) {
    using Kind = models::replay::MessageFilter::Kind;
    auto request = sendingRequestOf(parsed);
    auto& options = request.options;
    for (const auto& [name, kind] : {std::pair{"where", Kind::Condition}, {"text", Kind::Text}, {"regex", Kind::Regex}})
        if (parsed.has(name))
            options.filter = {kind, parsed.text(name)};
    // An empty value is usually a shell variable that was not set, and must not come to mean all messages.
    for (const char* name : {"where", "text", "regex", "offsets"})
        if (parsed.has(name) && parsed.text(name).isEmpty())
            return models::fail(models::ErrorCode::Invalid, {}, u"--%1 needs a value"_s.arg(QLatin1String(name)));
    request.topics = parsed.strings("topic");
    request.targetTopic = parsed.string("to-topic");
    request.target = {
        .name = parsed.text("to-cluster"), .servers = parsed.text("to"), .settingsFile = parsed.text("to-config")};
    request.toOriginal = parsed.has("to-original");
    request.from = parsed.string("from");
    request.until = parsed.string("until");
    request.offsets = parsed.has("offsets") ? parsed.text("offsets") : QString();
    request.offsetsFile = parsed.text("offsets-file");
    request.set = parsed.strings("set");
    request.compute = parsed.strings("compute");
    request.remove = parsed.strings("remove");
    const auto replace = parsed.strings("replace");
    for (std::size_t at = 0; at + 2 < replace.size(); at += 3)
        request.replace.emplace_back(replace[at], replace[at + 1], replace[at + 2]);
    request.masks = parsed.strings("mask");
    request.decoding = decodingOf(parsed);
    options.partitions = parsed.own.integers(u"partition"_s);
    options.distinct = parsed.text("distinct");
    options.limit = parsed.number("limit");
    options.keepTimestamps = !parsed.has("drop-timestamps");
    options.keepHeaders = !parsed.has("drop-headers");
    if (parsed.has("copy-schemas"))
        options.schemaIds = models::replay::SchemaIds::Copy;
    return replay::run(request);
}

Syntax importSyntax() {
    Syntax syntax{.command = u"import"_s,
                  .summary =
                      u"Send the messages in a file to a topic. JSON (one value per line, an array, or "
                      "pretty-printed), CSV, and the exports of samsa search, kcat, Redpanda Console, kafka-ui, "
                      "AKHQ, rpk, kaf, kafkactl and Kafka's console consumer are recognized, including in "
                      "UTF-16, gzip or zstd. After a crash or an interruption, run the same command to continue."_s,
                  .examples = {{u"orders.jsonl"_s, u"-t"_s, u"orders"_s},
                               {u"customers.csv"_s, u"-t"_s, u"customers"_s, u"--key-field"_s, u"id"_s, u"--plan"_s}}};
    syntax.add("FILE", "The file, or - for standard input.").alias("-f,--file").required();
    syntax.add("-t,--topic TOPIC", "The topic to write to.").required();
    syntax.add("--key-field FIELD", "For messages without a key, take the key from this column, or from this field of "
                                    "the value, such as customer.id.");
    syntax.add("--values", "Treat each JSON value or row as a message value, even if it looks like a whole message.");
    syntax.add("--lines", "Send each line as a message value, whatever the file looks like.").excludes("values");
    syntax.add("--header-row", "The file is a table with a header row, even if that row could be data.")
        .excludes("lines");
    addSending(syntax);
    addEncoding(syntax);
    return withCommonOptions(syntax, true);
}

models::Result<int> runImport(const Parsed& parsed) {
    auto request = sendingRequestOf(parsed);
    request.file = parsed.string("file");
    request.targetTopic = parsed.string("topic");
    request.reading = encodingOf(parsed);
    request.reading.keyField = parsed.text("key-field");
    request.reading.valuesOnly = parsed.has("values");
    request.reading.lines = parsed.has("lines");
    request.reading.hasHeader = parsed.has("header-row");
    return replay::run(request);
}

Syntax watchSyntax() {
    Syntax syntax{
        .command = u"watch"_s,
        .summary =
            u"Watch a cluster and print its alerts as JSON, one object per line. With a webhook, post them too."_s,
        .examples = {{u"--once"_s}, {u"--lag"_s, u"billing=5min"_s, u"--metrics"_s, u"localhost:9308"_s}},
        .printsLines = true};
    syntax.add("--connect URL", "Also watch this Kafka Connect cluster for failed tasks.");
    syntax.add("--name NAME",
               "The cluster's name in alerts. The default is the name given with -c, or the first broker.");
    syntax
        .add("--only ALERT,...", "Only these alerts: unreachable, brokers-down, quorum, offline, under-min-isr, "
                                 "under-replicated, disk, certificate, lag, stalled, stopped, failed-tasks, backup.")
        .many();
    syntax
        .add("--lag GROUP=LIMIT...", "Also watch a group's lag, in messages or time: billing=10000, billing=5min. In "
                                     "a group's name, * matches any text.")
        .many();
    syntax.add("--stalled GROUP...", "Also alert when a member of this group commits nothing while messages wait.")
        .many();
    syntax.add("--stopped GROUP...", "Also alert when messages wait for this group and no member reads them.").many();
    syntax
        .add("--limit ALERT=LIMIT...", "Change a limit: disk=90 (percent), certificate=30 (days), under-replicated=10.")
        .many();
    syntax.add("--for [ALERT=]DURATION...", "How long a problem must last: 2min, offline=10s.").many();
    syntax.add("--silence [ALERT=]DURATION...", "Post nothing for this long: 1h, disk=2d.").many();
    syntax.add("--webhook-file FILE",
               "A file that holds the webhook's URL. The default is the URL in $SAMSA_WEBHOOK_URL.");
    syntax.add("--webhook-format json|slack|teams", "The format to post. The default depends on the URL's host.");
    syntax.add("--webhook-headers-file FILE", "A file of HTTP headers to send, one 'Name: value' per line. The default "
                                              "is the lines in $SAMSA_WEBHOOK_HEADERS.");
    syntax.add("--heartbeat DURATION", "Post a heartbeat to the webhook this often, such as 5min.");
    syntax.add("--state",
               "Also print the cluster's health, brokers, quorum, partitions and groups, as the overview shows them.");
    syntax.add("--state-interval DURATION", "How often to print the state. The default is 10s.").needs("state");
    syntax.add("--metrics HOST:PORT", "Serve the cluster's metrics to Prometheus at http://HOST:PORT/metrics.");
    syntax.add("--metrics-label NAME=VALUE...", "A label for every metric, such as cluster=prod.")
        .needs("metrics")
        .many();
    syntax.add("--no-alerts", "Check no alerts, and only serve metrics.").needs("metrics");
    syntax.add("--test-webhook", "Post a test message and exit.");
    syntax.add("--once", "Print the status of each alert and exit, with code 3 unless all are ok. It posts nothing.")
        .excludes("for,silence,webhook-file,webhook-headers-file,heartbeat,state-interval,metrics,test-webhook");
    return withCommonOptions(syntax, false);
}

models::Result<int> runWatch(const Parsed& parsed) {
    auto cluster = parsed.address();
    cluster.connect = parsed.text("connect");
    return watch::run({.cluster = cluster,
                       .name = parsed.string("name"),
                       .only = parsed.strings("only"),
                       .lags = parsed.strings("lag"),
                       .stalled = parsed.strings("stalled"),
                       .stopped = parsed.strings("stopped"),
                       .limits = parsed.strings("limit"),
                       .durations = parsed.strings("for"),
                       .silences = parsed.strings("silence"),
                       .webhookFile = parsed.string("webhook-file"),
                       .webhookFormat = parsed.string("webhook-format"),
                       .headersFile = parsed.string("webhook-headers-file"),
                       .heartbeat = parsed.string("heartbeat"),
                       .stateInterval = parsed.has("state-interval") ? parsed.string("state-interval") : "10s",
                       .metrics = parsed.string("metrics"),
                       .metricsLabels = parsed.strings("metrics-label"),
                       .noAlerts = parsed.has("no-alerts"),
                       .state = parsed.has("state"),
                       .testWebhook = parsed.has("test-webhook"),
                       .once = parsed.has("once")});
}

} // namespace app::commands
