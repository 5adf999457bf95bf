#pragma once
// What the key of a draft has held so far, ready to be shown. models/sending finds and masks the messages.

#include "models/compose/next_message.h"
#include "models/sending/key_index.h"

namespace models::compose {

struct PastMessage {
    int partition = 0;
    qint64 offset = 0;
    qint64 timestampMs = -1;
    bool isTombstone = false;
    ShownValue value = {};
    bool isMasked = false;
};

struct KeyPast {
    enum class State {
        Unread,  ///< There is no key to look for, or Samsa does not look for it.
        Reading, ///< Only `valueCount` is set.
        Read,    ///< It may still have a gap.
    };
    State state = State::Unread;
    qint64 valueCount = 0;
    sending::KeyHistory history = {};
    QList<PastMessage> messages = {}; ///< The newest first. It is empty if the key is masked.

    [[nodiscard]] bool isComplete() const { return state == State::Read && history.gap.isEmpty(); }
    /// Where the key's current value is. It is empty if the key has none, or if a later one may have been missed.
    [[nodiscard]] std::optional<sending::StoredKey> latest() const;
    /// "11 values", "At least 11 values, still counting". It is empty while nothing is known.
    [[nodiscard]] QString countText() const;
};

/// A failure becomes the history's gap. It blocks.
KeyPast readKeyPast(const operations::Context& context, const QString& topic, const QByteArray& key,
                    const sending::HistoryOptions& options);

/// The fields that best tell the key's values and the next one apart, in their own order. The list is empty if the
/// values have no fields.
QStringList tellingFields(const KeyPast& past, const NextMessage& next, qsizetype fieldsMax);

/// "1 value", "11 values"
QString valuesText(qint64 count);

} // namespace models::compose
