#include "app/commands/plan_text.h"

#include "app/commands/table_text.h"
#include "app/common/text.h"
#include "models/base/format.h"
#include "models/changes/operator_check.h"
#include "models/changes/outcome_text.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"
#include "models/serdes/decode.h"

#include <algorithm>

namespace app::commands {
namespace {

using models::operations::Affected;
using models::operations::Plan;
using models::operations::PlanLine;
using models::serdes::safeText;
using namespace Qt::StringLiterals;

/// A table gets this many lines even if the sentences leave it none: one for a row, and one to count the others.
constexpr qsizetype kTableLinesMin = 2;
/// If more than this many are affected without being harmed, a short plan lists only their names.
constexpr qsizetype kUnharmedDescribedMax = 2;

QString titleLine(const Plan& plan, const models::operations::ClusterInfo& cluster) {
    if (cluster.name.isEmpty())
        return plan.title;
    return (cluster.production ? Text::tr("%1 (production cluster %2)") : Text::tr("%1 (cluster %2)"))
        .arg(plan.title, cluster.name);
}

QString lossLine(const QString& loss) {
    return Text::tr("DATA LOSS: %1").arg(loss);
}

/// The title and the headline. A headline that states a loss is marked as one.
QStringList openingLines(const Plan& plan, const models::operations::ClusterInfo& cluster) {
    QStringList lines{titleLine(plan, cluster)};
    const bool statesLoss =
        std::ranges::any_of(plan.losses, [&plan](const QString& loss) { return plan.headline.contains(loss); });
    if (!plan.headline.isEmpty())
        lines.append(statesLoss ? lossLine(plan.headline) : plan.headline);
    return lines;
}

/// A batch puts the names of its targets around a warning.
bool saysTheSame(const Affected& affected, const QString& warning) {
    return !affected.replaces.isEmpty() && warning.contains(affected.replaces);
}

/// It leaves out those whose line would only repeat a warning. A short plan also leaves out users who only gain access,
/// because its rows name them.
QStringList affectedLines(const Plan& plan, bool withDetails) {
    QList<Affected> affected = plan.affected;
    affected.removeIf([&plan, withDetails](const Affected& each) {
        const auto isSame = [&each](const QString& warning) { return saysTheSame(each, warning); };
        return plan.warnings.contains(each.effect) ||
               (each.kind == Affected::Kind::User && !each.isHarmed && !withDetails) ||
               (each.kind == Affected::Kind::Producers && std::ranges::any_of(plan.warnings, isSame));
    });
    const bool describesAll =
        withDetails || std::ranges::count(affected, false, &Affected::isHarmed) <= kUnharmedDescribedMax;
    QStringList lines;
    QStringList names;
    for (const auto& each : std::as_const(affected))
        if (describesAll || each.isHarmed)
            lines.append(Text::tr("Affects %1: %2").arg(each.name, each.effect));
        else
            names.append(each.name);
    names.removeDuplicates();
    if (!names.isEmpty())
        lines.append(Text::tr("Affects %1.").arg(names.join(u", ")));
    return lines;
}

/// It leaves out a warning that only names groups, because their own lines say more.
QStringList warningLines(const Plan& plan) {
    QStringList lines;
    for (const auto& warning : plan.warnings) {
        const auto replacesIt = [&warning](const Affected& each) {
            return each.kind == Affected::Kind::Group && saysTheSame(each, warning);
        };
        if (std::ranges::none_of(plan.affected, replacesIt))
            lines.append(Text::tr("Warning: %1").arg(warning));
    }
    return lines;
}

/// The sentences below the table. The gravest come last, where they are closest to the question.
QStringList closingLines(const Plan& plan, bool withDetails) {
    QStringList lines = plan.consequences;
    lines.removeIf([&plan](const QString& sentence) { return plan.headline.contains(sentence); });
    if (withDetails) {
        lines += plan.details;
        for (const auto& assumption : plan.assumptions)
            if (!assumption.statement.isEmpty())
                lines.append(Text::tr("Assumption: %1").arg(assumption.statement));
    }
    lines += affectedLines(plan, withDetails);
    lines += warningLines(plan);
    for (const auto& harm : plan.harms)
        lines.append(Text::tr("HARM (--allow %1): %2").arg(nameOf(harm.kind), harm.text));
    for (const auto& loss : plan.losses)
        if (!plan.headline.contains(loss))
            lines.append(lossLine(loss));
    lines.append(plan.undoText);
    return lines;
}

QString differenceText(const PlanLine& line) {
    if (line.before.isEmpty() || line.before == line.after)
        return line.after;
    return line.after.isEmpty() ? Text::tr("%1 (removed)").arg(line.before)
                                : u"%1 -> %2"_s.arg(line.before, line.after);
}

QString rowsText(const QList<PlanLine>& lines) {
    QList<QStringList> rows;
    for (const auto& line : lines)
        rows.append({safeText(line.what), safeText(differenceText(line)), safeText(line.note)});
    return alignedRows(rows, {}, u"  "_s);
}

/// Returns `count` of the rows in their order, or more if more are essential. Rows that remove something are preferred,
/// unless they only quote a message.
QList<PlanLine> weightiestRows(const QList<PlanLine>& rows, qsizetype count) {
    const auto isEssential = [](const PlanLine& row) { return row.weight == PlanLine::Weight::Essential; };
    const auto isRemoval = [&isEssential](const PlanLine& row) {
        return !isEssential(row) && !row.isContent && row.after.isEmpty();
    };
    qsizetype removalsLeft = count - std::ranges::count_if(rows, isEssential);
    qsizetype othersLeft = removalsLeft - std::ranges::count_if(rows, isRemoval);
    QList<PlanLine> chosen;
    for (const auto& row : rows) {
        qsizetype& left = isRemoval(row) ? removalsLeft : othersLeft;
        if (isEssential(row)) {
            chosen.append(row);
        } else if (left > 0) {
            chosen.append(row);
            --left;
        }
    }
    return chosen;
}

/// The table without its routine rows. If it needs more than `linesMax` lines, its last line counts the hidden rows.
QString shortTableText(QList<PlanLine> rows, qsizetype linesMax) {
    rows.removeIf([](const PlanLine& row) { return row.weight == PlanLine::Weight::Routine; });
    const QList<PlanLine> shown = rows.size() > linesMax ? weightiestRows(rows, linesMax - 1) : rows;
    const qsizetype hidden = rows.size() - shown.size();
    if (hidden <= 1) // The count would take as much room as the row.
        return rowsText(rows);
    return rowsText(shown) + u"  "_s +
           Text::tr("and %1 more (--details shows all)").arg(models::format::count(hidden)) + u'\n';
}

QString safeLines(const QStringList& lines) {
    QString text;
    for (const auto& line : lines)
        text += safeText(line) + u'\n';
    return text;
}

/// The command is not indented, so that it can be pasted.
QString otherCommandText(const Plan& plan, bool withDetails) {
    const bool outlastsOperator = models::changes::isKubectlCommand(plan.command);
    if (plan.command.isEmpty() || (!outlastsOperator && !withDetails))
        return {};
    const QString heading = outlastsOperator ? Text::tr("To make the change last, run this instead:")
                                             : Text::tr("This does the same without Samsa:");
    return u'\n' + heading + u"\n\n"_s + safeText(plan.command, true) + u"\n\n"_s;
}

} // namespace

QString planText(const Plan& plan, const models::operations::ClusterInfo& cluster, bool withDetails) {
    const QStringList opening = openingLines(plan, cluster);
    const QStringList closing = closingLines(plan, withDetails);
    // Harms take no room from the table, because the user needs it to judge them.
    const qsizetype room = kPlanLinesMax - opening.size() - (closing.size() - plan.harms.size());
    const QString table =
        withDetails ? rowsText(plan.lines) : shortTableText(plan.lines, std::max(room, kTableLinesMin));
    return safeLines(opening) + table + safeLines(closing) + otherCommandText(plan, withDetails);
}

QString resultText(const Plan& plan, const models::changes::Applied& applied,
                   const models::operations::ClusterInfo& cluster) {
    QString line = models::changes::outcomeText(plan, applied);
    // The outcome may end with a password, so no punctuation follows it directly.
    if (plan.undo) {
        const QStringList undo{u"samsa"_s, u"undo"_s, QString::number(applied.auditRow)};
        line = Text::tr("%1 (to undo it: %2)").arg(line, models::operations::shellLine(undo + cluster.commandOptions));
    }
    return safeText(line) + u'\n';
}

} // namespace app::commands
