#include "app/common/decoding_options.h"

#include "models/changes/cluster_reads.h"
#include "models/serdes/decoder_program.h"

#include <QFileInfo>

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
    QMap<QString, DecodingOptions> options;
    for (const auto* texts : {&schemas, &programs})
        for (const QString& text : *texts) {
            if (text.indexOf(u'=') < 1)
                return models::fail(models::ErrorCode::Invalid, text,
                                    QStringLiteral("put the topic's name and = before it"));
            auto& ofTopic = options[text.section(u'=', 0, 0)];
            (texts == &schemas ? ofTopic.schema : ofTopic.program) = text.section(u'=', 1);
        }
    QMap<QString, Choice> choices;
    if (options.isEmpty())
        return choices;
    const auto metadata = TRY(models::changes::metadataOf(context));
    for (const auto& [topic, ofTopic] : options.asKeyValueRange()) {
        if (std::ranges::none_of(metadata.topics, [name = topic](const auto& each) { return each.name == name; }))
            return models::fail(models::ErrorCode::Invalid, topic,
                                QStringLiteral("no topic that this login can see has this name"));
        choices.insert(topic, TRY(choicesOf(ofTopic)).second);
    }
    return choices;
}

} // namespace app::common
