#pragma once
// The messages of a draft as the source of a SendMessages. Their content is shown in the plan, but never reaches JSON
// or the audit log.

#include "models/compose/destination.h"
#include "models/replay/edited_original.h"
#include "models/replay/send_messages.h"

namespace models::compose {

struct DraftMessages {
    Draft draft;
    /// The one that the preview was made with. If it is null or does not cover the draft, the plan loads one.
    DestinationPointer destination = {};
    /// If set, the draft and its outcome are added to the history under this name, which may be empty.
    std::optional<QString> historyName = {};

    // These describe a draft that started from a stored message.
    QString basedOn = {}; ///< Names that message, for the plan and the audit log.
    std::shared_ptr<const replay::EditedOriginal> original = {};

    /// If not empty, each of these texts is the value of one message, without placeholders.
    QByteArrayList values = {};
    bool isFromFile = false; ///< A file or a pipe has supplied the values.
    bool areValuesMasked = false;
    bool isVerbatim = false;   ///< It is that of `samsa topic send`, which has its own kind in the audit log.
    replay::Order order = {};  ///< The options of sending that a draft does not hold.
    QStringList warnings = {}; ///< About the options of the command, for the plan.
};

/// Make a new change for each send. Stopping it is not a failure: the result then says how many messages arrived.
replay::SendMessages sendDraft(DraftMessages messages);

/// Exactly these bytes. With the partition -1, the key decides.
DraftMessages verbatimMessage(const QString& topic, int partition, const std::optional<QByteArray>& key,
                              const std::optional<QByteArray>& value, const QList<client::Header>& headers = {});

} // namespace models::compose
