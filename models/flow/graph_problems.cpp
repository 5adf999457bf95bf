// What the records of problems add to the nodes: a start, a muting, and the problems that no snapshot shows.
#include "models/base/format.h"
#include "models/flow/graph_builder.h"
#include "models/flow/text.h"

namespace models::flow {

using problems::Problem;

namespace {

void addProblem(Node& node, const Problem& problem, bool showsVerdict, qint64 nowMs) {
    const QString start = format::dayAndClock(problem.startMs, false);
    const QString since = problem.beganEarlier ? Text::tr("It began before %1.") : Text::tr("It began on %1.");
    QStringList sentences{sentenceOf(problem), since.arg(start)};
    const bool isMuted = problem.isMuted(nowMs);
    if (isMuted)
        sentences.append(Text::tr("This problem is muted."));
    node.details = (node.details + u'\n' + sentences.join(u' ')).trimmed();

    if (problem.isOfProgress() && showsVerdict) {
        node.severity = problem.isSevere ? Severity::Error : Severity::Warning;
        if (problem.kind == Problem::Kind::Rebalancing) {
            node.status = labelOf(problem);
            node.problem = Text::tr("%1 keeps rebalancing").arg(node.name);
        }
        if (isMuted) {
            node.severity = Severity::None;
            node.problem.clear();
        }
    } else if (!problem.isOfProgress() && !isMuted && node.severity == Severity::None) {
        node.severity = problem.isSevere ? Severity::Error : Severity::Warning;
        node.status = labelOf(problem);
        node.problem = problem.kind == Problem::Kind::Silent ? Text::tr("%1 has gone silent").arg(node.name)
                                                             : Text::tr("%1 has missed messages").arg(node.name);
    }
}

} // namespace

void GraphBuilder::addProblems() {
    // A muted standstill must have given way before a loss of the same group can show.
    QList<Problem> problems = m_inputs.problems;
    std::ranges::stable_sort(problems, {}, &Problem::kind);
    for (const Problem& problem : std::as_const(problems)) {
        if (!problem.isOfGroup() && problem.kind != Problem::Kind::Silent)
            continue;
        if (const int node = (problem.isOfGroup() ? m_nodeOfGroup : m_nodeOfTopic).value(problem.subject, -1);
            node >= 0)
            addProblem(m_graph.nodes[node], problem, m_nodesWithVerdict.contains(node), m_inputs.nowMs);
    }
}

} // namespace models::flow
