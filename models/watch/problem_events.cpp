#include "models/watch/problem_events.h"

#include "models/problems/kind_details.h"

#include <QCoreApplication>

namespace models::watch {

std::optional<session::Event> eventOf(const problems::Problem& problem) {
    constexpr int kGoodNews = -1, kWarning = 1, kBad = 2;
    const problems::KindSpec& spec = problems::specOf(problem.kind);
    if (spec.events.began == nullptr || problem.isMuted(problem.seenMs))
        return std::nullopt;
    constexpr problems::KindSpec::Events kOfNoCommits{
        QT_TRANSLATE_NOOP("ProblemEvents", "group may be stalled"),
        QT_TRANSLATE_NOOP("ProblemEvents", "group no longer looks stalled")};
    const auto& titles = problem.cause == problems::details::kNoCommits ? kOfNoCommits : spec.events;
    session::Event event;
    event.title = QCoreApplication::translate("ProblemEvents", problem.isOpen() ? titles.began : titles.ended);
    if (problem.isOpen()) {
        event.wallMs = problem.startMs;
        event.kind = session::EventKind::ProblemBegan;
        event.severity = problem.isSevere ? kBad : kWarning;
    } else {
        event.wallMs = problem.endMs;
        event.kind = session::EventKind::ProblemEnded;
        event.severity = kGoodNews;
    }
    event.detail = problem.subject;
    if (spec.subject == problems::Subject::Group)
        event.group = problem.subject;
    else if (spec.subject == problems::Subject::Topic)
        event.topic = problem.subject;
    return event;
}

} // namespace models::watch
