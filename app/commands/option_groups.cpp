#include "app/commands/option_groups.h"

#include "app/commands/change_command.h"
#include "app/commands/command_table.h"
#include "app/commands/printing.h"
#include "app/replay/replay_command.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

/// `prefix` is empty for the values and "key-" for the keys.
std::optional<models::replay::SchemaChoice> schemaChoiceOf(const Arguments& given, const QString& prefix) {
    const QString subject = prefix + u"subject"_s, version = prefix + u"version"_s, message = prefix + u"message"_s,
                  framing = prefix + u"framing"_s;
    if (!given.has(subject) && !given.has(version) && !given.has(message) && !given.has(framing))
        return std::nullopt;
    models::replay::SchemaChoice choice;
    choice.subject = given.text(subject);
    choice.message = given.text(message);
    if (given.has(version)) // A version that is too large must not come to mean the latest.
        choice.version = given.integer(version, std::numeric_limits<int>::max());
    if (given.has(framing))
        choice.placement = models::serdes::idPlacementFromId(given.text(framing));
    return choice;
}

} // namespace

Syntax withCommonOptions(Syntax syntax, bool isChange) {
    syntax.addClusterOptions();
    syntax.addOutputOptions(isChange);
    return syntax;
}

Option& addTopic(Syntax& syntax, const char* help, bool allowsSeveral) {
    auto& topic = syntax.add(allowsSeveral ? "TOPIC,..." : "TOPIC", help).alias("-t,--topic,--topics").required();
    return allowsSeveral ? topic.many() : topic;
}

void addTimes(Syntax& syntax) {
    syntax
        .add("--from TIME", "Only messages from this time on: 2026-11-26T14:00, 'yesterday 14:00', '2 h ago', or "
                            "seconds or milliseconds since 1970.")
        .alias("--since");
    syntax.add("--until TIME", "Only messages before this time.").alias("--before");
}

models::TimeRange timesOf(const Parsed& parsed) {
    const auto time = [&parsed](const char* name) {
        return parsed.has(name) ? std::optional(parsed.number(name)) : std::nullopt;
    };
    return {time("from"), time("until")};
}

void addDecoding(Syntax& syntax) {
    syntax.add("--schema FILE", "The schema of the values: an .avsc or .proto file, or a protoc descriptor set.");
    syntax.add("--key-schema FILE", "The schema of the keys.");
    syntax.add("--message NAME", "The Protobuf message in --schema, such as shop.Order. The default is the first.");
    syntax.add("--decoder COMMAND", "A program of your own that decodes the values.");
    syntax.add("--key-decoder COMMAND", "A program of your own that decodes the keys.");
}

common::DecodingOptions decodingOf(const Parsed& parsed) {
    // TOPIC= may come first, as it does where each topic has its own decoder.
    const QString topic = parsed.texts("topic").size() == 1 ? parsed.text("topic") + u'=' : QString();
    const auto text = [&](const char* name) {
        return parsed.text(name).sliced(parsed.text(name).startsWith(topic) ? topic.size() : 0);
    };
    return {text("schema"), text("key-schema"), parsed.text("message"), text("decoder"), text("key-decoder")};
}

void addDecodingByTopic(Syntax& syntax) {
    syntax.add("--schema [TOPIC=]FILE...", "An .avsc or .proto file for the values of one topic, or of all.");
    syntax.add("--decoder [TOPIC=]COMMAND...",
               "A program of your own that decodes the values of one topic, or of all.");
}

void addReading(Syntax& syntax, bool readsRemoteByDefault) {
    syntax.add("--show-originals", "Use masked fields as they are stored. The audit log records this.");
    syntax.add("--remote", "With tiered storage, also read what is only in remote storage.").isHidden =
        readsRemoteByDefault;
    syntax.add("--local-only", "With tiered storage, skip what is only in remote storage.")
        .excludes("remote")
        .isHidden = !readsRemoteByDefault;
    syntax.add("--bytes-max SIZE", "Stop after reading this much, such as 2GB. Fetches in flight add to it.");
    syntax.add("--rate SIZE", "Read at most this much per second, such as 20MB.");
    syntax.add("-q,--quiet", "Print no progress on standard error.");
}

void addSending(Syntax& syntax) {
    syntax.sendsMany = true;
    syntax.add("--create-topics", "Create the target topic if it is missing.");
    syntax.add("--keep-schema-ids", "Send schema IDs unchanged, even if they mean another schema on the target.");
    syntax.add("--keep-partitions", "Send each message to the partition that it has. Without this, its key decides.");
    syntax.add("--placement keep|key", "").alias("--partition").excludes("keep-partitions").hidden();
    syntax.add("--partitioner murmur2|crc32|fnv1a", "The hash of Java, librdkafka or Sarama. The default is the one "
                                                    "that the topic's keys show, or else murmur2.");
    syntax.add("--rate COUNT", "Send at most this many messages per second.");
    syntax.add("--without-transactions",
               "Use no transactions. Consumers see messages sooner, but a crash may repeat some.");
    syntax.add("--allow-masked", "Send masked messages even if the target is marked production or read-only.");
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

replay::Request sendingRequestOf(const Parsed& parsed) {
    replay::Request request;
    request.source = parsed.address();
    request.options.createTopic = parsed.has("create-topics");
    if (parsed.has("keep-schema-ids"))
        request.options.schemaIds = models::replay::SchemaIds::Keep;
    if (parsed.has("partitioner"))
        request.options.partitioner = models::client::partitionerFromId(parsed.text("partitioner"));
    request.keepPartition = parsed.has("keep-partitions") || parsed.text("placement") == u"keep";
    request.rate = parsed.number("rate");
    request.withoutTransactions = parsed.has("without-transactions");
    request.allowsMasked = parsed.has("allow-masked");
    request.id = parsed.string("id");
    request.quiet = parsed.has("quiet");
    request.planOnly = parsed.builtIn.flag(u"plan"_s);
    request.yes = parsed.builtIn.flag(u"yes"_s);
    for (const auto& name : parsed.builtIn.texts(u"unlock"_s))
        request.unlock.push_back(name.toStdString());
    request.conclude = [parsed](const models::Result<int>& ended, const QJsonObject& outcome) {
        QJsonObject document = unappliedJson();
        for (const auto& key : outcome.keys())
            document.insert(key, outcome.value(key));
        if (!ended)
            return printError(explainMissingTopic(ended.error(), parsed), parsed.json(), document);
        return parsed.json() ? printOutput(jsonText(document), *ended) : *ended;
    };
    return request;
}

models::replay::ImportOptions encodingOf(const Parsed& parsed) {
    models::replay::ImportOptions options;
    options.encode = parsed.has("encode");
    options.valueSchema = schemaChoiceOf(parsed.own, {});
    options.keySchema = schemaChoiceOf(parsed.own, u"key-"_s);
    return options;
}

} // namespace app::commands
