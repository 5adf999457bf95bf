#pragma once
// Turns what people type from habit, for rpk, kcat, kubectl or Kafka's scripts, into Samsa's commands.

#include "models/operations/operation.h"

namespace app::commands {

struct Translation {
    QByteArrayList words;
    bool isForeign = false;  ///< The words are another tool's, so their meaning may differ in details.
    QString difference = {}; ///< What the user must know before running the command.
    QStringList notes = {};  ///< Smaller differences, which do not keep the command from running.
};

/// Words that are Samsa's own, or that no habit explains, come back unchanged.
Translation translate(const models::operations::Registry& registry, const QByteArrayList& words);

/// The command as it can be pasted into a shell, without passwords.
QString commandText(const QByteArrayList& words);

} // namespace app::commands
