// `topic list`. It reads more than the metadata only if sizes or the use of topics are wanted.

#include "models/base/failure_names.h"
#include "models/base/name_filter.h"
#include "models/changes/cluster_reads.h"
#include "models/topics/silent_brokers.h"
#include "models/topics/text.h"
#include "models/topics/tiered_storage.h"
#include "models/topics/topic_plans.h"
#include "models/topics/topic_table_model.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

bool isListedAsInternal(const client::TopicState& topic) {
    return topic.internal || topic.name == kResendRecordTopic;
}

session::Topic listedTopic(const client::TopicState& state, const QList<int>& silent) {
    session::Topic topic;
    topic.name = state.name;
    topic.internal = isListedAsInternal(state);
    topic.error = state.error;
    for (const auto& partition : state.partitions) {
        // A moving partition has extra replicas.
        const auto replicas = static_cast<int>(partition.replicas.size());
        topic.replicationFactor = topic.partitions.isEmpty() ? replicas : std::min(topic.replicationFactor, replicas);
        topic.partitions.append({partition.partition, partition.leader, partition.replicas, partition.inSync});
        topic.offline += partition.leader < 0 || silent.contains(partition.leader) ? 1 : 0;
        topic.underReplicated += partition.inSync.size() < partition.replicas.size() ? 1 : 0;
        if (std::ranges::any_of(partition.inSync, [&silent](int id) { return silent.contains(id); }))
            topic.health = Certainty::unknown({});
    }
    return topic;
}

/// `rows` has one row for each of `topics`. Afterwards the largest topic is first.
void addListedSizes(operations::Context& context, wire::AdminClient& admin, const TopicList& topics,
                    QHash<QString, TopicContents> contents, QList<TopicRow>& rows) {
    const auto policies = admin.maintenance()
                              .topicConfigs(contents.keys(), {u"cleanup.policy"_s, tierSettingNames().first()})
                              .value_or(wire::MaintenanceClient::Configs());
    for (qsizetype row = 0; row < topics.size(); ++row) {
        auto& topic = rows[row].topic;
        auto& held = contents[topic.name];
        addSizes(context, *topics[row], held);
        const auto settings = policies.value(topic.name).value_or(QList<client::ConfigEntry>());
        auto& retention = topic.retention.emplace(session::TopicRetention());
        retention.tiered = isTiered(settings);
        for (const auto& entry : settings)
            if (entry.name == u"cleanup.policy")
                retention.cleanupPolicy = entry.value.value_or(QString());
        const Figure messages = allowingForCompaction(held.messages(), retention.cleanupPolicy);
        topic.messages = messages.value;
        topic.messageCertainty = messages.certainty;
        topic.bytes = held.bytes().value;
        topic.byteCertainty = held.bytes().certainty;
    }
    std::ranges::stable_sort(rows, std::greater(), [](const TopicRow& row) { return row.topic.bytes; });
}

/// It returns the contents of the topics, so that these are not read again.
QHash<QString, TopicContents> addListedUse(operations::Context& context, const TopicList& topics,
                                           QList<TopicRow>& rows) {
    const auto use = useOf(context, topics);
    QHash<QString, TopicContents> contents;
    for (auto& row : rows) {
        row.use = use.value(row.topic.name);
        contents.insert(row.topic.name, row.use.contents);
    }
    return contents;
}

PlainTable listedTable(const QList<TopicRow>& rows, const operations::Arguments& arguments) {
    using Table = TopicTableModel;
    QList<Table::ColumnIndex> chosen{Table::NameColumn,     Table::PartitionsColumn,
                                     Table::ReplicasColumn, Table::UnderReplicatedColumn,
                                     Table::OfflineColumn,  Table::InternalColumn};
    if (arguments.flag(u"sizes"_s))
        chosen << Table::MessagesColumn << Table::BytesColumn;
    if (arguments.flag(u"use"_s))
        chosen << Table::LastWriteColumn << Table::ReadersColumn << Table::FormatColumn;
    const auto all = Table::allColumns();
    PlainTable table;
    for (const auto column : std::as_const(chosen))
        table.columns.emplace_back(all[column]).shownAtFirst =
            column != Table::InternalColumn || arguments.flag(u"internal"_s);
    for (const auto& row : rows) {
        auto& cells = table.rows.emplace_back(PlainRow{row.topic.name, {}}).cells;
        for (const auto column : std::as_const(chosen))
            cells.append(Table::plainCell(row, column));
    }
    return table;
}

Result<operations::Answer> listTopics(const operations::Arguments& arguments, operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto silent = silentBrokers(*admin, metadata);
    QStringList notes;
    for (const int id : silent)
        notes.append(Text::tr("Broker %1 does not answer. The partitions that it leads count as offline, and it is "
                              "unknown whether its replicas are in sync.")
                         .arg(id));
    const QString pattern = arguments.text(u"pattern"_s);
    const bool withInternal = arguments.flag(u"internal"_s);
    TopicList topics;
    QList<TopicRow> rows;
    for (const auto& topic : metadata.topics) {
        if ((isListedAsInternal(topic) && !withInternal) || !passesFilter(pattern, topic.name))
            continue;
        topics.append(&topic);
        rows.append(TopicRow{listedTopic(topic, silent)});
        if (topic.error && topic.partitions.isEmpty())
            notes.append(Text::tr("%1 could not be read: %2").arg(topic.name, topic.error->why));
    }
    std::optional<QHash<QString, TopicContents>> contents;
    if (arguments.flag(u"use"_s))
        contents = addListedUse(context, topics, rows);
    if (arguments.flag(u"sizes"_s))
        addListedSizes(context, *admin, topics, contents ? *contents : contentsOf(context, topics), rows);
    operations::Section section{u"topics"_s, Text::tr("Topics"), listedTable(rows, arguments),
                                changes::topicVisibility(context)};
    section.emptyText = arguments.has(u"pattern"_s)   ? Text::tr("No topic matches.")
                        : section.certainty.isExact() ? Text::tr("There are no topics.")
                                                      : Text::tr("This login sees no topics.");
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
                         .help = Text::tr("Add message counts and sizes, and list the largest topic first. Sizes "
                                          "count one replica, without remote storage. Counts include transaction "
                                          "markers.")},
                        {.name = u"use"_s,
                         .type = Type::Flag,
                         .help = Text::tr("Add the last write, the groups that read the topic, and its format.")},
                        {.name = u"internal"_s,
                         .type = Type::Flag,
                         .help = Text::tr("Include Kafka's own topics, such as __consumer_offsets.")}},
         .examples = {{}, {u"--sizes"_s}, {u"--use"_s}, {u"shop.*"_s}},
         .query = listTopics});
}

} // namespace models::topics
