#include "models/maintenance/partition_text.h"

#include "models/maintenance/text.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

Result<client::TopicPartition> parsePartition(const QString& text) {
    const auto dash = text.lastIndexOf(u'-');
    bool isNumber = false;
    const int number = text.mid(dash + 1).toInt(&isNumber);
    if (dash < 1 || !isNumber)
        return fail(ErrorCode::Invalid, {},
                    Text::tr("\"%1\" is not a partition. Write the topic and the number, as in orders-3.").arg(text));
    return client::TopicPartition{text.left(dash), number};
}

Result<QList<client::TopicPartition>> parsePartitions(const QStringList& texts) {
    QList<client::TopicPartition> partitions;
    for (const auto& text : texts)
        partitions.append(TRY(parsePartition(text)));
    std::sort(partitions.begin(), partitions.end());
    partitions.resize(std::unique(partitions.begin(), partitions.end()) - partitions.begin());
    return partitions;
}

QStringList partitionNames(const QList<client::TopicPartition>& partitions) {
    QStringList names;
    for (const auto& partition : partitions)
        names.append(client::partitionName(partition));
    return names;
}

QStringList topicOptions(const QStringList& topics) {
    QStringList words;
    for (const auto& topic : topics)
        words << u"--topic"_s << topic;
    return words;
}

QJsonArray partitionsToJson(const QList<client::TopicPartition>& partitions) {
    QJsonArray json;
    for (const auto& partition : partitions)
        json.append(QJsonArray{partition.topic, partition.partition});
    return json;
}

QList<client::TopicPartition> partitionsFromJson(const QJsonValue& json) {
    QList<client::TopicPartition> partitions;
    for (const QJsonValue each : json.toArray())
        partitions.append({each[0].toString(), each[1].toInt()});
    return partitions;
}

QJsonArray brokersToJson(const QList<int>& brokers) {
    QJsonArray json;
    for (const int id : brokers)
        json.append(id);
    return json;
}

} // namespace models::maintenance
