#include "app/commands/review_text.h"

#include "app/commands/table_text.h"
#include "app/common/text.h"
#include "models/review/finding_commands.h"
#include "models/review/review_report.h"
#include "models/serdes/decode.h"

namespace app::commands {

using namespace Qt::StringLiterals;

QString reviewText(const models::review::Review& review, const models::operations::ClusterInfo& cluster) {
    using models::serdes::safeText;
    QList<QStringList> rows;
    QStringList accepted;
    for (const auto& finding : review.findings) {
        if (finding.isAccepted()) {
            accepted.append(finding.id());
            continue;
        }
        const QString command = fixCommand(finding, cluster);
        rows.append({titleOf(finding.severity), safeText(finding.sentence)});
        if (!finding.fix.sentence.isEmpty())
            rows.append({QString(), safeText(finding.fix.sentence)});
        rows.append({QString(), safeText(command.isEmpty() ? Text::tr("ID: %1").arg(finding.id()) : command)});
        rows.append(QStringList());
    }
    QStringList notes;
    if (rows.isEmpty())
        notes.append(verdictOf(review).headline);
    else
        notes.append(
            Text::tr("'samsa finding describe ID' shows the evidence, and 'samsa finding accept ID' accepts a risk."));
    if (!accepted.isEmpty())
        notes.append(Text::tr("Accepted: %1.").arg(accepted.join(u", ")));
    if (!review.gaps.isEmpty())
        notes.append(notCheckedLine(review));
    QString text = alignedRows(rows, {});
    for (const auto& note : std::as_const(notes))
        text += safeText(note) + u'\n';
    return text;
}

} // namespace app::commands
