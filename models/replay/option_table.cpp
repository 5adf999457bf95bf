// The options of sending. send_option.h explains a row, and option_bindings.h has the bindings.
#include "models/replay/option_bindings.h"
#include "models/replay/text.h"

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

constexpr Commands kResumableCommands = Command::Replay | Command::Import;
constexpr Commands kStreamingCommands = kResumableCommands | Command::Produce | Command::Send;
constexpr Commands kAllCommands = kStreamingCommands | Command::TopicSend;
constexpr Commands kEncodingCommands = Command::Import | Command::Produce | Command::Send | Command::TopicSend;

QList<SendOption> changeOptions() {
    return {
        {.usage = u"--to-topic TOPIC"_s,
         .help = Text::tr("The topic to write to. On another cluster, the default is the same name."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::targetTopic()},
        {.usage = u"--set PLACE=VALUE..."_s,
         .help = Text::tr("Set a field, the key, a header or the timestamp: value.amount=12.5, timestamp=now. A place "
                          "is written as in conditions: value.lines[*].sku, key, headers.source."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::edits(Edit::Kind::Set)},
        {.usage = u"--compute PLACE=SQL..."_s,
         .help = Text::tr("Set a place from an SQL expression over the message: 'value.cents=amount * 100'"),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::edits(Edit::Kind::Compute)},
        {.usage = u"--remove PLACE..."_s,
         .help = Text::tr("Remove a field or a header."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::edits(Edit::Kind::Remove)},
        {.usage = u"--replace PLACE TEXT WITH..."_s,
         .help = Text::tr("Replace text in a field, the key or a header: value.email @old.example @new.example"),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::edits(Edit::Kind::Replace)},
        {.usage = u"--to-original"_s,
         .help = Text::tr("Send dead letters back to the topic and partition they failed in, without their failure "
                          "headers. Each original is sent once."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::toOriginal()},
        {.usage = u"--mask FIELD[=METHOD]..."_s,
         .help = Text::tr("Mask a field, besides those that the source's rules mask. The methods are pseudonym (the "
                          "default), last4, hide and remove."),
         .commands = Command::Replay,
         .scope = Scope::Effect,
         .binding = bindings::masks(),
         .json = bindings::masksJson()},
        {.usage = u"--drop-timestamps"_s,
         .help = Text::tr("Give each message the time at which it is sent."),
         .commands = Command::Replay,
         .scope = Scope::Effect,
         .binding = bindings::flag(&CopyOptions::keepTimestamps, false),
         .isInTemplates = true},
        {.usage = u"--drop-headers"_s,
         .help = Text::tr("Leave out all headers except those that name a schema."),
         .commands = Command::Replay,
         .scope = Scope::Effect,
         .binding = bindings::flag(&CopyOptions::keepHeaders, false),
         .isInTemplates = true},
    };
}

QList<SendOption> selectionOptions() {
    return {
        {.usage = u"--offsets RANGES"_s,
         .help = Text::tr("Exactly these messages, such as 0:5-9,2:17."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::offsets(),
         .excludes = "where,text,regex,ids,from,until,partition"},
        {.usage = u"--offsets-file PATH"_s,
         .help = Text::tr("The same from a file, which may have one per line."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::offsetsFile(),
         .excludes = "where,text,regex,ids,from,until,partition,offsets"},
        {.usage = u"--from TIME|OFFSET"_s,
         .help = Text::tr("Only messages from this time or offset on, such as 2026-11-26T14:00."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::bound(&Order::from),
         .aliases = "--since"},
        {.usage = u"--until TIME|OFFSET"_s,
         .help = Text::tr("Only messages before this time or offset."),
         .commands = Command::Replay,
         .scope = Scope::Positioned,
         .binding = bindings::bound(&Order::until),
         .aliases = "--before"},
        {.usage = u"-p,--partition NUMBER,..."_s,
         .help = Text::tr("Read only these partitions."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::partitions(),
         .aliases = "--partitions",
         .json = bindings::partitionsJson()},
        {.usage = u"--where CONDITION"_s,
         .help = Text::tr("Only messages that meet a condition: value.total > 500"),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::filter(MessageFilter::Kind::Condition),
         .excludes = "text,regex,ids,ignore-case",
         .json = bindings::filterJson()},
        {.usage = u"--text TEXT"_s,
         .help = Text::tr("Only messages with this text in the key, the value or a header."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::filter(MessageFilter::Kind::Text),
         .excludes = "regex,ids",
         .json = bindings::filterJson()},
        {.usage = u"--regex TEXT"_s,
         .help = Text::tr("The same with a regular expression (RE2)."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::filter(MessageFilter::Kind::Regex),
         .excludes = "ids",
         .json = bindings::filterJson()},
        {.usage = u"--ids FILE"_s,
         .help = Text::tr("The same with any ID of this file, as a whole word. It has one on each line, and - is "
                          "standard input."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::idFilter(),
         .json = bindings::filterJson()},
        {.usage = u"-i,--ignore-case"_s,
         .help = Text::tr("Let --text, --regex or --ids match in any case."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::ignoreCase()},
        {.usage = u"--distinct FIELD"_s,
         .help = Text::tr("Of the messages with the same value in this field, send only the oldest. All tombstones "
                          "are sent."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::distinct(),
         .isInTemplates = true},
        {.usage = u"-n,--limit COUNT"_s,
         .help = Text::tr("Send at most this many messages of each topic."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::count(&CopyOptions::limit)},
    };
}

QList<SendOption> deadLetterOptions() {
    return {
        {.usage = u"--cause TEXT"_s,
         .help = Text::tr("With --to-original, only dead letters with this cause, as samsa topic dead-letters lists "
                          "it. A part of its name is enough. If no name matches, it looks in the error messages and in "
                          "the names of wrapped exceptions."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::asContent(bindings::text(&CopyOptions::cause)),
         .needs = "to-original"},
        {.usage = u"--open"_s,
         .help =
             Text::tr("With --to-original, only dead letters that are open or have failed again. This is the default."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::flag(&CopyOptions::onlyOpen, true),
         .needs = "to-original"},
        {.usage = u"--include-sent"_s,
         .help = Text::tr("With --to-original, also send dead letters that were already sent again."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::flag(&CopyOptions::includesSent, true),
         .excludes = "open",
         .needs = "to-original"},
        {.usage = u"--overwrite-newer"_s,
         .help = Text::tr("With --to-original, also send dead letters whose keys have newer values in a compacted "
                          "topic."),
         .commands = Command::Replay,
         .scope = Scope::Selection,
         .binding = bindings::flag(&CopyOptions::overwritesNewer, true),
         .needs = "to-original"},
    };
}

QList<SendOption> fileOptions() {
    using formats::ImportOptions;
    return {
        {.usage = u"--key-field FIELD"_s,
         .help = Text::tr("For messages without a key, take the key from this column, or from this field of the "
                          "value, such as customer.id."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::text(&ImportOptions::keyField)},
        {.usage = u"--values"_s,
         .help = Text::tr("Treat each JSON value or row as a message value, even if it looks like a whole message."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::valuesOnly()},
        {.usage = u"--lines"_s,
         .help = Text::tr("Send each line as a message value, whatever the file looks like."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::flag(&ImportOptions::lines, true),
         .excludes = "values"},
        {.usage = u"--header-row"_s,
         .help = Text::tr("The file is a table with a header row, even if that row could be data."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::flag(&ImportOptions::hasHeader, true),
         .excludes = "lines"},
        {.usage = u"--encoding NAME"_s,
         .help = Text::tr("The encoding of a file that has no byte order mark, such as Windows-1252. The default is "
                          "UTF-8."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::text(&ImportOptions::textEncoding)},
        {.usage = u"--use-decoded"_s,
         .help = Text::tr("Send the edits of decodedKey and decodedValue in Samsa's exports, encoded with each "
                          "message's own schema."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::flag(&ImportOptions::usesDecoded, true),
         .excludes = "values,lines"},
        {.usage = u"--encode"_s,
         .help = Text::tr("Encode the plain values and keys of an export too, which otherwise keep their bytes. Fail "
                          "if the topic has no schema."),
         .commands = Command::Import,
         .scope = Scope::Positioned,
         .binding = bindings::flag(&ImportOptions::encode, true)},
    };
}

/// The options that choose the schema of the keys or of the values.
QList<SendOption> schemaOptions(bool ofKey) {
    const auto option = [ofKey](const QString& usage, const QString& help, const Binding& binding,
                                Commands commands = kEncodingCommands) {
        return SendOption{.usage = (ofKey ? u"--key-"_s : u"--"_s) + usage,
                          .help = ofKey ? Text::tr("Like --%1, for the key.").arg(usage.section(u' ', 0, 0)) : help,
                          .commands = commands,
                          .scope = Scope::Positioned,
                          .binding = binding};
    };
    QStringList framings;
    for (const auto placement : serdes::kIdPlacements)
        framings << serdes::toId(placement);
    return {
        option(u"subject SUBJECT"_s, Text::tr("The subject whose schema encodes the value. Without it, the topic's."),
               bindings::subject(ofKey)),
        option(u"version COUNT"_s, Text::tr("The version of the subject. Without it, the latest."),
               bindings::schemaVersion(ofKey)),
        option(u"message NAME"_s, Text::tr("The Protobuf message type, such as shop.Order."),
               bindings::protobufMessage(ofKey)),
        option(u"framing "_s + framings.join(u'|'),
               Text::tr("Where the schema's ID goes. Without it, as in the topic's newest messages."),
               bindings::framing(ofKey)),
        // The commands that write a draft also take base64; see formatParameters() in models/compose.
        option(u"format schema|text"_s,
               Text::tr("How the value is written. Without it, with a schema if the topic has one, and else as text."),
               bindings::partFormat(ofKey), Command::Import),
    };
}

QList<SendOption> deliveryOptions() {
    return {
        {.usage = u"--create-topics"_s,
         .help = Text::tr("Create the target topic if it is missing."),
         .commands = kResumableCommands,
         .scope = Scope::Run,
         .binding = bindings::flag(&CopyOptions::createTopic, true),
         .isInTemplates = true},
        {.usage = u"--copy-schemas"_s,
         .help = Text::tr("Register the messages' schemas on the target, and rewrite their IDs."),
         .commands = Command::Replay,
         .scope = Scope::Effect,
         .binding = bindings::flag(&CopyOptions::schemaIds, SchemaIds::Copy),
         .excludes = "keep-schema-ids",
         .isInTemplates = true},
        {.usage = u"--keep-schema-ids"_s,
         .help = Text::tr("Send schema IDs unchanged, even if they mean another schema on the target."),
         .commands = kResumableCommands,
         .scope = Scope::Preference,
         .binding = bindings::flag(&CopyOptions::schemaIds, SchemaIds::Keep),
         .isInTemplates = true},
        {.usage = u"--partitioner murmur2|crc32|fnv1a|kafkajs"_s,
         .help = Text::tr("The hash of Java, librdkafka, Sarama or KafkaJS's LegacyPartitioner. The default is the "
                          "one that the topic's keys show, or else murmur2."),
         .commands = kAllCommands,
         .scope = Scope::Effect,
         .binding = bindings::partitioner(),
         .isInTemplates = true},
        {.usage = u"--keep-partitions"_s,
         .help = Text::tr("Send each message to the partition that it has. Without this, its key decides."),
         .commands = kResumableCommands,
         .scope = Scope::Positioned,
         .binding = bindings::flag(&Order::placement, Placement::Keep),
         .isInTemplates = true},
        {.usage = u"-z,--compression none|gzip|snappy|lz4|zstd"_s,
         .help = Text::tr("How batches are compressed. Without it, a replay keeps the codec of its source."),
         .commands = kAllCommands,
         .scope = Scope::Preference,
         .binding = bindings::text(&CopyOptions::compression),
         .aliases = "--compression-codec"},
        {.usage = u"--rate COUNT"_s,
         .help = Text::tr("Send at most this many messages per second."),
         .commands = kStreamingCommands,
         .scope = Scope::Run,
         .binding = bindings::count(&Order::messagesPerSecond),
         .isInTemplates = true},
        {.usage = u"--without-transactions"_s,
         .help = Text::tr("Use no transactions. Consumers see messages sooner, but a crash may repeat some."),
         .commands = kResumableCommands,
         .scope = Scope::Run,
         .binding = bindings::flag(&Order::withoutTransactions, true)},
        {.usage = u"--show-originals"_s,
         .help = Text::tr("Copy the secrets in Kafka Connect's topics. The audit log records it."),
         .commands = Command::Replay,
         .scope = Scope::Run,
         .binding = bindings::flag(&Order::showsOriginals, true)},
        {.usage = u"--id NAME"_s,
         .help = Text::tr("A name for this run. Under the same name, it continues and never starts over."),
         .commands = kResumableCommands,
         .scope = Scope::Run,
         .binding = bindings::replayName()},
    };
}

} // namespace

QList<SendOption> optionTable() {
    return changeOptions() + selectionOptions() + deadLetterOptions() + fileOptions() + schemaOptions(false) +
           schemaOptions(true) + deliveryOptions();
}

} // namespace models::replay
