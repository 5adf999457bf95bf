#pragma once
// Standard output of the generated commands. Each function returns an exit code.

#include "app/common/json_output.h"
#include "models/base/error.h"

#include <QJsonObject>

namespace app::commands {

/// Returns `code`, or kFailure if the text could not be written. A reader that has left, such as `head`, is no failure.
int printOutput(const QString& text, int code = 0);

using common::jsonText;

/// Prints the error on standard error. With `json`, it also prints `document` with the error added under "error".
int printError(const models::Error& error, bool json, QJsonObject document = {}, bool inOneLine = false);

} // namespace app::commands
