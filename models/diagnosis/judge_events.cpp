// The events that say that a problem began or ended. models/series/event_wording.cpp repeats their texts.
#include "models/diagnosis/judge.h"

#include <QCoreApplication>

namespace models::diagnosis {

using problems::Problem;

namespace {

struct ProblemEventText {
    Q_DECLARE_TR_FUNCTIONS(ProblemEvents)
};

/// It is empty for the kinds that have events of their own.
QString eventTitleOf(const Problem& problem) {
    const bool began = problem.isOpen();
    switch (problem.kind) {
    case Problem::Kind::Stalled:
        return began ? ProblemEventText::tr("group stalled") : ProblemEventText::tr("group no longer stalled");
    case Problem::Kind::Stopped:
        return began ? ProblemEventText::tr("group stopped") : ProblemEventText::tr("group no longer stopped");
    case Problem::Kind::Behind:
        return began ? ProblemEventText::tr("group falling behind") : ProblemEventText::tr("group no longer behind");
    case Problem::Kind::Rebalancing:
        return began ? ProblemEventText::tr("group keeps rebalancing") : ProblemEventText::tr("group has settled");
    case Problem::Kind::Expired:
        return began ? ProblemEventText::tr("messages expired unread")
                     : ProblemEventText::tr("messages no longer expire unread");
    case Problem::Kind::Silent:
        return began ? ProblemEventText::tr("topic went silent") : ProblemEventText::tr("topic no longer silent");
    case Problem::Kind::ConnectorFailed:
        return began ? ProblemEventText::tr("connector failed") : ProblemEventText::tr("connector has recovered");
    case Problem::Kind::DeadLetters:
        return began ? ProblemEventText::tr("dead letters waiting")
                     : ProblemEventText::tr("dead letters no longer waiting");
    case Problem::Kind::Backup:
        return began ? ProblemEventText::tr("backup needs attention")
                     : ProblemEventText::tr("backup no longer needs attention");
    default:
        return {};
    }
}

} // namespace

std::optional<session::Event> eventOf(const Problem& problem) {
    constexpr int kGoodNews = -1, kWarning = 1, kBad = 2;
    session::Event event;
    event.title = eventTitleOf(problem);
    if (event.title.isEmpty() || problem.isMuted(problem.seenMs))
        return std::nullopt;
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
    if (problem.isOfGroup())
        event.group = problem.subject;
    else if (problem.kind == Problem::Kind::Silent || problem.kind == Problem::Kind::DeadLetters)
        event.topic = problem.subject;
    return event;
}

} // namespace models::diagnosis
