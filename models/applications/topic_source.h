#pragma once
// Writes the code with which Flink or Spark reads a topic. It contains no secret and no value of any message.

#include "models/applications/topic_shape.h"
#include "models/operations/context.h"

namespace models::applications {

enum class SourceTool { Flink, Spark };

/// Samples the topic and asks the schema registry. It blocks.
Result<QString> topicSource(operations::Context& context, const QString& topic, SourceTool tool);

/// SQL that creates a table or a view with the topic's name.
QString flinkSource(const TopicShape& shape, const client::ClientConfig& config);
/// A PySpark program in which the streaming DataFrame `rows` has the topic's messages.
QString sparkSource(const TopicShape& shape, const client::ClientConfig& config);

/// Both tools quote identifiers with backticks.
QString quotedIdentifier(QString name);
/// Wraps sentences into lines that begin with `marker`. No text can leave the comment.
QString commentLines(const QString& marker, const QStringList& sentences);

} // namespace models::applications
