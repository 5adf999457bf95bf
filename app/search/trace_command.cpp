#include "app/search/trace_command.h"

#include "app/common/decoding_options.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/progress_line.h"
#include "app/common/terminal.h"
#include "models/messages/json_lines.h"
#include "models/serdes/decode.h"
#include "models/trace/story_text.h"

#include <QDateTime>
#include <cerrno>
#include <cstdio>
#include <cstring>

namespace app::search {
namespace {

using namespace Qt::StringLiterals;

QString traceProgressText(const models::search::TraceProgress& progress) {
    return u"%1 found in %2 messages of %3 of %4 topics"_s.arg(progress.hits)
        .arg(progress.messages)
        .arg(progress.topicsDone)
        .arg(progress.topics);
}

/// The members that say what a message is. An ordinary one has none.
std::string membersOfStep(const models::trace::Step& step) {
    using Kind = models::trace::Step::Kind;
    static const QMap<Kind, std::string> names{{Kind::Duplicate, "duplicate"},
                                               {Kind::Retry, "retry"},
                                               {Kind::DeadLetter, "dead-letter"},
                                               {Kind::SentBack, "sent-back"},
                                               {Kind::SentAgain, "sent-again"}};
    std::string members;
    if (names.contains(step.kind))
        members += R"(,"step":")" + names.value(step.kind) + '"';
    if (step.isSent()) {
        members += R"(,"sentAt":)" + std::to_string(step.timeMs) + R"(,"sentFrom":)";
        models::messages::appendJsonText(members, step.sentFrom.toStdString());
    }
    if (step.isInferred)
        members += R"(,"inferred":true)";
    if (step.sentBackMs >= 0)
        members += R"(,"sentBackAt":)" + std::to_string(step.sentBackMs);
    return members;
}

/// `problems` gets the reasons why hits could not be decoded.
std::string lineOfStep(const models::trace::Step& step, bool decode, QStringList& problems) {
    const auto& hit = step.hit;
    std::string line;
    models::messages::appendJsonLine(line, hit.topic.toStdString(), hit.record);
    if (decode)
        if (const QString why =
                models::messages::appendDecoded(line, hit.record, *hit.decoders.key, *hit.decoders.value);
            !why.isEmpty() && !problems.contains(why))
            problems.append(why);
    line.replace(line.rfind('}'), std::string::npos, R"(,"matched":[)");
    for (const auto& place : hit.places)
        models::messages::appendJsonText(line.append(line.ends_with('[') ? "" : ","), place.toStdString());
    return line + ']' + membersOfStep(step) + "}\n";
}

} // namespace

models::Result<int> runTrace(const TraceRequest& request) {
    models::workbench::Workbench workbench(common::commandLineOptions());
    const auto cluster = TRY(common::openCluster(workbench, request.cluster));
    auto context = cluster->context();
    auto order = request.order;
    const auto choices = TRY(common::choicesByTopic(context, request.schemas, request.programs));
    for (const auto& [topic, choice] : choices.asKeyValueRange())
        order.choices[topic].second = choice;
    models::search::Trace trace(order);
    std::atomic<bool> isInterrupted{false};
    const common::InterruptScope interrupts([&] {
        isInterrupted = true;
        trace.stop();
        cluster->cancel();
    });
    std::optional<common::ProgressLine> progress;
    if (!request.quiet)
        progress.emplace([&trace] { return traceProgressText(trace.progress()); });
    auto result =
        models::trace::readStory(TRY(trace.run(context, models::trace::sentWithin(order.times, context))), context);
    progress.reset();
    for (const auto& step : std::as_const(result.steps))
        if (const std::string line = lineOfStep(step, request.decode, result.gaps);
            std::fwrite(line.data(), 1, line.size(), stdout) != line.size())
            break;
    if ((std::fflush(stdout) != 0 || std::ferror(stdout) != 0) && errno != EPIPE)
        return models::fail(models::ErrorCode::Storage, u"cannot write to standard output"_s,
                            QString::fromLocal8Bit(std::strerror(errno)));
    for (const auto& gap : std::as_const(result.gaps))
        common::printToStderr(u"the trace is incomplete: "_s + gap);
    if (!request.quiet)
        common::printToStderr(traceProgressText(trace.progress()));
    if (result.insideWords > 0 && (!request.quiet || result.steps.isEmpty()))
        common::printToStderr(
            u"%1 more have it only inside a longer word; samsa search --text finds those"_s.arg(result.insideWords));
    if (!request.quiet && !result.steps.isEmpty() && !isInterrupted) {
        models::trace::addReaders(result, models::trace::readGroups(context).get());
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        common::printToStderr(models::serdes::safeText(models::trace::headline(result, nowMs) + u' ' +
                                                       models::trace::summary(result, nowMs)));
    }
    return isInterrupted ? kInterrupted : result.gaps.isEmpty() ? kOk : kIncomplete;
}

} // namespace app::search
