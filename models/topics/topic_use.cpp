#include "models/topics/topic_use.h"

#include "models/base/format.h"
#include "models/client/replay_group.h"
#include "models/registry/registry.h"
#include "models/session/group_snapshot.h"
#include "models/topics/text.h"
#include "models/topics/topic_samples.h"
#include "models/wire/all_groups.h"

#include <QDateTime>
#include <QDeadlineTimer>

namespace models::topics {
namespace {

constexpr qint64 kFormatOffsetsBack = 8; ///< The last offsets may be transaction markers or tombstones.
constexpr int kFormatRecords = 4;
constexpr std::chrono::seconds kSchemaWait{10}; ///< For the schemas of all topics together.

void addReader(Readers& readers, const QString& group, const QString& topic) {
    if (group.startsWith(client::kReplayGroupPrefix))
        return;
    auto& groups = readers.byTopic[topic];
    if (const auto place = std::ranges::lower_bound(groups, group); place == groups.end() || *place != group)
        groups.insert(place, group);
}

void addAssignments(Readers& readers, const QString& group, const QList<client::GroupMember>& members) {
    for (const auto& member : members)
        for (const auto& partition : member.assignment)
            addReader(readers, group, partition.topic);
}

void noteUnreadGroup(Readers& readers, const QString& group, const Error& error) {
    if (readers.certainty.isExact())
        readers.certainty = Certainty::atLeast(Text::tr("the group %1 could not be read (%2)").arg(group, error.why));
}

Figure lastWriteOf(const TopicContents& contents, qint64 nowMs) {
    qint64 newestMs = client::kUnknown;
    QString whyIncomplete = contents.whyUncounted();
    bool wasWritten = false;
    for (const auto& partition : contents.partitions) {
        wasWritten = wasWritten || partition.end > 0;
        newestMs = std::max(newestMs, partition.newestMs);
        if (partition.messages() > 0 && partition.newestMs <= 0 && whyIncomplete.isEmpty())
            whyIncomplete = Text::tr("the cluster did not report the newest timestamp of each partition");
    }
    if (contents.partitions.isEmpty())
        return contents.messages();
    if (const QString why = whyNoTimeOfWrite(newestMs, nowMs); !why.isEmpty())
        return {client::kUnknown, Certainty::unknown(why)};
    if (newestMs > 0)
        return {newestMs, whyIncomplete.isEmpty() ? Certainty() : Certainty::atLeast(whyIncomplete)};
    if (!whyIncomplete.isEmpty())
        return {client::kUnknown, Certainty::unknown(whyIncomplete)};
    if (wasWritten)
        return {client::kUnknown, Certainty::unknown(Text::tr("all its messages have been deleted"))};
    return {0, {}};
}

/// Returns nothing while the value's schema is on its way.
std::optional<QString> formatOfValue(const serdes::Decoder& decoder, const client::Record& record,
                                     serdes::SchemaSource::Wait wait) {
    const auto view = [](const QByteArray& bytes) { return std::string_view(bytes.constData(), bytes.size()); };
    std::vector<serdes::HeaderView> headers;
    for (const auto& header : record.headers)
        if (header.value)
            headers.push_back({view(header.name), view(*header.value)});
    const QByteArray key = record.key.value_or(QByteArray());
    const QByteArray value = record.value.value_or(QByteArray());
    const serdes::Part part{view(value), false, headers, view(key)};
    serdes::NullSink sink;
    const auto outcome = decoder.tell(part, sink, wait, nullptr);
    if (outcome.pending)
        return std::nullopt;
    if (outcome.format == serdes::Format::Hex)
        return serdes::framingOf(part).id ? QStringLiteral("binary with a schema ID") : QStringLiteral("binary");
    return outcome.wrappedName.isEmpty() ? serdes::formatName(outcome.format) : outcome.wrappedName;
}

void setFormat(TopicUse& use, const serdes::Decoder& decoder, const wire::BatchSample& sample,
               serdes::SchemaSource::Wait wait) {
    QStringList formats;
    for (const auto& record : sample.records) {
        const auto format = formatOfValue(decoder, record, wait);
        if (!format) {
            use.formatCertainty = Certainty::unknown(Text::tr("the schema registry has not answered"));
            return;
        }
        formats.append(*format);
    }
    formats.removeDuplicates();
    formats.sort();
    use.format = formats.join(u", ");
    use.formatCertainty =
        formats.isEmpty() ? Certainty::unknown(Text::tr("its newest messages have no values")) : Certainty();
}

void addFormats(operations::Context& context, const QHash<QString, Result<wire::BatchSample>>& samples,
                QHash<QString, TopicUse>& all) {
    using Wait = serdes::SchemaSource::Wait;
    const auto schemas = registry::Registry::of(context.cluster().config);
    const QDeadlineTimer deadline(kSchemaWait);
    for (const auto& [name, sample] : samples.asKeyValueRange()) {
        auto& use = all[name];
        if (!sample) {
            use.formatCertainty = Certainty::unknown(sample.error().why);
            continue;
        }
        setFormat(use, serdes::Decoder({}, schemas, name), *sample, deadline.hasExpired() ? Wait::No : Wait::Yes);
        // Brokers before Kafka 3.0 do not report the newest timestamp.
        if (use.lastWriteMs.value < 0 && sample->newestMs > 0 &&
            whyNoTimeOfWrite(sample->newestMs, QDateTime::currentMSecsSinceEpoch()).isEmpty())
            use.lastWriteMs = {sample->newestMs, Certainty::atLeast(use.lastWriteMs.certainty.reason)};
    }
}

} // namespace

QString whyNoTimeOfWrite(qint64 newestMs, qint64 nowMs) {
    constexpr qint64 kClockSkewMs = 3'600'000; // Kafka 4 accepts timestamps that are up to an hour ahead.
    constexpr qint64 kEndOf1970Ms = 365 * 86'400'000LL;
    if (newestMs > nowMs + kClockSkewMs)
        return Text::tr("a message has a timestamp in the future (%1)").arg(format::dateTime(newestMs));
    if (newestMs > 0 && newestMs < kEndOf1970Ms)
        return Text::tr("the timestamps are from 1970, as if a producer gave them in seconds");
    return {};
}

Readers readersIn(const wire::AllGroups& groups) {
    Readers readers{.certainty = groups.completeness};
    for (const auto& [group, offsets] : groups.committed.asKeyValueRange()) {
        if (!offsets)
            noteUnreadGroup(readers, group, offsets.error());
        for (const auto& offset : offsets.value_or(QList<client::CommittedOffset>()))
            if (offset.offset >= 0)
                addReader(readers, group, offset.partition.topic);
    }
    for (const auto& group : groups.descriptions) {
        if (group.error && group.error->code != ErrorCode::NotFound)
            noteUnreadGroup(readers, group.id, *group.error);
        addAssignments(readers, group.id, group.members);
    }
    return readers;
}

Readers readersIn(const session::GroupsSnapshot& groups) {
    Readers readers{.certainty = groups.completeness};
    if (groups.pending)
        readers.certainty = Certainty::atLeast(Text::tr("a broker has not listed its groups yet"));
    for (const auto& group : groups.groups) {
        if (group.error)
            noteUnreadGroup(readers, group.id, *group.error);
        for (const auto& partition : group.partitions)
            if (partition.committed >= 0)
                addReader(readers, group.id, partition.partition.topic);
        addAssignments(readers, group.id, group.members);
    }
    return readers;
}

QHash<QString, TopicUse> useOf(operations::Context& context, const TopicList& topics, const UseRequest& request) {
    if (topics.isEmpty())
        return {};
    const Readers readers = request.readers ? *request.readers : readersIn(wire::allGroups(context.cluster().config));
    auto contents = contentsOf(context, topics);
    addNewestTimes(context, contents);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    QHash<QString, TopicUse> all;
    for (const auto& [name, held] : std::as_const(contents).asKeyValueRange()) {
        TopicUse use{held, lastWriteOf(held, nowMs), readers.byTopic.value(name), readers.certainty};
        if (const Figure messages = held.messages(); messages.value <= 0)
            use.formatCertainty = messages.certainty.isExact() ? Certainty() : Certainty::unknown(held.whyUncounted());
        all.insert(name, use);
    }
    if (request.readsFormats)
        addFormats(context,
                   sampleTopics(context, topics, contents, kFormatOffsetsBack, {.recordsKept = kFormatRecords}), all);
    return all;
}

} // namespace models::topics
