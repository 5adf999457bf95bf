#pragma once
// What the writers of other tools' formats take and return.

#include <QMap>
#include <QStringList>

namespace models::state {

/// The values of the format's own parameters of `samsa state export`, by name. A flag that is set is "true".
using FormatOptions = QMap<QString, QString>;

struct Exported {
    QString text = {};
    QStringList notes = {}; ///< Translated sentences about what the format cannot express.
};

} // namespace models::state
