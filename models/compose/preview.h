#pragma once
// The messages that a draft will send next. Apart from {{now}}, they are exactly those that SendMessages sends.

#include "models/compose/destination.h"

namespace models::compose {

struct PreviewCell {
    QString text = {}; ///< One short line that is safe to show.
    bool isNumber = false;
    bool isWrong = false; ///< The schema does not allow it.
};

struct PreviewRow {
    qint64 number = 0; ///< From 1 on.
    PreviewCell key = {};
    int partition = -1;            ///< -1 if the producer chooses any, as for a null key.
    QList<PreviewCell> cells = {}; ///< One for each of Preview::columns.
    /// The message as it will be sent. It is empty if `problem` says why there is none.
    std::optional<client::Record> record = {};
    QString problem = {};
};

struct Preview {
    /// The value's fields that vary or are wrong, such as "customer.id", and the headers that vary. If the value has
    /// no such fields, the first column is "value".
    QStringList columns = {};
    QList<PreviewRow> rows = {}; ///< Empty if a text cannot be read at all; checkDraft() says why.
};

/// The first `rowsMax` of the draft's messages. It is pure.
Preview previewDraft(const Draft& draft, const Destination& destination, int rowsMax);

} // namespace models::compose
