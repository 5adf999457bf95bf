#pragma once
// An empty value is usually a shell variable that was not set. A change refuses it, because it would otherwise mean
// "all", "the newest" or "this cluster".

#include <QString>

namespace app::common {

/// Whether the command has a use for an empty value of this parameter, as `send` has for an empty key.
bool mayBeEmpty(const QString& command, const QString& parameter);

/// Whether an empty value would make the command print more messages, which a pipe may then send or delete.
bool widensMessages(const QString& command, const QString& parameter);

/// For a parameter that takes several values, a list without any entry, such as ",", is empty too.
bool isEmptyValue(const QString& value, bool isList);

} // namespace app::common
