// `samsa message send`, whose short name is `samsa send`: from options to a draft, and back.
#include "models/compose/send_command.h"

#include "models/base/file_text.h"
#include "models/compose/composer.h"
#include "models/compose/draft_options.h"
#include "models/compose/draft_source.h"
#include "models/compose/header_text.h"
#include "models/compose/library.h"
#include "models/compose/text.h"
#include "models/formats/mask_mark.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/serdes/json_reader.h"
#include "models/store/database.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using operations::Arguments;

constexpr QStringView kWholeValueGenerated = u"{{any}}";

std::unexpected<Error> badOptions(const QString& why) {
    return fail(ErrorCode::Invalid, {}, why);
}

int countGiven(const Arguments& arguments, const QStringList& names) {
    return static_cast<int>(std::ranges::count_if(names, [&arguments](const QString& name) {
        return arguments.has(name) && (arguments.flag(name) || (name != u"tombstone" && name != u"no-key"));
    }));
}

Result<qint64> wholeNumber(const Arguments& arguments, const QString& name, qint64 otherwise, qint64 least,
                           qint64 most) {
    bool isNumber = true;
    const qint64 number = arguments.has(name) ? arguments.text(name).toLongLong(&isNumber) : otherwise;
    if (arguments.has(name) && (!isNumber || number < least || number > most))
        return badOptions(Text::tr("--%1 must be a whole number from %2 to %3").arg(name).arg(least).arg(most));
    return number;
}

Result<Draft> templateDraft(const QString& name, operations::Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    return savedDraft(*database, context.cluster().key, name);
}

Result<QString> textOfFile(const Arguments& arguments, const QString& name) {
    auto text = arguments.fileText(name);
    if (!text)
        text.error().why = Text::tr("%1. To send binary data, use samsa topic send").arg(text.error().why);
    return text;
}

/// One JSON value is one message, however many lines it has. Otherwise each line that is not blank is one.
Result<QByteArrayList> valuesOfInput(const Arguments& arguments) {
    const QByteArray text = TRY(textOfFile(arguments, u"input"_s)).toUtf8().replace("\r\n", "\n");
    if (serdes::checkJson(text))
        return QByteArrayList{text.trimmed()};
    QByteArrayList lines = text.split('\n');
    lines.removeIf([](const QByteArray& line) { return line.trimmed().isEmpty(); });
    if (lines.isEmpty())
        return badOptions(Text::tr("the input is empty, so there is nothing to send"));
    const QByteArray first = lines.first().trimmed();
    if (lines.size() > 1 && (first == "{" || first == "["))
        return badOptions(Text::tr("the input looks like JSON over several lines, but is not one valid value; to send "
                                   "several such values, use samsa import"));
    return lines;
}

Result<void> readSendOptions(const Arguments& arguments, Draft& draft, QStringList& warnings) {
    draft.count = TRY(wholeNumber(arguments, u"generate"_s, 1, 1, kCountMax));
    draft.seed = static_cast<quint32>(TRY(wholeNumber(arguments, u"seed"_s, newSeed(), 0, UINT32_MAX)));
    draft.skip = TRY(wholeNumber(arguments, u"skip"_s, 0, 0, kCountMax * 1000));
    const auto headers = TRY(headersOf(arguments, warnings));
    for (const auto& header : headers) {
        const QString text = QString::fromUtf8(*header.value);
        draft.headers.append(
            {QString::fromUtf8(header.name), arguments.flag(u"literal"_s) ? escapePlaceholders(text) : text});
    }
    return {};
}

/// Returns the text of --NAME or --NAME-file, if one is given.
Result<std::optional<QString>> givenText(const Arguments& arguments, const QString& name) {
    const QString file = name + u"-file"_s;
    if (!arguments.has(name) && !arguments.has(file))
        return std::nullopt;
    if (arguments.has(name) && arguments.text(name).toUtf8() != arguments.bytes(name))
        return badOptions(Text::tr("the %1 is not UTF-8; to send other bytes, use samsa topic send").arg(name));
    const QString text = arguments.has(name) ? arguments.text(name) : TRY(textOfFile(arguments, file));
    return arguments.flag(u"literal"_s) ? escapePlaceholders(text) : text;
}

