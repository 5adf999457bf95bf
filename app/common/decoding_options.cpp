#include "app/common/decoding_options.h"

#include "models/changes/cluster_reads.h"
#include "models/serdes/decoder_program.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace app::common {
namespace {

using models::serdes::Choice;

models::Result<Choice> choiceOf(const QString& schema, const QString& message, const QString& program) {
    Choice choice{.message = message};
    if (!schema.isEmpty()) {
        if (const auto read = models::serdes::readSchemaFile(schema, message); !read)
            return models::fail(models::ErrorCode::Invalid, schema, read.error().why);
        choice.schemaFile = QFileInfo(schema).absoluteFilePath();
    }
    if (!program.isEmpty())
        choice.program = TRY(models::serdes::approveProgram(program));
    return choice;
}

} // namespace

models::Result<std::pair<Choice, Choice>> choicesOf(const DecodingOptions& options) {
    const Choice key = TRY(choiceOf(options.keySchema, {}, options.keyProgram));
    return std::pair(key, TRY(choiceOf(options.schema, options.message, options.program)));
}

models::Result<QMap<QString, Choice>> choicesByTopic(models::operations::Context& context, const QStringList& schemas,
                                                     const QStringList& programs) {
    static const QRegularExpression withTopic(QStringLiteral(R"(^([\w.-]+)=)"));
    QMap<QString, DecodingOptions> options; // The empty name stands for every topic, and comes first.
    for (const auto* texts : {&schemas, &programs})
        for (const QString& text : *texts) {
            const auto match = withTopic.match(text);
            auto& ofTopic = options[match.captured(1)];
            (texts == &schemas ? ofTopic.schema : ofTopic.program) = text.sliced(match.capturedLength());
        }
    QMap<QString, Choice> choices;
    if (options.isEmpty())
        return choices;
    const auto metadata = TRY(models::changes::metadataOf(context));
    for (const auto& [topic, ofTopic] : options.asKeyValueRange()) {
        if (!topic.isEmpty() &&
            std::ranges::none_of(metadata.topics, [name = topic](const auto& each) { return each.name == name; }))
            return models::fail(
                models::ErrorCode::Invalid, {},
                QStringLiteral("there is no topic %1, or this login is not allowed to see it").arg(topic));
        const Choice choice = TRY(choicesOf(ofTopic)).second;
        for (const auto& each : metadata.topics)
            if (topic.isEmpty() || each.name == topic)
                choices.insert(each.name, choice);
    }
    return choices;
}

} // namespace app::common
