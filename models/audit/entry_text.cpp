#include "models/audit/entry_text.h"

#include "models/operations/operation.h"

#include <QRegularExpression>

namespace models::audit {

QString kindText(const operations::Registry* registry, const QString& kind) {
    return registry != nullptr ? registry->titleOfKind(kind) : kind;
}

QString outcomeText(const AuditEntry& entry) {
    if (entry.undoneBy != 0)
        return AuditLog::tr("undone");
    switch (entry.outcome) {
    case Outcome::Intended:
        return AuditLog::tr("under way");
    case Outcome::Done:
        return entry.continues ? AuditLog::tr("started") : AuditLog::tr("done");
    case Outcome::Failed:
        return AuditLog::tr("failed");
    case Outcome::Refused:
        return AuditLog::tr("refused");
    case Outcome::Incomplete:
        return AuditLog::tr("incomplete");
    case Outcome::Unknown:
        break;
    }
    return AuditLog::tr("outcome unknown");
}

QString detailText(const AuditEntry& entry) {
    // The progress that was seen at the start would be wrong for ever after.
    if (entry.continues && entry.outcome == Outcome::Done)
        return AuditLog::tr("the cluster continued in the background");
    return entry.detail.left(entry.detail.indexOf(u"\nsamsa:"));
}

QStringList linksOf(const AuditEntry& entry) {
    static const QRegularExpression link(QStringLiteral("(?<!\\S)samsa:\\S+"));
    QStringList links;
    for (const auto& match : link.globalMatch(entry.detail + u'\n' + entry.after))
        links.append(match.captured());
    links.removeDuplicates();
    return links;
}

QString undoRefusal(const AuditEntry& entry) {
    if (entry.undoneBy != 0)
        return AuditLog::tr("This change has already been undone.");
    if (entry.outcome == Outcome::Failed)
        return AuditLog::tr("It failed, so there is nothing to undo.");
    if (entry.outcome == Outcome::Refused)
        return AuditLog::tr("It was refused, so there is nothing to undo.");
    if (!isApplied(entry.outcome))
        return AuditLog::tr("It is not known whether the change was applied. Check the cluster first.");
    if (entry.undo.isEmpty())
        return entry.undoText.isEmpty()
                   ? AuditLog::tr(
                         "It was recorded by an earlier version of Samsa, which did not save undo information.")
                   : entry.undoText;
    if (entry.leftBehind.isEmpty())
        return AuditLog::tr(
            "The state after this change was not recorded, so Samsa cannot tell whether it is safe to undo.");
    return {};
}

QList<ValueLine> valuesOf(const AuditEntry& entry) {
    const auto split = [](const QString& line) {
        const auto colon = line.indexOf(u": ");
        return colon < 0 ? std::pair(QString(), line) : std::pair(line.left(colon), line.mid(colon + 2));
    };
    QList<ValueLine> values;
    QHash<QString, QList<qsizetype>> unpaired;
    for (const auto& line : entry.before.split(u'\n', Qt::SkipEmptyParts)) {
        const auto [what, value] = split(line);
        unpaired[what].append(values.size());
        values.append({what, value, {}});
    }
    for (const auto& line : entry.after.split(u'\n', Qt::SkipEmptyParts)) {
        const auto [what, value] = split(line);
        if (auto& positions = unpaired[what]; !positions.isEmpty())
            values[positions.takeFirst()].after = value;
        else
            values.append({what, {}, value});
    }
    return values;
}

} // namespace models::audit
