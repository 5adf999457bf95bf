#include "models/replay/replay_admission.h"

#include "models/base/format.h"
#include "models/replay/copy_checks.h"
#include "models/replay/edits.h"
#include "models/replay/letters/letter_source.h"
#include "models/replay/one_time_source.h"
#include "models/replay/text.h"
#include "models/sending/admission.h"
#include "models/sending/compression.h"

#include <algorithm>

namespace models::replay {
namespace {

using namespace Qt::StringLiterals;
using sending::Transfer;

/// Whether each message asks for its partition.
bool keepsPartitions(const Prepared& part) {
    return part.goesBack() || part.order.placement == Placement::Keep || part.order.decided.keepsPartitions;
}

Result<void> visitFile(const Prepared& part, qint64 firstLine, const ReplayControl& control,
                       const sending::MessageVisitor& visit) {
    const auto source = TRY(FileSource::open(part.order.file, part.source.file));
    TRY(source->assign({{0, firstLine}}));
    for (;;) {
        if (control.stopping())
            return fail(ErrorCode::Cancelled, Text::tr("read %1").arg(part.order.file), Text::tr("stopped"));
        const auto batch = TRY(source->poll(1000, 4 << 20, std::chrono::milliseconds(0)));
        for (const auto& record : batch.records)
            visit(record, keepsPartitions(part) ? source->placeOf(record) : -1);
        if (!batch.endReached.isEmpty())
            return {};
    }
}

Result<void> describeFileMessages(Prepared& part, const ReplayControl& control, Transfer& transfer) {
    const auto& file = part.source.file;
    transfer.origin = Transfer::Origin::File;
    transfer.byKey = !keepsPartitions(part) || file.placed < file.messages;
    transfer.areEncoded = file.encoder && file.alreadyEncoded == 0;
    transfer.wantsTextValues = part.order.reading.valuesAsText;
    transfer.encodesKeys = transfer.areEncoded && !file.keyEncoding.isEmpty();
    if (transfer.checksOnlyLimits)
        return {};
    transfer.messages = file.summary;
    if (!file.deadLetterWarning.isEmpty())
        part.findings.append({Finding::Level::Warning, file.deadLetterWarning});
    transfer.visit = [&part, &control](const sending::MessageVisitor& visit) {
        return visitFile(part, part.positions.value(0, 1), control, visit);
    };
    transfer.visitsAll = true;
    part.hasSchemaIds = transfer.messages.keys.mostlyNamesSchemas() || transfer.messages.values.mostlyNamesSchemas();
    if (file.lacksConnectSecrets)
        part.findings.append(
            Finding::harm(HarmKind::Masked, Text::tr("The file has masks in place of Kafka Connect's secrets, so "
                                                     "connectors cannot work with it. Export the originals, or copy "
                                                     "the topic.")));
    return {};
}

void describeTopicMessages(Prepared& part, Transfer& transfer) {
    const Order& order = part.order;
    const bool isSameCluster = part.source.clusterId.isEmpty()
                                   ? order.source.bootstrapServers == order.target.bootstrapServers
                                   : part.source.clusterId == part.target.clusterId;
    const auto sampled = part.sampled.byTarget.value(transfer.target.topic);
    transfer.origin = isSameCluster ? Transfer::Origin::SameCluster : Transfer::Origin::OtherCluster;
    transfer.source = {.config = readingConfig(order),
                       .topic = order.sourceTopic,
                       .topicId = order.decided.sourceTopicId,
                       .keys = part.sampled.keys,
                       .messageBytesMax = part.source.messageBytesMax,
                       .codec = part.source.packing.codec,
                       .isWithinCluster = part.withinCluster};
    const auto lacksPartition = [count = transfer.target.partitionCount](const client::Record& record) {
        return record.partition < 0 || record.partition >= count;
    };
    transfer.byKey =
        !keepsPartitions(part) || (part.goesBack() && std::ranges::any_of(sampled.records, lacksPartition));
    transfer.messages = sampled.summary;
    transfer.isSample = !part.sampled.isComplete;
    transfer.visit = [records = sampled.records, keeps = keepsPartitions(part),
                      count = transfer.target.partitionCount](const sending::MessageVisitor& visit) {
        for (const auto& record : records)
            visit(record, keeps && record.partition < count ? record.partition : -1);
        return Result<void>();
    };
    const bool getsOtherKeyIds = order.options.schemaIds == SchemaIds::Copy && sampled.summary.keys.withId > 0;
    transfer.visitsAll = part.sampled.isComplete && sampled.records.size() == sampled.summary.count && !getsOtherKeyIds;
    if (!transfer.checksOnlyLimits && !part.goesBack() && transfer.isSample && sampled.summary.count == 0)
        part.findings.append(
            {Finding::Level::Warning, Text::tr("Samsa could not read a sample of the messages, so their schemas and "
                                               "the partitions of their keys were not checked.")});
}

int highestKeptPartition(const Prepared& part) {
    if (part.goesBack() || part.order.placement != Placement::Keep)
        return -1;
    int highest = part.source.file.highestPartition;
    for (const auto& range : part.order.ranges)
        highest = std::max(highest, range.partition);
    return highest;
}

bool editsFields(const Prepared& part) {
    const auto isOfContent = [](const Edit& edit) {
        return edit.kind != Edit::Kind::Remove && !edit.place.startsWith(u"headers") && edit.place != u"timestamp";
    };
    return part.source.file.exported.reencoded.lines > 0 ||
           (part.order.edits && std::ranges::any_of(part.order.edits->list, isOfContent));
}

/// What does not depend on where the messages come from.
Transfer transferTo(const Prepared& part, const QString& topic, const TargetFacts& target, const PlanMemory& memory) {
    const Order& order = part.order;
    Transfer transfer{.config = order.target,
                      .target = {.topic = topic,
                                 .partitionCount = target.partitions,
                                 .settings = target.configs,
                                 .isNew = part.newTopic.has_value(),
                                 .newest = memory.samples.value(topic)},
                      .partitioner = part.partitioner,
                      .highestPartition = highestKeptPartition(part),
                      .isResumed = part.earlier.has_value(),
                      .hasTimestamps = order.options.keepTimestamps,
                      .areEdited = editsFields(part),
                      .areMasked = part.source.file.isMasked || !order.decided.rules.isEmpty() ||
                                   !part.masking.examples.isEmpty(),
                      .schemaIds = order.options.schemaIds,
                      .checksOnlyLimits = part.blocked() || part.done()};
    if (!order.options.compression.isEmpty())
        transfer.config.properties.insert(u"compression.type"_s, order.options.compression);
    // A resumed replay keeps the partitioner and the schema IDs that it was approved with.
    transfer.partitioner.partitioner = client::partitionerOf(producerConfig(order));
    if (part.goesBack()) // A dead letter may not name its partition, and each original topic has its own partitioner.
        transfer.partitioner =
            sending::choosePartitioner(order.options.partitioner, order.target, transfer.target.newest.keys);
    transfer.checksNewerValues = !order.options.overwritesNewer && !leavesOutNewerValues(order);
    if (transfer.schemaIds == SchemaIds::Check && part.earlier)
        transfer.schemaIds = SchemaIds::Keep;
    return transfer;
}

/// A partition keeps at most retention.bytes and one more segment. Only the source shows how well messages
/// compress, so with another codec they may still fit.
QList<sending::Finding> checkRetainedSize(const Transfer& transfer, const Prepared& part) {
    const QString codec = sending::codecOf(transfer);
    const double ratio = codec == u"none" ? 1 : codec == part.source.packing.codec ? part.source.packing.ratio : 0;
    const auto bytes = static_cast<qint64>(static_cast<double>(part.bytesGuess()) * ratio);
    const auto& target = transfer.target;
    const qint64 retained = target.number(u"retention.bytes"_s).value_or(-1);
    if (retained < 0 || !target.settings.value(u"cleanup.policy"_s).contains(u"delete"))
        return {};
    const qint64 beyond = bytes / std::max(1, target.partitionCount) - retained;
    if (beyond <= target.number(u"segment.bytes"_s).value_or(beyond))
        return {};
    return {sending::Finding::harm(
        operations::HarmKind::Expiry,
        Text::tr("%1 keeps only %2 in each partition (retention.bytes), so some of these messages "
                 "would be deleted soon after they arrive. To keep them, raise its retention first.")
            .arg(target.topic, format::bytes(retained)))};
}

} // namespace

Result<void> admitPart(Prepared& part, operations::Context& context, const ReplayControl& control, PlanMemory& memory,
                       operations::Plan& plan) {
    auto targets = part.originals;
    if (!part.goesBack() && part.target.exists)
        targets.insert(part.order.targetTopic, part.target);
    for (const auto& [topic, target] : targets.asKeyValueRange()) {
        Transfer transfer = transferTo(part, topic, target, memory);
        if (const auto& source = part.order.oneTimeSource)
            part.findings += TRY(source->inspect(transfer));
        else if (part.order.file.isEmpty())
            describeTopicMessages(part, transfer);
        else
            TRY(describeFileMessages(part, control, transfer));
        transfer.messages.widen(part.source.sample);
        const auto ofSize = part.goesBack() ? QList<sending::Finding>() : checkRetainedSize(transfer, part);
        const auto admission = TRY(sending::admit(context, std::move(transfer), plan, memory.admissions.value(topic)));
        memory.admissions.insert(topic, admission);
        part.admissions.append(admission);
        for (const auto& finding : admission->findings() + ofSize)
            if (!part.findings.contains(finding))
                part.findings.append(finding);
    }
    // With no dead letter left to send back, the run only finishes its position, which their own topic keeps.
    if (part.goesBack() && targets.isEmpty()) {
        Transfer nothing{.config = part.order.target,
                         .target = {.topic = part.order.targetTopic, .partitionCount = part.target.partitions},
                         .checksOnlyLimits = true};
        part.admissions.append(TRY(sending::admit(context, std::move(nothing), plan)));
    }
    part.sampled.byTarget.clear(); // The window keeps the part, and must not hold messages that are not masked.
    return {};
}

} // namespace models::replay
