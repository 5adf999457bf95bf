#pragma once
// Translates between an operation's parameters and the JSON of a tool call.

#include "models/operations/operation.h"

namespace app::mcp {

/// Whether assistants may use it. They never get an operation that needs a secret.
bool isOffered(const models::operations::Operation& operation);
/// The JSON Schema of its arguments. A file is given as its content, so no path is ever opened.
QJsonObject inputSchema(const models::operations::Operation& operation);
/// One line for a tool's description: "topic delete (topic: string[], required): Delete topics."
QString signature(const models::operations::Operation& operation);
/// Invalid if an argument is unknown, missing or of the wrong type.
models::Result<models::operations::Arguments> argumentsOf(const models::operations::Operation& operation,
                                                          const QJsonObject& json);

} // namespace app::mcp
