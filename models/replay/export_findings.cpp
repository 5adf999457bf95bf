#include "models/replay/export_findings.h"

#include "models/base/format.h"
#include "models/replay/text.h"

namespace models::replay {

QList<Finding> exportFindings(const Prepared& prepared) {
    using Level = Finding::Level;
    const auto& file = prepared.source.file;
    const formats::ExportCounts& counts = file.exported;
    QList<Finding> all;
    const auto add = [&all](Level level, const formats::LineCount& count, const QString& text) {
        if (count.lines == 0)
            return;
        const QString where = count.lines == 1 ? Text::tr("line %1").arg(format::count(count.first))
                                               : Text::tr("%1 messages, the first in line %2")
                                                     .arg(format::count(count.lines), format::count(count.first));
        all.append({level, text.arg(where)});
    };
    const bool isNothingLeft = file.messages == 0;
    add(isNothingLeft ? Level::Blocker : Level::Note, counts.aborted,
        Text::tr("Messages of aborted transactions are left out (%1)."));
    add(isNothingLeft ? Level::Blocker : Level::Warning, counts.open,
        Text::tr("Messages whose transaction was still open during the export are left out, because it may have been "
                 "aborted since (%1). Export them again when it has ended."));

    add(Level::Detail, counts.reencoded,
        Text::tr("Edits of “decodedKey” and “decodedValue” are encoded in each message's own format and schema (%1)."));
    // A kept ID may name another schema on the target, and a resumed import was approved as it is.
    const bool mayBeUnedited = prepared.order.options.schemaIds == SchemaIds::Keep || prepared.earlier;
    const QString sendsBytes =
        Text::tr("“decodedKey” or “decodedValue” differs from “key” or “value” (%1). Samsa sends “key” and “value”. If "
                 "you edited the decoded form, ask for it instead (--use-decoded).");
    if (mayBeUnedited)
        add(Level::Warning, counts.differsInBytes, sendsBytes);
    else
        add(Level::Blocker, counts.differsInBytes,
            Text::tr("“decodedKey” or “decodedValue” differs from “key” or “value” (%1), and Samsa cannot tell which "
                     "was edited. To send the decoded form, ask for it (--use-decoded). To send “key” and “value”, "
                     "remove the decoded fields, as jq -c 'del(.decodedKey, .decodedValue)' does."));
    add(Level::Warning, counts.differsInText, sendsBytes);
    add(Level::Warning, counts.undecodable,
        Text::tr("Samsa cannot decode “key” or “value” with the target's schemas (%1). It sends them as they are, so "
                 "an edit of “decodedKey” or “decodedValue” would be lost."));
    add(Level::Note, counts.rounded,
        Text::tr("Long numbers were rounded in the decoded form, as jq 1.6 does (%1). They keep their original "
                 "digits."));
    return all;
}

} // namespace models::replay
