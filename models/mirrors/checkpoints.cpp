#include "models/mirrors/checkpoints.h"

#include "models/base/format.h"
#include "models/mirrors/text.h"
#include "models/mirrors/topic_reader.h"
#include "models/serdes/mirror_records.h"

#include <QSet>

namespace models::mirrors {

Result<FlowCheckpoints> readCheckpoints(operations::Context& target, const MirrorFlow& flow, const QString& group,
                                        qint64 offsetsMax) {
    FlowCheckpoints found;
    if (flow.checkpointsTopic.isEmpty())
        return found;
    const std::string wanted = group.toStdString();
    bool hasUnknownRecord = false;
    const auto visit = [&](std::string_view key, std::string_view value, qint64 timestampMs) {
        if (const auto named = serdes::parseCheckpoint(key, {}); named && !wanted.empty() && named->group != wanted)
            return;
        const auto point = serdes::parseCheckpoint(key, value);
        if (!point) {
            hasUnknownRecord = true;
            return;
        }
        auto& partitions = found.groups[QString::fromUtf8(point->group)];
        const client::TopicPartition partition{QString::fromUtf8(point->topic), point->partition};
        if (point->downstream < 0)
            partitions.remove(partition);
        else
            partitions.insert(partition,
                              {point->upstream, point->downstream, timestampMs, QString::fromUtf8(point->metadata)});
    };
    const bool isWhole = TRY(readTail(target, flow.checkpointsTopic, offsetsMax, visit));
    found.groups.removeIf([](const auto& entry) { return entry.value().isEmpty(); });
    if (hasUnknownRecord)
        found.certainty = Certainty::atLeast(
            Text::tr("%1 contains messages that Samsa cannot read as checkpoints").arg(flow.checkpointsTopic));
    else if (!isWhole)
        found.certainty =
            Certainty::atLeast(Text::tr("only the last %1 checkpoints were read").arg(format::count(offsetsMax)));
    return found;
}

Result<OffsetSyncs> readOffsetSyncs(operations::Context& context, const QString& syncsTopic,
                                    const QSet<QString>& topics) {
    constexpr qint64 kSyncsRead = 2'000'000;
    OffsetSyncs syncs;
    TRY(readTail(context, syncsTopic, kSyncsRead, [&](std::string_view key, std::string_view value, qint64) {
        const auto sync = serdes::parseOffsetSync(key, value);
        if (!sync || sync->downstream < 0)
            return;
        if (const QString topic = QString::fromUtf8(sync->topic); topics.contains(topic))
            syncs[{topic, sync->partition}].append({sync->upstream, sync->downstream});
    }));
    return syncs;
}

} // namespace models::mirrors
