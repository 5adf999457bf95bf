#include "ui/topics/problem_pills.h"

#include "models/base/format.h"
#include "models/topics/topic_status.h"
#include "ui/shell/health_tone.h"

#include <QCoreApplication>

#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::PartitionProblem;

namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(ProblemPills)
};

} // namespace

QList<shell::Pill> problemPills(const models::session::TopicsSnapshot& topics, const QString& cluster,
                                bool listsInternal, bool seesAll) {
    QList<shell::Pill> pills;
    for (const auto problem : {PartitionProblem::Offline, PartitionProblem::LeaderSilent, PartitionProblem::UnderMinIsr,
                               PartitionProblem::UnderReplicated}) {
        int listed = 0;
        int internal = 0;
        for (const auto& topic : topics.topics)
            (topic.internal && !listsInternal ? internal : listed) += models::topics::countOf(problem, topic);
        if (listed + internal == 0)
            continue;
        const bool isMinIsr = problem == PartitionProblem::UnderMinIsr;
        const auto certainty = isMinIsr && topics.health.isExact() ? topics.minIsrCertainty : topics.health;
        auto status = models::topics::statusOf(problem, listed > 0 ? listed : internal, certainty);
        if (listed == 0)
            status.text = ProblemText::tr("%1 in internal topics").arg(status.text);
        else if (internal > 0)
            status.text = ProblemText::tr("%1 (+%2 internal)").arg(status.text, models::format::count(internal));
        pills.append({status.text,
                      shell::toneOf(status.level),
                      status.explanation,
                      {cluster, u"topics"_s, {}, {{u"only"_s, isMinIsr ? u"under-min-isr"_s : u"faulty"_s}}}});
    }
    const auto isFine = [](const models::session::Topic& topic) { return !topic.error && topic.health.isExact(); };
    if (pills.isEmpty() && seesAll && topics.health.isExact() && !topics.topics.isEmpty() &&
        std::ranges::all_of(topics.topics, isFine))
        pills.append({ProblemText::tr("all replicas in sync"), theme::Tone::Good});
    return pills;
}

} // namespace ui::topics
