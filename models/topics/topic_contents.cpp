#include "models/topics/topic_contents.h"

#include "models/changes/cluster_reads.h"
#include "models/topics/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <mutex>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

using ReplicaSizes = QHash<std::pair<int, client::TopicPartition>, qint64>; ///< By broker and partition.

/// The leaders that did not answer. The threads that plan a large batch share it.
struct SilentLeaders {
    std::mutex mutex;
    QHash<int, Error> errors;
};

ReplicaSizes readReplicaSizes(operations::Context& context) {
    ReplicaSizes sizes;
    const auto admin = context.backend<wire::AdminClient>();
    const auto metadata = changes::metadataOf(context);
    if (!admin || !metadata)
        return sizes;
    const auto brokers = (*admin)->maintenance().logDirectories(metadata->brokers, std::nullopt);
    for (const auto& [broker, directories] : brokers.asKeyValueRange())
        for (const auto& directory : directories.value_or(QList<client::LogDirectory>()))
            for (const auto& [partition, replica] : directory.replicas.asKeyValueRange())
                if (!replica.future)
                    sizes.insert({broker, partition}, replica.bytes);
    return sizes;
}

/// Asks for one end of every partition that has no error yet.
void readOffsets(operations::Context& context, client::OffsetAt at, QHash<QString, TopicContents>& all) {
    QList<client::OffsetQuery> queries;
    for (const auto& [name, topic] : std::as_const(all).asKeyValueRange())
        for (const auto& [id, partition] : topic.partitions.asKeyValueRange())
            if (!partition.error)
                queries.append({{name, id}, at});
    if (queries.isEmpty())
        return;
    const auto admin = context.backend<wire::AdminClient>();
    const auto answers = admin ? (*admin)->offsetsQuickly(queries) : std::unexpected(admin.error());
    QHash<client::TopicPartition, client::OffsetResult> byPartition;
    for (const auto& answer : answers.value_or(QList<client::OffsetResult>()))
        byPartition.insert(answer.partition, answer);
    for (const auto& query : queries) {
        auto& partition = all[query.partition.topic].partitions[query.partition.partition];
        const auto answer = byPartition.value(query.partition);
        if (!answers)
            partition.error = answers.error();
        else if (answer.error || answer.offset < 0)
            partition.error = answer.error.value_or(
                Error{ErrorCode::Unreachable, client::partitionName(query.partition), Text::tr("no answer")});
        else
            (at == client::OffsetAt::Earliest ? partition.first : partition.end) = answer.offset;
    }
}

Figure sumOfPartitions(const TopicContents& contents, qint64 (*valueOf)(const PartitionContents&),
                       const QString& whyUnknown) {
    if (contents.partitions.isEmpty())
        return {client::kUnknown, Certainty::unknown(Text::tr("the topic's partitions could not be read"))};
    FigureSum sum;
    for (const auto& partition : contents.partitions) {
        const qint64 value = valueOf(partition);
        sum.add({value, value < 0 ? Certainty::unknown(whyUnknown) : Certainty()});
    }
    return sum.total();
}

} // namespace

Figure TopicContents::messages() const {
    return sumOfPartitions(
        *this, [](const PartitionContents& partition) { return partition.messages(); }, whyUncounted());
}

Figure TopicContents::bytes() const {
    return sumOfPartitions(
        *this, [](const PartitionContents& partition) { return partition.bytes; },
        Text::tr("no broker reported the size of a partition"));
}

QString TopicContents::whyUncounted() const {
    QStringList ids;
    QString why;
    for (const auto& [id, partition] : partitions.asKeyValueRange()) {
        if (partition.error) {
            ids.append(QString::number(id));
            why = partition.error->why;
        }
    }
    if (ids.isEmpty())
        return {};
    return (ids.size() == 1 ? Text::tr("partition %1 could not be read (%2)")
                            : Text::tr("partitions %1 could not be read (%2)"))
        .arg(changes::someOf(ids), why);
}

QHash<QString, TopicContents> contentsOf(operations::Context& context, const TopicList& topics) {
    // A plan for many topics waits only once for a broker that hangs.
    const auto silent = context.once(u"silent-leaders"_s, [] { return std::make_shared<SilentLeaders>(); });
    QHash<QString, TopicContents> all;
    std::unique_lock lock(silent->mutex);
    for (const auto* topic : topics) {
        auto& contents = all[topic->name];
        for (const auto& state : topic->partitions) {
            auto& partition = contents.partitions[state.partition];
            if (state.leader < 0)
                partition.error = Error{ErrorCode::Unreachable, client::partitionName({topic->name, state.partition}),
                                        Text::tr("no leader")};
            else if (silent->errors.contains(state.leader))
                partition.error = silent->errors.value(state.leader);
        }
    }
    lock.unlock();
    readOffsets(context, client::OffsetAt::Earliest, all);
    readOffsets(context, client::OffsetAt::Latest, all);
    lock.lock();
    for (const auto* topic : topics) {
        const auto& partitions = all[topic->name].partitions;
        for (const auto& state : topic->partitions) {
            const auto error = partitions.value(state.partition).error;
            if (error && error->kafkaCode <= 0 &&
                (error->code == ErrorCode::TimedOut || error->code == ErrorCode::Unreachable))
                silent->errors.insert(state.leader, *error);
        }
    }
    return all;
}

TopicContents contentsOf(operations::Context& context, const client::TopicState& topic) {
    return contentsOf(context, TopicList{&topic}).value(topic.name);
}

void addNewestTimes(operations::Context& context, QHash<QString, TopicContents>& all) {
    QList<client::OffsetQuery> queries;
    for (const auto& [name, topic] : std::as_const(all).asKeyValueRange())
        for (const auto& [id, partition] : topic.partitions.asKeyValueRange())
            if (partition.messages() > 0)
                queries.append({{name, id}, client::OffsetAt::MaxTimestamp});
    const auto admin = context.backend<wire::AdminClient>();
    if (queries.isEmpty() || !admin)
        return;
    for (const auto& answer : (*admin)->offsetsQuickly(queries).value_or(QList<client::OffsetResult>()))
        if (!answer.error)
            all[answer.partition.topic].partitions[answer.partition.partition].newestMs = answer.timestampMs;
}

void addSizes(operations::Context& context, const client::TopicState& topic, TopicContents& contents) {
    const auto sizes = context.once(u"replica-sizes"_s, [&context] { return readReplicaSizes(context); });
    for (const auto& state : topic.partitions) {
        const client::TopicPartition key{topic.name, state.partition};
        qint64 bytes = sizes.value({state.leader, key}, client::kUnknown);
        for (auto replica = state.replicas.cbegin(); bytes < 0 && replica != state.replicas.cend(); ++replica)
            bytes = sizes.value({*replica, key}, client::kUnknown);
        contents.partitions[state.partition].bytes = bytes;
    }
}

} // namespace models::topics
