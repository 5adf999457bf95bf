#pragma once
// Keeps a backup from being a way around masking rules. The calls block.

#include "models/backup/selection.h"

namespace models::backup {

/// The rules of the cluster that was saved: those that it had then, and those that this profile has for it now. There
/// are none for a masked backup.
Result<QList<masking::Rule>> rulesOfOriginal(operations::Context& context, const ChosenTopic& chosen);
/// The rules that `target` lacks for the originals of `chosen`. `isAtHome` says that the cluster is the saved one.
Result<QList<masking::Rule>> rulesToInherit(operations::Context& context, const ChosenTopic& chosen,
                                            const QString& target, bool isAtHome);
/// Writes to the audit log that the originals of a masked topic go to `where`.
Result<void> recordReveal(operations::Context& context, const QString& topic, const QString& where);

} // namespace models::backup
