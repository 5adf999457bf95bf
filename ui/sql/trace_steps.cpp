#include "ui/sql/trace_steps.h"

#include "models/base/failure_names.h"
#include "models/deadletters/dead_letter.h"
#include "models/masking/masks.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/editable.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace ui::sql {
namespace {

using namespace Qt::StringLiterals;
using models::CellState;
using models::PlainCell;
using models::search::TraceHit;

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(TraceSteps)
};

PlainCell markOf(const TraceHit& hit, bool repeats) {
    if (hit.record.mask && !hit.record.mask->withheld.isEmpty())
        return models::stateCell(StepText::tr("withheld"), CellState::Warning);
    const auto letter = models::deadletters::deadLetterOf(hit.record.headers);
    if (models::isNamedForRetries(hit.topic) && !models::isNamedForDeadLetters(hit.topic))
        return models::stateCell(StepText::tr("retry"), CellState::Warning);
    if (letter || models::isNamedForDeadLetters(hit.topic))
        return models::stateCell(StepText::tr("dead letter"), CellState::Error);
    // Masks can make different messages look the same.
    if (repeats)
        return models::stateCell(hit.record.mask ? StepText::tr("duplicate?") : StepText::tr("duplicate"),
                                 CellState::Warning);
    return hit.record.value ? PlainCell() : models::stateCell(StepText::tr("tombstone"), CellState::Quiet);
}

/// The groups whose committed offset is beyond the message, and the topic's other groups.
std::pair<PlainCell, PlainCell> readersOf(const TraceHit& hit, const models::session::GroupsSnapshot* groups) {
    QStringList passed;
    QStringList waiting;
    for (const auto& group : groups != nullptr ? groups->groups : QList<models::session::Group>()) {
        bool readsTopic = false;
        bool hasPassed = false;
        for (const auto& each : group.partitions)
            if (each.partition.topic == hit.topic) {
                readsTopic = true;
                hasPassed = hasPassed ||
                            (each.partition.partition == hit.record.partition && each.committed > hit.record.offset);
            }
        if (readsTopic && !group.isReplay)
            (hasPassed ? passed : waiting).append(group.id);
    }
    if (groups == nullptr || !groups->completeness.isExact() || groups->pending)
        waiting.append(StepText::tr("maybe others"));
    return {{passed.join(u", ")}, {waiting.join(u", ")}};
}

void collectIds(const models::serdes::JsonValue& value, const QStringList& path,
                QList<std::pair<QStringList, QString>>& found) {
    using Kind = models::serdes::JsonValue::Kind;
    for (const auto& child : value.children)
        collectIds(child, value.kind == Kind::Array ? path : path + QStringList{QString::fromStdString(child.name)},
                   found);
    if (value.kind == Kind::Text || value.kind == Kind::Number)
        found.append({path, QString::fromStdString(value.text)});
}

} // namespace

models::PlainTable stepsOf(const QList<TraceHit>& hits, const models::session::GroupsSnapshot* groups) {
    constexpr int kCharactersMax = 500;
    models::PlainTable table{{{u"time"_s, StepText::tr("Time")},
                              {u"delay"_s, StepText::tr("Delay"), true},
                              {u"topic"_s, StepText::tr("Topic")},
                              {u"mark"_s, StepText::tr("Note")},
                              {u"matched"_s, StepText::tr("Found in")},
                              {u"passed"_s, StepText::tr("Passed by")},
                              {u"waiting"_s, StepText::tr("Not yet passed by")},
                              {u"value"_s, StepText::tr("Value")}}};
    const qint64 spanMs = hits.isEmpty() ? 0 : hits.last().record.timestampMs - hits.first().record.timestampMs;
    QSet<QByteArrayList> seen;
    for (qsizetype i = 0; i < hits.size(); ++i) {
        const auto& hit = hits[i];
        const auto& record = hit.record;
        const QByteArrayList content{hit.topic.toUtf8(), record.key.value_or(QByteArray()),
                                     record.value.value_or(QByteArray())};
        const bool repeats = record.value && seen.contains(content);
        seen.insert(content);
        const qint64 previousMs = i > 0 ? hits[i - 1].record.timestampMs : -1;
        PlainCell delay;
        if (previousMs >= 0) {
            delay = models::durationCell(record.timestampMs - previousMs);
            delay.share = *delay.number / static_cast<double>(std::max<qint64>(spanMs, 1));
        }
        const auto [passed, waiting] = readersOf(hit, groups);
        bool isPending = false;
        table.rows.append({QString::number(i),
                           {{models::format::dateTime(record.timestampMs), static_cast<double>(i)},
                            delay,
                            {hit.topic},
                            markOf(hit, repeats),
                            {hit.places.join(u", ")},
                            passed,
                            waiting,
                            {hit.decoders.value->preview(models::messages::PartOf(record, false).part(), kCharactersMax,
                                                         &isPending)}}});
    }
    return table;
}

QList<std::pair<QString, QString>> furtherIds(const QList<TraceHit>& hits, const QString& followed) {
    constexpr qsizetype kHitsMax = 200;
    constexpr qsizetype kIdsMax = 6;
    static const QRegularExpression namesId(u"(?:^|[-_.])(?i:id|traceparent)$|[a-z]I[dD]$"_s);
    static const QRegularExpression looksLikeId(u"\\A[[:graph:]]{3,80}\\z"_s);
    static const QRegularExpression traceParent(u"\\A00-([0-9a-f]{32})-[0-9a-f]{16}-[0-9a-f]{2}\\z"_s);
    QMap<QString, std::pair<QString, int>> counts;
    for (const auto& hit : hits.mid(0, kHitsMax)) {
        QList<std::pair<QStringList, QString>> found;
        collectIds(models::serdes::Editable::open(*hit.decoders.value,
                                                  models::messages::PartOf(hit.record, false).part(),
                                                  models::serdes::SchemaSource::Wait::Yes)
                       .value(),
                   {u"value"_s}, found);
        for (const auto& header : hit.record.headers)
            found.append({{u"headers"_s, QString::fromUtf8(header.name)},
                          QString::fromUtf8(header.value.value_or(QByteArray()))});
        const QStringList masked = hit.record.mask ? hit.record.mask->fields : QStringList();
        for (auto& [path, id] : found) {
            id.replace(traceParent, u"\\1"_s); // Its other parts differ from step to step.
            const bool isMasked = std::ranges::any_of(masked, [&place = path](QString field) {
                return models::masking::covers(field.remove(u"[*]"_s), place);
            });
            if (!isMasked && id != followed && path.last().contains(namesId) && id.contains(looksLikeId))
                counts[id] = {path.last(), counts.value(id).second + 1};
        }
    }
    QStringList ids = counts.keys();
    std::ranges::stable_sort(ids, std::greater(), [&counts](const QString& id) { return counts.value(id).second; });
    QList<std::pair<QString, QString>> named;
    for (const auto& id : ids.mid(0, kIdsMax))
        named.append({counts.value(id).first, id});
    return named;
}

} // namespace ui::sql