Result<void> checkSources(const Arguments& arguments) {
    const int values = countGiven(arguments, {u"value"_s, u"value-file"_s, u"input"_s, u"tombstone"_s});
    if (values > 1)
        return badOptions(Text::tr("give only one of VALUE, --value-file, --input and --tombstone"));
    if (values == 0 && !arguments.has(u"generate"_s) && !arguments.has(u"template"_s))
        return badOptions(Text::tr("give a VALUE, --value-file, --input, --generate, --template or --tombstone"));
    if (countGiven(arguments, {u"key"_s, u"key-file"_s, u"key-field"_s, u"no-key"_s}) > 1)
        return badOptions(Text::tr("give only one of --key, --key-file, --key-field and --no-key"));
    if (arguments.has(u"input"_s) && (arguments.has(u"generate"_s) || arguments.text(u"format"_s) == u"base64"))
        return badOptions(Text::tr("--input cannot be combined with --generate or --format base64; use --value-file"));
    if (arguments.text(u"topic"_s).isEmpty() && (arguments.has(u"topic"_s) || !arguments.has(u"template"_s)))
        return badOptions(Text::tr("name the topic with --topic"));
    return {};
}

Result<operations::Change> makeSendMessages(const Arguments& arguments, operations::Context& context) {
    TRY(checkSources(arguments));
    TRY(checkEncoding(arguments.text(operations::kEncodingParameter)));
    const bool hasTemplate = arguments.has(u"template"_s);
    DraftMessages messages{hasTemplate ? TRY(templateDraft(arguments.text(u"template"_s), context)) : Draft()};
    Draft& draft = messages.draft;
    if (arguments.has(u"topic"_s))
        draft.topic = arguments.text(u"topic"_s);
    TRY(readSendOptions(arguments, draft, messages.warnings));
    messages.isFromFile = arguments.has(u"input"_s) || arguments.has(u"value-file"_s);

    auto value = TRY(givenText(arguments, u"value"_s));
    if (arguments.has(u"input"_s)) {
        messages.values = TRY(valuesOfInput(arguments));
        if (draft.skip >= messages.values.size())
            return badOptions(Text::tr("--skip passes over all of the input, so there is nothing to send"));
        messages.values.remove(0, draft.skip);
        for (auto& each : messages.values)
            messages.areValuesMasked = !formats::takeMaskMark(each).isEmpty() || messages.areValuesMasked;
        value = escapePlaceholders(QString::fromUtf8(messages.values.first()));
    }
    const bool isTombstone = arguments.flag(u"tombstone"_s);
    const bool generatesValue = !value && !hasTemplate && !isTombstone;
    const bool isValueNew = !hasTemplate || (value && draft.value.format != PartFormat::Schema);
    if (isValueNew)
        draft.value = {};
    draft.value.text = generatesValue ? kWholeValueGenerated.toString() : value.value_or(draft.value.text);
    if (isTombstone)
        draft.value.format = PartFormat::Null;

    const auto key = TRY(givenText(arguments, u"key"_s));
    const bool hasKey = key || arguments.has(u"key-field"_s);
    const bool choosesKey = generatesValue && !hasKey && !arguments.flag(u"no-key"_s);
    const bool isKeyNew = choosesKey || (hasKey && draft.key.format != PartFormat::Schema);
    if (isKeyNew)
        draft.key = {};
    if (hasKey) {
        draft.key.text = key.value_or(QString());
        draft.key.field = arguments.text(u"key-field"_s);
    } else if (arguments.flag(u"no-key"_s)) {
        draft.key.format = PartFormat::Null;
    }

    messages.order = TRY(readDraftOptions(replay::Command::Send, arguments, draft));
    const auto& config = context.cluster().config;
    const auto profile = TRY(sending::profileTopic(config, draft.topic));
    TRY(readFormat(arguments, profile, false, isValueNew, draft.value));
    TRY(readFormat(arguments, profile, true, isKeyNew, draft.key));
    if (generatesValue && draft.value.format != PartFormat::Schema)
        return badOptions(Text::tr("%1 has no schema to generate values from; give --subject, or a VALUE with "
                                   "placeholders such as '{\"id\": {{sequence}}}'")
                              .arg(draft.topic));
    TRY(chooseEventTypes(config, profile, messages.values.size() <= 1, draft));
    messages.destination = loadDestination(config, draft, profile);
    const auto& outline = messages.destination->value.outline;
    if (value && messages.destination->value.schema && !value->trimmed().startsWith(u'{') &&
        !value->trimmed().startsWith(u'[') &&
        !serdes::readForOutline(maskPlaceholders(value->toUtf8()), *outline, true, nullptr))
        return badOptions(Text::tr("the value must be JSON for the subject %1; to send plain text, use --format text")
                              .arg(messages.destination->value.schema->choice.subject));
    if (choosesKey)
        chooseKey(draft, *messages.destination, kWholeValueGenerated.toString());
    return sendDraft(std::move(messages));
}

