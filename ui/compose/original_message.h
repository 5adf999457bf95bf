#pragma once
// The stored message that a draft started from. The functions block, so only workers call them.

#include "models/compose/draft.h"
#include "models/masking/masks.h"
#include "models/replay/edited_original.h"

namespace models::store {
class Database;
}

namespace ui::compose {

struct OriginalMessage {
    /// It is null if the message was not read. `problem` then says why.
    std::shared_ptr<const models::replay::EditedOriginal> stored = {};
    QString problem = {};
    models::compose::Draft draft = {}; ///< It sends the message again without a change.
    QString whyOnlyBytes = {};         ///< Why the value cannot be edited field by field.
    qint64 sentBackMs = -1;            ///< When this dead letter was sent back; -1 if it never was.
    bool isMaskedLetter = false;       ///< OriginalRequest::masks apply to it, so its content is left out.
};

struct OriginalRequest {
    models::client::ClientConfig config;
    models::compose::DraftOrigin origin;
    QString targetTopic;
    models::messages::Decoders decoders;
    std::shared_ptr<models::store::Database> database;
    bool readsContent = true;
    models::masking::Masks masks = {}; ///< They are empty if the user has agreed to see the originals.
};

/// For a dead letter it returns the original, or the letter without its failure headers if the original is gone.
OriginalMessage readOriginal(const OriginalRequest& request);

/// One line for each field that differs, such as "value.total  -703.81 → 703.81".
QStringList describeChanges(const models::replay::EditedOriginal& original, const models::client::Record& edited);

} // namespace ui::compose
