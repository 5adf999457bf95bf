#pragma once
// Turns the arguments of a command for many topics, groups or connectors into names. A change holds only these names,
// so its plan lists each match, and what is created after the plan is never touched.

#include "models/operations/context.h"

#include <functional>

namespace models::changes {

/// Replaces each word that has * or ? by the names that it matches, and removes duplicates. Other words stay, and so
/// does a word that is itself a name. `list` is called only if there is a pattern. NotFound if one matches nothing.
Result<QStringList> expandPatterns(const QStringList& words, const std::function<Result<QStringList>()>& list);

/// A pattern never matches a program's own topic (isInternalTopic()). It matches a changelog or a repartition topic of
/// Kafka Streams only if it ends with "-changelog" or "-repartition" itself.
Result<QStringList> topicsNamed(operations::Context& context, const QStringList& words);
Result<QStringList> groupsNamed(operations::Context& context, const QStringList& words);

/// Whether the name ends as that of a changelog or a repartition topic does.
bool hasStreamsSuffix(const QString& name);

} // namespace models::changes