/// The option for a part's format, where the other options do not imply it.
QStringList formatOptions(const Draft& draft, const Destination* destination, bool ofKey) {
    const DraftPart& part = draft.part(ofKey);
    const QString option = ofKey ? u"--key-format"_s : u"--format"_s;
    if (part.format == PartFormat::Base64)
        return {option, u"base64"_s};
    if (part.format == PartFormat::Text &&
        (destination == nullptr || !destination->profile.part(ofKey).subject.isEmpty()))
        return {option, u"text"_s};
    const bool namesSchema =
        part.schema != sending::SchemaChoice() || (destination != nullptr && destination->part(ofKey).schema);
    return part.format == PartFormat::Schema && !namesSchema ? QStringList{option, u"schema"_s} : QStringList();
}

} // namespace

bool usesPlaceholders(const Draft& draft) {
    const auto has = [](PartFormat format, const QString& text) {
        return format != PartFormat::Null && !placeholderSpans(text).isEmpty();
    };
    return has(draft.value.format, draft.value.text) ||
           (draft.key.field.isEmpty() && has(draft.key.format, draft.key.text)) ||
           std::ranges::any_of(draft.headers,
                               [&has](const DraftHeader& header) { return has(header.format, header.text); });
}

QStringList sendOptions(const Draft& draft, const Destination* destination, const replay::Order& order,
                        bool withContent) {
    QStringList words{u"--topic"_s, draft.topic};
    const auto add = [&words](bool applies, const QString& option, const QString& value) {
        if (applies)
            words << option << value;
    };
    const bool generatesValue =
        draft.value.format == PartFormat::Schema && draft.value.text.trimmed() == kWholeValueGenerated;
    add(draft.count != 1 || generatesValue, u"--generate"_s, QString::number(draft.count));
    add(usesPlaceholders(draft), u"--seed"_s, QString::number(draft.seed));
    add(usesPlaceholders(draft) && draft.skip > 0, u"--skip"_s, QString::number(draft.skip));
    const auto hasBraces = [](const auto& part) { return part.text.contains(u"{{"); };
    if (!withContent && !usesPlaceholders(draft) &&
        (hasBraces(draft.value) || hasBraces(draft.key) || std::ranges::any_of(draft.headers, hasBraces)))
        words << u"--literal"_s;
    words += formatOptions(draft, destination, false);
    words += formatOptions(draft, destination, true);
    if (draft.key.format == PartFormat::Null)
        words += generatesValue ? QStringList{u"--no-key"_s} : QStringList();
    else if (!draft.key.field.isEmpty() && draft.key.format != PartFormat::Base64)
        words << u"--key-field"_s << draft.key.field;
    else if (withContent || draft.key.text == kWholeValueGenerated || draft.key.text == u"{{uuid}}")
        words += draft.key.text.startsWith(u'-') ? QStringList{u"--key="_s + draft.key.text}
                                                 : QStringList{u"--key"_s, draft.key.text};
    else
        words << u"--key-file"_s << u"<key.txt>"_s;
    for (const auto& header : draft.headers)
        add(withContent, u"--header"_s, header.name + u'=' + header.text);
    add(!withContent && !draft.headers.isEmpty(), u"--headers-file"_s, u"<headers.txt>"_s);
    words += draftOptionWords(replay::Command::Send, draft, destination, order);
    if (draft.value.format == PartFormat::Null)
        words << u"--tombstone"_s;
    else if (!generatesValue)
        words +=
            withContent ? QStringList{u"--"_s, draft.value.text} : QStringList{u"--value-file"_s, u"<value.txt>"_s};
    return words;
}

