#include "models/changes/outcome_text.h"

#include "models/changes/text.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::changes {
namespace {

/// Whether `text` contains every word of `addition`.
bool repeatsWords(const QString& text, const QString& addition) {
    static const QRegularExpression separators(QStringLiteral("[\\s,:;]+"));
    const QStringList known = text.toLower().split(separators);
    return std::ranges::all_of(addition.toLower().split(separators, Qt::SkipEmptyParts),
                               [&known](const QString& word) { return known.contains(word); });
}

} // namespace

bool hadNoAnswer(const Error& error) {
    return error.code == ErrorCode::TimedOut || error.code == ErrorCode::Cancelled ||
           error.code == ErrorCode::Unreachable;
}

bool mayHaveApplied(const operations::Plan& plan, const Error& error) {
    return !error.changedNothing && (hadNoAnswer(error) || plan.hasSteps);
}

QString outcomeText(const operations::Plan& plan, const Applied& applied) {
    QString seen = applied.verified;
    if (const QString named = plan.target + QStringLiteral(": "); seen.startsWith(named))
        seen.remove(0, named.size());
    if (!applied.seen && applied.leftOut.isEmpty()) {
        const QString text = Text::tr("%1: accepted, but the cluster does not show it yet").arg(plan.title);
        return seen.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, seen);
    }
    if (!applied.leftOut.isEmpty()) {
        const QString text = seen.isEmpty() ? Text::tr("%1: incomplete.").arg(plan.title)
                                            : Text::tr("%1: incomplete (%2).").arg(plan.title, seen);
        return text + u' ' + applied.leftOut.join(u' ');
    }
    // A sentence about the target, such as "orders is gone", only confirms what was done.
    const bool addsNothing = seen.startsWith(plan.target + u' ') || repeatsWords(plan.doneText, seen);
    return addsNothing ? plan.doneText : Text::tr("%1: %2").arg(plan.doneText, seen);
}

} // namespace models::changes
