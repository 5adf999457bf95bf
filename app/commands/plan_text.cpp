#include "app/commands/plan_text.h"

#include "app/commands/table_text.h"
#include "app/common/text.h"
#include "models/changes/operator_check.h"
#include "models/operations/harm.h"
#include "models/serdes/decode.h"

namespace app::commands {
namespace {

using models::serdes::safeText;
using namespace Qt::StringLiterals;

QString differenceText(const models::operations::PlanLine& line) {
    if (line.before.isEmpty() || line.before == line.after)
        return line.after;
    return line.after.isEmpty() ? Text::tr("%1 (removed)").arg(line.before)
                                : u"%1 -> %2"_s.arg(line.before, line.after);
}

/// One line for each sentence, below an empty one.
QString paragraphOf(const QStringList& sentences) {
    QString text;
    for (const auto& sentence : sentences)
        text += u'\n' + safeText(sentence);
    return sentences.isEmpty() ? text : QString(text + u'\n');
}

/// Indented rows under a heading, below an empty line.
QString blockOf(const QString& heading, const QList<QStringList>& rows) {
    return rows.isEmpty() ? QString() : QString(u'\n' + heading + u'\n' + alignedRows(rows, {}, u"  "_s));
}

/// It leaves out the rows that would only repeat a warning.
QString affectedText(const models::operations::Plan& plan) {
    QList<QStringList> rows;
    for (const auto& each : plan.affected) {
        const bool isProducers = each.kind == models::operations::Affected::Kind::Producers;
        if (!plan.warnings.contains(each.effect) && !(isProducers && plan.warnings.contains(each.replaces)))
            rows.append({safeText(each.name), safeText(each.effect)});
    }
    return blockOf(Text::tr("Who is affected:"), rows);
}

QString assumptionsText(const models::operations::Plan& plan) {
    QList<QStringList> rows;
    for (const auto& assumption : plan.assumptions)
        if (!assumption.statement.isEmpty())
            rows.append(QStringList{safeText(assumption.statement)});
    return blockOf(Text::tr("This plan assumes:"), rows);
}

} // namespace

QString planText(const models::operations::Plan& plan, const models::operations::ClusterInfo& cluster,
                 bool withDetails) {
    QString text = safeText(plan.title) + u'\n';
    if (!cluster.name.isEmpty())
        text += (cluster.production ? Text::tr("Cluster: %1 (production)") : Text::tr("Cluster: %1"))
                    .arg(safeText(cluster.name)) +
                u'\n';

    QList<QStringList> rows;
    for (const auto& line : plan.lines)
        rows.append({safeText(line.what), safeText(differenceText(line)), safeText(line.note)});
    if (!rows.isEmpty())
        text += u'\n' + alignedRows(rows, {}, u"  "_s);

    QStringList sentences = plan.consequences + (withDetails ? plan.details : QStringList());
    if (!plan.headline.isEmpty() && !(sentences + plan.losses).contains(plan.headline)) {
        sentences.removeIf([&plan](const QString& sentence) { return plan.headline.contains(sentence); });
        sentences.prepend(plan.headline);
    }
    QStringList warnings;
    for (const auto& warning : plan.warnings)
        warnings.append(Text::tr("Warning: %1").arg(warning));
    for (const auto& harm : plan.harms)
        warnings.append(Text::tr("HARM (--allow %1): %2").arg(nameOf(harm.kind), harm.text));
    for (const auto& loss : plan.losses)
        warnings.append(Text::tr("DATA LOSS: %1").arg(loss));
    const QString blocks =
        affectedText(plan) + (withDetails ? assumptionsText(plan) : QString()) + paragraphOf(warnings);
    if (blocks.isEmpty())
        text += paragraphOf(sentences << plan.undoText);
    else
        text += paragraphOf(sentences) + blocks + paragraphOf({plan.undoText});
    if (models::changes::isKubectlCommand(plan.command)) // It is not indented, so that it can be pasted.
        text += u'\n' + Text::tr("To make the change last, run this instead:") + u"\n\n"_s +
                safeText(plan.command, true) + u"\n\n"_s;
    return text;
}

} // namespace app::commands