Result<QString> sendCommand(const Draft& draft, const Destination& destination,
                            const operations::ClusterInfo& cluster) {
    const QString what = Text::tr("show this as a command");
    if (std::ranges::any_of(draft.headers, [](const DraftHeader& header) {
            return header.format != PartFormat::Text || header.name.isEmpty() ||
                   headerSeparatorIn(header.name + u'=' + header.text) != header.name.size();
        }))
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("a command takes only headers of the form NAME=TEXT; save it and use samsa saved run"));
    Draft plain = draft;
    for (const bool ofKey : {false, true}) {
        auto& part = plain.part(ofKey);
        if (part.format == PartFormat::Edited) {
            Composer composer(draft, destination);
            client::Record record;
            if (!placeholderSpans(part.text).isEmpty() || !composer.problems().isEmpty() || composer.compose(0, record))
                return fail(ErrorCode::Unsupported, what,
                            Text::tr("an edited message must be valid and have no placeholders; save it and use "
                                     "samsa saved run"));
            part = {PartFormat::Base64, QString::fromLatin1((ofKey ? record.key : record.value)->toBase64())};
        } else if (part.format == PartFormat::Schema && formatText(part.text)) {
            // The layout of JSON is not sent, and a command is easier to paste as one line.
            QStringList lines = part.text.split(u'\n');
            for (auto& line : lines)
                line = line.trimmed();
            part.text = lines.join(u' ').trimmed();
        }
    }
    if (plain.value.format == PartFormat::Base64 && !plain.key.field.isEmpty() &&
        draft.value.format == PartFormat::Edited)
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("a command cannot take the key from an edited message; save it and use samsa saved run"));
    return operations::shellLine(QStringList{u"samsa"_s, u"send"_s} + cluster.commandOptions +
                                 sendOptions(plain, &destination, {}, true));
}

void declareSendCommand(operations::Registry& registry) {
    using Parameter = operations::Parameter;
    using Type = Parameter::Type;
    const QList<Parameter> content{
        {.name = u"value"_s,
         .help = Text::tr("The value: JSON for a schema, or any text. It may have placeholders such as {{uuid}}, and "
                          "so may the key and the headers."),
         .positional = true},
        {.name = u"topic"_s,
         .help = Text::tr("The topic. A template has its own."),
         .completion = Parameter::Names::Topics},
        {.name = u"generate"_s,
         .type = Type::Integer,
         .help = Text::tr("Send this many messages. Without a value, they are made up from the schema.")},
        {.name = u"seed"_s,
         .help = Text::tr("A number. The same seed gives the same messages; without it, they differ each time.")},
        {.name = u"skip"_s,
         .help = Text::tr("Pass over this many messages of the seed or the input, to continue an earlier run.")},
        {.name = u"template"_s,
         .help = Text::tr("Start from the saved message with this name. Other options override it.")},
        {.name = u"value-file"_s, .type = Type::File, .help = Text::tr("A file whose text is the value.")},
        {.name = u"input"_s,
         .type = Type::File,
         .help = Text::tr("A file with one JSON value, or with one value on each line. It has no placeholders.")},
        operations::encodingParameter(),
        {.name = u"tombstone"_s,
         .type = Type::Flag,
         .help = Text::tr("Send a null value, which deletes the key in a compacted topic.")},
        {.name = u"literal"_s,
         .type = Type::Flag,
         .help = Text::tr("Send {{ and }} as they are, instead of filling in placeholders.")}};
    const QList<Parameter> key{
        {.name = u"key"_s, .help = Text::tr("The key, written like the value. Without one, the key is null.")},
        {.name = u"key-file"_s, .type = Type::File, .help = Text::tr("A file whose text is the key.")},
        {.name = u"key-field"_s,
         .help = Text::tr("Take the key from this field of the value, such as customer.id. Values that are made up "
                          "from the schema use their ID field by default.")},
        {.name = u"no-key"_s,
         .type = Type::Flag,
         .help = Text::tr("Send a null key with made-up values or with a template.")}};
    registry.add(
        {.id = u"message send"_s,
         .title = Text::tr("Send messages or test data"),
         .description = Text::tr("Values and keys are encoded with the topic's schemas, if it has any. The short "
                                 "name, samsa send, reads standard input if no value is given."),
         .parameters = content + key + draftParameters(replay::Command::Send),
         .examples = {{u"--topic"_s, u"orders"_s, u"--generate"_s, u"100"_s, u"--seed"_s, u"42"_s},
                      {u"--topic"_s, u"payments"_s, uR"({"id": "P-7", "amount": 12.5})"_s, u"--key-field"_s, u"id"_s},
                      {u"--topic"_s, u"clicks"_s, uR"({"user": "{{email}}", "at": "{{now}}"})"_s, u"--generate"_s,
                       u"1000"_s, u"--rate"_s, u"50"_s}},
         .change = makeSendMessages});
}

} // namespace models::compose
