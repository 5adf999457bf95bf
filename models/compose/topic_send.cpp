// `samsa topic send`: a SendMessages for one message without placeholders.
#include "models/client/registry_settings.h"
#include "models/compose/draft_options.h"
#include "models/compose/draft_source.h"
#include "models/compose/editing.h"
#include "models/compose/header_text.h"
#include "models/compose/send_command.h"
#include "models/compose/text.h"
#include "models/formats/json_message.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/json_text.h"
#include "models/topics/topic_plans.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

/// Gives the key or the value of a verbatim draft the format that `samsa send` would give it.
Result<void> chooseGivenFormat(const operations::Arguments& arguments, const sending::TopicProfile& profile,
                               const client::Record& given, bool ofKey, DraftPart& part) {
    const auto& bytes = ofKey ? given.key : given.value;
    if (!bytes)
        return {};
    const messages::PartOf whole(given, ofKey);
    const bool isEncoded = serdes::framingOf(whole.part()).id || !serdes::isUtf8(formats::viewOfBytes(*bytes));
    DraftPart chosen{.format = PartFormat::Text, .schema = part.schema};
    TRY(readFormat(arguments, profile, ofKey, !isEncoded, chosen));
    if (chosen.format == PartFormat::Text || (isEncoded && chosen.format == PartFormat::Schema))
        return {};
    chosen.text = escapePlaceholders(QString::fromUtf8(*bytes));
    part = chosen;
    return {};
}

Result<void> chooseGivenFormats(const operations::Arguments& arguments, const client::ClientConfig& config,
                                const client::Record& given, DraftMessages& message) {
    const bool hasRegistry = !client::registryOf(config).url.isEmpty();
    const auto profile =
        hasRegistry ? TRY(sending::profileTopic(config, message.draft.topic)) : sending::TopicProfile();
    for (const bool ofKey : {false, true})
        TRY(chooseGivenFormat(arguments, profile, given, ofKey, message.draft.part(ofKey)));
    TRY(chooseEventTypes(config, profile, true, message.draft));
    if (hasRegistry)
        message.destination = loadDestination(config, message.draft, profile);
    return {};
}

QStringList givenFormatWords(const DraftPart& part, const Destination* destination, bool ofKey) {
    const bool isGivenBytes = part.format != PartFormat::Null && part.format != PartFormat::Schema;
    if (!isGivenBytes || destination == nullptr || destination->profile.part(ofKey).subject.isEmpty())
        return {};
    return {ofKey ? u"--key-format"_s : u"--format"_s, u"text"_s};
}

Result<operations::Change> makeTopicSend(const operations::Arguments& arguments, operations::Context& context) {
    const auto given = [&arguments](const QString& name) { return arguments.has(name) ? 1 : 0; };
    const auto part = [&arguments](const QString& name) -> std::optional<QByteArray> {
        for (const auto& parameter : {name, QString(name + u"-file"_s)})
            if (arguments.has(parameter))
                return arguments.bytes(parameter);
        return std::nullopt;
    };
    const QString what = Text::tr("send a message");
    if (given(u"value"_s) + given(u"value-file"_s) + (arguments.flag(u"tombstone"_s) ? 1 : 0) != 1)
        return fail(ErrorCode::Invalid, what, Text::tr("give exactly one of VALUE, --value-file and --tombstone"));
    if (given(u"key"_s) + given(u"key-file"_s) > 1)
        return fail(ErrorCode::Invalid, what, Text::tr("give only one of --key and --key-file"));
    QStringList warnings;
    client::Record record;
    record.key = part(u"key"_s);
    record.value = part(u"value"_s);
    record.headers = TRY(headersOf(arguments, warnings));
    auto message = verbatimMessage(arguments.text(u"topic"_s), -1, record.key, record.value, record.headers);
    message.warnings = warnings;
    message.isFromFile = arguments.has(u"value-file"_s);
    message.order = TRY(readDraftOptions(replay::Command::TopicSend, arguments, message.draft));
    TRY(chooseGivenFormats(arguments, context.cluster().config, record, message));
    return sendDraft(std::move(message));
}

} // namespace

DraftMessages verbatimMessage(const QString& topic, int partition, const std::optional<QByteArray>& key,
                              const std::optional<QByteArray>& value, const QList<client::Header>& headers) {
    const auto partOf = [](const std::optional<QByteArray>& bytes) {
        return bytes ? DraftPart{PartFormat::Base64, QString::fromLatin1(bytes->toBase64())}
                     : DraftPart{PartFormat::Null};
    };
    DraftMessages message{.draft = {.topic = topic, .partition = partition, .key = partOf(key), .value = partOf(value)},
                          .isVerbatim = true};
    for (const auto& header : headers) {
        const DraftPart content = partOf(header.value);
        message.draft.headers.append({QString::fromUtf8(header.name), content.text, content.format});
    }
    return message;
}

QStringList topicSendWords(const Draft& draft, const Destination* destination, const replay::Order& order) {
    // The audit log keeps commands, so the content is named as files.
    QStringList words{u"topic"_s, u"send"_s, draft.topic};
    if (draft.key.format != PartFormat::Null)
        words << u"--key-file"_s << u"<key.bin>"_s;
    words += draft.value.format != PartFormat::Null ? QStringList{u"--value-file"_s, u"<value.bin>"_s}
                                                    : QStringList{u"--tombstone"_s};
    words += givenFormatWords(draft.value, destination, false) + givenFormatWords(draft.key, destination, true);
    if (!draft.headers.isEmpty())
        words << u"--headers-file"_s << u"<headers.txt>"_s;
    return words + draftOptionWords(replay::Command::TopicSend, draft, destination, order);
}

void declareTopicSend(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.add(
        {.id = u"topic send"_s,
         .title = Text::tr("Send one message"),
         .description = Text::tr("The key and the value are encoded with the topic's schemas, if it has any. Binary "
                                 "data and bytes that name a schema are sent as they are. To generate test data, use "
                                 "samsa send. To send lines or a file, use samsa produce or samsa import."),
         .parameters =
             QList<operations::Parameter>{
                 topics::topicParameter(Text::tr("The topic.")),
                 {.name = u"value"_s, .help = Text::tr("The value, as text."), .positional = true},
                 {.name = u"value-file"_s, .type = Type::File, .help = Text::tr("A file whose bytes are the value.")},
                 {.name = u"tombstone"_s,
                  .type = Type::Flag,
                  .help = Text::tr("Send a null value, which deletes the key in a compacted topic.")},
                 {.name = u"key"_s, .help = Text::tr("The key, as text. Without one, the key is null.")},
                 {.name = u"key-file"_s, .type = Type::File, .help = Text::tr("A file whose bytes are the key.")}} +
             draftParameters(replay::Command::TopicSend),
         .examples = {{u"payments"_s, uR"({"amount": 12.5})"_s, u"--key"_s, u"A-1042"_s, u"--header"_s,
                       u"source=web"_s},
                      {u"customers"_s, u"--key"_s, u"C-17"_s, u"--tombstone"_s}},
         .change = makeTopicSend});
}

} // namespace models::compose
