#include "models/topics/tiered_storage.h"

#include "models/changes/cluster_reads.h"
#include "models/topics/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::topics {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kAsTotalRetention = -2;

/// "0 to 1,203" for the offsets [from, to).
PlainCell offsetRangeCell(qint64 from, qint64 to) {
    if (from < 0 || to < 0)
        return operations::nullCell();
    if (from >= to)
        return {.text = Text::tr("none"), .state = CellState::Quiet, .json = QJsonValue()};
    return {.text = Text::tr("%1 to %2").arg(format::count(from), format::count(to - 1)),
            .json = QJsonObject{{u"first"_s, from}, {u"last"_s, to - 1}}};
}

bool isOn(const SettingValues& values, const QString& name) {
    return values.value(name).compare(u"true", Qt::CaseInsensitive) == 0;
}

/// -1 stands for no limit.
qint64 retentionOrLargest(const SettingValues& values, const QString& name) {
    const qint64 value = values.value(name, u"-1"_s).toLongLong();
    return value == -1 ? std::numeric_limits<qint64>::max() : value;
}

bool keepsAllLocally(const SettingValues& values) {
    return std::ranges::all_of(QStringList{u"retention.ms"_s, u"retention.bytes"_s}, [&values](const QString& total) {
        const QString name = u"local."_s + total;
        const qint64 local = values.contains(name) ? retentionOrLargest(values, name) : kAsTotalRetention;
        return local == kAsTotalRetention || !values.contains(total) || local == retentionOrLargest(values, total);
    });
}

} // namespace

const QStringList& tierSettingNames() {
    static const QStringList names{u"remote.storage.enable"_s, u"local.retention.ms"_s, u"local.retention.bytes"_s,
                                   u"remote.log.copy.disable"_s, u"remote.log.delete.on.disable"_s};
    return names;
}

bool isTiered(const QList<client::ConfigEntry>& settings) {
    return std::ranges::any_of(settings, [](const client::ConfigEntry& entry) {
        return entry.name == tierSettingNames().first() && entry.value == u"true";
    });
}

PlainTable emptyTierTable() {
    return {{{u"partition"_s, Text::tr("Partition"), true},
             {u"remoteRange"_s, Text::tr("Only remote"), false, Text::tr("Offsets that only remote storage has")},
             {u"localRange"_s, Text::tr("Local"), false, Text::tr("Offsets on the leader's disk")},
             {u"remoteOnly"_s, Text::tr("Remote offsets"), true, Text::tr("How many offsets only remote storage has")},
             {u"firstLocalOffset"_s, Text::tr("First local offset"), true, {}, false},
             {u"lastUploadedOffset"_s, Text::tr("Uploaded up to"), true}}};
}

Result<operations::Section> tiersSection(operations::Context& context, const client::TopicState& topic,
                                         const TopicContents& contents) {
    using Tier = wire::MaintenanceClient::Tier;
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto metadata = TRY(changes::metadataOf(context));
    const auto locals = admin->maintenance().tierOffsets(metadata, topic, Tier::FirstLocal);
    const auto uploads = admin->maintenance().tierOffsets(metadata, topic, Tier::LastRemote);
    operations::Section section{u"tiers"_s, Text::tr("Tiered storage"), emptyTierTable()};
    for (qsizetype i = 0; i < locals.size() && i < uploads.size(); ++i) {
        const int partition = locals[i].partition.partition;
        const auto held = contents.partitions.value(partition);
        const qint64 local = locals[i].offset < 0 ? -1 : std::max(held.first, locals[i].offset);
        PlainCell uploaded = countCell(uploads[i].offset);
        if (uploads[i].offset < 0 && !uploads[i].error)
            uploaded.text = Text::tr("nothing yet");
        if (const auto& error = locals[i].error ? locals[i].error : held.error ? held.error : uploads[i].error)
            section.certainty = Certainty::atLeast(
                Text::tr("some offsets of partition %1 could not be read (%2)").arg(partition).arg(error->why));
        section.table.rows.append(
            {QString::number(partition),
             {idCell(partition), offsetRangeCell(held.first, local), offsetRangeCell(local, held.end),
              countCell(held.first < 0 || local < 0 ? -1 : local - held.first), countCell(local), uploaded}});
    }
    return section;
}

void describeTiers(const SettingValues& before, const ChangedSettings& changed, operations::Plan& plan) {
    const SettingValues after = valuesAfter(before, changed);
    const QString enable = tierSettingNames().first();
    const bool was = isOn(before, enable), will = isOn(after, enable);
    const bool touched =
        std::ranges::any_of(tierSettingNames(), [&](const auto& name) { return changed.contains(name); });
    const auto permanent = [&plan](const QString& why) {
        plan.undo = {};
        plan.undoText = why;
    };
    const bool changesRetention = changed.contains(u"retention.ms"_s) || changed.contains(u"retention.bytes"_s);
    if (will && (touched || changesRetention) && keepsAllLocally(after) && !isOn(after, u"remote.log.copy.disable"_s))
        plan.details.append(Text::tr("Brokers keep every message on their disks as well, until you set "
                                     "local.retention.ms or local.retention.bytes."));
    if (will && touched)
        plan.consequences.append(
            Text::tr("Only closed segments are uploaded and then removed locally, so segment.bytes "
                     "and segment.ms decide how much stays on the brokers."));
    if (!was && will) {
        plan.consequences.append(Text::tr("The brokers need remote.log.storage.system.enable=true."));
        permanent(Text::tr("Cannot be undone: turning tiered storage off deletes the messages in remote storage."));
    } else if (was && !will) {
        plan.losses.append(Text::tr("The messages that are only in remote storage will be permanently deleted."));
        plan.safety = operations::Safety::Destructive;
        permanent(Text::tr("Cannot be undone."));
    } else if (!will && touched && !changed.contains(enable)) {
        plan.warnings.append(Text::tr("This has no effect while remote.storage.enable is false."));
    }
    if (was && will &&
        retentionOrLargest(after, u"retention.bytes"_s) < retentionOrLargest(before, u"retention.bytes"_s)) {
        plan.losses.append(
            Text::tr("retention.bytes also counts remote storage, whose size Kafka does not report. Older "
                     "messages there may be permanently deleted."));
        plan.safety = operations::Safety::Destructive;
    }
}

} // namespace models::topics
