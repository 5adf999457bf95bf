#include "models/problems/problem_json.h"

#include "models/timeline/timeline.h"

#include <QDateTime>

namespace models::problems {

using namespace Qt::StringLiterals;

namespace {

/// Messages that expired while Samsa did not watch cannot be counted, if the group has passed them.
bool isLossPartial(const Problem& problem, const timeline::Timeline& timeline) {
    constexpr qint64 kSameProblemMs = 15 * 60'000LL;
    const timeline::GroupRecord* record = timeline.groupOf(problem.subject);
    if (record == nullptr)
        return timeline.breakMs > 0 && timeline.resumedMs > problem.startMs - kSameProblemMs;
    const qint64 resumedMs = std::max(record->resumedMs, timeline.resumedMs);
    return resumedMs > record->fromMs && resumedMs > problem.startMs - kSameProblemMs;
}

QJsonValue isoTimeOf(qint64 timeMs) {
    return QDateTime::fromMSecsSinceEpoch(timeMs).toUTC().toString(Qt::ISODateWithMs);
}

} // namespace

QJsonObject problemJson(const Problem& problem, const timeline::Timeline& timeline) {
    QJsonObject json{{u"id"_s, problem.id},
                     {u"kind"_s, nameOf(problem.kind)},
                     {u"subject"_s, problem.subject.isEmpty() ? QJsonValue() : problem.subject},
                     {u"cause"_s, problem.cause.isEmpty() ? QJsonValue() : problem.cause},
                     {u"start"_s, isoTimeOf(problem.startMs)},
                     {u"beganEarlier"_s, problem.beganEarlier},
                     {u"kindSince"_s, isoTimeOf(problem.kindSinceMs())},
                     {u"recovering"_s, problem.recoveringSinceMs > 0},
                     {u"end"_s, problem.isOpen() ? QJsonValue() : isoTimeOf(problem.endMs)},
                     {u"endedEarlier"_s, problem.endedEarlier}};
    if (problem.kind == Problem::Kind::Expired) {
        json.insert(u"messages"_s, static_cast<qint64>(problem.amount));
        json.insert(u"messagesArePartial"_s, isLossPartial(problem, timeline));
    }
    return json;
}

} // namespace models::problems
