// `topic list`. It reads offsets only if sizes are wanted.

#include "models/base/failure_names.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/topics/silent_brokers.h"
#include "models/topics/text.h"
#include "models/topics/tiered_storage.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

bool isListedAsInternal(const client::TopicState& topic) {
    return topic.internal || topic.name == kResendRecordTopic;
}

PlainRow topicRow(const client::TopicState& topic, const QList<int>& silent) {
    if (topic.partitions.isEmpty()) {
        const auto unknown = operations::nullCell();
        return {topic.name,
                {{topic.name}, unknown, unknown, unknown, unknown, operations::flagCell(isListedAsInternal(topic))}};
    }
    qsizetype replicas = std::numeric_limits<qsizetype>::max();
    qint64 offline = 0;
    qint64 underReplicated = 0;
    bool confirmed = true;
    for (const auto& partition : topic.partitions) {
        replicas = std::min(replicas, partition.replicas.size()); // A moving partition has extra replicas.
        offline += partition.leader < 0 || silent.contains(partition.leader) ? 1 : 0;
        confirmed = confirmed && std::ranges::none_of(partition.inSync, [&](int id) { return silent.contains(id); });
        underReplicated += partition.inSync.size() < partition.replicas.size() ? 1 : 0;
    }
    return {topic.name,
            {{topic.name},
             countCell(topic.partitions.size()),
             countCell(replicas),
             confirmed ? countCell(underReplicated) : operations::nullCell(),
             countCell(offline),
             operations::flagCell(isListedAsInternal(topic))}};
}

/// `table` has one row for each of `topics`. Afterwards the largest topic is first.
void addSizeColumns(operations::Context& context, wire::AdminClient& admin, const TopicList& topics,
                    PlainTable& table) {
    table.columns.append({u"messages"_s, Text::tr("Messages"), true});
    table.columns.append({u"bytes"_s, Text::tr("Size"), true, Text::tr("Not counting replicas")});
    auto contents = contentsOf(context, topics);
    const auto policies = admin.maintenance()
                              .topicConfigs(contents.keys(), {u"cleanup.policy"_s, tierSettingNames().first()})
                              .value_or(wire::MaintenanceClient::Configs());
    QHash<QString, qint64> sizes;
    for (qsizetype row = 0; row < topics.size(); ++row) {
        const auto& topic = *topics[row];
        auto& held = contents[topic.name];
        addSizes(context, topic, held);
        QString policy;
        const auto settings = policies.value(topic.name).value_or(QList<client::ConfigEntry>());
        for (const auto& entry : settings)
            if (entry.name == u"cleanup.policy")
                policy = entry.value.value_or(QString());
        const Figure bytes = held.bytes();
        table.rows[row].cells.append(operations::figureCell(allowingForCompaction(held.messages(), policy)));
        PlainCell size = operations::figureCell(bytes, operations::Unit::Bytes);
        if (bytes.value >= 0 && isTiered(settings))
            size.text = Text::tr("%1 local").arg(size.text);
        table.rows[row].cells.append(size);
        sizes.insert(topic.name, bytes.value);
    }
    std::ranges::stable_sort(table.rows, std::greater(),
                             [&sizes](const PlainRow& row) { return sizes.value(row.key); });
}

Result<operations::Answer> listTopics(const operations::Arguments& arguments, operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    const QString pattern = arguments.text(u"pattern"_s);
    const bool withInternal = arguments.flag(u"internal"_s);
    operations::Section section{.id = u"topics"_s,
                                .title = Text::tr("Topics"),
                                .table = {{{u"name"_s, Text::tr("Name")},
                                           {u"partitions"_s, Text::tr("Partitions"), true},
                                           {u"replicas"_s, Text::tr("Replicas"), true},
                                           {u"underReplicated"_s, Text::tr("Under-replicated"), true},
                                           {u"offline"_s, Text::tr("Offline"), true},
                                           {u"internal"_s, Text::tr("Internal"), false, {}, withInternal}}},
                                .certainty = changes::topicVisibility(context)};
    section.emptyText = arguments.has(u"pattern"_s)   ? Text::tr("No topic matches.")
                        : section.certainty.isExact() ? Text::tr("There are no topics.")
                                                      : Text::tr("This login sees no topics.");
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto silent = silentBrokers(*admin, metadata);
    TopicList topics;
    QStringList notes;
    for (const int id : silent)
        notes.append(Text::tr("Broker %1 does not answer. The partitions that it leads count as offline, and it is "
                              "unknown whether its replicas are in sync.")
                         .arg(id));
    for (const auto& topic : metadata.topics) {
        const bool matches = hasWildcards(pattern) ? matchesGlob(pattern, topic.name) : topic.name.contains(pattern);
        if ((isListedAsInternal(topic) && !withInternal) || !matches)
            continue;
        topics.append(&topic);
        section.table.rows.append(topicRow(topic, silent));
        if (topic.error && topic.partitions.isEmpty())
            notes.append(Text::tr("%1 could not be read: %2").arg(topic.name, topic.error->why));
    }
    if (arguments.flag(u"sizes"_s)) {
        addSizeColumns(context, *admin, topics, section.table);
        notes.append(Text::tr("Sizes count one replica, without remote storage. Messages are counted from offsets, "
                              "which include transaction markers."));
    }
    return operations::Answer{{section}, notes};
}

} // namespace

void declareListTopics(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.add(
        {.id = u"topic list"_s,
         .title = Text::tr("List topics"),
         .parameters = {{.name = u"pattern"_s,
                         .help = Text::tr("Only topics whose name contains this text, or matches it if it has * or ?."),
                         .positional = true,
                         .completion = operations::Parameter::Names::Topics},
                        {.name = u"sizes"_s,
                         .type = Type::Flag,
                         .help = Text::tr("Add message counts and sizes, and list the largest topic first.")},
                        {.name = u"internal"_s,
                         .type = Type::Flag,
                         .help = Text::tr("Include Kafka's own topics, such as __consumer_offsets.")}},
         .examples = {{}, {u"--sizes"_s}, {u"shop.*"_s}},
         .query = listTopics});
}

} // namespace models::topics
