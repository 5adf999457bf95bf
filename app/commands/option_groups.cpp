#include "app/commands/option_groups.h"

#include "models/replay/send_option.h"

namespace app::commands {

using namespace Qt::StringLiterals;

Syntax withCommonOptions(Syntax syntax, bool isChange) {
    syntax.addClusterOptions();
    syntax.addOutputOptions(isChange);
    return syntax;
}

Option& addTopic(Syntax& syntax, const char* help, bool allowsSeveral) {
    auto& topic = syntax.add(allowsSeveral ? "TOPIC,..." : "TOPIC", help).alias("-t,--topic,--topics").required();
    return allowsSeveral ? topic.many() : topic;
}

void addSending(Syntax& syntax, models::replay::Command command) {
    for (const auto& row : models::replay::optionsOf(command)) {
        Option& option = syntax.add(row.usage, row.help);
        if (row.aliases != nullptr)
            option.alias(row.aliases);
        if (row.excludes != nullptr)
            option.excludes(row.excludes);
        if (row.needs != nullptr)
            option.needs(row.needs);
    }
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
    if (readsRemoteByDefault)
        syntax.add("--local-only", "With tiered storage, skip what is only in remote storage.");
    else
        syntax.add("--remote", "With tiered storage, also read what is only in remote storage.");
    syntax.add("--bytes-max SIZE", "Stop after reading this much, such as 2GB. Fetches in flight add to it.");
    syntax.add("--rate SIZE", "Read at most this much per second, such as 20MB.");
    syntax.add("-q,--quiet", "Print no progress on standard error.");
}

} // namespace app::commands
