#include "models/watch/attention.h"

#include "models/problems/problem_log.h"
#include "models/watch/problem_rows.h"
#include "models/watch/text.h"

#include <QSet>

namespace models::watch {

using namespace Qt::StringLiterals;
using problems::Problem;
using problems::Subscription;
using problems::Unchecked;

namespace {

bool isOfHealth(const Problem& problem) {
    return problem.kind >= Problem::Kind::Unreachable && problem.kind <= Problem::Kind::UnderReplicated;
}

/// A stalled group is also over its limit on lag, which needs no second row while the stall goes on.
bool repeatsAnother(const Problem& problem, const problems::ProblemLog& log, qint64 nowMs) {
    const Problem* other =
        problem.kind == Problem::Kind::Lag ? log.find(Problem::Kind::Behind, problem.subject) : nullptr;
    return other != nullptr && other->isMuted(nowMs) == problem.isMuted(nowMs) &&
           (other->recoveringSinceMs == 0 || problem.recoveringSinceMs > 0);
}

/// The row of a group's problem also stands for the record of its lag, so that muting the row mutes both.
void addRepeatedRecords(ProblemRow& row, const QHash<qint64, qint64>& repeatedBy) {
    for (const qint64 id : std::as_const(row.records)) {
        if (repeatedBy.contains(id))
            row.repeated.append(repeatedBy.value(id));
    }
}

void addRows(Attention& attention, const problems::ProblemLog& log, qint64 nowMs, const DiagnosisOf& diagnosisOf) {
    const Problem* unreachable = log.find(Problem::Kind::Unreachable, {});
    const RowSource source{nowMs, unreachable != nullptr && unreachable->recoveringSinceMs == 0, diagnosisOf};
    QList<Problem> shown, muted;
    QHash<qint64, qint64> repeatedBy;
    for (const Problem& problem : log.open()) {
        if (repeatsAnother(problem, log, nowMs))
            repeatedBy.insert(log.find(Problem::Kind::Behind, problem.subject)->id, problem.id);
        else
            (problem.isMuted(nowMs) ? muted : shown).append(problem);
    }
    attention.problems = rowsOf(shown, source);
    for (ProblemRow& row : attention.problems)
        addRepeatedRecords(row, repeatedBy);
    if (!muted.isEmpty())
        addRepeatedRecords(attention.muted.emplace(rowOfMuted(muted, source)), repeatedBy);
    attention.isHealthMuted = std::ranges::any_of(muted, isOfHealth) && std::ranges::none_of(shown, isOfHealth);
}

void addReason(Attention& attention, const Unchecked& unchecked) {
    constexpr qsizetype kReasonsMax = 5;
    attention.isChecking = attention.isChecking || unchecked.isAwaited;
    if (unchecked.reason.isEmpty() || attention.reasons.size() >= kReasonsMax)
        return;
    if (const QString reason = explanation(Certainty::unknown(unchecked.reason)); !attention.reasons.contains(reason))
        attention.reasons.append(reason);
}

bool mattersToPages(const Unchecked& unchecked) {
    return !unchecked.mattersOnlyToRules && unchecked.subscription.isEmpty();
}

void addUncheckedKinds(Attention& attention, const problems::ProblemLog& log) {
    QSet<QString> groups;
    for (const problems::KindSpec& spec : problems::allKinds()) {
        const QString scope = spec.scope.text();
        for (const Unchecked& each : log.unchecked(spec.kind)) {
            if (!mattersToPages(each))
                continue;
            addReason(attention, each);
            if (spec.subject == problems::Subject::Group && !each.subject.isEmpty())
                groups.insert(each.subject);
            else if (!attention.unchecked.contains(scope))
                attention.unchecked.append(scope);
        }
    }
    if (!groups.isEmpty() && !attention.unchecked.contains(problems::specOf(Problem::Kind::Stalled).scope.text()))
        attention.unchecked.append(Text::tr("%Ln consumer group(s)", nullptr, static_cast<int>(groups.size())));
}

/// Counts the rules that cannot be checked for a reason of their own.
void addUncheckedRules(Attention& attention, const problems::ProblemLog& log) {
    int count = 0;
    for (const Subscription& rule : log.subscriptions()) {
        if (const auto why = log.whyUnchecked(rule); why && !mattersToPages(*why)) {
            ++count;
            addReason(attention, *why);
        }
    }
    if (count > 0)
        attention.unchecked.append(Text::tr("%Ln alert(s)", nullptr, count));
}

ClusterState stateOf(const Attention& attention) {
    if (!attention.problems.isEmpty())
        return attention.problems.first().isSevere ? ClusterState::Severe : ClusterState::Warning;
    if (attention.unchecked.isEmpty())
        return ClusterState::Fine;
    return attention.isChecking ? ClusterState::Checking : ClusterState::Unknown;
}

QString summaryOf(const Attention& attention) {
    if (!attention.problems.isEmpty()) {
        const ProblemRow& worst = attention.problems.first();
        const int more = attention.count() - static_cast<int>(worst.records.size());
        return more == 0 ? worst.sentence
                         : Text::tr("%1 There are %Ln more problem(s).", nullptr, more).arg(worst.sentence);
    }
    if (attention.state == ClusterState::Checking)
        return Text::tr("Samsa is still checking.");
    if (attention.state == ClusterState::Unknown)
        return Text::tr("No problem was found, but Samsa cannot check %1.")
            .arg(QLocale().createSeparatedList(attention.unchecked));
    return attention.muted ? Text::tr("Only muted problems are open.") : Text::tr("Nothing needs attention.");
}

} // namespace

QString nameOf(ClusterState state) {
    switch (state) {
    case ClusterState::Off:
        return u"off"_s;
    case ClusterState::Fine:
        return u"fine"_s;
    case ClusterState::Checking:
        return u"checking"_s;
    case ClusterState::Unknown:
        return u"unknown"_s;
    case ClusterState::Warning:
        return u"warning"_s;
    case ClusterState::Severe:
        return u"severe"_s;
    }
    std::unreachable();
}

int Attention::count() const {
    qsizetype count = 0;
    for (const ProblemRow& row : problems)
        count += row.records.size();
    return static_cast<int>(count);
}

Attention attentionOf(const problems::ProblemLog& log, qint64 nowMs, const DiagnosisOf& diagnosisOf) {
    Attention attention;
    addRows(attention, log, nowMs, diagnosisOf);
    addUncheckedKinds(attention, log);
    addUncheckedRules(attention, log);
    attention.state = stateOf(attention);
    attention.summary = summaryOf(attention);
    return attention;
}

} // namespace models::watch
