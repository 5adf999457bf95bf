// The options of `samsa replay` and `samsa import`, which replay_command.cpp reads.
#include "app/commands/commands.h"
#include "app/commands/option_groups.h"
#include "models/formats/import_options.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

void addSending(Syntax& syntax) {
    syntax.sendsMany = true;
    syntax.add("--create-topics", "Create the target topic if it is missing.");
    syntax.add("--keep-schema-ids", "Send schema IDs unchanged, even if they mean another schema on the target.");
    syntax.add("--keep-partitions", "Send each message to the partition that it has. Without this, its key decides.");
    syntax.add("--partitioner murmur2|crc32|fnv1a", "The hash of Java, librdkafka or Sarama. The default is the one "
                                                    "that the topic's keys show, or else murmur2.");
    syntax.add("--rate COUNT", "Send at most this many messages per second.");
    syntax.add("--without-transactions",
               "Use no transactions. Consumers see messages sooner, but a crash may repeat some.");
    syntax.add("--id NAME", "A name for this run. Under the same name, it continues and never starts over.");
    syntax.add("-q,--quiet", "Print no progress on standard error.");
}

void addEncoding(Syntax& syntax) {
    syntax.add("--encode",
               "Encode JSON values and keys with the topic's subjects. Messages that name a schema pass unchanged.");
    QStringList framings;
    for (const auto placement : models::serdes::kIdPlacements)
        framings << models::serdes::toId(placement);
    for (const auto& [prefix, part] : {std::pair{u"--"_s, u"values"_s}, {u"--key-"_s, u"keys"_s}}) {
        syntax.add(prefix + u"subject NAME"_s, u"Encode the %1 with this subject."_s.arg(part));
        syntax.add(prefix + u"version COUNT"_s, u"The version of that subject. The default is the latest."_s);
        syntax.add(prefix + u"message NAME"_s,
                   u"The Protobuf message of the %1. The default is the topic's, or the first."_s.arg(part));
        syntax.add(prefix + u"framing "_s + framings.join(u'|'),
                   u"Where the schema ID of the %1 goes. The default is where the topic has it."_s.arg(part));
    }
}

} // namespace

Syntax replaySyntax() {
    Syntax syntax{
        .command = u"replay"_s,
        .summary = u"Send a topic's messages again, unchanged or edited, to a topic on any cluster. The "
                   "options -c, -b and -F name the source. After a crash or an interruption, run the same "
                   "command to continue."_s,
        .examples = {{u"orders"_s, u"--to-topic"_s, u"orders-again"_s, u"--from"_s, u"yesterday"_s, u"--plan"_s},
                     {u"orders.DLT"_s, u"--to-original"_s, u"--open"_s, u"--set"_s, u"value.currency=EUR"_s}}};
    // A second word is refused, because it might be meant as the target.
    addTopic(syntax, "The topic to read, or a comma-separated list for another cluster.", true).takesMany = false;
    syntax.add("--to-topic TOPIC", "The topic to write to. On another cluster, the default is the same name.");
    syntax.add("--to-cluster CLUSTER", "The target: a saved connection or a local cluster. The default is the source.");
    syntax.add("--to HOST:PORT", "The target's brokers.");
    syntax.add("--to-config PATH",
               "A client.properties file for the target. Without --to, the default is the source's.");
    syntax.add("--to-original", "Send dead letters back to the topic and partition they failed in, without their error "
                                "headers. Each original is sent once.");
    syntax.add("--open", "With --to-original, only dead letters that have not yet been sent again from this computer.");
    syntax.add("--cause TEXT", "With --to-original, only dead letters with this cause, as samsa topic dead-letters "
                               "lists it. A part of its name is enough.");

    syntax.add("--where CONDITION", "Only messages that meet a condition: value.total > 500").excludes("text,regex");
    syntax.add("--text TEXT", "Only messages with this text in the key, the value or a header.").excludes("regex");
    syntax.add("--regex TEXT", "The same with a regular expression (RE2).");
    syntax.add("--from TIME|OFFSET", "Only messages from this time or offset on, such as 2026-11-26T14:00.")
        .alias("--since");
    syntax.add("--until TIME|OFFSET", "Only messages before this time or offset.").alias("--before");
    syntax.add("-p,--partition NUMBER,...", "Read only these partitions.").alias("--partitions");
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
    syntax.add("--show-originals", "Copy the secrets in Kafka Connect's topics. The audit log records it.");
    syntax.add("--drop-timestamps", "Give each message the time at which it is sent.");
    syntax.add("--drop-headers", "Leave out all headers except those that name a schema.");
    addDecoding(syntax);
    syntax.add("--copy-schemas", "Register the messages' schemas on the target, and rewrite their IDs.")
        .excludes("keep-schema-ids");
    addSending(syntax);
    return withCommonOptions(syntax, true);
}

Syntax importSyntax() {
    Syntax syntax{
        .command = u"import"_s,
        .summary =
            u"Send the messages in a file to a topic. JSON (one value per line, an array, or "
            "pretty-printed), CSV, and the exports of samsa search, kcat, Redpanda Console, kafka-ui, "
            "AKHQ, rpk, kaf, kafkactl and Kafka's console consumer are recognized, including in "
            "UTF-16, gzip or zstd. After a crash or an interruption, run the same command to continue. The input of a pipe is kept in a file for that."_s,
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
    syntax
        .add("--use-decoded", "Send the edits of decodedKey and decodedValue in Samsa's exports, encoded with each "
                              "message's own schema.")
        .excludes("values,lines");
    addSending(syntax);
    addEncoding(syntax);
    return withCommonOptions(syntax, true);
}

} // namespace app::commands
