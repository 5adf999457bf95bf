#include "models/applications/topic_source.h"

#include "models/applications/text.h"
#include "models/masking/saved_masks.h"
#include "models/masking/topic_sample.h"
#include "models/operations/operation.h"
#include "models/registry/registry.h"
#include "models/registry/subject_client.h"
#include "models/topics/topic_plans.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

/// The newest versions of TOPIC-value, oldest first.
Result<QList<RegisteredSchema>> valueSchemas(operations::Context& context, const QString& topic) {
    constexpr qsizetype kVersionsMax = 20;
    auto* subjects = TRY(context.backend<registry::SubjectClient>());
    const QString subject = topic + u"-value"_s;
    QList<RegisteredSchema> all;
    if (!subjects->isNamed())
        return all;
    const auto versions = subjects->versions(subject, false);
    if (!versions && versions.error().code == ErrorCode::NotFound)
        return all;
    if (!versions)
        return std::unexpected(versions.error());
    for (const int version : versions->last(std::min(versions->size(), kVersionsMax))) {
        const auto found = TRY(registry::fetchWritableSchema(context.cluster().config, subject, version, false));
        all.append({found.ids.number, found.schema});
    }
    return all;
}

Result<operations::Answer> answerTopicSource(const operations::Arguments& arguments, operations::Context& context) {
    const QString topic = arguments.text(u"topic"_s);
    const QString text =
        TRY(topicSource(context, topic, arguments.text(u"for"_s) == u"spark" ? SourceTool::Spark : SourceTool::Flink));
    // The command line prints a record whose only column has no title as bare text.
    const PlainTable table{{{u"text"_s, {}}}, {{topic, {{.text = text.chopped(1), .json = text}}}}};
    return operations::Answer{{{u"source"_s, Text::tr("Source"), table, {}, true}}};
}

} // namespace

Result<QString> topicSource(operations::Context& context, const QString& topic, SourceTool tool) {
    TRY(topics::findTopic(context, topic, Text::tr("write a source for %1").arg(topic)));
    const auto& config = context.cluster().config;
    const auto masks = TRY(masking::masksForReading(context, topic, false));
    const auto registered = valueSchemas(context, topic);
    const auto sample = masking::sampleTopic(config, topic);
    if (!sample && (!registered || registered->isEmpty()))
        return std::unexpected(sample.error());
    const serdes::Decoder decoder({}, registry::Registry::of(config), topic);
    auto shape = shapeOf(topic, sample.value_or(QList<client::Record>()), decoder,
                         registered.value_or(QList<RegisteredSchema>()), masks);
    if (!sample)
        shape.notes.append(Text::tr("The format is that of the subject, because no message could be read: %1")
                               .arg(sample.error().why));
    if (!registered)
        shape.notes.append(Text::tr("The subject %1-value could not be read: %2").arg(topic, registered.error().why));
    return tool == SourceTool::Flink ? flinkSource(shape, config) : sparkSource(shape, config);
}

QString quotedIdentifier(QString name) {
    return u'`' + name.replace(u'`', u"``"_s) + u'`';
}

QString commentLines(const QString& marker, const QStringList& sentences) {
    constexpr qsizetype kLineWidth = 100;
    QString text;
    for (const auto& sentence : sentences) {
        QString line = marker;
        for (const auto& word : serdes::safeText(sentence.simplified()).split(u' ')) {
            if (line != marker && line.size() + word.size() >= kLineWidth)
                text += std::exchange(line, marker) + u'\n';
            line += u' ' + word;
        }
        text += line + u'\n';
    }
    // Some clients end a statement at any line that ends with a semicolon.
    return text.replace(u";\n"_s, u",\n"_s);
}

void declareTopicSource(operations::Registry& registry) {
    registry.add({.id = u"topic source"_s,
                  .title = Text::tr("Write a Flink SQL or Spark source for a topic"),
                  .description = Text::tr("The columns come from the topic's schema or from its newest messages. The "
                                          "source reads only committed messages, and has placeholders for secrets."),
                  .parameters = {topics::topicParameter(Text::tr("The topic.")),
                                 {.name = u"for"_s,
                                  .help = Text::tr("The tool that will read the topic."),
                                  .required = true,
                                  .choices = {u"flink"_s, u"spark"_s}}},
                  .examples = {{u"orders"_s, u"--for"_s, u"flink"_s}, {u"orders"_s, u"--for"_s, u"spark"_s}},
                  .query = answerTopicSource});
}

} // namespace models::applications
