// What the records of problems add to the nodes: the label, the start and the muting of a group's or a topic's problem.
#include "models/base/format.h"
#include "models/flow/graph_builder.h"
#include "models/flow/text.h"
#include "models/problems/time_bounds.h"

namespace models::flow {

using problems::Problem;

namespace {

void addProblem(Node& node, const Problem& problem, qint64 nowMs) {
    const bool beganEarlier = problem.kindBeganEarlier();
    const qint64 startMs = beganEarlier ? problems::roundedUpToMinute(problem.kindSinceMs()) : problem.kindSinceMs();
    const QString start = format::dayAndClock(startMs, false);
    const QString since = beganEarlier ? Text::tr("It began before %1.") : Text::tr("It began on %1.");
    QStringList sentences{sentenceOf(problem), since.arg(start)};
    const bool isMuted = problem.isMuted(nowMs);
    if (isMuted)
        sentences.append(Text::tr("This problem is muted."));
    node.details = (node.details + u'\n' + sentences.join(u' ')).trimmed();

    // A connector or a query may have its own explanation, and a stale lag no longer confirms a record.
    const bool isExplained = problem.isOfProgress() && !node.status.isEmpty();
    const bool isStale = problem.isOfProgress() && node.lag.certainty.kind == Certainty::Kind::Stale;
    if (isMuted || isExplained || isStale || node.severity != Severity::None)
        return;
    node.severity = problem.isSevere ? Severity::Error : Severity::Warning;
    for (const auto& partition : problem.partitions)
        node.troubledTopics.append(partition.topic);
    node.troubledTopics.removeDuplicates();
    node.status = labelOf(problem);
    node.problem = Text::tr("%1: %2").arg(node.name, node.status.left(1).toLower() + node.status.mid(1));
}

} // namespace

void GraphBuilder::addProblems() {
    // A node shows one problem, and a group's standstill comes before its losses.
    QList<Problem> problems = m_inputs.problems;
    std::ranges::stable_sort(problems, {}, &Problem::kind);
    for (const Problem& problem : std::as_const(problems)) {
        if (!problem.isOfGroup() && problem.kind != Problem::Kind::Silent)
            continue;
        if (const int node = (problem.isOfGroup() ? m_nodeOfGroup : m_nodeOfTopic).value(problem.subject, -1);
            node >= 0)
            addProblem(m_graph.nodes[node], problem, m_inputs.nowMs);
    }
}

} // namespace models::flow
