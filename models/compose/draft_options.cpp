#include "models/compose/draft_options.h"

#include "models/base/moment.h"
#include "models/compose/text.h"
#include "models/formats/import_encoder.h"
#include "models/sending/event_types.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using operations::Parameter;

std::optional<sending::SchemaChoice> writtenSchemaOf(const Draft& draft, const Destination* destination, bool ofKey) {
    const DraftPart& part = draft.part(ofKey);
    if (part.format != PartFormat::Schema)
        return std::nullopt;
    if (destination == nullptr || !destination->part(ofKey).schema)
        return part.schema;
    auto choice = destination->part(ofKey).schema->choice;
    choice.placement = part.schema.placement;
    return choice;
}

} // namespace

QList<Parameter> formatParameters() {
    const QStringList formats{u"schema"_s, u"text"_s, u"base64"_s};
    return {{.name = u"format"_s,
             .help = Text::tr("How the value is written. Without it, with a schema if the topic has one, and else as "
                              "text."),
             .choices = formats},
            {.name = u"key-format"_s, .help = Text::tr("Like --%1, for the key.").arg(u"format"), .choices = formats}};
}

QList<Parameter> draftParameters(replay::Command command) {
    const QList<Parameter> own{
        {.name = u"header"_s, .help = Text::tr("A header as NAME=VALUE."), .repeated = true},
        {.name = u"headers-file"_s,
         .type = Parameter::Type::File,
         .help = Text::tr("A file with one header on each line, as NAME=VALUE.")},
        {.name = u"partition"_s,
         .type = Parameter::Type::Integer,
         .help = Text::tr("The partition. Without it, the key decides.")},
        {.name = u"timestamp"_s,
         .help = Text::tr("The message's timestamp, such as 2026-11-26T14:00. Without it, the time is now.")}};
    return own + formatParameters() + replay::parametersOf(command);
}

Result<replay::Order> readDraftOptions(replay::Command command, const operations::Arguments& arguments, Draft& draft) {
    if (arguments.integer(u"partition"_s, 0) < 0)
        return fail(ErrorCode::Invalid, u"--partition"_s, Text::tr("a partition cannot be negative"));
    draft.partition = arguments.integer(u"partition"_s, draft.partition);
    if (arguments.has(u"timestamp"_s))
        draft.timestampMs = TRY(parseMoment(arguments.text(u"timestamp"_s)));

    replay::Order order;
    const auto swapWithDraft = [&order, &draft] {
        std::swap(order.options.partitioner, draft.partitioner);
        std::swap(order.messagesPerSecond, draft.rate);
        std::swap(*order.reading.keySchema, draft.key.schema);
        std::swap(*order.reading.valueSchema, draft.value.schema);
    };
    order.reading.keySchema = order.reading.valueSchema = sending::SchemaChoice();
    swapWithDraft(); // The options override what a template says.
    TRY(replay::readOptions(command, arguments, order));
    swapWithDraft();
    order.reading.keySchema = order.reading.valueSchema = std::nullopt;
    return order;
}

QStringList draftOptionWords(replay::Command command, const Draft& draft, const Destination* destination,
                             replay::Order order) {
    order.options.partitioner = draft.partitioner;
    order.messagesPerSecond = draft.count == 1 ? 0 : draft.rate;
    order.reading.keySchema = writtenSchemaOf(draft, destination, true);
    order.reading.valueSchema = writtenSchemaOf(draft, destination, false);
    QStringList words = replay::optionWords(command, order, replay::Literals::Hidden);
    if (draft.partition >= 0)
        words << u"--partition"_s << QString::number(draft.partition);
    if (draft.timestampMs >= 0)
        words << u"--timestamp"_s << momentText(draft.timestampMs);
    return words;
}

Result<void> readFormat(const operations::Arguments& arguments, const sending::TopicProfile& profile, bool ofKey,
                        bool isNew, DraftPart& part) {
    const QString prefix = ofKey ? u"key-"_s : QString();
    const bool namesSchema = std::ranges::any_of(QStringList{u"subject"_s, u"version"_s, u"message"_s, u"framing"_s},
                                                 [&](const QString& name) { return arguments.has(prefix + name); });
    const QString option = prefix + u"format"_s, format = arguments.text(option);
    if (namesSchema && !format.isEmpty() && format != u"schema")
        return fail(ErrorCode::Invalid, {},
                    Text::tr("--%1 %2 cannot be combined with the options of a schema").arg(option, format));
    if (part.format == PartFormat::Null)
        return {};
    if (namesSchema || !format.isEmpty())
        part.format = format == u"text"     ? PartFormat::Text
                      : format == u"base64" ? PartFormat::Base64
                                            : PartFormat::Schema;
    else if (isNew)
        part.format = TRY(formats::encodesByDefault(profile, ofKey)) ? PartFormat::Schema : PartFormat::Text;
    return {};
}

Result<void> chooseEventTypes(const client::ClientConfig& config, const sending::TopicProfile& profile, bool hasOneText,
                              Draft& draft) {
    for (const bool ofKey : {false, true}) {
        DraftPart& part = draft.part(ofKey);
        const bool isFixed = hasOneText && part.field.isEmpty() && !part.text.contains(u"{{");
        if (part.format == PartFormat::Schema)
            part.schema = TRY(sending::chooseEventType(config, profile, part.schema, ofKey,
                                                       isFixed ? std::optional(part.text.toUtf8()) : std::nullopt));
    }
    return {};
}

} // namespace models::compose
